// The settings of [grants], and what the ledger says about this member's grants. A snapshot of the
// terms is immutable and is soon replaced, so new rules, packs and budgets need no restart.

#pragma once

#include "ledger/carbon/methodology/methodology.h"
#include "ledger/log/batch.h"
#include "tools/gateway/core/gateway.h"
#include "tools/gateway/operator/grants/grant_table.h"

#include <functional>
#include <memory>
#include <mutex>
#include <set>
#include <string>
#include <vector>

namespace tanji::gateway {

// No older deed is accepted, whatever the pack allows. The history horizon keeps a tag for at least
// 90 days after its batch, so the ledger still recognises every repeat that is accepted.
inline constexpr Day deed_days_max = 60;

struct GrantTerms {
    // What is missing for new grants. `pack` and `header` are complete only if this is empty.
    std::vector<Message> flaws;
    ledger::Methodology pack;
    ledger::BatchHeader header;     // without what follows from the records
    std::set<std::string> schemes;  // all that issue grants, also in other programmes
    std::uint64_t reviewers = 0;    // people who must sign each attestation
    Amount day_budget = 0;
    Amount month_budget = 0;
    std::string currency;
    Amount micro_per_point = 0;         // millionths of the currency
    int utc_offset_minutes = 0;         // of the budgets' days
    Day kept_days = deed_days_max + 2;  // until a grant can neither be repeated nor revoked
    TimeS loaded_at = 0;

    // The most points that one grant may have.
    Amount points_max() const;
    // What the points cost, in millionths of the currency.
    Int128 value_of(Amount points) const { return Int128{points} * micro_per_point; }
    Message all_flaws() const;
};
using GrantTermsPtr = std::shared_ptr<const GrantTerms>;

// The state of this part in a gateway.
class GrantSetup {
public:
    std::string programme;
    Bytes secret;
    TimeS single_s = 0;  // the interval between batches of single grants
    TimeS list_s = 0;    // and of listed ones
    // The part `campaigns` sets these two. The first stops the campaigns that may have paid since
    // this day, and returns whether there were any. The second charges a grant that the database
    // had lost to its campaign, if it has one.
    std::function<bool(Day)> stop_campaigns;
    std::function<void(Transaction&, const AdoptedGrant&)> charge_campaign;

    // Loads the terms unless they are younger than `life_s`.
    GrantTermsPtr terms(Gateway& gateway, TimeS life_s = 10);
    // The keyed hash of the text under `secret`, in hexadecimal.
    std::string tag(std::string_view kind, std::string_view text) const;
    // A batch's ID ends with a keyed hash of its records' root. So the gateway tells its own
    // batches from a thief's without the database.
    std::string batch_id(TimeMs time, std::string_view records_root) const;
    bool is_own(const client::Batch& batch) const;

private:
    std::mutex mutex_;
    GrantTermsPtr terms_;
};

// The time in a mark. 0 if there is no such mark, or if a clock that was ahead wrote it.
TimeS grant_time_marked(Database& db, const Mark<TimeS>& mark);
bool has_elapsed(Database& db, const Mark<TimeS>& mark, TimeS seconds);

// What the gateway's key signs.
const std::vector<std::string>& grant_command_types();

}  // namespace tanji::gateway
