#include "ledger/base/json.h"

#include "ledger/base/messages.h"
#include "tests/support/vectors.h"

#include <map>
#include <sstream>

#include <gtest/gtest.h>

namespace tanji::ledger {
namespace {

std::string from_hex_digits(std::string_view digits) {
    std::string bytes;
    for (std::size_t i = 0; i + 1 < digits.size(); i += 2) {
        bytes.push_back(static_cast<char>(std::stoi(std::string(digits.substr(i, 2)), nullptr, 16))
        );
    }
    return bytes;
}

// The exact messages of the first release. Ledgers store them, so they must never change. Each line
// of the file has the length of a string before the text, the text in hex, and the message. With
// such a string, the text begins where that release started to read a new piece.
TEST(Json, MessagesAreThoseOfTheFirstRelease) {
    std::istringstream lines(*tests::read_file(std::string(tests::data_folder) + "/golden/json.txt")
    );
    std::size_t count = 0;
    for (std::string line; std::getline(lines, line); ++count) {
        const std::size_t first = line.find('\t');
        const std::size_t second = line.find('\t', first + 1);
        const std::size_t run = std::stoul(line.substr(0, first));
        const std::string digits = line.substr(first + 1, second - first - 1);
        std::string text = digits == "-" ? "" : from_hex_digits(digits);
        if (run > 0) {
            text = "[\"\\n" + std::string(run, 'q') + text;
        }
        const auto value = parse_json(text);
        EXPECT_EQ(
            value ? "ok" : ledger::older_rules::stored_detail(value.error()),
            line.substr(second + 1)
        ) << line;
    }
    EXPECT_GT(count, 200U);
}

TEST(Json, ReadsWhatWasWritten) {
    constexpr std::string_view text =
        R"({"a":[0,12,true,null,{"b":"碳迹 \"quoted\" \\ \n"}],"c":9007199254740991,"d":{},"e":[]})";
    const auto value = parse_json(text);
    ASSERT_TRUE(value) << value.error().detail;
    EXPECT_EQ(to_canonical_text(*value), text);
}

// The writer looks at eight bytes at a time.
TEST(Json, WriterEscapesACharacterAtAnyOffset) {
    const std::map<char, std::string> escaped = {
        {'"', "\\\""}, {'\\', "\\\\"}, {'\n', "\\n"}, {'\r', "\\r"}, {'\t', "\\t"}
    };
    for (int byte = 0; byte < 256; ++byte) {
        const std::string plain(1, static_cast<char>(byte));
        const std::string written = escaped.contains(plain[0]) ? escaped.at(plain[0]) : plain;
        for (std::size_t place = 0; place < 20; ++place) {
            const std::string before(place, '\xe7');
            const std::string after(19 - place, 'a');
            ASSERT_EQ(
                JsonWriter().string(before + plain + after).text(),
                '"' + before + written + after + '"'
            );
        }
    }
}

TEST(Json, EscapesStandForTheirCharacters) {
    const auto value = parse_json(R"(["\u78b3\u8ff9","\ud83d\ude00","\/\b\f\r\t","é"])");
    ASSERT_TRUE(value) << value.error().detail;
    const auto& read = *value->array();
    EXPECT_EQ(*read[0].string(), "碳迹");
    EXPECT_EQ(*read[1].string(), "😀");
    EXPECT_EQ(*read[2].string(), "/\b\f\r\t");
    EXPECT_EQ(*read[3].string(), "é");
}

// Replies of other programs may have fractions and signs. They are kept as text.
TEST(Json, TolerantReadingKeepsOtherNumbersAsText) {
    const auto value = parse_tolerant_json("[-1,0.5,1e3,18446744073709551616]");
    ASSERT_TRUE(value) << value.error().detail;
    std::vector<std::string> read;
    for (const JsonValue& each : *value->array()) {
        read.push_back(*each.string());
    }
    EXPECT_EQ(read, (std::vector<std::string>{"-1", "0.5", "1e3", "18446744073709551616"}));
}

TEST(Json, FindsARepeatedNameInObjectsOfAnySize) {
    for (const std::size_t count : {1U, 31U, 32U, 33U, 34U, 4'096U}) {
        std::string members = "{";
        for (std::size_t n = 0; n < count; ++n) {
            members += fmt::format(R"("m{}":{{"m0":0}},)", n);
        }
        EXPECT_EQ(parse_json(members + R"("new":0})").has_value(), count < 4'096);
        for (const std::size_t n : {std::size_t{0}, count / 2, count - 1}) {
            const std::string text = members + fmt::format(R"("\u006d{})", n);
            EXPECT_EQ(
                parse_json(text + R"(":0})").error().detail,
                fmt::format(R"(member "m{}" is repeated (at byte {}))", n, text.size())
            );
        }
    }
}

TEST(Json, AllowsSixteenNestedBrackets) {
    const auto nested = [](std::size_t depth) {
        return std::string(depth, '[') + std::string(depth, ']');
    };
    EXPECT_TRUE(parse_json(nested(16)));
    const auto refused = parse_json(nested(17));
    ASSERT_FALSE(refused);
    EXPECT_EQ(refused.error().detail, "not JSON: too deep at byte 16");
}

}  // namespace
}  // namespace tanji::ledger
