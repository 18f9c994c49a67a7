#include "tests/tools/points_fixture.h"
#include "tools/cmd/tanji/command/delivery.h"
#include "tools/cmd/tanji/shop/secrets.h"
#include "tools/lib/client/compose.h"

#include <filesystem>

#include <gmock/gmock.h>

namespace tanji::tools {
namespace {

using testing::ElementsAre;
using testing::HasSubstr;
using testing::IsEmpty;
using testing::Not;
using testing::StartsWith;

TEST_F(PointsTest, RedeemUsesThePriceOfTheOffer) {
    objects = {{"/v1/offers/shop.card", offer_reply(R"("price":"50")")}};
    EXPECT_EQ(
        run({"redeem", "shop.card", "--quantity", "2", "--hold", "30m", "--account", account}), 0
    );
    EXPECT_THAT(
        only_command(),
        StartsWith("redemption.reserve {\"account\":\"a1a1a1a1a1a1a1a1a1a1a1a1a1a1a1a1\","
                   "\"offer\":\"shop.card\",\"quantity\":2,\"points\":\"100\",\"hold_s\":1800,"
                   "\"instruction\":null,\"pickup\":\"")
    );
    EXPECT_THAT(out.str(), HasSubstr("reserved  2 × shop.card  100 points"));
    EXPECT_THAT(out.str(), HasSubstr("held until "));
}

TEST_F(PointsTest, AnAgreedPriceIsSentWithTheOffersHold) {
    objects = {{"/v1/offers/shop.card", offer_reply(R"("hold_s_max":300)")}};
    const std::string order = write("order.txt", "one card, please");
    EXPECT_EQ(
        run(
            {"redeem",
             "shop.card",
             "--points",
             "45",
             "--account",
             account,
             "--instruction",
             order,
             "--save",
             path("receipt.json")}
        ),
        0
    );
    EXPECT_THAT(
        only_command(),
        StartsWith(
            "redemption.reserve {\"account\":\"a1a1a1a1a1a1a1a1a1a1a1a1a1a1a1a1\","
            "\"offer\":\"shop.card\",\"quantity\":1,\"points\":\"45\",\"hold_s\":300,"
            "\"instruction\":\"" +
            sha256("one card, please").hex() + "\",\"pickup\":\""
        )
    );
    EXPECT_THAT(read(path("receipt.json")), HasSubstr(R"("certified":true)"));
    EXPECT_THAT(out.str(), HasSubstr("receipt  " + path("receipt.json")));
}

TEST_F(PointsTest, DryRunSendsTheSameBodyAndSavesNothing) {
    EXPECT_EQ(run({"redeem", "shop.card", "--points", "50", "--account", account, "--dry-run"}), 0);
    EXPECT_THAT(only_command(), HasSubstr("\"points\":\"50\""));
    EXPECT_THAT(node.requests().back().target, "/v1/commands?dry_run=true");
    EXPECT_TRUE(load_outbox().empty());
}

TEST_F(PointsTest, AnUncertifiedOutcomeIsNotShown) {
    std::vector<std::string> redeem{"redeem", "shop.card", "--points", "50", "--account", account};
    certified = false;
    EXPECT_EQ(run(redeem), 7);
    EXPECT_THAT(node.requests().back().target, "/v1/commands?until=certified&wait=1");
    EXPECT_THAT(out.str(), IsEmpty());
    EXPECT_THAT(err.str(), HasSubstr("was applied, but the quorum did not certify it in time"));
    certified = true;
    EXPECT_EQ(run(redeem), 0);
    EXPECT_EQ(sent().front(), sent().back()) << "the repeat is the same command";
    certified = false;
    redeem.insert(redeem.end(), {"--until", "committed"});
    EXPECT_EQ(run(redeem), 0);
    EXPECT_TRUE(load_outbox().empty());
}

TEST_F(PointsTest, AMissingCertificateHasItsOwnExitStatus) {
    certified = false;
    const std::string command = write("retire.json", R"({"type":"credit.retire","body":{}})");
    for (const std::vector<std::string>& words : std::vector<std::vector<std::string>>{
             {"submit", command, "--save", path("receipt.json")},
             {"open"},
             {"release", redemption},
             {"offer", "restock", "shop.card", "5"},
         }) {
        std::vector<std::string> trusting = words;
        trusting.insert(trusting.end(), {"--until", "committed"});
        EXPECT_EQ(run(trusting), 0) << testing::PrintToString(words);
        EXPECT_EQ(run(words), 7) << testing::PrintToString(words);
    }
    EXPECT_EQ(read(path("receipt.json")), "{\"receipt\":1}\n");
}

TEST_F(PointsTest, AnUncertifiedReceiptIsStillSaved) {
    const std::string target = std::string("/v1/commands/") + redemption + "/receipt";
    objects = {
        {target, R"({"leaf":"a"})"},
        {target + "?until=certified&wait=1", R"({"leaf":"a","certified":false})"}
    };
    const std::string file = path("receipt.json");
    EXPECT_EQ(run({"receipt", redemption}), 0);
    EXPECT_EQ(run({"receipt", redemption, "--upgrade", "--save", file}), 7);
    EXPECT_EQ(read(file), R"({"leaf":"a","certified":false})");
    objects.back().second = R"({"leaf":"a","certified":true})";
    EXPECT_EQ(run({"receipt", redemption, "--upgrade", "--save", file}), 0);
}

TEST_F(PointsTest, TimesOfARecordAreDates) {
    const std::string record = std::string(redemption) + "/7";
    objects = {{"/v1/records/" + record, R"({"index":7,"record":{"start":1797470700,"end":7}})"}};
    EXPECT_EQ(run({"show", "record", record}), 0);
    EXPECT_THAT(out.str(), HasSubstr("start  " + local_time_text(1'797'470'700'000)));
    EXPECT_THAT(out.str(), HasSubstr("end    7\n"));
}

TEST_F(PointsTest, TimesInRefusalsAreDates) {
    verdict = {
        409,
        R"({"retryable":false,"code":"reservation_expired",)"
        R"("detail":"the hold ended at 1797641306053"})"
    };
    EXPECT_EQ(run({"release", redemption}), 1);
    EXPECT_THAT(err.str(), HasSubstr("the hold ended at " + local_time_text(1'797'641'306'053)));
    EXPECT_EQ(run({"release", redemption, "--json"}), 1);
    EXPECT_THAT(err.str(), HasSubstr("the hold ended at 1797641306053"));
}

TEST_F(PointsTest, ARefusalExitsWithOneAndPrintsItsCode) {
    refusal = "insufficient_points";
    verdict = {
        409, R"({"retryable":false,"code":"insufficient_points","detail":"usable 15, needed 50"})"
    };
    EXPECT_EQ(run({"redeem", "shop.card", "--points", "50", "--account", account}), 1);
    EXPECT_THAT(err.str(), HasSubstr("insufficient_points: usable 15, needed 50"));
    EXPECT_THAT(out.str(), Not(HasSubstr("reserved  ")));
}

TEST_F(PointsTest, AProxysErrorPageIsNoRefusal) {
    verdict = {404, "<html>Not Found</html>"};
    EXPECT_EQ(run({"release", redemption}), 5);
    verdict = {403, R"({"code":"forbidden","message":"denied"})"};
    EXPECT_EQ(run({"release", redemption}), 5);
    verdict = {};
    EXPECT_EQ(run({"release", redemption}), 0);
    EXPECT_EQ(sent().front(), sent().back()) << "the repeat is the same command";
}

TEST_F(PointsTest, ARefusalIsPrintedInChinese) {
    refusal = "insufficient_points";
    verdict = {
        409,
        R"({"retryable":false,"code":"insufficient_points","detail":"usable 15, needed 50",)"
        R"("detail_zh":"可用 15 积分，需要 50 积分"})"
    };
    const std::vector<std::string> redeem{
        "redeem", "shop.card", "--points", "50", "--account", account, "--lang", "zh"
    };
    EXPECT_EQ(run(redeem), 1);
    EXPECT_THAT(err.str(), HasSubstr("insufficient_points: 可用 15 积分，需要 50 积分"));
}

TEST_F(PointsTest, InvalidArgumentsAreNotSent) {
    for (const std::vector<std::string>& words : std::vector<std::vector<std::string>>{
             {"redeem", "shop", "--account", account},
             {"redeem", "shop.card", "--points", "0", "--account", account},
             {"redeem", "shop.card", "--points", "5.5", "--account", account},
             {"redeem", "shop.card", "--quantity", "101", "--points", "5", "--account", account},
             {"redeem", "shop.card", "--hold", "15", "--points", "5", "--account", account},
             {"redeem", "shop.card", "--points", "5", "--account", "me"},
             {"redeem", "shop.card", "--points", "5"},  // no account is remembered for this key
             {"confirm", "B7", "--points", "5", "--voucher-file", path("v")},
             {"confirm", redemption, "--points", "-5", "--voucher-file", path("v")},
             {"refund", redemption, "--points", "5", "--stock", "keep"},
             {"refund", redemption},
             {"release", "x"},
             {"offer", "restock", "shop.card", "0"},
             {"offer", "restock", "shop.card", "many"},
             {"offer", "close", "shop"},
             {"offer", "publish", path("missing.json")},
         }) {
        EXPECT_EQ(run(words), 2) << testing::PrintToString(words);
    }
    EXPECT_THAT(sent(), IsEmpty());
    EXPECT_FALSE(std::filesystem::exists(path("v")));
}

TEST_F(PointsTest, AnUnknownOfferIsNotFound) {
    EXPECT_EQ(run({"redeem", "shop.card", "--account", account}), 3);
    EXPECT_THAT(sent(), IsEmpty());
}

TEST_F(PointsTest, AnAccountThatWasOpenedHereIsFoundByItsKey) {
    const std::string holder = write("holder.pem", SigningKey::generate().to_pem());
    EXPECT_EQ(run({"open", account, "--keys", holder}), 0);
    key_file = holder;
    EXPECT_EQ(run({"redeem", "shop.card", "--points", "50"}), 0);
    EXPECT_THAT(text_of_command(sent().back()), HasSubstr(account));
}

TEST(Voucher, CodesDiffer) {
    EXPECT_NE(new_voucher_code(), new_voucher_code());
}

TEST_F(PointsTest, ReleaseAndRefundSendTheirOptions) {
    EXPECT_EQ(run({"release", redemption, "--reason", "changed my mind"}), 0);
    EXPECT_EQ(
        run({"refund", redemption, "--points", "20", "--stock", "write_off", "--reason", "broken"}),
        0
    );
    const auto commands = sent();
    ASSERT_EQ(commands.size(), 2U);
    EXPECT_EQ(
        text_of_command(commands[0]),
        "redemption.release {\"redemption\":\"01a1fb67180070008000000000000005\","
        "\"reason\":\"changed my mind\",\"instruction\":null}"
    );
    EXPECT_EQ(
        text_of_command(commands[1]),
        "redemption.refund {\"redemption\":\"01a1fb67180070008000000000000005\","
        "\"points\":\"20\",\"stock\":\"write_off\",\"reason\":\"broken\"}"
    );
}

TEST_F(PointsTest, OffersAreSentAsInTheirFiles) {
    const std::string file =
        write("offer.json", "{ \"offer\": \"shop.card\",\n \"price\": \"50\" }");
    EXPECT_EQ(run({"offer", "publish", file}), 0);
    EXPECT_EQ(run({"offer", "revise", file}), 0);
    EXPECT_EQ(run({"offer", "restock", "shop.card", "100"}), 0);
    EXPECT_EQ(run({"offer", "close", "shop.card"}), 2) << "nobody could be asked";
    EXPECT_EQ(run({"offer", "close", "shop.card", "-y"}), 0);
    std::vector<std::string> commands;
    for (const ledger::Envelope& envelope : sent()) {
        commands.push_back(text_of_command(envelope));
    }
    EXPECT_THAT(
        commands,
        ElementsAre(
            "offer.publish {\"offer\":\"shop.card\",\"price\":\"50\"}",
            "offer.revise {\"offer\":\"shop.card\",\"price\":\"50\"}",
            "offer.restock {\"offer\":\"shop.card\",\"units\":\"100\"}",
            "offer.close {\"offer\":\"shop.card\"}"
        )
    );
}

TEST_F(PointsTest, AProgrammeIsSignedWithAllGivenKeys) {
    const auto owner = SigningKey::generate();
    const std::string file = write("programme.json", R"({"slug":"sz-green"})");
    EXPECT_EQ(
        run({"publish", "programme", file, "--also-key", write("owner.pem", owner.to_pem())}), 0
    );
    EXPECT_EQ(only_decision(), "programme.publish {\"slug\":\"sz-green\"}");
    const auto signatures = sent().front().signatures;
    ASSERT_EQ(signatures.size(), 2U);
    EXPECT_EQ(signatures[0].keyid, key.id());
    EXPECT_EQ(signatures[1].keyid, owner.id());
}

TEST_F(PointsTest, ADuplicateFieldIsRefusedBeforeSending) {
    const std::string file = write("offer.json", R"({"offer":"shop.card","offer":"shop.bag"})");
    EXPECT_EQ(run({"offer", "publish", file}), 2);
    EXPECT_THAT(sent(), IsEmpty());
}

TEST_F(PointsTest, AHolderNeedsOnlyTheKeyToReadTheAccount) {
    objects = {
        {std::string("/v1/accounts/") + account,
         R"({"account":"a1a1a1a1a1a1a1a1a1a1a1a1a1a1a1a1","kind":"user","points":[)"
         R"({"programme":"sz-green","available":"1500","pending":"30","held":"50",)"
         R"("expiring":[{"on":"2027-01-01","points":"300"}],)"
         R"("becoming_available":[{"on":"2026-12-01","points":"30"}]}],)"
         R"("credits":[],"holds":[{"redemption":"01a1fb67180070008000000000000005",)"
         R"("programme":"sz-green","points":"50","hold_until":1795221910000}],)"
         R"("holds_more":false})"}
    };
    EXPECT_EQ(run({"show", "account", account}), 0);
    EXPECT_THAT(node.requests().back().head, HasSubstr("Authorization: Bearer tg1."));
    EXPECT_THAT(out.str(), HasSubstr("sz-green  1\u202F500      30       50"));
    EXPECT_THAT(out.str(), HasSubstr("2026-12-01  30      sz-green  become available"));
    EXPECT_THAT(out.str(), HasSubstr("2027-01-01  300     sz-green  expire"));
    EXPECT_THAT(out.str(), HasSubstr(redemption));
}

TEST_F(PointsTest, ListsTakeTheFiltersOfTheApi) {
    objects = {
        {"/v1/offers?limit=50&merchant=shop&open=true",
         R"({"data":[{"offer":"shop.card","price":"50"}],"next":null})"},
        {"/v1/clearing?programme=sz-green", R"({"data":[],"nets":[]})"},
    };
    EXPECT_EQ(run({"list", "offers", "--filter", "merchant=shop", "--filter", "open=true"}), 0);
    EXPECT_THAT(out.str(), HasSubstr("shop.card  50"));
    EXPECT_EQ(run({"show", "clearing", "--filter", "programme=sz-green"}), 0);
    EXPECT_EQ(run({"show", "clearing", "november"}), 2);
    EXPECT_EQ(run({"show", "offer"}), 2);
    EXPECT_EQ(run({"show", "ofer", "x"}), 2);
    EXPECT_THAT(err.str(), HasSubstr("did you mean offer?"));
}

}  // namespace
}  // namespace tanji::tools
