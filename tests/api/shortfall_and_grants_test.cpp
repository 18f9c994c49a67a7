// What holders, custodians, shops and the public read about shortfalls, grants and dated rates.
#include "ledger/log/merkle.h"
#include "tests/api/small_mall.h"
#include "tests/support/folders.h"

#include <fstream>
#include <iterator>

#include <fmt/format.h>
#include <gmock/gmock.h>

namespace tanji::api {
namespace {

// A kilometre earns 95 points, and metro may grant points.
class ShortfallsAndGrants : public Mall {
protected:
    struct Bonus {
        std::string account;
        Amount points = 0;
        std::uint16_t reason = 0;  // 0 is `welcome`, 3 `goodwill`
    };

    ShortfallsAndGrants() : Mall(newest_rules) {
        header_version_ = 2;
        apply(
            "scheme.publish",
            R"({"scheme":"bonus","title":{"zh":"赠送","en":"Bonus"},"authority":"example",)"
            R"("issues":"grants","accepts":["platform-rule"],"reserve_ppm":0,)"
            R"("correction_days":30,"obligation_days":0,"registrar":null,"recovery_days":7})",
            2
        );
        JsonWriter document;
        document.open_object().member("scheme", "bonus").member("document", pack_);
        apply("methodology.publish", document.close_object().take());
        apply(
            "role.grant",
            R"({"member":"metro","role":"provider","scope":["grant"],"rank":"app","until":null})"
        );
        publish_rate(2, 1);
    }

    Response apply(std::string_view type, const std::string& body, std::uint64_t version = 1) {
        return apply_by(node_.metro(), type, body, version);
    }
    Response apply_by(
        const SigningKey& key, std::string_view type, const std::string& body, std::uint64_t version
    ) {
        const auto command = node_.command_by(key, type, id_of(++commands_), body, version);
        const Response applied = desk_.post("/v1/commands", command);
        EXPECT_EQ(applied.status, 200) << applied.body;
        return applied;
    }
    void publish_rate(int version, int points, std::string_view earns_from = "null") {
        std::string body = programme_body(version, 0);
        body.insert(body.find(R"("sz-ph")"), R"("bonus",)");
        body.replace(body.find(R"("points":"1")"), 12, fmt::format(R"("points":"{}")", points));
        body.pop_back();
        body += fmt::format(
            R"(,"earns_from":{},"budgets":[{{"member":"metro","day":"9000000","month":"9000000"}}]}})",
            earns_from
        );
        apply("programme.publish", body, 2);
    }

    void ride(int n, const std::vector<Ride>& rides) {
        const Batch made = batch(n, rides);
        EXPECT_EQ(upload_lines(made).status, 201);
        EXPECT_EQ(attest(made, ++commands_).status, 200);
    }
    void submit_grants(int n, const std::vector<Bonus>& bonuses) {
        Batch made{.id = id_of(n), .envelope = {}, .records = {}};
        for (const Bonus& bonus : bonuses) {
            const auto serial = ++records_;
            made.records.push_back(record({'1', bonus.account, bonus.points, 0, serial}));
            made.records.back().keys = {bonus.reason};
        }
        ledger::BatchHeader header;
        header.provider = "metro";
        header.scheme = "bonus";
        header.methodology = "grant@1";
        header.methodology_digest = sha256(pack_);
        header.factors = "public-factors-core@1";
        header.factors_digest = sha256(factors_);
        header.programme = programme_;
        header.rank = "app";
        header.region = "440300";
        header.period_start = yesterday - 43'200;
        header.period_end = yesterday + 43'199;
        header.count = static_cast<std::uint32_t>(bonuses.size());
        header.records_root = ledger::records_root(made.records);
        header.evidence_root = ledger::tree_root({});
        JsonWriter out;
        ledger::write(out, header);
        made.envelope = node_.command_by(node_.metro(), "activity.submit", made.id, out.take(), 2);
        const Response submitted = upload_lines(made);
        EXPECT_EQ(submitted.status, 201) << submitted.body;
    }
    void issue_grants(int n) {
        const std::string body = fmt::format(
            R"({{"batch":"{}","verdict":"accept","except":[],"method":"all","draw":null,)"
            R"("level":"limited","statement":"for tests","report":"{}"}})",
            id_of(n),
            std::string(64, 'f')
        );
        apply("activity.attest", body, 3);
    }
    void give(int n, const std::vector<Bonus>& bonuses) {
        submit_grants(n, bonuses);
        issue_grants(n);
    }
    void revoke(int n, std::string_view records = "null") {
        const std::string body = fmt::format(
            R"({{"batch":"{}","records":{},"reason":"other","free":false,"evidence":null}})",
            id_of(n),
            records
        );
        apply("activity.revoke", body);
    }
    void erase_alice() {
        const std::string body = R"({"account":")" + alice + R"(","instruction":null})";
        apply_by(alice_key_, "account.erase", body, 1);
        tick(++commands_ % 100);
    }
    // Alice earns 95 points and spends 50, and then her ride is revoked.
    void overspend() {
        ride(10, {{'1', alice, 1000}, {'2', bob, 1000}});
        EXPECT_EQ(reserve(30).status, 201);
        EXPECT_EQ(confirm(31, 30, "50").status, 200);
        revoke(10, "[[0,0]]");
    }

