// The counter of a shop with two tills: its sales, who sold what, and its vouchers.
#include "ledger/carbon/points/pickup_code.h"
#include "tests/api/small_alliance.h"

namespace tanji::api {
namespace {

class Counter : public SmallAlliance {
protected:
    // A shop of the mall. Its tills get their keys one second apart.
    Counter() {
        make_mall_acquirer();
        enrol("tea", "[" + new_key(reader_, "tea", "reader") + "]");
        add_till(late_till_);
        node_.pass(1'000);
        add_till(till_);
        const std::string offer = R"({"offer":"tea.latte","programme":"sz-green","stock":null,)" +
                                  terms("50") + R"(,"pickup":true})";
        apply_2("offer.publish", offer, node_.mall());
    }

    void add_till(const SigningKey& key) {
        const std::string body = R"({"member":"tea","key":)" + new_key(key, "tea", "till") + "}";
        apply("key.add", body, {&node_.mall()});
    }
    Response send_2(std::string_view type, const std::string& body, const SigningKey& signer) {
        std::string payload = node_.payload(type, id_of(++number_), body);
        payload.replace(payload.find(R"("v":1)"), 5, R"("v":2)");
        return desk_.post("/v1/commands", ledger::sign_command(payload, Signers{&signer}));
    }
    void apply_2(std::string_view type, const std::string& body, const SigningKey& signer) {
        const Response done = send_2(type, body, signer);
        EXPECT_EQ(done.status, 200) << type << " " << done.body;
    }

    std::string reserve_latte(const std::string& box = "null") {
        const auto id = *CommandId::from_hex(id_of(number_ + 1));
        apply_2(
            "redemption.reserve",
            R"({"account":")" + alice +
                R"(","offer":"tea.latte","quantity":1,"points":"50","hold_s":900,)"
                R"("instruction":null,"pickup":")" +
                ledger::pickup_commitment(id, secret_).hex() + R"(","box":)" + box + "}",
            alice_key_
        );
        return id.hex();
    }
    void sell(const std::string& id, const SigningKey& till, const std::string& rest = "null") {
        apply_2(
            "redemption.confirm",
            R"({"redemption":")" + id + R"(","points":"50","pickup":")" + secret_.hex() +
                R"(","voucher":)" + rest + R"(,"sealed":null,"invoice":"F-1"})",
            till
        );
    }
    std::string own(const SigningKey& key) { return grant(key, "tea", "account"); }

    const ledger::PickupSecret secret_ = *ledger::PickupSecret::from("0123456789");
    const SigningKey reader_ = key('1');
    const SigningKey late_till_ = key('2');
    const SigningKey till_ = key('3');

private:
    int number_ = 7'000;
};

TEST_F(Counter, ATillReadsWhatItSellsAndNoMore) {
    const std::string latte = reserve_latte();
    ASSERT_EQ(reserve(30).status, 201);  // a coffee of the mall
    const Response shown = get("/v1/redemptions/" + latte, own(till_));
    ASSERT_EQ(shown.status, 200) << shown.body;
    EXPECT_EQ(at(shown, "title/zh"), R"("咖啡")");
    EXPECT_EQ(at(shown, "pickup/demanded"), "true");
    EXPECT_EQ(at(shown, "account"), "null");
    EXPECT_EQ(at(shown, "sold_at"), "null");
    EXPECT_EQ(get("/v1/redemptions/" + id_of(30), own(till_)).status, 403);
    EXPECT_EQ(get("/v1/redemptions?merchant=tea", own(till_)).status, 401);
    EXPECT_EQ(get("/v1/accounts/tea", own(till_)).status, 401);
    EXPECT_EQ(get("/v1/sales?merchant=tea", own(till_)).status, 403);
    sell(latte, till_);
    const std::string sales = "/v1/sales?merchant=tea&key=";
    EXPECT_EQ(count(get(sales + till_.id().hex(), own(till_))), 1U);
    EXPECT_EQ(get(sales + late_till_.id().hex(), own(till_)).status, 403);
}

