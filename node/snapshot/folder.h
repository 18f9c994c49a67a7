// Stores a node's snapshots as chunk files under a Merkle root. A snapshot gets its final name by
// atomic rename, only when it is complete, synced and read back, so a crash leaves no partial one.
// Each chunk is compressed with zstd, and hashes are those of the uncompressed bytes.
// Several threads may read.

#pragma once

#include "ledger/base/bytes.h"
#include "ledger/base/result.h"
#include "ledger/snapshot/snapshot.h"

#include <cstdint>
#include <functional>
#include <map>
#include <optional>
#include <set>
#include <string>
#include <vector>

namespace tanji::node {

// Nothing unless the zstd frame holds exactly `size` bytes. No frame can demand more memory.
std::optional<Bytes> decompress_chunk(ByteView frame, std::size_t size);

// The sentence that reports a damaged snapshot.
std::string snapshot_fault(BlockIndex block, std::string_view cause);

// Each snapshot has its own folder:
//
//   <block, 20 digits>/  a complete snapshot: manifest, header, hashes and
//                        chunk-<number, 8 digits>.zst (uncompressed up to storage format 2)
//   making/              a snapshot that is being written; never read
//   fetching/            a snapshot from other nodes: manifest, header, certificate, and the
//                        chunks received so far, each checked
//   install              the header of the block whose state is being installed (install.h)
class SnapshotFolder {
public:
    explicit SnapshotFolder(std::string path) : path_(std::move(path)) {}

    const std::string& path() const { return path_; }

    // Manifests of the complete snapshots, newest first.
    std::vector<ledger::SnapshotManifest> kept() const;
    // Header of a retained snapshot's block. Refused if it cannot be read.
    Result<Bytes> header(BlockIndex block) const;

    // Writes the state at a block, reads it again from the disk, and keeps the two newest
    // snapshots. A new node can take only one whose tree has a certificate. So if neither of them
    // has at most `certified` leaves, the newest that has is kept, too, or else the oldest.
    // `certified` is asked when the new one is on the disk. Empty if `go_on` returned false.
    Result<std::optional<ledger::SnapshotManifest>> make(
        const ledger::Reader& at,
        const ledger::BlockReader& blocks,
        std::uint64_t membership,
        const std::function<bool()>& go_on,
        const std::function<TreeSize()>& certified = [] { return UINT64_MAX; }
    );

    // Deletes the snapshots of blocks up to `last`, once a later one has at most `certified`
    // leaves.
    Status drop_until(BlockIndex last, TreeSize certified);

    // Deletes the snapshots of blocks below `first`, also damaged and half-deleted ones.
    Status drop_before(BlockIndex first) const;

    // A chunk of a retained snapshot, and its inclusion proof. Refused if the disk returns other
    // bytes than were written. REQUIRES: one thread at a time.
    struct Piece {
        Bytes bytes;
        Bytes frame = {};  // the same as it is stored; empty if that is uncompressed
        std::vector<Hash> path = {};
    };
    Result<Piece> piece(const ledger::SnapshotManifest& manifest, std::uint32_t number) const;

    // Reads all chunks of a retained snapshot. Refused unless they are those of its manifest.
    Status check(const ledger::SnapshotManifest& manifest) const;

    // Reads the manifest, the header and the list of hashes of a snapshot, which may be incomplete.
    // Refused unless they match. Its state can be loaded without them.
    Status check_labels(const ledger::SnapshotManifest& manifest) const;

    // Reads every file of every snapshot, and returns a sentence for each damaged snapshot. `rest`
    // is called after so many bytes, and returns false to end.
    using Rest = std::function<bool(std::uint64_t bytes)>;
    std::vector<std::string> find_damage(const Rest& rest = [](std::uint64_t) {
        return true;
    }) const;

    // Reads one chunk of a snapshot, which may be incomplete. REQUIRES: number < manifest.chunks.
    Result<Hash> hash_of_chunk(const ledger::SnapshotManifest& manifest, std::uint32_t number)
        const;

    std::uint64_t bytes_on_disk(BlockIndex block) const;

    // The next functions are about a snapshot that comes from other nodes.
    struct Fetching {
        ledger::SnapshotManifest manifest;
        Bytes header;
        std::string certificate;               // a note that covers its tree
        std::set<std::uint32_t> missing = {};  // numbers of the missing chunks
    };
    // Empty if no download is in progress or its files are unusable.
    std::optional<Fetching> fetching() const;
    // Replaces a download that is in progress.
    Status begin_download(const Fetching& wanted);
    // REQUIRES: the bytes were checked.
    Status take_chunk(std::uint32_t number, ByteView bytes);
    Status abort_download();
    // Makes the fetched snapshot one of the retained ones. Deletes it if its bytes have changed on
    // disk. REQUIRES: no chunk is missing.
    Status commit_fetched();

    // Reads all chunks of a snapshot into an empty store and checks the result.
    Status load_stored(const ledger::SnapshotManifest& manifest, ledger::Store& store) const;
    Status load_fetched(const Fetching& fetched, ledger::Store& store) const;

private:
    std::string of(BlockIndex block) const;
    // The blocks that have a folder, whatever is in it.
    std::set<BlockIndex> named_blocks() const;
    Status drop(BlockIndex block) const;
    std::string making() const { return path_ + "/making"; }
    std::string taking() const { return path_ + "/fetching"; }
    Status drop_old(TreeSize certified);
    Status load_tree(const ledger::SnapshotManifest& manifest) const;

    std::string path_;
    // The chunks' tree of the last piece(), by level. A city has 100,000 chunks.
    mutable std::map<int, std::vector<Hash>> tree_;
    mutable Hash tree_root_;
};

}  // namespace tanji::node
