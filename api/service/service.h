// The boundary between the REST API and the node. Handlers reach the ledger only through Service,
// and the admin listener controls the node only through Operator. node/service implements both; the
// API includes neither Raft nor the node's storage.
//
// A write has two halves: check() parses the command and verifies its signatures, and execute()
// replicates and applies it. Rate limits are charged in between. The command id is the idempotency
// key: a command that was executed before returns its first outcome. So a client may retry the same
// bytes, also after outcome_unknown.
//
// A read works on a View, an immutable snapshot of the state at one block. latest() is linearizable
// by default, through a read barrier (Raft's ReadIndex); local() may be stale. Writes and barriers
// complete through callbacks, so no thread waits for consensus.

#pragma once

#include "api/service/disclosure_log.h"
#include "ledger/anchor/anchor.h"
#include "ledger/base/result.h"
#include "ledger/log/command.h"
#include "ledger/log/envelope.h"
#include "ledger/log/witness.h"
#include "ledger/state/execution/command_outcome.h"
#include "ledger/view.h"

#include <algorithm>
#include <chrono>
#include <cstdint>
#include <functional>
#include <memory>
#include <optional>
#include <span>
#include <string>
#include <string_view>
#include <vector>

namespace tanji::ledger {
struct ClearingPair;
struct ParsedCommand;
struct SignedSavings;
}  // namespace tanji::ledger

namespace tanji::api {

class Archive;

// A signed command and what its payload says. The payload is read once, and everything that handles
// the request shares the result.
struct SignedCommand {
    ledger::Envelope envelope;
    ledger::Command payload;  // with its JSON body
};
using SignedCommandPtr = std::shared_ptr<const SignedCommand>;

// Refuses with command_malformed.
Result<SignedCommandPtr> read_payload(ledger::Envelope envelope);

// A signed command that a client has sent, and how to execute it.
struct CommandRequest {
    SignedCommandPtr command;
    Bytes attachment;              // the records of a batch as in docs/formats.md §2.6, or empty
    bool until_certified = false;  // reply when the leaf is certified, not only committed
    std::int64_t wait_ms = 10'000;
    bool dry_run = false;
};

// The outcome of a command. A command that the ledger executed and refused has one too: then
// `outcome.error` says why.
struct Submitted {
    ledger::CommandOutcome outcome;
    bool certified = false;
    bool simulated = false;             // a dry run: no leaf, no index
    bool signatures_unchecked = false;  // a dry run without signatures
    // False if the request repeats the header of a batch without its records.
    bool has_records = true;
};

// A command that may be executed: it was read, and its signatures are valid.
struct CheckedCommand {
    CommandRequest request;
    std::shared_ptr<ledger::ParsedCommand> parsed = {};
    // The outcome, if the command was executed before. Its signatures were not verified then.
    std::optional<Submitted> known = {};
    std::chrono::steady_clock::time_point arrived = std::chrono::steady_clock::now();
};

// A member's read token, local to this node (docs/api.md, "Reads").
struct MemberToken {
    std::string id;  // 8 hex digits
    Hash secret;     // SHA-256 of the secret
    std::string member;
    std::vector<std::string> scopes;
    std::int64_t expires_ms = 0;
};

// An allowed read of data that is not public. Its answer is ready, but not sent yet.
struct AnsweredRead {
    std::string_view request_id;  // as in X-Request-Id
    std::string_view route;       // operationId
    std::string_view method;
    std::string_view peer;        // the caller's address
    std::string_view credential;  // id of the token, or of the key that signed the read grant
    std::string_view member;      // the token's member; empty for a read grant
    std::string_view object;      // an account, a batch, a redemption, …
    bool is_account = false;
    std::string_view purpose;  // as stated by the caller; may be empty
    int status = 0;
    std::uint64_t bytes_in = 0;
    std::uint64_t bytes_out = 0;  // 0 for a stream
    std::int64_t microseconds = 0;
};

struct Check {
    std::string name;
    bool ok = false;
    std::string detail;
};

// What the answering node knows about one node of the cluster.
struct NodeState {
    std::uint64_t node = 0;
    std::string member;
    bool voter = true;
    // whether the two nodes have a connection; true for the answering node itself
    bool connected = false;
    std::string program = {};  // its version; empty if it was never heard from
    // The newest rules version that its program knows. Empty until it has said so.
    std::optional<std::uint16_t> rules_known = {};
    // All blocks up to this one are durable on that node. Only the leader knows this.
    std::optional<BlockIndex> match = {};
    // the answering node's clock minus that node's clock
    std::optional<std::int64_t> clock_offset_ms = {};
    // the newest tree it cosigned, from the certificates seen here
    TreeSize cosigned_size = 0;
};

// The state of the cluster as one node sees it.
struct ClusterState {
    std::uint64_t node = 0;    // the answering node
    std::uint64_t leader = 0;  // 0 if none is known
    std::string_view role = "follower";
    std::uint64_t term = 0;
    BlockIndex last = 0;
    BlockIndex durable = 0;
    BlockIndex committed = 0;
    BlockIndex applied = 0;
    bool recovering = false;
    // why it is quarantined: divergent, conflict, …; empty if it is not
    std::string quarantine = {};
    std::string quarantine_detail = {};  // a message for the operator
    std::uint64_t membership = 1;        // number of the newest one
    bool joint = false;                  // whether that membership is the joint phase of a change
    std::vector<NodeState> nodes = {};   // all, ascending

    const NodeState* find(std::uint64_t number) const {
        const auto found = std::ranges::find(nodes, number, &NodeState::node);
        return found == nodes.end() ? nullptr : &*found;
    }
};

// Every function may be called from any thread.
class Service {
public:
    virtual ~Service() = default;

