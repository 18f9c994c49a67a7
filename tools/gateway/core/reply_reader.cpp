#include "tools/gateway/core/reply_reader.h"

#include "ledger/base/json_fields.h"
#include "ledger/base/text.h"
#include "tools/gateway/core/fields.h"
#include "tools/lib/base/failure.h"

namespace tanji::gateway {

void need_valid_field(bool is_valid, std::string_view name) {
    if (!is_valid) {
        tools::fail(tools::Cause::unavailable, tr("the node's reply has no valid field {}", name));
    }
}

void read_field(const JsonValue& json, std::string_view name, bool& value) {
    need_valid_field(json.boolean() != nullptr, name);
    value = *json.boolean();
}

void read_field(const JsonValue& json, std::string_view name, std::int64_t& value) {
    if (const std::uint64_t* const number = json.integer()) {
        value = static_cast<std::int64_t>(*number);
        return;
    }
    const auto amount = parse_int<std::int64_t>(json.string() != nullptr ? *json.string() : "");
    need_valid_field(amount.has_value(), name);
    value = amount.value();
}

void read_field(const JsonValue& json, std::string_view name, std::string& value) {
    need_valid_field(json.string() != nullptr, name);
    value = *json.string();
}

void read_field(const JsonValue& json, std::string_view name, Message& value) {
    std::string english;
    std::string chinese;
    read_field(member_of(json, "en"), name, english);
    read_field(member_of(json, "zh"), name, chinese);
    value = Message(english, chinese);
}

void read_field(const JsonValue& json, std::string_view /*name*/, JsonValue& value) {
    value = json;
}

}  // namespace tanji::gateway
