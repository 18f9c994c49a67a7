#include "ledger/state/execution/parsed_command.h"
#include "ledger/state/store/schema.h"
#include "one_of_three.h"

#include <algorithm>

// Node 2 leads and sends nothing but heartbeats. Node 3 is the other follower.
namespace tanji::node {
namespace {

class StalledLeader : public test::OneOfThree {
protected:
    void SetUp() override {
        start();
        pass(1);
    }

    static std::shared_ptr<ledger::ParsedCommand> command(std::uint8_t number) {
        auto made = std::make_shared<ledger::ParsedCommand>();
        made->head.id.bytes[0] = number;
        made->head.type = "redemption.confirm";
        made->envelope.payload_type = ledger::command_payload_type;
        made->envelope.signatures.resize(1);
        return made;
    }
    void submit(std::uint8_t number) {
        const auto done = [this](const Result<Reply>& reply) {
            answer_ = name_of(reply.error().code);
        };
        replica_->submit(command(number), {.done = done, .deadline = now_ + 30'000});
        settle();
    }
    void pass(int seconds) {
        for (int tick = 0; tick < 20 * seconds; ++tick) {
            now_ += 50;
            replica_->tick();
            says(consensus::Heartbeat{.term = std::max<consensus::Term>(term(), 1), .commit = 1});
        }
    }
    template <typename Message>
    std::vector<Message> sent_to(consensus::NodeId node) const {
        std::vector<Message> found;
        for (const auto& [to, message] : sent_) {
            if (to == node && std::holds_alternative<Message>(message)) {
                found.push_back(std::get<Message>(message));
            }
        }
        return found;
    }
    // The leader refuses the last command.
    void refuses(const std::string& code) {
        ForwardReply reply = {.request = sent_to<Forward>(2).back().request, .code = code};
        if (code != "overloaded") {
            reply.refused.emplace_back().code = std::exchange(reply.code, "refused");
        }
        replica_->received(2, reply);
    }
    void grow_tree() { replica_->restore_head({.block = 1, .size = 1, .root = {}, .time_s = 0}); }
    bool complains() const { return !replica_->complaint().empty(); }
    consensus::Term term() const { return replica_->status().term; }

    TimeMs now_ms() const override { return now_; }
    LeaderDuty duty_for(const ledger::ParsedCommand&, TimeMs) const override { return duty_; }
    bool is_connected(consensus::NodeId) const override { return are_connected_; }

    TimeMs now_ = test::start_ms + 1'000;
    LeaderDuty duty_ = LeaderDuty::commit_or_refuse;
    bool are_connected_ = true;
    std::string answer_;
};

TEST_F(StalledLeader, ACommandIsPassedOnAfterFiveSecondsAndComplainedOfAfterTen) {
    submit(1);
    pass(4);
    EXPECT_TRUE(sent_to<OverdueCommand>(3).empty());
    pass(1);
    EXPECT_EQ(sent_to<OverdueCommand>(3).size(), 1U);
    pass(4);
    EXPECT_TRUE(sent_to<Complaint>(3).empty());
    pass(5);
    EXPECT_EQ(sent_to<Complaint>(3).size(), 5U);
    EXPECT_EQ(replica_->status().leader, 2U);
    EXPECT_EQ(events_, std::vector<std::string>{"leader.stalled"});
}

TEST_F(StalledLeader, OnlyRecentComplaintsOfAMajorityOfFollowersEndTheTerm) {
    replica_->received(3, Complaint{.term = 1});
    submit(1);
    pass(10);
    replica_->received(2, Complaint{.term = 1});
    replica_->received(3, Complaint{.term = 0});
    replica_->received(4, Complaint{.term = 1});
    EXPECT_EQ(term(), 1U);
    replica_->received(3, Complaint{.term = 1});
    replica_->received(3, Complaint{.term = 9});
    EXPECT_EQ(term(), 2U);
}

TEST_F(StalledLeader, TheTimeoutDoublesUntilAChangeHelps) {
    grow_tree();
    pass(11);
    replica_->received(3, Complaint{.term = 1});
    pass(19);
    EXPECT_FALSE(complains());
    pass(2);
    EXPECT_TRUE(complains());
    replica_->certified(1);
    pass(1);
    EXPECT_FALSE(complains());
    submit(1);
    pass(10);
    EXPECT_TRUE(complains());
}

TEST_F(StalledLeader, NoCertificateIsExpectedWithoutAQuorum) {
    are_connected_ = false;
    grow_tree();
    pass(20);
    EXPECT_FALSE(complains());
}

TEST_F(StalledLeader, TimersPauseWhileThisNodeAppliesABlock) {
    sends(1, 2, {seal(1, 1)});
    submit(1);
    grow_tree();
    pass(20);
    EXPECT_FALSE(complains());
}

TEST_F(StalledLeader, AJumpOfTheClockIsNoWait) {
    submit(1);
    grow_tree();
    pass(1);
    now_ += ms_per_day;
    pass(1);
    EXPECT_FALSE(complains());
}

TEST_F(StalledLeader, ARefusedCommandIsNeitherTimedNorPassedOn) {
    submit(1);
    pass(2);
    refuses("left_out");
    EXPECT_EQ(answer_, "left_out");
    submit(2);
    refuses("of_a_later_release");
    pass(20);
    EXPECT_FALSE(complains());
    EXPECT_TRUE(sent_to<OverdueCommand>(3).empty());
}

TEST_F(StalledLeader, TheClientOfAPassedOnCommandGetsNoRefusal) {
    submit(1);
    pass(6);
    refuses("left_out");
    pass(24);
    EXPECT_EQ(answer_, "outcome_unknown");
    EXPECT_FALSE(complains());
}

TEST_F(StalledLeader, AFinalRefusalOfASaleIsSilence) {
    submit(1);
    refuses("forbidden");
    pass(10);
    EXPECT_EQ(answer_, "");
    EXPECT_TRUE(complains());
}

TEST_F(StalledLeader, AnOverdueReadGoesThroughTheOthersAndIsTimedBeyondItsDeadline) {
    const auto done = [this](const auto& index) { answer_ = index ? "read" : "expired"; };
    replica_->read(done, now_ + 2'000, {});
    settle();
    replica_->received(3, ReadIndexReply{sent_to<ReadIndex>(2).back().request, 1});
    pass(11);
    EXPECT_EQ(answer_, "expired") << "node 3 had not been asked";
    EXPECT_FALSE(replica_->can_read());
    EXPECT_TRUE(complains());
    replica_->received(3, ReadIndexReply{sent_to<ReadIndex>(3).at(0).request, 1});
    pass(2);
    EXPECT_TRUE(complains()) << "that answer came too late for any read";
    replica_->received(3, ReadIndexReply{sent_to<ReadIndex>(3).back().request, 1});
    pass(1);
    EXPECT_TRUE(replica_->can_read());
    EXPECT_FALSE(complains());
}

TEST(LinearizableReads, ALateAnswerConfirmsOnlyTheReadsBeforeItsQuery) {
    LinearizableReads reads;
    std::string granted;
    reads.add([&](const auto&) { granted += "first"; }, INT64_MAX, {});
    const ReadIndex query = reads.next_read_index_request(2, 0).value();
    reads.add([&](const auto&) { granted += "second"; }, INT64_MAX, {});
    ASSERT_TRUE(reads.next_read_index_request(2, 1'000));
    reads.heard({.request = query.request, .index = 7});
    reads.applied(7);
    EXPECT_EQ(granted, "first");

    reads.advance_timer(1'000, 2'000);
    reads.heard({.request = query.request, .index = 7});
    EXPECT_TRUE(reads.is_overdue()) << "the repeated answer confirmed nothing";
}

TEST_F(StalledLeader, OverloadWithoutCommitsIsSilence) {
    submit(1);
    refuses("overloaded");
    EXPECT_EQ(std::exchange(answer_, ""), "overloaded");
    pass(2);
    submit(2);
    refuses("overloaded");
    pass(10);
    EXPECT_EQ(answer_, "");
    EXPECT_TRUE(complains());
}

TEST_F(StalledLeader, OneAdmissibleCommandOfAPeerIsTimedWhileItIsPending) {
    replica_->received_overdue(3, {.command = nullptr, .refusal = {}});
    replica_->received_overdue(3, {.command = command(1), .refusal = Error()});
    replica_->received_overdue(4, {.command = command(2), .refusal = {}});
    replica_->received_overdue(3, {.command = command(3), .refusal = {}});
    replica_->received_overdue(3, {.command = command(4), .refusal = {}});
    pass(10);
    const Forward forward = sent_to<Forward>(2).at(0);
    ASSERT_EQ(forward.parsed.size(), 1U);
    EXPECT_EQ(forward.parsed.front()->head.id, command(3)->head.id);
    EXPECT_TRUE(sent_to<OverdueCommand>(3).empty());
    EXPECT_TRUE(complains());
    duty_ = LeaderDuty::none;
    pass(1);
    EXPECT_FALSE(complains());
}

TEST_F(StalledLeader, OwesOnlyPendingSmallCommandsAndMayNotRefuseGovernors) {
    const auto store = ledger::make_memory_store();
    ledger::Ledger founded(*store, [](BlockIndex) { return std::optional<Bytes>(); });
    const Bytes genesis = ledger::genesis_block(alliance_.file, alliance_.genesis.time);
    ASSERT_TRUE(founded.apply(*ledger::decode_block(genesis, {})));
    const auto asked = command(1);
    const auto duty = [&] { return leader_duty(*store, *asked, now_); };
    asked->head.not_after = now_;
    EXPECT_EQ(duty(), LeaderDuty::none) << "an unknown key";

    auto key = *std::ranges::find(alliance_.genesis.keys, true, &ledger::KeyRow::governor);
    asked->envelope.signatures.front().keyid = key_id(key.key);
    asked->verified_with = {key.key};
    asked->body = ledger::MembershipDecide();
    EXPECT_EQ(duty(), LeaderDuty::commit);
    key.governor = false;
    store->write({{ledger::schema::key(key_id(key.key)), encode(key)}});
    EXPECT_EQ(duty(), LeaderDuty::commit_or_refuse);
    EXPECT_EQ(leader_duty(*store, *asked, now_ + 1), LeaderDuty::none) << "expired";
    asked->attachment = "records";
    EXPECT_EQ(duty(), LeaderDuty::none);
    asked->attachment.clear();
    store->write({{ledger::schema::command(asked->head.id), Bytes("row")}});
    EXPECT_EQ(duty(), LeaderDuty::none) << "executed";
}

TEST_F(StalledLeader, ATermAboveTheClockIsDroppedWithoutABanUntilTheClockReachesIt) {
    const consensus::Heartbeat high = {.term = 1'000 * static_cast<consensus::Term>(now_) + 1};
    says(high);
    EXPECT_EQ(term(), 1U);
    EXPECT_TRUE(hung_up_.empty());
    pass(1);
    says(high);
    EXPECT_EQ(term(), high.term);
}

TEST(TermCeiling, FollowsTheOthersClocksOnlyIfTheyAreBehind) {
    ClockSkewMonitor clocks(2'000);
    clocks.heard(2, 4'000, 9'000);
    EXPECT_EQ(clocks.term_ceiling(9'000), 4'000'000U);
    clocks.heard(2, INT64_MAX, 9'000);
    EXPECT_EQ(clocks.term_ceiling(9'000), 9'000'000U);
    clocks.heard(2, INT64_MIN, 9'000);
    EXPECT_EQ(clocks.offset(9'000), 9'000);
    EXPECT_EQ(clocks.term_ceiling(20'000), 20'000'000U) << "a lie expires";
}

}  // namespace
}  // namespace tanji::node
