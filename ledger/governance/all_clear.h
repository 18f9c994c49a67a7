// A successor from a backup can lack the newest freezes, of which only the operators know. Once an
// operator has repeated them, it gives the all-clear: it opens an empty account whose ID follows
// from the ledger and its own name. That needs no rule, every node sees it, and nothing prunes it.

#pragma once

#include "ledger/base/crypto.h"
#include "ledger/base/ids.h"

#include <string>
#include <string_view>

#include <fmt/format.h>

namespace tanji::ledger {

inline std::string all_clear_account(const Hash& ledger, std::string_view custodian) {
    const Hash digest = sha256(fmt::format("all clear {} {}", ledger.hex(), custodian));
    return digest.hex().substr(0, 2 * UserId::length);
}

}  // namespace tanji::ledger
