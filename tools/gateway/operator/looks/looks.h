// The name, slogan, colour and logo that an operator gives its wallets in `[[wallet.look]]`.
// GET /v1/gateway has the looks, and GET /v1/me their digest, so a returning wallet needs no
// further request unless they have changed.

#pragma once

#include "tools/gateway/core/gateway.h"

#include <map>
#include <string>
#include <string_view>
#include <vector>

namespace tanji::gateway {

struct WalletLooks {
    std::vector<Json> looks;
    std::string digest;                        // empty without looks
    std::map<std::string, std::string> logos;  // by their digest
};

void add_looks(Gateway& gateway, FieldReader& wallet);

// Reads a text in `zh`, `en` or both. Null if it is absent. Only `terms` may have line breaks.
Json read_translations(FieldReader& in, std::string_view name, std::size_t bytes_max);

}  // namespace tanji::gateway
