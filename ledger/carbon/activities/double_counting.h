// Prevents double counting by deduplication: the first record in ledger order claims its source
// event, or the time interval of its subject. Every later record for that event or an overlapping
// interval is in conflict, and its conflict receipt names the first one. A rejection, a lapse or a
// revocation can release the claim, and a correction takes it over.
//
// Events and subjects are known only by their deduplication tags, which are keyed hashes. Two apps
// that report the same ride derive the same tag from the same text, such as the operator, the date
// and the number of the ride (tools/lib/rides/record_maker.h).

#pragma once

#include "ledger/carbon/methodology/methodology.h"
#include "ledger/log/effect.h"
#include "ledger/log/record.h"
#include "ledger/state/store/overlay.h"

#include <optional>
#include <span>
#include <vector>

namespace tanji::ledger {

// What the ledger remembers of an event or interval that was freed again, from rules 3 on.
struct SourceMemory {
    bool drawn = false;   // a verifier drew it, and its batch was rejected or the record was wrong
    bool issued = false;  // grams were issued for it

    bool any() const { return drawn || issued; }
};

// The record that claimed an event: the leaf of its batch's submission, and its index in the batch.
// A free event can have such a row, too, with what is remembered of it.
struct ClaimedBy {
    LeafIndex leaf = 0;
    std::uint32_t index = 0;

    bool operator==(const ClaimedBy&) const = default;

    static ClaimedBy nobody(const SourceMemory& memory);
    bool is_free() const { return leaf >= first_of_free; }
    SourceMemory memory() const;

    static constexpr LeafIndex first_of_free = LeafIndex{1} << 63U;  // no ledger has such a leaf

    template <typename Archive>
    void serialize(Archive& archive) {
        archive(leaf, index);
    }
};

// A claimed interval. Its start is part of the key.
struct ClaimedInterval {
    TimeS end = 0;
    ClaimedBy by;

    template <typename Archive>
    void serialize(Archive& archive) {
        archive(end, by);
    }
};

// The part of its time that a record claims. The tolerance is cut off at both ends. If nothing is
// left, the record claims one second in the middle.
struct Interval {
    TimeS start = 0;
    TimeS end = 0;
};
Interval interval_claimed(TimeS start, TimeS end, std::int64_t tolerance_s);

// For each record, the row of its event: the earlier record that has it, or what is remembered of
// it. Nothing if the event has no row, or if the record has an interval instead.
std::vector<std::optional<ClaimedBy>> events_claimed(
    const Reader& reader, std::span<const Record> records
);

// Claims the record's event. If another record already has it, returns the conflict. `before` is
// what events_claimed() returned for the record before its batch claimed anything.
std::optional<Conflict> claim_event(
    State& state, const Record& record, const ClaimedBy& by, const std::optional<ClaimedBy>& before
);
// Claims the record's interval. If another record has an overlapping one, returns the conflict.
std::optional<Conflict> claim_interval(
    State& state, const Methodology& methodology, const Record& record, const ClaimedBy& by
);

// Releases the event. `taken` is what events_claimed() returned for the record. REQUIRES: `by`
// claimed it.
void release_event(
    State& state,
    const Record& record,
    const ClaimedBy& by,
    const std::optional<ClaimedBy>& taken,
    const SourceMemory& memory = {}
);
// Releases the event or interval. REQUIRES: `by` claimed it.
void release_source(
    State& state,
    const Methodology& methodology,
    const Record& record,
    const ClaimedBy& by,
    const SourceMemory& memory = {}
);

// The record that has exactly this event or interval, if any.
std::optional<ClaimedBy> owner_of_source(
    const Reader& reader, const Methodology& methodology, const Record& record
);
// Passes the event or interval on to `by`. REQUIRES: it has an owner.
void take_over_source(
    State& state, const Methodology& methodology, const Record& record, const ClaimedBy& by
);

// What is remembered of the record's event or interval. `row` is what events_claimed() returned for
// it. An interval is recognised by any part of its time.
SourceMemory memory_of(
    const Reader& reader,
    const Methodology& methodology,
    const Record& record,
    const std::optional<ClaimedBy>& row
);

}  // namespace tanji::ledger
