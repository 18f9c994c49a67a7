#include "ledger/erasure/erased_history.h"
#include "ledger/log/checkpoint.h"
#include "node/snapshot/offer.h"
#include "tests/model/city.h"
#include "tests/simulation/life.h"

#include <algorithm>
#include <set>
#include <utility>

// How nodes come and go in a life.
namespace tanji::simulation {
namespace {

constexpr std::size_t max_members = 5;  // at the same time

}  // namespace

std::vector<Member*> Life::nodes() const {
    std::vector<Member*> found;
    for (const auto& member : members_) {
        const consensus::Membership& now = judge_.membership();
        if (is_in(now.voters, member->id()) || is_in(now.learners, member->id())) {
            found.push_back(member.get());
        }
    }
    return found;
}

Member* Life::any_up() {
    std::vector<Member*> up = nodes();
    std::erase_if(up, [](const Member* member) { return !member->is_up(); });
    return up.empty() ? nullptr : up.at(draw_.below(up.size()));
}

void Life::calm() {
    for (const Trouble& trouble : std::exchange(troubles_, {})) {
        end_trouble(trouble.event, *members_.at(trouble.node - 1));
    }
    set_clocks(0);
    for (Member* member : nodes()) {
        if (!member->is_up()) {
            start(*member);
        }
    }
    start_newcomers();
    help_election();
    help_certificate();
}

// Where all voters that it knows were replaced, its operator copies the decisions from another node
// (docs/operating/storage.md). Returns the nodes that have newer ones, if it needs them.
std::vector<Member*> Life::guides_of(const Member& member) const {
    const NodeList& voters = judge_.membership().voters;
    const auto finds = [&](NodeId voter) { return voter != member.id() && member.knows(voter); };
    if (voters == NodeList{member.id()} || std::ranges::any_of(voters, finds)) {
        return {};
    }
    std::vector<Member*> guides = nodes();
    std::erase_if(guides, [&](const Member* other) {
        return !other->is_up() || other->proven_membership() <= member.proven_membership();
    });
    return guides;
}

void Life::start(Member& member) {
    if (const std::vector<Member*> guides = guides_of(member); !guides.empty()) {
        ++counts_["nodes that found nobody"];
        member.copy_alliance(*guides.at(draw_.below(guides.size())));
    }
    nemesis_.start(member.id());
}

// A node that was away cannot vote for one that joined meanwhile. If no leader comes without it,
// its operator copies the decisions from a node that knows more.
void Life::help_election() {
    const std::vector<Member*> all = nodes();
    const auto has_leader = [&] {
        return std::ranges::all_of(all, [](Member* each) {
            return each->is_up() && each->replica().status().leader != 0;
        });
    };
    if (run(30 * second, has_leader)) {
        return;
    }
    const Member* newest = *std::ranges::max_element(all, {}, &Member::proven_membership);
    for (Member* each : all) {
        if (each->is_up() && each->known_membership() < newest->proven_membership()) {
            ++counts_["alliance copied"];
            each->crash();
            each->copy_alliance(*newest);
            nemesis_.start(each->id());
        }
    }
}

// The voters that need a snapshot which too few others have. None if the leader can offer none.
NodeList Life::voters_without_snapshot() const {
    const std::vector<Member*> all = nodes();
    const auto leader = std::ranges::find_if(all, [](Member* each) {
        return each->is_up() && each->replica().status().leader == each->id();
    });
    const auto offered = leader == all.end() ? std::set<Index>() : (*leader)->certified_snapshots();
    NodeList found = offered.empty() ? NodeList() : judge_.membership().voters;
    std::erase_if(found, [&](NodeId voter) {
        const Member& node = *members_.at(voter - 1);
        return !node.is_up() || node.head().block + 1 >= (*leader)->disk().first() ||
               is_vouched_for(voter, *offered.rbegin());
    });
    return found;
}

// Without two such voters of five, no newer snapshot gets a certificate. Then the governors remove
// one of them (docs/operating/recovery.md).
void Life::help_certificate() {
    if (run(30 * second, [this] { return voters_without_snapshot().size() < 2; }) ||
        judge_.has_fault()) {
        return;
    }
    ++counts_["voters removed for a certificate"];
    const Decision decision = {
        .base = judge_.membership_history().newest().membership.number,
        .nodes = {},
        .promote = {},
        .remove = {voters_without_snapshot().front()},
    };
    const auto block_of = [](const Member* each) { return each->is_up() ? each->head().block : 0; };
    decide(*std::ranges::max(nodes(), {}, block_of), decision, 60 * second);
}

void Life::start_newcomers() {
    const std::vector<ledger::NodeRow> rows = judge_.membership_history().nodes;
    while (members_.size() < rows.size()) {
        const ledger::NodeRow& row = rows.at(members_.size());
        start(add_member(row.node, ledger::parse_vkey(row.cosign)->name));
    }
    // The file that they got may have been an old one.
    for (Member* member : nodes()) {
        if (member->is_up() && !guides_of(*member).empty()) {
            member->crash();
            start(*member);
        }
    }
}

std::vector<std::string> Life::members_without_node() const {
    const ledger::MembershipHistory& membership_history = judge_.membership_history();
    std::vector<std::string> found;
    for (const model::CityMember& member : model::city_members()) {
        const bool has_node =
            std::ranges::any_of(membership_history.nodes, [&](const ledger::NodeRow& row) {
                return row.member == member.name &&
                       membership_history.newest().membership.has(row.node);
            });
        if (!has_node) {
            found.push_back(member.name);
        }
    }
    return found;
}

Decision Life::newcomer(const std::string& member, bool votes) const {
    const ledger::MembershipHistory& membership_history = judge_.membership_history();
    Decision decision = {
        .base = membership_history.newest().membership.number,
        .nodes = {},
        .promote = {},
        .remove = {}
    };
    decision.nodes.push_back(alliance_->joining(membership_history.nodes.size() + 1, member));
    decision.nodes.front().voter = votes;
    return decision;
}

std::optional<Decision> Life::draw_change(const Event& event) const {
    const ledger::MembershipHistory& membership_history = judge_.membership_history();
    const ledger::Membership& now = membership_history.newest().membership;
    if (membership_history.decision || now.is_joint() ||
        membership_history.nodes.size() >= max_nodes) {
        return std::nullopt;
    }
    const NodeId leaves = now.voters.at(event.which % now.voters.size());
    if (event.kind == Event::Kind::node_changes) {
        Decision decision = newcomer(membership_history.node(leaves)->member, true);
        decision.remove = {leaves};
        return decision;
    }
    if (event.kind == Event::Kind::node_leaves) {
        return now.voters.size() < 2
                   ? std::nullopt
                   : std::optional(Decision{
                         .base = now.number, .nodes = {}, .promote = {}, .remove = {leaves}
                     });
    }
    const std::vector<std::string> free = members_without_node();
    return free.empty() || now.voters.size() + now.learners.size() >= max_members
               ? std::nullopt
               : std::optional(newcomer(free.at(event.which % free.size()), true));
}

void Life::change_nodes(const Event& event) {
    const auto change = draw_change(event);
    Member* node = any_up();
    if (!change || node == nullptr) {
        return;
    }
    const auto code = decide(*node, *change, 10 * second);
    counts_["memberships decided"] += code == "ok" ? 1U : 0U;
    start_newcomers();
    run(event.count == 0 ? 0 : 20 * second, [this] {
        return !judge_.membership().is_joint() && !judge_.membership_history().decision;
    });
}

bool Life::is_vouched_for(NodeId newcomer, Index snapshot) const {
    std::set<NodeId> named;
    for (const auto& member : members_) {
        if (member->is_up() && member->certified_snapshots().contains(snapshot)) {
            named.insert(member->id());
        }
    }
    return node::may_vouch(node::cosigner_set_of(judge_.membership_history()), named, newcomer);
}

// Whether it gets the state back: enough others have to vouch for it. A node that was away and has
// not caught up cannot, and a majority that is lost does not come back.
bool Life::may_lose_state(const Member& node) const {
    const std::vector<Member*> all = nodes();
    const bool all_run = std::ranges::all_of(all, [](Member* each) {
        return each->is_up() && each->replica().status().fit && each->head().block > 1;
    });
    if (!all_run || all.size() < 3 || !can_do_without(node)) {
        return false;
    }
    const auto block_of = [](const Member* each) { return each->head().block; };
    const Member& newest = *std::ranges::max(all, {}, block_of);
    // Any of them may lead. One that took a snapshot has fewer blocks. An erasure prunes up to a
    // later snapshot, which may be of the newest block.
    const auto first_of = [&](const Member* each) {
        const bool will_prune = ledger::erased_until(each->store()) >= each->disk().first();
        return will_prune ? block_of(each) + 1 : each->disk().first();
    };
    const Index first = first_of(std::ranges::max(all, {}, first_of));
    const auto can_follow = [&](const Member* each) {
        // It stays behind, while an erasure may fall due.
        const bool is_stuck = each->is_disk_full() && block_of(each) < block_of(&newest);
        return !is_stuck && block_of(each) + story_.keep_blocks >= block_of(&newest) &&
               block_of(each) + 1 >= first;
    };
    std::set<NodeId> vouching;
    for (const Member* each : all) {
        if (each != &node && can_follow(each)) {
            vouching.insert(each->id());
        }
    }
    return node::may_vouch(node::cosigner_set_of(judge_.membership_history()), vouching, node.id());
}

void Life::lose_state(Member& node) {
    if (!may_lose_state(node)) {
        return;
    }
    ++counts_["states lost"];
    node.crash();
    node.lose_state();
    timeline_.after(second, [this, id = node.id()] {
        if (!members_.at(id - 1)->is_up()) {
            start(*members_.at(id - 1));
        }
    });
}

void Life::cut_power() {
    for (Member* node : nodes()) {
        if (node->is_up()) {
            nemesis_.crash(node->id());
        }
    }
}

// Whether a majority goes on without it.
bool Life::can_do_without(const Member& node) const {
    const consensus::Membership& now = judge_.membership();
    const auto is_left = [&](NodeId each) {
        const bool is_troubled = std::ranges::any_of(troubles_, [&](const Trouble& trouble) {
            return trouble.node == each && trouble.event.kind == Event::Kind::cut_off;
        });
        return each != node.id() && members_.at(each - 1)->is_up() && !is_troubled;
    };
    return node.is_up() && 2 * count_in(now.voters, is_left) > now.voters.size() &&
           !now.is_joint() && !judge_.membership_history().decision;
}

void Life::begin_trouble(const Event& event, Member& node) {
    const bool takes_node = event.kind == Event::Kind::away || event.kind == Event::Kind::cut_off;
    if (takes_node && !can_do_without(node)) {
        return;
    }
    ++counts_["lasting troubles"];
    troubles_.push_back({.event = event, .node = node.id()});
    if (event.kind == Event::Kind::away) {
        node.crash();
    } else if (event.kind == Event::Kind::cut_off) {
        for (NodeId other = 1; other <= max_nodes; ++other) {
            network_.cut(node.id(), other);
            network_.cut(other, node.id());
        }
    } else if (event.kind == Event::Kind::wrong_day) {
        node.set_clock(event.by, 0);
    } else {
        node.set_space(event.which % 2 == 0 ? node::DiskSpace::full : node::DiskSpace::low);
    }
}

void Life::end_trouble(const Event& event, Member& node) {
    if (event.kind == Event::Kind::away) {
        if (!node.is_up()) {
            start(node);
        }
    } else if (event.kind == Event::Kind::cut_off) {
        for (NodeId other = 1; other <= max_nodes; ++other) {
            network_.heal(node.id(), other);
            network_.heal(other, node.id());
        }
        nemesis_.connect_to_all(node.id());
    } else if (event.kind == Event::Kind::wrong_day) {
        node.set_clock(0, 0);
    } else {
        node.set_space(node::DiskSpace::enough);
    }
}

// To be called for each moment.
void Life::end_troubles() {
    const std::vector<Trouble> before = std::exchange(troubles_, {});
    for (Trouble trouble : before) {
        if (--trouble.event.count == 0) {
            end_trouble(trouble.event, *members_.at(trouble.node - 1));
        } else {
            troubles_.push_back(trouble);
        }
    }
}

}  // namespace tanji::simulation
