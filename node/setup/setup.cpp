#include "node/setup/setup.h"

#include "ledger/governance/successor.h"
#include "ledger/log/checkpoint.h"
#include "ledger/log/sample.h"
#include "ledger/state/execution/decoded_block.h"
#include "node/base/file.h"
#include "node/characters/characters.h"
#include "node/permissions/permissions.h"
#include "node/setup/member_file.h"

#include <algorithm>
#include <array>
#include <cassert>
#include <cerrno>
#include <cstdlib>
#include <filesystem>
#include <string_view>
#include <utility>

#include <fmt/format.h>
#include <sys/stat.h>
#include <unistd.h>

namespace tanji::node {
namespace {

constexpr mode_t folder_mode = 0755;

std::string member_key_path(const InitRequest& request) {
    return fmt::format("{}/{}.key", request.out, request.member);
}

// The genesis file of a consortium with only this node.
Result<std::string> found_alone(
    const InitRequest& request, const NodeKeys& keys, std::vector<std::string>& written
) {
    TRY_ASSIGN(const auto key, provide_key(member_key_path(request), written));
    const auto or_slug = [&](const std::string& text) {
        return text.empty() ? request.member : text;
    };
    std::vector<Founder> founders = request.others;
    founders.push_back(
        {.member = request.member,
         .name_en = or_slug(request.name_en),
         .name_zh = or_slug(request.name_zh),
         .region = request.region,
         .key = key.public_key(),
         .roles = request.roles}
    );
    if (request.roles.empty()) {
        founders.back().roles = {{.role = ledger::Role::operator_, .scope = {}}};
    }
    const std::string origin =
        request.origin.empty() ? request.member + ".example/ledger" : request.origin;
    ledger::Genesis genesis = make_genesis(
        or_slug(request.name_en),
        or_slug(request.name_zh),
        origin,
        request.time,
        std::move(founders),
        request.schemes
    );
    genesis.rules = request.rules;
    add_node(genesis, public_part(request.member, request.address, keys));
    return genesis_text(genesis);
}

Status write_new(
    const std::string& path, std::string_view text, std::vector<std::string>& written
) {
    auto done = write_file(path, text, public_mode, Existing::refuse);
    if (done) {
        written.push_back(path);
    }
    return done;
}

// Every member has the same genesis file, so a copy may already be there.
Status write_genesis(
    const std::string& path, std::string_view text, std::vector<std::string>& written
) {
    const auto there = read_file(path, ledger::successor_bytes_max);
    if (there && *there && **there == text) {
        return {};
    }
    return write_new(path, text, written);
}

// The service runs as its own user and has to read this folder. Key files keep their own mode.
Status make_readable_folder(const std::string& path) {
    if (exists(path)) {
        return {};
    }
    auto made = make_directory(path);
    if (made && ::chmod(path.c_str(), folder_mode) != 0) {
        return refuse(
            ErrorCode::internal, "cannot open {} to others: {}", path, errno_message(errno)
        );
    }
    return made;
}

// Root may have filled a service's folder. The service must never get the member's key.
void hand_over_data(const InitRequest& request) {
    namespace fs = std::filesystem;
    std::error_code none;
    for (const auto& entry : fs::recursive_directory_iterator(request.data_dir, none)) {
        if (!fs::equivalent(entry, member_key_path(request), none)) {
            give_to_service(entry);
        }
    }
}

Status check_request(const InitRequest& request) {
    if (!is_member_slug(request.member)) {
        return refuse(
            ErrorCode::internal, "`{}` cannot name a member: {}", request.member, member_slug_rule
        );
    }
    const std::array<std::pair<std::string_view, std::string_view>, 4> addresses{{
        {"--address", request.address},
        {"--listen", request.listen},
        {"--peers", request.settings.peers.listen},
        {"--admin", request.settings.admin.listen},
    }};
    for (const auto& [option, address] : addresses) {
        if (!is_listen_address(address)) {
            return refuse(
                ErrorCode::internal,
                "{} {}: is not host:port (IPv6 addresses need brackets)",
                option,
                address
            );
        }
    }
    return {};
}

// Refuses if one of these files exists already. Called before anything is written.
Status check_free(const InitRequest& request) {
    const DataDirectory directory{request.data_dir};
    for (const std::string& path :
         {request.out + "/node.toml",
          directory.identity(),
          directory.superblock(),
          directory.log(),
          directory.ledger()}) {
        if (exists(path)) {
            return refuse(ErrorCode::internal, "{} already exists", path);
        }
    }
    return {};
}

// Removes what an unsuccessful `create_storage` left. REQUIRES: none of it existed before.
void remove_storage(const DataDirectory& directory) {
    for (const std::string& path :
         {directory.identity(), directory.superblock(), directory.log(), directory.ledger()}) {
        static_cast<void>(remove_folder(path));  // report only the first error
    }
}

// The identity has no log key until the node has its state. Otherwise an interrupted `tanjid init`
// would leave a node that starts with an empty ledger.
Status create_filled(
    const DataDirectory& directory,
    const NodeIdentity& identity,
    const FirstBlock& first,
    const InitRequest& request
) {
    auto status = create_storage(directory, {identity.ledger, identity.node, {}}, first);
    status = status ? request.fill(directory, identity) : status;
    return status
               ? write_file(
                     directory.identity(), identity_text(identity), secret_mode, Existing::replace
                 )
               : status;
}

// Deletes the written files in its destructor, unless commit() was called.
class AllOrNothing {
public:
    explicit AllOrNothing(const std::vector<std::string>& written) : written_(written) {}
    ~AllOrNothing() {
        for (const std::string& path : done_ ? std::vector<std::string>{} : written_) {
            ::unlink(path.c_str());
        }
    }
    AllOrNothing(const AllOrNothing&) = delete;
    AllOrNothing& operator=(const AllOrNothing&) = delete;

