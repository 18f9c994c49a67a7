#include "ledger/state/execution/parsed_command.h"
#include "one_of_three.h"

#include <algorithm>

// What a node still does while its ledger waits for missing records.
namespace tanji::node {
namespace {

class BlockedLedger : public test::OneOfThree {
protected:
    void SetUp() override {
        start();
        replica_->set_blocked("block 2 needs the records of a batch");
    }
    void ticks(int count) {
        for (int i = 0; i < count; ++i) {
            replica_->tick();
            settle();
        }
    }
    bool stands() {
        sent_.clear();
        ticks(60);
        return std::ranges::any_of(sent_, [](const auto& sent) {
            const auto* raft_message = std::get_if<RaftMessage>(&sent.second);
            return raft_message != nullptr &&
                   std::holds_alternative<consensus::PreVote>(raft_message->message);
        });
    }
};

// Ticks remove the waiting blocks from memory. New blocks must still be accepted after them.
TEST_F(BlockedLedger, GoesOnAcceptingBlocks) {
    for (consensus::Index next = 2; next <= 100; ++next) {
        sends(1, last(), {seal(1, 1)});
        ticks(1);
        ASSERT_EQ(last(), next);
    }
    EXPECT_EQ(replica_->status().committed, 99U);
    EXPECT_EQ(replica_->status().applied, 1U);
}

TEST_F(BlockedLedger, CampaignsOnlyIfNobodyElseLeads) {
    EXPECT_FALSE(stands());
    ticks(60);
    EXPECT_TRUE(stands());
}

TEST_F(BlockedLedger, CampaignsAgainOnceTheRecordsAreBack) {
    EXPECT_FALSE(stands());
    replica_->set_blocked("");
    EXPECT_TRUE(stands());
}

TEST_F(BlockedLedger, TakesNoCommandsAndSaysWhy) {
    std::optional<Error> refused;
    const auto done = [&](const Result<Reply>& reply) { refused = reply.error(); };
    replica_->submit(
        std::make_shared<ledger::ParsedCommand>(),
        {.done = done, .until_certified = false, .deadline = now_ms()}
    );
    ASSERT_TRUE(refused);
    EXPECT_EQ(refused->code, ErrorCode::records_missing);
    EXPECT_EQ(refused->detail, "block 2 needs the records of a batch");
}

}  // namespace
}  // namespace tanji::node
