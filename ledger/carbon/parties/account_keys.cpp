#include "ledger/carbon/parties/account_keys.h"

#include "ledger/base/crypto.h"
#include "ledger/base/rules.h"
#include "ledger/base/text.h"
#include "ledger/carbon/parties/member.h"
#include "ledger/state/store/schema.h"

#include <algorithm>
#include <cassert>
#include <string>

namespace tanji::ledger {
namespace {

bool key_signed(const Execution& execution, const KeyId& key) {
    return std::ranges::any_of(execution.signers, [&](const auto& each) { return each.id == key; });
}

// Other members' signatures do not count, because anybody could add one, and then revoke that key.
std::vector<KeyId> signing_keys_of_custodian(const Execution& execution, const AccountRow& row) {
    const std::string custodian = custodian_of(execution.state, row);
    const std::string acquirer = responsible_member(execution.state, custodian);
    std::vector<KeyId> keys;
    for (const Signer& signer : execution.signers) {
        if (signer.row.command && (signer.row.owner == custodian || signer.row.owner == acquirer)) {
            keys.push_back(signer.id);
        }
    }
    return keys;
}

std::vector<Account> recovering_accounts(const Execution& execution) {
    std::vector<Account> accounts;
    const Bytes begin = schema::recovery(execution.now + 1, {});
    const Bytes end = schema::end_of(schema::all_recoveries());
    execution.state.scan(begin, end, [&](ByteView, ByteView account) {
        accounts.push_back(*Account::parse(account));
        return true;
    });
    return accounts;
}

}  // namespace

std::vector<PublicKey> read_public_keys(
    JsonReader& body, std::string_view name, std::size_t min, std::size_t max
) {
    std::vector<PublicKey> keys;
    body.describe(fmt::format("{}/0", name), FieldKind::public_key);
    const auto& elements = body.elements(name, min, max);
    for (std::size_t i = 0; i < elements.size(); ++i) {
        const std::string* text = elements[i].string();
        const auto key = text != nullptr ? PublicKey::from_base64(*text) : std::nullopt;
        if (!key) {
            body.errors().add(
                body.pointer(name) + "/" + std::to_string(i), "is not the base64 of a public key"
            );
            break;
        }
        keys.push_back(*key);
    }
    return keys;
}

Status check_account_keys(
    const Execution& execution, const std::vector<PublicKey>& keys, std::size_t count
) {
    for (auto key = keys.begin(); key != keys.end(); ++key) {
        const bool repeated = std::find(keys.begin(), key, *key) != key;
        if (repeated || find_key(execution.state, key_id(*key))) {
            return refuse(ErrorCode::key_exists, "key {} is registered", key_id(*key).hex());
        }
    }
    for (const PublicKey& key : keys) {
        const bool proven = execution.assume_signed || key_signed(execution, key_id(key));
        if (!is_acceptable(key) || !proven) {
            return refuse(ErrorCode::key_not_proven, "key {} did not sign", key_id(key).hex());
        }
    }
    if (count > account_keys_max) {
        return refuse(
            ErrorCode::key_limit, "{} keys, at most {} are allowed", count, account_keys_max
        );
    }
    return {};
}

KeyEditor::KeyEditor(Execution& execution, const Account& account)
    : execution_(execution),
      account_(account),
      row_(*find_account(execution.state, account.text())),
      guard_(find_guard(execution.state, account.text()).value_or(AccountGuard{})),
      recovers_at_(guard_.change == AccountGuard::Change::recovery ? guard_.change_at : 0) {
    if (!has_change() || guard_.has_change(execution.now)) {
        return;
    }
    if (guard_.change == AccountGuard::Change::disputed) {
        forget(guard_.coming);  // nobody decided, and these keys are used up
    } else if (guard_.change != AccountGuard::Change::closing) {
        forget(guard_.leaving);
    }
    guard_.change = AccountGuard::Change::none;
    guard_.coming.clear();
    guard_.leaving.clear();
}

void KeyEditor::put(const PublicKey& key, TimeMs from) {
    KeyRow added;
    added.owner = account_.text();
    added.key = key;
    added.from = from;
    ledger::save(execution_.state, schema::key(key_id(key)), added);
}

void KeyEditor::add(const PublicKey& key) {
    if (row_.keys.empty() && !older_rules::lacks_vouching(execution_.rules)) {
        row_.needs_vouching = true;
    }
    row_.keys.push_back(key_id(key));
    put(key, execution_.now);
}

void KeyEditor::bring(const std::vector<PublicKey>& keys, TimeMs from) {
    for (const PublicKey& key : keys) {
        guard_.coming.push_back(key_id(key));
        row_.keys.push_back(key_id(key));
        put(key, from);
    }
}

void KeyEditor::vouch(const KeyId& key) {
    if (row_.needs_vouching && !std::ranges::contains(row_.vouched, key)) {
        row_.vouched.push_back(key);
    }
}

void KeyEditor::end(const KeyId& key, TimeMs until) {
    auto found = find_key(execution_.state, key);
    assert(found.has_value());
    found->until = until;
    ledger::save(execution_.state, schema::key(key), *found);
}

void KeyEditor::forget(const std::vector<KeyId>& keys) {
    for (const KeyId& key : keys) {
        // An erasure removes what is left of such a key.
        if (!older_rules::lacks_erasure(execution_.rules) &&
            execution_.state.get(schema::key(key))) {
            execution_.state.put(schema::former_key(account_.text(), key), {});
        }
    }
    for (const KeyId& key : keys) {
        std::erase(row_.keys, key);
        std::erase(row_.vouched, key);
    }
}

// Removes keys that never counted, so that they can be used in another attempt.
void KeyEditor::cancel_pending_change() {
    for (const KeyId& key : guard_.coming) {
        execution_.state.erase(schema::key(key));
    }
    forget(guard_.coming);
    guard_.coming.clear();
}

void KeyEditor::schedule_removal(const std::vector<KeyId>& keys, TimeMs at) {
    for (const KeyId& key : keys) {
        end(key, at);
    }
    guard_.change = AccountGuard::Change::removal;
    guard_.change_at = at;
    guard_.leaving = keys;
}

void KeyEditor::schedule_replacement(const std::vector<PublicKey>& keys, TimeMs at) {
    const std::vector<KeyId> all = row_.keys;
    schedule_removal(all, at);
    guard_.change = AccountGuard::Change::recovery;
    guard_.closed_at = 0;
    bring(keys, at);
    // The new keys may be those of whoever has the custodian's server. The present ones are not.
    if (!row_.needs_vouching && !older_rules::trusts_recovered_keys(execution_.rules)) {
        row_.needs_vouching = true;
        row_.vouched = all;
    }
    if (guard_.is_frozen(execution_.now)) {
        guard_.frozen_until = at;
    }
    if (!older_rules::lets_recoveries_outlive_keys(execution_.rules)) {
        guard_.begun_by = signing_keys_of_custodian(execution_, row_);
    }
}

TimeMs KeyEditor::end_of_freeze() const {
    if (older_rules::lets_freezes_expire(execution_.rules)) {
        return execution_.now + older_rules::freeze_days * ms_per_day;
    }
    return time_never;
}

void KeyEditor::freeze() {
    const bool is_recovered = guard_.change == AccountGuard::Change::recovery ||
                              guard_.change == AccountGuard::Change::disputed;
    guard_.frozen_until = is_recovered ? guard_.change_at : end_of_freeze();
}

void KeyEditor::stop() {
    for (const KeyId& key : guard_.leaving) {
        end(key, time_never);
    }
    cancel_pending_change();
    guard_.change = AccountGuard::Change::none;
    guard_.closed_at = 0;
    guard_.leaving.clear();
    // A freeze that was to end with the recovery must not hand the account back to the old keys.
    if (guard_.is_frozen(execution_.now) && !older_rules::lets_freezes_expire(execution_.rules)) {
        freeze();
    }
}

void KeyEditor::dispute() {
    for (const KeyId& key : guard_.leaving) {
        end(key, time_never);
    }
    for (const KeyId& key : guard_.coming) {
        auto found = find_key(execution_.state, key);
        found->from = time_never;
        ledger::save(execution_.state, schema::key(key), *found);
    }
    guard_.change = AccountGuard::Change::disputed;
    guard_.change_at = end_of_freeze();
    if (guard_.is_frozen(execution_.now) || !older_rules::lets_freezes_expire(execution_.rules)) {
        freeze();
    }
}

void KeyEditor::contest(const std::vector<PublicKey>& keys) {
    bring(keys, time_never);
    dispute();
}

void KeyEditor::settle(const std::vector<KeyId>& staying) {
    const auto stays = [&](const KeyId& key) { return std::ranges::contains(staying, key); };
    std::erase_if(guard_.leaving, stays);
    for (const KeyId& key : guard_.leaving) {
        end(key, execution_.now);
    }
    forget(guard_.leaving);
    guard_.leaving.clear();
    for (const KeyId& key : staying) {
        if (std::erase(guard_.coming, key) > 0) {
            auto found = find_key(execution_.state, key);
            found->from = execution_.now;
            ledger::save(execution_.state, schema::key(key), *found);
        }
        if (!older_rules::trusts_recovered_keys(execution_.rules)) {
            vouch(key);
        }
    }
    cancel_pending_change();
    guard_.change = AccountGuard::Change::none;
    thaw();
}

void KeyEditor::schedule_closure(TimeMs at) {
    const std::vector<KeyId> all = row_.keys;
    schedule_removal(all, at);
    guard_.change = AccountGuard::Change::closing;
    guard_.closed_at = at;
}

void KeyEditor::save() {
    State& state = execution_.state;
    if (recovers_at_ != 0) {
        state.erase(schema::recovery(recovers_at_, account_.text()));
    }
    if (guard_.change == AccountGuard::Change::recovery) {
        recovers_at_ = guard_.change_at;
        state.put(schema::recovery(recovers_at_, account_.text()), Bytes(account_.text()));
    } else {
        guard_.begun_by.clear();
    }
    ledger::save(state, schema::account(account_.text()), row_);
    const bool is_plain = guard_.closed_at == 0 && !has_change() && guard_.usable_from() == 0;
    if (is_plain) {
        state.erase(schema::account_guard(account_.text()));
    } else {
        ledger::save(state, schema::account_guard(account_.text()), guard_);
    }
}

void dispute_recoveries(Execution& execution) {
    for (const Account& account : recovering_accounts(execution)) {
        KeyEditor editor(execution, account);
        if (is_suspended(execution.state, custodian_of(execution.state, editor.row()))) {
            editor.dispute();
            editor.save();
        }
    }
}

void cancel_recoveries_by(Execution& execution, const KeyId& revoked) {
    for (const Account& account : recovering_accounts(execution)) {
        KeyEditor editor(execution, account);
        if (std::ranges::contains(editor.guard().begun_by, revoked)) {
            editor.stop();
            editor.save();
        }
    }
}

}  // namespace tanji::ledger
