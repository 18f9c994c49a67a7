#include "node/service/fork_advice.h"

#include <algorithm>

#include <fmt/format.h>
#include <fmt/ranges.h>

namespace tanji::node {
namespace {

using NodeNames = std::map<consensus::NodeId, NodeName>;

std::string listed(const Fork::Nodes& nodes, const NodeNames& names) {
    std::vector<std::string> texts;
    for (const consensus::NodeId node : nodes) {
        const auto name = names.find(node);
        const std::string member = name != names.end() ? name->second.member : "a new member";
        texts.push_back(fmt::format("{} (node {})", member, node));
    }
    return fmt::to_string(fmt::join(texts, ", "));
}

std::string about_culprits(const Fork& fork, const NodeNames& names) {
    if (fork.culprits.empty()) {
        return "No signature shows who is at fault";
    }
    return fmt::format(
        "Contradicting signatures convict {}: `tanji verify evidence` checks the block-fork or "
        "double-vote file in evidence/",
        listed(fork.culprits, names)
    );
}

std::string advised_command(const std::string& until, const RepairOptions& own) {
    return fmt::format(
        "tanjid successor repair successor.json{} -c {} --key {}.key",
        until,
        own.config_file,
        own.member
    );
}

std::string about_successor(const Fork& fork, const NodeNames& names, const RepairOptions& own) {
    std::string text = "No majority shares one history. ";
    Fork::Nodes missing = fork.silent;
    std::erase_if(missing, [&](auto node) { return std::ranges::contains(fork.culprits, node); });
    if (!missing.empty()) {
        text += fmt::format("One may form if you start {}. ", listed(missing, names));
    }
    text += missing.empty() ? "The members" : "Otherwise the members";
    text += " pass one file around to found a successor. ";
    if (!fork.ahead.empty()) {
        text += fmt::format("It must come to you from {}. ", listed(fork.ahead, names));
    }
    const auto until = fork.ahead.empty() ? fmt::format(" --until {}", fork.last_to_keep) : "";
    return fmt::format("{}Run: {}", text, advised_command(until, own));
}

std::string about_repair(const Fork& fork, const NodeNames& names, const RepairOptions& own) {
    switch (fork.repair) {
        case Fork::Repair::replace_dissenters:
            return fmt::format(
                "Most voters share this node's history, so replace {}. If the ledger stands still, "
                "shut out the faulty node with `tanjid ignore`",
                listed(fork.dissenters, names)
            );
        case Fork::Repair::replace_this_node:
            // A quarantined node does not hear when the others lose their majority.
            return fmt::format(
                "Most voters share the other history, so replace this node. If they send you a "
                "successor file instead, run: {}",
                advised_command("", own)
            );
        case Fork::Repair::successor:
            break;
    }
    return about_successor(fork, names, own);
}

}  // namespace

std::string fork_advice(const Fork& fork, const NodeNames& names, const RepairOptions& own) {
    return fmt::format(
        "the ledger has forked after block {}: this node's next blocks differ from those of {}. "
        "{}. {}",
        fork.last_common,
        listed(fork.dissenters, names),
        about_culprits(fork, names),
        about_repair(fork, names, own)
    );
}

}  // namespace tanji::node
