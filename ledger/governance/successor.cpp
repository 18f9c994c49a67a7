#include "ledger/governance/successor.h"

#include "ledger/base/json.h"
#include "ledger/governance/membership.h"
#include "ledger/log/checkpoint.h"

#include <algorithm>
#include <functional>
#include <set>
#include <utility>

#include <fmt/format.h>
#include <fmt/ranges.h>

namespace tanji::ledger {
namespace {

constexpr std::string_view plan_type = "application/vnd.tanji.successor+json";
constexpr std::string_view end_type = "application/vnd.tanji.node-end+json";

void write_member_keys(JsonWriter& out, std::string_view name, const std::vector<MemberKey>& keys) {
    out.name(name).open_array();
    for (const MemberKey& each : keys) {
        out.open_object()
            .member("member", each.member)
            .member("public", to_base64(each.key.view()))
            .close_object();
    }
    out.close_array();
}

void write_new_nodes(JsonWriter& out, const std::vector<GenesisNode>& nodes) {
    out.name("nodes").open_array();
    for (const GenesisNode& node : nodes) {
        out.open_object()
            .member("node", node.node)
            .member("member", node.member)
            .member("address", node.address)
            .member("log", node.log)
            .member("cosign", node.cosign)
            .member("peer", to_base64(node.peer.view()))
            .close_object();
    }
    out.close_array();
}

void write_old_voters(JsonWriter& out, const std::vector<OldVoter>& voters) {
    out.name("voters").open_array();
    for (const OldVoter& voter : voters) {
        out.open_object()
            .member("node", voter.node)
            .member("member", voter.member)
            .member("log", to_base64(voter.log.view()))
            .close_object();
    }
    out.close_array();
}

Bytes end_bytes(const SuccessorPlan& plan, std::uint64_t node) {
    JsonWriter out;
    out.open_object()
        .member("ledger", plan.cut.ledger.hex())
        .member("node", node)
        .member("successor", sha256(to_text(plan)).hex())
        .close_object();
    return dsse_message(end_type, out.text());
}

const MemberKey* governor_key(const SuccessorPlan& plan, const KeyId& id) {
    const auto found = std::ranges::find_if(plan.terms.governors, [&](const MemberKey& each) {
        return key_id(each.key) == id;
    });
    return found != plan.terms.governors.end() ? &*found : nullptr;
}

Status check_plan_signatures(const Succession& succession) {
    const Bytes text = dsse_message(plan_type, to_text(succession.plan));
    const PlanSignature* last = nullptr;
    for (const PlanSignature& each : succession.signatures) {
        const MemberKey* governor = governor_key(succession.plan, each.key);
        if (governor == nullptr || !verify(governor->key, text, each.signature)) {
            return refuse(
                ErrorCode::command_malformed,
                "the signature of key {} does not count",
                each.key.hex()
            );
        }
        if (last != nullptr && last->key >= each.key) {
            return refuse(
                ErrorCode::command_malformed, "its signatures are not sorted, or one occurs twice"
            );
        }
        last = &each;
    }
    return {};
}

Status check_ends(const Succession& succession) {
    const SuccessorPlan& plan = succession.plan;
    std::uint64_t last = 0;
    for (const NodeEnd& end : succession.ends) {
        const auto voter = std::ranges::find(plan.terms.voters, end.node, &OldVoter::node);
        if (voter == plan.terms.voters.end() || end.node <= last) {
            return refuse(ErrorCode::command_malformed, "node {} cannot end here", end.node);
        }
        last = end.node;
        const MemberKey* governor = governor_key(plan, end.key);
        const bool by_member = governor != nullptr && governor->member == voter->member;
        if ((!by_member && key_id(voter->log) != end.key) ||
            !verify(
                by_member ? governor->key : voter->log, end_bytes(plan, end.node), end.signature
            )) {
            return refuse(
                ErrorCode::command_malformed, "the end of node {} is not signed", end.node
            );
        }
    }
    return {};
}

constexpr std::string_view successor_head = R"({"tanji":"successor/1")";
constexpr std::string_view before_member = R"(,"before":)";
constexpr std::size_t governor_keys_max = 4'096;
constexpr std::size_t reason_bytes_max = 1'000;

// All members but `before`. The object stays open.
JsonWriter write_own_part(const Succession& succession) {
    JsonWriter out;
    out.open_object().member("tanji", "successor/1").name("plan").raw(to_text(succession.plan));
    out.name("signatures").open_array();
    for (const PlanSignature& each : succession.signatures) {
        out.open_object()
            .member("key", each.key.hex())
            .member("signature", to_base64(each.signature.view()))
            .close_object();
    }
    out.close_array().name("ended").open_array();
    for (const NodeEnd& end : succession.ends) {
        out.open_object()
            .member("node", end.node)
            .member("key", end.key.hex())
            .member("signature", to_base64(end.signature.view()))
            .close_object();
    }
    out.close_array();
    return out;
}

std::vector<MemberKey> read_member_keys(JsonReader& in, std::string_view name) {
    std::vector<MemberKey> keys;
    in.each_object(name, 0, governor_keys_max, [&](JsonReader& each) {
        keys.push_back({.member = each.slug("member"), .key = each.public_key("public")});
        if (!is_acceptable(keys.back().key)) {
            each.error("public", "is not an acceptable Ed25519 public key");
        }
    });
    if (std::ranges::adjacent_find(keys, std::greater_equal()) != keys.end()) {
        in.error(name, "are not sorted");
    }
    return keys;
}

std::string read_named_vkey(JsonReader& in, std::string_view name, NoteKeyType type) {
    std::string text = in.text(name, 512);
    const auto key = parse_vkey(text);
    if (!key || key->type != type || to_vkey(*key) != text || !is_acceptable(key->key)) {
        in.error(name, "is not a vkey of that kind");
    }
    return text;
}

std::vector<GenesisNode> read_new_nodes(JsonReader& in, const std::string& origin) {
    std::vector<GenesisNode> nodes;
    in.each_object("nodes", 0, voters_max, [&](JsonReader& each) {
        GenesisNode node;
        node.node = each.integer("node", 1, voters_max);
        if (node.node != nodes.size() + 1) {
            each.error("node", "is not 1, 2, … in order");
        }
        node.member = each.slug("member");
        node.address = each.text("address", 256);
        node.log = read_named_vkey(each, "log", NoteKeyType::log);
        node.cosign = read_named_vkey(each, "cosign", NoteKeyType::cosign);
        node.peer = each.public_key("peer");
        const auto log = parse_vkey(node.log);
        if (log && log->name != origin) {
            each.error("log", "is not named as the origin");
        }
        nodes.push_back(std::move(node));
    });
    if (nodes.empty()) {
        in.error("nodes", "are missing");
    }
    return nodes;
}

SuccessorPlan read_plan(JsonReader& in) {
    SuccessorPlan plan;
    plan.cut.ledger = in.digest("ledger");
    plan.cut.block = in.integer("block", 1, json_integer_max);
    plan.cut.block_hash = in.digest("hash");
    plan.cut.time = in.time("time");
    plan.cut.size = in.integer("size", 1, json_integer_max);
    plan.cut.root = in.digest("root");
    plan.cut.state = in.digest("state");
    plan.origin = in.text("origin", 255);
    if (!is_note_name(plan.origin)) {
        in.error("origin", "is not the name of a log");
    }
    plan.time = in.time("begins");
    if (plan.time < plan.cut.time) {
        in.error("begins", "is before the last block of the old ledger");
    }
    plan.reason = in.text("reason", reason_bytes_max);
    plan.nodes = read_new_nodes(in, plan.origin);
    plan.keys = read_member_keys(in, "keys");
    in.each_object("revoked", 0, governor_keys_max, [&](JsonReader& each) {
        plan.revoked.push_back(each.fixed<KeyId>("key"));
    });
    if (std::ranges::adjacent_find(plan.revoked, std::greater_equal()) != plan.revoked.end()) {
        in.error("revoked", "are not sorted");
    }
    plan.terms.governors = read_member_keys(in, "governors");
    plan.terms.signatures = in.integer("signatures", 1, governor_keys_max);
    in.each_object("voters", 0, 2 * voters_max, [&](JsonReader& each) {
        plan.terms.voters.push_back(
            {.node = each.integer("node", 1, json_integer_max),
             .member = each.slug("member"),
             .log = each.public_key("log")}
        );
    });
    plan.terms.ends = in.integer("ends", 1, 2 * voters_max);
    in.finish();
    return plan;
}

// Which old keys a node may keep depends on the state, so check_plan decides that.
bool has_key_twice(const SuccessorPlan& plan) {
    std::set<PublicKey> keys;
    std::set<std::string> members;
    return std::ranges::any_of(plan.nodes, [&](const GenesisNode& node) {
        return !keys.insert(parse_vkey(node.log)->key).second ||
               !keys.insert(parse_vkey(node.cosign)->key).second ||
               !keys.insert(node.peer).second || !members.insert(node.member).second;
    });
}

std::unexpected<Error> bad_successor(std::string_view why) {
    return refuse(ErrorCode::command_malformed, "the successor file is invalid: {}", why);
}

}  // namespace

std::string to_text(const SuccessorPlan& plan) {
    JsonWriter out;
    out.open_object()
        .member("ledger", plan.cut.ledger.hex())
        .member("block", plan.cut.block)
        .member("hash", plan.cut.block_hash.hex())
        .member("time", static_cast<std::uint64_t>(plan.cut.time))
        .member("size", plan.cut.size)
        .member("root", plan.cut.root.hex())
        .member("state", plan.cut.state.hex())
        .member("origin", plan.origin)
        .member("begins", static_cast<std::uint64_t>(plan.time))
        .member("reason", plan.reason);
    write_new_nodes(out, plan.nodes);
    write_member_keys(out, "keys", plan.keys);
    out.name("revoked").open_array();
    for (const KeyId& key : plan.revoked) {
        out.open_object().member("key", key.hex()).close_object();
    }
    out.close_array();
    write_member_keys(out, "governors", plan.terms.governors);
    out.member("signatures", plan.terms.signatures);
    write_old_voters(out, plan.terms.voters);
    out.member("ends", plan.terms.ends).close_object();
    return out.take();
}

Signature sign_plan(const SuccessorPlan& plan, const SigningKey& key) {
    return key.sign(dsse_message(plan_type, to_text(plan)));
}

Signature sign_end(const SuccessorPlan& plan, std::uint64_t node, const SigningKey& key) {
    return key.sign(end_bytes(plan, node));
}

Status Succession::check_signatures() const {
    auto checked = check_plan_signatures(*this);
    return checked ? check_ends(*this) : checked;
}

std::vector<std::string> Succession::signed_by() const {
    std::set<std::string> members;
    for (const PlanSignature& each : signatures) {
        members.insert(governor_key(plan, each.key)->member);
    }
    return {members.begin(), members.end()};
}

std::vector<std::string> Succession::unsigned_by() const {
    std::set<std::string> members;
    for (const MemberKey& each : plan.terms.governors) {
        members.insert(each.member);
    }
    for (const std::string& member : signed_by()) {
        members.erase(member);
    }
    return {members.begin(), members.end()};
}

Status Succession::check_complete() const {
    if (signed_by().size() < plan.terms.signatures) {
        return refuse(
            ErrorCode::signatures_insufficient,
            "{} of {} governors signed the successor file; missing: {}",
            signed_by().size(),
            plan.terms.signatures,
            fmt::join(unsigned_by(), ", ")
        );
    }
    if (ends.size() < plan.terms.ends) {
        return refuse(
            ErrorCode::signatures_insufficient,
            "{} of {} old nodes have ended: the old ledger could go on beside the new one",
            ends.size(),
            plan.terms.ends
        );
    }
    return {};
}

const Genesis& first_genesis(const Genesis& genesis) {
    const Genesis* first = &genesis;
    while (first->succession != nullptr) {
        first = &first->succession->before;
    }
    return *first;
}

std::vector<const Genesis*> ledgers_before(const Genesis& genesis) {
    std::vector<const Genesis*> before;
    for (const Genesis* one = &genesis; one->succession != nullptr;) {
        one = &one->succession->before;
        before.push_back(one);
    }
    std::ranges::reverse(before);
    return before;
}

const Hash& ledger_at(const Genesis& genesis, BlockIndex block) {
    const Genesis* one = &genesis;
    while (one->succession != nullptr && block <= one->succession->plan.cut.block) {
        one = &one->succession->before;
    }
    return one->ledger;
}

const Cut* cut_at(const Genesis& genesis, TreeSize size) {
    for (const Genesis* one = &genesis; one->succession != nullptr;
         one = &one->succession->before) {
        if (one->succession->plan.cut.size == size) {
            return &one->succession->plan.cut;
        }
    }
    return nullptr;
}

BlockIndex first_block(const Genesis& genesis) {
    return genesis.succession != nullptr ? genesis.succession->plan.cut.block + 1 : 1;
}

bool is_successor_file(ByteView file) {
    return file.starts_with(successor_head);
}

// The file of the ledger before stands at the end, as it is but for its line feed. So its bytes and
// its id can be read from here.
Result<Succession> read_succession(ByteView file) {
    if (file.size() > successor_bytes_max) {
        return refuse(
            ErrorCode::command_too_large,
            "a successor file has at most {} bytes",
            successor_bytes_max
        );
    }
    const std::size_t at = file.find(before_member);
    if (!is_successor_file(file) || !file.ends_with("}\n") || at == ByteView::npos) {
        return bad_successor("`tanjid successor plan` did not write it");
    }
    const ByteView own = file.substr(0, at);
    const ByteView rest = file.substr(at + before_member.size());
    TRY_ASSIGN(auto before, read_genesis(Bytes(rest.substr(0, rest.size() - 2)) + "\n"));
    TRY_ASSIGN(const auto value, parse_json(Bytes(own) + "}"));
    JsonErrors errors;
    JsonReader in(value, "", errors);
    in.text("tanji", 32);
    Succession succession;
    succession.before = std::move(before);
    if (const JsonValue* plan = in.member("plan")) {
        JsonReader reader(*plan, "/plan", errors);
        succession.plan = read_plan(reader);
    }
    in.each_object("signatures", 0, governor_keys_max, [&](JsonReader& each) {
        succession.signatures.push_back(
            {.key = each.fixed<KeyId>("key"), .signature = each.signature("signature")}
        );
    });
    in.each_object("ended", 0, 2 * voters_max, [&](JsonReader& each) {
        succession.ends.push_back(
            {.node = each.integer("node", 1, json_integer_max),
             .key = each.fixed<KeyId>("key"),
             .signature = each.signature("signature")}
        );
    });
    in.finish();
    if (errors.any()) {
        return errors.refusal();
    }
    if (to_file(succession) != file) {
        return bad_successor("it was changed after `tanjid successor` wrote it");
    }
    if (succession.plan.cut.ledger != succession.before.ledger) {
        return bad_successor("it has the file of another ledger");
    }
    if (has_key_twice(succession.plan)) {
        return bad_successor("a member or a key occurs twice");
    }
    if (const auto checked = succession.check_signatures(); !checked) {
        return bad_successor(checked.error().detail);
    }
    return succession;
}

std::string to_text(const Succession& succession) {
    return write_own_part(succession).close_object().take();
}

std::string to_file(const Succession& succession) {
    const ByteView before = succession.before.file;
    std::string file = write_own_part(succession).take();
    file += before_member;
    file += before.substr(0, before.size() - 1);
    return file + "}\n";
}

Result<Genesis> read_successor(ByteView file) {
    TRY_ASSIGN(auto succession, read_succession(file));
    TRY(succession.check_complete());
    Genesis genesis = succession.before;
    genesis.ledger = sha256(file);
    genesis.file = file;
    genesis.origin = succession.plan.origin;
    genesis.time = succession.plan.time;
    genesis.nodes = succession.plan.nodes;
    if (genesis.min_cosigners) {
        genesis.min_cosigners =
            std::min<std::uint64_t>(*genesis.min_cosigners, genesis.nodes.size());
    }
    genesis.succession = std::make_shared<const Succession>(std::move(succession));
    return genesis;
}

}  // namespace tanji::ledger
