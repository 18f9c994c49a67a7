#include "node/node_parts.h"

#include "ledger/base/rules.h"
#include "ledger/base/text.h"
#include "ledger/erasure/erased_history.h"
#include "ledger/state/execution/parsed_command.h"
#include "ledger/state/rocks/rocks_store.h"
#include "ledger/state/store/schema.h"
#include "node/recovery/backup.h"
#include "node/service/stopped_block.h"
#include "node/setup/witness.h"
#include "node/version/version.h"

#include <algorithm>
#include <utility>
#include <variant>

namespace tanji::node {
namespace {

constexpr std::chrono::seconds look_period(1);
constexpr std::chrono::milliseconds quick_stop_period(2'000);

// This node as a witness of other logs. Null if it is none.
std::expected<std::unique_ptr<ForeignLogs>, StartError> open_foreign_logs(const NodeContext& context
) {
    if (!context.identity.witness) {
        return nullptr;
    }
    const std::string folder = context.directory.path + "/witness";
    auto followed = followed_log_keys(folder);
    if (!followed) {
        return refused(exit_configuration, followed.error().detail);
    }
    WitnessIdentity who = *context.identity.witness;
    for (ledger::NoteKey& key : *followed) {
        if (!std::ranges::contains(who.logs, key)) {
            who.logs.push_back(std::move(key));
        }
    }
    auto opened = ForeignLogs::open({
        .identity = std::move(who),
        .folder = folder,
        .now = [&context] { return context.clock.now_ms(); },
    });
    if (!opened) {
        return refused(exit_storage, opened.error().detail);
    }
    return std::move(*opened);
}

}  // namespace

Node::Parts::Parts(
    const Config& config, const NodeOptions& chosen, Logger& logger, Identity identity
)
    : context{
          .config = config,
          .identity = std::move(identity),
          .directory = {.path = config.node.data_dir},
          .logger = logger,
          .metrics = Metrics(program_version(), program_commit()),
          .clock = {},
      },
      options(chosen) {}

std::expected<void, StartError> Node::Parts::start() {
    TRY_ASSIGN(auto data, open_data(context));
    clock_guard = std::make_unique<ClockGuard>(context, data, options.demo);
    const Config::AccessLog& accesses = context.config.access_log;
    auto opened_log = AccessLog::open(
        accesses.file.empty() ? context.directory.access_log() : accesses.file, accesses.keep_days
    );
    if (!opened_log) {
        return refused(opened_log.error());
    }
    access_log = std::move(*opened_log);
    auto opened_book = DisclosureStore::open(
        {
            .folder = context.directory.path + "/reads",
            .keep_days = accesses.keep_days,
            .utc_offset_minutes = context.identity.genesis.utc_offset_minutes,
            .warn =
                [this](const std::string& why) {
                    context.logger.log_message(LogLevel::warn, "storage", "reads.not_kept", why);
                },
        },
        context.clock.now_ms()
    );
    if (!opened_book) {
        return refused(exit_storage, opened_book.error().detail);
    }
    disclosure_log = std::move(*opened_book);
    auto opened_anchors = AnchorStore::open(context.directory.anchors());
    if (!opened_anchors) {
        return refused(exit_storage, opened_anchors.error().detail);
    }
    anchor_store = std::move(*opened_anchors);
    TRY_ASSIGN(auto witnessed, open_foreign_logs(context));
    foreign_logs = std::move(witnessed);
    TRY(start_replica(std::move(data)));
    TRY(start_api());
    health_monitor->begin();
    started = true;
    log_started();
    start_ticking();
    start_scrubbing();
    anchors->start();
    return {};
}

void Node::Parts::make_service() {
    const Identity& identity = context.identity;
    cluster = std::make_unique<ClusterStatus>(ClusterStatus::Dependencies{
        .self = identity.node,
        .loop = *loop,
        .members = *members,
        .observer = replica_observer,
        .view = *current_view,
        .metrics = context.metrics,
        .listen = context.config.peers.listen,
    });
    service = std::make_unique<NodeService>(NodeService::Dependencies{
        .member = identity.entry.member,
        .origin = identity.genesis.origin,
        .ledger = identity.genesis.ledger,
        .demo = options.demo,
        .evidence_directory = context.directory.evidence(),
        .tokens_file = context.directory.path + "/tokens",
        .tokens_unreadable =
            [this](const std::string& why) {
                context.logger.log_message(LogLevel::error, "node", "tokens.unreadable", why);
            },
        .store = *store,
        .reading = ledger_thread->ledger(),
        .current_view = *current_view,
        .loop = *loop,
        .log_key = identity.log,
        .metrics = context.metrics,
        .clock = context.clock,
        .access_log = *access_log,
        .disclosure_log = *disclosure_log,
        .disk_space = [this] { return disk_space.load(); },
        .cluster = *cluster,
        .waits_for = [this] { return snapshots->waits_for(); },
        .anchors = *anchor_store,
        .measure = [this] { measure(); },
        .foreign_logs = foreign_logs.get(),
        .savings = [this] { return savings->newest(); },
        .check_entry = [this](const auto& command) { return blocks->check_entry(command); },
        .blocked_reason = [this] { return blocks->blocked_reason(); },
        .read_not_logged =
            [this](const std::string& why) {
                context.logger.log_message(
                    LogLevel::error, "storage", "access_log.not_written", why
                );
            },
        .archive = archiver.get(),
        .has_large_store = [this] { return archiver->has_large_store(); },
        .had_k_customers =
            [this](const auto& pair, auto rows) { return listed_debts->contains(pair, rows); },
    });
    anchors = std::make_unique<NodeAnchors>(NodeAnchors::Dependencies{
        .context = context,
        .view = *current_view,
        .store = *anchor_store,
        .chain_signers = chain_signers.get(),
        .service = *service,
    });
}

std::expected<void, StartError> Node::Parts::start_api() {
    health_monitor = std::make_unique<HealthMonitor>(HealthMonitor::Dependencies{
        .context = context,
        .cluster = *cluster,
        .view = *current_view,
        .anchors = *anchors,
        .records = *records,
        .snapshots = *snapshots,
        .joining = [this] { return catch_up_options().warning(); },
        .old_records = [this] { return writer->archive_warning(); },
        .archive = [this] { return archiver->warning(); },
        .erasure = *erasure,
        .is_demo = options.demo,
    });
    node_operator = std::make_unique<NodeOperator>(NodeOperator::Dependencies{
        .cluster = *cluster,
        .loop = *loop,
        .service = *service,
        .logger = context.logger,
        .members = *members,
        .ignored = ignored_peers,
        .clock = context.clock,
    });
    auto started_api = NodeApi::start({
        .context = context,
        .service = *service,
        .operating = *node_operator,
        .admin =
            {
                .diagnostics = [this] { return health_monitor->diagnostics(); },
                .history = [this] { return health_monitor->history(); },
                .block =
                    [this](std::optional<BlockIndex> asked) {
                        return to_json(report_block(
                            context.identity.node,
                            program_version(),
                            *log,
                            *current_view->get(),
                            noted_in(context.directory),
                            asked
                        ));
                    },
                .ignore = std::bind_front(&NodeOperator::ignore, node_operator.get()),
            },
        .is_quarantined = [this] { return is_quarantined(); },
        .forked_after = [this] { return replica_observer.forked_after(); },
        .second_listener = options.second_listener,
        .more_routes = options.more_routes,
    });
    TRY(started_api);
    api = std::move(*started_api);
    return {};
}

// The metrics that are measured only when they are read.
void Node::Parts::measure() {
    measure_grams(context.metrics, *current_view->get());
    measure_files(context.metrics, context.directory);
    anchors->measure();
    // A node that waits for the state itself has block 1, but nothing to give.
    const bool has_state = snapshots->waits_for().empty();
    context.metrics.set(
        Gauge::join_possible, has_state && catch_up_options().is_possible() ? 1 : 0
    );
    context.metrics.set(Gauge::archive_at_risk, archiver->warning().empty() ? 0 : 1);
    context.metrics.set(Gauge::records_missing, static_cast<double>(records->missing()));
}

CatchUpOptions Node::Parts::catch_up_options() {
    return {
        .has_first_block = log->first() == 1,
        .can_offer = snapshots->can_offer(),
        .are_shared = snapshots->are_shared(),
        .chain_fault = alliance->fault(),
    };
}

// Called every second. What the node writes in a second is far less than the space left at each
// limit.
void Node::Parts::measure_disk_space() {
    const std::optional<std::uint64_t> free = free_bytes(context.directory);
    if (!free) {
        return;  // unknown free space does not count as a full disk
    }
    context.metrics.set(Gauge::disk_free_bytes, static_cast<double>(*free));
    disk_space = classify_disk_space(*free, context.disk_limits(), disk_space);
}

void Node::Parts::log_started() const {
    const Identity& identity = context.identity;
    const std::string ledger = identity.genesis.ledger.hex();
    const std::string page = "http://" + context.config.admin.listen + "/";
    context.logger.log(
        LogLevel::info,
        "node",
        "node.started",
        {{"msg", "listens"},
         {"port", std::uint64_t{api->port()}},
         {"version", program_version()},
         {"commit", program_commit()},
         {"member", identity.entry.member},
         {"number", identity.node},
         {"ledger", ledger},
         {"origin", identity.genesis.origin},
         {"block", current_view->get()->head().block},
         {"page", page}}
    );
    if (const std::string wrong = health_monitor->member_advice(); !wrong.empty()) {
        context.logger.log_message(LogLevel::warn, "node", "config.member", wrong);
    }
}

void Node::Parts::start_scrubbing() {
    scrubber = std::make_unique<Scrubber>(
        Scrubber::Dependencies{
            .log = *log,
            .directory = context.directory.log(),
            .ledger = context.identity.genesis.ledger,
            .settled = [this] { return settled.load(); },
            .has_read = [this](std::uint64_t bytes
                        ) { context.metrics.add(Counter::log_scrubbed_bytes_total, bytes); },
            .read_others =
                [this](const auto& rest) {
                    const Status read = read_tables(context.directory, rest);
                    if (read) {
                        snapshots->scrub(rest);
                    }
                    return read;
                },
            .total_bytes =
                [this] {
                    const SnapshotFolder folder(context.directory.snapshots());
                    std::uint64_t bytes = ledger_store_bytes(context.directory);
                    for (const ledger::SnapshotManifest& manifest : folder.kept()) {
                        bytes += folder.bytes_on_disk(manifest.block);
                    }
                    return bytes;
                },
        },
        Scrubber::Pace{}
    );
}

// Once a second.
void Node::Parts::poll(std::chrono::steady_clock::time_point now) {
    measure_disk_space();
    loop->post([space = disk_space.load()](Replica& replica) { replica.set_disk_space(space); });
    save_peers();
    successor->consider();
    ledger_thread->tick();
    // A view from before the last flush pins its memtable, and each of its scans opens an iterator.
    if (ledger::has_stale_snapshots(*store)) {
        current_view->changed();
    }
    blocks->try_again();
    members->ping_peers();
    if (!is_quarantined()) {
        savings->tick();
    }
    archiver->tick();
    listed_debts->check(current_view->get());
    clock_guard->poll();
    disclosure_log->tidy(context.clock.now_ms());
    api->purge_caches(*current_view->get());
    erasure->look(now);
    health_monitor->poll(now);
}

void Node::Parts::start_ticking() {
    ticking = true;
    ticker = std::thread([this] {
        const auto period = std::chrono::milliseconds(context.config.consensus.tick_ms);
        auto looked = std::chrono::steady_clock::now();
        while (ticking) {
            if (const auto now = std::chrono::steady_clock::now(); now - looked > look_period) {
                looked = now;
                poll(now);
            }
            loop->post([](Replica& replica) {
                replica.tick();
                notify_alive();
            });
            snapshots->tick();
            records->tick();
            std::this_thread::sleep_for(period);
        }
    });
}

void Node::Parts::stop() {
    if (stopped) {
        return;
    }
    stopped = true;
    if (started) {
        context.logger.log(LogLevel::info, "node", "node.stopping");
    }
    const Config::Drain& drain = context.config.drain;
    const std::chrono::milliseconds answering =
        options.quick_stop ? quick_stop_period : std::chrono::seconds(drain.deadline_s);
    const auto deadline = std::chrono::steady_clock::now() + answering +
                          std::chrono::seconds(options.quick_stop ? 0 : drain.delay_s);
    if (anchors) {
        anchors->announce_stop();
    }
    if (service) {
        service->announce_stop();
    }
    if (api && !options.quick_stop && (drain.is_delay_set || api->is_watched())) {
        std::this_thread::sleep_for(std::chrono::seconds(drain.delay_s));
    }
    if (service) {
        service->drain();
    }
    if (api) {
        api->stop(static_cast<std::uint32_t>(answering.count()));
    }
    if (anchors && !anchors->has_ended(deadline)) {
        hangs = true;
        context.logger.log_message(
            LogLevel::warn,
            "anchors",
            "anchor.hangs",
            "a source of anchors still waits for an answer, the node stops without it"
        );
    }
    if (ticking) {
        transfer_leadership(*loop, std::chrono::seconds(5));
    }
    const auto stop_part = [](const auto& part) {
        if (part) {
            part->stop();
        }
    };
    stop_part(members);
    stop_part(chain_signers);
    stop_part(savings);
    ticking = false;
    if (ticker.joinable()) {
        ticker.join();
    }
    stop_part(archiver);
    stop_part(scrubber);
    stop_part(erasure);
    stop_part(pruner);
    stop_part(snapshots);
    stop_part(records);
    if (loop) {
        loop->post([](Replica& replica) {
            replica.drain();
            replica.abandon();
        });
        loop->stop();
    }
    stop_part(service);
    stop_part(writer);
    if (ledger_thread && ledger_thread->hung_block()) {
        ledger_thread->give_up();
        hangs = true;
    } else {
        stop_part(ledger_thread);
    }
    if (started) {
        clock_guard->store_time();
        forget_unread(context.directory);
        context.logger.log(LogLevel::info, "node", "node.stopped");
    }
}

void Node::Parts::make_archiver() {
    const std::string& folder = context.config.storage.archive;
    archiver = std::make_unique<Archiver>(Archiver::Dependencies{
        .folder = folder.empty() ? context.directory.archive() : folder,
        .url = context.config.storage.archive_url,
        .data_dir = context.directory.path,
        .free_bytes_min = 2 * context.disk_limits().low,  // the spool must never stop the ledger
        .view = [this] { return current_view->get(); },
        .now = [this] { return context.clock.now_ms(); },
        .is_quarantined = [this] { return is_quarantined(); },
        .warn = [this](
                    std::string_view event, const std::string& message
                ) { context.logger.log_message(LogLevel::warn, "storage", event, message); },
        .store_bytes = [this] { return ledger_store_bytes(context.directory); },
    });
}

// Creates the signers of the monthly totals and of chain anchors.
void Node::Parts::make_signers() {
    const Identity& identity = context.identity;
    const auto view = [this] { return current_view->get(); };
    const auto now = [this] { return context.clock.now_ms(); };
    savings = std::make_unique<SavingsSigner>(SavingsSigner::Dependencies{
        .self = identity.node,
        .cosign = identity.cosign,
        .genesis = identity.genesis,
        .view = view,
        .now = now,
        .send = sender(),
        .differs =
            [this](consensus::NodeId node) {
                context.logger.log(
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
            .notes_folder = context.directory.path + "/chain/notes",
            .accounts_file = chain_accounts_file(context.directory.path),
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

Node::Parts::PeerLogger Node::Parts::log_of(std::string_view part) {
    return
        [this, part](
            bool alarming, std::string_view event, consensus::NodeId peer, const std::string& what
        ) {
            const LogLevel level = alarming ? LogLevel::warn : LogLevel::info;
            context.logger.log(level, part, event, {{"msg", what}, {"peer", peer}});
        };
}

void Node::Parts::make_members(
    const Superblock& superblock,
    const std::shared_ptr<const ledger::MembershipHistory>& membership_history
) {
    const Identity& identity = context.identity;
    PeerOptions wanted;
    wanted.listen = context.config.peers.listen;
    wanted.self = identity.node;
    wanted.ledger = identity.genesis.ledger;
    wanted.incarnation = superblock.incarnation;
    wanted.rules = newest_rules;
    wanted.program = program_version();
    if (identity.genesis.succession != nullptr) {
        wanted.successor_file = std::make_shared<const Bytes>(identity.genesis.file);
    }
    if (const Status read = ignored_peers.load(); !read) {
        context.logger.log_message(
            LogLevel::error, "peers", "ignored.unreadable", read.error().detail
        );
    }
    wanted.ignored = [this] { return ignored_peers.at(context.clock.now_ms()); };
    wanted.present = [this] {
        return Present{
            .marked = writer->marked(),
            .membership = members->membership_history()->newest().membership.number,
        };
    };
    members = std::make_unique<PeerMessenger>(PeerMessenger::Dependencies{
        .options = std::move(wanted),
        .key = identity.peer,
        .ledger = identity.genesis.ledger,
        .membership_history = membership_history,
        .remembered = saved_peers,
        .state = *store,
        .in_loop = [this](ReplicaLoop::Task task) { loop->run_or_post(std::move(task)); },
        .refused =
            [this](std::string_view event, const Refusal& refusal) {
                const auto known = members->membership_history();
                const ledger::NodeRow* node = known->node(refusal.node);
                context.logger.log(
                    LogLevel::warn,
                    "peers",
                    event,
                    {{"msg", refusal.message},
                     {"peer", refusal.node},
                     {"member", node != nullptr ? std::string_view(node->member) : ""},
                     {"code", refusal.code}}
                );
            },
        // A quarantined node neither sends nor accepts snapshots and records, and signs nothing.
        .on_snapshot_message =
            [this](consensus::NodeId from, PeerMessage message) {
                return is_quarantined() || snapshots->heard(from, std::move(message));
            },
        .needs_snapshot = [this](consensus::NodeId node) { snapshots->wanted_by(node); },
        .prove_voters =
            [this](auto from, const auto& note) { snapshots->prove_voters(from, note); },
        .on_records_message =
            [this](consensus::NodeId from, PeerMessage message) {
                return is_quarantined() || records->heard(from, std::move(message));
            },
        .on_chain_message =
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
        .on_savings_message =
            [this](auto from, const auto& message) { savings->heard(from, message); },
        .on_successor = [this](Bytes file) { successor->hear(std::move(file)); },
        .may_enter =
            [this, &reading = ledger_thread->ledger()](const ledger::ParsedCommand& command) {
                auto may = reading.check_guards(command, context.clock.now_ms());
                return may ? blocks->check_entry(command) : may;
            },
    });
}

void Node::Parts::make_snapshots(const ledger::MembershipHistory& membership_history) {
    const Identity& identity = context.identity;
    context.metrics.set(Gauge::log_first_block, static_cast<double>(log->first()));
    snapshots = std::make_unique<Snapshots>(Snapshots::Dependencies{
        .folder = context.directory.snapshots(),
        .self = identity.node,
        .genesis = identity.genesis,
        .cosigner_set = cosigner_set_of(membership_history),
        .blocks = block_reader(*log),
        .every_blocks = identity.genesis.snapshot_every_blocks,
        .cycle_from_bytes = static_cast<std::uint64_t>(context.config.storage.purge_cycle_from_mb)
                            << 20U,
        .clock = context.clock,
        .metrics = context.metrics,
        .view = [this] { return current_view->get(); },
        .has_room =
            [this](std::uint64_t bytes) {
                const std::uint64_t min = context.disk_limits().low + bytes;
                return free_bytes(context.directory).value_or(UINT64_MAX) >= min;
            },
        .send = sender(),
        .log = log_of("snapshots"),
        .note_missing = [this](
                            const auto& batches, BlockIndex at
                        ) { records->note_missing(batches, at, true); },
        .flush = [this](std::function<void()> done) { ledger_thread->flush_then(std::move(done)); },
        .may_prune = [this](BlockIndex first) { prune(first); },
        .peers = [this] { return members->others(); },
        .learned =
            [this](consensus::NodeId from, const AllianceHistory& history) {
                members->set_proven(
                    std::make_shared<const ledger::MembershipHistory>(history.membership_history())
                );
                context.logger.log(
                    LogLevel::info,
                    "snapshots",
                    "alliance.learned",
                    {{"msg", "its nodes are proven from genesis on"},
                     {"membership", history.membership()},
                     {"peer", from}}
                );
                alliance->persist(history);
            },
        .made =
            [this](const ledger::SnapshotManifest& made) {
                alliance->check(made.size, made.membership);
                drop_old_records(context.directory.path);
            },
        .every_second =
            [this] {
                alliance->check_newest(members->membership_history()->newest().membership.number);
            },
        .wants_restart =
            [this] {
                if (options.wants_restart) {
                    options.wants_restart();
                }
            },
        .confirmation = context.confirmation(),
        .store_handovers = [this](const auto& rows) { ledger_thread->write_then(rows, [] {}); },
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
            [this](const CommandId& batch, Bytes found, auto done) {
                const std::string& folder = context.directory.path;
                if (auto kept = save_returned_records(folder, batch, found); !kept) {
                    context.logger.log_message(
                        LogLevel::warn, "ledger", "records.not_in_backup", kept.error().detail
                    );
                }
                ledger_thread->put_records(
                    batch,
                    std::move(found),
                    [&folder, batch, done = std::move(done)](const Status& put) {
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
void Node::Parts::follow(const std::shared_ptr<const ledger::MembershipHistory>& membership_history
) {
    const auto before = members->membership_history();
    const ledger::Membership& newest = membership_history->newest().membership;
    if (newest.number != before->newest().membership.number ||
        membership_history->decision.has_value() != before->decision.has_value()) {
        context.logger.log(
            LogLevel::info,
            "replica",
            membership_history->decision ? "membership.open" : "membership.settled",
            {{"msg", newest.is_joint() ? "the joint phase has begun" : "the membership is in force"
             },
             {"membership", newest.number}}
        );
    }
    replica_observer.call_nodes(names_of_nodes(*membership_history));
    members->set_membership_history(membership_history);
    snapshots->follow(cosigner_set_of(*membership_history));
    if (!members->has_started() && members->has_others()) {
        if (auto listening = members->start(); !listening) {
            context.logger.log_message(
                LogLevel::error, "peers", "peers.deaf", listening.error().detail
            );
        }
    }
}

void Node::Parts::save_peers() {
    AcceptedPeers known = members->exchange_peers();
    if (known == saved_peers) {
        return;
    }
    saved_peers = std::move(known);
    const std::string file = peers_file(context.directory.path);
    if (auto kept = write_peers(file, context.identity.genesis.ledger, saved_peers); !kept) {
        context.logger.log_message(LogLevel::error, "peers", "peers.not_kept", kept.error().detail);
    }
}

}  // namespace tanji::node
