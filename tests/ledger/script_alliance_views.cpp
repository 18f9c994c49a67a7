// Views of members, proposals, and of what protects an account.
#include "ledger/carbon/parties/account.h"
#include "ledger/carbon/parties/member.h"
#include "ledger/governance/proposals.h"
#include "tests/ledger/script.h"
#include "tests/ledger/script_text.h"

#include <algorithm>
#include <array>

#include <fmt/ranges.h>

namespace tanji::ledger::test {
namespace {

std::string joined_or_none(const std::vector<std::string>& words) {
    return words.empty() ? "none" : fmt::format("{}", fmt::join(words, ","));
}

std::string time_or_none(TimeMs time) {
    if (time == time_never) {
        return "endless";
    }
    return time == 0 ? "none" : local_text(time);
}

}  // namespace

Script::Facts Script::view_of_member(const std::string& member) const {
    const Reader& store = world_.ledger_store();
    const auto found = find_member(store, member);
    if (!found) {
        return {{"state", "missing"}};
    }
    const auto former = find_former_member(store, member);
    const auto shop = find_shop(store, member);
    const auto governors = governors_at(store, world_.now);
    std::vector<std::string> roles;
    for (const RoleGrant& grant : found->roles) {
        if (grant.in_force(world_.now)) {
            roles.push_back(std::string(name_of(grant.role)) + (grant.scope.empty() ? "" : ":"));
            roles.back() += fmt::format("{}", fmt::join(grant.scope, "+"));
        }
    }
    std::ranges::sort(roles);
    const auto keys = keys_of(store, member);
    return {
        {"state",
         former                        ? "removed"
         : is_suspended(store, member) ? "suspended"
                                       : "active"},
        {"successor", former && !former->successor.empty() ? former->successor : "none"},
        {"acquirer", shop ? responsible_member(store, member) : "none"},
        {"roles", joined_or_none(roles)},
        {"name", find_member(store, member)->name_en},
        {"keys",
         std::to_string(std::ranges::count_if(
             keys, [&](const KeyRow& key) { return key.valid_at(world_.now); }
         ))},
        {"governs", std::ranges::count(governors, member) > 0 ? "yes" : "no"},
    };
}

Script::Facts Script::view_of_proposal(const std::string& name) const {
    const auto proposal = find_proposal(world_.ledger_store(), id_named(name));
    if (!proposal) {
        return {{"state", "missing"}};
    }
    std::vector<std::string> votes;
    for (const Vote& vote : proposal->votes) {
        votes.push_back(vote.member + (vote.approves ? ":yes" : ":no"));
    }
    return {
        {"state", std::string(name_of(proposal->state))},
        {"code", proposal->code.empty() ? "none" : proposal->code},
        {"votes", joined_or_none(votes)},
        {"missing",
         joined_or_none(
             count_votes(
                 world_.ledger_store(), *proposal, governors_at(world_.ledger_store(), world_.now)
             )
                 .missing
         )},
    };
}

Script::Facts Script::view_of_keys(const std::string& holder) const {
    static constexpr std::array<std::string_view, 5> changes = {
        "none", "removal", "closing", "recovery", "disputed"
    };
    const Reader& store = world_.ledger_store();
    const std::string id = account(holder).text();
    const auto row = find_account(store, id);
    const AccountGuard guard = find_guard(store, id).value_or(AccountGuard{});
    const bool has_change = guard.has_change(world_.now);
    return {
        {"valid",
         std::to_string(std::ranges::count_if(
             row->keys, [&](const KeyId& key) { return find_key(store, key)->valid_at(world_.now); }
         ))},
        {"frozen", guard.is_frozen(world_.now) ? time_or_none(guard.frozen_until) : "no"},
        {"suspended", guard.is_suspended(world_.now) ? local_text(guard.suspended_until) : "no"},
        {"closed", guard.is_closed(world_.now) ? "yes" : "no"},
        {"change", std::string(changes.at(has_change ? static_cast<std::size_t>(guard.change) : 0))
        },
        {"until", time_or_none(has_change ? guard.change_at : 0)},
        {"custodian", custodian_of(store, *row)},
    };
}

Script::Facts Script::view_of_event_keys(const std::string& year) const {
    const auto keys = event_keys(world_.ledger_store());
    const auto count = std::ranges::count(keys, *parse_amount(year), [](const YearKey& key) {
        return static_cast<Amount>(key.year);
    });
    return {{"count", std::to_string(count)}};
}

Script::Facts Script::view_of_alliance() const {
    const Reader& store = world_.ledger_store();
    return {
        {"rules", std::to_string(rules_in_force(store))},
        {"governors", std::to_string(governors_at(store, world_.now).size())},
    };
}

}  // namespace tanji::ledger::test
