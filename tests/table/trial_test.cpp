// Small files that would cost far more than their size.
#include "tests/table/packed.h"
#include "tools/lib/table/limited_run.h"
#include "tools/lib/table/packed_file.h"
#include "tools/lib/table/table.h"

#include <chrono>
#include <csignal>
#include <ctime>
#include <thread>

#include <gmock/gmock.h>

namespace tanji::table {
namespace {

std::string times(int count, std::string_view text) {
    std::string all;
    for (int i = 0; i < count; ++i) {
        all += text;
    }
    return all;
}

const std::string two_names = R"(<row><c t="s"><v>0</v></c><c t="s"><v>1</v></c></row>)";

// The first cell of each row, or its error.
std::vector<std::string> first_cells(const std::string& bytes) {
    const TemporaryFile file(bytes);
    const auto table = Table::open(file.path(), {.columns = {{"card"}}});
    if (!table) {
        return {table.error().english};
    }
    std::vector<std::string> cells;
    const RowsPtr rows = table->rows();
    for (Row row; rows->next(row);) {
        cells.emplace_back(row.cells.empty() ? row.read_error.english : row.cells[0]);
    }
    return cells;
}

TEST(LimitedRun, CountsCpuTimeAndNotWaiting) {
    const RunLimits limits{.megabytes = 500, .cpu_ms = 200};
    const auto compute = [] {
        while (std::clock() < 60 * CLOCKS_PER_SEC) {
        }
    };
    const auto wait = [] { std::this_thread::sleep_for(std::chrono::milliseconds(300)); };
    EXPECT_EQ(run_limited("/dev/null", limits, compute), RunEnd::over_time);
    EXPECT_EQ(run_limited("/dev/null", limits, wait), RunEnd::finished);
}

TEST(LimitedRun, ACrashEndsOnlyTheChild) {
    const RunLimits limits{.megabytes = 500, .cpu_ms = 5'000};
    const auto kill = [] { static_cast<void>(std::raise(SIGKILL)); };
    EXPECT_EQ(run_limited("/dev/null", limits, kill), RunEnd::crashed);
    EXPECT_EQ(run_limited("/dev/null", limits, [] { throw 1; }), RunEnd::crashed);
}

TEST(LimitedRun, StoppingTheServiceIsNoCrash) {
    const auto stop = [] { static_cast<void>(std::raise(SIGTERM)); };
    EXPECT_EQ(
        run_limited("/dev/null", {.megabytes = 500, .cpu_ms = 5'000}, stop), RunEnd::finished
    );
}

TEST(Trial, RefusesAMemberWhoseLateRowTakesGigabytes) {
    const std::string heavy = "<row>" + times(250, R"(<c t="s"><v>2</v></c>)") + "</row>";
    const std::string book = workbook_of(
        {{"1", times(100, two_names) + heavy}}, {"card", "km", std::string(8 << 20, 'x')}
    );
    const TemporaryFile file(zip_of({{"a.csv", "card,km\n1,2\n"}, {"b.xlsx", book}}));
    EXPECT_THAT(
        [&] { return PackedFile(file.path()); },
        testing::ThrowsMessage<ReadError>(testing::HasSubstr("the limit for its size"))
    );
}

TEST(Trial, ARepeatedMergedRangeCountsOnce) {
    const std::string sheet = two_names + R"(<row><c><v>7</v></c><c t="s"><v>2</v></c></row>)" +
                              times(20'000, R"(<mergeCell ref="B2:B4"/>)");
    const std::string book = workbook_of({{"1", sheet}}, {"card", "km", std::string(60'000, 'x')});
    EXPECT_THAT(first_cells(book), testing::ElementsAre("7"));
}

TEST(Trial, TheNamesOfAJsonEntryCountForItsLength) {
    const std::string name(1'000, 'k');
    const std::string text =
        fmt::format(R"([{{"card":1,"{}":[{}null]}},{{"card":2}}])", name, times(20'000, "null,"));
    EXPECT_THAT(first_cells(text), testing::ElementsAre("the entry is too long", "2"));
}

}  // namespace
}  // namespace tanji::table
