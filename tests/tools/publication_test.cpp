// The changed values that governors see before they sign a new version.

#include "tools/cmd/tanji/command/publication.h"

#include "ledger/base/json.h"

#include <string>
#include <string_view>
#include <vector>

#include <gmock/gmock.h>
#include <gtest/gtest.h>

namespace tanji::tools {
namespace {

std::vector<std::string> changes_between(std::string_view before, std::string_view after) {
    return json_changes(parse_json(before).value(), parse_json(after).value());
}

TEST(JsonChanges, NameChangedAddedAndRemovedRows) {
    EXPECT_THAT(
        changes_between(
            R"({"rows":[{"row":"bus","value":"1"},{"row":"metro","value":"2"},{"row":"tram"}]})",
            R"({"rows":[{"row":"bike"},{"row":"bus","value":"1"},{"row":"x"}],"note":null})"
        ),
        testing::ElementsAre(
            R"(rows[bike]: – → { "row": "bike" })",
            R"(rows[x]: – → { "row": "x" })",
            R"(rows[metro]: { "row": "metro", "value": "2" } → –)",
            R"(rows[tram]: { "row": "tram" } → –)",
            "note: – → null"
        )
    );
    EXPECT_THAT(
        changes_between(R"({"rows":[{"row":"a","v":1}]})", R"({"rows":[{"row":"a","v":"1"}]})"),
        testing::ElementsAre(R"(rows[a].v: 1 → "1")")
    );
}

TEST(JsonChanges, IgnoreTheOrderOfFieldsButNotOfRows) {
    EXPECT_THAT(changes_between(R"({"a":1,"b":[]})", R"({"b":[],"a":1})"), testing::IsEmpty());
    EXPECT_THAT(
        changes_between(
            R"({"difference":[{"input":"a"},{"input":"b"}]})",
            R"({"difference":[{"input":"b"},{"input":"a"}]})"
        ),
        testing::ElementsAre(R"(difference (order): ["a", "b"] → ["b", "a"])")
    );
}

TEST(JsonChanges, MatchRowsWhateverTheOrderOfTheirFields) {
    EXPECT_THAT(
        changes_between(
            R"({"budgets":[{"member":"city","month":"9"}],"unnamed":[{"a":1,"b":2}]})",
            R"({"budgets":[{"month":"8","member":"city"}],"unnamed":[{"b":2,"a":1}]})"
        ),
        testing::ElementsAre(R"(budgets[city].month: "9" → "8")")
    );
}

TEST(JsonChanges, ShowARowThatRepeatsAnotherOnesName) {
    EXPECT_THAT(
        changes_between(R"({"r":[{"row":"a"}]})", R"({"r":[{"row":"a"},{"row":"a","v":9}]})"),
        testing::ElementsAre(testing::HasSubstr(R"("v": 9)"))
    );
}

TEST(JsonChanges, EscapeControlCharactersAndShortenNothing) {
    const std::string padding(5'000, ' ');
    EXPECT_THAT(
        changes_between("{}", R"({"a\nb":"\r\n  \u202e)" + padding + R"(end"})"),
        testing::ElementsAre(R"("a\u000ab": – → "\u000d\u000a  \u202e)" + padding + R"(end")")
    );
}

}  // namespace
}  // namespace tanji::tools
