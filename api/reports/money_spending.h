// Each sponsor's spent and refunded points, by the month of their booking and at the price of their
// sale, as statements have them.
//
// The clearing positions have these sums, and outlast the history horizon. But they lack a member's
// sales for its own points, and between two sponsors they mix one's sales with the other's refunds.
// So the sales of a merchant that is also a sponsor come from its redemptions. Once those are
// pruned, the programme's monthly totals still determine them, unless several sponsors have sold.

#pragma once

#include "api/reports/programme_history.h"
#include "ledger/carbon/points/clearing.h"
#include "ledger/view.h"

#include <map>
#include <optional>
#include <set>
#include <string>
#include <tuple>

namespace tanji::api {

// Nothing if unknown.
using KnownPoints = std::optional<Int128>;

KnownPoints known_sum(const KnownPoints& one, const KnownPoints& other);
KnownPoints known_difference(const KnownPoints& one, const KnownPoints& other);

struct ValuedPoints {
    KnownPoints points = 0;
    std::optional<Int128> value = 0;  // in micro-units

    static ValuedPoints unknown() { return {.points = std::nullopt, .value = std::nullopt}; }
    static ValuedPoints at_price(const KnownPoints& points, Amount price);
    void add(const ValuedPoints& other);
    void subtract(const ValuedPoints& other);
};

struct Spending {
    ValuedPoints spent;
    ValuedPoints refunded;

    ValuedPoints& of(bool is_refund) { return is_refund ? refunded : spent; }
};
using SpendingByMonth = std::map<ledger::Month, Spending>;

// Counts one programme. `view` and `history` must outlive it.
class SpendingCounter {
public:
    // `first_months` has the month of each sponsor's first points.
    SpendingCounter(
        const ledger::View& view,
        const ProgrammeHistory& history,
        std::string programme,
        std::map<std::string, ledger::Month> first_months
    );

    void add_position(const ledger::Position& position);
    void add_redemption(const CommandId& id, const ledger::Redemption& redemption);
    // Notes that redemptions of this merchant are pruned.
    void add_pruned(const std::string& merchant) { pruned_.insert(merchant); }

    // By sponsor. Call it once, after all positions and redemptions.
    std::map<std::string, SpendingByMonth> close();

private:
    // A sale or refund of a merchant that is a sponsor.
    struct Booking {
        std::string merchant;
        ledger::Month month = 0;
        bool is_refund = false;
        Amount price = 0;
    };

    bool is_sponsor(const std::string& member, ledger::Month month) const;
    void book(const Booking& booking, const std::string& sponsor, Amount points);
    Amount book_leaf(const Booking& booking, LeafIndex index);
    void book_pruned_own_sales(ledger::Month month, const ledger::ProgrammeMonth* totals);

    const ledger::View& view_;
    const ProgrammeHistory& history_;
    std::string programme_;
    std::map<std::string, ledger::Month> first_months_;
    std::set<std::string> pruned_;
    // By month, debtor and creditor: the part of each position that is not booked yet.
    std::map<std::tuple<ledger::Month, std::string, std::string>, ValuedPoints> positions_;
    std::map<std::string, SpendingByMonth> sponsors_;
};

}  // namespace tanji::api
