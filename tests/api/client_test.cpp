// The HTTP clients against replies that other people's servers send, on a loopback socket.
#include "api/client/client.h"

#include "api/client/client_pool.h"
#include "api/client/outside.h"

#include <array>
#include <chrono>
#include <cstdlib>
#include <mutex>
#include <thread>

#include <arpa/inet.h>
#include <gmock/gmock.h>
#include <gtest/gtest.h>
#include <netinet/tcp.h>
#include <sys/socket.h>
#include <unistd.h>

namespace tanji::api {
namespace {

// Answers each request with the next reply, in pieces of `piece_bytes`, and then closes.
class ScriptedServer {
public:
    explicit ScriptedServer(std::vector<std::string> replies, std::size_t piece_bytes = 4'096)
        : replies_(std::move(replies)),
          piece_bytes_(piece_bytes) {
        sockaddr_in address{};
        address.sin_family = AF_INET;
        address.sin_addr.s_addr = htonl(INADDR_LOOPBACK);
        socklen_t size = sizeof address;
        const int on = 1;
        EXPECT_EQ(::setsockopt(listener_, IPPROTO_TCP, TCP_NODELAY, &on, sizeof on), 0);
        EXPECT_EQ(::bind(listener_, reinterpret_cast<sockaddr*>(&address), size), 0);
        EXPECT_EQ(::getsockname(listener_, reinterpret_cast<sockaddr*>(&address), &size), 0);
        EXPECT_EQ(::listen(listener_, 4), 0);
        settings.url = "http://127.0.0.1:" + std::to_string(ntohs(address.sin_port));
        thread_ = std::thread([this] { serve(); });
    }
    ~ScriptedServer() {
        ::shutdown(listener_, SHUT_RDWR);
        thread_.join();
        ::close(listener_);
    }

    std::string last_request() {
        const std::scoped_lock locked(mutex_);
        return last_request_;
    }

    ClientSettings settings;

private:
    void serve() {
        int connection = -1;
        for (const std::string& reply : replies_) {
            std::array<char, 4'096> request{};
            while (::read(connection, request.data(), request.size() - 1) <= 0) {
                ::close(connection);
                connection = ::accept(listener_, nullptr, nullptr);
                if (connection < 0) {
                    return;
                }
            }
            {
                const std::scoped_lock locked(mutex_);
                last_request_ = request.data();
            }
            for (std::size_t at = 0; at < reply.size(); at += piece_bytes_) {
                const std::string piece = reply.substr(at, piece_bytes_);
                ::send(connection, piece.data(), piece.size(), MSG_NOSIGNAL);
                std::this_thread::sleep_for(std::chrono::microseconds(200));
            }
        }
        ::close(connection);
    }

    std::vector<std::string> replies_;
    std::size_t piece_bytes_;
    int listener_ = ::socket(AF_INET, SOCK_STREAM, 0);
    std::mutex mutex_;
    std::string last_request_;
    std::thread thread_;
};

std::string status_and_body(const Result<ClientReply>& reply) {
    return reply ? std::to_string(reply->status) + " " + reply->body : reply.error().detail;
}

const std::string interim_replies =
    "HTTP/1.1 100 Continue\r\n\r\nHTTP/1.1 103\r\nLink: </a>\r\n\r\n";
const std::string accepting_reply = "HTTP/1.1 200\r\nContent-Length: 3\r\n\r\nyes";
const std::string failing_reply = "HTTP/1.1 500 \r\nContent-Length: 2\r\n\r\nno";

TEST(HttpClient, SkipsInterimRepliesAndNeedsNoReasonPhrase) {
    for (const std::size_t piece_bytes : {1U, 7U, 4'096U}) {
        const ScriptedServer server(
            {interim_replies + accepting_reply,
             interim_replies + failing_reply,
             "HTTP/1.0 201\r\n\r\nto the end"},
            piece_bytes
        );
        auto client = Client::open(server.settings);
        EXPECT_EQ(status_and_body(client->get("/")), "200 yes");
        EXPECT_EQ(status_and_body(client->get("/")), "500 no");
        EXPECT_EQ(status_and_body(client->get("/")), "201 to the end");
    }
}

TEST(HttpClient, APoolSkipsInterimReplies) {
    const ScriptedServer server({interim_replies + failing_reply});
    std::string seen;
    ClientPool pool;
    pool.send(server.settings, {}, [&](const auto& reply) { seen = status_and_body(reply); });
    pool.run();
    EXPECT_EQ(seen, "500 no");
}

TEST(HttpClient, ASurplusReplyDoesNotAnswerTheNextRequest) {
    const ScriptedServer server({accepting_reply + accepting_reply, failing_reply});
    auto client = Client::open(server.settings);
    EXPECT_EQ(status_and_body(client->get("/")), "200 yes");
    EXPECT_EQ(status_and_body(client->get("/")), "500 no");
}

TEST(HttpClient, ReadsChunksInAnyPiecesAndLimitsTheirHeadersAndTrailers) {
    const auto read_chunks = [](const std::string& chunks, std::size_t piece_bytes) {
        const ScriptedServer server(
            {"HTTP/1.1 200 OK\r\nTransfer-Encoding: chunked\r\n\r\n" + chunks}, piece_bytes
        );
        return status_and_body(Client::open(server.settings)->get("/"));
    };
    const std::string large(0x20000, 'a');
    EXPECT_EQ(read_chunks("0\r\n\r\n", 1), "200 ");
    EXPECT_EQ(read_chunks("1\r\na\r\n2;x\r\nbc\r\n0\r\nX: y\r\n\r\n", 1), "200 abc");
    EXPECT_TRUE(read_chunks("20000\r\n" + large + "\r\n0\r\n\r\n", 100'000) == "200 " + large);
    EXPECT_THAT(
        read_chunks("0\r\nX: " + large + "\r\n\r\n", 100'000), testing::HasSubstr("malformed")
    );
    EXPECT_THAT(read_chunks("1;" + large, 4'096), testing::HasSubstr("malformed"));
}

TEST(HttpClient, NoTruncatedReplyCountsAsAnAnswer) {
    const std::string whole = interim_replies + accepting_reply;
    for (std::size_t size = 0; size < whole.size(); ++size) {
        const ScriptedServer server({whole.substr(0, size)});
        EXPECT_FALSE(Client::open(server.settings)->get("/")) << size;
        const ScriptedServer outside({whole.substr(0, size)});
        EXPECT_FALSE(call_outside({.url = outside.settings.url}, {})) << size;
    }
}

TEST(HttpClient, RefusesALoginWithoutQuotingIt) {
    const auto client = Client::open({.url = "http://city:secret@127.0.0.1:1", .ca_file = {}});
    EXPECT_EQ(client.error().detail, "the URL of a node must not have a login");
}

std::string outside_answer(const OutsideServer& server) {
    return status_and_body(call_outside(server, {}));
}

// The same server under another authority, to which its port is appended.
std::string url_at(const std::string& authority, const ScriptedServer& server) {
    return "http://" + authority + server.settings.url.substr(server.settings.url.rfind(':'));
}

TEST(OutsideCall, SendsALoginAndNeverShowsIt) {
    ScriptedServer server({accepting_reply});
    EXPECT_EQ(outside_answer({.url = url_at("city:a%40b@127.0.0.1", server)}), "200 yes");
    EXPECT_THAT(server.last_request(), testing::HasSubstr("Authorization: Basic Y2l0eTphQGI=\r\n"));
    const ScriptedServer silent(std::vector<std::string>{});
    EXPECT_THAT(
        outside_answer({.url = url_at("city:a%40b@127.0.0.1", silent), .timeout_ms = 50}),
        testing::MatchesRegex(
            "the request to " + silent.settings.url + " failed: [a-zA-Z ]*timed out"
        )
    );
    for (const char* url : {"http://city:a@b@127.0.0.1", "http://city:ab", "file:///dev/null"}) {
        EXPECT_EQ(outside_answer({.url = url}), "the server's address is not an http or https URL");
    }
    EXPECT_EQ(without_logins("http://a:b@c@d/e@f, https://g@h"), "http://d/e@f, https://h");
}

TEST(OutsideCall, LimitsTheReplyAndFollowsNoRedirect) {
    std::string long_head = "HTTP/1.1 200\r\n";
    while (long_head.size() < 70'000) {
        long_head += "X: y\r\n";
    }
    const ScriptedServer server(
        {accepting_reply + accepting_reply,
         "HTTP/1.1 302\r\nLocation: /\r\nContent-Length: 2\r\n\r\nno",
         accepting_reply}
    );
    EXPECT_EQ(outside_answer({.url = server.settings.url, .reply_bytes_max = 3}), "200 yes");
    EXPECT_EQ(outside_answer({.url = server.settings.url}), "302 no");
    EXPECT_THAT(
        outside_answer({.url = server.settings.url, .reply_bytes_max = 2}),
        testing::EndsWith("the reply is too large")
    );
    const ScriptedServer talker({long_head + "\r\n"});
    EXPECT_THAT(
        outside_answer({.url = talker.settings.url}), testing::EndsWith("the reply is too large")
    );
}

// NOLINTBEGIN(concurrency-mt-unsafe): the servers' threads do not read the environment

// Linux leads 0.0.0.0 to this machine, although it is no loopback address.
TEST(OutsideCall, UsesOnlyTheProxyOfItsSettings) {
    const ScriptedServer proxy({failing_reply});
    const ScriptedServer server({accepting_reply});
    const std::string url = url_at("0.0.0.0", server);
    ::setenv("http_proxy", proxy.settings.url.c_str(), 1);
    EXPECT_EQ(outside_answer({.url = url, .timeout_ms = 5'000}), "200 yes");
    ::unsetenv("http_proxy");
    ::setenv("no_proxy", "*", 1);
    EXPECT_EQ(
        outside_answer({.url = url, .timeout_ms = 5'000, .proxy = {proxy.settings.url}}), "500 no"
    );
    ::unsetenv("no_proxy");
}

TEST(AnchorProxy, RefusesWhatItCannotRead) {
    const auto read = [](const char* variable, const char* value) {
        ::setenv(variable, value, 1);
        const auto proxy = anchor_proxy();
        ::unsetenv(variable);
        return proxy;
    };
    EXPECT_THAT(
        read("TANJI_ANCHOR_NO_PROXY", "*.city.example, 10.0.0.0/8,fd00::9,").value().except,
        testing::ElementsAre("*.city.example", "10.0.0.0/8", "fd00::9")
    );
    for (const char* wrong : {"*", "city.example:443", "10.0.0.0/33", "0.0.0.0/0", "fc00::/7"}) {
        EXPECT_FALSE(read("TANJI_ANCHOR_NO_PROXY", wrong)) << wrong;
    }
    EXPECT_TRUE(read("TANJI_ANCHOR_PROXY", "http://city:a%40b@proxy.example:3128"));
    EXPECT_FALSE(read("TANJI_ANCHOR_PROXY", "http://city:a@b@proxy.example:3128"));
}

// NOLINTEND(concurrency-mt-unsafe)

}  // namespace
}  // namespace tanji::api
