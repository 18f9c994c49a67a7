// Recomputes a batch on the verifier's machine before it is attested, with the ledger's own
// evaluator. The records must have the Merkle root, and the documents the digests, that the
// provider signed. Conflicts and caps depend on data outside the batch, so for those records it
// checks only that the node's result is possible. SuspiciousRides is a heuristic for duplicates
// that deduplication tags miss.

#pragma once

#include "ledger/base/amount.h"
#include "ledger/base/json.h"
#include "ledger/carbon/methodology/factor_set.h"
#include "ledger/carbon/methodology/methodology.h"
#include "ledger/log/record.h"
#include "tools/lib/base/failure.h"
#include "tools/lib/client/remote.h"

#include <cstdint>
#include <optional>
#include <string>
#include <string_view>
#include <unordered_map>
#include <utility>
#include <vector>

namespace tanji::tools {

// The header that the provider signed. `facts` is the node's reply about the batch.
const JsonValue& header_of(const JsonValue& facts);

// A record with the result that the node stores for it.
struct ServedRecord {
    ledger::Record record;
    std::string outcome;
    Int128 micrograms = 0;
};
// Reads the node's NDJSON reply with the records of a batch.
std::vector<ServedRecord> parse_records(std::string_view lines, const std::string& batch);
// All records of the batch in their order. `purpose` goes into the node's access log.
std::vector<ServedRecord> read_records(
    Remote& remote, const std::string& batch, std::string_view purpose
);
// The indexes of the records that the log draws under rules 1 and 2, in this order. They are drawn
// here, so that the node cannot choose which records are checked. `count` 0 means as many as the
// rules require.
std::vector<std::uint32_t> draw_sample_of(
    Remote& remote, const std::string& batch, std::uint32_t count = 0
);

struct RecheckedRecord {
    std::uint32_t index = 0;
    UserId account;
    std::string outcome;  // the node's outcome
    Int128 said = 0;      // the node's result in micrograms
    Int128 made = 0;      // the methodology's result in micrograms, before conflicts and caps
    Int128 counts = 0;    // the part of `made` that may be issued after conflicts and caps
    bool agrees = false;  // the node's result is possible, given `made`
};

struct Recheck {
    std::vector<RecheckedRecord> records;  // all
    std::vector<std::uint32_t> sample;     // indexes, in the order in which they are drawn
    bool root_matches = false;             // the records are the ones that the provider signed
    // methodology and factors are the ones that the provider signed
    bool documents_match = false;
    // Micrograms that the provider signed. From rules 3 on, it signs no sum.
    std::optional<Int128> reduction_reported;
    Int128 reduction_recomputed = 0;
    Amount grams_reported = 0;  // rounded down once per account
    Amount grams_recomputed = 0;
    // Records that could be rides which another record reports as well, each with the reason. Only
    // the verifier can find out.
    std::vector<std::pair<std::uint32_t, std::string>> doubles;

    std::size_t differences() const;
    // Whether the recomputation confirms everything, apart from the excepted records. `excepted`
    // has pairs of first and last.
    bool holds(const std::vector<std::pair<std::uint32_t, std::uint32_t>>& excepted) const;
    // The grams that are issued without the excepted records, rounded down once per account.
    Amount grams_without(const std::vector<std::pair<std::uint32_t, std::uint32_t>>& excepted
    ) const;
    // The same for a batch of grants, in which each microgram is a point.
    Int128 points_without(const std::vector<std::pair<std::uint32_t, std::uint32_t>>& excepted
    ) const;
};

// Recomputes a batch. `header` is what the provider signed. The caller fills in the sample. Fails
// as unproven if a record cannot be computed.
Recheck recheck(
    std::vector<ServedRecord> stored,
    const JsonValue& header,
    const ledger::Methodology& methodology,
    const ledger::FactorSet& factors
);

// Finds rides that may have been reported twice, under another number, operator or date. The ledger
// counts both, because it compares only tags (ledger/carbon/activities/double_counting.h). A person
// cannot ride twice at the same time, and hardly ever begins and ends on two days in the same
// seconds over the same distance.
class SuspiciousRides {
public:
    struct Duplicate {
        std::string_view why;
        std::uint64_t line = 0;  // of the earlier record
    };
    // Whether the record looks like an earlier one. `line` identifies it in messages. Finds
    // overlaps if the records of an account come in the order of their times, or the newest first,
    // and compares with the first 150,000 accounts and rides.
    std::optional<Duplicate> examine(const ledger::Record& record, std::uint64_t line);

private:
    struct Ride {
        TimeS start = 0;
        TimeS end = 0;
        std::uint64_t line = 0;
    };
    // By account: the ride that begins first, and the one that ends last.
    std::unordered_map<std::uint64_t, std::pair<Ride, Ride>> ends_;
    std::unordered_map<std::uint64_t, std::uint64_t>
        clocks_;  // lines by account, clock and numbers
};

}  // namespace tanji::tools
