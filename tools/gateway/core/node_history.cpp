#include "tools/gateway/core/node_history.h"

#include "ledger/governance/successor.h"
#include "ledger/log/checkpoint.h"
#include "ledger/log/witness.h"
#include "tools/lib/client/documents.h"

namespace tanji::gateway {
namespace {

// Nothing if the log is shorter, which a node says only after a linearizable read.
std::optional<JsonValue> find_log_leaf(tools::Remote& node, LeafIndex index) {
    const auto leaf = node.try_json(fmt::format("/v1/leaves/{}", index));
    if (!leaf && leaf.error().code == "not_found") {
        return std::nullopt;
    }
    return tools::unwrap(leaf);
}

ledger::Checkpoint checkpoint_of_note(std::string_view note) {
    return tools::unwrap(tools::Cause::unavailable, ledger::checkpoint_in(note));
}

// A successor file names its own signers, so this is only the node's claim (ledger_pin.h).
NodeHistory read_other_ledger(tools::Remote& node, const Hash& served, const LogPosition& known) {
    const auto genesis = ledger::read_genesis(node.get_text("/v1/genesis"));
    const bool is_valid = genesis && genesis->ledger == served;
    for (auto step = is_valid ? genesis->succession : nullptr; step;
         step = step->before.succession) {
        if (const ledger::Cut& cut = step->plan.cut; cut.ledger == known.ledger) {
            if (cut.size >= known.size && !has_checkpoint(node, known)) {
                break;  // it continues another history of that ledger
            }
            return {
                NodeHistory::Kind::successor, {served, cut.size, cut.root, cut.time / ms_per_s}
            };
        }
    }
    return {NodeHistory::Kind::diverges, {.ledger = served}};
}

}  // namespace

bool has_checkpoint(tools::Remote& node, const LogPosition& position) {
    if (position.size == 0) {
        return true;
    }
    const std::string target = fmt::format("/log/consistency?from={0}&to={0}", position.size);
    auto text = node.try_text(target);
    if (!text && text.error().code == "not_found") {
        if (!find_log_leaf(node, position.size - 1)) {
            return false;
        }
        text = node.try_text(target);  // the node has caught up
    }
    const auto reply =
        tools::unwrap(tools::Cause::unavailable, ledger::parse_add_checkpoint(tools::unwrap(text)));
    return checkpoint_of_note(reply.note).root == position.root;
}

bool has_command(tools::Remote& node, const ExecutedCommand& command) {
    const auto leaf = find_log_leaf(node, command.leaf_index);
    return leaf && json_of(required_text(*leaf, "text")).text_in("id") == command.id;
}

NodeHistory read_node_history(
    tools::Remote& node, const LogPosition& known, const std::optional<ExecutedCommand>& last
) try {
    const Hash served = tools::fetch_ledger_info(node).ledger;
    if (served != known.ledger) {
        return read_other_ledger(node, served, known);
    }
    // Read first, so that it cannot come from a history that has replaced the compared one.
    const TimeS time = now();
    const ledger::Checkpoint newest = checkpoint_of_note(node.get_text("/log/checkpoint"));
    const bool continues = (newest.root == known.root || has_checkpoint(node, known)) &&
                           (!last || has_command(node, *last));
    return {
        continues ? NodeHistory::Kind::continues : NodeHistory::Kind::diverges,
        {served, newest.size, newest.root, time}
    };
} catch (const tools::Failure&) {
    return {};
}

Hash ledger_in_use(tools::Remote& node, TimeS time) {
    const ledger::Genesis newest = tools::load_genesis(node);
    const ledger::Genesis* genesis = &newest;
    while (genesis->succession && genesis->succession->plan.time > time * ms_per_s) {
        genesis = &genesis->succession->before;
    }
    return genesis->ledger;
}

}  // namespace tanji::gateway
