// The model's clearing months: their rows, how they are closed, and how they are paid.
#include "tests/ledger/world.h"
#include "tests/model/calendar.h"
#include "tests/model/model.h"

#include <algorithm>

#include <fmt/format.h>

namespace tanji::model {
namespace {

std::string row_text(
    std::size_t number,
    const ClearingRow& row,
    const RedemptionState& redemption,
    bool back,
    std::uint64_t leaf,
    TimeMs time
) {
    return fmt::format(
        R"({{"row":{},"leaf":{},"time":{},"kind":"{}","redemption":"{}","offer":"{}","quantity":{},)"
        R"("debtor":"{}","creditor":"{}","points":"{}","value":"{}"}})",
        number,
        leaf,
        time,
        back ? "refund" : "sale",
        ledger::test::id_named(redemption.name).hex(),
        redemption.offer,
        redemption.quantity,
        row.debtor,
        row.creditor,
        row.owed.points,
        row.owed.value
    );
}

// Positive if the first member owes more than the second.
Amount net_amount(const Figures& figures) {
    return figures.owes.front().value - figures.owes.back().value;
}

Amount unpaid(const Figures& figures, const ClearingState& month) {
    Amount left = std::abs(net_amount(figures));
    for (const Paid& paid : month.payments) {
        left -= paid.value;
    }
    return left;
}

}  // namespace

Owed ClearingState::owed_by(const std::string& member) const {
    Owed sum;
    for (const ClearingRow& row : rows) {
        if (row.payer == member) {
            sum.points += row.owed.points;
            sum.value += row.owed.value;
        }
    }
    return sum;
}

std::string Books::settler(const std::string& member) const {
    const std::string& acquirer = members.at(member).acquirer;
    return acquirer.empty() ? member : acquirer;
}

Figures Books::figures(const ClearingName& name) const {
    const auto found = clearing_months.find(name);
    if (found == clearing_months.end()) {
        return {};
    }
    const ClearingState& month = found->second;
    return {
        .owes = {month.owed_by(name.first), month.owed_by(name.second)},
        .rows = month.rows.size(),
        .digest = month.digest,
    };
}

void state_figures(Act& act, const Books& books) {
    auto* closing = std::get_if<CloseMonth>(&act.body);
    if (closing == nullptr) {
        return;
    }
    const auto known = books.commands.find(act.name);
    if (known != books.commands.end()) {
        act.body = known->second.act.body;
        return;
    }
    closing->figures = books.figures(closing->name);
    Owed& owed = closing->figures.owes.back();
    switch (closing->wrong) {
        case CloseMonth::Wrong::rows:
            ++closing->figures.rows;
            break;
        case CloseMonth::Wrong::points:
            owed.points += owed.points > 0 ? -1 : 1;
            break;
        case CloseMonth::Wrong::value:
            owed.value += owed.value > 0 ? -1 : 1;
            break;
        case CloseMonth::Wrong::digest:
            closing->figures.digest = ledger::test::hash_named("another");
            break;
        case CloseMonth::Wrong::nothing:
            break;
    }
}

YearMonth Model::month_of_booking(const RedemptionState& redemption, bool back) const {
    const bool backdated = back && mistake_ == Mistake::refund_backdated;
    const int offset = books_.newest(redemption.programme).offset_minutes;
    return month_of_day(day_at(backdated ? redemption.confirmed_at : books_.now, offset));
}

// Adds a row for each sponsor that is settled with somebody else than the shop. False, without any
// booking, if an amount would become too large.
bool Model::book_rows(
    const RedemptionState& redemption,
    const std::vector<Part>& parts,
    bool back,
    Amount micro_per_point
) {
    const std::string& shop = books_.offers.at(redemption.offer).merchant;
    const std::string seller = books_.settler(shop);
    const YearMonth date = month_of_booking(redemption, back);
    std::map<std::string, Amount> sponsors;
    for (const Part& part : parts) {
        sponsors[part.sponsor] += part.points;
    }
    auto months = books_.clearing_months;
    for (const auto& [sponsor, points] : sponsors) {
        const std::string buyer = books_.settler(sponsor);
        if (buyer == seller) {
            continue;
        }
        const ClearingName name = {
            .programme = redemption.programme,
            .month = date.number(),
            .first = std::min(buyer, seller),
            .second = std::max(buyer, seller),
        };
        ClearingState& month = months[name];
        ClearingRow row = {
            .payer = back ? seller : buyer,
            .debtor = back ? shop : sponsor,
            .creditor = back ? sponsor : shop,
        };
        const Owed owed = month.owed_by(row.payer);
        const Int128 value = Int128{points} * micro_per_point;
        if (points > amount_max - owed.points || value > amount_max - owed.value) {
            return false;
        }
        row.owed = {.points = points, .value = static_cast<Amount>(value)};
        row.text =
            row_text(month.rows.size() + 1, row, redemption, back, books_.leaves, books_.now);
        month.digest = sha256(month.digest.view(), row.text);
        month.rows.push_back(row);
        month.ends = start_of(date.next_month, books_.newest(name.programme).offset_minutes);
        books_.touched_months.insert(name);
    }
    if (!book_clearing(redemption, parts, back, micro_per_point)) {
        return false;
    }
    books_.clearing_months = std::move(months);
    return true;
}

// After a member was removed, the one that took over from it signs.
bool Model::settles_by(const Signers& signers, const std::string& member) const {
    const std::string heir = books_.heir_of(member);
    return signed_by(signers, heir) || acquirer_signed(signers, heir);
}

std::string Model::counter(const Act& act, const CloseMonth& body) {
    const auto found = books_.clearing_months.find(body.name);
    if (found == books_.clearing_months.end()) {
        return "clearing_unknown";
    }
    ClearingState& month = found->second;
    if (books_.now < month.ends) {
        return "month_open";
    }
    const bool both =
        settles_by(act.signers, body.name.first) && settles_by(act.signers, body.name.second);
    const bool one =
        settles_by(act.signers, body.name.first) || settles_by(act.signers, body.name.second);
    if (!both && (!one || books_.now < month.ends + one_sided_after)) {
        return "signatures_insufficient";
    }
    if (!month.closing.empty()) {
        return "clearing_closed";
    }
    if (body.figures != books_.figures(body.name)) {
        return "clearing_differs";
    }
    month.closing = act.name;
    month.one_sided = !both;
    books_.touched_months.insert(body.name);
    return "ok";
}

std::string Model::counter(const Act& act, const ConfirmPayment& body) {
    Amount rest = body.value;
    auto months = books_.clearing_months;
    for (const std::string& closing : body.closings) {
        const auto found = std::ranges::find_if(months, [&](const auto& month) {
            return month.second.closing == closing;
        });
        if (found == months.end()) {
            return "clearing_unknown";
        }
        auto& [name, month] = *found;
        const Amount net = net_amount(books_.figures(name));
        if ((net > 0 || !settles_by(act.signers, name.first)) &&
            (net < 0 || !settles_by(act.signers, name.second))) {
            return "signatures_insufficient";
        }
        const Amount left = unpaid(books_.figures(name), month);
        if (left == 0) {
            return "payment_exceeds";
        }
        if (rest == 0) {
            return "amount_invalid";
        }
        month.payments.push_back({.leaf = books_.leaves, .value = std::min(rest, left)});
        rest -= month.payments.back().value;
        books_.touched_months.insert(name);
    }
    if (rest > 0) {
        return "payment_exceeds";
    }
    books_.clearing_months = std::move(months);
    return "ok";
}

}  // namespace tanji::model
