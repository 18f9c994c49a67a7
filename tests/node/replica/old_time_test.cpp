#include "tests/node/replica/one_of_three.h"

// A node whose clock was behind keeps the old time for a while when the clock is right again
// (Holdover). It refuses the blocks of the others as too new, and only their clocks can tell it.
namespace tanji::node {
namespace {

class StaleBlockTime : public test::OneOfThree {
protected:
    TimeMs now_ms() const override { return now_; }
    void others_reached(TimeMs time) override { others_ = time; }

    TimeMs now_ = test::start_ms + 1'000;
    TimeMs others_ = 0;  // the newest time that the others have reached
};

// Where this node is needed, no block is committed, and there is a new leader every few seconds.
TEST_F(StaleBlockTime, ANodeHearsTheClocksOfLeadersWhoseBlocksItRefuses) {
    constexpr TimeMs ahead = ms_per_day;
    constexpr consensus::Term terms = 20;
    constexpr int beats = 20;
    start();
    for (consensus::Term term = 1; term <= terms && others_ == 0; ++term) {
        last_ = genesis_;
        now_ += ahead;
        const SealedBlockPtr block = seal(term, 1);
        now_ -= ahead;
        sends(term, 1, {block});
        ASSERT_EQ(events_.back(), "time_ahead");
        for (int beat = 0; beat < beats && others_ == 0; ++beat) {
            now_ += 100;
            RaftMessage raft_message =
                message_of_2(consensus::Heartbeat{.term = term, .commit = 1});
            raft_message.clock = now_ + ahead;
            replica_->received(2, 1, raft_message, test::SealedBlocks());
            replica_->tick();
            settle();
        }
    }
    EXPECT_EQ(others_, now_ + ahead);
}

TEST_F(StaleBlockTime, AFollowerAsksTheOthersBeforeItBlamesItsOwnClock) {
    start();
    RaftMessage heartbeat = message_of_2(consensus::Heartbeat{.term = 1, .commit = 1, .read = 0});
    for (int beat = 0; beat < 300; ++beat) {
        now_ += 100;
        heartbeat.clock = now_ - ms_per_day;
        replica_->received(2, 1, heartbeat, test::SealedBlocks());
        replica_->tick();
        settle();
        for (const auto& [to, message] : std::exchange(sent_, {})) {
            if (std::holds_alternative<TimeQuery>(message)) {
                replica_->received(to, TimeReply{.clock = now_});
            }
        }
    }
    EXPECT_EQ(events_, std::vector<std::string>{});
}

TEST_F(StaleBlockTime, AnUnsolicitedClockIsIgnored) {
    start();
    for (int beat = 0; beat < 300; ++beat) {
        now_ += 100;
        replica_->received(2, TimeReply{.clock = now_ - ms_per_day});
        replica_->tick();
        settle();
    }
    EXPECT_EQ(events_, std::vector<std::string>{});
}

}  // namespace
}  // namespace tanji::node
