#pragma once

#include "ledger/base/json.h"
#include "ledger/base/rules.h"
#include "ledger/ledger.h"
#include "ledger/state/execution/tree_store.h"
#include "ledger/state/store/schema.h"
#include "node/service/disclosure_store.h"
#include "node/service/service.h"
#include "node/setup/founding.h"
#include "node/setup/setup.h"
#include "tests/node/running/shared_store.h"
#include "tests/node/storage/temporary_directory.h"
#include "tests/support/soon.h"
#include "tools/cmd/demo/alliance.h"

#include <algorithm>
#include <atomic>
#include <chrono>
#include <functional>
#include <future>
#include <map>
#include <memory>
#include <string>
#include <thread>
#include <vector>

#include <gtest/gtest.h>

namespace tanji::node::test {

// The service of a node with a single voter, and its event loop. Disk and ledger answer at once
// from memory. A test can hold back the mark, which every certificate needs, and the application of
// blocks.
class HeldNode : public Disk, public Transport, public Applier, public Clock {
public:
    HeldNode()
        : alliance_(
              build_demo({.seed = 7, .nodes = 1, .time = now_ms(), .addresses = {"127.0.0.1:1"}})
          ),
          logger_(Logger::open({.level = LogLevel::warn, .file = folder_ / "node.log"}).value()),
          access_log_(AccessLog::open(folder_ / "access.log", 1).value()),
          read_book_(DisclosureStore::open({.folder = folder_ / "reads"}, 0).value()),
          metrics_("test", "test"),
          observer_(metrics_, *logger_),
          store_(std::make_unique<SharedStore>()),
          ledger_(*store_, [this](BlockIndex index) { return blocks_.at(index); }),
          view_([this] { return ledger_.view(); }) {
        const Bytes genesis = ledger::genesis_block(alliance_.file, alliance_.genesis.time);
        blocks_[1] = genesis;
        const auto decoded = ledger::decode_block(genesis, {});
        ledger_.apply(*decoded).value();
        membership_history_ =
            std::make_shared<const ledger::MembershipHistory>(ledger_.view()->membership_history());
        make_replica(ref_of(decoded->header, genesis.size()), genesis);
        make_service();
    }
    ~HeldNode() override {
        loop_->stop();
        service_->stop();
    }
    HeldNode(const HeldNode&) = delete;
    HeldNode& operator=(const HeldNode&) = delete;

    // Makes the only voter vote for itself. Before that there is no leader.
    void lead() {
        tick();
        ASSERT_TRUE(tests::holds_soon([this] { return head() >= 2; }));
    }
    void tick() {
        in_loop([this] { replica_->tick(); });
    }
    void hold_certificates() { certifies_ = false; }
    void release_certificates() {
        certifies_ = true;
        in_loop([this] { answer_mark(); });
    }
    void hold_blocks() { applies_ = false; }
    void release_blocks() {
        applies_ = true;
        in_loop([this] { apply_what_waits(); });
    }

    NodeService& service() { return *service_; }
    ledger::NoteKey log_key() const {
        return ledger::log_key(alliance_.genesis.origin, alliance_.nodes.front().log.public_key());
    }
    bool has_unapplied_block() {
        consensus::Status status;
        in_loop([&] { status = replica_->status(); });
        return status.durable > status.applied;
    }
    bool passes_lag_check() {
        in_loop([this] { service_->set_status(*replica_); });
        const auto checks = service_->readiness();
        return std::ranges::find(checks, "lag", &api::Check::name)->ok;
    }
    BlockIndex head() {
        BlockIndex block = 0;
        in_loop([&] { block = service_->local()->head().block; });
        return block;
    }
    void set_disk_space(DiskSpace space) {
        disk_space_ = space;
        in_loop([this, space] { replica_->set_disk_space(space); });
    }

    // Writes a row past the rules.
    void put(const Bytes& key, const Bytes& value) {
        in_loop([&] { store_->write({{key, value}}); });
    }

