// A successor from a backup can lack the newest freezes, of which only the operators know. Once an
// operator has repeated them, it gives the all-clear: it opens an empty venue's account, whose ID
// follows from the ledger and its own name. That needs no rule, every node sees it, nothing prunes
// it, and no citizen can have it cosigned.

#pragma once

#include "ledger/base/crypto.h"
#include "ledger/base/ids.h"

#include <cstdint>
#include <string>
#include <string_view>

#include <fmt/format.h>

namespace tanji::ledger {

// A citizen can sign up under such an ID, so the all-clear takes the first free one, from 0 on.
inline std::string all_clear_account(
    const Hash& ledger, std::string_view custodian, std::uint64_t number
) {
    const Hash digest = sha256(fmt::format("all clear {} {} {}", ledger.hex(), custodian, number));
    return digest.hex().substr(0, 2 * UserId::length);
}

}  // namespace tanji::ledger
