// The owner of `fact_days_due`: the queue of account days whose rides have to be derived again. A
// day enters in the transaction that makes its rides outdated, and leaves in the one that derives
// them, so a crash loses no change. All that writes REQUIRES lock_facts().

#pragma once

#include "tools/gateway/core/database.h"
#include "tools/lib/facts/fact.h"

#include <cstdint>
#include <vector>

namespace tanji::gateway {

// The column `fact_days.attention`: why a later job has to look at the day again. A lone tap is an
// entry without an exit, or the reverse.
enum class Attention : std::uint8_t { none, lone_tap, rejected };

// The tables of facts have an account as bytes, in the key (day, account).
Blob blob_of(const UserId& account);
facts::AccountDay account_day_of(const Row& row);
std::vector<facts::AccountDay> account_days_of(const std::vector<Row>& rows);

void mark_day_due(Transaction& tx, const facts::AccountDay& day);
void mark_days_of_delivery_due(Transaction& tx, facts::DeliveryId id);
void mark_days_with_attention_due(Transaction& tx, Attention attention, Day before);

bool has_due_days(Database& db);
// Removes and returns the first days, by day and account.
std::vector<facts::AccountDay> take_due_days(Transaction& tx, std::size_t limit);
// For a day whose last fact is deleted, so that the queue does not keep its account.
void drop_due_day(Transaction& tx, const facts::AccountDay& day);

}  // namespace tanji::gateway
