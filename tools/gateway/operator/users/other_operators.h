// The gateways of the ledger's other wallet operators. An app that holds a key of another
// operator's account calls that operator's gateway, whose address it reads from its own. No user's
// data passes through this gateway.

#pragma once

#include "tools/gateway/core/gateway.h"

#include <map>
#include <string>

namespace tanji::gateway {

using WalletUrls = std::map<std::string, std::string>;  // by operator, without a final slash

// Reads a table of the settings such as `wallet.others`.
WalletUrls read_wallet_urls(Gateway& gateway, FieldReader in);

// Publishes `wallet.others`. `check` warns if this operator's app could not open the accounts of
// another one.
void add_other_operators(Gateway& gateway, FieldReader& wallet);

}  // namespace tanji::gateway
