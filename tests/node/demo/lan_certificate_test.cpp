#include "ledger/base/crypto.h"
#include "tools/cmd/demo/lan.h"

#include <memory>

#include <gtest/gtest.h>
#include <openssl/pem.h>
#include <openssl/x509.h>
#include <openssl/x509_vfy.h>
#include <openssl/x509v3.h>

namespace tanji::node {
namespace {

constexpr TimeMs made_at = 1'797'768'000'000;  // on 20 December 2026

using Certificate = std::unique_ptr<X509, decltype(&X509_free)>;

Certificate read_certificate(const std::string& pem) {
    const std::unique_ptr<BIO, decltype(&BIO_free)> bio(
        BIO_new_mem_buf(pem.data(), static_cast<int>(pem.size())), &BIO_free
    );
    return {PEM_read_bio_X509(bio.get(), nullptr, nullptr, nullptr), &X509_free};
}

// Whether a browser that trusts `authority` accepts the certificate at this address or name.
bool is_accepted(
    const std::string& authority, const LanCertificate& made, const char* place, TimeMs time
) {
    const Certificate root = read_certificate(authority);
    const Certificate shown = read_certificate(made.certificate);
    const std::unique_ptr<X509_STORE, decltype(&X509_STORE_free)> store(
        X509_STORE_new(), &X509_STORE_free
    );
    const std::unique_ptr<X509_STORE_CTX, decltype(&X509_STORE_CTX_free)> check(
        X509_STORE_CTX_new(), &X509_STORE_CTX_free
    );
    X509_STORE_add_cert(store.get(), root.get());
    X509_STORE_CTX_init(check.get(), store.get(), shown.get(), nullptr);
    X509_VERIFY_PARAM* wanted = X509_STORE_CTX_get0_param(check.get());
    X509_VERIFY_PARAM_set_flags(wanted, X509_V_FLAG_X509_STRICT);
    X509_VERIFY_PARAM_set_purpose(wanted, X509_PURPOSE_SSL_SERVER);
    X509_VERIFY_PARAM_set_time(wanted, time / 1000);
    if (X509_VERIFY_PARAM_set1_ip_asc(wanted, place) != 1) {
        X509_VERIFY_PARAM_set1_host(wanted, place, 0);
    }
    return X509_verify_cert(check.get()) == 1;
}

LanCertificate made_for(const std::string& address, const std::string& machine) {
    auto made = make_lan_certificate(address, machine, made_at);
    EXPECT_TRUE(made) << made.error().detail;
    return made ? *made : LanCertificate{};
}

TEST(LanCertificate, HoldsForTheAddressAndTheNameOfTheMachine) {
    const LanCertificate made = made_for("192.168.1.5", "desk");
    for (const char* place : {"192.168.1.5", "desk", "desk.local"}) {
        EXPECT_TRUE(is_accepted(made.authority, made, place, made_at)) << place;
    }
    for (const char* place : {"192.168.1.6", "phone", "local"}) {
        EXPECT_FALSE(is_accepted(made.authority, made, place, made_at)) << place;
    }
    const LanCertificate sixth = made_for("2001:db8::5", "desk.example");
    EXPECT_TRUE(is_accepted(sixth.authority, sixth, "2001:db8::5", made_at));
    EXPECT_TRUE(is_accepted(sixth.authority, sixth, "desk.example", made_at));
}

TEST(LanCertificate, HoldsForThirtyDaysAndOnlyWithItsOwnAuthority) {
    const LanCertificate made = made_for("192.168.1.5", "desk");
    const auto holds = [&](TimeMs time) {
        return is_accepted(made.authority, made, "192.168.1.5", time);
    };
    EXPECT_TRUE(holds(made_at - ms_per_day / 2));
    EXPECT_TRUE(holds(made_at + 29 * ms_per_day));
    EXPECT_FALSE(holds(made_at + 31 * ms_per_day));
    const LanCertificate other = made_for("192.168.1.5", "desk");
    EXPECT_FALSE(is_accepted(other.authority, made, "192.168.1.5", made_at));
}

TEST(LanCertificate, AnOddMachineNameAddsNoAddress) {
    const LanCertificate made = made_for("192.168.1.5", "desk,IP:192.168.1.6");
    EXPECT_TRUE(is_accepted(made.authority, made, "192.168.1.5", made_at));
    EXPECT_FALSE(is_accepted(made.authority, made, "192.168.1.6", made_at));
    EXPECT_FALSE(is_accepted(made.authority, made, "desk", made_at));
}

TEST(LanCertificate, TheFingerprintIsTheDigestThatBrowsersShow) {
    const LanCertificate made = made_for("192.168.1.5", "desk");
    const Certificate shown = read_certificate(made.certificate);
    unsigned char* der = nullptr;
    const int size = i2d_X509(shown.get(), &der);
    ASSERT_GT(size, 0);
    const std::string bytes(reinterpret_cast<char*>(der), static_cast<std::size_t>(size));
    OPENSSL_free(der);
    std::string digits = made.fingerprint;
    std::erase(digits, ':');
    for (char& digit : digits) {
        digit = digit >= 'A' ? static_cast<char>(digit - 'A' + 'a') : digit;
    }
    EXPECT_EQ(digits, sha256(bytes).hex());
    EXPECT_EQ(made.fingerprint.size(), 95);
}

}  // namespace
}  // namespace tanji::node
