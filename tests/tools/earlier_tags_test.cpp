#include "tools/cmd/tanji/import/batch_sender.h"
#include "tools/cmd/terminal/cli_context.h"

#include <algorithm>
#include <set>

#include <gmock/gmock.h>
#include <gtest/gtest.h>

namespace tanji::tools {
namespace {

Tag tag_of(int number) {
    return ledger::event_tag("key", "bike.order", std::to_string(number));
}

// A batch of `count` rides. Ride n has the tag n, and the earlier tag 1000 + n.
BatchDraft rides(int count) {
    std::vector<ImportedRecord> records;
    for (int i = 0; i < count; ++i) {
        ImportedRecord ride;
        ride.year = 2026;
        ride.record.tag = tag_of(i);
        ride.earlier_tags = {tag_of(1'000 + i)};
        records.push_back(ride);
    }
    return draft_of(records);
}

// A ledger that has counted some tags.
struct Ledger {
    std::set<Tag> counted;
    int questions = 0;

    CountConflicts answers() {
        return [this](const BatchDraft& draft) {
            ++questions;
            const auto is_counted = [&](const ledger::Record& record) {
                return counted.contains(record.tag);
            };
            return static_cast<std::uint64_t>(std::ranges::count_if(draft.records, is_counted));
        };
    }
};

TEST(EarlierTags, ARideThatWasCountedUnderItsEarlierTagKeepsIt) {
    BatchDraft draft = rides(100);
    Ledger ledger;
    for (int i = 40; i < 100; ++i) {
        ledger.counted.insert(tag_of(1'000 + i));
    }
    restore_earlier_tags(draft, ledger.answers());
    for (int i = 0; i < 100; ++i) {
        EXPECT_EQ(draft.records[static_cast<std::size_t>(i)].tag, tag_of(i < 40 ? i : 1'000 + i));
    }
    EXPECT_LT(ledger.questions, 20);
}

TEST(EarlierTags, OneQuestionIsEnoughForANewMonth) {
    BatchDraft draft = rides(100);
    Ledger ledger;
    restore_earlier_tags(draft, ledger.answers());
    EXPECT_EQ(draft.records[7].tag, tag_of(7));
    EXPECT_EQ(ledger.questions, 1);
}

TEST(EarlierTags, ARideUnderTodaysTagDoesNotHideOneUnderItsEarlierTag) {
    BatchDraft draft = rides(2);
    Ledger ledger{.counted = {tag_of(0), tag_of(1'001)}};
    restore_earlier_tags(draft, ledger.answers());
    EXPECT_EQ(draft.records[0].tag, tag_of(0));
    EXPECT_EQ(draft.records[1].tag, tag_of(1'001));
}

TEST(EarlierTags, EachEarlierTagOfARideIsAskedForInABatchLikeItsOwn) {
    for (const int counted : {1'000, 2'000}) {
        std::vector<ImportedRecord> records = rides(1).imported;
        records[0].earlier_tags.push_back(tag_of(2'000));
        BatchDraft draft = draft_of(records);
        draft.region = "440305";
        draft.reaches = 7;
        Ledger ledger{.counted = {tag_of(counted)}};
        restore_earlier_tags(draft, [&](const BatchDraft& asked) {
            EXPECT_EQ(asked.records.size(), 1U);
            EXPECT_EQ(asked.region, "440305");
            EXPECT_EQ(asked.reaches, 7);
            return ledger.answers()(asked);
        });
        EXPECT_EQ(draft.records[0].tag, tag_of(counted));
    }
}

TEST(EarlierTags, AMeterKeepsItsEarlierTagIfTheLedgerHasAnyOfItsDays) {
    std::vector<ImportedRecord> days(10, rides(1).imported.front());
    for (TimeS start = 0; ImportedRecord & day : days) {
        day.record.source = ledger::Source::interval;
        day.record.start = start++;
    }
    BatchDraft draft = draft_of(days);
    restore_earlier_tags(draft, [](const BatchDraft& asked) {
        const auto is_counted = [](const ledger::Record& day) { return day.start >= 5; };
        return static_cast<std::uint64_t>(std::ranges::count_if(asked.records, is_counted));
    });
    EXPECT_THAT(draft.records, testing::Each(testing::Field(&ledger::Record::tag, tag_of(1'000))));
}

TEST(EarlierTags, ANodeThatDoesNotAnswerStopsTheImport) {
    BatchDraft draft = rides(3);
    const auto silent = [](const BatchDraft&) -> std::uint64_t {
        throw CliError{Exit::unavailable, "no answer", {}};
    };
    EXPECT_THROW(restore_earlier_tags(draft, silent), CliError);
}

}  // namespace
}  // namespace tanji::tools
