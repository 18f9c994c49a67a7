#include "tools/gateway/core/marks.h"

#include <iterator>

#include <fmt/ranges.h>

namespace tanji::gateway {

void MarkBase::clear_all(Database& db, std::string_view keys) const {
    db.run("UPDATE marks SET value = '' WHERE name LIKE $1", {fmt::format("{} {}", name_, keys)});
}

std::optional<std::string> MarkBase::read_text(Database& db) const {
    const auto row = db.one("SELECT value FROM marks WHERE name = $1", {name_});
    return row ? std::optional(row->text("value")) : std::nullopt;
}

void MarkBase::write_text(Database& db, std::string_view text) const {
    db.run(
        "INSERT INTO marks (name, value) VALUES ($1, $2)"
        " ON CONFLICT (name) DO UPDATE SET value = excluded.value",
        {name_, text}
    );
}

void MarkBase::write_text_if_absent(Database& db, std::string_view text) const {
    db.run("INSERT INTO marks (name, value) VALUES ($1, $2) ON CONFLICT DO NOTHING", {name_, text});
}

WordList MarkFormat<WordList>::parse(const std::string& text) {
    std::istringstream words(text);
    return {std::istream_iterator<std::string>(words), std::istream_iterator<std::string>()};
}

std::string MarkFormat<WordList>::print(const WordList& words) {
    return words.empty() ? "" : fmt::format("{} ", fmt::join(words, " "));
}

}  // namespace tanji::gateway
