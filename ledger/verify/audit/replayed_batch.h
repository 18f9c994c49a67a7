// What the public audit (replay.h) has learnt about one batch from its leaves.

#pragma once

#include "ledger/base/amount.h"
#include "ledger/base/ids.h"
#include "ledger/base/time.h"
#include "ledger/verify/audit/replay_grants.h"

#include <array>
#include <cstdint>
#include <optional>
#include <string>
#include <vector>

namespace tanji::ledger {

struct ReplayedBatch {
    std::string state;
    std::string provider;
    std::string scheme;
    std::string methodology;             // ref
    std::string programme;               // slug, or empty
    std::array<std::string, 2> classes;  // the possible classes of its grams
    std::string credit_class;            // empty until grams are issued
    std::optional<Int128> counted_ug;    // until rules 2
    std::uint32_t count = 0;
    Hash records_root;
    LeafIndex submitted = 0;            // the leaf of its submission
    bool proves_sample = false;         // whether its attestation has to prove the draw
    std::optional<CommandId> replaces;  // the batch that it corrects in one step
    Amount grams = 0;                   // grams at issue, until rules 3
    Amount revoked = 0;                 // grams revoked since, under rules 1 and 2
    // When the earning terms began that its records can have. Their times are private.
    std::vector<TimeMs> earns_from;
    std::vector<std::string> sponsors;  // of those terms at its issue; empty for `provider`
    std::optional<GrantTerms> grant;    // of a batch of grants; final once it is issued
};

}  // namespace tanji::ledger
