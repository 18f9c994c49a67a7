#include "tools/lib/table/certificate_list.h"

#include "tests/table/packed.h"

#include <gmock/gmock.h>

namespace tanji::table {
namespace {

using testing::Contains;
using testing::ElementsAre;
using testing::HasSubstr;

// An invented code: the plant, the month, a running number and two kinds.
std::string gec(int number) {
    return fmt::format("111122034403050012505{:09}11", number);
}

// The text with a code in place of each `<number>`.
std::string with_codes(std::string text) {
    for (std::size_t at = 0; (at = text.find('<', at)) != std::string::npos;) {
        text.replace(at, text.find('>', at) - at + 1, gec(std::stoi(text.substr(at + 1))));
    }
    return text;
}

CertificateOptions of_may() {
    CertificateOptions options;
    options.month = "2025-05";
    return options;
}

// `2025-05: 3` for each month, or the refusal.
std::string counted(const Result<CertificateList>& list) {
    if (!list) {
        return list.error().english;
    }
    std::string text;
    for (const auto& [month, codes] : list->codes) {
        text += fmt::format("{}{}: {}", text.empty() ? "" : ", ", month, codes.size());
    }
    return text;
}

std::string counted(const std::string& text, const CertificateOptions& options = of_may()) {
    return counted(certificates_in(with_codes(text), options));
}

TEST(CertificateList, ReadsCodesWithoutColumns) {
    for (const char* text :
         {"<1>\n<2>\n<3>",
          "绿证编码\r<1>\r<2>\r<3>\r",
          "<1>, <2>, <3>.",
          "May:\n<1>\nand later\n<2> <3>\n<1>\n",
          "订单号：20250701123456789012345678901234\n<1>\n<2>\n<3>\n",
          R"(["<1>", "<2>", "<3>"])",
          R"({"codes": ["<1>", "<2>", "<3>"]})"}) {
        EXPECT_EQ(counted(text), "2025-05: 3") << text;
    }
}

TEST(CertificateList, RefusesCodesThatASpreadsheetCut) {
    for (const std::string cut :
         {"11112203440305000000000000000000",
          "11112203440305001000000000000000",
          "11112203440305000232795882127360",  // the nearest double
          "1.11122E+31",
          "1111220344030500125050000000011",
          "A1112203440305001250500000000111"}) {
        EXPECT_THAT(counted("<1>\n" + cut), HasSubstr("line 2: " + cut + " is not a code"));
        EXPECT_THAT(counted("code,price\n" + cut + ",1\n"), HasSubstr("is not a code"));
    }
}

TEST(CertificateList, ReadsCodesWithLettersIfAsked) {
    CertificateOptions options = of_may();
    options.letters = true;
    const std::string first = "PPC2309440305001H2505000000009AB";
    const std::string last = "PPC2309440305001H2505000000011AB";
    EXPECT_THAT(
        certificates_in(first + "-" + last, options).value().codes.at("2025-05"),
        ElementsAre(first, "PPC2309440305001H2505000000010AB", last)
    );
    EXPECT_THAT(counted(first + "-W" + last.substr(1), options), HasSubstr("not a block"));
    EXPECT_THAT(
        counted(first + "-PPC2309440305002H2505000000009AB", options), HasSubstr("not a block")
    );
    EXPECT_THAT(counted("p" + first.substr(1), options), HasSubstr("has lower-case letters"));
    EXPECT_THAT(counted(first), HasSubstr("is not a code"));
}

TEST(CertificateList, OtherColumnsAreNotCodes) {
    for (const char* text :
         {"订单编号,绿证编码\n20250701123456789012345678901234,<1>\n",
          "订单编号,绿证编码,单价\n202507011234567890123456,<1>,1E+00\n",
          "绿证交易订单号;编号\n20250701123456789012345678901234;<1>\n",
          "订单号：20250701123456789012345678901234\n\n序号,绿证编码\n1,<1>\n合计,\n",
          R"([{"order": "20250701123456789012345678901234", "code": "<1>"}])"}) {
        EXPECT_EQ(counted(text), "2025-05: 1") << text;
    }
    EXPECT_THAT(counted("订单编号,交易量（张）\n<1>,1\n"), HasSubstr("no code of 32 digits"));
    EXPECT_THAT(counted("订单编号\n<1>\n"), HasSubstr("no code of 32 digits"));
}

TEST(CertificateList, AsksWhichOfTwoColumnsHasTheCodes) {
    const std::string text = "left,right\n<1>,<2>\n";
    EXPECT_THAT(counted(text), HasSubstr("left or right? Say --code-column"));
    CertificateOptions options = of_may();
    options.code_column = "right";
    EXPECT_THAT(
        certificates_in(with_codes(text), options)->codes.at("2025-05"), ElementsAre(gec(2))
    );
}

TEST(CertificateList, ExpandsRanges) {
    for (const char* text :
         {"绿证编码,数量\n<1>-<101>,101\n",
          "绿证编码,数量\n<1> 至 <101>,101张\n",
          "起始编码,结束编码,数量\n<1>,<101>,101\n",
          "绿证起始编号,绿证结束编号\n<1>,<101>\n",
          "序号,绿证编码,,单价,金额\n,起,止,(元),\n1,<1>,<101>,2,202\n",
          "<1>～<101>\n"}) {
        const auto list = certificates_in(with_codes(text), of_may());
        ASSERT_EQ(counted(list), "2025-05: 101") << text;
        EXPECT_EQ(list->codes.at("2025-05").at(50), gec(51));
    }
    EXPECT_THAT(counted("code,quantity\n<1>-<100>,99\n"), HasSubstr("not a block"));
    EXPECT_THAT(counted("<100>-<1>\n"), HasSubstr("not a block"));
    EXPECT_THAT(counted("<1>-0100\n"), HasSubstr("with all 32 digits"));
}

TEST(CertificateList, TheQuantityLocatesTheRunningNumber) {
    const std::string front = "1111220344030500125051234567";
    const auto list =
        certificates_in("code,quantity\n" + front + "0001-" + front + "0101,101\n", of_may());
    ASSERT_EQ(counted(list), "2025-05: 101");
    EXPECT_EQ(list->codes.at("2025-05").at(1), front + "0002");
}

TEST(CertificateList, ACodeWithAQuantityIsAQuestion) {
    const std::string text = "绿证编码,成交数量(个)\n<201>,40\n<301>,60\n";
    EXPECT_THAT(counted(text), HasSubstr("line 2: the quantity is 40"));
    CertificateOptions options = of_may();
    options.consecutive = true;
    EXPECT_EQ(counted(text, options), "2025-05: 100");
    options = of_may();
    options.quantity_column = "none";
    EXPECT_EQ(counted(text, options), "2025-05: 2");
}

TEST(CertificateList, TheRowsOfAnOrderShareItsQuantity) {
    EXPECT_EQ(counted("code,quantity\n<1>,2\n<2>,2\n<3>,2\n<4>,\n<5>,1\n<6>,1\n"), "2025-05: 6");
}

TEST(CertificateList, EachRowHasItsProductionMonth) {
    const std::string text =
        "成交时间,生产年月,绿证编码\n2025-07-01,2022年3月,<1>\n"
        "2025-07-01,202505,<2>\n2025-07-01,2026/2/1,<3>\n";
    EXPECT_EQ(counted(text, {}), "2022-03: 1, 2025-05: 1, 2026-02: 1");
    const auto may = certificates_in(with_codes(text), of_may());
    EXPECT_EQ(counted(may), "2025-05: 1");
    EXPECT_THAT(may->notes, Contains(HasSubstr("left out: power of 2022-03")));

    EXPECT_THAT(counted("<1>\n", {}), HasSubstr("say --month"));
    EXPECT_THAT(counted("生产年月,code\n2025.1,<1>\n", {}), HasSubstr("not a month"));
    EXPECT_THAT(
        counted("month,code\n2025-01,<1>\n2025-02,<1>\n", {}), HasSubstr("is listed for 2025-01")
    );
}

TEST(CertificateList, WarnsOfOtherMonthsInUnknownColumnsAndInCodes) {
    const auto notes = [](const std::string& text, const std::string& month) {
        CertificateOptions options;
        options.month = month;
        return certificates_in(with_codes(text), options).value().notes;
    };
    const std::string text = "code,since\n<1>,2025-05-01\n";
    EXPECT_THAT(notes(text, "2025-05"), testing::Not(Contains(HasSubstr("warning"))));
    EXPECT_THAT(
        notes(text + "<2>,2025-06-01\n", "2025-05"), Contains(HasSubstr("--month-column since"))
    );
    EXPECT_THAT(notes("<1>\n", "2025-03"), Contains(HasSubstr("suggest another production month")));
}

TEST(CertificateList, AsksWhichStatusCounts) {
    const std::string text = "绿证编码,状态\n<1>,已核销\n<2>,已作废\n";
    EXPECT_THAT(counted(text), HasSubstr("does the status 已作废 count?"));
    CertificateOptions options = of_may();
    options.statuses = {"已核销"};
    EXPECT_EQ(counted(text, options), "2025-05: 1");
    EXPECT_EQ(counted("code,status\n<1>,cancelled\n<2>,cancelled\n"), "2025-05: 2");
}

TEST(CertificateList, ReadsEverySheetOfAWorkbook) {
    const auto column = [](int heading, int code) {
        return fmt::format(
            R"(<row r="1"><c r="A1" t="s"><v>{}</v></c></row>)"
            R"(<row r="2"><c r="A2" t="s"><v>{}</v></c></row>)",
            heading,
            code
        );
    };
    const TemporaryFile file(
        workbook_of({{"wind", column(0, 1)}, {"sun", column(0, 2)}}, {"绿证编码", gec(1), gec(2)})
    );
    EXPECT_EQ(counted(read_certificates(file.path(), of_may())), "2025-05: 2");

    const TemporaryFile numbers(
        workbook_of({{"wind", R"(<row r="1"><c r="A1"><v>1.11122034403050E+31</v></c></row>)"}})
    );
    EXPECT_THAT(counted(read_certificates(numbers.path(), of_may())), HasSubstr("spreadsheet"));
}

TEST(CertificateList, RefusesABlockBeyondTheLimitWithoutExpandingIt) {
    EXPECT_THAT(counted("<1>-<900000000>\n"), HasSubstr("more than 1,000,000"));
}

TEST(CertificateList, AnswersInChinese) {
    CertificateOptions options = of_may();
    options.language = "zh";
    EXPECT_THAT(counted("绿证编码,数量\n<1>,40\n", options), HasSubstr("第 2 行: 数量为 40"));
}

}  // namespace
}  // namespace tanji::table
