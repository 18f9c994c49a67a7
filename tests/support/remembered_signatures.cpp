#include <cstdint>
#include <cstring>
#include <string>
#include <unordered_set>

#include <sodium.h>

// Makes signatures as cheap as hashes. Signatures made on this thread are known to be valid, and
// verified ones are not verified again. The linker replaces the real functions with these
// (tests/CMakeLists.txt, --wrap). A forged signature still goes through the real verifier.
namespace tanji::tests::signatures {
namespace {

// The names are digests, so any eight bytes are a good hash.
struct FirstBytes {
    std::size_t operator()(const std::string& name) const {
        std::uint64_t first = 0;
        std::memcpy(&first, name.data(), sizeof first);
        return first;
    }
};

using Known = std::unordered_set<std::string, FirstBytes>;

Known& known() {
    thread_local Known all;
    return all;
}

std::string name_of(
    const unsigned char* signature,
    const unsigned char* message,
    unsigned long long length,
    const unsigned char* key
) {
    unsigned char digest[16];
    crypto_generichash_state state;
    crypto_generichash_init(&state, nullptr, 0, sizeof digest);
    crypto_generichash_update(&state, signature, crypto_sign_BYTES);
    crypto_generichash_update(&state, key, crypto_sign_PUBLICKEYBYTES);
    crypto_generichash_update(&state, message, length);
    crypto_generichash_final(&state, digest, sizeof digest);
    return {reinterpret_cast<const char*>(digest), sizeof digest};
}

void remember(std::string name) {
    if (known().size() > 400'000) {
        known().clear();  // all signatures are then verified once more
    }
    known().insert(std::move(name));
}

}  // namespace

extern "C" {

int __real_crypto_sign_detached(
    unsigned char* signature,
    unsigned long long* signature_length,
    const unsigned char* message,
    unsigned long long length,
    const unsigned char* secret
);
int __real_crypto_sign_verify_detached(
    const unsigned char* signature,
    const unsigned char* message,
    unsigned long long length,
    const unsigned char* key
);

int __wrap_crypto_sign_detached(
    unsigned char* signature,
    unsigned long long* signature_length,
    const unsigned char* message,
    unsigned long long length,
    const unsigned char* secret
);
int __wrap_crypto_sign_detached(
    unsigned char* signature,
    unsigned long long* signature_length,
    const unsigned char* message,
    unsigned long long length,
    const unsigned char* secret
) {
    const int result =
        __real_crypto_sign_detached(signature, signature_length, message, length, secret);
    remember(name_of(signature, message, length, secret + crypto_sign_SEEDBYTES));
    return result;
}

int __wrap_crypto_sign_verify_detached(
    const unsigned char* signature,
    const unsigned char* message,
    unsigned long long length,
    const unsigned char* key
);
int __wrap_crypto_sign_verify_detached(
    const unsigned char* signature,
    const unsigned char* message,
    unsigned long long length,
    const unsigned char* key
) {
    std::string name = name_of(signature, message, length, key);
    if (known().contains(name)) {
        return 0;
    }
    const int result = __real_crypto_sign_verify_detached(signature, message, length, key);
    if (result == 0) {
        remember(std::move(name));
    }
    return result;
}

// The simulator turns tanji::has_lib25519 off, because lib25519 would run before the functions
// above.
bool __wrap__ZN5tanji12has_lib25519Ev();
bool __wrap__ZN5tanji12has_lib25519Ev() {
    return false;
}

}  // extern "C"

}  // namespace tanji::tests::signatures
