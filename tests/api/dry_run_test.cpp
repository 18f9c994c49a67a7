// A dry run predicts the real outcome.
#include "tests/api/small_city.h"

namespace tanji::api {
namespace {

class DryRuns : public City {
protected:
    using City::City;

    // The body without the fields that only one of the two replies has, or that name its position
    // in the log.
    static std::string comparable(const Response& response) {
        static const std::set<std::string, std::less<>> apart = {
            "index",
            "leaf_index",
            "receipt",
            "simulated",
            "signatures",
            "recorded",
            "trace_id",
            "warnings",
        };
        const auto strip = [](const auto& self, JsonValue& value) -> void {
            if (auto* object = std::get_if<JsonValue::Object>(&value.value)) {
                std::erase_if(*object, [](const auto& member) {
                    return apart.contains(member.name);
                });
                for (auto& member : *object) {
                    self(self, member.value);
                }
            }
        };
        JsonValue value = json(response);
        strip(strip, value);
        return to_canonical_text(value);
    }
    static void expect_same(const Response& dry, const Response& real) {
        EXPECT_EQ(dry.status, real.status) << dry.body << "\n" << real.body;
        EXPECT_EQ(comparable(dry), comparable(real));
        ASSERT_NE(dry.field("Tanji-Simulated"), nullptr);
        EXPECT_EQ(real.field("Tanji-Simulated"), nullptr);
        EXPECT_EQ(dry.body.find("receipt\":"), std::string::npos);
        EXPECT_EQ(dry.body.find("leaf_index"), std::string::npos);
        EXPECT_EQ(dry.field("Location"), nullptr);
    }
};

TEST_F(DryRuns, WarnOfANameThatWouldBePublicForEver) {
    ASSERT_EQ(upload_lines(first_batch()).status, 201);
    ASSERT_EQ(attest(first_batch(), 20).status, 200);
    const auto warnings = [&](const std::string& names) {
        const std::string body = R"({"account":")" + alice + R"(","class":")" +
                                 std::string(bike_class) +
                                 R"(","amount":"9","purpose":"voluntary",)" + names +
                                 R"(,"statement":"","inventory":null,"instruction":null})";
        return at(
            desk_.post(
                "/v1/retirements?dry_run=true",
                node_.command_by(alice_key_, "credit.retire", id_of(30), body)
            ),
            "warnings"
        );
    };
    const std::string named = warnings(R"("beneficiary":"王小明","commitment":null)");
    EXPECT_EQ(at(parse(named), "0/code"), R"("name_public")");
    EXPECT_EQ(at(parse(named), "0/pointer"), R"("#/body/beneficiary")");
    EXPECT_EQ(warnings(R"("beneficiary":null,"commitment":")" + std::string(64, 'd') + "\""), "[]");
}

// Under rules 1 a dry run withholds no amount from those who sign.
class DryRunsUnderRules1 : public DryRuns {
protected:
    DryRunsUnderRules1() : DryRuns(1) {}
};

TEST_F(DryRunsUnderRules1, PredictTheRealOutcome) {
    const Response dry = upload_lines(first_batch(), "?dry_run=true");
    expect_same(dry, upload_lines(first_batch()));
    const auto attestation =
        node_.command_by(node_.verifier(), "activity.attest", id_of(20), attest_body(id_of(10), 4));
    const std::string path = "/v1/activities/" + id_of(10) + "/attest";
    const Response dry_attestation = desk_.post(path + "?dry_run=true", attestation);
    expect_same(dry_attestation, desk_.post(path, attestation));
    const auto early =
        node_.command_by(node_.verifier(), "activity.attest", id_of(22), attest_body(id_of(10), 4));
    const Response refused = desk_.post(path + "?dry_run=true", early);
    EXPECT_EQ(refused.status, 409);
    EXPECT_EQ(at(refused, "recorded"), "false");  // no leaf, and the id can still be used
    expect_same(refused, desk_.post(path, early));
}

