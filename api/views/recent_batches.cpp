#include "api/views/recent_batches.h"

#include "ledger/carbon/activities/batch_row.h"
#include "ledger/carbon/methodology/catalogue.h"
#include "ledger/carbon/methodology/methodology.h"
#include "ledger/state/store/schema.h"

#include <algorithm>

namespace tanji::api {
namespace {

constexpr std::size_t waiting_views_max = 32;
constexpr std::size_t recent_batches_max = 10'000;  // each page of a list reads their ids again
constexpr std::size_t batches_per_time_check = 16;

std::vector<Bytes> scan_deadlines(const ledger::View& view) {
    std::vector<Bytes> keys;
    const Bytes prefix = ledger::schema::all_due(ledger::schema::Due::lapse);
    view.scan(prefix, ledger::schema::end_of(prefix), [&](ByteView key, ByteView) {
        keys.emplace_back(key);
        return true;
    });
    return keys;
}

// REQUIRES: `keys` were the deadlines when the log had `size` leaves.
std::vector<Bytes> update_deadlines(
    const ledger::View& view, TreeSize size, std::vector<Bytes> keys
) {
    using ledger::schema::batch_of_leaf;
    std::erase_if(keys, [&](const Bytes& key) { return !view.get(key); });
    view.scan(batch_of_leaf(size), batch_of_leaf(view.head().size), [&](ByteView, ByteView id) {
        const ledger::BatchRow batch = *find_batch(view, *CommandId::from(id));
        if (batch.state == ledger::BatchState::submitted) {
            const auto methodology =
                ledger::read_methodology(find_methodology(view, batch.methodology)->document);
            const TimeMs due = deadline_of(methodology.value(), batch);
            keys.push_back(ledger::schema::due(ledger::schema::Due::lapse, due, id));
        }
        return true;
    });
    std::ranges::sort(keys);
    return keys;
}

}  // namespace

std::vector<CommandId> WaitingBatchCache::of(const ledger::View& view) {
    const auto deadlines = deadlines_of(view);
    std::vector<CommandId> batches;
    for (const Bytes& key : *deadlines) {
        batches.push_back(*CommandId::from(ledger::schema::due_object(key)));
    }
    std::ranges::reverse(batches);
    return batches;
}

std::shared_ptr<const WaitingBatchCache::Deadlines> WaitingBatchCache::deadlines_of(
    const ledger::View& view
) {
    const TreeSize size = view.head().size;
    const std::scoped_lock lock(mutex_);
    auto nearest = known_.lower_bound(size);
    if (nearest != known_.end() && nearest->first == size) {
        return nearest->second;
    }
    Deadlines keys;
    if (nearest == known_.begin()) {
        keys = scan_deadlines(view);
    } else {
        --nearest;
        keys = update_deadlines(view, nearest->first, *nearest->second);
    }
    auto deadlines = std::make_shared<const Deadlines>(std::move(keys));
    known_.emplace(size, deadlines);
    if (known_.size() > waiting_views_max) {
        known_.erase(known_.begin());
    }
    return deadlines;
}

std::optional<std::vector<CommandId>> find_batches_since(const ledger::View& view, TimeMs from) {
    using ledger::schema::batch_of_leaf;
    std::vector<CommandId> batches;
    // Ledger time never falls, so the order of leaves is that of submission times.
    view.scan_reverse(
        batch_of_leaf(0),
        batch_of_leaf(view.head().size),
        [&](ByteView, ByteView id) {
            batches.push_back(*CommandId::from(id));
            return batches.size() < recent_batches_max &&
                   (batches.size() % batches_per_time_check != 0 ||
                    find_batch(view, batches.back())->submitted_at >= from);
        }
    );
    return batches.size() < recent_batches_max ? std::optional(std::move(batches)) : std::nullopt;
}

}  // namespace tanji::api
