// `tanji-bench`: load generators that measure a node's throughput and latency over HTTP. `submit`
// uploads batches, `mix` reserves and confirms points, and `till` times sales at a point of sale.
// Requests are signed before the clock starts. A run is a closed loop, or an open loop at a fixed
// rate; then latency counts from the scheduled time, which avoids coordinated omission. All data is
// labelled SYNTHETIC. `submit` and `mix` drive all their connections from one event loop.

#pragma once

#include "ledger/base/crypto.h"
#include "ledger/carbon/methodology/factor_set.h"
#include "ledger/carbon/methodology/methodology.h"
#include "tools/cmd/terminal/cli_context.h"
#include "tools/cmd/terminal/subcommand.h"
#include "tools/lib/client/compose.h"
#include "tools/lib/rides/record_maker.h"

#include <cstdint>
#include <span>
#include <string>
#include <vector>

namespace tanji::tools {

void register_bench(Group& bench);

struct BenchOptions {
    std::string prepare;  // only make the batches and write them to this file
    std::string load;     // only send the batches in this file
    double rate = 0;      // batches per second; 0: as fast as replies come
    unsigned connections = 2;
    unsigned seconds = 0;             // stop after; 0: when all are sent
    unsigned warm_up = 0;             // seconds before that do not count
    std::uint64_t records = 100'000;  // number of records to make
    std::uint32_t accounts = 1'000;
    std::uint32_t batch = 1'000;
    std::string methodology;
    std::string factors;
    std::string scheme;
    std::string programme;
    std::string region;
    std::string operator_key;
    int node_pid = 0;
    std::string data_dir;
};
void bench_submit(CliContext& tool, const BenchOptions& options);

struct MixOptions {
    std::string demo;     // folder of a demo, for the keys that are not given below
    std::string prepare;  // only sign the pairs and write them to this file
    std::string load;     // only send the pairs in this file
    std::uint64_t pairs = 20'000;
    unsigned seconds = 0;       // stop after; 0: when all pairs are done
    unsigned warm_up = 0;       // seconds before that do not count
    double rate = 0;            // pairs per second; 0: as fast as replies come
    unsigned connections = 32;  // a node accepts 64 from one address
    unsigned lines = 1;         // commands per request
    unsigned group = 0;         // commands per request and signature; 0: no groups
    std::uint32_t accounts = 1'000;
    std::string programme;    // empty: the first one whose points can be spent at once
    std::string methodology;  // must count events, not intervals
    std::string provider_key;
    std::string operator_key;
    std::string verifier_key;
    std::string merchant_key;
    int node_pid = 0;
    std::string until = "committed";
};
void bench_mix(CliContext& tool, const MixOptions& options);
// Sells what was reserved before, at `rate` sales per second and `connections` tills.
void bench_till(CliContext& tool, const MixOptions& options);

// What all batches of a load have in common.
struct LoadRules {
    LedgerInfo facts;
    ledger::BatchHeader header;
    ledger::Methodology methodology;
    ledger::FactorSet factors;
    std::string region;
    std::vector<UserId> accounts;  // open accounts; the caller fills them in
    TimeS begin = 0;
};

// Refuses a ledger before rules 4.
void require_bench_rules(const LedgerInfo& facts);
// Reads the rules from the node and the options, without accounts. `key` belongs to the provider.
LoadRules read_rules(Remote& remote, const BenchOptions& options, const SigningKey& key);

struct SignedBatch {
    CommandId id;
    std::string signature;  // the Tanji-Signature field
    std::string body;       // the container
};

// Makes a batch of `count` activities, the first with number `first`. Accounts are used
// round-robin.
SignedBatch make_signed_batch(
    const LoadRules& rules,
    std::uint64_t first,
    std::uint32_t count,
    std::span<const SigningKey> keys
);

// Opens the accounts of a load and writes its batches to `file`.
void prepare_load(CliContext& tool, const BenchOptions& options, const std::string& file);

}  // namespace tanji::tools
