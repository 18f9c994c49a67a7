#include "tools/cmd/tanjid/stopped_node.h"

#include "ledger/base/json.h"
#include "ledger/state/rocks/rocks_store.h"
#include "ledger/state/store/rows.h"
#include "node/base/file.h"
#include "node/snapshot/folder.h"
#include "node/telemetry/access_log.h"
#include "node/version/version.h"

#include <algorithm>
#include <utility>

namespace tanji::node {
namespace {

Result<LogIdentity> read_log_identity(const DataDirectory& directory) {
    const auto file = read_file(directory.identity(), 4'096);
    if (!file || !*file) {
        return refuse(
            ErrorCode::bad_request, "{} is not the data directory of a node", directory.path
        );
    }
    const auto value = parse_json(**file, ErrorCode::internal);
    const auto* id = value ? value->find("ledger") : nullptr;
    const auto* node = value ? value->find("node") : nullptr;
    const auto ledger =
        id != nullptr && id->string() != nullptr ? Hash::from_hex(*id->string()) : std::nullopt;
    if (!ledger || node == nullptr || node->integer() == nullptr) {
        return refuse(ErrorCode::internal, "the identity file does not say which ledger and node");
    }
    return LogIdentity{.ledger = *ledger, .node = *node->integer()};
}

}  // namespace

Result<StoppedNode> open_stopped_node(const std::string& data_dir, std::string_view command) {
    const DataDirectory directory = {.path = data_dir};
    TRY(check_version_stamp(directory));
    TRY_ASSIGN(const auto who, read_log_identity(directory));
    auto lock = DirectoryLock::take(directory);
    if (!lock) {
        return refuse(
            ErrorCode::bad_request, "{}; {} is for a stopped node", lock.error().detail, command
        );
    }
    TRY_ASSIGN(auto log, LogStore::open({.directory = directory.log(), .identity = who}));
    TRY_ASSIGN(auto ledger, ledger::open_rocks_store(directory.ledger(), {}));
    return StoppedNode{
        .directory = directory,
        .who = who,
        .lock = std::move(*lock),
        .log = std::move(log),
        .ledger = std::move(ledger),
    };
}

Result<std::size_t> downgrade_access_log(const std::string& data_dir, const std::string& file) {
    TRY_ASSIGN(const auto node, open_stopped_node(data_dir, "downgrade"));
    if (!file.empty() && !exists(file)) {
        return refuse(ErrorCode::bad_request, "there is no access log {}", file);
    }
    return AccessLog::decompress_rotated(file.empty() ? node.directory.access_log() : file);
}

Status downgrade_storage(const std::string& data_dir) {
    TRY_ASSIGN(const auto node, open_stopped_node(data_dir, "downgrade"));
    const auto head = ledger::load<ledger::Head>(*node.ledger, ledger::schema::head());
    const std::uint64_t rules = head ? head->rules : 1;
    if (rules > 3) {
        return refuse(
            ErrorCode::bad_request,
            "the ledger has rules {}, and release 0.2.0 supports only 1 to 3",
            rules
        );
    }
    SnapshotFolder snapshots(node.directory.snapshots());
    std::uint64_t needed = 0;
    for (const ledger::SnapshotManifest& manifest : snapshots.kept()) {
        needed +=
            manifest.bytes - std::min(manifest.bytes, snapshots.bytes_on_disk(manifest.block));
    }
    if (free_bytes(node.directory).value_or(UINT64_MAX) < needed) {
        return refuse(
            ErrorCode::bad_request,
            "the uncompressed snapshots need {} MB of free space",
            (needed >> 20U) + 1
        );
    }
    TRY(snapshots.decompress());
    return write_version_stamp(
        node.directory, {.program = std::string(program_version()), .storage = 2, .rules = rules}
    );
}

}  // namespace tanji::node
