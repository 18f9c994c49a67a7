// Event streams on a real loopback socket: interrupted, resumed, slow, and while the node stops.
#include "tests/api/listener.h"
#include "tests/api/raw_connection.h"
#include "tests/api/sessions.h"
#include "tests/support/seed.h"
#include "tests/support/soon.h"

#include <algorithm>
#include <random>
#include <thread>

#include <gtest/gtest.h>

namespace tanji::api {
namespace {

class Streams : public ::testing::Test {
protected:
    void open_accounts(int first, int count) {
        for (int n = first; n < first + count; ++n) {
            const std::string number = std::to_string(10'000 + n);
            const std::string body = R"({"account":")" + std::string(27, 'b') + number +
                                     R"(","kind":"user","keys":[],"owner":null})";
            node_.submit(
                {.command =
                     read_payload(
                         node_.command("account.open", "01a1fb671800700080000000000" + number, body)
                     )
                         .value(),
                 .attachment = {}},
                [](Result<Submitted> done) { EXPECT_TRUE(done); }
            );
        }
    }
    static RawConnection follow(
        const Listener& listener, const std::string& last = {}, const std::string& query = {}
    ) {
        RawConnection raw(listener.port());
        raw.send(
            "GET /v1/events" + query + " HTTP/1.1\r\nHost: a\r\nAccept: text/event-stream\r\n" +
            (last.empty() ? "" : "Last-Event-ID: " + last + "\r\n") + "\r\n"
        );
        return raw;
    }
    // Reads until `text` has arrived and returns everything.
    static std::string read_until(const RawConnection& raw, std::string_view text) {
        std::string all;
        while (all.find(text) == std::string::npos) {
            const std::string some = raw.read_some();
            if (some.empty()) {
                ADD_FAILURE() << text << " did not come: " << all;
                break;
            }
            all += some;
        }
        return all;
    }
    // The ids of all complete events.
    static std::vector<std::string> ids_of(std::string_view text) {
        std::vector<std::string> ids;
        while (true) {
            const auto end = text.find("\n\n");
            if (end == std::string_view::npos) {
                return ids;
            }
            const std::string_view event = text.substr(0, end);
            if (const auto at = event.find("id: "); at == 0) {
                ids.emplace_back(event.substr(4, event.find('\n') - 4));
            }
            text.remove_prefix(end + 2);
        }
    }

    SmallNode node_;
};

TEST_F(Streams, InterruptedAndResumedStreamsContainEveryLeafOnce) {
    open_accounts(0, 60);
    const Listener listener(node_);
    ASSERT_TRUE(listener.server());
    std::mt19937_64 random(tests::chosen_seed());
    std::vector<std::string> all;
    int cuts = 0;
    for (; all.size() < 61 && cuts < 1'000; ++cuts) {
        const RawConnection raw = follow(listener, all.empty() ? "" : all.back());
        const std::size_t cut = 300 + random() % 1'500;  // the head has some 400 bytes
        std::string text;
        while (text.size() < cut && text.find("id: 60.0\n") == std::string::npos) {
            text += raw.read_some();
        }
        text.resize(std::min(cut, text.size()));
        const auto body = text.find("\r\n\r\n");
        for (std::string& id : ids_of(body == std::string::npos ? "" : text.substr(body + 4))) {
            all.push_back(std::move(id));
        }
    }
    EXPECT_GT(cuts, 30);
    ASSERT_EQ(all.size(), 61U);
    for (std::size_t i = 0; i < all.size(); ++i) {
        EXPECT_EQ(all[i], std::to_string(i) + ".0");
    }
}

TEST_F(Streams, SendNewEventsWhileTheyAreOpen) {
    const Listener listener(node_);
    ASSERT_TRUE(listener.server());
    const RawConnection raw = follow(listener, "0.0");
    const std::string head = read_until(raw, "retry: 1000\n\n");
    EXPECT_NE(head.find("Content-Type: text/event-stream\r\n"), std::string::npos);
    EXPECT_EQ(head.find("Content-Length"), std::string::npos);
    EXPECT_NE(head.find("Connection: close"), std::string::npos);
    open_accounts(0, 2);
    const std::string told = read_until(raw, "id: 2.0\nevent: account.open\n");
    EXPECT_EQ(ids_of(told).front(), "1.0");
    node_.certify();
    const std::string certified = read_until(raw, "\"size\":3}\n\n");
    EXPECT_NE(
        certified.find("event: checkpoint.certified\ndata: {\"id\":null,"), std::string::npos
    );
    // without an id, so that resuming never skips a leaf
    EXPECT_EQ(certified.find("id: "), std::string::npos);
}

TEST_F(Streams, ARestartedNodeSendsTheSameEvents) {
    open_accounts(0, 5);
    const auto told = [&] {
        const Listener listener(node_);
        const RawConnection raw = follow(listener, "2.0");
        const std::string text = read_until(raw, "id: 5.0\n");
        return text.substr(text.find("id: 3.0"));
    };
    EXPECT_EQ(told(), told());
}

