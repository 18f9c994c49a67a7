// The redemption workloads of bench.h. `tanji-bench mix` sends pairs of reserve and confirm, and
// compares the throughput with the rate at which this machine verifies signatures. `tanji-bench
// till` makes the calls of the point-of-sale page, retries included, and measures from the scan
// until the sale is certified.

#include "ledger/base/crypto.h"
#include "ledger/log/command.h"
#include "tools/cmd/tanji/remote/credentials.h"
#include "tools/dev/bench/bench.h"
#include "tools/dev/bench/requests.h"

#include <algorithm>
#include <atomic>
#include <chrono>
#include <functional>
#include <thread>

#include <unistd.h>

namespace tanji::tools {

using Clock = std::chrono::steady_clock;

namespace {

constexpr double verify_seconds = 1;  // once before the run and once after it
constexpr std::string_view one_command = "application/vnd.tanji.command+json";
constexpr std::string_view many_commands = "application/x-ndjson";

unsigned commands_in_request(const MixOptions& options) {
    return std::max(1U, options.group > 0 ? options.group : options.lines);
}

// The measurements for one kind of command, over all connections.
struct Seen {
    std::vector<double> milliseconds;  // one for each successful command
    std::uint64_t in_window = 0;       // successful commands whose answer came in time
    ErrorCounts errors;

    void add(const Answers& answers, Clock::duration took) {
        const std::chrono::duration<double, std::milli> each = took;
        milliseconds.insert(milliseconds.end(), answers.good, each.count());
    }
};

struct MixSamples {
    Seen reserve;
    Seen confirm;

    std::uint64_t commands() const {
        return reserve.milliseconds.size() + confirm.milliseconds.size();
    }
};

class MixRun {
public:
    MixRun(
        const CliContext& tool, const MixOptions& options, const std::vector<RequestPair>& requests
    )
        : loop_(tool),
          requests_(requests),
          connections_(std::max(1U, options.connections)),
          certified_(options.until == "certified"),
          in_groups_(options.group > 0),
          target_(in_groups_ ? "/v1/groups" : "/v1/commands") {
        target_ += certified_ ? "?until=certified&wait=30" : "";
        if (options.rate > 0) {
            between_ = std::chrono::duration_cast<Clock::duration>(
                std::chrono::duration<double>(commands_in_request(options) / options.rate)
            );
        }
        warm_up_ = std::chrono::seconds(options.warm_up);
        length_ = options.seconds > 0 ? std::chrono::seconds(options.seconds) : longest_run;
    }

    // Sends all pairs, or as many as the time allows. Calls `warmed_up` when the measurement
    // begins. REQUIRES: called once.
    MixSamples run(const std::function<void()>& warmed_up) {
        begin_ = Clock::now();
        window_ = {.begin = begin_ + warm_up_, .end = begin_ + warm_up_ + length_};
        loop_.call_at(window_.begin, warmed_up);
        for (unsigned i = 0; i < connections_; ++i) {
            next_pair();
        }
        loop_.run();
        window_.close();
        return std::move(seen_);
    }
    double seconds() const { return window_.seconds(); }

private:
    // Sends pairs one after the other over one connection. With a fixed rate, a reservation is
    // timed from when it should have been sent, so that a slow reply also counts for the pairs that
    // it delays. A confirmation is timed from the reply to its reservation.
    void next_pair() {
        if (next_ == requests_.size()) {
            return;
        }
        const auto intended =
            between_ ? begin_ + *between_ * static_cast<std::int64_t>(next_) : Clock::now();
        const auto reserve = [this, intended, &pair = requests_[next_++]] {
            send(pair.reserve, intended, &pair.confirm);
        };
        if (std::max(intended, Clock::now()) <= window_.end) {
            between_ ? loop_.call_at(intended, reserve) : reserve();
        }
    }

