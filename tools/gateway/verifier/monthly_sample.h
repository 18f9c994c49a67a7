// The monthly check by people of what the program has signed. After a month ends, the verifier's
// draw key selects 73 of its grams across all batches (monetary-unit sampling), which no provider
// can predict. The draw is stored once. A wrong record stops the program until people lift the
// stop, and so does a result that is missing on the 20th of the next month.

#pragma once

#include "ledger/log/sample.h"
#include "tools/gateway/core/gateway.h"

#include <filesystem>
#include <functional>
#include <optional>
#include <string>

namespace tanji::gateway {

inline constexpr StaffRoles verifying_staff = staff_role::data | staff_role::manager;

// REQUIRES: the gateway has started.
const VrfKey& sampling_key(Gateway& gateway);

// Why the program leaves batches to people.
struct VerdictStop {
    std::string reason;  // the alarm is `verdict_` and this
    Message text;
};

// 2027-06
std::string sample_month_of(Day day);

// The program signed a batch on this day. Returns the month whose sample covers it: that day's, or
// the present one if it is too late for that sample.
std::string require_sample(Database& db, Day signed_on);
// The batch's weight in a sample, from its records.
Amount drawable_ug_of(NodeClient& node, const std::string& batch);
// The stop that the samples demand now.
std::optional<VerdictStop> stop_by_samples(Database& db);
// The newest result, for the public statement.
Message last_sample_text(Database& db);

// The lines of a batch's records as JSON, one call each. Returns false if the node refuses for
// good, as after the correction period.
bool each_record_line(
    NodeClient& node, const std::string& batch, const std::function<void(const JsonValue&)>& take
);

// `draw_key` is a key file; empty means the gateway's own key.
void add_monthly_sample(Gateway& gateway, const std::filesystem::path& draw_key);

}  // namespace tanji::gateway
