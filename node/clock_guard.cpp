#include "node/clock_guard.h"

#include "ledger/base/json_fields.h"
#include "ledger/log/block.h"
#include "ledger/state/store/rows.h"
#include "ledger/state/store/schema.h"
#include "node/base/file.h"

#include <algorithm>
#include <cstdlib>

namespace tanji::node {
namespace {

constexpr TimeMs own_time_period_ms = ms_per_day / 24;
constexpr std::size_t own_time_bytes_max = 4'096;

// 0 if the file is missing or damaged. Then only the last block counts.
TimeMs stored_own_time(const DataDirectory& directory) {
    const auto file = read_file(directory.own_time(), own_time_bytes_max);
    const auto stored = parse_json(file && *file ? **file : "{}");
    return stored ? static_cast<TimeMs>(tanji::number_of(*stored, "time")) : 0;
}

// The state can be behind the log, and the log is empty after a snapshot was installed.
TimeMs newest_block_time(const OpenedData& data) {
    const auto head = ledger::load<ledger::Head>(*data.store, ledger::schema::head());
    const Bytes block = data.storage.log->block(data.storage.last).value_or(Bytes()).value_or("");
    const auto header = ledger::decode_header(ByteView(block).substr(0, ledger::header_bytes));
    return std::max(head ? head->time : 0, header ? header->time_ms : 0);
}

bool votes_alone(const Identity& identity, const AcceptedPeers& peers) {
    return peers.voters.empty() ? !identity.has_others
                                : peers.voters.size() == 1 && peers.voters.contains(identity.node);
}

}  // namespace

Status store_own_time(const DataDirectory& directory, TimeMs time) {
    JsonWriter out;
    out.open_object().member("time", static_cast<std::uint64_t>(time)).close_object();
    return write_file(directory.own_time(), out.take() + "\n", public_mode, Existing::replace);
}

ClockGuard::ClockGuard(NodeContext& context, const OpenedData& data, bool is_demo)
    : context_(context) {
    if (is_demo || !votes_alone(context.identity, data.peers)) {
        return;
    }
    if (context.config.clock.confirm_after_days == 0) {
        context.logger.log_message(
            LogLevel::warn,
            "node",
            "clock.unguarded",
            "this is the only voter, so one start with a future clock expires points and prunes "
            "history for good: remove clock.confirm_after_days = 0"
        );
        return;
    }
    const TimeMs known = std::max(stored_own_time(context.directory), newest_block_time(data));
    is_holding_ = needs_confirmation(known);
    if (is_holding_) {
        context.clock.hold_until_confirmed(known);
    }
}

bool ClockGuard::needs_confirmation(TimeMs known) const {
    return now_ms() - known > context_.config.clock.confirm_after_days * ms_per_day;
}

void ClockGuard::poll() {
    NodeClock& clock = context_.clock;
    if (is_holding_ &&
        !needs_confirmation(std::max(stored_own_time(context_.directory), clock.now_ms()))) {
        is_holding_ = false;
        clock.follow_machine();
    }
    if (std::abs(clock.now_ms() - stored_at_) >= own_time_period_ms) {
        store_time();
    }
}

void ClockGuard::store_time() {
    if (is_holding_) {
        return;
    }
    stored_at_ = context_.clock.now_ms();
    if (const Status stored = store_own_time(context_.directory, stored_at_); !stored) {
        context_.logger.log_message(
            LogLevel::warn, "storage", "own_time.not_kept", stored.error().detail
        );
    }
}

}  // namespace tanji::node
