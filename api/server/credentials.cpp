#include "api/server/credentials.h"

#include "api/service/service.h"
#include "ledger/base/crypto.h"
#include "ledger/base/json.h"
#include "ledger/base/text.h"

#include <algorithm>
#include <array>
#include <cassert>
#include <mutex>

namespace tanji::api {
namespace {

constexpr std::array<std::string_view, 3> scope_names = {"account", "history", "records"};
constexpr std::size_t grant_bytes_max = 1024;
// how far the clock of the grant's signer may be ahead
constexpr TimeMs max_skew_ms = 2'000;

// Splits `a.b.c` at its dots. Empty unless there are exactly `count` parts.
std::vector<std::string_view> parts_of(std::string_view text, std::size_t count) {
    std::vector<std::string_view> parts;
    while (parts.size() < count) {
        const auto dot = std::min(text.find('.'), text.size());
        parts.push_back(text.substr(0, dot));
        if (dot == text.size()) {
            break;
        }
        text.remove_prefix(dot + 1);
        if (parts.size() == count) {
            return {};  // more than `count` parts
        }
    }
    return parts.size() == count ? parts : std::vector<std::string_view>{};
}

Result<Grant> read_grant_payload(std::string_view payload, const Hash& ledger_id) {
    TRY_ASSIGN(const auto value, parse_json(payload, ErrorCode::grant_invalid));
    JsonErrors errors(ErrorCode::grant_invalid);
    JsonReader in(value, "", errors);
    Grant grant;
    const Hash named = in.digest("ledger");
    grant.account = in.account("account");
    for (const JsonValue& element : in.elements("scope", 1, scope_names.size())) {
        const std::string* name = element.string();
        const auto found =
            name == nullptr ? scope_names.end() : std::ranges::find(scope_names, *name);
        if (found == scope_names.end()) {
            in.error("scope", "names an unknown scope: expected account, history or records");
            break;
        }
        grant.scopes.push_back(*name);
    }
    grant.not_after =
        static_cast<TimeMs>(in.integer("not_after", 0, static_cast<std::uint64_t>(time_ms_max)));
    in.finish();
    if (errors.any()) {
        return errors.refusal();
    }
    if (named != ledger_id) {
        return refuse(ErrorCode::grant_invalid, "the read grant is for another ledger");
    }
    return grant;
}

// A client sends one grant with many requests, so the node remembers recent valid signatures.
bool verify_grant_once(const PublicKey& key, ByteView payload, const Signature& signature) {
    static std::mutex mutex;
    static std::array<std::optional<Hash>, 256> valid;
    const Hash digest = sha256(Bytes(key.view()).append(signature.view()).append(payload));
    std::optional<Hash>& slot = valid.at(read_u32(digest.view()) % valid.size());
    if (const std::scoped_lock lock(mutex); slot == digest) {
        return true;
    }
    if (!verify(key, dsse_message(grant_payload_type, payload), signature)) {
        return false;
    }
    const std::scoped_lock lock(mutex);
    slot = digest;
    return true;
}

struct ParsedGrant {
    std::string bearer;
    Hash ledger_id;
    Bytes payload;
    Signature signature;
    Grant grant;
    std::optional<PublicKey> verified_with = {};

