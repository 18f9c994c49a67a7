#include "ledger/parties/crowd.h"

#include "ledger/store/schema.h"

#include <algorithm>
#include <cassert>

namespace tanji::ledger {

void Crowd::add(Int128 amount) {
    if (amount <= 0) {
        return;
    }
    ++accounts_;
    sum_ += amount;
    largest_ = std::max(largest_, amount);
}

bool Crowd::is_enough(std::uint64_t least) const {
    return least <= 1 || (accounts_ >= least && 2 * largest_ <= sum_);
}

Status Crowd::check(std::uint64_t least) const {
    if (is_enough(least)) {
        return {};
    }
    if (accounts_ < least) {
        return refuse_because(
            ErrorCode::crowd_too_small,
            "accounts",
            "{} people are behind the figures, and {} are needed",
            accounts_,
            least
        );
    }
    return refuse_because(
        ErrorCode::crowd_too_small, "half", "one person has more than half of the figures"
    );
}

std::uint64_t least_crowd(const Reader& reader) {
    const auto least = load<std::uint64_t>(reader, schema::crowd());
    assert(least.has_value());
    return *least;
}

void store_least_crowd(State& state, std::uint64_t least) {
    save(state, schema::crowd(), least);
}

BlockIndex last_block_before_crowds(const Reader& reader) {
    return load<BlockIndex>(reader, schema::before_crowds()).value_or(0);
}

}  // namespace tanji::ledger
