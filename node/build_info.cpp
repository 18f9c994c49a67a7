#include "node/build_info.h"

#include "ledger/base/json.h"
#include "ledger/base/rules.h"
#include "ledger/state/rocks/rocks_store.h"
#include "node/net/wire.h"
#include "node/storage/directory.h"
#include "node/version/version.h"

#include <algorithm>

#include <sys/resource.h>

namespace tanji::node {
namespace {

// For the log's 256 tables, tag tables, WALs, snapshots, and the connections between nodes.
constexpr rlim_t kept_beside_state = 512;

}  // namespace

std::vector<std::pair<std::string_view, std::uint64_t>> known_formats() {
    return {
        {"storage", storage_format},
        {"rules", newest_rules},
        {"protocol", protocol_newest},
    };
}

std::string version_json() {
    JsonWriter out;
    out.open_object()
        .member("program", "tanjid")
        .member("version", program_version())
        .member("commit", program_commit())
        .name("formats")
        .open_object();
    for (const auto& [name, newest] : known_formats()) {
        out.member(name, newest);
    }
    return out.close_object().close_object().take();
}

void raise_open_files() {
    rlimit limit{};
    if (::getrlimit(RLIMIT_NOFILE, &limit) == 0 && limit.rlim_cur < limit.rlim_max) {
        limit.rlim_cur = limit.rlim_max;
        ::setrlimit(RLIMIT_NOFILE, &limit);  // if that is forbidden, the old limit stays
    }
}

std::size_t connections_within_limit(std::size_t wanted) {
    rlimit limit{};
    if (::getrlimit(RLIMIT_NOFILE, &limit) != 0) {
        return wanted;
    }
    const rlim_t kept_for_stores = ledger::open_tables_max() + kept_beside_state;
    const rlim_t min = limit.rlim_cur / 4;
    const rlim_t left = limit.rlim_cur > kept_for_stores ? limit.rlim_cur - kept_for_stores : 0;
    return std::min<std::size_t>(wanted, std::max(min, left));
}

}  // namespace tanji::node
