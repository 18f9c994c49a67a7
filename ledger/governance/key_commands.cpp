#include "ledger/governance/key_commands.h"

#include "ledger/base/crypto.h"
#include "ledger/base/rules.h"
#include "ledger/base/text.h"
#include "ledger/carbon/credits/book.h"
#include "ledger/carbon/parties/account_keys.h"
#include "ledger/carbon/parties/member.h"
#include "ledger/carbon/parties/permission.h"
#include "ledger/carbon/points/lot.h"
#include "ledger/carbon/points/redemption.h"
#include "ledger/state/store/schema.h"

#include <algorithm>

namespace tanji::ledger {
namespace {

using Change = AccountGuard::Change;

TimeMs waiting_ms(const Execution& execution) {
    return recovery_days(execution.state) * ms_per_day;
}

Status require_open(const AccountGuard& guard, TimeMs now) {
    if (guard.is_closed(now)) {
        return refuse(ErrorCode::account_closed, "the account is closed");
    }
    return {};
}

std::unexpected<Error> change_is_open(const AccountGuard& guard) {
    if (guard.change_at == time_never) {
        return refuse(ErrorCode::change_open, "the account's keys are disputed until a ruling");
    }
    return refuse(
        ErrorCode::change_open, "a change of the account's keys ends at {}", guard.change_at
    );
}

bool custodian_signed(const Execution& execution, const AccountRow& row) {
    return signed_by_member(execution, custodian_of(execution.state, row));
}

// The members with the role of a registrar that signed.
std::vector<std::string> registrars_of(const Execution& execution) {
    std::vector<std::string> found;
    for (const Signer& signer : execution.signers) {
        const auto member =
            signer.row.command ? find_member(execution.state, signer.row.owner) : std::nullopt;
        if (member && member->grant(Role::registrar, {}, execution.now) != nullptr) {
            found.push_back(signer.row.owner);
        }
    }
    return found;
}

Status require_independent_registrar(const Execution& execution, const AccountRow& row) {
    const auto registrars = registrars_of(execution);
    if (registrars.empty() && !execution.assume_signed) {
        return refuse(ErrorCode::signatures_insufficient, "no registrar signed");
    }
    const std::string custodian = custodian_of(execution.state, row);
    const auto is_custodian = [&](const std::string& registrar) {
        return older_rules::ignores_affiliation(execution.rules)
                   ? registrar == custodian
                   : are_affiliated(execution.state, registrar, custodian);
    };
    if (!registrars.empty() && std::ranges::all_of(registrars, is_custodian)) {
        return refuse(
            ErrorCode::settler_not_independent, "{} is the custodian of the account", custodian
        );
    }
    return {};
}

std::vector<KeyId> read_key_ids(JsonReader& body, std::string_view name, std::size_t min) {
    std::vector<KeyId> keys;
    body.describe(fmt::format("{}/0", name), FieldKind::id);
    for (const JsonValue& each : body.elements(name, min, account_keys_max)) {
        const auto key = each.string() != nullptr ? KeyId::from_hex(*each.string()) : std::nullopt;
        if (!key || std::ranges::contains(keys, *key)) {
            body.error(name, "is not a list of different key ids");
            return {};
        }
        keys.push_back(*key);
    }
    return keys;
}

Status require_own_keys(const AccountRow& row, const std::vector<KeyId>& keys) {
    for (const KeyId& key : keys) {
        if (!std::ranges::contains(row.keys, key)) {
            return refuse(ErrorCode::key_not_found, "key {} is not known", key.hex());
        }
    }
    return {};
}

Result<std::vector<KeyId>> staying_keys(
    const Execution& execution, const AccountSettle& ruling, const KeyEditor& editor
) {
    if (!ruling.staying.empty()) {
        TRY(require_own_keys(editor.row(), ruling.staying));
        return ruling.staying;
    }
    const AccountGuard& guard = editor.guard();
    const std::vector<KeyId>& side = ruling.recovers ? guard.coming : guard.leaving;
    if (side.size() > 1 && !older_rules::keeps_all_old_keys(execution.rules)) {
        return refuse(
            ErrorCode::key_not_found,
            "one of these {} keys may be a thief's: name the keys that stay",
            side.size()
        );
    }
    return side;
}

// The new keys of all recoveries in one dispute.
constexpr std::size_t contested_keys_max = 3 * account_keys_max;

bool vouched_key_signed(const Execution& execution, const AccountRow& row) {
    return std::ranges::any_of(execution.signers, [&](const Signer& each) {
        return std::ranges::contains(row.vouched, each.id);
    });
}

constexpr std::size_t member_keys_max = 16;

bool any_key_signed(const Execution& execution, std::string_view member, auto has_purpose) {
    return std::ranges::any_of(execution.signers, [&](const Signer& signer) {
        return signer.row.owner == member && has_purpose(signer.row);
    });
}

// Checks that those signed who may change this key: the member itself, for a shop also its
// acquirer, or the governors.
Status require_authority(const Execution& execution, const KeyRow& key) {
    if (signed_by_governor(execution, key.owner)) {
        return {};
    }
    const auto speaks = [](const KeyRow& row) { return row.command || row.governor; };
    const bool is_shop = find_shop(execution.state, key.owner).has_value();
    const bool manages_tills =
        is_shop || !older_rules::lets_only_shops_manage_tills(execution.rules);
    if (manages_tills && key.is_limited() && any_key_signed(execution, key.owner, speaks)) {
        return {};
    }
    if (is_shop &&
        any_key_signed(execution, responsible_member(execution.state, key.owner), speaks)) {
        return {};
    }
    return require_governors(execution, "key");
}

std::size_t count_valid(const Execution& execution, std::string_view member, auto counts) {
    const auto keys = keys_of(execution.state, member);
    return static_cast<std::size_t>(std::ranges::count_if(keys, [&](const KeyRow& key) {
        return key.until > execution.now && counts(key);
    }));
}

std::unexpected<Error> not_empty(std::string_view reason, fmt::format_string<> message) {
    return refuse_because(ErrorCode::account_not_empty, std::string(reason), message);
}

bool has_credits(const Reader& reader, const Account& account) {
    return std::ranges::any_of(find_holdings(reader, account.text()), [](const auto& each) {
        return each.second.held + each.second.locked + each.second.frozen > 0;
    });
}

// Expired points do not belong to the account any more, even if they are not swept yet.
Lots own_lots(const Execution& execution, const Account& account) {
    Lots lots = find_lots(execution.state, account.text());
    if (older_rules::lacks_k_anonymity(execution.rules)) {
        return lots;
    }
    std::erase_if(lots, [&](const auto& each) { return execution.now >= each.first.expires_at; });
    return lots;
}

}  // namespace

AccountRekey AccountRekey::read(JsonReader& body) {
    AccountRekey rekey;
    rekey.account = read_personal_account(body);
    rekey.added = read_public_keys(body, "add", 0, account_keys_max);
    rekey.removed = read_key_ids(body, "remove", 0);
    rekey.instructed = read_instructed(body);
    if (rekey.added.empty() && rekey.removed.empty()) {
        body.error("add", "and remove are both empty");
    }
    return rekey;
}

Status AccountRekey::apply(Execution& execution) const {
    TRY(require_own_account(execution, account, instructed));
    KeyEditor editor(execution, account);
    if (editor.has_change()) {
        return change_is_open(editor.guard());
    }
    TRY(require_own_keys(editor.row(), removed));
    // Removed keys count until they end, because an objection keeps them.
    const std::size_t all = editor.row().keys.size() + added.size();
    TRY(check_account_keys(execution, added, all));
    if (all == removed.size()) {
        return refuse(ErrorCode::last_key, "no key would be left");
    }
    const bool is_vouched = vouched_key_signed(execution, editor.row()) &&
                            !older_rules::trusts_recovered_keys(execution.rules);
    for (const PublicKey& key : added) {
        editor.add(key);
        if (is_vouched) {
            editor.vouch(key_id(key));
        }
    }
    if (!removed.empty()) {
        editor.schedule_removal(removed, execution.now + waiting_ms(execution));
    }
    editor.save();
    return {};
}

AccountRecover AccountRecover::read(JsonReader& body) {
    AccountRecover recover;
    recover.account = read_personal_account(body);
    recover.keys = read_public_keys(body, "keys", 1, account_keys_max);
    body.digest("evidence");
    return recover;
}

Status AccountRecover::apply(Execution& execution) const {
    TRY(require_account(execution, account));
    KeyEditor editor(execution, account);
    if (!custodian_signed(execution, editor.row())) {
        return refuse(
            ErrorCode::signatures_insufficient,
            "{} did not sign with a command key",
            custodian_of(execution.state, editor.row())
        );
    }
    TRY(require_open(editor.guard(), execution.now));
    const Change change = editor.guard().change;
    const bool is_second = change == Change::recovery || change == Change::disputed;
    if (is_second && (older_rules::lets_first_recovery_win(execution.rules) ||
                      editor.guard().coming.size() + keys.size() > contested_keys_max)) {
        return change_is_open(editor.guard());
    }
    TRY(check_account_keys(execution, keys, keys.size()));
    if (is_second) {  // the first may be a thief's
        editor.contest(keys);
    } else if (editor.row().keys.empty()) {  // nobody has a key that could object
        for (const PublicKey& key : keys) {
            editor.add(key);
        }
        if (!older_rules::lets_freezes_expire(execution.rules)) {
            editor.thaw();
        }
    } else {
        editor.schedule_replacement(keys, execution.now + waiting_ms(execution));
    }
    editor.save();
    return {};
}

AccountObject AccountObject::read(JsonReader& body) {
    AccountObject object;
    object.account = read_personal_account(body);
    return object;
}

// The custodian can take back its own recovery. Others can only dispute it: the thief of a phone
// has a key too.
Status AccountObject::apply(Execution& execution) const {
    TRY(require_account(execution, account));
    KeyEditor editor(execution, account);
    const bool by_custodian = custodian_signed(execution, editor.row());
    if (!by_custodian && !signed_by_account(execution, editor.row())) {
        return refuse(
            ErrorCode::signatures_insufficient,
            "neither a key of the account nor its custodian signed"
        );
    }
    const Change change = editor.guard().change;
    if (change == Change::none || (change == Change::disputed && !by_custodian)) {
        return refuse(ErrorCode::change_unknown, "no change of the account's keys can be stopped");
    }
    if (change == Change::recovery && !by_custodian) {
        editor.dispute();
    } else {
        editor.stop();
    }
    editor.save();
    return {};
}

AccountSettle AccountSettle::read(JsonReader& body) {
    AccountSettle settle;
    settle.account = read_personal_account(body);
    settle.recovers = body.boolean("recover");
    body.digest("evidence");
    return settle;
}

AccountSettle AccountSettle::read_2(JsonReader& body) {
    AccountSettle settle;
    settle.account = read_personal_account(body);
    settle.staying = read_key_ids(body, "keys", 1);
    body.digest("evidence");
    return settle;
}

Status AccountSettle::apply(Execution& execution) const {
    TRY(require_account(execution, account));
    KeyEditor editor(execution, account);
    TRY(require_independent_registrar(execution, editor.row()));
    if (editor.guard().change != Change::disputed) {
        return refuse(ErrorCode::change_unknown, "the account's keys are not disputed");
    }
    TRY_ASSIGN(const auto keys, staying_keys(execution, *this, editor));
    editor.settle(keys);
    end_holds_by(execution, account, execution.now);
    editor.save();
    return {};
}

AccountVouch AccountVouch::read(JsonReader& body) {
    AccountVouch vouch;
    vouch.account = read_personal_account(body);
    vouch.key = body.fixed<KeyId>("key");
    body.digest("evidence");
    return vouch;
}

Status AccountVouch::apply(Execution& execution) const {
    TRY(require_account(execution, account));
    KeyEditor editor(execution, account);
    const AccountRow& row = editor.row();
    TRY(require_independent_registrar(execution, row));
    const auto found =
        std::ranges::contains(row.keys, key) ? find_key(execution.state, key) : std::nullopt;
    if (!row.needs_vouching || !found || !found->valid_at(execution.now) ||
        std::ranges::contains(row.vouched, key)) {
        return refuse(
            ErrorCode::key_not_found, "the account has no key {} that needs vouching", key.hex()
        );
    }
    editor.vouch(key);
    editor.save();
    return {};
}

AccountFreeze AccountFreeze::read(JsonReader& body) {
    AccountFreeze freeze;
    freeze.account = read_personal_account(body);
    freeze.instructed = read_instructed(body);
    return freeze;
}

Status AccountFreeze::apply(Execution& execution) const {
    TRY(require_account(execution, account));
    KeyEditor editor(execution, account);
    const bool by_custodian = instructed && custodian_signed(execution, editor.row());
    if (!by_custodian && !signed_by_account(execution, editor.row()) && !execution.assume_signed) {
        return refuse(
            ErrorCode::signatures_insufficient,
            "neither a key of the account nor its custodian with an instruction signed"
        );
    }
    TRY(require_open(editor.guard(), execution.now));
    // The recovery would end the freeze, and a thief may have begun it.
    if (editor.guard().change == Change::recovery &&
        !older_rules::lets_first_recovery_win(execution.rules)) {
        editor.dispute();
        editor.save();
        return {};
    }
    if (editor.guard().is_frozen(execution.now)) {
        return require_usable(execution, account);
    }
    // A closure that a thief has begun would end the account, and with it the freeze.
    if (editor.guard().change == Change::closing &&
        !older_rules::lets_freezes_expire(execution.rules)) {
        editor.stop();
    }
    editor.freeze();
    editor.save();
    return {};
}

AccountSuspend AccountSuspend::read(JsonReader& body) {
    AccountSuspend suspend;
    suspend.account = read_personal_account(body);
    suspend.instructed = read_instructed(body);
    if (!body.is_null("until")) {
        suspend.until = body.time("until");
    }
    return suspend;
}

Status AccountSuspend::apply(Execution& execution) const {
    constexpr std::int64_t days_max = 366;
    TRY(require_account(execution, account));
    KeyEditor editor(execution, account);
    // The leaf of a venue is open, and older programs could not replay it.
    if (editor.row().kind != AccountKind::user) {
        return refuse(ErrorCode::account_unknown, "{} is not a user's account", account.text());
    }
    const bool by_custodian = instructed && custodian_signed(execution, editor.row());
    if (!by_custodian && (until || registrars_of(execution).empty())) {
        return refuse(
            ErrorCode::signatures_insufficient,
            "the custodian did not sign with an instruction; a registrar can only lift a suspension"
        );
    }
    TRY(require_open(editor.guard(), execution.now));
    if (until && (*until <= execution.now || *until > execution.now + days_max * ms_per_day)) {
        return refuse_at(
            ErrorCode::time_invalid,
            "/body/until",
            "{} is not in the next {} days",
            *until,
            days_max
        );
    }
    editor.suspend(until.value_or(0));
    editor.save();
    return {};
}

AccountThaw AccountThaw::read(JsonReader& body) {
    AccountThaw thaw;
    thaw.account = read_personal_account(body);
    body.digest("evidence");
    return thaw;
}

Status AccountThaw::apply(Execution& execution) const {
    TRY(require_account(execution, account));
    KeyEditor editor(execution, account);
    if (!custodian_signed(execution, editor.row()) && registrars_of(execution).empty()) {
        return refuse(
            ErrorCode::signatures_insufficient, "neither the custodian nor a registrar signed"
        );
    }
    TRY(require_open(editor.guard(), execution.now));
    if (editor.guard().change == Change::disputed &&
        !older_rules::lets_freezes_expire(execution.rules)) {
        return change_is_open(editor.guard());
    }
    editor.thaw();
    editor.save();
    return {};
}

KeyAdd KeyAdd::read(JsonReader& body) {
    KeyAdd add;
    add.member = body.slug("member");
    body.object("key", [&](JsonReader& entry) { add.key.push_back(NewKey::read(entry)); });
    return add;
}

KeyAdd KeyAdd::read_2(JsonReader& body) {
    KeyAdd add;
    add.member = body.slug("member");
    body.object("key", [&](JsonReader& entry) { add.key.push_back(NewKey::read_service(entry)); });
    return add;
}

Status KeyAdd::apply(Execution& execution) const {
    if (!find_member(execution.state, member) || find_former_member(execution.state, member)) {
        return refuse(ErrorCode::member_unknown, "no member {}", member);
    }
    KeyRow added = key.front().row;
    added.owner = member;
    TRY(require_authority(execution, added));
    const bool is_shop = find_shop(execution.state, member).has_value();
    TRY(check_new_keys(execution, member, key, is_shop));
    const std::size_t count =
        1 + count_valid(execution, member, [](const KeyRow&) { return true; });
    if (count > member_keys_max) {
        return refuse(
            ErrorCode::key_limit, "{} keys, at most {} are allowed", count, member_keys_max
        );
    }
    add_keys(execution, member, key);
    return {};
}

DrawKeyAdd DrawKeyAdd::read(JsonReader& body) {
    DrawKeyAdd add;
    add.member = body.slug("member");
    add.key = body.public_key("key");
    return add;
}

Status DrawKeyAdd::apply(Execution& execution) const {
    TRY(require_role(execution, member, Role::verifier, {}));
    if (!is_acceptable(key)) {
        return refuse(ErrorCode::key_invalid, "the draw key is not a point of prime order");
    }
    const KeyId id = key_id(key);
    const bool is_newest = find_draw_key(execution.state, member, execution.leaf) == key;
    if (is_newest || find_key(execution.state, id)) {
        return refuse(ErrorCode::key_exists, "key {} is registered", id.hex());
    }
    save_draw_key(execution.state, member, execution.leaf, key);
    return {};
}

KeyRevoke KeyRevoke::read(JsonReader& body) {
    KeyRevoke revoke;
    revoke.key = body.fixed<KeyId>("key");
    body.text("reason", 256);
    return revoke;
}

Status KeyRevoke::apply(Execution& execution) const {
    auto found = find_key(execution.state, key);
    if (!found || !found->of_member()) {
        return refuse(ErrorCode::key_not_found, "key {} is not known", key.hex());
    }
    const bool signs_itself =
        std::ranges::any_of(execution.signers, [&](const Signer& each) { return each.id == key; });
    if (auto allowed = require_authority(execution, *found); !allowed && !signs_itself) {
        return allowed;
    }
    if (found->until <= execution.now) {
        return refuse(
            ErrorCode::key_revoked, "key {} of {} is not valid now", key.hex(), found->owner
        );
    }
    const bool is_governed = require_governors(execution, "key").has_value();
    found->until = execution.now;
    save_key(execution.state, *found);
    const auto governs = [](const KeyRow& each) { return each.governor; };
    if (found->governor && !is_governed && count_valid(execution, found->owner, governs) == 0) {
        return refuse(
            ErrorCode::last_key,
            "it is the last governor key of {}: add another one first",
            found->owner
        );
    }
    TRY(require_governors_left(execution));
    cancel_recoveries_by(execution, key);
    return {};
}

AccountClose AccountClose::read(JsonReader& body) {
    AccountClose close;
    close.account = read_personal_account(body);
    close.forfeits = body.boolean("forfeit");
    close.instructed = read_instructed(body);
    return close;
}

Status AccountClose::apply(Execution& execution, const ActivityTools& tools) const {
    TRY(require_own_account(execution, account, instructed));
    KeyEditor editor(execution, account);
    if (editor.has_change()) {
        return refuse(
            ErrorCode::change_open,
            "a change of the account's keys ends at {}",
            editor.guard().change_at
        );
    }
    if (!find_holds(execution.state, account.text(), 1).empty()) {
        return not_empty("holds", "points are held for a reservation");
    }
    if (has_credits(execution.state, account)) {
        return not_empty("credits", "the account has credits: retire or give them away first");
    }
    const Lots lots = own_lots(execution, account);
    if (!lots.empty() && !forfeits) {
        return not_empty("points", "the account has points: spend them or give them up");
    }
    give_up(execution, lots);
    const std::int64_t days = editor.row().keys.empty() ? 0 : recovery_days(execution.state);
    const TimeMs closed_at = execution.now + days * ms_per_day;
    editor.schedule_closure(closed_at);
    editor.save();
    if (execution.state.get(schema::erasure(account.text()))) {
        // The keys are the last that is left to erase.
        execution.state.put(schema::due(schema::Due::erase, closed_at, account.user().view()), {});
    }
    tools.accounts.forget(account.user());
    return {};
}

}  // namespace tanji::ledger
