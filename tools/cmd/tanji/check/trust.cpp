// tanji trust add, list and update

#include "tools/lib/trust/trust.h"

#include "ledger/governance/successor.h"
#include "tools/cmd/tanji/check/check.h"
#include "tools/cmd/tanji/check/findings.h"
#include "tools/cmd/terminal/subcommand.h"
#include "tools/lib/audit/follow.h"
#include "tools/lib/base/files.h"
#include "tools/lib/base/json_builder.h"

#include <algorithm>

#include <fmt/ranges.h>

namespace tanji::tools {
namespace {

std::vector<const ledger::PinnedPolicy*> by_size(const Trust& trust) {
    std::vector<const ledger::PinnedPolicy*> sorted;
    for (const ledger::PinnedPolicy& one : trust.pinned.policies) {
        sorted.push_back(&one);
    }
    std::ranges::sort(sorted, {}, &ledger::PinnedPolicy::from);
    return sorted;
}

std::string sizes_of(const Trust& trust) {
    std::string sizes;
    for (const ledger::PinnedPolicy* one : by_size(trust)) {
        sizes += fmt::format("{}{}", sizes.empty() ? "" : ",", one->from);
    }
    return sizes;
}

std::vector<std::string> names_of(const ledger::Policy& policy) {
    std::vector<std::string> names;
    for (const ledger::Policy::Witness& witness : policy.witnesses()) {
        names.push_back(witness.name);
    }
    return names;
}

Json trust_json(const Trust& trust) {
    const Json policies = json_array(by_size(trust), [](const ledger::PinnedPolicy* one) {
        return json_object({{"from", one->from}, {"cosigners", names_of(one->policy)}});
    });
    const ledger::Pinned& pinned = trust.pinned;
    return json_object({{"ledger", pinned.ledger.hex()}, {"origin", pinned.origin}}
    ).add("policies", policies);
}

void print_policies(const CliContext& tool, const Trust& trust) {
    std::vector<std::vector<std::string>> rows{{"FROM SIZE", "COSIGNERS"}};
    for (const ledger::PinnedPolicy* one : by_size(trust)) {
        rows.push_back(
            {fmt::to_string(one->from), fmt::format("{}", fmt::join(names_of(one->policy), ", "))}
        );
    }
    tool.out << to_table(rows);
}

// Receipts of the ledgers before this one need their policies, too.
void report_and_pin_ended(
    const CliContext& tool, const Trust& trust, const std::vector<EndedLedger>& ended
) {
    for (const EndedLedger& one : ended) {
        pin_policies(one.membership_history, one.size);
    }
    // A node of the old ledger does not know this.
    if (const auto next = try_call([&] { return known_successor(tool, trust.pinned.ledger); });
        next && *next) {
        print_succession(tool, **next);
    }
}

// A pin's voters may rest on the word of nodes, and false ones then vouch for themselves.
void warn_of_unproven_pin(
    const CliContext& tool,
    const Trust& trust,
    const FollowResult& log,
    const FollowOptions& options
) {
    const auto from_genesis = ledger::endorsement_of(
        log.membership_history,
        log.proof.checkpoint,
        log.proof.handovers,
        pinned_by(*trust.genesis),
        options.confirmation.policy
    );
    if (from_genesis != ledger::Endorsement::quorum) {
        tool.log_info(
            tr("warning: no hand-over certificates lead from genesis to the pinned voters. Unless "
               "you have done so, confirm them with --confirmed-policy")
        );
    }
}

void register_add_trust(Group& trust) {
    Subcommand command = trust.add("add", "pin a ledger by its genesis file");
    command.examples("tanji trust add genesis.json");
    auto& options = command.run_with(add_trust);
    command.option("GENESIS", &options.file).required();
}

void register_update_trust(Group& trust) {
    Subcommand command =
        trust.add("update", "pin the newest policies, after nodes were added or replaced");
    command.examples("tanji trust update http://127.0.0.1:8460");
    auto& options = command.run_with(update_trust);
    command.option("URL", &options.node, "URL of a node; default: --node");
    command.option(
        "--confirmed-policy",
        &options.confirmed_policy,
        "SHA-256 of /log/policy as two members state it, if a hand-over certificate is missing"
    );
}

}  // namespace

void add_trust(CliContext& tool, const TrustOptions& options) {
    const auto file = read_file(options.file, ledger::successor_bytes_max);
    const auto trust = trust_genesis(file, options.file);
    check_only_successor(tool, trust);
    pin_genesis(trust, file);
    const std::string id = trust.pinned.ledger.hex();
    if (trust.genesis->succession != nullptr) {
        print_succession(tool, *trust.genesis);
        tool.log_info(
            "only the file says who its governors were: compare the ledger id with two of them"
        );
    }
    if (tool.json) {
        tool.print(json_object({{"ledger", id}, {"origin", trust.pinned.origin}}));
    } else {
        tool.out << to_table({{"ledger", id}, {"origin", trust.pinned.origin}});
    }
}

void update_trust(CliContext& tool, const TrustOptions& options) {
    CliContext asked = tool;
    asked.node = options.node.empty() ? tool.node : options.node;
    asked.token_file.clear();  // only public data is read
    Remote remote(asked);
    const auto facts = remote.get_json("/v1/ledger");
    const auto id = Hash::from_hex(text_of(facts, "ledger"));
    auto trust =
        try_call([&] { return find_pinned(id.value_or(Hash{}), text_of(facts, "origin")); });
    if (!trust) {
        refuse_successor_at(remote);
        throw trust.error();
    }
    const FollowOptions following{
        .confirmation = {.policy = Hash::from_hex(options.confirmed_policy)}
    };
    const auto followed_log =
        follow_memberships(getter_of(remote), *trust->genesis, trust->pinned, following);
    const ledger::MembershipHistory& history = followed_log.membership_history;
    const auto is_confirmed = [&](const ledger::MembershipRow& row) {
        return sha256(history.policy(row)) == following.confirmation.policy;
    };
    if (!options.confirmed_policy.empty() &&
        std::ranges::none_of(history.memberships, is_confirmed)) {
        not_proven("no policy of this node has the confirmed digest");
    }
    warn_of_unproven_pin(tool, *trust, followed_log, following);
    if (trust->root == TrustRoot::machine) {
        pin_genesis(*trust, trust->genesis->file);
    }
    report_and_pin_ended(tool, *trust, followed_log.ended);
    const TreeSize size = followed_log.checkpoint.checkpoint.size;
    const auto added = pin_policies(history, size);
    trust = find_pinned(trust->pinned.ledger, "");
    if (tool.json) {
        tool.print(trust_json(*trust));
        return;
    }
    print_policies(tool, *trust);
    tool.log_info(
        fmt::format("{}: {} new, proven from genesis up to {} leaves", trust->source, added, size)
    );
}

void list_trust(CliContext& tool) {
    auto pinned = pinned_ledgers();
    std::vector<std::vector<std::string>> rows{{"LEDGER", "ORIGIN", "POLICIES FROM SIZE"}};
    for (const Trust& trust : pinned) {
        rows.push_back({trust.pinned.ledger.hex(), trust.pinned.origin, sizes_of(trust)});
    }
    if (tool.json) {
        tool.print(json_array(pinned, trust_json));
    } else {
        tool.out << to_table(rows);
    }
}

void register_trust(Group& top) {
    Group trust = top.group("trust", "pin a ledger and update its trusted keys");
    trust.examples("tanji trust add genesis.json", "tanji trust update", "tanji trust list");
    register_add_trust(trust);
    register_update_trust(trust);
    trust.add("list", "list the pinned ledgers").examples("tanji trust list").run(list_trust);
}

}  // namespace tanji::tools
