#include "ledger/base/curve.h"

#include <array>
#include <cstdint>

#include <sodium.h>

namespace tanji {

// L·A is the identity exactly if (L − 1)·A = −A. libsodium fails if A is off the curve or the
// product is the identity. It encodes the product canonically, so no other encoding compares equal.
bool has_prime_order(const PublicKey& key) {
    using Encoded = std::array<std::uint8_t, 32>;
    constexpr Encoded one = {1};
    Encoded minus_one{};
    crypto_core_ed25519_scalar_negate(minus_one.data(), one.data());
    Encoded negated = key.bytes;
    negated.back() ^= 0x80;  // the sign of x
    Encoded product{};
    const int failed =
        crypto_scalarmult_ed25519_noclamp(product.data(), minus_one.data(), key.bytes.data());
    return failed == 0 && product == negated;
}

}  // namespace tanji