    // The first half of submit(): reads the command, looks for an earlier outcome, and verifies the
    // signatures. A dry run may have none. Nothing follows from the command yet. Calls `then`
    // exactly once, from any thread.
    using Checked = std::function<void(Result<CheckedCommand>)>;
    virtual void check(CommandRequest request, Checked then) = 0;
    // The second half. Calls `done` exactly once, from any thread, with the outcome or an error.
    // After an error, this call has put nothing on the ledger. Only after outcome_unknown it may
    // have. An earlier call with the same bytes may still succeed.
    using Done = std::function<void(Result<Submitted>)>;
    virtual void execute(CheckedCommand command, Done done) = 0;
    // Both halves.
    void submit(CommandRequest request, Done done) {
        check(std::move(request), [this, done = std::move(done)](auto checked) {
            if (checked) {
                execute(std::move(*checked), done);
            } else {
                done(refusal(checked));
            }
        });
    }

    // Both halves for many commands, each of which succeeds or fails by itself. Calls `admit` once,
    // when all are checked. It may replace commands by refusals, and the others are executed. Then
    // calls `done` once. Both get one element for each request, in their order, on any thread.
    // REQUIRES: there is at least one request, and they differ only in their commands.
    using Admit = std::function<void(std::span<Result<CheckedCommand>>)>;
    using AllDone = std::function<void(std::vector<Result<Submitted>>)>;
    virtual void submit_many(std::vector<CommandRequest> requests, Admit admit, AllDone done) = 0;

    // Checks the form, ledger id and signatures of a command before its records are read.
    virtual Status check_signatures(const SignedCommand& command) = 0;

    // Calls `done` exactly once, from any thread, with a state that contains block `min` and,
    // unless `barrier` is false, every write that was acknowledged before the call. No thread waits
    // meanwhile. Refuses with no_leader, or with behind if block `min` has not arrived after two
    // seconds.
    struct Recent {
        BlockIndex min = 0;
        bool barrier = true;
    };
    using Opened = std::function<void(Result<std::shared_ptr<const ledger::View>>)>;
    virtual void latest(Recent wanted, Opened done) = 0;
    // The newest state on this node. It may be behind the leader's. Like that of latest(), it masks
    // what is withheld (withholding.h).
    virtual std::shared_ptr<const ledger::View> local() = 0;
    // What lies behind the history horizon. Null if this node has no archive.
    virtual Archive* archive() { return nullptr; }
    // Whether this node's store has the size that calls for a history horizon.
    virtual bool has_large_store() const { return false; }
    // Whether this node saw k customers in so many rows of the month, which may be pruned by now.
    virtual bool had_k_customers(const ledger::ClearingPair&, std::uint64_t /*rows*/) const {
        return false;
    }

    // A checkpoint of the tree at that size, signed with this node's log key only.
    // REQUIRES: size ≤ local()->head().size.
    virtual std::string sign_checkpoint(const ledger::View& view, TreeSize size) = 0;
    // The newest sums of the log that enough members have signed. Null if there are none.
    virtual std::shared_ptr<const ledger::SignedSavings> signed_savings() const { return nullptr; }
    // The tlog-witness endpoint: answers the body of an add-checkpoint request.
    virtual ledger::WitnessAnswer add_checkpoint(ByteView body) = 0;
    // The newest certificate of the log whose origin has that hash (64 hex digits). Refuses with
    // `behind` while this node has not cosigned it, and with `not_found` if this node does not
    // witness that log.
    virtual Result<std::string> cosigned_checkpoint(std::string_view origin_hash) = 0;

    // --- the anchors that this node got; other nodes have others ---
    virtual std::vector<ledger::AnchorEntry> anchors(const ledger::AnchorQuery&) const {
        return {};
    }
    virtual std::optional<ledger::Anchor> anchor(std::string_view) const { return std::nullopt; }
    // The UTC days of all anchors, the first one first, and the anchors of one of them.
    virtual std::vector<Day> anchor_days() const { return {}; }
    virtual std::vector<ledger::AnchorEntry> anchors_of(Day) const { return {}; }

    // --- about the node ---
    virtual std::vector<Check> readiness() = 0;
    virtual ClusterState cluster() = 0;
    virtual bool is_demo() const = 0;
    virtual bool is_draining() const = 0;
    virtual std::string member() const = 0;
    virtual std::vector<MemberToken> tokens() const = 0;
    virtual std::vector<std::pair<std::string, Bytes>> evidence() const = 0;
    virtual std::string metrics() = 0;  // Prometheus text 0.0.4
    virtual std::int64_t now_ms() const = 0;
    virtual void log_access(const AnsweredRead& read) = 0;
    virtual DisclosureLog& disclosure_log() = 0;
};

// What only the operator of the node may do. Only the admin listener calls it. Functions may be
// called from any thread and may block for seconds.
class Operator {
public:
    virtual ~Operator() = default;

    struct NewLeader {
        std::uint64_t node = 0;
        std::string member;
        std::uint64_t term = 0;
    };
    // Hands leadership to the node of that member, or to the node with that number. If `to` is
    // empty, to the voter with the most of the log. Returns when another node leads. Refuses with
    // no_leader if this node does not lead, with not_found or bad_request if the chosen node cannot
    // lead, and with outcome_unknown if it did not take over in time.
    virtual Result<NewLeader> transfer(std::string_view to) = 0;
    // Refuses new writes and reports the node as not ready. A leader hands over leadership, and the
    // node does not campaign again. It goes on following and cosigning until it is stopped.
    virtual void drain() = 0;
    // Sets the log level until the next start. Refuses an unknown level with bad_request.
    virtual Status set_log_level(std::string_view level) = 0;
};

}  // namespace tanji::api
