// What people without a key are told about their custodian. Metro opened an account for Carol's
// card.
#include "api/views/account_json.h"
#include "ledger/state/execution/parsed_command.h"
#include "tests/api/small_alliance.h"

namespace tanji::api {
namespace {

class CustodyAlertTest : public SmallAlliance {
protected:
    void SetUp() override {
        apply(
            "account.open",
            R"({"account":")" + carol + R"(","kind":"user","keys":[],"owner":null})",
            {&node_.metro()}
        );
        const Batch rides = batch(12, {{'7', carol, 1850}, {'8', alice, 1850}});
        ASSERT_EQ(upload_lines(rides).status, 201);
        ASSERT_EQ(attest(rides, 22).status, 200);
    }
    // The news about the first line of the newest leaf.
    std::optional<CustodyAlert> newest() {
        const auto view = node_.local();
        const LeafIndex last = view->head().size - 1;
        return custody_alert(
            *view,
            *ledger::read_leaf(*view->leaf_text(last)),
            *ledger::read_line(view->lines(last).at(0))
        );
    }
    void retire(const std::string& account, const SigningKey& signer) {
        apply(
            "credit.retire",
            R"({"account":")" + account + R"(","class":")" + std::string(bike_class) +
                R"(","amount":"9","purpose":"voluntary","beneficiary":"Test Ltd","commitment":null,)"
                R"("statement":"","inventory":null,"instruction":")" +
                std::string(64, 'd') + R"("})",
            {&signer}
        );
    }

    const std::string carol = std::string(32, 'e');
};

TEST_F(CustodyAlertTest, ReportsCustodianRetirements) {
    retire(carol, node_.metro());
    const auto news = newest();
    ASSERT_TRUE(news);
    EXPECT_EQ(news->custodian, "metro");
    EXPECT_EQ(
        news->en,
        "Metro used 9 g of your reductions for you. If you did not ask for that, tell a registrar."
    );
    EXPECT_EQ(news->zh, "地铁代您使用了 9 克减排量。如果不是您的要求，请联系登记机构。");
}

TEST_F(CustodyAlertTest, ReportsCustodianReservations) {
    apply(
        "redemption.reserve",
        R"({"account":")" + carol + R"(","offer":")" + coffee +
            R"(","quantity":1,"points":"50","hold_s":900,"instruction":")" + std::string(64, 'd') +
            R"("})",
        {&node_.metro()}
    );
    const auto news = newest();
    ASSERT_TRUE(news);
    EXPECT_EQ(
        news->en,
        "Metro used 50 Green points for you. If you did not ask for that, tell a registrar."
    );
    EXPECT_EQ(news->zh, "地铁代您使用了 50 分绿色积分。如果不是您的要求，请联系登记机构。");
}

TEST_F(CustodyAlertTest, IsSilentAboutPeopleWhoSignThemselves) {
    retire(alice, alice_key_);
    EXPECT_FALSE(newest());
}

}  // namespace
}  // namespace tanji::api
