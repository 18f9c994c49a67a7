// Computes the clawback of a batch: the grams and points that revocations and corrections took
// back, and what remains. Public figures are kept apart from exact ones, because from rules 3 on a
// correction can be private. Results are cached until the batch gets another leaf.

#pragma once

#include "ledger/base/amount.h"
#include "ledger/base/ids.h"
#include "ledger/base/time.h"
#include "ledger/view.h"

#include <cstddef>
#include <map>
#include <mutex>
#include <optional>
#include <string>
#include <utility>
#include <vector>

namespace tanji::api {

// The first leaf of an issued batch submitted it, and the second issued it. Later ones revoked
// records or, from rules 4 on, accepted a correction.
inline constexpr std::size_t first_revocation = 2;

// The allocations as they were issued. Those in later leaves belong to corrections.
std::vector<std::string> allocations_of(const ledger::View& view, const ledger::BatchRow& batch);

struct GramsAndPoints {
    Int128 grams = 0;
    Int128 points = 0;
};

// What the leaves of a batch say about its revocations, which is public. From rules 3 on, that is
// only what was published for this batch alone: other corrections stay private, or are published
// together with those of other batches.
GramsAndPoints published_clawback(const ledger::View& view, const ledger::BatchRow& batch);

// What accounts still have of a batch: what it gave, without what was taken back since. An erased
// account counts with all that it was given.
struct Remainder {
    Int128 grams = 0;
    Int128 points = 0;
    GramsAndPoints unnamed = {};  // the part of erased accounts, and of pruned allocations
};
Remainder remainder_of(
    const ledger::View& view, const CommandId& id, const ledger::BatchRow& batch
);

// The points that revocations and corrections took from a batch of which `grams` still count,
// whether from lots, as a shortfall or as unbacked points. Erased accounts are treated as one that
// lost the missing grams. If there are several, rounding and caps can make the result too low.
// Nothing for a partly revoked batch of grants behind the history horizon.
std::optional<Int128> points_revoked(
    const ledger::View& view,
    const CommandId& id,
    const ledger::BatchRow& batch,
    const Remainder& left,
    Int128 grams
);

// Caches the remainder of each revoked batch, because computing it reads all its accounts.
// Thread-safe.
class BatchRemainderCache {
public:
    Remainder of(const ledger::View& view, const CommandId& id, const ledger::BatchRow& batch);
    // The public remainder: from rules 3 on, corrections that are not public still count.
    Int128 public_grams(
        const ledger::View& view, const CommandId& id, const ledger::BatchRow& batch
    );

private:
    struct Known {
        std::size_t leaves = 0;  // of the batch. Each revocation adds one
        Remainder left;
    };
    std::mutex mutex_;
    std::map<CommandId, Known> known_;
};

struct TakenBack {
    TimeMs time = 0;  // of the revocation
    Int128 grams = 0;
};

// Reads a batch again only after something new has happened to it. Not thread-safe.
class Revocations {
public:
    // Reads what is new about a batch. Returns whether it was revoked, in whole or in part.
    // Ignores batches of grants.
    bool note(const ledger::View& view, const CommandId& id, const ledger::BatchRow& batch);

    // The revocations of a batch, oldest first. Together they took what the batch gave and its
    // accounts no longer have from it. It does not matter who bore that: the accounts, the reserve
    // or the provider. From rules 3 on, each has what its leaf published, which can belong to
    // several batches of the same class.
    // REQUIRES: every batch of this view was noted.
    const std::vector<TakenBack>& of(
        const ledger::View& view, const CommandId& id, const ledger::BatchRow& batch
    );

private:
    using Debtor = std::pair<std::string, std::string>;  // a provider and the scheme
    struct Revocation {
        LeafIndex leaf = 0;
        TimeMs time = 0;
        Int128 reversed = 0;
        bool remaining_debt = false;
        std::optional<Int128> booked = {};  // what it published, from rules 3 on
    };
    struct Known {
        std::size_t leaves = 0;  // so many were read
        std::vector<Revocation> revocations;
        std::vector<TakenBack> taken;  // filled lazily
    };

    Int128 debt_of(const ledger::View& view, const Debtor& debtor, LeafIndex leaf) const;
    std::vector<TakenBack> public_clawback(
        const ledger::View& view, const CommandId& id, const ledger::BatchRow& batch
    ) const;

    std::map<CommandId, Known> known_;
    // What each provider owed after each revocation that raised it.
    std::map<Debtor, std::map<LeafIndex, Amount>> owed_;
};

}  // namespace tanji::api
