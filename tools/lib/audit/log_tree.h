// A client for the tiled transparency log (C2SP tlog-tiles), at a node, at a mirror or in a folder.
// LogTree computes the root of any prefix and its RFC 6962 consistency proof from the tiles, and
// verifies both against the checkpoint. Two logs are compared in that way; after a fork, a descent
// through the tile levels finds the first leaf that differs.

#pragma once

#include "ledger/base/ids.h"
#include "ledger/log/checkpoint.h"
#include "ledger/log/evidence.h"
#include "ledger/log/mask.h"
#include "ledger/log/merkle.h"
#include "ledger/log/policy.h"
#include "tools/lib/client/check_context.h"
#include "tools/lib/client/memberships.h"
#include "tools/lib/client/remote.h"

#include <cstdint>
#include <filesystem>
#include <functional>
#include <map>
#include <memory>
#include <optional>
#include <span>
#include <string>
#include <utility>
#include <vector>

namespace tanji::tools {

// Reads the public files of a log, from a node or from a folder in which an audit saved them under
// the same names. Not thread-safe.
class AuditSource {
public:
    // A URL is a node or a mirror, anything else a folder.
    static AuditSource of(const CheckContext& tool, const std::string& source);
    static AuditSource of_node(const CheckContext& tool, const std::string& url);
    static AuditSource of_folder(const std::filesystem::path& folder);

    // Reads a file by its name in the log: `checkpoint`, `tile/0/000`, `tile/entries/000.p/17`.
    std::string get(std::string_view name);
    // From now on, asks a node again with the tool's token for a bundle that it withholds. What it
    // then returns must not be published.
    void read_originals(const CheckContext& tool);

private:
    std::unique_ptr<Remote> remote_;
    std::unique_ptr<Remote> with_token_;
    std::string path_;  // of the log on its host; empty for a node
    std::filesystem::path folder_;
};

// Saves a copy of a file that an audit has read. Does nothing if `folder` is empty.
void save_copy(const std::filesystem::path& folder, std::string_view name, std::string_view bytes);

// Reads a file and saves a copy. A missing file is a failed verification, because the log's size
// implies it.
std::string fetch(
    AuditSource& source, const std::string& name, const std::filesystem::path& folder
);

// An entry bundle as a log publishes it.
struct BundleFile {
    ledger::Tile tile;  // the level tells whether it has long or masked entries
    std::string bytes;

    std::string name() const { return ledger::tile_path(tile); }
    // The entries with their hashes, as views into `bytes`. Fails as unproven unless there are as
    // many as the tile is wide. The hash of a masked one needs LogTree::prove_orders().
    std::vector<ledger::BundledEntry> read_entries() const;
};

// Reads entry bundle `n` of a log of `size` leaves. If a leaf is too long for it, the log has a
// bundle of long entries instead, and if one is withheld, a bundle of masked entries. `read` gets a
// file by its name.
using ReadLogFile = std::function<std::string(const std::string& name)>;
BundleFile read_bundle_file(const ReadLogFile& read, std::uint64_t n, TreeSize size);

// Clocks of cosigners and of chains may differ by this much.
inline constexpr std::uint64_t clock_tolerance_s = 60;

// A log as its tiles and its newest checkpoint show it. Reads only the tiles that an answer needs,
// each once. Signatures are not verified.
class LogTree {
public:
    // Reads the newest checkpoint. `name` is the URL or folder, for messages.
    static LogTree open(AuditSource source, std::string name);
    // The log up to a checkpoint that was read before.
    static LogTree at(std::string note, AuditSource source, std::string name);

    const std::string& name() const { return name_; }
    const std::string& note() const { return note_; }
    const ledger::Checkpoint& checkpoint() const { return checkpoint_; }
    TreeSize size() const { return checkpoint_.size; }

    // Up to 256 hashes of one tile; none beyond the end of the tree.
    std::vector<Hash> tile(int level, std::uint64_t n);

    // The tree of the first `size` leaves, and the proof that the checkpoint continues it. Fails as
    // unproven if the tiles do not have the root of the checkpoint. REQUIRES: 0 < size <= size().
    struct LogPrefix {
        Hash root;
        std::vector<Hash> proof;
    };
    LogPrefix beginning(TreeSize size);

    // Whether the checkpoint has this text at that index. REQUIRES: index < size().
    bool has_leaf(LeafIndex index, ByteView text);
    // Fails as unproven unless the checkpoint contains the order of each masked entry, and as
    // unavailable if an order is newer than the checkpoint.
    void prove_orders(std::span<const ledger::BundledEntry> entries);
    // The same, and fails as unproven unless the checkpoint has these entries in bundle `n`.
    // REQUIRES: they come from BundleFile::read_entries() for this checkpoint's size.
    void prove_bundle(std::uint64_t n, std::span<const ledger::BundledEntry> entries);

private:
    LogTree(AuditSource source, std::string name)
        : source_(std::move(source)),
          name_(std::move(name)) {}
    bool has_hash(LeafIndex index, const Hash& hash);
    const std::vector<Hash>* load(int level, std::uint64_t n);
    Hash node(int level, std::uint64_t index);

    AuditSource source_;
    std::string name_;
    std::string note_;
    ledger::Checkpoint checkpoint_;
    std::map<std::pair<int, std::uint64_t>, std::vector<Hash>> tiles_;
    std::optional<Failure> failed_;  // the first tile that could not be read
};

// Compares a signed checkpoint with a log that is at least as long. Empty if the log continues it.
// Otherwise the proof that they are two histories.
std::optional<ledger::CheckpointFork> fork_from(const std::string& note, LogTree& log);

// Two logs of which neither continues the other.
struct LogDivergence {
    ledger::CheckpointFork fork;
    LeafIndex first_leaf = 0;  // the first one that differs
};
// Empty if one log continues the other.
std::optional<LogDivergence> compare_logs(LogTree& one, LogTree& other);

// Fails as unproven unless the newest checkpoint of the log is signed by its members, and by their
// quorum.
ledger::NoteVerdict check_signatures(const LogTree& log, const ledger::Pinned& pinned);

// Fails with Cause::fork if neither log continues the other. Names the first leaf that differs, and
// saves evidence. REQUIRES: the signatures of both were checked.
void check_same_history(LogTree& one, LogTree& other, const ledger::Pinned& pinned);

// Saves the proof that a log has two histories in the user's state folder, unless it convicts no
// key. Returns a message that says where it is, or why there is none.
std::string save_evidence(const ledger::CheckpointFork& fork, const ledger::Pinned& pinned);

}  // namespace tanji::tools
