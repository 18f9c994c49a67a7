// Inclusion paths in the large Merkle trees of a batch: its lines, allocations, records and
// results. A piece is an aligned run of 2^k entries, and so a subtree. With the roots of all
// pieces, a path needs the entries of one piece only. The first path in a tree hashes all entries,
// and caches these roots under the root of the tree.
//
// For recently used pieces it also caches the roots of their sixteen parts, so that the other
// accounts of a piece hash only one part.
//
// The cache holds no personal data and is never stale: a root determines its tree, and erased
// entries keep their hashes. When it is full it evicts no tree, but merges neighbouring pieces. So
// paths get gradually dearer as a ledger grows, and no order of requests makes it thrash.

#pragma once

#include "ledger/base/bytes.h"
#include "ledger/log/effect.h"
#include "ledger/state/store/entry_list.h"

#include <cstddef>
#include <deque>
#include <functional>
#include <map>
#include <mutex>
#include <optional>
#include <vector>

namespace tanji::api {

// Thread-safe.
class PieceRoots {
public:
    // By default 32 MiB: the lines and allocations of 8,000 full batches before the first merge.
    explicit PieceRoots(std::size_t hashes_max = 1U << 20U) : hashes_max_(hashes_max) {}

    // Returns the leaf hashes of the entries in [first, end).
    using Hashes = std::function<std::vector<Hash>(std::size_t first, std::size_t end)>;
    // The same as inclusion_path() over all entries. REQUIRES: n < tree.count.
    std::vector<Hash> path(const ledger::CountRoot& tree, std::size_t n, const Hashes& hashes);

private:
    struct Pieces {
        std::size_t entries = ledger::entries_per_row;  // of each piece but the last
        std::vector<Hash> roots = {};

        void merge_pairs();
    };

    // The path of entry n within the piece [first, end), which has this root.
    std::vector<Hash> path_in_piece(
        const Hash& root, std::size_t first, std::size_t end, std::size_t n, const Hashes& hashes
    );
    std::optional<Pieces> cached(const Hash& root);
    void cache(const Hash& root, Pieces pieces);

    const std::size_t hashes_max_;
    std::mutex mutex_;
    std::map<Hash, Pieces> trees_;
    std::size_t piece_entries_ = ledger::entries_per_row;  // of all cached trees
    std::size_t hashes_ = 0;
    std::map<Hash, std::vector<Hash>> parts_;  // by the root of their piece
    std::deque<Hash> parted_;                  // the keys of parts_, the oldest first
};

}  // namespace tanji::api
