#include "ledger/governance/membership_decide.h"

#include "ledger/base/crypto.h"
#include "ledger/carbon/parties/permission.h"
#include "ledger/log/note.h"
#include "ledger/state/store/schema.h"

#include <algorithm>
#include <cassert>
#include <iterator>
#include <set>

namespace tanji::ledger {
namespace {

using Numbers = std::vector<std::uint64_t>;

constexpr std::size_t nodes_at_once_max = 16;

Numbers read_numbers(JsonReader& body, std::string_view name) {
    Numbers numbers;
    body.describe(fmt::format("{}/0", name), FieldKind::integer, 1, node_number_max);
    for (const JsonValue& element : body.elements(name, 0, voters_max + learners_max)) {
        const std::uint64_t* number = element.integer();
        if (number == nullptr || *number == 0 || *number > node_number_max ||
            (!numbers.empty() && numbers.back() >= *number)) {
            body.error(name, "is not an ascending list of node numbers");
            return {};
        }
        numbers.push_back(*number);
    }
    return numbers;
}

std::unexpected<Error> invalid(std::string_view reason, fmt::format_string<> message) {
    return refuse_because(ErrorCode::membership_invalid, std::string(reason), message);
}

bool is_in(const Numbers& list, std::uint64_t node) {
    return std::ranges::binary_search(list, node);
}

// Whether a member would have two nodes. That is only allowed while one of them replaces the other.
bool has_member_twice(
    const MembershipHistory& membership_history,
    const MembershipDecide& decide,
    const OpenDecision& end
) {
    std::multiset<std::string_view> members;
    const auto member_of = [&](std::uint64_t node) -> std::string_view {
        const NodeRow* known = membership_history.node(node);
        return known != nullptr
                   ? known->member
                   : decide.nodes[node - membership_history.nodes.size() - 1].row.member;
    };
    for (const Numbers* list : {&end.voters, &end.learners}) {
        for (const std::uint64_t node : *list) {
            members.insert(member_of(node));
        }
    }
    const auto twice = [&](std::uint64_t node) { return members.count(member_of(node)) > 1; };
    return std::ranges::any_of(decide.promoted, twice) ||
           std::ranges::any_of(decide.nodes, [&](const JoiningNode& node) {
               return twice(node.row.node);
           });
}

JsonValue numbered(std::uint64_t number) {
    return {.value = number};
}
JsonValue worded(std::string text) {
    return {.value = std::move(text)};
}

JsonValue list_of(const MembershipHistory& membership_history, const Numbers& numbers) {
    JsonValue::Array list;
    for (const std::uint64_t number : numbers) {
        const NodeRow& node = *membership_history.node(number);
        list.push_back(
            {.value =
                 JsonValue::Object{
                     {.name = "node", .value = numbered(number)},
                     {.name = "member", .value = worded(node.member)},
                     {.name = "log", .value = worded(node.log)},
                     {.name = "cosign", .value = worded(node.cosign)},
                     {.name = "peer", .value = worded(to_base64(node.peer.view()))},
                 }}
        );
    }
    return {.value = std::move(list)};
}

// Whether the text is host:port.
bool is_address(std::string_view text) {
    const std::size_t colon = text.rfind(':');
    if (colon == std::string_view::npos || colon == 0 || text.contains(' ')) {
        return false;
    }
    const auto port = parse_amount(text.substr(colon + 1));
    return port && *port >= 1 && *port <= 65'535;
}

constexpr std::string_view proof_type = "application/vnd.tanji.key-proof+json";

std::string read_vkey(JsonReader& entry, std::string_view name, NoteKeyType type) {
    std::string text = entry.text(name, 512);
    const auto key = parse_vkey(text);
    if (!key || key->type != type || to_vkey(*key) != text) {
        entry.error(name, "is not a vkey of that kind");
    }
    return text;
}

std::set<PublicKey> known_keys(const MembershipHistory& membership_history) {
    std::set<PublicKey> known;
    for (const NodeRow& node : membership_history.nodes) {
        for (const PublicKey& key : keys_of_node(node)) {
            known.insert(key);
        }
    }
    return known;
}

Numbers joined(const Numbers& a, const Numbers& b) {
    Numbers both;
    std::ranges::set_union(a, b, std::back_inserter(both));
    return both;
}

Numbers without(const Numbers& list, const Numbers& gone) {
    Numbers left;
    std::ranges::set_difference(list, gone, std::back_inserter(left));
    return left;
}

}  // namespace

MembershipDecide MembershipDecide::read(JsonReader& body) {
    MembershipDecide decide;
    decide.base = body.integer("base", 1, (std::uint64_t{1} << 53) - 1);
    body.each_object("nodes", 0, nodes_at_once_max, [&](JsonReader& entry) {
        decide.nodes.push_back(JoiningNode::read(entry));
    });
    decide.promoted = read_numbers(body, "promote");
    decide.removed = read_numbers(body, "remove");
    return decide;
}

OpenDecision MembershipDecide::decision(
    const MembershipHistory& membership_history, const CommandId& id, LeafIndex leaf, TimeMs now
) const {
    const Membership& from = membership_history.newest().membership;
    std::set<std::uint64_t> voters(from.voters.begin(), from.voters.end());
    std::set<std::uint64_t> learners(from.learners.begin(), from.learners.end());
    for (const std::uint64_t node : promoted) {
        learners.erase(node);
        voters.insert(node);
    }
    for (const JoiningNode& node : nodes) {
        (node.voter ? voters : learners).insert(node.row.node);
    }
    for (const std::uint64_t node : removed) {
        voters.erase(node);
        learners.erase(node);
    }
    return {
        .id = id,
        .base = base,
        .voters = {voters.begin(), voters.end()},
        .learners = {learners.begin(), learners.end()},
        .leaf = leaf,
        .until = now + decision_ms_max,
    };
}

// Checks in this order: membership_open, membership_not_next, node_not_next, key_exists,
// key_not_proven, node_unknown, membership_invalid.
Status MembershipDecide::check(const MembershipHistory& membership_history) const {
    const Membership& from = membership_history.newest().membership;
    if (membership_history.decision || from.is_joint()) {
        return refuse(ErrorCode::membership_open, "the decision before is not carried out yet");
    }
    if (base != from.number) {
        return refuse(
            ErrorCode::membership_not_next, "the newest membership is {}, not {}", from.number, base
        );
    }
    TRY(check_new_nodes(membership_history, nodes));
    for (const std::uint64_t node : promoted) {
        if (!is_in(from.learners, node) || is_in(removed, node)) {
            return refuse(
                ErrorCode::node_unknown,
                "node {} is not a learner, or the same decision removes it",
                node
            );
        }
    }
    for (const std::uint64_t node : removed) {
        if (!from.has(node)) {
            return refuse(ErrorCode::node_unknown, "node {} is neither voter nor learner", node);
        }
    }
    const OpenDecision end = decision(membership_history, {}, 0, 0);
    if (end.voters.empty()) {
        return invalid("no_voters", "at least one node has to vote");
    }
    if (end.voters.size() < membership_history.min_cosigners) {
        return invalid("too_few_voters", "there would be fewer voters than required cosignatures");
    }
    if (end.voters.size() > voters_max) {
        return invalid("too_many_voters", "at most 15 nodes vote");
    }
    // New nodes first become learners, together with the current ones.
    if (from.learners.size() + nodes.size() > learners_max) {
        return invalid("too_many_learners", "at most 16 nodes can be learners at a time");
    }
    if (has_member_twice(membership_history, *this, end)) {
        return invalid("member_twice", "a member would have two nodes");
    }
    if (end.voters == from.voters && end.learners == from.learners) {
        return invalid("nothing_changes", "the decision changes nothing");
    }
    return {};
}

Status MembershipDecide::apply(Execution& execution) const {
    TRY(require_governors(execution, "membership"));
    const MembershipHistory membership_history = read_membership_history(execution.state);
    for (const JoiningNode& node : nodes) {
        const auto member = find_member(execution.state, node.row.member);
        if (!member) {
            return refuse(ErrorCode::member_unknown, "no member {}", node.row.member);
        }
        if (member->suspended) {
            return refuse(ErrorCode::member_suspended, "member {} is suspended", node.row.member);
        }
        for (const PublicKey& key : keys_of_node(node.row)) {
            if (find_key(execution.state, key_id(key))) {  // it belongs to a member or an account
                return refuse(ErrorCode::key_exists, "key {} is registered", key_id(key).hex());
            }
        }
    }
    TRY(check(membership_history));
    MembershipHistory after = membership_history;
    for (const JoiningNode& node : nodes) {
        after.nodes.push_back(node.row);
    }
    after.decision = decision(membership_history, execution.id, execution.leaf, execution.now);
    store_change(execution.state, membership_history, after);
    return {};
}

bool add_membership(MembershipHistory& membership_history, const MembershipRow& row) {
    if (membership_history.next() != row.membership) {
        return false;
    }
    membership_history.memberships.push_back(row);
    const Membership& now = row.membership;
    if (membership_history.decision && !now.is_joint() &&
        now.voters == membership_history.decision->voters &&
        now.learners == membership_history.decision->learners) {
        membership_history.decision.reset();
    }
    return true;
}

void store_change(State& state, const MembershipHistory& before, const MembershipHistory& after) {
    for (std::size_t i = before.nodes.size(); i < after.nodes.size(); ++i) {
        save(state, schema::node(after.nodes[i].node), after.nodes[i]);
    }
    for (std::size_t i = before.memberships.size(); i < after.memberships.size(); ++i) {
        const MembershipRow& row = after.memberships[i];
        save(state, schema::membership(row.membership.number), row);
    }
    if (before.decision) {
        const OpenDecision& open = *before.decision;
        state.erase(schema::open_decision());
        state.erase(schema::due(schema::Due::abandon, open.until, open.id.view()));
    }
    if (after.decision) {
        const OpenDecision& open = *after.decision;
        save(state, schema::open_decision(), open);
        // A joint phase that has begun is always completed, so it has no deadline.
        if (!after.newest().membership.is_joint()) {
            state.put(schema::due(schema::Due::abandon, open.until, open.id.view()), {});
        }
    }
}

void abandon_decision(State& state, const CommandId& id) {
    const MembershipHistory before = read_membership_history(state);
    assert(before.decision && before.decision->id == id);
    (void)id;
    MembershipHistory after = before;
    after.decision.reset();
    store_change(state, before, after);
}

JsonValue public_change(const MembershipHistory& membership_history, const MembershipRow& row) {
    const Membership& membership = row.membership;
    return {
        .value =
            JsonValue::Object{
                {.name = "number", .value = numbered(membership.number)},
                {.name = "phase", .value = worded(membership.is_joint() ? "joint" : "final")},
                {.name = "voters", .value = list_of(membership_history, membership.voters)},
                {.name = "old_voters", .value = list_of(membership_history, membership.old_voters)},
                {.name = "learners", .value = list_of(membership_history, membership.learners)},
                {.name = "decision", .value = worded(membership.decision.hex())},
            }
    };
}

// --- Nodes ---

NodeMove NodeMove::read(JsonReader& body) {
    NodeMove move;
    move.node = body.integer("node", 1, 1'000'000);
    move.address = body.text("address", 256);
    if (!move.address.empty() && !is_address(move.address)) {
        body.error("address", "is not host:port");
    }
    return move;
}

Status NodeMove::apply(Execution& execution) const {
    const MembershipHistory membership_history = read_membership_history(execution.state);
    const NodeRow* moved = membership_history.node(node);
    if (moved == nullptr || !membership_history.newest().membership.has(node)) {
        return refuse(ErrorCode::node_unknown, "node {} is neither voter nor learner", node);
    }
    if (!signed_by_member(execution, moved->member) &&
        !signed_by_governor(execution, moved->member)) {
        return refuse(ErrorCode::signatures_insufficient, "{} did not sign", moved->member);
    }
    execution.state.put(schema::node_address(node), address);
    return {};
}

std::vector<PublicKey> keys_of_node(const NodeRow& node) {
    return {parse_vkey(node.log)->key, parse_vkey(node.cosign)->key, node.peer};
}

Bytes key_proof_bytes(
    const Hash& ledger, std::string_view member, std::string_view purpose, const PublicKey& key
) {
    JsonWriter out;
    out.open_object()
        .member("ledger", ledger.hex())
        .member("member", member)
        .member("purpose", purpose)
        .member("public", to_base64(key.view()))
        .close_object();
    return dsse_message(proof_type, out.text());
}

JoiningNode JoiningNode::read(JsonReader& entry) {
    JoiningNode node;
    node.row.node = entry.integer("node", 1, node_number_max);
    node.row.member = entry.slug("member");
    node.row.address = entry.text("address", 256);
    node.row.log = read_vkey(entry, "log", NoteKeyType::log);
    node.row.cosign = read_vkey(entry, "cosign", NoteKeyType::cosign);
    node.row.peer = entry.public_key("peer");
    node.voter = entry.boolean("voter");
    entry.object("proofs", [&](JsonReader& proofs) {
        node.log_proof = proofs.signature("log");
        node.cosign_proof = proofs.signature("cosign");
        node.peer_proof = proofs.signature("peer");
    });
    return node;
}

void write(JsonWriter& out, const JoiningNode& node) {
    out.open_object()
        .member("node", node.row.node)
        .member("member", node.row.member)
        .member("address", node.row.address)
        .member("log", node.row.log)
        .member("cosign", node.row.cosign)
        .member("peer", to_base64(node.row.peer.view()))
        .member("voter", node.voter)
        .name("proofs")
        .open_object()
        .member("log", to_base64(node.log_proof.view()))
        .member("cosign", to_base64(node.cosign_proof.view()))
        .member("peer", to_base64(node.peer_proof.view()))
        .close_object()
        .close_object();
}

bool JoiningNode::is_proven(const Hash& ledger) const {
    struct Proof {
        std::string_view purpose;
        PublicKey key;
        const Signature& signature;
    };
    const std::array<Proof, 3> proofs = {{
        {"log", parse_vkey(row.log)->key, log_proof},
        {"cosign", parse_vkey(row.cosign)->key, cosign_proof},
        {"peer", row.peer, peer_proof},
    }};
    return std::ranges::all_of(proofs, [&](const Proof& proof) {
        return is_acceptable(proof.key) &&
               verify(
                   proof.key,
                   key_proof_bytes(ledger, row.member, proof.purpose, proof.key),
                   proof.signature
               );
    });
}

Status check_new_nodes(
    const MembershipHistory& membership_history, std::span<const JoiningNode> nodes
) {
    std::set<PublicKey> keys = known_keys(membership_history);
    std::uint64_t next = membership_history.nodes.size();
    for (const JoiningNode& node : nodes) {
        if (node.row.node != ++next) {
            return refuse(ErrorCode::node_not_next, "node {} is next, not {}", next, node.row.node);
        }
        for (const PublicKey& key : keys_of_node(node.row)) {
            if (!keys.insert(key).second) {
                return refuse(ErrorCode::key_exists, "key {} is registered", key_id(key).hex());
            }
        }
        if (!node.is_proven(membership_history.ledger) ||
            parse_vkey(node.row.log)->name != membership_history.origin) {
            return refuse(
                ErrorCode::key_not_proven,
                "a key of node {} has no valid proof that it is this member's in this ledger",
                node.row.node
            );
        }
    }
    return {};
}

Membership next_lists(const Membership& now, const OpenDecision& decision) {
    Membership target = now;
    const Numbers known = joined(now.voters, now.learners);
    if (without(decision.voters, known).empty()) {
        target.voters = decision.voters;
        target.learners = decision.learners;
    } else {
        const Numbers coming = without(joined(decision.voters, decision.learners), known);
        target.learners = joined(now.learners, coming);
    }
    return target;
}

}  // namespace tanji::ledger
