// The message catalogue: one call gives both languages, and values are never translated.
#include "tools/lib/text/message.h"

#include <gtest/gtest.h>

namespace tanji {
namespace {

TEST(Message, HasBothLanguages) {
    const Message message = with_subject("june rides.csv", tr("the file is empty"));
    EXPECT_EQ(message.in("en"), "june rides.csv: the file is empty");
    EXPECT_EQ(message.in("zh"), "june rides.csv：文件是空的");
}

TEST(Message, TextOfUsersIsNeitherTranslatedNorFormatted) {
    const Message message = tr("the row has no {}", "the file is empty {}");
    EXPECT_EQ(message.in("zh"), "这一行没有“the file is empty {}”");
}

TEST(Message, ValuesCanBeMessages) {
    const Message message = tr("CSV in {}", "GB18030") + tr(", separated by {}", tr("commas"));
    EXPECT_EQ(
        (message + tr(", dates day first")).in("zh"), "GB18030 编码的 CSV，以逗号分隔，日期先写日"
    );
}

TEST(Message, ContextChoosesTheTranslation) {
    EXPECT_EQ(tr("sold").in("zh"), "已售");
    EXPECT_EQ(tr_in("count", "sold").in("zh"), "笔销售");
}

TEST(Message, EnglishStandsInForAMissingTranslation) {
    EXPECT_EQ(look_up("no entry has this text").in("zh"), "no entry has this text");
    EXPECT_EQ(look_up("").in("zh"), "");
}

}  // namespace
}  // namespace tanji