    // Opens an account as the wallet's member. The account's name is 32 times that letter.
    ledger::Envelope open_account(char name, char id, std::int64_t life_ms = 60'000) {
        JsonWriter out;
        out.open_object().member("type", "account.open").member("v", std::uint64_t{1});
        out.member("ledger", alliance_.genesis.ledger.hex()).member("id", std::string(32, id));
        out.member("not_after", static_cast<std::uint64_t>(now_ms() + life_ms));
        out.member("salt", std::string(32, '5')).name("body").open_object();
        out.member("account", std::string(32, name)).member("kind", "user");
        out.name("keys").open_array().close_array().name("owner").null();
        out.close_object().close_object();
        return ledger::sign_command(out.take(), std::array{&alliance_.keys.at("wallet")});
    }

    using Answer = Result<api::Submitted>;
    std::future<Answer> submit(api::CommandRequest submission) {
        auto promised = std::make_shared<std::promise<Answer>>();
        service_->submit(std::move(submission), [promised](Answer answer) {
            promised->set_value(std::move(answer));
        });
        return promised->get_future();
    }

    // Whether the answer comes. A shorter time is for answers that must not come.
    template <typename Value>
    static bool is_there(
        const std::future<Value>& answer, std::int64_t timeout_ms = tests::timeout.count()
    ) {
        return answer.wait_for(std::chrono::milliseconds(timeout_ms)) == std::future_status::ready;
    }

    // The ports, on the event loop
    void write(DiskWrite write) override {
        for (const SealedBlockPtr& block : write.blocks) {
            blocks_[block->ref.at.index] = *block->bytes;
        }
        loop_->post([token = write.token](Replica& replica) { replica.wrote(token); });
    }
    void persist_head(const CosignedHead& head) override {
        unmarked_ = head;
        if (certifies_) {
            answer_mark();
        }
    }
    void read(consensus::Index, std::uint64_t, std::uint64_t, Read) override {
        ADD_FAILURE() << "nobody to send old blocks to";
    }
    void send(consensus::NodeId to, PeerMessage) override {
        ADD_FAILURE() << "a message to node " << to << ", which does not exist";
    }
    void disconnect_peer(consensus::NodeId) override {}
    void fence_peer(consensus::NodeId node, consensus::Incarnation) override {
        ADD_FAILURE() << "node " << node << " does not exist";
    }
    void apply(consensus::Index, SealedBlockPtr block) override {
        unapplied_.push_back(std::move(block));
        if (applies_) {
            loop_->post([this](Replica&) { apply_what_waits(); });
        }
    }
    std::uint64_t rules() const override { return newest_rules; }
    void persist(const ledger::CheckpointCertificate& certificate) override {
        store_->write({{ledger::schema::certificate(certificate.size), certificate.note}});
        view_.changed();
        loop_->post([size = certificate.size](Replica& replica) { replica.certified(size); });
    }
    std::optional<ledger::BlockRow> row(BlockIndex block) const override {
        return ledger::load<ledger::BlockRow>(*store_, ledger::schema::block(block));
    }
    Hash root_at(TreeSize size) const override {
        return ledger::root_at(size, ledger::stored_nodes(*store_));
    }
    Hash leaf_at(LeafIndex index) const override { return ledger::stored_nodes(*store_)(0, index); }
    std::vector<Hash> consistency(TreeSize from, TreeSize to) const override {
        return ledger::consistency_proof(from, to, ledger::stored_nodes(*store_));
    }
    TimeMs now_ms() const override {
        return std::chrono::duration_cast<std::chrono::milliseconds>(
                   std::chrono::system_clock::now().time_since_epoch()
        )
            .count();
    }

private:
    // Returns when the task is done, so that a test's thread and the event loop never use the store
    // at the same time.
    void in_loop(std::function<void()> task) {
        std::promise<void> done;
        loop_->post([&](Replica&) {
            task();
            done.set_value();
        });
        done.get_future().wait();
    }
    void answer_mark() {
        if (const auto head = std::exchange(unmarked_, std::nullopt)) {
            loop_->post([head](Replica& replica) { replica.head_persisted(*head); });
        }
    }
    void apply_what_waits() {
        for (const SealedBlockPtr& block : std::exchange(unapplied_, {})) {
            const auto applied = ledger_.apply(block->decoded).value();
            view_.changed();
            replica_->applied(applied, block->decoded, ledger_.next_due());
        }
    }

