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

// Offsets are times of day minus the steady clock, which never jumps. These are 0 until known.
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

}  // namespace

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
    tools::ClientOptions hasty = options_;
    hasty.timeout_s = 0;  // the client adds five seconds
    const auto send = [&] { return tools::Remote(hasty).get("/v1/commands/" + random_id()); };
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

void NodeClient::each_record(
    const std::string& batch, const std::function<void(const JsonValue&)>& take
) {
    const Answer listed =
        get("/v1/activities/" + batch + "/records", {{"Accept", "application/x-ndjson"}});
    if (!listed.ok() && listed.code() != "pruned") {
        throw listed.problem();
    }
    for (const auto line : std::views::split(listed.text, '\n')) {
        if (const JsonValue each = json_of({line.begin(), line.end()});
            each.find("result") != nullptr) {
            take(each);
        }
    }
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
