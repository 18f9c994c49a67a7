#include "ledger/older_rules/older_sweeps.h"

#include "ledger/base/rules.h"
#include "ledger/carbon/parties/anonymity_set.h"
#include "ledger/carbon/points/lot.h"
#include "ledger/older_rules/queued_corrections.h"
#include "ledger/state/execution/due_item.h"

#include <algorithm>
#include <iterator>
#include <map>
#include <optional>
#include <string>
#include <utility>
#include <vector>

namespace tanji::ledger::older_rules {
namespace {

// The lots that a sweep books, under rules 3. Its leaf says how many points of each programme
// matured or expired, so they need an anonymity set (ledger/carbon/parties/anonymity_set.h).
struct DueLots {
    // The lots of one programme each. Those that stay due, if any, form an anonymity set.
    std::vector<std::vector<DueItem>> crowds;
    // Expired lots of too few people. They wait until more points of their programme expire. They
    // cannot be spent, because that depends on ledger time alone.
    std::vector<DueItem> waiting;
};

// When waiting lots are due: never.
inline constexpr TimeMs lots_wait_until = time_ms_max;

// So many people are enough on both sides where the lots of a programme are divided. With more, a
// part could be much larger than what a block can sweep.
constexpr std::size_t divided_set_max = 500;

// The lots of one programme.
struct Group {
    std::map<std::string, std::vector<DueItem>> accounts;
    std::size_t lots = 0;

