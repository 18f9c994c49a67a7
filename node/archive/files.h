// The files of the archive (docs/formats.md, "Archive files"): their names, their content, and
// their verification. A name follows from the ledger alone and its file is never updated, so
// several nodes can share a bucket and no reader lists it. The store is untrusted: leaves are
// checked against the tiles, a batch against the Merkle roots in its leaves, and a month against
// the digest that closed it. Later revocations come from the state. No erasure reaches a file, so
// none names a person: a batch has only the hashes of its records and allocations.

#pragma once

#include "api/views/archive.h"
#include "ledger/base/bytes.h"
#include "ledger/base/result.h"
#include "ledger/view.h"

#include <functional>
#include <map>
#include <memory>
#include <mutex>
#include <string>
#include <string_view>
#include <utility>
#include <vector>

namespace tanji::node {

// Thread-safe.
class ArchiveFiles {
public:
    using ViewPtr = std::shared_ptr<const ledger::View>;
    // Reads a file of the archive. Refuses with `pruned` if there is none.
    using Fetch = std::function<Result<Bytes>(const std::string& name)>;
    // The stored command of a batch whose block was pruned. Empty unless the node has saved it.
    using SavedBatch = std::function<Bytes(const CommandId&)>;

    struct File {
        std::string name;
        // Refuses with `pruned` if this node no longer has the data.
        std::function<Result<Bytes>()> content;
    };

    // Releases up to 0.7.0 wrote whole batches there. They are read until the operator deletes
    // them.
    static constexpr std::string_view whole_batches = "private/batches/";

    ArchiveFiles(Fetch fetch, SavedBatch saved)
        : fetch_(std::move(fetch)),
          saved_(std::move(saved)) {}

    // The files that this leaf completes: its bundle, an issued batch or a closed month.
    std::vector<File> completed_by(const ViewPtr& view, LeafIndex index);
    // A leaf by itself, for a ledger so quiet that the horizon could reach an incomplete bundle.
    static File single_leaf(const ViewPtr& view, LeafIndex index);

    // As api::Archive::restore(), but it blocks, and refuses a changed file with `digest_mismatch`.
    Result<ViewPtr> restore(const ViewPtr& view, const api::Archive::Wanted& wanted);

    // Like restore(), but they read the file even if the ledger still has its leaves. REQUIRES: the
    // leaves are in the tree.
    Result<Bytes> read_single_leaf(const ledger::View& view, LeafIndex index) const;
    Status check_bundle(const ledger::View& view, std::uint64_t tile) const;

private:
    Result<Bytes> bundle(const ViewPtr& view, std::uint64_t tile);
    Result<Bytes> batch(const ledger::View& view, const CommandId& id) const;

    Status add_bundle(ledger::State& rows, const ledger::View& view, std::uint64_t tile) const;
    Status add(ledger::State& rows, const ledger::View& view, const api::Archive::Leaves& wanted)
        const;
    Status add(ledger::State& rows, const ledger::View& view, const api::Archive::Batch& wanted)
        const;
    Status add(
        ledger::State& rows, const ledger::View& view, const api::Archive::MonthRows& wanted
    );
    Result<std::vector<Hash>> verify_month(const ledger::View& view, const CommandId& closing);

    Fetch fetch_;
    SavedBatch saved_;
    std::mutex mutex_;
    // A hash chain verifies only as a whole. So this caches the SHA-256 of each file of a month.
    std::map<CommandId, std::vector<Hash>> months_;
};

}  // namespace tanji::node
