// ReadIndex (Raft thesis, §6.4): linearizable reads without a log entry and without trust in
// clocks. The leader batches waiting reads into a round, notes its commit index and sends a
// heartbeat with a new number. If a majority answers that number or a later one, there was no newer
// leader when the round began. Answers to older numbers do not count.

#pragma once

#include "consensus/types.h"

#include <deque>
#include <functional>
#include <vector>

namespace tanji::consensus {

class ReadIndexQueue {
public:
    void add(ReadTicket ticket) { waiting_.push_back(ticket); }
    bool waits() const { return !waiting_.empty(); }
    bool is_open() const { return !rounds_.empty(); }
    // The highest number used so far; 0: none.
    std::uint64_t number() const { return number_; }
    // The read index of the open round; 0: none.
    Index index() const { return rounds_.empty() ? 0 : rounds_.back().index; }

    // Starts a round with all waiting reads, at the last block that any node may have committed.
    void open_round(Index committed);

    struct Granted {
        ReadTicket ticket = 0;
        Index index = 0;
    };
    // Removes and returns the reads of all confirmed rounds.
    std::vector<Granted> take_confirmed(const std::function<bool(std::uint64_t)>& is_confirmed);
    // Removes and returns all reads, because this node no longer leads.
    std::vector<ReadTicket> take_all();

private:
    struct Round {
        std::uint64_t number = 0;
        Index index = 0;
        std::vector<ReadTicket> tickets;
    };
    std::vector<ReadTicket> waiting_;
    std::deque<Round> rounds_;
    std::uint64_t number_ = 0;
};

}  // namespace tanji::consensus
