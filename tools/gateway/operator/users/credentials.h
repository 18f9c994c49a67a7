// The syntax of what users and login providers present: the gateway's own credentials (tokens,
// login attempts, invitations), OpenID Connect ID tokens, claim codes and the counter's names.
// These functions use no clock, secret or database, so that they can be fuzzed.

#pragma once

#include "ledger/base/bytes.h"
#include "ledger/base/json.h"
#include "ledger/base/time.h"

#include <optional>
#include <string>
#include <string_view>
#include <vector>

namespace tanji::gateway {

// `<content in base64url>.<expires>.<MAC>`
struct Credential {
    Bytes content;
    TimeS expires = 0;
    std::string mac = {};
};
// Nothing unless to_text() gives this text. It does not check the MAC.
std::optional<Credential> read_credential(std::string_view text);
std::string to_text(const Credential& credential);

struct IdTokenTerms {
    std::string issuer;
    std::string client;
    std::vector<std::string> audiences = {};  // that are trusted beside the client
    std::string nonce;
    TimeS now = 0;
    TimeS authenticated_since = 0;
};
struct IdToken {
    // The first claim that fails the terms, or nothing. A missing `auth_time` fails none.
    std::string_view failed_claim;
    std::string subject;
    std::vector<std::string> audiences;
    bool has_auth_time = false;  // some issuers write 0 for none
    std::string phone;           // see verified_phone_in()
};
// The `phone_number` of an ID token's or UserInfo's claims. Empty unless it is verified.
std::string verified_phone_in(const JsonValue& claims);
// Checks an ID token against the terms (OpenID Connect Core 1.0, 3.1.3.7). It does not verify the
// signature. REQUIRES: the token came from the issuer directly, over verified TLS.
IdToken read_id_token(std::string_view token, const IdTokenTerms& terms);

// One character for each byte, in Crockford's base32, in groups of four.
std::string claim_code_of(ByteView random);
// A code as a person typed it, in the form that claim_code_of() gives.
std::string normal_claim_code(std::string_view typed);

// [A-Za-z0-9_-]{1,64}
bool is_user_name(std::string_view name);

}  // namespace tanji::gateway
