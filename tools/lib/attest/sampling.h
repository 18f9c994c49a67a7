// The random sample of a batch. From rules 3 on, the verifier seeds it with a verifiable random
// function (VRF) of the batch, so the provider cannot predict it and the verifier cannot choose it.
// Records are drawn in proportion to their micrograms (monetary-unit sampling), under the ledger's
// multi-stage acceptance sampling plan.

#pragma once

#include "ledger/base/amount.h"
#include "ledger/log/sample.h"
#include "tools/lib/client/commands.h"

#include <cstdint>
#include <optional>
#include <span>
#include <string_view>
#include <utility>
#include <vector>

namespace tanji::tools {

struct Draw {
    // Nothing if the ledger has another draw key for this batch, or none. Then the sample does not
    // count, and the batch can only be rejected.
    std::optional<VrfProof> proof;
    Hash seed;
    std::vector<std::uint32_t> earlier;  // from the sample of an earlier batch
};

// How many micrograms of a record can be drawn: those that count, and losses like gains.
Amount drawable_micrograms(std::string_view outcome, Int128 micrograms);

// The records that need a finding, in the order in which they are drawn, if those in `wrong` are
// wrong and all others right.
std::vector<std::uint32_t> records_to_review(
    const Draw& draw, std::span<const Amount> micrograms, const IndexRanges& wrong
);
// The result of the sampling plan. `looked` are the reviewed records.
ledger::SampleResult judge(
    const Draw& draw,
    std::span<const Amount> micrograms,
    const IndexRanges& looked,
    const IndexRanges& wrong
);

// [3, 4, 9] as [[3, 4], [9, 9]], in any order.
IndexRanges ranges_of(std::vector<std::uint32_t> records);

}  // namespace tanji::tools
