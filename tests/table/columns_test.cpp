// Numbers and names as people and programs write them.
#include "tests/table/question.h"
#include "tools/lib/table/number_column.h"

#include <gmock/gmock.h>
#include <gtest/gtest.h>

namespace tanji::table {
namespace {

using testing::HasSubstr;

std::vector<std::string> numbers(
    const std::vector<std::string>& cells, std::optional<char> given = {}
) {
    NumberColumn column;
    for (std::size_t i = 0; i < cells.size(); ++i) {
        column.see(cells[i], i + 2);
    }
    if (const auto asked = question([&] { column.settle(given); }); !asked.empty()) {
        return {asked};
    }
    std::vector<std::string> texts;
    for (const std::string& cell : cells) {
        const auto number = column.read(cell);
        texts.push_back(number ? *number : number.error().english);
    }
    return texts;
}

TEST(NumberColumn, SignsAreReadAsTheWholeColumnHasThem) {
    using testing::ElementsAre;
    EXPECT_THAT(numbers({"2.4", "1,234", "1,234.5"}), ElementsAre("2.4", "1234", "1234.5"));
    EXPECT_THAT(numbers({"2,4", "1.234", "1.234,5"}), ElementsAre("2.4", "1234", "1234.5"));
    EXPECT_THAT(numbers({"8.570", "1.234"}), ElementsAre("8.570", "1.234"));
    EXPECT_THAT(numbers({"0,512", "1,234"}), ElementsAre("0.512", "1.234"));
    EXPECT_THAT(numbers({"1 234,5", "1'234,5"}), ElementsAre("1234.5", "1234.5"));
    EXPECT_THAT(
        numbers(
            {"1\xC2\xA0"
             "234,5",
             " 00012 "}
        ),
        ElementsAre("1234.5", "00012")
    );
    EXPECT_THAT(numbers({"２.４", "-3", "−3", "+3"}), ElementsAre("2.4", "-3", "-3", "3"));
    EXPECT_THAT(numbers({"1.234.567", "1,234,567"}), ElementsAre("1234567", "1234567"));
}

TEST(NumberColumn, PowersOfTenAreReadWhereProgramsWroteThem) {
    EXPECT_THAT(
        numbers({"1.025E+01", "2.40E+00", "1.5e3", "-5e-05"}),
        testing::ElementsAre("10.250", "2.40", "1500.0", "-0.00005")
    );
    EXPECT_THAT(numbers({"1.23E+05", "2.40E+00"})[1], HasSubstr("may have lost digits"));
}

TEST(NumberColumn, WhatCanBeBothIsAskedAndNotGuessed) {
    EXPECT_THAT(numbers({"1,234", "987"})[0], HasSubstr("1,234 in line 2"));
    EXPECT_THAT(numbers({"1,234"}, ',')[0], "1.234");
    EXPECT_THAT(numbers({"1,234"}, '.')[0], "1234");
}

TEST(NumberColumn, APointIsAQuestionWhereCommasAreUsual) {
    NumberColumn column;
    column.see("1.234", 2);
    column.see("950", 3);
    EXPECT_THAT(question([&] { column.settle({}, ','); }), HasSubstr("1.234 in line 2"));
    column.settle(',', ',');
    EXPECT_EQ(column.read("1.234"), "1234");
    column.see("2.5", 4);
    column.settle({}, ',');
    EXPECT_EQ(column.read("1.234"), "1.234");
}

TEST(NumberColumn, InvalidNumberGivesAReason) {
    EXPECT_THAT(numbers({"1.23E+05"})[0], HasSubstr("may have lost digits in a spreadsheet"));
    EXPECT_THAT(numbers({""})[0], "a number is missing");
    for (const auto* text : {"many", "2.4 km", "1,23,4", "12,34,567", "-", "1-2x", "#N/A"}) {
        EXPECT_THAT(numbers({text})[0], HasSubstr("is not a decimal number")) << text;
    }
}

bool are_truncated(const std::vector<std::string>& cells) {
    TruncationDetector numbers;
    for (std::size_t i = 0; i < cells.size(); ++i) {
        numbers.see(cells[i], i + 2);
    }
    return numbers.are_truncated();
}

TEST(TruncationDetector, MoreZerosThanChanceExplainsAreSeen) {
    EXPECT_FALSE(are_truncated({"6217001234567889920", "6217001234567890000", "12"}));
    EXPECT_TRUE(are_truncated({"6217001234567890000", "901", "6217001234567880000"}));
    EXPECT_TRUE(are_truncated({"2026120508300000100", "2026120508310000100"}));
    EXPECT_TRUE(are_truncated({"6217001234567890"}));  // only the user knows
    EXPECT_FALSE(are_truncated({"6217001234567890", "6217001234567891"}));
    EXPECT_FALSE(are_truncated({"621700123456789", "", "A217001234567890"}));
    // One card was typed as text, the others were cut.
    std::vector<std::string> mixed(3, "6217001234567890000");
    EXPECT_TRUE(are_truncated({"6217001234567889921", mixed[0], mixed[1], mixed[2]}));
    mixed.resize(40, "6217001234567889921");
    EXPECT_TRUE(are_truncated(mixed));
}

TEST(RoundingDetector, WhatBrowsersDoToLongNumbersIsSeen) {
    const auto are_rounded = [](const std::vector<std::uint64_t>& numbers, bool as_decimals) {
        RoundingDetector column;
        for (const std::uint64_t number : numbers) {
            column.see(
                as_decimals ? fmt::format("{:.0f}", static_cast<double>(number))
                            : std::to_string(number),
                2
            );
        }
        return column.are_rounded();
    };
    std::vector<std::uint64_t> accounts;
    for (std::uint64_t i = 0; i < 10; ++i) {
        accounts.push_back(76'561'197'980'428'154 + 977 * i);
    }
    EXPECT_TRUE(are_rounded(accounts, true));
    EXPECT_FALSE(are_rounded(accounts, false));
    // One card in all rows can end like this by chance.
    EXPECT_FALSE(are_rounded(std::vector<std::uint64_t>(100, 76'561'197'980'428'160), false));
    // Shorter numbers are exact.
    EXPECT_FALSE(are_rounded({880'011'220'133, 880'011'220'134}, true));
    // JavaScript writes zeros where the digits mean nothing.
    RoundingDetector column;
    for (const auto* text :
         {"740245381351497700", "740245381351499100", "740245381351502300", "740245381351510100"}) {
        column.see(text, 2);
    }
    EXPECT_TRUE(column.are_rounded());
    EXPECT_EQ(column.example(), "740245381351497700");
}

TEST(Names, WordsOfProgramsForAnEmptyCellAreNoNames) {
    for (const auto* text : {"None", "NULL", "nan", "\\N", "#N/A", "-", "无"}) {
        EXPECT_TRUE(is_uninformative(text)) << text;
    }
    for (const auto* text : {"", "0", "Nina", "N", "Nullmeier", "A-", "Null", "Nan"}) {
        EXPECT_FALSE(is_uninformative(text)) << text;
    }
}

TEST(Names, ShortenedNumbersAreSeen) {
    for (const auto* text : {"5.63E+14", "5E+12", " 5,63E+14 "}) {
        EXPECT_TRUE(is_shortened(text)) << text;
    }
    for (const auto* text : {"5630000", "4E12", "AE+12", "E+12", "5.63E+", "5.63E14"}) {
        EXPECT_FALSE(is_shortened(text)) << text;
    }
}

std::vector<std::string> names(const std::vector<std::string>& cells) {
    NameColumn column;
    for (const std::string& cell : cells) {
        column.see(cell);
    }
    std::vector<std::string> read;
    for (const std::string& cell : cells) {
        const auto name = column.read(cell);
        read.push_back(name ? *name : name.error().english);
    }
    return read;
}

TEST(NameColumn, BlanksAndWideLettersMakeNoDifference) {
    EXPECT_THAT(names({"\xE3\x80\x80Ｘ1 ", "X1"}), testing::ElementsAre("X1", "X1"));
    EXPECT_THAT(names({"X1", "5.63E+14"})[1], HasSubstr("a spreadsheet has shortened"));
}

TEST(NameColumn, ThousandsAreNoPartOfANumber) {
    const NameColumn column;
    EXPECT_EQ(column.read("8,800,112,200"), "8800112200");
    EXPECT_EQ(column.read("8.800.112.200"), "8800112200");
    EXPECT_EQ(column.read("77,001"), "77001");
    EXPECT_EQ(column.read("8 800 112 200"), "8800112200");
    EXPECT_EQ(column.read("8\u202F800\u00A0112 200"), "8800112200");
    EXPECT_EQ(column.read("8800 1122 0133 7"), "8800112201337");
    for (const char* const name :
         {"5379.100",
          "12,34",
          "0,123",
          "1,234,56",
          "A1,000",
          "1,234.567",
          "1 23",
          "12 3",
          "1234 5",
          "A12 345",
          "8800  1122",
          "5379.1 200"}) {
        EXPECT_EQ(column.read(name), name);
    }
}

TEST(NameColumn, AFullStopAtTheEndIsNoPartOfAName) {
    const NameColumn column;
    EXPECT_EQ(column.read("D0001."), "D0001");
    EXPECT_EQ(column.read("8 800."), "8800");
    EXPECT_EQ(column.read("D00..."), "D00...");  // cut short, so that it is another name
    EXPECT_EQ(column.read("."), ".");
}

TEST(NameColumn, DecimalsAreRemovedOnlyWhereAllNumbersHaveThem) {
    EXPECT_THAT(names({"901.0", "", "902.0"}), testing::ElementsAre("901", "", "902"));
    EXPECT_THAT(names({"901.0", "901.1"}), testing::ElementsAre("901.0", "901.1"));
}

}  // namespace
}  // namespace tanji::table
