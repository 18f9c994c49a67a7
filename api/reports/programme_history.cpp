#include "api/reports/programme_history.h"

#include <algorithm>
#include <iterator>
#include <utility>

namespace tanji::api {

ProgrammeHistory::ProgrammeHistory(const ledger::Reader& reader, const ledger::Programme& newest) {
    for (std::uint32_t number = 1; number <= newest.version; ++number) {
        ledger::Programme terms = find_programme(reader, newest.slug, number).value_or(newest);
        ledger::Month published = month_of(terms, terms.time);
        if (!versions_.empty()) {
            published = std::max({published, month_at(terms.time), versions_.back().published});
        }
        versions_.push_back({.terms = std::move(terms), .published = published});
    }
}

ledger::Month ProgrammeHistory::month_at(TimeMs time) const {
    const auto later =
        std::partition_point(versions_.begin() + 1, versions_.end(), [&](const Version& each) {
            return each.terms.time <= time;
        });
    return month_of(std::prev(later)->terms, time);
}

Amount ProgrammeHistory::price_in(ledger::Month month) const {
    const auto later =
        std::partition_point(versions_.begin() + 1, versions_.end(), [&](const Version& each) {
            return each.published <= month;
        });
    return std::prev(later)->terms.micro_per_point;
}

bool ProgrammeHistory::has_one_price(ledger::Month first, ledger::Month last) const {
    const Amount price = price_in(first - 1);
    return std::ranges::all_of(versions_, [&](const Version& each) {
        return each.published < first || each.published > last ||
               each.terms.micro_per_point == price;
    });
}

}  // namespace tanji::api
