// A file whose activities are too old for the ledger.
#include "ledger/base/time.h"
#include "tests/tools/desk_fixture.h"
#include "tools/cmd/tanji/import/import_rows.h"
#include "tools/cmd/tanji/import/preview.h"
#include "tools/lib/client/documents.h"

#include <gmock/gmock.h>

namespace tanji::tools {
namespace {

using testing::ElementsAre;
using testing::HasSubstr;

class LateRowsTest : public DeskTest {
protected:
    std::optional<std::string> newest_before(const std::string& table, const std::string& limit) {
        const TableProfile seen = profile_file(write("rides.csv", table), "");
        const auto newest = newest_day_before(seen, day_from_civil(*parse_date(limit)));
        return newest ? std::optional(to_text(civil_from_day(*newest))) : std::nullopt;
    }
};

TEST_F(LateRowsTest, TheNewestDayOfAnUnknownTableIsFound) {
    const std::string rides = "who,from,km\na,2026-06-04 08:00,1.5\nb,2026-06-30 08:00,2.5\n";
    EXPECT_EQ(newest_before(rides, "2026-07-01"), "2026-06-30");
    EXPECT_EQ(newest_before(rides, "2026-06-30"), std::nullopt);
    EXPECT_EQ(newest_before("who,day\na,2026年6月4日\n", "2026-07-01"), "2026-06-04");
    EXPECT_EQ(newest_before("who,from\na,04/06/2026 08:00\n", "2026-05-01"), std::nullopt)
        << "it could be 4 June";
    EXPECT_EQ(newest_before("who,km\na,1.5\n", "2026-07-01"), std::nullopt);
}

TEST_F(LateRowsTest, OldRowsGoWithNewerOnesOfTheirBatch) {
    const ledger::Methodology methodology = load_methodology(nullptr, golden_file("bike.json"));
    ImportRules rules;
    rules.methodology = &methodology;
    const std::vector<std::string> files{"june.csv"};
    Preview preview(rules, files, 2, *Zone::parse("UTC"));
    std::vector<std::uint64_t> rejected;
    const TimeS now = 1'780'531'200;
    preview.find_late_rows(now, [&](std::uint32_t, const RejectedRow& row) {
        EXPECT_EQ(row.reason, "period_too_old");
        rejected.push_back(row.line);
    });
    constexpr TimeS days[] = {40, 39, 38, 2, 41};  // ago
    for (std::uint64_t i = 0; i < std::size(days); ++i) {
        ImportedRecord ride;
        ride.row.line = i + 2;
        ride.year = 2026;
        ride.record.end = now - days[i] * 86'400;
        ride.record.start = ride.record.end - 600;
        preview.take(ride, {});
    }
    preview.finish();
    EXPECT_THAT(rejected, ElementsAre(2, 3, 6));
    EXPECT_EQ(preview.late(), 3U);
    EXPECT_THAT(
        all_rows_are_late(methodology, now).message, HasSubstr("the newest row is of 3 June 2026")
    );
    EXPECT_EQ(all_rows_are_late(methodology, now).code, "period_too_old");
}

}  // namespace
}  // namespace tanji::tools