TEST_F(Streams, SendKeepAliveComments) {
    Settings settings;
    settings.api.event_comment_ms = 40;
    const Listener listener(node_, settings);
    const RawConnection raw = follow(listener, "0.0");
    EXPECT_NE(read_until(raw, ":\n\n:\n\n"), "");

    // With a filter, keep-alive comments carry the current event id.
    open_accounts(0, 3);
    const RawConnection filtered = follow(listener, "0.0", "?types=offer.publish");
    EXPECT_EQ(read_until(filtered, "id: 3.0\n:\n\n").find("event:"), std::string::npos);
}

TEST_F(Streams, EndWithByeAtTheirTimeLimitAndWhenTheNodeStops) {
    Settings settings;
    settings.api.event_stream_ms = 80;
    const Listener brief(node_, settings);
    const RawConnection old = follow(brief);
    EXPECT_TRUE(old.read_all().ends_with("event: bye\ndata: {}\n\n"));

    Listener listener(node_);
    const RawConnection raw = follow(listener, "0.0");
    read_until(raw, "retry: 1000\n\n");
    std::thread stopping([&] { listener.stop(); });
    EXPECT_TRUE(raw.read_all().ends_with("event: bye\ndata: {}\n\n"));
    stopping.join();
}

TEST_F(Streams, AreLimitedAndAClosedStreamFreesItsSlot) {
    Settings settings;
    settings.api.limits.streams = 1;
    const Listener listener(node_, settings);
    {
        const RawConnection first = follow(listener);
        read_until(first, "id: 0.0");
        EXPECT_TRUE(follow(listener).read_some().starts_with("HTTP/1.1 503 "));
    }
    EXPECT_TRUE(tests::holds_soon([&] {
        return follow(listener).read_some().starts_with("HTTP/1.1 200 ");
    })) << "the place was not given back";
}

TEST_F(Streams, AnAbandonedPollFreesItsSlotBeforeItsTimeout) {
    Settings settings;
    settings.api.limits.streams = 1;
    const Listener listener(node_, settings);
    // The first page has an event, so this request needs a slot but does not wait in it.
    const auto has_slot = [&] {
        return client_of(listener.url()).get("/v1/events?wait=1").value().status == 200;
    };
    const std::int64_t timeout_at = steady_ms() + 30'000;
    std::vector<RawConnection> polls;
    ASSERT_TRUE(tests::holds_soon([&] {
        polls.emplace_back(listener.port())
            .send("GET /v1/events?after=now&wait=30 HTTP/1.1\r\nHost: a\r\n\r\n");
        return !has_slot();
    }));
    polls.clear();
    EXPECT_TRUE(tests::holds_soon(has_slot));
    EXPECT_LT(steady_ms(), timeout_at);
}

TEST_F(Streams, AConnectionServesFurtherRequestsAfterAPoll) {
    const Listener listener(node_);
    const RawConnection raw(listener.port());
    raw.send("GET /v1/events?after=now&wait=1 HTTP/1.1\r\nHost: a\r\n\r\n");
    read_until(raw, R"("caught_up":true})");
    raw.send("GET /v1/events HTTP/1.1\r\nHost: a\r\nConnection: close\r\n\r\n");
    EXPECT_TRUE(raw.read_all().contains("ledger.genesis"));
}

TEST_F(Streams, APollIsAnsweredWhenSomethingHappens) {
    const Listener listener(node_);
    std::thread later([&] {
        std::this_thread::sleep_for(std::chrono::milliseconds(100));
        open_accounts(0, 1);
    });
    const auto page = client_of(listener.url()).get("/v1/events?after=0.0&wait=30");
    later.join();
    ASSERT_TRUE(page) << page.error().detail;
    EXPECT_NE(page->body.find("\"id\":\"1.0\",\"type\":\"account.open\""), std::string::npos);
    const auto nothing = client_of(listener.url()).get("/v1/events?after=1.0&wait=1");
    ASSERT_TRUE(nothing);
    EXPECT_EQ(nothing->body, R"({"events":[],"next":"1.0","caught_up":true})");
}

// A feed that is larger than any buffer.
class Flood : public Feed {
public:
    void next(std::function<void(Piece)> then) override {
        produced += piece.size();
        then({.text = piece, .last = ended});
    }
    void end() override { ended = true; }

    const std::string piece = std::string(256 * 1024, 'x');
    std::atomic<std::size_t> produced = 0;
    std::atomic<bool> ended = false;
};

TEST_F(Sessions, StalledReaderIsDisconnectedWithoutBuffering) {
    const auto flood = std::make_shared<Flood>();
    add("flood", "GET", "/flood", BodyRule::none, [flood](RequestPtr, Respond respond) {
        Response response;
        response.content_type = "text/event-stream";
        response.feed = flood;
        respond(std::move(response));
    });
    limits().write_stall_ms = 150;
    serve();
    const RawConnection raw = connect();
    raw.send("GET /flood HTTP/1.1\r\nHost: a\r\n\r\n");
    EXPECT_TRUE(tests::holds_soon([&] { return flood->ended.load(); }));
    EXPECT_TRUE(tests::holds_soon([&] { return server_->connections() == 0; }));
    EXPECT_LT(flood->produced, 64U * 1024 * 1024);  // no more than the kernel's buffers hold
}

}  // namespace
}  // namespace tanji::api
