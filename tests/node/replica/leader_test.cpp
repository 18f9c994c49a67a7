#include "ledger/state/execution/parsed_command.h"
#include "one_of_three.h"

#include <algorithm>

// Node 1 leads a cluster of three. Node 2 agrees with everything, and node 3 is away at first.
namespace tanji::node {
namespace {

class LeaderTest : public test::OneOfThree {
protected:
    void apply(consensus::Index, SealedBlockPtr block) override {
        unapplied_.push_back(std::move(block));
    }

    void lead() {
        start();
        while (replica_->status().role != consensus::Role::leader) {
            replica_->tick();
            go_on();
        }
    }

    // Lets node 2 answer and the ledger apply until there is nothing left to do.
    void go_on() {
        settle();
        while (!sent_.empty() || !unapplied_.empty()) {
            for (const auto& [to, message] : std::exchange(sent_, {})) {
                const auto* raft_message = std::get_if<RaftMessage>(&message);
                if (to == 2 && raft_message != nullptr) {
                    agree(raft_message->message);
                }
            }
            for (const SealedBlockPtr& block : std::exchange(unapplied_, {})) {
                ledger::Applied applied;
                applied.block = block->ref.at.index;
                ledger::CommandOutcome outcome;
                outcome.leaf = applied.block;  // one for each block is enough here
                applied.outcomes.assign(block->decoded.commands.size(), outcome);
                executed_.emplace_back(
                    block->decoded.header.time_ms, block->decoded.commands.size()
                );
                replica_->applied(applied, block->decoded, std::nullopt);
            }
            settle();
        }
    }

    void agree(const consensus::Message& message) {
        const consensus::Term term = consensus::term_of(message);
        if (std::holds_alternative<consensus::PreVote>(message)) {
            says(consensus::PreVoteReply{.term = term, .granted = true});
        } else if (std::holds_alternative<consensus::Vote>(message)) {
            says(consensus::VoteReply{.term = term, .granted = true});
        } else if (const auto* append = std::get_if<consensus::Append>(&message)) {
            says(accepting(*append));
        }
    }
    static consensus::AppendReply accepting(const consensus::Append& append) {
        return {
            .term = append.term,
            .accepted = true,
            .index = append.prev.index + append.count,
            .hint = {},
            .conflict = false,
        };
    }

    TimeMs now_ms() const override { return now_; }
    Status check_guards(const ledger::ParsedCommand&, TimeMs) const override { return guard_; }
    TimeMs time_of_next(TimeMs now) const override {
        for (const TimeMs step : steps_) {
            if (executed_.empty() || step > executed_.back().first) {
                return step;
            }
        }
        return now;
    }

    static std::shared_ptr<ledger::ParsedCommand> numbered(std::uint8_t number) {
        auto command = std::make_shared<ledger::ParsedCommand>();
        command->head.id.bytes[0] = number;
        command->envelope.payload_type = ledger::command_payload_type;
        command->envelope.signatures.resize(1);
        return command;
    }
    void submit(std::uint8_t number, std::size_t bytes, bool until_certified = false) {
        auto command = numbered(number);
        command->attachment = Bytes(bytes, 'x');
        replica_->submit(
            command,
            {.done = [](const auto&) {}, .until_certified = until_certified, .deadline = INT64_MAX}
        );
        go_on();
    }

