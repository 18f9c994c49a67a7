#include "node/node_erasure.h"

#include "ledger/carbon/parties/account.h"
#include "ledger/carbon/parties/member.h"
#include "ledger/erasure/erased_history.h"
#include "ledger/erasure/erasure.h"
#include "ledger/state/rocks/rocks_store.h"
#include "ledger/state/store/overlay.h"
#include "ledger/state/store/schema.h"
#include "node/recovery/backup.h"
#include "node/storage/old_records.h"

#include <algorithm>
#include <map>
#include <thread>
#include <utility>

#include <fmt/format.h>

namespace tanji::node {
namespace {

constexpr std::chrono::seconds erasure_period(10);
constexpr std::chrono::minutes log_compression_period(10);
// Throttles the scan of archived records, so that requests are not slowed down.
constexpr std::uint64_t bytes_per_second = 64ULL << 20;

std::string day_text(TimeMs time) {
    return to_text(civil_from_day(local_day(time / ms_per_s, 0)));
}

// For each account that has erased, the time up to which its reads go. That is a minute after its
// texts were redacted, because this node's clock may be ahead of ledger time. For a closed account
// all reads go.
std::map<UserId, TimeMs> erased_reads(const ledger::Reader& state, TimeMs now) {
    constexpr TimeMs clock_margin_ms = 60'000;
    std::map<UserId, TimeMs> until;
    for (const auto& [account, erasure] :
         ledger::named_rows<ledger::Erasure>(state, ledger::schema::RowKey<>{'7', "erase"}())) {
        const auto guard = ledger::find_guard(state, account);
        until[UserId::from_hex(account).value()] =
            guard && guard->is_closed(now)
                ? now
                : std::max(erasure.asked_at, erasure.hidden_at) + clock_margin_ms;
    }
    return until;
}

}  // namespace

NodeErasure::NodeErasure(const Dependencies& parts) : dependencies_(parts) {
    progress_.until = read_erased(parts.context.directory);
}

void NodeErasure::look(std::chrono::steady_clock::time_point now) {
    if ((has_pruned_ || now - looked_ >= erasure_period) && !is_busy_.exchange(true)) {
        has_pruned_ = false;
        looked_ = now;
        thread_.post([this] { work(); });
    }
    report_lateness();
    if (now >= compress_at_) {
        compress_at_ = now + log_compression_period;
        thread_.post([this] { compress_logs(); });
    }
}

void NodeErasure::compress_logs() {
    const Status done =
        dependencies_.access_log.compress_rotated([this](auto bytes) { return rest(bytes); });
    if (!done && !stops_) {
        dependencies_.context.logger.log_message(
            LogLevel::warn, "storage", "access_log.not_compressed", done.error().detail
        );
    }
}

void NodeErasure::work() {
    const BlockIndex erased = ledger::erased_until(dependencies_.store);
    const BlockIndex gone = gone_until();
    // Until the voters have confirmed its snapshot, a large node would purge only a part.
    const bool is_early =
        std::exchange(is_first_look_, false) && dependencies_.snapshots.is_large();
    if (gone < erased && !is_early) {
        dependencies_.snapshots.drop_erased(gone);
    }
    note(erased);
    if (gone > progress().until) {
        remove_rest(gone);
        return;
    }
    is_busy_ = false;
}

// No block and no snapshot here has what people had erased up to this block.
BlockIndex NodeErasure::gone_until() const {
    const BlockIndex first = dependencies_.log.first();
    const BlockIndex snapshot = dependencies_.snapshots.oldest();
    const BlockIndex oldest = snapshot > 0 ? std::min(first, snapshot) : first;
    return ledger::erased_until(dependencies_.store, oldest - 1);
}

// RocksDB keeps old rows while a snapshot pins them. In a quiet ledger, all readers share a view
// from before the erased rows were flushed, and the archiver keeps each view for one more pass.
void NodeErasure::renew_view() {
    dependencies_.view.changed();
    static_cast<void>(dependencies_.view.get());
    const std::uint64_t released = dependencies_.archive_passes() + 2;
    while (dependencies_.archive_passes() < released && !stops_) {
        std::this_thread::sleep_for(std::chrono::milliseconds(50));
    }
}

void NodeErasure::remove_rest(BlockIndex until) {
    renew_view();
    static_cast<void>(dependencies_.log.compact_tables(stops_));  // a failure ends the process
    ledger::compact_tables(dependencies_.store, [this] { return !stops_; });
    drop_old_records(dependencies_.context.directory.path);
    for (const std::string& note : remove_erased_files(dependencies_.context.directory, until)) {
        dependencies_.context.logger.log_message(
            LogLevel::warn, "storage", "erasure.removed", note
        );
    }
    dependencies_.writer.erase_in_archive(
        [this](std::uint64_t bytes) { return rest(bytes); },
        [this, until, reads = erase_reads()](const Status& records) {
            finish(until, records ? reads : records);
        }
    );
}

bool NodeErasure::rest(std::uint64_t bytes) const {
    std::this_thread::sleep_for(std::chrono::microseconds(1'000'000 * bytes / bytes_per_second));
    return !stops_;
}

// This works from the state, so it also covers a request that came with a snapshot.
Status NodeErasure::erase_reads() {
    const ledger::Store& store = dependencies_.store;
    const auto until = erased_reads(store, dependencies_.context.clock.now_ms());
    const auto is_erased = [&](const AccessEntry& read) {
        const auto is_covered = [&](std::string_view account) {
            const auto id = UserId::from_hex(account);
            return id && until.contains(*id) && read.time <= until.at(*id);
        };
        const auto id = KeyId::from_hex(read.caller);
        const auto key = id ? ledger::find_key(store, *id) : std::nullopt;
        // Only an erasure removes a key from the state.
        return is_covered(read.object) || (id && (!key || is_covered(key->owner)));
    };
    const Status logged =
        dependencies_.access_log.erase(is_erased, [this](auto bytes) { return rest(bytes); });
    const Status listed = stops_ ? Status() : dependencies_.reads.erase(until);
    return logged ? listed : logged;
}

void NodeErasure::finish(BlockIndex until, const Status& records) {
    const NodeContext& context = dependencies_.context;
    if (stops_) {
        return;  // the next start does it again
    }
    const Status done = records ? write_erased(context.directory, until) : records;
    if (done) {
        {
            const std::lock_guard lock(mutex_);
            progress_.until = until;
        }
        note(ledger::erased_until(dependencies_.store));
        context.logger.log(
            LogLevel::info,
            "storage",
            "erasure.done",
            {{"msg", "what people had erased up to this block is gone from this disk"},
             {"index", until}}
        );
    } else {
        context.logger.log_message(
            LogLevel::warn, "storage", "erasure.failed", done.error().detail
        );
    }
    is_busy_ = false;
}

std::string NodeErasure::why_here(BlockIndex erased) const {
    if (gone_until() > progress().until) {
        return "the stores are being compacted";
    }
    const BlockIndex oldest = dependencies_.snapshots.oldest();
    const bool has_snapshot =
        oldest > 0 && ledger::erased_until(dependencies_.store, oldest - 1) > progress().until;
    if (std::string why = has_snapshot ? dependencies_.keeps_blocks() : ""; !why.empty()) {
        return why;
    }
    if (const std::string fault = dependencies_.snapshots.fault();
        !has_snapshot && !fault.empty()) {
        return "the node needs a new snapshot: " + fault;
    }
    if (dependencies_.snapshots.is_large()) {
        return "this node writes a snapshot within four days, and purges a day later if that is "
               "certified";
    }
    return has_snapshot
               ? "the older blocks are being deleted"
               : fmt::format("this node needs certified snapshots after block {} first", erased);
}

void NodeErasure::note(BlockIndex erased) {
    const auto since = ledger::erased_since(dependencies_.store, progress().until + 1);
    std::string why = since ? why_here(erased) : std::string();
    const std::lock_guard lock(mutex_);
    progress_.since = since;
    progress_.due = since ? *since + ledger::erased_within_ms : 0;
    progress_.why = std::move(why);
}

// Not on the erasure thread, because a deadline can pass while that compacts.
void NodeErasure::report_lateness() {
    std::string late = warning();
    dependencies_.context.metrics.set(Gauge::erasure_late, late.empty() ? 0 : 1);
    if (!late.empty() && late != logged_) {
        dependencies_.context.logger.log_message(LogLevel::warn, "storage", "erasure.late", late);
    }
    logged_ = std::move(late);
}

NodeErasure::Progress NodeErasure::progress() const {
    const std::lock_guard lock(mutex_);
    return progress_;
}

api::ErasureReading NodeErasure::reading() const {
    const Progress now = progress();
    return {
        .until = now.until,
        .waits = now.since
                     ? fmt::format(
                           "what people erased on {} is still here, until {} at the latest: {}",
                           day_text(*now.since),
                           day_text(now.due),
                           now.why
                       )
                     : std::string(),
    };
}

std::string NodeErasure::warning() const {
    const Progress now = progress();
    if (!now.since || dependencies_.context.clock.now_ms() <= now.due) {
        return {};
    }
    return fmt::format(
        "what people erased on {} should have been gone from this disk by {}: {}",
        day_text(*now.since),
        day_text(now.due),
        now.why
    );
}

void NodeErasure::stop() {
    stops_ = true;
    thread_.stop();
}

}  // namespace tanji::node
