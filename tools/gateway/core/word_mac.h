// HMAC-SHA-256 (RFC 2104) of a list of words, each after its length. Every row of a daily file
// needs one, so a thread hashes the key's two pads only when its key changes.

#pragma once

#include "ledger/base/bytes.h"

#include <initializer_list>
#include <string>
#include <string_view>

namespace tanji::gateway {

// In hexadecimal.
std::string mac_of_words(ByteView key, std::initializer_list<std::string_view> words);

}  // namespace tanji::gateway
