#include "tests/tools/map_fixture.h"

#include <algorithm>

namespace tanji::tools {
namespace {

using testing::ElementsAre;
using testing::HasSubstr;

const std::string meter = R"(
operator = "GRID"
zone = "Asia/Shanghai"
lasts = "12h"
[columns]
account = "meter"
number = "meter"
start = "time"
[meter]
cells = "consumption"
[inputs.baseline_energy_wh]
mean_before = "2d"
[inputs.energy_wh]
column = "kwh"
unit = "kWh"
)";

class MeterMapTest : public TableMapTest {
protected:
    MeterMapTest() {
        methodology = methodology_of("meter", {{"baseline_energy_wh", "Wh"}, {"energy_wh", "Wh"}});
        options.meter_days = std::make_shared<MeterDays>();
    }
    // Two readings for each day of June from `first` on.
    static std::string days(int first, const std::vector<std::string>& readings) {
        std::string table = "meter,time,kwh\n";
        for (std::size_t i = 0; i < readings.size(); ++i) {
            table += fmt::format(
                "M1,2026-06-{:02} {:02}:00,{}\n",
                first + static_cast<int>(i / 2),
                i % 2 * 12,
                readings[i]
            );
        }
        return table;
    }
};

TEST_F(MeterMapTest, ADayIsComparedWithTheDaysBeforeIt) {
    const auto read = rows(meter, days(1, {"1.5", "2", "3", "1.001", "1", "1"}));
    ASSERT_EQ(read.size(), 3U);
    EXPECT_EQ(std::get<RejectedRow>(read[0]).reason, "usual_unknown");
    EXPECT_EQ(std::get<RejectedRow>(read[1]).reason, "usual_unknown");
    EXPECT_THAT(record(read[2]).inputs, ElementsAre(3'750, 2'000));  // 3,500 and 4,001 before
    EXPECT_EQ(record(read[2]).end - record(read[2]).start, 86'399);
}

TEST_F(MeterMapTest, TheDaysBeforeCanBeInAnotherFile) {
    rows(meter, days(1, {"1", "1", "2", "2"}));
    const auto read = rows(meter, days(3, {"1", "1"}));
    EXPECT_THAT(record(read.at(0)).inputs, ElementsAre(3'000, 2'000));
}

TEST_F(MeterMapTest, ADayWithAGapIsRejectedAndACopyCountsOnce) {
    std::string table = days(1, {"1", "1", "1", "1", "1", "1", "1", "1"});
    table += "M1,2026-06-03 12:00,1\n";                  // a copy
    table.erase(table.find("M1,2026-06-04 12:00"), 22);  // a gap
    const auto read = rows(meter, table);
    ASSERT_EQ(read.size(), 4U);
    EXPECT_THAT(record(read[2]).inputs, ElementsAre(2'000, 2'000));
    EXPECT_EQ(std::get<RejectedRow>(read[3]).reason, "day_incomplete");
}

TEST_F(MeterMapTest, EachDayHasTheKeysOfItsOwnRows) {
    methodology.keys = {{.name = "claimed", .values = {"none", "certificate"}, .meaning = ""}};
    std::string map = meter + "[keys.claimed]\ncolumn = \"claim\"\n";
    map.replace(map.find("mean_before = \"2d\""), 18, "value = 9");
    const auto read = rows(
        map,
        "meter,time,kwh,claim\n"
        "M1,2026-06-01 00:00,1,none\nM1,2026-06-01 12:00,1,none\n"
        "M1,2026-06-02 00:00,1,certificate\nM1,2026-06-02 12:00,1,certificate\n"
    );
    ASSERT_EQ(read.size(), 2U);
    EXPECT_NE(record(read[0]).keys, record(read[1]).keys);
}

TEST_F(MeterMapTest, TheSumOfADayIsNoMeter) {
    for (const std::string sum : {"合计", "Sub total:", "TOTAL"}) {
        const auto read = rows(meter, "meter,time,kwh\n" + sum + ",2026-06-01 00:00,9\n");
        EXPECT_THAT(std::get<RejectedRow>(read.at(0)).detail.english, HasSubstr("stands for a sum"))
            << sum;
    }
}

TEST_F(MeterMapTest, PowerBecomesEnergy) {
    std::string map = meter;
    map.replace(map.find("\"kWh\""), 5, "\"W\"");
    const auto read = rows(map, days(1, {"400", "400", "400", "400", "100", "401"}));
    EXPECT_THAT(record(read.at(2)).inputs, ElementsAre(9'600, 6'012));
}

TEST_F(MeterMapTest, AZeroIsAMissingDayAndItsNeighboursSaveNothing) {
    std::vector<std::string> halves;
    for (const char* const half : {"5", "5", "2", "0", "13", "5", "5", "4"}) {
        halves.insert(halves.end(), 2, half);
    }
    const auto read = rows(meter, days(1, halves));
    for (std::size_t day = 2; day < 7; ++day) {
        EXPECT_EQ(
            std::get<RejectedRow>(read.at(day)).reason, day == 3 ? "meter_silent" : "usual_unknown"
        );
    }
    EXPECT_THAT(record(read.at(7)).inputs, ElementsAre(10'000, 8'000));
}

TEST_F(MeterMapTest, ALossBeforeAZeroCounts) {
    const auto read = rows(meter, days(1, {"5", "5", "5", "5", "6", "6", "0", "0"}));
    EXPECT_THAT(record(read.at(2)).inputs, ElementsAre(10'000, 12'000));
}

TEST_F(MeterMapTest, WhatEndsInTheLastSecondEndsWithIt) {
    std::string map = meter;
    map.replace(map.find("start = \"time\""), 14, "start = \"from\"\nend = \"to\"");
    map.replace(map.find("lasts = \"12h\"\n"), 14, "");
    std::string table = "meter,from,to,kwh\n";
    for (const int day : {1, 2, 3}) {
        table += fmt::format("M1,2026-06-0{} 00:00:00,2026-06-0{} 23:59:59,7\n", day, day);
    }
    EXPECT_THAT(record(rows(map, table).at(2)).inputs, ElementsAre(7'000, 7'000));
}

TEST_F(MeterMapTest, ARegisterCountsOn) {
    std::string map = meter;
    map.replace(map.find("consumption"), 11, "register");
    const auto read = rows(map, days(1, {"10", "11", "12", "13", "15", "16", "20"}));
    ASSERT_EQ(read.size(), 3U);
    EXPECT_THAT(record(read[2]).inputs, ElementsAre(2'500, 5'000));

    options.meter_days = std::make_shared<MeterDays>();
    const auto daily = rows(
        map,
        "meter,time,kwh\n"
        "M1,2026-06-01 23:59:59,10\nM1,2026-06-02 23:59:59,11\nM1,2026-06-03 23:59:59,13\n"
        "M1,2026-06-04 23:59:59,17\n"
    );
    EXPECT_THAT(record(daily.at(2)).inputs, ElementsAre(1'500, 4'000));

    map.replace(map.find("start ="), 7, "end =");
    options.meter_days = std::make_shared<MeterDays>();
    const auto named_end = rows(map, days(1, {"10", "11", "12", "13", "15", "16", "20"}));
    EXPECT_THAT(record(named_end.at(2)).inputs, ElementsAre(2'500, 5'000));
}

// The night of 25 October has two hours that begin at 02:00. Many lists have the newest row first.
TEST_F(MeterMapTest, TheOrderOfTheRowsShowsWhichHourIsMeant) {
    std::string map = meter;
    map.replace(map.find("Asia/Shanghai"), 13, "Europe/Berlin");
    map.replace(map.find("consumption"), 11, "register");
    const Zone zone = *Zone::parse("Europe/Berlin");
    table::Moment midnight;
    midnight.date = {2026, 10, 23};
    std::vector<std::string> lines;
    for (int hour = 0; hour <= 24 + 24 + 25; ++hour) {
        const table::Moment clock = zone.to_local(*zone.to_utc(midnight) + 3'600 * hour);
        lines.push_back(fmt::format("M1,{} {:02}:00,{}\n", to_text(clock.date), clock.hour, hour));
    }
    for (const char* const order : {"oldest first", "newest first"}) {
        options.meter_days = std::make_shared<MeterDays>();
        const auto read = rows(map, fmt::format("meter,time,kwh\n{}", fmt::join(lines, "")));
        ASSERT_EQ(read.size(), 3U) << order;
        EXPECT_THAT(record(read[2]).inputs, ElementsAre(24'000, 25'000)) << order;
        std::ranges::reverse(lines);
    }
}

// Peak and valley as rows: 6 and 4 kWh on each day, and 3 and 2 on the last.
const std::string by_tariff =
    "meter,time,rate,kwh\n"
    "M1,2026-06-01,峰,6\nM1,2026-06-01,谷,4\nM1,2026-06-02,峰,6\nM1,2026-06-02,谷,4\n"
    "M1,2026-06-03,峰,3\nM1,2026-06-03,谷,2\n";

class RegisterRowsTest : public MeterMapTest {
protected:
    std::string refused(const std::string& table) {
        const auto asked = read_mapped(write("table.csv", table), *map(by_rate), options);
        return asked ? "" : asked.error().english;
    }
    static std::string with(std::string map, std::string_view from, std::string_view to) {
        return map.replace(map.find(from), from.size(), to);
    }

    const std::string daily = with(meter, "12h", "1d");
    const std::string by_rate = with(daily, "[meter]\n", "[meter]\nregisters = \"rate\"\n");
};

TEST_F(RegisterRowsTest, TheyAreAddedUp) {
    const auto read = rows(by_rate, by_tariff);
    ASSERT_EQ(read.size(), 3U);
    EXPECT_THAT(record(read[2]).inputs, ElementsAre(10'000, 5'000));
}

TEST_F(RegisterRowsTest, EachCountsOn) {
    const std::string shown =
        "meter,time,rate,kwh\n"
        "M1,2026-06-01,峰,100\nM1,2026-06-01,谷,50\nM1,2026-06-02,峰,106\nM1,2026-06-02,谷,54\n"
        "M1,2026-06-03,峰,112\nM1,2026-06-03,谷,58\nM1,2026-06-04,峰,115\nM1,2026-06-04,谷,60\n";
    const auto read = rows(with(by_rate, "consumption", "register"), shown);
    EXPECT_THAT(record(read.at(2)).inputs, ElementsAre(10'000, 5'000));
}

TEST_F(RegisterRowsTest, WithoutTheirColumnTheDayIsOpen) {
    const auto read = rows(daily, by_tariff);
    EXPECT_THAT(std::get<RejectedRow>(read.at(0)).detail.english, HasSubstr("meter.registers"));
}

TEST_F(RegisterRowsTest, ADayWithoutOneOfThemIsNotASaving) {
    const std::string last = "M1,2026-06-03,谷,2\n";
    const auto read = rows(by_rate, with(by_tariff, last, ""));
    EXPECT_THAT(
        std::get<RejectedRow>(read.at(2)).detail.english, HasSubstr("a register of the meter")
    );
    EXPECT_THAT(
        std::get<RejectedRow>(rows(by_rate, by_tariff + "M1,2026-06-03,谷,9\n").at(2))
            .detail.english,
        HasSubstr("lines 7 and 8 say different things")
    );
}

TEST_F(RegisterRowsTest, WhatMayNotBeAddedIsAsked) {
    EXPECT_THAT(refused(by_tariff + "M1,2026-06-03,总,5\n"), HasSubstr("the sum of the other"));
    EXPECT_THAT(
        refused(by_tariff + "M1,2026-06-03,Injectie Dag,5\n"), HasSubstr("went back into the grid")
    );
    const std::string chosen = by_rate + "[only]\nrate = [\"峰\", \"谷\"]\n";
    EXPECT_THAT(
        record(rows(chosen, by_tariff + "M1,2026-06-03,总,5\n").at(2)).inputs,
        ElementsAre(10'000, 5'000)
    );
    // Nor is what went back a meter of its own.
    const auto apart = map(with(daily, "number = \"meter\"", "number = [\"meter\", \"rate\"]"));
    const auto asked =
        read_mapped(write("table.csv", by_tariff + "M1,2026-06-03,反向有功,5\n"), *apart, options);
    ASSERT_FALSE(asked);
    EXPECT_THAT(asked.error().english, HasSubstr("went back into the grid"));
}

}  // namespace
}  // namespace tanji::tools
