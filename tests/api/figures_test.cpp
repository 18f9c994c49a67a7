// Public answers come from published figures, and exact amounts need a credential.
// tests/end_to_end/strangers.py compares all routes of two ledgers that differ in such amounts.
#include "ledger/governance/membership_decide.h"
#include "ledger/governance/new_key.h"
#include "tests/api/small_mall.h"

#include <fmt/format.h>
#include <gmock/gmock.h>

namespace tanji::api {
namespace {

// Three people are enough for a figure. A kilometre saves 95.3 g.
class FigureRoutes : public City {
protected:
    FigureRoutes() : City(newest_rules, 3) {
        const Response programme = desk_.post(
            "/v1/programmes", node_.command("programme.publish", id_of(61), programme_body(1, 0))
        );
        EXPECT_EQ(programme.status, 201) << programme.body;
        programme_ = "sz-green";
        header_version_ = 2;
        open(carol_, SigningKey::from_seed(std::string(32, 'c')), 3);
    }

    Response issue(int n, const std::vector<Ride>& rides) {
        const Batch made = batch(n, rides);
        const Response submitted = upload_lines(made);
        EXPECT_EQ(submitted.status, 201) << submitted.body;
        node_.pass(10'000);  // younger sums are used again
        const Response attested = attest(made, n + 10);
        EXPECT_EQ(attested.status, 200) << attested.body;
        return attested;
    }
    // 190 g for each.
    Response issue_three(int n = 10) {
        return issue(n, {{'1', alice, 2000}, {'2', bob, 2000}, {'3', carol_, 2000}});
    }
    Response revoke(int batch, std::string_view records, const std::string& query = {}) {
        const std::string body = R"({"batch":")" + id_of(batch) + R"(","records":)" +
                                 std::string(records) +
                                 R"(,"reason":"other","free":false,"evidence":null})";
        node_.pass(10'000);
        return desk_.post(
            "/v1/commands" + query, node_.command("activity.revoke", id_of(batch + 20), body)
        );
    }
    void correct_next(int batch) {
        header_version_ = 3;
        corrects_ = CommandId::from_hex(id_of(batch));
    }
    static std::string path(int batch) { return "/v1/activities/" + id_of(batch); }
    static std::string link(int batch, int index) {
        return R"({"batch":")" + id_of(batch) + R"(","index":)" + std::to_string(index) + "}";
    }

    // Adds a service key to metro or to the verifier, and returns its read grant.
    std::string service_grant(const std::string& member, const SigningKey& owner) {
        const SigningKey key = SigningKey::from_seed(sha256(member).view());
        const auto claim = ledger::key_proof_bytes(
            node_.id(), member, ledger::member_key_purpose, key.public_key()
        );
        const std::string body = fmt::format(
            R"({{"member":"{}","key":{{"public":"{}","types":["activity.submit"],"until":null,)"
            R"("proof":"{}"}}}})",
            member,
            to_base64(key.public_key().view()),
            to_base64(key.sign(claim).view())
        );
        const auto id = sha256(member).hex().substr(0, 32);
        const Response added =
            desk_.post("/v1/commands", node_.command_by(owner, "key.add", id, body, 2));
        EXPECT_EQ(added.status, 200) << added.body;
        return grant(key, member, R"(account","history","records)");
    }
    std::string cursor() { return *json(get("/v1/notices", token_)).find("next")->string(); }
    // The notices after the cursor, read one per page: "issue a 21:190", "erased a".
    std::vector<std::string> notices(std::string after, std::string_view include) {
        std::vector<std::string> all;
        for (bool is_done = false; !is_done;) {
            const Response page =
                get(fmt::format("/v1/notices?limit=1&after={}{}", after, include), token_);
            EXPECT_EQ(page.status, 200) << page.body;
            const JsonValue answer = json(page);
            for (const JsonValue& notice : *answer.find("notices")->array()) {
                const bool is_earned = notice.text_in("kind") == "earned";
                std::string text = fmt::format(
                    "{} {}",
                    notice.text_in(is_earned ? "cause" : "kind"),
                    notice.text_in("account").front()
                );
                for (const JsonValue& day :
                     is_earned ? *notice.find("days")->array() : JsonValue::Array()) {
                    text +=
                        fmt::format(" {}:{}", day.text_in("day").substr(8), day.text_in("grams"));
                }
                all.push_back(text);
            }
            after = *answer.find("next")->string();
            is_done = at(answer, "caught_up") == "true";
        }
        return all;
    }

    const std::string carol_ = std::string(32, 'c');
};

TEST_F(FigureRoutes, ASmallBatchShowsNoAmountUntilAFigureIncludesIt) {
    issue(11, {{'4', alice, 1000}});
    for (const std::string& token : {std::string(), mall_token_}) {
        const Response small = get(path(11), token);
        for (const char* field : {"grams", "live_grams", "reserved", "points", "serials"}) {
            EXPECT_EQ(at(small, field), "null") << field;
        }
        EXPECT_EQ(at(small, "exact"), "false");
        EXPECT_EQ(at(get("/v1/classes", token), "data/0/issued"), R"("0")");
    }
    EXPECT_EQ(at(get(path(11), token_), "grams"), R"("95")");
    EXPECT_EQ(at(get("/v1/figures"), "data"), "[]");
    EXPECT_EQ(at(get("/v1/savings"), "grams"), R"("0")");

    EXPECT_EQ(at(issue_three(), "result/figures/0/grams"), R"("665")");
    EXPECT_EQ(at(get(path(10)), "grams"), "null") << "the difference would be the first ride";
    EXPECT_EQ(at(get(path(10)), "figures/0/grams"), R"("665")");
    EXPECT_EQ(at(get("/v1/savings"), "grams"), R"("665")");
    EXPECT_EQ(at(get("/v1/savings"), "data/0/records"), "4");
    EXPECT_EQ(at(get("/v1/summary"), "grams/issued"), R"("665")");
    EXPECT_EQ(at(get("/v1/figures?region=440300&month=2026-11"), "data/0/grams"), R"("665")");
    EXPECT_EQ(at(get("/v1/figures?region=440305"), "data"), "[]");
    EXPECT_EQ(get("/v1/figures?month=November").status, 400);
}

TEST_F(FigureRoutes, ABatchWithItsOwnFigureShowsItsGramsUntilItChanges) {
    issue_three();
    EXPECT_EQ(at(get(path(10)), "live_grams"), R"("570")");
    EXPECT_EQ(at(get(path(10)), "serials/last"), R"("570")");
    EXPECT_EQ(at(get(path(10)), "reserved"), "null");
    EXPECT_EQ(at(revoke(10, "[[1,1]]"), "result/reversed"), "");
    const Response batch = get(path(10));
    EXPECT_EQ(at(batch, "grams"), R"("570")");
    EXPECT_EQ(at(batch, "live_grams"), "null");
    EXPECT_EQ(at(batch, "corrections/reversed"), "null");
    EXPECT_EQ(at(get("/v1/savings"), "grams"), R"("570")");
    EXPECT_EQ(at(get(path(10), verifier_token_), "live_grams"), R"("380")");
    EXPECT_EQ(at(get(path(10), token_), "corrections/points_revoked"), R"("190")");
}

TEST_F(FigureRoutes, ADryRunShowsNoFigure) {
    issue_three();
    EXPECT_EQ(at(get("/v1/savings"), "grams"), R"("570")");
    const Response tried = revoke(10, "null", "?dry_run=true");
    EXPECT_EQ(at(tried, "result/state"), R"("revoked")") << tried.body;
    EXPECT_EQ(at(tried, "result/figures"), "");
    EXPECT_EQ(at(revoke(10, "null"), "result/figures/0/grams"), R"("-570")");
    EXPECT_EQ(at(get(path(10)), "corrections/reversed"), R"("570")");
    EXPECT_EQ(at(get("/v1/savings"), "grams"), R"("0")");
    EXPECT_EQ(at(get("/v1/classes"), "data/0/reversed"), R"("570")");
}

TEST_F(FigureRoutes, OnlyTheRegistrarAndTheOwnerReadReserveAndAwards) {
    issue_three();
    const std::string programme = "/v1/programmes/sz-green";
    for (const std::string& token : {std::string(), verifier_token_, mall_token_}) {
        EXPECT_EQ(at(get("/v1/classes", token), "data/0/reserved"), "null");
        EXPECT_EQ(at(get("/v1/classes", token), "data/0/held"), R"("570")");
        EXPECT_EQ(at(get(programme, token), "supply/awarded"), "null");
        EXPECT_EQ(get(programme + "/report", token).status, token.empty() ? 401 : 403);
    }
    EXPECT_EQ(at(get("/v1/classes", token_), "data/0/reserved"), R"("12")");
    EXPECT_EQ(at(get(programme, token_), "supply/awarded"), R"("570")");
    const Response report = get(programme + "/report", token_);
    EXPECT_EQ(at(report, "data/0/awarded"), R"("570")") << report.body;
    EXPECT_EQ(at(report, "data/0/earners"), "3");
}

TEST_F(FigureRoutes, EarnedNoticesFollowIssueCorrectionAndRevocationByDay) {
    programme_.reset();  // no points, so no other notices
    const std::string start = cursor();
    issue(10, {{'1', alice, 2000, yesterday - 86'400}, {'2', bob, 2000}, {'3', alice, 2000}});
    const std::string earned = "/v1/accounts/" + alice + "/earned";
    EXPECT_EQ(at(get(earned, token_), "months"), R"([{"month":"2026-11","grams":"381"}])");
    EXPECT_EQ(get(earned, mall_token_).status, 403);
    correct_next(10);
    issue(11, {{'3', alice, 3000}, {'2', carol_, 2000}});
    EXPECT_EQ(at(get(earned, token_), "months/0/grams"), R"("476")");
    EXPECT_EQ(revoke(11, "[[1,1]]").status, 200);
    EXPECT_EQ(revoke(10, "null").status, 200);
    EXPECT_THAT(
        notices(start, "&include=earned"),
        testing::ElementsAre(
            "issue a 19:190 20:191",
            "issue b 20:190",
            "correction a 20:95",
            "correction c 20:190",
            "correction b 20:-190",
            "revocation c 20:-190",
            "revocation a 19:-190 20:-1"
        )
    );
    const Response all = get("/v1/notices?include=earned&after=" + start, token_);
    EXPECT_EQ(at(all, "notices/2/recount"), "");
    EXPECT_EQ(at(all, "notices/6/recount"), "true") << "a revocation after a correction";
    EXPECT_THAT(notices(start, ""), testing::IsEmpty()) << "only who asks gets this kind";
    EXPECT_EQ(at(get("/v1/notices?include=earned&after=" + start, mall_token_), "notices"), "[]");
    EXPECT_EQ(get("/v1/notices?include=points", token_).status, 400);
}

TEST_F(FigureRoutes, AnAccountListsItsBatchesAndOnlyItsHolderReadsTheirRecords) {
    issue_three();
    const std::string earned = "/v1/accounts/" + alice + "/earned?batches_from=";
    EXPECT_EQ(at(get(earned + "2026-11", token_), "batches/0/grams"), R"("190")");
    EXPECT_EQ(at(get(earned + "2026-12", token_), "batches"), "[]");
    EXPECT_EQ(get(earned + "May", token_).status, 400);
    const std::string records = "/v1/accounts/" + alice + "/records?batch=";
    const std::string holder = grant(alice_key_, alice, "records");
    EXPECT_EQ(
        at(get(records + id_of(10), holder), "data/0/records/0/record/inputs"), R"(["2000"])"
    );
    EXPECT_EQ(at(get(records + id_of(10), token_), "data/0/records/0/index"), "0");
    EXPECT_EQ(at(get(records + id_of(10), token_), "data/0/records/0/record"), "");
    EXPECT_EQ(at(get(records + id_of(11), holder), "data"), "[]");
    EXPECT_EQ(get(records + "x", holder).status, 400);
}

TEST_F(FigureRoutes, AnErasureIsNotifiedOnRequestAndHidesWhatWasEarned) {
    programme_.reset();
    const std::string start = cursor();
    issue(10, {{'1', alice, 2000}, {'2', bob, 2000}});
    const std::string body = R"({"account":")" + alice + R"(","instruction":null})";
    const auto erase = node_.command_by(alice_key_, "account.erase", id_of(70), body);
    ASSERT_EQ(desk_.post("/v1/commands", erase).status, 200);
    EXPECT_THAT(notices(start, "&include=erased"), testing::ElementsAre("erased a"));
    EXPECT_THAT(notices(start, ""), testing::IsEmpty());
    EXPECT_EQ(at(get("/v1/accounts/" + alice + "/earned", token_), "months"), "[]");
}

TEST_F(FigureRoutes, AServiceKeysGrantReadsExactlyWhatItsMembersTokenReads) {
    issue_three();
    node_.certify();
    const std::string metro = service_grant("metro", node_.metro());
    const std::string verifier = service_grant("verico", node_.verifier());
    const std::string command_key = grant(node_.metro(), "metro", R"(account","history","records)");
    const std::string account = "/v1/accounts/" + alice;
    const std::string record = "/v1/records/" + id_of(10) + "/0";
    const auto read = [&](const std::string& target, const std::string& credential) {
        return get(target, credential, {{"tanji-purpose", "gateway"}});
    };
    for (const std::string& target :
         {account,
          account + "/history",
          account + "/earned",
          account + "/records",
          path(10) + "/records",
          path(10) + "/allocations",
          path(10) + "/conflicts",
          path(10) + "/sample",
          record}) {
        const Response shown = read(target, metro);
        EXPECT_EQ(shown.status, 200) << target << shown.body;
        EXPECT_EQ(shown.body, read(target, token_).body) << target;
        EXPECT_EQ(read(target, verifier).status, read(target, verifier_token_).status) << target;
        EXPECT_EQ(read(target, command_key).status, 403) << target;
    }
    EXPECT_EQ(read(account, verifier).status, 403);
    EXPECT_EQ(read("/v1/accounts/" + std::string(32, '9'), metro).status, 403);
    EXPECT_EQ(read(account + "/reads", metro).status, 403) << "the account has keys";
    EXPECT_EQ(get(path(10) + "/records", metro).status, 400) << "no purpose";
    const SigningKey key = SigningKey::from_seed(sha256("metro").view());
    for (const std::string& target :
         {account + "/history", path(10) + "/records", std::string("/v1/notices?include=earned")}) {
        EXPECT_EQ(read(target, grant(key, "metro", "account")).status, 403) << target;
    }
}

TEST_F(FigureRoutes, TheMemberPaysForReadsWithAServiceKeysGrant) {
    const std::string service = service_grant("metro", node_.metro());
    const Rate once{.burst = 1, .per_second = 1};
    Desk limited(node_, {.ip = once, .member = {.burst = 2, .per_second = 1}});
    for (const int status : {200, 200, 200, 429}) {
        EXPECT_EQ(limited.get("/v1/ledger", service).status, status);
    }
    Desk other(node_, {.ip = once, .member = {}});
    for (const int status : {200, 429}) {
        EXPECT_EQ(other.get("/v1/ledger", grant(alice_key_, alice, "account")).status, status);
    }
}

TEST_F(FigureRoutes, ACorrectionAndItsOldRecordNameEachOther) {
    issue_three();
    correct_next(10);
    const Batch correction = batch(11, {{'2', bob, 3000}});
    ASSERT_EQ(upload_lines(correction).status, 201);
    const std::string own = grant(bob_key_, bob, "records");
    const std::string old_record = "/v1/records/" + id_of(10) + "/1";
    EXPECT_EQ(at(get(old_record, own), "replaced_by"), "") << "it still waits";
    EXPECT_EQ(
        at(get("/v1/accounts/" + bob + "/home", token_), "waiting/0/corrects"),
        '"' + id_of(10) + '"'
    );
    EXPECT_EQ(at(attest(correction, 21), "result/replaced"), "1");
    node_.certify();

    EXPECT_EQ(at(get(path(11)), "corrects"), '"' + id_of(10) + '"');
    EXPECT_EQ(at(get(path(10)), "corrected_by/0"), '"' + id_of(11) + '"');
    EXPECT_EQ(at(get(path(11)), "correctable_until"), at(get(path(10)), "correctable_until"));
    EXPECT_EQ(at(get(old_record, own), "later"), R"("replaced")");
    EXPECT_EQ(at(get(old_record, own), "replaced_by"), link(11, 0));
    EXPECT_EQ(at(get("/v1/records/" + id_of(11) + "/0", own), "replaces"), link(10, 1));
    const Response records = get_bodies(path(10) + "/records", "application/json");
    EXPECT_EQ(at(records, "data/0/later"), "null");
    EXPECT_EQ(at(records, "data/1/replaced_by"), link(11, 0));
    EXPECT_EQ(at(get(old_record + "/result-proof", own), "code"), R"("batch_state")");
    EXPECT_EQ(get("/v1/records/" + id_of(11) + "/0/result-proof", own).status, 200);
    const Response history = get("/v1/accounts/" + bob + "/history?expand=source", token_);
    EXPECT_EQ(at(history, "data/0/source/kind"), R"("correction")");
}

// The verdict on a correction is a leaf of the old batch, too.
TEST_F(FigureRoutes, ABatchDoesNotShowTheAllocationsOfItsCorrection) {
    issue(10, {{'1', alice, 5}});
    correct_next(10);
    issue(11, {{'1', bob, 2000}});
    EXPECT_EQ(at(get(path(10) + "/allocations", token_), "data"), "[]");
    EXPECT_EQ(at(get(path(11) + "/allocations", token_), "data/0/grams"), R"("190")");
}

}  // namespace
}  // namespace tanji::api
