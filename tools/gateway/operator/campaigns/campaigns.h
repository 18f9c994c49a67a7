// Campaigns (docs/money.md): a trigger, days and a budget. One transaction charges the
// budget and queues the grant, under the lock of all grants, so no number of instances overspends.
// A grant's ID names its occasion, so each occasion pays once.

#pragma once

#include "tools/gateway/operator/grants/grants.h"
#include "tools/gateway/operator/grants/repeated_grants.h"

#include <optional>
#include <set>
#include <string>
#include <string_view>
#include <vector>

namespace tanji::gateway {

// If a sign-up campaign runs at `issued`, a job will pay its bonus to those of the users who have
// no other grams. `counted` are the grams of each ride that a recount has added. REQUIRES: the
// grams of these rides are not added yet.
void note_issued_rides(
    Gateway& gateway,
    Transaction& tx,
    const std::vector<std::string>& accounts,
    TimeMs issued,
    Amount counted
);

// The answer to GET /v1/me/check-in.
Json todays_check_in(Gateway& gateway, const User& user);

// Takes the account off all lists that wait.
void forget_in_campaigns(Transaction& tx, const std::string& account);

// --- For this part ---

inline constexpr StaffRoles budget_roles = staff_role::finance | staff_role::manager;

struct CampaignPlan {
    std::string name;
    std::string trigger;
    Amount points = 0;
    Amount budget = 0;
    Day first_day = today();
    Day last_day = today();
    // Of a list: its name in `campaign_accounts`, its accounts, the first day of its round if it
    // recurs, who was paid before, and how many rows have each outcome.
    std::string list;
    std::set<std::string> accounts;
    std::optional<Day> round_start;
    ListRepeats repeats;
    Json outcomes = nullptr;
    // Of prizes, which are paid like a list: the month that they reward.
    std::string month;

    bool pays_at_once() const { return !list.empty() || !month.empty(); }
};

// Starts an approved campaign, and returns its number. It pays for nothing that happened earlier,
// except in the lost period of an open recovery.
std::int64_t store_campaign(Transaction& tx, const CampaignPlan& plan);
// A stopped campaign queues no more grants. Those that it has queued are still paid.
void stop_campaign(Database& db, std::int64_t id);
// Keeps the plan's accounts while its request waits for approval.
void store_campaign_list(Database& db, const CampaignPlan& plan);
void delete_campaign_list(Database& db, const std::string& list);

// The sign-up or check-in campaign that can pay on one of these days.
std::optional<Row> campaign_between(Database& db, std::string_view trigger, Day first, Day last);

// These two need [office].
void add_budget(Gateway& gateway);
void add_campaign_routes(Gateway& gateway);

}  // namespace tanji::gateway
