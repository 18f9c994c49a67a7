#include "ledger/carbon/activities/double_counting.h"

#include "ledger/base/rules.h"
#include "ledger/state/store/horizon_row.h"
#include "ledger/state/store/rows.h"
#include "ledger/state/store/schema.h"

#include <algorithm>
#include <cstring>

namespace tanji::ledger {
namespace {

Conflict conflict_with(const ClaimedBy& first, const ClaimedBy& later, Conflict::Rule rule) {
    return {.record = later.index, .rule = rule, .leaf = first.leaf, .first = first.index};
}

// Finds the record whose interval overlaps this one. The claimed intervals of a subject never
// overlap each other, so only the two neighbours have to be checked.
std::optional<ClaimedBy> overlapping(
    const Reader& reader,
    const Methodology& methodology,
    const Tag& subject,
    const Interval& interval
) {
    std::optional<ClaimedBy> found;
    const Bytes all = schema::intervals_of(methodology.kind, subject);
    const Bytes after_start = schema::interval(methodology.kind, subject, interval.start + 1);
    reader.scan_reverse(all, after_start, [&](ByteView, ByteView value) {
        const ClaimedInterval before = decoded<ClaimedInterval>(value);
        if (before.end > interval.start) {
            found = before.by;
        }
        return false;
    });
    if (found) {
        return found;
    }
    const Bytes end = schema::interval(methodology.kind, subject, interval.end);
    reader.scan(after_start, end, [&](ByteView, ByteView value) {
        found = decoded<ClaimedInterval>(value).by;
        return false;
    });
    return found;
}

// The same bytes as encode(by), without an allocation for each record.
TagValue tag_value_of(const ClaimedBy& by) {
    const auto leaf = to_big_endian(by.leaf);
    const auto index = to_big_endian(by.index);
    static_assert(sizeof(leaf) + sizeof(index) == TagValue::length);
    TagValue value;
    std::memcpy(value.bytes.data(), leaf.data(), leaf.size());
    std::memcpy(value.bytes.data() + leaf.size(), index.data(), index.size());
    return value;
}

// What is remembered of an interval. Its start is part of the key.
struct KnownInterval {
    TimeS end = 0;
    bool drawn = false;
    bool issued = false;

