#include "api/views/batch_summary.h"

#include "ledger/state/store/schema.h"

#include <algorithm>

namespace tanji::api {
namespace {

BatchSummary add_up_batches(const ledger::View& view) {
    BatchSummary summary;
    find_batches(view, {}, SIZE_MAX, [&](const CommandId&, const ledger::BatchRow& row) {
        ++summary.batches;
        if (row.is_grant) {
            return false;
        }
        ++summary.states.at(static_cast<std::size_t>(row.state));
        summary.records += row.count;
        if (row.issued_at != 0) {
            auto& issues = summary.first_issues[row.credit_class];
            TimeMs& first = issues.try_emplace(row.factors, row.issued_at).first->second;
            first = std::min(first, row.issued_at);
        }
        return false;  // only visits them
    });
    return summary;
}

// Also true if one of the leaves from `first` on was pruned.
bool may_change_batches(const ledger::View& view, LeafIndex first) {
    const TreeSize size = view.head().size;
    TreeSize harmless = 0;
    view.scan(ledger::schema::leaf(first), ledger::schema::leaf(size), [&](auto, ByteView text) {
        const bool is_harmless = !text.contains(R"("type":"activity.)");  // canonical
        harmless += is_harmless ? 1 : 0;
        return is_harmless;
    });
    return first + harmless != size;
}

}  // namespace

std::shared_ptr<const BatchSummary> BatchSummaryCache::of(const ledger::View& view) {
    const TreeSize size = view.head().size;
    std::unique_lock lock(mutex_);
    if (size < size_) {
        lock.unlock();
        return std::make_shared<const BatchSummary>(add_up_batches(view));
    }
    // Many new leaves would cost more than the batches.
    if (!summary_ || size - size_ > summary_->batches || may_change_batches(view, size_)) {
        summary_ = std::make_shared<const BatchSummary>(add_up_batches(view));
    }
    size_ = size;
    return summary_;
}

}  // namespace tanji::api
