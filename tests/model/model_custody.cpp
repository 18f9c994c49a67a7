// The model's limits for custodians: what left accounts today is added up again for each command.
#include "tests/model/calendar.h"
#include "tests/model/model.h"

#include <algorithm>

namespace tanji::model {
namespace {

bool is_within(Amount sum, Amount max) {
    return max == none || sum <= max;
}

}  // namespace

std::string Model::limit_role(const Signers& signers, const LimitRole& act) {
    if (!decided(signers, "role")) {
        return "signatures_insufficient";
    }
    if (!is_present(act.member)) {
        return "member_unknown";
    }
    books_.limits[act.member] = act;
    return "ok";
}

// Whether nobody but the custodian vouches for the keys, if there are any.
bool Model::is_in_custody(const AccountState& account, const Signers& signers) const {
    if (account.needs_vouching) {
        return std::ranges::none_of(signers, [&](const std::string& signer) {
            return account.vouched.contains(signer);
        });
    }
    return std::ranges::none_of(account.keys.keys(), [&](const std::string& key) {
        const TimeMs since = account.keys.since(key);
        return since == account.opened || since <= books_.now - waiting_time();
    });
}

std::string Model::vouch(const Signers& signers, const Vouch& act) {
    const auto found = books_.accounts.find(act.account);
    if (found == books_.accounts.end()) {
        return "account_unknown";
    }
    AccountState& account = found->second;
    std::string outcome = "signatures_insufficient";
    for (const std::string& signer : signers) {
        if (outcome != "ok" && books_.has_role(member_of(signer), "registrar")) {
            outcome = books_.are_tied(member_of(signer), account.custodian)
                          ? "settler_not_independent"
                          : "ok";
        }
    }
    if (outcome != "ok") {
        return outcome;
    }
    const bool waits = account.needs_vouching && account.keys.keys().contains(act.key);
    return waits && account.vouched.insert(act.key).second ? "ok" : "key_not_found";
}

bool Model::registrar_signed(const Act& act, const std::string& custodian) const {
    const auto* grams = std::get_if<Grams>(&act.body);
    const auto* reserve = std::get_if<Reserve>(&act.body);
    const std::string receiver = grams != nullptr ? grams->to
                                 : reserve != nullptr
                                     ? reserve->offer.substr(0, reserve->offer.find('.'))
                                     : "";
    return std::ranges::any_of(act.signers, [&](const std::string& signer) {
        const auto key = books_.member_keys.find(signer);
        return key != books_.member_keys.end() && key->second.can("command") &&
               !books_.are_tied(key->second.owner, custodian) &&
               !books_.are_tied(key->second.owner, receiver) &&
               books_.has_role(key->second.owner, "registrar");
    });
}

bool Model::exceeds_limits(const Outflow& more) const {
    const LimitRole& limits = books_.limits.at(more.custodian);
    Outflow one = more;
    Outflow all = more;
    for (const Outflow& each : books_.outflows) {
        if (each.day == more.day && each.account == more.account) {
            one.points += each.points;
            one.grams += each.grams;
        }
        if (each.day == more.day && each.custodian == more.custodian) {
            all.points += each.points;
            all.grams += each.grams;
        }
    }
    return (more.points > 0 && !(is_within(one.points, limits.per_account.points) &&
                                 is_within(all.points, limits.in_all.points))) ||
           (more.grams > 0 && !(is_within(one.grams, limits.per_account.grams) &&
                                is_within(all.grams, limits.in_all.grams)));
}

std::string Model::run_within_limits(const Act& act) {
    Outflow more;
    if (const auto* grams = std::get_if<Grams>(&act.body)) {
        more.account = grams->account;
        more.grams = grams->amount;
    } else if (const auto* reserve = std::get_if<Reserve>(&act.body)) {
        more.account = reserve->account;
        more.points = reserve->points;
        more.reservation = act.name;
    } else if (const auto* close = std::get_if<CloseAccount>(&act.body)) {
        more.account = close->account;
        for (const auto& [purse, lots] : books_.lots) {
            for (const auto& [key, lot] : lots) {
                if (purse.first != close->account || !can_give_up(key)) {
                    continue;
                }
                more.points += lot.available;
                for (const auto& [at, points] : lot.pending) {
                    more.points += points;
                }
            }
        }
    }
    const auto account = books_.accounts.find(more.account);
    if (account == books_.accounts.end()) {
        return run(act);
    }
    const bool was_card = account->second.needs_vouching;
    if (!is_in_custody(account->second, act.signers)) {
        const bool has_limits = books_.limits.contains(account->second.custodian);
        std::string outcome = run(act);
        reach("vouched_key_spends", was_card && has_limits && outcome == "ok");
        return outcome;
    }
    more.custodian = account->second.custodian;
    more.day = day_at(books_.now, city_offset);
    if (!books_.limits.contains(more.custodian) || registrar_signed(act, more.custodian)) {
        return run(act);
    }
    Books before = books_;
    std::string outcome = run(act);
    if (outcome != "ok") {
        return outcome;
    }
    if (exceeds_limits(more)) {
        books_ = std::move(before);
        reach("unvouched_key_limited", was_card);
        return "custodian_limit_reached";
    }
    std::erase_if(books_.outflows, [&](const Outflow& each) { return each.day < more.day; });
    books_.outflows.push_back(std::move(more));
    return outcome;
}

}  // namespace tanji::model
