#include "ledger/state/execution/parsed_command.h"
#include "one_of_three.h"

#include <fmt/format.h>

// Node 2 leads, and node 1 passes commands of its clients on to it. Some come back.
namespace tanji::node {
namespace {

using std::string_literals::operator""s;

class CommandForwarding : public test::OneOfThree {
protected:
    void SetUp() override {
        start();
        follow(1);
    }

    // Node 2 leads that term.
    void follow(consensus::Term term) {
        term_ = term;
        says(consensus::Heartbeat{.term = term, .commit = 1, .read = 0});
        ASSERT_EQ(replica_->status().leader, 2U);
    }
    void submit(std::uint8_t number) {
        auto command = std::make_shared<ledger::ParsedCommand>();
        command->head.id.bytes[0] = number;
        command->envelope.payload_type = ledger::command_payload_type;
        command->envelope.signatures.resize(1);
        const auto done = [this, number](const Result<Reply>& reply) {
            answers_.push_back(fmt::format(
                "{} {}: {}",
                number,
                name_of(reply ? ErrorCode::internal : reply.error().code),
                reply ? "" : reply.error().detail
            ));
        };
        replica_->submit(
            command, {.done = done, .until_certified = false, .deadline = now_ + 30'000}
        );
    }
    // The newest request with commands that was sent to the leader. 0: none since the last call.
    std::uint64_t request() {
        settle();
        std::uint64_t newest = 0;
        for (const auto& [to, message] : std::exchange(sent_, {})) {
            if (const auto* forward = std::get_if<Forward>(&message)) {
                newest = forward->request;
            }
        }
        return newest;
    }
    void comes_back(std::uint64_t request, const std::string& code) {
        replica_->received(2, ForwardReply{.request = request, .code = code, .leader = 2});
    }
    void pass(TimeMs time) {
        now_ += time;
        replica_->tick();
        says(consensus::Heartbeat{.term = term_, .commit = 1, .read = 0});
    }
    TimeMs now_ms() const override { return now_; }

    consensus::Term term_ = 0;
    std::vector<std::string> answers_;
    TimeMs now_ = test::start_ms + 1'000;
};

TEST_F(CommandForwarding, TheClientGetsTheLeadersRefusalAtOnce) {
    submit(1);
    submit(2);
    submit(3);
    ForwardReply reply = {.request = request(), .code = "refused", .leader = 2};
    reply.refused.push_back({
        .command_index = 1,
        .code = "last_governor",
        .detail = "nobody would be left who can decide",
        .pointer = {},
        .reason = {},
        .pattern = {},
        .values = {},
    });
    replica_->received(2, reply);
    EXPECT_EQ(answers_, std::vector{"2 last_governor: nobody would be left who can decide"s});
    pass(900);
    EXPECT_EQ(request(), 0U) << "the leader took the others";
}

// The leader asks the other nodes for them.
TEST_F(CommandForwarding, MissingRecordsMayComeWithinTwoSeconds) {
    submit(1);
    const auto refuse = [&] {
        ForwardReply reply = {.request = request(), .code = "refused", .leader = 2};
        ASSERT_NE(reply.request, 0U);
        reply.refused.push_back({
            .command_index = 0,
            .code = "records_missing",
            .detail = "this node lacks the records",
            .pointer = {},
            .reason = {},
            .pattern = {},
            .values = {},
        });
        replica_->received(2, reply);
    };
    refuse();
    pass(1'900);
    refuse();
    EXPECT_TRUE(answers_.empty());
    pass(100);
    refuse();
    EXPECT_EQ(answers_, std::vector{"1 records_missing: this node lacks the records"s});
}

TEST_F(CommandForwarding, OnlyTheLeaderRefuses) {
    submit(1);
    const ForwardReply reply = {.request = request(), .code = "overloaded", .leader = 2};
    replica_->received(3, reply);
    EXPECT_TRUE(answers_.empty());
    replica_->received(2, reply);
    EXPECT_EQ(answers_.size(), 1U);
}

// A newer leader may refuse for a reason that this program has no code for.
TEST_F(CommandForwarding, AnUnknownRefusalIsNoAnswer) {
    submit(1);
    ForwardReply reply = {.request = request(), .code = "refused", .leader = 2};
    reply.refused.push_back({
        .command_index = 0,
        .code = "moon_phase",
        .detail = {},
        .pointer = {},
        .reason = {},
        .pattern = {},
        .values = {},
    });
    replica_->received(2, reply);
    EXPECT_TRUE(answers_.empty());
}

TEST_F(CommandForwarding, ANewLeaderHasTimeToTakeOverFromOneThatIsLowOnDisk) {
    submit(1);
    for (int i = 0; i < 40; ++i) {
        const std::uint64_t sent = request();
        ASSERT_NE(sent, 0U) << i;
        comes_back(sent, "storage_full");
        EXPECT_TRUE(answers_.empty());
        pass(50);
    }
    comes_back(request(), "storage_full");
    EXPECT_EQ(answers_, std::vector{"1 storage_full: the leader is low on disk space"s});
}

// It may be in a block that this node has not seen.
TEST_F(CommandForwarding, ACommandThatAnEarlierLeaderMayHaveIsSentOn) {
    submit(1);
    ASSERT_NE(request(), 0U);
    follow(2);
    comes_back(request(), "overloaded");
    EXPECT_TRUE(answers_.empty());
    pass(50);
    EXPECT_NE(request(), 0U);
}

TEST_F(CommandForwarding, ANodeThatIsLowOnDiskPassesCommandsOnWhileItTakesBlocks) {
    replica_->set_disk_space(DiskSpace::low);
    submit(1);
    EXPECT_NE(request(), 0U);
    replica_->set_disk_space(DiskSpace::full);
    submit(2);
    EXPECT_EQ(request(), 0U);
    EXPECT_EQ(answers_, std::vector{"2 storage_full: this node is low on disk space"s});
}

}  // namespace
}  // namespace tanji::node
