// A file whose activities are too old for the ledger.
#include "ledger/base/time.h"
#include "tests/tools/desk_fixture.h"
#include "tools/cmd/tanji/import/import_rows.h"
#include "tools/lib/client/documents.h"

#include <gmock/gmock.h>

namespace tanji::tools {
namespace {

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

TEST_F(LateRowsTest, TheRefusalOfAFileNamesItsNewestDay) {
    const ledger::Methodology methodology = load_methodology(nullptr, golden_file("bike.json"));
    const TimeS now = 1'780'531'200;
    EXPECT_THAT(
        all_rows_are_late(methodology, now).message, HasSubstr("the newest row is of 3 June 2026")
    );
    EXPECT_EQ(all_rows_are_late(methodology, now).code, "period_too_old");
}

}  // namespace
}  // namespace tanji::tools
