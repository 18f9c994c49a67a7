#include "tools/gateway/core/marks.h"

#include "tests/gateway_tables/table_test.h"
#include "tools/gateway/core/jobs.h"

#include <gmock/gmock.h>
#include <gtest/gtest.h>

namespace tanji::gateway {
namespace {

class Marks : public TableTest {
public:
    Marks() { db.run("CREATE TABLE marks (name TEXT PRIMARY KEY, value TEXT NOT NULL)"); }

    std::string stored(const std::string& name) {
        return db.one("SELECT value FROM marks WHERE name = $1", {name}).value().text("value");
    }
};

TEST_F(Marks, ANumberIsAbsentWrittenOrCleared) {
    const Mark<TimeS> mark = Mark<TimeS>("ran").of("alarms");
    EXPECT_FALSE(mark.read(db));
    EXPECT_FALSE(mark.is_cleared(db));
    EXPECT_EQ(mark.write_if_absent(db, 7), 7);
    EXPECT_EQ(mark.write_if_absent(db, 8), 7);
    mark.write(db, 9);
    EXPECT_EQ(stored("ran alarms"), "9");
    mark.clear(db);
    EXPECT_FALSE(mark.read(db));
    EXPECT_TRUE(mark.is_cleared(db));
}

TEST_F(Marks, FlagsAndListsHaveTheirReleasedTexts) {
    const FlagMark flag{"checkpoint", "due", "done"};
    for (const bool is_on : {true, false}) {
        flag.set(db, is_on);
        EXPECT_EQ(flag.is_set(db), is_on);
        EXPECT_EQ(stored("checkpoint"), is_on ? "due" : "done");
    }
    const Mark<WordList> list{"places"};
    list.write(db, WordList{"a", "b"});
    EXPECT_EQ(stored("places"), "a b ");
    EXPECT_THAT(list.read_or_default(db), testing::ElementsAre("a", "b"));
}

TEST_F(Marks, PairsAreReadWithAnyBlanks) {
    using Periods = std::vector<std::pair<TimeS, TimeS>>;
    const Mark<Periods, PairsFormat<Periods>> mark{"periods"};
    db.run("INSERT INTO marks VALUES ('periods', ' 1 2 3 4')");
    mark.write(db, mark.read_or_default(db));
    EXPECT_EQ(stored("periods"), "1 2\n3 4\n");
}

TEST_F(Marks, RepeatingTheDailyJobsRepeatsNoDailyLine) {
    db.run("INSERT INTO marks VALUES ('daily rides send', '5'), ('daily line', '2027-06-10')");
    make_daily_jobs_due(db);
    EXPECT_EQ(stored("daily rides send"), "");
    EXPECT_EQ(stored("daily line"), "2027-06-10");
}

}  // namespace
}  // namespace tanji::gateway
