// The log's second Merkle tree: RFC 6962 with OpenSSL's SM3 (GB/T 32905) in place of SHA-256, in
// C2SP tiles. It keeps only the partial tile of each level, and can continue from those alone.

#pragma once

#include "ledger/log/merkle.h"

namespace tanji::tools {

// SM3(prefix ‖ first ‖ second). Thread-safe.
Hash sm3(ByteView prefix, ByteView first, ByteView second = {});

// The root to which a path leads. Nothing if the index or the path's length does not fit the size.
std::optional<Hash> sm3_fold(LeafIndex index, TreeSize size, Hash leaf, std::span<const Hash> path);

// Names of files are those below /log. Reading a missing or short tile fails as unproven.
class Sm3Tree {
public:
    using ReadFile = std::function<std::string(const std::string& name)>;
    using WriteFile = std::function<void(const std::string& name, ByteView bytes)>;

    // Reads the partial tiles of a tree. Compare root() with a trusted one before relying on it.
    static Sm3Tree restore(TreeSize size, const ReadFile& read);

    // Passes each tile that the leaf completes to `write`, if there is one.
    void append(Hash leaf, const WriteFile& write = {});
    void write_partial_tiles(const WriteFile& write) const;

    TreeSize size() const { return size_; }
    // REQUIRES: size() > 0.
    Hash root() const;
    // Reads at most one full tile of each level, and does not verify it. REQUIRES: index < size().
    std::vector<Hash> path(LeafIndex index, const ReadFile& read) const;

private:
    // The number of the tile to which the next hash of a level goes.
    std::uint64_t last_tile(std::size_t level) const { return size_ >> (8 * (level + 1)); }

    TreeSize size_ = 0;
    std::vector<Bytes> partial_;  // the content of last_tile(), by level; may be empty
};

}  // namespace tanji::tools