    // `confirm` follows a reservation, and is null for a confirmation.
    void send(const LoadRequest& request, Clock::time_point intended, const LoadRequest* confirm) {
        const auto answered = [=, this, &request](const Caught<Reply>& reply) {
            Seen& seen = confirm != nullptr ? seen_.reserve : seen_.confirm;
            if (record(request, reply, intended, seen) && confirm != nullptr) {
                send(*confirm, Clock::now(), nullptr);
            } else {
                next_pair();
            }
        };
        const std::string_view type = request.signature.empty() ? many_commands : one_command;
        loop_.post(target_, in_groups_ ? "application/json" : type, request, answered);
    }

    // Returns false if all its commands failed.
    bool record(
        const LoadRequest& request,
        const Caught<Reply>& reply,
        Clock::time_point intended,
        Seen& seen
    ) const {
        const Answers answers = in_groups_ ? read_group_answers(reply, request.commands, certified_)
                                           : read_answers(reply, request.commands, certified_);
        const auto now = Clock::now();
        if (intended >= window_.begin) {
            seen.add(answers, now - intended);
        }
        seen.in_window += window_.has(now) ? answers.good : 0;
        tools::add(seen.errors, answers.errors);
        return answers.good > 0;
    }

    LoadLoop loop_;
    MixSamples seen_;
    const std::vector<RequestPair>& requests_;
    unsigned connections_;
    bool certified_;
    bool in_groups_;
    std::string target_;
    std::optional<Clock::duration> between_;
    std::chrono::seconds warm_up_;
    std::chrono::seconds length_;
    std::size_t next_ = 0;
    Clock::time_point begin_;
    Window window_;
};

struct MixTotals {
    MixSamples seen;
    double seconds = 0;
    double verify_before = 0;  // signatures per second on all cores
    double verify_after = 0;
    double own_cpu_s = 0;
    double node_cpu_s = 0;
    std::uint64_t node_peak = 0;

    double commands_per_s() const {
        const std::uint64_t commands = seen.reserve.in_window + seen.confirm.in_window;
        return static_cast<double>(commands) / std::max(seconds, 0.001);
    }
    // The most commands per second that signature checks allow. Each command has one signature,
    // which is verified once, by the node that receives it.
    double verify_limit() const { return (verify_before + verify_after) / 2; }
    double ratio() const { return verify_limit() > 0 ? commands_per_s() / verify_limit() : 0; }
};

void print_json(const CliContext& tool, const MixOptions& options, MixTotals& totals) {
    ErrorCounts errors = totals.seen.reserve.errors;
    add(errors, totals.seen.confirm.errors);
    tool.print(fmt::format(
        R"({{"synthetic":true,"commands":{},"connections":{},"lines":{},"group":{},)"
        R"("rate":{},"until":"{}",)"
        R"("seconds":{:.3f},"commands_per_s":{:.0f},"verify_before_per_s":{:.0f},)"
        R"("verify_after_per_s":{:.0f},"verify_limit_per_s":{:.0f},"ratio":{:.3f},)"
        R"("reserve":{{{}}},"confirm":{{{}}},"generator_cpu_s":{:.2f},"node_cpu_s":{:.2f},)"
        R"("node_peak_bytes":{},"faults":{}}})",
        totals.seen.commands(),
        options.connections,
        commands_in_request(options),
        options.group,
        options.rate,
        options.until,
        totals.seconds,
        totals.commands_per_s(),
        totals.verify_before,
        totals.verify_after,
        totals.verify_limit(),
        totals.ratio(),
        to_json(percentiles_of(totals.seen.reserve.milliseconds)),
        to_json(percentiles_of(totals.seen.confirm.milliseconds)),
        totals.own_cpu_s,
        totals.node_cpu_s,
        totals.node_peak,
        to_json(errors)
    ));
}

void print_table(const CliContext& tool, const MixOptions& options, MixTotals& totals) {
    MixSamples& seen = totals.seen;
    const std::uint64_t commands = seen.commands();
    std::vector<std::vector<std::string>> rows{
        {"SYNTHETIC commands",
         fmt::format(
             "{} reserve, {} confirm, {}, {}",
             seen.reserve.milliseconds.size(),
             seen.confirm.milliseconds.size(),
             options.group > 0 ? "one signature for each request" : "each with its own signature",
             options.until
         )},
        {"load",
         fmt::format(
             "{} connections, {} commands a request, {}; signed before the clock started",
             options.connections,
             commands_in_request(options),
             options.rate > 0 ? fmt::format("open loop at {} pairs/s", options.rate) : "closed loop"
         )},
        {"commands/s", fmt::format("{:.0f} over {:.2f} s", totals.commands_per_s(), totals.seconds)
        },
        {"reserve, ms", to_text(percentiles_of(seen.reserve.milliseconds))},
        {"confirm, ms", to_text(percentiles_of(seen.confirm.milliseconds))},
        {"verify limit",
         fmt::format(
             "{:.0f} commands/s: one node verifies one signature a command, once; this machine "
             "{:.0f}/s before, {:.0f}/s after, all cores",
             totals.verify_limit(),
             totals.verify_before,
             totals.verify_after
         )},
        {"ratio", fmt::format("{:.1f} % of the verify limit", 100 * totals.ratio())},
        {"generator CPU", fmt::format("{:.2f} s, on the same cores", totals.own_cpu_s)},
    };
    // The limit applies to commands that are signed alone, and --load does not measure it.
    if (options.group > 0 || !options.load.empty()) {
        std::erase_if(rows, [](const auto& row) {
            return row[0] == "verify limit" || row[0] == "ratio";
        });
    }
    if (options.node_pid > 0) {
        rows.push_back(
            {"node CPU",
             fmt::format(
                 "{:.2f} s, {:.1f} µs a command",
                 totals.node_cpu_s,
                 1e6 * totals.node_cpu_s / static_cast<double>(std::max<std::uint64_t>(1, commands))
             )}
        );
        rows.push_back({"node peak memory", fmt::format("{} MiB", totals.node_peak >> 20U)});
    }
    for (const auto& [kind, errors] :
         {std::pair{"reserve", &seen.reserve.errors}, std::pair{"confirm", &seen.confirm.errors}}) {
        for (const auto& [code, count] : *errors) {
            rows.push_back({fmt::format("failed: {}", code), fmt::format("{} {}", count, kind)});
        }
    }
    tool.out << to_table(rows);
}

// A signature as the node has to verify it, to measure the limit with.
struct VerifySample {
    PublicKey key;
    std::string message;
    Signature signature;

