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

// A batch of `count` rides. Ride n has the tag n, and had the tag 1000 + n in release 274a3bb.
BatchDraft rides(int count) {
    Batcher batcher(10'000);
    for (int i = 0; i < count; ++i) {
        ImportedRecord ride;
        ride.year = 2026;
        ride.record.tag = tag_of(i);
        ride.earlier_tags = {tag_of(1'000 + i)};
        batcher.add(ride);
    }
    return batcher.finish().front();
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

// Such a ledger says nothing about a batch in which fewer than 20 rides are new.
TEST(EarlierTags, AnonymityThresholdQueriesTheWholeBatch) {
    for (const int known : {0, 1, 60, 95, 100}) {
        BatchDraft draft = rides(100);
        Ledger ledger;
        for (int i = 0; i < known; ++i) {
            ledger.counted.insert(tag_of(1'000 + i));
        }
        const auto count = [&, answers = ledger.answers()](const BatchDraft& asked) {
            EXPECT_EQ(asked.records.size(), 100U);
            const std::optional<std::uint64_t> conflicts = answers(asked);
            return *conflicts > 80 && *conflicts < 100 ? std::nullopt : conflicts;
        };
        restore_earlier_tags_in_bulk(draft, count);
        for (int i = 0; i < 100; ++i) {
            EXPECT_EQ(
                draft.records[static_cast<std::size_t>(i)].tag, tag_of(i < known ? 1'000 + i : i)
            );
        }
        EXPECT_LT(ledger.questions, 40);
    }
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
