// The event loop of a node: the driver of Raft (consensus/raft.h) and of checkpoint cosigning. It
// does no I/O and starts no thread. Disk, network, ledger and clock are behind the interfaces of
// ports.h, so the deterministic simulator runs the same code. The caller passes in an input and
// then calls run(), which carries out Raft's Ready in order. Only one thread at a time may use it.
//
// The path of a command:
//   1. submit() accepts it, or applies backpressure if the backlog is full.
//   2. It is forwarded to the leader, and retried until it is applied or times out (forwarding.h).
//   3. The leader batches commands into a signed block and proposes it (block_builder.h).
//   4. Followers verify the leader's election (election_proofs.h) and validate the block
//      (admission.h) before Raft sees it.
//   5. The committed block is applied, and the voters cosign the new tree head (certification.h).
//      If a client waits for that, followers commit early and cosign without a request.
//
// Every client is answered exactly once. It gets an outcome only after the block is committed and
// applied here; after a timeout it may safely send the same bytes again. Reads can be linearizable
// (linearizable_reads.h). A node that was removed, or that enough voters contradict, quarantines
// itself: it stops voting, acknowledging and cosigning. It still takes part in the search for forks
// (fork_watch.h). replica_peers.cpp has the handlers of peer messages.

#pragma once

#include "consensus/raft.h"
#include "node/replica/admission.h"
#include "node/replica/block_builder.h"
#include "node/replica/certification.h"
#include "node/replica/clock_skew.h"
#include "node/replica/disk_space.h"
#include "node/replica/election_proofs.h"
#include "node/replica/fork_watch.h"
#include "node/replica/forwarding.h"
#include "node/replica/leader_watch.h"
#include "node/replica/linearizable_reads.h"
#include "node/replica/log_tail.h"
#include "node/replica/membership_change.h"
#include "node/replica/ports.h"

#include <map>
#include <memory>
#include <set>
#include <span>

namespace tanji::node {

struct ReplicaSettings {
    consensus::Settings raft;
    CosignRounds::Pace certify;
    TimeMs last_block_time = 0;    // time of the newest block on disk
    std::vector<BlockTime> times;  // times of all blocks in RestoredState::log
    Bytes last_header;             // header of the newest block on disk
    std::shared_ptr<const ledger::MembershipHistory> membership_history;  // of the ledger on disk
    std::uint16_t rules = 1;          // newest rules version that this program knows
    TimeMs tick_ms = 50;              // between two calls of tick()
    TimeMs max_step_ms = 60'000;      // largest allowed lag of ledger time behind the clock
    TimeMs max_skew_ms = 2'000;       // largest tolerated difference between clocks
    TimeMs ignore_leader_ms = 3'000;  // how long the heartbeats of a refused leader are ignored
    TimeMs forward_ms = 10'000;       // how long an accepted command is sent to leaders
    std::size_t backlog_commands = 16'384;
    std::uint64_t backlog_bytes = 64U << 20U;
};

class Replica {
public:
    struct Forwarded {
        // Null: it could not be parsed or verified here, which may change with the next blocks.
        std::shared_ptr<const ledger::ParsedCommand> command;
        std::optional<Error> refusal;  // why it may not enter a block
    };

    Replica(
        ReplicaSettings settings,
        const consensus::RestoredState& restored,
        CosignerIdentity identity,
        const CosignedHead& last_cosigned,
        const Hash& ledger,
        const Ports& ports
    );

    // Called at the start: the newest applied block and the newest stored certificate.
    void restore_head(const CosignedHead& head) { certification_.restore_head(head); }
    void restore_certificate(const ledger::CheckpointCertificate& certificate) {
        certification_.restore_certificate(certificate);
    }

    // The functions from here to joined() are inputs. Call run() after each of them.

    // Accepts a command that was parsed and whose signatures were verified. Refuses it with
    // `overloaded` when too many are waiting.
    void submit(std::shared_ptr<const ledger::ParsedCommand> command, Waiters::Waiter waiter);
    // For a repeated command with a known outcome: waits only for the certificate. At the deadline
    // the caller gets the uncertified outcome.
    void await_certificate(ledger::CommandOutcome outcome, Waiters::Waiter waiter);
    // Calls `granted` when this node can answer a read that sees everything acknowledged before.
    void read(
        LinearizableReads::Granted granted, TimeMs deadline, LinearizableReads::Wanted wanted = {}
    );
    void tick();
    void wrote(consensus::Token token);
    void head_persisted(const CosignedHead& head);
    // `next_due` is the time of the next sweep that the ledger has to make.
    void applied(
        const ledger::Applied& applied,
        const ledger::DecodedBlock& block,
        std::optional<TimeMs> next_due
    );
    void certified(TreeSize size);

