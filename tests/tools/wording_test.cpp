#include "tools/lib/audit/wording.h"

#include "ledger/state/execution/parsed_command.h"

#include <vector>

#include <gmock/gmock.h>
#include <gtest/gtest.h>

namespace tanji::tools {
namespace {

using testing::HasSubstr;
using testing::Not;

Facts some_facts() {
    return {
        {.name = "type", .value = "credit.retire"},
        {.name = "amount", .value = "1234567", .as = Fact::As::number},
        {.name = "class", .value = "sz:metro@1:440300:2026"},
        {.name = "leaf_day", .value = "2026-12-07", .as = Fact::As::day},
    };
}

TEST(Wording, UnknownFactsAreLeftOut) {
    EXPECT_EQ(
        sentence_of("credit.retire", some_facts(), "en"),
        "1,234,567 g of sz:metro@1:440300:2026 retired on 7 December 2026"
    );
    Facts more = some_facts();
    more.push_back({.name = "beneficiary", .value = "Green {Cup}"});
    EXPECT_EQ(
        sentence_of("credit.retire", more, "en"),
        "1,234,567 g of sz:metro@1:440300:2026 retired for Green {Cup} on 7 December 2026"
    );
    EXPECT_EQ(
        sentence_of("credit.retire", more, "zh"),
        "2026年12月7日注销的 1,234,567 克 sz:metro@1:440300:2026，受益人 Green {Cup}"
    );
}

TEST(Wording, AnUnknownTypeIsNamed) {
    EXPECT_EQ(sentence_of("member.invent", some_facts(), "en"), "credit.retire of 7 December 2026");
}

TEST(Wording, NumbersHaveCommasEveryThreeDigits) {
    EXPECT_EQ(with_commas("7"), "7");
    EXPECT_EQ(with_commas("999"), "999");
    EXPECT_EQ(with_commas("1000"), "1,000");
    EXPECT_EQ(with_commas("-1000"), "-1,000");
}

TEST(Wording, EveryTypeOfLeafHasASentenceInBothLanguages) {
    std::vector<std::string_view> types = ledger::command_types();
    types.insert(
        types.end(),
        {"activity.lapse",
         "ledger.genesis",
         "membership.abandon",
         "membership.change",
         "points.expire",
         "points.mature",
         "proposal.expire",
         "record",
         "redemption.expire",
         "refused"}
    );
    for (const std::string_view type : types) {
        for (const std::string_view language : {"en", "zh"}) {
            EXPECT_NE(
                sentence_of(type, some_facts(), language), sentence_of("?", some_facts(), language)
            ) << type;
        }
    }
}

}  // namespace
}  // namespace tanji::tools
