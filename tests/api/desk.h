#pragma once

#include "api/routes/handlers.h"
#include "api/server/admission_control.h"
#include "tests/api/small_node.h"

#include <future>
#include <memory>
#include <string>
#include <vector>

namespace tanji::api {

// Sends requests to the public routes of a small node, through the gate but without a socket.
class Desk {
public:
    // Without `rates`, neither addresses nor members are rate limited.
    explicit Desk(SmallNode& node, const Rates& rates = {.ip = {}, .member = {}});
    ~Desk();
    Desk(const Desk&) = delete;
    Desk& operator=(const Desk&) = delete;

    struct Asked {
        std::string method = "GET";
        std::string target;
        std::vector<Field> fields = {};
        std::string body = {};
        std::string peer = "127.0.0.1";
    };

    Response ask(Asked asked);
    // For a request that may wait.
    std::future<Response> begin(Asked asked);
    Response get(std::string target, std::string token = {});
    Response post(std::string target, const ledger::Envelope& envelope);

    const Router& router() const { return router_; }
    Context& context() { return context_; }
    ApiSettings& settings() { return context_.settings; }

private:
    static AdmissionSettings settings_for(SmallNode& node);

    Observer observer_;
    RateLimits rate_limits_;
    LongPoller waiting_;
    Context context_;
    Router router_;
    AdmissionControl admission_control_;
};

}  // namespace tanji::api