    void make_replica(const consensus::BlockRef& first, const Bytes& genesis) {
        consensus::RestoredState restored;
        restored.log = {first};
        restored.marked = id_of(first);
        restored.membership.number = 1;
        restored.membership.voters = {1};
        restored.applied = 1;
        ReplicaSettings settings;
        settings.backlog_bytes = 600;  // the second command fills it
        settings.last_block_time = alliance_.genesis.time;
        settings.last_header = genesis.substr(0, ledger::header_bytes);
        settings.membership_history = membership_history_;
        const CosignerSet cosigner_set = cosigner_set_of(*membership_history_);
        auto replica = std::make_unique<Replica>(
            settings,
            restored,
            CosignerIdentity{
                .node = 1,
                .name = cosigner_set.voters.front().cosign.name,
                .program = "test",
                .log = alliance_.nodes.front().log,
                .cosign = alliance_.nodes.front().cosign,
                .cosigner_set = cosigner_set,
                .membership = restored.membership,
            },
            CosignedHead{},
            alliance_.genesis.ledger,
            Ports{
                .disk = *this,
                .wire = *this,
                .applier = *this,
                .clock = *this,
                .observer = observer_
            }
        );
        replica_ = replica.get();
        loop_ = std::make_unique<ReplicaLoop>(std::move(replica));
    }
    void make_service() {
        members_ = std::make_unique<PeerMessenger>(PeerMessenger::Dependencies{
            .options = {},
            .key = alliance_.nodes.front().peer,
            .ledger = alliance_.genesis.ledger,
            .membership_history = membership_history_,
            .remembered = {},
            .state = *store_,
            .in_loop = [](std::function<void(Replica&)>) {},
            .refused = [](std::string_view, const Refusal&) {},
            .on_snapshot_message = [](consensus::NodeId, const PeerMessage&) { return true; },
            .needs_snapshot = [](consensus::NodeId) {},
        });
        cluster_ = std::make_unique<ClusterStatus>(ClusterStatus::Dependencies{
            .self = 1,
            .loop = *loop_,
            .members = *members_,
            .observer = observer_,
            .view = view_,
            .metrics = metrics_,
        });
        service_ = std::make_unique<NodeService>(NodeService::Dependencies{
            .member = "metro",
            .origin = alliance_.genesis.origin,
            .ledger = alliance_.genesis.ledger,
            .demo = false,
            .evidence_directory = folder_ / "evidence",
            .tokens_file = folder_ / "tokens",
            .store = *store_,
            .reading = ledger_,
            .current_view = view_,
            .loop = *loop_,
            .log_key = alliance_.nodes.front().log,
            .metrics = metrics_,
            .clock = *this,
            .access_log = *access_log_,
            .disclosure_log = *read_book_,
            .disk_space = [this] { return disk_space_.load(); },
            .cluster = *cluster_,
            .anchors = *anchors_,
        });
    }

    TemporaryDirectory folder_;
    DemoAlliance alliance_;
    std::unique_ptr<Logger> logger_;
    std::unique_ptr<AccessLog> access_log_;
    std::unique_ptr<DisclosureStore> read_book_;
    Metrics metrics_;
    ReplicaObserver observer_;
    std::unique_ptr<ledger::Store> store_;
    std::map<BlockIndex, Bytes> blocks_;
    ledger::Ledger ledger_;
    CurrentView view_;
    std::shared_ptr<const ledger::MembershipHistory> membership_history_;
    std::atomic<DiskSpace> disk_space_ = DiskSpace::enough;
    Replica* replica_ = nullptr;  // use it only on the loop
    std::unique_ptr<PeerMessenger> members_;
    std::unique_ptr<ClusterStatus> cluster_;
    std::unique_ptr<AnchorStore> anchors_ =
        std::move(AnchorStore::open(folder_ / "anchors").value());
    std::unique_ptr<NodeService> service_;
    std::unique_ptr<ReplicaLoop> loop_;
    std::atomic<bool> certifies_ = true;
    std::atomic<bool> applies_ = true;
    std::optional<CosignedHead> unmarked_;
    std::vector<SealedBlockPtr> unapplied_;
};

}  // namespace tanji::node::test
