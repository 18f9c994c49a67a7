// Read grants that keys of members sign: a shop sees its own sales on any node, and no others.
#include "tests/api/small_alliance.h"

namespace tanji::api {
namespace {

class MemberGrants : public SmallAlliance {
protected:
    // Sells one cup of tea of a shop that belongs to the mall.
    MemberGrants() {
        make_mall_acquirer();
        enrol(
            "tea",
            "[" + new_key(reader_, "tea", "reader") + "," + new_key(till_, "tea", "till") + "]"
        );
        const std::string offer =
            R"({"offer":"tea.cup","programme":"sz-green","stock":null,)" + terms("50") + "}";
        apply("offer.publish", offer, {&node_.mall()});
        sale_ = apply(
            "redemption.reserve",
            R"({"account":")" + alice +
                R"(","offer":"tea.cup","quantity":1,"points":"50","hold_s":900,)"
                R"("instruction":null})",
            {&alice_key_}
        );
        apply(
            "redemption.confirm",
            R"({"redemption":")" + sale_ + R"(","points":"50","voucher":")" + std::string(64, '7') +
                R"("})",
            {&till_}
        );
        EXPECT_EQ(reserve(30).status, 201);
        EXPECT_EQ(confirm(31, 30, "50").status, 200);
    }

    std::string code(const std::string& target, const std::string& token) {
        return at(get(target, token), "code");
    }

    const SigningKey reader_ = key('1');
    const SigningKey till_ = key('2');
    std::string sale_;
};

TEST_F(MemberGrants, AShopReadsItsOwnSalesAndNoOthers) {
    const std::string own = grant(reader_, "tea", "account");
    node_.accesses.clear();
    EXPECT_EQ(names(get("/v1/redemptions?merchant=tea", own), "id"), sale_);
    EXPECT_EQ(
        node_.accesses, (std::vector<std::string>{reader_.id().hex() + " listRedemptions tea"})
    );
    const Response sale = get("/v1/redemptions/" + sale_, own);
    EXPECT_EQ(at(sale, "state"), R"("confirmed")");
    EXPECT_EQ(at(sale, "account"), "null");
    EXPECT_EQ(get("/v1/accounts/tea", own).status, 200);
    EXPECT_EQ(get("/v1/accounts/tea/history", grant(reader_, "tea", "history")).status, 200);

    EXPECT_EQ(get("/v1/redemptions?merchant=mall", own).status, 403);
    EXPECT_EQ(get("/v1/redemptions/" + id_of(30), own).status, 403);
    EXPECT_EQ(get("/v1/accounts/mall", own).status, 403);
    EXPECT_EQ(get("/v1/accounts/" + alice, own).status, 403);
    EXPECT_EQ(get("/v1/redemptions?merchant=tea", grant(reader_, "tea", "history")).status, 403);
}

TEST_F(MemberGrants, OnlyAValidReaderOrCommandKeyOfThatMemberCanSignOne) {
    const std::string sales = "/v1/redemptions?merchant=tea";
    EXPECT_EQ(code(sales, grant(till_, "tea", "account")), R"("grant_invalid")");
    EXPECT_EQ(code(sales, grant(node_.mall(), "tea", "account")), R"("grant_invalid")");
    EXPECT_EQ(code(sales, grant(alice_key_, "tea", "account")), R"("grant_invalid")");
    EXPECT_EQ(get("/v1/accounts/mall", grant(node_.mall(), "mall", "account")).status, 200);

    const std::string own = grant(reader_, "tea", "account");
    apply("member.suspend", R"({"member":"mall","reason":"audit"})", governors_);
    EXPECT_EQ(code(sales, own), R"("grant_invalid")");
    apply("member.restore", R"({"member":"mall"})", governors_);
    EXPECT_EQ(get(sales, own).status, 200);
    apply(
        "key.revoke", R"({"key":")" + reader_.id().hex() + R"(","reason":"lost"})", {&node_.mall()}
    );
    EXPECT_EQ(code(sales, own), R"("grant_invalid")");
}

TEST_F(MemberGrants, RevokingTheKeyEndsItsStreamAndItsPollOfNotices) {
    const Response stream =
        get("/v1/events?account=tea",
            grant(reader_, "tea", "history"),
            {{"accept", "text/event-stream"}});
    ASSERT_NE(stream.feed, nullptr);
    auto poll = desk_.begin({
        .target = "/v1/notices?wait=30",
        .fields = {{"authorization", "Bearer " + grant(reader_, "tea", "account")}},
    });
    apply(
        "key.revoke", R"({"key":")" + reader_.id().hex() + R"(","reason":"lost"})", {&node_.mall()}
    );
    std::string text;
    const auto append = [&](const Feed::Piece& piece) { text += piece.text; };
    stream.feed->next(append);
    ASSERT_EQ(text, "retry: 1000\n\n");  // without the sale
    stream.feed->next(append);
    EXPECT_TRUE(text.ends_with("event: bye\ndata: {}\n\n"));
    EXPECT_EQ(at(poll.get(), "caught_up"), "false");
}

TEST_F(MemberGrants, AnAcquirerSettlesForItsShops) {
    const std::string owed =
        R"([{"programme":"sz-green","month":"2026-11","debtor":"metro","creditor":"tea",)"
        R"("points":"50","value":"500000","currency":"CNY","settled_by":"mall"}])";
    const Response shop = get("/v1/clearing", grant(reader_, "tea", "account"));
    EXPECT_EQ(at(shop, "positions"), owed);

    const std::string mall = grant(node_.mall(), "mall", "account");
    const Response both = get("/v1/clearing", mall);
    EXPECT_EQ(count(both, "positions"), 2U);
    EXPECT_EQ(count(both, "nets"), 2U);
    EXPECT_EQ(at(both, "nets/0/member"), R"("mall")");
    EXPECT_EQ(at(both, "nets/0/points"), R"("100")");
    EXPECT_EQ(at(both, "nets/1/points"), R"("-100")");
    EXPECT_EQ(at(get("/v1/clearing?member=tea", mall), "positions"), owed);
    EXPECT_EQ(get("/v1/clearing", mall_token_).body, both.body);
    EXPECT_EQ(names(get("/v1/redemptions?merchant=tea", mall), "id"), sale_);
    EXPECT_EQ(get("/v1/accounts/tea", mall).status, 200);
    EXPECT_EQ(get("/v1/accounts/metro", mall).status, 403);
}

}  // namespace
}  // namespace tanji::api
