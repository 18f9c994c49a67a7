// Hides a person in texts that others need, too.
#include "ledger/erasure/account_rows.h"

#include "ledger/activities/grams_at_step.h"
#include "ledger/command/erased_entry.h"
#include "ledger/command/leaf.h"
#include "ledger/credits/retirement.h"
#include "ledger/store/entry_rows.h"
#include "ledger/store/row_lists.h"
#include "ledger/store/rows.h"
#include "ledger/store/schema.h"

#include <algorithm>
#include <cassert>
#include <vector>

namespace tanji::ledger {

void ErasureBudget::use(std::size_t more_bytes) {
    --rows;
    bytes -= std::min(bytes, more_bytes);
}

AccountRows::AccountRows(
    State& state,
    const ActivityTools& tools,
    const Account& account,
    const Erasure& erasure,
    TimeMs now
)
    : state_(state),
      tools_(tools),
      account_(account),
      erasure_(erasure),
      now_(now) {}

void AccountRows::use(ErasureBudget& left, std::size_t bytes) {
    left.use(bytes);
    has_erased_ = true;
}

bool AccountRows::hide_texts(ErasureBudget& left) {
    return hide_lines(left) && hide_allocations(left) && forget_refusals(left);
}

// The history lists the lines, and each goes from it once it is hidden. So the next block goes on
// where this one stops.
bool AccountRows::hide_lines(ErasureBudget& left) {
    const Bytes prefix = schema::history_of(account_.text());
    std::vector<std::pair<LeafIndex, std::uint32_t>> places;
    state_.scan(
        prefix,
        schema::history(account_.text(), erasure_.leaf, 0),
        [&](ByteView key, ByteView) {
            const ByteView place = key.substr(prefix.size());
            places.emplace_back(read_u64(place), read_u32(place.substr(sizeof(LeafIndex))));
            return places.size() <= left.rows;
        }
    );
    for (const auto& [leaf, number] : places) {
        if (left.is_used_up()) {
            return false;
        }
        bool is_retired = false;
        use(left, change_entry(state_, schema::lines(leaf), number, [&](ByteView text) {
                const auto line = visible_line(text);
                is_retired = line && line->to == "retired";
                return erase_account(text, account_);
            }));
        if (is_retired) {
            hide_retirement(leaf);
        }
        state_.erase(schema::history(account_.text(), leaf, number));
    }
    return true;
}

void AccountRows::hide_retirement(LeafIndex index) {
    const auto text = state_.get(schema::leaf(index));
    const auto leaf = text ? read_leaf(*text) : Result<Leaf>(std::unexpect);
    if (!leaf || !leaf->effects.retirement) {
        return;
    }
    const Bytes key = schema::retirement(leaf->effects.retirement->id);
    auto retirement = load<Retirement>(state_, key);
    assert(retirement.has_value());
    retirement->account.clear();
    retirement->statement.clear();
    save(state_, key, *retirement);
}

// Whether the batch was issued before the request.
bool AccountRows::is_covered(const BatchRow& batch) const {
    return batch.leaves.size() > 1 && batch.leaves[1] < erasure_.leaf;
}

bool AccountRows::hide_allocations(ErasureBudget& left) {
    const Bytes prefix = schema::allocations_of(account_.text());
    const Bytes from = erasure_.hidden_until.is_zero()
                           ? prefix
                           : above(prefix + Bytes(erasure_.hidden_until.view()));
    std::vector<CommandId> batches;
    const std::size_t most = left.rows;
    state_.scan(from, schema::end_of(prefix), [&](ByteView key, ByteView) {
        batches.push_back(*CommandId::from(key.substr(prefix.size())));
        return batches.size() <= most;
    });
    for (const CommandId& id : batches) {
        if (left.is_used_up()) {
            return false;
        }
        const auto batch = find_batch(state_, id);
        if (is_covered(*batch) && batch->leaves[1] >= erasure_.hidden_before) {
            hide_allocation(id, *batch, left);
        }
        erasure_.hidden_until = id;
    }
    return batches.size() <= most;
}

void AccountRows::hide_allocation(const CommandId& id, const BatchRow& batch, ErasureBudget& left) {
    constexpr std::size_t bytes_like_one_read = 1'024;
    const std::size_t kept = keep_grams_at_step(state_, id, batch) * bytes_like_one_read;
    const std::string named = "\"account\":\"" + account_.text() + "\"";
    const Bytes first = schema::allocations(batch.leaves[1]);
    use(left, kept + change_first_entry(state_, first, [&](ByteView text) {
                  const auto allocation = text.contains(named) ? read_allocation(text)
                                                               : Result<Allocation>(std::unexpect);
                  return allocation ? std::optional(erase_account(*allocation)) : std::nullopt;
              }));
}

bool AccountRows::forget_refusals(ErasureBudget& left) {
    const Bytes prefix = schema::refused_commands_of(account_.text());
    std::vector<CommandId> refused;
    state_.scan(prefix, schema::end_of(prefix), [&](ByteView key, ByteView) {
        refused.push_back(*CommandId::from(key.substr(prefix.size())));
        return refused.size() <= left.rows;
    });
    for (const CommandId& id : refused) {
        if (left.is_used_up()) {
            return false;
        }
        use(left);
        auto row = load<CommandRow>(state_, schema::command(id));
        assert(row.has_value());
        row->sentence.clear();
        row->values.clear();
        save(state_, schema::command(id), *row);
        state_.erase(schema::refused_command(account_.text(), id));
    }
    return true;
}

}  // namespace tanji::ledger
