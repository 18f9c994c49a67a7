#include "node/identity.h"

#include "api/server/server.h"
#include "ledger/governance/successor.h"
#include "node/base/file.h"
#include "node/setup/founding.h"
#include "node/setup/member_file.h"
#include "node/setup/setup.h"
#include "node/storage/directory.h"
#include "node/storage/startup.h"

#include <algorithm>
#include <array>

#include <fmt/format.h>

namespace tanji::node {
namespace {

// Refuses two listeners that use the same port of the same host.
std::expected<void, StartError> check_listeners(const Config& config, bool has_others) {
    std::array<std::pair<std::string_view, ListenAddress>, 3> listeners{{
        {"api.listen", listen_address(config.api.listen)},
        {"admin.listen", listen_address(config.admin.listen)},
        {"peers.listen", listen_address(config.peers.listen)},
    }};
    const std::size_t count = has_others ? 3 : 2;  // a node without peers does not listen for any
    const auto is_any = [](const std::string& host) { return host == "0.0.0.0" || host == "::"; };
    for (std::size_t i = 0; i < count; ++i) {
        for (std::size_t j = i + 1; j < count; ++j) {
            const auto& [name, one] = listeners.at(i);
            const auto& [other_name, other] = listeners.at(j);
            const bool same_host = one.host == other.host || is_any(one.host) || is_any(other.host);
            if (one.port != 0 && one.port == other.port && same_host) {
                return refused(
                    exit_configuration,
                    fmt::format("{} and {} have the same port {}", name, other_name, one.port)
                );
            }
        }
    }
    return {};
}

}  // namespace

std::expected<Identity, StartError> read_identity(const Config& config) {
    auto file = read_file(config.node.genesis, ledger::successor_bytes_max);
    if (!file) {
        return refused(file.error());
    }
    if (!*file) {
        return refused(exit_configuration, "there is no genesis file " + config.node.genesis);
    }
    auto genesis = ledger::read_genesis(**file);
    if (!genesis) {
        return refused(
            exit_configuration,
            fmt::format(
                "{}: {} {}", config.node.genesis, genesis.error().pointer, genesis.error().detail
            )
        );
    }
    const auto log = read_key(config.keys.log);
    if (!log) {
        return refused(log.error());
    }
    const auto cosign = read_key(config.keys.cosign);
    if (!cosign) {
        return refused(cosign.error());
    }
    const auto peer = read_key(config.keys.peer);
    if (!peer) {
        return refused(peer.error());
    }
    auto entry = own_entry(*genesis, config, log->public_key());
    if (!entry) {
        return refused(entry.error());
    }
    // Other nodes would ignore the cosignatures made with another key, or refuse the connection.
    const auto cosign_listed = ledger::parse_vkey(entry->cosign);
    if (!cosign_listed || cosign_listed->key != cosign->public_key()) {
        return refused(
            exit_configuration, config.keys.cosign + " is not the key that is listed for this node"
        );
    }
    if (entry->peer != peer->public_key()) {
        return refused(
            exit_configuration, config.keys.peer + " is not the key that is listed for this node"
        );
    }
    const std::array own_keys{log->public_key(), cosign->public_key(), peer->public_key()};
    auto witness = read_witness_identity(config.witnesses, genesis->origin, own_keys);
    if (!witness) {
        return refused(witness.error());
    }
    auto chain = read_chain_identity(config.chain);
    if (!chain) {
        return refused(chain.error());
    }
    const auto voters = std::ranges::count(genesis->nodes, true, &ledger::GenesisNode::voter);
    const bool joined = entry->node > genesis->nodes.size();
    return Identity{
        .genesis = std::move(*genesis),
        .file = std::move(**file),
        .node = entry->node,
        .entry = *entry,
        .has_others = joined || voters > 1,
        .log = *log,
        .cosign = *cosign,
        .peer = *peer,
        .witness = std::move(*witness),
        .chain = std::move(*chain),
    };
}

Result<Config> config_of_node(const std::string& data_dir, const std::string& genesis) {
    Config config;
    config.node.data_dir = absolute_path(data_dir);
    config.node.genesis = absolute_path(genesis);
    const std::string keys = DataDirectory{config.node.data_dir}.keys();
    Config with_keys = config;
    with_keys.keys = {keys + "/log.key", keys + "/cosign.key", keys + "/peer.key"};
    const auto identity = read_identity(with_keys);
    if (!identity) {
        return refuse(ErrorCode::internal, "{}", identity.error().message);
    }
    config.node.member = identity->entry.member;
    config.peers.listen = listen_for(identity->entry.address);
    return config;
}

std::expected<void, StartError> check_start(const Config& config) {
    TRY_ASSIGN(const auto identity, read_identity(config));
    const NodeIdentity expected{identity.genesis.ledger, identity.node, identity.log.id()};
    TRY(check_directory({config.node.data_dir}, expected));
    if (!config.api.tls.certificate.empty()) {
        const auto loaded = api::check_tls(
            {.certificate = config.api.tls.certificate,
             .key = config.api.tls.key,
             .tls13_only = config.api.tls.min_version == "1.3"}
        );
        if (!loaded) {
            return refused(loaded.error());
        }
    }
    return check_listeners(config, identity.has_others);
}

}  // namespace tanji::node
