#include "tests/tools/points_fixture.h"

#include <gmock/gmock.h>

namespace tanji::tools {
namespace {

using testing::HasSubstr;
using testing::Not;

class WaitingTest : public PointsTest {
protected:
    static std::string batch(char id, std::string_view provider, std::string_view submitted) {
        return fmt::format(
            R"({{"id":"{}","state":"submitted","provider":"{}","methodology":"metro-shenzhen@1",)"
            R"("count":500,"counted_ug":"52503000000","submitted_at":{}}})",
            std::string(32, id),
            provider,
            submitted
        );
    }
    WaitingTest() {
        std::string genesis = golden("genesis.json");
        for (const std::string from = "\"from\": 1795219200000"; genesis.contains(from);) {
            genesis.replace(genesis.find(from), from.size(), "\"from\": 1000");
        }
        std::string methodology = golden("bike.json");
        objects = {
            {"/v1/genesis", genesis},
            {"/v1/methodologies/metro-shenzhen@1", methodology},
            {"/v1/activities?state=submitted&limit=500",
             "{\"data\":[" + batch('b', "metro", "1797000000000") + "],\"next\":\"more\"}"},
            {"/v1/activities?state=submitted&limit=500&cursor=more",
             "{\"data\":[" + batch('a', "bike", "1796000000000") + "," +
                 batch('c', "verifier-a", "1796000000000") + "],\"next\":null}"},
        };
    }
};

TEST_F(WaitingTest, UrgentBatchesComeFirstAndOwnOnesAreLeftOut) {
    EXPECT_EQ(run({"waiting", "--verifier", "verifier-a"}), 0) << err.str();
    const std::size_t first = out.str().find(std::string(32, 'a'));
    const std::size_t second = out.str().find(std::string(32, 'b'));
    EXPECT_LT(first, second);
    EXPECT_NE(second, std::string::npos);
    EXPECT_THAT(out.str(), Not(HasSubstr(std::string(32, 'c'))));
    EXPECT_THAT(out.str(), HasSubstr("500      52\u202F503  20"));
    const std::string table = out.str();
    for (std::string_view left = table; !left.empty();) {
        const std::string_view line = left.substr(0, left.find('\n'));
        EXPECT_LE(line.size(), 84U) << "fits a terminal (blanks in numbers have three bytes)";
        left.remove_prefix(line.size() + 1);
    }
}

TEST_F(WaitingTest, OnlyAWithheldZeroIsADash) {
    const std::string id(32, 'b');
    for (const auto& [fields, shown] : {
             std::pair{R"("exact":false,"counts":{"counted":500})", "–"},
             std::pair{R"("exact":true,"counts":{"counted":500})", "0"},
             std::pair{R"("counts":{"capped":500})", "0"},
         }) {
        std::string zero = batch('b', "metro", fmt::format("1797000000000,{}", fields));
        zero.replace(zero.find("52503000000"), 11, "0");
        objects.resize(2);  // without the batches
        objects.emplace_back("/v1/activities/" + id, zero);
        objects.emplace_back(
            "/v1/activities?state=submitted&limit=500", R"({"next":null,"data":[)" + zero + "]}"
        );
        out.str("");
        EXPECT_EQ(run({"waiting", "--verifier", "verifier-a"}), 0) << err.str();
        EXPECT_THAT(out.str(), testing::ContainsRegex(fmt::format("500 +{} ", shown)));
        EXPECT_EQ(run({"show", "batch", id}), 0) << err.str();
        EXPECT_THAT(out.str(), testing::ContainsRegex(fmt::format("counted_ug +{}\n", shown)));
    }
}

TEST_F(WaitingTest, ReportsNothingToAttest) {
    EXPECT_EQ(run({"waiting", "--verifier", "mall"}), 0);
    EXPECT_THAT(err.str(), HasSubstr("there are no batches to attest for mall"));
    EXPECT_EQ(run({"waiting", "--verifier", "nobody"}), 3);
    EXPECT_EQ(run({"waiting"}), 2) << "the key is no member's";
}

TEST_F(WaitingTest, ProgramsGetTheBatchesWithTheTimeAtWhichTheyLapse) {
    EXPECT_EQ(run({"waiting", "--verifier", "verifier-a", "--json"}), 0);
    EXPECT_THAT(
        out.str(), HasSubstr("\"submitted_at\":1796000000000,\"lapses_at\":1801184000000}")
    );
}

TEST_F(WaitingTest, ANewDrawKeyIsNotForBatchesThatWaitAlready) {
    objects.emplace_back("/v1/keys/" + key.id().hex(), R"({"owner":"verifier-a"})");
    objects.emplace_back("/v1/activities/" + std::string(32, 'a'), R"({"drawn_by":"verifier"})");
    EXPECT_EQ(run({"key", "draw"}), 0) << err.str();
    EXPECT_THAT(only_decision(), HasSubstr("draw_key.add"));
    EXPECT_THAT(err.str(), HasSubstr("batches that wait for you already need the draw key from"));
}

class CheckTest : public PointsTest {};

TEST_F(CheckTest, EveryKindOfDocumentIsKnown) {
    const std::string packs = std::string(tests::data_folder) + "/../packs/";
    const std::string offer = write("offer.json", R"({"offer":"shop.card"})");
    EXPECT_EQ(
        run({"check", packs + "green-points.json", packs + "bike-demo.json", packs + "factors.json"}
        ),
        0
    );
    EXPECT_THAT(out.str(), HasSubstr("green-points.json: programme green-points@1"));
    EXPECT_EQ(run({"check", offer}), 2);
    EXPECT_THAT(err.str(), HasSubstr("offer.json: "));
    EXPECT_THAT(err.str(), HasSubstr("is missing (at /programme)"));
}

}  // namespace
}  // namespace tanji::tools
