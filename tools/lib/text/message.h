// The message catalogue of the programs. As with gettext, the English pattern stands in the
// source, and zh.po has its translation. A Message carries both languages until it is printed,
// because JSON and files get English while the screen may show Chinese. Code never reads a
// finished message: what a program has to recognise has an error code. tests/catalogue.py compares
// the source with the catalogue.

#pragma once

#include <string>
#include <string_view>
#include <type_traits>
#include <utility>
#include <vector>

#include <fmt/format.h>

namespace tanji {

struct Message {
    Message() = default;
    // Text without a translation, such as a message of a library.
    explicit Message(std::string text) : english(std::move(text)) {}
    // Data that has both languages, such as the title of an offer.
    Message(std::string en, std::string zh) : english(std::move(en)), chinese(std::move(zh)) {}

    const std::string& in(std::string_view language) const {
        return language == "zh" && !chinese.empty() ? chinese : english;
    }
    bool empty() const { return english.empty(); }
    Message& operator+=(const Message& more);
    friend Message operator+(Message first, const Message& more) { return first += more; }
    friend bool operator==(const Message& a, const Message& b) { return a.english == b.english; }

    std::string english;
    std::string chinese;  // empty: there is no translation
};

// A format string that the compiler checks against its values. A value can be a Message.
template <typename... Values>
using Pattern = fmt::format_string<
    std::conditional_t<std::is_same_v<Values, Message>, std::string, std::decay_t<Values>>...>;

namespace detail {

const auto& value_in(std::string_view language, const auto& value) {
    if constexpr (std::is_same_v<decltype(value), const Message&>) {
        return value.in(language);
    } else {
        return value;
    }
}

Message format_both(
    std::string_view context, fmt::string_view pattern, fmt::format_args en, fmt::format_args zh
);

}  // namespace detail

// For English words with several translations: `context` is the msgctxt of the entry.
template <typename... Values>
Message tr_in(std::string_view context, Pattern<Values...> pattern, const Values&... values) {
    return detail::format_both(
        context,
        pattern,
        fmt::make_format_args(detail::value_in("en", values)...),
        fmt::make_format_args(detail::value_in("zh", values)...)
    );
}

// `tr("{} were sent before", count)`
template <typename... Values>
Message tr(Pattern<Values...> pattern, const Values&... values) {
    return tr_in("", pattern, values...);
}

// While this object exists, tr() on its thread writes `…` for each text value that `known` does not
// contain. Numbers stay. So a message about a file can name the cause without quoting a cell.
class RedactedValues {
public:
    // REQUIRES: `known` outlives this object.
    explicit RedactedValues(const std::string& known);
    RedactedValues(const RedactedValues&) = delete;
    RedactedValues& operator=(const RedactedValues&) = delete;
    ~RedactedValues();

private:
    const std::string* before_;
};

// A text that is only known at run time, such as a state, with its translation if it has one.
Message look_up(std::string_view english, std::string_view context = {});
// The same for the cells of a row, in one language.
std::vector<std::string> look_up_row(
    std::vector<std::string> row, std::string_view context, std::string_view language
);

// The entry that has this msgctxt to itself. Empty if there is none.
Message named_message(std::string_view name);

// `june.csv: the file is empty`. Without a subject, the message alone.
Message with_subject(std::string_view subject, const Message& message);

}  // namespace tanji
