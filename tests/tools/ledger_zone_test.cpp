// People read the same day in a terminal, on a page and on paper, whatever the time zone of this
// machine is.
#include "tools/cmd/terminal/cli_context.h"
#include "tools/lib/audit/proven.h"
#include "tools/lib/base/format.h"

#include <gtest/gtest.h>

namespace tanji::tools {
namespace {

constexpr TimeMs late_in_london = 1'797'894'480'000;  // 21 December 2026, 23:08 UTC

class LedgerZone : public ::testing::Test {
protected:
    ~LedgerZone() override { use_ledger_zone(before_); }

private:
    int before_ = ledger_zone();
};

TEST_F(LedgerZone, IsThatOfAllTimes) {
    use_ledger_zone(480);
    EXPECT_EQ(local_time_text(late_in_london), "2026-12-22 07:08:00 +08:00");
    note_ledger_zone("345");
    EXPECT_EQ(local_time_text(late_in_london), "2026-12-22 04:53:00 +05:45");
}

TEST_F(LedgerZone, IgnoresMissingOrInvalidReplies) {
    use_ledger_zone(480);
    for (const char* header : {"", "-60", "841", "+08:00", "Asia/Shanghai"}) {
        note_ledger_zone(header);
        EXPECT_EQ(ledger_zone(), 480) << header;
    }
}

TEST_F(LedgerZone, IsThatOfProofsToo) {
    use_ledger_zone(480);
    const TimeS time = late_in_london / tanji::ms_per_s;
    EXPECT_EQ(day_of(Trust(), time), "2026-12-22") << "a policy does not name a zone";
    Trust london;
    london.genesis.emplace().utc_offset_minutes = 0;
    EXPECT_EQ(day_of(london, time), "2026-12-21");
}

}  // namespace
}  // namespace tanji::tools
