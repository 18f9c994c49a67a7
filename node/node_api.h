// Builds a node's HTTP servers from its settings: the public REST API, with optional TLS, and the
// admin listener. Each has its own router and admission control; they share the rate limits.
// Stopping drains the connections up to a deadline.

#pragma once

#include "api/http/router.h"
#include "api/routes/admin.h"
#include "api/routes/handlers.h"
#include "api/server/admission_control.h"
#include "api/server/rate_limits.h"
#include "api/server/server.h"
#include "node/node_context.h"
#include "node/service/observers.h"

#include <expected>
#include <functional>
#include <memory>
#include <optional>
#include <string>
#include <vector>

namespace tanji::node {

class NodeApi {
public:
    // Keeps references.
    struct Dependencies {
        NodeContext& context;
        api::Service& service;
        api::Operator& operating;
        api::AdminSources admin;
        std::function<bool()> is_quarantined;
        std::function<BlockIndex()> forked_after;  // 0: there is no fork
        std::optional<api::ServerSettings> second_listener;
        std::vector<api::Route> more_routes;
    };
    static std::expected<std::unique_ptr<NodeApi>, StartError> start(const Dependencies& parts);

    // Whether a load balancer may be waiting for the node to be no longer ready.
    bool is_watched() const { return observer_.is_watched(); }
    std::uint16_t port() const { return server_->port(); }
    // Reads the certificate again, for the connections that come next.
    Status reload_tls() { return server_->reload_tls(); }
    // See api::purge_caches().
    void purge_caches(const ledger::View& view) { api::purge_caches(context_, view); }
    // Accepts no more connections, answers requests that wait for a certificate, and returns when
    // all requests are answered or the time is over.
    void stop(std::uint32_t deadline_ms);

private:
    NodeApi(const Dependencies& parts, const api::ApiSettings& settings);
    api::AdmissionSettings gate_settings(const Dependencies& parts) const;
    std::expected<void, StartError> listen(const Dependencies& parts);

    ApiObserver observer_;
    api::RateLimits rate_limits_;
    api::LongPoller waiting_;
    api::Context context_;
    api::Router router_;
    api::Router admin_router_;
    std::unique_ptr<api::AdmissionControl> admission_control_;
    std::unique_ptr<api::AdmissionControl> admin_gate_;
    std::unique_ptr<api::Server> server_;
    std::unique_ptr<api::Server> second_server_;  // null without a second listener
    std::unique_ptr<api::Server> admin_server_;
};

}  // namespace tanji::node
