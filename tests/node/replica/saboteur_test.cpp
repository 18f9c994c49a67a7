#include "ledger/state/execution/parsed_command.h"
#include "one_of_three.h"

// Node 2 leads four nodes, and sends blocks that would halt the ledger for good.
namespace tanji::node {
namespace {

class Saboteur : public test::OneOfThree {
protected:
    Saboteur() : OneOfThree({"127.0.0.1:1", "127.0.0.1:2", "127.0.0.1:3", "127.0.0.1:4"}) {}

    // Returns the joint membership that the decision begins with.
    ledger::Membership decide(
        std::vector<std::uint64_t> voters, std::vector<std::uint64_t> learners
    ) {
        membership_history_.decision = ledger::OpenDecision{
            .id = {.bytes = {static_cast<std::uint8_t>(voters.size())}},
            .base = membership_history_.newest().membership.number,
            .voters = std::move(voters),
            .learners = std::move(learners),
            .leaf = 1,
            .until = now_ + ms_per_day,
        };
        return membership_history_.next().value();
    }
    // Of term 2, so that in term 3 it looks like an earlier leader's block.
    SealedBlockPtr seal_ahead(
        std::uint64_t number, const std::optional<consensus::Membership>& membership = {}
    ) {
        const TimeMs right = std::exchange(now_, now_ + ms_per_day / 2);
        auto block = seal(2, number, membership);
        now_ = right;
        return block;
    }
    consensus::Append after_genesis(consensus::Term term) const {
        consensus::Append append;
        append.term = term;
        append.prev = genesis_.at;
        append.prev_hash = genesis_.hash;
        append.commit = 1;
        append.count = 1;
        return append;
    }
    TimeMs now_ms() const override { return now_; }

    TimeMs now_ = test::start_ms + 1'000;
};

TEST_F(Saboteur, AVoterWhoseRemovalIsUncommittedStillChecksTheTime) {
    const auto joint = to_consensus(decide({2, 3, 4}, {}));
    auto final = joint;
    final.number = 3;
    final.old_voters.clear();
    start();
    sends(1, 1, {seal(1, 2, joint), seal(1, 3, final)});
    ASSERT_FALSE(consensus::is_voter(replica_->status().membership, 1));

    says(consensus::Heartbeat{.term = 3, .commit = 1});
    last_ = genesis_;
    says(after_genesis(3), {seal_ahead(1)});
    EXPECT_EQ(events_, std::vector<std::string>{"time_ahead"});
    EXPECT_EQ(last(), 3U);
}

TEST_F(Saboteur, ALearnerChecksTheTimeOfItsLogBeforeItVotes) {
    decide({2, 3, 4}, {1});
    while (const auto next = membership_history_.next()) {
        ASSERT_TRUE(ledger::add_membership(
            membership_history_, {.membership = *next, .block = 1, .leaf = 1, .time = now_}
        ));
    }
    const auto joint = to_consensus(decide({1, 2, 3, 4}, {}));
    start();
    says(consensus::Heartbeat{.term = 3, .commit = 1});
    sends(3, 1, {seal_ahead(joint.number - 1)});
    ASSERT_EQ(last(), 2U);
    sends(3, 1, {seal_ahead(joint.number, joint)});
    EXPECT_EQ(events_, std::vector<std::string>{"time_ahead"});
    EXPECT_EQ(last(), 2U);

    // A timely joint block replaces that log, and a query arrives before it is written.
    last_ = genesis_;
    const RaftMessage message = message_of_2(after_genesis(4));
    replica_->received(2, 1, message, test::SealedBlocks{seal(4, joint.number, joint)});
    replica_->received(3, TimeQuery{});
    EXPECT_EQ(std::get<TimeReply>(sent_.back().second).last_block, now_);
}

TEST_F(Saboteur, ABlockWithMoreCommandsThanAnyLeaderSealsIsNotDecoded) {
    const auto refusal = [&](std::uint32_t count) {
        ledger::BlockHeader header = seal(1, 1)->decoded.header;
        header.command_count = count;
        RaftMessage message;
        message.message = consensus::Append();
        message.blocks = {std::make_shared<const Bytes>(ledger::encode_header(header))};
        return admit(message, header.ledger, cosigner_set_of(membership_history_)).error().message;
    };
    EXPECT_FALSE(refusal(4'096).contains("too many commands"));
    EXPECT_TRUE(refusal(4'097).contains("too many commands"));
}

TEST_F(Saboteur, ABlockOfMalformedCommandsIsReportedOnce) {
    start();
    for (std::uint8_t number = 0; number < 3; ++number) {
        auto command = std::make_shared<ledger::ParsedCommand>();
        command->head.id.bytes[0] = number;
        command->envelope.payload_type = ledger::command_payload_type;
        command->envelope.signatures.resize(1);
        block_builder_.add(command);
    }
    const auto block = seal(1, 1);
    sends(1, 2, {block});
    block->decoded.commands.assign(3, nullptr);
    ledger::Applied applied;
    applied.block = 2;
    applied.size = 1;
    replica_->applied(applied, block->decoded, {});
    EXPECT_EQ(events_, std::vector<std::string>{"leader.fault"});
}

}  // namespace
}  // namespace tanji::node
