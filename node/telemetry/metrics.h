// A node's Prometheus metrics: gauges, counters and histograms with the prefix `tanji_`.
// docs/operating/metrics.md lists them. Each node has its own registry, so several nodes in one
// process have separate metrics. Callers must keep the cardinality of labels bounded.

#pragma once

#include <cstdint>
#include <memory>
#include <optional>
#include <string>
#include <string_view>

namespace tanji::node {

// The metrics without labels, each with its help. The code that registers them uses these lists.
// clang-format off

// Values that go up and down.
#define TANJI_GAUGES(gauge)                                                                        \
    gauge(raft_is_leader, "1 while this node leads")                                               \
    gauge(raft_term, "Current term")                                                               \
    gauge(raft_committed_index, "Last committed block")                                            \
    gauge(raft_applied_index, "Last applied block")                                                \
    gauge(commands_in_flight, "Accepted commands that await their response")                       \
    gauge(backlog_bytes, "Size of the queued commands")                                            \
    gauge(ledger_size, "Log entries")                                                              \
    gauge(certified_size, "Log entries that are certified")                                        \
    gauge(disk_free_bytes, "Free space for the data directory")                                    \
    gauge(commands_overdue,                                                                        \
        "Commands accepted here at least 5 s ago and not executed yet")                            \
    gauge(tls_expiry_timestamp_seconds, "Expiry of the TLS certificate. 0: there is none")         \
    gauge(snapshot_block, "Block of the newest snapshot. 0: there is none")                        \
    gauge(records_missing, "Old batches whose records this node needs again and does not have")    \
    gauge(archive_at_risk, "1 while history is not reaching the archive, or cannot be read back")  \
    gauge(log_first_block, "Oldest block that is kept")                                            \
    gauge(governors_end_timestamp_seconds,                                                         \
        "Expiry of the last governor key. 0: one never expires")                                   \
    gauge(clock_jumped_seconds,                                                                    \
        "Forward jump of the system clock that the node ignores")                                  \
    gauge(ledger_ahead_seconds, "How far ledger time is ahead of this node's clock")               \
    gauge(join_possible, "1 while a new node can get the state from this one")                     \
    gauge(ready, "1 while all checks of /readyz pass")                                             \
    gauge(snapshot_failed, "1 if a snapshot could not be written or is damaged")                   \
    gauge(event_keys_end_timestamp_seconds,                                                        \
        "Start of the first year without an event key. 0: the ledger has none")                    \
    gauge(backup_timestamp_seconds, "Time of the last backup by `tanjid backup`. 0: none")         \
    gauge(erasure_late, "1 if an erasure is incomplete after 7 days")                              \
    gauge(fork_last_common_block, "The last block before a fork. 0: there is no fork")             \
    gauge(fork_last_block_to_keep, "`--until` of the successor that repairs a fork, if any")       \
    gauge(ledger_ended, "1 if this ledger has a successor")

// Values that only grow.
#define TANJI_COUNTERS(counter)                                                                    \
    counter(raft_leader_changes_total, "How often the leader changed")                             \
    counter(upload_bytes_total, "Size of the received bodies")                                     \
    counter(root_mismatch_total, "States that another node computed differently")                  \
    counter(invariant_violations_total,                                                            \
        "Violated invariants. Always 0, because the node exits at the first")                      \
    counter(snapshot_chunks_total, "Snapshot chunks that came from peers")                         \
    counter(snapshot_bad_chunks_total, "Corrupt chunks that came from peers")                      \
    counter(log_scrubbed_bytes_total, "Size of the blocks that were scrubbed")

// Durations and sizes.
#define TANJI_DISTRIBUTIONS(distribution)                                                          \
    distribution(command_commit_seconds, "Time from the arrival of a command to its answer")       \
    distribution(signature_verify_seconds, "Time to verify one signature")                         \
    distribution(log_append_seconds, "Time to write blocks and mark to disk")                      \
    distribution(log_sync_seconds, "Time of one sync")                                             \
    distribution(block_commands, "Commands in a block")                                            \
    distribution(block_bytes, "Size of a block")                                                   \
    distribution(block_apply_seconds, "Time to execute a block")                                   \
    distribution(certify_seconds, "Time from commit to certification, on the leader")

// clang-format on

#define TANJI_NAME(name, help) name,
enum class Gauge : std::uint8_t { TANJI_GAUGES(TANJI_NAME) };
enum class Counter : std::uint8_t { TANJI_COUNTERS(TANJI_NAME) };
enum class Distribution : std::uint8_t { TANJI_DISTRIBUTIONS(TANJI_NAME) };
#undef TANJI_NAME

// The names of a node in labels. `label` is its member, followed by the node's number if the member
// has had several nodes. `member` stays the same when a node is replaced.
struct NodeName {
    std::string label;
    std::string member;

    auto operator<=>(const NodeName&) const = default;
};

// What this node knows about another one. Unknown values are left out.
struct PeerReading {
    bool connected = false;
    std::optional<double> match;                 // its last durable block
    std::optional<double> clock_offset_seconds;  // this node's clock minus its clock
    std::optional<double> silent_seconds;        // since its program last answered
};

// What one anchor source has given.
struct AnchorReading {
    double size = 0;     // leaves of the newest anchored tree
    double seconds = 0;  // when it was anchored, as Unix time; 0: never
    bool late = false;
    bool failed = false;
    bool contradicts = false;
    double missing = 0;  // anchored leaves that this node lacks
};

// Thread-safe.
class Metrics {
public:
    Metrics(std::string_view version, std::string_view commit);
    ~Metrics();

    void set(Gauge gauge, double value);
    void add(Counter counter, std::uint64_t count = 1);
    void observe(Distribution distribution, double value);

    // `route` must be an operationId and never a path, so that the number of labels is limited.
    void http_request(std::string_view route, std::string_view method, int status, double seconds);
    void http_rejected(std::string_view reason);
    void http_connections(std::string_view state, double count);
    void rate_limited(std::string_view bucket);
    void command(std::string_view type, std::string_view outcome);
    void refusal(std::string_view code);
    void signatures_verified(bool valid, std::uint64_t count = 1);
    void records(std::string_view outcome, std::uint64_t count);
    void conflicts(std::string_view by, std::uint64_t count);
    void cosignature(const NodeName& node, std::string_view result);
    void term_raised(const NodeName& node);
    void cosigner_size(const NodeName& node, double size);
    // REQUIRES: only one thread at a time.
    void peer(const NodeName& node, const PeerReading& reading);
    // Removes the metrics of a node that left or has a new name. REQUIRES: as for peer().
    void forget(const NodeName& node);
    // `name` is one of the checks of /readyz.
    void ready_check(std::string_view name, bool ok);
    void grams(std::string_view bucket, double amount);
    void rocksdb_bytes(std::string_view db, double bytes);
    void anchor(std::string_view kind, std::string_view source, const AnchorReading& reading);

    // In Prometheus text format 0.0.4.
    std::string exposition() const;

private:
    struct Inside;
    std::unique_ptr<Inside> inside_;
};

}  // namespace tanji::node
