// Serves one page to one browser window on 127.0.0.1, with api/server. The URL contains a secret
// token, and the Host and Origin headers are checked against DNS rebinding and cross-site request
// forgery (CSRF). Other users of the machine can still see the URL on the browser's command line,
// so the first window claims the session with an ID of its own making, and others are refused.

#pragma once

#include "api/server/server.h"

#include <atomic>
#include <csignal>
#include <filesystem>
#include <functional>
#include <memory>
#include <mutex>
#include <string>
#include <string_view>

namespace tanji::tools {

struct PageRequest {
    std::string method;
    std::string path;  // behind the secret of the address, such as `preview`
    std::string body;
};

struct PageReply {
    int status = 200;
    std::string body = "{}";
    std::string_view type = "application/json";
};

class LoopbackServer {
public:
    // Called from several threads.
    using Answer = std::function<PageReply(const PageRequest&)>;

    // Listens on a port that the system gives. `page` is HTML, and the files that it sends go into
    // `uploads`. While this object exists, this thread and those that it starts get no SIGINT,
    // SIGTERM or SIGHUP, because run() waits for them.
    LoopbackServer(std::string_view page, std::filesystem::path uploads, Answer answer);
    // Ends all connections, and waits for answers.
    ~LoopbackServer();

    std::string address() const;

    // Returns after the window was closed, or after a signal. False if the signal came while
    // something was being answered.
    bool run() const;

private:
    using Reply = std::function<api::Response(const api::Request&)>;
    enum class Caller : std::uint8_t { any_window, first_window };

    void add_route(api::Route route, Caller caller, Reply reply);
    api::Response reply_to(const api::Request& request, Caller caller, const Reply& reply);
    bool is_first_window(const std::string* name);

    const std::string secret_;
    sigset_t signals_before_{};

    std::mutex window_mutex_;
    std::string window_;
    std::atomic<bool> was_opened_ = false;
    std::atomic<int> open_windows_ = 0;  // two for a moment while the page is loaded again

    api::Router router_;
    api::Observer observer_;
    api::RateLimits rate_limits_{{}, observer_};
    api::AdmissionControl admission_;
    std::unique_ptr<api::Server> server_;  // last, because it uses all members above
};

}  // namespace tanji::tools