    bool can_be_divided(std::size_t crowd) const { return accounts.size() >= 2 * crowd; }
    // How many accounts can go while an anonymity set stays.
    std::size_t spare(std::size_t crowd) const {
        return can_be_divided(crowd) ? accounts.size() - crowd : 0;
    }
};
using Groups = std::map<std::string, Group>;

void add_lot(Group& group, const LotId& lot, DueItem item) {
    group.accounts[lot.account.text()].push_back(std::move(item));
    ++group.lots;
}

// Reads lots that are due until `max` accounts can go. There may be millions, and each block reads
// them again. Returns whether these are all.
bool read_due(
    const Reader& reader,
    schema::Due kind,
    TimeMs now,
    std::size_t max,
    std::size_t crowd,
    Groups& groups
) {
    std::size_t ready = 0;
    bool is_all = true;
    reader.scan(schema::all_due(kind), schema::due_until(kind, now), [&](ByteView key, ByteView) {
        is_all = ready < max;
        if (is_all) {
            DueItem item = item_of(key);
            const LotId lot = lot_of_key(item.what);
            Group& group = groups[lot.programme];
            const std::size_t before = group.spare(crowd);
            add_lot(group, lot, std::move(item));
            ready += group.spare(crowd) - before;
        }
        return is_all;
    });
    return is_all;
}

// Adds the lots that have waited for others of these programmes.
void add_waiting(const Reader& reader, Groups& groups) {
    const Bytes from = schema::due(schema::Due::expire, lots_wait_until, {});
    const Bytes end = schema::end_of(schema::all_due(schema::Due::expire));
    reader.scan(from, end, [&](ByteView key, ByteView) {
        DueItem item = item_of(key);
        const LotId lot = lot_of_key(item.what);
        if (const auto group = groups.find(lot.programme); group != groups.end()) {
            add_lot(group->second, lot, std::move(item));
        }
        return true;
    });
}

void append(std::vector<DueItem>& items, std::vector<DueItem> more) {
    std::ranges::move(more, std::back_inserter(items));
}

std::vector<DueItem> take_all(Group group) {
    std::vector<DueItem> items;
    for (auto& [account, lots] : group.accounts) {
        append(items, std::move(lots));
    }
    return items;
}

// Takes `max` lots or a few more, of an anonymity set, and leaves one. REQUIRES: it can be divided.
std::vector<DueItem> take_part(Group group, std::size_t max, std::size_t crowd) {
    std::vector<DueItem> items;
    std::size_t taken = 0;
    for (auto& [account, lots] : group.accounts) {
        const bool is_enough = taken >= crowd && items.size() >= max;
        if (is_enough || group.accounts.size() - taken == crowd) {
            break;
        }
        append(items, std::move(lots));
        ++taken;
    }
    return items;
}

// Chooses from the lots that mature or expire at `now` or did before: about `max` of them, or none
// if that is 0. `kind` is mature or expire.
DueLots choose_lots(const Reader& reader, schema::Due kind, TimeMs now, std::size_t max) {
    DueLots chosen;
    if (max == 0) {
        return chosen;
    }
    const std::uint64_t min = anonymity_threshold(reader);
    const std::size_t crowd = std::min<std::uint64_t>(min, divided_set_max);
    Groups groups;
    const bool is_all = read_due(reader, kind, now, max, crowd, groups);
    const bool can_wait = kind == schema::Due::expire;
    if (can_wait) {
        add_waiting(reader, groups);
    }
    std::size_t left = max;
    for (auto& [programme, group] : groups) {
        if (left == 0) {
            break;
        }
        const bool can_be_divided = group.can_be_divided(crowd);
        if (is_all && can_wait && group.accounts.size() < min) {
            append(chosen.waiting, take_all(std::move(group)));
            continue;
        }
        if (!is_all && !can_be_divided) {
            continue;  // more of them may follow
        }
        const bool is_whole = is_all && (group.lots <= left || !can_be_divided);
        chosen.crowds.push_back(
            is_whole ? take_all(std::move(group)) : take_part(std::move(group), left, crowd)
        );
        left -= std::min(left, chosen.crowds.back().size());
    }
    return chosen;
}

void set_due(State& state, schema::Due kind, const DueItem& item, TimeMs later) {
    state.erase(schema::due(kind, item.due, item.what));
    state.put(schema::due(kind, later, item.what), {});
}

}  // namespace

bool needs_crowds(const Execution& execution, schema::Due kind) {
    const bool has_lots = kind == schema::Due::mature || kind == schema::Due::expire;
    return has_lots && waits_for_crowds(execution.rules) &&
           anonymity_threshold(execution.state) > 1;
}

Swept sweep_lots(
    Execution& execution, const ActivityTools& tools, const SweepKind& kind, SweepBudget& left
) {
    const DueLots lots = choose_lots(execution.state, kind.due, execution.now, left.items);
    for (const DueItem& item : lots.waiting) {
        set_due(execution.state, kind.due, item, lots_wait_until);
    }
    Swept swept;
    LeafSize size;
    for (const std::vector<DueItem>& crowd : lots.crowds) {
        for (const DueItem& item : crowd) {
            carry_out_due(execution, tools, kind.due, item);
            execution.state.erase(schema::due(kind.due, item.due, item.what));  // if it has waited
        }
        left.items -= std::min(left.items, crowd.size());
        swept.items += crowd.size();
        size.add_moves(execution.postings);
        if (size.bytes() >= left.leaf_bytes) {
            swept.is_leaf_full = true;
            break;
        }
    }
    return swept;
}

Swept sweep_backlog(Execution& execution, const ActivityTools& tools, SweepBudget& left) {
    State& state = execution.state;
    std::vector<DueItem> lots;
    const Bytes from = schema::due(schema::Due::expire, lots_wait_until, {});
    const Bytes end = schema::end_of(schema::all_due(schema::Due::expire));
    state.scan(from, end, [&](ByteView key, ByteView) {
        if (lots.size() < left.items) {
            lots.push_back(item_of(key));
        }
        return lots.size() < left.items;
    });
    for (const DueItem& lot : lots) {
        set_due(state, schema::Due::expire, lot, lot_of_key(lot.what).expires_at);
    }
    left.items -= lots.size();
    if (left.items == 0) {
        return {};
    }
    if (const auto booked = book_queued(execution, tools, left.items)) {
        left.items -= booked->second;
        return {.items = booked->second, .objects = {booked->first}, .is_leaf_full = true};
    }
    for (const DueItem& item : items_due(state, schema::Due::backlog, execution.now, 1)) {
        state.erase(schema::due(schema::Due::backlog, item.due, item.what));
    }
    return {};
}

TimeMs lapses_fit_until(const Reader& reader, TimeMs now) {
    SweepBudget left;
    std::optional<TimeMs> before;  // the deadline before `deadline`
    TimeMs deadline = 0;
    const std::vector<DueItem> items = items_due(reader, schema::Due::lapse, now, left.items);
    for (const DueItem& item : items) {
        if (item.due != deadline) {
            before = deadline != 0 ? std::optional(deadline) : std::nullopt;
            deadline = item.due;
        }
        const std::uint64_t records = records_of(reader, schema::Due::lapse, item);
        if (records > left.records && before) {
            return *before;
        }
        left.records -= std::min(left.records, records);
    }
    return items.size() == left.items ? deadline : now;  // more may be due, and were not counted
}

}  // namespace tanji::ledger::older_rules
