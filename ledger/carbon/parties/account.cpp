#include "ledger/carbon/parties/account.h"

#include "ledger/base/crypto.h"
#include "ledger/carbon/parties/account_keys.h"
#include "ledger/carbon/parties/member.h"
#include "ledger/carbon/parties/permission.h"
#include "ledger/carbon/parties/scheme.h"
#include "ledger/state/store/schema.h"

#include <algorithm>
#include <array>

namespace tanji::ledger {
namespace {

constexpr std::array<std::string_view, 2> kinds = {"user", "venue"};

}  // namespace

std::string_view name_of(AccountKind kind) {
    return kind == AccountKind::user ? "user" : "venue";
}

std::optional<AccountRow> find_account(const Reader& reader, std::string_view account) {
    return copy_object<AccountRow>(reader, schema::account(account));
}

std::string custodian_of(const Reader& reader, const AccountRow& row) {
    return present_member(reader, row.custodian);
}

bool account_exists(const Reader& reader, const Account& account) {
    return account.is_member() ? find_member(reader, account.text()).has_value()
                               : find_account(reader, account.text()).has_value();
}

std::optional<AccountGuard> find_guard(const Reader& reader, std::string_view account) {
    return load<AccountGuard>(reader, schema::account_guard(account));
}

bool is_leaving(const Reader& reader, std::string_view account) {
    const auto guard = find_guard(reader, account);
    return guard && guard->closed_at != 0;
}

std::int64_t recovery_days_of(const Reader& reader, std::string_view scheme) {
    return load<std::int64_t>(reader, schema::recovery_days(scheme))
        .value_or(recovery_days_default);
}

std::int64_t recovery_days(const Reader& reader) {
    std::int64_t longest = 0;
    for (const Scheme& scheme : find_schemes(reader)) {
        longest = std::max(longest, recovery_days_of(reader, scheme.scheme));
    }
    return longest == 0 ? recovery_days_default : longest;
}

AccountOpen AccountOpen::read(JsonReader& body) {
    AccountOpen open;
    open.account = body.account("account");
    body.describe("account", FieldKind::id);
    if (open.account.is_member() && !open.account.text().empty()) {
        body.error("account", "is a member: only users and venues are opened");
    }
    open.kind = static_cast<AccountKind>(body.word("kind", kinds));
    open.keys = read_public_keys(body, "keys", 0, 16);
    body.describe("keys", FieldKind::list, 0, account_keys_max);  // apply() refuses more
    if (!body.is_null("owner")) {
        open.owner = body.digest("owner");
    }
    return open;
}

// The command is also sealed if it opens a venue under the id of an existing user's account. It
// will be refused, but its leaf must not name the user.
bool AccountOpen::is_sealed(const Reader& reader) const {
    const auto existing = find_account(reader, account.text());
    return kind == AccountKind::user || (existing && existing->kind == AccountKind::user);
}

void AccountOpen::write_public(JsonWriter& out, const Reader&, const Salt& salt) const {
    out.member("account", commit("account", salt, account.user().view()).hex());
    out.member("kind", name_of(kind));
    out.member("keys", std::uint64_t{keys.size()});
}

Status AccountOpen::apply(Execution& execution) const {
    const auto custodian = signer_with_role(execution, Role::operator_, {});
    if (!custodian) {
        const bool member_signed = std::ranges::any_of(execution.signers, [](const Signer& signer) {
            return signer.row.command;
        });
        return refuse(
            member_signed ? ErrorCode::role_missing : ErrorCode::signatures_insufficient,
            "no operator signed"
        );
    }
    if (find_account(execution.state, account.text())) {
        return refuse(ErrorCode::account_exists, "account {} already exists", account.text());
    }
    TRY(check_account_keys(execution, keys, keys.size()));
    AccountRow row = {
        .kind = kind,
        .custodian = *custodian,
        .owner = owner,
        .salt = execution.salt,
        .leaf = execution.leaf,
    };
    for (const PublicKey& key : keys) {
        row.keys.push_back(key_id(key));
        const KeyRow registered = {
            .owner = account.text(),
            .command = false,
            .governor = false,
            .key = key,
            .from = execution.now,
            .until = time_never,
        };
        save(execution.state, schema::key(key_id(key)), registered);
    }
    save(execution.state, schema::account(account.text()), row);
    return {};
}

bool PersonalCommand::is_sealed(const Reader& reader) const {
    return names_user(reader, account);
}

Account read_personal_account(JsonReader& body) {
    Account account = body.account("account");
    body.describe("account", FieldKind::id);
    if (account.is_member() && !account.text().empty()) {
        body.error("account", "is a member, not a person's account");
    }
    return account;
}

bool read_instructed(JsonReader& body) {
    if (body.is_null("instruction")) {
        return false;
    }
    body.digest("instruction");
    return true;
}

std::string blinded(const Reader& reader, const Salt& salt, const Account& account) {
    return names_user(reader, account) ? commit("account", salt, account.user().view()).hex()
                                       : account.text();
}

}  // namespace tanji::ledger
