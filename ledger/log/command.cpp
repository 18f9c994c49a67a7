#include "ledger/log/command.h"

#include <algorithm>

namespace tanji::ledger {

bool is_command_type(std::string_view text) {
    const std::size_t dot = text.find('.');
    const auto is_word_of_type = [](std::string_view word) {
        const auto fits = [](char c) { return (c >= 'a' && c <= 'z') || c == '_'; };
        return !word.empty() && word.front() != '_' && std::ranges::all_of(word, fits);
    };
    return text.size() <= 64 && dot != std::string_view::npos &&
           is_word_of_type(text.substr(0, dot)) && is_word_of_type(text.substr(dot + 1));
}

Result<Command> read_command(ByteView payload, std::uint64_t rules) {
    TRY_ASSIGN(auto value, parse_json(payload));
    JsonErrors errors;
    JsonReader in(value, "", errors);
    Command command;
    command.type = in.text("type", 64);
    if (!is_command_type(command.type)) {
        in.error("type", "is not noun.verb");
    }
    command.version = in.integer("v", 1, newest_body(rules));
    command.ledger = in.digest("ledger");
    command.id = in.id("id");
    command.not_after = in.time("not_after");
    command.salt = in.fixed<Salt>("salt");
    const JsonValue* body = in.member("body");
    if (body != nullptr && body->object() == nullptr) {
        in.error("body", "is not a JSON object");
    }
    in.finish();
    if (errors.any()) {
        return errors.refusal();
    }
    auto& members = std::get<JsonValue::Object>(value.value);
    command.body = std::move(std::ranges::find(members, "body", &JsonMember::name)->value);
    return command;
}

}  // namespace tanji::ledger
