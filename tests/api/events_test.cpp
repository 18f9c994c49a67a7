// Pages of events: filters, waiting, and the events of one account.
#include "tests/api/raw_connection.h"
#include "tests/api/small_mall.h"
#include "tests/support/soon.h"

#include <list>

namespace tanji::api {
namespace {

class Events : public Mall {
protected:
    std::vector<std::string> walk(const std::string& query, const std::string& token = {}) {
        std::vector<std::string> ids;
        std::string after;
        for (int i = 0; i < 100; ++i) {
            const Response page = get("/v1/events?limit=3" + query + after, token);
            EXPECT_EQ(page.status, 200) << page.body;
            const JsonValue value = json(page);
            for (const auto& event : *value.find("events")->array()) {
                ids.push_back(*event.find("id")->string());
            }
            after = "&after=" + *value.find("next")->string();
            if (*value.find("caught_up")->boolean()) {
                return ids;
            }
        }
        ADD_FAILURE() << "never caught up";
        return ids;
    }
    std::string types(const Response& page) {
        std::string all;
        const JsonValue value = json(page);
        for (const auto& event : *value.find("events")->array()) {
            all += *event.find("type")->string() + " ";
        }
        return all;
    }
};

TEST_F(Events, ContainEveryLeafOnceAndInOrder) {
    const std::vector<std::string> ids = walk("");
    ASSERT_EQ(ids.size(), node_.local()->head().size);
    for (std::size_t i = 0; i < ids.size(); ++i) {
        EXPECT_EQ(ids[i], std::to_string(i) + ".0");
    }
    const Response last = get("/v1/events?after=" + ids[ids.size() - 2]);
    EXPECT_EQ(at(last, "events/0/type"), R"("activity.attest")");
    EXPECT_EQ(at(last, "events/0/outcome"), R"("applied")");
    EXPECT_EQ(at(last, "events/0/effects/batch/points"), "") << "only figures are public";
    EXPECT_EQ(at(last, "caught_up"), "true");
    EXPECT_EQ(at(get("/v1/events?after=" + ids.back()), "events"), "[]");
    EXPECT_EQ(at(get("/v1/events?after=" + ids.back()), "next"), "\"" + ids.back() + "\"");
}

TEST_F(Events, ASweepHasOneEventForEachObject) {
    ASSERT_EQ(reserve(30).status, 201);
    ASSERT_EQ(reserve(31, 1, bob).status, 201);
    node_.pass(901'000);
    tick(1);
    const Response swept = get("/v1/events?types=redemption.expire");
    ASSERT_EQ(count(swept, "events"), 2U);
    const std::string leaf = at(swept, "events/0/leaf_index");
    EXPECT_EQ(at(swept, "events/0/id"), "\"" + leaf + ".0\"");
    EXPECT_EQ(at(swept, "events/1/id"), "\"" + leaf + ".1\"");
    EXPECT_EQ(at(swept, "events/0/object"), "\"" + id_of(30) + "\"");
    EXPECT_EQ(at(swept, "events/1/object"), "\"" + id_of(31) + "\"");
    EXPECT_EQ(at(swept, "events/0/effects/points/0/amount"), R"("100")");
    // only in the first event, so that nobody adds them up twice
    EXPECT_EQ(at(swept, "events/1/effects"), "null");
    const Response rest = get("/v1/events?types=redemption.expire&after=" + leaf + ".0");
    EXPECT_EQ(at(rest, "events/0/object"), "\"" + id_of(31) + "\"");

    const Response own = get("/v1/events?types=redemption.expire&account=" + bob, token_);
    EXPECT_EQ(count(own, "events"), 1U);
    EXPECT_EQ(at(own, "events/0/id"), "\"" + leaf + ".1\"");
    EXPECT_EQ(at(own, "events/0/lines/0/amount"), R"("50")");
}

TEST_F(Events, ShowNoTextOfRefusedCommands) {
    const auto retire = node_.command_by(
        alice_key_,
        "credit.retire",
        id_of(40),
        R"({"account":")" + alice + R"(","class":")" + std::string(bike_class) +
            R"(","amount":"999999999","purpose":"voluntary","beneficiary":"Somebody Else Ltd",)"
            R"("commitment":null,"statement":"","inventory":null,"instruction":null})"
    );
    ASSERT_EQ(desk_.post("/v1/retirements", retire).status, 409);
    const Response refused = get("/v1/events?types=credit.retire");
    EXPECT_EQ(at(refused, "events/0/outcome"), R"("refused")");
    EXPECT_EQ(at(refused, "events/0/public/amount"), R"("999999999")");
    EXPECT_EQ(at(refused, "events/0/public/beneficiary"), "null");
    EXPECT_EQ(refused.body.find("Somebody"), std::string::npos);
}

TEST_F(Events, AreFilteredByTypesThatExist) {
    ASSERT_EQ(reserve(30).status, 201);
    ASSERT_EQ(confirm(31, 30, "50").status, 200);
    EXPECT_EQ(
        types(get("/v1/events?types=redemption.reserve,redemption.confirm")),
        "redemption.reserve redemption.confirm "
    );
    EXPECT_EQ(get("/v1/events?types=redemption.reserve,surprise").status, 400);
    EXPECT_EQ(get("/v1/events?types=").status, 400);
    EXPECT_EQ(get("/v1/events?after=5").status, 400);
    EXPECT_EQ(get("/v1/events?after=05.0").status, 400);
    EXPECT_EQ(get("/v1/events?wait=31").status, 400);
    EXPECT_EQ(get("/v1/events?merchant=mall").status, 400);
}

TEST_F(Events, PublicEventsNameNeitherAccountNorOffer) {
    ASSERT_EQ(reserve(30).status, 201);
    EXPECT_FALSE(get("/v1/events?limit=500").body.contains(alice));
    const Response reserved = get("/v1/events?types=redemption.reserve");
    ASSERT_EQ(count(reserved, "events"), 1U);
    EXPECT_EQ(at(reserved, "events/0/public/offer"), "");
}

TEST_F(Mall, PublicEventsNameNeitherAccountNorOffer) {
    ASSERT_EQ(reserve(30).status, 201);
    EXPECT_EQ(get("/v1/events?limit=500").body.find(alice), std::string::npos);
    const Response reserved = get("/v1/events?types=redemption.reserve");
    EXPECT_EQ(at(reserved, "events/0/type"), R"("redemption.reserve")");
    EXPECT_EQ(reserved.body.find(coffee), std::string::npos);
    EXPECT_EQ(at(reserved, "events/0/lines"), "");
}

TEST_F(MallUnderRules1, PublicEventsDoNotNameAccounts) {
    ASSERT_EQ(reserve(30).status, 201);
    const Response all = get("/v1/events?limit=500");
    EXPECT_EQ(all.body.find(alice), std::string::npos);
    const Response reserved = get("/v1/events?types=redemption.reserve");
    EXPECT_EQ(at(reserved, "events/0/public/offer"), R"("mall.coffee")");
    EXPECT_EQ(at(reserved, "events/0/public/account").size(), 66U);  // a commitment
    EXPECT_EQ(at(reserved, "events/0/lines"), "");
}

TEST_F(Events, AccountEventsNeedAGrantOrATokenThatMayStream) {
    ASSERT_EQ(reserve(30).status, 201);
    const std::string path = "/v1/events?account=" + alice;
    EXPECT_EQ(get(path).status, 401);
    EXPECT_EQ(get(path, verifier_token_).status, 403);  // no scope `stream`
    EXPECT_EQ(get(path, mall_token_).status, 403);      // not the custodian
    EXPECT_EQ(get(path, grant(bob_key_, bob, "history")).status, 403);
    EXPECT_EQ(get(path, grant(alice_key_, alice, "account")).status, 403);
    const Response own = get(path, grant(alice_key_, alice, "history"));
    EXPECT_EQ(types(own), "account.open activity.attest redemption.reserve ");
    EXPECT_EQ(
        at(own, "events/2/lines"),
        R"([{"unit":"sz-green","from":"available","to":"held","amount":"-50","balance":"215"}])"
    );
    EXPECT_EQ(get(path, token_).body, own.body);
    EXPECT_EQ(walk("&account=" + alice, token_).size(), 3U);
}

TEST_F(Events, TheScopeStreamDoesNotOpenReceipts) {
    ASSERT_EQ(reserve(30).status, 201);
    const std::string stream = member_token_text("0000000e", std::string(32, 'e'));
    EXPECT_EQ(walk("&account=" + alice, stream).size(), 3U);
    const std::string receipt =
        fmt::format("/v1/leaves/{}/receipt", node_.local()->head().size - 1);
    ASSERT_EQ(get(receipt).status, 200);
    EXPECT_NE(get(receipt, token_).body, get(receipt).body);
    EXPECT_EQ(get(receipt, stream).body, get(receipt).body);
}

TEST_F(Events, EventsBeforeTheRetainedStartArePruned) {
    desk_.settings().event_retention_leaves = 3;
    const std::uint64_t size = node_.local()->head().size;
    EXPECT_EQ(walk("").size(), 3U);
    EXPECT_EQ(get("/v1/events?after=" + std::to_string(size - 4) + ".0").status, 200);
    EXPECT_EQ(get("/v1/events?after=" + std::to_string(size - 5) + ".0").status, 410);
}

TEST_F(Events, APollAnswersAtOnceWhenThereIsSomething) {
    EXPECT_EQ(at(get("/v1/events?wait=30&limit=1"), "events/0/id"), R"("0.0")");
    desk_.settings().limits.streams = 0;
    EXPECT_EQ(get("/v1/events?wait=1").status, 503);
    EXPECT_EQ(get("/v1/events").status, 200);
}

TEST_F(Events, OnlyAPollThatWantsCheckpointsEndsWithOne) {
    const auto poll = [&](const std::string& query) {
        return desk_.begin({
            .target = "/v1/events?wait=30&after=now&account=" + alice + query,
            .fields = {{"authorization", "Bearer " + token_}},
        });
    };
    auto released = poll("");
    auto declining = poll("&checkpoints=false");
    node_.certify();
    EXPECT_EQ(types(released.get()), "checkpoint.certified ");
    ASSERT_EQ(reserve(30, 1, bob).status, 201);
    ASSERT_EQ(reserve(31).status, 201);
    const Response woken = declining.get();
    EXPECT_EQ(types(woken), "redemption.reserve ");
    EXPECT_EQ(at(woken, "events/0/command"), "\"" + id_of(31) + "\"");
    EXPECT_EQ(get("/v1/events?checkpoints=no").status, 400);
}

TEST_F(Events, APollWhoseGrantExpiresLeavesTheEventForTheNextRequest) {
    const std::string path = "/v1/events?checkpoints=false&account=" + alice + "&after=";
    auto poll = desk_.begin({
        .target = path + "now&wait=30",
        .fields = {{"authorization", "Bearer " + grant(alice_key_, alice, "history")}},
    });
    node_.pass(60'000);
    ASSERT_EQ(reserve(30).status, 201);
    const Response ended = poll.get();
    ASSERT_EQ(ended.status, 200);
    EXPECT_EQ(types(ended), "");
    const std::string renewed = grant(alice_key_, alice, "history");
    EXPECT_EQ(types(get(path + json(ended).text_in("next"), renewed)), "redemption.reserve ");
}

TEST_F(Events, AStreamMayDeclineCheckpoints) {
    node_.certify();
    for (const std::string wanted : {"true", "false"}) {
        const Response stream =
            get("/v1/events?checkpoints=" + wanted, {}, {{"accept", "text/event-stream"}});
        std::string text;
        stream.feed->next([&](const Feed::Piece& piece) { text = piece.text; });
        EXPECT_EQ(text.contains("checkpoint.certified"), wanted == "true");
    }
}

// With few followers each account is looked up; with many, the new lines are read.
TEST_F(Events, ALeafWakesOnlyTheAccountsThatItNames) {
    using Subscription = LedgerPosition::Subscription;
    int command = 30;
    for (const int others : {0, 100}) {
        const auto position = std::make_shared<LedgerPosition>();
        const Subscription all(position, {});
        const auto caught_up = [&] { return all.now(node_).size == node_.local()->head().size; };
        ASSERT_TRUE(tests::holds_soon(caught_up));
        const TreeSize before = all.now(node_).size;
        const Subscription of_alice(position, alice);
        const Subscription of_bob(position, bob);
        std::list<Subscription> idle;
        for (int n = 0; n < others; ++n) {
            idle.emplace_back(position, id_of(n));
        }
        EXPECT_EQ(Subscription(position, bob).now(node_).size, before);  // a second one ends
        const std::uint64_t changes = position->account_changes(node_);
        ASSERT_EQ(reserve(++command, 1, bob).status, 201);
        tick(command);
        ASSERT_TRUE(tests::holds_soon(caught_up));
        EXPECT_GT(position->account_changes(node_), changes);
        EXPECT_EQ(of_alice.now(node_).size, before);
        EXPECT_EQ(of_bob.now(node_).size, before + 1);
        EXPECT_EQ(position->subscribers(), 3 + idle.size());
    }
}

TEST(LongPolls, AWaiterWithACounterIsAskedOnlyAfterAChange) {
    std::atomic<std::uint64_t> changes = 0;
    std::atomic<int> rounds = 0;
    std::atomic<int> questions = 0;
    std::atomic<bool> is_done = false;
    const auto count = [&] {
        ++rounds;
        return changes.load();
    };
    LongPoller poller;
    poller.wait(600'000, [&] { return ++questions == 2; }, [&] { is_done = true; }, count);
    ASSERT_TRUE(tests::holds_soon([&] { return rounds > 3; }));
    EXPECT_EQ(questions, 1);
    ++changes;
    EXPECT_TRUE(tests::holds_soon([&] { return is_done.load(); }));
}

TEST_F(Events, AStreamHasNoPages) {
    const std::vector<Field> accept = {{"accept", "text/event-stream"}};
    EXPECT_EQ(get("/v1/events?limit=3", {}, accept).status, 400);
    EXPECT_EQ(get("/v1/events?wait=3", {}, accept).status, 400);
    EXPECT_EQ(get("/v1/events", {}, {{"accept", "image/png"}}).status, 406);
    const Response stream = get("/v1/events", {}, accept);
    EXPECT_EQ(stream.content_type, "text/event-stream");
    ASSERT_NE(stream.feed, nullptr);
    std::string text;
    stream.feed->next([&](Feed::Piece piece) { text = piece.text; });
    EXPECT_TRUE(text.starts_with("retry: 1000\n\nid: 0.0\nevent: ledger.genesis\ndata: {"));
    EXPECT_EQ(count_of(text, "\nid: ") + 0U, node_.local()->head().size);
    stream.feed->end();
    stream.feed->next([&](Feed::Piece piece) {
        EXPECT_TRUE(piece.last);
        EXPECT_EQ(piece.text, "event: bye\ndata: {}\n\n");
    });
}

}  // namespace
}  // namespace tanji::api
