#pragma once

#include "tests/simulation/timeline.h"

#include <cstdint>
#include <string>

namespace tanji::simulation {

// How a dishonest node changes its messages. It keeps its own promises otherwise.
enum class Lie : std::uint8_t {
    none,
    fork,            // sends different blocks to different nodes
    forged_command,  // seals a command that its client never signed
    replay,          // repeats commands
    false_commit,    // claims that uncommitted blocks are committed
    wrong_root,      // claims and requests roots that its tree does not have
    clock_ahead,     // seals blocks with a time in the future
    withhold,        // neither cosigns nor forwards certificates
    long_log,        // claims a longer log than it has, as a candidate
};
inline constexpr std::uint64_t lies = 8;
std::string name_of(Lie lie);

// Everything that a seed decides: sizes, and which faults are possible.
struct Weather {
    std::uint64_t voters = 3;
    std::uint64_t learners = 0;

    // Network, per message or per second
    std::uint64_t loss_ppm = 0;
    std::uint64_t duplicate_ppm = 0;
    Micros delay_min = 100;
    Micros delay_mean = 1'000;
    std::uint64_t capacity = 1'000'000;  // messages on their way for each link
    std::uint64_t cut_ppm = 0;
    std::uint64_t heal_ppm = 100'000;
    bool one_way = false;
    bool swizzle = false;
    std::uint64_t reset_ppm = 0;

    // Disks
    Micros sync_mean = 300;
    std::uint64_t slow_disk_ppm = 0;   // a disk becomes a hundred times slower
    std::uint64_t damage_ppm = 0;      // per restart
    std::uint64_t lost_ppm = 0;        // per restart
    Micros flush_every = 30 * second;  // flushes of the ledger
    bool canary = false;               // writes are reported before they are synced

    // Processes and clocks
    std::uint64_t crash_ppm = 0;
    std::uint64_t storm_ppm = 0;  // all nodes crash at the same time
    Micros restart_max = second;
    std::uint64_t pause_ppm = 0;
    Micros pause_max = 60 * second;
    std::uint64_t tick_skew_ppm = 0;   // 1,000,000: between half and double speed
    std::int64_t clock_offset_ms = 0;  // maximum in both directions
    std::int64_t drift_ppm = 0;        // maximum in both directions
    std::uint64_t jump_ppm = 0;
    std::int64_t jump_ms = 0;
    std::uint64_t time_server_ppm = 0;  // all clocks are ahead for some seconds
    std::int64_t time_server_ms = 0;
    std::uint64_t transfer_ppm = 0;

    // Requests
    std::uint64_t questions = 200;  // per 1,000 seconds
    std::uint64_t burst = 4;        // maximum at the same time
    std::uint64_t accounts = 16;

    // Limits
    std::uint64_t inflight_blocks = 8;
    std::uint64_t append_messages = 16;
    std::uint64_t blocks_per_append = 64;
    std::int64_t certify_interval_ms = 50;
    std::int64_t refresh_ms = 60'000;

    Lie lie = Lie::none;
    std::uint64_t liar = 0;
    std::uint64_t usurper = 0;  // the node that claims terms without an election; 0: none

    // Membership
    std::uint64_t decide_ppm = 0;  // governance changes the membership
    std::uint64_t spares = 0;      // nodes that may join
    bool harsh = false;            // faults happen during membership changes
    bool abandons = false;         // one decision expires

    // Snapshots
    std::uint64_t snapshot_every = 0;  // blocks; 0: no snapshots, and nothing is pruned
    std::uint64_t keep_blocks = 0;
    bool purge_cycle = false;      // as with storage.purge_cycle_from_mb = 0
    bool whole_snapshots = false;  // written, offered, checked and loaded by the node's own code

    std::string text() const;
};

Weather draw_weather(std::uint64_t seed);

}  // namespace tanji::simulation
