#include "tools/lib/text/message.h"

#include <algorithm>
#include <array>
#include <map>

namespace tanji {
namespace {

struct CatalogueEntry {
    std::string_view msgctxt = {};
    std::string_view msgid;
    std::string_view msgstr;
};

// CMake rewrites zh.po as initialisers: its strings are those of C++ already.
constexpr auto catalogue = std::to_array<CatalogueEntry>({
#include <zh.inc>
});

std::string_view translation_of(std::string_view context, std::string_view english) {
    static const auto index = [] {
        std::map<std::pair<std::string_view, std::string_view>, std::string_view> all;
        for (const CatalogueEntry& entry : catalogue) {
            all.emplace(std::pair(entry.msgid, entry.msgctxt), entry.msgstr);
        }
        return all;
    }();
    const auto found = index.find({english, context});
    // The empty msgid is the header of the file.
    return found == index.end() || english.empty() ? "" : found->second;
}

thread_local const std::string* known_values = nullptr;  // see RedactedValues

std::string format_redacted(fmt::string_view pattern, fmt::format_args values) {
    if (known_values == nullptr) {
        return fmt::vformat(pattern, values);
    }
    std::vector<fmt::format_args::format_arg> shown;
    const fmt::string_view dots = "…";
    const auto hidden = fmt::make_format_args(dots);
    for (int i = 0; values.get(i); ++i) {
        const auto value = values.get(i);
        const auto is_number = []<typename Value>(Value) { return std::is_arithmetic_v<Value>; };
        const bool stays = fmt::visit_format_arg(is_number, value) ||
                           known_values->contains(fmt::vformat("{}", {&value, 1}));
        shown.push_back(stays ? value : fmt::format_args(hidden).get(0));
    }
    return fmt::vformat(pattern, {shown.data(), static_cast<int>(shown.size())});
}

}  // namespace

RedactedValues::RedactedValues(const std::string& known)
    : before_(std::exchange(known_values, &known)) {}

RedactedValues::~RedactedValues() {
    known_values = before_;
}

Message& Message::operator+=(const Message& more) {
    if (!chinese.empty() || !more.chinese.empty()) {
        chinese = in("zh") + more.in("zh");
    }
    english += more.english;
    return *this;
}

Message detail::format_both(
    std::string_view context, fmt::string_view pattern, fmt::format_args en, fmt::format_args zh
) {
    // A pattern without an entry can still have translated values.
    const std::string_view entry = translation_of(context, {pattern.data(), pattern.size()});
    std::string english = format_redacted(pattern, en);
    std::string chinese = format_redacted(entry.empty() ? pattern : entry, zh);
    return {english, chinese == english ? "" : std::move(chinese)};
}

Message look_up(std::string_view english, std::string_view context) {
    return {std::string(english), std::string(translation_of(context, english))};
}

std::vector<std::string> look_up_row(
    std::vector<std::string> row, std::string_view context, std::string_view language
) {
    for (std::string& cell : row) {
        cell = look_up(cell, context).in(language);
    }
    return row;
}

Message named_message(std::string_view name) {
    const auto* const found = std::ranges::find(catalogue, name, &CatalogueEntry::msgctxt);
    return found == catalogue.end() ? Message() : look_up(found->msgid, name);
}

Message with_subject(std::string_view subject, const Message& message) {
    return subject.empty()           ? message
           : message.chinese.empty() ? tr("{}: {}", subject, message)
                                     : tr_in("subject", "{}: {}", subject, message);
}

}  // namespace tanji
