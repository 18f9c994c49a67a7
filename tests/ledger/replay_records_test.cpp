#include "ledger/carbon/activities/batch_row.h"
#include "ledger/log/merkle.h"
#include "tests/ledger/recomputed_records.h"
#include "tests/ledger/result_texts.h"
#include "tests/ledger/script.h"

#include <gmock/gmock.h>

// An auditor who may read the records of batches finds what the nodes computed wrongly.
namespace tanji::ledger::test {
namespace {

using testing::HasSubstr;

// szmetro's batch is issued; payapp reported one of its rides again, and one of its own.
class RecordsReplayTest : public testing::Test {
protected:
    explicit RecordsReplayTest(std::uint64_t rules = newest_rules) : script(rules) {
        script.line("use city.world");
        script.given("szmetro submit B1 ride G100 u1 8570 m, G101 u2 2000 m");
        script.given("payapp submit B2 ride G100 p1 8570 m, G102 p1 3210 m");
        script.line("later 2 days");
        script.given("verico attest B1 accept");
        script.given("verico attest B2 accept");
        view = script.world().view();
        leaves = leaves_of(*view);
    }

    // The leaves of that type, in order.
    std::vector<Leaf*> of_type(std::string_view type) {
        std::vector<Leaf*> found;
        for (Leaf& leaf : leaves) {
            if (leaf.type == type) {
                found.push_back(&leaf);
            }
        }
        return found;
    }
    void expect_found(std::string_view what) {
        ViewedBatches batches(*view);
        expect_found(batches, what);
    }
    void expect_found(ViewedBatches& batches, std::string_view what) {
        const auto audited = audit_records(leaves, batches);
        ASSERT_FALSE(audited);
        EXPECT_THAT(audited.error().detail, HasSubstr(std::string(what)));
    }

    Script script;
    std::shared_ptr<const View> view;
    std::vector<Leaf> leaves;
};

// For forgeries of the sums that only older leaves show.
class RecordsReplayOfRules2 : public RecordsReplayTest {
protected:
    RecordsReplayOfRules2() : RecordsReplayTest(2) {}
};

TEST_F(RecordsReplayTest, AcceptsWhatTheLedgerComputed) {
    ViewedBatches batches(*view);
    std::uint64_t recomputed = 0;
    const auto audited = audit_records(leaves, batches, {}, &recomputed);
    EXPECT_TRUE(audited) << audited.error().detail;
    EXPECT_EQ(recomputed, 4U);
}

TEST_F(RecordsReplayTest, FindsARecordThatWasChanged) {
    ViewedBatches batches(*view);
    const CommandId batch = of_type("activity.submit").front()->id;
    auto records = *view->records(*find_batch(*view, batch));
    records.front().inputs.front() += 1;
    batches.false_records[batch] = records;
    expect_found(batches, "its records are not those that its provider signed");
}

TEST_F(RecordsReplayOfRules2, NamesTheRecordThatGotTooMuch) {
    ViewedBatches batches(*view);
    Leaf& submitted = *of_type("activity.submit").front();
    std::vector<std::string> texts = result_texts(*view, submitted.id);
    RecordResult result = *read_result(texts[1]);
    result.ug += 1'000'000;
    texts[1] = to_text(result);
    batches.false_results[submitted.id] = texts;
    std::vector<Hash> hashes;
    for (const std::string& text : texts) {
        hashes.push_back(leaf_hash(text));
    }
    submitted.effects.results_root = tree_root(hashes);
    *submitted.effects.counted_ug += 1'000'000;
    expect_found(batches, "record 1: the ledger says counted with");
}

TEST_F(RecordsReplayTest, FindsARideThatWasCountedTwice) {
    Leaf& again = *of_type("activity.submit").back();
    again.effects.conflicts.reset();
    ++again.effects.counts->counted;
    --again.effects.counts->conflict;
    expect_found("1 of its records were counted before, but the leaf says 0");
}

TEST_F(RecordsReplayOfRules2, FindsGramsThatNoRecordGives) {
    ++of_type("activity.attest").back()->effects.batch->issue->grams;
    expect_found("but its records give");
}

TEST_F(RecordsReplayTest, FindsGramsOfAnotherAccount) {
    of_type("activity.attest").front()->effects.allocations->root = hash_named("others");
    expect_found("is not what the leaf has");
}

// payapp's batch contains a ride of a batch that this auditor may not read.
TEST_F(RecordsReplayTest, LeavesOutWhatItMayNotRead) {
    ViewedBatches batches(*view);
    std::uint64_t recomputed = 0;
    const auto audited =
        audit_records(leaves, batches, {of_type("activity.submit").front()->id}, &recomputed);
    EXPECT_TRUE(audited) << audited.error().detail;
    EXPECT_EQ(recomputed, 2U);
}

// The loss of a batch that the auditor may not read lowers what an earlier batch gives.
TEST_F(RecordsReplayOfRules2, FindsTooManyGramsWhereItDoesNotKnowTheLosses) {
    script.given("utility submit M1 power H u1 11300 9000 2026-03-02");
    script.given("utility submit M2 power H u1 11000 12100 2026-03-01");
    script.given("verico attest M2 accept");
    script.given("verico attest M1 accept");
    view = script.world().view();
    leaves = leaves_of(*view);
    const auto with_grams = [&](Amount grams) {
        of_type("activity.attest").back()->effects.batch->issue->grams = grams;
        ViewedBatches batches(*view);
        return audit_records(leaves, batches, {of_type("activity.submit").back()->id});
    };
    EXPECT_TRUE(with_grams(1'220)) << "what M1 gives without any loss";
    const auto too_many = with_grams(1'221);
    ASSERT_FALSE(too_many);
    EXPECT_THAT(too_many.error().detail, HasSubstr("but its records give 1220"));
}

}  // namespace
}  // namespace tanji::ledger::test
