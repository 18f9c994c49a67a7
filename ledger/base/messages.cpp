#include "ledger/base/messages.h"

#include <algorithm>
#include <array>

namespace tanji {
namespace {

constexpr auto all = std::to_array<MessageTemplate>({
#include "ledger/base/sentences.inc"
#include "ledger/base/sentences_of_json.inc"
});

struct StoredText {
    std::string_view name;
    std::string_view text;
};

constexpr auto stored_texts = std::to_array<StoredText>({
#include "ledger/older_rules/stored_sentences.inc"
});

// Removes the next piece from `left` and returns it: plain text, an escaped brace, or a placeholder
// with its braces.
std::string_view next_piece(std::string_view& left) {
    const bool is_escape = left.starts_with("{{") || left.starts_with("}}");
    std::size_t size = is_escape ? 2 : std::min(left.find_first_of("{}"), left.size());
    if (size == 0) {
        size = std::min(left.find('}'), left.size() - 1) + 1;
    }
    const std::string_view piece = left.substr(0, size);
    left.remove_prefix(size);
    return piece;
}

bool is_placeholder(std::string_view piece) {
    return piece.starts_with('{') && piece.ends_with('}');
}

std::string_view name_in(std::string_view placeholder) {
    return placeholder.substr(1, placeholder.size() - 2);
}

// Whether `text` equals `pattern`, apart from the names in its placeholders.
bool has_pattern(std::string_view text, std::string_view pattern) {
    while (!text.empty() && !pattern.empty()) {
        const std::string_view said = next_piece(text);
        const std::string_view wanted = next_piece(pattern);
        if (is_placeholder(said) != is_placeholder(wanted) ||
            (!is_placeholder(said) && said != wanted)) {
            return false;
        }
    }
    return text.empty() && pattern.empty();
}

}  // namespace

std::span<const MessageTemplate> messages() {
    return all;
}

const MessageTemplate* find_pattern(std::string_view pattern) {
    const auto found = std::ranges::find_if(all, [&](const MessageTemplate& message) {
        return has_pattern(message.english, pattern);
    });
    if (found != all.end()) {
        return &*found;
    }
    const auto earlier = std::ranges::find_if(stored_texts, [&](const StoredText& stored) {
        return has_pattern(stored.text, pattern);
    });
    return earlier == stored_texts.end() ? nullptr : find_message(earlier->name);
}

const MessageTemplate* find_message(std::string_view name) {
    const auto found = std::ranges::find(all, name, &MessageTemplate::name);
    return found == all.end() ? nullptr : &*found;
}

Params params_of(const MessageTemplate& message, std::span<const std::string> values) {
    Params params;
    for (std::string_view left = message.english; !left.empty();) {
        const std::string_view piece = next_piece(left);
        if (is_placeholder(piece) && params.size() < values.size()) {
            params.emplace_back(name_in(piece), values[params.size()]);
        }
    }
    return params;
}

std::string fill_in(std::string_view text, const Params& params) {
    std::string said;
    while (!text.empty()) {
        const std::string_view piece = next_piece(text);
        if (!is_placeholder(piece)) {
            said += piece == "{{" || piece == "}}" ? piece.substr(1) : piece;
            continue;
        }
        const auto value = std::ranges::find(params, name_in(piece), &Params::value_type::first);
        said += value != params.end() ? std::string_view(value->second) : std::string_view();
    }
    return said;
}

std::string ledger::older_rules::stored_detail(const Error& refused) {
    const MessageTemplate* message = find_pattern(refused.pattern);
    const auto stored = std::ranges::find(
        stored_texts, message != nullptr ? message->name : std::string_view(), &StoredText::name
    );
    return stored == stored_texts.end()
               ? refused.detail
               : fill_in(stored->text, params_of(*message, refused.values));
}

}  // namespace tanji
