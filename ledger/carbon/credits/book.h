// Double-entry bookkeeping for carbon credits, in grams of CO₂e per class. Every posting moves
// grams between two buckets, so a class's issued total always equals the sum of its other buckets.
// Also here: retirements with their serial numbers, and the waterfall that covers a revocation from
// the correction reserve (buffer pool), the holders and the provider's obligation.

#pragma once

#include "ledger/base/amount.h"
#include "ledger/base/ids.h"
#include "ledger/base/result.h"
#include "ledger/base/time.h"
#include "ledger/carbon/parties/execution.h"
#include "ledger/state/store/overlay.h"

#include <cstddef>
#include <cstdint>
#include <functional>
#include <optional>
#include <string>
#include <string_view>
#include <utility>
#include <vector>

namespace tanji::ledger {

// Where a gram can be. Lines and moves use the same names.
enum class CreditBucket : std::uint8_t {
    issued,  // where new grams come from
    held,
    locked,
    frozen,
    reserved,
    retired,
    cancelled,
    exported,
    reversed,
};
std::string_view name_of(CreditBucket bucket);
std::optional<CreditBucket> credit_bucket_of(std::string_view name);

// The grams of one class on one account.
struct Holding {
    Amount held = 0;
    Amount locked = 0;
    Amount frozen = 0;

    template <typename Archive>
    void serialize(Archive& archive) {
        archive(held, locked, frozen);
    }
};

// All grams of a class, by where they are now. `issued` and `retired` only grow. They also give out
// the serial numbers: an issue starts at issued + 1, a retirement at retired + 1.
struct ClassSupply {
    Amount issued = 0;
    Amount held = 0;  // sum over all accounts
    Amount locked = 0;
    Amount frozen = 0;
    Amount reserved = 0;
    Amount retired = 0;
    Amount cancelled = 0;
    Amount exported = 0;
    Amount reversed = 0;

    // Whether `issued` equals the sum of all others and nothing is negative (docs/rules.md,
    // invariant 1).
    bool conserved() const;

    // The grams in a bucket.
    Amount& operator[](CreditBucket bucket);

    template <typename Archive>
    void serialize(Archive& archive) {
        archive(issued, held, locked, frozen, reserved, retired, cancelled, exported, reversed);
    }
};

// One side of a posting: a bucket, and the account if the bucket is held, locked or frozen.
struct CreditLocation {
    CreditBucket bucket = CreditBucket::issued;
    std::optional<Account> account = {};
};

// Moves grams of a class from one location to another and adds the posting to the execution.
// Refuses with `amount_overflow` if a total would become too large. REQUIRES: amount > 0, and the
// caller has checked that `from` has that much.
Status post_credits(
    Execution& execution,
    std::string_view credit_class,
    const CreditLocation& from,
    const CreditLocation& to,
    Amount amount
);

Holding find_holding(const Reader& reader, const Account& account, std::string_view credit_class);
std::optional<ClassSupply> find_class(const Reader& reader, std::string_view credit_class);
// What an account holds of each class, and all classes there are. Both sorted by class.
std::vector<std::pair<std::string, Holding>> find_holdings(
    const Reader& reader, std::string_view account
);
std::vector<std::pair<std::string, ClassSupply>> find_classes(const Reader& reader);

// A retirement: grams used for good, for a beneficiary and a purpose. A certificate shows these
// fields.
struct Retirement {
    std::string account;
    std::string credit_class;
    Amount amount = 0;
    Amount first = 0;  // first and last serial number among the retired grams of the class
    Amount last = 0;
    std::string purpose;
    std::string beneficiary;  // public text; empty if there is a commitment
    Hash commitment;          // commitment to a person's name; zero if `beneficiary` is set
    std::string statement;
    LeafIndex leaf = 0;
    TimeMs time = 0;

    template <typename Archive>
    void serialize(Archive& archive) {
        archive(text(account), text(credit_class), amount, first, last, text(purpose));
        archive(text(beneficiary), commitment, text(statement), leaf, time);
    }
};

std::optional<Retirement> find_retirement(const Reader& reader, const CommandId& id);
// Up to `limit` retirements with ids above `after` for which `wanted` returns true, sorted by id.
std::vector<std::pair<CommandId, Retirement>> find_retirements(
    const Reader& reader,
    const std::optional<CommandId>& after,
    std::size_t limit,
    const std::function<bool(const Retirement&)>& wanted
);

// Grams that a provider owes in a scheme, because nothing else could cover a revocation.
struct Obligation {
    Amount owed = 0;
    TimeMs since = 0;  // when `owed` or public_debt() last rose from zero

    template <typename Archive>
    void serialize(Archive& archive) {
        archive(owed, since);
    }
};

// Rounds towards zero. The result is in grams.
Amount whole_tonnes(Amount grams);
// The part of an obligation that leaves show, and that refuses commands. From rules 4 on these are
// its whole tonnes, because a smaller change can be one person's ride.
Amount public_debt(const Obligation& obligation, std::uint64_t rules);
// Changes an obligation, and sets effects.obligation if its public part changes. REQUIRES: `by` is
// not 0, and the result is not negative.
void change_obligation(
    Execution& execution, const std::string& member, const std::string& scheme, Amount by
);

// All grams that were revoked in a scheme. They have been taken back (reversed) or are owed by
// providers: revoked = reversed + owed (docs/rules.md, invariant 4).
struct SchemeTotals {
    Amount revoked = 0;
    Amount reversed = 0;
    Amount owed = 0;

    bool conserved() const;

    template <typename Archive>
    void serialize(Archive& archive) {
        archive(revoked, reversed, owed);
    }
};

SchemeTotals find_scheme_totals(const Reader& reader, std::string_view scheme);

// Grams of one account that a revocation takes back.
struct TakeBack {
    Account account;
    Amount held = 0;  // by how much its held grams should fall
};

// Covers revoked grams in the order of docs/rules.md, "Correction": from the batch's own reserve
// (`reserved`), from the accounts, from the reserve of the class, and last as an obligation of the
// provider. Sets effects.obligation if the provider's public debt rises.
struct Correction {
    std::string scheme;
    std::string credit_class;
    std::string provider;
    Amount reserved = 0;
    std::vector<TakeBack> accounts = {};  // in bytewise order
    // Under rules 3, the accounts have lost the grams before (segregate_credits).
    Amount set_aside = 0;
    Amount spent = 0;  // what the accounts had spent by then
};
struct Corrected {
    Amount reversed = 0;
    Amount owed = 0;
};
Result<Corrected> correct(Execution& execution, const Correction& correction);

// Takes revoked grams from an account, at most as many as it holds. They still count as held, but
// belong to no account, so the totals do not reveal it. Returns how many.
Amount segregate_credits(
    Execution& execution, std::string_view credit_class, const Account& account, Amount grams
);

Obligation find_obligation(const Reader& reader, std::string_view member, std::string_view scheme);

struct MemberObligation {
    std::string member;
    std::string scheme;
    Obligation obligation;
};
std::vector<MemberObligation> find_obligations(const Reader& reader);

}  // namespace tanji::ledger
