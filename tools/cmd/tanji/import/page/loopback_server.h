// A small HTTP/1.1 server on 127.0.0.1 that serves one page to one browser window, with a thread
// per connection. The URL contains a secret token, and the Host and Origin headers are checked
// against DNS rebinding and cross-site request forgery (CSRF). Other users of the machine can still
// see the URL on the browser's command line, so the first window claims the session with an ID of
// its own making, and others are refused.

#pragma once

#include "tools/cmd/terminal/cli_context.h"

#include <chrono>
#include <condition_variable>
#include <csignal>
#include <filesystem>
#include <functional>
#include <mutex>
#include <optional>
#include <set>
#include <string>
#include <string_view>

namespace tanji::tools {

struct PageRequest {
    std::string method;
    std::string path;  // behind the secret of the address, such as `preview`
    std::string body;  // empty for an upload, which is a file by now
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

    // `page` is HTML. What the page puts to `file/NAME` goes into `uploads`, whatever its length.
    LoopbackServer(std::string_view page, std::filesystem::path uploads, Answer answer);
    // Ends all connections, and waits for answers.
    ~LoopbackServer();
    LoopbackServer(const LoopbackServer&) = delete;
    LoopbackServer& operator=(const LoopbackServer&) = delete;

    // Listens on a port that the system gives. From now on this thread and those that it starts get
    // no SIGINT, SIGTERM or SIGHUP, because run() waits for them.
    void open();
    std::string address() const;

    // Returns after the window was closed, or after a signal. False if the signal came while
    // something was being answered.
    bool run();

private:
    struct Incoming;

    void accept_one();
    void serve(int connection);
    PageReply reply_to(int connection, Incoming& in);
    PageReply reply_to_window(int connection, Incoming& in, std::string_view path);
    PageReply take_file(int connection, Incoming& in, const std::string& name) const;
    bool is_the_window(std::string_view name);
    void wait_for_end(int connection);
    bool was_left();

    std::string_view page_;
    std::filesystem::path uploads_;
    Answer answer_;
    std::string secret_;
    std::string authority_;  // 127.0.0.1:54321
    int listener_ = -1;
    int signals_ = -1;
    sigset_t signals_before_{};

    std::mutex mutex_;
    std::condition_variable ended_;
    std::set<int> connections_;
    std::string window_;
    int windows_ = 0;    // that are open: two for a moment while a page is loaded again
    int answering_ = 0;  // requests
    std::optional<std::chrono::steady_clock::time_point> left_;  // when the last window was closed
};

}  // namespace tanji::tools
