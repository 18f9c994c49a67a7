// A whole Tanji node, and the entry point for a program that runs one. Node::start() loads the
// identity, recovers the data directory, and starts the Raft event loop, the apply thread, the peer
// connections and the REST API. Several nodes in one process share nothing.
//
// stop() is a graceful shutdown: readiness fails so that load balancers drain the node, requests in
// progress are answered, leadership is transferred, and the state is flushed. Signal handling and
// systemd's sd_notify protocol, with its watchdog, are here too. node_parts.h has the wiring.

#pragma once

#include "api/http/router.h"
#include "api/server/server.h"
#include "api/service/service.h"
#include "node/setup/config.h"
#include "node/storage/startup.h"
#include "node/telemetry/logging.h"

#include <chrono>
#include <cstdint>
#include <functional>
#include <memory>
#include <optional>
#include <string>
#include <string_view>
#include <vector>

#include <boost/asio/io_context.hpp>

namespace tanji::node {

struct NodeOptions {
    bool demo = false;        // GET /v1/ledger says that this is a demo
    bool quick_stop = false;  // do not wait for load balancers to notice the stop
    // Serves the public API and the pages at a second address, too.
    std::optional<api::ServerSettings> second_listener = {};
    // Served beside the public API. Their names and patterns have to outlive the node.
    std::vector<api::Route> more_routes = {};
    // Called once, from any thread, when the node has fetched a snapshot. The node has to be
    // stopped and started again to install it.
    std::function<void()> wants_restart = {};
};

// Starts its components in order and stops them in reverse.
class Node {
public:
    // Applies the blocks that the ledger does not have yet, and starts listening. When it returns,
    // the node is ready to take part in elections. The logger has to outlive the node.
    static std::expected<std::unique_ptr<Node>, StartError> start(
        const Config& config, const NodeOptions& options, Logger& logger
    );
    // Calls stop().
    ~Node();
    Node(const Node&) = delete;
    Node& operator=(const Node&) = delete;

    std::string ledger_id() const;
    // Valid as long as the node lives.
    api::Service& service();
    api::Operator& operating();
    std::uint16_t api_port() const;
    // Whether all readiness checks pass.
    bool is_ready() const;
    std::string status_text() const;

    // Reads the API's certificate and the tokens again.
    void reload();
    // Like stop(), but without the delay for load balancers, because the same process starts the
    // node again.
    void stop_to_restart();
    // Waits for the configured drain time, answers the requests in progress, then closes
    // everything.
    void stop();
    // After stop(): false while an anchor source still waits for another server, or the execution
    // of a block hangs. The destructor would wait for it, too.
    bool has_ended() const;

private:
    struct Parts;
    explicit Node(std::unique_ptr<Parts> parts);
    std::unique_ptr<Parts> parts_;
};

struct SignalHandlers {
    std::function<void()> stop;        // first SIGTERM or SIGINT: drain, then stop
    std::function<void()> stop_again;  // each later one: stop at once
    std::function<void()> reload;      // SIGHUP: certificates, tokens, log level
};

// Turns signals into calls on the threads of `io` while the object lives. SIGPIPE is ignored, so
// that a closed connection is only an error of its socket.
class Signals {
public:
    Signals(boost::asio::io_context& io, SignalHandlers handlers);
    ~Signals();

private:
    struct Inside;
    std::shared_ptr<Inside> inside_;
};

// Messages to the service manager. They do nothing if there is none. Any thread may call.
void notify_ready(std::string_view status);     // READY=1: the node can answer
void notify_stopping(std::string_view status);  // STOPPING=1
void notify_status(std::string_view status);    // role, index, lag
void notify_alive();                            // WATCHDOG=1, sent by the event loop itself

// How often notify_alive() is due: half the watchdog's timeout. Empty if there is no watchdog.
std::optional<std::chrono::milliseconds> watchdog_period();

}  // namespace tanji::node
