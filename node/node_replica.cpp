// The part of Node::Parts that wires up replication. It restores Raft from the log and the
// superblock, and connects the event loop to the log writer and the apply thread. It also decides
// on log compaction: which blocks a snapshot replaces, and which a lagging follower still needs.
#include "ledger/base/rules.h"
#include "ledger/erasure/erased_history.h"
#include "ledger/snapshot/stored_records.h"
#include "node/base/file.h"
#include "node/node_parts.h"
#include "node/replica/membership_change.h"
#include "node/version/version.h"

#include <algorithm>

namespace tanji::node {
namespace {

ReplicaSettings replica_settings(
    const NodeContext& context,
    const RecoveredLog& found,
    const std::shared_ptr<const ledger::MembershipHistory>& membership_history
) {
    const Config& config = context.config;
    const Identity& identity = context.identity;
    ReplicaSettings settings;
    settings.raft.self = identity.node;
    settings.raft.election_ticks = static_cast<std::uint32_t>(config.consensus.election_ticks);
    settings.raft.heartbeat_ticks = static_cast<std::uint32_t>(config.consensus.heartbeat_ticks);
    settings.raft.limits.inflight_blocks =
        static_cast<std::uint64_t>(config.consensus.inflight_blocks);
    // The seed differs for each node, so that nodes started together draw different election
    // timeouts.
    settings.raft.seed =
        read_u64(identity.log.public_key().view()) ^ static_cast<std::uint64_t>(found.last_time);
    settings.certify.interval_ms = config.certify.interval_ms;
    settings.certify.refresh_ms = 1'000 * config.certify.refresh_s;
    settings.last_block_time = found.last_time;
    settings.last_header = found.last_header;
    settings.times = found.times;
    settings.membership_history = membership_history;
    settings.rules = newest_rules;
    settings.tick_ms = config.consensus.tick_ms;
    settings.forward_ms = std::min(config.api.submit_timeout_ms, timeout_max_ms);
    settings.backlog_commands = static_cast<std::size_t>(config.limits.backlog_commands);
    settings.backlog_bytes = static_cast<std::uint64_t>(config.limits.backlog_mb) << 20U;
    return settings;
}

}  // namespace

std::expected<void, StartError> Node::Parts::start_replica(OpenedData data) {
    Storage& storage = data.storage;
    lock = std::move(storage.lock);
    log = std::move(storage.log);
    store = std::move(data.store);
    saved_peers = std::move(data.peers);
    const Superblock superblock = storage.superblock.current();
    make_ledger_thread();
    const consensus::Index applied = ledger_thread->ledger().head().block;
    if (applied > log->last()) {
        return refused(exit_storage, "the ledger has applied blocks that the log does not have");
    }
    const auto membership_history = std::make_shared<const ledger::MembershipHistory>(
        ledger_thread->ledger().view()->membership_history()
    );
    const consensus::Membership membership = to_consensus(membership_history->newest().membership);
    auto found = read_log(*log, storage, superblock, applied, membership);
    if (!found) {
        return refused(exit_storage, found.error().detail);
    }
    found->restored.committed =
        decided_block(found->restored, *membership_history, [this](consensus::Index index) {
            return log->block(index).value_or(std::nullopt);
        });
    make_writer(std::move(storage));
    make_archiver();
    make_signers();
    alliance = std::make_unique<AllianceRecorder>(context, *current_view);
    const auto proven = alliance->read(*membership_history);
    make_members(superblock, membership_history);
    members->set_proven(proven);
    save_peers();
    make_snapshots(proven ? *proven : *membership_history);
    make_records();
    make_pruner();
    make_monitors();
    replica_observer.set_evidence_directory(context.directory.evidence());
    replica_observer.set_repair_options({
        .member = context.identity.entry.member,
        .config_file = folder_of(context.config.node.genesis) + "/node.toml",
    });
    replica_observer.call_nodes(names_of_nodes(*membership_history));
    auto replica = make_replica(superblock, *found, membership_history);
    measure_disk_space();
    replica->set_disk_space(disk_space);
    loop = std::make_unique<ReplicaLoop>(std::move(replica), [this](const Replica& running) {
        const consensus::Status status = running.status();
        service->set_status(running);
        settled = status.applied;  // the consensus layer lets only durable blocks be applied
        context.metrics.set(Gauge::raft_committed_index, static_cast<double>(status.committed));
        context.metrics.set(Gauge::commands_in_flight, static_cast<double>(running.waiting()));
        context.metrics.set(Gauge::backlog_bytes, static_cast<double>(running.backlog_bytes()));
    });
    make_service();
    if (const auto stopped_at = ledger_thread->stopped_at()) {
        blocks->waits(stopped_at);
    }
    successor->recall();
    // A node without peers starts listening only when a decision adds another node.
    if (members->has_others()) {
        if (auto listening = members->start(); !listening) {
            return refused(listening.error());
        }
    }
    return {};
}

void Node::Parts::make_ledger_thread() {
    current_view = std::make_unique<CurrentView>([this] { return ledger_thread->ledger().view(); });
    ledger_thread = std::make_unique<LedgerThread>(
        *store,
        *log,
        LedgerThread::Options{
            .flush_s = context.config.storage.flush_s,
            .snapshot_every_blocks = context.identity.genesis.snapshot_every_blocks,
            .accounts_bytes = cache_bytes(context.config) / 2,
            .note = context.directory.executing(),
        },
        context.metrics,
        LedgerThread::Callbacks{
            .applied =
                [this](ledger::Applied applied, const auto& block, auto due) {
                    current_view->changed();
                    for (const std::string& account : applied.erased.accounts) {
                        disclosure_log->forget(UserId::from_hex(account).value());
                    }
                    notify_applied(std::move(applied), block, due);
                },
            .certified =
                [this](TreeSize size) {
                    current_view->changed();
                    loop->run_or_post([size](Replica& replica) { replica.certified(size); });
                },
            .snapshot_due = [this](auto state) { snapshots->due(std::move(state)); },
            .wants_snapshot = [this](
                                  const auto& state, const auto& occasion
                              ) { return snapshots->wants(state, occasion); },
            .waits = [this](const auto& waiting) { blocks->waits(waiting); },
            .note_missing =
                [this](const auto& batches) {
                    records->note_missing(batches, ledger_thread->ledger().head().block, false);
                },
        }
    );
}

// The ledger thread does the loop's part itself only if that takes little time.
void Node::Parts::notify_applied(
    ledger::Applied applied, const ledger::DecodedBlock& block, std::optional<TimeMs> due
) {
    constexpr std::size_t few_commands = 16;
    const bool is_quick = !applied.membership_history && block.commands.size() <= few_commands;
    // Copied without the block's bytes, which the replica does not need.
    auto decoded = std::make_shared<ledger::DecodedBlock>(block);
    auto task = [this, applied = std::move(applied), decoded, due](Replica& replica) {
        replica.applied(applied, *decoded, due);
        if (applied.membership_history) {
            follow(applied.membership_history);
        }
    };
    is_quick ? loop->run_or_post(std::move(task)) : loop->post(std::move(task));
}

void Node::Parts::make_writer(Storage storage) {
    writer = std::make_unique<LogWriter>(
        *log,
        std::move(storage.superblock),
        storage.term,
        storage.vote,
        context.metrics,
        LogWriter::Callbacks{
            .wrote = [this](consensus::Token token
                     ) { loop->run_or_post([token](Replica& replica) { replica.wrote(token); }); },
            .head_persisted =
                [this](const CosignedHead& head) {
                    loop->run_or_post([head](Replica& replica) { replica.head_persisted(head); });
                },
            .in_loop = [this](std::function<void()> task
                       ) { loop->post([task = std::move(task)](Replica&) { task(); }); },
            .eraser = [this]() -> RecordArchive::Redactor {
                return [this, people = ledger::ErasedPeople(*store)](Bytes stored) {
                    return ledger::for_archive(*store, people, std::move(stored));
                };
            },
        }
    );
}

void Node::Parts::make_monitors() {
    listed_debts = std::make_unique<ListedDebts>(context);
    listed_debts->check(current_view->get());  // after a long stop, the first block prunes
    blocks = std::make_unique<StalledBlockMonitor>(StalledBlockMonitor::Dependencies{
        .context = context,
        .store = *store,
        .log = *log,
        .ledger = *ledger_thread,
        .records = *records,
        .blocked =
            [this](const std::string& why, ErrorCode code) {
                loop->post([why, code](Replica& replica) { replica.set_blocked(why, code); });
            },
    });
    erasure = std::make_unique<NodeErasure>(NodeErasure::Dependencies{
        .context = context,
        .store = *store,
        .log = *log,
        .writer = *writer,
        .snapshots = *snapshots,
        .view = *current_view,
        .access_log = *access_log,
        .reads = *disclosure_log,
        .keeps_blocks =
            [this] {
                const std::string fault = catch_up_options().chain_fault;
                return fault.empty() ? records->about_missing()
                                     : "nobody could join without block 1: " + fault;
            },
        .archive_passes = [this] { return archiver->passes(); },
    });
    successor = std::make_unique<SuccessorMonitor>(context, *store, [this](const std::string& why) {
        loop->post([why](Replica& replica) { replica.end_for_successor(why); });
    });
}

std::unique_ptr<Replica> Node::Parts::make_replica(
    const Superblock& superblock,
    const RecoveredLog& found,
    const std::shared_ptr<const ledger::MembershipHistory>& membership_history
) {
    const Identity& identity = context.identity;
    auto replica = std::make_unique<Replica>(
        replica_settings(context, found, membership_history),
        found.restored,
        CosignerIdentity{
            .node = identity.node,
            .name = ledger::parse_vkey(identity.entry.cosign)->name,
            .program = std::string(program_version()),
            .log = identity.log,
            .cosign = identity.cosign,
            .cosigner_set = cosigner_set_of(*membership_history),
            .membership = to_consensus(membership_history->newest().membership),
        },
        CosignedHead{
            .block = superblock.cosigned_block,
            .size = superblock.cosigned_size,
            .root = superblock.cosigned_root,
            .time_s = superblock.cosigned_time,
        },
        identity.genesis.ledger,
        Ports{
            .disk = *writer,
            .wire = *members,
            .applier = *ledger_thread,
            .clock = context.clock,
            .observer = replica_observer,
        }
    );
    if (context.config.consensus.hold_time) {
        replica->hold_time();
    }
    const ledger::Head& head = ledger_thread->ledger().head();
    replica->restore_head({.block = head.block, .size = head.size, .root = head.root, .time_s = 0});
    context.clock.ledger_reached(head.time);
    if (const auto certificate = ledger_thread->ledger().view()->certificate()) {
        replica->restore_certificate(*certificate);
    }
    return replica;
}

void Node::Parts::make_pruner() {
    const auto pruned = [this](BlockIndex first) {
        loop->post([first](Replica& replica) { replica.set_first_index(first); });
        erasure->note_pruned();
        context.logger.log(
            LogLevel::info,
            "snapshots",
            "log.pruned",
            {{"msg", "older blocks were deleted"}, {"index", first}}
        );
    };
    pruner = std::make_unique<Pruner>(Pruner::Dependencies{
        .store = *store,
        .blocks = block_reader(*log),
        .ledger = *ledger_thread,
        .pass_started =
            [this](BlockIndex first) {
                const BlockIndex erased = ledger::erased_until(*store, first - 1);
                if (erased >= log->first()) {
                    context.logger.log(
                        LogLevel::info,
                        "storage",
                        "erasure.started",
                        {{"msg", "the node purges what people erased up to this block"},
                         {"index", erased}}
                    );
                }
            },
        .note_missing = [this](
                            const auto& batches, BlockIndex at
                        ) { records->note_missing(batches, at, true); },
        .after_snapshots = [this](auto done) { snapshots->after_pending(std::move(done)); },
        .delete_blocks =
            [this, pruned](BlockIndex first) {
                current_view->changed();  // readers find records in rows from now on
                writer->prune(first, [pruned, first] { pruned(first); });
            },
    });
}

// Deletes old blocks that a snapshot replaces. Keeps the blocks that followers still need, but no
// more than twice the configured number of blocks. Blocks with erased data go in any case: a
// follower that needs them takes a snapshot.
void Node::Parts::prune(BlockIndex first) {
    const auto retained_blocks = static_cast<BlockIndex>(context.config.storage.log_keep_blocks);
    const BlockIndex erased = std::min(first, ledger::erased_until(*store) + 1);
    if (retained_blocks == 0 && erased <= log->first()) {
        return;
    }
    // Without block 1, nobody could join any more.
    const CatchUpOptions ways = catch_up_options();
    if (ways.has_first_block && !ways.chain_fault.empty() && disk_space == DiskSpace::enough) {
        return;
    }
    loop->post([this, first, retained_blocks, erased](const Replica& replica) {
        const BlockIndex last = replica.status().durable;
        const auto behind_end = [&](BlockIndex count) {
            return last > count ? last - count + 1 : 1;
        };
        BlockIndex from = retained_blocks == 0 ? 1 : std::min(first, behind_end(retained_blocks));
        for (const auto& [node, match] : replica.matches()) {
            from = std::min(from, std::max(match + 1, behind_end(2 * retained_blocks)));
        }
        from = std::max(from, erased);
        if (from > log->first()) {
            pruner->prune(from);
        }
    });
}

}  // namespace tanji::node
