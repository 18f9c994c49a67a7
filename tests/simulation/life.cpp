#include "tests/simulation/life.h"

#include "ledger/base/rules.h"
#include "ledger/log/checkpoint.h"
#include "tests/ledger/world.h"
#include "tests/model/city.h"
#include "tests/model/orders.h"

#include <algorithm>
#include <array>
#include <utility>

#include <fmt/format.h>

namespace tanji::simulation {
namespace {

constexpr Micros slice = 5'000;
constexpr std::array founders = {"acme", "registry", "szmetro", "verico", "fund"};

ledger::Genesis genesis_of(const Story& story) {
    ledger::Genesis genesis = model::city_genesis();
    for (NodeId number = 2; number <= story.voters; ++number) {
        const std::string member(founders.at(number - 1));
        const auto key = [&](std::string_view purpose) {
            return ledger::test::key_named(node_name(number) + std::string(purpose)).public_key();
        };
        ledger::GenesisNode node;
        node.node = number;
        node.member = member;
        node.address = fmt::format("localhost:{}", 9'000 + number);
        node.log = ledger::to_vkey(ledger::log_key(genesis.origin, key("/log")));
        node.cosign = ledger::to_vkey(
            ledger::cosign_key(ledger::cosigner_name(genesis.origin, member), key("/cosign"))
        );
        node.peer = key("/peer");
        genesis.nodes.push_back(std::move(node));
    }
    for (ledger::KeyRow& key : genesis.keys) {
        const bool has_end =
            older_rules::can_lose_governors(genesis.rules) || key.owner != founders[0];
        key.until = story.governors_until != 0 && has_end ? story.governors_until : key.until;
    }
    return genesis;
}

std::shared_ptr<Alliance> alliance_of(const Story& story) {
    static const std::vector<NodeKeys> keys = [] {
        std::vector<NodeKeys> made;
        for (NodeId node = 1; node <= max_nodes; ++node) {
            made.push_back(
                {ledger::test::key_named(node_name(node) + "/log"),
                 ledger::test::key_named(node_name(node) + "/cosign")}
            );
        }
        return made;
    }();
    return std::make_shared<Alliance>(genesis_of(story), keys);
}

Weather weather_of(const Story& story) {
    Weather weather;
    weather.voters = story.voters;
    weather.snapshot_every = story.snapshot_every;
    weather.keep_blocks = story.keep_blocks;
    weather.whole_snapshots = true;
    weather.purge_cycle = story.snapshot_every >= 16;  // half of the stories
    weather.delay_mean = story.delay_ms * 1'000;
    return weather;
}

constexpr std::uint64_t only_seed = 1;  // everything random is in the story

}  // namespace

std::string node_name(NodeId node) {
    return node == 1 ? "node" : fmt::format("node-{}", node);
}

Life::Life(const Story& story, const std::string& trace_file)
    : story_(story),
      weather_(weather_of(story)),
      draw_(only_seed, "life"),
      alliance_(alliance_of(story)),
      judge_(timeline_, *alliance_, weather_),
      network_(
          timeline_,
          weather_,
          only_seed,
          [this](NodeId from, NodeId to, const Network::Lives& lives, const MessagePtr& message) {
              if (to <= members_.size()) {  // a new node may not run yet
                  members_.at(to - 1)->hear(from, lives, message);
              }
          }
      ),
      world_{
          .timeline = timeline_,
          .weather = weather_,
          .alliance = *alliance_,
          .network = network_,
          .judge = judge_,
          .seed = only_seed,
          .trace = {},
          .ttl_of = [this](NodeId node
                    ) { return node <= members_.size() ? members_.at(node - 1)->life() : 0; },
          .changing = {},
          .offer =
              [this](NodeId, NodeId to, const SnapshotPtr& snapshot) {
                  if (to <= members_.size() && members_.at(to - 1)->is_up() &&
                      is_vouched_for(to, snapshot->block)) {
                      members_.at(to - 1)->fetch(snapshot);
                  }
              },
          .executed = std::bind_front(&Life::check_block, this),
          .start = [this](NodeId node) { nemesis_.start(node); },
          .view_of =
              [this](NodeId from, NodeId) {
                  const Member& member = *members_.at(from - 1);
                  return member.is_up() ? member.view() : nullptr;
              },
      },
      nemesis_(world_, members_),
      council_(alliance_->genesis()) {
    if (!trace_file.empty()) {
        trace_.open(trace_file);
        world_.trace = [this](const std::string& line) { trace_ << line << '\n'; };
    }
    for (const std::string& name : story.keys) {
        key_names_.emplace(model::key_of(name).id(), name);
    }
    set_time(model::city_founded);
    for (NodeId node = 1; node <= alliance_->size(); ++node) {
        add_member(node, alliance_->cosigner(node));
    }
    for (NodeId node = 1; node <= alliance_->size(); ++node) {
        nemesis_.start(node);
    }
    found();
}

// Publishes the documents with which the model begins.
void Life::found() {
    for (const ledger::StoredCommand& document : model::city_documents(alliance_->ledger())) {
        if (ask(*any_up(), document, false, 60 * second) != "ok") {
            judge_.blame("founding", "a document of the city is refused");
        }
    }
}

// Checks each block when the first node has applied it.
void Life::check_block(
    const ledger::Applied& applied, const ledger::DecodedBlock& block, const ledger::Reader& state
) {
    ledger_time_ = std::max(ledger_time_, block.header.time_ms);
    if (applied.block != counted_ + 1) {
        return;
    }
    ++counted_;
    if (const std::string fault = council_.take(block, applied); !fault.empty()) {
        judge_.blame("governors", fault);
    }
    if (const std::string fault = archivist_.take(block, applied, state); !fault.empty()) {
        judge_.blame("horizon", fault);
    }
}

Member& Life::add_member(NodeId node, std::string cosigner) {
    if (archivist_.has_swept()) {
        ++counts_["horizon: nodes that joined"];
    }
    return *members_.emplace_back(std::make_unique<Member>(world_, node, std::move(cosigner)));
}

// Time

void Life::set_time(TimeMs at) {
    const auto passed = static_cast<TimeMs>(timeline_.now() / 1'000);
    world_.later_ms = std::max(world_.later_ms, at - founded_ms - 1'000 - passed);
}

TimeMs Life::now() const {
    const auto passed = static_cast<TimeMs>(timeline_.now() / 1'000);
    return founded_ms + 1'000 + world_.later_ms + passed;
}

void Life::set_clocks(TimeMs by) {
    for (const auto& member : members_) {
        member->set_clock(by, 0);
    }
    for (const Trouble& trouble : troubles_) {
        if (trouble.event.kind == Event::Kind::wrong_day) {
            members_.at(trouble.node - 1)->set_clock(by + trouble.event.by, 0);
        }
    }
}

void Life::pass_day() {
    set_time(std::max(now(), ledger_time_) + ms_per_day);
    run(5 * second, [] { return false; });
}

bool Life::run(Micros time, const std::function<bool()>& is_done) {
    const Micros end = timeline_.now() + time;
    while (timeline_.now() < end && !judge_.has_fault() && !is_done()) {
        timeline_.run_until(timeline_.now() + slice, [this] { return judge_.has_fault(); });
    }
    return !judge_.has_fault() && is_done();
}

// Events

void Life::count_under_horizon(const Event& event) {
    using enum Event::Kind;
    const Event::Kind kind = event.kind;
    counts_["horizon: crashes"] += kind == restart || kind == power_cut ? 1U : 0U;
    counts_["horizon: wrong clocks"] +=
        kind == clock_off || kind == clocks_off || kind == wrong_day ? 1U : 0U;
}

void Life::happen(const Event& event) {
    if (archivist_.has_swept()) {
        count_under_horizon(event);
    }
    const std::vector<Member*> all = nodes();
    Member& node = *all.at(event.which % all.size());
    switch (event.kind) {
        case Event::Kind::clocks_off:
            set_clocks(event.by);
            break;
        case Event::Kind::clock_off:
            node.set_clock(event.by, 0);
            break;
        case Event::Kind::restart:
            if (node.is_up()) {
                nemesis_.crash(node.id());
            }
            break;
        case Event::Kind::state_lost:
            lose_state(node);
            break;
        case Event::Kind::busy:
            for (std::uint64_t i = 0; i < event.count && node.is_up(); ++i) {
                ask(node, observation(node.id()), false, second);
            }
            break;
        case Event::Kind::power_cut:
            cut_power();
            break;
        case Event::Kind::away:
        case Event::Kind::cut_off:
        case Event::Kind::wrong_day:
        case Event::Kind::disk_full:
            begin_trouble(event, node);
            break;
        case Event::Kind::disks_full:
            for (Member* each : all) {
                begin_trouble(event, *each);
            }
            break;
        case Event::Kind::node_moves:
        case Event::Kind::new_rules:
        case Event::Kind::event_key:
        case Event::Kind::rules_3:
        case Event::Kind::history_set:
            govern(event);
            break;
        case Event::Kind::node_joins:
        case Event::Kind::node_changes:
        case Event::Kind::node_leaves:
            change_nodes(event);
    }
}

void Life::play(const Moment& moment) {
    set_time(moment.at);
    end_troubles();
    for (const Event& event : moment.events) {
        if (!judge_.has_fault()) {
            happen(event);
        }
    }
    send(moment.acts);
    if (!moment.events.empty()) {
        run(second, [] { return false; });
        start_newcomers();
    }
    set_clocks(0);
}

}  // namespace tanji::simulation
