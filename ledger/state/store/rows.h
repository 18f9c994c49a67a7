// The ledger's own rows in the store: its head (the applied index and the tree's root), blocks,
// executed commands, cosigned checkpoints and the private entries of leaves. The command rows are
// the deduplication table that makes retries idempotent.

#pragma once

#include "ledger/base/bytes.h"
#include "ledger/base/ids.h"
#include "ledger/base/result.h"
#include "ledger/base/time.h"
#include "ledger/state/store/overlay.h"

#include <cstddef>
#include <cstdint>
#include <functional>
#include <optional>
#include <string>
#include <vector>

namespace tanji::ledger {

// The position of the ledger: the last applied block and the tree after it.
struct Head {
    Hash ledger;
    BlockIndex block = 0;  // the last one applied
    Hash block_hash;
    TimeMs time = 0;  // of that block
    TreeSize size = 0;
    Hash root;
    std::uint64_t rules = 1;
    std::vector<Hash> edge;  // roots of the complete subtrees, the greatest first

    template <typename Archive>
    void serialize(Archive& archive) {
        archive(ledger, block, block_hash, time, size, root, rules);
        archive(counted<std::uint8_t>(edge, 64));
    }
};

struct BlockRow {
    Hash hash;
    TimeMs time = 0;
    LeafIndex first = 0;      // its first leaf
    std::uint32_t count = 0;  // number of its leaves
    TreeSize size = 0;        // of the tree after the block
    Hash root;

    template <typename Archive>
    void serialize(Archive& archive) {
        archive(hash, time, first, count, size, root);
    }
};

// A command that was executed. No other command can use its id while this row exists.
struct CommandRow {
    Hash digest;
    std::string type;
    LeafIndex leaf = 0;
    BlockIndex block = 0;
    std::uint32_t position = 0;  // position among the commands of the block
    TimeMs time = 0;
    bool applied = false;
    std::string code = {};    // error code, if refused
    std::string detail = {};  // only under rules 1: the message of the refusal, never empty
    std::string reason = {};
    std::int64_t index = -1;  // the invalid record, or -1
    std::string pointer = {};
    // From rules 2 on, these replace `detail`: the name of the message (ledger/base/messages.h) and
    // the values for its placeholders.
    std::string message = {};
    std::vector<std::string> values = {};

    template <typename Archive>
    void serialize(Archive& archive) {
        archive(digest, text(type), leaf, block, position, time, applied, text(code));
        archive(text(detail), text(reason), index, text(pointer));
        if (!applied && detail.empty()) {
            archive(text(message), texts(values));
        }
    }
};

// A checkpoint with enough cosignatures.
struct CheckpointCertificate {
    TreeSize size = 0;
    std::string note;  // the checkpoint with the log's signature and the cosignatures
};

// The texts of a leaf's lines and allocations. A batch has up to 10,000 of each. From rules 3 on
// they are stored in rows of 256, so that one of them can be erased without writing all again.
// Under rules 1 and 2 they are one row. `first` is the key of that row, or of the first of them.

void put_entries(
    State& state, const Bytes& first, const std::vector<std::string>& texts, bool is_chunked
);
std::vector<std::string> entries_at(const Reader& reader, const Bytes& first);

// Deletes up to `limit` texts from the end of `count` entries, and returns them, last
// first. It changes one row, so it may return fewer. REQUIRES: both numbers are positive.
std::vector<std::string> pop_entries(
    State& state, const Bytes& first, std::size_t count, std::size_t limit
);

// Replaces one text, and returns how many bytes that took. REQUIRES: there is such an entry.
std::size_t change_entry(
    State& state,
    const Bytes& first,
    std::uint32_t index,
    const std::function<std::string(ByteView text)>& change
);
// Replaces the first text for which `change` returns one. Returns how many bytes it read.
std::size_t change_first_entry(
    State& state,
    const Bytes& first,
    const std::function<std::optional<std::string>(ByteView text)>& change
);

}  // namespace tanji::ledger