    bool is_signed_by(const PublicKey& key) {
        if (verified_with != key && verify_grant_once(key, payload, signature)) {
            verified_with = key;
        }
        return verified_with == key;
    }
};

Result<ParsedGrant> parse_grant(std::string_view bearer, const Hash& ledger_id) {
    const auto parts = parts_of(bearer, 4);
    if (parts.empty() || parts[0] != "tg1" || bearer.size() > grant_bytes_max) {
        return refuse(ErrorCode::grant_invalid, "the credential is not a read grant");
    }
    const auto payload = from_base64url(parts[1]);
    const auto key_id = KeyId::from_hex(parts[2]);
    const auto raw = from_base64url(parts[3]);
    const auto signature = raw ? Signature::from(*raw) : std::nullopt;
    if (!payload || !key_id || !signature) {
        return refuse(ErrorCode::grant_invalid, "the read grant is malformed");
    }
    TRY_ASSIGN(auto grant, read_grant_payload(*payload, ledger_id));
    grant.key = *key_id;
    return ParsedGrant{std::string(bearer), ledger_id, *payload, *signature, std::move(grant)};
}

}  // namespace

Result<Principal> check_member_token(
    std::string_view bearer, std::span<const MemberToken> tokens, TimeMs now
) {
    const auto parts = parts_of(bearer, 3);
    if (parts.empty() || parts[0] != "tm1") {
        return refuse(
            ErrorCode::token_invalid, "the credential is neither a member token nor a read grant"
        );
    }
    const auto secret = from_base64url(parts[2]);
    if (!secret || secret->size() != 32) {
        return refuse(ErrorCode::token_invalid, "the secret in the token is malformed");
    }
    const Hash hash = sha256(*secret);
    for (const MemberToken& token : tokens) {
        if (token.id != parts[1] || !constant_time_equal(token.secret.view(), hash.view())) {
            continue;
        }
        if (token.expires_ms <= now) {
            return refuse(ErrorCode::token_invalid, "the token has expired");
        }
        const auto has = [&](std::string_view scope) {
            return std::ranges::contains(token.scopes, scope);
        };
        // The scopes `report` and `money` leave the caller anonymous to all routes but their own.
        return Principal{
            .member = has("read") || has("stream") ? token.member : std::string(),
            .token_id = token.id,
            .may_read = has("read"),
            .may_stream = has("stream"),
        };
    }
    return refuse(ErrorCode::token_invalid, "this node does not know the token");
}

std::string member_token_text(std::string_view id, ByteView secret) {
    assert(id.size() == 8 && secret.size() == 32);
    return "tm1." + std::string(id) + "." + to_base64url(secret);
}

std::optional<std::string_view> bearer_token(const std::string* authorization) {
    constexpr std::string_view scheme = "bearer ";
    if (authorization == nullptr || authorization->size() <= scheme.size()) {
        return std::nullopt;
    }
    for (std::size_t i = 0; i < scheme.size(); ++i) {
        const char c = (*authorization)[i];
        if (to_lower(c) != scheme[i]) {
            return std::nullopt;
        }
    }
    return std::string_view(*authorization).substr(scheme.size());
}

bool is_grant(std::string_view bearer) {
    return bearer.starts_with("tg1.");
}

bool Grant::covers(std::string_view scope) const {
    return std::ranges::contains(scopes, scope);
}

Result<Grant> check_grant(
    std::string_view bearer,
    const Hash& ledger_id,
    TimeMs now,
    const FindKey& find,
    TimeMs ledger_time
) {
    // Each part of an expanded read checks the same grant, so a thread keeps its last one parsed.
    // The key and the expiry are checked every time.
    thread_local std::optional<ParsedGrant> last;
    if (!last || last->ledger_id != ledger_id || !constant_time_equal(bearer, last->bearer)) {
        TRY_ASSIGN(auto parsed, parse_grant(bearer, ledger_id));
        last = std::move(parsed);
    }
    const Grant& grant = last->grant;
    const TimeMs not_after = grant.not_after;
    const auto key = find(grant.account, grant.key);
    if (!key || !last->is_signed_by(*key)) {
        return refuse(
            ErrorCode::grant_invalid,
            "the read grant is not signed by a valid key of {}",
            grant.account.text()
        );
    }
    if (not_after <= now) {
        return refuse(ErrorCode::grant_expired, "the read grant expired at {}", not_after);
    }
    const bool is_dated_by_ledger =
        not_after > ledger_time && not_after <= ledger_time + grant_ttl_max_ms;
    if (not_after > now + grant_ttl_max_ms + max_skew_ms && !is_dated_by_ledger) {
        return refuse(
            ErrorCode::grant_invalid,
            "a read grant is valid for 15 minutes at most, but this one ends in {} minutes: check "
            "the clock of the device that signed it",
            (not_after - now) / 60'000
        );
    }
    return grant;
}

}  // namespace tanji::api
