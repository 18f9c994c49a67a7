#pragma once

#include "ledger/log/policy.h"
#include "node/replica/cosign_rounds.h"
#include "tests/node/replica/small_alliance.h"

#include <optional>
#include <string>

namespace tanji::node::small {

// Metro (node 1) leads an alliance. The test makes the answers of the other nodes.
struct Leader {
    explicit Leader(std::size_t nodes, std::size_t min_cosigners = 0)
        : alliance(nodes, min_cosigners),
          rounds(CosignRounds::Pace{}, alliance.log(1), 0) {
        tree.add({"a", "b"});
        rounds.lead(true);
        rounds.applied(tree.head());
    }

    std::optional<CosignRequest> open(bool awaited = false) {
        auto request = rounds.open(now, awaited, alliance.cosigner_set());
        if (request) {
            round = request->round;
        }
        return request;
    }
    void grow(const std::string& leaf) {
        tree.add({leaf});
        rounds.applied(tree.head());
    }
    CosignRounds::Heard hears(consensus::NodeId from, const CosignReply& reply) {
        return rounds.answered(from, reply, now, alliance.cosigner_set());
    }
    CosignReply good(consensus::NodeId node) const {
        return {
            .round = round,
            .code = {},
            .line = alliance.line(
                node, tree.size(), tree.root(), static_cast<std::uint64_t>(now / 1000)
            ),
            .log_line = {},
            .size = tree.size(),
            .root = tree.root(),
        };
    }
    // The same with the line of the voter's log key.
    CosignReply whole(consensus::NodeId node) const {
        CosignReply reply = good(node);
        reply.log_line = alliance.log_line(node, tree.size(), tree.root());
        return reply;
    }
    CosignRounds::Heard cosigns(consensus::NodeId node) { return hears(node, good(node)); }
    CosignRounds::Heard refuses(consensus::NodeId node, std::string code) {
        Hash other;
        other.bytes.fill(7);
        return hears(
            node,
            {.round = round,
             .code = std::move(code),
             .line = {},
             .log_line = {},
             .size = 3,
             .root = other}
        );
    }
    ledger::Finality standing(const std::string& note) const {
        return ledger::check_note(note, alliance.cosigner_set().pinned).value().finality;
    }

    Alliance alliance;
    Tree tree;
    CosignRounds rounds;
    TimeMs now = noon;
    std::uint64_t round = 0;
};

}  // namespace tanji::node::small
