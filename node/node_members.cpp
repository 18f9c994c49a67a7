// What a node does together with the others: it sends and fetches blocks, snapshots and records,
// and signs with them.
#include "ledger/erasure/erased_blocks.h"
#include "ledger/store/schema.h"
#include "ledger/value/rules.h"
#include "node/backup/returned_records.h"
#include "node/node_parts.h"
#include "tools/version/version.h"

#include <utility>
#include <variant>

namespace tanji::node {

// What signs the sums of the log, and anchors on a blockchain, together with the other members.
void Node::Parts::make_signers() {
    const Identity& identity = basics.identity;
    const auto view = [this] { return current_view->get(); };
    const auto now = [this] { return basics.clock.now_ms(); };
    savings = std::make_unique<SavingsSigner>(SavingsSigner::Dependencies{
        .self = identity.node,
        .cosign = identity.cosign,
        .genesis = identity.genesis,
        .view = view,
        .now = now,
        .send =
            [this](consensus::NodeId to, PeerMessage message) {
                if (members->knows_protocol_3(to)) {
                    members->send(to, std::move(message));
                }
            },
        .differs =
            [this](consensus::NodeId node) {
                basics.logger.log(
                    LogLevel::error,
                    "node",
                    "savings.differ",
                    {{"msg", "another member adds up other sums of the same log"}, {"peer", node}}
                );
            },
    });
    if (identity.chain) {
        chain_signers = std::make_unique<ChainSigners>(ChainSigners::Dependencies{
            .self = identity.node,
            .place = identity.chain->place,
            .key = identity.chain->key,
            .notes_folder = basics.directory.path + "/chain/notes",
            .accounts_file = chain_accounts_file(basics.directory.path),
            .view = view,
            .now = now,
            .send = sender(),
        });
    }
}

std::function<void(consensus::NodeId, PeerMessage)> Node::Parts::sender() {
    return [this](consensus::NodeId to, PeerMessage message) {
        members->send(to, std::move(message));
    };
}

Node::Parts::LogAboutPeer Node::Parts::log_of(std::string_view part) {
    return
        [this, part](
            bool alarming, std::string_view event, consensus::NodeId peer, const std::string& what
        ) {
            const LogLevel level = alarming ? LogLevel::warn : LogLevel::info;
            basics.logger.log(level, part, event, {{"msg", what}, {"peer", peer}});
        };
}

void Node::Parts::make_members(
    const Mark& mark, const std::shared_ptr<const ledger::Roster>& roster
) {
    const Identity& identity = basics.identity;
    PeerOptions wanted;
    wanted.listen = basics.config.peers.listen;
    wanted.self = identity.node;
    wanted.ledger = identity.genesis.ledger;
    wanted.incarnation = mark.incarnation;
    wanted.rules = static_cast<std::uint16_t>(ledger::announced_rules(identity.genesis.rules));
    wanted.program = program_version();
    if (identity.genesis.succession != nullptr) {
        wanted.successor_file = std::make_shared<const ledger::Bytes>(identity.genesis.file);
    }
    wanted.present = [this] {
        return Present{
            .marked = writer->marked(),
            .membership = members->roster()->newest().membership.number,
        };
    };
    members = std::make_unique<PeerMessenger>(PeerMessenger::Dependencies{
        .options = std::move(wanted),
        .key = identity.peer,
        .ledger = identity.genesis.ledger,
        .roster = roster,
        .remembered = kept_peers,
        .state = *store,
        .in_loop = [this](ReplicaLoop::Task task) { loop->run_or_post(std::move(task)); },
        .refused =
            [this](std::string_view event, const Refusal& refusal) {
                const auto known = members->roster();
                const ledger::NodeRow* node = known->node(refusal.node);
                basics.logger.log(
                    LogLevel::warn,
                    "peers",
                    event,
                    {{"msg", refusal.sentence},
                     {"peer", refusal.node},
                     {"member", node != nullptr ? std::string_view(node->member) : ""},
                     {"code", refusal.code}}
                );
            },
        // A quarantined node neither sends nor accepts snapshots and records, and signs nothing.
        .about_snapshots =
            [this](consensus::NodeId from, PeerMessage message) {
                return is_quarantined() || snapshots->heard(from, std::move(message));
            },
        .needs_snapshot = [this](consensus::NodeId node) { snapshots->wanted_by(node); },
        .about_records = [this](
                             consensus::NodeId from, PeerMessage message
                         ) { return is_quarantined() || records->heard(from, std::move(message)); },
        .about_chain =
            [this](consensus::NodeId from, PeerMessage message) {
                const auto* request = std::get_if<ChainSignRequest>(&message);
                if (is_quarantined()) {
                    return;
                }
                if (chain_signers) {
                    chain_signers->heard(from, std::move(message));
                } else if (request != nullptr) {
                    const std::uint64_t number = request->request;
                    members->send(
                        from,
                        ChainSignReply{.request = number, .code = "no_contract", .signature = {}}
                    );
                }
            },
        .about_savings = [this](auto from, const auto& message) { savings->heard(from, message); },
        .about_successor = [this](ledger::Bytes file) { successor->hear(std::move(file)); },
        .may_enter =
            [this, &reading = ledger_thread->ledger()](const ledger::ParsedCommand& command) {
                auto may = reading.check_guards(command, basics.clock.now_ms());
                return may ? blocks->check_entry(command) : may;
            },
    });
}

void Node::Parts::make_snapshots(const ledger::Roster& roster) {
    const Identity& identity = basics.identity;
    basics.metrics.set(Gauge::log_first_block, static_cast<double>(log->first()));
    snapshots = std::make_unique<Snapshots>(Snapshots::Dependencies{
        .folder = basics.directory.snapshots(),
        .self = identity.node,
        .genesis = identity.genesis,
        .electorate = electorate_of(roster),
        .blocks = block_reader(*log),
        .every_blocks = identity.genesis.snapshot_every_blocks,
        .clock = basics.clock,
        .metrics = basics.metrics,
        .view = [this] { return current_view->get(); },
        .has_room =
            [this](std::uint64_t bytes) {
                const std::uint64_t least = basics.disk_limits().low + bytes;
                return free_bytes(basics.directory).value_or(UINT64_MAX) >= least;
            },
        .send = sender(),
        .log = log_of("snapshots"),
        .note_missing = [this](
                            const auto& batches, ledger::BlockIndex at
                        ) { records->note_missing(batches, at, true); },
        .erased_until = [this] { return ledger::erased_until(*store); },
        .wants_snapshots =
            [this] {
                const auto wanted =
                    ledger::load<std::uint8_t>(*store, ledger::schema::erased_snapshots());
                return wanted.value_or(0) > 0;
            },
        .flush = [this](std::function<void()> done) { ledger_thread->flush_then(std::move(done)); },
        .may_prune = [this](ledger::BlockIndex first) { prune(first); },
        .peers = [this] { return members->others(); },
        .learned =
            [this](consensus::NodeId from, const AllianceHistory& history) {
                members->set_proven(std::make_shared<const ledger::Roster>(history.roster()));
                basics.logger.log(
                    LogLevel::info,
                    "snapshots",
                    "alliance.learned",
                    {{"msg", "its nodes are proven from genesis on"},
                     {"membership", history.membership()},
                     {"peer", from}}
                );
                alliance->keep(history);
            },
        .made =
            [this](const ledger::SnapshotManifest& made) {
                alliance->check(made.size, made.membership);
                drop_old_records(basics.directory.path);
            },
        .every_second =
            [this] { alliance->check_newest(members->roster()->newest().membership.number); },
        .wants_restart =
            [this] {
                if (options.wants_restart) {
                    options.wants_restart();
                }
            },
    });
}

void Node::Parts::make_records() {
    records = std::make_unique<RecordsExchange>(RecordsExchange::Dependencies{
        .store = *store,
        .blocks = block_reader(*log),
        .peers =
            [this] {
                std::vector<consensus::NodeId> connected;
                for (const PeerStatus& peer : members->status()) {
                    if (peer.connected()) {
                        connected.push_back(peer.node);
                    }
                }
                return connected;
            },
        .send = sender(),
        .put =
            [this](const ledger::CommandId& batch, ledger::Bytes found, auto done) {
                const std::string& folder = basics.directory.path;
                if (auto kept = keep_returned_records(folder, batch, found); !kept) {
                    basics.logger.say(
                        LogLevel::warn, "ledger", "records.not_in_backup", kept.error().detail
                    );
                }
                ledger_thread->put_records(
                    batch,
                    std::move(found),
                    [&folder, batch, done = std::move(done)](const ledger::Status& put) {
                        if (!put) {
                            drop_returned_records(folder, batch);
                        }
                        done(put);
                    }
                );
            },
        .log = log_of("ledger"),
    });
}

// Called on the event loop.
void Node::Parts::follow(const std::shared_ptr<const ledger::Roster>& roster) {
    const auto before = members->roster();
    const ledger::Membership& newest = roster->newest().membership;
    if (newest.number != before->newest().membership.number ||
        roster->decision.has_value() != before->decision.has_value()) {
        basics.logger.log(
            LogLevel::info,
            "replica",
            roster->decision ? "membership.open" : "membership.settled",
            {{"msg", newest.is_joint() ? "the joint phase has begun" : "the membership is in force"
             },
             {"membership", newest.number}}
        );
    }
    replica_observer.call_nodes(names_of_nodes(*roster));
    members->set_roster(roster);
    snapshots->follow(electorate_of(*roster));
    if (!members->has_started() && members->has_others()) {
        if (auto listening = members->start(); !listening) {
            basics.logger.say(LogLevel::error, "peers", "peers.deaf", listening.error().detail);
        }
    }
}

void Node::Parts::keep_peers() {
    AcceptedPeers known = members->exchange_peers();
    if (known == kept_peers) {
        return;
    }
    kept_peers = std::move(known);
    const std::string file = peers_file(basics.directory.path);
    if (auto kept = write_peers(file, basics.identity.genesis.ledger, kept_peers); !kept) {
        basics.logger.say(LogLevel::error, "peers", "peers.not_kept", kept.error().detail);
    }
}

}  // namespace tanji::node
