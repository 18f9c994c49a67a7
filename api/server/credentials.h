// Authentication of reads by bearer credentials (RFC 6750). A member token is local to one node,
// which keeps only the SHA-256 of its secret and compares in constant time. A read grant is a
// capability that a key of the account signs, for one ledger, some scopes and at most 15 minutes.
// Writes need neither: the signatures of the command decide.

#pragma once

#include "api/http/exchange.h"
#include "ledger/base/ids.h"
#include "ledger/base/result.h"

#include <functional>
#include <optional>
#include <span>
#include <string>
#include <string_view>
#include <vector>

namespace tanji::api {

struct MemberToken;  // api/service/service.h

// Finds the member that a token belongs to. `bearer` is the text after "Bearer ". Refuses unknown,
// malformed and expired tokens with token_invalid.
Result<Principal> check_member_token(
    std::string_view bearer, std::span<const MemberToken> tokens, TimeMs now
);

// The text of a member token: `tm1.<id>.<secret>`. REQUIRES: 8 hexadecimal digits, 32 bytes.
std::string member_token_text(std::string_view id, ByteView secret);

// What follows "Bearer " in an Authorization field, or nothing.
std::optional<std::string_view> bearer_token(const std::string* authorization);
bool is_grant(std::string_view bearer);

struct Grant {
    Account account;
    KeyId key;
    std::vector<std::string> scopes;  // account, history, records
    TimeMs not_after = 0;
    bool covers(std::string_view scope) const;
};

// Returns the key if the ledger lists it as a valid key of the account.
using FindKey = std::function<std::optional<PublicKey>(const Account&, const KeyId&)>;

// Reads and verifies a read grant. Refuses with grant_invalid or grant_expired. While ledger time
// is ahead of this node's clock, clients may date their grants by either, as they do with commands.
Result<Grant> check_grant(
    std::string_view bearer,
    const Hash& ledger_id,
    TimeMs now,
    const FindKey& find,
    TimeMs ledger_time = 0
);

inline constexpr std::string_view grant_payload_type = "application/vnd.tanji.read-grant+json";
inline constexpr TimeMs grant_ttl_max_ms = 15 * 60 * 1000;

}  // namespace tanji::api
