// Renders messages in English and Chinese from named facts. The templates are in zh.po: clauses
// separated by `|`, with placeholders such as `{member}`. A clause is left out if one of its facts
// is unknown, so a message claims only what its caller supplied.

#pragma once

#include "tools/lib/base/format.h"

#include <string>
#include <string_view>
#include <vector>

namespace tanji::tools {

struct Fact {
    enum class As : std::uint8_t { text, number, day };

    std::string name;
    std::string value;  // days are YYYY-MM-DD
    As as = As::text;
};
using Facts = std::vector<Fact>;

const Fact* find_fact(const Facts& facts, std::string_view name);

// `8,786`
std::string with_commas(std::string_view digits);

// Whether leaves of that type are about the consortium, keys or accounts.
bool is_decision(std::string_view type);

// The message for a leaf of that type, or for `record` or `refused`.
std::string sentence_of(std::string_view type, const Facts& facts, std::string_view language);

// An activity in words, by the event kind of its methodology: `a metro ride`. Empty if there are no
// words for it.
std::string act_text(std::string_view kind, std::string_view language);

// Other texts, by their name in zh.po.
std::string phrase(std::string_view name, const Facts& facts, std::string_view language);

}  // namespace tanji::tools
