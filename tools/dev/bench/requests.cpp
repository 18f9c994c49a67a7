#include "tools/dev/bench/requests.h"

#include "ledger/carbon/parties/scheme.h"
#include "ledger/log/batch.h"
#include "ledger/log/command.h"
#include "ledger/log/group.h"
#include "tools/cmd/tanji/command/delivery.h"
#include "tools/cmd/tanji/remote/credentials.h"
#include "tools/lib/base/edited_files.h"
#include "tools/lib/base/external_key.h"
#include "tools/lib/base/files.h"
#include "tools/lib/client/compose.h"
#include "tools/lib/client/documents.h"
#include "tools/lib/client/present_members.h"
#include "tools/lib/client/replies.h"

#include <atomic>
#include <charconv>
#include <filesystem>
#include <fstream>
#include <sstream>
#include <thread>

#include <sys/resource.h>
#include <unistd.h>

namespace tanji::tools {

namespace fs = std::filesystem;

namespace {

constexpr TimeMs pair_life_ms = ms_per_day;  // pairs may wait in a file

Hash random_digest() {
    return *Hash::from(random_bytes(Hash::length));
}

Draft confirmation_of(const MixFixture& world, const CommandId& redemption) {
    const client::RedemptionConfirm confirm{redemption.hex(), 1, random_digest()};
    return confirm.draft(world.facts.rules);
}

// A single command is sent as its payload with the signature in a header field, several as
// envelopes.
void add_command(LoadRequest& request, const ledger::Envelope& envelope, bool alone) {
    if (alone) {
        request.body = envelope.payload;
        request.signature = ledger::to_signature_header(envelope.signatures);
    } else {
        request.body += to_text(envelope) + "\n";
    }
    ++request.commands;
}

RequestPair sign_requests(
    const MixFixture& world, const std::vector<const Spender*>& spenders, bool alone
) {
    RequestPair requests;
    for (const Spender* spender : spenders) {
        std::string payload = compose(reservation_of(world, *spender), world.facts, pair_life_ms);
        const auto head = ledger::read_command(payload);
        const auto reserve = sign(std::move(payload), std::span(&spender->key, 1));
        auto confirm = sign(
            compose(confirmation_of(world, head->id), world.facts, pair_life_ms),
            std::span(&world.merchant, 1)
        );
        add_command(requests.reserve, reserve, alone);
        add_command(requests.confirm, confirm, alone);
    }
    return requests;
}

LoadRequest group_request(std::vector<ledger::Envelope> commands, const SigningKey* key) {
    const auto count = static_cast<std::uint32_t>(commands.size());
    return {
        .body = to_text(sign_group(std::move(commands), std::span(&key, 1))),
        .signature = {},
        .commands = count,
    };
}

// The custodian signs all reservations at once, and the merchant all confirmations.
RequestPair sign_groups(const MixFixture& world, const std::vector<const Spender*>& spenders) {
    std::vector<ledger::Envelope> reservations;
    std::vector<ledger::Envelope> confirmations;
    for (const Spender* spender : spenders) {
        Draft reserve = reservation_of(world, *spender);
        reserve.id = new_id(now_ms());
        reservations.push_back(ledger::sign_command(compose(reserve, world.facts, pair_life_ms), {})
        );
        confirmations.push_back(ledger::sign_command(
            compose(confirmation_of(world, *reserve.id), world.facts, pair_life_ms), {}
        ));
    }
    return {
        .reserve = group_request(std::move(reservations), &*world.custodian),
        .confirm = group_request(std::move(confirmations), &world.merchant),
    };
}

// Whose points each pair uses: round-robin over the accounts, as long as they have points.
std::vector<const Spender*> spread(const MixFixture& world, std::uint64_t pairs) {
    std::vector<const Spender*> turns;
    turns.reserve(pairs);
    for (Amount round = 0; turns.size() < pairs; ++round) {
        for (const Spender& spender : world.spenders) {
            if (spender.points > round && turns.size() < pairs) {
                turns.push_back(&spender);
            }
        }
    }
    return turns;
}

// Searches the text instead of parsing it, because the load generator shares the machine with the
// node.
bool is_good(std::string_view answer, bool certified) {
    return answer.find("\"outcome\":\"applied\"") != std::string_view::npos &&
           (!certified || answer.find("\"certified\":true") != std::string_view::npos);
}

std::uint64_t count_in(std::string_view text, std::string_view part) {
    const std::boyer_moore_horspool_searcher searcher(part.begin(), part.end());
    std::uint64_t count = 0;
    for (auto found = searcher(text.begin(), text.end()); found.first != text.end();
         found = searcher(found.second, text.end())) {
        ++count;
    }
    return count;
}

std::string code_in(std::string_view answer) {
    if (answer.find("\"outcome\":\"applied\"") != std::string_view::npos) {
        return "not_certified";
    }
    const auto value = parse_tolerant_json(answer);
    const JsonValue* body = value ? value->find("body") : nullptr;
    const std::string code = body != nullptr ? text_of(*body, "code") : std::string();
    return code.empty() ? "unreadable" : code;
}

void add_answer(Answers& answers, std::string_view answer, bool certified) {
    if (is_good(answer, certified)) {
        ++answers.good;
    } else {
        ++answers.errors[code_in(answer)];
    }
}

constexpr std::uint32_t acts_per_account = 5;
constexpr TimeMs offer_life_ms = 7 * ms_per_day;

struct FixtureKeys {
    SigningKey provider;
    SigningKey operator_;
    SigningKey verifier;
    SigningKey merchant;
};

// Loads a key from the file in its own option, or else the key of the demo's member with this role.
SigningKey find_key(
    const MixOptions& options, const std::string& file, std::string_view option, const char* member
) {
    if (!file.empty()) {
        return require_private(load_key(file));
    }
    if (options.demo.empty()) {
        fail("a key is missing: give {} FILE, or --demo DIR", option);
    }
    return require_private(load_key(fmt::format("{}/keys/{}.key", options.demo, member)));
}

FixtureKeys find_keys(const MixOptions& options) {
    return {
        .provider = find_key(options, options.provider_key, "--provider-key", "ev"),
        .operator_ = find_key(options, options.operator_key, "--operator-key", "wallet"),
        .verifier = find_key(options, options.verifier_key, "--verifier-key", "verico"),
        .merchant = find_key(options, options.merchant_key, "--merchant-key", "shop"),
    };
}

// The programme from the options, or the first one whose points can be spent at once.
std::string find_programme(Remote& remote, const MixOptions& options) {
    if (!options.programme.empty()) {
        return options.programme;
    }
    const auto page = remote.get_json("/v1/programmes?limit=500");
    for (const JsonValue& each : list_of(page, "data")) {
        if (each.find("delay_days") != nullptr && number_of(each, "delay_days") == 0) {
            return text_of(each, "slug");
        }
    }
    fail(
        "there is no programme whose points can be spent at once: publish one with delay_days 0 "
        "and choose it with --programme"
    );
}

void execute(
    const CliContext& tool,
    Remote& remote,
    const LedgerInfo& facts,
    const Draft& draft,
    const SigningKey& key
) {
    const auto envelope = sign(compose(draft, facts), std::span(&key, 1));
    const auto outbox_entry = pack(envelope);
    const auto delivered = deliver(tool, remote, outbox_entry, {});
    conclude({delivered});
}

void open_accounts(
    Remote& remote, MixFixture& world, std::uint32_t count, const SigningKey& opener
) {
    std::vector<ledger::Envelope> commands;
    for (std::uint32_t i = 0; i < count; ++i) {
        const auto account = *UserId::from(random_bytes(UserId::length));
        world.spenders.push_back({.account = account, .key = SigningKey::generate()});
        const SigningKey& holder = world.spenders.back().key;
        const auto salt = *Salt::from(random_bytes(Salt::length));
        const std::span own(&holder, world.custodian ? 0 : 1);
        std::vector<PublicKey> keys;
        for (const SigningKey& key : own) {
            keys.push_back(key.public_key());
        }
        const client::AccountOpen open{account.hex(), "user", keys, commit("owner", salt, "")};
        commands.push_back(sign(compose(open.draft(), world.facts), own));
    }
    const auto answers = sign_and_send_many(remote, world.facts, commands, opener);
    const auto refused = std::ranges::find(answers, false, &CommandReply::applied);
    if (refused != answers.end()) {
        throw CliError{Exit::refused, refused->detail, refused->code};
    }
}

// The verifier says that it has checked all records.
Draft acceptance_of(const MixFixture& world, const SignedBatch& batch) {
    const client::ActivityAttest attest{
        .batch = batch.id.hex(),
        .is_drawn = true,
        .report = sha256("SYNTHETIC"),
        .method = "all",
        .statement = "SYNTHETIC",
    };
    return attest.draft(world.facts.rules);
}

// Reports activities of all accounts and attests them, so that the programme awards points.
void earn_points(
    const CliContext& tool,
    Remote& remote,
    const MixFixture& world,
    const FixtureKeys& keys,
    const BenchOptions& options
) {
    auto rules = read_rules(remote, options, keys.provider);
    for (const Spender& spender : world.spenders) {
        rules.accounts.push_back(spender.account);
    }
    const std::uint64_t acts = std::uint64_t{acts_per_account} * world.spenders.size();
    for (std::uint64_t first = 0; first < acts; first += ledger::batch_records_max) {
        const auto count = static_cast<std::uint32_t>(
            std::min<std::uint64_t>(ledger::batch_records_max, acts - first)
        );
        const auto batch = make_signed_batch(rules, first, count, std::span(&keys.provider, 1));
        const OutboxEntry outbox_entry{
            .id = batch.id,
            .path = "/v1/activities",
            .content_type = std::string(ledger::batch_media_type),
            .signature = batch.signature,
            .body = batch.body,
        };
        const auto reported = deliver(tool, remote, outbox_entry, {});
        conclude({reported});
        const Draft verdict = acceptance_of(world, batch);
        execute(tool, remote, world.facts, verdict, keys.verifier);
    }
}

Draft load_offer(const MixFixture& world, const std::string& programme) {
    const TimeMs now = std::max(now_ms(), world.facts.time);
    const client::OfferTerms terms{
        .title_zh = "压测（合成数据）",
        .title_en = "load, SYNTHETIC",
        .price = 1,
        .opens_at = now - 1'000,
        .closes_at = now + offer_life_ms,
        .quantity_max = 1,
        .hold_s_max = 3'600,
        .refund_days = 0,
        .terms = sha256("SYNTHETIC"),
    };
    return client::OfferPublish{world.offer, terms, programme}.draft(world.facts.rules);
}

// Accounts without keys cannot sign a read grant. So their custodian reads them, with its token.
std::string token_of_custodian(const CliContext& tool, const MixOptions& options) {
    if (tool.token_file.empty() && options.demo.empty()) {
        fail("--group needs a token of the operator: give --token-file FILE, or --demo DIR");
    }
    return tool.token_file.empty() ? options.demo + "/keys/wallet.token" : tool.token_file;
}

// Asks the ledger how many points each account can spend, because caps may have reduced them.
void count_points(Remote& remote, MixFixture& world, const std::string& programme) {
    for (Spender& spender : world.spenders) {
        const std::string account = spender.account.hex();
        Fields fields;
        if (!world.custodian) {
            const std::string grant =
                make_grant(spender.key, world.facts.ledger, account, {"account"}, grant_ttl_s_max);
            fields.emplace_back("Authorization", "Bearer " + grant);
        }
        const auto state = remote.get_json("/v1/accounts/" + account, fields);
        spender.points = client::read_account(state, world.facts.rules).available_points[programme];
        world.points += spender.points;
    }
}

}  // namespace

LoadLoop::LoadLoop(const CliContext& tool) {
    std::istringstream list(tool.node);
    for (std::string url; std::getline(list >> std::ws, url, ',');) {
        url.erase(url.find_last_not_of("/ ") + 1);
        nodes_.push_back({.url = url, .timeout_ms = 1'000 * (tool.timeout_s + 5), .ca_file = {}});
        unwrap(Exit::usage, api::Client::open(nodes_.back()));
    }
    if (nodes_.empty()) {
        fail("--node names no node");
    }
    if (!tool.token_file.empty()) {
        fields_.push_back({"Authorization", "Bearer " + read_token_file(tool.token_file)});
    }
}

void LoadLoop::post(std::string target, std::string_view type, LoadRequest load, Done done) {
    const auto request = std::make_shared<api::ClientRequest>(
        "POST", std::move(target), fields_, std::move(load.body)
    );
    request->fields.push_back({"Content-Type", std::string(type)});
    if (!load.signature.empty()) {
        request->fields.push_back({"Tanji-Signature", std::move(load.signature)});
    }
    attempt(request, nodes_.size() - 1, std::move(done));
}

void LoadLoop::attempt(
    const std::shared_ptr<api::ClientRequest>& request, std::size_t nodes_left, Done done
) {
    auto answered =
        [=, this, node = current_, done = std::move(done)](Result<api::ClientReply> reply) {
            if (nodes_left > 0 && (!reply || (reply->status >= 502 && reply->status <= 504))) {
                current_ = (node + 1) % nodes_.size();
                attempt(request, nodes_left - 1, done);
            } else if (reply) {
                done(Reply{.status = reply->status, .fields = {}, .body = std::move(reply->body)});
            } else {
                done(std::unexpected(CliError{Exit::unavailable, reply.error().detail, {}}));
            }
        };
    send(nodes_[current_], *request, std::move(answered));
}

Draft reservation_of(const MixFixture& world, const Spender& spender) {
    const client::RedemptionReserve reserve{
        .account = spender.account.hex(),
        .offer = world.offer,
        .points = 1,
        .hold_s = 3'600,
        .instruction = world.custodian ? std::optional(random_digest()) : std::nullopt,
    };
    return reserve.draft(world.facts.rules);
}

std::vector<RequestPair> sign_pairs(const MixFixture& world, std::uint64_t pairs, unsigned lines) {
    const auto turns = spread(world, pairs);
    std::vector<RequestPair> all((turns.size() + lines - 1) / lines);
    std::atomic<std::size_t> next = 0;
    std::atomic<bool> failed = false;
    {
        std::vector<std::jthread> threads;
        for (unsigned i = 0; i < std::max(1U, std::thread::hardware_concurrency()); ++i) {
            threads.emplace_back([&] {
                for (std::size_t at = next++; at < all.size(); at = next++) {
                    const std::size_t first = at * lines;
                    const std::size_t last = std::min(first + lines, turns.size());
                    const std::vector<const Spender*> some(
                        turns.begin() + static_cast<std::ptrdiff_t>(first),
                        turns.begin() + static_cast<std::ptrdiff_t>(last)
                    );
                    try {
                        all[at] = world.custodian ? sign_groups(world, some)
                                                  : sign_requests(world, some, lines == 1);
                    } catch (const CliError&) {
                        failed = true;
                    }
                }
            });
        }
    }
    if (failed) {
        fail("the commands of the load cannot be signed");
    }
    return all;
}

Answers read_answers(const Caught<Reply>& reply, std::uint32_t commands, bool certified) {
    Answers answers;
    if (!reply || !reply->ok()) {
        answers.errors[error_label(reply)] = commands;
        return answers;
    }
    const bool alone = !reply->body.starts_with("{\"line\":");
    std::uint64_t answered = 0;
    for (std::string_view left = reply->body; !left.empty();) {
        const std::string_view line = alone ? left : left.substr(0, left.find('\n'));
        left.remove_prefix(std::min(left.size(), line.size() + 1));
        ++answered;
        add_answer(answers, line, certified);
    }
    if (answered < commands) {
        answers.errors["unanswered"] += commands - answered;
    }
    return answers;
}

Answers read_group_answers(const Caught<Reply>& reply, std::uint32_t commands, bool certified) {
    if (!reply || !reply->ok()) {
        return read_answers(reply, commands, certified);
    }
    // Only a reply with errors is parsed.
    if (count_in(reply->body, R"("outcome":"applied")") == commands &&
        (!certified || count_in(reply->body, R"("certified":true)") == commands)) {
        return {.good = commands, .errors = {}};
    }
    const auto value = parse_tolerant_json(reply->body).value_or(JsonValue{});
    const auto& listed = list_of(value, "answers");
    Answers answers;
    for (const JsonValue& answer : listed) {
        add_answer(answers, to_canonical_text(answer), certified);
    }
    if (listed.size() < commands) {
        answers.errors["unanswered"] += commands - listed.size();
    }
    return answers;
}

MixFixture build_fixture(const CliContext& tool, Remote& remote, const MixOptions& options) {
    const auto keys = find_keys(options);
    auto facts = fetch_ledger_info(remote);
    require_bench_rules(facts);
    const auto genesis = load_genesis(remote);
    auto programme = find_programme(remote, options);
    MixFixture world{.facts = facts, .offer = {}, .merchant = keys.merchant, .spenders = {}};
    CliContext reading = tool;
    if (options.group > 0) {
        world.custodian = keys.operator_;
        reading.token_file = token_of_custodian(tool, options);
    }
    Remote reader(reading);
    world.offer = fmt::format(
        "{}.load-{}", owner_of(remote, genesis, keys.merchant.id()), to_hex(random_bytes(4))
    );
    BenchOptions acts;
    acts.methodology =
        options.methodology.empty() && !options.demo.empty() ? "bike-demo@1" : options.methodology;
    acts.programme = programme;
    tool.log_info(fmt::format("opening {} accounts, SYNTHETIC", options.accounts));
    open_accounts(remote, world, std::max(1U, options.accounts), keys.operator_);
    tool.log_info(fmt::format("earning points of {}", programme));
    earn_points(tool, remote, world, keys, acts);
    execute(tool, remote, facts, load_offer(world, programme), keys.merchant);
    count_points(reader, world, programme);
    return world;
}

double percentile_at(const std::vector<double>& sorted, std::uint64_t per_mille) {
    if (sorted.empty()) {
        return 0;
    }
    const std::uint64_t rank = (sorted.size() * per_mille + 999) / 1'000;  // from 1
    return sorted[std::clamp<std::uint64_t>(rank, 1, sorted.size()) - 1];
}

Percentiles percentiles_of(std::vector<double>& milliseconds) {
    std::ranges::sort(milliseconds);
    return {
        .p50 = percentile_at(milliseconds, 500),
        .p90 = percentile_at(milliseconds, 900),
        .p99 = percentile_at(milliseconds, 990),
        .p999 = percentile_at(milliseconds, 999),
        .max = percentile_at(milliseconds, 1'000),
    };
}

std::string to_text(const Percentiles& took) {
    return fmt::format(
        "p50 {:.2f}  p90 {:.2f}  p99 {:.2f}  p99.9 {:.2f}  max {:.2f}",
        took.p50,
        took.p90,
        took.p99,
        took.p999,
        took.max
    );
}

std::string to_json(const Percentiles& took) {
    return fmt::format(
        R"("p50_ms":{:.2f},"p90_ms":{:.2f},"p99_ms":{:.2f},"p999_ms":{:.2f},"max_ms":{:.2f})",
        took.p50,
        took.p90,
        took.p99,
        took.p999,
        took.max
    );
}

void add(ErrorCounts& all, const ErrorCounts& more) {
    for (const auto& [code, count] : more) {
        all[code] += count;
    }
}

std::string to_json(const ErrorCounts& errors) {
    std::string members;
    for (const auto& [code, count] : errors) {
        members += fmt::format("{}\"{}\":{}", members.empty() ? "" : ",", code, count);
    }
    return "{" + members + "}";
}

std::string error_label(const Caught<Reply>& reply) {
    if (!reply) {
        return "unavailable";
    }
    if (reply->ok()) {
        return "not_certified";
    }
    const CliError problem = problem_of(*reply);
    return problem.code.empty() ? std::to_string(reply->status) : problem.code;
}

// The peak is in a line such as `VmHWM:  12345 kB` of /proc/<pid>/status.
std::uint64_t peak_memory(int pid) {
    std::ifstream status(fmt::format("/proc/{}/status", pid));
    for (std::string line; std::getline(status, line);) {
        if (line.starts_with("VmHWM:")) {
            const std::size_t digits = line.find_first_of("0123456789");
            std::uint64_t kibibytes = 0;
            std::from_chars(line.data() + digits, line.data() + line.size(), kibibytes);
            return kibibytes * 1'024;
        }
    }
    return 0;
}

// User and system time together.
double cpu_seconds(int pid) {
    std::ifstream stat(fmt::format("/proc/{}/stat", pid));
    std::string line;
    std::getline(stat, line);
    // Fields after the name in parentheses; utime and stime are the 12th and 13th of them.
    std::string_view left = line;
    left.remove_prefix(std::min(left.size(), left.rfind(')') + 2));
    std::uint64_t ticks = 0;
    for (int field = 1; field <= 13 && !left.empty(); ++field) {
        const std::string_view word = left.substr(0, left.find(' '));
        std::uint64_t value = 0;
        std::from_chars(word.data(), word.data() + word.size(), value);
        ticks += field >= 12 ? value : 0;
        left.remove_prefix(std::min(left.size(), word.size() + 1));
    }
    return static_cast<double>(ticks) / static_cast<double>(sysconf(_SC_CLK_TCK));
}

std::uint64_t bytes_on_disk(const std::string& folder) {
    std::uint64_t bytes = 0;
    std::error_code error;
    for (const auto& entry : fs::recursive_directory_iterator(folder, error)) {
        if (entry.is_regular_file(error)) {
            bytes += entry.file_size(error);
        }
    }
    return bytes;
}

void allow_connections(unsigned connections) {
    constexpr rlim_t files_each = 4;  // the socket, and three for waiting on it
    constexpr rlim_t other_files = 64;
    rlimit limit{};
    if (::getrlimit(RLIMIT_NOFILE, &limit) != 0) {
        return;
    }
    const rlim_t needed = connections * files_each + other_files;
    if (needed > limit.rlim_max) {
        fail(
            "{} connections need {} open files, but `ulimit -Hn` allows {}: use fewer",
            connections,
            needed,
            limit.rlim_max
        );
    }
    limit.rlim_cur = limit.rlim_max;
    ::setrlimit(RLIMIT_NOFILE, &limit);
}

double verify_rate(
    const PublicKey& key, std::string_view message, const Signature& signature, double seconds
) {
    const auto begin = std::chrono::steady_clock::now();
    const std::chrono::duration<double> wanted(seconds);
    std::atomic<std::uint64_t> verified = 0;
    {
        std::vector<std::jthread> threads;
        for (unsigned i = 0; i < std::max(1U, std::thread::hardware_concurrency()); ++i) {
            threads.emplace_back([&] {
                std::uint64_t good = 0;
                do {  // at least once, even on a busy machine
                    good += verify(key, message, signature) ? 1U : 0U;
                } while (std::chrono::steady_clock::now() - begin < wanted);
                verified += good;
            });
        }
    }
    const std::chrono::duration<double> took = std::chrono::steady_clock::now() - begin;
    return static_cast<double>(verified) / took.count();
}

}  // namespace tanji::tools