    // A message of another node, after admit(). `admitted` has the decoded blocks of an Append, or
    // the reason why they are invalid.
    void received(
        consensus::NodeId from,
        consensus::Incarnation incarnation,
        const RaftMessage& raft_message,
        const Admitted<std::vector<SealedBlockPtr>>& admitted
    );
    // The commands of a Forward, parsed and with verified signatures.
    void received(
        consensus::NodeId from, const Forward& forward, const std::vector<Forwarded>& commands
    );
    // The same for an OverdueCommand.
    void received_overdue(consensus::NodeId from, const Forwarded& overdue);
    // All other messages.
    void received(consensus::NodeId from, const PeerMessage& message);
    // A new connection to a node. `marked` is the newest block that its superblock names. If the
    // previous process of that node acknowledged more to this leader, the new process is fenced.
    void joined(
        consensus::NodeId peer, consensus::Incarnation incarnation, consensus::Position marked
    );

    // The newest rules version that the node's program knows, as its Hello says. 0: not sent.
    void knows_rules(
        consensus::NodeId peer, consensus::Incarnation incarnation, std::uint16_t newest
    ) {
        known_rules_.said(peer, incarnation, newest);
    }

    // Transfers leadership to that node, or with 0 to the voter whose log is most complete. Returns
    // false if this node does not lead.
    bool transfer_to(consensus::NodeId to);
    void set_electable(bool electable) { may_lead_ = electable; }
    // As leader, builds all further blocks with the time of the last one. So nothing falls due.
    void hold_time() { time_frozen_ = true; }
    // Every change is logged once.
    void set_disk_space(DiskSpace space);
    // Why the ledger cannot apply the next committed block. Empty: it can. Meanwhile the node
    // refuses commands with `code`, and leads only if no other node does. It still votes and
    // accepts blocks. With `stopped_at_block` it never leads: nodes that have truncated that block
    // would get it back.
    void set_blocked(std::string why, ErrorCode code = ErrorCode::records_missing);
    // Refuses new commands. Those already accepted are completed.
    void drain() { draining_ = true; }
    // Answers all requests that are still waiting.
    void abandon();
    // Blocks below `first` have been deleted from the disk.
    void set_first_index(consensus::Index first) { raft_.set_first_index(first); }

    // Carries out everything that follows from the inputs so far.
    void run();

