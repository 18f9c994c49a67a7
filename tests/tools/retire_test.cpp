// tanji retire and tanji certificate: what becomes of the name of a person.
#include "tests/tools/points_fixture.h"
#include "tests/tools/terminal.h"
#include "tools/cmd/tanji/credits/credits.h"

#include <algorithm>

#include <gmock/gmock.h>

namespace tanji::tools {
namespace {

using testing::HasSubstr;
using testing::Not;

class RetireTest : public PointsTest {
protected:
    static std::vector<std::string> retiring(
        const std::string& holder, const std::vector<std::string>& more
    ) {
        std::vector<std::string> words = {
            "retire", "--account", holder, "--class", "sz-ph:metro-shenzhen@1:440300:2026"
        };
        words.insert(words.end(), {"--amount", "9g", "--purpose", "voluntary"});
        words.insert(words.end(), more.begin(), more.end());
        return words;
    }
    int retire(const std::string& holder, std::vector<std::string> more) {
        more.emplace_back("-y");
        return run(retiring(holder, more));
    }
    // The commitment in the command that was sent last.
    std::string sent_commitment() const {
        const auto command = ledger::read_command(sent().back().payload);
        EXPECT_TRUE(command->body.find("beneficiary")->is_null());
        return *command->body.find("commitment")->string();
    }
    void answer_with_certificate(const std::string& commitment) {
        objects = {
            {std::string("/v1/retirements/") + redemption + "/certificate",
             R"({"certificate":1,"commitment":")" + commitment + R"(","receipt":{}})"}
        };
    }
};

TEST_F(RetireTest, TheNameOfAPersonStaysHereAndTheCertificateShowsIt) {
    ASSERT_EQ(retire(account, {"--person", "王小明"}), 0) << err.str();
    EXPECT_THAT(err.str(), Not(HasSubstr("public for ever")));
    const std::string commitment = sent_commitment();
    answer_with_certificate(commitment);
    const std::string file = path("certificate.json");
    ASSERT_EQ(run({"certificate", redemption, "--save", file}), 0) << err.str();
    EXPECT_THAT(read(file), HasSubstr(R"("opening":{"name":"\u738b\u5c0f\u660e","salt":")"));

    // On another machine, name and salt are given.
    const auto kept = try_call([&] { return find_person_name(*Hash::from_hex(commitment)); });
    ASSERT_TRUE(kept);
    const std::string salt = kept->salt.hex();
    setenv("XDG_STATE_HOME", path("elsewhere").c_str(), 1);
    ASSERT_EQ(run({"certificate", redemption}), 0);
    EXPECT_THAT(out.str(), Not(HasSubstr("王小明")));
    EXPECT_THAT(err.str(), HasSubstr("add it with --name and --salt"));
    ASSERT_EQ(run({"certificate", redemption, "--name", "王小明", "--salt", salt}), 0);
    EXPECT_THAT(out.str(), HasSubstr("王小明"));
    EXPECT_EQ(run({"certificate", redemption, "--name", "王大明", "--salt", salt}), 4);
    EXPECT_EQ(run({"certificate", redemption, "--name", "王小明"}), 2);
}

TEST_F(RetireTest, ItWarnsOfAPublicNameWhereTheAccountIsAUsers) {
    const std::string warning = "\"王小明\" will be public for ever";
    {
        const Terminal terminal("n\n");
        EXPECT_EQ(run_asking(retiring(account, {"--for", "王小明"})), 2);
    }
    EXPECT_THAT(err.str(), HasSubstr(warning));
    EXPECT_TRUE(sent().empty());
    err.str("");
    {
        const Terminal terminal("n\n");
        EXPECT_EQ(run_asking(retiring("shop", {"--beneficiary", "Green Cup"})), 2);
    }
    EXPECT_THAT(err.str(), Not(HasSubstr("public for ever")));

    EXPECT_EQ(retire(account, {"--for", "王小明", "--dry-run"}), 0);
    EXPECT_THAT(err.str(), HasSubstr(warning));
    EXPECT_THAT(only_command(), HasSubstr(R"("beneficiary":"王小明","commitment":null)"));
}

TEST_F(RetireTest, ItProposesRoundNumbersToPeople) {
    const std::string reason = "a round number belongs to no ride";
    const auto ask = [&](const std::string& holder, const std::string& amount) {
        std::vector<std::string> words = retiring(holder, {"--beneficiary", "Green Cup"});
        *std::ranges::find(words, "9g") = amount;
        err.str("");
        const Terminal terminal("n\n");
        EXPECT_EQ(run_asking(words), 2);
        return err.str();
    };
    EXPECT_THAT(ask(account, "1287g"), HasSubstr("Better retire 1\u202f200 g: " + reason));
    EXPECT_THAT(ask(account, "9g"), HasSubstr("Better retire 100 g: " + reason));
    EXPECT_THAT(ask(account, "1200g"), Not(HasSubstr(reason)));
    EXPECT_THAT(ask("shop", "1287g"), Not(HasSubstr(reason)));
    EXPECT_EQ(retire(account, {"--person", "王小明"}), 0) << "any amount remains possible";
}

TEST_F(RetireTest, ItTakesExactlyOneName) {
    EXPECT_EQ(retire(account, {}), 2);
    EXPECT_EQ(retire(account, {"--for", "A", "--person", "B"}), 2);
    EXPECT_THAT(err.str(), HasSubstr("give one of these"));
    EXPECT_TRUE(sent().empty());
}

}  // namespace
}  // namespace tanji::tools
