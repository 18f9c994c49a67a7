#include "tools/gateway/office/login_factors.h"

#include "ledger/base/crypto.h"
#include "ledger/base/text.h"
#include "tools/gateway/core/bulkhead.h"
#include "tools/gateway/core/fields.h"

#include <array>

#include <openssl/evp.h>
#include <sodium.h>

namespace tanji::gateway {
namespace {

constexpr int password_parts_min = 7;
constexpr std::string_view guessable_text =
    "01234567890 09876543210 112233445566778899 abcdefghijklmnopqrstuvwxyz !@#$%^&*() "
    "zyxwvutsrqponmlkjihgfedcba qwertyuiop asdfghjkl zxcvbnm 1qaz2wsx3edc4rfv qazwsxedcrfv "
    "1q2w3e4r5t6y7u a1b2c3d4e5f6 password p@ssw0rd administrator welcome iloveyou woaini 5201314 "
    "tanji";

Bulkhead::Permit hashing_permit() {
    static Bulkhead hashes(2, 64);
    Bulkhead::Permit permit = hashes.enter();
    need(permit != nullptr, 503, "busy", tr("too many logins at once: try again"));
    return permit;
}

// RFC 4226, section 5.3.
std::string one_time_code(ByteView secret, std::int64_t step) {
    const auto counter =
        std::bit_cast<std::array<unsigned char, 8>>(to_big_endian(static_cast<std::uint64_t>(step))
        );
    std::array<unsigned char, 20> mac{};
    const bool is_made = EVP_Q_mac(
                             nullptr,
                             "HMAC",
                             nullptr,
                             "SHA1",
                             nullptr,
                             secret.data(),
                             secret.size(),
                             counter.data(),
                             counter.size(),
                             mac.data(),
                             mac.size(),
                             nullptr
                         ) != nullptr;
    need(is_made, 500, "internal", Message("OpenSSL has no HMAC-SHA-1"));
    std::uint32_t number = 0;
    for (const unsigned char byte : std::span(mac).subspan(mac.back() & 0xFU, 4)) {
        number = (number << 8U) | byte;
    }
    return fmt::format("{:06}", (number & 0x7FFF'FFFFU) % 1'000'000);
}

}  // namespace

std::string hash_password(std::string_view password) {
    const Bulkhead::Permit permit = hashing_permit();
    std::array<char, crypto_pwhash_argon2id_STRBYTES> hash{};
    const int status = crypto_pwhash_argon2id_str(
        hash.data(),
        password.data(),
        password.size(),
        crypto_pwhash_argon2id_OPSLIMIT_INTERACTIVE,
        crypto_pwhash_argon2id_MEMLIMIT_INTERACTIVE
    );
    need(status == 0, 500, "internal", Message("no memory to hash a password"));
    return hash.data();
}

bool is_password_of(const std::string& hash, std::string_view password) {
    if (hash.empty()) {
        hash_password(password);
        return false;
    }
    const Bulkhead::Permit permit = hashing_permit();
    return crypto_pwhash_argon2id_str_verify(hash.c_str(), password.data(), password.size()) == 0;
}

bool is_trivial_password(std::string_view password, std::string_view login) {
    const std::string text = fmt::format("{} {} {}", guessable_text, login, lowercase(password));
    int parts = 0;
    for (std::size_t at = text.size() - password.size(); at < text.size();) {
        std::size_t known = 0;  // the bytes from here on that also begin earlier
        while (at + known < text.size() && text.find(text.substr(at, known + 1)) < at) {
            ++known;
        }
        parts += (text[at] & 0xC0) != 0x80 ? 1 : 0;
        at += known >= 3 ? known : 1;
    }
    return parts < password_parts_min;
}

std::optional<std::int64_t> step_of_code(
    ByteView secret, std::string_view code, TimeS time, std::int64_t reach
) {
    const std::int64_t current = time / totp_step_s;
    for (std::int64_t step = current + reach; step >= current - reach; --step) {
        if (constant_time_equal(one_time_code(secret, step), code)) {
            return step;
        }
    }
    return std::nullopt;
}

}  // namespace tanji::gateway
