#include "tools/cmd/demo/nodes.h"

#include "ledger/log/checkpoint.h"
#include "node/base/file.h"
#include "node/setup/tokens.h"
#include "node/storage/directory.h"
#include "node/storage/startup.h"
#include "tools/cmd/demo/history.h"
#include "tools/cmd/demo/sender.h"
#include "tools/cmd/demo/waiting.h"

#include <algorithm>
#include <cassert>
#include <chrono>
#include <cstdio>
#include <cstdlib>
#include <filesystem>
#include <iostream>
#include <thread>

#include <fmt/format.h>

namespace tanji::node {
namespace {

void pause() {
    std::this_thread::sleep_for(std::chrono::milliseconds(20));
}

// Renames an earlier demo's folder to the first free FOLDER.N. Refuses any other folder, and a demo
// that still runs.
void set_aside_earlier_demo(const std::string& keep) {
    constexpr std::size_t genesis_bytes_max = 1 << 20;
    const std::string folder = keep.substr(0, keep.find_last_not_of('/') + 1);
    const auto genesis =
        read_file(folder + "/genesis.json", genesis_bytes_max).value_or(std::nullopt);
    if (!genesis.value_or("").contains("tanji.example/demo") ||
        !std::filesystem::exists(folder + "/node-1")) {
        throw StartError{
            .message = keep + " is not empty, and holds no demo: give --keep a new folder"
        };
    }
    for (const auto& entry : std::filesystem::directory_iterator(folder)) {
        const DataDirectory node{.path = entry.path()};
        if (std::filesystem::exists(node.lock()) && !DirectoryLock::take(node)) {
            throw StartError{.message = "a demo still runs in " + keep + ": stop it first"};
        }
    }
    std::string aside = folder;
    for (int number = 1; std::filesystem::exists(aside); ++number) {
        aside = fmt::format("{}.{}", folder, number);
    }
    if (std::rename(folder.c_str(), aside.c_str()) != 0) {
        throw StartError{.message = keep + " cannot be renamed: give --keep a new folder"};
    }
    std::cerr << "  Starting a new demo. The earlier one is now in " << aside << ".\n";
}

}  // namespace

DemoNodes::DemoNodes(const DemoOptions& options) : options_(options) {
    make_folder();
    try {
        write_alliance();
        for (std::size_t node = 0; node < options_.nodes; ++node) {
            loggers_.push_back(must(Logger::open({
                .level = LogLevel::info,
                .format = LogFormat::text,
                .node = member(node),
                .file = file(node == 0 ? "node.log" : fmt::format("node-{}.log", node + 1)),
            })));
            nodes_.emplace_back();
        }
    } catch (const StartError&) {
        remove_folder_if_temporary();
        throw;
    }
}

DemoNodes::~DemoNodes() {
    nodes_.clear();
    remove_folder_if_temporary();
}

void DemoNodes::remove_folder_if_temporary() const {
    if (temporary_) {
        std::error_code ignored;
        std::filesystem::remove_all(folder_, ignored);
    }
}

std::string DemoNodes::file(std::string_view name) const {
    return fmt::format("{}/{}", folder_, name);
}

std::string DemoNodes::folder_of(std::size_t node) const {
    return file(fmt::format("node-{}", node + 1));
}

std::uint16_t DemoNodes::port(std::size_t node) const {
    return static_cast<std::uint16_t>(options_.port + 10 * node);
}

std::string DemoNodes::url(std::size_t node) const {
    return fmt::format("http://127.0.0.1:{}", port(node));
}

std::string DemoNodes::admin_url(std::size_t node) const {
    return fmt::format("http://127.0.0.1:{}", port(node) + 2);
}

std::size_t DemoNodes::quorum() const {
    return ledger::cosign_quorum(size());
}

std::size_t DemoNodes::up() const {
    return static_cast<std::size_t>(std::ranges::count_if(nodes_, [](const auto& node) {
        return node != nullptr;
    }));
}

Node& DemoNodes::any() const {
    const auto found =
        std::ranges::find_if(nodes_, [](const auto& node) { return node != nullptr; });
    assert(found != nodes_.end());
    return **found;
}

std::optional<std::size_t> DemoNodes::leader(std::int64_t timeout_ms) const {
    const TimeMs deadline = now_ms() + timeout_ms;
    do {
        // Ask each node for its own role, because the others may still name a leader that was just
        // stopped.
        for (std::size_t i = 0; i < nodes_.size(); ++i) {
            if (is_up(i) && node(i).service().cluster().role == "leader") {
                return i;
            }
        }
        pause();
    } while (now_ms() < deadline);
    return std::nullopt;
}

void DemoNodes::make_folder() {
    if (!options_.keep.empty()) {
        folder_ = options_.keep;
        if (std::filesystem::exists(folder_) && !std::filesystem::is_empty(folder_)) {
            set_aside_earlier_demo(folder_);
        }
        must(make_directory(folder_));
        return;
    }
    std::string pattern = (std::filesystem::temp_directory_path() / "tanji-demo-XXXXXX").string();
    if (mkdtemp(pattern.data()) == nullptr) {
        throw StartError{.message = "a temporary folder cannot be created"};
    }
    folder_ = pattern;
    temporary_ = true;
}

void DemoNodes::write_alliance() {
    std::vector<std::string> addresses;
    for (std::size_t node = 0; node < options_.nodes; ++node) {
        addresses.push_back(fmt::format("127.0.0.1:{}", port(node) + 1));
    }
    const TimeMs now = now_ms();
    alliance_ = build_demo({
        .seed = options_.seed,
        .nodes = options_.nodes,
        .time = now,
        .addresses = addresses,
        .founded = options_.empty ? now : demo_begin(now),
        .rules = options_.rules,
    });
    std::optional<DemoPast> past;
    if (!options_.empty) {
        const DemoProgress progress(options_, "Filling the ledger with six months of history");
        past.emplace(alliance_);
        data_ = must(seed_past(*past, alliance_, options_.seed, now, options_.city));
        seeded_ = now;
    }
    must(write_file(file("genesis.json"), alliance_.file, 0644, Existing::refuse));
    must(write_file(file("policy.txt"), alliance_.genesis.policy(), 0644, Existing::refuse));
    write_keys();
    for (std::size_t node = 0; node < options_.nodes; ++node) {
        make_storage(node, past ? &*past : nullptr);
        // The nodes of a kept demo can also run as separate processes: tanjid start -c
        // node-2/node.toml
        must(write_file(
            folder_of(node) + "/node.toml",
            commented_node_toml(config_of(node)),
            0644,
            Existing::refuse
        ));
    }
}

void DemoNodes::write_keys() const {
    for (const auto& [member, key] : alliance_.keys) {
        must(write_key(file(fmt::format("keys/{}.key", member)), key));
    }
    for (std::size_t i = 1; i <= 5; ++i) {
        const std::string name = fmt::format("wallet-{}", i);
        must(write_key(file(fmt::format("keys/{}.key", name)), demo_key(options_.seed, name)));
    }
    for (const auto& [year, key] : alliance_.event_keys) {
        const std::string name = fmt::format("keys/event-{}.hex", year);
        must(write_file(file(name), to_hex(key) + "\n", 0600, Existing::refuse));
    }
    const auto salt = demo_key(options_.seed, "account-salt").sign("salt");
    must(write_file(
        file("keys/account-salt.hex"),
        to_hex(salt.view().substr(0, 32)) + "\n",
        0600,
        Existing::refuse
    ));
}

void DemoNodes::make_storage(std::size_t node, const DemoPast* past) const {
    const NodeKeys& keys = alliance_.nodes.at(node);
    must(write_node_keys(folder_of(node) + "/keys", keys));
    const DataDirectory directory{.path = folder_of(node)};
    const NodeIdentity identity{
        .ledger = alliance_.genesis.ledger, .node = node + 1, .log_key = keys.log.id()
    };
    must(create_storage(directory, identity, must(first_block_of(alliance_.file))));
    if (past != nullptr) {
        past->write_to(directory, identity);
    }
}

Config DemoNodes::config_of(std::size_t node) const {
    Config config;
    config.node.member = alliance_.genesis.nodes.at(node).member;
    config.node.name = config.node.member;
    config.node.data_dir = folder_of(node);
    config.node.genesis = file("genesis.json");
    config.keys = {
        .log = folder_of(node) + "/keys/log.key",
        .cosign = folder_of(node) + "/keys/cosign.key",
        .peer = folder_of(node) + "/keys/peer.key",
    };
    config.api.listen = fmt::format("{}:{}", options_.listen, port(node));
    if (options_.listen != "127.0.0.1") {
        config.api.tls.mode = "proxy";  // allows plain HTTP
    }
    config.api.cors_origins = {"*"};  // wallets under development may come from any origin
    config.api.language = "en";
    config.api.gateways = gateways_;
    if (options_.city) {
        config.consensus.heartbeat_ticks = 4;  // all nodes idle on one machine
    }
    if (!chain_.url.empty()) {
        config.chain = chain_;
        config.chain.key = folder_of(node) + "/keys/chain.key";
    }
    config.peers.listen = fmt::format("127.0.0.1:{}", port(node) + 1);
    config.admin.listen = fmt::format("127.0.0.1:{}", port(node) + 2);
    config.storage.cache_mb = 64;
    config.storage.min_free_mb = 64;
    config.limits.connections_per_address = 1'024;  // gateways and browsers share one address
    config.rate.signer = {.burst = 0, .per_second = 0};
    config.rate.ip = {.burst = 0, .per_second = 0};
    config.rate.member = {.burst = 0, .per_second = 0};
    return config;
}

void DemoNodes::start(std::size_t node) {
    NodeOptions options{.demo = true, .quick_stop = true, .more_routes = relay_routes_};
    if (node == 0) {
        options.second_listener = second_listener_;
    }
    auto started = Node::start(config_of(node), options, *loggers_.at(node));
    if (!started) {
        throw std::move(started).error();
    }
    nodes_.at(node) = std::move(*started);
}

void DemoNodes::start_all() {
    const DemoProgress progress(options_, "Starting the nodes, which verify the history");
    for (std::size_t node = 0; node < nodes_.size(); ++node) {
        start(node);
    }
    wait_until_ready();
}

void DemoNodes::stop(std::size_t node) {
    nodes_.at(node).reset();
}

void DemoNodes::wait_until_ready() {
    const auto is_ready = [](const std::unique_ptr<Node>& node) {
        return node == nullptr || node->is_ready();
    };
    await_demo("the nodes are not ready", [&] { return std::ranges::all_of(nodes_, is_ready); });
}

void DemoNodes::add_tokens() {
    const std::string tokens = folder_of(0) + "/tokens";
    for (const std::string member : {"ev", "metro", "registry", "verico", "wallet"}) {
        std::vector<std::string> scopes = {"read"};
        if (member != "verico") {
            scopes.emplace_back("money");
        }
        const auto token = must(add_token(tokens, member, scopes, now_ms() + 90 * ms_per_day));
        const std::string name = fmt::format("keys/{}.token", member);
        must(write_file(file(name), token + "\n", 0600, Existing::refuse));
    }
    constexpr std::size_t tokens_bytes_max = 64 * 1024;
    const auto written = must(read_file(tokens, tokens_bytes_max));
    for (std::size_t node = 0; node < nodes_.size(); ++node) {
        if (node > 0) {
            must(write_file(folder_of(node) + "/tokens", *written, 0600, Existing::replace));
        }
        nodes_.at(node)->reload();
    }
}

}  // namespace tanji::node
