#include "tools/lib/audit/follow.h"

#include "ledger/base/json.h"
#include "ledger/governance/successor.h"
#include "tools/lib/audit/log_tree.h"
#include "tools/lib/base/json_builder.h"

#include <algorithm>
#include <ranges>

namespace tanji::tools {

FollowOptions follow_options(const CheckContext& tool, const Trust& trust) {
    FollowOptions options;
    if (trust.root == TrustRoot::unpinned) {
        options.warn_unpinned = [tool](const Message& doubt) {
            tool.log_info(tr("warning: {}", doubt));
        };
    }
    return options;
}

// Certificates that cannot be read are like missing ones: the rule then refuses or warns.
std::string read_handover_lines(const CheckContext& tool, const std::string& source) {
    const auto file = try_call([&] { return AuditSource::of(tool, source).get(handovers_file); });
    std::string lines = file.value_or("");
    if (!file && source.contains("://")) {
        ignore_errors([&] {
            Remote node({.nodes = source, .timeout_s = tool.client.timeout_s});
            for (const ledger::HandoverProof& each :
                 fetch_handovers(with_limits(getter_of(node)))) {
                lines += ledger::to_text(each) + "\n";
            }
        });
    }
    return lines;
}

std::vector<ledger::HandoverProof> parse_handover_lines(std::string_view lines) {
    std::vector<ledger::HandoverProof> handovers;
    for (const auto line : std::views::split(lines, '\n')) {
        if (const auto json = parse_tolerant_json(std::string_view(line))) {
            handovers.push_back(ledger::read_handover(*json));
        }
    }
    return handovers;
}

void accept_replayed(
    const CheckContext& tool,
    const Trust& trust,
    const ledger::MembershipHistory& replayed,
    std::string_view note,
    std::string_view handover_lines
) {
    // The first policy of --policy must not hand over to voters from before its time.
    ledger::Pinned pinned = trust.pinned;
    if (trust.first_from <= checkpoint_in(note).size) {
        pinned.policies.front().from = trust.first_from;
    }
    const FollowOptions options = follow_options(tool, trust);
    accept_signers(replayed, note, parse_handover_lines(handover_lines), pinned, options);
}

void check_retained(
    const CheckContext& tool,
    const std::string& file,
    const Trust& trust,
    const std::vector<Shown>& shown
) {
    auto successor = known_successor(tool, trust.pinned.ledger);
    if (!successor) {
        return;
    }
    const ledger::SuccessorPlan& plan = successor->succession->plan;
    for (const Shown& one : shown) {
        if (one.receipt.leaf_index >= plan.cut.size) {
            fail(
                Cause::lost,
                "{}: proven then, but lost: the alliance began again before it, with leaf {} ({}). "
                "Its ledger is now {}: send the command again there",
                file,
                plan.cut.size,
                plan.reason,
                plan.origin
            );
        }
    }
}

std::string founding_file(
    const CheckContext& tool, const std::string& genesis_in_leaf, const std::string& origin
) {
    const auto trust = try_call([&] { return find_trust(tool, Hash{}, origin); });
    const bool is_successor = trust && trust->genesis && trust->pinned.origin == origin &&
                              trust->genesis->succession != nullptr &&
                              ledger::first_genesis(*trust->genesis).file == genesis_in_leaf;
    return is_successor ? trust->genesis->file : genesis_in_leaf;
}

void check_only_successor(const CheckContext& tool, const Trust& trust) {
    const ledger::Genesis* one = trust.genesis ? &*trust.genesis : nullptr;
    for (; one != nullptr && one->succession != nullptr; one = &one->succession->before) {
        const Hash& before = one->succession->before.ledger;
        const auto other = try_call([&] { return known_successor(tool, before); });
        if (other && *other && (*other)->ledger != one->ledger) {
            fail(
                Cause::fork,
                "ledger {} has two successors: {} from {}, and {}, which is pinned. Only one "
                "counts: ask the governors which",
                before.hex(),
                one->ledger.hex(),
                trust.source,
                (*other)->ledger.hex()
            );
        }
    }
}

bool has_lost_leaves(const Trust& trust, const ledger::Checkpoint& checkpoint) {
    const ledger::Genesis* one = trust.genesis ? &*trust.genesis : nullptr;
    for (bool lost = false; one != nullptr && one->succession != nullptr;) {
        lost = lost || checkpoint.size > one->succession->plan.cut.size;
        one = &one->succession->before;
        if (one->origin == checkpoint.origin) {
            return lost;
        }
    }
    return false;
}

}  // namespace tanji::tools
