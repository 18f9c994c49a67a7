// Daily spending limits for custodians (托管成员), which sign for accounts without keys. Governors
// can limit what such accounts lose in a local day on the custodian's signature alone
// (docs/rationale.md). The total limit bounds one night's theft, and the per-account limit protects
// a single victim. An independent registrar's cosignature exempts honest bulk work.

#pragma once

#include "ledger/base/amount.h"
#include "ledger/base/ids.h"
#include "ledger/base/result.h"
#include "ledger/base/time.h"
#include "ledger/carbon/parties/account.h"
#include "ledger/carbon/parties/execution.h"
#include "ledger/state/store/overlay.h"

#include <cstdint>
#include <optional>
#include <string>
#include <string_view>

namespace tanji::ledger {

// What left accounts, or the most that may leave them.
struct Outflow {
    Amount points = 0;  // of all programmes
    Amount grams = 0;   // of all classes

    bool operator==(const Outflow&) const = default;

    template <typename Archive>
    void serialize(Archive& archive) {
        archive(points, grams);
    }
};
// Larger than the sum of a day and a command.
inline constexpr Amount no_limit = INT64_MAX;

struct CustodyLimits {
    Outflow per_account{.points = no_limit, .grams = no_limit};
    Outflow in_all{.points = no_limit, .grams = no_limit};  // for all accounts of the custodian
    std::int64_t utc_offset_minutes = 0;                    // of the ledger

    Day day_of(TimeMs time) const;

    template <typename Archive>
    void serialize(Archive& archive) {
        archive(per_account, in_all, utc_offset_minutes);
    }
};
// Nothing: no limits were ever decided for this member.
std::optional<CustodyLimits> find_custody_limits(const Reader& reader, std::string_view member);

// What left an account, or all accounts of a custodian, in the last local day with any outflow.
struct CustodyDay {
    Day day = 0;
    Outflow gone;

    template <typename Archive>
    void serialize(Archive& archive) {
        archive(day, gone);
    }
};

// Counts what leaves an account in custody, for the account and for its custodian.
class CustodyCount {
public:
    // Keeps the reference.
    CustodyCount(
        State& state,
        const CustodyLimits& limits,
        std::string_view custodian,
        std::string_view account,
        TimeMs now
    );

    // Refuses with custodian_limit_reached, and counts nothing, if that is too much for the day.
    Status add(const Outflow& more);
    // Takes counted points off again that were reserved at this time and came back on the same day.
    void take_off(Amount points, TimeMs reserved_at);

private:
    Status check(const Outflow& more) const;
    void save();

    State& state_;
    const CustodyLimits limits_;
    const std::string custodian_;
    const std::string account_;
    CustodyDay one_;  // of the account
    CustodyDay all_;  // of the custodian
};

// Counts what the command takes from an account in custody, or refuses the command. One that an
// independent registrar has signed, too, counts for nothing. `seller` is the merchant of a
// reservation. REQUIRES: the command's postings are complete.
Status limit_custodian(Execution& execution, const Account& account, std::string_view seller = {});
// Reserved points have come back to the account. REQUIRES: they were counted for this custodian.
void return_to_custody(
    Execution& execution,
    const Account& account,
    std::string_view custodian,
    Amount points,
    TimeMs reserved_at
);

}  // namespace tanji::ledger