    consensus::Status status() const { return raft_.status(); }
    TreeSize certified_size() const { return certification_.certified_size(); }
    std::size_t waiting() const { return waiters_.size(); }
    std::size_t backlog_commands() const {
        return block_builder_.waiting() + serial_queue_.waiting();
    }
    std::uint64_t backlog_bytes() const {
        return block_builder_.waiting_bytes() + serial_queue_.waiting_bytes();
    }
    bool is_quarantined() const { return quarantine_ != Quarantine::none; }
    // The ledger has a successor, so this node takes no part any more. The sentence says which.
    void end_for_successor(const std::string& message) {
        quarantine(Quarantine::succeeded, message);
    }
    bool is_clock_skewed() const { return clocks_.is_off(); }
    // How far this node's clock is ahead of each node that was heard from recently.
    std::map<consensus::NodeId, TimeMs> clock_offsets() const {
        return clocks_.offsets(ports_.clock.now_ms());
    }
    // The newest rules version that each node announced, including this one.
    std::map<consensus::NodeId, std::uint16_t> rules_known() const { return known_rules_.newest(); }
    // The newest block that each follower has acknowledged. Empty unless this node leads.
    std::map<consensus::NodeId, consensus::Index> matches() const { return raft_.matches(); }
    // How many commands were accepted here at least five seconds ago and are still in no applied
    // block. If there are many, the leader may be omitting them.
    std::size_t overdue() const;
    // What this node accuses the leader of, as a constant text. Empty if nothing.
    std::string_view complaint() const { return leader_watch_.complaint(); }
    // The node that claims to lead, but whose election this one cannot verify. 0: none.
    consensus::NodeId doubted_leader() const { return elections_.doubted(); }
    // False while this node has a leader, but has waited too long for it to confirm any read.
    bool can_read() const { return !reading_.is_overdue() || complaint().empty(); }

private:
    void propose_pending();
    void certify();
    void seal(const consensus::BlockRequest& request);
    void carry_out(consensus::Ready ready);
    void write(const consensus::Write& write);
    void send(const consensus::Send& send);
    void send_blocks(consensus::NodeId to, const consensus::Append& append);
    void send_chunked(
        consensus::NodeId to, consensus::Append append, std::span<const BlockBytes> found
    );
    void send_with_blocks(
        consensus::NodeId to, const consensus::Append& append, std::vector<BlockBytes> blocks
    );
    void apply(const consensus::ApplyRange& range);
    void answer_read(consensus::ReadTicket ticket, consensus::Index index);
    void forward_pending();
    void enqueue_command(std::shared_ptr<const ledger::ParsedCommand> command);
    void drain_serial_queue();
    void notice(const consensus::Notice& notice);
    void on_role_change();
    void on_clock_check(TimeMs now);
    void watch_for_forks();
    void contradicted(const consensus::Notice& notice);
    void report_fork(const consensus::Notice& notice);
    void unauthorised(const ledger::BlockHeader& header);
    void leader_fault(const ledger::BlockHeader& header, std::size_t command);
    void take(const std::vector<Forwarded>& commands, ForwardReply& reply);
    bool has_taken(const Waiters::Key& command) const;
    void leader_refused(const ForwardReply& reply);
    void leader_refused(const Waiters::Key& command, std::string_view code);
    void reject_forwarded(const Waiters::Key& command, const Error& why);
    bool admit_blocks(
        consensus::NodeId from,
        consensus::Append& append,
        const Admitted<std::vector<SealedBlockPtr>>& admitted,
        TimeMs now
    );
    void compare_clock(consensus::NodeId from, TimeMs theirs, TimeMs now);
    Admitted<void> check_time_quorum(
        consensus::NodeId from, const std::vector<SealedBlockPtr>& blocks, TimeMs now
    );
    void refuse(consensus::NodeId from, const consensus::Append& append);
    void quarantine(Quarantine reason, const std::string& message);
    bool is_sole_voter() const;
    bool is_time_for_empty_block(TimeMs now) const;
    bool expects_certificate(TimeMs now) const;
    Result<void> may_take() const;
    Result<void> has_room() const;
    Result<void> may_activate(const ledger::ParsedCommand& command) const;

    ReplicaSettings settings_;
    Ports ports_;
    Hash ledger_;
    const SigningKey& log_key_;
    consensus::Raft raft_;
    LogTail tail_;
    BlockBuilder block_builder_;
    SerialQueue serial_queue_;
    Admission admission_;
    TimeQuorum time_quorum_{settings_.raft.self};
    IgnoredLeader ignored_leader_;
    Certification certification_;
    MembershipChange membership_;
    ElectionProofs elections_;
    ForkWatch forks_;
    KnownRules known_rules_;
    ClockSkewMonitor clocks_;
    Forwarding forwarding_;
    LinearizableReads reading_;
    LeaderWatch leader_watch_;
    Waiters waiters_;
    BlockBuilder::Claim claim_;
    // What clients of any node want certified at once.
    struct Awaited {
        bool is_queued = false;  // a command that is neither forwarded nor in a block yet
        BlockIndex block = 0;    // the last block that this node sealed with such a command
        bool is_small = false;   // that block
        TreeSize size = 0;       // after the last such block that is applied
    };
    Awaited awaited_;
    TimeMs last_block_time_ = 0;
    TimeMs last_command_time_ = 0;
    std::optional<TimeMs> next_due_;
    consensus::Role role_ = consensus::Role::follower;
    consensus::Term term_ = 0;
    consensus::NodeId leader_ = 0;
    // A new leader's first request can overtake its proof. Without it, the round would time out.
    std::map<consensus::NodeId, CosignRequest> early_cosign_requests_;
    bool time_frozen_ = false;
    Quarantine quarantine_ = Quarantine::none;
    std::map<consensus::NodeId, consensus::Incarnation> met_;
    // Voters that contradicted a block that this node may never truncate.
    std::set<consensus::NodeId> conflicts_;
    DiskLeadership disk_;
    bool may_lead_ = true;
    bool draining_ = false;
    std::string blocked_;  // why the ledger cannot go on
    ErrorCode blocked_code_ = ErrorCode::records_missing;
};

}  // namespace tanji::node
