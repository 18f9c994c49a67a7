#include "ledger/base/rules.h"
#include "ledger/log/merkle.h"
#include "tests/ledger/recomputed_records.h"
#include "tests/ledger/result_texts.h"
#include "tests/ledger/script.h"

#include <ranges>

#include <gmock/gmock.h>

// What an audit checks where unread or erased records have used a part of a cap.
namespace tanji::ledger::test {
namespace {

// Under a cap of 500 g per account and day, B1 gives u1 300 g. So B2 has a cut record and a capped
// one, between one of another account and one of another day.
class UnknownCaps : public testing::TestWithParam<std::uint64_t> {
public:
    UnknownCaps() {
        script.line("use city.world");
        script.given("governors publish giant version=2 capped");
        script.line("at 2026-03-04 09:00");
        submit("B1 giant G1 u1 300 g 2026-03-02");
        script.given("verico attest B1 accept");
    }

    void submit(std::string_view batch) {
        script.given(fmt::format("szmetro submit {} methodology=giant@2", batch));
    }
    void submit_second() {
        submit(
            "B2 giant G2 u2 100 g 2026-03-02, G3 u1 400 g 2026-03-02, G4 u1 400 g 2026-03-02, "
            "G5 u1 100 g 2026-03-03"
        );
    }

    struct Lie {
        std::size_t record = 0;
        Outcome outcome = Outcome::counted;
        Amount grams = 0;
    };
    // Audits the ledger, with a false result in its last batch. Returns why the audit fails, or its
    // counts.
    std::string audit(bool reads_first, const std::optional<Lie>& lie = {}) {
        const auto view = script.world().view();
        std::vector<Leaf> leaves = leaves_of(*view);
        ViewedBatches batches(*view);
        const auto is_batch = [](const Leaf& leaf) { return leaf.type == "activity.submit"; };
        if (lie) {
            Leaf& last = *std::ranges::find_if(leaves | std::views::reverse, is_batch);
            auto& texts = batches.false_results[last.id] = result_texts(*view, last.id);
            RecordResult result = *read_result(texts.at(lie->record));
            result.outcome = lie->outcome;
            result.ug = Int128{lie->grams} * micrograms_per_gram;
            texts.at(lie->record) = to_text(result);
            std::vector<Hash> hashes;
            hashes.reserve(texts.size());
            for (const std::string& text : texts) {
                hashes.push_back(leaf_hash(text));
            }
            last.effects.results_root = tree_root(hashes);
        }
        std::set<CommandId> unreadable;
        if (!reads_first) {
            unreadable.insert(std::ranges::find_if(leaves, is_batch)->id);
        }
        std::uint64_t all = 0;
        std::uint64_t in_part = 0;
        const auto audited = audit_records(leaves, batches, unreadable, &all, nullptr, &in_part);
        return audited ? fmt::format("{} records, {} in part", all, in_part)
                       : std::string(audited.error().detail);
    }
    void expect_caught(const Lie& lie, const std::string& truth) {
        EXPECT_THAT(audit(false, lie), testing::HasSubstr("but it is " + truth));
    }

    Script script{GetParam()};
};

TEST_P(UnknownCaps, AnUnreadBatchHidesOnlyTheWindowsOfItsPeriod) {
    submit_second();
    script.given("verico attest B2 accept");
    EXPECT_EQ(audit(true), "5 records, 0 in part");
    EXPECT_EQ(audit(false), "4 records, 3 in part");
}

TEST_P(UnknownCaps, FalseResultsAreCaught) {
    submit_second();
    expect_caught({0, Outcome::counted, 101}, "counted with 100000000");
    expect_caught({0, Outcome::counted, 99}, "counted with 100000000");
    expect_caught({0, Outcome::cut, 100}, "counted with 100000000");
    expect_caught({0, Outcome::cut, 101}, "counted with 100000000");
    expect_caught({0, Outcome::capped, 1}, "cut with 1000000");
    // The record before it has 200 g.
    expect_caught({2, Outcome::counted, 400}, "cut with 300000000");
    expect_caught({2, Outcome::cut, 301}, "cut with 300000000");
    // This window is known.
    expect_caught({3, Outcome::cut, 99}, "counted with 100000000");
}

INSTANTIATE_TEST_SUITE_P(Rules, UnknownCaps, testing::Range<std::uint64_t>(1, newest_rules + 1));

class UnknownCapsOfCorrections : public UnknownCaps {};

TEST_P(UnknownCapsOfCorrections, AnErasedCorrectionHidesOnlyTheWindowsOfItsAccount) {
    submit("C1 giant G1 u1 350 g 2026-03-02 replaces B1");
    script.given("verico attest C1 accept");
    script.given(R"x(u1 as account.erase {"account":"$account(u1)","instruction":null})x");
    script.line("tick");
    submit_second();
    EXPECT_EQ(audit(true), "5 records, 2 in part");
}

TEST_P(UnknownCapsOfCorrections, TheResultsAreComparedWithoutTheOldBatch) {
    submit("C1 giant G1 u1 350 g 2026-03-02 replaces B1");
    EXPECT_EQ(audit(false), "0 records, 0 in part");
    expect_caught({0, Outcome::counted, 351}, "counted with 350000000");
}

INSTANTIATE_TEST_SUITE_P(
    Rules, UnknownCapsOfCorrections, testing::Range<std::uint64_t>(4, newest_rules + 1)
);

}  // namespace
}  // namespace tanji::ledger::test
