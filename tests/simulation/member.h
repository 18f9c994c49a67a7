#pragma once

#include "ledger/base/rules.h"
#include "ledger/ledger.h"
#include "ledger/snapshot/snapshot.h"
#include "ledger/verify/audit/signers.h"
#include "node/peers/accepted_peers.h"
#include "node/replica/clock_skew.h"
#include "node/replica/replica.h"
#include "tests/simulation/alliance.h"
#include "tests/simulation/judge.h"
#include "tests/simulation/network.h"
#include "tests/simulation/sim_disk.h"
#include "tests/simulation/sim_store.h"

#include <deque>
#include <functional>
#include <map>
#include <memory>
#include <optional>
#include <set>
#include <string>

namespace tanji::simulation {

// How a dishonest node changes one of its messages. Nothing: the message is not sent.
using Twist = std::function<std::vector<MessagePtr>(NodeId to, const MessagePtr& message)>;

// The state after a block, and the blocks up to it. A node that installs it gets only the last
// header.
struct SimSnapshot {
    Index block = 0;
    TimeMs time = 0;
    std::map<Bytes, Bytes, std::less<>> values;
    std::vector<node::BlockBytes> blocks;
    // With Weather::whole_snapshots, what the ledger wrote instead of `values`.
    ledger::SnapshotManifest manifest;
    std::vector<Bytes> chunks;
    // In an offer: what the node sends, and its ledger, which proves who takes part.
    node::ManifestReply reply;
    std::shared_ptr<const ledger::View> view;
};
using SnapshotPtr = std::shared_ptr<const SimSnapshot>;

// What all nodes of one simulation share.
struct World {
    Timeline& timeline;
    Weather& weather;
    Alliance& alliance;
    Network& network;
    Judge& judge;
    std::uint64_t seed = 0;
    std::function<void(const std::string&)> trace;  // empty: no trace
    // Number of the process that runs on that node now.
    std::function<std::uint64_t(NodeId)> ttl_of;
    // Called when a node writes a block that introduces that membership.
    std::function<void(NodeId, const consensus::Membership&)> changing;
    std::function<void(NodeId from, NodeId to, const SnapshotPtr& snapshot)> offer;
    // Called after a node has applied a block. May be empty.
    std::function<void(const ledger::Applied&, const ledger::DecodedBlock&, const ledger::Reader&)>
        executed;
    std::function<void(NodeId)> start;  // starts the process of a node that is down
    std::int64_t later_ms = 0;          // days that were skipped, for all clocks
    // The ledger of the first node, if the second can reach it. Otherwise null.
    std::function<std::shared_ptr<const ledger::View>(NodeId, NodeId)> view_of = {};
};

// One node: the real event loop, core, certification and ledger, with a simulated disk, clock and
// network.
class Member : public node::Disk,
               public node::Transport,
               public node::Applier,
               public node::Clock,
               public node::Observer {
public:
    // `cosigner` is the name of its cosign key.
    Member(World& world, NodeId node, std::string cosigner);
    ~Member() override;

    NodeId id() const { return node_; }
    bool is_up() const { return replica_ != nullptr; }
    bool is_paused() const { return world_.timeline.now() < paused_until_; }
    std::uint64_t life() const { return life_; }
    consensus::Incarnation incarnation() const { return disk_.superblock().incarnation; }
    node::Replica& replica() { return *replica_; }
    SimDisk& disk() { return disk_; }
    const SimDisk& disk() const { return disk_; }
    const SimStore& store() const { return store_; }
    const ledger::Head& head() const { return ledger_->head(); }
    std::shared_ptr<const ledger::View> view() const { return ledger_->view(); }
    bool is_quarantined() const { return quarantined_; }
    // As this process has last reported it.
    const std::optional<node::Fork>& fork() const { return fork_; }
    // The nodes and memberships according to its ledger.
    ledger::MembershipHistory known_memberships() const;
    // The newest membership in its log.
    consensus::Membership membership() const;
    // Whether it accepts connections from that node and dials it, or will after its next start.
    bool knows(NodeId node) const;
    // The membership that its `alliance.json` proves. 0: it has no such file.
    std::uint64_t proven_membership() const;
    // The newest membership that this file or its ledger names.
    std::uint64_t known_membership() const;

    // The process
    void start();
    void crash();
    void pause(Micros time);
    void resume();
    // The first step of an orderly stop.
    void drain();
    // Its operator copies `alliance.json` from the other one. REQUIRES: no process runs, and the
    // other one has that file.
    void copy_alliance(const Member& other);
    // Loses log, ledger and snapshots while no process runs. The mark and the keys stay.
    void lose_state();

    // The clock
    void set_clock(std::int64_t offset_ms, std::int64_t drift_ppm);
    void jump(std::int64_t ms) { offset_ms_ += ms; }
    void set_tick(Micros tick) { tick_ = tick; }

    void set_space(node::DiskSpace space);
    bool is_disk_full() const { return space_ == node::DiskSpace::full; }

    // Input from outside
    void hear(NodeId from, const Network::Lives& lives, const MessagePtr& message);
    void connect(
        NodeId peer, consensus::Incarnation incarnation, const consensus::Position& marked
    );
    // Like NodeService. done() may be called at once, later, or never if the process ends.
    void submit(const Wish& wish, bool until_certified, TimeMs wait, node::Done done);
    using Command = std::function<std::shared_ptr<ledger::ParsedCommand>()>;
    void submit(Command make, bool until_certified, TimeMs wait, node::Done done);
    using ReadDone = std::function<void(Result<BlockIndex>)>;
    void read(TimeMs wait, ReadDone done);
    bool has_account(std::uint64_t account) const;
    // Runs `what` in the event loop, then carries out what follows from it.
    void in_loop(std::function<void(node::Replica&)> what);
    void set_twist(Twist twist) { twist_ = std::move(twist); }
    void send_raw(NodeId to, const MessagePtr& message);

    // Fetches a snapshot that the node needs and installs it at a restart.
    void fetch(const SnapshotPtr& snapshot);
    // The blocks of the snapshots that it can offer.
    std::set<Index> certified_snapshots() const;
    void lose_snapshots() { snapshots_.clear(); }
    // The oldest block and the oldest snapshot that it keeps, whichever is older.
    Index oldest_state() const;
    // The state as a snapshot. Nothing if records that it needs are missing.
    SnapshotPtr take_snapshot() const;
    // Like Snapshots::log_missing: a node whose snapshot fails asks for the records that it lacks.
    void ask_for_records();
    // Why this node could not use a snapshot, or write one. Empty if nothing went wrong.
    const std::string& complaint() const { return complaint_; }
    std::uint64_t installed() const { return installed_; }
    std::uint64_t newcomer_again() const { return newcomer_again_; }
    // How many snapshots were offered that are older than the present voters.
    std::uint64_t older_offers() const { return older_offers_; }

    // The ports
    void write(node::DiskWrite write) override;
    void persist_head(const node::CosignedHead& head) override;
    void read(Index first, std::uint64_t count, std::uint64_t bytes_max, Read done) override;
    void send(NodeId to, node::PeerMessage message) override;
    void fence_peer(NodeId node, consensus::Incarnation incarnation) override;
    void disconnect_peer(NodeId node) override;
    void needs_snapshot(NodeId node) override;
    void prove_voters(NodeId from, const std::string& note) override;
    std::shared_ptr<const ledger::MembershipHistory> proven_memberships() const override;
    // All nodes run this program, so they demand proofs of election under any rules.
    std::uint64_t rules() const override { return newest_rules; }
    void apply(Index index, node::SealedBlockPtr block) override;
    Status check_guards(const ledger::ParsedCommand& command, TimeMs now) const override;
    node::LeaderDuty duty_for(const ledger::ParsedCommand& command, TimeMs now) const override;
    TimeMs time_of_next(TimeMs now) const override;
    void persist(const ledger::CheckpointCertificate& certificate) override;
    std::optional<ledger::BlockRow> row(BlockIndex block) const override;
    Hash root_at(TreeSize size) const override;
    Hash leaf_at(LeafIndex index) const override;
    std::vector<Hash> consistency(TreeSize from, TreeSize to) const override;
    TimeMs now_ms() const override { return holdover_.time(clocks()); }
    void ledger_reached(TimeMs time) override { holdover_.majority_reached(time, clocks()); }
    void others_reached(TimeMs time) override { holdover_.majority_reached(time, clocks()); }
    void sealed(std::size_t, std::size_t) override {}
    void certified(TreeSize, std::optional<TimeMs>) override {}
    void role_changed(const consensus::Status& status) override;
    void peer_event(NodeId peer, std::string_view event, const std::string& message) override;
    void quarantined(node::Quarantine reason, const std::string& message) override;
    void evidence(const ledger::Evidence& evidence) override;
    void divergence(const std::string& report) override;
    void forked(const std::optional<node::Fork>& fork, const std::string& report) override;

private:
    SimDisk::Found open_disk_and_ledger();
    SimDisk::Found open_disk();
    bool open_ledger(Index log_end);
    bool restore_ledger(Index log_end);
    ledger::Applied apply_block(const ledger::DecodedBlock& block);
    void give_back(const std::vector<ledger::MissingRecords>& missing);
    void keep_snapshot(const ledger::Applied& applied, TimeMs time_before);
    void flush_certificate();
    void drop_old_snapshots();
    std::string snapshots_text() const;
    Index purge_cutoff() const;
    void drop_erased();
    bool may_prune() const;
    bool can_be_joined() const;
    void prune();
    bool checks(const SnapshotPtr& offered);
    Status check(const SimSnapshot& offered);
    Status follow_voters(const SimSnapshot& offered);
    Status follow_voters(const SimSnapshot& offered, const ledger::Confirmation& confirmation);
    void load(const SimSnapshot& snapshot);
    void install(const SnapshotPtr& snapshot);
    void follow(const std::shared_ptr<const ledger::MembershipHistory>& membership_history);
    static consensus::Membership membership_at(
        const consensus::RestoredState& restored,
        Index from,
        const ledger::MembershipHistory& membership_history
    );
    node::Holdover::Reading clocks() const;
    void post(Micros delay, std::function<void()> what);
    std::vector<node::Replica::Forwarded> check_commands(const node::Forward& forward) const;
    void go_on();
    void tick();
    const ledger::MembershipHistory& newest_memberships(const ledger::MembershipHistory& applied
    ) const;
    void accept_peers(const node::PeerReports& reports);
    void exchange_peers();
    void tell_peers();
    void keep_alliance(const std::shared_ptr<const ledger::MembershipHistory>& membership_history);
    void work();
    void flush();
    void after_run();
    void trace(const std::string& what) const;
    std::optional<Bytes> block(BlockIndex index) const;

    World& world_;
    NodeId node_;
    std::string cosigner_;
    Draw draw_;
    SimDisk disk_;
    SimStore store_;
    std::unique_ptr<ledger::Ledger> ledger_;
    std::unique_ptr<node::Replica> replica_;
    std::uint64_t life_ = 0;
    Micros paused_until_ = 0;
    std::deque<std::function<void()>> held_;  // tasks that came during a pause
    // A busy event loop handles several inputs before it carries out the results.
    Draw bursts_;
    std::uint64_t burst_percent_;
    bool running_late_ = false;
    Micros tick_ = 50'000;
    std::int64_t offset_ms_ = 0;
    std::int64_t drift_ppm_ = 0;
    mutable node::Holdover holdover_;  // of this process
    node::DiskSpace space_ = node::DiskSpace::enough;
    bool quarantined_ = false;
    std::optional<node::Fork> fork_;
    struct Work {
        Index index = 0;
        node::SealedBlockPtr block;
        std::optional<ledger::CheckpointCertificate> certificate;
    };
    std::deque<Work> work_;  // work of the thread that applies blocks
    bool working_ = false;
    Twist twist_;
    std::deque<SnapshotPtr> snapshots_;  // as SnapshotFolder keeps them, the oldest first
    SnapshotPtr fetching_;
    std::map<NodeId, Micros> offered_;  // time of the last offer
    std::string complaint_;
    std::uint64_t installed_ = 0;
    std::uint64_t newcomer_again_ = 0;
    std::uint64_t older_offers_ = 0;
    // `peers.json`, which survives the loss of log and ledger.
    node::AcceptedPeers remembered_;
    // What `alliance.json` proves. A node writes it soon after a change, or gets a copy. So it can
    // be newer than what is applied. Null: there is no such file.
    std::shared_ptr<const ledger::MembershipHistory> proven_;
    std::shared_ptr<const node::CosignerSet> proven_cosigner_set_;
    // From the newest applied block: the voters, and the nodes whose connections are accepted.
    std::shared_ptr<const ledger::MembershipHistory> membership_history_;
    std::shared_ptr<const node::CosignerSet> cosigner_set_;
    std::set<NodeId> known_;
    // Of this process: the position in its greeting, the nodes it met, and those it refuses.
    consensus::Position greeting_;
    std::map<NodeId, consensus::Incarnation> greeted_;
    std::map<NodeId, consensus::Incarnation> turned_away_;
    std::map<NodeId, Micros> banned_until_;
    node::ReportedPeers reported_;
    struct Told {
        std::uint64_t membership = 0;
        Micros at = 0;
    };
    std::map<NodeId, Told> told_;  // the lists of peers that this process sent
};

}  // namespace tanji::simulation
