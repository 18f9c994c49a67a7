// The model's rules for the keys of people. KeyHistory knows what an applied change does.
#include "tests/model/calendar.h"
#include "tests/model/city.h"
#include "tests/model/model.h"

#include <algorithm>

namespace tanji::model {
namespace {

constexpr std::size_t account_keys_max = 3;
constexpr std::size_t contested_keys_max = 9;

using Change = KeyHistory::Change;

bool lists(const std::vector<std::string>& list, const std::string& word) {
    return std::ranges::find(list, word) != list.end();
}

}  // namespace

TimeMs Model::waiting_time() const {
    std::int64_t days = 0;
    for (const auto& [name, scheme] : books_.schemes) {
        days = std::max(days, scheme.recovery_days);
    }
    return days * day_ms;
}

std::string Model::change_account(const Act& act, const std::string& name) {
    if (!books_.accounts.contains(name)) {
        return "account_unknown";
    }
    std::string outcome = check_account_change(act, name);
    if (outcome != "ok") {
        return outcome;
    }
    if (const auto* close = std::get_if<CloseAccount>(&act.body);
        close != nullptr && close->forfeit) {
        for (auto& [purse, lots] : books_.lots) {
            if (purse.first == name) {
                reach("closes_with_shortfall", books_.shortfall_of(purse) > 0);
                give_up(purse.second, name, lots);
            }
        }
    }
    if (std::holds_alternative<EraseAccount>(act.body)) {
        erase_past(name);
    }
    AccountState& account = books_.accounts[name];
    note_vouching(act, account);
    const bool at_once = mistake_ == Mistake::removal_at_once;
    note_guard_cases(act, account.keys);
    if (books_.rules >= 7 && std::holds_alternative<Settle>(act.body)) {
        end_holds_of(name);
    }
    const bool was_suspended = account.keys.is_suspended();
    account.keys.apply(
        act, at_once ? 0 : waiting_time(), signed_by(act.signers, account.custodian)
    );
    if (books_.rules >= 7 && std::holds_alternative<Recover>(act.body)) {
        for (const std::string& signer : act.signers) {
            if (account.keys.is_recovering() && signed_by({signer}, account.custodian)) {
                account.keys.note_custodians_key(signer);
            }
        }
    }
    reach(
        account.keys.is_suspended() ? "suspended_after_" + type_of(act) : "suspension_lifted",
        was_suspended
    );
    return "ok";
}

// `account` is as before the act.
void Model::note_vouching(const Act& act, AccountState& account) {
    const auto* rekey = std::get_if<Rekey>(&act.body);
    const auto* recover = std::get_if<Recover>(&act.body);
    const bool is_keyless = account.keys.keys().empty();
    account.needs_vouching |=
        books_.rules >= 4 && is_keyless && (rekey != nullptr || recover != nullptr);
    if (books_.rules < 7) {
        return;
    }
    if (recover != nullptr && !account.needs_vouching && !account.keys.is_claimed()) {
        account.needs_vouching = true;
        account.vouched = account.keys.keys();
    }
    if (!account.needs_vouching) {
        return;
    }
    if (rekey != nullptr && !is_in_custody(account, act.signers)) {
        account.vouched.insert(rekey->add.begin(), rekey->add.end());
    } else if (const auto* ruling = std::get_if<Settle>(&act.body)) {
        account.vouched = account.keys.kept_by(*ruling);
    }
}

// `keys` are as before the act.
void Model::note_guard_cases(const Act& act, const KeyHistory& keys) {
    const auto& change = keys.change();
    if (std::holds_alternative<Thaw>(act.body)) {
        reach("endless_freeze_thawed", keys.frozen_until() == no_end);
    } else if (std::holds_alternative<Object>(act.body) && change->kind == Change::Kind::recovery) {
        const std::string& custodian =
            books_.accounts.at(std::get<Object>(act.body).account).custodian;
        const bool cancels = signed_by(act.signers, custodian);
        reach("cancelled_recovery_leaves_freeze", cancels && keys.is_frozen());
        reach("dispute_freezes", !cancels && !keys.is_frozen());
    } else if (std::holds_alternative<Recover>(act.body)) {
        reach("first_key_ends_freeze", keys.is_frozen() && keys.keys().empty());
        reach("second_recovery_disputes", keys.is_claimed());
    } else if (const auto* freeze = std::get_if<Freeze>(&act.body)) {
        reach("freeze_meets_recovery", freeze->version == 1 && keys.is_recovering());
        reach("freeze_meets_closure", freeze->version == 1 && keys.is_leaving());
    } else if (const auto* settle = std::get_if<Settle>(&act.body)) {
        const auto kept = std::ranges::count_if(settle->staying, [&](const std::string& key) {
            return keys.keys().contains(key);
        });
        reach("ruling_keeps_some_old_keys", kept > 0 && kept < std::ssize(keys.keys()));
    }
}

// Nobody can tell which of the disputed keys made a reservation.
void Model::end_holds_of(const std::string& account) {
    for (const std::string& name : books_.holds) {
        RedemptionState& hold = books_.redemptions.at(name);
        if (hold.account == account && books_.now < hold.hold_until) {
            hold.hold_until = books_.now;
            books_.touched_redemptions.insert(name);
            reach("ruling_ends_hold");
        }
    }
}

// From rules 3 on, what has expired is no longer theirs to give up.
bool Model::can_give_up(const LotKey& lot) const {
    return books_.rules < 3 || !past(lot.expires);
}

// Where crowds are wanted, the points go on in a purse that nobody can use, like those that a
// correction takes back.
void Model::give_up(
    const std::string& programme, const std::string& account, std::map<LotKey, Lot>& lots
) {
    for (const auto& [key, lot] : lots) {
        if (!can_give_up(key)) {
            continue;
        }
        if (books_.waits_for_crowds()) {
            Lot& aside = books_.lots[{purse_aside(account), programme}][key];
            Amount& given_up = books_.purses[{account, programme}].expired_before;
            aside.available += lot.available;
            given_up += lot.available;
            for (const auto& [available_at, points] : lot.pending) {
                given_up += points;
                aside.pending[available_at] += points;
            }
            continue;
        }
        expire_lot({account, programme}, key, lot);
    }
    std::erase_if(lots, [&](const auto& each) { return can_give_up(each.first); });
}

std::string Model::check_account_change(const Act& act, const std::string& name) const {
    return std::visit(
        [&](const auto& each) -> std::string {
            using Kind = std::decay_t<decltype(each)>;
            if constexpr (std::is_same_v<Kind, Rekey>) {
                return check_rekey(act, each);
            } else if constexpr (std::is_same_v<Kind, Recover>) {
                return check_recover(act, each);
            } else if constexpr (std::is_same_v<Kind, Object>) {
                return check_object(act, each);
            } else if constexpr (std::is_same_v<Kind, Settle>) {
                return check_settle(act, each);
            } else if constexpr (std::is_same_v<Kind, Freeze>) {
                return each.version == 1 ? check_freeze(act, each) : check_suspension(act, each);
            } else if constexpr (std::is_same_v<Kind, Thaw>) {
                return check_thaw(act, each);
            } else if constexpr (std::is_same_v<Kind, CloseAccount>) {
                return check_close(act, each);
            } else if constexpr (std::is_same_v<Kind, EraseAccount>) {
                return check_erase(act, each);
            } else {
                return name;  // not a command for keys
            }
        },
        act.body
    );
}

std::string Model::check_added(const Act& act, const std::vector<std::string>& keys) const {
    for (const std::string& key : keys) {
        if (is_registered(key)) {
            return "key_exists";
        }
    }
    for (const std::string& key : keys) {
        if (!lists(act.signers, key)) {
            return "key_not_proven";
        }
    }
    return "ok";
}

std::string Model::check_rekey(const Act& act, const Rekey& body) const {
    const KeyHistory& keys = books_.accounts.at(body.account).keys;
    if (!holder_signed(act.signers, body.account, body.instructed)) {
        return "signatures_insufficient";
    }
    if (std::string open = check_open(body.account); open != "ok") {
        return open;
    }
    if (keys.change()) {
        return "change_open";
    }
    for (const std::string& key : body.remove) {
        if (!keys.keys().contains(key)) {
            return "key_not_found";
        }
    }
    if (std::string added = check_added(act, body.add); added != "ok") {
        return added;
    }
    const std::size_t all = keys.keys().size() + body.add.size();
    return all > account_keys_max ? "key_limit" : all <= body.remove.size() ? "last_key" : "ok";
}

std::string Model::check_recover(const Act& act, const Recover& body) const {
    const AccountState& account = books_.accounts.at(body.account);
    if (!signed_by(act.signers, account.custodian)) {
        return "signatures_insufficient";
    }
    if (account.keys.is_closed()) {
        return "account_closed";
    }
    if (account.keys.is_claimed() &&
        (books_.rules < 7 ||
         account.keys.change()->keys.size() + body.keys.size() > contested_keys_max)) {
        return "change_open";
    }
    return check_added(act, body.keys);
}

std::string Model::check_object(const Act& act, const Object& body) const {
    const AccountState& account = books_.accounts.at(body.account);
    const bool by_custodian = signed_by(act.signers, account.custodian);
    const bool by_key = std::ranges::any_of(act.signers, [&](const std::string& signer) {
        return account.keys.keys().contains(signer);
    });
    if (!by_custodian && !by_key) {
        return "signatures_insufficient";
    }
    const auto& change = account.keys.change();
    const bool open = change && (change->kind != Change::Kind::dispute || by_custodian);
    return open ? "ok" : "change_unknown";
}

std::string Model::check_settle(const Act& act, const Settle& body) const {
    const AccountState& account = books_.accounts.at(body.account);
    const std::string registrar = member_of(act.signers.front());
    if (!books_.has_role(registrar, "registrar")) {
        return "signatures_insufficient";
    }
    if (registrar == account.custodian) {
        return "settler_not_independent";
    }
    const KeyHistory& keys = account.keys;
    if (!keys.is_disputed()) {
        return "change_unknown";
    }
    const bool names_others = std::ranges::any_of(body.staying, [&](const std::string& key) {
        return !keys.keys().contains(key) && !keys.change()->keys.contains(key);
    });
    const bool is_ambiguous =
        books_.rules >= 7 && body.version == 1 && keys.kept_by(body).size() > 1;
    return names_others || is_ambiguous ? "key_not_found" : "ok";
}

std::string Model::check_freeze(const Act& act, const Freeze& body) const {
    const bool by_custodian =
        body.instructed && signed_by(act.signers, books_.accounts.at(body.account).custodian);
    if (!by_custodian && !holder_signed(act.signers, body.account, body.instructed)) {
        return "signatures_insufficient";
    }
    const KeyHistory& keys = books_.accounts.at(body.account).keys;
    if (books_.rules >= 7 && keys.is_recovering()) {
        return "ok";
    }
    return keys.is_closed() ? "account_closed" : keys.is_frozen() ? "account_frozen" : "ok";
}

std::string Model::check_suspension(const Act& act, const Freeze& body) const {
    const AccountState& account = books_.accounts.at(body.account);
    if (account.venue) {
        return "account_unknown";
    }
    const bool lifts = body.until == 0;
    const bool by_custodian = body.instructed && signed_by(act.signers, account.custodian);
    const bool by_registrar = books_.has_role(member_of(act.signers.front()), "registrar");
    if (!by_custodian && !(lifts && by_registrar)) {
        return "signatures_insufficient";
    }
    if (account.keys.is_closed()) {
        return "account_closed";
    }
    const bool is_in_time = body.until > books_.now && body.until <= books_.now + 366 * day_ms;
    return lifts || is_in_time ? "ok" : "time_invalid";
}

std::string Model::check_thaw(const Act& act, const Thaw& body) const {
    const AccountState& account = books_.accounts.at(body.account);
    if (!signed_by(act.signers, account.custodian) &&
        !books_.has_role(member_of(act.signers.front()), "registrar")) {
        return "signatures_insufficient";
    }
    if (books_.rules >= 7 && account.keys.is_disputed()) {
        return "change_open";
    }
    return account.keys.is_closed() ? "account_closed" : "ok";
}

std::string Model::check_close(const Act& act, const CloseAccount& body) const {
    if (!holder_signed(act.signers, body.account, body.instructed)) {
        return "signatures_insufficient";
    }
    if (std::string open = check_open(body.account); open != "ok") {
        return open;
    }
    if (books_.accounts.at(body.account).keys.change()) {
        return "change_open";
    }
    const bool holds = std::ranges::any_of(books_.holds, [&](const std::string& hold) {
        return books_.redemptions.at(hold).account == body.account;
    });
    const bool credits = std::ranges::any_of(books_.held, [&](const auto& held) {
        return held.first.first == body.account && held.second > 0;
    });
    const bool points = std::ranges::any_of(books_.lots, [&](const auto& lots) {
        return lots.first.first == body.account &&
               std::ranges::any_of(lots.second, [&](const auto& lot) {
                   return can_give_up(lot.first);
               });
    });
    return holds || credits || (points && !body.forfeit) ? "account_not_empty" : "ok";
}

}  // namespace tanji::model
