// JSON and CSV (RFC 4180, with a header line) for clearing (清算): the positions between sponsors
// and merchants, each member's net sum, the redemptions behind them, and the monthly statements.
// Netting attributes a small merchant's positions to its acquirer.

#pragma once

#include "ledger/carbon/points/clearing.h"
#include "ledger/view.h"

#include <functional>
#include <map>
#include <string>
#include <string_view>
#include <vector>

namespace tanji::api {

// Finds out who settles: the acquirer of a shop, or the member itself.
class SettlementParties {
public:
    // Keeps the reference.
    explicit SettlementParties(const ledger::View& view) : view_(view) {}

    const std::string& of(const std::string& member);

private:
    const ledger::View& view_;
    std::map<std::string, std::string> known_;
};

// What one sponsor owes the merchant for a redemption, less refunds.
struct ClearingPart {
    CommandId redemption;
    std::string programme;
    std::string debtor;    // sponsor
    std::string creditor;  // merchant
    TimeMs confirmed_at = 0;
    ledger::Month month = 0;  // the month of the confirmation
    Amount points = 0;
    Amount micro_per_point = 0;

    Amount value() const { return points * micro_per_point; }
};

struct Clearing {
    std::vector<ledger::Position> positions;
    std::vector<ClearingPart> parts;
    bool detailed = false;
    bool more = false;  // there are more parts than `parts`
};

// Selects positions by programme, debtor and creditor.
using WantsPosition = std::function<
    bool(const std::string& programme, const std::string& debtor, const std::string& creditor)>;

// `parts` stays empty unless `detailed`, and never exceeds `parts_max`.
Clearing read_clearing(
    const ledger::View& view, const WantsPosition& wanted, bool detailed, std::size_t parts_max
);

std::string clearing_json(const ledger::View& view, const Clearing& clearing, bool local);
// One line for each position, or for each part if `detailed`.
std::string clearing_csv(const ledger::View& view, const Clearing& clearing);

// 清算月: what two members owe each other for a programme and month, and the rows behind it. A
// clearing month has the names of the fields of clearing.close.

// The newest payments that a clearing month shows.
inline constexpr std::size_t payments_shown = 100;

// `now` decides whether the month is over, and whether one signature closes it.
std::string clearing_month_json(
    const ledger::View& view,
    const ledger::ClearingPair& pair,
    const ledger::ClearingMonth& month,
    TimeMs now
);

// A row as it is stored, with what a statement says besides. Only a `reader` that is responsible
// for the merchant learns which till signed, and what the whole sale was worth.
std::string clearing_row_json(
    const ledger::View& view,
    const ledger::ClearingPair& pair,
    const std::string& row,
    std::string_view reader
);

// {"month","sales","sold","refunds","refunded"}
std::string programme_month_json(ledger::Month month, const ledger::ProgrammeMonth& totals);

// open, over, closed or paid
std::string_view clearing_state(const ledger::ClearingMonth& month, bool is_over);

}  // namespace tanji::api
