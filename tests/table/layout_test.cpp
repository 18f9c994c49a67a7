// Tables that are not simply one header and its rows.
#include "tests/table/packed.h"
#include "tools/lib/table/table.h"

#include <gmock/gmock.h>

namespace tanji::table {
namespace {

using testing::ElementsAre;
using testing::HasSubstr;

struct ReadTable {
    std::string found;
    std::vector<std::string> columns;
    std::vector<std::vector<std::string>> rows;
    std::vector<CellNote> notes;  // of all rows
};

ReadTable read_all(const Result<Table>& table) {
    if (!table) {
        ADD_FAILURE() << table.error().english;
        return {};
    }
    ReadTable all{
        .found = table->found().english, .columns = table->columns(), .rows = {}, .notes = {}
    };
    auto rows = table->rows();
    Row row;
    while (rows->next(row)) {
        all.rows.emplace_back(row.cells.begin(), row.cells.end());
        all.notes.insert(all.notes.end(), row.notes.begin(), row.notes.end());
    }
    return all;
}

const Wanted unknown{.columns = {}, .any_columns = true};

TEST(Layout, AMergedCellStandsForAllItsRows) {
    const TemporaryFile file(workbook_of(
        {{"June",
          R"(<row r="1"><c r="A1" t="s"><v>0</v></c><c r="B1" t="s"><v>1</v></c></row>)"
          R"(<row r="2"><c r="A2" s="1"><v>46177</v></c><c r="B2"><v>1</v></c></row>)"
          R"(<row r="3"><c r="B3"><v>2</v></c></row>)"
          R"(<row r="4"><c r="A4" s="1"><v>46178</v></c><c r="B4"><v>3</v></c></row>)"
          R"(<mergeCells count="1"><mergeCell ref="A2:A3"/></mergeCells>)"}},
        {"day", "ride"}
    ));
    const ReadTable read = read_all(Table::open(file.path(), unknown));
    EXPECT_THAT(
        read.rows,
        ElementsAre(
            ElementsAre("2026-06-04 00:00:00", "1"),
            ElementsAre("2026-06-04 00:00:00", "2"),
            ElementsAre("2026-06-05 00:00:00", "3")
        )
    );
    ASSERT_EQ(read.notes.size(), 2U);
    EXPECT_TRUE(read.notes[0].is_merged && read.notes[1].is_merged);
}

TEST(Layout, WhatASheetShowsBesideATextIsNoted) {
    const TemporaryFile file(workbook_of(
        {{"June",
          R"(<row r="1"><c r="A1" t="s"><v>0</v></c><c r="B1" t="s"><v>1</v></c></row>)"
          R"(<row r="2"><c r="A2" s="2"><v>71</v></c><c r="B2" t="s"><v>2</v></c></row>)"}},
        {"card", "ride", "8800_x000D_"}
    ));
    const ReadTable read = read_all(Table::open(file.path(), unknown));
    EXPECT_THAT(read.rows, ElementsAre(ElementsAre("71", "8800\r")));
    ASSERT_EQ(read.notes.size(), 1U);
    EXPECT_EQ(read.notes[0].digits, 8U);
}

std::string hours_from(int first, int count, std::string_view behind) {
    std::string names;
    for (int i = 0; i < count; ++i) {
        names += fmt::format(",{}{}", first + i, behind);
    }
    return names;
}

TEST(Layout, EachHourOfADayCanHaveAColumn) {
    const std::string blank(20, ',');
    const ReadTable read = read_all(Table::of_text(
        "meter,day" + hours_from(0, 24, ":00") + ",sum\nM1,2026-06-04,0.4,,0.5,0.6" + blank +
            ",9\n",
        unknown
    ));
    EXPECT_THAT(read.columns, ElementsAre("meter", "day", "time of day", "value", "sum"));
    EXPECT_THAT(
        read.rows,
        ElementsAre(
            ElementsAre("M1", "2026-06-04", "00:00", "0.4", "9"),
            ElementsAre("M1", "2026-06-04", "02:00", "0.5", "9"),
            ElementsAre("M1", "2026-06-04", "03:00", "0.6", "9")
        )
    );
    EXPECT_THAT(read.found, HasSubstr("24 columns for the times of a day"));
}

TEST(Layout, AMapCanNameTheHoursThemselves) {
    const std::string text = "meter,day" + hours_from(0, 24, ":00") + "\nM1,2026-06-04,0.4,0.6" +
                             std::string(22, ',') + "\n";
    const auto table = Table::of_text(text, {.columns = {{"meter", "day", "0:00", "1:00"}}});
    const ReadTable read = read_all(table);
    ASSERT_EQ(read.rows.size(), 1U);
    EXPECT_EQ(read.rows[0][table->column_index("1:00")], "0.6");
}

TEST(Layout, HoursKeepWhatASheetShowsBesideTheOtherCells) {
    std::string texts = R"(<row r="1">)";
    std::vector<std::string> shared;
    for (int i = 0; i < 26; ++i) {
        shared.push_back(i == 0 ? "day" : i == 25 ? "card" : fmt::format("{}:00", i - 1));
        texts += fmt::format(R"(<c t="s"><v>{}</v></c>)", i);
    }
    texts += R"(</row><row r="2"><c r="A2" s="1"><v>46177</v></c><c r="D2"><v>3</v></c>)"
             R"(<c r="Z2" s="2"><v>71</v></c></row>)";
    const TemporaryFile file(workbook_of({{"June", texts}}, shared));
    const ReadTable read = read_all(Table::open(file.path(), unknown));
    EXPECT_THAT(read.rows, ElementsAre(ElementsAre("2026-06-04 00:00:00", "02:00", "3", "71")));
    ASSERT_EQ(read.notes.size(), 1U);
    EXPECT_EQ(read.notes[0].column_index, 3U);
    EXPECT_EQ(read.notes[0].digits, 8U);
}

TEST(Layout, DuplicateColumnNamesAreNumbered) {
    const std::string text = "day,peak,valley,peak\n2026-06-04,1,2,3\n";
    EXPECT_THAT(
        read_all(Table::of_text(text, unknown)).columns,
        ElementsAre("day", "peak", "valley", "peak (2)")
    );
    const auto second = Table::of_text(text, {.columns = {{"day", "peak (2)"}}});
    EXPECT_EQ(read_all(second).rows.at(0).at(second->column_index("peak (2)")), "3");
    EXPECT_THAT(second->found().english, testing::Not(HasSubstr("several")));
    const auto first = Table::of_text(text, {.columns = {{"day", "peak"}}});
    EXPECT_EQ(read_all(first).rows.at(0).at(first->column_index("peak")), "1");
    EXPECT_THAT(first->found().english, HasSubstr("the first of several columns peak"));
}

TEST(Layout, NamesCanStandInTwoRows) {
    for (const std::string names :
         {"ride;planned;;actual;;km\n;start;end;start;end;\n",
          ";planned;;actual;;\nride;start;end;start;end;km\n"}) {
        const std::string text = names + "R1;8:00;8:20;8:05;8:30;2.4\n";
        const ReadTable read = read_all(Table::of_text(text, unknown));
        EXPECT_THAT(
            read.columns,
            ElementsAre("ride", "planned start", "planned end", "actual start", "actual end", "km")
        );
        EXPECT_THAT(
            read.rows, ElementsAre(ElementsAre("R1", "8:00", "8:20", "8:05", "8:30", "2.4"))
        );
        const auto wanted = Table::of_text(text, {.columns = {{"ride", "actual end"}}});
        EXPECT_EQ(read_all(wanted).rows.at(0).at(wanted->column_index("actual end")), "8:30");
    }
}

TEST(Layout, HoursAreKnownByTheirNumbers) {
    const auto columns = [](const std::string& names) {
        return Table::of_text(
                   "day" + names + "\n2026-06-04" + std::string(100, ',') + "\n", unknown
        )
            ->columns()
            .size();
    };
    EXPECT_EQ(columns(hours_from(1, 24, "时")), 3U);
    EXPECT_EQ(columns(hours_from(1, 96, "h")), 3U);
    EXPECT_EQ(columns(hours_from(1, 31, "日")), 32U);  // the days of a month
    EXPECT_EQ(columns(hours_from(3, 24, "时")), 25U);
    EXPECT_EQ(columns(hours_from(1, 24, "时") + hours_from(1, 24, "时")), 49U);
}

TEST(Layout, ATableWithOneRowCanStandAboveTheOther) {
    const std::string text =
        "Meter;From;To;Unit;Minutes\n1111;01/12/2026;10/12/2026;W;\nTime;Value\n"
        "2026-12-01T00:30:00+01:00;400\n2026-12-01T01:00:00+01:00;410\n";
    const ReadTable read = read_all(Table::of_text(text, unknown));
    EXPECT_THAT(read.columns, ElementsAre("Time", "Value", "Meter", "From", "To", "Unit"));
    EXPECT_THAT(
        read.rows.at(0),
        ElementsAre("2026-12-01T00:30:00+01:00", "400", "1111", "01/12/2026", "10/12/2026", "W")
    );
    const auto wanted = Table::of_text(text, {.columns = {{"Time", "Value", "Meter"}}});
    EXPECT_THAT(
        read_all(wanted).rows.at(1), ElementsAre("2026-12-01T01:00:00+01:00", "410", "1111")
    );
}

TEST(Layout, ALineAboveTheTableCanBeOneCell) {
    const std::string text =
        "\"Name: A, B\",,\nAccount Number : 1234,,\n户号：5678,,\n13:51,,\n\n"
        "Meter,Time,kWh\nM1,2026-06-04 08:00,1\n";
    const auto wanted = Table::of_text(text, {.columns = {{"Meter", "kWh", "account number"}}});
    EXPECT_THAT(read_all(wanted).rows.at(0), ElementsAre("M1", "2026-06-04 08:00", "1", "1234"));
    EXPECT_THAT(
        read_all(Table::of_text(text, unknown)).columns,
        ElementsAre("Meter", "Time", "kWh", "Name", "Account Number", "户号")
    );
}

}  // namespace
}  // namespace tanji::table