    Response own(
        const std::string& path, std::string_view scope = R"(account","history","records)"
    ) {
        return get("/v1/accounts/" + alice + path, grant(alice_key_, alice, scope));
    }
    std::string notices_from_now() {
        return "/v1/notices?include=earned&after=" +
               *json(get("/v1/notices", token_)).find("next")->string();
    }
    // As a node answers that has just started, and so has cached nothing.
    std::string points_revoked(int n) {
        Desk restarted(node_);
        const Response shown = restarted.get("/v1/activities/" + id_of(n), token_);
        return at(shown, "corrections/points_revoked");
    }

private:
    static std::string read_pack() {
        std::ifstream in(std::string(tests::data_folder) + "/../packs/grant.json");
        return {std::istreambuf_iterator<char>(in), {}};
    }

    const std::string pack_ = read_pack();
    int commands_ = 200;
    std::uint32_t records_ = 200;
};

TEST_F(ShortfallsAndGrants, HomeHasAShortfallOnlyUntilItIsSettled) {
    overspend();
    EXPECT_EQ(at(own("/home"), "points/0/available"), R"("0")");
    EXPECT_EQ(at(own("/home"), "points/0/shortfall"), R"("50")");
    EXPECT_EQ(at(own("/history?unit=sz-green"), "data/0/balance"), R"("-50")");
    EXPECT_EQ(points_revoked(10), R"("95")");
    ride(11, {{'3', alice, 1000}});
    EXPECT_EQ(at(own("/home"), "points/0/available"), R"("45")");
    EXPECT_EQ(at(own("/home"), "points/0/shortfall"), "");
}

TEST_F(ShortfallsAndGrants, ANoticeSaysHowManyPointsSettledAShortfall) {
    overspend();
    const std::string since = notices_from_now();
    give(20, {{alice, 20}});
    ASSERT_EQ(refund(32, 30, "50").status, 200);
    give(21, {{alice, 5}});
    const Response told = get(since, token_);
    ASSERT_EQ(count(told, "notices"), 3U);
    EXPECT_EQ(
        at(told, "notices/0/text/en"),
        R"("Metro gave you a bonus of 20 Green points. )"
        R"(20 of them made up for points taken back earlier.")"
    );
    EXPECT_EQ(at(told, "notices/1/points"), R"("50")");
    EXPECT_EQ(at(told, "notices/1/settled"), R"("30")");
    EXPECT_EQ(at(told, "notices/2/settled"), "");
}

