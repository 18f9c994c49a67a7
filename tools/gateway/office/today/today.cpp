// Today (docs/office.md). Jobs store the last replies of node and peers, so a request calls
// no other server. A source that is silent keeps its last figures, and is an item itself.

#include "ledger/base/text.h"
#include "tools/gateway/core/backup/backups.h"
#include "tools/gateway/core/backup/secrets_archive.h"
#include "tools/gateway/core/jobs.h"
#include "tools/gateway/core/recovery.h"
#include "tools/gateway/office/today/deadline_items.h"
#include "tools/gateway/office/today/ledger_items.h"

#include <algorithm>
#include <future>

namespace tanji::gateway {
namespace {

constexpr TimeS ledger_interval_s = 60;
constexpr TimeS chat_only_interval_s = 3'600;

// {state, since, reported, body} of a peer, `/ledger`, `/months` or `/deadlines`. Null before its
// first job. `since` is when the state began, and `reported` when the body came.
const Mark<JsonValue> source_mark{"today"};
const Mark<JsonValue> peer_stops_mark{"today stops"};

void store_source(Database& db, const std::string& name, std::string_view state, const Json& body) {
    const JsonValue old = source_mark.of(name).read_or_default(db);
    const bool is_silent = state == "silent";
    const Json source = json_object({
        {"state", state},
        {"since", old.text_in("state") == state ? Json(number_of(old, "since")) : Json(now())},
        {"reported", is_silent ? Json(number_of(old, "reported")) : Json(now())},
        {"body", is_silent ? Json(member_of(old, "body")) : body},
    });
    source_mark.of(name).write(db, source);
}

void store_from_node(Database& db, const std::string& name, const std::function<Json()>& read) {
    try {
        store_source(db, name, "answers", read());
    } catch (const Problem&) {
        store_source(db, name, "silent", nullptr);
    } catch (const tools::Failure&) {
        store_source(db, name, "silent", nullptr);
    }
}

void ask_for_summary(Gateway& gateway, const std::string& peer) {
    const Answer answer = gateway.outbox().ask_peer(peer, "summary", json_object({}));
    const auto summary = answer.ok() ? checked_summary(answer, peer) : std::nullopt;
    const std::string_view state = summary                                 ? "answers"
                                   : answer.ok()                           ? "invalid"
                                   : answer.code() == "summary_not_shared" ? "not_shared"
                                   : answer.code() == "peer_unknown"       ? "refuses"
                                                                           : "silent";
    store_source(gateway.db(), peer, state, summary);
    if (state != "silent") {
        peer_stops_mark.of(peer).write(
            gateway.db(), summary ? Json(member_of(answer.json, "stops")) : nullptr
        );
    }
}

// Asks all peers in parallel, so that a slow one delays no other.
void ask_for_summaries(Gateway& gateway) {
    std::vector<std::future<void>> calls;
    for (const std::string& peer : gateway.outbox().peers()) {
        calls.push_back(std::async(std::launch::async, ask_for_summary, std::ref(gateway), peer));
    }
    std::ranges::for_each(calls, &std::future<void>::get);
}

void store_ledger_items(Gateway& gateway) {
    StopsByMember stops{{gateway.member(), json_of(gateway.state<SummaryParts>().stops())}};
    for (const std::string& peer : gateway.outbox().peers()) {
        stops.emplace(peer, peer_stops_mark.of(peer).read_or_default(gateway.db()));
    }
    store_from_node(gateway.db(), "/ledger", [&] { return read_ledger_items(gateway, stops); });
}

void store_month_items(Gateway& gateway) {
    store_from_node(gateway.db(), "/months", [&] { return read_month_items(gateway); });
}

void store_deadline_items(Gateway& gateway) {
    store_from_node(gateway.db(), "/deadlines", [&] { return read_deadline_items(gateway); });
}

// A case that has an outcome is answered, and waits only for the payment of its goodwill.
std::vector<Row> oldest_open_cases(Database& db, std::string_view source) {
    return db.all(
        "SELECT kind, opened, due, holder, author FROM cases WHERE source = $1 AND closed IS NULL "
        "AND outcome IS NULL ORDER BY id LIMIT $2",
        {source, item_rows_max}
    );
}

Json own_summary(Gateway& gateway) {
    std::vector<Json> items;
    const Json rides = gateway.state<SummaryParts>().rides(items);
    gateway.state<SummaryParts>().sample(items);
    TodayItem alarms{"alarms", gateway.member()};
    for (const Row& row : oldest_open_cases(gateway.db(), "alarm")) {
        alarms.add(row.integer("opened"), row.text("kind"));
    }
    if (alarms.count > 0) {
        items.push_back(alarms.json());
    }
    return json_object({{"items", items}, {"rides", rides}});
}

StaffRoles roles_that_act(std::string_view kind) {
    const StaffRoles others =
        kind.starts_with("cases_")                        ? staff_role::clerk
        : kind.starts_with("month") || kind == "proposal" ? staff_role::finance
        : kind == "requests" || kind == "peer_missing" || kind == "old_factor" ||
                kind.starts_with("history_") || kind.starts_with("anchor_")
            ? 0
            : staff_role::data;
    return others | staff_role::manager;
}

StaffRoles roles_for_item(const JsonValue& item) {
    if (item.text_in("kind") != "deadline") {
        return roles_that_act(item.text_in("kind"));
    }
    const std::string kind = words_of(item, "causes").at(0);
    const bool is_financial = kind == "offer" || kind == "campaign" || kind == "debt";
    return staff_role::manager | (is_financial       ? staff_role::finance
                                  : kind == "unsent" ? staff_role::data
                                                     : 0);
}

// Today as one person sees it.
class TodayView {
public:
    TodayView(Gateway& gateway, Staff staff) : gateway_(gateway), staff_(std::move(staff)) {
        for (const char* const source : {"citizen", "peer", "request"}) {
            add_cases(source);
        }
        add_database_items();
        add_members();
        add_items(member_of(ledger_, "body"));
        JsonValue first_silent = ledger_;
        for (const char* const name : {"/months", "/deadlines"}) {
            const JsonValue source = source_mark.of(name).read_or_default(gateway.db());
            add_items(member_of(source, "body"));
            if (first_silent.text_in("state") != "silent") {
                first_silent = source;
            }
        }
        add_silence("node_silent", gateway.member(), first_silent);
    }

