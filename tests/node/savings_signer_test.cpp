#include "node/savings_signer.h"

#include "node/replica/cosigner_set.h"
#include "tests/anchor/anchored_ledger.h"
#include "tests/support/soon.h"

#include <atomic>
#include <thread>

#include <gtest/gtest.h>

namespace tanji::node {
namespace {

// A member, and a node without a vote. Both have the same ledger, whose only voter is the member.
class SavingsSignerTest : public testing::Test {
protected:
    SavingsSignerTest() {
        ledger_.grow();
        ledger_.grow();
        now_ = ledger_.view()->head().time + 60'000;
    }
    void TearDown() override {
        member_.stop();
        learner_.stop();
    }

    SavingsSigner::Dependencies parts(consensus::NodeId self, const SigningKey& key) {
        return {
            .self = self,
            .cosign = key,
            .genesis = founded_->genesis(),
            .view = [this] { return ledger_.view(); },
            .now = [this] { return now_.load(); },
            .send = [](consensus::NodeId, const PeerMessage&) {},
            .differs = [this](consensus::NodeId node) { differing_ = node; },
        };
    }
    static bool has_sums(SavingsSigner& signer) {
        return tests::holds_soon([&] {
            signer.tick();
            return signer.newest() != nullptr;
        });
    }
    SavingsSigned message_for(const std::string& sums, const SigningKey& key) {
        const std::string sums_2 = member_.newest()->version_2->texts.sums;
        return {
            .size = 3,
            .digest = sha256(sums),
            .signature = key.sign(ledger::savings_message(sums)),
            .digest_2 = sha256(sums_2),
            .signature_2 = key.sign(ledger::savings_message(sums_2)),
        };
    }

    test::AnchoredLedger ledger_;
    const std::shared_ptr<const ledger::View> founded_ = ledger_.view();
    std::atomic<TimeMs> now_ = 0;
    std::atomic<consensus::NodeId> differing_ = 0;
    const SigningKey key_ = ledger::test::key_named("node/cosign");
    const SigningKey other_key_ = ledger::test::key_named("learner/cosign");
    SavingsSigner member_{parts(1, key_)};
    SavingsSigner learner_{parts(2, other_key_)};
};

TEST_F(SavingsSignerTest, AMemberSignsTheSumsOfItsLog) {
    ASSERT_TRUE(has_sums(member_));
    const auto savings = member_.newest();
    EXPECT_EQ(savings->size, 3U);
    EXPECT_TRUE(has_quorum(*savings, cosigner_set_of(ledger_.view()->membership_history()).pinned));
    const auto read = ledger::read_signed_savings(to_text(*savings, nullptr));
    ASSERT_TRUE(read);
    EXPECT_EQ(read->size, 3U);
    EXPECT_EQ(read->texts.sums, savings->texts.sums);
    EXPECT_EQ(read->signatures, savings->signatures);
}

TEST_F(SavingsSignerTest, OthersShowTheirOwnSumsOnceEnoughMembersHaveSignedTheSame) {
    ASSERT_TRUE(has_sums(member_));
    const std::string sums = member_.newest()->texts.sums;
    learner_.heard(1, message_for(sums, other_key_));  // a signature that is not the member's
    learner_.tick();
    learner_.heard(1, message_for(sums + " ", key_));
    ASSERT_TRUE(tests::holds_soon([&] {
        learner_.tick();
        return differing_ == 1;
    }));
    EXPECT_EQ(learner_.newest(), nullptr);
    learner_.heard(1, message_for(sums, key_));
    ASSERT_TRUE(has_sums(learner_));
    EXPECT_EQ(learner_.newest()->texts.sums, sums);
}

TEST_F(SavingsSignerTest, Version2HasItsOwnQuorum) {
    ASSERT_TRUE(has_sums(member_));
    const auto pinned = cosigner_set_of(ledger_.view()->membership_history()).pinned;
    const auto has_quorum_2 = [&] { return has_quorum(*learner_.newest()->version_2, pinned); };
    const SavingsSigned message = message_for(member_.newest()->texts.sums, key_);
    SavingsSigned differing = message;
    differing.digest_2 = sha256("other sums");
    learner_.heard(1, differing);
    ASSERT_TRUE(has_sums(learner_));
    EXPECT_FALSE(has_quorum_2());
    ASSERT_TRUE(tests::holds_soon([&] { return differing_ == 1; }));

    learner_.heard(1, message);
    EXPECT_TRUE(tests::holds_soon(has_quorum_2));
}

TEST_F(SavingsSignerTest, APeersSumsOfNoLeavesAreIgnoredBeforeTheFirstDraft) {
    member_.heard(2, SavingsSigned{});
    ASSERT_TRUE(has_sums(member_));
    EXPECT_EQ(member_.newest()->size, 3U);
}

TEST_F(SavingsSignerTest, LaterBlocksAreLeftOut) {
    for (int i = 0; i < 5; ++i) {
        ledger_.pass(60'000);
        ledger_.grow();
    }
    ASSERT_TRUE(has_sums(member_));
    EXPECT_EQ(member_.newest()->size, 3U);
}

TEST_F(SavingsSignerTest, BlocksOfTheLastSecondsWaitForTheNextPeriod) {
    now_ = ledger_.view()->head().time + 1'000;
    for (int i = 0; i < 20; ++i) {
        member_.tick();
        std::this_thread::yield();
    }
    member_.stop();
    EXPECT_EQ(member_.newest(), nullptr);
}

}  // namespace
}  // namespace tanji::node
