#include "tools/dev/bench/bench.h"

#include "ledger/base/bytes.h"
#include "ledger/base/json.h"
#include "ledger/base/rules.h"
#include "ledger/log/batch.h"
#include "ledger/log/command.h"
#include "tools/cmd/tanji/accounts/accounts.h"
#include "tools/cmd/tanji/command/sending.h"
#include "tools/cmd/terminal/subcommand.h"
#include "tools/dev/bench/requests.h"
#include "tools/lib/base/files.h"
#include "tools/lib/client/documents.h"
#include "tools/lib/client/present_members.h"
#include "tools/lib/client/remote.h"

#include <algorithm>
#include <chrono>
#include <filesystem>
#include <fstream>
#include <optional>
#include <set>

#include <unistd.h>

namespace tanji::tools {

namespace fs = std::filesystem;
using Clock = std::chrono::steady_clock;

namespace {

// A signed batch, ready to be sent.
struct LoadedBatch {
    std::uint64_t number = 0;  // from 0, in the order of the file
    std::uint32_t records = 0;
    std::string signature;  // the Tanji-Signature field
    std::string body;       // the container
};

// Writes batches to a file before a measurement, one after the other: u32 records | u32 length,
// signature | u32 length, body.
class LoadWriter {
public:
    explicit LoadWriter(const std::string& file);
    bool ok() const { return out_.good(); }
    void add(std::uint32_t records, std::string_view signature, std::string_view body);

private:
    std::ofstream out_;
};

class LoadReader {
public:
    explicit LoadReader(const std::string& file);
    bool ok() const { return ok_; }
    // The next batch, or nothing at the end of the file.
    std::optional<LoadedBatch> next();

private:
    std::ifstream in_;
    std::uint64_t number_ = 0;
    bool ok_ = false;
};

constexpr std::uint32_t part_bytes_max = 8 * 1024 * 1024;

std::optional<std::uint32_t> read_number(std::istream& in) {
    std::string bytes(4, '\0');
    in.read(bytes.data(), 4);
    return in.gcount() == 4 ? std::optional(read_u32(bytes)) : std::nullopt;
}

std::optional<std::string> read_part(std::istream& in) {
    const auto length = read_number(in);
    if (!length || *length > part_bytes_max) {
        return std::nullopt;
    }
    std::string part(*length, '\0');
    in.read(part.data(), static_cast<std::streamsize>(part.size()));
    return in.gcount() == static_cast<std::streamsize>(part.size()) ? std::optional(part)
                                                                    : std::nullopt;
}

LoadWriter::LoadWriter(const std::string& file) : out_(file, std::ios::binary | std::ios::trunc) {}

void LoadWriter::add(std::uint32_t records, std::string_view signature, std::string_view body) {
    std::string bytes;
    append_u32(bytes, records);
    append_u32(bytes, static_cast<std::uint32_t>(signature.size()));
    bytes += signature;
    append_u32(bytes, static_cast<std::uint32_t>(body.size()));
    bytes += body;
    out_.write(bytes.data(), static_cast<std::streamsize>(bytes.size()));
    out_.flush();
}

LoadReader::LoadReader(const std::string& file) : in_(file, std::ios::binary), ok_(in_.good()) {}

std::optional<LoadedBatch> LoadReader::next() {
    const auto records = read_number(in_);
    auto signature = records ? read_part(in_) : std::nullopt;
    auto body = signature ? read_part(in_) : std::nullopt;
    if (!body) {
        return std::nullopt;
    }
    return LoadedBatch{number_++, *records, std::move(*signature), std::move(*body)};
}

struct Samples {
    std::vector<double> milliseconds;  // one for each accepted and certified batch
    std::uint64_t records = 0;
    std::uint64_t records_in_window = 0;
    ErrorCounts errors;
};

struct Plan {
    Clock::time_point begin;
    Window window;  // no further batch is sent after its end
    std::optional<Clock::duration> between;
};

Plan plan_of(const BenchOptions& options) {
    Plan plan;
    plan.begin = Clock::now();
    plan.window.begin = plan.begin + std::chrono::seconds(options.warm_up);
    plan.window.end = plan.window.begin +
                      (options.seconds > 0 ? std::chrono::seconds(options.seconds) : longest_run);
    if (options.rate > 0) {
        plan.between = std::chrono::duration_cast<Clock::duration>(
            std::chrono::duration<double>(1.0 / options.rate)
        );
    }
    return plan;
}

bool is_certified(const Reply& reply) {
    // Search the text instead of parsing it: the reply is large, and the load generator shares the
    // machine with the node.
    return reply.ok() && reply.body.find("\"certified\":true") != std::string::npos;
}

// Sends batches one after the other over one connection. With a fixed rate, a batch is timed from
// when it should have been sent. So a slow reply also counts for the batches that it delays.
void send_load(LoadLoop& loop, LoadReader& load, const Plan& plan, Samples& samples) {
    auto batch = Clock::now() < plan.window.end ? load.next() : std::nullopt;
    if (!batch) {
        return;
    }
    const auto intended =
        plan.between ? plan.begin + *plan.between * static_cast<std::int64_t>(batch->number)
                     : Clock::now();
    const auto answered = [&, intended, records = batch->records](const Caught<Reply>& reply) {
        const auto now = Clock::now();
        if (reply && is_certified(*reply)) {
            if (intended >= plan.window.begin) {
                const std::chrono::duration<double, std::milli> took = now - intended;
                samples.milliseconds.push_back(took.count());
                samples.records += records;
            }
            samples.records_in_window += plan.window.has(now) ? records : 0;
        } else {
            ++samples.errors[error_label(reply)];
        }
        send_load(loop, load, plan, samples);
    };
    LoadRequest request{.body = std::move(batch->body), .signature = batch->signature};
    loop.call_at(intended, [&loop, answered, request = std::move(request)]() mutable {
        const std::string target = "/v1/activities?until=certified&wait=30";
        loop.post(target, ledger::batch_media_type, std::move(request), answered);
    });
}

struct Totals {
    Samples samples;
    double seconds = 0;
    double node_cpu_s = 0;
    std::uint64_t node_peak = 0;
    std::uint64_t disk_bytes = 0;  // growth during the run
};

void print_totals(const CliContext& tool, const BenchOptions& options, Totals& totals) {
    Samples& samples = totals.samples;
    const double rate =
        static_cast<double>(samples.records_in_window) / std::max(totals.seconds, 0.001);
    const double per_record =
        1.0 / static_cast<double>(std::max<std::uint64_t>(1, samples.records));
    const Percentiles took = percentiles_of(samples.milliseconds);
    const double cpu_us = totals.node_cpu_s * 1e6 * per_record;
    const double disk = static_cast<double>(totals.disk_bytes) * per_record;
    if (tool.json) {
        tool.print(fmt::format(
            R"({{"synthetic":true,"records":{},"batches":{},"batch":{},"connections":{},)"
            R"("seconds":{:.3f},"records_per_s":{:.0f},{},"node_cpu_us_per_record":{:.3f},)"
            R"("node_peak_bytes":{},"disk_bytes_per_record":{:.1f},"faults":{}}})",
            samples.records,
            samples.milliseconds.size(),
            options.batch,
            options.connections,
            totals.seconds,
            rate,
            to_json(took),
            cpu_us,
            totals.node_peak,
            disk,
            to_json(samples.errors)
        ));
        return;
    }
    std::vector<std::vector<std::string>> rows{
        {"SYNTHETIC records",
         fmt::format("{} in {} batches, certified", samples.records, samples.milliseconds.size())},
        {"records/s", fmt::format("{:.0f} over {:.2f} s", rate, totals.seconds)},
        {"ms a batch", to_text(took)},
    };
    if (options.node_pid > 0) {
        rows.push_back({"node peak memory", fmt::format("{} MiB", totals.node_peak >> 20U)});
        rows.push_back({"node CPU a record", fmt::format("{:.2f} µs", cpu_us)});
    }
    if (!options.data_dir.empty()) {
        rows.push_back({"disk bytes a record", fmt::format("{:.1f}", disk)});
    }
    for (const auto& [code, count] : samples.errors) {
        rows.push_back({"failed: " + code, fmt::format("{} batches", count)});
    }
    tool.out << to_table(rows);
}

void send_file(CliContext& tool, const BenchOptions& options, const std::string& file) {
    LoadReader load(file);
    if (!load.ok()) {
        fail("cannot read {}", file);
    }
    double cpu_before = 0;
    std::uint64_t disk_before = 0;
    Totals totals;
    LoadLoop loop(tool);
    Plan plan = plan_of(options);
    loop.call_at(plan.window.begin, [&] {
        cpu_before = cpu_seconds(options.node_pid);
        disk_before = bytes_on_disk(options.data_dir);
    });
    for (unsigned i = 0; i < std::max(1U, options.connections); ++i) {
        send_load(loop, load, plan, totals.samples);
    }
    loop.run();
    plan.window.close();
    totals.seconds = plan.window.seconds();
    if (options.warm_up > 0 && totals.samples.records == 0 && totals.samples.errors.empty()) {
        fail(
            "all batches were sent within the warm-up of {} s: use more --records", options.warm_up
        );
    }
    totals.node_cpu_s = cpu_seconds(options.node_pid) - cpu_before;
    totals.node_peak = peak_memory(options.node_pid);
    const std::uint64_t disk_after = bytes_on_disk(options.data_dir);
    totals.disk_bytes = disk_after > disk_before ? disk_after - disk_before : 0;
    print_totals(tool, options, totals);
    if (!totals.samples.errors.empty()) {
        fail(Exit::refused, "not every batch was accepted and certified");
    }
}

void add_submit_options(Subcommand& command, BenchOptions& options) {
    command.option(
        "--prepare", &options.prepare, "only make the batches and write them to this file"
    );
    command.option("--load", &options.load, "only send the batches in this file");
    command.option("--rate", &options.rate, "batches per second; default: as fast as replies come");
    command.option("--connections", &options.connections, "parallel connections");
    command.option("--seconds", &options.seconds, "stop after this many seconds");
    command.option(
        "--warm-up", &options.warm_up, "seconds at the beginning that are not part of the result"
    );
    command.option("--records", &options.records, "number of records to make");
    command.option("--accounts", &options.accounts, "accounts that get the records");
    command.option("--batch", &options.batch, "records in a batch");
    command.option("--methodology", &options.methodology, "a ref on the node");
    command.option("--factors", &options.factors, "factor set: a ref on the node");
    command.option("--scheme", &options.scheme, "default: the ledger's only scheme");
    command.option("--programme", &options.programme, "points programme that rewards the grams");
    command.option("--region", &options.region, "where the activities took place");
    command.option(
        "--operator-key", &options.operator_key, "key that opens accounts; default: --key"
    );
    command.option(
        "--node-pid", &options.node_pid, "process id of the node, to measure its time and memory"
    );
    command.option(
        "--data-dir", &options.data_dir, "data folder of the node, to measure its growth"
    );
}

// What is needed to let accounts earn points and spend them.
void add_world_options(Subcommand& command, MixOptions& options) {
    command.option("--demo", &options.demo, "folder of `tanjid demo --keep`, for the keys");
    command.option(
        "--accounts", &options.accounts, "accounts, each with its own key; with --group without one"
    );
    command.option(
        "--programme",
        &options.programme,
        "default: the first one whose points can be spent at once"
    );
    command.option(
        "--methodology", &options.methodology, "a ref on the node; it must count events"
    );
    command.option("--provider-key", &options.provider_key, "key that reports the activities");
    command.option("--operator-key", &options.operator_key, "key that opens accounts");
    command.option("--verifier-key", &options.verifier_key, "key that attests");
    command.option("--merchant-key", &options.merchant_key, "key that owns the offer and confirms");
}

void add_till_options(Subcommand& command, MixOptions& options) {
    command.option("--rate", &options.rate, "sales per second; default: 20");
    command.option("--seconds", &options.seconds, "length of the measurement; default: 10");
    command.option("--tills", &options.connections, "tills, each with one customer at a time");
    add_world_options(command, options);
}

void add_mix_options(Subcommand& command, MixOptions& options) {
    command.option(
        "--prepare", &options.prepare, "only set up accounts and write the pairs to this file"
    );
    command.option("--load", &options.load, "only send the pairs in this file, within a day");
    command.option(
        "--pairs",
        &options.pairs,
        "pairs of reserve and confirm; all are signed before the measurement"
    );
    command.option("--seconds", &options.seconds, "stop after this many seconds");
    command.option(
        "--warm-up", &options.warm_up, "seconds at the beginning that are not part of the result"
    );
    command.option("--rate", &options.rate, "pairs per second; default: as fast as replies come");
    command.option(
        "--connections",
        &options.connections,
        "parallel connections, each with one request at a time"
    );
    command.option("--lines", &options.lines, "commands in a request, each with its own signature")
        .between(1, 500);
    command.option("--group", &options.group, "commands in a request, with one signature for all")
        .between(1, 500);
    add_world_options(command, options);
    command.option(
        "--node-pid", &options.node_pid, "process id of the node, to measure its time and memory"
    );
    command.option("--until", &options.until, "wait until committed (default) or certified")
        .one_of({"committed", "certified"});
}

constexpr TimeS span_s = 3'600;  // all activities begin within one hour
constexpr TimeMs load_life_ms = 6 * ms_per_day;

// A submission that stays valid for six days, because it may wait in a file.
std::string compose_long(const LedgerInfo& facts, const ledger::BatchHeader& header) {
    LedgerInfo later = facts;
    later.time = std::max(now_ms(), facts.time) + load_life_ms - command_life_ms;
    return compose(client::submit_batch(header), later);
}

ledger::Record make_record(const LoadRules& rules, std::uint64_t number) {
    const std::string random = random_bytes(48);
    ledger::Record record;
    record.account = rules.accounts[number % rules.accounts.size()];
    record.source = decltype(record.source)::event;
    record.tag = *Tag::from(std::string_view(random).substr(0, 32));
    record.start = rules.begin + static_cast<TimeS>(number % static_cast<std::uint64_t>(span_s));
    record.end = record.start + 600;
    record.region = rules.region;
    record.quality = static_cast<std::uint8_t>(rules.methodology.discounts_ppm.begin()->first);
    for (const ledger::Input& input : rules.methodology.inputs) {
        const Amount room = std::min<Amount>(input.max - input.min, 4'999);
        record.inputs.push_back(input.min + static_cast<Amount>(number) % (room + 1));
    }
    record.keys.assign(rules.methodology.keys.size(), 0);
    record.salt = *Salt::from(std::string_view(random).substr(32, 16));
    return record;
}

BatchDraft make_batch(const LoadRules& rules, std::uint64_t first, std::uint32_t count) {
    BatchDraft draft;
    for (std::uint64_t number = first; number < first + count; ++number) {
        draft.records.push_back(make_record(rules, number));
    }
    return draft;
}

}  // namespace

void save_pairs(const std::string& file, const std::vector<RequestPair>& pairs) {
    LoadWriter writer(file);
    for (const auto& [reserve, confirm] : pairs) {
        writer.add(reserve.commands, reserve.signature, reserve.body);
        writer.add(confirm.commands, confirm.signature, confirm.body);
    }
    if (!writer.ok()) {
        fail("cannot write {}", file);
    }
}

std::vector<RequestPair> load_pairs(const std::string& file) {
    LoadReader reader(file);
    std::vector<RequestPair> pairs;
    for (auto reserve = reader.next(); reserve || pairs.empty(); reserve = reader.next()) {
        auto confirm = reader.next();
        if (!reserve || !confirm || !reserve->body.starts_with('{')) {
            fail("cannot read {} as a file of `tanji-bench mix --prepare`", file);
        }
        pairs.push_back({
            .reserve = {std::move(reserve->body), reserve->signature, reserve->records},
            .confirm = {std::move(confirm->body), confirm->signature, confirm->records},
        });
    }
    return pairs;
}

void bench_submit(CliContext& tool, const BenchOptions& options) {
    allow_connections(options.connections);
    if (!options.load.empty()) {
        return send_file(tool, options, options.load);
    }
    if (!options.prepare.empty()) {
        return prepare_load(tool, options, options.prepare);
    }
    const fs::path load = fs::temp_directory_path() / fmt::format("tanji-load-{}", getpid());
    const auto done = try_call([&] {
        prepare_load(tool, options, load.string());
        return send_file(tool, options, load.string());
    });
    std::error_code ignored;
    fs::remove(load, ignored);
    unwrap(done);
}

void register_bench(Group& bench) {
    bench.examples(
        "tanji-bench submit --methodology metro-shenzhen@1 --records 1000000",
        "tanji-bench mix --demo /tmp/demo --until certified"
    );
    bench.add("submit", "submit SYNTHETIC batches over HTTP until they are certified")
        .examples(
            "tanji-bench submit --methodology metro-shenzhen@1 --key bike.pem --records 1000000",
            "tanji-bench submit … --prepare load.bin && tanji-bench submit --load load.bin"
        )
        .run(bench_submit, add_submit_options);
    bench
        .add(
            "mix", "make SYNTHETIC redemptions over HTTP: pairs of reserve and confirm, each signed"
        )
        .examples(
            "tanjid demo --keep /tmp/demo --no-input &",
            "tanji-bench mix --demo /tmp/demo --until certified --node-pid $!",
            "tanji-bench mix --demo /tmp/demo --rate 500 --seconds 20"
        )
        .run(bench_mix, add_mix_options);
    bench
        .add(
            "till",
            "measure how long customers wait at tills, from the scanned code until the shop may "
            "hand over (SYNTHETIC)"
        )
        .examples("tanji-bench till --demo /tmp/demo --rate 50 --tills 20")
        .run(bench_till, add_till_options);
}

void require_bench_rules(const LedgerInfo& facts) {
    require_rules(
        facts, older_rules::lacks_attestation_methods, Message("tanji-bench", "tanji-bench")
    );
}

LoadRules read_rules(Remote& remote, const BenchOptions& options, const SigningKey& key) {
    LoadRules rules;
    rules.facts = fetch_ledger_info(remote);
    require_bench_rules(rules.facts);
    const auto genesis = load_genesis(remote);
    auto methodology = load_methodology(&remote, options.methodology);
    rules.methodology = std::move(methodology);
    rules.factors =
        choose_factors(remote, options.factors, rules.methodology, today_under(rules.methodology));
    if (rules.methodology.by_interval) {
        fail("the load consists of events: choose a methodology that counts events");
    }
    rules.region = options.region.empty() ? rules.methodology.regions.front() : options.region;
    rules.header.provider = owner_of(remote, genesis, key.id());
    rules.header.scheme = choose_scheme(remote, genesis, options.scheme);
    if (!options.programme.empty()) {
        rules.header.programme = options.programme;
    }
    rules.header.rank =
        rank_of_provider(remote, genesis, rules.header.provider, rules.methodology.ref);
    rules.begin = now_ms() / 1'000 - 3 * span_s;
    return rules;
}

SignedBatch make_signed_batch(
    const LoadRules& rules,
    std::uint64_t first,
    std::uint32_t count,
    std::span<const SigningKey> keys
) {
    const auto draft = make_batch(rules, first, count);
    ImportRules header_rules;
    header_rules.methodology = &rules.methodology;
    header_rules.factors = &rules.factors;
    header_rules.region = rules.region;
    const ledger::BatchHeader header = header_of(draft, header_rules, rules.header);
    const auto envelope = sign(compose_long(rules.facts, header), keys);
    return SignedBatch{
        .id = ledger::read_command(envelope.payload)->id,
        .signature = ledger::to_signature_header(envelope.signatures),
        .body = ledger::to_container(envelope.payload, draft.records),
    };
}

void prepare_load(CliContext& tool, const BenchOptions& options, const std::string& file) {
    if (options.batch < 1 || options.batch > ledger::batch_records_max) {
        fail("a batch has 1 to {} records", ledger::batch_records_max);
    }
    const auto keys = load_keys(tool, {});
    Remote remote(tool);
    auto rules = read_rules(remote, options, keys.front());
    const std::string secret = random_bytes(32);
    for (std::uint32_t i = 0; i < std::max(1U, options.accounts); ++i) {
        rules.accounts.push_back(account_of(secret, std::to_string(i)));
    }
    const auto operator_key =
        load_key(options.operator_key.empty() ? tool.key_file : options.operator_key);
    OpenedAccounts book(tool, rules.facts);
    const std::set<UserId> accounts(rules.accounts.begin(), rules.accounts.end());
    book.open(remote, accounts, operator_key, "SYNTHETIC");
    LoadWriter writer(file);
    Progress progress(tool, "prepare", "records", options.records);
    for (std::uint64_t first = 0; first < options.records; first += options.batch) {
        const auto batch = make_signed_batch(rules, first, options.batch, keys);
        writer.add(options.batch, batch.signature, batch.body);
        if (!writer.ok()) {
            fail("cannot write {}", file);
        }
        progress.at(first + options.batch);
    }
}

}  // namespace tanji::tools
