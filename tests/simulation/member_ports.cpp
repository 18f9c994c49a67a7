#include "ledger/carbon/parties/account.h"
#include "ledger/state/execution/tree_store.h"
#include "ledger/state/store/schema.h"
#include "node/replica/admission.h"
#include "tests/simulation/member.h"
#include "tests/simulation/words.h"

#include <cassert>
#include <utility>

#include <fmt/format.h>

// How messages reach a node, and how its event loop reaches the simulated world.
namespace tanji::simulation {

using node::Replica;

namespace {

constexpr Micros kept_out = 1'000'000;  // after an invalid message

}  // namespace

// Input from outside

void Member::hear(NodeId from, const Network::Lives& lives, const MessagePtr& message) {
    if (!is_up() || lives.to != life_ || turned_away_.contains(from) || !knows(from) ||
        world_.timeline.now() < banned_until_[from]) {
        return;
    }
    if (lives.from > greeted_[from]) {  // a message never comes before the handshake
        connect(from, lives.from, lives.marked);
    }
    if (const auto* list = std::get_if<node::PeerList>(message.get())) {
        post(5, [this, from, message, list] { reported_.heard(from, *list); });
        return;
    }
    const auto* raft_message = std::get_if<node::RaftMessage>(message.get());
    const auto* forward = std::get_if<node::Forward>(message.get());
    const bool dear = forward != nullptr ||
                      (raft_message != nullptr &&
                       (std::holds_alternative<consensus::Append>(raft_message->message) ||
                        std::holds_alternative<consensus::TimeoutNow>(raft_message->message) ||
                        !raft_message->last_header.empty()));
    if (world_.trace) {
        trace(fmt::format("< n{} {}", from, text_of(*message)));
    }
    // Signatures are verified outside the event loop.
    const Micros delay = dear ? 50 + draw_.below(500) : 5;
    post(delay, [this, from, incarnation = lives.from, message] {
        in_loop([&](Replica& replica) {
            if (const auto* agreed = std::get_if<node::RaftMessage>(message.get())) {
                const bool is_newer = &newest_memberships(*membership_history_) == proven_.get();
                const auto admitted = node::admit(
                    *agreed,
                    world_.alliance.ledger(),
                    *cosigner_set_,
                    is_newer ? proven_cosigner_set_.get() : nullptr
                );
                replica.received(from, incarnation, *agreed, admitted);
            } else if (const auto* forwarded = std::get_if<node::Forward>(message.get())) {
                replica.received(from, *forwarded, check_commands(*forwarded));
            } else if (const auto* overdue = std::get_if<node::OverdueCommand>(message.get())) {
                const node::Forward one = {.request = 0, .commands = {overdue->command}};
                replica.received_overdue(from, check_commands(one).front());
            } else {
                replica.received(from, *message);
            }
        });
    });
}

std::vector<Replica::Forwarded> Member::check_commands(const node::Forward& forward) const {
    std::vector<Replica::Forwarded> commands;
    for (auto& command : node::verify_forwarded(forward, world_.alliance.ledger(), store_)) {
        const Status may = command ? ledger_->check_guards(*command, now_ms()) : Status();
        commands.push_back({
            .command = std::move(command),
            .refusal = may ? std::nullopt : std::optional(may.error()),
        });
    }
    return commands;
}

void Member::connect(
    NodeId peer, consensus::Incarnation incarnation, const consensus::Position& marked
) {
    if (!knows(peer) || (turned_away_.contains(peer) && incarnation <= turned_away_[peer])) {
        return;
    }
    turned_away_.erase(peer);
    greeted_[peer] = std::max(greeted_[peer], incarnation);
    told_.erase(peer);
    post(0, [this, peer, incarnation, marked] {
        in_loop([&](Replica& replica) { replica.joined(peer, incarnation, marked); });
    });
}

void Member::submit(const Wish& wish, bool until_certified, TimeMs wait, node::Done done) {
    submit(
        [this, wish] { return world_.alliance.prepared(wish); },
        until_certified,
        wait,
        std::move(done)
    );
}

void Member::submit(Command make, bool until_certified, TimeMs wait, node::Done done) {
    post(
        0,
        [this, make = std::move(make), until_certified, wait, done = std::move(done)]() mutable {
            auto command = make();
            if (const std::uint64_t rules = ledger::rules_in_force(store_);
                command->rules > rules) {
                done(refuse(ErrorCode::command_type_unknown, "unknown under rules {}", rules));
                return;
            }
            const auto row =
                ledger::load<ledger::CommandRow>(store_, ledger::schema::command(command->head.id));
            const TreeSize certified = replica_->certified_size();
            if (row && row->digest != command->digest) {
                done(refuse(ErrorCode::id_reused, "by leaf {}", row->leaf));
                return;
            }
            if (row && (!until_certified || row->leaf < certified)) {
                done(node::Reply{
                    .outcome = ledger::recorded_outcome(store_, command->head.id, *row),
                    .certified = row->leaf < certified,
                });
                return;
            }
            give_back(ledger::missing_for(
                store_, [this](BlockIndex index) { return block(index); }, *command, now_ms()
            ));
            auto good = ledger::verify_signatures(store_, *command);
            good = good ? ledger_->check_guards(*command, now_ms()) : good;
            if (!good) {
                done(std::unexpected(good.error()));
                return;
            }
            in_loop([&](Replica& replica) {
                replica.submit(
                    std::move(command),
                    {.done = std::move(done),
                     .until_certified = until_certified,
                     .deadline = now_ms() + wait}
                );
            });
        }
    );
}

void Member::read(TimeMs wait, ReadDone done) {
    post(0, [this, wait, done = std::move(done)]() mutable {
        auto granted = [this,
                        needed = world_.judge.committed(),
                        done = std::move(done)](const Result<BlockIndex>& index) {
            if (index && *index < needed) {
                world_.judge.blame(
                    "C14",
                    fmt::format("node {} reads at block {}, before {}", node_, *index, needed)
                );
            }
            done(index);
        };
        in_loop([&](Replica& replica) { replica.read(std::move(granted), now_ms() + wait); });
    });
}

bool Member::has_account(std::uint64_t account) const {
    return ledger::find_account(store_, Alliance::account_name(account)).has_value();
}

// The ports

void Member::write(node::DiskWrite write) {
    world_.judge.wrote(node_, write);
    for (const node::SealedBlockPtr& block : write.blocks) {
        if (block->ref.membership && world_.changing) {
            world_.changing(node_, *block->ref.membership);
        }
    }
    disk_.write(std::move(write));
}

void Member::persist_head(const node::CosignedHead& head) {
    disk_.persist_head(head);
}

void Member::read(Index first, std::uint64_t count, std::uint64_t bytes_max, Read done) {
    disk_.read(
        first,
        count,
        bytes_max,
        [this, life = life_, done = std::move(done)](std::vector<node::BlockBytes> blocks) {
            if (life == life_) {
                post(0, [this, done, blocks = std::move(blocks)] {
                    in_loop([&](Replica&) { done(blocks); });
                });
            }
        }
    );
}

void Member::send_raw(NodeId to, const MessagePtr& message) {
    if (world_.trace) {
        trace(fmt::format("> n{} {}", to, text_of(*message)));
    }
    world_.network.send(
        node_, to, {.from = incarnation(), .marked = greeting_, .to = world_.ttl_of(to)}, message
    );
}

void Member::fence_peer(NodeId node, consensus::Incarnation incarnation) {
    turned_away_[node] = incarnation;
}

void Member::disconnect_peer(NodeId node) {
    banned_until_[node] = world_.timeline.now() + kept_out;
}

void Member::send(NodeId to, node::PeerMessage message) {
    if (turned_away_.contains(to) || !knows(to)) {
        return;
    }
    world_.judge.sent(node_, to, message, disk_);
    const auto sent = std::make_shared<const node::PeerMessage>(std::move(message));
    if (!twist_) {
        send_raw(to, sent);
        return;
    }
    for (const MessagePtr& twisted : twist_(to, sent)) {
        send_raw(to, twisted);
    }
}

void Member::apply(Index index, node::SealedBlockPtr block) {
    work_.push_back({.index = index, .block = std::move(block), .certificate = {}});
    work();
}

void Member::persist(const ledger::CheckpointCertificate& certificate) {
    world_.judge.kept(node_, certificate);
    work_.push_back({.index = 0, .block = {}, .certificate = certificate});
    work();
}

// The thread that applies blocks. It does one task after another, and the event loop learns of the
// result a little later.
void Member::work() {
    if (std::exchange(working_, true)) {
        return;
    }
    post(50 + draw_.below(300), [this] {
        working_ = false;
        Work next = std::move(work_.front());
        work_.pop_front();
        if (next.certificate) {
            const TreeSize size = next.certificate->size;
            store_.write({{ledger::schema::certificate(size), next.certificate->note}});
            drop_erased();
            post(0, [this, size] {
                in_loop([size](Replica& replica) { replica.certified(size); });
            });
        } else {
            auto decoded = std::make_shared<ledger::DecodedBlock>(
                next.block ? next.block->decoded
                           : *ledger::decode_block(*block(next.index), world_.alliance.ledger())
            );
            const TimeMs time_before = head().time;
            auto applied = std::make_shared<ledger::Applied>(apply_block(*decoded));
            world_.judge.applied(node_, *applied, *decoded, store_);
            if (world_.executed) {
                world_.executed(*applied, *decoded, store_);
            }
            keep_snapshot(*applied, time_before);
            post(0, [this, decoded, applied, due = ledger_->next_due()] {
                in_loop([&](Replica& replica) {
                    replica.applied(*applied, *decoded, due);
                    if (applied->membership_history) {
                        follow(applied->membership_history);
                    }
                });
            });
        }
        if (!work_.empty()) {
            work();
        }
    });
}

// Like LedgerThread: a block that needs missing records waits until they are back.
ledger::Applied Member::apply_block(const ledger::DecodedBlock& block) {
    while (true) {
        auto applied = ledger_->apply(block);
        if (applied) {
            give_back(applied->missing);
            return std::move(*applied);
        }
        give_back({applied.error()});
    }
}

// The provider of a batch still has its records, and so may other nodes. How a node asks for them
// is tested in tests/node and records.sh.
void Member::give_back(const std::vector<ledger::MissingRecords>& missing) {
    for (const ledger::MissingRecords& each : missing) {
        const auto& [index, position] = each.place;
        const auto command = ledger::command_in_block(*disk_.blocks().at(index - 1), position);
        const auto put =
            ledger::put_records(store_, each.batch, ledger::read_stored(*command)->attachment);
        assert(put.has_value());
    }
}

Status Member::check_guards(const ledger::ParsedCommand& command, TimeMs now) const {
    return ledger_->check_guards(command, now);
}

node::LeaderDuty Member::duty_for(const ledger::ParsedCommand& command, TimeMs now) const {
    return node::leader_duty(store_, command, now);
}

TimeMs Member::time_of_next(TimeMs now) const {
    return ledger_->time_of_next(now);
}

std::optional<ledger::BlockRow> Member::row(BlockIndex block) const {
    return ledger::load<ledger::BlockRow>(store_, ledger::schema::block(block));
}

Hash Member::root_at(TreeSize size) const {
    return ledger::root_at(size, ledger::stored_nodes(store_));
}

Hash Member::leaf_at(LeafIndex index) const {
    return ledger::stored_nodes(store_)(0, index);
}

std::vector<Hash> Member::consistency(TreeSize from, TreeSize to) const {
    return ledger::consistency_proof(from, to, ledger::stored_nodes(store_));
}

void Member::role_changed(const consensus::Status& status) {
    trace(fmt::format(
        "is {} in term {}, leader {}, last {}/{}, committed {}",
        static_cast<int>(status.role),
        status.term,
        status.leader,
        status.last.term,
        status.last.index,
        status.committed
    ));
}

void Member::peer_event(NodeId peer, std::string_view event, const std::string& message) {
    trace(fmt::format("about {}: {}: {}", peer, event, message));
    const bool is_about_usurper = peer != 0 && peer == world_.weather.usurper;
    if (world_.judge.is_honest(node_) && !is_about_usurper) {
        world_.judge.saw_event(node_, event, message);
    }
}

void Member::quarantined(node::Quarantine reason, const std::string& message) {
    trace("quarantined: " + message);
    quarantined_ = true;
    world_.judge.quarantined(node_, reason, message);
}

void Member::evidence(const ledger::Evidence& evidence) {
    trace("evidence " + ledger::file_name(evidence));
    world_.judge.saw_evidence(node_, evidence);
}

void Member::forked(const std::optional<node::Fork>& fork, const std::string& report) {
    trace("fork " + report);
    fork_ = fork;
    if (fork) {
        world_.judge.saw_fork(node_, *fork);
    }
}

void Member::divergence(const std::string& report) {
    trace("divergence " + report);
    if (world_.judge.is_strict()) {
        world_.judge.blame("C9", fmt::format("node {} reports: {}", node_, report));
    }
}

}  // namespace tanji::simulation
