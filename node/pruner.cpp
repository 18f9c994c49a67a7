#include "node/pruner.h"

#include "ledger/handovers.h"
#include "ledger/log/block.h"
#include "ledger/state/rocks/rocks_store.h"
#include "ledger/state/store/rows.h"
#include "ledger/state/store/schema.h"
#include "ledger/state/store/tag_expiry.h"

#include <algorithm>
#include <chrono>
#include <future>
#include <memory>
#include <set>
#include <thread>
#include <utility>

namespace tanji::node {
namespace {

constexpr std::chrono::milliseconds pruner_poll_period(10);

ledger::Head applied_head(const ledger::Reader& state) {
    return ledger::load<ledger::Head>(state, ledger::schema::head()).value();
}

}  // namespace

Pruner::Pruner(Dependencies parts) : dependencies_(std::move(parts)) {}

Pruner::~Pruner() {
    stop();
}

void Pruner::prune(BlockIndex first) {
    if (requested_.exchange(first) != 0) {
        return;
    }
    thread_.post([this] {
        const BlockIndex requested = requested_.exchange(0);
        while (!are_records_retained(requested)) {
            if (stopping_ || are_records_missing() || !retain_records(requested)) {
                return;
            }
        }
        dependencies_.delete_blocks(requested);
    });
}

// Under rules 1 and 2, a decision can add old batches to these during a pass.
std::set<ledger::CommandPosition> Pruner::batches_in_use() const {
    const auto state = dependencies_.store.snapshot();
    return ledger::batches_in_use(*state, applied_head(*state).time);
}

// Another pass would then fail like the last one.
bool Pruner::are_records_missing() {
    const auto in_use = batches_in_use();
    std::erase_if(missing_, [&](const ledger::CommandPosition& place) {
        const Bytes copy = ledger::schema::retained_command(place.first, place.second);
        return !in_use.contains(place) || dependencies_.store.get(copy);
    });
    return !missing_.empty();
}

bool Pruner::are_records_retained(BlockIndex first) const {
    if (!completed_ || completed_->first < first) {
        return false;
    }
    return std::ranges::all_of(batches_in_use(), [&](const ledger::CommandPosition& place) {
        return place.first >= first || completed_->in_use.contains(place);
    });
}

bool Pruner::retain_records(BlockIndex first) {
    completed_.reset();
    dependencies_.pass_started(first);
    auto state = dependencies_.store.snapshot();
    const ledger::Head head = applied_head(*state);
    ledger::RetentionPlan plan =
        ledger::plan_retention(*state, first, head.time, [this] { return !stopping_; });
    if (!drop_copies(std::exchange(plan.obsolete, {})) || !drop_certificates(first)) {
        return false;
    }
    for (const ledger::CommandPosition& place : plan.retained) {
        // One view for the whole pass would keep every replaced copy on the disk.
        state = dependencies_.store.snapshot();
        auto changes = ledger::retain_batch(*state, dependencies_.blocks, plan, place);
        if (!changes) {
            missing_.insert(place);
        } else if (!write_paced(std::move(*changes))) {
            return false;
        }
    }
    dependencies_.note_missing(ledger::batches_at(*state, missing_), head.block);
    state.reset();
    const auto flush = [this](Done done) { dependencies_.ledger.flush_then(std::move(done)); };
    if (!missing_.empty() || !await(flush) || !await(dependencies_.after_snapshots)) {
        return false;
    }
    completed_ = std::move(plan);
    return true;
}

// The scan that found them was long, and their blocks are gone, so this checks them again.
bool Pruner::drop_copies(ledger::Changes obsolete) {
    for (const auto& [block, position] : batches_in_use()) {
        obsolete.erase(ledger::schema::retained_command(block, position));
    }
    return write(std::move(obsolete));
}

// A retained snapshot is offered with its first certificate, also behind the horizon. No such
// snapshot is smaller than the tree that the first retained block claims. Hand-over certificates
// stay for ever.
bool Pruner::drop_certificates(BlockIndex first) {
    constexpr std::size_t rows_per_write = 1'000;
    const Bytes block = dependencies_.blocks(first).value_or("");
    const auto header = ledger::decode_header(block.substr(0, ledger::header_bytes));
    const LeafIndex horizon = ledger::horizon_cursor(dependencies_.store);
    ledger::Changes dropped;
    const auto state = dependencies_.store.snapshot();
    const ledger::MembershipHistory history = ledger::read_membership_history(*state);
    std::set<Bytes, std::less<>> handovers;
    for (const ledger::MembershipRow& row : history.memberships) {
        if (const auto kept = ledger::handover_checkpoint(*state, history, row)) {
            handovers.insert(ledger::schema::certificate(kept->size));
        }
    }
    state->scan(
        ledger::schema::certificate(0),
        ledger::schema::certificate(header ? std::min(horizon, header->claim_size) : 0),
        [&](ByteView key, ByteView) {
            if (!handovers.contains(key)) {
                dropped.emplace(key, std::nullopt);
            }
            return dropped.size() < rows_per_write || write_paced(std::exchange(dropped, {}));
        }
    );
    return write_paced(std::move(dropped));
}

// Takes the store's backpressure here, before it reaches the ledger thread.
bool Pruner::write_paced(ledger::Changes changes) {
    if (changes.empty()) {
        return !stopping_;
    }
    while (ledger::has_write_backlog(dependencies_.store) && !stopping_) {
        std::this_thread::sleep_for(pruner_poll_period);
    }
    return write(std::move(changes));
}

bool Pruner::write(ledger::Changes changes) {
    return await([&](Done done) {
        dependencies_.ledger.write_then(std::move(changes), std::move(done));
    });
}

// Starts work on another thread, and waits until that calls back.
bool Pruner::await(const std::function<void(Done)>& start) const {
    const auto done = std::make_shared<std::promise<void>>();
    const std::future<void> ended = done->get_future();
    start([done] { done->set_value(); });
    while (!stopping_) {
        if (ended.wait_for(pruner_poll_period) == std::future_status::ready) {
            return true;
        }
    }
    return false;
}

void Pruner::stop() {
    stopping_ = true;
    thread_.stop();
}

}  // namespace tanji::node
