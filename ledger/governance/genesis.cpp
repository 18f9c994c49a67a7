#include "ledger/governance/genesis.h"

#include "ledger/base/crypto.h"
#include "ledger/base/json.h"
#include "ledger/carbon/parties/anonymity_set.h"
#include "ledger/governance/membership.h"
#include "ledger/governance/successor.h"
#include "ledger/governance/terms.h"
#include "ledger/log/checkpoint.h"
#include "ledger/log/envelope.h"
#include "ledger/log/policy.h"
#include "ledger/state/store/schema.h"

#include <algorithm>
#include <array>
#include <set>
#include <utility>

namespace tanji::ledger {
namespace {

constexpr std::array<std::string_view, 1> suites = {"ed25519-sha256"};
constexpr std::array<std::string_view, 1> formats = {"genesis/1"};
constexpr std::array<std::string_view, 2> key_purposes = {"command", "governor"};

class GenesisReader {
public:
    GenesisReader(const JsonValue& value, JsonErrors& errors)
        : in_(value, "", errors),
          has_draw_keys_(value.find("draw_keys") != nullptr) {}

    Genesis read();

private:
    TimeMs read_until(JsonReader& in);
    void read_member(JsonReader& in);
    void read_key(JsonReader& in, const std::string& member);
    RoleGrant read_grant(JsonReader& in);
    void read_draw_key(JsonReader& in);
    void read_node(JsonReader& in);
    void read_scheme(JsonReader& in);
    void read_thresholds();
    void read_event_keys();
    void read_settings();
    void claim(JsonReader& in, std::string_view name, const PublicKey& key);
    std::string read_vkey(JsonReader& in, std::string_view name, NoteKeyType type);
    bool is_member(std::string_view slug) const;

