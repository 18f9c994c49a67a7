// The node's implementation of api::Service, between the REST handlers and the event loop. Writes
// are parsed and verified (submission.cpp), queued for a block, and answered once they are applied
// or, on request, certified. Reads use a consistent snapshot of the state; linearizable ones first
// pass a read barrier (Raft's ReadIndex). Replies are built on separate threads, so that the event
// loop does not wait for them.

#pragma once

#include "api/service/service.h"
#include "ledger/base/crypto.h"
#include "ledger/ledger.h"
#include "ledger/log/checkpoint.h"
#include "node/anchors/stored_source.h"
#include "node/anchors/witness_source.h"
#include "node/base/work_thread.h"
#include "node/service/cluster_status.h"
#include "node/service/replica_loop.h"
#include "node/setup/tokens.h"
#include "node/telemetry/access_log.h"
#include "node/telemetry/metrics.h"

#include <array>
#include <atomic>
#include <chrono>
#include <functional>
#include <memory>
#include <mutex>
#include <optional>
#include <string>

namespace tanji::node {

class NodeService : public api::Service {
public:
    struct Dependencies {
        std::string member;
        std::string origin;
        Hash ledger;
        bool demo = false;
        std::string evidence_directory;
        std::string tokens_file;
        std::function<void(const std::string&)> tokens_unreadable = [](const std::string&) {};
        ledger::Store& store;
        // Used for reads and dry runs. Only the ledger thread may call head() and apply().
        const ledger::Ledger& reading;
        CurrentView& current_view;
        ReplicaLoop& loop;
        const SigningKey& log_key;
        Metrics& metrics;
        const Clock& clock;
        AccessLog& access_log;
        api::DisclosureLog& disclosure_log;
        std::function<DiskSpace()> disk_space;
        ClusterStatus& cluster;
        // What this node waits for to get a snapshot, as part of a sentence. Empty if it needs
        // none.
        std::function<std::string()> waits_for = [] { return std::string(); };
        const AnchorStore& anchors;
        // Updates the metrics that are measured only when they are read.
        std::function<void()> measure = [] {};
        ForeignLogs* foreign_logs = nullptr;  // null: this node witnesses only its own log
        std::function<std::shared_ptr<const ledger::SignedSavings>()> savings = [] {
            return std::shared_ptr<const ledger::SignedSavings>();
        };
        // Rejects a command that this node cannot admit now.
        std::function<Status(const ledger::ParsedCommand&)> check_entry = [](const auto&) {
            return Status();
        };
        // Which committed block cannot be executed, and why. Empty if there is none.
        std::function<std::string()> blocked_reason = [] { return std::string(); };
        std::function<void(const std::string& why)> read_not_logged = [](const auto&) {};
        api::Archive* archive = nullptr;
        std::function<bool()> has_large_store = [] { return false; };
        std::function<bool(const ledger::ClearingPair&, std::uint64_t rows)> had_k_customers =
            [](const auto&, auto) { return false; };
    };
    explicit NodeService(Dependencies parts)
        : dependencies_(std::move(parts)),
          tokens_(dependencies_.tokens_file, dependencies_.tokens_unreadable) {}

    void check(api::CommandRequest request, Checked then) override;
    void execute(api::CheckedCommand command, Done done) override;
    void submit_many(std::vector<api::CommandRequest> requests, Admit admit, AllDone done) override;
    Status check_signatures(const api::SignedCommand& command) override;
    void latest(Recent wanted, Opened done) override;
    std::shared_ptr<const ledger::View> local() override {
        return dependencies_.current_view.served();
    }
    api::Archive* archive() override { return dependencies_.archive; }
    bool has_large_store() const override { return dependencies_.has_large_store(); }
    bool had_k_customers(const ledger::ClearingPair& pair, std::uint64_t rows) const override {
        return dependencies_.had_k_customers(pair, rows);
    }
    std::string sign_checkpoint(const ledger::View& view, TreeSize size) override;
    std::shared_ptr<const ledger::SignedSavings> signed_savings() const override {
        return dependencies_.savings();
    }
    ledger::WitnessAnswer add_checkpoint(ByteView body) override;
    Result<std::string> cosigned_checkpoint(std::string_view origin_hash) override;
    std::vector<ledger::AnchorEntry> anchors(const ledger::AnchorQuery& query) const override {
        return dependencies_.anchors.list(query);
    }
    std::optional<ledger::Anchor> anchor(std::string_view id) const override {
        return dependencies_.anchors.find(id);
    }
    std::vector<Day> anchor_days() const override { return dependencies_.anchors.days(); }
    std::vector<ledger::AnchorEntry> anchors_of(Day day) const override {
        return dependencies_.anchors.of_day(day);
    }
    std::vector<api::Check> readiness() override;
    api::ClusterState cluster() override { return dependencies_.cluster.state(); }
    bool is_demo() const override { return dependencies_.demo; }
    bool is_draining() const override { return draining_ || stopping_; }
    std::string member() const override { return dependencies_.member; }
    std::vector<api::MemberToken> tokens() const override { return tokens_.now(); }
    std::vector<std::pair<std::string, Bytes>> evidence() const override;
    std::string metrics() override;
    std::int64_t now_ms() const override { return dependencies_.clock.now_ms(); }
    // Throws api::Refused if the line cannot be written, so that the answer is not sent.
    void log_access(const api::AnsweredRead& read) override;
    api::DisclosureLog& disclosure_log() override { return dependencies_.disclosure_log; }

