// JSON for an account's keys, postings and points, and the bilingual alerts that tell its holder of
// a key change, a freeze, or a command that the custodian signed. Points that have expired are
// never shown as usable, even before a sweep has booked them.

#pragma once

#include "ledger/base/json.h"
#include "ledger/carbon/parties/account.h"
#include "ledger/carbon/points/lot.h"
#include "ledger/carbon/points/points_book.h"
#include "ledger/log/entry.h"
#include "ledger/log/leaf.h"
#include "ledger/view.h"

#include <cstddef>
#include <optional>
#include <string>
#include <string_view>
#include <utility>
#include <vector>

namespace tanji::api {

// What is about to change who can use the account, as answers and messages name it.
std::string_view name_of_change(ledger::AccountGuard::Change change);

// Writes `state`, `keys`, `frozen_until`, `closed_at` and `change`: who can use the account, and
// what is about to change that.
void write_account_keys(JsonWriter& out, const ledger::View& view, std::string_view account);

// An alert about the keys of an account, for its holder.
struct AccountAlert {
    std::string_view kind;  // for programs
    std::string_view zh;
    std::string_view en;
};
// REQUIRES: there is such a kind.
const AccountAlert& account_alerts(std::string_view kind);

// Writes `warnings`: what the holder has to know before anything else. Usually an empty list.
void write_account_warnings(JsonWriter& out, const ledger::View& view, std::string_view account);

// What a custodian did for the holder of an account without keys (docs/trust.md, "Who can spend
// from an account").

// Whether it is a command with which a holder gives away what the account has.
bool takes_from_holder(std::string_view type);

// The member that signed this command in place of the account's holder. Nothing if a key of the
// account signed, if the command needs no holder, or if this node has deleted the command.
std::optional<std::string> signed_for_holder(const ledger::View& view, const ledger::Leaf& leaf);

// An alert about what the custodian spent, for the holder.
struct CustodyAlert {
    std::string custodian;
    std::string zh;
    std::string en;
};
// Nothing unless a custodian signed and the line takes points or grams from the account.
std::optional<CustodyAlert> custody_alert(
    const ledger::View& view, const ledger::Leaf& leaf, const ledger::Line& line
);

// Writes a line from the account's view: `unit`, `from`, `to`, `amount` and `balance`. `amount` is
// the change of the balance that the account can spend, 0 if the line moved something else.
// `balance` is that balance after the line.
void write_line(
    JsonWriter& out, const ledger::Line& line, const std::string& account, Amount balance
);

// The points of an account without those that have expired. The ledger can book them as expired
// much later (docs/rules.md, "Sweeps"), but they cannot be spent.
struct UsablePoints {
    ledger::Lots lots;
    std::vector<std::pair<std::string, ledger::Purse>> purses;  // sorted by programme
    std::size_t expired = 0;                                    // lots
};
UsablePoints usable_points(const ledger::View& view, std::string_view account);

}  // namespace tanji::api
