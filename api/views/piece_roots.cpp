#include "api/views/piece_roots.h"

#include "ledger/log/merkle.h"

#include <algorithm>
#include <bit>
#include <cassert>
#include <utility>

namespace tanji::api {
namespace {

// The memory of a cached tree besides its roots.
constexpr std::size_t overhead_hashes = 4;
constexpr std::size_t parts_per_piece = 16;
constexpr std::size_t part_entries_min = 16;
// 5 MiB: the lines and allocations of 70 full batches.
constexpr std::size_t parted_pieces_max = 8'192;

std::vector<Hash> joined_paths(std::vector<Hash> below, const std::vector<Hash>& above) {
    below.insert(below.end(), above.begin(), above.end());
    return below;
}

}  // namespace

void PieceRoots::Pieces::merge_pairs() {
    std::vector<Hash> merged((roots.size() + 1) / 2, roots.back());
    for (std::size_t i = 0; i < roots.size() / 2; ++i) {
        merged[i] = ledger::node_hash(roots[2 * i], roots[2 * i + 1]);
    }
    roots = std::move(merged);
    entries *= 2;
}

std::vector<Hash> PieceRoots::path(
    const ledger::CountRoot& tree, std::size_t n, const Hashes& hashes
) {
    assert(n < tree.count);
    if (tree.count <= ledger::entries_per_row) {
        return ledger::inclusion_path(hashes(0, tree.count), n);
    }
    Pieces pieces = cached(tree.root).value_or(Pieces{});
    const auto end_of = [&](std::size_t first) {
        return std::min(first + pieces.entries, tree.count);
    };
    if (pieces.roots.empty()) {
        for (std::size_t first = 0; first < tree.count; first += pieces.entries) {
            pieces.roots.push_back(ledger::tree_root(hashes(first, end_of(first))));
        }
        if (ledger::tree_root(pieces.roots) == tree.root) {
            cache(tree.root, pieces);
        }
    }
    const std::size_t piece = n / pieces.entries;
    const std::size_t first = piece * pieces.entries;
    return joined_paths(
        path_in_piece(pieces.roots.at(piece), first, end_of(first), n, hashes),
        ledger::inclusion_path(pieces.roots, piece)
    );
}

std::vector<Hash> PieceRoots::path_in_piece(
    const Hash& root, std::size_t first, std::size_t end, std::size_t n, const Hashes& hashes
) {
    const std::size_t width =
        std::max(std::bit_ceil(end - first) / parts_per_piece, part_entries_min);
    const auto hashes_in = [&](std::size_t part) {
        return hashes(first + part * width, std::min(first + (part + 1) * width, end));
    };
    std::unique_lock lock(mutex_);
    std::vector<Hash> roots = parts_.contains(root) ? parts_.at(root) : std::vector<Hash>();
    lock.unlock();
    if (roots.empty()) {
        while (first + roots.size() * width < end) {
            roots.push_back(ledger::tree_root(hashes_in(roots.size())));
        }
        const std::scoped_lock again(mutex_);
        if (ledger::tree_root(roots) == root && parts_.try_emplace(root, roots).second) {
            parted_.push_back(root);
        }
        if (parted_.size() > parted_pieces_max) {
            parts_.erase(parted_.front());
            parted_.pop_front();
        }
    }
    const std::size_t part = (n - first) / width;
    return joined_paths(
        ledger::inclusion_path(hashes_in(part), (n - first) % width),
        ledger::inclusion_path(roots, part)
    );
}

std::optional<PieceRoots::Pieces> PieceRoots::cached(const Hash& root) {
    const std::scoped_lock lock(mutex_);
    const auto found = trees_.find(root);
    return found != trees_.end() ? std::optional(found->second) : std::nullopt;
}

void PieceRoots::cache(const Hash& root, Pieces pieces) {
    const std::scoped_lock lock(mutex_);
    while (pieces.entries < piece_entries_) {
        pieces.merge_pairs();
    }
    // A single piece saves nothing.
    if (pieces.roots.size() > 1 && trees_.try_emplace(root, pieces).second) {
        hashes_ += pieces.roots.size() + overhead_hashes;
    }
    while (hashes_ > hashes_max_) {
        piece_entries_ *= 2;
        std::erase_if(trees_, [](const auto& each) { return each.second.roots.size() == 2; });
        hashes_ = 0;
        for (auto& each : trees_) {
            each.second.merge_pairs();
            hashes_ += each.second.roots.size() + overhead_hashes;
        }
    }
}

}  // namespace tanji::api
