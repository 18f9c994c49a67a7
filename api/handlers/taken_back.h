#pragma once

#include "ledger/value/amount.h"
#include "ledger/value/ids.h"
#include "ledger/value/time.h"
#include "ledger/view.h"

#include <cstddef>
#include <map>
#include <mutex>
#include <optional>
#include <string>
#include <utility>
#include <vector>

// What revocations and corrections took back from batches.
namespace tanji::api {

struct GramsAndPoints {
    ledger::Int128 grams = 0;
    ledger::Int128 points = 0;
};

// What the leaves of a batch say about its revocations, so everybody may know it. From rules 3 on,
// that is only what was published for this batch alone: other corrections stay private, or are
// published together with those of other batches.
GramsAndPoints published_as_taken_back(const ledger::View& view, const ledger::BatchRow& batch);

// What accounts still have of a batch: what it gave, without what was taken back since.
GramsAndPoints left_of(
    const ledger::View& view, const ledger::CommandId& id, const ledger::BatchRow& batch
);

// Remembers what is left of each revoked batch, because that means a look at all its accounts.
// Thread-safe.
class LeftOfBatches {
public:
    GramsAndPoints of(
        const ledger::View& view, const ledger::CommandId& id, const ledger::BatchRow& batch
    );
    // What everybody may know of it: from rules 3 on, corrections that are not public still count.
    ledger::Int128 public_grams(
        const ledger::View& view, const ledger::CommandId& id, const ledger::BatchRow& batch
    );

private:
    struct Known {
        std::size_t leaves = 0;  // of the batch. Each revocation adds one
        GramsAndPoints left;
    };
    std::mutex mutex_;
    std::map<ledger::CommandId, Known> known_;
};

struct TakenBack {
    ledger::TimeMs time = 0;  // of the revocation
    ledger::Int128 grams = 0;
};

// Reads a batch again only after something new has happened to it. Not thread-safe.
class Revocations {
public:
    // Reads what is new about a batch. Returns whether it was revoked, in whole or in part.
    bool note(const ledger::View& view, const ledger::CommandId& id, const ledger::BatchRow& batch);

    // The revocations of a batch, oldest first. Together they took what the batch gave and its
    // accounts no longer have from it. It does not matter who bore that: the accounts, the reserve
    // or the provider. From rules 3 on, each has what its leaf published, which can belong to
    // several batches of the same class.
    // REQUIRES: every batch of this view was noted.
    const std::vector<TakenBack>& of(
        const ledger::View& view, const ledger::CommandId& id, const ledger::BatchRow& batch
    );

private:
    using Debtor = std::pair<std::string, std::string>;  // a provider and the scheme
    struct Revocation {
        ledger::LeafIndex leaf = 0;
        ledger::TimeMs time = 0;
        ledger::Int128 reversed = 0;
        bool left_debt = false;
        std::optional<ledger::Int128> booked = {};  // what it published, from rules 3 on
    };
    struct Known {
        std::size_t leaves = 0;  // so many were read
        std::vector<Revocation> revocations;
        std::vector<TakenBack> taken;  // empty until somebody asks
    };

    ledger::Int128 debt_of(const ledger::View& view, const Debtor& debtor, ledger::LeafIndex leaf)
        const;
    std::vector<TakenBack> taken_in_public(
        const ledger::View& view, const ledger::CommandId& id, const ledger::BatchRow& batch
    ) const;

    std::map<ledger::CommandId, Known> known_;
    // What each provider owed after each revocation that raised it.
    std::map<Debtor, std::map<ledger::LeafIndex, ledger::Amount>> owed_;
};

}  // namespace tanji::api
