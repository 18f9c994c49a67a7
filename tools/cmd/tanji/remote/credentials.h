// Authentication for private reads. A request carries either the token of --token-file or a read
// grant: a bearer token that --key signs locally, limited to one ledger, one account, some scopes
// and at most 15 minutes. The module also remembers on this machine which account a key belongs to.

#pragma once

#include "ledger/base/crypto.h"
#include "ledger/base/ids.h"
#include "ledger/base/time.h"
#include "tools/cmd/terminal/cli_context.h"
#include "tools/lib/client/remote.h"

#include <cstdint>
#include <functional>
#include <optional>
#include <string>
#include <vector>

namespace tanji::tools {

// The Authorization field with which a holder reads its own data. Instead of a token, --key signs a
// read grant with this scope. If `account` is empty, it is the account remembered for the key.
// Returns no field if there is no key, or if --token-file is set.
Fields grant_by_key(
    const CliContext& tool, Remote& remote, std::string account, const std::string& scope
);

// The member that owns --key.
std::string own_member(const CliContext& tool, Remote& remote);

// The member or shop that owns --key, and the Authorization field with which it reads its own data.
// With --token-file there is no field, because the token is sent anyway.
struct MemberAccess {
    std::string member;  // empty if there is only a token
    Fields fields;
    std::string till = {};  // the id of the key if it is a till, which reads only its own sales
    TimeMs ended = 0;       // when the key was revoked or ran out; 0: it is valid
};
MemberAccess access_of_member(const CliContext& tool, Remote& remote);
// That field for a request that also works without it: none if --key is not that of a member.
Fields member_credential(const CliContext& tool, Remote& remote);

inline constexpr std::int64_t grant_ttl_s_max = 15 * 60;
inline const std::vector<std::string> grant_scopes{"account", "history", "records"};

// The account last remembered for this key, or nothing: no route of a node tells it. The lists are
// in `$XDG_STATE_HOME/tanji/holders/<ledger id>`.
std::optional<std::string> account_of_key(const Hash& ledger, const KeyId& key);
void remember_account(const Hash& ledger, const KeyId& key, const std::string& account);

// Reads what a member may read: with --token-file, or with read grants that --key signs. It signs a
// new grant before the old one ends, so that it can read for hours.
class AuthorisedReader {
public:
    // Fails if there is neither a token nor a key of a member.
    static AuthorisedReader open(const CliContext& tool);

    // The member that owns --key. Empty with a token, which does not say whose it is.
    const std::string& member() const { return member_; }
    Remote& remote() { return remote_; }

    JsonValue get(const std::string& target);
    // Calls `take` for each element of a list, page by page, until it fails.
    void each(const std::string& target, const std::function<void(const JsonValue&)>& take);

private:
    explicit AuthorisedReader(const CliContext& tool) : remote_(tool) {}

    Fields credential();

    Remote remote_;
    std::string member_;
    std::optional<SigningKey> key_;
    Hash ledger_;
    std::string grant_;
    TimeMs granted_at_ = 0;
};

}  // namespace tanji::tools
