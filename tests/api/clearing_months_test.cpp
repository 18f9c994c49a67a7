// Clearing months: their rows, how they are closed and paid, and the debts behind the leaves.
#include "ledger/log/leaf.h"
#include "ledger/log/merkle.h"
#include "tests/api/small_alliance.h"

namespace tanji::api {
namespace {

// Alice buys two cups of coffee for 100 points, and gets 30 points back. Metro sponsors her points
// and owns the programme.
class ClearingMonths : public SmallAlliance {
protected:
    ClearingMonths() {
        EXPECT_EQ(reserve(30, 2).status, 201);
        EXPECT_EQ(confirm(31, 30, "100").status, 200);
        EXPECT_EQ(refund(32, 30, "30").status, 200);
    }

    JsonValue only_month() {
        const Response list = get("/v1/clearing/months", mall_token_);
        EXPECT_EQ(count(list), 1U) << list.body;
        return json(list).find("data")->array()->at(0);
    }
    std::string closing_body() {
        const JsonValue month = only_month();
        return R"({"programme":"sz-green","month":"2026-11","members":)" + at(month, "members") +
               R"(,"owes":)" + at(month, "owes") + R"(,"rows":)" + at(month, "rows") +
               R"(,"digest":)" + at(month, "digest") + "}";
    }

    // A dry run that nobody has signed.
    Response preview(
        std::string_view type, const std::string& body, const std::string& token = {}
    ) {
        ledger::Envelope envelope = node_.command(type, id_of(60), body);
        envelope.signatures.clear();
        std::vector<Field> fields{{"content-type", "application/json"}};
        if (!token.empty()) {
            fields.push_back({"authorization", "Bearer " + token});
        }
        return desk_.ask({
            .method = "POST",
            .target = "/v1/commands?dry_run=true",
            .fields = fields,
            .body = to_text(envelope),
        });
    }

    static constexpr const char* rows =
        "/v1/clearing/rows?programme=sz-green&month=2026-11&first=metro&second=mall";
};

TEST_F(ClearingMonths, ShowWhatTwoMembersOweEachOther) {
    const JsonValue month = only_month();
    EXPECT_EQ(at(month, "members"), R"(["mall","metro"])");
    EXPECT_EQ(
        at(month, "owes"),
        R"([{"points":"30","value":"300000"},{"points":"100","value":"1000000"}])"
    );
    EXPECT_EQ(at(month, "payer"), R"("metro")");
    EXPECT_EQ(at(month, "payee"), R"("mall")");
    EXPECT_EQ(at(month, "value"), R"("700000")");
    EXPECT_EQ(at(month, "state"), R"("open")");
    EXPECT_EQ(at(month, "signatures_needed"), "2");

    EXPECT_EQ(get("/v1/clearing/months").status, 401);
    EXPECT_EQ(get("/v1/clearing/months", grant(alice_key_, alice, "account")).status, 403);
    EXPECT_EQ(count(get("/v1/clearing/months", verifier_token_)), 0U);
    EXPECT_EQ(count(get("/v1/clearing/months?month=2026-12", mall_token_)), 0U);
    EXPECT_EQ(count(get("/v1/clearing/months?month=2026-11&member=metro", mall_token_)), 1U);
    EXPECT_EQ(count(get("/v1/clearing/months?member=verico", mall_token_)), 0U);
    for (const char* wrong : {"month=november", "member=nobody", "programme=none"}) {
        EXPECT_EQ(get(std::string("/v1/clearing/months?") + wrong, mall_token_).status, 400);
    }
}

TEST_F(ClearingMonths, HaveARowForEachSaleAndRefundInOrder) {
    const Response first = get(std::string(rows) + "&limit=1", mall_token_);
    const JsonValue page = json(first);
    const Response rest =
        get(std::string(rows) + "&limit=1&cursor=" + *page.find("next")->string(), mall_token_);
    ASSERT_EQ(count(first), 1U) << first.body;
    ASSERT_EQ(count(rest), 1U) << rest.body;
    EXPECT_EQ(at(rest, "next"), "null");
    Hash digest;
    for (const Response& each : {first, rest}) {
        const JsonValue list = json(each);
        const std::string row = *list.find("data")->array()->at(0).find("row")->string();
        digest = sha256(digest.view(), row);
    }
    EXPECT_EQ(at(only_month(), "digest"), "\"" + digest.hex() + "\"");
    EXPECT_EQ(at(first, "data/0/payer"), R"("metro")");
    EXPECT_EQ(at(rest, "data/0/payer"), R"("mall")");

    EXPECT_EQ(get(rows, verifier_token_).status, 403);
    EXPECT_EQ(get(rows).status, 401);
    EXPECT_EQ(get("/v1/clearing/rows?programme=sz-green&month=2026-11", mall_token_).status, 400);
    const std::string other = "&first=mall&second=metro";
    EXPECT_EQ(
        get("/v1/clearing/rows?programme=sz-green&month=2026-12" + other, mall_token_).status, 404
    );
}

TEST_F(ClearingMonths, KeepSaleTitleAndRevealTillOnlyToMerchant) {
    const std::string before = get(rows, mall_token_).body;
    std::string changed = terms("50");
    changed.replace(changed.find("Coffee"), 6, "Cocoa!");
    apply("offer.revise", R"({"offer":"mall.coffee",)" + changed + "}", {&node_.mall()});
    const Response merchant = get(rows, mall_token_);
    EXPECT_EQ(merchant.body, before);
    EXPECT_EQ(at(merchant, "data/0/title/en"), R"("Coffee")");
    EXPECT_EQ(at(merchant, "data/0/till"), "\"" + node_.mall().id().hex() + "\"");
    EXPECT_EQ(at(merchant, "data/0/sale/points"), R"("100")");
    const Response sponsor = get(rows, token_);
    EXPECT_EQ(at(sponsor, "data/0/row"), at(merchant, "data/0/row"));
    EXPECT_EQ(at(sponsor, "data/0/till"), "null");
    EXPECT_EQ(at(sponsor, "data/0/sale"), "null");
}

TEST_F(ClearingMonths, AreClosedByBothAndPaid) {
    const Signers both = {&node_.mall(), &node_.metro()};
    EXPECT_EQ(at(send("clearing.close", closing_body(), both), "code"), R"("month_open")");
    node_.pass(12 * ms_per_day);
    EXPECT_EQ(at(only_month(), "state"), R"("over")");
    const std::string closing = apply("clearing.close", closing_body(), both);
    EXPECT_EQ(at(only_month(), "state"), R"("closed")");
    EXPECT_EQ(at(only_month(), "closing"), "\"" + closing + "\"");
    const auto pay = [&](const std::string& value) {
        apply(
            "clearing.paid",
            R"({"closings":[")" + closing + R"("],"value":")" + value +
                R"(","reference":"bank 7"})",
            {&node_.mall()}
        );
    };
    pay("600000");
    EXPECT_EQ(at(only_month(), "state"), R"("closed")");
    pay("99999");  // less than a cent is left
    const JsonValue paid = only_month();
    EXPECT_EQ(at(paid, "state"), R"("paid")");
    EXPECT_EQ(at(paid, "paid"), R"("699999")");
    EXPECT_EQ(at(paid, "payments/0/value"), R"("600000")");
    EXPECT_EQ(at(paid, "payments/1/reference"), R"("bank 7")");
}

