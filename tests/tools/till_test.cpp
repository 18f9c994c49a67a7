// A customer reserves, and a till sells: with a connection and without.
#include "tests/tools/points_fixture.h"
#include "tools/cmd/tanji/shop/secrets.h"

#include <gmock/gmock.h>

namespace tanji::tools {
namespace {

using testing::ElementsAre;
using testing::HasSubstr;
using testing::IsEmpty;
using testing::Not;

class Till : public PointsTest {
protected:
    Till() {
        objects = {
            {"/v1/keys/" + key.id().hex(), R"({"owner":"shop"})"},
            {"/v1/redemptions/" + std::string(redemption), {}},
            {"/v1/redemptions/" + std::string(32, 'c'), {}},
        };
        show("reserved");
    }

    // What the node says about the redemption.
    void show(const std::string& state, const std::string& rest = R"("till":null)") {
        const Hash commitment = ledger::pickup_commitment(code_.redemption, code_.secret);
        const std::string usual = redemption_reply(
            R"("state":")" + state + R"(","pickup":{"demanded":true,"commitment":")" +
            commitment.hex() + R"("})"
        );
        objects[1].second = with_members(usual, rest);
    }

    const ledger::PickupCode code_ =
        pickup_code_of(SigningKey::generate(), *CommandId::from_hex(redemption));
    const std::string code = to_text(code_);
};

TEST_F(Till, ACustomerGetsACodeAndCanSeeItAgain) {
    EXPECT_EQ(run({"redeem", "shop.card", "--points", "50", "--account", account, "--json"}), 0);
    const auto command = ledger::read_command(sent().front().payload);
    ASSERT_TRUE(command);
    EXPECT_EQ(command->version, 2U);
    const ledger::PickupCode own = pickup_code_of(key, command->id);
    EXPECT_THAT(
        to_canonical_text(command->body),
        HasSubstr(R"("pickup":")" + ledger::pickup_commitment(own.redemption, own.secret).hex())
    );
    EXPECT_THAT(out.str(), HasSubstr(R"("pickup_code":")" + to_text(own) + "\""));
    out.str("");
    down = true;
    EXPECT_EQ(run({"pickup", command->id.hex()}), 0) << "a phone needs no connection for it";
    EXPECT_EQ(out.str(), to_text(own) + "\n");
}

TEST_F(Till, SendsNothingIfTheReplyLacksThePoints) {
    objects[1].second = with_members(objects[1].second, R"("points":null)");
    EXPECT_EQ(run({"confirm", code}), 5);
    EXPECT_THAT(err.str(), HasSubstr("malformed Redemption: points is not a string"));
    EXPECT_THAT(sent(), IsEmpty());
}

TEST_F(Till, FindsOfferQuantityAndPointsByItself) {
    EXPECT_EQ(run({"confirm", code, "--lang", "zh"}), 0);
    EXPECT_THAT(out.str(), HasSubstr("已售：1 × 拿铁，200 积分"));
    EXPECT_EQ(
        only_command(),
        R"(redemption.confirm {"redemption":"01a1fb67180070008000000000000005","points":"200",)"
        R"("pickup":")" +
            code_.secret.hex() + R"(","voucher":null,"sealed":null,"invoice":null})"
    );
}

TEST_F(Till, ReportsSoldOnlyWhenCertified) {
    certified = false;
    EXPECT_EQ(run({"confirm", code}), 7);
    EXPECT_THAT(out.str(), HasSubstr("NOT YET: 1 × Latte, 200 points"));
    EXPECT_THAT(out.str(), Not(HasSubstr("sold")));
    EXPECT_THAT(err.str(), HasSubstr("scan the same code again"));
    show("confirmed", R"("till":1,"confirmed":"200")");
    certified = true;
    out.str("");
    EXPECT_EQ(run({"confirm", code}), 0);
    EXPECT_THAT(out.str(), HasSubstr("sold: 1 × Latte, 200 points"));
    const auto commands = sent();
    ASSERT_EQ(commands.size(), 2U);
    EXPECT_EQ(commands[0], commands[1]) << "the same bytes are one sale";
}

