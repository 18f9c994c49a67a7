// Campaigns (docs/office/budget.md): a trigger, days and a budget. One transaction charges the
// budget and queues the grant, under the lock of all grants, so no number of instances overspends.
// A grant's ID names its occasion, so each occasion pays once.

#pragma once

#include "tools/gateway/grants/grants.h"

#include <optional>
#include <string>
#include <string_view>

namespace tanji::gateway {

// If a sign-up campaign runs at `time` and the user has no other grams, a job will pay its bonus.
// `counted` are the grams of this ride that a recount has added. REQUIRES: inside the transaction
// that takes the notice of an issued ride, before it adds grams.
void note_issued_ride(Gateway& gateway, const std::string& account, TimeS time, Amount counted);

// Takes the account off all lists that wait. REQUIRES: inside a transaction.
void forget_in_campaigns(Gateway& gateway, const std::string& account);

// --- For this part ---

inline constexpr StaffRoles budget_roles = staff_role::finance | staff_role::manager;

// The sign-up or check-in campaign that can pay on one of these days.
std::optional<Row> campaign_between(Database& db, std::string_view trigger, Day first, Day last);

// These two need [office].
void add_budget(Gateway& gateway);
void add_campaign_routes(Gateway& gateway);

}  // namespace tanji::gateway
