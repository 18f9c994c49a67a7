// The interface, scheduler, settings and HTTP transport of anchor sources. An anchor is an external
// proof of a cosigned checkpoint, from a timestamp authority, a witness or a blockchain. It makes a
// later rewrite of history evident. Each source runs on its own thread, and nothing else in the
// node waits for one.

#pragma once

#include "api/client/client.h"
#include "ledger/anchor/anchor.h"

#include <chrono>
#include <condition_variable>
#include <cstddef>
#include <cstdint>
#include <functional>
#include <memory>
#include <mutex>
#include <stop_token>
#include <string>
#include <string_view>
#include <thread>
#include <vector>

namespace tanji::node {

// The status of an anchor source. Messages are for the operator.
struct AnchorState {
    ledger::AnchorKind kind = ledger::AnchorKind::timestamp;
    std::string source;
    TreeSize size = 0;        // of the newest anchored tree; 0: none yet
    TimeMs time = 0;          // of the newest anchor
    std::string failed = {};  // why the last attempt failed; empty if it did not
    bool late = false;        // there should be a newer anchor
    // What the source holds is not in this ledger: history was rewritten, here or there.
    std::string contradicts = {};
    TreeSize missing = 0;  // anchored leaves that this node has no certificate for
};

// What is wrong with a source, with the time in the zone of the ledger. Empty if nothing is.
std::string anchor_warning(const AnchorState& state, int utc_offset_minutes);

// Gets anchors from one external party: a timestamp authority, a witness or a chain.
class AnchorSource {
public:
    AnchorSource(ledger::AnchorKind kind, std::string source)
        : state_{.kind = kind, .source = std::move(source)} {}
    virtual ~AnchorSource() = default;

    // Does what is due, and returns after which time it wants to be called again. The source has a
    // thread of its own, so it may wait for the network, but must return soon after a stop request.
    virtual std::chrono::milliseconds work(const std::stop_token& stop) = 0;
    // Any thread may call.
    AnchorState state() const {
        const std::scoped_lock locked(mutex_);
        return state_;
    }

protected:
    // Only the source's own thread changes the state.
    void change(const std::function<void(AnchorState&)>& edit) {
        const std::scoped_lock locked(mutex_);
        edit(state_);
    }

private:
    mutable std::mutex mutex_;
    AnchorState state_;
};

// Runs the sources until it is stopped.
class AnchorScheduler {
public:
    // `changed` is called on a source's thread when its state differs from the one before, except
    // for a newer anchor after an anchor.
    using Changed = std::function<void(const AnchorState& before, const AnchorState& now)>;
    AnchorScheduler(std::vector<std::unique_ptr<AnchorSource>> sources, Changed changed);
    // Calls stop(). It waits even for a source that hangs.
    ~AnchorScheduler();

    std::vector<AnchorState> states() const;
    void stop();

    // In two steps, for a stop with a deadline: asks all sources to end, and returns at once.
    void announce_stop();
    // Whether they have ended. Waits for it until then. REQUIRES: announce_stop() was called.
    bool has_ended(std::chrono::steady_clock::time_point until);

private:
    void run(AnchorSource& source, const std::stop_token& stop);

    std::vector<std::unique_ptr<AnchorSource>> sources_;
    Changed changed_;
    std::mutex mutex_;
    std::condition_variable ended_;
    std::size_t running_ = 0;  // threads
    std::vector<std::jthread> threads_;
};

// The sections `timestamps`, `witnesses` and `chain` of node.toml (docs/operating/settings.md).
struct TimestampSettings {
    std::vector<std::string> urls;  // timestamp authorities; empty: no timestamps
    std::string ca_file;            // PEM: the roots that their certificates lead to
    std::int64_t every_s = 3'600;
};

struct WitnessSettings {
    std::vector<std::string> ask;      // `vkey URL` of each external witness that is asked
    std::int64_t every_s = 600;        // how often they are asked, if there is something new
    std::vector<std::string> cosigns;  // vkeys of foreign logs that this node is a witness of
    std::string name;                  // this witness's name in its cosignatures
    std::string key;                   // PEM; signs only foreign checkpoints
};

struct ChainSettings {
    std::string url;  // JSON-RPC of a node of the chain; empty: no chain
    std::int64_t id = 0;
    std::string contract;  // 0x and 40 hex digits
    std::string key;       // file with this node's key on the chain
    std::int64_t every_s = 3'600;
    std::int64_t max_fee_gwei = 100;  // per gas
    std::int64_t final_blocks = 0;    // 0: the chain says itself what is final
};

// Sends a request to a witness, timestamp authority or chain. Returns the reply, whatever its HTTP
// status. Times out after a few seconds.
using HttpTransport = std::function<Result<api::ClientReply>(const api::ClientRequest&)>;

// `server` is a URL without a path.
HttpTransport requests_to(const std::string& server, std::size_t reply_bytes_max);

api::ClientRequest post_request(std::string target, std::string type, std::string body);

// `: ` and the first line of a reply, for a message. Empty if it is not plain text.
std::string response_excerpt(std::string_view body);

}  // namespace tanji::node
