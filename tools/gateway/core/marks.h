// The owner of `marks`, a small key-value table that all instances share, for cursors and the times
// of last runs. Each mark is declared once, with its type, by the module that gives it its meaning.
// Backups and the previous release have the same rows, so a mark's name and format never change.
// Every write joins the caller's transaction.

#pragma once

#include "ledger/base/text.h"
#include "tools/gateway/core/database.h"
#include "tools/gateway/core/fields.h"

#include <sstream>

namespace tanji::gateway {

class MarkBase {
public:
    explicit MarkBase(std::string name) : name_(std::move(name)) {}

    const std::string& name() const { return name_; }
    // Stores the empty text, after which a number reads as nothing.
    void clear(Database& db) const { write_text(db, ""); }
    // Clears each Mark::of() whose key matches this pattern of SQL's LIKE.
    void clear_all(Database& db, std::string_view keys) const;
    // False if it was never written.
    bool is_cleared(Database& db) const { return read_text(db) == ""; }

protected:
    std::optional<std::string> read_text(Database& db) const;
    void write_text(Database& db, std::string_view text) const;
    void write_text_if_absent(Database& db, std::string_view text) const;

private:
    std::string name_;
};

// How a value is stored. This one is for integers.
template <typename Value>
struct MarkFormat {
    static std::optional<Value> parse(const std::string& text) { return parse_int<Value>(text); }
    static std::string print(Value value) { return std::to_string(value); }
};

template <>
struct MarkFormat<std::string> {
    static std::string parse(const std::string& text) { return text; }
    static std::string_view print(std::string_view value) { return value; }
};

template <>
struct MarkFormat<JsonValue> {
    static JsonValue parse(const std::string& text) { return json_of(text); }
    static std::string print(const Json& value) { return value.text(); }
};

using WordList = std::vector<std::string>;

// Each word is followed by a space.
template <>
struct MarkFormat<WordList> {
    static WordList parse(const std::string& text);
    static std::string print(const WordList& words);
};

// For a map or list of pairs, whose second members are numbers.
template <typename Pairs>
struct PairsFormat {
    static Pairs parse(const std::string& text) {
        Pairs pairs;
        std::istringstream words(text);
        std::remove_const_t<typename Pairs::value_type::first_type> first{};
        for (std::int64_t second = 0; words >> first >> second;) {
            pairs.insert(pairs.end(), {first, second});
        }
        return pairs;
    }
    static std::string print(const Pairs& pairs) {
        std::string text;
        for (const auto& [first, second] : pairs) {
            text += fmt::format("{} {}\n", first, second);
        }
        return text;
    }
};

template <typename Value, typename Format = MarkFormat<Value>>
class Mark : public MarkBase {
public:
    using MarkBase::MarkBase;

    // The mark of this kind for one peer, scene or job.
    Mark of(const std::string& key) const { return Mark(name() + ' ' + key); }

    // Nothing if it was never written, or if its text is no value.
    std::optional<Value> read(Database& db) const {
        const auto text = read_text(db);
        return text ? std::optional<Value>(Format::parse(*text)) : std::nullopt;
    }
    Value read_or_default(Database& db) const { return read(db).value_or(Value()); }
    void write(Database& db, const auto& value) const { write_text(db, Format::print(value)); }
    // Returns the value that the mark then has.
    Value write_if_absent(Database& db, const Value& value) const {
        write_text_if_absent(db, Format::print(value));
        return read_or_default(db);
    }
};

// A mark that is set while it has the text `on`.
class FlagMark : private MarkBase {
public:
    explicit FlagMark(std::string name, const char* on = "1", const char* off = "")
        : MarkBase(std::move(name)),
          on_(on),
          off_(off) {}

    bool is_set(Database& db) const { return read_text(db) == on_; }
    void set(Database& db, bool is_on = true) const { write_text(db, is_on ? on_ : off_); }

private:
    const char* on_;
    const char* off_;
};

}  // namespace tanji::gateway
