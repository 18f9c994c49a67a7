#pragma once

#include "tests/model/act.h"

#include <cstdint>
#include <string>
#include <string_view>
#include <vector>

// Years of an alliance as a list of moments. A story follows from its seed alone (author.h), and it
// can be played without some of its parts.
namespace tanji::simulation {

// What happens besides commands.
struct Event {
    enum class Kind : std::uint8_t {
        clocks_off,    // all clocks are wrong during this moment, by the same time
        clock_off,     // the clock of one node is wrong
        restart,       // one node starts again
        state_lost,    // one node loses its log and its ledger, but not its keys and its mark
        node_joins,    // a member gets a node
        node_changes,  // a member replaces its node by a new one
        node_leaves,
        busy,  // many small blocks
        power_cut,
        away,       // one node, while a majority goes on
        cut_off,    // the same, but the node runs and reaches nobody
        wrong_day,  // the clock of one node stays wrong
        disk_full,
        disks_full,  // of all nodes, because they fill at the same pace
        node_moves,
        new_rules,  // for ledgers that began with rules 1
        event_key,
        rules_3,      // at most once in a life
        history_set,  // `count` days
    };
    Kind kind = Kind::restart;
    std::uint64_t which = 0;  // chooses the node
    TimeMs by = 0;            // of a wrong clock
    // Of blocks, or of moments for which a trouble lasts. For changes of nodes, 0: the next moment
    // comes before they are done.
    std::uint64_t count = 0;
};
inline constexpr std::uint64_t event_kinds = 19;
std::string text_of(const Event& event);

struct Moment {
    TimeMs at = 0;
    std::vector<Event> events;
    std::vector<model::Act> acts;
};

struct Story {
    std::uint64_t rules = 2;
    std::uint64_t crowd = 1;  // people behind a public sum, from rules 3 on
    std::uint64_t voters = 1;
    std::uint64_t snapshot_every = 10;  // blocks
    std::uint64_t keep_blocks = 1;
    std::uint64_t delay_ms = 1;  // of messages between nodes
    TimeMs governors_until = 0;  // genesis ends their keys then; 0: never
    std::vector<Moment> moments;
    std::vector<std::string> keys;  // the names of all keys of members
};

// Leaves out what is known to stop an alliance, so that other faults can be found: `nodes` that
// come and go, `clocks` that are all ahead, changed `corrections`, and `governors` whose keys end.
// Returns false if it does not know the word.
bool leave_out(Story& story, std::string_view what);

// The story as lines of text.
std::string text_of(const Story& story);

}  // namespace tanji::simulation
