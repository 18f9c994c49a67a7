// A command has to be valid by ledger time, whatever this machine's clock says.
#include "ledger/log/command.h"
#include "tests/tools/desk_fixture.h"
#include "tests/tools/fake_node.h"
#include "tools/lib/client/compose.h"

#include <ctime>

namespace tanji::tools {
namespace {

constexpr TimeMs minute = 60'000;

class NodeTime : public DeskTest {
protected:
    ~NodeTime() override { meet(0); }

    // Asks a node whose time is that far ahead of this machine's clock.
    void meet(TimeMs ahead) {
        const std::time_t time = (now_ms() + ahead) / tanji::ms_per_s;
        std::tm parts{};
        gmtime_r(&time, &parts);
        char date[64];
        ASSERT_GT(std::strftime(date, sizeof date, "%a, %d %b %Y %H:%M:%S GMT", &parts), 0U);
        const FakeNode node([&](const FakeRequest&) {
            return FakeReply{.status = 200, .body = "{}", .date = date};
        });
        tool.node = node.url();
        ASSERT_NO_THROW(Remote(tool).get("/v1/ledger"));
    }
    // How far ahead of this machine's clock a new command ends.
    static TimeMs lasts() {
        const std::string payload = compose("credit.retire", LedgerInfo{}, "{}", 60 * minute);
        return ledger::read_command(payload)->not_after - now_ms();
    }
};

TEST_F(NodeTime, IsUsedWhileLedgerTimeIsAhead) {
    meet(400 * ms_per_day);
    EXPECT_GT(lasts(), 400 * ms_per_day + 59 * minute);
    EXPECT_GT(ledger_now_ms(), now_ms() + 399 * ms_per_day);
}

TEST_F(NodeTime, IsUsedIfThisClockIsDaysAhead) {
    meet(-400 * ms_per_day);
    EXPECT_LT(lasts(), -399 * ms_per_day);
}

TEST_F(NodeTime, IsNotNeededIfTheyDifferByMinutes) {
    meet(-10 * minute);
    EXPECT_GT(lasts(), 59 * minute);
    EXPECT_LE(ledger_now_ms(), now_ms());
}

}  // namespace
}  // namespace tanji::tools