TEST_F(ShortfallsAndGrants, AShopGetsTheSameRepliesForACustomerWithAShortfall) {
    ride(10, {{'1', alice, 2000}, {'2', bob, 2000}});
    for (const auto& [n, customer] : {std::pair(30, alice), std::pair(40, bob)}) {
        ASSERT_EQ(reserve(n, 1, customer).status, 201);
        ASSERT_EQ(confirm(n + 1, n, "50").status, 200);
        ASSERT_EQ(reserve(n + 2, 1, customer).status, 201);
    }
    revoke(10, "[[0,0]]");
    ASSERT_EQ(at(own(""), "points/0/shortfall"), R"("100")");
    const auto seen = [](const Response& reply) {
        EXPECT_EQ(reply.status, 200) << reply.body;
        const JsonValue leaf = parse(*json(reply).find("receipt")->find("leaf")->string());
        return std::vector{
            at(reply, "result/returned"),
            at(reply, "result/expired"),
            at(reply, "result/clearing"),
            at(leaf, "effects/points"),
            at(leaf, "effects/lines/count"),
        };
    };
    EXPECT_EQ(seen(refund(33, 30, "50")), seen(refund(43, 40, "50")));
    EXPECT_EQ(seen(release(34, 32)), seen(release(44, 42)));
    EXPECT_EQ(get("/v1/accounts/" + alice, mall_token_).status, 403);
}

TEST_F(ShortfallsAndGrants, GrantsAreNoRidesAndNoSavings) {
    const std::string since = notices_from_now();
    submit_grants(20, {{alice, 999'999}, {alice, 999'999}});  // as micrograms, more than a gram
    EXPECT_EQ(at(own("/home"), "waiting"), "[]");
    issue_grants(20);
    EXPECT_EQ(available(alice), R"("1999998")");
    EXPECT_EQ(at(own("/home"), "grams"), R"("0")");
    EXPECT_EQ(at(own("/earned"), "months"), "[]");
    EXPECT_EQ(at(own("/records"), "data"), "[]");
    EXPECT_EQ(at(own("/records?batch=" + id_of(20)), "data/0/grants"), "true");
    EXPECT_EQ(at(get("/v1/summary"), "records"), "0");
    EXPECT_EQ(at(get("/v1/summary"), "batches/issued"), "0");
    const Response record =
        get("/v1/records/" + id_of(20) + "/0", grant(alice_key_, alice, "records"));
    EXPECT_EQ(at(record, "grants"), "true");
    EXPECT_EQ(at(record, "reduction"), "null");
    revoke(20);
    const Response told = get(since, token_);
    ASSERT_EQ(count(told, "notices"), 1U);
    EXPECT_EQ(at(told, "notices/0/kind"), R"("points")");
}

TEST_F(ShortfallsAndGrants, TheHistoryNamesTheGrantorAndTellsOnlyTheHolderTheReason) {
    give(20, {{alice, 300, 0}, {bob, 7, 1}, {alice, 40, 3}});
    revoke(20, "[[2,2]]");
    revoke(20);
    const Response history = own("/history?expand=source");
    ASSERT_EQ(count(history), 3U);
    const auto grant_of = [&](int line) {
        const std::string source = fmt::format("data/{}/source/", line);
        EXPECT_EQ(at(history, source + "kind"), R"("other")");
        EXPECT_EQ(at(history, source + "batch"), "");
        EXPECT_EQ(at(history, source + "grant/grantor"), R"("metro")");
        return at(history, source + "title/en") + at(history, source + "grant/points") +
               at(history, source + "grant/reasons");
    };
    EXPECT_EQ(grant_of(2), R"("Bonus points""340"["goodwill","welcome"])");
    EXPECT_EQ(grant_of(1), R"("Bonus taken back""40"["goodwill"])");
    EXPECT_EQ(grant_of(0), R"("Bonus taken back""300"["welcome"])");
    const std::string reasons = "data/2/source/grant/reasons";
    EXPECT_EQ(at(own("/history?expand=source", "history"), reasons), "[]");
    EXPECT_EQ(at(get("/v1/accounts/" + alice + "/history?expand=source", token_), reasons), "[]");
}

