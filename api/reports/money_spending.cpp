#include "api/reports/money_spending.h"

#include "ledger/base/rules.h"
#include "ledger/log/entry.h"
#include "ledger/state/store/horizon_row.h"
#include "ledger/verify/audit/replay_leaf.h"

#include <algorithm>
#include <iterator>
#include <utility>
#include <vector>

namespace tanji::api {

KnownPoints known_sum(const KnownPoints& one, const KnownPoints& other) {
    return one && other ? KnownPoints(*one + *other) : std::nullopt;
}

KnownPoints known_difference(const KnownPoints& one, const KnownPoints& other) {
    return one && other ? KnownPoints(*one - *other) : std::nullopt;
}

ValuedPoints ValuedPoints::at_price(const KnownPoints& points, Amount price) {
    return points ? ValuedPoints{.points = points, .value = *points * price} : unknown();
}

void ValuedPoints::add(const ValuedPoints& other) {
    points = known_sum(points, other.points);
    value = known_sum(value, other.value);
}

void ValuedPoints::subtract(const ValuedPoints& other) {
    points = known_difference(points, other.points);
    value = known_difference(value, other.value);
}

SpendingCounter::SpendingCounter(
    const ledger::View& view,
    const ProgrammeHistory& history,
    std::string programme,
    std::map<std::string, ledger::Month> first_months
)
    : view_(view),
      history_(history),
      programme_(std::move(programme)),
      first_months_(std::move(first_months)) {}

bool SpendingCounter::is_sponsor(const std::string& member, ledger::Month month) const {
    const auto first = first_months_.find(member);
    return first != first_months_.end() && first->second <= month;
}

void SpendingCounter::add_position(const ledger::Position& position) {
    positions_[{position.month, position.debtor, position.creditor}].add(
        {.points = position.points, .value = position.value}
    );
}

void SpendingCounter::add_redemption(const CommandId& id, const ledger::Redemption& redemption) {
    Booking booking = {.merchant = merchant_of(redemption), .price = redemption.micro_per_point};
    if (redemption.confirmed == 0 || !first_months_.contains(booking.merchant)) {
        return;
    }
    if (redemption.refunded == 0) {
        booking.month = history_.month_at(redemption.confirmed_at);
        for (const ledger::LotPart& part : redemption.parts) {
            book(booking, part.sponsor, part.points);
        }
        return;
    }
    // A refund removes its points from `parts`, so only the leaves say whose they were.
    Amount booked = 0;
    for (const auto& [leaf, step] : find_steps(view_, id)) {
        booking.month = history_.month_at(step.time);
        booking.is_refund = step.type == "redemption.refund";
        if (booking.is_refund || step.type == "redemption.confirm") {
            booked += book_leaf(booking, leaf);
        }
    }
    if (booked - redemption.confirmed != redemption.refunded) {
        add_pruned(booking.merchant);  // many steps are pruned over several blocks
    }
}

void SpendingCounter::book(const Booking& booking, const std::string& sponsor, Amount points) {
    const ValuedPoints valued = ValuedPoints::at_price(points, booking.price);
    sponsors_[sponsor][booking.month].of(booking.is_refund).add(valued);
    if (sponsor != booking.merchant) {
        const std::string& debtor = booking.is_refund ? booking.merchant : sponsor;
        const std::string& creditor = booking.is_refund ? sponsor : booking.merchant;
        positions_[{booking.month, debtor, creditor}].subtract(valued);
    }
}

// Returns the leaf's points. Those without a debt are the merchant's own.
Amount SpendingCounter::book_leaf(const Booking& booking, LeafIndex index) {
    const auto leaf = ledger::read_leaf(view_.leaf_text(index).value_or(""));
    if (!leaf) {
        return 0;
    }
    const Amount points = points_into(*leaf, ledger::PointsBucket::redeemed) +
                          points_from(*leaf, ledger::PointsBucket::redeemed);
    Amount own = points;
    const auto book_debt = [&](const auto& debt) {
        book(booking, booking.is_refund ? debt.creditor : debt.debtor, debt.points);
        own -= debt.points;
    };
    std::ranges::for_each(leaf->effects.clearing, book_debt);  // rules 1 publish them
    for (const std::string& text : view_.debts(index)) {
        book_debt(*ledger::read_debt(text));
    }
    book(booking, booking.merchant, own);
    return points;
}

// They are what the sponsors' sums lack of the programme's `totals`, which may be null.
void SpendingCounter::book_pruned_own_sales(
    ledger::Month month, const ledger::ProgrammeMonth* totals
) {
    std::vector<std::string> sellers;
    std::ranges::copy_if(pruned_, std::back_inserter(sellers), [&](const std::string& merchant) {
        return is_sponsor(merchant, month);
    });
    bool is_ambiguous = false;  // several sponsors may have made them
    for (const bool is_refund : {false, true}) {
        KnownPoints points;
        if (totals != nullptr) {
            points = is_refund ? totals->refunded : totals->sold;
        }
        for (auto& [sponsor, months] : sponsors_) {
            points = known_difference(points, months[month].of(is_refund).points);
        }
        is_ambiguous = sellers.size() > 1 && (is_ambiguous || points != KnownPoints(0));
        if (is_ambiguous) {
            points.reset();
        }
        ValuedPoints own = ValuedPoints::at_price(points, history_.price_in(month));
        // A refund has the price of its sale, which can be in any earlier month.
        if (points != KnownPoints(0) && !history_.has_one_price(is_refund ? 0 : month, month)) {
            own.value.reset();
        }
        for (const std::string& seller : sellers) {
            sponsors_[seller][month].of(is_refund).add(own);
        }
    }
}

std::map<std::string, SpendingByMonth> SpendingCounter::close() {
    for (const auto& [key, rest] : positions_) {
        const auto& [month, debtor, creditor] = key;
        const bool is_refund =
            !is_sponsor(debtor, month) || (is_sponsor(creditor, month) && pruned_.contains(debtor));
        sponsors_[is_refund ? creditor : debtor][month].of(is_refund).add(rest);
    }
    // Rules 1 have no totals, so the first month with a row can be incomplete.
    bool has_totals = !older_rules::lacks_sales(view_.genesis().rules);
    const auto rows = find_programme_months(view_, programme_);
    std::map<ledger::Month, ledger::ProgrammeMonth> totals(rows.begin(), rows.end());
    ledger::Month month = INT64_MAX;
    for (const auto& [sponsor, first] : first_months_) {
        month = pruned_.contains(sponsor) ? std::min(month, first) : month;
    }
    for (; month <= history_.month_at(horizon_of(view_).time); ++month) {
        has_totals = has_totals || (!rows.empty() && rows.front().first < month);
        book_pruned_own_sales(month, has_totals ? &totals[month] : nullptr);
    }
    return std::move(sponsors_);
}

}  // namespace tanji::api
