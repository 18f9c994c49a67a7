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

NodeClient::NodeClient(const std::vector<std::string>& urls, const std::string& key_file)
    : options_{.nodes = fmt::format("{}", fmt::join(urls, ","))},
      key_file_(key_file) {}

void NodeClient::connect() {
    using tools::Cause;
    key_ = tools::require_private(tools::load_key(key_file_));
    tools::Remote remote(options_);
    ledger_ = tools::fetch_ledger_info(remote);
    rules_ = ledger_.rules;
    learning_time([&] { return remote.get("/v1/ledger"); });
    if (!have_service_keys(ledger_.rules)) {
        tools::fail(
            Cause::usage,
            tr("the gateway needs rules 4, but the ledger has rules {}", ledger_.rules)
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
    return options_.nodes.substr(0, options_.nodes.find(','));
}

bool NodeClient::may_sign(std::string_view type) const {
    return contains(types_, type);
}

tools::Fields NodeClient::credential() {
    const std::scoped_lock guard(mutex_);
    if (const TimeS time = now(); std::abs(time - granted_at_) > grant_renewal_s) {
        const std::vector<std::string> scopes{"account", "history", "records"};
        grant_ =
            "Bearer " +
            tools::make_grant(key_, ledger_.ledger, member_, scopes, grant_life_s, time * ms_per_s);
        granted_at_ = time;
    }
    return {{"Authorization", grant_}, {"Tanji-Purpose", "gateway"}};
}

Answer NodeClient::ask(const std::function<tools::Reply(tools::Remote&)>& request) {
    const Bulkhead::Permit permit = bulkhead_.enter();
    if (!permit) {
        return {.text = "too many requests wait for the node"};
    }
    std::unique_lock guard(mutex_);
    if (idle_.empty()) {
        idle_.push_back(std::make_unique<tools::Remote>(options_));
    }
    std::unique_ptr<tools::Remote> remote = std::move(idle_.back());
    idle_.pop_back();
    guard.unlock();

    const auto send = [&] {
        return tools::try_call([&] { return learning_time([&] { return request(*remote); }); });
    };
    auto reply = send();
    if (reply && reply->status == 401) {  // its Date may have shown that the grant is too old
        reply = send();
    }
    for (int i = 1; reply && reply->status == 429 && i < rate_limited_attempts_max; ++i) {
        std::this_thread::sleep_for(std::chrono::milliseconds(200));
        reply = send();
    }

    guard.lock();
    idle_.push_back(std::move(remote));
    guard.unlock();
    return answer_of_node(std::move(reply));
}

Answer NodeClient::probe() {
    tools::ClientOptions short_timeout = options_;
    short_timeout.timeout_s = 0;  // the client adds five seconds
    const auto send = [&] {
        return tools::Remote(short_timeout).get("/v1/commands/" + random_id());
    };
    return answer_of_node(tools::try_call([&] { return learning_time(send); }));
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

Answer NodeClient::get(std::string_view target, const tools::Fields& fields) {
    return ask([&](tools::Remote& remote) {
        tools::Fields all = fields;
        for (auto& field : credential()) {
            if (std::ranges::count(fields, field.first, &tools::Fields::value_type::first) == 0) {
                all.push_back(std::move(field));
            }
        }
        return remote.get(target, all);
    });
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
    tools::Remote remote(tools::ClientOptions{.nodes = first_node()});
    return answer_of_node(tools::try_call([&] { return remote.get(target, fields); }));
}

tools::Remote NodeClient::anonymous() const {
    tools::Remote remote(options_);
    remote.retry_rate_limited();
    return remote;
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
    return client::read_batch(read("/v1/activities/" + id), rules());
}

std::vector<BatchRecord> NodeClient::read_records(const std::string& batch) {
    const Answer listed =
        get("/v1/activities/" + batch + "/records", {{"Accept", "application/x-ndjson"}});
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
            payload_of(draft, ledger_.ledger, CommandId::from_hex(id).value(), not_after, salt),
    });
}

std::string NodeClient::sign(ledger::Envelope envelope) const {
    const Signature signature = key_.sign(dsse_message(envelope.payload_type, envelope.payload));
    envelope.signatures.push_back({.keyid = key_.id(), .sig = signature});
    return ledger::to_text(envelope);
}

}  // namespace tanji::gateway