TEST_F(ShortfallsAndGrants, AHistoryPageReadsOnlyItsFirstLargeBatchesForReasons) {
    const auto give_among = [&](int n, std::size_t records) {
        std::vector<Bonus> bonuses(records, {bob, 1});
        bonuses[0] = {alice, n};
        bonuses[1] = {alice, 100};
        give(n, bonuses);
    };
    give_among(20, 2);
    give_among(21, ledger::entries_per_row + 1);
    give_among(22, 10'000);
    give_among(23, 10'000);
    const Response history = own("/history?expand=source");
    const auto grant_of = [&](int line) {
        const std::string source = fmt::format("data/{}/source/grant/", line);
        return at(history, source + "points") + at(history, source + "reasons");
    };
    EXPECT_EQ(grant_of(0), R"("123"["welcome"])");
    EXPECT_EQ(grant_of(1), R"("122"["welcome"])");
    EXPECT_EQ(grant_of(2), R"("121"[])");
    EXPECT_EQ(grant_of(3), R"("120"["welcome"])");
}

TEST_F(ShortfallsAndGrants, ThePublicReadsNoAmountOfABatchOfGrants) {
    give(20, {{alice, 300}, {bob, 40}});
    revoke(20, "[[1,1]]");
    const std::string path = "/v1/activities/" + id_of(20);
    for (const std::string& token : {std::string(), mall_token_}) {
        const Response shown = get(path, token);
        EXPECT_EQ(at(shown, "grants"), "true");
        EXPECT_EQ(at(shown, "grams"), R"("0")");
        EXPECT_EQ(at(shown, "counted_ug"), R"("0")");
        EXPECT_EQ(at(shown, "points"), "null");
        EXPECT_EQ(at(shown, "corrections/points_revoked"), "null");
        EXPECT_EQ(at(get("/v1/activities", token), "data/0/points"), "null");
    }
    EXPECT_EQ(at(get(path, token_), "points"), R"("340")");
    EXPECT_EQ(points_revoked(20), R"("40")");
}

TEST_F(ShortfallsAndGrants, AnErasureDoesNotChangeThePointsRevoked) {
    ride(10, {{'1', alice, 1000}, {'2', alice, 2000}, {'3', bob, 3000}, {'4', bob, 500}});
    give(20, {{alice, 300}, {alice, 5}, {bob, 40}});
    revoke(10, "[[1,2]]");
    revoke(20, "[[0,0]]");
    ASSERT_EQ(points_revoked(10), R"("476")");
    erase_alice();
    ASSERT_EQ(at(own("/history"), "data"), "[]");
    EXPECT_EQ(points_revoked(10), R"("476")");
    EXPECT_EQ(points_revoked(20), R"("300")");
}

TEST_F(ShortfallsAndGrants, AClosingAccountsGrantCountsNeitherAsGivenNorAsRevoked) {
    submit_grants(20, {{alice, 300}, {bob, 40}, {bob, 2}});
    const std::string body = R"({"account":")" + alice + R"(","forfeit":true,"instruction":null})";
    apply_by(alice_key_, "account.close", body, 1);
    issue_grants(20);
    revoke(20, "[[0,1]]");
    EXPECT_EQ(points_revoked(20), R"("40")");
}

TEST_F(ShortfallsAndGrants, RecordsHaveTheRateThatAwardedThem) {
    publish_rate(3, 2, R"("2026-11-25")");
    ride(10, {{'1', alice, 1000}});
    publish_rate(4, 3);
    EXPECT_EQ(at(own("/records"), "data/0/points"), R"("95")");
    EXPECT_EQ(at(own("/records"), "data/0/rate"), R"({"points":"1","grams":"1"})");
}

}  // namespace
}  // namespace tanji::api
