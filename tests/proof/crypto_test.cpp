#include "ledger/base/crypto.h"

#include "ledger/base/curve.h"
#include "ledger/base/self_test.h"
#include "tests/support/seed.h"

#include <algorithm>
#include <iostream>
#include <random>
#include <string_view>
#include <vector>

#include <gtest/gtest.h>
#include <sodium.h>

namespace tanji::ledger {
namespace {

PublicKey key_of(std::string_view hex) {
    return *PublicKey::from_hex(hex);
}

TEST(Hmac, EqualsThatOfLibsodiumForShortAndLongKeys) {
    std::vector<unsigned char> bytes(200);
    std::ranges::generate(bytes, [random = std::mt19937(1)]() mutable {
        return static_cast<unsigned char>(random());
    });
    const Bytes text(bytes.begin(), bytes.end());
    for (std::size_t key = 0; key <= bytes.size(); ++key) {
        crypto_auth_hmacsha256_state state;
        Hash expected;
        crypto_auth_hmacsha256_init(&state, bytes.data(), key);
        crypto_auth_hmacsha256_update(&state, bytes.data() + key, bytes.size() - key);
        crypto_auth_hmacsha256_final(&state, expected.bytes.data());
        EXPECT_EQ(hmac_sha256(text.substr(0, key), text.substr(key)), expected) << key;
    }
}

// The points whose order divides 8: the neutral one, one of order 2, two of order 4 and four of
// order 8.
std::vector<PublicKey> small_order_points() {
    return {
        key_of("0100000000000000000000000000000000000000000000000000000000000000"),
        key_of("ecffffffffffffffffffffffffffffffffffffffffffffffffffffffffffff7f"),
        key_of("0000000000000000000000000000000000000000000000000000000000000000"),
        key_of("0000000000000000000000000000000000000000000000000000000000000080"),
        key_of("c7176a703d4dd84fba3c0b760d10670f2a2053fa2c39ccc64ec7fd7792ac037a"),
        key_of("c7176a703d4dd84fba3c0b760d10670f2a2053fa2c39ccc64ec7fd7792ac03fa"),
        key_of("26e8958fc2b227b045c3f489f2ef98f0d5dfac05d3c63339b13802886d53fc05"),
        key_of("26e8958fc2b227b045c3f489f2ef98f0d5dfac05d3c63339b13802886d53fc85"),
    };
}

// A point of order 2·L. libsodium accepted it as one of order L until CVE-2025-69277 was fixed.
PublicKey key_of_double_order() {
    return key_of("fb8247ebfd1979f36d9007e0c6c2ebcbf1be58f43f4fe6a309b56f4cb734d03b");
}

PublicKey sum(const PublicKey& a, const PublicKey& b) {
    PublicKey sum;
    EXPECT_EQ(crypto_core_ed25519_add(sum.bytes.data(), a.bytes.data(), b.bytes.data()), 0);
    return sum;
}

// libsodium's own subgroup check.
bool is_acceptable_to_libsodium(const PublicKey& key) {
    PublicKey converted;
    if (crypto_sign_ed25519_pk_to_curve25519(converted.bytes.data(), key.bytes.data()) != 0) {
        return false;
    }
    const PublicKey min =
        key_of("edffffffffffffffffffffffffffffffffffffffffffffffffffffffffffff7f");
    PublicKey y = key;
    y.bytes[31] &= 0x7f;
    return std::lexicographical_compare(
        y.bytes.rbegin(), y.bytes.rend(), min.bytes.rbegin(), min.bytes.rend()
    );
}

TEST(Curve, AcceptsGeneratedKeys) {
    for (char seed = 0; seed < 50; ++seed) {
        const auto key = SigningKey::from_seed(Bytes(32, seed)).public_key();
        EXPECT_TRUE(has_prime_order(key)) << key.hex();
    }
}

TEST(Curve, RefusesPointsOfSmallOrderAndSumsWithThem) {
    const auto good = SigningKey::from_seed(Bytes(32, 'g')).public_key();
    for (const PublicKey& small : small_order_points()) {
        EXPECT_FALSE(has_prime_order(small)) << small.hex();
        const bool is_neutral = small == small_order_points().front();
        EXPECT_EQ(has_prime_order(sum(good, small)), is_neutral) << small.hex();
    }
    EXPECT_FALSE(has_prime_order(key_of_double_order()));
}

TEST(Curve, RefusesEncodingsThatAreNotCanonical) {
    // y and y + p are the same point. Only values of y below 19 have such a second encoding.
    for (int y = 0; y < 19; ++y) {
        auto second = key_of("edffffffffffffffffffffffffffffffffffffffffffffffffffffffffffff7f");
        second.bytes[0] = static_cast<std::uint8_t>(0xed + y);
        EXPECT_FALSE(has_prime_order(second)) << second.hex();
        second.bytes[31] |= 0x80;
        EXPECT_FALSE(has_prime_order(second)) << second.hex();
    }
}

// Tests all kinds of points and invalid bytes. It is skipped if the installed libsodium is
// unpatched, because that accepts some invalid points.
TEST(Curve, AgreesWithThePatchedLibsodium) {
    if (is_acceptable_to_libsodium(key_of_double_order())) {
        GTEST_SKIP() << "this libsodium has CVE-2025-69277";
    }
    std::mt19937_64 random(tests::chosen_seed());
    const auto small = small_order_points();
    for (int round = 0; round < 1'000; ++round) {
        PublicKey key;
        for (std::uint8_t& byte : key.bytes) {
            byte = static_cast<std::uint8_t>(random());
        }
        if (round % 2 == 0) {
            const auto made = SigningKey::from_seed(key.view()).public_key();
            key = sum(made, small[random() % small.size()]);
        }
        ASSERT_EQ(has_prime_order(key), is_acceptable_to_libsodium(key)) << key.hex();
        ASSERT_EQ(is_acceptable(key), has_prime_order(key));
    }
    for (const PublicKey& key : small) {
        EXPECT_FALSE(is_acceptable_to_libsodium(key));
    }
}

TEST(KnownAnswers, TheInstalledLibraryGivesThem) {
    EXPECT_TRUE(passes_self_test());
}

// First the example of RFC 8410, §10.3, with an attribute and the public key. Then the form that
// some libraries write.
TEST(PrivateKeyFile, CanContainThePublicKey) {
    const auto with_both = SigningKey::from_pem(
        "-----BEGIN PRIVATE KEY-----\n"
        "MHICAQEwBQYDK2VwBCIEINTuctv5E1hK1bbY8fdp+K06/nwoy/HU++CXqI9EdVhC\n"
        "oB8wHQYKKoZIhvcNAQkJFDEPDA1DdXJkbGUgQ2hhaXJzgSEAGb9ECWmEzf6FQbrB\n"
        "Z9w7lshQhqowtrbLDFw4rXAxZuE=\n"
        "-----END PRIVATE KEY-----\n"
    );
    ASSERT_TRUE(with_both) << with_both.error().detail;
    EXPECT_EQ(
        with_both->public_key().hex(),
        "19bf44096984cdfe8541bac167dc3b96c85086aa30b6b6cb0c5c38ad703166e1"
    );
    const auto plain = SigningKey::from_pem(with_both->to_pem());
    ASSERT_TRUE(plain);
    EXPECT_EQ(plain->public_key(), with_both->public_key());
}

std::string pem_of(const Bytes& der) {
    return "-----BEGIN PRIVATE KEY-----\n" + to_base64(der) + "\n-----END PRIVATE KEY-----\n";
}

TEST(PrivateKeyFile, RefusesAnotherPublicKey) {
    const Bytes seed(32, 's');
    const auto own = SigningKey::from_seed(seed).public_key();
    const auto other = SigningKey::from_seed(Bytes(32, 'o')).public_key();
    const Bytes head = *from_hex("3053020101300506032b657004220420") + seed;
    for (const char* wrapped : {"a123032100", "812100"}) {
        Bytes der = head + *from_hex(wrapped);
        der[1] = static_cast<char>(der.size() + 32 - 2);
        EXPECT_TRUE(SigningKey::from_pem(pem_of(der + Bytes(own.view())))) << wrapped;
        EXPECT_FALSE(SigningKey::from_pem(pem_of(der + Bytes(other.view())))) << wrapped;
        EXPECT_FALSE(SigningKey::from_pem(pem_of(der + Bytes(own.view()) + "x"))) << wrapped;
    }
}

TEST(PrivateKeyFile, RefusesATruncatedFile) {
    const std::string whole = SigningKey::from_seed(Bytes(32, 's')).to_pem();
    const Bytes der = *from_base64(ByteView(whole).substr(28, 64));
    ASSERT_TRUE(SigningKey::from_pem(pem_of(der)));
    for (std::size_t length = 0; length < der.size(); ++length) {
        EXPECT_FALSE(SigningKey::from_pem(pem_of(der.substr(0, length)))) << length;
        Bytes relabelled = der.substr(0, length);
        if (length > 1) {
            relabelled[1] = static_cast<char>(length - 2);
        }
        EXPECT_FALSE(SigningKey::from_pem(pem_of(relabelled))) << length;
    }
}

TEST(SealedBox, OnlyItsOwnerOpensIt) {
    const Hash secret = sha256("phone");
    const auto sealed = seal_for(box_key(secret), "G4G8-YQC5-WSBP");
    ASSERT_TRUE(sealed);
    EXPECT_EQ(sealed->size(), 14U + 48U);
    EXPECT_EQ(open_sealed(secret, *sealed), "G4G8-YQC5-WSBP");
    EXPECT_FALSE(open_sealed(sha256("another phone"), *sealed));
    Bytes changed = *sealed;
    changed.back() ^= 1;
    EXPECT_FALSE(open_sealed(secret, changed));
    EXPECT_FALSE(open_sealed(secret, sealed->substr(0, 47)));
    EXPECT_FALSE(open_sealed(secret, {}));
    EXPECT_FALSE(seal_for(PublicKey{}, "for nobody")) << "a point of small order";
}

}  // namespace
}  // namespace tanji::ledger
