#include "tools/lib/seal/sm3_tree.h"

#include "tools/lib/base/failure.h"

#include <memory>

#include <openssl/evp.h>

namespace tanji::tools {
namespace {

constexpr std::size_t full_tile_bytes = ledger::tile_entries * Hash::length;

std::string sm3_tile_name(std::size_t level, std::uint64_t n, std::size_t bytes) {
    const auto width = static_cast<std::uint32_t>(bytes / Hash::length);
    return "sm3/" + ledger::tile_path(static_cast<int>(level), n, width);
}

Bytes read_sm3_tile(const Sm3Tree::ReadFile& read, const std::string& name, std::size_t bytes) {
    auto tile = try_call([&] { return read(name); });
    if (tile ? tile->size() != bytes : tile.error().cause != Cause::unavailable) {
        not_proven("{} is missing or damaged: seal the mirror again with --all", name);
    }
    return unwrap(std::move(tile));
}

// The root above a row of hashes, or nothing for an empty row. Adds the siblings of `index` to
// `path`. The root of the leaves after a partial tile counts as one more hash in its row.
Bytes root_of_row(Bytes row, std::size_t index = 0, std::vector<Hash>* path = nullptr) {
    for (; row.size() > Hash::length; index /= 2) {
        const std::size_t sibling = (index ^ 1U) * Hash::length;
        if (path != nullptr && sibling < row.size()) {
            path->push_back(*Hash::from(row.substr(sibling, Hash::length)));
        }
        Bytes above;
        for (std::size_t at = 0; at < row.size(); at += 2 * Hash::length) {
            const ByteView pair = ByteView(row).substr(at, 2 * Hash::length);
            above += pair.size() > Hash::length ? sm3("\x01", pair).view() : pair;
        }
        row = std::move(above);
    }
    return row;
}

}  // namespace

Hash sm3(ByteView prefix, ByteView first, ByteView second) {
    // Both are reused, because making them costs as much as hashing a node.
    static const EVP_MD* const algorithm = EVP_MD_fetch(nullptr, "SM3", nullptr);
    thread_local const std::shared_ptr<EVP_MD_CTX> context(EVP_MD_CTX_new(), EVP_MD_CTX_free);
    bool works = context && EVP_DigestInit_ex2(context.get(), algorithm, nullptr) == 1;
    for (const ByteView part : {prefix, first, second}) {
        works = works && EVP_DigestUpdate(context.get(), part.data(), part.size()) == 1;
    }
    Hash hash;
    if (!works || EVP_DigestFinal_ex(context.get(), hash.bytes.data(), nullptr) != 1) {
        fail("this OpenSSL cannot compute SM3: check its providers in openssl.cnf");
    }
    return hash;
}

std::optional<Hash> sm3_fold(
    LeafIndex index, TreeSize size, Hash leaf, std::span<const Hash> path
) {
    for (LeafIndex last = size - 1; last > 0 && index <= last; last /= 2, index /= 2) {
        if ((index ^ 1U) > last) {
            continue;  // a node without a sibling moves up unchanged
        }
        if (path.empty()) {
            return std::nullopt;
        }
        leaf = index % 2 == 0 ? sm3("\x01", leaf.view(), path[0].view())
                              : sm3("\x01", path[0].view(), leaf.view());
        path = path.subspan(1);
    }
    return size > 0 && index == 0 && path.empty() ? std::optional(leaf) : std::nullopt;
}

Sm3Tree Sm3Tree::restore(TreeSize size, const ReadFile& read) {
    Sm3Tree tree;
    tree.size_ = size;
    for (std::size_t level = 0; size > 0; ++level, size /= ledger::tile_entries) {
        const std::size_t bytes = size % ledger::tile_entries * Hash::length;
        tree.partial_.push_back(
            bytes > 0
                ? read_sm3_tile(read, sm3_tile_name(level, tree.last_tile(level), bytes), bytes)
                : ""
        );
    }
    return tree;
}

void Sm3Tree::append(Hash leaf, const WriteFile& write) {
    for (std::size_t level = 0;; ++level) {
        Bytes& row = level < partial_.size() ? partial_[level] : partial_.emplace_back();
        row += leaf.view();
        if (row.size() < full_tile_bytes) {
            break;
        }
        if (write) {
            write(sm3_tile_name(level, last_tile(level), row.size()), row);
        }
        leaf = *Hash::from(root_of_row(std::exchange(row, {})));
    }
    ++size_;
}

void Sm3Tree::write_partial_tiles(const WriteFile& write) const {
    for (std::size_t level = 0; level < partial_.size(); ++level) {
        if (const Bytes& row = partial_[level]; !row.empty()) {
            write(sm3_tile_name(level, last_tile(level), row.size()), row);
        }
    }
}

Hash Sm3Tree::root() const {
    Bytes rest;
    for (const Bytes& row : partial_) {
        const Bytes last = row + rest;
        rest = root_of_row(last);
    }
    return *Hash::from(rest);
}

std::vector<Hash> Sm3Tree::path(LeafIndex index, const ReadFile& read) const {
    std::vector<Hash> siblings;
    Bytes rest;
    for (std::size_t level = 0; level < partial_.size(); ++level, index /= ledger::tile_entries) {
        const std::uint64_t n = index / ledger::tile_entries;
        const std::string full = sm3_tile_name(level, n, full_tile_bytes);
        const Bytes last = partial_[level] + rest;
        const Bytes row = n < last_tile(level) ? read_sm3_tile(read, full, full_tile_bytes) : last;
        root_of_row(row, index % ledger::tile_entries, &siblings);
        rest = root_of_row(last);
    }
    return siblings;
}

}  // namespace tanji::tools
