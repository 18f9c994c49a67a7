#include "tests/simulation/governance.h"

#include <algorithm>
#include <utility>

#include <fmt/format.h>

namespace tanji::simulation {
namespace {

constexpr std::size_t max_voters = 7;
constexpr int attempts = 8;
constexpr std::int64_t day_and_more_ms = ms_per_day + 3'600'000;

NodeList without(NodeList list, const NodeList& gone) {
    std::erase_if(list, [&](NodeId node) { return is_in(gone, node); });
    return list;
}

// The number in `member-7` or `member-x12`.
std::uint64_t number_of(const std::string& member) {
    return std::stoull(member.substr(member.find_first_of("0123456789")));
}

}  // namespace

Governance::Governance(
    World& world,
    Members& members,
    Nemesis& nemesis,
    std::function<void(const ledger::NodeRow&)> join
)
    : world_(world),
      members_(members),
      nemesis_(nemesis),
      join_(std::move(join)),
      draw_(world.seed, "governance"),
      ballots_(world.seed, "ballots") {}

void Governance::begin() {
    world_.changing = [this](NodeId node, const consensus::Membership& membership) {
        changing(node, membership);
    };
    step();
}

void Governance::step() {
    world_.timeline.after(second, [this] {
        if (stopped_) {
            return;
        }
        if (!waits_ && draw_.chance(world_.weather.decide_ppm)) {
            decide();
        }
        if (ballots_.chance(world_.weather.decide_ppm / 4)) {
            change_keys();
        }
        if (world_.judge.membership_history().decision && draw_.chance(100'000)) {
            std::set<NodeId> all;
            for (const auto& each : members_) {
                all.insert(each->id());
            }
            help(all);
        }
        const bool is_late = world_.weather.abandons && world_.later_ms == 0 &&
                             world_.judge.membership_history().decision && draw_.chance(50'000);
        if (is_late) {
            ++counts_["days that nobody lived"];
            world_.later_ms = day_and_more_ms;
        }
        step();
    });
}

Member* Governance::any_up() {
    Member& any = member(draw_.between(1, members_.size()));
    return any.is_up() && !any.is_paused() ? &any : nullptr;
}

// Making decisions

void Governance::decide() {
    Member* asked = any_up();
    if (asked == nullptr) {
        return;
    }
    const ledger::MembershipHistory membership_history = asked->known_memberships();
    if (membership_history.decision && !draw_.chance(100'000)) {
        return;  // usually skips decisions that would be refused
    }
    const auto decision = draw_decision(membership_history);
    if (!decision || !is_sane(membership_history, *decision)) {
        return;
    }
    ++counts_["decisions"];
    waits_ = true;
    if (ballots_.coin()) {
        propose(*decision);
        return;
    }
    const std::uint64_t number = ++commands_;
    ask(world_.alliance.command(*decision, number), number, [this](const auto&) { waits_ = false; }
    );
}

void Governance::propose(const Decision& decision) {
    const std::uint64_t number = ++commands_;
    const ledger::StoredCommand proposal = world_.alliance.proposal(decision, number);
    ask(proposal, number, [this, decision, proposal](const std::optional<std::string>& code) {
        if (code == "") {
            vote(decision, proposal, 0, 4);
        } else {
            waits_ = false;
        }
    });
}

// The last governors vote one after the other. Some say no first and change their mind.
void Governance::vote(
    const Decision& decision, const ledger::StoredCommand& proposal, std::uint64_t which, int more
) {
    if (!is_sane(
            world_.judge.membership_history(), decision
        )) {  // disks may have been lost meanwhile
        ++counts_["proposals left open"];
        waits_ = false;
        return;
    }
    const bool approves = ballots_.chance(800'000);
    const std::uint64_t number = ++commands_;
    const auto ballot = world_.alliance.vote(proposal, which, approves, number);
    ask(ballot, number, [=, this](const std::optional<std::string>& code) {
        if (code == "" && more > 0) {
            vote(decision, proposal, approves ? 1 - which : which, more - 1);
        } else {
            ++counts_[code == "proposal_closed" ? "proposals decided" : "proposals left open"];
            waits_ = false;
        }
    });
}

// Gives a member a new key, or revokes one.
void Governance::change_keys() {
    const std::uint64_t number = ++commands_;
    if (new_keys_.empty() || ballots_.coin()) {
        const std::uint64_t member = ballots_.between(1, world_.alliance.nodes_max());
        ask(world_.alliance.new_key(member, number), number, [=, this](const auto& code) {
            if (code == "") {
                ++counts_["keys added"];
                new_keys_.emplace_back(member, number);
            }
        });
        return;
    }
    const auto [member, key] = new_keys_.back();
    new_keys_.pop_back();
    ask(world_.alliance.revoked_key(member, key, number), number, [this](const auto& code) {
        counts_["keys revoked"] += code == "" ? 1U : 0U;
    });
}

std::optional<Decision> Governance::draw_decision(
    const ledger::MembershipHistory& membership_history
) {
    const ledger::Membership& now = membership_history.newest().membership;
    const NodeId next = membership_history.nodes.size() + 1;
    Decision decision = {.base = now.number, .nodes = {}, .promote = {}, .remove = {}};
    const std::uint64_t what = draw_.below(10);
    const NodeId voter = now.voters.at(draw_.below(now.voters.size()));
    if (what < 6) {
        if (next > world_.alliance.nodes_max()) {
            return std::nullopt;
        }
        const auto dead = std::ranges::find_if(now.voters, [&](NodeId node) {
            return node <= members_.size() && member(node).disk().is_lost();
        });
        const bool replaces = what < 3 || dead != now.voters.end();
        const NodeId goes = dead != now.voters.end() ? *dead : voter;
        const auto joins =
            newcomer(next, replaces ? number_of(membership_history.node(goes)->member) : next);
        decision.nodes.push_back(joins);
        for (const NodeId node : now.voters) {  // a member has only one node
            if (membership_history.node(node)->member == joins.row.member) {
                decision.remove.push_back(node);
            }
        }
        return decision;
    }
    if (what < 8 && !now.learners.empty()) {
        decision.promote.push_back(now.learners.at(draw_.below(now.learners.size())));
        return decision;
    }
    decision.remove.push_back(voter);
    return decision;
}

ledger::JoiningNode Governance::newcomer(NodeId number, std::uint64_t member) {
    const auto [known, is_new] = introduced_.try_emplace(number);
    if (is_new) {
        known->second = world_.alliance.joining(number, member);
        known->second.voter = draw_.chance(850'000);
        if (number == members_.size() + 1) {
            ++counts_["nodes that came"];
            join_(known->second.row);
        }
    }
    return known->second;
}

// Whether every list could still lose a minority of its nodes for good. With more lost nodes the
// cluster could not continue.
bool Governance::is_sane(
    const ledger::MembershipHistory& membership_history, const Decision& decision
) const {
    const ledger::Membership& now = membership_history.newest().membership;
    NodeList end = without(now.voters, decision.remove);
    end.insert(end.end(), decision.promote.begin(), decision.promote.end());
    for (const ledger::JoiningNode& node : decision.nodes) {
        if (node.voter) {
            end.push_back(node.row.node);
        }
    }
    if (end == NodeList{world_.weather.usurper}) {
        return false;  // a sole voter wins every term that it claims
    }
    const auto is_lost = [&](NodeId node) {
        return node > members_.size() || member(node).disk().is_lost();
    };
    if (end.empty() || end.size() > max_voters || count_in(end, is_lost) > (end.size() - 1) / 2) {
        return false;
    }
    return std::ranges::none_of(
        lists_that_count(world_.judge, members_),
        [&](const NodeList& list) { return count_in(list, is_lost) > (list.size() - 1) / 2; }
    );
}

// Submitting decisions

void Governance::ask(
    const ledger::StoredCommand& command, std::uint64_t number, const Known& done
) {
    attempt(command, number, done, 0);
}

void Governance::attempt(
    const ledger::StoredCommand& command, std::uint64_t number, const Known& done, int tried
) {
    if (stopped_ || tried == attempts) {
        done(std::nullopt);
        return;
    }
    const auto again = [=, this] {
        world_.timeline.after(second + draw_.below(4 * second), [=, this] {
            attempt(command, number, done, tried + 1);
        });
    };
    Member* asked = any_up();
    if (asked == nullptr) {
        again();
        return;
    }
    const std::size_t place = history_.size();
    Asked& waiting = history_.emplace_back();
    waiting.node = asked->id();
    waiting.began = world_.timeline.now();
    waiting.wish.number = number;
    waiting.decision = world_.alliance.prepared(command);
    asked->submit(
        [this, command] { return world_.alliance.prepared(command); },
        false,
        10'000,
        [this, place](const Result<node::Reply>& reply) { ended(place, reply); }
    );
    world_.timeline.after(12 * second, [=, this] {
        Asked& answer = history_.at(place);
        if (answer.end == Asked::End::answered) {
            done(answer.code);
        } else {
            answer.end = Asked::End::unknown;
            again();
        }
    });
}

void Governance::ended(std::size_t place, const Result<node::Reply>& reply) {
    Asked& asked = history_.at(place);
    if (asked.end != Asked::End::open || !reply) {
        return;
    }
    const ledger::CommandOutcome& outcome = reply->outcome;
    asked.end = Asked::End::answered;
    asked.ended = world_.timeline.now();
    asked.code = outcome.error ? name_of(outcome.error->code) : "";
    asked.block = outcome.block;
    asked.leaf = outcome.leaf;
    ++counts_[outcome.error ? "decisions refused" : "decisions taken"];
}

// Faults during a change

void Governance::changing(NodeId node, const consensus::Membership& membership) {
    ++counts_[membership.is_joint() ? "joint blocks written" : "final blocks written"];
    if (stopped_ || !world_.weather.harsh || nemesis_.is_frozen() || !draw_.chance(150'000)) {
        return;
    }
    const Micros soon = draw_.below(draw_.coin() ? 5'000 : second);
    if (draw_.coin()) {
        world_.timeline.after(soon, [this, node] {
            if (!nemesis_.is_frozen() && member(node).is_up()) {
                ++counts_["crash in a change"];
                nemesis_.crash(node);
            }
        });
        return;
    }
    world_.timeline.after(soon, [this, membership] {
        if (!nemesis_.is_frozen() && membership.is_joint()) {
            nemesis_.split(membership.voters, membership.old_voters);
        }
    });
}

bool Governance::help(const std::set<NodeId>& nodes) {
    Member* leader = nullptr;
    for (const NodeId node : nodes) {
        Member& each = member(node);
        if (each.is_up() && each.replica().status().role == consensus::Role::leader &&
            (leader == nullptr || each.replica().status().term > leader->replica().status().term)) {
            leader = &each;
        }
    }
    if (leader == nullptr) {
        return false;
    }
    const NodeList voters = leader->membership().voters;
    bool helped = true;
    for (const NodeId node : nodes) {
        const Member& each = member(node);
        if (!each.is_up() || each.knows(leader->id()) || node == leader->id() ||
            each.is_quarantined() || !leader->knows(node)) {
            continue;
        }
        NodeList able;
        for (const NodeId other : voters) {
            if (other != node && nodes.contains(other) && each.knows(other) &&
                member(other).is_up() && member(other).replica().status().fit &&
                other != leader->id()) {
                able.push_back(other);
            }
        }
        helped = helped && !able.empty();
        if (!able.empty()) {
            ++counts_["leadership moved for a stranger"];
            const NodeId to = able.at(draw_.below(able.size()));
            leader->in_loop([to](node::Replica& replica) { replica.transfer_to(to); });
            break;
        }
    }
    return helped;
}

}  // namespace tanji::simulation
