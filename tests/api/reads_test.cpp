// Who may read the data of people, and how these people find out.
#include "ledger/log/sample.h"
#include "tests/api/small_city.h"

namespace tanji::api {
namespace {

class Disclosures : public City {
protected:
    using City::City;

    Response read(const std::string& path, const std::string& token, const std::string& purpose) {
        return get(path, token, {{"tanji-purpose", purpose}});
    }
    Response records(const std::string& token, const std::string& purpose = "test") {
        return read("/v1/activities/" + id_of(10) + "/records", token, purpose);
    }
    Response reads_of(
        const std::string& account, const SigningKey& key, const std::string& query = {}
    ) {
        return get("/v1/accounts/" + account + "/reads" + query, grant(key, account, "account"));
    }
    void pass_days(int days) { node_.pass(days * ms_per_day); }

    static constexpr int correction_days = 30;
};

TEST_F(Disclosures, ABatchIsReadByItsProviderAndWhileItWaitsByVerifiersAndRegistrars) {
    ASSERT_EQ(upload_lines(first_batch()).status, 201);
    EXPECT_EQ(records(token_).status, 200);
    EXPECT_EQ(records(verifier_token_).status, 200);
    EXPECT_EQ(records(mall_token_).status, 403);
    EXPECT_EQ(records(token_, "").status, 400) << "without a purpose";
}

TEST_F(Disclosures, TheTaskOfAVerifierEndsWithTheCorrections) {
    ASSERT_EQ(upload_lines(first_batch()).status, 201);
    ASSERT_EQ(attest(first_batch(), 20).status, 200);
    EXPECT_EQ(records(verifier_token_).status, 200) << "it has decided the batch";
    pass_days(correction_days - 1);
    EXPECT_EQ(records(verifier_token_).status, 200);
    pass_days(2);
    const Response late = records(verifier_token_);
    EXPECT_EQ(late.status, 403);
    EXPECT_EQ(at(late, "reason"), R"("task_ended")");
    EXPECT_NE(at(late, "detail").find("could be corrected until 2026-12-21"), std::string::npos)
        << late.body;
    EXPECT_EQ(records(verifier_token_, "audit").status, 403);
    EXPECT_EQ(records(token_).status, 200) << "a provider answers for what it reported";
}

// Released programs read old batches.
class DisclosuresUnderEarlierRules : public Disclosures {
protected:
    DisclosuresUnderEarlierRules() : Disclosures(2) {}
};

TEST_F(DisclosuresUnderEarlierRules, TasksNeverEnd) {
    ASSERT_EQ(upload_lines(first_batch()).status, 201);
    ASSERT_EQ(attest(first_batch(), 20).status, 200);
    pass_days(correction_days + 1);
    EXPECT_EQ(records(verifier_token_).status, 200);
}

TEST_F(Disclosures, PeopleFindOutWhoHasReadTheirBatch) {
    ASSERT_EQ(upload_lines(first_batch()).status, 201);
    ASSERT_EQ(records(verifier_token_).status, 200);
    ASSERT_EQ(records(verifier_token_).status, 200);
    const Response waiting = reads_of(alice, alice_key_);
    ASSERT_EQ(waiting.status, 200) << waiting.body;
    EXPECT_EQ(at(waiting, "data/0/member"), R"("verico")");
    EXPECT_EQ(at(waiting, "data/0/member_name/en"), R"("Verifier")");
    EXPECT_EQ(at(waiting, "data/0/task"), R"("verifier")");
    EXPECT_EQ(at(waiting, "data/0/what"), R"("records")");
    EXPECT_EQ(at(waiting, "data/0/batch"), '"' + id_of(10) + '"');
    EXPECT_EQ(at(waiting, "data/0/times"), "2");
    EXPECT_EQ(at(waiting, "data/0/token_by"), R"("metro")") << "it is metro's node";
    EXPECT_EQ(at(waiting, "data/1"), "");

    ASSERT_EQ(attest(first_batch(), 20).status, 200);
    EXPECT_EQ(at(reads_of(alice, alice_key_), "data"), at(waiting, "data"));
    EXPECT_TRUE(node_.book.unallocated(10).empty()) << "now the allocations lead to the batch";
    EXPECT_NE(at(reads_of(bob, bob_key_), "data/0/batch"), "");
}

TEST_F(Disclosures, LogAuditorAccess) {
    ASSERT_EQ(upload_lines(first_batch()).status, 201);
    ASSERT_EQ(records(verifier_token_, "audit").status, 200);
    EXPECT_EQ(at(reads_of(alice, alice_key_), "data/0/task"), R"("auditor")");
}

TEST_F(Disclosures, OfARejectedBatchAreStillFound) {
    const Batch batch = first_batch();
    ASSERT_EQ(upload_lines(batch).status, 201);
    ASSERT_EQ(records(verifier_token_).status, 200);
    const auto drawn = ledger::draw_text(
        node_.id(), *CommandId::from_hex(batch.id), ledger::records_root(batch.records)
    );
    const std::string verdict = fmt::format(
        R"({{"batch":"{}","verdict":"reject","except":[],"looked":[],"draw":"{}",)"
        R"("level":"limited","statement":"no","report":"{}"}})",
        batch.id,
        ledger::draw_key_of(node_.verifier()).prove(drawn).hex(),
        std::string(64, 'f')
    );
    const Response rejected = desk_.post(
        "/v1/activities/" + id_of(10) + "/attest",
        node_.command_by(node_.verifier(), "activity.attest", id_of(20), verdict, 2)
    );
    ASSERT_EQ(rejected.status, 200) << rejected.body;
    EXPECT_EQ(at(reads_of(bob, bob_key_), "data/0/member"), R"("verico")");
}

TEST_F(Disclosures, OfASingleRideConcernOnlyItsRider) {
    ASSERT_EQ(upload_lines(first_batch()).status, 201);
    ASSERT_EQ(read("/v1/records/" + id_of(10) + "/3", verifier_token_, "question").status, 200);
    EXPECT_EQ(at(reads_of(bob, bob_key_), "data/0/batch"), '"' + id_of(10) + '"');
    EXPECT_EQ(at(reads_of(alice, alice_key_), "data"), "[]");
}

TEST_F(Disclosures, TheHolderSeesTheCustodianAndNotItself) {
    const std::string path = "/v1/accounts/" + alice;
    ASSERT_EQ(get(path, grant(alice_key_, alice, "account")).status, 200);
    EXPECT_EQ(at(reads_of(alice, alice_key_), "data"), "[]");
    ASSERT_EQ(get(path, token_).status, 200);
    ASSERT_EQ(get(path + "/history", token_).status, 200);
    const Response seen = reads_of(alice, alice_key_);
    EXPECT_EQ(json(seen).find("data")->array()->size(), 2U) << seen.body;
    EXPECT_EQ(at(seen, "data/0/task"), R"("custodian")");
    EXPECT_EQ(at(seen, "data/0/token_by"), "null");
    EXPECT_EQ(at(seen, "node_member"), R"("metro")");
    EXPECT_EQ(at(seen, "other_nodes"), R"(["mall"])");
}

TEST_F(Disclosures, TheCustodianSeesThemOnlyOfAnAccountWithoutKeys) {
    const std::string card(32, 'c');
    const auto opened = node_.command(
        "account.open",
        id_of(30),
        R"({"account":")" + card + R"(","kind":"user","keys":[],"owner":null})"
    );
    ASSERT_EQ(desk_.post("/v1/accounts", opened).status, 201);
    EXPECT_EQ(get("/v1/accounts/" + card + "/reads", token_).status, 200);
    EXPECT_EQ(get("/v1/accounts/" + alice + "/reads", token_).status, 403);
    EXPECT_EQ(get("/v1/accounts/" + alice + "/reads", mall_token_).status, 403);
    EXPECT_EQ(get("/v1/accounts/" + alice + "/reads").status, 401);
}

TEST_F(Disclosures, ThatWereRefusedAreNotListed) {
    ASSERT_EQ(upload_lines(first_batch()).status, 201);
    ASSERT_EQ(records(mall_token_).status, 403);
    ASSERT_EQ(get("/v1/accounts/" + alice, mall_token_).status, 403);
    EXPECT_EQ(at(reads_of(alice, alice_key_), "data"), "[]");
}

TEST_F(Disclosures, ComeInPagesNewestFirst) {
    for (const std::string part : {"", "/history", "/records"}) {
        ASSERT_EQ(get("/v1/accounts/" + alice + part, token_).status, 200);
        node_.pass(1'000);
    }
    const Response first = reads_of(alice, alice_key_, "?limit=2");
    EXPECT_EQ(at(first, "data/0/what"), R"("records")");
    EXPECT_EQ(at(first, "data/1/what"), R"("history")");
    const std::string cursor = *json(first).find("next")->string();
    const Response rest = reads_of(alice, alice_key_, "?limit=2&cursor=" + cursor);
    EXPECT_EQ(at(rest, "data/0/what"), R"("account")");
    EXPECT_EQ(at(rest, "next"), "null");
    const Response older = reads_of(alice, alice_key_, "?to=" + at(first, "data/1/time"));
    EXPECT_EQ(at(older, "data"), at(rest, "data"));
}

}  // namespace
}  // namespace tanji::api
