// Under rules 4, public answers come from published figures, and exact amounts need a credential.
// tests/end_to_end/strangers.py compares all routes of two ledgers that differ in such amounts.
#include "tests/api/small_mall.h"

namespace tanji::api {
namespace {

// Three people are enough for a figure. A kilometre saves 95.3 g.
class FigureRoutes : public City {
protected:
    FigureRoutes() : City(4, 3) {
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
