#include "tools/lib/client/remote.h"

#include "api/client/outside.h"
#include "ledger/base/text.h"
#include "ledger/log/envelope.h"
#include "tools/lib/base/edited_files.h"
#include "tools/lib/base/files.h"
#include "tools/lib/base/json_builder.h"
#include "tools/lib/client/ledger_clock.h"
#include "tools/lib/client/node_text.h"
#include "tools/lib/client/node_urls.h"

#include <algorithm>
#include <atomic>
#include <ctime>
#include <thread>

namespace tanji::tools {
namespace {

constexpr std::string_view grant_type = "application/vnd.tanji.read-grant+json";

bool same_name(std::string_view a, std::string_view b) {
    return std::ranges::equal(a, b, {}, to_lower, to_lower);
}

std::atomic<TimeMs> clock_behind_node = 0;  // as of the last reply
std::atomic<TimeMs (*)()> replaced_clock = nullptr;
std::atomic<bool> is_zone_fixed = false;

// `date` is a header Date: `Sun, 06 Nov 1994 08:49:37 GMT`.
void note_time(const std::string& date) {
    std::tm parts{};
    if (strptime(date.c_str(), "%a, %d %b %Y %H:%M:%S GMT", &parts) != nullptr) {
        clock_behind_node = TimeMs{timegm(&parts)} * tanji::ms_per_s - now_ms();
    }
}

Reply to_reply(api::ClientReply&& raw) {
    Reply reply;
    reply.status = raw.status;
    for (api::HeaderField& field : raw.fields) {
        reply.fields.emplace_back(std::move(field.name), std::move(field.value));
    }
    reply.body = std::move(raw.body);
    note_time(reply.field("date"));
    if (!is_zone_fixed) {
        note_ledger_zone(reply.field("tanji-utc-offset"));
    }
    return reply;
}

using std::chrono::steady_clock;

constexpr std::uint32_t ready_ms_max = 2'000;  // a node that hangs takes connections all the same
constexpr std::chrono::seconds probe_interval(10);  // without a request

Result<api::Client> client_of(const std::string& url, std::uint32_t timeout_ms) {
    return api::Client::open({.url = url, .timeout_ms = timeout_ms, .ca_file = {}});
}

bool is_url(const std::string& text) {
    return api::Client::open({.url = text, .timeout_ms = 1, .ca_file = {}}).has_value();
}

// No reply, or the node or its reverse proxy says so. The ledger may still have executed a command.
bool cannot_serve(const Result<api::ClientReply>& reply) {
    return !reply || (reply->status >= 502 && reply->status <= 504);
}

Reply retry_rate_limited(unsigned retry_s, const std::function<Reply()>& send) {
    constexpr std::chrono::milliseconds pause(200);
    const auto deadline = std::chrono::steady_clock::now() + std::chrono::seconds(retry_s);
    Reply reply = send();
    while (reply.status == 429 && std::chrono::steady_clock::now() < deadline) {
        std::this_thread::sleep_for(pause);
        reply = send();
    }
    return reply;
}

}  // namespace

void fix_ledger_zone(int utc_offset_minutes) {
    is_zone_fixed = true;
    use_ledger_zone(utc_offset_minutes);
}

void use_ledger_clock(TimeMs (*now)()) {
    replaced_clock = now;
}

TimeMs ledger_now_ms() {
    if (const auto now = replaced_clock.load()) {
        return now();
    }
    const TimeMs behind = clock_behind_node;
    return now_ms() + (behind > 0 || behind < -ms_per_day ? behind : 0);
}

std::string Reply::field(std::string_view name) const {
    const auto found =
        std::ranges::find_if(fields, [&](const auto& each) { return same_name(each.first, name); });
    return found != fields.end() ? found->second : std::string();
}

Remote::Remote(const ClientOptions& options)
    : nodes_(options),
      timeout_s_(options.timeout_s),
      read_retry_s_(options.read_retry_s) {
    if (!options.token_file.empty()) {
        token_ = try_call([&] { return read_token_file(options.token_file); });
    }
}

Remote::Remote(const ClientOptions& options, const Remote& first)
    : nodes_({.nodes = options.nodes, .timeout_s = options.timeout_s}),
      timeout_s_(options.timeout_s),
      read_retry_s_(options.read_retry_s),
      token_(first.token_) {}

Reply Remote::get(std::string_view target, const Fields& fields) {
    return retry_rate_limited(read_retry_s_, [&] { return send("GET", target, {}, {}, fields); });
}

Reply Remote::query(std::string_view target, std::string_view json, const Fields& fields) {
    return retry_rate_limited(read_retry_s_, [&] {
        return post(target, "application/json", json, fields);
    });
}

Reply Remote::post(
    std::string_view target,
    std::string_view content_type,
    std::string_view body,
    const Fields& fields
) {
    return send("POST", target, content_type, body, fields);
}

Reply Remote::send(
    std::string_view method,
    std::string_view target,
    std::string_view content_type,
    std::string_view body,
    const Fields& fields
) {
    api::ClientRequest request;
    request.method = method;
    request.target = target;
    request.body = body;
    if (!content_type.empty()) {
        request.fields.push_back({"Content-Type", std::string(content_type)});
    }
    if (!token_) {
        throw token_.error();
    }
    if (!token_->empty()) {
        request.fields.push_back({"Authorization", "Bearer " + *token_});
    }
    for (const auto& [name, value] : fields) {
        request.fields.push_back({name, value});
    }
    auto reply = nodes_.send(request);
    return to_reply(std::move(reply));
}

std::string Remote::get_text(std::string_view target, const Fields& fields) {
    auto reply = get(target, fields);
    if (!reply.ok()) {
        throw problem_of(reply);
    }
    return std::move(reply.body);
}

JsonValue Remote::get_json(std::string_view target, const Fields& fields) {
    auto text = get_text(target, fields);
    auto value = parse_tolerant_json(text);
    if (!value) {
        fail(
            Cause::unavailable,
            "the reply from {}{} is not JSON: {}",
            url(),
            target,
            without_controls(value.error().detail)
        );
    }
    return std::move(*value);
}

JsonValue::Array Remote::get_list(const std::string& target, const Fields& fields) {
    JsonValue::Array all;
    const auto get_page = [&](const std::string& page) { return get_json(page, fields); };
    each_element(target, get_page, [&](const JsonValue& element) { all.push_back(element); });
    return all;
}

void each_page(
    const std::string& first,
    const GetJson& get,
    const std::function<bool(const JsonValue::Array&)>& take
) {
    for (std::string target = first; !target.empty();) {
        const JsonValue page = get(target);
        const JsonValue* data = page.find("data");
        if (data == nullptr || data->array() == nullptr) {
            fail(Cause::unavailable, "{} is not a list", first);
        }
        const std::string next = take(*data->array()) ? text_of(page, "next") : "";
        target = next.empty() ? "" : first + "&cursor=" + query_value(next);
    }
}

void each_element(
    const std::string& target, const GetJson& get, const std::function<void(const JsonValue&)>& take
) {
    const std::string first = target + (target.contains('?') ? "&" : "?") + "limit=500";
    each_page(first, get, [&](const JsonValue::Array& elements) {
        std::ranges::for_each(elements, std::cref(take));
        return true;
    });
}

std::string make_grant(
    const SigningKey& key,
    const Hash& ledger,
    const std::string& account,
    const std::vector<std::string>& scopes,
    std::int64_t life_s,
    TimeMs now
) {
    Json payload = json_object({{"ledger", ledger.hex()}, {"account", account}, {"scope", scopes}});
    payload.add("not_after", now + life_s * 1'000);
    const auto signature = key.sign(dsse_message(grant_type, payload.text()));
    return fmt::format(
        "tg1.{}.{}.{}", to_base64url(payload.text()), key.id().hex(), to_base64url(signature.view())
    );
}

Failure problem_of(const Reply& reply) {
    Failure failed;
    failed.cause = reply.status == 404 || reply.status == 410 ? Cause::not_found
                   : reply.status == 408 || reply.status == 429 || reply.status >= 500
                       ? Cause::unavailable
                   : reply.status == 400 ? Cause::usage
                                         : Cause::refused;
    failed.message = fmt::format("the node replied with status {}", reply.status);
    if (const auto problem = parse_tolerant_json(reply.body)) {
        failed.code = node_text_of(*problem, "code");
        failed.chinese = node_text_of(*problem, "detail_zh");
        std::string said = node_text_of(*problem, "detail");
        if (said.empty()) {
            said = node_text_of(*problem, "title");
        }
        if (!said.empty()) {
            failed.message = said;
        }
    }
    return failed;
}

std::string query_value(std::string_view text) {
    std::string encoded;
    for (const char c : text) {
        const bool plain = is_alphanumeric(c) || c == '-' || c == '.' || c == '_' || c == '~' ||
                           c == '@' || c == ':';
        if (plain) {
            encoded += c;
        } else {
            encoded += fmt::format("%{:02X}", static_cast<unsigned char>(c));
        }
    }
    return encoded;
}

Nodes::Nodes(const ClientOptions& options) : urls_(node_urls_in(options.nodes)), options_(options) {
    const auto wrong = std::ranges::find_if_not(urls_, is_url);
    wrong_ = wrong != urls_.end() ? std::optional(api::without_logins(*wrong)) : std::nullopt;
}

api::ClientReply Nodes::send(const api::ClientRequest& request) {
    if (wrong_) {
        fail("{} is not the URL of a node, such as http://127.0.0.1:8460", *wrong_);
    }
    if (urls_.size() > 1 && steady_clock::now() >= next_probe_) {
        choose(current_, urls_.size());
    }
    std::string asked = url();
    auto reply = ask(request);
    for (std::size_t others = urls_.size() - 1; others > 0 && cannot_serve(reply); --others) {
        choose(current_ + 1, urls_.size() - 1);
        auto next = ask(request);
        if (next || !reply) {
            asked = url();
            reply = std::move(next);
        }
    }
    next_probe_ = steady_clock::now() + probe_interval;
    if (!reply) {
        fail(Cause::unavailable, tr_in("no reply", "{}: {}", asked, reply.error().detail));
    }
    return std::move(*reply);
}

bool Nodes::answer_within(std::chrono::milliseconds time) const {
    const auto each_ms =
        static_cast<std::uint32_t>(time.count()) / static_cast<std::uint32_t>(urls_.size());
    return wrong_ || std::ranges::any_of(urls_, [&](const std::string& url) {
               return client_of(url, each_ms)->get("/readyz").has_value();
           });
}

bool Nodes::is_ready(std::size_t node) const {
    auto client = client_of(urls_[node], ready_ms_max);
    const auto reply = client->get("/readyz");
    return reply && reply->status < 500;  // a mirror does not know this page
}

// Chooses the first ready one of that many nodes, or the first one if none is ready.
void Nodes::choose(std::size_t first, std::size_t max) {
    std::size_t chosen = first % urls_.size();
    for (std::size_t i = 0; i < max; ++i) {
        if (const std::size_t node = (first + i) % urls_.size(); is_ready(node)) {
            chosen = node;
            break;
        }
    }
    if (chosen == current_) {
        return;
    }
    if (options_.on_failover) {
        options_.on_failover(url(), urls_[chosen]);
    }
    current_ = chosen;
    client_.reset();
}

Result<api::ClientReply> Nodes::ask(const api::ClientRequest& request) {
    if (!client_) {
        // The node may wait up to `timeout_s` before it replies, so the client waits a little
        // longer.
        client_.emplace(std::move(*client_of(url(), 1'000 * (options_.timeout_s + 5))));
    }
    return client_->send(request);
}

LedgerInfo fetch_ledger_info(Remote& remote) {
    auto reply = remote.get_json("/v1/ledger");
    std::string id = text_of(reply, "ledger");
    if (id.empty()) {
        id = text_of(reply, "id");
    }
    const auto ledger = Hash::from_hex(id);
    if (!ledger) {
        fail(Cause::unavailable, "{} did not say which ledger it serves", remote.url());
    }
    LedgerInfo facts;
    facts.ledger = *ledger;
    facts.origin = text_of(reply, "origin");
    facts.time = static_cast<TimeMs>(number_of(reply, "time"));
    facts.size = number_of(reply, "size");
    facts.certified_size = number_of(reply, "certified_size");
    facts.rules = number_of(reply, "rules");
    facts.demo = flag_of(reply, "demo");
    if (const JsonValue* history = reply.find("history")) {
        facts.horizon = static_cast<TimeMs>(number_of(*history, "time"));
        facts.history_days = static_cast<std::int64_t>(number_of(*history, "days"));
    }
    return facts;
}

}  // namespace tanji::tools
