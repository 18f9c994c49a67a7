// What the load generators share: a fixture of accounts with points, requests that are signed in
// advance, cheap checks of the replies, and the measurements: exact latency percentiles, the window
// after the warm-up, and CPU time and memory from /proc.

#pragma once

#include "api/client/client_pool.h"
#include "ledger/base/crypto.h"
#include "tools/cmd/terminal/cli_context.h"
#include "tools/dev/bench/bench.h"
#include "tools/lib/client/commands.h"
#include "tools/lib/client/remote.h"

#include <algorithm>
#include <chrono>
#include <cstdint>
#include <map>
#include <optional>
#include <string>
#include <vector>

namespace tanji::tools {

// An account and the points that it can spend. The key is its own unless the fixture has a
// custodian.
struct Spender {
    UserId account;
    SigningKey key;
    Amount points = 0;
};

// What a load of redemptions needs. Everything in it is SYNTHETIC.
struct MixFixture {
    LedgerInfo facts;
    std::string offer;  // one unit costs one point, without limits
    SigningKey merchant;
    std::vector<Spender> spenders;
    Amount points = 0;  // of all accounts
    // For a load in groups: the accounts have no keys, and this one signs for all of them.
    std::optional<SigningKey> custodian = {};
};

// Prepares the node with ordinary commands: opens accounts, reports and attests invented
// activities, so that the programme awards points, and publishes an offer. REQUIRES: the programme
// exists, its points can be spent at once, and it accepts the merchant.
MixFixture build_fixture(const CliContext& tool, Remote& remote, const MixOptions& options);

// An exact percentile: the smallest sample that is at least as large as `per_mille` of all samples.
// REQUIRES: sorted.
double percentile_at(const std::vector<double>& sorted, std::uint64_t per_mille);

struct Percentiles {
    double p50 = 0;
    double p90 = 0;
    double p99 = 0;
    double p999 = 0;
    double max = 0;
};
// Sorts the samples. All percentiles are 0 if there are none.
Percentiles percentiles_of(std::vector<double>& milliseconds);
std::string to_text(const Percentiles& percentiles);
// JSON fields without the braces around them.
std::string to_json(const Percentiles& percentiles);

// For a load that ends when all of it is sent.
inline constexpr std::chrono::seconds longest_run = std::chrono::hours(24);

// The part of a run that is measured. A rate counts the answers that come within it. So requests
// that are still under way at its end neither count nor make it longer.
struct Window {
    std::chrono::steady_clock::time_point begin;
    std::chrono::steady_clock::time_point end;  // or when the load was done, if that is earlier

    bool has(std::chrono::steady_clock::time_point at) const { return at >= begin && at <= end; }
    double seconds() const { return std::chrono::duration<double>(end - begin).count(); }
    // Ends it now if it is still open.
    void close() { end = std::min(end, std::chrono::steady_clock::now()); }
};

// Number of failures by error code.
using ErrorCounts = std::map<std::string, std::uint64_t>;
void add(ErrorCounts& all, const ErrorCounts& more);
std::string to_json(const ErrorCounts& errors);
// The error code of a failed request.
std::string error_label(const Caught<Reply>& reply);

// Peak memory in bytes and used processor time of a process. 0 if it does not exist.
std::uint64_t peak_memory(int pid);
double cpu_seconds(int pid);
std::uint64_t bytes_on_disk(const std::string& folder);

// Raises this process's limit of open files, which is often 1,024. Fails if even the highest limit
// is too low for so many connections.
void allow_connections(unsigned connections);

// How many Ed25519 signatures this machine verifies per second on all cores. Verifies the given
// signature repeatedly for `seconds`.
double verify_rate(
    const PublicKey& key, std::string_view message, const Signature& signature, double seconds
);

// One request of a load, with one or more commands.
struct LoadRequest {
    std::string body;
    std::string
        signature;  // the Tanji-Signature field; empty for lines of envelopes and for a group
    std::uint32_t commands = 0;
};

// A request that reserves points, and one that confirms these reservations.
struct RequestPair {
    LoadRequest reserve;
    LoadRequest confirm;
};

// The file of `mix --prepare` and `mix --load`.
void save_pairs(const std::string& file, const std::vector<RequestPair>& pairs);
std::vector<RequestPair> load_pairs(const std::string& file);

// The event loop of a load. Like Remote, it sends the token and fails over between the nodes that
// --node names.
class LoadLoop : public api::ClientPool {
public:
    using Done = std::function<void(const Caught<Reply>&)>;

    explicit LoadLoop(const CliContext& tool);
    void post(std::string target, std::string_view type, LoadRequest load, Done done);

private:
    void attempt(
        const std::shared_ptr<api::ClientRequest>& request, std::size_t nodes_left, Done done
    );

    std::vector<api::ClientSettings> nodes_;
    std::size_t current_ = 0;
    std::vector<api::HeaderField> fields_;
};

// A reservation of one unit for one point.
Draft reservation_of(const MixFixture& world, const Spender& spender);

// Makes and signs all requests before the measurement begins. Each request has `lines` commands.
// In a fixture with a custodian they are a group.
// Each pair costs one point, and accounts are used round-robin. REQUIRES: the accounts have enough
// points.
std::vector<RequestPair> sign_pairs(const MixFixture& world, std::uint64_t pairs, unsigned lines);

// The results in a reply.
struct Answers {
    std::uint64_t good = 0;  // applied, and certified if that was asked for
    ErrorCounts errors;      // the failed ones, by error code
};
Answers read_answers(const Caught<Reply>& reply, std::uint32_t commands, bool certified);
// The same for the reply to a group.
Answers read_group_answers(const Caught<Reply>& reply, std::uint32_t commands, bool certified);

}  // namespace tanji::tools