TEST_F(DryRuns, ReadTheNewestStateUnlessTheyAskForTheLocalOne) {
    const auto open = [&](char id) {
        return to_text(node_.command(
            "account.open",
            std::string(32, id),
            R"({"account":")" + std::string(32, id) + R"(","kind":"user","keys":[],"owner":null})"
        ));
    };
    const auto ask = [&](const std::string& query, std::string type, std::string body) {
        return desk_.ask({
            .method = "POST",
            .target = "/v1/commands" + query,
            .fields = {{"content-type", std::move(type)}},
            .body = std::move(body),
        });
    };
    const std::size_t before = node_.barriers;
    EXPECT_EQ(ask("?dry_run=true", "application/json", open('d')).status, 200);
    EXPECT_EQ(node_.barriers, before + 1);
    // Several dry runs in one request share one read barrier.
    const std::string three = open('d') + "\n" + open('e') + "\n" + open('f') + "\n";
    EXPECT_EQ(ask("?dry_run=true", "application/x-ndjson", three).status, 200);
    EXPECT_EQ(node_.barriers, before + 2);

    node_.answers_barriers = false;
    const Response stale = ask("?dry_run=true", "application/json", open('d'));
    EXPECT_EQ(stale.status, 503);
    EXPECT_EQ(at(stale, "code"), R"("no_leader")");
    const std::string local = "?dry_run=true&consistency=local";
    EXPECT_EQ(ask(local, "application/json", open('d')).status, 200);
}

// The simulated leaf is not in the tree. The leaf at its index may later be that of another
// command.
TEST_F(DryRuns, ShowTheConflictsOfTheSimulatedLeaf) {
    ASSERT_EQ(upload_lines(first_batch()).status, 201);
    const Response dry = upload_container(second_batch(), "?dry_run=true");
    ASSERT_EQ(at(dry, "result/counts/conflict"), "1");
    ASSERT_EQ(
        upload_lines(batch(12, {{'1', alice, 1850}, {'7', bob, 10}, {'2', alice, 933}})).status, 201
    );
    const Response later = upload_container(second_batch(), "?dry_run=true");
    const Response real = upload_container(second_batch());
    ASSERT_EQ(real.status, 201);
    EXPECT_NE(at(real, "result/conflicts"), "");
    for (const Response& simulated : {dry, later}) {
        const std::string shown = at(simulated, "result/conflicts");
        EXPECT_TRUE(shown.empty() || shown == at(real, "result/conflicts")) << shown;
    }
}

TEST_F(DryRuns, OfAKnownCommandShowNoReceiptOfAnotherOne) {
    const Response real = upload_lines(first_batch());
    const Response again = upload_lines(first_batch(), "?dry_run=true");
    EXPECT_EQ(again.status, 201);
    EXPECT_EQ(at(again, "replayed"), "true");
    EXPECT_EQ(at(again, "result/counts"), at(real, "result/counts"));
}

TEST_F(DryRuns, OfABatchNeedASignatureOrTheProvidersCredential) {
    Batch unsigned_batch = first_batch();
    unsigned_batch.envelope.signatures.clear();
    std::string lines = to_text(unsigned_batch.envelope) + "\n";
    for (const ledger::Record& record : unsigned_batch.records) {
        lines += to_text(record) + "\n";
    }
    const auto ask = [&](const std::string& token) {
        return post(
            "/v1/activities?dry_run=true",
            "application/x-ndjson",
            lines,
            {{"authorization", "Bearer " + token}}
        );
    };
    const Response dry = ask(token_);
    EXPECT_EQ(dry.status, 201) << dry.body;
    EXPECT_EQ(at(dry, "signatures"), R"("unchecked")");
    EXPECT_EQ(ask(mall_token_).status, 403);
    EXPECT_EQ(upload_lines(unsigned_batch, "?dry_run=true").status, 403);
    EXPECT_EQ(upload_lines(unsigned_batch).status, 403);
    EXPECT_EQ(get("/v1/activities/" + id_of(10)).status, 404);
    const std::string counts = at(dry, "result/counts");
    EXPECT_FALSE(counts.empty());
    EXPECT_EQ(counts, at(upload_lines(first_batch()), "result/counts"));
}

// The header of a refused batch is in the log, so every reader can send it again.
TEST_F(DryRuns, ARepeatedHeaderWithoutItsRecordsQuotesNoRecord) {
    const std::string unknown(32, 'f');
    const Batch refused = batch(10, {{'1', unknown, 1850}});
    EXPECT_TRUE(upload_lines(refused).body.contains(unknown));
    EXPECT_TRUE(upload_lines(refused).body.contains(unknown));
    Batch header = first_batch();
    header.envelope = refused.envelope;
    const Response again = upload_lines(header);
    EXPECT_EQ(at(again, "code"), R"("record_invalid")");
    EXPECT_EQ(at(again, "reason"), R"("account_unknown")");
    EXPECT_FALSE(again.body.contains(unknown)) << again.body;
}

