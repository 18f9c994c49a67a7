// `tanji membership` and `tanji node`: lists the cluster's nodes, changes their addresses, and
// sends the governors' decision on a Raft membership change (add a node, promote a learner to
// voter, remove a node). A decision names the membership that it is based on, by default the
// newest.

#include "ledger/governance/membership_decide.h"
#include "ledger/governance/terms.h"
#include "tools/cmd/tanji/command/sending.h"
#include "tools/cmd/tanji/remote/print.h"
#include "tools/cmd/terminal/subcommand.h"
#include "tools/lib/base/edited_files.h"
#include "tools/lib/base/files.h"
#include "tools/lib/client/remote.h"

#include <algorithm>

#include <fmt/ranges.h>

namespace tanji::tools {

namespace {

constexpr std::size_t entry_bytes_max = 16 * 1024;

// Reads the file that `tanjid init --join` wrote for a new node.
ledger::JoiningNode read_entry(const std::string& file) {
    const auto text = read_text_file(file, entry_bytes_max);
    const auto value = parse_json(text);
    if (!value) {
        fail("{}: {}", file, value.error().detail);
    }
    JsonErrors errors;
    JsonReader reader(*value, "", errors);
    auto node = ledger::JoiningNode::read(reader);
    reader.finish();
    if (errors.any()) {
        const auto error = errors.refusal().error();
        fail("{}: {} {}", file, error.pointer, error.detail);
    }
    return node;
}

// All memberships of the ledger, the newest last.
JsonValue::Array memberships_of(Remote& remote) {
    auto all = remote.get_list("/v1/memberships");
    if (all.empty()) {
        fail(Exit::unproven, "{} returned no list of memberships", remote.url());
    }
    return all;
}

std::string nodes_in(const JsonValue& membership, std::string_view list) {
    std::string text;
    for (const JsonValue& node : list_of(membership, list)) {
        text += fmt::format(
            "{}{} {}", text.empty() ? "" : ", ", number_of(node, "node"), text_of(node, "member")
        );
    }
    return text.empty() ? "-" : text;
}

std::vector<std::uint64_t> read_numbers(const std::vector<std::string>& words) {
    std::vector<std::uint64_t> numbers;
    for (const std::string& word : words) {
        const auto number = parse_amount(word);
        if (!number || *number == 0) {
            fail("{} is not the number of a node", word);
        }
        numbers.push_back(static_cast<std::uint64_t>(*number));
    }
    std::ranges::sort(numbers);
    return numbers;
}

void register_decide_membership(Group& membership) {
    Subcommand command =
        membership.add("decide", "add, promote or remove nodes; governors must sign or vote");
    command.examples(
        "tanji membership decide --add node-5.json --key governor.pem --also-key second.pem",
        "tanji membership decide --add node-5.json --key governor.pem --propose"
    );
    const auto& added = command.list("--add", "file that tanjid init --join wrote for a new node");
    const auto& given_promoted =
        command.list("--promote", "number of a learner that becomes a voter");
    const auto& given_removed = command.list("--remove", "number of a voter or learner to remove");
    const auto& given_base = command.number<std::uint64_t>(
        "--base", "number of the membership to change; default: the newest"
    );
    const auto& send = command.include(add_decision_options);
    command.run([&](CliContext& tool) {
        const auto promoted = read_numbers(given_promoted);
        const auto removed = read_numbers(given_removed);
        std::uint64_t base = given_base;
        if (base == 0) {
            Remote remote(tool);
            const auto known = memberships_of(remote);
            base = number_of(known.back(), "number");
        }
        const auto nodes = json_array(added, [](const std::string& file) {
            JsonWriter out;
            write(out, read_entry(file));
            return Json::raw(out.take());
        });
        const Json body = json_object(
            {{"base", base}, {"nodes", nodes}, {"promote", promoted}, {"remove", removed}}
        );
        decide(tool, "membership.decide", body, send);
    });
}

void list_memberships(CliContext& tool) {
    Remote remote(tool);
    const auto known = memberships_of(remote);
    print_rows(
        tool,
        {"NUMBER", "PHASE", "LEAF", "VOTERS", "LEARNERS"},
        known,
        [](const JsonValue& membership) {
            return std::vector<std::string>{
                std::to_string(number_of(membership, "number")),
                text_of(membership, "phase"),
                std::to_string(number_of(membership, "leaf_index")),
                nodes_in(membership, "voters"),
                nodes_in(membership, "learners"),
            };
        }
    );
}

void register_move_node(Group& nodes) {
    Subcommand command = nodes.add("move", "change a node's address; its member signs");
    command.examples("tanji node move 2 node.metro.example:8461 --key metro.key");
    const auto& node = command.number<std::uint64_t>("NODE", "number of the node");
    command.required();
    const auto& address = command.required("ADDRESS", "host:port of its peer listener");
    const auto& send = command.include(add_send_options);
    command.run([&](CliContext& tool) {
        if (address.find('/') != std::string::npos) {
            fail(
                "{} is not an address such as ev.example:8461: leave out http:// and paths", address
            );
        }
        dispatch(tool, "node.move", json_object({{"node", node}, {"address", address}}), send);
    });
}

void list_nodes(CliContext& tool) {
    Remote remote(tool);
    const auto cluster = remote.get_json("/v1/cluster");
    const JsonValue::Array& nodes = list_of(cluster, "data");
    if (nodes.empty()) {
        fail(Exit::unavailable, "{} shows no nodes", remote.url());
    }
    print_rows(
        tool,
        {"NODE", "MEMBER", "ADDRESS", "VOTES", "ANSWERS"},
        nodes,
        [](const JsonValue& node) {
            const std::string address = text_of(node, "address");
            return std::vector<std::string>{
                std::to_string(number_of(node, "node")),
                text_of(node, "member"),
                address.empty() ? "-" : address,
                flag_of(node, "voter") ? "yes" : "no",
                !flag_of(node, "answers") ? "no"
                : flag_of(node, "leader") ? "yes, leads"
                                          : "yes",
            };
        }
    );
}

}  // namespace

void register_membership(Group& top) {
    Group membership = top.group("membership", "list, add, promote or remove nodes");
    membership.examples(
        "tanji membership list",
        "tanji membership decide --add node-5.json --key governor.pem --also-key second.pem",
        "tanji membership decide --add node-6.json --remove 4 --key governor.pem"
    );
    membership.add("list", "list all memberships, the newest last")
        .examples("tanji membership list")
        .run(list_memberships);
    register_decide_membership(membership);
}

void register_nodes(Group& top) {
    Group nodes = top.group("node", "list nodes or change a node's address");
    nodes.examples("tanji node list", "tanji node move 2 node.metro.example:8461 --key metro.key");
    nodes.add("list", "list the nodes, their addresses, and whether the queried node reaches them")
        .examples("tanji node list --node https://node.metro.example")
        .run(list_nodes);
    register_move_node(nodes);
}

}  // namespace tanji::tools