    template <typename Archive>
    void serialize(Archive& archive) {
        archive(end, drawn, issued);
    }
};

SourceMemory memory_of_interval(
    const Reader& reader, const Methodology& methodology, const Record& record
) {
    SourceMemory memory;
    const Bytes all = schema::known_intervals_of(methodology.kind, record.tag);
    const Bytes end = schema::known_interval(methodology.kind, record.tag, record.end);
    reader.scan(all, end, [&](ByteView, ByteView value) {
        const KnownInterval known = decoded<KnownInterval>(value);
        if (known.end > record.start) {
            memory.drawn = memory.drawn || known.drawn;
            memory.issued = memory.issued || known.issued;
        }
        return true;
    });
    return memory;
}

void remember_interval(
    State& state, const Methodology& methodology, const Record& record, const SourceMemory& memory
) {
    const Bytes key = schema::known_interval(methodology.kind, record.tag, record.start);
    const KnownInterval before = load<KnownInterval>(state, key).value_or(KnownInterval{});
    save(
        state,
        key,
        KnownInterval{
            .end = std::max(before.end, record.end),
            .drawn = before.drawn || memory.drawn,
            .issued = before.issued || memory.issued,
        }
    );
}

constexpr LeafIndex drawn_bit = 1;
constexpr LeafIndex issued_bit = 2;

}  // namespace

ClaimedBy ClaimedBy::nobody(const SourceMemory& memory) {
    return {
        .leaf = first_of_free | (memory.drawn ? drawn_bit : 0) | (memory.issued ? issued_bit : 0),
        .index = 0,
    };
}

SourceMemory ClaimedBy::memory() const {
    return {
        .drawn = is_free() && (leaf & drawn_bit) != 0,
        .issued = is_free() && (leaf & issued_bit) != 0,
    };
}

Interval interval_claimed(TimeS start, TimeS end, std::int64_t tolerance_s) {
    const Interval cut = {.start = start + tolerance_s, .end = end - tolerance_s};
    if (cut.start < cut.end) {
        return cut;
    }
    const TimeS middle = (start + end) / 2;  // rounds down, because times are never negative
    return {.start = middle, .end = middle + 1};
}

std::vector<std::optional<ClaimedBy>> events_claimed(
    const Reader& reader, std::span<const Record> records
) {
    std::vector<Tag> tags;
    tags.reserve(records.size());
    for (const Record& record : records) {
        if (record.source == Source::event) {
            tags.push_back(record.tag);
        }
    }
    const TagValues values = reader.tags(tags);
    std::vector<std::optional<ClaimedBy>> taken;
    taken.reserve(records.size());
    auto next = values.begin();
    for (const Record& record : records) {
        const auto value = record.source == Source::event ? *next++ : std::nullopt;
        taken.push_back(value ? std::optional(decoded<ClaimedBy>(value->view())) : std::nullopt);
    }
    return taken;
}

std::optional<Conflict> claim_event(
    State& state, const Record& record, const ClaimedBy& by, const std::optional<ClaimedBy>& before
) {
    if (before && !before->is_free()) {
        return conflict_with(*before, by, Conflict::Rule::event);
    }
    // An earlier record of the same batch may have it.
    const auto first = state.put_new_tag(record.tag, tag_value_of(by));
    return first ? std::optional(
                       conflict_with(decoded<ClaimedBy>(first->view()), by, Conflict::Rule::event)
                   )
                 : std::nullopt;
}

std::optional<Conflict> claim_interval(
    State& state, const Methodology& methodology, const Record& record, const ClaimedBy& by
) {
    const Interval interval = interval_claimed(record.start, record.end, methodology.tolerance_s);
    if (const auto first = overlapping(state, methodology, record.tag, interval)) {
        return conflict_with(*first, by, Conflict::Rule::interval);
    }
    save(
        state,
        schema::interval(methodology.kind, record.tag, interval.start),
        ClaimedInterval{.end = interval.end, .by = by}
    );
    return std::nullopt;
}

void release_event(
    State& state,
    const Record& record,
    const ClaimedBy& by,
    const std::optional<ClaimedBy>& taken,
    const SourceMemory& memory
) {
    if (taken != by) {  // the claim was pruned, and another record may have the event now
        assert(by.leaf < horizon_of(state).cursor);
    } else if (memory.any()) {
        ClaimedBy freed = ClaimedBy::nobody(memory);
        // The row expires when the claim would have (state/store/tag_expiry.h).
        const std::uint64_t rules = load<Head>(state, schema::head()).value_or(Head{}).rules;
        freed.leaf |= older_rules::has_exact_sums(rules) ? 0 : by.leaf << 2U;
        save(state, schema::event(record.tag), freed);
    } else {
        state.erase(schema::event(record.tag));
    }
}

void release_source(
    State& state,
    const Methodology& methodology,
    const Record& record,
    const ClaimedBy& by,
    const SourceMemory& memory
) {
    if (record.source == Source::event) {
        const auto taken = load<ClaimedBy>(state, schema::event(record.tag));
        release_event(state, record, by, taken, memory);
        return;
    }
    const Interval interval = interval_claimed(record.start, record.end, methodology.tolerance_s);
    const Bytes key = schema::interval(methodology.kind, record.tag, interval.start);
    const auto taken = load<ClaimedInterval>(state, key);
    if (!taken || taken->by != by) {
        assert(by.leaf < horizon_of(state).cursor);
        return;
    }
    state.erase(key);
    if (memory.any()) {
        remember_interval(state, methodology, record, memory);
    }
}

std::optional<ClaimedBy> owner_of_source(
    const Reader& reader, const Methodology& methodology, const Record& record
) {
    if (record.source == Source::event) {
        const auto taken = load<ClaimedBy>(reader, schema::event(record.tag));
        return taken && !taken->is_free() ? taken : std::nullopt;
    }
    const Interval interval = interval_claimed(record.start, record.end, methodology.tolerance_s);
    const Bytes key = schema::interval(methodology.kind, record.tag, interval.start);
    const auto taken = load<ClaimedInterval>(reader, key);
    return taken && taken->end == interval.end ? std::optional(taken->by) : std::nullopt;
}

void take_over_source(
    State& state, const Methodology& methodology, const Record& record, const ClaimedBy& by
) {
    if (record.source == Source::event) {
        save(state, schema::event(record.tag), by);
        return;
    }
    const Interval interval = interval_claimed(record.start, record.end, methodology.tolerance_s);
    const Bytes key = schema::interval(methodology.kind, record.tag, interval.start);
    save(state, key, ClaimedInterval{.end = interval.end, .by = by});
}

SourceMemory memory_of(
    const Reader& reader,
    const Methodology& methodology,
    const Record& record,
    const std::optional<ClaimedBy>& row
) {
    return record.source == Source::event ? row.value_or(ClaimedBy{}).memory()
                                          : memory_of_interval(reader, methodology, record);
}

}  // namespace tanji::ledger