// Dry runs of commands that nobody has signed, by somebody with or without a credential.
class UnsignedDryRuns : public DryRuns {
protected:
    using DryRuns::DryRuns;

    void SetUp() override {
        DryRuns::SetUp();
        EXPECT_EQ(upload_lines(first_batch()).status, 201);
    }
    Response ask(std::string_view type, const std::string& body, const std::string& bearer = {}) {
        ledger::Envelope envelope = node_.command(type, id_of(21), body);
        envelope.signatures.clear();
        std::vector<Field> fields{{"content-type", "application/json"}};
        if (!bearer.empty()) {
            fields.push_back({"authorization", "Bearer " + bearer});
        }
        return desk_.ask({
            .method = "POST",
            .target = "/v1/commands?dry_run=true",
            .fields = fields,
            .body = to_text(envelope),
        });
    }
    // The fixed answer. It has an outcome, so that `tanji` warns before it sends such a command.
    static void expect_withheld(const Response& answer) {
        EXPECT_EQ(at(answer, "code"), R"("signatures_insufficient")") << answer.body;
        EXPECT_EQ(at(answer, "sentence"), R"("reason_is_personal")");
        EXPECT_NE(at(answer, "detail_zh"), "");
        EXPECT_EQ(at(answer, "recorded"), "false");
        EXPECT_EQ(at(answer, "outcome/simulated"), "true");
        EXPECT_EQ(at(answer, "outcome/result"), "");
    }
    static std::string revoke_one_ride() {
        return R"({"batch":")" + id_of(10) +
               R"(","records":[[3,3]],"reason":"other","free":false,"evidence":null})";
    }
    static std::string retire(const std::string& account) {
        return R"({"account":")" + account + R"(","class":")" + std::string(bike_class) +
               R"(","amount":"999","purpose":"voluntary","beneficiary":"Test Ltd",)"
               R"("commitment":null,"statement":"","inventory":null,"instruction":null})";
    }
};

TEST_F(UnsignedDryRuns, RevealRideGramsOnlyToAuthorizedMembers) {
    ASSERT_EQ(attest(first_batch(), 20).status, 200);
    expect_withheld(ask("activity.revoke", revoke_one_ride()));
    expect_withheld(ask("activity.revoke", revoke_one_ride(), mall_token_));
    EXPECT_NE(at(ask("activity.revoke", revoke_one_ride(), token_), "result"), "");
}

// Under rules 1 the result of a verdict has its grams.
class UnsignedDryRunsUnderRules1 : public UnsignedDryRuns {
protected:
    UnsignedDryRunsUnderRules1() : UnsignedDryRuns(1) {}
};

// Otherwise anybody could leave out one ride and compare.
TEST_F(UnsignedDryRunsUnderRules1, RevealIssuanceOnlyToVerifiers) {
    const std::string whole = attest_body(id_of(10), 4);
    std::string without_one = whole;
    without_one.replace(without_one.find("[]"), 2, "[[3,3]]");
    without_one.replace(without_one.find("accept"), 6, "accept_except");
    for (const std::string& verdict : {whole, without_one}) {
        expect_withheld(ask("activity.attest", verdict));
        const Response verifier = ask("activity.attest", verdict, verifier_token_);
        EXPECT_NE(at(verifier, "result/grams"), "") << verifier.body;
    }
    ASSERT_EQ(attest(first_batch(), 20).status, 200);
    expect_withheld(ask("activity.attest", whole));
    EXPECT_EQ(at(ask("activity.attest", whole, verifier_token_), "code"), R"("batch_state")");
}

TEST_F(UnsignedDryRuns, RevealBalanceOnlyToTheHolder) {
    ASSERT_EQ(attest(first_batch(), 20).status, 200);
    expect_withheld(ask("credit.retire", retire(alice)));
    expect_withheld(ask("credit.retire", retire(alice), grant(bob_key_, bob, "account")));
    expect_withheld(ask("credit.retire", retire(std::string(32, 'f')), token_));
    const Response holder =
        ask("credit.retire", retire(alice), grant(alice_key_, alice, "account"));
    EXPECT_EQ(at(holder, "code"), R"("insufficient_credits")");
    EXPECT_NE(holder.body.find("held "), std::string::npos) << holder.body;
}

}  // namespace
}  // namespace tanji::api
