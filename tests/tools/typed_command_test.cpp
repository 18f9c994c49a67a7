// `tanji send` makes any command from its fields.
#include "tests/tools/points_fixture.h"

#include <gmock/gmock.h>

namespace tanji::tools {
namespace {

using testing::AllOf;
using testing::HasSubstr;
using testing::IsEmpty;

class TypedCommandTest : public PointsTest {
protected:
    // The command that `tanji send WORDS` signs, as text.
    std::string typed(std::vector<std::string> words) {
        const std::string file = path("typed.env");
        words.insert(words.begin(), "send");
        words.insert(words.end(), {"--envelope", file});
        EXPECT_EQ(run(words), 0) << err.str();
        return text_of_command(ledger::read_envelope(read(file)).value());
    }
};

TEST_F(TypedCommandTest, ListsTypesAndTheFieldsOfOne) {
    EXPECT_EQ(run({"send"}), 0);
    EXPECT_THAT(out.str(), AllOf(HasSubstr("credit.retire\n"), HasSubstr("voucher.use\n")));
    EXPECT_EQ(run({"send", "offer.publish"}), 0);
    EXPECT_THAT(
        out.str(),
        AllOf(
            HasSubstr("  title.zh             text, at most 128 bytes\n"),
            HasSubstr("  limit.window         offer, day, month; may be left out\n"),
            HasSubstr("  hold_s_max           60 to 86400\n")
        )
    );
    EXPECT_EQ(run({"send", "member.admit"}), 0);
    EXPECT_THAT(out.str(), HasSubstr("  keys                 a JSON list of objects with "));
    EXPECT_EQ(run({"send", "activity.attest"}), 0);
    EXPECT_THAT(out.str(), HasSubstr("  except               ranges such as [[0,5],[8,8]]\n"));
}

TEST_F(TypedCommandTest, WritesTextNumbersListsAndObjects) {
    EXPECT_EQ(
        typed({"role.end", "member=2024", "role=verifier", "scope=bus,metro"}),
        R"(role.end {"member":"2024","role":"verifier","scope":["bus","metro"]})"
    );
    EXPECT_EQ(typed({"rules.activate", "rules=2"}), R"(rules.activate {"rules":2,"block":null})");
    EXPECT_EQ(
        typed(
            {"activity.revoke",
             "batch=" + std::string(redemption),
             "records=[[0,5]]",
             "reason=consent",
             "free=true"}
        ),
        R"(activity.revoke {"batch":")" + std::string(redemption) +
            R"(","records":[[0,5]],"reason":"consent","free":true,"evidence":null})"
    );
    const std::string titled = typed(
        {"shop.enrol", "shop=cafe", "name.zh=咖啡", "name.en=Café = bar", "region=440300", "keys="}
    );
    EXPECT_EQ(
        titled,
        R"(shop.enrol {"shop":"cafe","name":{"en":"Café = bar","zh":"咖啡"},"region":"440300","keys":[]})"
    );
}

// Version 2 of a verdict comes with rules 3.
TEST_F(TypedCommandTest, SendsTheVersionThatTheLedgerKnows) {
    const std::vector<std::string> verdict{
        "send",
        "activity.attest",
        "batch=" + std::string(redemption),
        "verdict=reject",
        "except=[]",
        "level=limited",
        "sampled=20",
        "report=" + sha256("report").hex()
    };
    rules = 2;
    EXPECT_EQ(run(verdict), 0) << err.str();
    EXPECT_EQ(ledger::read_command(sent().front().payload)->version, 1U);
    rules = 3;
    EXPECT_EQ(run(verdict), 2);
    EXPECT_THAT(err.str(), HasSubstr("activity.attest has no field sampled"));
    rules = newest_rules;
    EXPECT_EQ(
        run({"send", "redemption.refund", "redemption=" + std::string(redemption), "stock=return"}),
        2
    );
    EXPECT_THAT(err.str(), HasSubstr("redemption.refund has no field stock"));
}

TEST_F(TypedCommandTest, NamesWhatIsMissingUnknownOrGivenTwice) {
    EXPECT_EQ(run({"send", "credit.retyre"}), 2);
    EXPECT_THAT(err.str(), HasSubstr("there is no command credit.retyre: tanji send lists them"));
    EXPECT_EQ(run({"send", "rules.activate", "block=5"}), 2);
    EXPECT_THAT(err.str(), HasSubstr("rules.activate also needs rules"));
    EXPECT_EQ(run({"send", "rules.activate", "rules=2", "blok=5"}), 2);
    EXPECT_THAT(err.str(), HasSubstr("rules.activate has no field blok"));
    EXPECT_EQ(run({"send", "rules.activate", "rules=2", "rules=3"}), 2);
    EXPECT_THAT(err.str(), HasSubstr("rules is given twice"));
    EXPECT_EQ(run({"send", "rules.activate", "rules"}), 2);
    EXPECT_THAT(err.str(), HasSubstr("rules is not NAME=VALUE"));
    EXPECT_THAT(sent(), IsEmpty());
}

TEST_F(TypedCommandTest, ADocumentCanBeAFile) {
    const std::string file = write("document.json", "{\"a\":1}\n");
    EXPECT_EQ(
        typed({"factors.publish", "document=@" + file}),
        R"(factors.publish {"document":"{\"a\":1}\n"})"
    );
}

}  // namespace
}  // namespace tanji::tools
