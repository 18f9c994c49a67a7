#include "tools/lib/text/edited_text.h"

#include "node/characters/characters.h"

#include <optional>

namespace tanji {
namespace {

Message character_name(const characters::Character& character) {
    return tr("{} (U+{:04X})", look_up(kind_of(character)), character.code);
}

Message character_clause(const std::optional<characters::Character>& found) {
    return found
               ? tr("line {}, column {} has {}", found->line, found->column, character_name(*found))
               : Message();
}

}  // namespace

std::expected<std::string, Message> decode_text(std::string_view bytes) {
    auto text = characters::decode(bytes);
    if (text) {
        return *std::move(text);
    }
    return std::unexpected(
        tr("the encoding is unclear at line {}, column {}: save the file as UTF-8",
           text.error().line,
           text.error().column)
    );
}

std::string decode_lines(std::string_view bytes) {
    return characters::decode_lines(bytes);
}

std::string without_blanks(std::string_view text) {
    return characters::without_blanks(text);
}

Message find_invisible(std::string_view text) {
    return character_clause(characters::first_invisible_outside_comments(text));
}

Message find_blank(std::string_view text) {
    return character_clause(characters::first_blank(text));
}

Message find_mistyped(std::string_view text, std::size_t line, std::size_t column) {
    return character_clause(characters::mistyped_at(text, {line, column}));
}

Message with_cause(const Message& message, const Message& cause) {
    return cause.empty() ? message : message + Message("; ", "；") + cause;
}

Message identifier_fault(std::string_view text) {
    const auto found = characters::first_invisible(text);
    return found ? tr("character {} is {}: type the value again instead of pasting it",
                      found->column,
                      character_name(*found))
                 : Message();
}

}  // namespace tanji