    // The node is no longer ready, so load balancers stop sending requests. It still serves
    // everything.
    void announce_stop() { stopping_ = true; }
    // Refuses new writes.
    void drain() { draining_ = true; }
    // Answers the requests that were already waiting. REQUIRES: the event loop has ended.
    void stop();
    // Reads the file even if it looks unchanged. Returns the number of tokens.
    std::size_t reload_tokens() { return tokens_.again().size(); }
    // Called on the event loop's thread after every run().
    void set_status(const Replica& replica);

private:
    // What readiness depends on, as of the last set_status().
    struct ReadinessInputs {
        bool leader_known = false;
        bool leads = false;
        consensus::Index lag = 0;
        bool caught_up = false;
        bool can_read = true;
        bool fit = true;
        bool in_step = true;
        bool clock_off = false;
        bool quarantined = false;
        consensus::Index durable = 0;
        // Since when the disk has not finished the write of the next block. Nothing if none waits.
        std::optional<std::chrono::steady_clock::time_point> writes_since;
    };

    // A command that was parsed, and the callback that waits for its verification.
    struct Unverified {
        api::CheckedCommand command;
        Checked then;
    };
    // A command on its way to the event loop.
    struct Entering {
        std::shared_ptr<const ledger::ParsedCommand> command;
        Waiters::Waiter waiter;
    };

    // Calls `then` and returns nothing if no signature has to be verified.
    std::optional<Unverified> read(api::CommandRequest request, Checked then);
    std::optional<Result<api::Submitted>> replayed(const ledger::ParsedCommand& command);
    void verify_all(std::vector<Unverified> commands);
    // `spent` is the time that its signatures have taken already.
    void verify_and_answer(Unverified unverified, std::chrono::steady_clock::duration spent);
    Status verify(ledger::ParsedCommand& command, std::chrono::steady_clock::duration spent);
    void answer_checked(api::CheckedCommand checked, const Status& verified, const Checked& then);
    Status catch_up_briefly();

    void execute_all(std::vector<Result<api::CheckedCommand>> commands, const AllDone& done);
    // Returns nothing if the command gets its answer without a block. Otherwise `done` runs on
    // `replier`, or on the event loop if that is null.
    std::optional<Entering> admit_command(
        api::CheckedCommand command, Done done, WorkThread* replier
    );
    Status may_enter(const api::CheckedCommand& command) const;
    // Answers a command whose outcome is known. Waits at most for its certificate.
    void answer_known(const api::CommandRequest& submission, api::Submitted known, Done done);
    void dry_run(const ledger::ParsedCommand& command, const Done& done);
    Waiters::Waiter waiter_for(
        const api::CommandRequest& submission, Done done, WorkThread* replier
    ) const;
    WorkThread& next_replier() { return repliers_.at(next_replier_++ % repliers_.size()); }

    Dependencies dependencies_;
    mutable TokenFile tokens_;
    std::atomic<bool> draining_ = false;
    std::atomic<bool> stopping_ = false;
    std::atomic<bool> catching_up_ = false;
    bool has_replayed_ = false;  // its log, since the start. Only for the event loop
    mutable std::mutex mutex_;
    ReadinessInputs standing_;
    // These threads build the receipts.
    std::array<WorkThread, 2> repliers_;
    std::atomic<std::size_t> next_replier_ = 0;
    // The checkpoint that was signed last, and its note.
    std::mutex signing_;
    ledger::Checkpoint last_signed_;
    std::string last_note_;
};

}  // namespace tanji::node
