#include "node/setup/member_file.h"

#include "ledger/base/ids.h"
#include "ledger/base/json.h"
#include "ledger/log/checkpoint.h"
#include "node/base/file.h"
#include "node/characters/characters.h"

#include <algorithm>
#include <array>
#include <string_view>
#include <utility>

namespace tanji::node {
namespace {

constexpr std::string_view format = "member/1";
constexpr std::string_view signed_as = "tanji/member-file@v1";
constexpr std::size_t file_bytes_max = 16 * 1024;
constexpr std::size_t name_bytes_max = 128;
constexpr std::size_t address_bytes_max = 262;

// The signed part: all fields except the signatures, in this order.
JsonWriter write_fields(const MemberFile& file) {
    JsonWriter out;
    out.open_object().member("tanji", format).member("member", file.member);
    out.name("name").open_object().member("en", file.name_en).member("zh", file.name_zh);
    out.close_object()
        .member("region", file.region)
        .member("key", to_base64(file.key.view()))
        .name("node")
        .open_object()
        .member("address", file.node.address)
        .member("log", to_base64(file.node.log.view()))
        .member("cosign", to_base64(file.node.cosign.view()))
        .member("peer", to_base64(file.node.peer.view()))
        .close_object();
    if (file.draw_key) {
        out.member("draw_key", to_base64(file.draw_key->view()));
    }
    return out;
}

Bytes signed_bytes(const MemberFile& file) {
    return dsse_message(signed_as, write_fields(file).close_object().take());
}

MemberFile read_fields(JsonReader& in, const JsonValue& value) {
    MemberFile file;
    if (in.text("tanji", 32) != format) {
        in.error("tanji", "is not member/1, so `tanjid init --keys-only` did not make this file");
    }
    file.member = in.slug("member");
    if (const auto* name = in.member("name")) {
        JsonReader names(*name, "/name", in.errors());
        file.name_en = names.text("en", name_bytes_max);
        file.name_zh = names.text("zh", name_bytes_max);
        names.finish();
    }
    file.region = in.region("region");
    file.key = in.public_key("key");
    if (const auto* node = in.member("node")) {
        JsonReader keys(*node, "/node", in.errors());
        file.node.address = keys.text("address", address_bytes_max);
        file.node.log = keys.public_key("log");
        file.node.cosign = keys.public_key("cosign");
        file.node.peer = keys.public_key("peer");
        keys.finish();
    }
    if (value.find("draw_key") != nullptr) {
        file.draw_key = in.public_key("draw_key");
    }
    file.node.member = file.member;
    if (!in.errors().any() && value.object() != nullptr && !is_peer_address(file.node.address)) {
        in.error("node", "has no address of the form host:port");
    }
    return file;
}

std::optional<Signature> read_signature(JsonReader& in, std::string_view name) {
    const auto bytes = from_base64(in.text(name, 128));
    return bytes ? Signature::from(*bytes) : std::nullopt;
}

constexpr std::size_t entry_bytes_max = 16 * 1024;

constexpr std::size_t members_bytes_max = 1U << 20U;

}  // namespace

std::string member_file_text(const MemberFile& file, const SigningKey& key, const NodeKeys& node) {
    const Bytes bytes = signed_bytes(file);
    const std::array<std::pair<std::string_view, const SigningKey*>, 4> signers{{
        {"key", &key},
        {"log", &node.log},
        {"cosign", &node.cosign},
        {"peer", &node.peer},
    }};
    JsonWriter out = write_fields(file);
    out.name("signatures").open_object();
    for (const auto& [name, signer] : signers) {
        out.member(name, to_base64(signer->sign(bytes).view()));
    }
    out.close_object().close_object();
    return out.take() + "\n";
}

Result<MemberFile> read_member_file(ByteView text) {
    TRY_ASSIGN(const auto value, parse_json(text));
    JsonErrors errors;
    JsonReader in(value, "", errors);
    MemberFile file = read_fields(in, value);
    const Bytes bytes = signed_bytes(file);
    const std::array<std::pair<std::string_view, PublicKey>, 4> signers{{
        {"key", file.key},
        {"log", file.node.log},
        {"cosign", file.node.cosign},
        {"peer", file.node.peer},
    }};
    if (const auto* signatures = in.member("signatures")) {
        JsonReader signed_by(*signatures, "/signatures", errors);
        for (const auto& [name, key] : signers) {
            const auto signature = read_signature(signed_by, name);
            if (!signature || !verify(key, bytes, *signature)) {
                signed_by.error(name, "is invalid: the file was changed after it was made");
            }
        }
        signed_by.finish();
    }
    in.finish();
    if (errors.any()) {
        return errors.refusal();
    }
    return file;
}

Result<MemberFile> read_member_file_at(const std::string& path) {
    TRY_ASSIGN(const auto text, read_file(path, file_bytes_max));
    if (!text) {
        return refuse(ErrorCode::internal, "there is no file {}", path);
    }
    auto file = read_member_file(characters::decode_lines(*text));
    if (!file) {
        return refuse(
            ErrorCode::internal, "{}: {} {}", path, file.error().pointer, file.error().detail
        );
    }
    return file;
}

std::string joining_file(const std::string& data_dir) {
    return data_dir + "/joining.json";
}

ledger::JoiningNode joining_node(
    const ledger::Genesis& genesis,
    std::uint64_t number,
    const std::string& member,
    const std::string& address,
    bool voter,
    const NodeKeys& keys
) {
    const std::string cosigner = ledger::cosigner_name(genesis.origin, member);
    const auto prove = [&](std::string_view purpose, const SigningKey& key) {
        return key.sign(ledger::key_proof_bytes(genesis.ledger, member, purpose, key.public_key()));
    };
    ledger::JoiningNode node;
    node.row.node = number;
    node.row.member = member;
    node.row.address = address;
    node.row.log = ledger::to_vkey(ledger::log_key(genesis.origin, keys.log.public_key()));
    node.row.cosign = ledger::to_vkey(ledger::cosign_key(cosigner, keys.cosign.public_key()));
    node.row.peer = keys.peer.public_key();
    node.voter = voter;
    node.log_proof = prove("log", keys.log);
    node.cosign_proof = prove("cosign", keys.cosign);
    node.peer_proof = prove("peer", keys.peer);
    return node;
}

std::string to_text(const ledger::JoiningNode& node) {
    JsonWriter out;
    write(out, node);
    return out.take() + "\n";
}

Result<ledger::JoiningNode> read_joining_node(ByteView text) {
    TRY_ASSIGN(const auto value, parse_json(text));
    JsonErrors errors;
    JsonReader reader(value, "", errors);
    auto node = ledger::JoiningNode::read(reader);
    reader.finish();
    if (errors.any()) {
        return errors.refusal();
    }
    return node;
}

Result<ledger::NodeRow> own_entry(
    const ledger::Genesis& genesis, const Config& config, const PublicKey& log
) {
    const std::string vkey = ledger::to_vkey(ledger::log_key(genesis.origin, log));
    const auto listed = std::ranges::find(genesis.nodes, vkey, &ledger::GenesisNode::log);
    if (listed != genesis.nodes.end()) {
        return *ledger::genesis_memberships(genesis).node(listed->node);
    }
    const std::string path = joining_file(config.node.data_dir);
    TRY_ASSIGN(const auto text, read_file(path, entry_bytes_max));
    if (!text) {
        return refuse(
            ErrorCode::internal, "the genesis file lists no node with the log key {}", vkey
        );
    }
    auto joining = read_joining_node(*text);
    if (!joining) {
        return refuse(ErrorCode::internal, "{}: {}", path, joining.error().detail);
    }
    if (joining->row.log != vkey || !joining->is_proven(genesis.ledger)) {
        return refuse(ErrorCode::internal, "{} belongs to other keys or another ledger", path);
    }
    return joining->row;
}

std::string members_file(const std::string& data_dir) {
    return data_dir + "/members";
}

Result<std::optional<std::vector<std::string>>> read_known_members(const std::string& data_dir) {
    TRY_ASSIGN(const auto content, read_file(members_file(data_dir), members_bytes_max));
    if (!content) {
        return std::nullopt;
    }
    std::vector<std::string> members;
    std::string_view left = *content;
    while (!left.empty()) {
        const std::size_t end = std::min(left.find('\n'), left.size());
        if (!is_member_slug(left.substr(0, end))) {
            return refuse(
                ErrorCode::internal, "{} is not a list of members", members_file(data_dir)
            );
        }
        members.emplace_back(left.substr(0, end));
        left.remove_prefix(std::min(end + 1, left.size()));
    }
    return members;
}

Status write_known_members(
    const std::string& data_dir, const std::vector<ledger::Member>& members
) {
    std::vector<std::string> names;
    std::string content;
    for (const ledger::Member& member : members) {
        names.push_back(member.member);
        content += member.member + "\n";
    }
    if (const auto known = read_known_members(data_dir); known && *known == names) {
        return {};
    }
    return write_file(members_file(data_dir), content, 0644, Existing::replace);
}

}  // namespace tanji::node