    void commit() { done_ = true; }

private:
    const std::vector<std::string>& written_;
    bool done_ = false;
};

// Writes the node's entry, once for the node itself and once for the governors who have to sign it.
Result<std::uint64_t> introduce(
    const InitRequest& request,
    ByteView file,
    const NodeKeys& keys,
    std::vector<std::string>& written
) {
    TRY_ASSIGN(const auto genesis, ledger::read_genesis(file));
    if (request.join <= genesis.nodes.size()) {
        return refuse(
            ErrorCode::internal, "genesis already names node {}: choose a new number", request.join
        );
    }
    // The genesis file need not name the member: it may have been admitted later.
    const std::string entry = to_text(
        joining_node(genesis, request.join, request.member, request.address, !request.learner, keys)
    );
    auto status = write_new(joining_file(request.data_dir), entry, written);
    if (status) {
        const auto path = fmt::format("{}/node-{}.json", request.out, request.join);
        status = write_new(path, entry, written);
    }
    TRY(status);
    return request.join;
}

constexpr std::size_t key_bytes_max = 16 * 1024;

std::string key_path(const std::string& folder, std::string_view name) {
    return fmt::format("{}/{}.key", folder, name);
}

}  // namespace

FoundingNode public_part(
    const std::string& member, const std::string& address, const NodeKeys& keys
) {
    return {
        .member = member,
        .address = address,
        .log = keys.log.public_key(),
        .cosign = keys.cosign.public_key(),
        .peer = keys.peer.public_key(),
    };
}

void add_node(ledger::Genesis& genesis, const FoundingNode& node) {
    const std::string cosigner = ledger::cosigner_name(genesis.origin, node.member);
    genesis.nodes.push_back(
        {.node = genesis.nodes.size() + 1,
         .member = node.member,
         .address = node.address,
         .log = ledger::to_vkey(ledger::log_key(genesis.origin, node.log)),
         .cosign = ledger::to_vkey(ledger::cosign_key(cosigner, node.cosign)),
         .peer = node.peer}
    );
}

Result<std::uint64_t> node_with_log_key(ByteView genesis, const PublicKey& log_key) {
    TRY_ASSIGN(auto read, ledger::read_genesis(genesis));
    const std::string vkey = ledger::to_vkey(ledger::log_key(read.origin, log_key));
    const auto found = std::ranges::find(read.nodes, vkey, &ledger::GenesisNode::log);
    if (found == read.nodes.end()) {
        return refuse(
            ErrorCode::internal, "the genesis file lists no node with the log key {}", vkey
        );
    }
    return found->node;
}

Result<FirstBlock> first_block_of(ByteView file) {
    TRY_ASSIGN(const auto genesis, ledger::read_genesis(file));
    FirstBlock first;
    first.bytes = ledger::genesis_block(file, genesis.time);
    const auto header =
        ledger::decode_header(ByteView(first.bytes).substr(0, ledger::header_bytes));
    first.hash = ledger::hash_of(*header);
    return first;
}

Config node_config(const InitRequest& request) {
    Config config = request.settings;
    config.node.member = request.member;
    config.node.data_dir = absolute_path(request.data_dir);
    config.node.genesis = absolute_path(request.out + "/genesis.json");
    config.api.listen = request.listen;
    config.api.cors_origins = {"*"};  // as at a founder's node: a saved till has no origin
    return config;
}

Result<InitDone> init_node(const InitRequest& request, const MakeFirstBlock& first_block) {
    TRY(check_request(request));
    TRY(check_free(request));
    InitDone done;
    AllOrNothing written(done.files);
    TRY(make_readable_folder(request.out));
    const DataDirectory directory{request.data_dir};
    TRY_ASSIGN(const auto keys, provide_node_keys(directory.keys(), done.files));
    TRY_ASSIGN(
        auto genesis,
        request.genesis.empty() ? found_alone(request, keys, done.files)
                                : Result<std::string>(request.genesis)
    );
    const auto node = request.join == 0 ? node_with_log_key(genesis, keys.log.public_key())
                                        : introduce(request, genesis, keys, done.files);
    TRY_ASSIGN(const auto first, node ? first_block(genesis) : std::unexpected(node.error()));
    done.ledger = sha256(genesis);
    done.node = *node;

    const Config config = node_config(request);
    auto status = write_genesis(config.node.genesis, genesis, done.files);
    if (status) {
        status = write_new(request.out + "/node.toml", commented_node_toml(config), done.files);
    }
    if (status && ledger::is_successor_file(genesis)) {
        status =
            write_file(directory.awaits_all_clear(done.ledger), "", public_mode, Existing::replace);
    }
    if (status) {
        const NodeIdentity identity = {done.ledger, done.node, keys.log.id()};
        status = request.fill ? create_filled(directory, identity, first, request)
                              : create_storage(directory, identity, first);
        if (!status) {
            remove_storage(directory);
        }
    }
    TRY(status);
    written.commit();
    // The node writes this file at each start, so an error does not matter here.
    static_cast<void>(write_known_members(request.data_dir, ledger::read_genesis(genesis)->members)
    );
    hand_over_data(request);
    return done;
}

Result<InitDone> prepare_member(const InitRequest& request) {
    TRY(check_request(request));
    InitDone done;
    AllOrNothing written(done.files);
    TRY(make_readable_folder(request.out));
    TRY_ASSIGN(
        const auto keys, provide_node_keys(DataDirectory{request.data_dir}.keys(), done.files)
    );
    TRY_ASSIGN(const auto key, provide_key(member_key_path(request), done.files));
    const MemberFile file{
        .member = request.member,
        .name_en = request.name_en.empty() ? request.member : request.name_en,
        .name_zh = request.name_zh.empty() ? request.member : request.name_zh,
        .region = request.region,
        .key = key.public_key(),
        .node = public_part(request.member, request.address, keys),
        .draw_key = ledger::draw_key_of(key).public_key(),
    };
    // The file can be made again from the keys and this request, so an old one is replaced.
    const std::string path = fmt::format("{}/{}.member.json", request.out, request.member);
    const auto text = member_file_text(file, key, keys);
    TRY(write_file(path, text, public_mode, Existing::replace));
    done.files.push_back(path);
    written.commit();
    hand_over_data(request);
    return done;
}

NodeKeys generate_node_keys() {
    return {SigningKey::generate(), SigningKey::generate(), SigningKey::generate()};
}

Status write_key(const std::string& path, const SigningKey& key) {
    return write_file(path, key.to_pem(), secret_mode, Existing::refuse);
}

Status write_node_keys(const std::string& folder, const NodeKeys& keys) {
    const std::array<std::pair<std::string_view, const SigningKey*>, 3> named{{
        {"log", &keys.log},
        {"cosign", &keys.cosign},
        {"peer", &keys.peer},
    }};
    for (const auto& [name, key] : named) {
        TRY(write_key(key_path(folder, name), *key));
    }
    return {};
}

Result<SigningKey> read_key(const std::string& path) {
    TRY_ASSIGN(const auto pem, read_file(path, key_bytes_max));
    if (!pem) {
        return refuse(ErrorCode::internal, "there is no key {}", path);
    }
    if (is_exposed(path)) {
        return refuse(ErrorCode::internal, "other users may read {}: run chmod 600 {}", path, path);
    }
    if (pem->starts_with('{')) {
        return refuse(ErrorCode::internal, "{}: a node needs a PEM key, not a signer", path);
    }
    auto key = SigningKey::from_pem(characters::decode_lines(*pem));
    if (!key) {
        key.error().detail = fmt::format("{}: {}", path, key.error().detail);
    }
    return key;
}

std::string default_key_file(
    const std::string& credentials, const std::string& data_dir, const char* name
) {
    const std::string handed_over = fmt::format("{}/{}", credentials, name);
    return !credentials.empty() && exists(handed_over) ? handed_over
                                                       : fmt::format("{}/keys/{}", data_dir, name);
}

Result<NodeKeys> provide_node_keys(const std::string& folder, std::vector<std::string>& written) {
    constexpr std::array<std::string_view, 3> names{"log", "cosign", "peer"};
    const auto there = std::ranges::count_if(names, [&](std::string_view name) {
        return exists(key_path(folder, name));
    });
    if (there == 0) {
        NodeKeys keys = generate_node_keys();
        TRY(write_node_keys(folder, keys));
        for (const std::string_view name : names) {
            written.push_back(key_path(folder, name));
        }
        return keys;
    }
    auto log = read_key(key_path(folder, "log"));
    auto cosign = read_key(key_path(folder, "cosign"));
    auto peer = read_key(key_path(folder, "peer"));
    for (auto* key : {&log, &cosign, &peer}) {
        if (!*key) {
            return refusal(*key);
        }
    }
    return NodeKeys{*log, *cosign, *peer};
}

Result<SigningKey> provide_key(const std::string& path, std::vector<std::string>& written) {
    if (exists(path)) {
        return read_key(path);
    }
    const auto key = SigningKey::generate();
    TRY(write_key(path, key));
    written.push_back(path);
    return key;
}

}  // namespace tanji::node
