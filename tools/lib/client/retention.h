// How long a ledger has to keep its data for an annual audit, and the horizon for a ledger that has
// grown large. `tanji found`, `tanji doctor` and the office share them.

#pragma once

#include "ledger/base/json_fields.h"
#include "tools/lib/base/format.h"

#include <algorithm>
#include <vector>

namespace tanji::tools {

// With this `correction_days`, January's records stay readable through June of the next year.
inline constexpr std::uint64_t audited_year_days = 550;

struct HorizonAdvice {
    std::uint64_t days = 0;
    Message warning;
    std::string command;  // the arguments of `tanji` for the vote
};

// For a node whose GET /v1/ledger has `needs_horizon`. `schemes` are those of GET /v1/schemes.
inline HorizonAdvice advise_horizon(const JsonValue& about, const std::vector<JsonValue>& schemes) {
    constexpr std::uint64_t delay_days = 100;  // the packs allow 31 to report and 60 to attest
    std::uint64_t days = audited_year_days + delay_days;
    for (const JsonValue& scheme : schemes) {
        days = std::max(days, number_of(scheme, "correction_days") + delay_days);
    }
    return {
        .days = days,
        .warning =
            tr("the node of {} stores over 20 GB, and without a history horizon its disk and "
               "memory use keep growing. Set up the archive's upload, then pass this vote",
               about.text_in("member")),
        .command = "rules history --keep-days " + std::to_string(days),
    };
}

}  // namespace tanji::tools
