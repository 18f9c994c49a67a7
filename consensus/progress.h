// The leader's view of one follower: match index, next index and flow control. In mode `probe` it
// sends one message at a time until it knows where the logs match. In mode `replicate` it pipelines
// messages within an in-flight window, limited in count and bytes. In mode `snapshot` it sends no
// blocks, because those that the follower needs are pruned.
//
// Retransmission timeouts count ticks, not heartbeats. A busy leader sends a heartbeat after every
// commit, and a copy of the blocks for each would congest a follower that is already behind.

#pragma once

#include "consensus/types.h"

#include <deque>

namespace tanji::consensus {

// A learner that is at most this far behind the leader may become a voter.
inline constexpr Index caught_up_blocks = 256;

class Progress {
public:
    enum class Mode : std::uint8_t { probe, replicate, snapshot };

    Progress(Index next, Incarnation incarnation) : next_(next), incarnation_(incarnation) {}

    Mode mode() const { return mode_; }
    // The last block known to be durable and equal on the follower.
    Index match() const { return match_index_; }
    Index next() const { return next_; }  // the next block to send
    Incarnation incarnation() const { return incarnation_; }
    std::uint64_t read() const { return read_; }  // the highest read number that it answered

    // The last commit index sent to the follower.
    Index sent_commit() const { return sent_commit_; }
    void set_sent_commit(Index committed) { sent_commit_ = committed; }

    bool may_send(const Limits& limits) const;
    void sent(Index first, std::uint64_t count, std::uint64_t bytes);
    // The follower has everything up to `index`. Returns true if that is new.
    bool accepted(Index index);
    // The follower refused the blocks after `prev`, and the logs may be equal at `meet`. Returns
    // true if the leader should try there, and false for an outdated answer.
    bool refused(Index prev, Index meet);
    // The follower cannot take the blocks after `prev` yet.
    void deferred(Index prev) { probe_answered_ = probe_answered_ || prev + 1 == next_; }
    void tick() { ++waited_ticks_; }
    // After a timeout, starts again after the last acknowledged block.
    void retry_window();
    // Allows another probe if the last one was answered or timed out, with exponential backoff.
    void retry_probe();
    void needs_snapshot() { mode_ = Mode::snapshot; }
    // The follower has the state at `index`. Continues there.
    void has_snapshot(Index index);
    // The follower has a new process. It may have lost blocks that it had not acknowledged.
    void joined(Incarnation incarnation);

    // heard() notes a message from the follower. take_recent_active() tells whether there was one
    // since the last call.
    void heard() { heard_ = true; }
    bool take_recent_active();
    void ack_read(std::uint64_t number);
    // Counts the heartbeat rounds in a row in which the follower was close behind the leader.
    void count_round(bool close) { close_rounds_ = close ? close_rounds_ + 1 : 0; }
    bool is_caught_up() const { return close_rounds_ >= 3; }
    // Called for every heartbeat that was answered. Returns true if the follower acknowledged
    // nothing new since the last call.
    bool take_stalled();

private:
    void become_probe(Index next);

    struct Inflight {
        Index last = 0;
        std::uint64_t bytes = 0;
    };

    Mode mode_ = Mode::probe;
    Index match_index_ = 0;
    Index next_;
    Index sent_commit_ = 0;
    Incarnation incarnation_;
    bool probe_sent_ = false;
    bool probe_answered_ = false;
    std::uint64_t probe_timeout_ticks_ = 1;
    std::uint64_t waited_ticks_ = 0;  // for the next answer
    std::deque<Inflight> inflights_;
    std::uint64_t inflight_bytes_ = 0;
    bool heard_ = false;
    std::uint32_t close_rounds_ = 0;
    std::uint64_t read_ = 0;
    Index last_match_index_ = 0;  // value of match_index_ at the last call of take_stalled()
};

}  // namespace tanji::consensus
