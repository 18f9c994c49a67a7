#include "node/peers/ignored_peers.h"

#include "ledger/base/json.h"
#include "node/base/file.h"

#include <utility>

namespace tanji::node {

Status IgnoredPeers::load() {
    constexpr std::size_t bytes_max = 1U << 20U;
    constexpr std::size_t entries_max = 10'000;
    Until found;
    const auto read = [&](JsonReader& file) {
        for (const JsonValue& each : file.elements("nodes", 0, entries_max)) {
            JsonReader entry(each, file.pointer("nodes"), file.errors());
            const consensus::NodeId node = entry.integer("node", 1, UINT32_MAX);
            found[node] = static_cast<TimeMs>(entry.integer("until", 0, time_ms_max));
            entry.finish();
        }
    };
    TRY(read_ledger_file(path_, bytes_max, ledger_, read));
    const std::lock_guard lock(mutex_);
    until_ = std::move(found);
    return {};
}

Status IgnoredPeers::set(consensus::NodeId node, TimeMs until) {
    const std::lock_guard lock(mutex_);
    Until next = until_;
    next[node] = until;
    JsonWriter out;
    out.open_object().member("ledger", ledger_.hex()).name("nodes").open_array();
    for (const auto& [number, end] : next) {
        out.open_object().member("node", number);
        out.member("until", static_cast<std::uint64_t>(end)).close_object();
    }
    out.close_array().close_object();
    TRY(write_file(path_, out.take() + "\n", secret_mode, Existing::replace));
    until_ = std::move(next);
    return {};
}

IgnoredPeers::Until IgnoredPeers::at(TimeMs now) const {
    const std::lock_guard lock(mutex_);
    Until current = until_;
    std::erase_if(current, [&](const auto& each) { return each.second <= now; });
    return current;
}

}  // namespace tanji::node