TEST_F(Counter, NoReadTakesAPrunedSaleForOneThatNeverHappened) {
    const std::string latte = reserve_latte();
    sell(latte, till_);
    const std::string debts = fmt::format("/v1/leaves/{}/debts", node_.local()->head().size - 1);
    const std::string status = fmt::format("/v1/commands/{}?not_after=", latte);
    const std::string not_after = std::to_string(node_.not_after);
    const ledger::Envelope with_voucher = reservation(30);
    ASSERT_EQ(desk_.post("/v1/commands", with_voucher).status, 200);
    ASSERT_EQ(confirm(31, 30, "50").status, 200);
    apply("history.set", R"({"days":90})", governors_);
    EXPECT_EQ(at(get("/v1/clearing?detail=true", token_), "redemptions_more"), "false");
    node_.pass(15 * ms_per_day);
    sell(reserve_latte(), till_);
    node_.pass(85 * ms_per_day);
    for (int n = 40; n < 45; ++n) {
        node_.pass(1'000);
        tick(n);
    }
    node_.certify();

    EXPECT_EQ(at(get(status + not_after), "code"), R"("command_too_old")");
    EXPECT_EQ(at(get(status + std::to_string(node_.now - ms_per_day)), "status"), R"("expired")");
    EXPECT_EQ(get("/v1/redemptions/" + latte, own(till_)).status, 404);
    EXPECT_EQ(get(debts, token_).status, 410);
    EXPECT_EQ(count(get("/v1/debts", token_)), 1U);
    for (const std::string route : {"/v1/sales?merchant=tea", "/v1/sales/days?merchant=tea"}) {
        EXPECT_EQ(count(get(route, own(reader_))), 1U);
        EXPECT_NE(at(get(route, own(reader_)), "pruned_until"), "");
        EXPECT_EQ(count(get(route + "&from=2026-11-22&to=2027-12-31", own(reader_))), 1U);
        EXPECT_EQ(get(route + "&from=2026-11-21", own(reader_)).status, 410);
    }
    EXPECT_EQ(at(get("/v1/clearing?detail=true", token_), "redemptions_more"), "true");
    const std::string rows =
        "/v1/clearing/rows?programme=sz-green&month=2026-11&first=mall&second=metro";
    EXPECT_EQ(at(get(rows, token_), "data/0/title"), "null");
    EXPECT_EQ(at(get(rows, token_), "data/1/title/zh"), R"("咖啡")");

    EXPECT_EQ(at(get("/v1/vouchers/" + commitment(30)), "release"), R"("released")");
    const Response orders = get("/v1/accounts/" + alice + "/orders", token_);
    EXPECT_EQ(count(orders), 2U);
    EXPECT_EQ(at(orders, "data/1/voucher/commitment"), '"' + commitment(30) + '"');
    EXPECT_TRUE(get("/v1/redemptions/" + latte, own(till_)).body.contains("horizon"));
    EXPECT_EQ(at(desk_.post("/v1/commands", with_voucher), "result/points"), R"("50")");
    EXPECT_EQ(get("/v1/commands/" + id_of(31) + "/receipt").status, 200);
}

TEST_F(Counter, SaleHasTimeAndTill) {
    const std::string latte = reserve_latte();
    sell(latte, till_);
    const Response sold = get("/v1/redemptions/" + latte, own(late_till_));
    EXPECT_EQ(at(sold, "till"), "2");
    EXPECT_EQ(at(sold, "sold_by"), "\"" + till_.id().hex() + "\"");
    EXPECT_EQ(at(sold, "sold_at"), std::to_string(node_.now));
    EXPECT_EQ(at(sold, "invoice"), R"("F-1")");
}

TEST_F(Counter, SalesAreListedNewestFirstAndAddedUpByDay) {
    const std::string first = reserve_latte();
    sell(first, late_till_);
    node_.pass(ms_per_day);
    const std::string second = reserve_latte();
    sell(second, till_);
    apply(
        "redemption.refund",
        R"({"redemption":")" + second + R"(","points":"20","stock":"write_off","reason":"cold"})",
        {&node_.mall()}
    );
    apply(
        "redemption.unpaid",
        R"({"redemption":")" + first + R"(","points":"50","at":)" + std::to_string(node_.begun) +
            "}",
        {&till_}
    );
    const std::string sales = "/v1/sales?merchant=tea";
    const Response all = get(sales, own(reader_));
    EXPECT_EQ(names(all, "kind"), "unpaid refund sale sale");
    EXPECT_EQ(names(all, "points"), "50 20 50 50");
    EXPECT_EQ(names(all, "till"), "2 null 2 1");
    EXPECT_EQ(at(all, "data/0/handed_over_at"), std::to_string(node_.begun));
    EXPECT_EQ(at(all, "data/1/state"), R"("partly_refunded")");
    EXPECT_EQ(at(all, "data/3/day"), R"("2026-11-21")");
    EXPECT_EQ(at(all, "data/3/value"), R"("500000")");
    EXPECT_EQ(get(sales, grant(node_.mall(), "mall", "account")).body, all.body);

    const std::string later = sales + "&limit=2&after=" + at(all, "data/3/leaf_index");
    const Response forward = get(later, own(reader_));
    EXPECT_EQ(names(forward, "kind"), "sale refund");
    const Response last =
        get(later + "&cursor=" + *json(forward).find("next")->string(), own(reader_));
    EXPECT_EQ(names(last, "kind"), "unpaid");
    EXPECT_EQ(at(last, "next"), "null");
    const std::string of_till = sales + "&after=0&key=" + till_.id().hex();
    EXPECT_EQ(names(get(of_till, own(till_)), "kind"), "sale unpaid");

    EXPECT_EQ(names(get(sales + "&to=2026-11-21", own(reader_)), "kind"), "sale");
    EXPECT_EQ(names(get(sales + "&from=2026-11-22", own(reader_)), "kind"), "unpaid refund sale");
    EXPECT_EQ(count(get(sales + "&to=2026-11-20", own(reader_))), 0U);
    const Response page = get(sales + "&limit=3", own(reader_));
    EXPECT_EQ(names(page, "kind"), "unpaid refund sale");
    const std::string next = *json(page).find("next")->string();
    const Response rest = get(sales + "&limit=3&cursor=" + next, own(reader_));
    EXPECT_EQ(names(rest, "redemption"), first);
    EXPECT_EQ(at(rest, "next"), "null");

    const Response days = get("/v1/sales/days?merchant=tea", own(reader_));
    EXPECT_EQ(names(days, "day"), "2026-11-22 2026-11-21");
    EXPECT_EQ(at(days, "data/0/sold"), R"({"count":1,"points":"50","value":"500000"})");
    EXPECT_EQ(at(days, "data/0/refunded/points"), R"("20")");
    EXPECT_EQ(at(days, "data/0/unpaid"), R"({"count":1,"points":"50","value":"0"})");
    EXPECT_EQ(at(days, "data/1/sold/count"), "1");
    const Response one = get("/v1/sales/days?merchant=tea&limit=1", own(reader_));
    EXPECT_EQ(names(one, "day"), "2026-11-22");
    EXPECT_NE(at(one, "next"), "null");
}

TEST_F(Counter, WrongQuestionsAboutSalesAreNamed) {
    EXPECT_EQ(get("/v1/sales?merchant=tea").status, 401);
    EXPECT_EQ(get("/v1/sales?merchant=tea", token_).status, 403);
    EXPECT_EQ(get("/v1/sales?merchant=mall", own(reader_)).status, 403);
    EXPECT_EQ(get("/v1/sales?merchant=mall&limit=0", own(reader_)).status, 400);
    for (const std::string query :
         {"", "?merchant=tea&from=yesterday", "?merchant=tea&to=2026-02-30", "?merchant=tea&key=7"
         }) {
        const Response refused = get("/v1/sales" + query, own(reader_));
        EXPECT_EQ(at(refused, "code"), R"("query_invalid")") << query;
    }
}

TEST_F(Counter, AVoucherIsUsedOnceAndCanBeAskedForAgain) {
    const std::string box = "\"" + to_base64(key('b').public_key().view()) + "\"";
    const std::string latte = reserve_latte(box);
    const std::string commitment(64, '7');
    sell(latte, till_, "\"" + commitment + "\"");
    const std::string path = "/v1/vouchers/" + commitment;
    EXPECT_EQ(at(get(path), "used"), "false");
    EXPECT_EQ(count(get("/v1/vouchers?merchant=tea", own(till_))), 0U);

    apply(
        "voucher.ask",
        R"({"redemption":")" + latte + R"(","box":)" + box + R"(,"instruction":null})",
        {&alice_key_}
    );
    const Response asked = get("/v1/vouchers?merchant=tea", own(till_));
    EXPECT_EQ(names(asked, "redemption"), latte);
    EXPECT_EQ(at(asked, "data/0/box"), box);
    EXPECT_EQ(at(asked, "data/0/quantity"), at(get(path), "quantity"));
    EXPECT_EQ(get("/v1/vouchers?merchant=mall", own(till_)).status, 403);
    apply("voucher.send", R"({"redemption":")" + latte + R"(","sealed":"c2VhbGVk"})", {&till_});
    EXPECT_EQ(
        at(get("/v1/redemptions/" + latte, grant(alice_key_, alice, "account")), "voucher/sealed"),
        R"("c2VhbGVk")"
    );
    apply("voucher.use", R"({"voucher":")" + commitment + R"("})", {&late_till_});
    EXPECT_EQ(at(get(path), "used"), "true");
    EXPECT_EQ(at(get(path), "till"), "1");
}

}  // namespace
}  // namespace tanji::api
