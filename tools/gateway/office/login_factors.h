// The two factors of a staff login: passwords with libsodium's Argon2id, and one-time codes with
// OpenSSL's HMAC-SHA-1 (TOTP, RFC 6238), because common apps ignore other algorithms.

#pragma once

#include "ledger/base/bytes.h"
#include "ledger/base/time.h"

#include <cstdint>
#include <optional>
#include <string>
#include <string_view>

namespace tanji::gateway {

// Each of these takes 64 MiB. Two run at once; they throw 503 `busy` if too many wait.
std::string hash_password(std::string_view password);
// With an empty hash this returns false, but takes as long, so that timing reveals no login.
bool is_password_of(const std::string& hash, std::string_view password);

// Whether it has fewer than seven parts, where a repetition, a sequence, a keyboard row, a common
// word or the login is one part.
bool is_trivial_password(std::string_view password, std::string_view login);

inline constexpr TimeS totp_step_s = 30;
// The time step that has this code, if it is at most `reach` steps from the current one.
std::optional<std::int64_t> step_of_code(
    ByteView secret, std::string_view code, TimeS time, std::int64_t reach = 1
);

}  // namespace tanji::gateway