    Json json() const {
        return json_object({{"time", now()}, {"ledger_read", number_of(ledger_, "reported")}}
        ).add({{"yesterday", yesterday_}, {"items", items_}, {"members", members_}});
    }

    Message sentence() const {
        const Message tasks = tr("items that need a person: {}", items_.size());
        return received_ == 0
                   ? tasks
                   : tr("rides yesterday: {}, credited: {}, awaiting verification: {}; {}",
                        received_,
                        issued_,
                        waiting_,
                        tasks);
    }

private:
    void add(JsonValue item, bool is_allowed = true) {
        const bool is_for_you =
            is_allowed && staff_.has(roles_for_item(item)) &&
            std::ranges::contains(words_of(item, "waits_for"), gateway_.member());
        std::erase_if(std::get<JsonValue::Object>(item.value), [&](const JsonMember& member) {
            return member.name == "unpaid" && !staff_.has(roles_that_act("month"));
        });
        items_.push_back(Json(item).add("for_you", is_for_you));
    }

    void add_items(const JsonValue& body) {
        std::ranges::for_each(list_of(body, "items"), [&](const JsonValue& item) { add(item); });
    }

    void add_silence(const std::string& kind, const std::string& member, const JsonValue& source) {
        const std::string state = source.text_in("state");
        if (state == "silent" || state == "invalid" || state == "refuses") {
            const auto since = static_cast<TimeS>(number_of(source, "since"));
            add(json_of(TodayItem{kind, member}.add(since, state).json()));
        }
    }

    // These stay also when their alarms' cases are closed. Peers learn only of the alarms, because
    // a gateway refuses a summary with other kinds.
    void add_database_items() {
        if (const auto since = recovery_open_since(gateway_.db())) {
            add(json_of(TodayItem{"recovery_open", gateway_.member()}.add(*since).json()));
        }
        if (const auto gap = backup_gap(gateway_)) {
            add(json_of(
                TodayItem{"backup_due", gateway_.member()}.add(gap->since, gap->cause).json()
            ));
        } else if (const auto pace = backup_pace(gateway_)) {
            TodayItem item{"backup_slow", gateway_.member()};
            item.count = pace->hours_at_risk;
            add(json_of(item.json()));
        }
        if (const auto files = std::ssize(unchecked_secrets(gateway_)); files > 0) {
            add(json_of(TodayItem{"secrets_unchecked", gateway_.member()}.add(0, "", files).json())
            );
        }
    }

    // An overdue case waits for this member, also if another holds it. Nobody approves their own
    // request.
    void add_cases(const std::string& source) {
        const std::vector<Row> rows = oldest_open_cases(gateway_.db(), source);
        std::map<std::pair<std::string, bool>, TodayItem> groups;
        for (const Row& row : rows) {
            const bool is_request = source == "request";
            TodayItem item{is_request ? "requests" : "cases_open", gateway_.member()};
            if (!is_request && !row.is_null("due") && row.integer("due") < now()) {
                item.kind = "cases_overdue";
            } else if (!row.is_null("holder") &&
                       !std::ranges::contains(removed_, row.text("holder"))) {
                item = {"cases_forwarded", item.member, {row.text("holder")}};
            }
            const bool is_own = is_request && row.integer("author") == staff_.number;
            const auto found = groups.try_emplace({item.json().text(), is_own}, item);
            found.first->second.add(row.integer("opened"), is_request ? row.text("kind") : source);
            found.first->second.add_due(row.is_null("due") ? 0 : row.integer("due"));
        }
        for (const auto& [key, item] : groups) {
            add(json_of(item.json().add("more", std::ssize(rows) == item_rows_max)), !key.second);
        }
    }

