#include "tools/cmd/tanji/remote/credentials.h"

#include "tools/lib/base/external_key.h"
#include "tools/lib/base/files.h"
#include "tools/lib/client/documents.h"
#include "tools/lib/client/present_members.h"

namespace tanji::tools {
namespace {

std::filesystem::path holders_file(const Hash& ledger) {
    return state_folder() / "holders" / ledger.hex();
}

}  // namespace

Fields grant_by_key(
    const CliContext& tool, Remote& remote, std::string account, const std::string& scope
) {
    if (!tool.token_file.empty() || tool.key_file.empty()) {
        return Fields{};
    }
    auto key = load_key(tool.key_file);
    auto facts = fetch_ledger_info(remote);
    if (account.empty()) {
        account = account_of_key(facts.ledger, key.id()).value_or("");
    }
    if (!UserId::from_hex(account)) {
        return Fields{};
    }
    return Fields{
        {"Authorization",
         "Bearer " + make_grant(key, facts.ledger, account, {scope}, grant_ttl_s_max)}
    };
}

std::string own_member(const CliContext& tool, Remote& remote) {
    auto keys = load_keys(tool, {});
    auto genesis = load_genesis(remote);
    std::string owner = owner_of(remote, genesis, keys.front().id());
    if (owner.empty()) {
        fail("{} is not the key of a member", tool.key_file);
    }
    return owner;
}

MemberAccess access_of_member(const CliContext& tool, Remote& remote) {
    if (tool.key_file.empty()) {
        if (tool.token_file.empty()) {
            fail("--key is missing: the key of a shop, of its till or reader");
        }
        return MemberAccess{};
    }
    const auto key = load_key(tool.key_file);
    const auto owner = remote.try_json("/v1/keys/" + key.id().hex());
    if (!owner && owner.error().cause == Exit::not_found) {
        fail("{} is not the key of a shop or member", tool.key_file);
    }
    const auto found = unwrap(owner);
    const auto facts = fetch_ledger_info(remote);
    const std::string member = text_of(found, "owner");
    const ledger::KeyRow row = read_key(found, member);
    MemberAccess access{
        .member = member,
        .fields = {},
        .till = row.till ? key.id().hex() : std::string(),
        .ended = row.until <= ledger_now_ms() ? row.until : 0,
    };
    if (tool.token_file.empty()) {
        const std::string grant =
            make_grant(key, facts.ledger, access.member, {"account"}, grant_ttl_s_max);
        access.fields = {{"Authorization", "Bearer " + grant}};
    }
    return access;
}

Fields member_credential(const CliContext& tool, Remote& remote) {
    auto access = try_call([&] { return access_of_member(tool, remote); });
    if (!access && access.error().reason == signer_failed) {
        throw std::move(access.error());
    }
    return access ? std::move(access->fields) : Fields{};
}

std::optional<std::string> account_of_key(const Hash& ledger, const KeyId& key) {
    const auto text = try_read_file(holders_file(ledger));
    if (!text) {
        return std::nullopt;
    }
    const std::size_t found = text->rfind(key.hex() + " ");
    if (found == std::string::npos) {
        return std::nullopt;
    }
    const std::size_t begin = found + key.hex().size() + 1;
    return text->substr(begin, text->find('\n', begin) - begin);
}

void remember_account(const Hash& ledger, const KeyId& key, const std::string& account) {
    if (account_of_key(ledger, key) == account) {
        return;
    }
    const auto file = holders_file(ledger);
    const std::string known = try_read_file(file).value_or("");
    save_file(file, known + key.hex() + " " + account + "\n", true);
}

AuthorisedReader AuthorisedReader::open(const CliContext& tool) {
    AuthorisedReader reader(tool);
    if (!tool.token_file.empty()) {
        return reader;
    }
    if (tool.key_file.empty()) {
        fail("only members may read this: give the key of a member with --key");
    }
    auto key = load_key(tool.key_file);
    const auto facts = fetch_ledger_info(reader.remote_);
    auto member = own_member(tool, reader.remote_);
    reader.key_ = std::move(key);
    reader.ledger_ = facts.ledger;
    reader.member_ = std::move(member);
    return reader;
}

Fields AuthorisedReader::credential() {
    if (!key_) {
        return {};  // the token, which `remote_` sends itself
    }
    constexpr TimeMs renew_after_ms = grant_ttl_s_max * 1'000 / 2;
    if (grant_.empty() || now_ms() - granted_at_ > renew_after_ms) {
        grant_ = make_grant(*key_, ledger_, member_, {"account"}, grant_ttl_s_max);
        granted_at_ = now_ms();
    }
    return {{"Authorization", "Bearer " + grant_}};
}

JsonValue AuthorisedReader::get(const std::string& target) {
    return remote_.get_json(target, credential());
}

void AuthorisedReader::each(
    const std::string& target, const std::function<void(const JsonValue&)>& take
) {
    each_element(target, std::bind_front(&AuthorisedReader::get, this), take);
}

}  // namespace tanji::tools
