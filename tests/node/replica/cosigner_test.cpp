#include "node/replica/cosigner.h"

#include "tests/node/replica/small_alliance.h"

#include <gtest/gtest.h>

namespace tanji::node {
namespace {

using small::noon;

// Metro (node 1) leads and asks bike (node 2) for a cosignature.
class CosignerTest : public testing::Test {
protected:
    CosignerTest() {
        tree_.add({"a", "b"});
        tree_.add({"c"});
    }

    CosignRequest request(const small::Tree& tree, BlockIndex block, std::uint64_t round = 7) {
        return {
            .round = round,
            .block = block,
            .note = alliance_.note(1, tree.row(block).size, tree.row(block).root, {}),
        };
    }
    CosignRequest newest() { return request(tree_, tree_.block()); }

    Cosigner::Step ask(const CosignRequest& asked, consensus::NodeId from = 1) {
        return cosigner_.ask(from, asked, now_, tree_.own(), alliance_.cosigner_set(), condition_);
    }
    Cosigner::Step offer() {
        const CosignerSet& cosigners = alliance_.cosigner_set();
        return cosigner_.offer(*cosigners.voter(1), now_, tree_.own(), cosigners, condition_);
    }
    std::vector<Cosigner::Step> retry() {
        return cosigner_.retry(now_, tree_.own(), alliance_.cosigner_set(), condition_);
    }
    // Empty if it cosigns. Otherwise `held`, `stop`, or the code of the refusal.
    static std::string word(const Cosigner::Step& step) {
        if (step.tree_changed) {
            return "stop";
        }
        if (step.answer) {
            return step.answer->reply.code;
        }
        return step.head_to_persist ? "" : "held";
    }
    std::string answer(const CosignRequest& asked) { return word(ask(asked)); }

