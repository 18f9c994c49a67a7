// The prizes of the monthly board (docs/money.md): who wins, and whether a month was paid. A month
// is paid as long as the table `grants` has one of its prizes. That table follows the ledger, so a
// restored database finds the prizes again, and a ledger that has lost them all can be paid again.

#pragma once

#include "tools/gateway/operator/grants/grants.h"

#include <set>
#include <string>
#include <vector>

namespace tanji::gateway {

// Totals are compared in whole steps, on the board and for its prizes. Equal ones share a place.
inline constexpr Amount place_step_grams = 100;

// The current month and those before it, newest first, as "2027-06".
std::vector<std::string> recent_months(std::size_t count);
// The finished months whose prizes can be paid. `grants` keeps all their prizes until then.
std::vector<std::string> prize_months();

// The accounts whose present total has one of the first `places`, without those that are being
// closed. Throws 409 while totals are being recounted, or if ties make more than `winners_max`.
std::set<std::string> prize_winners(
    Database& db, const std::string& month, std::int64_t places, std::size_t winners_max
);

// The ID of the month's grants, so that the ledger pays no account twice.
std::string prize_grant_id(const std::string& month);
// Throws 409 `prizes_paid`. A caller that then pays must hold the lock of all grants.
void need_unpaid_prizes(Database& db, const std::string& month);
// Records a grant as one of the month's prizes.
void note_prize(
    Gateway& gateway, Transaction& tx, const std::string& month, const std::string& account
);
// The same for a grant that only the ledger had, if it is a prize.
void note_adopted_prize(Gateway& gateway, Transaction& tx, const AdoptedGrant& adopted);
void delete_old_prizes(Database& db);

}  // namespace tanji::gateway
