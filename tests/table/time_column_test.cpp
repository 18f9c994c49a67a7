// Times as people and programs write them.
#include "tools/lib/table/time_column.h"

#include "tests/table/question.h"

#include <gmock/gmock.h>
#include <gtest/gtest.h>

namespace tanji::table {
namespace {

using testing::HasSubstr;

std::string text_of(const Moment& moment) {
    if (moment.instant) {
        return fmt::format("@{}", *moment.instant);
    }
    return fmt::format(
        "{} {:02}:{:02}:{:02}", to_text(moment.date), moment.hour, moment.minute, moment.second
    );
}

// What the cells of one column become. A question ends it.
std::vector<std::string> times(
    const std::vector<std::string>& cells,
    std::optional<DateOrder> given = {},
    std::optional<DateOrder> usual = {}
) {
    TimeColumn column;
    for (std::size_t i = 0; i < cells.size(); ++i) {
        column.see(cells[i], i + 2);
    }
    if (const auto asked = question([&] { column.settle(given, usual); }); !asked.empty()) {
        return {asked};
    }
    std::vector<std::string> texts;
    for (const std::string& cell : cells) {
        const auto moment = column.read(cell);
        texts.push_back(moment ? text_of(*moment) : moment.error().english);
    }
    return texts;
}

TEST(TimeColumn, OneTimeInManyPrintsIsOneTime) {
    for (const auto* text : {
             "2026-06-04 13:51:00",
             "2026-06-04T13:51",
             " 2026-06-04 13:51:00.250 ",
             "2026/6/4 13:51",
             "2026.6.4 13:51",
             "2026年6月4日 13:51",
             "2026年6月4日13时51分",
             "2026年6月4日 下午1:51",
             "２０２６/６/４　１３：５１",
             "4.6.2026 13:51",
             "4 Jun 2026 13:51:00",
             "04-Jun-2026 13:51",
             "June 4, 2026 1:51 PM",
             "June 4, 2026 | 13:51",
             "Thu, 4 June 2026, 01:51 pm",
             "4/6/2026 1:51 p. m.",
             "jeu. 4 juin 2026 à 13h51",
             "4 de junio de 2026 13:51",
             "Do., 4. Juni 2026 13:51 Uhr",
             "04-giu-2026 13:51",
             "13:51 2026-06-04",
             "Thu Jun  4 13:51:00 2026",
             "20260604135100",
             "202606041351",
             "46177.5770833333",
             "46177.57708",
         }) {
        EXPECT_THAT(
            times({text}, DateOrder::day_first), testing::ElementsAre("2026-06-04 13:51:00")
        ) << text;
    }
}

TEST(TimeColumn, AnOffsetMakesAnInstant) {
    for (const auto* text : {
             "2026-06-04T13:51:00Z",
             "2026-06-04T13:51:00.250Z",
             "2026-06-04T21:51:00+08:00",
             "2026-06-04 21:51:00+0800",
             "2026-06-04 08:51:00 -05",
             "2026-06-04 13:51 UTC",
             "Thu, 04 Jun 2026 13:51:00 GMT",
             "Thu Jun 04 2026 21:51:00 GMT+0800 (China Standard Time)",
             "Thu Jun 04 15:51:00 CEST 2026",
             "2026-06-04 09:51 edt",
             "1780581060",
             "1780581060000",
         }) {
        EXPECT_THAT(times({text}), testing::ElementsAre("@1780581060")) << text;
    }
}

TEST(TimeColumn, One25thSettlesTheWholeColumn) {
    EXPECT_THAT(
        times({"04/06/2026 13:00", "25/06/2026 17:00"}),
        testing::ElementsAre("2026-06-04 13:00:00", "2026-06-25 17:00:00")
    );
    EXPECT_THAT(
        times({"04/06/2026 13:00", "06/25/2026 17:00"}),
        testing::ElementsAre("2026-04-06 13:00:00", "2026-06-25 17:00:00")
    );
}

TEST(TimeColumn, WhatCanBeBothIsAskedAndNotGuessed) {
    EXPECT_THAT(times({"04/06/2026 13:00"})[0], HasSubstr("04/06/2026 13:00 in line 2"));
    EXPECT_THAT(times({"04/06/2026 13:00"})[0], HasSubstr("--dates day-first"));
    EXPECT_THAT(times({"04/06/2026 13:00"}, DateOrder::day_first)[0], HasSubstr("2026-06-04"));
    EXPECT_THAT(
        times({"04/06/2026 13:00"}, {}, DateOrder::month_first)[0], HasSubstr("2026-04-06")
    );
    // What is usual gives way to what the file shows.
    EXPECT_THAT(
        times({"04/06/2026 13:00", "25/06/2026 9:00"}, {}, DateOrder::month_first)[0],
        HasSubstr("2026-06-04")
    );
    EXPECT_THAT(
        times({"25/06/2026 13:00", "06/25/2026 9:00"})[0], HasSubstr("in line 3 the month")
    );
}

TEST(TimeColumn, DaysThatASpreadsheetSwappedAreAsked) {
    TimeColumn column;
    column.see("2026-05-12 08:30:00", 2);  // 5 December
    column.see("12/13/2026 08:30", 3);
    const auto asked = [&] { return question([&] { column.check_swapped(); }); };
    column.settle({}, DateOrder::month_first);
    EXPECT_THAT(asked(), HasSubstr("such as 2026-05-12 08:30:00"));
    column.settle(DateOrder::swapped, {});
    EXPECT_EQ(asked(), "");
    EXPECT_EQ(column.read("2026-05-12 08:30:00")->date, (Date{2026, 12, 5}));
    EXPECT_EQ(column.read("12/13/2026 08:30")->date, (Date{2026, 12, 13}));

    column.see("2026-12-13 08:30:00", 4);  // so they were not swapped
    column.settle({}, {});
    EXPECT_EQ(asked(), "");
}

TEST(TimeColumn, AShortYearNeedsAStatedOrder) {
    const auto june = times({"2026-06-04 13:00"});
    EXPECT_EQ(times({"4.6.26 13:00"}, DateOrder::day_first), june);
    EXPECT_EQ(times({"6/4/26 1:00 PM"}, DateOrder::month_first), june);
    EXPECT_EQ(times({"26-6-4 13:00"}, DateOrder::year_first), june);
    EXPECT_EQ(times({"04-Jun-26 13:00"}, DateOrder::month_first), june);
    EXPECT_THAT(times({"26/6/14 13:00"}, {}, DateOrder::day_first)[0], HasSubstr("two digits"));
}

TEST(TimeColumn, InvalidTimeGivesAReason) {
    EXPECT_THAT(times({"2026-06-04"})[0], "2026-06-04 has no time of day");
    EXPECT_THAT(times({"20260604"})[0], "20260604 has no time of day");
    EXPECT_THAT(times({"4/6/26 13:00"})[0], HasSubstr("a year of two digits"));
    EXPECT_THAT(times({"2026-02-30 10:00"})[0], "there is no day 2026-02-30 10:00");
    EXPECT_THAT(times({"46177.58"})[0], HasSubstr("has lost its time of day"));
    EXPECT_THAT(times({""})[0], "a time is missing");
    for (const auto* text :
         {"soon",
          "2026-06-04 30:00",
          "2026-06-04 10:60",
          "2026-06-04 10:00:60",
          "2026-06-04 10:00x",
          "2026-06-04 13:00 PM",
          "2026-06-04 10:00 XST",
          "bus 4/6/2026 10:00",
          "4 jui 2026 10:00",
          "2026-06-04 10",
          "12",
          "1.2.3"}) {
        EXPECT_THAT(times({text})[0], HasSubstr("is not a date with a time of day")) << text;
    }
}

TEST(TimeColumn, EachMonthHasItsNameInOtherLanguages) {
    const std::vector<std::vector<std::string>> months{
        {"janv.", "ene", "gennaio", "Januar"},
        {"févr.", "feb", "fevereiro"},
        {"mars", "März", "mrt", "Mrz"},
        {"avr.", "abril", "apr"},
        {"mai", "mei", "mayo", "mag"},
        {"juin", "giugno", "junho"},
        {"juil.", "lug", "julio"},
        {"août", "AOUT", "ago"},
        {"sept.", "set"},
        {"okt", "outubro", "ott", "oct."},
        {"nov."},
        {"déc.", "Dez", "dic"},
    };
    for (std::size_t i = 0; i < months.size(); ++i) {
        for (const std::string& month : months[i]) {
            EXPECT_THAT(
                times({"5 " + month + " 2026 08:20"}),
                testing::ElementsAre(fmt::format("2026-{:02}-05 08:20:00", i + 1))
            ) << month;
        }
    }
    // Mardi is a Tuesday.
    EXPECT_THAT(times({"mar. 2 juin 2026 08:20"}), testing::ElementsAre("2026-06-02 08:20:00"));
}

TEST(TimeColumn, HoursCanExceedMidnight) {
    EXPECT_THAT(
        times({"2026-06-30 24:05", "2026-06-30 25:10:00", "2026-12-31 29:59"}),
        testing::ElementsAre("2026-07-01 00:05:00", "2026-07-01 01:10:00", "2027-01-01 05:59:00")
    );
}

TEST(TimeColumn, ADayEndsAt24) {
    EXPECT_THAT(
        times({"2026-06-30 24:00", "31.12.2026 24:00:00", "202606302400"}),
        testing::ElementsAre("2026-07-01 00:00:00", "2027-01-01 00:00:00", "2026-07-01 00:00:00")
    );
}

TEST(TimeColumn, ADayNumberMayLackZerosAtItsEnd) {
    EXPECT_THAT(
        times({"46177.57708", "46177.5", "46177"}),
        testing::ElementsAre("2026-06-04 13:51:00", "2026-06-04 12:00:00", "2026-06-04 00:00:00")
    );
}

}  // namespace
}  // namespace tanji::table
