#include "tools/gateway/office/today/summary.h"

#include "ledger/base/text.h"

#include <algorithm>

namespace tanji::gateway {
namespace {

constexpr std::size_t summary_bytes_max = 100'000;
constexpr std::size_t summary_items_max = 10;
constexpr std::size_t causes_max = 50;
constexpr std::int64_t summary_count_max = 1'000'000'000;
constexpr TimeS due_max_s = TimeS{31} * 86'400;

TimeS read_past_time(FieldReader& in, std::string_view name) {
    return std::min(in.integer(name, 0, FieldReader::integer_max, 0), now());
}

bool are_cause_codes(const std::vector<std::string>& causes) {
    return causes.size() <= causes_max && std::ranges::all_of(causes, is_cause_code);
}

}  // namespace

TodayItem& TodayItem::add(TimeS time, const std::string& cause, std::int64_t amount) {
    since = count == 0 ? time : std::min(since, time);
    count += amount;
    if (!cause.empty() && causes.size() < causes_max) {
        causes.insert(cause);
    }
    return *this;
}

TodayItem& TodayItem::add_due(TimeS time) {
    if (time != 0 && (due == 0 || time < due)) {
        due = time;
    }
    return *this;
}

Json TodayItem::json() const {
    Json item = json_object({{"kind", kind}, {"member", member}, {"waits_for", waits_for}}
    ).add({{"since", since}, {"count", count}, {"causes", causes}});
    return due == 0 ? item : item.add("due", due);
}

bool is_cause_code(const std::string& text) {
    return !text.empty() && text.size() <= 40 &&
           text.find_first_not_of("abcdefghijklmnopqrstuvwxyz0123456789_") == std::string::npos;
}

std::optional<Json> checked_summary(const Answer& answer, const std::string& peer) {
    if (answer.text.size() > summary_bytes_max || answer.json.find("items") == nullptr ||
        list_of(answer.json, "items").size() > summary_items_max) {
        return std::nullopt;
    }
    FieldReader in(answer.json);
    bool has_codes = true;
    std::vector<Json> items;
    for (FieldReader& each : in.objects("items")) {
        const std::vector<std::string> causes = each.texts("causes");
        has_codes = has_codes && are_cause_codes(causes);
        const TodayItem item{
            .kind = each.word(
                "kind", {"alarms", "deliveries_held", "rides_rejected", "no_rides", "sample_due"}
            ),
            .member = peer,
            .since = read_past_time(each, "since"),
            .count = each.integer("count", 0, summary_count_max),
            .causes = {causes.begin(), causes.end()},
            .due = each.integer("due", 0, time_s_max, 0),
        };
        items.push_back(item.json());
        if (item.kind == "sample_due") {
            const std::string month = each.text_or("month", "", 7);
            has_codes =
                has_codes && parse_date(month + "-01").has_value() && item.due <= now() + due_max_s;
            items.back().add("month", month);
        }
    }
    FieldReader rides = in.object("rides");
    FieldReader outcomes = rides.object("outcomes");
    Json counts = json_object({});
    for (const std::string& outcome : outcomes.names()) {
        counts.add(outcome, outcomes.integer(outcome, 0, summary_count_max));
    }
    // A provider sends an empty day before its first count.
    const bool has_day = !member_of(answer.json, "rides").text_in("day").empty();
    const Json figures = json_object({
        {"day", has_day ? rides.text("day", 10) : ""},
        {"outcomes", counts},
        {"last_delivery", read_past_time(rides, "last_delivery")},
        {"lost", rides.integer("lost", 0, summary_count_max, 0)},
    });
    if (!has_codes || !are_cause_codes(outcomes.names()) || in.has_errors()) {
        return std::nullopt;
    }
    return json_object({{"items", items}, {"rides", in.has("rides") ? figures : Json(nullptr)}});
}

}  // namespace tanji::gateway
