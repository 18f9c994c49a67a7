// Generates erasures, and accounts that are left.
#include "tests/model/city.h"
#include "tests/model/generator.h"

#include <algorithm>

#include <fmt/format.h>

namespace tanji::model {
namespace {

// Whether the key has left an open account that asked for an erasure.
bool has_left(const AccountState& account, const std::string& key) {
    const auto& change = account.keys.change();
    return account.erased != 0 && !account.keys.is_closed() && account.keys.knows(key) &&
           !account.keys.keys().contains(key) && !(change && change->keys.contains(key));
}

// All keys that the act shows.
std::vector<std::string> keys_in(const Act& act) {
    std::vector<std::string> keys = act.signers;
    if (const auto* rekey = std::get_if<Rekey>(&act.body)) {
        keys.insert(keys.end(), rekey->add.begin(), rekey->add.end());
    } else if (const auto* recover = std::get_if<Recover>(&act.body)) {
        keys.insert(keys.end(), recover->keys.begin(), recover->keys.end());
    } else if (const auto* open = std::get_if<Open>(&act.body)) {
        keys.push_back(open->account);
    }
    return keys;
}

// The purchase, if the ledger has to know its customer.
std::string purchase_of(const Body& body) {
    if (const auto* release = std::get_if<Release>(&body)) {
        return release->redemption;
    }
    if (const auto* ask = std::get_if<AskVoucher>(&body)) {
        return ask->redemption;
    }
    const auto* send = std::get_if<SendVoucher>(&body);
    return send != nullptr ? send->redemption : "";
}

}  // namespace

bool Generator::is_open_question(const Act& act) const {
    if (const auto* verdict = std::get_if<Attest>(&act.body);
        verdict != nullptr && books().depends_on_draws(*verdict)) {
        return true;
    }
    const auto purchase = books().redemptions.find(purchase_of(act.body));
    if (purchase != books().redemptions.end() && !purchase->second.forgotten &&
        books().may_be_forgotten(purchase->second)) {
        return true;
    }
    const std::vector<std::string> keys = keys_in(act);
    return std::ranges::any_of(books().accounts, [&](const auto& account) {
        return std::ranges::any_of(keys, [&](const std::string& key) {
            return has_left(account.second, key);
        });
    });
}

// Often of an account that is closed, frozen or has no keys, or of somebody who asks again.
Generator::Draft Generator::draft_erasure() {
    EraseAccount body = {.account = user()};
    for (const auto& [name, account] : books().accounts) {
        const bool is_special = account.keys.is_closed() || account.keys.is_frozen() ||
                                account.is_keyless() || account.erased != 0;
        if (is_special && chance(20)) {
            body.account = name;
        }
    }
    std::vector<std::string> signers = holders(body.account, body.instructed);
    const auto account = books().accounts.find(body.account);
    if (account != books().accounts.end() && account->second.keys.is_closed() && chance(85)) {
        body.instructed = !chance(10);
        signers = {account->second.custodian};
    }
    for (std::string& signer : signers) {
        signer = hand_of(signer, false);
    }
    return {body, signers};
}

// The next step of somebody who leaves: its grams, its reservations, and then the account.
Generator::Draft Generator::draft_farewell() {
    std::string leaves = user();
    for (const auto& [name, account] : books().accounts) {
        const bool has_grams = std::ranges::any_of(books().held, [&](const auto& held) {
            return held.first.first == name && held.second > 0;
        });
        if (!has_grams && !account.keys.is_leaving() && chance(40)) {
            leaves = name;
        }
    }
    bool instructed = false;
    const std::vector<std::string> signers = holders(leaves, instructed);
    for (const auto& [key, grams] : books().held) {
        if (key.first == leaves && grams > 0) {
            const Grams body = {
                .verb = "retire",
                .account = leaves,
                .to = "",
                .credit_class = key.second,
                .amount = grams,
                .instructed = instructed,
            };
            return {body, signers};
        }
    }
    for (const std::string& hold : books().holds) {
        if (books().redemptions.at(hold).account == leaves) {
            return {Release{.redemption = hold, .instructed = instructed}, signers};
        }
    }
    return {
        CloseAccount{.account = leaves, .forfeit = true, .instructed = instructed},
        {hand_of(signers.front(), false)}
    };
}

}  // namespace tanji::model
