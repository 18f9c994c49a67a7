#include "tools/cmd/tanji/import/page/loopback_server.h"

#include "ledger/base/bytes.h"
#include "ledger/base/crypto.h"
#include "ledger/base/text.h"
#include "tools/lib/base/failure.h"
#include "tools/lib/base/format.h"

#include <chrono>
#include <fstream>
#include <utility>

namespace tanji::tools {
namespace {

constexpr std::size_t upload_part_bytes_max = 16 * 1024 * 1024;
constexpr std::size_t upload_name_bytes_max = 240;
constexpr std::size_t page_workers = 8;  // each request may block, and a browser sends six at once
constexpr timespec signal_tick{.tv_sec = 0, .tv_nsec = 200'000'000};
constexpr std::chrono::seconds reload_time{5};  // a page that is loaded again is back by then

// A reply that lasts as long as the page is open, because the page never closes its connection.
class OpenWindow : public api::Feed {
public:
    explicit OpenWindow(std::atomic<int>& count) : count_(count) { ++count_; }
    ~OpenWindow() override { --count_; }

    void next(std::function<void(Piece)> then) override {
        is_closed_.wait(false);
        then({.text = {}, .last = true});
    }
    void end() override {
        is_closed_ = true;
        is_closed_.notify_all();
    }

private:
    std::atomic<int>& count_;
    std::atomic<bool> is_closed_ = false;
};

api::Route page_route(std::string_view method, std::string_view pattern) {
    api::Route route;
    route.method = method;
    route.pattern = pattern;
    route.body = method == "GET" ? api::BodyRule::none : api::BodyRule::fields;
    return route;
}

api::AdmissionSettings page_admission() {
    api::AdmissionSettings settings;
    settings.limits.witness_bytes_max = upload_part_bytes_max;
    settings.language = api::Language::en;
    settings.admin = true;  // no CORS and no rate limits
    settings.now = now_ms;
    settings.token = [](std::string_view, TimeMs) { return api::Principal(); };
    return settings;
}

sigset_t ending_signals() {
    sigset_t signals{};
    sigemptyset(&signals);
    for (const int signal : {SIGINT, SIGTERM, SIGHUP}) {
        sigaddset(&signals, signal);
    }
    return signals;
}

api::Response page_response(PageReply reply) {
    api::Response response;
    response.status = reply.status;
    response.content_type = reply.type;
    response.body = std::move(reply.body);
    // The page itself says which script and which style it has.
    return std::move(response)
        .with("Cache-Control", "no-store")
        .with("Content-Security-Policy", "frame-ancestors 'none'")
        .with("Cross-Origin-Opener-Policy", "same-origin")
        .with("Cross-Origin-Resource-Policy", "same-origin");
}

api::Response page_refusal(int status, std::string message) {
    return page_response(
        {.status = status, .body = std::move(message), .type = "text/plain; charset=utf-8"}
    );
}

// A file may exceed the memory, so it comes in parts. It gets its name only with the last one, or
// the importer could read the beginning of a file as the whole.
api::Response store_part(const std::filesystem::path& uploads, const api::Request& request) {
    const auto parameter = [&](std::string_view key) {
        const std::string* value = request.parameter(key);
        return value != nullptr ? *value : "";
    };
    const std::string name = parameter("name");
    const auto offset = parse_int<std::streamoff>(parameter("offset"));
    const bool is_last = parameter("last") == "true";
    if (name.empty() || name == "." || name == ".." || name.contains('/') ||
        name.size() > upload_name_bytes_max) {
        return page_refusal(400, "the file needs a shorter name");
    }
    if (!offset) {
        return page_refusal(400, "the part has no offset");
    }
    const std::filesystem::path partial = uploads / (name + ".partial");
    std::ofstream file(partial, std::ios::binary | (*offset == 0 ? std::ios::trunc : std::ios::in));
    file.seekp(*offset);
    file << request.body;
    file.close();
    std::error_code error;
    if (file && is_last) {
        std::filesystem::rename(partial, uploads / name, error);
    }
    if (!file || error) {
        std::filesystem::remove(partial, error);
        return page_refusal(
            507, fmt::format("there is no room for this file in {}", uploads.string())
        );
    }
    return page_response({});
}

}  // namespace

LoopbackServer::LoopbackServer(std::string_view page, std::filesystem::path uploads, Answer answer)
    : secret_(to_base64url(random_bytes(16))),
      admission_(page_admission(), router_, rate_limits_) {
    add_route(page_route("GET", "/{secret}/page"), Caller::any_window, [page](const api::Request&) {
        return page_response({.body = std::string(page), .type = "text/html; charset=utf-8"});
    });
    add_route(
        page_route("GET", "/{secret}/open"),
        Caller::first_window,
        [this](const api::Request&) {
            api::Response response = page_response({.body = {}, .type = "text/plain"});
            response.feed = std::make_shared<OpenWindow>(open_windows_);
            was_opened_ = true;
            return response;
        }
    );
    api::Route file = page_route("PUT", "/{secret}/file");
    file.body = api::BodyRule::witness;  // the rule for raw bytes
    file.query = {"name", "offset", "last"};
    add_route(file, Caller::first_window, std::bind_front(store_part, std::move(uploads)));
    const auto ask = [answer = std::move(answer)](const api::Request& request) {
        return page_response(answer({request.method, request.path_param("question"), request.body})
        );
    };
    add_route(page_route("POST", "/{secret}/{question}"), Caller::first_window, ask);

    const sigset_t signals = ending_signals();
    pthread_sigmask(SIG_BLOCK, &signals, &signals_before_);
    auto started = api::Server::start(
        {.port = 0, .io_threads = 1, .workers = page_workers, .tls = {}}, admission_, observer_
    );
    if (!started) {
        fail(Cause::usage, Message(started.error().detail));
    }
    server_ = std::move(*started);
}

LoopbackServer::~LoopbackServer() {
    server_->stop(0);
    pthread_sigmask(SIG_SETMASK, &signals_before_, nullptr);
}

std::string LoopbackServer::address() const {
    return fmt::format("http://127.0.0.1:{}/{}/page", server_->port(), secret_);
}

bool LoopbackServer::run() const {
    using std::chrono::steady_clock;
    const sigset_t signals = ending_signals();
    auto needed_at = steady_clock::now();
    while (steady_clock::now() - needed_at < reload_time || admission_.in_flight() > 0) {
        if (sigtimedwait(&signals, nullptr, &signal_tick) > 0) {
            return admission_.in_flight() == 0;
        }
        if (!was_opened_ || open_windows_ > 0) {
            needed_at = steady_clock::now();
        }
    }
    return true;
}

void LoopbackServer::add_route(api::Route route, Caller caller, Reply reply) {
    route.handler = [this, caller, reply = std::move(reply)](
                        const api::RequestPtr& request, const api::Respond& respond
                    ) { respond(reply_to(*request, caller, reply)); };
    router_.add(std::move(route));
}

// A page of another origin reaches this port, too. Admission control has checked that there is a
// host, and that it is this machine.
api::Response LoopbackServer::reply_to(
    const api::Request& request, Caller caller, const Reply& reply
) {
    const std::string& host = *request.field("host");
    const std::string* origin = request.field("origin");
    if (!host.starts_with("127.0.0.1:") || (origin != nullptr && *origin != "http://" + host)) {
        return page_refusal(403, "this page is only for the address that tanji printed");
    }
    if (!constant_time_equal(request.path_param("secret"), secret_)) {
        return page_refusal(404, "there is nothing here");
    }
    if (caller == Caller::first_window && !is_first_window(request.field("tanji-window"))) {
        return page_refusal(409, "another window has this page");
    }
    return reply(request);
}

bool LoopbackServer::is_first_window(const std::string* name) {
    if (name == nullptr || name->empty()) {
        return false;
    }
    const std::scoped_lock lock(window_mutex_);
    if (window_.empty()) {
        window_ = *name;
    }
    return *name == window_;
}

}  // namespace tanji::tools
