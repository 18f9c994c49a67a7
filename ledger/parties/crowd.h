#pragma once

#include "ledger/store/state.h"
#include "ledger/value/amount.h"
#include "ledger/value/ids.h"
#include "ledger/value/result.h"

#include <cstdint>

// A crowd (人群): enough people are behind a figure, so that it tells on none of them.
namespace tanji::ledger {

// Adds up what each account has of a figure.
class Crowd {
public:
    // REQUIRES: called once for each account. Without a positive amount, the account does not
    // count.
    void add(Int128 amount);

    bool is_empty() const { return accounts_ == 0; }
    // Whether there are `least` accounts, and none has more than half of the sum. If `least` is 1,
    // nothing is checked.
    bool is_enough(std::uint64_t least) const;
    // Refuses with `crowd_too_small` and the reason `accounts` or `half` if it is not enough.
    Status check(std::uint64_t least) const;

private:
    std::uint64_t accounts_ = 0;
    Int128 sum_ = 0;
    Int128 largest_ = 0;
};

// The least number of accounts in a crowd: `k_anonymity` of the genesis file. REQUIRES: rules 3 or
// later.
std::uint64_t least_crowd(const Reader& reader);
// Stores it, so that nobody has to read the genesis file for each batch.
void store_least_crowd(State& state, std::uint64_t least);

// The last block whose figures became public without a crowd. 0 if the ledger began with rules 3.
// REQUIRES: rules 3 or later.
BlockIndex last_block_before_crowds(const Reader& reader);

}  // namespace tanji::ledger
