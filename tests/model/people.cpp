#include "tests/model/people.h"

#include "tests/model/calendar.h"

#include <algorithm>

#include <fmt/format.h>

namespace tanji::model {
namespace {

constexpr TimeMs hour_ms = 3'600'000;

using Change = KeyHistory::Change;

}  // namespace

People::People(std::uint64_t seed, const KeyHistory& history)
    : random_(seed),
      history_(history),
      account_(history.keys().empty() ? "card" : "u1") {
    owner_ = history.keys();
    owner_care_ = static_cast<Care>(pick(3));
    registrar_care_ = static_cast<Care>(pick(3));
    custodian_errs_ = chance(50);
}

const std::string& People::any_of(const KeyHistory::Keys& keys) {
    auto at = keys.begin();
    std::advance(at, static_cast<std::ptrdiff_t>(pick(keys.size())));
    return *at;
}

std::string People::new_key(const std::string& maker, KeyHistory::Keys& keys) {
    return *keys.insert(fmt::format("{}/{}", maker, ++number_)).first;
}

Act People::act(TimeMs now, std::vector<std::string> signers, Body body) {
    Act made;
    made.at = now;
    made.name = fmt::format("a{}", ++number_);
    made.not_after = now + hour_ms;
    made.signers = std::move(signers);
    made.body = std::move(body);
    return made;
}

Reserve People::tea(std::int64_t cups) const {
    Reserve body;
    body.account = account_;
    body.offer = "mall.tea";
    body.quantity = cups;
    body.points = 10 * cups;
    body.hold_s = 86'400;
    body.instructed = history_.keys().empty();
    return body;
}

TimeMs People::next_time(TimeMs now) {
    std::vector<TimeMs> edges;
    if (history_.change()) {
        edges.push_back(history_.change()->due);
    }
    if (history_.is_frozen()) {
        edges.push_back(history_.frozen_until());
    }
    std::erase(edges, no_end);
    if (!edges.empty() && chance(35)) {
        const auto edge = edges[pick(edges.size())] + static_cast<TimeMs>(pick(3)) - 1;
        return std::max(now, edge);
    }
    const auto some = [&](TimeMs max) {
        return static_cast<TimeMs>(pick(static_cast<std::uint64_t>(max)));
    };
    switch (pick(4)) {
        case 0:
            return now + some(60'000);
        case 1:
            return now + some(day_ms);
        case 2:
            return now + some(5 * day_ms);
        default:
            return now + some(hour_ms);
    }
}

// A thief copies a key, or takes the device with it.
void People::steal() {
    if (owner_.empty() || !thief_.empty()) {
        return;
    }
    const std::string key = any_of(owner_);
    thief_.insert(key);
    if (chance(50)) {
        owner_.erase(key);
    }
}

std::vector<std::string> People::foreign_keys(const KeyHistory::Keys& own) const {
    std::vector<std::string> found;
    for (const std::string& key : history_.keys()) {
        if (!own.contains(key)) {
            found.push_back(key);
        }
    }
    return found;
}

std::vector<Act> People::next_acts(TimeMs now) {
    if (chance(15)) {
        steal();
    }
    switch (pick(8)) {
        case 0:
        case 1:
        case 2:
            return thief_.empty() ? next_of_owner(now) : std::vector{next_of_thief(now)};
        case 3:
        case 4:
            return next_of_owner(now);
        case 5:
            return next_of_custodian(now);
        case 6:
            return next_of_registrar(now);
        default:
            return next_of_merchant(now);
    }
}

Act People::next_of_thief(TimeMs now) {
    KeyHistory::Keys valid;
    std::ranges::set_intersection(thief_, history_.keys(), std::inserter(valid, valid.end()));
    const std::string key = valid.empty() || chance(3) ? any_of(thief_) : any_of(valid);
    const auto rekey = [&](bool adds, std::vector<std::string> removed) {
        Rekey body = {.account = account_, .remove = std::move(removed)};
        std::vector<std::string> signers = {key};
        if (adds) {
            body.add.push_back(new_key("thief", thief_));
            signers.push_back(body.add.front());
        }
        return act(now, std::move(signers), body);
    };
    switch (pick(9)) {
        case 0:
            return act(now, {key}, tea(1 + static_cast<std::int64_t>(pick(20))));
        case 1:
            return rekey(true, {});
        case 2:
        case 3:
            return rekey(chance(30), foreign_keys(thief_));
        case 4:
        case 5:
            return act(now, {key}, Object{.account = account_});
        case 6:
            return act(now, {key}, Freeze{.account = account_});
        case 7:
            return act(now, {key}, CloseAccount{.account = account_, .forfeit = chance(70)});
        default:
            return rekey(false, {any_of(history_.keys().empty() ? thief_ : history_.keys())});
    }
}

std::vector<Act> People::next_of_owner(TimeMs now) {
    KeyHistory::Keys valid;
    std::ranges::set_intersection(owner_, history_.keys(), std::inserter(valid, valid.end()));
    const bool notices = owner_care_ == Care::early || (owner_care_ == Care::late && chance(20));
    if (valid.empty()) {
        asked_for_help_ = asked_for_help_ || notices;
        return {};
    }
    const std::string key = any_of(valid);
    const bool in_danger = std::ranges::any_of(valid, [&](const std::string& each) {
        return history_.will_end(each);
    });
    if (notices && in_danger) {
        return {act(now, {key}, Object{.account = account_})};
    }
    const std::vector<std::string> foreign = foreign_keys(owner_);
    if (notices && !foreign.empty()) {
        asked_for_help_ = asked_for_help_ || chance(50);
        return {
            chance(50) ? act(now, {key}, Freeze{.account = account_})
                       : act(now, {key}, Rekey{.account = account_, .remove = foreign})
        };
    }
    if (chance(30)) {
        const std::string device = new_key("owner", owner_);
        return {act(now, {key, device}, Rekey{.account = account_, .add = {device}})};
    }
    if (chance(10)) {
        return {act(now, {key}, Rekey{.account = account_, .remove = {any_of(valid)}})};
    }
    return {act(now, {key}, tea(1 + static_cast<std::int64_t>(pick(3))))};
}

bool People::only_owner_has(const KeyHistory::Keys& keys) const {
    return !keys.empty() && std::ranges::all_of(keys, [&](const std::string& key) {
        return owner_.contains(key) && !thief_.contains(key);
    });
}

bool People::is_home() const {
    return only_owner_has(history_.keys());
}

std::vector<Act> People::next_of_custodian(TimeMs now) {
    if (custodian_errs_ && chance(30)) {
        return {error_of_custodian(now)};
    }
    if (history_.keys().empty() &&
        !history_.is_closed()) {  // an imported card gets its owner's key
        const std::string key = new_key("owner", owner_);
        return {
            act(now, {custodian, key}, Rekey{.account = account_, .add = {key}, .instructed = true})
        };
    }
    if (!asked_for_help_) {
        return {};
    }
    if (chance(50)) {
        return {act(now, {custodian}, Freeze{.account = account_, .instructed = true})};
    }
    const std::string key = new_key("owner", owner_);
    return {act(now, {custodian, key}, Recover{.account = account_, .keys = {key}})};
}

Act People::error_of_custodian(TimeMs now) {
    switch (pick(5)) {
        case 0:
            return act(now, {custodian}, Freeze{.account = account_, .instructed = true});
        case 1:
            return act(now, {custodian}, Thaw{.account = account_});
        case 2:
            return act(now, {custodian}, Object{.account = account_});
        case 3:
            return act(now, {custodian}, tea(1));
        default:
            const std::string key = new_key("thief", thief_);
            return act(now, {custodian, key}, Recover{.account = account_, .keys = {key}});
    }
}

std::vector<Act> People::next_of_registrar(TimeMs now) {
    const bool decides =
        registrar_care_ == Care::early || (registrar_care_ == Care::late && chance(20));
    if (!decides || !history_.is_disputed()) {
        return {};
    }
    return {ruling(now)};
}

// For a new key if all are the owner's. Otherwise the old ones stay, as the registrar cannot
// tell a copied key from its original.
Act People::ruling(TimeMs now) {
    const KeyHistory::Keys& coming = history_.change()->keys;
    // Each of the owner's recoveries has brought a key, and an account holds only three.
    const KeyHistory::Keys staying =
        only_owner_has(coming) ? KeyHistory::Keys{*coming.begin()} : history_.keys();
    return act(
        now,
        {registrar},
        Settle{.account = account_, .version = 2, .staying = {staying.begin(), staying.end()}}
    );
}

std::vector<Act> People::next_of_merchant(TimeMs now) {
    if (holds_.empty()) {
        return {};
    }
    const std::string hold = any_of(holds_);
    return {act(now, {merchant}, Confirm{.redemption = hold, .points = 10, .voucher = "of " + hold})
    };
}

void People::learn(const Act& act, const std::string& outcome) {
    if (outcome == "ok" && std::holds_alternative<Reserve>(act.body)) {
        holds_.insert(act.name);
    }
    if (const auto* confirm = std::get_if<Confirm>(&act.body)) {
        if (outcome != "account_frozen") {
            holds_.erase(confirm->redemption);
        }
    }
}

std::vector<Act> People::next_honest_acts(TimeMs now) {
    const auto& change = history_.change();
    const bool for_owner = change && only_owner_has(change->keys);
    if (history_.is_disputed()) {
        return {ruling(now)};
    }
    if (change && change->kind == Change::Kind::recovery) {
        return for_owner ? std::vector<Act>()
                         : std::vector{act(now, {custodian}, Object{.account = account_})};
    }
    std::vector<Act> acts;
    if (!history_.is_frozen()) {
        acts.push_back(act(now, {custodian}, Freeze{.account = account_, .instructed = true}));
    }
    const std::string key = new_key("owner", owner_);
    acts.push_back(act(now, {custodian, key}, Recover{.account = account_, .keys = {key}}));
    return acts;
}

}  // namespace tanji::model