    double rate() const { return verify_rate(key, message, signature, verify_seconds); }
};

VerifySample verify_sample(const MixFixture& world) {
    const Spender& spender = world.spenders.front();
    VerifySample sample;
    sample.key = spender.key.public_key();
    sample.message =
        dsse_message(one_command, compose(reservation_of(world, spender), world.facts));
    sample.signature = spender.key.sign(sample.message);
    return sample;
}

// The point-of-sale workload.

using std::chrono::steady_clock;

constexpr double default_sales_per_s = 20;
constexpr unsigned default_seconds = 10;
constexpr std::string_view envelope_type = "application/json";
// As the page does, unless the node names another time.
constexpr std::uint64_t retry_delay_ms = 500;

// A reserved purchase whose code the till is about to scan.
struct Purchase {
    CommandId redemption;
    std::string confirmation;  // signed by the shop
};

std::string signed_confirmation(const MixFixture& world, const CommandId& id) {
    const client::RedemptionConfirm confirm{.redemption = id.hex(), .points = 1};
    auto payload = compose(confirm.draft(world.facts.rules), world.facts);
    const auto envelope = sign(std::move(payload), std::span(&world.merchant, 1));
    return to_text(envelope);
}

// Reserves one unit for each customer. REQUIRES: the accounts have enough points.
std::vector<Purchase> reserve_all(Remote& remote, const MixFixture& world, std::size_t count) {
    const auto pairs = sign_pairs(world, count, 1);
    std::vector<Purchase> purchases;
    for (const auto& [reserve, unused] : pairs) {
        const auto reply = remote.post(
            "/v1/commands",
            "application/vnd.tanji.command+json",
            reserve.body,
            {{"Tanji-Signature", reserve.signature}}
        );
        if (!reply.ok()) {
            throw problem_of(reply);
        }
        const auto command = ledger::read_command(reserve.body);
        auto confirmation = signed_confirmation(world, command->id);
        purchases.push_back({.redemption = command->id, .confirmation = std::move(confirmation)});
    }
    return purchases;
}

struct TillSamples {
    std::vector<double> milliseconds;  // from the scan to the hand-over
    std::uint64_t repeated = 0;        // requests that were sent again
    ErrorCounts errors;
};

class Tills {
public:
    Tills(
        const CliContext& tool,
        const std::vector<Purchase>& purchases,
        std::string grant,
        double rate
    )
        : tool_(tool),
          purchases_(purchases),
          fields_({{"Authorization", "Bearer " + std::move(grant)}}),
          between_(std::chrono::duration_cast<steady_clock::duration>(
              std::chrono::duration<double>(1 / rate)
          )) {}

