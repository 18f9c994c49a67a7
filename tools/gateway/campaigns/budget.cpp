// What points cost (docs/money.md): the node's exact `money` view,
// and what nightly totals add to it. All amounts are integers; quotients round down.

#include "ledger/base/rules.h"
#include "tools/gateway/campaigns/campaigns.h"
#include "tools/lib/base/edited_files.h"

#include <algorithm>
#include <chrono>
#include <thread>

namespace tanji::gateway {
namespace {

constexpr Day spending_days = 7;
constexpr Day nights_listed_max = 93;
// A month, and the time that a batch can wait for its verdict.
constexpr TimeS counted_batches_s = TimeS{70} * 86'400;
constexpr TimeS money_wait_s = 300;
constexpr Amount micro_per_cent = 10'000;

// By programme: the last month whose reimbursements were announced.
const Mark<std::string> reimbursed_mark{"reimbursements_announced"};

// The gateway's key suffices, unless it is a till's. The token's file is then read each time, so a
// new token needs no restart.
JsonValue read_money_view(Gateway& gateway, const std::filesystem::path& token_file) {
    NodeClient& node = gateway.node();
    need(
        !older_rules::lacks_grants(node.refresh_rules()),
        409,
        "rules_too_old",
        tr("Exact money needs rules 5. The governors must first vote for that upgrade")
    );
    Answer answer = node.get("/v1/money");
    if (answer.ok()) {
        return std::move(answer.json);
    }
    if (answer.status != 403) {
        throw answer.problem();
    }
    const Message remedy =
        tr("Ask your IT staff to run `tanjid token add --member {} --scope money` at the node and "
           "reload it, to save the token in a file, and to name that file as `money_token` under "
           "[office]",
           gateway.member());
    const auto token = tools::try_call([&] { return tools::read_token_file(token_file); });
    need(token && !token->empty(), 409, "token_missing", remedy);
    answer = node.get_with_token("/v1/money", *token);
    need(answer.status != 401, 409, "token_refused", remedy);
    need(
        answer.status != 403,
        409,
        "token_refused",
        answer.problem().detail + Message(". ", "。") + remedy
    );
    if (!answer.ok()) {
        throw answer.problem();
    }
    return std::move(answer.json);
}

// --- Nightly totals ---

// The rides that a sponsor has paid for in the running month. They are counted up to `until`, the
// time of the money view, so that the count and the cost cover the same batches.
Amount count_sponsored_rides(
    NodeClient& node, const JsonValue& programme, const std::string& sponsor, TimeMs until
) {
    const std::string payer = text_of(programme, "sponsor");
    if (payer != "provider" && payer != sponsor) {
        return 0;
    }
    const auto offset = static_cast<int>(number_of(programme, "utc_offset_minutes"));
    const Day day = local_day(until / ms_per_s, offset);
    const TimeMs from = start_of_day(day - civil_from_day(day).day + 1, offset) * ms_per_s;
    const std::string list = fmt::format(
        "/v1/activities?from={}{}",
        until - counted_batches_s * ms_per_s,
        payer == sponsor ? "" : "&provider=" + sponsor
    );
    std::uint64_t rides = 0;
    node.each(list, [&](const JsonValue& batch) {
        const auto issued = static_cast<TimeMs>(number_of(batch, "issued_at"));
        if (issued >= from && issued <= until && !flag_of(batch, "grants") &&
            member_of(batch, "corrects").is_null() &&
            text_of(batch, "programme") == text_of(programme, "slug")) {
            const JsonValue& counts = member_of(batch, "counts");
            rides += number_of(counts, "counted") + number_of(counts, "cut");
        }
    });
    return static_cast<Amount>(rides);
}

Json costs_of_rides(NodeClient& node, const JsonValue& books, TimeMs until) {
    const JsonValue programme = node.read("/v1/programmes/" + text_of(books, "programme"));
    std::vector<Json> costs;
    for (const JsonValue& book : list_of(books, "sponsors")) {
        const std::string sponsor = text_of(book, "sponsor");
        need_valid_field(!list_of(book, "months").empty(), "months");
        const Amount value =
            amount_of(member_of(list_of(book, "months").back(), "awarded"), "value");
        const Amount rides = value > 0 ? count_sponsored_rides(node, programme, sponsor, until) : 0;
        if (rides > 0) {
            costs.push_back(json_object({
                {"sponsor", sponsor},
                {"rides", rides},
                {"value", tools::json_amount(value)},
                {"per_ride", tools::json_amount(value / rides)},
            }));
        }
    }
    return costs;
}

// The ledger records no payment of a reimbursement, so its case stays on Today until a person
// closes it. The first run announces only the last month, because earlier ones may be paid.
void announce_reimbursements(Gateway& gateway, const JsonValue& books) {
    const auto mark = reimbursed_mark.of(text_of(books, "programme"));
    const std::optional<std::string> announced = mark.read(gateway.db());
    const std::string final_month = text_of(books, "final_month");
    for (const JsonValue& row : list_of(books, "reimbursements")) {
        const std::string month = text_of(row, "month");
        const std::string creditor = text_of(row, "creditor");
        const bool is_new = announced ? month > *announced : month == final_month;
        if (is_new && text_of(row, "debtor") == gateway.member() &&
            amount_of(row, "value") >= micro_per_cent) {
            gateway.alarm(
                "reimbursement_due",
                fmt::format("{} {}", month, creditor),
                tr("you owe {} a reimbursement for {}: pay it from that month's payment table",
                   creditor,
                   month)
            );
        }
    }
    mark.write(gateway.db(), std::max(final_month, announced.value_or("")));
}

void store_nightly_totals(Gateway& gateway, const std::filesystem::path& token_file) {
    if (gateway.db().one("SELECT day FROM budget_nights WHERE day = $1", {today()})) {
        return;
    }
    JsonValue money;
    try {
        money = read_money_view(gateway, token_file);
    } catch (const Problem& problem) {
        if (problem.status == 409 && !exists(token_file)) {
            return;  // never set up: the budget screen names the remedy
        }
        throw;
    }
    const TimeS deadline = now() + money_wait_s;
    while (flag_of(money, "refreshing") && now() < deadline && !gateway.is_stopping()) {
        std::this_thread::sleep_for(std::chrono::seconds(1));
        money = read_money_view(gateway, token_file);
    }
    const auto counted = static_cast<TimeMs>(number_of(money, "counted_at"));
    for (const JsonValue& books : list_of(money, "programmes")) {
        announce_reimbursements(gateway, books);
        const JsonValue& all = member_of(books, "all");  // null for a mere sponsor
        const JsonValue& book = all.is_null() ? list_of(books, "sponsors").at(0) : all;
        Amount in_all = 0;
        Amount in_month = 0;  // the running month is the last
        for (const JsonValue& month : list_of(book, "months")) {
            in_month = amount_of(member_of(month, "awarded"), "points") +
                       amount_of(member_of(month, "granted"), "points");
            in_all += in_month;
        }
        const Json rides = costs_of_rides(gateway.node(), books, counted);
        gateway.db().run(
            "INSERT INTO budget_nights (programme, day, in_month, in_all, rides)"
            " VALUES ($1, $2, $3, $4, $5) ON CONFLICT DO NOTHING",
            {text_of(books, "programme"), day_of(counted / ms_per_s), in_month, in_all, rides.text()
            }
        );
    }
}

// --- The route ---

Json week_of_spending(const std::vector<Row>& nights, Amount micro_per_point) {
    const auto first = std::ranges::find_if(nights, [](const Row& night) {
        return night.integer("day") >= today() - spending_days;
    });
    if (nights.end() - first < 2) {
        return nullptr;
    }
    // The total shrinks if the member loses the right to see other sponsors.
    const Amount points =
        std::max<Amount>(nights.back().integer("in_all") - first->integer("in_all"), 0);
    return json_object({
        {"days", nights.back().integer("day") - first->integer("day")},
        {"points", points},
        {"value", tools::json_amount(Int128{points} * micro_per_point)},
    });
}

Json night_json(const Row& night) {
    return json_object({
        {"day", to_text(civil_from_day(night.integer("day")))},
        {"points", night.integer("in_month")},
        {"rides", Json::raw(night.text("rides"))},
    });
}

Json costs_of_programme(Gateway& gateway, const JsonValue& books) {
    constexpr Int128 grams_a_tonne = 1'000'000;
    const std::string slug = text_of(books, "programme");
    const Amount price = amount_of(books, "micro_per_point");
    const JsonValue rate = member_of(gateway.node().read("/v1/programmes/" + slug), "rate");
    const Amount grams = std::max<Amount>(amount_of(rate, "grams"), 1);
    const std::vector<Row> nights = gateway.db().all(
        "SELECT * FROM budget_nights WHERE programme = $1 AND day > $2 ORDER BY day",
        {slug, today() - nights_listed_max}
    );
    return json_object({
        {"programme", slug},
        {"per_tonne", tools::json_amount(grams_a_tonne * amount_of(rate, "points") * price / grams)
        },
        {"week", week_of_spending(nights, price)},
        {"nights", json_array(nights, night_json)},
    });
}

}  // namespace

void add_budget(Gateway& gateway) {
    std::filesystem::path file;
    if (FieldReader in = gateway.section("office"); in.has("money_token")) {
        file = gateway.secret_path(in, "money_token");
    }
    gateway.daily("budget_totals", [&gateway, file] { store_nightly_totals(gateway, file); });
    gateway.office_route("GET /v1/budget", budget_roles, [&gateway, file](Call&) {
        const JsonValue money = read_money_view(gateway, file);
        const auto costs = [&](const JsonValue& each) { return costs_of_programme(gateway, each); };
        return json_object(
            {{"money", money}, {"costs", json_array(list_of(money, "programmes"), costs)}}
        );
    });
}

}  // namespace tanji::gateway