TEST_F(ClearingMonths, NeedOneSignatureThirtyDaysLater) {
    node_.pass(45 * ms_per_day);
    EXPECT_EQ(at(only_month(), "signatures_needed"), "1");
    apply("clearing.close", closing_body(), {&node_.mall()});
    EXPECT_EQ(at(only_month(), "one_sided"), "true");
}

TEST_F(ClearingMonths, StrangersLearnNothingFromDryRuns) {
    node_.pass(12 * ms_per_day);
    std::string guess = closing_body();
    guess.replace(guess.find(R"("points":"30")"), 13, R"("points":"31")");
    for (const std::string& stranger : {std::string(), verifier_token_}) {
        const Response answer = preview("clearing.close", guess, stranger);
        EXPECT_EQ(at(answer, "code"), R"("forbidden")") << answer.body;
        EXPECT_EQ(at(answer, "outcome"), "");
    }
    const Response side = preview("clearing.close", guess, mall_token_);
    EXPECT_EQ(at(side, "code"), R"("clearing_differs")") << side.body;
    EXPECT_NE(side.body.find("the ledger has 30"), std::string::npos) << side.body;

    const std::string closing =
        apply("clearing.close", closing_body(), {&node_.mall(), &node_.metro()});
    const std::string paid =
        R"({"closings":[")" + closing + R"("],"value":"600000","reference":"bank 7"})";
    EXPECT_EQ(preview("clearing.paid", paid).status, 403);
    EXPECT_EQ(preview("clearing.paid", paid, verifier_token_).status, 403);
    EXPECT_EQ(preview("clearing.paid", paid, token_).status, 200);
}

TEST_F(ClearingMonths, BothSidesProveTheDebtsOfALeaf) {
    const std::string leaf = at(get(rows, mall_token_), "data/0/leaf_index");
    const std::string path = "/v1/leaves/" + leaf + "/debts";
    const Response debts = get(path, mall_token_);
    ASSERT_EQ(debts.status, 200) << debts.body;
    EXPECT_EQ(at(debts, "count"), "1");
    const JsonValue read = json(debts);
    const std::string text = *read.find("debts")->array()->at(0).find("debt")->string();
    EXPECT_NE(text.find(R"("debtor":"metro","creditor":"mall","points":"100")"), std::string::npos);
    const auto stated = ledger::read_leaf(*json(get("/v1/leaves/" + leaf)).find("text")->string());
    ASSERT_TRUE(stated);
    EXPECT_EQ(stated->effects.debts->root, ledger::leaf_hash(text));

    EXPECT_EQ(get(path, token_).body, debts.body);
    EXPECT_EQ(get(path, verifier_token_).status, 404);
    EXPECT_EQ(get(path).status, 401);
    EXPECT_EQ(get("/v1/leaves/0/debts", mall_token_).status, 404);
    const Response all = get("/v1/debts", token_);
    EXPECT_EQ(count(all), 2U);
    EXPECT_EQ(at(all, "data/0"), debts.body);
    EXPECT_EQ(count(get("/v1/debts?from=" + leaf + "&limit=1", token_)), 1U);
    EXPECT_EQ(count(get("/v1/debts", verifier_token_)), 0U);
}

TEST_F(ClearingMonths, TheTotalsOfAProgrammeArePublic) {
    const Response months = get("/v1/programmes/sz-green/months");
    EXPECT_EQ(
        at(months, "data"),
        R"([{"month":"2026-11","sales":1,"sold":"100","refunds":1,"refunded":"30"}])"
    );
    EXPECT_EQ(get("/v1/programmes/none/months").status, 404);
}

using ClearingUnderRules1 = MallUnderRules1;

TEST_F(ClearingUnderRules1, HasNoMonths) {
    ASSERT_EQ(reserve(30).status, 201);
    ASSERT_EQ(confirm(31, 30, "50").status, 200);
    EXPECT_EQ(count(get("/v1/clearing/months", mall_token_)), 0U);
    EXPECT_EQ(count(get("/v1/debts", token_)), 0U);
    EXPECT_EQ(count(get("/v1/programmes/sz-green/months")), 0U);
}

}  // namespace
}  // namespace tanji::api
