// Members, proposals, and what protects an account: in the model and in the ledger.
#include "ledger/carbon/parties/account.h"
#include "ledger/carbon/parties/member.h"
#include "ledger/governance/proposals.h"
#include "tests/ledger/world.h"
#include "tests/model/facts.h"
#include "tests/model/orders.h"

#include <algorithm>
#include <array>
#include <set>

#include <fmt/format.h>
#include <fmt/ranges.h>

namespace tanji::model {
namespace {

std::string sorted_text(std::vector<std::string> words) {
    std::ranges::sort(words);
    return fmt::format("{}", fmt::join(words, ","));
}

std::string role_text(std::string_view role, const std::vector<std::string>& scope) {
    return fmt::format("{}:{}", role, fmt::join(scope, "+"));
}

std::string member_text(
    std::string_view state,
    std::string_view acquirer,
    std::vector<std::string> roles,
    std::ptrdiff_t keys
) {
    return fmt::format(
        "{} acquirer {} roles {} keys {}", state, acquirer, sorted_text(std::move(roles)), keys
    );
}

std::string guard_text(
    std::vector<std::string> keys,
    bool closed,
    TimeMs frozen_until,
    std::string_view change,
    TimeMs due,
    std::string_view custodian
) {
    return fmt::format(
        "keys {}{} frozen until {} change {} at {} custodian {}",
        sorted_text(std::move(keys)),
        closed ? " closed" : "",
        time_text(frozen_until),
        change,
        time_text(due),
        custodian
    );
}

std::string vote_text(std::string_view member, bool approves, bool governs) {
    return fmt::format(" {} {}{}", member, approves ? "yes" : "no", governs ? "" : " as another");
}

constexpr std::array<std::string_view, 5> change_words = {
    "none", "removal", "closing", "recovery", "dispute"
};

}  // namespace

Facts party_facts(const Books& books) {
    Facts facts;
    for (const auto& [name, member] : books.members) {
        std::vector<std::string> roles;
        for (const NewRole& role : member.roles) {
            if (books.now < role.until) {
                roles.push_back(role_text(role.role, role.scope));
            }
        }
        facts["member " + name] = member_text(
            member.removed             ? "removed"
            : books.is_suspended(name) ? "suspended"
                                       : "active",
            member.acquirer,
            std::move(roles),
            static_cast<std::ptrdiff_t>(books.valid_keys_of(name))
        );
        if (!member.new_name.empty()) {
            facts["name " + name] = fmt::format("{0} 新{0}", member.new_name);
        }
    }
    const std::set<std::string> governors = books.governors();
    facts["governors"] = sorted_text({governors.begin(), governors.end()});
    for (const auto& [name, proposal] : books.proposals) {
        std::string votes;
        for (const auto& [member, ballot] : proposal.votes) {
            votes += vote_text(member, ballot.approves, ballot.governs);
        }
        facts["proposal " + name] = fmt::format("{} {}{}", proposal.state, proposal.code, votes);
    }
    for (const auto& [name, account] : books.accounts) {
        std::vector<std::string> keys;
        for (const std::string& key : account.keys.keys()) {
            keys.push_back(
                key_of(key).id().hex() + (account.vouched.contains(key) ? " vouched" : "")
            );
        }
        if (account.needs_vouching) {
            facts["card " + name] = "needs vouching";
        }
        if (account.keys.is_suspended() && !account.keys.is_closed()) {
            facts["suspension " + name] = time_text(account.keys.suspended_until());
        }
        const auto& change = account.keys.change();
        // A freeze of a closed account means nothing.
        const bool is_frozen = account.keys.is_frozen() && !account.keys.is_closed();
        facts["guard " + name] = guard_text(
            std::move(keys),
            account.keys.is_closed(),
            is_frozen ? account.keys.frozen_until() : 0,
            change_words.at(change ? 1 + static_cast<std::size_t>(change->kind) : 0),
            change ? change->due : 0,
            account.custodian
        );
    }
    return facts;
}

Facts party_facts(const ledger::Reader& store, const Books& named) {
    Facts facts;
    const TimeMs now = named.now;
    for (const auto& [name, expected] : named.members) {
        const auto member = find_member(store, name);
        if (!member) {
            continue;
        }
        std::vector<std::string> roles;
        for (const ledger::RoleGrant& grant : member->roles) {
            if (grant.in_force(now)) {
                roles.push_back(role_text(name_of(grant.role), grant.scope));
            }
        }
        if (!expected.new_name.empty() || member->name_zh.starts_with("新")) {
            facts["name " + name] = member->name_en + " " + member->name_zh;
        }
        const auto keys = keys_of(store, name);
        facts["member " + name] = member_text(
            find_former_member(store, name) ? "removed"
            : is_suspended(store, name)     ? "suspended"
                                            : "active",
            find_shop(store, name) ? responsible_member(store, name) : "",
            std::move(roles),
            std::ranges::count_if(keys, [&](const auto& key) { return key.valid_at(now); })
        );
    }
    facts["governors"] = sorted_text(governors_at(store, now));
    for (const auto& [name, expected] : named.proposals) {
        const auto proposal = find_proposal(store, ledger::test::id_named(name));
        if (proposal) {
            std::set<std::string> sorted;
            for (const ledger::Vote& vote : proposal->votes) {
                sorted.insert(vote_text(vote.member, vote.approves, vote.governs));
            }
            const std::string votes = fmt::format("{}", fmt::join(sorted, ""));
            facts["proposal " + name] =
                fmt::format("{} {}{}", name_of(proposal->state), proposal->code, votes);
        }
    }
    for (const auto& [name, expected] : named.accounts) {
        const std::string id = account_text(name);
        const auto row = find_account(store, id);
        if (!row) {
            continue;
        }
        const auto guard = find_guard(store, id).value_or(ledger::AccountGuard{});
        const bool has_change = guard.has_change(now);
        std::vector<std::string> keys;
        for (const KeyId& key : row->keys) {
            if (find_key(store, key)->valid_at(now)) {
                keys.push_back(
                    key.hex() + (std::ranges::count(row->vouched, key) > 0 ? " vouched" : "")
                );
            }
        }
        if (guard.is_suspended(now) && !guard.is_closed(now)) {
            facts["suspension " + name] = time_text(guard.suspended_until);
        }
        if (row->needs_vouching) {
            facts["card " + name] = "needs vouching";
        }
        facts["guard " + name] = guard_text(
            std::move(keys),
            guard.is_closed(now),
            guard.is_frozen(now) && !guard.is_closed(now) ? guard.frozen_until : 0,
            change_words.at(has_change ? static_cast<std::size_t>(guard.change) : 0),
            has_change ? guard.change_at : 0,
            custodian_of(store, *row)
        );
    }
    return facts;
}

}  // namespace tanji::model
