// Public key validation: the prime-order subgroup check on edwards25519. The result is part of the
// rules, and libsodium's own check has changed between releases (CVE-2025-69277). So this one tests
// the defining equation, with libsodium's scalar multiplication.

#pragma once

#include "ledger/base/ids.h"

namespace tanji {

// Whether the key is the canonical encoding of a point of edwards25519 of order L, the prime 2^252
// + 27742317777372353535851937790883648493.
bool has_prime_order(const PublicKey& key);

}  // namespace tanji