    JsonReader in_;
    bool has_draw_keys_;
    Genesis genesis_;
    std::set<PublicKey> public_keys_;
};

TimeMs GenesisReader::read_until(JsonReader& in) {
    return in.is_null("until") ? time_never : in.time("until");
}

void GenesisReader::claim(JsonReader& in, std::string_view name, const PublicKey& key) {
    if (!public_keys_.insert(key).second) {
        in.error(name, "occurs twice");
    }
    if (!is_acceptable(key)) {
        in.error(name, "is not an acceptable Ed25519 public key");
    }
}

bool GenesisReader::is_member(std::string_view slug) const {
    return std::ranges::find(genesis_.members, slug, &Member::member) != genesis_.members.end();
}

void GenesisReader::read_key(JsonReader& in, const std::string& member) {
    KeyRow key;
    key.owner = member;
    for (const JsonValue& purpose : in.elements("purposes", 1, 2)) {
        const std::string word = purpose.string() != nullptr ? *purpose.string() : "";
        if (std::ranges::find(key_purposes, word) == key_purposes.end()) {
            in.error("purposes", "are command and governor");
        }
        (word == "command" ? key.command : key.governor) = true;
    }
    key.key = in.public_key("public");
    claim(in, "public", key.key);
    key.from = in.time("from");
    key.until = read_until(in);
    genesis_.keys.push_back(std::move(key));
}

RoleGrant GenesisReader::read_grant(JsonReader& in) {
    RoleGrant grant;
    auto role = role_of(in.text("role", 32));
    if (!role || (*role == Role::acquirer && older_rules::has_fixed_members(genesis_.rules))) {
        in.error("role", "is not a role");
    }
    grant.role = role.value_or(Role::operator_);
    grant.scope = in.slugs("scope");
    if (!in.is_null("rank")) {
        const auto rank = rank_of(in.text("rank", 32));
        if (!rank) {
            in.error("rank", "is not one of operator, payer, app");
        }
        grant.rank = rank.value_or(Rank::none);
    }
    grant.from = in.time("from");
    grant.until = read_until(in);
    return grant;
}

void GenesisReader::read_member(JsonReader& in) {
    Member member;
    member.member = in.slug("member");
    if (!is_member_slug(member.member)) {
        in.error("member", "may not name a member");
    }
    if (!genesis_.members.empty() && genesis_.members.back().member >= member.member) {
        in.error("member", "does not ascend");
    }
    read_bilingual(in, "name", member.name_en, member.name_zh);
    member.region = in.region("region");
    in.each_object("keys", 0, 16, [&](JsonReader& key) { read_key(key, member.member); });
    in.each_object("roles", 0, 64, [&](JsonReader& role) {
        member.roles.push_back(read_grant(role));
    });
    genesis_.members.push_back(std::move(member));
}

void GenesisReader::read_draw_key(JsonReader& in) {
    const std::string member = in.slug("member");
    if (!is_member(member)) {
        in.error("member", "is not a member");
    }
    if (!genesis_.draw_keys.empty() && genesis_.draw_keys.rbegin()->first >= member) {
        in.error("member", "does not ascend");
    }
    const PublicKey key = in.public_key("key");
    claim(in, "key", key);
    genesis_.draw_keys.emplace(member, key);
}

std::string GenesisReader::read_vkey(JsonReader& in, std::string_view name, NoteKeyType type) {
    std::string text = in.text(name, 512);
    const auto key = parse_vkey(text);
    if (!key || key->type != type) {
        in.error(name, "is not a vkey of that kind");
        return text;
    }
    if (type == NoteKeyType::log && key->name != genesis_.origin) {
        in.error(name, "is not named as the origin");
    }
    claim(in, name, key->key);
    return text;
}

void GenesisReader::read_node(JsonReader& in) {
    GenesisNode node;
    node.node = in.integer("node", 1, 1'000'000);
    if (node.node != genesis_.nodes.size() + 1) {
        in.error("node", "is not 1, 2, … in order");
    }
    node.member = in.slug("member");
    if (!is_member(node.member)) {
        in.error("member", "is not a member");
    }
    node.address = in.text("address", 256);
    node.log = read_vkey(in, "log", NoteKeyType::log);
    node.cosign = read_vkey(in, "cosign", NoteKeyType::cosign);
    node.peer = in.public_key("peer");
    claim(in, "peer", node.peer);
    node.voter = in.boolean("voter");
    genesis_.nodes.push_back(std::move(node));
}

void GenesisReader::read_scheme(JsonReader& in) {
    Scheme scheme = ledger::read_scheme(in);
    if (!genesis_.schemes.empty() && genesis_.schemes.back().scheme >= scheme.scheme) {
        in.error("scheme", "does not ascend");
    }
    if (!scheme.registrar.empty() && !is_member(scheme.registrar)) {
        in.error("registrar", "is not a member");
    }
    genesis_.schemes.push_back(std::move(scheme));
}

void GenesisReader::read_thresholds() {
    in_.object("thresholds", [&](JsonReader& in) {
        for (const std::string_view action : governed_actions(genesis_.rules)) {
            const auto threshold = threshold_named(in.text(action, 32));
            if (!threshold) {
                in.error(action, "is none of majority, two-thirds, all");
            }
            genesis_.thresholds[std::string(action)] = threshold.value_or(Threshold::all);
        }
    });
}

void GenesisReader::read_event_keys() {
    in_.each_object("event_keys", 0, 200, [&](JsonReader& in) {
        EventKey key = {.year = in.integer("year", 1970, 9999), .digest = in.digest("digest")};
        if (!genesis_.event_keys.empty() && genesis_.event_keys.back().year >= key.year) {
            in.error("year", "does not ascend");
        }
        genesis_.event_keys.push_back(key);
    });
}

void GenesisReader::read_settings() {
    in_.object("consensus", [&](JsonReader& in) {
        genesis_.snapshot_every_blocks = in.integer("snapshot_every_blocks", 1, 1'000'000'000);
        if (!in.is_null("min_cosigners")) {
            genesis_.min_cosigners = in.integer("min_cosigners", 1, voters_max);
        }
    });
    in_.object("privacy", [&](JsonReader& in) {
        genesis_.k_anonymity = in.integer("k_anonymity", 1, 1'000'000);
    });
}

Genesis GenesisReader::read() {
    in_.word("tanji", formats);
    read_bilingual(in_, "name", genesis_.name_en, genesis_.name_zh);
    genesis_.origin = in_.text("origin", 255);
    if (!is_note_name(genesis_.origin)) {
        in_.error("origin", "is not the name of a log");
    }
    genesis_.time = in_.time("time");
    in_.word("suite", suites);
    genesis_.rules = in_.integer("rules", 1, UINT32_MAX);
    if (genesis_.rules > newest_rules) {
        in_.error(
            "rules",
            "is {}, and this program knows rules 1 to {}: install a release of Tanji that knows "
            "rules {}",
            genesis_.rules,
            newest_rules,
            genesis_.rules
        );
    }
    // Offsets west of Greenwich are not possible here, because strict JSON has no negative numbers.
    // Such a ledger sets the offsets in its methodologies.
    genesis_.utc_offset_minutes = static_cast<int>(in_.integer("utc_offset_minutes", 0, 840));
    in_.each_object("members", 0, 1'000, [&](JsonReader& in) { read_member(in); });
    if (!older_rules::can_lose_governors(genesis_.rules) && !genesis_.keeps_governors()) {
        in_.error("members", "have no governor key without an end");
    }
    if (has_draw_keys_ && !older_rules::lacks_attestation_methods(genesis_.rules)) {
        in_.each_object("draw_keys", 1, 1'000, [&](JsonReader& in) { read_draw_key(in); });
    }
    in_.each_object("nodes", 0, 64, [&](JsonReader& in) { read_node(in); });
    in_.each_object("schemes", 0, 64, [&](JsonReader& in) { read_scheme(in); });
    read_thresholds();
    read_event_keys();
    read_settings();
    in_.finish();
    const auto voters = std::ranges::count(genesis_.nodes, true, &GenesisNode::voter);
    if (voters < 1 || voters > static_cast<std::ptrdiff_t>(voters_max)) {
        in_.error("nodes", "have not 1..15 voters");
    } else if (std::cmp_greater(genesis_.min_cosigners.value_or(0), voters)) {
        in_.error("consensus", "has more min_cosigners than there are voters");
    }
    return std::move(genesis_);
}

}  // namespace

bool Genesis::keeps_governors() const {
    return std::ranges::any_of(keys, [](const KeyRow& key) {
        return key.governor && key.until == time_never;
    });
}

std::string Genesis::policy() const {
    std::vector<PolicyVoter> voters;
    for (const GenesisNode& node : nodes) {
        if (node.voter) {
            voters.push_back({
                .member = node.member,
                .log = *parse_vkey(node.log),
                .cosign = *parse_vkey(node.cosign),
            });
        }
    }
    return policy_text(1, 0, voters, {}, min_cosigners.value_or(0));
}

Result<Genesis> read_genesis(ByteView file) {
    if (is_successor_file(file)) {
        return read_successor(file);
    }
    if (file.size() > genesis_bytes_max) {
        return refuse(
            ErrorCode::command_too_large, "a genesis file has at most {} bytes", genesis_bytes_max
        );
    }
    // Leaf 0 contains the text as a JSON string, in which these characters take two bytes.
    constexpr std::string_view escaped = "\"\\\n\r\t";
    const auto grown = std::ranges::count_if(file, [&](char c) { return escaped.contains(c); });
    if (file.size() + static_cast<std::size_t>(grown) > escaped_payload_bytes_max) {
        return refuse(ErrorCode::command_too_large, "the genesis file does not fit into a leaf");
    }
    if (!file.ends_with('\n')) {
        return refuse(ErrorCode::command_malformed, "a genesis file ends in a line feed");
    }
    TRY_ASSIGN(const auto value, parse_json(file));
    JsonErrors errors;
    Genesis genesis = GenesisReader(value, errors).read();
    if (errors.any()) {
        return errors.refusal();
    }
    genesis.ledger = sha256(file);
    genesis.file = file;
    return genesis;
}

void store_genesis(State& state, const Genesis& genesis) {
    state.put(schema::genesis(), genesis.file);
    for (const Member& member : genesis.members) {
        save(state, schema::member(member.member), member);
    }
    for (const KeyRow& key : genesis.keys) {
        save(state, schema::key(key_id(key.key)), key);
    }
    for (const auto& [member, key] : genesis.draw_keys) {
        save_draw_key(state, member, 0, key);
    }
    if (!older_rules::has_fixed_members(genesis.rules)) {
        list_member_keys(state);
    }
    for (const Scheme& scheme : genesis.schemes) {
        save(state, schema::scheme(scheme.scheme), scheme);
    }
    for (const auto& [action, threshold] : genesis.thresholds) {
        save_threshold(state, action, threshold);
    }
    if (!older_rules::lacks_k_anonymity(genesis.rules)) {
        store_anonymity_threshold(state, genesis.k_anonymity);
    }
}

}  // namespace tanji::ledger
