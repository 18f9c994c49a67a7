#include "ledger/base/signature_rule.h"

#include "ledger/base/crypto.h"
#include "ledger/base/lib25519.h"

#include <algorithm>
#include <array>
#include <cassert>

#include <sodium.h>

namespace tanji {
namespace {

// A number of 256 bits, highest word first, so that arrays compare like numbers.
using Words = std::array<std::uint64_t, 4>;

constexpr std::uint64_t all_bits = ~std::uint64_t{0};
constexpr Words group_order = {0x1000000000000000, 0, 0x14def9dea2f79cd6, 0x5812631a5cf5d3ed};
constexpr Words field_prime = {all_bits >> 1, all_bits, all_bits, all_bits - 18};

// The eight points of small order have five values of y: for order 1, 2, 4, 8 and 8.
constexpr std::array<Words, 5> small_order_ys = {{
    {0, 0, 0, 1},
    {all_bits >> 1, all_bits, all_bits, all_bits - 19},
    {0, 0, 0, 0},
    {0x05fc536d880238b1, 0x3933c6d305acdfd5, 0xf098eff289f4c345, 0xb027b2c28f95e826},
    {0x7a03ac9277fdc74e, 0xc6cc392cfa53202a, 0x0f67100d760b3cba, 0x4fd84d3d706a17c7},
}};

Words big_number_of(ByteView lowest_first) {
    Words words{};
    for (std::size_t i = 0; i < words.size(); ++i) {
        words[words.size() - 1 - i] = std::byteswap(read_u64(lowest_first.substr(8 * i)));
    }
    return words;
}

bool is_strict_point(ByteView encoded) {
    Words y = big_number_of(encoded);
    y[0] &= all_bits >> 1;  // the sign of x
    return y < field_prime && std::ranges::count(small_order_ys, y) == 0;
}

}  // namespace

bool is_accepted_by_libsodium(const SignatureCheck& check) {
    static const int started = sodium_init();
    assert(started >= 0);
    return crypto_sign_verify_detached(
               check.signature.bytes.data(),
               reinterpret_cast<const unsigned char*>(check.message.data()),
               check.message.size(),
               check.key.bytes.data()
           ) == 0;
}

bool is_canonical_signature(const SignatureCheck& check) {
    const ByteView r = check.signature.view().substr(0, 32);
    const ByteView s = check.signature.view().substr(32);
    return big_number_of(s) < group_order && is_strict_point(r) &&
           is_strict_point(check.key.view());
}

bool verify(const PublicKey& key, ByteView message, const Signature& signature) {
    const SignatureCheck check{.key = key, .message = message, .signature = signature};
    return (has_lib25519() && is_accepted_by_lib25519(check)) || is_accepted_by_libsodium(check);
}

}  // namespace tanji
