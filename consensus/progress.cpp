#include "consensus/progress.h"

#include <algorithm>
#include <utility>

namespace tanji::consensus {
namespace {

constexpr std::uint64_t probe_timeout_ticks_max = 20;  // one second
constexpr std::uint64_t window_timeout_ticks = 60;

}  // namespace

bool Progress::may_send(const Limits& limits) const {
    switch (mode_) {
        case Mode::probe:
            return !probe_sent_;
        case Mode::replicate:
            return inflights_.size() < limits.append_messages &&
                   inflight_bytes_ < limits.append_bytes;
        case Mode::snapshot:
            return false;
    }
    return false;
}

void Progress::sent(Index first, std::uint64_t count, std::uint64_t bytes) {
    if (inflights_.empty()) {
        waited_ticks_ = 0;
    }
    if (mode_ == Mode::probe) {
        probe_sent_ = true;
        probe_answered_ = false;
        return;
    }
    if (count > 0) {
        inflights_.push_back({.last = first + count - 1, .bytes = bytes});
        inflight_bytes_ += bytes;
        next_ = first + count;
    }
}

bool Progress::accepted(Index index) {
    const bool news = index > match_index_;
    if (news) {
        waited_ticks_ = 0;
    }
    match_index_ = std::max(match_index_, index);
    next_ = std::max(next_, match_index_ + 1);
    if (mode_ == Mode::probe && index + 1 >= next_) {
        mode_ = Mode::replicate;
        probe_sent_ = false;
    }
    while (!inflights_.empty() && inflights_.front().last <= match_index_) {
        inflight_bytes_ -= inflights_.front().bytes;
        inflights_.pop_front();
    }
    return news;
}

bool Progress::refused(Index prev, Index meet) {
    // `match` never decreases, and only the answer to the current probe counts.
    if (prev < match_index_ || mode_ == Mode::snapshot ||
        (mode_ == Mode::probe && prev + 1 != next_)) {
        return false;
    }
    if (mode_ == Mode::replicate && prev < meet && meet < next_) {
        return false;  // a duplicate, refused before the original was synced and acknowledged
    }
    const Index next = std::max(match_index_, meet) + 1;
    if (mode_ == Mode::probe && next == next_) {
        deferred(prev);  // a second attempt now would be refused again
        return false;
    }
    become_probe(next);
    return true;
}

void Progress::retry_window() {
    if (waited_ticks_ >= window_timeout_ticks) {
        become_probe(match_index_ + 1);
    }
}

void Progress::retry_probe() {
    if (probe_answered_ && waited_ticks_ > 0) {
        probe_sent_ = false;
    } else if (waited_ticks_ >= probe_timeout_ticks_) {
        probe_sent_ = false;
        probe_timeout_ticks_ = std::min(2 * probe_timeout_ticks_, probe_timeout_ticks_max);
    }
}

void Progress::has_snapshot(Index index) {
    if (mode_ == Mode::snapshot) {
        become_probe(std::max(match_index_, index) + 1);
    }
}

void Progress::joined(Incarnation incarnation) {
    const Index next = next_;
    if (incarnation != incarnation_) {
        incarnation_ = incarnation;
        match_index_ = 0;
        last_match_index_ = 0;
        read_ = 0;
        close_rounds_ = 0;
        become_probe(next);
    } else {
        become_probe(mode_ == Mode::replicate ? match_index_ + 1 : next);
    }
}

bool Progress::take_recent_active() {
    return std::exchange(heard_, false);
}

void Progress::ack_read(std::uint64_t number) {
    read_ = std::max(read_, number);
}

bool Progress::take_stalled() {
    return std::exchange(last_match_index_, match_index_) == match_index_;
}

void Progress::become_probe(Index next) {
    mode_ = Mode::probe;
    probe_sent_ = false;
    probe_timeout_ticks_ = 1;
    next_ = next;
    inflights_.clear();
    inflight_bytes_ = 0;
}

}  // namespace tanji::consensus
