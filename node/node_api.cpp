#include "node/node_api.h"

#include "api/server/credentials.h"
#include "node/build_info.h"
#include "node/identity.h"
#include "node/replica/admission.h"
#include "node/setup/setup.h"
#include "node/startup.h"
#include "node/version/version.h"

#include <algorithm>
#include <thread>

namespace tanji::node {
namespace {

api::Limits limits_of(const Config& config) {
    api::Limits limits;
    limits.connections_max =
        connections_within_limit(static_cast<std::size_t>(config.limits.connections));
    limits.connections_per_address =
        static_cast<std::size_t>(config.limits.connections_per_address);
    limits.requests_in_work = static_cast<std::size_t>(config.limits.requests);
    limits.uploads_in_work = static_cast<std::size_t>(config.limits.uploads);
    limits.streams = static_cast<std::size_t>(config.limits.subscribers);
    limits.head_ms = static_cast<std::uint32_t>(1'000 * config.limits.header_timeout_s);
    limits.body_ms = static_cast<std::uint32_t>(1'000 * config.limits.body_timeout_s);
    limits.idle_ms = static_cast<std::uint32_t>(1'000 * config.limits.idle_timeout_s);
    return limits;
}

std::size_t record_cache_bytes(const Config& config) {
    return std::max<std::size_t>(cache_bytes(config) / 4, api::RecordCache::default_bytes);
}

api::ApiSettings api_settings(const NodeApi::Dependencies& parts) {
    api::ApiSettings settings;
    settings.public_url = parts.context.config.api.public_url;
    const auto& [wallet, verifier, others] = parts.context.config.api.gateways;
    settings.gateways = {{"wallet", wallet}, {"verifier", verifier}};
    for (const std::string& address : others) {
        settings.gateways.emplace_back("", address);  // only for the content policy
    }
    std::erase_if(settings.gateways, [](const auto& each) { return each.second.empty(); });
    settings.footer = parts.context.config.api.footer;
    settings.version = program_version();
    settings.commit = program_commit();
    settings.formats = known_formats();
    settings.limits = limits_of(parts.context.config);
    return settings;
}

api::ServerSettings public_listener(const Config& config) {
    const ListenAddress listen = listen_address(config.api.listen);
    api::ServerSettings serving;
    serving.address = listen.host;
    serving.port = listen.port;
    serving.io_threads = static_cast<std::size_t>(config.api.threads);
    serving.workers = config.api.verify_threads > 0
                          ? static_cast<std::size_t>(config.api.verify_threads)
                          : std::max(2U, std::thread::hardware_concurrency());
    if (!config.api.tls.certificate.empty()) {
        serving.tls = api::TlsFiles{
            .certificate = config.api.tls.certificate,
            .key = config.api.tls.key,
            .tls13_only = config.api.tls.min_version == "1.3",
        };
    }
    return serving;
}

api::ServerSettings admin_listener(const Config& config) {
    const ListenAddress listen = listen_address(config.admin.listen);
    api::ServerSettings serving;
    serving.address = listen.host;
    serving.port = listen.port;
    serving.io_threads = 1;
    serving.workers = 2;  // one of them may wait for a new leader
    return serving;
}

}  // namespace

NodeApi::NodeApi(const Dependencies& parts, const api::ApiSettings& settings)
    : observer_(parts.context.metrics, parts.context.logger),
      rate_limits_(parts.context.config.rate, observer_),
      context_{
          .service = parts.service,
          .observer = observer_,
          .rate_limits = rate_limits_,
          .settings = settings,
          .waiting = waiting_,
          .records = std::make_shared<api::RecordCache>(record_cache_bytes(parts.context.config)),
      },
      router_(api::make_routes(context_)),
      admin_router_(api::make_admin_routes(context_, parts.operating, parts.admin)) {
    for (const api::Route& route : parts.more_routes) {
        router_.add(route);
    }
    api::AdmissionSettings gated = gate_settings(parts);
    admission_control_ = std::make_unique<api::AdmissionControl>(gated, router_, rate_limits_);
    gated.admin = true;
    gated.tls = false;
    admin_gate_ = std::make_unique<api::AdmissionControl>(gated, admin_router_, rate_limits_);
}

api::AdmissionSettings NodeApi::gate_settings(const Dependencies& parts) const {
    const Config& config = parts.context.config;
    api::AdmissionSettings gated;
    gated.limits = context_.settings.limits;
    gated.cors_origins = config.api.cors_origins;
    gated.language = config.api.language == "en" ? api::Language::en : api::Language::zh;
    gated.utc_offset_minutes = parts.context.identity.genesis.utc_offset_minutes;
    gated.tls = !config.api.tls.certificate.empty();
    gated.now = [&clock = parts.context.clock] { return clock.now_ms(); };
    gated.date = [&clock = parts.context.clock] {
        return clock.now_ms() + clock.ledger_ahead_ms();
    };
    gated.add_trouble = [&clock = parts.context.clock,
                         forked_after = parts.forked_after](api::Response& response) {
        if (const TimeMs ahead = clock.ledger_ahead_ms(); ahead > TimeQuorum::margin_ms) {
            response.with("Tanji-Ledger-Ahead", std::to_string((ahead + ms_per_s - 1) / ms_per_s));
        }
        if (const BlockIndex block = forked_after(); block != 0) {
            response.with("Tanji-Forked-After", std::to_string(block));
        }
    };
    gated.token = [&service = parts.service](std::string_view bearer, TimeMs now) {
        return api::check_member_token(bearer, service.tokens(), now);
    };
    gated.proxies = api::TrustedProxies(config.api.trusted_proxies);
    gated.quarantined = parts.is_quarantined;
    return gated;
}

std::expected<std::unique_ptr<NodeApi>, StartError> NodeApi::start(const Dependencies& parts) {
    std::unique_ptr<NodeApi> api(new NodeApi(parts, api_settings(parts)));
    TRY(api->listen(parts));
    return api;
}

std::expected<void, StartError> NodeApi::listen(const Dependencies& parts) {
    auto serves =
        api::Server::start(public_listener(parts.context.config), *admission_control_, observer_);
    if (!serves) {
        return refused(serves.error());
    }
    server_ = std::move(*serves);
    if (parts.second_listener) {
        auto second = api::Server::start(*parts.second_listener, *admission_control_, observer_);
        if (!second) {
            return refused(second.error());
        }
        second_server_ = std::move(*second);
    }
    auto admin = api::Server::start(admin_listener(parts.context.config), *admin_gate_, observer_);
    if (!admin) {
        return refused(admin.error());
    }
    admin_server_ = std::move(*admin);
    return {};
}

void NodeApi::stop(std::uint32_t deadline_ms) {
    server_->drain();
    if (second_server_) {
        second_server_->drain();
    }
    admin_server_->drain();
    waiting_.stop();
    server_->stop(deadline_ms);
    if (second_server_) {
        second_server_->stop(1'000);
    }
    admin_server_->stop(1'000);
}

}  // namespace tanji::node
