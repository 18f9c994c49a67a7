// Append-only Merkle trees with SHA-256, as in Certificate Transparency (RFC 6962, RFC 9162):
// roots, inclusion proofs (audit paths), consistency proofs and their verification. Prefixes
// separate the hashes of leaves from those of inner nodes. The log, the records of a batch, the
// readings of a record, evidence files and the entries of a leaf all use these trees. The second
// part has the tiles and entry bundles in which the log is published.

#pragma once

#include "ledger/base/bytes.h"
#include "ledger/base/ids.h"
#include "ledger/base/result.h"

#include <cstdint>
#include <functional>
#include <optional>
#include <span>
#include <string>
#include <string_view>
#include <utility>
#include <vector>

namespace tanji::ledger {

inline constexpr ByteView leaf_prefix("\x00", 1);

// H(00 ‖ entry)
Hash leaf_hash(ByteView entry);
// H(01 ‖ left ‖ right)
Hash node_hash(const Hash& left, const Hash& right);
// H(""): the root of a tree without leaves.
Hash empty_root();

// The greatest length of a proof: one hash per bit of an index.
inline constexpr std::size_t proof_hashes_max = 63;

// A compact range. It keeps only the roots of its complete subtrees, the greatest first: one hash
// for each bit that is set in its size.
class TreeBuilder {
public:
    TreeBuilder() = default;
    // Nothing unless `edge` has exactly one hash per bit set in `size`.
    static std::optional<TreeBuilder> restore(TreeSize size, std::vector<Hash> edge);

    void append(const Hash& leaf);
    // Like append, and calls `made(level, index, hash)` for the leaf (level 0) and then for every
    // subtree that it completes.
    void append(
        const Hash& leaf,
        const std::function<void(int level, std::uint64_t index, const Hash&)>& made
    );

    TreeSize size() const { return size_; }
    const std::vector<Hash>& edge() const { return edge_; }
    Hash root() const;

private:
    TreeSize size_ = 0;
    std::vector<Hash> edge_;
};

Hash tree_root(std::span<const Hash> leaves);

// REQUIRES: index < leaves.size().
std::vector<Hash> inclusion_path(std::span<const Hash> leaves, std::uint64_t index);

// Returns the root of leaves [index × 2^level, (index + 1) × 2^level). It is only called for
// complete subtrees.
using NodeReader = std::function<Hash(int level, std::uint64_t index)>;

// The proof that leaf `index` is in the tree of `size` leaves. REQUIRES: index < size.
std::vector<Hash> inclusion_proof(LeafIndex index, TreeSize size, const NodeReader& node);
// The proof that the tree of `to` leaves begins with the tree of `from` leaves. It is empty if
// `from` is 0 or equals `to`. REQUIRES: from <= to.
std::vector<Hash> consistency_proof(TreeSize from, TreeSize to, const NodeReader& node);
Hash root_at(TreeSize size, const NodeReader& node);

// Computes the root from a leaf and its path, by RFC 9162 §2.1.3.2. Refuses an index outside the
// tree and a path of the wrong length.
Result<Hash> fold(LeafIndex index, TreeSize size, const Hash& leaf, std::span<const Hash> path);
// Refuses unless fold() returns `root`.
Status verify_inclusion(
    LeafIndex index, TreeSize size, const Hash& leaf, std::span<const Hash> path, const Hash& root
);
// Checks a consistency proof by RFC 9162 §2.1.4.2. For from = 0 the path must be empty and
// from_root must be H(""), as in tlog-witness.
Status verify_consistency(
    TreeSize from,
    TreeSize to,
    const Hash& from_root,
    const Hash& to_root,
    std::span<const Hash> path
);

// Tiles (C2SP tlog-tiles): the public tree as immutable files of 256 hashes or entries.

inline constexpr std::uint32_t tile_entries = 256;
inline constexpr int tile_levels = 8;     // levels of the tree from one tile to the next
inline constexpr int entries_level = -1;  // the level of entry bundles
// The level of bundles with room for longer leaves. Only rules 1 and 2 make such leaves, when
// points of hundreds of programmes expire together. C2SP does not know these bundles.
inline constexpr int long_entries_level = -2;
// The level of bundles in which a node has masked an entry (mask.h). C2SP does not know them
// either.
inline constexpr int masked_entries_level = -3;
inline constexpr int tile_level_max = 6;                       // 256^7 > 2^53
inline constexpr std::size_t leaf_bytes_max = 65'535;          // in an entry bundle
inline constexpr std::size_t long_leaf_bytes_max = 1U << 20U;  // in a bundle of long entries

struct Tile {
    int level = 0;  // or one of the levels of bundles
    std::uint64_t n = 0;
    std::uint32_t width = tile_entries;  // 1..256; below 256 it is a partial tile

    auto operator<=>(const Tile&) const = default;
};

// `tile/0/x001/x234/067`, `tile/entries/000.p/17`, `tile/long-entries/000`
std::string tile_path(const Tile& tile);
// Like tile_path(tile).
std::string tile_path(int level, std::uint64_t n, std::uint32_t width);
// Nothing unless `path` is exactly what tile_path writes.
std::optional<Tile> parse_tile_path(std::string_view path);

// The number of hashes (or entries) of tile (level, n) in a tree of `size` leaves: 0..256.
std::uint32_t tile_width(int level, std::uint64_t n, TreeSize size);

// All tiles and bundles of a tree of this size, by ascending level, bundles last.
std::vector<Tile> tiles_of(TreeSize size);

// Appends `length ‖ entry` to a bundle of that level. The length is a u16, or a u32 for long
// entries. REQUIRES: the length fits.
void append_entry(Bytes& bundle, ByteView entry, int level = entries_level);
// The entries of a bundle, as views into it. Refuses anything but 1..256 entries.
Result<std::vector<ByteView>> read_bundle(ByteView bundle, int level = entries_level);
// The hashes of a tile. Refuses anything but 1..256 hashes.
Result<std::vector<Hash>> read_tile(ByteView tile);

}  // namespace tanji::ledger
