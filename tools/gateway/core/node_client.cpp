#include "tools/gateway/core/node_client.h"

#include "api/http/exchange.h"
#include "ledger/base/rules.h"
#include "ledger/base/text.h"
#include "tools/lib/base/external_key.h"
#include "tools/lib/base/files.h"
#include "tools/lib/base/format.h"
#include "tools/lib/client/present_members.h"

#include <atomic>
#include <chrono>
#include <ctime>
#include <ranges>
#include <thread>

#include <fmt/ranges.h>

namespace tanji::gateway {
namespace {

constexpr TimeS grant_life_s = 600;
constexpr TimeS grant_renewal_s = 240;
constexpr int rate_limited_attempts_max = 50;
constexpr int agreement_attempts_max = 3;

// Each clock is kept as its offset from the steady clock, which never jumps. So the node's time can
// be continued between replies, and a jump of this machine's clock shows as a change of
// own_offset(). These two are 0 until a node has replied.
std::atomic<TimeMs> node_offset = 0;
std::atomic<TimeMs> agreed_offset = 0;  // of the later clock, when the two last agreed

TimeMs own_offset() {
    return tools::now_ms() - api::steady_ms();
}

bool has_jumped_since(TimeMs offset) {
    return std::abs(own_offset() - offset) > ms_per_s;
}

// Sends a request, and learns the node's time from the header Date of the reply.
tools::Reply learning_time(const std::function<tools::Reply()>& send) {
    const TimeMs before = own_offset();
    tools::Reply reply = send();
    std::tm parts{};
    const bool is_from_node = !reply.field("tanji-utc-offset").empty();  // not a proxy's error page
    if (is_from_node &&
        strptime(reply.field("date").c_str(), "%a, %d %b %Y %H:%M:%S GMT", &parts) != nullptr &&
        !has_jumped_since(before)) {
        const TimeMs offset = timegm(&parts) * ms_per_s - api::steady_ms();
        node_offset = offset;
        if (before - offset <= clock_tolerance_ms) {
            agreed_offset = std::max(before, offset);
        }
    }
    return reply;
}

Answer answer_of_node(tools::Caught<tools::Reply> reply) {
    if (!reply) {
        return {.text = reply.error().message};
    }
    return {.status = reply->status, .json = json_of(reply->body), .text = std::move(reply->body)};
}

// `value` is null or empty if the field is missing or has another type.
decltype(auto) present(const auto& value, std::string_view name) {
    if (!value) {
        tools::fail(tools::Cause::unavailable, tr("the node's reply has no valid field {}", name));
    }
    return *value;
}

std::string record_essentials(const Answer& listed) {
    std::string text;
    for (const auto line : std::views::split(listed.text, '\n')) {
        const JsonValue read = json_of({line.begin(), line.end()});
        text += fields_text(read, {"index", "record", "later"});
        text += fields_text(member_of(read, "result"), {"outcome", "ug"});
    }
    return text;
}

}  // namespace

const JsonValue& required_field(const JsonValue& object, std::string_view name) {
    return present(object.find(name), name);
}

std::string required_text(const JsonValue& object, std::string_view name) {
    return present(member_of(object, name).string(), name);
}

std::int64_t required_number(const JsonValue& object, std::string_view name) {
    return static_cast<std::int64_t>(present(member_of(object, name).integer(), name));
}

Amount required_amount(const JsonValue& object, std::string_view name) {
    return present(parse_int<Amount>(object.text_in(name)), name);
}

const JsonValue::Array& required_list(const JsonValue& object, std::string_view name) {
    return present(member_of(object, name).array(), name);
}

BatchRecord read_batch_record(const JsonValue& line) {
    BatchRecord read;
    read.index = required_number(line, "index");
    if (const JsonValue& record = member_of(line, "record"); record.find("erased") == nullptr) {
        read.record = present(ledger::read_record(to_canonical_text(record)), "record");
        read.outcome = required_text(member_of(line, "result"), "outcome");
        read.micrograms = required_amount(member_of(line, "result"), "ug");
    }
    if (!required_field(line, "later").is_null()) {
        read.later = required_text(line, "later");
    }
    return read;
}

Problem Answer::problem() const {
    if (status == 0 || status == 401 || code().empty()) {
        return {503, "node_unavailable", tr("the ledger cannot be reached: try again later")};
    }
    Problem refusal(status, code(), {json.text_in("detail"), json.text_in("detail_zh")});
    for (const char* name : {"reason", "index", "sentence", "params", "recorded"}) {
        if (const JsonValue* value = json.find(name)) {
            refusal.more.add(name, *value);
        }
    }
    return refusal;
}

TimeMs clock_lead_ms() {
    return node_offset != 0 ? own_offset() - node_offset : 0;
}

TimeMs clock_ms() {
    if (node_offset == 0) {
        return std::max(tools::now_ms(), tools::ledger_now_ms());
    }
    const TimeMs own = own_offset();
    const TimeMs node = node_offset;
    return api::steady_ms() + (own - node > clock_tolerance_ms ? node : std::max(own, node));
}

TimeS credential_time() {
    if (clock_lead_ms() <= clock_tolerance_ms) {
        return now();
    }
    const TimeMs agreed = agreed_offset;
    return (api::steady_ms() + (agreed != 0 ? agreed : own_offset())) / ms_per_s;
}

TimeS now() {
    return clock_ms() / ms_per_s;
}

Day day_of(TimeS time) {
    return local_day(time, tools::ledger_zone());
}

std::string random_id() {
    return to_hex(random_bytes(16));
}

bool has_role(const JsonValue& member, std::string_view role, std::string_view slug) {
    const auto names_it = [&](const JsonValue& each) {
        return each.string() && *each.string() == slug;
    };
    const auto is_granted = [&](const JsonValue& grant) {
        const auto time = static_cast<std::uint64_t>(clock_ms());
        const std::uint64_t until = number_of(grant, "until");
        return grant.text_in("role") == role && number_of(grant, "from") <= time + ms_per_s &&
               (until == 0 || time < until) &&
               (slug.empty() || std::ranges::any_of(list_of(grant, "scope"), names_it));
    };
    return member.text_in("status") == "active" &&
           std::ranges::any_of(list_of(member, "roles"), is_granted);
}

std::string fields_text(const JsonValue& object, std::initializer_list<const char*> names) {
    std::string text;
    for (const char* name : names) {
        text += to_canonical_text(member_of(object, name)) + '\n';
    }
    return text;
}

std::string batch_essentials(const JsonValue& batch) {
    return fields_text(
        batch,
        {"id",
         "state",
         "provider",
         "methodology",
         "factors",
         "count",
         "counts",
         "index",
         "leaves",
         "header",
         "programme",
         "verifier",
         "grams",
         "submitted_at",
         "issued_at",
         "corrects",
         "correctable_until",
         "erased",
         "released"}
    );
}

Problem nodes_disagree() {
    return {
        503,
        "node_unavailable",
        tr("two nodes must give the same answer, but they differ or cannot be reached")
    };
}

NodeClient::NodeClient(const std::vector<std::string>& urls, const std::string& key_file)
    : key_file_(key_file) {
    for (const std::string& url : urls) {
        if (const std::string server = url.substr(0, url.find_last_not_of('/') + 1);
            !contains(urls_, server)) {
            urls_.push_back(server);
        }
    }
    use({}, urls_);
}

void NodeClient::connect() {
    using tools::Cause;
    key_ = tools::require_private(tools::load_key(key_file_));
    tools::Remote remote(options_);
    ledgers_.back() = tools::fetch_ledger_info(remote);
    rules_ = ledger().rules;
    note_contact(learning_time([&] { return remote.get("/v1/ledger"); }));
    if (!have_service_keys(rules())) {
        tools::fail(
            Cause::usage, tr("the gateway needs rules 4, but the ledger has rules {}", rules())
        );
    }
    const auto found = remote.try_json("/v1/keys/" + key_.id().hex());
    if (!found && found.error().cause == Cause::not_found) {
        tools::fail(
            Cause::usage,
            tr("the ledger does not know {}: add its request with tanji key add", key_file_)
        );
    }
    const JsonValue row = tools::unwrap(found);
    member_ = row.text_in("owner");
    is_till_ = contains(words_of(row, "purposes"), "till");
    types_ = words_of(row, "types");
    if (!is_till_ && types_.empty()) {
        tools::fail(
            Cause::usage,
            tr("{} is neither a service key nor a till key: tanji-gateway init makes one",
               key_file_)
        );
    }
    if (tools::read_key(row, member_).until <= clock_ms()) {
        tools::fail(Cause::usage, tr("{} has expired or was revoked", key_file_));
    }
}

std::uint64_t NodeClient::refresh_rules() {
    rules_ = static_cast<std::uint64_t>(required_number(read("/v1/ledger"), "rules"));
    return rules_;
}

std::string NodeClient::first_node() const {
    return urls_.empty() ? "" : urls_.front();
}

bool NodeClient::may_sign(std::string_view type) const {
    return contains(types_, type);
}

tools::Fields NodeClient::credential() {
    const std::scoped_lock guard(mutex_);
    if (const TimeS time = now(); std::abs(time - granted_at_) > grant_renewal_s) {
        const std::vector<std::string> scopes{"account", "history", "records"};
        grant_ =
            "Bearer " + tools::make_grant(
                            key_, ledger().ledger, member_, scopes, grant_life_s, time * ms_per_s
                        );
        granted_at_ = time;
    }
    return {{"Authorization", grant_}, {"Tanji-Purpose", "gateway"}};
}

std::vector<std::string> NodeClient::usable_urls() const {
    const std::scoped_lock guard(mutex_);
    return suspension_ ? std::vector<std::string>() : usable_urls_;
}

void NodeClient::use(const Hash& id, const std::vector<std::string>& urls) {
    const std::string nodes = fmt::format("{}", fmt::join(urls, ","));
    const std::scoped_lock guard(mutex_);
    if (id != ledger().ledger) {
        ledgers_.emplace_back(ledger()).ledger = id;
        ledger_ = &ledgers_.back();
        granted_at_ = 0;
    } else if (nodes == options_.nodes) {
        return;
    }
    options_.nodes = nodes;
    usable_urls_ = urls;
    idle_.clear();
    certified_.clear();
    ++generation_;
}

void NodeClient::suspend(const std::optional<Message>& reason) {
    const std::scoped_lock guard(mutex_);
    suspension_ = reason;
}

std::optional<Message> NodeClient::suspension() const {
    const std::scoped_lock guard(mutex_);
    return suspension_;
}

void NodeClient::note_contact(const tools::Reply& reply) {
    if (reply.status >= 500) {
        return;
    }
    const std::scoped_lock guard(mutex_);
    const TimeS time = now();
    timespec uptime{};
    clock_gettime(CLOCK_BOOTTIME, &uptime);
    if (const TimeS gap = time - last_contact_; last_contact_ != 0 && gap > unnoticed_absence_s) {
        const TimeS running = uptime.tv_sec - uptime_at_contact_;
        absence_ = {last_contact_, time, gap - running > unnoticed_absence_s};
    }
    last_contact_ = time;
    uptime_at_contact_ = uptime.tv_sec;
}

NodeClient::Absence NodeClient::last_absence() const {
    const std::scoped_lock guard(mutex_);
    return absence_;
}

bool NodeClient::is_out_of_contact() const {
    const std::scoped_lock guard(mutex_);
    return now() - last_contact_ > unnoticed_absence_s;
}

// `before` has the certified sizes from before the request, because replies overtake each other.
void NodeClient::check_if_doubtful(
    const std::string& url, const tools::Reply& reply, const std::map<std::string, TreeSize>& before
) {
    const auto size = parse_int<TreeSize>(reply.field("tanji-certified"));
    const bool has_shrunk = size && before.contains(url) && *size < before.at(url);
    const bool is_other_ledger =
        reply.status == 401 || (!reply.ok() && tools::problem_of(reply).code == "wrong_ledger");
    if (check_ledger_ && (has_shrunk || is_other_ledger)) {
        check_ledger_();
    }
    if (size) {
        const std::scoped_lock guard(mutex_);
        certified_[url] = has_shrunk ? *size : std::max(*size, certified_[url]);
    }
}

Answer NodeClient::ask(
    const std::function<tools::Reply(tools::Remote&)>& request, const std::string& url
) {
    const Bulkhead::Permit permit = bulkhead_.enter();
    if (!permit) {
        return {.text = "too many requests wait for the node"};
    }
    std::unique_lock guard(mutex_);
    if (suspension_) {
        return {.text = suspension_->english};
    }
    const std::uint64_t generation = generation_;
    const auto certified = certified_;
    const std::string nodes = url.empty() ? options_.nodes : url;
    auto idle = idle_.extract(nodes);
    guard.unlock();

    tools::Remote remote =
        idle ? std::move(idle.mapped()) : tools::Remote({.nodes = nodes, .read_retry_s = 0});
    const auto send = [&] {
        return tools::try_call([&] { return learning_time([&] { return request(remote); }); });
    };
    auto reply = send();
    if (reply && reply->status == 401) {  // its Date may have shown that the grant is too old
        reply = send();
    }
    for (int i = 1; reply && reply->status == 429 && i < rate_limited_attempts_max; ++i) {
        std::this_thread::sleep_for(std::chrono::milliseconds(200));
        reply = send();
    }
    if (reply) {
        is_clock_ahead();  // learns the time anew if the machine was paused during the call
        note_contact(*reply);
        check_if_doubtful(remote.url(), *reply, certified);
    }

    guard.lock();
    if (suspension_ || generation != generation_) {
        return {.text = "the ledger or its nodes have changed"};
    }
    idle_.emplace(nodes, std::move(remote));
    guard.unlock();
    return answer_of_node(std::move(reply));
}

Answer NodeClient::probe() {
    std::unique_lock guard(mutex_);
    tools::ClientOptions short_timeout = options_;
    guard.unlock();
    short_timeout.timeout_s = 0;  // the client adds five seconds
    short_timeout.read_retry_s = 0;
    const auto send = [&] {
        return tools::Remote(short_timeout).get("/v1/commands/" + random_id());
    };
    auto reply = tools::try_call([&] { return learning_time(send); });
    if (reply) {
        note_contact(*reply);
    }
    return answer_of_node(std::move(reply));
}

bool NodeClient::is_clock_ahead() {
    if (clock_lead_ms() > clock_tolerance_ms) {
        // After this machine was suspended, its clock has jumped and is right.
        const std::scoped_lock guard(jump_mutex_);
        if (has_jumped_since(probed_offset_)) {
            probed_offset_ = own_offset();
            probe();
        }
    }
    return clock_lead_ms() > clock_tolerance_ms;
}

tools::Fields NodeClient::with_credential(const tools::Fields& fields) {
    tools::Fields all = fields;
    for (auto& field : credential()) {
        if (std::ranges::count(fields, field.first, &tools::Fields::value_type::first) == 0) {
            all.push_back(std::move(field));
        }
    }
    return all;
}

Answer NodeClient::get(std::string_view target, const tools::Fields& fields) {
    return ask([&](tools::Remote& remote) { return remote.get(target, with_credential(fields)); });
}

// Reads are linearizable, so honest nodes differ only if the ledger changes between their answers.
Answer NodeClient::get_agreed(
    std::string_view target,
    const std::function<std::string(const Answer&)>& essentials,
    const std::optional<tools::Fields>& fields
) {
    const auto request = [&](tools::Remote& remote) {
        return remote.get(target, fields ? with_credential(*fields) : tools::Fields());
    };
    if (!needs_agreement()) {
        return ask(request);
    }
    const auto agree = [&](const Answer& one, const Answer& other) {
        if (one.status != other.status || one.code() != other.code()) {
            return false;
        }
        return !one.ok() || one.text == other.text || essentials(one) == essentials(other);
    };
    for (int attempt = 0; attempt < agreement_attempts_max; ++attempt) {
        std::vector<Answer> said;
        for (const std::string& url : usable_urls()) {
            Answer answer = ask(request, url);
            if (!answer.ok() && answer.problem().is_retryable()) {
                const std::scoped_lock guard(mutex_);
                if (std::erase(usable_urls_, url) > 0) {
                    usable_urls_.push_back(url);
                }
            } else if (std::ranges::any_of(said, std::bind_front(agree, std::cref(answer)))) {
                return answer;
            } else {
                said.push_back(std::move(answer));
            }
        }
        if (said.size() < 2) {
            break;
        }
    }
    const Json problem = nodes_disagree().json();
    return {.status = 503, .json = json_of(problem.text()), .text = problem.text()};
}

Answer NodeClient::post(std::string_view target, std::string_view body) {
    const char* const type = body.contains('\n') ? "application/x-ndjson" : "application/json";
    return ask([&](tools::Remote& remote) {
        tools::Fields fields = credential();
        fields.emplace_back("Prefer", "return=minimal");  // no receipt; older nodes still send one
        return remote.post(target, type, body, fields);
    });
}

Answer NodeClient::get_with_token(std::string_view target, const std::string& token) const {
    const tools::Fields fields{{"Authorization", "Bearer " + token}, {"Tanji-Purpose", "gateway"}};
    if (!contains(usable_urls(), first_node())) {
        return {.text = "the first node has another history"};
    }
    tools::Remote remote(tools::ClientOptions{.nodes = first_node()});
    return answer_of_node(tools::try_call([&] { return remote.get(target, fields); }));
}

tools::Remote NodeClient::anonymous() const {
    const std::scoped_lock guard(mutex_);
    if (suspension_) {
        tools::fail(tools::Cause::unavailable, *suspension_);
    }
    return tools::Remote(options_);
}

Answer NodeClient::dry_run(std::string_view target, std::string_view body) {
    Answer answer = post(fmt::format("{}?dry_run=true", target), body);
    if (!answer.ok() && (answer.problem().is_retryable() || answer.code() == "command_expired")) {
        throw answer.problem();
    }
    return answer;
}

Answer NodeClient::execute(const tools::Draft& draft, std::string_view query) {
    const std::string envelope = command(random_id(), draft);
    Answer answer = dry_run("/v1/commands", envelope);
    if (answer.ok()) {
        answer = post(fmt::format("/v1/commands{}", query), envelope);
    }
    if (!answer.ok() && answer.problem().is_retryable()) {
        throw answer.problem();
    }
    return answer;
}

JsonValue NodeClient::read(std::string_view target) {
    Answer answer = get(target);
    if (!answer.ok() || answer.json.is_null()) {
        throw answer.problem();
    }
    return std::move(answer.json);
}

client::Batch NodeClient::read_batch(const std::string& id) {
    const Answer batch = get_agreed("/v1/activities/" + id, [](const Answer& each) {
        return batch_essentials(each.json);
    });
    if (!batch.ok()) {
        throw batch.problem();
    }
    return client::read_batch(batch.json, rules());
}

std::vector<BatchRecord> NodeClient::read_records(const std::string& batch) {
    const Answer listed = get_agreed(
        "/v1/activities/" + batch + "/records",
        record_essentials,
        tools::Fields{{"Accept", "application/x-ndjson"}}
    );
    if (listed.code() == "pruned") {
        return {};
    }
    if (!listed.ok()) {
        throw listed.problem();
    }
    std::vector<BatchRecord> records;
    for (const auto line : std::views::split(listed.text, '\n')) {
        if (!line.empty()) {
            records.push_back(read_batch_record(json_of({line.begin(), line.end()})));
        }
    }
    return records;
}

void NodeClient::each(
    const std::string& target, const std::function<void(const JsonValue&)>& take
) {
    tools::each_element(target, std::bind_front(&NodeClient::read, this), take);
}

std::string NodeClient::command(std::string_view id, const tools::Draft& draft) const {
    const TimeMs not_after = (now() + command_seconds) * ms_per_s;
    const Salt salt = Salt::from(random_bytes(Salt::length)).value();
    return sign({
        .payload_type = std::string(ledger::command_payload_type),
        .payload =
            payload_of(draft, ledger().ledger, CommandId::from_hex(id).value(), not_after, salt),
    });
}

std::string NodeClient::sign(ledger::Envelope envelope) const {
    const Signature signature = key_.sign(dsse_message(envelope.payload_type, envelope.payload));
    envelope.signatures.push_back({.keyid = key_.id(), .sig = signature});
    return ledger::to_text(envelope);
}

}  // namespace tanji::gateway
