// Memoises key derivation and the subgroup check. Tests see the same few keys thousands of times,
// and checking one takes as long as everything else in a small block.
#include "ledger/base/crypto.h"

#include <algorithm>
#include <array>
#include <map>

// The linker calls __wrap_NAME instead of NAME. This is tanji::has_prime_order.
extern "C" {

bool __real__ZN5tanji15has_prime_orderERKNS_10FixedBytesINS_12PublicKeyTagELm32EEE(
    const tanji::PublicKey& key
);
bool __wrap__ZN5tanji15has_prime_orderERKNS_10FixedBytesINS_12PublicKeyTagELm32EEE(
    const tanji::PublicKey& key
);
bool __wrap__ZN5tanji15has_prime_orderERKNS_10FixedBytesINS_12PublicKeyTagELm32EEE(
    const tanji::PublicKey& key
) {
    thread_local std::map<tanji::PublicKey, bool> known;
    auto found = known.find(key);
    if (found == known.end()) {
        const bool good =
            __real__ZN5tanji15has_prime_orderERKNS_10FixedBytesINS_12PublicKeyTagELm32EEE(key);
        found = known.emplace(key, good).first;
    }
    return found->second;
}

int __real_crypto_sign_seed_keypair(
    std::uint8_t* key, std::uint8_t* secret, const std::uint8_t* seed
);
int __wrap_crypto_sign_seed_keypair(
    std::uint8_t* key, std::uint8_t* secret, const std::uint8_t* seed
);
int __wrap_crypto_sign_seed_keypair(
    std::uint8_t* key, std::uint8_t* secret, const std::uint8_t* seed
) {
    // libsodium's secret key is the seed and the public key.
    thread_local std::map<std::string, std::array<std::uint8_t, 64>> known;
    const auto [found, is_new] =
        known.try_emplace(std::string(reinterpret_cast<const char*>(seed), 32));
    if (is_new) {
        __real_crypto_sign_seed_keypair(key, found->second.data(), seed);
    }
    std::copy_n(found->second.data(), 64, secret);
    std::copy_n(secret + 32, 32, key);
    return 0;
}

}  // extern "C"
