#include "ledger/log/entry.h"
#include "tools/gateway/core/node_client.h"

#include <gmock/gmock.h>
#include <gtest/gtest.h>

namespace tanji::gateway {
namespace {

std::string line_of_batch() {
    ledger::Record record;
    record.account = UserId::from_hex(std::string(32, 'a')).value();
    record.start = 100;
    record.end = 200;
    record.region = "440300";
    record.quality = 'A';
    record.inputs = {10};
    return fmt::format(
        R"({{"index":7,"record":{},"result":{{"outcome":"cut","ug":"-5"}},"later":"revoked"}})",
        to_text(record)
    );
}

TEST(NodeReplies, ARecordHasItsResult) {
    const BatchRecord read = read_batch_record(json_of(line_of_batch()));
    EXPECT_EQ(read.index, 7);
    EXPECT_EQ(read.record.value().end, 200);
    EXPECT_EQ(read.outcome, "cut");
    EXPECT_EQ(read.micrograms, -5);
    EXPECT_EQ(read.later, "revoked");
}

TEST(NodeReplies, AnErasedRecordHasOnlyItsIndex) {
    const BatchRecord read = read_batch_record(json_of(fmt::format(
        R"({{"index":7,"record":{0},"result":{0},"later":null}})", ledger::erased_text(sha256("a"))
    )));
    EXPECT_EQ(read.index, 7);
    EXPECT_FALSE(read.record);
}

TEST(NodeReplies, AMissingFieldIsAnErrorThatNamesIt) {
    for (const std::string name : {"index", "record", "outcome", "ug", "later"}) {
        std::string line = line_of_batch();
        line.insert(line.find(name), "other_");
        const auto read = tools::try_call([&] { return read_batch_record(json_of(line)); });
        ASSERT_FALSE(read) << name;
        EXPECT_THAT(read.error().message, testing::EndsWith(name));
    }
}

}  // namespace
}  // namespace tanji::gateway
