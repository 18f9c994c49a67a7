#include "ledger/base/crypto.h"

#include "ledger/base/curve.h"

#include <algorithm>
#include <array>
#include <cassert>

#include <fmt/format.h>
#include <openssl/crypto.h>
#include <openssl/sha.h>
#include <sodium.h>
#include <sodium/crypto_onetimeauth.h>
#include <sodium/crypto_shorthash_siphash24.h>

namespace tanji {
namespace {

const unsigned char* data_of(ByteView bytes) {
    return reinterpret_cast<const unsigned char*>(bytes.data());
}

void start_sodium() {
    static const int started = sodium_init();
    assert(started >= 0);
}

// PrivateKeyInfo of RFC 8410 in DER: the header of a sequence, a version, algorithm 1.3.101.112,
// and an octet string that holds an octet string of 32 bytes.
constexpr std::size_t der_head_bytes = 2;
constexpr std::string_view version_0("\x02\x01\x00", 3);
constexpr std::string_view version_1("\x02\x01\x01", 3);
constexpr std::string_view before_seed("\x30\x05\x06\x03\x2b\x65\x70\x04\x22\x04\x20", 11);
// In version 1 the public key follows the seed, as [1] IMPLICIT. Some programs write it as
// EXPLICIT.
constexpr std::string_view before_public("\x81\x21\x00", 3);
constexpr std::string_view before_wrapped_public("\xa1\x23\x03\x21\x00", 5);
constexpr char attributes_tag = '\xa0';

constexpr std::string_view pem_begin = "-----BEGIN PRIVATE KEY-----\n";
constexpr std::string_view pem_end = "-----END PRIVATE KEY-----\n";

// Removes `expected` from the front of `rest`. False if `rest` does not begin with it.
bool skip(ByteView& rest, std::string_view expected) {
    if (!rest.starts_with(expected)) {
        return false;
    }
    rest.remove_prefix(expected.size());
    return true;
}

// Whether this may follow the seed: attributes, which are ignored, and the public key of the seed.
// Both are optional.
bool is_valid_end(ByteView rest, const PublicKey& key) {
    if (rest.size() >= der_head_bytes && rest.front() == attributes_tag) {
        const auto length = static_cast<std::uint8_t>(rest[1]);
        rest.remove_prefix(std::min(rest.size(), der_head_bytes + length));
    }
    return rest.empty() ||
           ((skip(rest, before_public) || skip(rest, before_wrapped_public)) && rest == key.view());
}

}  // namespace

struct Sha256::Context {
    SHA256_CTX state;
};

Sha256::Sha256() : context_(std::make_unique<Context>()) {
    SHA256_Init(&context_->state);
}
Sha256::~Sha256() = default;

Sha256& Sha256::update(ByteView bytes) {
    SHA256_Update(&context_->state, bytes.data(), bytes.size());
    return *this;
}

Hash Sha256::finish() {
    Hash hash;
    SHA256_Final(hash.bytes.data(), &context_->state);
    SHA256_Init(&context_->state);
    return hash;
}

Hash sha256(ByteView bytes) {
    return sha256(bytes, {});
}

Hash sha256(ByteView first, ByteView second) {
    SHA256_CTX state;
    Hash hash;
    SHA256_Init(&state);
    SHA256_Update(&state, first.data(), first.size());
    SHA256_Update(&state, second.data(), second.size());
    SHA256_Final(hash.bytes.data(), &state);
    return hash;
}

// RFC 2104. OpenSSL's HMAC() looks up its algorithms on each call, which takes longer than hashing.
Hash hmac_sha256(ByteView key, ByteView message) {
    std::array<char, SHA256_CBLOCK> pad{};
    (key.size() > pad.size() ? sha256(key).view() : key).copy(pad.data(), pad.size());
    const auto hash_with = [&](char mask, ByteView text) {
        for (char& byte : pad) {
            byte = static_cast<char>(byte ^ mask);
        }
        return sha256({pad.data(), pad.size()}, text);
    };
    const Hash inner = hash_with(0x36, message);
    const Hash mac = hash_with(0x36 ^ 0x5c, inner.view());
    OPENSSL_cleanse(pad.data(), pad.size());
    return mac;
}

bool is_acceptable(const PublicKey& key) {
    return has_prime_order(key);
}

KeyId key_id(const PublicKey& key) {
    Bytes named = "tanji/key@v1\n";
    named.push_back(static_cast<char>(suite_ed25519_sha256));
    const Hash hash = sha256(named, key.view());
    return *KeyId::from(hash.view().substr(0, KeyId::length));
}

SigningKey SigningKey::from_seed(ByteView seed) {
    assert(seed.size() == crypto_sign_SEEDBYTES);
    start_sodium();
    SigningKey key;
    crypto_sign_seed_keypair(key.public_.bytes.data(), key.secret_.data(), data_of(seed));
    return key;
}

SigningKey SigningKey::generate() {
    return from_seed(random_bytes(crypto_sign_SEEDBYTES));
}

SigningKey SigningKey::external(const PublicKey& key, std::function<Signature(ByteView)> signer) {
    SigningKey made;
    made.public_ = key;
    made.signer_ = std::move(signer);
    return made;
}

Result<SigningKey> SigningKey::from_pem(std::string_view pem) {
    const bool framed = pem.starts_with(pem_begin) && pem.ends_with(pem_end);
    if (!framed || pem.size() < pem_begin.size() + pem_end.size() + 1) {
        return refuse(ErrorCode::bad_request, "not a PKCS#8 private key in PEM form");
    }
    pem.remove_prefix(pem_begin.size());
    pem.remove_suffix(pem_end.size() + 1);  // and the line feed before the last line
    std::string digits(pem);
    std::erase(digits, '\n');
    const auto der = from_base64(digits);
    const auto unfit = refuse(ErrorCode::bad_request, "not an Ed25519 private key of RFC 8410");
    if (!der || der->size() < der_head_bytes || der->front() != '\x30' ||
        static_cast<std::uint8_t>((*der)[1]) != der->size() - der_head_bytes) {
        return unfit;
    }
    ByteView rest = ByteView(*der).substr(der_head_bytes);
    const bool is_versioned = skip(rest, version_0) || skip(rest, version_1);
    if (!is_versioned || !skip(rest, before_seed) || rest.size() < crypto_sign_SEEDBYTES) {
        return unfit;
    }
    SigningKey key = from_seed(rest.substr(0, crypto_sign_SEEDBYTES));
    if (!is_valid_end(rest.substr(crypto_sign_SEEDBYTES), key.public_key())) {
        return refuse(
            ErrorCode::bad_request, "the public key in the file does not match its private key"
        );
    }
    return key;
}

std::string SigningKey::to_pem() const {
    assert(!is_external());
    Bytes der("\x30\x2e", der_head_bytes);
    der.append(version_0).append(before_seed);
    der.append(reinterpret_cast<const char*>(secret_.data()), crypto_sign_SEEDBYTES);
    return fmt::format("{}{}\n{}", pem_begin, to_base64(der), pem_end);
}

Hash SigningKey::derive(ByteView purpose) const {
    assert(!is_external());
    const Bytes seed(secret_.begin(), secret_.begin() + crypto_sign_SEEDBYTES);
    return hmac_sha256(seed, purpose);
}

Signature SigningKey::sign(ByteView message) const {
    if (is_external()) {
        return signer_(message);
    }
    Signature signature;
    crypto_sign_detached(
        signature.bytes.data(), nullptr, data_of(message), message.size(), secret_.data()
    );
    return signature;
}

Hash commit(std::string_view kind, const Salt& salt, ByteView value) {
    assert(!kind.contains('\n'));
    Bytes named = fmt::format("tanji/commit@v1\n{}\n", kind);
    named.append(salt.view());
    return sha256(named, value);
}

PublicKey box_key(const Hash& secret) {
    PublicKey key;
    crypto_scalarmult_base(key.bytes.data(), secret.bytes.data());
    return key;
}

std::optional<Bytes> seal_for(const PublicKey& box, ByteView message) {
    start_sodium();
    Bytes sealed(message.size() + crypto_box_SEALBYTES, '\0');
    const int failed = crypto_box_seal(
        reinterpret_cast<unsigned char*>(sealed.data()),
        data_of(message),
        message.size(),
        box.bytes.data()
    );
    return failed == 0 ? std::optional(std::move(sealed)) : std::nullopt;
}

std::optional<Bytes> open_sealed(const Hash& secret, ByteView sealed) {
    if (sealed.size() < crypto_box_SEALBYTES) {
        return std::nullopt;
    }
    Bytes message(sealed.size() - crypto_box_SEALBYTES, '\0');
    const int failed = crypto_box_seal_open(
        reinterpret_cast<unsigned char*>(message.data()),
        data_of(sealed),
        sealed.size(),
        box_key(secret).bytes.data(),
        secret.bytes.data()
    );
    return failed == 0 ? std::optional(std::move(message)) : std::nullopt;
}

Bytes random_bytes(std::size_t count) {
    start_sodium();
    Bytes bytes(count, '\0');
    randombytes_buf(bytes.data(), bytes.size());
    return bytes;
}

bool constant_time_equal(ByteView a, ByteView b) {
    return a.size() == b.size() && CRYPTO_memcmp(a.data(), b.data(), a.size()) == 0;
}

static_assert(ShortHash::length == crypto_shorthash_siphashx24_BYTES);
static_assert(Hash::length >= crypto_shorthash_siphashx24_KEYBYTES);

ShortHash short_hash(const Hash& key, ByteView message) {
    ShortHash hash;
    crypto_shorthash_siphashx24(
        hash.bytes.data(),
        reinterpret_cast<const unsigned char*>(message.data()),
        message.size(),
        key.bytes.data()
    );
    return hash;
}

Checksum checksum(ByteView bytes) {
    static constexpr std::array<unsigned char, crypto_onetimeauth_KEYBYTES> key{
        't',
        'a',
        'n',
        'j',
        'i',
        '/',
        'c',
        'h',
        'e',
        'c',
        'k',
        's',
        'u',
        'm',
        '@',
        'v',
        '1',
    };
    Checksum made;
    crypto_onetimeauth(
        made.bytes.data(),
        reinterpret_cast<const unsigned char*>(bytes.data()),
        bytes.size(),
        key.data()
    );
    return made;
}

Bytes dsse_message(std::string_view type, ByteView body) {
    Bytes out = fmt::format("DSSEv1 {} {} {} ", type.size(), type, body.size());
    out.append(body);
    return out;
}

}  // namespace tanji
