// The daily limit of a custodian (docs/rules.md, role.limit), which bounds what its server's key
// can take from accounts without keys. Founding and the admission of an operator decide this one,
// and gateways and `tanji doctor` ask for it where there is none.

#pragma once

#include "tools/lib/base/json_builder.h"
#include "tools/lib/client/price.h"
#include "tools/lib/client/remote.h"

namespace tanji::tools {

// No limit is sized for fewer users.
inline constexpr std::uint64_t custodian_users_min = 50'000;

// For all of a custodian's accounts together. One for each account would refuse a saver's large
// purchase.
struct CustodianLimit {
    Amount points = 0;
    Amount grams = 0;

    // Of role.limit.
    Json body(const std::string& member) const;
    // The arguments of `tanji` for that decision.
    std::string command(const std::string& member) const;
};

// Suffices even if no user has a key. Founders sign this result, so it must stay the same for the
// plans of earlier releases.
CustodianLimit suggested_custodian_limit(const Price& price, std::uint64_t users);
// The same for the programme that gives the most points.
CustodianLimit suggested_custodian_limit(Remote& remote, std::uint64_t users);

// The members whose latest role.limit limits points.
std::vector<std::string> limited_custodians(Remote& remote);

// What can happen to this member's users while it has no limit.
Message unlimited_custodian_warning(const std::string& member);

}  // namespace tanji::tools
