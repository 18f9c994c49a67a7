#include "tools/lib/table/csv.h"

#include <gmock/gmock.h>
#include <gtest/gtest.h>

namespace tanji::table {
namespace {

using testing::ElementsAre;
using testing::HasSubstr;
using testing::IsEmpty;

struct Copy {
    std::uint64_t line = 0;
    std::vector<std::string> fields;
    std::string read_error;
};

std::vector<Copy> rows_of(const std::string& text, const Dialect& dialect = {}) {
    CsvRows reader(stream_of(text)(), dialect);
    std::vector<Copy> rows;
    for (Row row; reader.next(row);) {
        rows.push_back({row.line, {row.cells.begin(), row.cells.end()}, row.read_error.english});
    }
    return rows;
}

struct Reading {
    std::string text;
    std::vector<std::string> first;
};

TEST(Csv, FirstRowFollowsRfc4180) {
    const std::vector<Reading> readings{
        {"a,b,c\n", {"a", "b", "c"}},
        {"a,b,c", {"a", "b", "c"}},
        {"a,b,c\r\nd", {"a", "b", "c"}},
        {"a,,\n", {"a", "", ""}},
        {",\n", {"", ""}},
        {"\"a,b\",c\n", {"a,b", "c"}},
        {"\"a \"\"b\"\" c\"\n", {"a \"b\" c"}},
        {"\"\"\"\"\"\"\n", {"\"\""}},
        {"\"line\nbreak\",c\n", {"line\nbreak", "c"}},
        {"\"\",c\n", {"", "c"}},
        {"\xEF\xBB\xBF"
         "a,b\n",
         {"a", "b"}},
        {"\n\r\n\na,b\n", {"a", "b"}},
        {"a\rb,c\n", {"a\rb", "c"}},
        {" a , b \n", {" a ", " b "}},
        {"a, \"b, c\" ,d\n", {"a", "b, c", "d"}},
        {"=\"007\",c\n", {"007", "c"}},
    };
    for (const Reading& reading : readings) {
        const auto rows = rows_of(reading.text);
        ASSERT_FALSE(rows.empty()) << reading.text;
        EXPECT_EQ(rows[0].read_error, "") << reading.text;
        EXPECT_EQ(rows[0].fields, reading.first) << reading.text;
    }
}

TEST(Csv, AMalformedRowCostsOnlyThatRow) {
    const auto rows = rows_of("a,b\nx\"y,z\n\"p\"q,r\nc,d\n");
    ASSERT_EQ(rows.size(), 4U);
    EXPECT_NE(rows[1].read_error, "");
    EXPECT_NE(rows[2].read_error, "");
    EXPECT_THAT(rows[1].fields, IsEmpty());
    EXPECT_THAT(rows[3].fields, ElementsAre("c", "d"));
    EXPECT_EQ(rows[3].line, 4U);
}

TEST(Csv, AnUnclosedQuoteDoesNotTakeTheRowsBehindItAlong) {
    const auto rows = rows_of("a,b\n\"c,d\ne,f\ng,h\n");
    ASSERT_EQ(rows.size(), 4U);
    EXPECT_EQ(rows[1].read_error, "a quote is never closed");
    EXPECT_THAT(rows[2].fields, ElementsAre("e", "f"));
    EXPECT_EQ(rows[3].line, 4U);
}

TEST(Csv, LinesAreCountedThroughQuotedLineEnds) {
    const auto rows = rows_of("a\n\"b\nc\"\nd\n");
    ASSERT_EQ(rows.size(), 3U);
    EXPECT_EQ(rows[1].line, 2U);
    EXPECT_EQ(rows[2].line, 4U);
}

TEST(Csv, OldMacFilesHaveNothingButCr) {
    const auto rows = rows_of("a,b\r\"c\",d\re", {.separator = ',', .line_end = '\r'});
    ASSERT_EQ(rows.size(), 3U);
    EXPECT_THAT(rows[1].fields, ElementsAre("c", "d"));
    EXPECT_EQ(rows[2].line, 3U);
}

TEST(Csv, RowsAboveTheLimitAreRejected) {
    const std::string huge(row_bytes_max + 10, 'x');
    const std::string gigantic(5 << 20, 'x');
    for (const std::string& text : {huge, gigantic, "\"" + huge + "\""}) {
        const auto rows = rows_of(text + "\na,b\n");
        ASSERT_EQ(rows.size(), 2U);
        EXPECT_THAT(rows[0].read_error, HasSubstr("too long"));
        EXPECT_THAT(rows[1].fields, ElementsAre("a", "b"));
        EXPECT_EQ(rows[1].line, 2U);
    }
    // The text behind an open quote is longer than a row can be.
    const auto open = rows_of("\"a,b\n" + std::string(40'000, '\n') + "c,d\n" + gigantic);
    EXPECT_EQ(open[0].read_error, "a quote is never closed, or its text is too long");
    EXPECT_THAT(open[1].fields, ElementsAre("c", "d"));
    const auto many = rows_of(std::string(cells_max + 5, ',') + "\na,b\n");
    ASSERT_EQ(many.size(), 2U);
    EXPECT_EQ(many[0].read_error, "the row has too many fields");
    EXPECT_THAT(many[1].fields, ElementsAre("a", "b"));
}

TEST(Csv, RowsAcrossTheEndOfTheWindowAreWhole) {
    std::string text;
    constexpr std::size_t count = 60'000;  // about three windows
    for (std::size_t i = 0; i < count; ++i) {
        text += fmt::format("{},\"a \"\"word\"\" and some more of them for row {}\"\n", i, i);
    }
    const auto rows = rows_of(text);
    ASSERT_EQ(rows.size(), count);
    for (std::size_t i = 0; i < count; ++i) {
        const std::string words = fmt::format("a \"word\" and some more of them for row {}", i);
        ASSERT_THAT(rows[i].fields, ElementsAre(std::to_string(i), words));
        ASSERT_EQ(rows[i].line, i + 1);
    }
}

TEST(Csv, WrittenFieldsAreReadBack) {
    for (const std::string text : {"plain", "a,b", "say \"no\"", "two\nlines", ""}) {
        const auto rows = rows_of(csv_field(text) + ",end\n");
        ASSERT_EQ(rows.size(), 1U);
        EXPECT_THAT(rows[0].fields, ElementsAre(text, "end"));
    }
}

TEST(Csv, WrittenFieldsAreNeitherFormulasNorControls) {
    EXPECT_EQ(csv_field("=A1&B1"), "'=A1&B1");
    EXPECT_EQ(csv_field("\t@SUM(A1)"), "' @SUM(A1)");
    EXPECT_EQ(csv_field("＋1"), "'＋1");
    EXPECT_EQ(csv_field("a;=1"), "\"a;=1\"");
    EXPECT_EQ(csv_field("88\x1b[2J"), "88 [2J");
}

}  // namespace
}  // namespace tanji::table
