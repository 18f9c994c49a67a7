// The demo's in-process cluster: creates its folder with keys, genesis and data directories, and
// starts and stops its nodes. By default they listen on loopback. Rate limits are switched off.
// Nodes are numbered from 0 here. Failures are thrown as StartError.

#pragma once

#include "node/node.h"
#include "tools/cmd/demo/alliance.h"
#include "tools/cmd/demo/data.h"
#include "tools/cmd/demo/demo.h"

#include <cstdint>
#include <memory>
#include <optional>
#include <string>
#include <string_view>
#include <vector>

namespace tanji::node {

class DemoNodes {
public:
    // Makes the folder with keys, genesis and a data directory for each node, which has the demo's
    // data unless `options.empty`.
    explicit DemoNodes(const DemoOptions& options);
    // Stops all nodes. Deletes the folder if it is temporary.
    ~DemoNodes();
    DemoNodes(const DemoNodes&) = delete;
    DemoNodes& operator=(const DemoNodes&) = delete;

    // From its next start on, the first node serves the API and the pages here, too.
    void serve_also(api::ServerSettings listener) { second_listener_ = std::move(listener); }
    // From their next start on, all nodes serve these routes, and name these gateways to the pages.
    void relay(Config::Api::Gateways gateways, std::vector<api::Route> routes) {
        gateways_ = std::move(gateways);
        relay_routes_ = std::move(routes);
    }
    // From their next start on, all nodes anchor there, each with its own keys/chain.key.
    void anchor_on(ChainSettings chain) { chain_ = std::move(chain); }

    void start(std::size_t node);
    void start_all();
    // Stops a node in an orderly way, as on SIGTERM: a leader first hands over leadership.
    void stop(std::size_t node);
    // Waits until every running node is ready.
    void wait_until_ready();
    // Gives every node the read tokens of the members that need to read batches and accounts.
    void add_tokens();

    std::size_t size() const { return nodes_.size(); }
    std::size_t up() const;
    bool is_up(std::size_t node) const { return nodes_.at(node) != nullptr; }
    // REQUIRES: the node is running.
    Node& node(std::size_t node) const { return *nodes_.at(node); }
    Node& any() const;
    // The leader, or nothing if no running node leads within `timeout_ms`.
    std::optional<std::size_t> leader(std::int64_t timeout_ms = 0) const;
    // How many nodes must run to commit, and how many to certify.
    std::size_t majority() const { return size() / 2 + 1; }
    std::size_t quorum() const;

    const DemoAlliance& alliance() const { return alliance_; }
    const DemoData& data() const { return data_; }
    // When the demo's data was made, or nothing if it has none.
    std::optional<TimeMs> seeded() const { return seeded_; }
    const std::string& member(std::size_t node) const {
        return alliance_.genesis.nodes.at(node).member;
    }
    // Without a URL if the nodes do not anchor.
    const ChainSettings& chain() const { return chain_; }
    bool is_temporary() const { return temporary_; }
    const std::string& folder() const { return folder_; }
    std::string file(std::string_view name) const;
    std::string folder_of(std::size_t node) const;
    std::uint16_t port(std::size_t node) const;
    const std::string& listen_address() const { return options_.listen; }
    std::string url(std::size_t node = 0) const;
    std::string admin_url(std::size_t node = 0) const;

private:
    void make_folder();
    void remove_folder_if_temporary() const;
    void write_alliance();
    void write_keys() const;
    void make_storage(std::size_t node, const DemoPast* past) const;
    Config config_of(std::size_t node) const;

    DemoOptions options_;
    std::string folder_;
    bool temporary_ = false;
    DemoAlliance alliance_;
    DemoData data_;
    std::optional<TimeMs> seeded_;
    std::optional<api::ServerSettings> second_listener_;
    Config::Api::Gateways gateways_;
    ChainSettings chain_;
    std::vector<api::Route> relay_routes_;
    std::vector<std::unique_ptr<Logger>> loggers_;
    std::vector<std::unique_ptr<Node>> nodes_;  // null if stopped
};

}  // namespace tanji::node