    small::Alliance alliance_{4};
    small::Tree tree_;
    Condition condition_;
    TimeMs now_ = noon + 1'000;
    Cosigner cosigner_{alliance_.cosigner(2), alliance_.log(2), alliance_.cosign(2), {}};
};

TEST_F(CosignerTest, SignsAHeadOnlyAfterTheSuperblockIsSynced) {
    const auto step = ask(newest());
    ASSERT_TRUE(step.head_to_persist);
    EXPECT_FALSE(step.answer);
    EXPECT_EQ(step.head_to_persist->block, 3);
    EXPECT_EQ(step.head_to_persist->size, 4);
    EXPECT_EQ(step.head_to_persist->root, tree_.root());
    EXPECT_EQ(step.head_to_persist->time_s, static_cast<std::uint64_t>(now_ / 1000));
    const auto answers = cosigner_.marked(*step.head_to_persist);
    ASSERT_EQ(answers.size(), 1);
    EXPECT_EQ(answers[0].to, 1);
    EXPECT_EQ(answers[0].reply.round, 7);
    EXPECT_EQ(answers[0].reply.code, "");
    EXPECT_EQ(
        answers[0].reply.line, alliance_.line(2, 4, tree_.root(), step.head_to_persist->time_s)
    );
    EXPECT_EQ(answers[0].reply.log_line, alliance_.log_line(2, 4, tree_.root()));
    EXPECT_TRUE(cosigner_.marked(*step.head_to_persist).empty()) << "one mark, one signature";
}

TEST_F(CosignerTest, ASuperblockOfAnOlderHeadDoesNotReleaseANewerSignature) {
    const auto first = ask(request(tree_, 2));
    const auto second = ask(newest(), 3);
    ASSERT_TRUE(first.head_to_persist && second.head_to_persist);
    const auto early = cosigner_.marked(*first.head_to_persist);
    ASSERT_EQ(early.size(), 1);
    EXPECT_EQ(early[0].reply.size, 3);
    const auto late = cosigner_.marked(*second.head_to_persist);
    ASSERT_EQ(late.size(), 1);
    EXPECT_EQ(late[0].to, 3);
    EXPECT_EQ(late[0].reply.size, 4);
}

TEST_F(CosignerTest, AnOfferAnswersOneRequestWithoutAnotherSync) {
    const CosignReply offered = cosigner_.marked(offer().head_to_persist.value()).at(0).reply;
    EXPECT_EQ(offered.round, 0);
    EXPECT_FALSE(offer().head_to_persist);
    const CosignReply repeated = ask(newest()).answer.value().reply;
    EXPECT_EQ(repeated.round, 7);
    EXPECT_EQ(repeated.line, offered.line);
    EXPECT_TRUE(ask(newest()).head_to_persist);
}

TEST_F(CosignerTest, ARequestWaitsForTheSyncOfAnOffer) {
    const CosignedHead head = offer().head_to_persist.value();
    EXPECT_EQ(answer(newest()), "held");
    const auto answers = cosigner_.marked(head);
    ASSERT_EQ(answers.size(), 1);
    EXPECT_EQ(answers[0].reply.round, 7);
}

TEST_F(CosignerTest, AnOldOfferIsNotRepeated) {
    cosigner_.marked(offer().head_to_persist.value());
    now_ += 2'000;
    EXPECT_TRUE(ask(newest()).head_to_persist);
}

TEST_F(CosignerTest, OffersNothingThatItWouldRefuse) {
    condition_.fit = false;
    EXPECT_EQ(word(offer()), "held");
    condition_.fit = true;
    condition_.faulty = {alliance_.log(1).public_key()};
    EXPECT_EQ(word(offer()), "held");
    EXPECT_EQ(cosigner_.last().size, 0);
}

TEST_F(CosignerTest, AnswersOnlyRequestsSignedByAVoter) {
    const small::Alliance strangers(5);  // water (node 5) is not a voter here
    auto asked = newest();
    asked.note = strangers.note(5, tree_.size(), tree_.root(), {});
    EXPECT_EQ(answer(asked), "not_a_voter");
    asked.note = "hello\n";
    EXPECT_EQ(answer(asked), "not_a_voter");
    asked.note = newest().note;
    asked.note[asked.note.size() - 5] ^= 1;
    EXPECT_EQ(answer(asked), "not_a_voter") << "a bad signature of a voter";
    const ledger::Checkpoint other{"tanji.test/other", tree_.size(), tree_.root()};
    const ledger::Note note{to_text(other), {ledger::sign_checkpoint(other, alliance_.log(1))}};
    asked.note = to_text(note);
    EXPECT_EQ(answer(asked), "not_a_voter") << "another origin";
    auto named_as_ours = ledger::sign_checkpoint(other, alliance_.log(1));
    named_as_ours.name = small::origin;
    named_as_ours.key_id = alliance_.cosigner_set().voters[0].log.id();
    asked.note = to_text(ledger::Note{to_text(other), {named_as_ours}});
    EXPECT_EQ(answer(asked), "not_a_voter") << "another origin under our key's name";
    // A cosignature does not count as a log signature.
    const ledger::Checkpoint own{std::string(small::origin), tree_.size(), tree_.root()};
    asked.note = to_text(own) + "\n" + alliance_.line(1, tree_.size(), tree_.root(), 5);
    EXPECT_EQ(answer(asked), "not_a_voter");
}

TEST_F(CosignerTest, WaitsForAnUnappliedBlockAndThenCosigns) {
    small::Tree leader = tree_;
    leader.add({"d"});
    EXPECT_EQ(answer(request(leader, 4)), "held");
    EXPECT_TRUE(retry().empty());
    tree_ = leader;
    const auto steps = retry();
    ASSERT_EQ(steps.size(), 1);
    ASSERT_TRUE(steps[0].head_to_persist);
    EXPECT_EQ(steps[0].head_to_persist->size, 5);
    EXPECT_TRUE(retry().empty()) << "answered once";
}

TEST_F(CosignerTest, WaitsAtMostTwoSecondsEvenIfTheClockIsSetBack) {
    small::Tree leader = tree_;
    leader.add({"d"});
    EXPECT_EQ(answer(request(leader, 4)), "held");
    now_ += 1'999;
    EXPECT_TRUE(retry().empty());
    now_ += 1;
    auto steps = retry();
    ASSERT_EQ(steps.size(), 1);
    EXPECT_EQ(word(steps[0]), "behind");
    EXPECT_EQ(answer(request(leader, 4)), "held");
    now_ -= 3'600'000;
    steps = retry();
    ASSERT_EQ(steps.size(), 1);
    EXPECT_EQ(word(steps[0]), "behind");
}

TEST_F(CosignerTest, KeepsOneWaitingRequestPerNodeAndNoneOfTheWitnessApi) {
    small::Tree leader = tree_;
    leader.add({"d"});
    leader.add({"e"});
    EXPECT_EQ(answer(request(leader, 4, 1)), "held");
    EXPECT_EQ(answer(request(leader, 5, 2)), "held");
    EXPECT_EQ(word(ask(request(leader, 5, 3), 0)), "behind");
    tree_ = leader;
    const auto steps = retry();
    ASSERT_EQ(steps.size(), 1);
    const auto answers = cosigner_.marked(*steps[0].head_to_persist);
    ASSERT_EQ(answers.size(), 1);
    EXPECT_EQ(answers[0].reply.round, 2);
}

TEST_F(CosignerTest, ASizeInTheMiddleOfABlockIsRefused) {
    CosignRequest asked{.round = 1, .block = 2, .note = alliance_.note(1, 2, tree_.root_at(2), {})};
    EXPECT_EQ(answer(asked), "behind");
    asked.block = 0;
    EXPECT_EQ(answer(asked), "behind");
}

TEST_F(CosignerTest, FindsTheBlockByTreeSizeIfItsNumberIsMissingOrWrong) {
    tree_.add({});  // an empty block leaves the tree unchanged
    for (const BlockIndex named : {0U, 1U}) {
        const CosignRequest asked{
            .round = 1, .block = named, .note = alliance_.note(1, 4, tree_.root(), {})
        };
        const auto step = ask(asked);
        ASSERT_TRUE(step.head_to_persist) << named;
        EXPECT_EQ(step.head_to_persist->block, 3);
    }
}

TEST_F(CosignerTest, NeverCosignsASmallerTreeThanBefore) {
    ASSERT_TRUE(ask(newest()).head_to_persist);
    EXPECT_EQ(answer(request(tree_, 2)), "smaller") << "not even before the mark is synced";
    Cosigner restarted(
        alliance_.cosigner(2), alliance_.log(2), alliance_.cosign(2), cosigner_.last()
    );
    const auto step = restarted.ask(
        1, request(tree_, 2), now_, tree_.own(), alliance_.cosigner_set(), condition_
    );
    EXPECT_EQ(word(step), "smaller") << "nor after a restart with that mark";
}

TEST_F(CosignerTest, CosignsTheSameSizeAgainWithANonDecreasingTime) {
    const auto first = ask(newest());
    now_ += 60'000;
    const auto second = ask(newest());
    ASSERT_TRUE(first.head_to_persist && second.head_to_persist);
    EXPECT_EQ(second.head_to_persist->time_s, first.head_to_persist->time_s + 60);
    now_ -= 3'000'000;
    condition_.max_skew_ms = 10'000'000;
    const auto third = ask(newest());
    ASSERT_TRUE(third.head_to_persist);
    EXPECT_EQ(third.head_to_persist->time_s, second.head_to_persist->time_s);
}

TEST_F(CosignerTest, RefusesAnotherRootAndReturnsItsOwn) {
    small::Tree forged = tree_;
    forged.forge_last_leaf("forged");
    const auto step = ask(request(forged, 3));
    EXPECT_EQ(word(step), "divergent");
    EXPECT_EQ(step.answer->reply.size, 4);
    EXPECT_EQ(step.answer->reply.root, tree_.root());
    EXPECT_EQ(step.answer->reply.line, "");
    EXPECT_EQ(step.answer->reply.log_line, "");
    ASSERT_TRUE(ask(newest()).head_to_persist) << "and goes on with its own";
    EXPECT_EQ(answer(request(forged, 3)), "divergent") << "two roots at one size";
}

TEST_F(CosignerTest, ReportsDivergenceIfTheSameBlockHasMoreLeavesElsewhere) {
    small::Tree other;
    other.add({"a", "b"});
    other.add({"c", "one too many"});
    const auto step = ask(request(other, 3));
    EXPECT_EQ(word(step), "divergent");
    EXPECT_EQ(step.answer->reply.size, 4);
    EXPECT_EQ(step.answer->reply.root, tree_.root());
}

TEST_F(CosignerTest, StopsTheNodeIfItsTreeLostCosignedLeaves) {
    ASSERT_TRUE(ask(newest()).head_to_persist);
    tree_.forge_last_leaf("changed on disk");
    tree_.add({"d"});
    EXPECT_EQ(answer(newest()), "stop");
}

TEST_F(CosignerTest, RefusesALeaderThatBrokeARule) {
    condition_.faulty = {alliance_.log(1).public_key()};
    EXPECT_EQ(answer(newest()), "leader_fault");
    auto asked = newest();
    asked.note = alliance_.note(3, tree_.size(), tree_.root(), {});
    EXPECT_EQ(answer(asked), "") << "the next leader's rounds cover the same tree";
}

TEST_F(CosignerTest, RefusesABlockFromTheFuture) {
    tree_.add({"d"}, now_ + 2'001);
    EXPECT_EQ(answer(newest()), "time_ahead");
    now_ += 1;
    EXPECT_EQ(answer(newest()), "");
}

// All clocks were a year ahead for a moment, and a block was sealed. Ledger time never goes back,
// so every later block has that time, too.
TEST_F(CosignerTest, WaitsOnlyTwentySecondsForLedgerTimeToCome) {
    const TimeMs ahead = now_ + 365 * ms_per_day;
    tree_.add({"d"}, ahead);
    EXPECT_EQ(answer(newest()), "time_ahead");
    now_ += 19'999;
    EXPECT_EQ(answer(newest()), "time_ahead");
    now_ += 1;
    EXPECT_EQ(answer(newest()), "");
    tree_.add({"e"}, ahead);
    EXPECT_EQ(answer(newest()), "") << "it does not wait again";
}

TEST_F(CosignerTest, CosignsNothingWhileRecoveringOrQuarantined) {
    condition_.fit = false;
    EXPECT_EQ(answer(newest()), "recovering");
    condition_.fit = true;
    condition_.quarantined = true;
    EXPECT_EQ(answer(newest()), "quarantined");
    EXPECT_EQ(cosigner_.last().size, 0) << "a refusal promises nothing";
}

TEST_F(CosignerTest, AnswersWithTheFirstFailedCheck) {
    // Everything is wrong at first. Each step corrects the first error.
    ASSERT_TRUE(ask(newest()).head_to_persist);
    condition_ = {.fit = false, .quarantined = true, .faulty = {alliance_.log(1).public_key()}};
    small::Tree forged;
    forged.add({"x", "y"});
    auto asked = request(forged, 2);
    asked.note.back() = ' ';
    EXPECT_EQ(answer(asked), "not_a_voter");
    EXPECT_EQ(answer(request(forged, 2)), "smaller") << "before divergent";
    forged.add({"z"});
    EXPECT_EQ(answer(request(forged, 3)), "divergent") << "before leader_fault";
    tree_.add({"d"}, now_ + 5'000);
    EXPECT_EQ(answer(newest()), "leader_fault") << "before time_ahead";
    condition_.faulty.clear();
    EXPECT_EQ(answer(newest()), "time_ahead") << "before recovering";
    now_ += 5'000;
    EXPECT_EQ(answer(newest()), "recovering");
}

TEST_F(CosignerTest, WorksAfterASnapshotWithoutRowsOfOlderBlocks) {
    LocalTree own = tree_.own();
    own.row = [this](BlockIndex at) -> std::optional<ledger::BlockRow> {
        return at == 3 ? std::optional(tree_.row(at)) : std::nullopt;
    };
    const auto asked = [&](BlockIndex block) {
        return word(
            cosigner_.ask(1, request(tree_, block), now_, own, alliance_.cosigner_set(), condition_)
        );
    };
    EXPECT_EQ(asked(2), "behind");
    EXPECT_EQ(asked(3), "");
}

}  // namespace
}  // namespace tanji::node