    TillSamples run(unsigned tills) {
        std::vector<TillSamples> seen(std::max(1U, tills));
        begin_ = steady_clock::now();
        {
            std::vector<std::jthread> threads;
            for (TillSamples& each : seen) {
                threads.emplace_back([this, &each] { sell(each); });
            }
        }
        TillSamples all;
        for (const TillSamples& each : seen) {
            all.milliseconds.insert(
                all.milliseconds.end(), each.milliseconds.begin(), each.milliseconds.end()
            );
            all.repeated += each.repeated;
            add(all.errors, each.errors);
        }
        return all;
    }

private:
    // A sale counts from the moment at which the customer was to be served, so that a slow answer
    // also counts for the customers in the queue.
    void sell(TillSamples& seen) {
        Remote remote(tool_);
        for (std::size_t at = next_++; at < purchases_.size(); at = next_++) {
            const auto scanned = begin_ + between_ * static_cast<std::int64_t>(at);
            std::this_thread::sleep_until(scanned);
            const std::string path = "/v1/redemptions/" + purchases_[at].redemption.hex();
            const bool handed_over = until_final(seen, [&] { return remote.get(path, fields_); }) &&
                                     until_final(seen, [&] {
                                         return remote.post(
                                             path + "/confirm?until=certified",
                                             envelope_type,
                                             purchases_[at].confirmation
                                         );
                                     });
            if (handed_over) {
                const std::chrono::duration<double, std::milli> took =
                    steady_clock::now() - scanned;
                seen.milliseconds.push_back(took.count());
            }
        }
    }