    void add_members() {
        const std::string& self = gateway_.member();
        const Json own = json_object({{"state", "answers"}, {"body", own_summary(gateway_)}});
        add_member(self, json_of(own));
        for (const std::string& peer : gateway_.outbox().peers()) {
            if (peer != self && !std::ranges::contains(removed_, peer)) {
                add_member(peer, source_mark.of(peer).read_or_default(gateway_.db()));
            }
        }
        for (const std::string& provider : providers_) {
            if (oversees_city(gateway_) && provider != self &&
                !gateway_.outbox().has_peer(provider)) {
                add_member(provider, json_of(R"({"state":"missing"})"));
                add(json_of(TodayItem{"peer_missing", provider, {self}}.json()));
            }
        }
    }

    // Only the ledger's providers of rides can report them, or fail to.
    void add_member(const std::string& member, const JsonValue& source) {
        const bool is_provider = std::ranges::contains(providers_, member);
        const JsonValue& rides = member_of(member_of(source, "body"), "rides");
        if (is_provider && rides.text_in("day") == yesterday_) {
            const JsonValue& outcomes = member_of(rides, "outcomes");
            for (const JsonMember& outcome : *outcomes.object()) {
                received_ += number_of(outcomes, outcome.name);
            }
            issued_ += number_of(outcomes, "issued");
            waiting_ += number_of(outcomes, "new") + number_of(outcomes, "sent");
        }
        if (const auto lost = static_cast<std::int64_t>(number_of(rides, "lost"));
            is_provider && lost > 0) {
            add(json_of(TodayItem{"rides_lost", member}.add(0, "", lost).json()));
        }
        add_silence("peer_silent", member, source);
        for (const JsonValue& item : list_of(member_of(source, "body"), "items")) {
            if (is_provider || item.text_in("kind") != "no_rides") {
                add(item);
            }
        }
        members_.push_back(json_object({
            {"member", member},
            {"is_provider", is_provider},
            {"state", source.is_null() ? "unasked" : source.text_in("state")},
            {"reported", number_of(source, "reported")},
            {"rides", is_provider ? Json(rides) : nullptr},
        }));
    }

    Gateway& gateway_;
    Staff staff_;
    JsonValue ledger_ = source_mark.of("/ledger").read_or_default(gateway_.db());
    std::vector<std::string> providers_ = words_of(member_of(ledger_, "body"), "providers");
    std::vector<std::string> removed_ = words_of(member_of(ledger_, "body"), "removed");
    std::string yesterday_ = to_text(civil_from_day(today() - 1));
    std::vector<Json> items_;
    std::vector<Json> members_;
    std::uint64_t received_ = 0;
    std::uint64_t issued_ = 0;
    std::uint64_t waiting_ = 0;
};

void add_today(Gateway& gateway, FieldReader&) {
    const SummaryParts& parts = gateway.state<SummaryParts>();
    FieldReader in = gateway.section("office");
    const std::vector<std::string> readers = in.texts("share_with");
    for (const std::string& reader : readers) {
        if (!gateway.outbox().has_peer(reader)) {
            in.error("share_with", tr("must list only members that are in `peers`"));
        }
    }
    gateway.state<ExpectedAnchors>().kinds = in.texts("anchors", {"chain", "timestamp", "witness"});
    gateway.on_peer("summary", "", [&gateway, &parts, readers](const PeerCall& call) {
        const Message refusal = tr("this gateway does not share its summary with you");
        need(std::ranges::contains(readers, call.from), 403, "summary_not_shared", refusal);
        return own_summary(gateway).add("stops", parts.stops());
    });
    std::set<std::string>& watched = gateway.state<WatchedAddresses>().urls;
    watched = {in.text_or("origin", ""), in.text_or("node", "")};
    watched.insert(gateway.nodes().urls().begin(), gateway.nodes().urls().end());
    const TimeS interval_s = gateway.has("office") ? summary_interval_s : chat_only_interval_s;
    every(gateway, interval_s, "today_deadlines", store_deadline_items);
    if (!gateway.has("office")) {
        return;
    }
    every(gateway, summary_interval_s, "today_peers", ask_for_summaries);
    every(gateway, ledger_interval_s, "today_ledger", store_ledger_items);
    every(gateway, summary_interval_s, "today_months", store_month_items);
    gateway.state<DailySentence>().read = [&gateway] { return TodayView(gateway, {}).sentence(); };
    gateway.office_route(
        "GET /v1/today",
        staff_role::clerk | staff_role::data | staff_role::manager | staff_role::finance,
        [&gateway](Call& call) { return TodayView(gateway, call.staff.value()).json(); }
    );
}

}  // namespace

Part today_part() {
    return {.name = "today", .add = add_today};
}

}  // namespace tanji::gateway
