#include "node/telemetry/metrics.h"

#include <array>
#include <map>
#include <mutex>

#include <prometheus/counter.h>
#include <prometheus/family.h>
#include <prometheus/gauge.h>
#include <prometheus/histogram.h>
#include <prometheus/registry.h>
#include <prometheus/text_serializer.h>

namespace tanji::node {
namespace {

using Buckets = prometheus::Histogram::BucketBoundaries;

struct Named {
    const char* name;
    const char* help;
};

#define TANJI_NAMED(name, help) Named{#name, help},
constexpr std::array gauges{TANJI_GAUGES(TANJI_NAMED)};
constexpr std::array counters{TANJI_COUNTERS(TANJI_NAMED)};
constexpr std::array distributions{TANJI_DISTRIBUTIONS(TANJI_NAMED)};
#undef TANJI_NAMED

Buckets seconds() {
    return {
        0.00005,
        0.0001,
        0.00025,
        0.0005,
        0.001,
        0.0025,
        0.005,
        0.01,
        0.025,
        0.05,
        0.1,
        0.25,
        0.5,
        1,
        2.5,
        10
    };
}

Buckets buckets_of(Distribution distribution) {
    if (distribution == Distribution::block_commands) {
        return {1, 2, 5, 10, 50, 100, 500, 1'000, 5'000, 20'000};
    }
    if (distribution == Distribution::block_bytes) {
        return {1'000, 10'000, 100'000, 1'000'000, 4'000'000, 16'000'000, 64'000'000};
    }
    return seconds();
}

template <typename Enum>
std::size_t ordinal(Enum value) {
    return static_cast<std::size_t>(value);
}

std::string text(std::string_view label) {
    return std::string(label);
}

// Finds the metrics that change with every request or command. A family checks and hashes all
// labels each time. REQUIRES: the metrics are never removed.
template <typename Metric>
class Frequent {
public:
    // `name` tells these labels from all others. `add` gets the metric from its family.
    Metric& find(std::string_view name, const auto& add) {
        const std::lock_guard lock(mutex_);
        const auto found = known_.find(name);
        return *(found != known_.end() ? found : known_.emplace(name, &add()).first)->second;
    }

private:
    std::mutex mutex_;
    std::map<std::string, Metric*, std::less<>> known_;
};

// REQUIRES: only one thread at a time for these labels.
void set_or_remove(
    prometheus::Family<prometheus::Gauge>& family,
    const prometheus::Labels& labels,
    std::optional<double> value
) {
    auto& gauge = family.Add(labels);
    if (value) {
        gauge.Set(*value);
    } else {
        family.Remove(&gauge);
    }
}

}  // namespace

struct Metrics::Inside {
    prometheus::Registry registry;

    std::array<prometheus::Gauge*, gauges.size()> plain_gauges{};
    std::array<prometheus::Counter*, counters.size()> plain_counters{};
    std::array<prometheus::Histogram*, distributions.size()> plain_distributions{};

    prometheus::Family<prometheus::Counter>& http_requests =
        counter("http_requests_total", "Answered requests");
    prometheus::Family<prometheus::Histogram>& http_seconds =
        prometheus::BuildHistogram()
            .Name("tanji_http_request_seconds")
            .Help("Time from the headers to the last byte of the answer")
            .Register(registry);
    prometheus::Family<prometheus::Gauge>& http_connections =
        gauge("http_connections", "Connections");
    prometheus::Family<prometheus::Counter>& http_rejected =
        counter("http_rejected_total", "Rejected requests and connections");
    prometheus::Family<prometheus::Counter>& rate_limited =
        counter("rate_limited_total", "Requests beyond a rate limit");
    prometheus::Family<prometheus::Counter>& commands =
        counter("commands_total", "Executed commands");
    prometheus::Family<prometheus::Counter>& refusals =
        counter("refusals_total", "Rejected commands");
    prometheus::Family<prometheus::Counter>& signatures =
        counter("signatures_verified_total", "Verified signatures of commands");
    prometheus::Family<prometheus::Counter>& records =
        counter("records_total", "Reported activities");
    prometheus::Family<prometheus::Counter>& conflicts =
        counter("conflicts_total", "Duplicate activities, found by event or interval");
    prometheus::Family<prometheus::Counter>& cosignatures = counter(
        "cosignatures_total",
        "Answers to the leader's requests for a cosignature: counted, ignored (late or without a "
        "valid line), or the reason for a refusal"
    );
    prometheus::Family<prometheus::Counter>& terms_raised = counter(
        "raft_terms_raised_total",
        "Messages of the peer that raised this node's term. Honest peers pass on raised terms, too"
    );
    prometheus::Family<prometheus::Gauge>& cosigner_size =
        gauge("cosigner_size", "Last size that a member cosigned");
    prometheus::Family<prometheus::Gauge>& peer_connected =
        gauge("raft_peer_connected", "1 while the peer is connected");
    prometheus::Family<prometheus::Gauge>& peer_match = gauge(
        "raft_peer_match_index", "Last block known to be on the peer's disk. Only on the leader"
    );
    prometheus::Family<prometheus::Gauge>& clock_offset =
        gauge("clock_offset_seconds", "This node's clock minus the peer's");
    prometheus::Family<prometheus::Gauge>& peer_silent = gauge(
        "raft_peer_silent_seconds",
        "How long a connected peer has not answered. Absent without a connection"
    );
    prometheus::Family<prometheus::Gauge>& ready_checks =
        gauge("ready_check", "1 while this check of /readyz passes");
    prometheus::Family<prometheus::Gauge>& grams = gauge(
        "grams", "Credits of all classes. From rules 4 on, as published: held includes reserved"
    );
    prometheus::Family<prometheus::Gauge>& rocksdb_bytes =
        gauge("rocksdb_bytes", "Size of log and ledger");
    prometheus::Family<prometheus::Gauge>& anchor_size =
        gauge("anchor_size", "Log entries under this source's newest anchor");
    prometheus::Family<prometheus::Gauge>& anchor_time =
        gauge("anchor_timestamp_seconds", "Time of the newest anchor. 0: there is none");
    prometheus::Family<prometheus::Gauge>& anchor_late =
        gauge("anchor_late", "1 while there should be a newer anchor");
    prometheus::Family<prometheus::Gauge>& anchor_failed =
        gauge("anchor_failed", "1 if the last attempt to get an anchor failed");
    prometheus::Family<prometheus::Gauge>& anchor_contradicts =
        gauge("anchor_contradicts", "1 if this source has another history than this ledger");
    prometheus::Family<prometheus::Gauge>& anchor_missing = gauge(
        "anchor_missing_leaves", "Log entries that this source has anchored and this node lacks"
    );

    Frequent<prometheus::Counter> known_requests;
    Frequent<prometheus::Histogram> known_seconds;
    Frequent<prometheus::Counter> known_commands;
    Frequent<prometheus::Counter> known_signatures;

    Inside() {
        for (std::size_t i = 0; i < gauges.size(); ++i) {
            plain_gauges[i] = &gauge(gauges[i].name, gauges[i].help).Add({});
        }
        for (std::size_t i = 0; i < counters.size(); ++i) {
            plain_counters[i] = &counter(counters[i].name, counters[i].help).Add({});
        }
        for (std::size_t i = 0; i < distributions.size(); ++i) {
            plain_distributions[i] = &prometheus::BuildHistogram()
                                          .Name(std::string("tanji_") + distributions[i].name)
                                          .Help(distributions[i].help)
                                          .Register(registry)
                                          .Add({}, buckets_of(static_cast<Distribution>(i)));
        }
    }

    prometheus::Family<prometheus::Counter>& counter(const char* name, const char* help) {
        return prometheus::BuildCounter()
            .Name(std::string("tanji_") + name)
            .Help(help)
            .Register(registry);
    }
    prometheus::Family<prometheus::Gauge>& gauge(const char* name, const char* help) {
        return prometheus::BuildGauge()
            .Name(std::string("tanji_") + name)
            .Help(help)
            .Register(registry);
    }
};

Metrics::Metrics(std::string_view version, std::string_view commit)
    : inside_(std::make_unique<Inside>()) {
    inside_->gauge("build_info", "Always 1. The labels identify the build")
        .Add({{"version", text(version)}, {"commit", text(commit)}})
        .Set(1);
}

Metrics::~Metrics() = default;

void Metrics::set(Gauge gauge, double value) {
    inside_->plain_gauges[ordinal(gauge)]->Set(value);
}

void Metrics::add(Counter counter, std::uint64_t count) {
    inside_->plain_counters[ordinal(counter)]->Increment(static_cast<double>(count));
}

void Metrics::observe(Distribution distribution, double value) {
    inside_->plain_distributions[ordinal(distribution)]->Observe(value);
}

void Metrics::http_request(
    std::string_view route, std::string_view method, int status, double duration
) {
    const std::string code = std::to_string(status);
    const auto add_counter = [&]() -> auto& {
        return inside_->http_requests.Add(
            {{"route", text(route)}, {"method", text(method)}, {"status", code}}
        );
    };
    inside_->known_requests.find(text(route).append(code).append(method), add_counter).Increment();
    const auto add_histogram = [&]() -> auto& {
        return inside_->http_seconds.Add({{"route", text(route)}}, seconds());
    };
    inside_->known_seconds.find(route, add_histogram).Observe(duration);
}

void Metrics::http_rejected(std::string_view reason) {
    inside_->http_rejected.Add({{"reason", text(reason)}}).Increment();
}

void Metrics::http_connections(std::string_view state, double count) {
    inside_->http_connections.Add({{"state", text(state)}}).Set(count);
}

void Metrics::rate_limited(std::string_view bucket) {
    inside_->rate_limited.Add({{"bucket", text(bucket)}}).Increment();
}

void Metrics::command(std::string_view type, std::string_view outcome) {
    const auto add_counter = [&]() -> auto& {
        return inside_->commands.Add({{"type", text(type)}, {"outcome", text(outcome)}});
    };
    inside_->known_commands.find(text(outcome).append(type), add_counter).Increment();
}

void Metrics::refusal(std::string_view code) {
    inside_->refusals.Add({{"code", text(code)}}).Increment();
}

void Metrics::signatures_verified(bool valid, std::uint64_t count) {
    const char* result = valid ? "valid" : "invalid";
    const auto add_counter = [&]() -> auto& {
        return inside_->signatures.Add({{"result", result}});
    };
    inside_->known_signatures.find(result, add_counter).Increment(static_cast<double>(count));
}

void Metrics::records(std::string_view outcome, std::uint64_t count) {
    inside_->records.Add({{"outcome", text(outcome)}}).Increment(static_cast<double>(count));
}

void Metrics::conflicts(std::string_view by, std::uint64_t count) {
    inside_->conflicts.Add({{"by", text(by)}}).Increment(static_cast<double>(count));
}

void Metrics::cosignature(const NodeName& node, std::string_view result) {
    inside_->cosignatures
        .Add({{"member", node.label}, {"operator", node.member}, {"result", text(result)}})
        .Increment();
}

void Metrics::term_raised(const NodeName& node) {
    inside_->terms_raised.Add({{"operator", node.member}, {"peer", node.label}}).Increment();
}

void Metrics::cosigner_size(const NodeName& node, double size) {
    inside_->cosigner_size.Add({{"member", node.label}, {"operator", node.member}}).Set(size);
}

void Metrics::peer(const NodeName& node, const PeerReading& reading) {
    const prometheus::Labels labels{{"operator", node.member}, {"peer", node.label}};
    inside_->peer_connected.Add(labels).Set(reading.connected ? 1 : 0);
    set_or_remove(inside_->peer_match, labels, reading.match);
    set_or_remove(inside_->clock_offset, labels, reading.clock_offset_seconds);
    set_or_remove(inside_->peer_silent, labels, reading.silent_seconds);
}

void Metrics::forget(const NodeName& node) {
    const prometheus::Labels labels{{"operator", node.member}, {"peer", node.label}};
    for (auto* family :
         {&inside_->peer_connected,
          &inside_->peer_match,
          &inside_->clock_offset,
          &inside_->peer_silent}) {
        family->Remove(&family->Add(labels));
    }
    auto& cosigned = inside_->cosigner_size;
    cosigned.Remove(&cosigned.Add({{"member", node.label}, {"operator", node.member}}));
}

void Metrics::ready_check(std::string_view name, bool ok) {
    inside_->ready_checks.Add({{"check", text(name)}}).Set(ok ? 1 : 0);
}

void Metrics::grams(std::string_view bucket, double amount) {
    inside_->grams.Add({{"bucket", text(bucket)}}).Set(amount);
}

void Metrics::rocksdb_bytes(std::string_view db, double bytes) {
    inside_->rocksdb_bytes.Add({{"db", text(db)}}).Set(bytes);
}

void Metrics::anchor(std::string_view kind, std::string_view source, const AnchorReading& reading) {
    const prometheus::Labels labels{{"kind", text(kind)}, {"source", text(source)}};
    inside_->anchor_size.Add(labels).Set(reading.size);
    inside_->anchor_time.Add(labels).Set(reading.seconds);
    inside_->anchor_late.Add(labels).Set(reading.late ? 1 : 0);
    inside_->anchor_failed.Add(labels).Set(reading.failed ? 1 : 0);
    inside_->anchor_contradicts.Add(labels).Set(reading.contradicts ? 1 : 0);
    inside_->anchor_missing.Add(labels).Set(reading.missing);
}

std::string Metrics::exposition() const {
    return prometheus::TextSerializer().Serialize(inside_->registry.Collect());
}

}  // namespace tanji::node