    // Retries as long as the same bytes may succeed later, and until a sale is certified. Returns
    // false if the answer is a refusal.
    template <typename Ask>
    bool until_final(TillSamples& seen, Ask ask) {
        const auto deadline = steady_clock::now() + std::chrono::seconds(tool_.timeout_s);
        for (;; ++seen.repeated) {
            const auto reply = try_call(ask);
            if (reply && reply->ok() &&
                reply->body.find("\"certified\":false") == std::string::npos) {
                return true;
            }
            const auto read = parse_tolerant_json(reply ? reply->body : "{}");
            const JsonValue problem = read ? *read : JsonValue();
            const bool is_refused = reply && !reply->ok() && !flag_of(problem, "retryable");
            if (is_refused || steady_clock::now() > deadline) {
                ++seen.errors[error_label(reply)];
                return false;
            }
            std::this_thread::sleep_for(std::chrono::milliseconds(
                std::max(retry_delay_ms, 1'000 * number_of(problem, "retry_after_s"))
            ));
        }
    }

    const CliContext& tool_;
    const std::vector<Purchase>& purchases_;
    const Fields fields_;
    const steady_clock::duration between_;
    std::atomic<std::size_t> next_ = 0;
    steady_clock::time_point begin_;
};

void print_waits(const CliContext& tool, const MixOptions& options, TillSamples& seen) {
    const std::size_t sales = seen.milliseconds.size();
    const Percentiles took = percentiles_of(seen.milliseconds);
    if (tool.json) {
        tool.print(fmt::format(
            R"({{"synthetic":true,"sales":{},"tills":{},"rate":{},"repeated":{},{},"faults":{}}})",
            sales,
            options.connections,
            options.rate,
            seen.repeated,
            to_json(took),
            to_json(seen.errors)
        ));
        return;
    }
    std::vector<std::vector<std::string>> rows{
        {"SYNTHETIC sales",
         fmt::format("{} at {} tills, {} a second", sales, options.connections, options.rate)},
        {"scan to hand-over, ms", to_text(took)},
        {"asked again", fmt::format("{} times", seen.repeated)},
    };
    for (const auto& [code, count] : seen.errors) {
        rows.push_back({fmt::format("failed: {}", code), std::to_string(count)});
    }
    tool.out << to_table(rows);
}

MixFixture funded_fixture(const CliContext& tool, const MixOptions& options) {
    Remote remote(tool);
    auto world = build_fixture(tool, remote, options);
    const auto payable = static_cast<std::uint64_t>(world.points);
    if (payable < options.pairs) {
        fail(
            "the accounts have earned only {} points: use --pairs {} at most, or more --accounts",
            payable,
            payable
        );
    }
    return world;
}

}  // namespace

void bench_mix(CliContext& tool, const MixOptions& given) {
    MixOptions options = given;
    allow_connections(options.connections);
    if (options.group > 0 && options.lines > 1) {
        fail("give either --lines or --group");
    }
    std::vector<RequestPair> requests;
    std::optional<VerifySample> sample;
    if (options.load.empty()) {
        const auto world = funded_fixture(tool, options);
        tool.log_info(fmt::format("signing {} pairs", options.pairs));
        requests = sign_pairs(world, options.pairs, commands_in_request(options));
        sample = verify_sample(world);
    } else {
        requests = load_pairs(options.load);
        const LoadRequest& first = requests.front().reserve;
        options.lines = first.commands;
        options.group = first.signature.empty() && !first.body.ends_with('\n') ? first.commands : 0;
    }
    if (!options.prepare.empty()) {
        return save_pairs(options.prepare, requests);
    }
    MixTotals totals;
    totals.verify_before = sample ? sample->rate() : 0;
    double own_before = 0;
    double node_before = 0;
    MixRun run(tool, options, requests);
    totals.seen = run.run([&] {
        own_before = cpu_seconds(getpid());
        node_before = cpu_seconds(options.node_pid);
    });
    totals.seconds = run.seconds();
    const bool has_errors =
        !totals.seen.reserve.errors.empty() || !totals.seen.confirm.errors.empty();
    if (options.warm_up > 0 && totals.seen.commands() == 0 && !has_errors) {
        fail("all pairs were done within the warm-up of {} s: use more --pairs", options.warm_up);
    }
    totals.own_cpu_s = cpu_seconds(getpid()) - own_before;
    totals.node_cpu_s = cpu_seconds(options.node_pid) - node_before;
    totals.node_peak = peak_memory(options.node_pid);
    totals.verify_after = sample ? sample->rate() : 0;
    tool.json ? print_json(tool, options, totals) : print_table(tool, options, totals);
    if (has_errors) {
        fail(Exit::refused, "not every command was applied as asked");
    }
}

void bench_till(CliContext& tool, const MixOptions& given) {
    allow_connections(given.connections);
    MixOptions options = given;
    options.rate = given.rate > 0 ? given.rate : default_sales_per_s;
    options.seconds = given.seconds > 0 ? given.seconds : default_seconds;
    Remote remote(tool);
    const auto world = build_fixture(tool, remote, options);
    const auto count = static_cast<std::size_t>(options.rate * options.seconds);
    if (static_cast<std::size_t>(world.points) < count) {
        fail(
            "the accounts have only {} points for {} sales: use more --accounts",
            world.points,
            count
        );
    }
    tool.log_info(fmt::format("reserving for {} customers", count));
    const auto purchases = reserve_all(remote, world, count);
    const std::string shop = world.offer.substr(0, world.offer.find('.'));
    tool.log_info("selling");
    TillSamples seen =
        Tills(
            tool,
            purchases,
            make_grant(world.merchant, world.facts.ledger, shop, {"account"}, grant_ttl_s_max),
            options.rate
        )
            .run(options.connections);
    print_waits(tool, options, seen);
    if (!seen.errors.empty()) {
        fail(Exit::refused, "not every sale was made");
    }
}

}  // namespace tanji::tools
