#include "tools/lib/audit/wording.h"

#include "tools/lib/text/message.h"

#include <algorithm>
#include <cassert>

namespace tanji::tools {
namespace {

std::string shown(const Fact& fact, std::string_view language) {
    if (fact.as == Fact::As::number) {
        return with_commas(fact.value);
    }
    const auto date = fact.as == Fact::As::day ? parse_date(fact.value) : std::nullopt;
    return date ? day_text(*date).in(language) : fact.value;
}

// Fills the facts into a clause. Empty if one of them is not known.
std::string filled(std::string_view clause, const Facts& facts, std::string_view language) {
    std::string text;
    while (!clause.empty()) {
        const std::size_t open = std::min(clause.find('{'), clause.size());
        text += clause.substr(0, open);
        clause.remove_prefix(open);
        if (clause.empty()) {
            break;
        }
        const std::size_t close = clause.find('}');
        const Fact* fact = find_fact(facts, clause.substr(1, close - 1));
        if (fact == nullptr || fact->value.empty()) {
            return {};
        }
        text += shown(*fact, language);
        clause.remove_prefix(close + 1);
    }
    return text;
}

std::string worded(const Message& wording, const Facts& facts, std::string_view language) {
    std::string_view rest = wording.in(language);
    std::string text;
    while (!rest.empty()) {
        const std::size_t end = std::min(rest.find('|'), rest.size());
        text += filled(rest.substr(0, end), facts, language);
        rest.remove_prefix(std::min(end + 1, rest.size()));
    }
    return text;
}

}  // namespace

const Fact* find_fact(const Facts& facts, std::string_view name) {
    const auto found = std::ranges::find(facts, name, &Fact::name);
    return found != facts.end() ? &*found : nullptr;
}

std::string with_commas(std::string_view digits) {
    std::string text(digits);
    const std::size_t first = text.starts_with('-') ? 1 : 0;
    for (std::size_t end = text.size(); end > first + 3;) {
        end -= 3;
        text.insert(end, ",");
    }
    return text;
}

bool is_decision(std::string_view type) {
    return !named_message(fmt::format("decision {}", type)).empty();
}

std::string sentence_of(std::string_view type, const Facts& facts, std::string_view language) {
    const Message wording =
        named_message(fmt::format("{} {}", is_decision(type) ? "decision" : "leaf", type));
    return worded(wording.empty() ? named_message("leaf unknown") : wording, facts, language);
}

std::string act_text(std::string_view kind, std::string_view language) {
    return named_message(fmt::format("act {}", kind)).in(language);
}

std::string phrase(std::string_view name, const Facts& facts, std::string_view language) {
    const Message wording = named_message(fmt::format("phrase {}", name));
    assert(!wording.empty());
    return worded(wording, facts, language);
}

}  // namespace tanji::tools
