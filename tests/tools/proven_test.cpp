#include "ledger/base/json.h"
#include "ledger/log/batch.h"
#include "ledger/log/entry.h"
#include "ledger/log/merkle.h"
#include "tests/tools/desk_fixture.h"
#include "tests/tools/small_log.h"
#include "tools/cmd/tanji/check/check.h"

#include <gmock/gmock.h>

namespace tanji::tools {
namespace {

using ledger::ReceiptPart;
using testing::HasSubstr;
using testing::Not;

constexpr TimeS ride_end = 1'789'990'000;  // 21 September 2026, 11:26 UTC

ReceiptPart only_entry(ReceiptPart::Kind kind, const std::string& text) {
    ReceiptPart part;
    part.kind = kind;
    part.text = text;
    return part;
}

// A metro ride of 8,786 m that saves 410 g.
class RideTest : public DeskTest {
protected:
    RideTest() {
        ledger::Record ride;
        ride.account.bytes.fill(0xa1);
        ride.tag.bytes.fill(1);
        ride.start = ride_end - 1'200;
        ride.end = ride_end;
        ride.region = "440305";
        ride.inputs = {8'786};
        record = to_text(ride);
        result = to_text(ledger::RecordResult{
            .index = 0,
            .record = ledger::leaf_hash(record),
            .outcome = Outcome::counted,
            .ug = 410'306'200,
        });
        allocation = to_text(ledger::Allocation{
            .index = 0,
            .account = Account(ride.account),
            .ug = 410'306'200,
            .grams = 410,
            .reserved = 9,
            .held = 401,
            .points = 0,
            .salt = {},
        });
        add_leaves();
        tool.policy_file = write("genesis.json", log.genesis_file());
    }

    void add_leaves() {
        ledger::BatchHeader header;
        header.provider = "bike";
        header.scheme = "small";
        header.methodology = "metro-shenzhen@1";
        header.methodology_digest = sha256(methodology);
        header.factors = "factors-test@1";
        header.rank = "operator";
        header.region = "440300";
        header.period_start = ride_end - 86'400;
        header.period_end = ride_end + 1;
        header.count = 1;
        header.inputs = {{"distance_m", 8'786}};
        header.reduction_ug = 410'306'200;
        header.records_root = ledger::leaf_hash(record);
        header.evidence_root = ledger::empty_root();
        JsonWriter body;
        ledger::write(body, header);
        ledger::Leaf submitted = log.open_leaf("activity.submit", body.text(), {"bike"});
        submitted.effects.batch = ledger::BatchEffect{submitted.id, "submitted", {}};
        submitted.effects.results_root = ledger::leaf_hash(result);
        const CommandId batch = submitted.id;
        log.append(std::move(submitted));
        ledger::Leaf attested = log.open_leaf(
            "activity.attest",
            fmt::format(
                R"({{"batch":"{}","verdict":"accept","except":[],"level":"limited","sampled":1,)"
                R"("report":"{}","reason":null}})",
                batch.hex(),
                std::string(64, 'b')
            ),
            {"check"}
        );
        attested.effects.batch =
            ledger::BatchEffect{batch, "issued", ledger::IssueEffect{410, 9, 0, 1, 410}};
        attested.effects.allocations = ledger::CountRoot{1, ledger::leaf_hash(allocation)};
        log.append(std::move(attested));
    }

    // The file that `tanji receipt --record` saves.
    std::string ride_file(bool with_attestation, const std::string& document) const {
        ledger::Receipt submitted = log.receipt(7);
        submitted.parts = {
            only_entry(ReceiptPart::Kind::record, record),
            only_entry(ReceiptPart::Kind::result, result)
        };
        ledger::Receipt attested = log.receipt(8);
        attested.parts = {only_entry(ReceiptPart::Kind::allocation, allocation)};
        std::string file = to_text(submitted);
        file.pop_back();
        if (with_attestation) {
            file += ",\"attestation\":" + to_text(attested);
        }
        if (!document.empty()) {
            JsonWriter out;
            file += ",\"documents\":" + out.open_array().string(document).close_array().take();
        }
        return file + "}";
    }
    Caught<void> verify(const std::string& file) {
        out.str("");
        VerifyOptions options;
        options.files = {write("ride.json", file)};
        return try_call([&] { return verify_files(tool, options); });
    }

    SmallLog log;
    std::string methodology =
        read(std::string(tests::data_folder) + "/../packs/metro-shenzhen.json");
    std::string record;
    std::string result;
    std::string allocation;
};

TEST_F(RideTest, VerifyReportsWhatWasProven) {
    const auto verified = verify(ride_file(true, methodology));
    ASSERT_TRUE(verified) << verified.error().message;
    EXPECT_THAT(
        out.str(),
        HasSubstr("a metro ride of 8,786 m on 21 September 2026, 410 g, attested by check, as of "
                  "21 September 2026\n")
    );
    EXPECT_THAT(out.str(), HasSubstr("this file does not show later revocations"));
}

TEST_F(RideTest, InChineseToo) {
    tool.language = "zh";
    ASSERT_TRUE(verify(ride_file(true, methodology)));
    EXPECT_THAT(
        out.str(),
        HasSubstr("2026年9月21日的一次地铁出行，8,786 m，减排 410 克，由 check 核证，截至2026年9月"
                  "21日\n")
    );
}

TEST_F(RideTest, ClaimsOnlyWhatTheFileProves) {
    ASSERT_TRUE(verify(ride_file(false, "")));
    EXPECT_THAT(out.str(), HasSubstr("a record under metro-shenzhen@1 of distance_m 8,786 on"));
    EXPECT_THAT(out.str(), Not(HasSubstr("attested")));
}

TEST_F(RideTest, AWrongMethodologyIsRefused) {
    const auto verified = verify(ride_file(true, methodology + " "));
    ASSERT_FALSE(verified);
    EXPECT_EQ(verified.error().cause, Exit::unproven);
}

TEST_F(RideTest, ProgramsGetTheSameFacts) {
    tool.json = true;
    ASSERT_TRUE(verify(ride_file(true, methodology)));
    const std::string lines = out.str();
    const std::string last = lines.substr(lines.find('\n') + 1);
    const auto value = parse_tolerant_json(last);
    ASSERT_TRUE(value) << last;
    const JsonValue* proven = value->find("proven");
    ASSERT_NE(proven, nullptr);
    EXPECT_EQ(*proven->find("distance_m")->string(), "8786");
    EXPECT_EQ(*proven->find("grams")->string(), "410");
    EXPECT_EQ(*proven->find("day")->string(), "2026-09-21");
    EXPECT_EQ(*proven->find("verifier")->string(), "check");
}

TEST_F(RideTest, AnUnattestedBatchHasACertificateWithOneReceipt) {
    ledger::Receipt submitted = log.receipt(7);
    submitted.parts = {only_entry(ReceiptPart::Kind::record, record)};
    const auto verified = verify(to_text(ledger::Certificate{{submitted}}));
    EXPECT_TRUE(verified) << verified.error().message;
}

}  // namespace
}  // namespace tanji::tools