    test::SealedBlocks unapplied_;
    std::vector<std::pair<TimeMs, std::size_t>> executed_;  // times and numbers of commands
    Status guard_;
    std::vector<TimeMs> steps_;
    TimeMs now_ = test::start_ms + 1'000;
};

TEST_F(LeaderTest, LargeBlocksForANodeThatWasAwayTakeSeveralMessages) {
    constexpr std::size_t mib = 1U << 20U;
    lead();
    for (std::uint8_t number = 1; number <= 14; ++number) {
        submit(number, mib);
    }
    const consensus::Index last = replica_->status().last.index;
    ASSERT_EQ(replica_->status().applied, last);
    ASSERT_GT(last, 14);

    replica_->joined(3, 1, {.term = 0, .index = 1});
    const auto answers = [&](const consensus::Message& message) {
        const RaftMessage raft_message = {
            .message = message, .blocks = {}, .last_header = {}, .clock = now_ms()
        };
        replica_->received(3, 1, raft_message, test::SealedBlocks{});
        settle();
    };
    settle();
    consensus::Index reached = 1;
    for (int message = 0; reached < last && !sent_.empty(); ++message) {
        for (const auto& [to, sent] : std::exchange(sent_, {})) {
            const auto* raft_message = std::get_if<RaftMessage>(&sent);
            const auto* append = raft_message != nullptr && to == 3
                                     ? std::get_if<consensus::Append>(&raft_message->message)
                                     : nullptr;
            if (append == nullptr) {
                continue;
            }
            std::size_t bytes = 0;
            for (const BlockBytes& block : raft_message->blocks) {
                bytes += block->size();
            }
            EXPECT_LE(bytes, 2 * mib) << "a message of this size is not sent";
            if (append->prev.index == reached) {
                reached += append->count;
                answers(accepting(*append));
            } else {
                answers(consensus::AppendReply{
                    .term = append->term,
                    .accepted = false,
                    .index = append->prev.index,
                    .hint = {.term = reached == 1 ? 0 : append->term, .index = reached},
                    .conflict = false,
                });
            }
        }
        ASSERT_LT(message, 100);
    }
    EXPECT_EQ(reached, last);
}

TEST_F(LeaderTest, TheNextBlockWaitsForACertificateThatAClientWantsButNotForLong) {
    lead();
    submit(1, 0, true);
    const consensus::Index first = last();
    submit(2, 0, true);
    submit(3, 0, true);
    EXPECT_EQ(last(), first);
    replica_->certified(first + 1);
    go_on();
    EXPECT_EQ(last(), first + 1) << "both commands should be in one block";

    submit(4, 0);
    EXPECT_EQ(last(), first + 1);
    now_ += 50;
    go_on();
    EXPECT_EQ(last(), first + 2) << "nobody may wait for a certificate that does not come";

    submit(5, 0, true);
    const consensus::Index before = last();
    now_ -= 60'000;
    submit(6, 0);
    EXPECT_EQ(last(), before + 1) << "nor because the clock was set back";
}

// Each of them is harmless alone. After the first one, the second would leave nobody who governs.
TEST_F(LeaderTest, TwoSuspensionsEnterBlocksOneAfterTheOther) {
    lead();
    executed_.clear();
    std::vector<Result<Reply>> answers;
    for (const char number : {'1', '2'}) {
        auto command = numbered(static_cast<std::uint8_t>(number));
        command->body = ledger::MemberSuspend{};
        const auto done = [&](const Result<Reply>& answer) {
            answers.push_back(answer);
            guard_ = refuse(ErrorCode::last_governor, "nobody would be left");
        };
        replica_->submit(command, {.done = done, .until_certified = false, .deadline = INT64_MAX});
    }
    go_on();
    ASSERT_EQ(answers.size(), 2U);
    EXPECT_TRUE(answers.front().has_value());
    ASSERT_FALSE(answers.back().has_value());
    EXPECT_EQ(answers.back().error().code, ErrorCode::last_governor);
    ASSERT_EQ(executed_.size(), 1U);
    EXPECT_EQ(executed_.front().second, 1U) << "commands in the only block";
}

// Another node accepted three commands. The ledger's guards refuse the second one here.
TEST_F(LeaderTest, SaysWhyItKeepsACommandOut) {
    lead();
    const auto forward = [&] {
        std::vector<Replica::Forwarded> commands(3);
        for (std::uint8_t i = 0; i < 3; ++i) {
            commands[i].command = numbered(i);
        }
        commands[1].refusal = refuse(ErrorCode::last_governor, "nobody would be left").error();
        sent_.clear();
        replica_->received(3, Forward{.request = 8, .commands = {}}, commands);
        return sent_.empty() ? ForwardReply() : std::get<ForwardReply>(sent_.front().second);
    };
    const ForwardReply reply = forward();
    EXPECT_EQ(reply.code, "refused");
    ASSERT_EQ(reply.refused.size(), 1U);
    EXPECT_EQ(reply.refused.front().command_index, 1U);
    EXPECT_EQ(reply.refused.front().code, "last_governor");
    EXPECT_EQ(reply.refused.front().detail, "nobody would be left");

    executed_.clear();
    go_on();
    ASSERT_EQ(executed_.size(), 1U);
    EXPECT_EQ(executed_.front().second, 2U) << "the others enter a block";
}

// Meanwhile the ledger has changed, so its guards would refuse the command now.
TEST_F(LeaderTest, DoesNotRefuseACommandThatItHasSealed) {
    lead();
    std::vector<Replica::Forwarded> commands(1);
    commands[0].command = numbered(1);
    const auto replies = [&] {
        const std::size_t before = sent_.size();
        replica_->received(3, Forward{.request = 8, .commands = {}}, commands);
        return sent_.size() > before;
    };
    EXPECT_FALSE(replies());
    commands[0].refusal = refuse(ErrorCode::last_governor, "nobody").error();
    EXPECT_FALSE(replies()) << "it waits for its block";
    settle();
    ASSERT_LT(replica_->status().applied, last());
    EXPECT_FALSE(replies()) << "its block is not executed yet";
    go_on();
    EXPECT_TRUE(replies());
}

TEST_F(LeaderTest, AfterALongRestLedgerTimeGoesOnInSteps) {
    lead();
    const TimeMs day = ms_per_day;
    steps_ = {now_ + day, now_ + 2 * day};
    now_ += 60 * day;
    executed_.clear();
    executed_.emplace_back(now_ - 60 * day, 0);
    submit(1, 0);
    const std::vector<std::pair<TimeMs, std::size_t>> expected = {
        {now_ - 60 * day, 0}, {steps_[0], 0}, {steps_[1], 0}, {now_, 1}
    };
    EXPECT_EQ(executed_, expected) << "the command is judged by the present time";
}

// A block after the deadline would abandon the decision that it carries out.
TEST_F(LeaderTest, AJointBlockIsInTimeThoughTheLeaderWasPausedBeforeIt) {
    const TimeMs until = now_ + 3'600'000;
    membership_history_.decision = ledger::OpenDecision{
        .id = {.bytes = {1}}, .base = 1, .voters = {1, 2}, .learners = {}, .leaf = 1, .until = until
    };
    lead();
    ASSERT_EQ(replica_->status().membership.number, 1U);
    const std::size_t before = executed_.size();
    replica_->tick();
    now_ = until + 1;
    go_on();
    ASSERT_GT(replica_->status().membership.number, 1U);
    EXPECT_LT(executed_.at(before).first, until);
}

}  // namespace
}  // namespace tanji::node