TEST_F(Till, ACodeIsHandedOverOnlyWhenTheSaleIsCertified) {
    ASSERT_EQ(run({"voucher", "secret"}), 0);
    const Voucher voucher = shop_voucher(load_voucher_secret(), redemption);
    certified = false;
    EXPECT_EQ(run({"confirm", code, "--voucher"}), 7) << err.str();
    EXPECT_THAT(err.str(), HasSubstr("Hand over " + voucher.code + " once this is sold"));
    show(
        "confirmed",
        R"("till":1,"confirmed":"200","voucher":{"commitment":")" + voucher.commitment().hex() +
            R"(","release":"released","sealed":null,"used_at":null})"
    );
    certified = true;
    err.str("");
    EXPECT_EQ(run({"confirm", code, "--voucher"}), 0);
    EXPECT_THAT(err.str(), HasSubstr("takes no codes: hand over " + voucher.code));
}

TEST_F(Till, AConfirmationSendsOnlyACommitmentToTheCode) {
    const std::string file = path("voucher.json");
    EXPECT_EQ(run({"confirm", code, "--points", "50", "--voucher-file", file}), 0);
    const auto voucher = try_call([&] { return read_voucher(file, redemption); });
    ASSERT_TRUE(voucher) << "and others cannot read it: " << voucher.error().message;
    EXPECT_EQ(voucher->code.size(), 29U);
    const Hash commitment = commit("voucher", voucher->salt, voucher->code);
    EXPECT_THAT(only_command(), HasSubstr(R"("voucher":")" + commitment.hex()));
    for (const FakeRequest& request : node.requests()) {
        EXPECT_THAT(request.body + request.head, Not(HasSubstr(voucher->code)));
    }
    EXPECT_THAT(out.str(), HasSubstr("sold: 1 × Latte, 50 points"));
}

TEST_F(Till, ConfirmingAgainKeepsTheVoucher) {
    const std::vector<std::string> words{
        "confirm", code, "--points", "50", "--voucher-file", path("voucher.json")
    };
    EXPECT_EQ(run(words), 0);
    const std::string first = read(path("voucher.json"));
    EXPECT_EQ(run(words), 0);
    EXPECT_EQ(read(path("voucher.json")), first);
    const auto commands = sent();
    ASSERT_EQ(commands.size(), 2U);
    EXPECT_EQ(text_of_command(commands[0]), text_of_command(commands[1]));
}

TEST_F(Till, AVoucherOfAnotherRedemptionIsNotUsedTwice) {
    const std::string file = path("voucher.json");
    EXPECT_EQ(run({"confirm", code, "--points", "50", "--voucher-file", file}), 0);
    const std::string other(32, 'c');
    objects[2].second = redemption_reply("");
    EXPECT_EQ(run({"confirm", other, "--points", "50", "--voucher-file", file}), 2);
    EXPECT_EQ(sent().size(), 1U);
    EXPECT_THAT(err.str(), HasSubstr(redemption));
}

TEST_F(Till, AMerchantMayBringItsOwnCode) {
    const std::string file = write("own.json", R"({"code":"GIFT-0001"})");
    EXPECT_EQ(run({"confirm", code, "--points", "50", "--voucher-file", file}), 0);
    const auto voucher = try_call([&] { return read_voucher(file, redemption); });
    ASSERT_TRUE(voucher);
    EXPECT_EQ(voucher->code, "GIFT-0001");
    EXPECT_THAT(only_command(), HasSubstr(voucher->commitment().hex()));
}

TEST_F(Till, ADryConfirmationMakesNoVoucher) {
    EXPECT_EQ(
        run({"confirm", code, "--points", "50", "--voucher-file", path("v"), "--dry-run"}), 0
    );
    EXPECT_FALSE(std::filesystem::exists(path("v")));
}

TEST_F(Till, AnOfferWithoutPickupCodesIsSoldByTheId) {
    objects[1].second = redemption_reply("");
    EXPECT_EQ(run({"confirm", redemption}), 0) << err.str();
    EXPECT_THAT(only_command(), HasSubstr(R"("pickup":null)"));
}

TEST_F(Till, BelowRules4EverySaleAsksForTheVote) {
    rules = 3;
    for (const std::vector<std::string>& words : std::vector<std::vector<std::string>>{
             {"confirm", code},
             {"redeem", "shop.latte", "--account", account},
             {"refund", code, "--points", "5"},
             {"voucher", "use", "G4G8-YQC5-WSBP"},
             {"offer", "revise", "shop.latte", "--price", "250"},
         }) {
        err.str("");
        EXPECT_EQ(run(words), 2) << words.front();
        EXPECT_THAT(err.str(), HasSubstr("tanji rules activate latest")) << words.front();
    }
    EXPECT_THAT(sent(), IsEmpty());
    EXPECT_EQ(run({"release", redemption}), 0) << "a holder still gets the points back";
}

TEST_F(Till, AScriptWaitsForWhatItAskedFor) {
    certified = false;
    const auto waited = [&] {
        std::string target;
        for (const FakeRequest& request : node.requests()) {
            target = request.method == "POST" ? request.target : target;
        }
        return target.contains("until=certified");
    };
    EXPECT_EQ(run({"confirm", code, "--json"}), 7);
    EXPECT_TRUE(waited());
    EXPECT_THAT(out.str(), HasSubstr(R"("certified":false)"));
    EXPECT_EQ(run({"confirm", code, "--until", "committed"}), 0);
    EXPECT_FALSE(waited());
    EXPECT_EQ(run({"confirm", code, "--until", "certified"}), 7);
    EXPECT_TRUE(waited());
    EXPECT_EQ(run({"till", "send"}), 0);
    EXPECT_THAT(out.str(), Not(HasSubstr("sold:")));
}

TEST_F(Till, GivesAHintWhenOffline) {
    silent = true;
    EXPECT_EQ(run({"confirm", code}), 5);
    EXPECT_THAT(err.str(), HasSubstr("no node answers: keep the goods"));
    EXPECT_THAT(err.str(), HasSubstr("--offline-points 2000"));
    EXPECT_EQ(run({"confirm", code, "--points", "200", "--offline-points", "300"}), 0);
    EXPECT_THAT(out.str(), HasSubstr("ON TRUST: 200 points"));
}

TEST_F(Till, ClosedTillReportsClosingTime) {
    objects[0].second = R"({"owner":"shop","purposes":["till"],"until":1795221000000})";
    EXPECT_EQ(run({"confirm", code, "--lang", "zh"}), 1);
    EXPECT_THAT(err.str(), HasSubstr("本收银台自 2026-11-"));
    EXPECT_THAT(err.str(), HasSubstr("起停用，请联系 shop 的店主"));
    EXPECT_THAT(sent(), IsEmpty());
}

TEST_F(Till, ReadsItsOwnSales) {
    const std::string genesis = golden("genesis.json");
    ledger_id = sha256(genesis);
    const std::string own = "&key=" + key.id().hex() + "&limit=500";
    const std::string sale =
        R"({"time":1796270400000,"day":"2026-12-03","kind":"sale","title":{"zh":"拿铁","en":"Latte"},)"
        R"("quantity":1,"points":"200","value":"2000000","currency":"CNY","state":"confirmed"})";
    objects = {
        {"/v1/keys/" + key.id().hex(), R"({"owner":"shop","purposes":["till"],"until":null})"},
        {"/v1/genesis", genesis},
        {"/v1/sales?merchant=shop&from=2026-12-01&to=2026-12-31" + own,
         R"({"data":[)" + sale + R"(],"next":null})"}
    };
    EXPECT_EQ(run({"sales", "--month", "2026-12"}), 0) << err.str();
    EXPECT_THAT(out.str(), HasSubstr("12-03 12:00  Latte"));
    EXPECT_EQ(run({"sales", "--month", "12"}), 2);
    EXPECT_EQ(run({"sales", "--month", "2026-12", "--day", "2026-12-03"}), 2);
}

TEST_F(Till, TheHistoryOfAStolenOneListsCoffeesAndPoints) {
    const std::string genesis = golden("genesis.json");
    ledger_id = sha256(genesis);
    const std::string stolen = std::string(32, 'b');
    const auto moved = [](const char* type, int quantity, int points, int leaf) {
        return fmt::format(
            R"({{"type":"{}","time":1796270400000,"title":{{"zh":"拿铁","en":"Latte"}},"quantity":{},)"
            R"("points":"{}","leaf_index":{},"command":"c"}})",
            type,
            quantity,
            points,
            leaf
        );
    };
    objects = {
        {"/v1/keys/" + key.id().hex(), R"({"owner":"shop"})"},
        {"/v1/keys/" + stolen, R"({"owner":"shop","until":1796270500000})"},
        {"/v1/genesis", genesis},
        {"/v1/keys/" + stolen + "/commands?limit=100", R"({"data":[],"next":null})"},
        {"/v1/sales?merchant=shop&key=" + stolen + "&from=2026-12-01&limit=500",
         R"({"data":[)" + moved("redemption.refund", 1, 200, 9) + "," +
             moved("redemption.confirm", 2, 400, 8) + R"(],"next":null})"}
    };
    EXPECT_EQ(run({"key", "history", stolen, "--since", "2026-12-02", "--lang", "zh"}), 0)
        << err.str();
    EXPECT_THAT(out.str(), HasSubstr("2 × 拿铁  400"));
    EXPECT_THAT(out.str(), HasSubstr("1 × 拿铁  -200"));
    EXPECT_THAT(out.str(), HasSubstr("1 sale, 400 points; 1 refund, -200 points"));
}

TEST_F(Till, SendsNothingThatTheLedgerWouldRefuse) {
    ledger::PickupCode forged = code_;
    forged.secret.bytes[0] ^= 1;
    EXPECT_EQ(run({"confirm", to_text(forged)}), 1);
    EXPECT_THAT(err.str(), HasSubstr("pickup_wrong"));
    EXPECT_EQ(run({"confirm", redemption}), 1);
    EXPECT_THAT(err.str(), HasSubstr("scan the customer's pickup code"));
    show("confirmed", R"("sold_at":1795221010000,"till":2)");
    EXPECT_EQ(run({"confirm", code}), 1);
    EXPECT_THAT(err.str(), HasSubstr("redemption_state: sold at "));
    EXPECT_THAT(err.str(), HasSubstr(" by till 2, according to the node"));
    EXPECT_THAT(sent(), IsEmpty());
}

TEST_F(Till, AcceptsOfflineSalesUpToALimit) {
    const std::vector<std::string> on_trust{
        "confirm", code, "--points", "200", "--offline-points", "300"
    };
    down = true;
    EXPECT_EQ(run({"confirm", code, "--points", "200"}), 5) << "the shop has set no limit";
    EXPECT_EQ(run(on_trust), 0);
    EXPECT_THAT(out.str(), HasSubstr("ON TRUST: 200 points"));
    EXPECT_EQ(run(on_trust), 1);
    EXPECT_THAT(err.str(), HasSubstr("this till accepted the same code"));
    std::vector<std::string> another = on_trust;
    another[1] =
        to_text(ledger::PickupCode{*CommandId::from_hex(std::string(32, 'c')), code_.secret});
    EXPECT_EQ(run(another), 5);
    EXPECT_THAT(err.str(), HasSubstr("the shop allows 300"));
    EXPECT_THAT(sent(), IsEmpty());

    down = false;
    EXPECT_EQ(run({"till", "send"}), 0);
    EXPECT_THAT(err.str(), HasSubstr("confirmed: 200 points"));
    EXPECT_THAT(only_command(), HasSubstr("redemption.confirm"));
    EXPECT_EQ(run({"till", "send"}), 0);
    EXPECT_THAT(err.str(), HasSubstr("nothing waits"));
}

TEST_F(Till, ReportsWhatAnotherTillHasSoldMeanwhile) {
    down = true;
    EXPECT_EQ(run({"confirm", code, "--points", "200", "--offline-points", "300"}), 0);
    down = false;
    show("confirmed", R"("sold_at":1795221010000,"till":1)");
    EXPECT_EQ(run({"till", "send"}), 0);
    EXPECT_THAT(err.str(), HasSubstr("not paid: 200 points"));
    EXPECT_THAT(err.str(), HasSubstr("by till 1"));
    EXPECT_THAT(only_command(), HasSubstr("redemption.unpaid"));
}

TEST_F(Till, SavesAForgedCodeAsEvidence) {
    down = true;
    EXPECT_EQ(run({"confirm", code, "--points", "200", "--offline-points", "300"}), 0);
    down = false;
    objects.erase(objects.begin() + 1);
    EXPECT_EQ(run({"till", "send"}), 0);
    EXPECT_THAT(err.str(), HasSubstr("this shop has never sold the code"));
    out.str("");
    EXPECT_EQ(run({"till", "list"}), 0);
    EXPECT_THAT(out.str(), HasSubstr("never sold"));
    EXPECT_THAT(sent(), IsEmpty());
}

class OneLineOffer : public PointsTest {
protected:
    OneLineOffer() { objects = {{"/v1/programmes?limit=500", programmes(R"("any")")}}; }
    static std::string programmes(const std::string& second) {
        return R"({"data":[{"slug":"green","merchants":["shop"],"utc_offset_minutes":480},)"
               R"({"slug":"ride","merchants":)" +
               second + R"(,"utc_offset_minutes":480}],"next":null})";
    }
};

TEST_F(OneLineOffer, HasADefaultForEverythingElse) {
    objects[0].second = programmes(R"(["ev"])");
    EXPECT_EQ(
        run({"offer", "publish", "shop.latte", "--title", "拿铁", "--price", "200", "--stock", "10"}
        ),
        0
    );
    const std::string command = only_command();
    for (const std::string part :
         {R"("title":{"zh":"拿铁","en":"拿铁"},"price":"200")",
          R"("limit":null,"cooldown_s":0,"quantity_max":10,"hold_s_max":900,"refund_days":7)",
          R"("programme":"green","stock":"10","pickup":true})"}) {
        EXPECT_THAT(command, HasSubstr(part));
    }
    EXPECT_THAT(err.str(), HasSubstr("published: 拿铁, 200 points, 10 in stock, until "));
    EXPECT_THAT(err.str(), HasSubstr("tanji offer revise shop.latte"));
}

TEST_F(OneLineOffer, ListsAllErrorsAtOnce) {
    EXPECT_EQ(
        run(
            {"offer",
             "publish",
             "latte",
             "--price",
             "2.5",
             "--limit",
             "2/week",
             "--until",
             "2020-01-31",
             "--hold",
             "2d",
             "--refund-days",
             "x"}
        ),
        2
    );
    for (const std::string error :
         {"latte is not an offer",
          "--title is missing",
          "--price 2.5",
          "--limit 2/week",
          "--until 2020-01-31 is over",
          "--hold 2d",
          "--refund-days x"}) {
        EXPECT_THAT(err.str(), HasSubstr(error));
    }
    std::string title;
    for (int i = 0; i < 60; ++i) {
        title += "茶";
    }
    EXPECT_EQ(run({"offer", "publish", "shop.tea", "--title", title, "--price", "200"}), 2);
    EXPECT_THAT(err.str(), HasSubstr("60 characters are too many, the first 42 fit"));
    EXPECT_EQ(run({"offer", "publish", "shop.latte", "--title", "拿铁", "--price", "200"}), 2);
    EXPECT_THAT(err.str(), HasSubstr("--programme is missing: choose one of green, ride"));
    EXPECT_THAT(sent(), IsEmpty());
}

TEST_F(OneLineOffer, ARevisionChangesOnlyWhatIsGiven) {
    objects = {
        {"/v1/offers/shop.latte", offer_reply(R"("limit":{"units":2,"window":"day"})")},
        {"/v1/programmes/green", R"({"utc_offset_minutes":480})"}
    };
    EXPECT_EQ(run({"offer", "revise", "shop.latte", "--price", "250"}), 0);
    EXPECT_EQ(run({"offer", "revise", "shop.latte", "--pickup"}), 0);
    const auto commands = sent();
    ASSERT_EQ(commands.size(), 2U);
    EXPECT_EQ(
        text_of_command(commands[0]),
        R"(offer.revise {"offer":"shop.latte","title":{"zh":"拿铁","en":"Latte"},"price":"250",)"
        R"("opens_at":1,"closes_at":1895221010000,"limit":{"units":2,"window":"day"},)"
        R"("cooldown_s":0,"quantity_max":5,"hold_s_max":900,"refund_days":7,"terms":")" +
            Hash().hex() + R"("})"
    );
    EXPECT_THAT(text_of_command(commands[1]), HasSubstr(R"("price":"200")"));
    EXPECT_THAT(text_of_command(commands[1]), HasSubstr(R"("pickup":true})"));
    EXPECT_EQ(run({"offer", "revise", "shop.latte"}), 2);
    EXPECT_EQ(run({"offer", "revise", "shop.latte", "--until", "certified"}), 2);
}

}  // namespace
}  // namespace tanji::tools
