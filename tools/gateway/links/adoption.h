// How an operator stores links that only their provider has. The provider's word is not enough: it
// has to return the consent, whose countersignature proves whose link it is.
//
// - A link that this gateway has signed was lost with its database, and is stored as ended.
// - A link that a predecessor has signed (succession.h) is stored as the provider has it.
//
// Either way, the provider then learns of the account's closure and last erasure, which are read
// from the ledger. All functions may be repeated.

#pragma once

#include "tools/gateway/core/gateway.h"

#include <optional>
#include <set>
#include <string>

namespace tanji::gateway {

// Stores those of the links that this gateway has signed, and has the provider end the live ones.
// Returns false if the provider did not answer.
bool take_back_links(Gateway& gateway, const std::string& peer, const std::set<std::string>& ids);

// Stores those that a predecessor has signed. It asks the holders of live ones to check them,
// because a withdrawal may never have left the predecessor. Returns likewise.
bool inherit_links(Gateway& gateway, const std::string& peer, const std::set<std::string>& ids);

// Whether one of the first links has a consent that this gateway has signed, but not with this
// database. Nothing if the provider did not answer.
std::optional<bool> has_consent_of_other_database(
    Gateway& gateway, const std::string& peer, const std::set<std::string>& ids
);

}  // namespace tanji::gateway
