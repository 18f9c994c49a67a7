#include "ledger/state/execution/sweep.h"

#include "ledger/base/bytes.h"
#include "ledger/base/rules.h"
#include "ledger/older_rules/older_sweeps.h"
#include "ledger/state/execution/due_item.h"

#include <algorithm>
#include <cstddef>
#include <cstdint>

namespace tanji::ledger {

Swept sweep(
    Execution& execution, const ActivityTools& tools, const SweepKind& kind, SweepBudget& left
) {
    if (kind.due == schema::Due::backlog) {
        return older_rules::sweep_backlog(execution, tools, left);
    }
    if (older_rules::needs_crowds(execution, kind.due)) {
        return older_rules::sweep_lots(execution, tools, kind, left);
    }
    const bool is_limited = !older_rules::has_unlimited_sweeps(execution.rules);
    Swept swept;
    LeafSize size;
    for (const DueItem& item : items_due(execution.state, kind.due, execution.now, left.items)) {
        if (is_limited) {
            const std::uint64_t records = records_of(execution.state, kind.due, item);
            if (records > left.records) {
                break;
            }
            left.records -= records;
        }
        carry_out_due(execution, tools, kind.due, item);
        --left.items;
        ++swept.items;
        if (kind.names_objects) {
            swept.objects.push_back(*CommandId::from(item.what));
            size.add_object();
        }
        size.add_moves(execution.postings);
        if (is_limited && size.bytes() >= left.leaf_bytes) {
            swept.is_leaf_full = true;
            break;
        }
    }
    execution.effects = {};  // one leaf covers many objects, so it cannot state the effect on each
    return swept;
}

NextDue::NextDue(const Reader& store) : store_(store) {
    for (const schema::Due kind : schema::due_kinds) {
        first_of(kind).from = schema::all_due(kind);
    }
}

std::optional<TimeMs> NextDue::of(schema::Due kind) {
    First& first = first_of(kind);
    if (!first.is_known) {
        first.is_known = true;
        first.time = std::nullopt;
        const Bytes from = first.from;
        const Bytes end = schema::end_of(schema::all_due(kind));
        store_.scan(from, end, [&](ByteView key, ByteView) {
            first.from = key;
            first.time = schema::due_time(key);
            return false;
        });
    }
    return first.time;
}

std::optional<TimeMs> NextDue::of_all() {
    std::optional<TimeMs> next;
    for (const schema::Due kind : schema::due_kinds) {
        if (const auto time = of(kind)) {
            next = std::min(next.value_or(*time), *time);
        }
    }
    return next;
}

ByteView NextDue::skip_tombstones(ByteView from) const {
    static const std::size_t prefix_bytes = schema::all_due(schema::Due::hold).size();
    for (const First& first : first_) {
        if (from.size() == prefix_bytes && first.from.starts_with(from)) {
            return first.from;
        }
    }
    return from;
}

void NextDue::wrote(const State& state) {
    for (const schema::Due kind : schema::due_kinds) {
        First& first = first_of(kind);
        for (const auto& [key, value] : state.changes(schema::all_due(kind))) {
            const bool there_was_none = first.is_known && !first.time;
            if (value && (there_was_none || key < first.from)) {
                first = {.from = Bytes(key), .is_known = true, .time = schema::due_time(key)};
            } else if (!value && key == first.from) {
                first.is_known = false;
            }
        }
    }
}

}  // namespace tanji::ledger
