#pragma once

#include "tests/model/orders.h"
#include "tests/simulation/archivist.h"
#include "tests/simulation/council.h"
#include "tests/simulation/nemesis.h"
#include "tests/simulation/story.h"

#include <algorithm>
#include <fstream>
#include <functional>
#include <map>
#include <memory>
#include <optional>
#include <string>
#include <vector>

namespace tanji::simulation {

inline constexpr std::uint64_t max_nodes = 40;  // in one life, with those that left

// The name from which the keys of a node are made.
std::string node_name(NodeId node);

// The cluster of a story, and the people who use it.
class Life {
public:
    Life(const Story& story, const std::string& trace_file);

    void play(const Moment& moment);

    // All clocks are right, and every node runs.
    void calm();
    // A day without news.
    void pass_day();
    // Runs until `is_done` holds, for at most this time. Returns whether it does.
    bool run(Micros time, const std::function<bool()>& is_done);

    // Sends the same bytes to a node until their outcome is known. Returns the code, or `ok`.
    // Nothing if the time is over: then last_refusal() may say why.
    std::optional<std::string> ask(
        Member& node, const ledger::StoredCommand& command, bool until_certified, Micros time
    );
    const std::string& last_refusal() const { return last_refusal_; }
    // A command that each node may sign, whatever became of the members.
    ledger::StoredCommand observation(NodeId node);
    // All governors sign, as the council counts them. Returns the same as ask().
    std::optional<std::string> decide(Member& node, const Decision& decision, Micros time) {
        return ask_governed(node, "membership.decide", body_of(decision), time);
    }
    // Whether anybody could decide now.
    bool is_governed() const {
        return !council_.governor_keys(std::max(now(), ledger_time_)).empty();
    }
    // Decisions that the model does not know.
    void govern(const Event& event);
    // Members of genesis that have no node now.
    std::vector<std::string> members_without_node() const;
    // A decision that gives such a member a node.
    Decision newcomer(const std::string& member, bool votes) const;
    // Starts the nodes that were decided, as `tanjid init --join` makes them, and helps those that
    // find nobody.
    void start_newcomers();

    // All nodes that ever were, and those of the newest membership.
    const Members& all() const { return members_; }
    std::vector<Member*> nodes() const;
    Judge& judge() { return judge_; }
    const Archivist& archivist() const { return archivist_; }
    TimeMs now() const;
    // How far a wrong clock has left the ledger's time ahead. It stands still for so long.
    Micros ledger_ahead() const {
        return static_cast<Micros>(std::max<TimeMs>(ledger_time_ - now(), 0)) * 1'000;
    }
    std::map<std::string, std::uint64_t>& counts() { return counts_; }

private:
    void found();
    void check_block(
        const ledger::Applied& applied,
        const ledger::DecodedBlock& block,
        const ledger::Reader& state
    );
    void count_under_horizon(const Event& event);
    void happen(const Event& event);
    std::optional<Decision> draw_change(const Event& event) const;
    void change_nodes(const Event& event);
    bool may_lose_state(const Member& node) const;
    void lose_state(Member& node);
    bool is_vouched_for(NodeId newcomer, Index snapshot) const;
    void cut_power();
    void begin_trouble(const Event& event, Member& node);
    void end_troubles();
    void end_trouble(const Event& event, Member& node);
    bool can_do_without(const Member& node) const;
    std::vector<Member*> guides_of(const Member& member) const;
    void start(Member& member);
    void help_election();
    NodeList voters_without_snapshot() const;
    void help_certificate();
    ledger::StoredCommand governed(std::string_view type, const std::string& body);
    std::optional<std::string> ask_governed(
        Member& node, std::string_view type, const std::string& body, Micros time
    );
    void send(const std::vector<model::Act>& acts);
    void set_time(TimeMs at);
    void set_clocks(TimeMs by);
    Member& add_member(NodeId node, std::string cosigner);
    Member* any_up();

    const Story& story_;
    Weather weather_;
    Draw draw_;
    Timeline timeline_;
    std::shared_ptr<Alliance> alliance_;
    Judge judge_;
    Network network_;
    Members members_;
    World world_;
    Nemesis nemesis_;
    Council council_;
    Archivist archivist_;
    struct Trouble {
        Event event;  // `count`: for how many moments it still lasts
        NodeId node = 0;
    };
    std::vector<Trouble> troubles_;
    Index counted_ = 1;  // blocks that the council has seen
    TimeMs ledger_time_ = 0;
    model::Digests proposals_;
    std::map<std::string, ledger::StoredCommand> sent_;  // by name and copy of the act
    std::map<KeyId, std::string> key_names_;
    std::map<std::string, std::uint64_t> counts_;
    std::uint64_t commands_ = 0;
    std::string last_refusal_;
    std::ofstream trace_;
};

}  // namespace tanji::simulation
