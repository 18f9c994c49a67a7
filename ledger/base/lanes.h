// The SIMD fast path of Ed25519 verification. The eight lanes of AVX-512 IFMA check eight
// signatures, or one whose key has precomputed tables. It uses double-scalar multiplication with
// signed fixed windows, and the cofactorless equation. It is not constant-time, because all its
// input is public.

#pragma once

#include "ledger/base/signature_rule.h"

#include <bitset>
#include <memory>
#include <span>

namespace tanji {

inline constexpr std::size_t lane_count = 8;

// Whether this processor has AVX-512 IFMA, and the environment variable TANJI_NO_AVX512 is unset or
// empty. Otherwise the functions below accept nothing.
bool has_lanes();

// For each check, whether it is canonical and satisfies its own equation. One check takes as long
// as eight. REQUIRES: at most `lane_count` checks.
std::bitset<lane_count> verify_in_lanes(std::span<const SignatureCheck> checks);

// Multiples of one key, about 14 KiB. With them all eight lanes work on a single check.
struct PreparedKey;

// Null if the key is not on the curve. REQUIRES: the key of a check that is canonical.
std::shared_ptr<const PreparedKey> prepare_key(const PublicKey& key);

// Whether the check is canonical and satisfies its equation. REQUIRES: its key was prepared.
bool is_accepted_with(const PreparedKey& prepared, const SignatureCheck& check);

}  // namespace tanji
