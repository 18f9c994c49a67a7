#include "tools/cmd/tanji/shop/pos.h"

#include "ledger/base/rules.h"
#include "ledger/base/text.h"
#include "ledger/base/time.h"
#include "ledger/carbon/points/clearing.h"
#include "ledger/log/mask.h"
#include "tools/cmd/tanji/command/node_trust.h"
#include "tools/cmd/tanji/command/sending.h"
#include "tools/cmd/tanji/remote/day_option.h"
#include "tools/cmd/tanji/shop/offline_sales.h"
#include "tools/cmd/terminal/subcommand.h"
#include "tools/lib/base/format.h"
#include "tools/lib/client/node_urls.h"
#include "tools/lib/table/csv.h"
#include "tools/lib/text/edited_text.h"

#include <algorithm>
#include <chrono>
#include <map>

namespace tanji::tools {
namespace {

CliError key_ended(const MemberAccess& access) {
    const std::string at = clock_text(access.ended);
    const std::string name(name_of(ErrorCode::key_revoked));
    if (access.till.empty()) {
        return make_error(
            Exit::refused, tr("this key of {} is not valid since {}", access.member, at), name
        );
    }
    return make_error(
        Exit::refused,
        tr("this till is closed since {}: ask the owner of {}", at, access.member),
        name
    );
}

std::string goods_fields(const JsonValue& reply) {
    std::string text;
    for (const char* name : {"merchant", "offer", "quantity", "points", "used_at"}) {
        const JsonValue* value = reply.find(name);
        text += (value != nullptr ? to_canonical_text(*value) : "") + '\n';
    }
    return text;
}

std::string title_field(const JsonValue& reply) {
    const JsonValue* title = reply.find("title");
    return title != nullptr ? to_canonical_text(*title) : "";
}

bool withholds_title(const JsonValue& reply) {
    const JsonValue* title = reply.find("title");
    return title != nullptr && (title->text_in("zh") == ledger::masked_text ||
                                title->text_in("en") == ledger::masked_text);
}

// The sales of a local day or month, with their sums.

struct SalesOptions {
    std::string day;    // empty: today
    std::string month;  // instead of a day
    std::string shop;   // empty: the member that owns --key
    bool csv = false;
};

// `10:42`, in the time zone of the ledger.
std::string minute_text(TimeMs time, int utc_offset_minutes) {
    return time_of_day_text(time / tanji::ms_per_s, utc_offset_minutes, Precision::minutes);
}

// The field `title` in the user's language.
std::string title_of(const CliContext& tool, const JsonValue& value) {
    const JsonValue* title = value.find("title");
    return title != nullptr ? text_of(*title, tool.language) : std::string();
}

// What became of the sale in this row.
std::string fate_of(const CliContext& tool, const JsonValue& sale) {
    const std::string kind = text_of(sale, "kind");
    if (kind == "refund") {
        return tool.text(tr("refund"));
    }
    if (kind == "unpaid") {
        return tool.text(tr("NOT PAID"));
    }
    const std::string state = text_of(sale, "state");
    return tool.text(
        state == "refunded"          ? tr("refunded")
        : state == "partly_refunded" ? tr("partly refunded")
                                     : tr("sold")
    );
}

// A refund takes away what a sale has brought.
Int128 signed_amount(const JsonValue& sale, std::string_view member) {
    const Int128 amount = amount_of(sale, member);
    return text_of(sale, "kind") == "refund" ? -amount : amount;
}

std::string till_text(const JsonValue& sale) {
    const std::uint64_t till = number_of(sale, "till");
    return till == 0 ? std::string("–") : std::to_string(till);
}

// The local days that are listed, both included.
struct ListedDays {
    std::string first;
    std::string last;

    bool is_one() const { return first == last; }
};

ListedDays listed_days(const SalesOptions& options, int utc_offset_minutes) {
    if (!options.day.empty() && !options.month.empty()) {
        fail("--day and --month: choose one of them");
    }
    if (!options.month.empty()) {
        const auto first = parse_date(options.month + "-01");
        if (!first || !ledger::parse_month(options.month)) {
            fail("--month {}: expected one such as 2026-12", options.month);
        }
        const bool is_last = first->month == 12;
        const Date next{
            .year = first->year + (is_last ? 1 : 0),
            .month = is_last ? 1 : first->month + 1,
            .day = 1
        };
        const Date last = civil_from_day(day_from_civil(next) - 1);
        return ListedDays{.first = to_text(*first), .last = to_text(last)};
    }
    if (!options.day.empty() && !parse_date(options.day)) {
        fail("--day {}: expected a day such as 2026-12-20", options.day);
    }
    const Day today = local_day(now_ms() / tanji::ms_per_s, utc_offset_minutes);
    const std::string day = options.day.empty() ? to_text(civil_from_day(today)) : options.day;
    return ListedDays{.first = day, .last = day};
}

struct Sum {
    std::uint64_t count = 0;
    Int128 points = 0;
    std::map<std::string, Int128> value;  // by currency
};

std::string sum_text(const Sum& sum, std::string_view what, std::string_view points) {
    std::string text =
        fmt::format("{} {}, {} {}", sum.count, what, with_separators(sum.points), points);
    for (const auto& [currency, value] : sum.value) {
        if (value != 0) {
            text += fmt::format(", {} {}", exact_money(value), currency);
        }
    }
    return text;
}

// `38 sold, 7 600 points, 76.00 CNY; 1 refund, 200 points, 2.00 CNY`
std::string sums_text(const CliContext& tool, const JsonValue::Array& sales) {
    std::map<std::string, Sum> sums;
    for (const JsonValue& sale : sales) {
        Sum& sum = sums[text_of(sale, "kind")];
        ++sum.count;
        sum.points += amount_of(sale, "points");
        sum.value[text_of(sale, "currency")] += amount_of(sale, "value");
    }
    const std::string points = tool.text(tr("points"));
    std::string text = sum_text(sums["sale"], tool.text(tr_in("count", "sold")), points);
    if (sums.contains("refund")) {
        text += "; " + sum_text(sums["refund"], tool.text(tr_in("count", "refunded")), points);
    }
    if (sums.contains("unpaid")) {
        text += "; " + sum_text(sums["unpaid"], tool.text(tr_in("count", "NOT PAID")), points);
    }
    return text;
}

void print_sales(
    const CliContext& tool,
    const JsonValue::Array& sales,
    const ListedDays& days,
    int utc_offset_minutes
) {
    constexpr std::size_t year_length = 5;
    std::vector<std::vector<std::string>> rows{
        {"TIME", "OFFER", "QUANTITY", "POINTS", "MONEY", "STATE", "TILL"}
    };
    for (const JsonValue& sale : sales) {
        const auto handed_over = number_of(sale, "handed_over_at");
        const auto time = handed_over != 0 ? handed_over : number_of(sale, "time");
        rows.push_back(
            {(days.is_one() ? "" : text_of(sale, "day").substr(year_length) + " ") +
                 minute_text(static_cast<TimeMs>(time), utc_offset_minutes),
             title_of(tool, sale),
             std::to_string(number_of(sale, "quantity")),
             with_separators(signed_amount(sale, "points")),
             exact_money(signed_amount(sale, "value")) + " " + text_of(sale, "currency"),
             fate_of(tool, sale),
             till_text(sale)}
        );
    }
    if (!sales.empty()) {
        tool.out << to_table(rows);
    }
    tool.print(sums_text(tool, sales));
}

void print_csv(const CliContext& tool, const JsonValue::Array& sales, int utc_offset_minutes) {
    tool.out
        << "day,time,kind,offer,title,quantity,points,money,currency,till,invoice,redemption\r\n";
    for (const JsonValue& sale : sales) {
        const auto time = static_cast<TimeMs>(number_of(sale, "time"));
        const std::uint64_t till = number_of(sale, "till");
        tool.out << fmt::format(
            "{},{},{},{},{},{},{},{},{},{},{},{}\r\n",
            text_of(sale, "day"),
            minute_text(time, utc_offset_minutes),
            text_of(sale, "kind"),
            text_of(sale, "offer"),
            table::csv_field(title_of(tool, sale)),
            number_of(sale, "quantity"),
            to_decimal(signed_amount(sale, "points")),
            exact_money(signed_amount(sale, "value")),
            text_of(sale, "currency"),
            till == 0 ? std::string() : std::to_string(till),
            table::csv_field(text_of(sale, "invoice")),
            text_of(sale, "redemption")
        );
    }
}

// Codes that this till accepted without a connection are no sales yet.
void print_pending(const CliContext& tool) {
    const auto waiting = try_call([&] {
        return tool.key_file.empty() ? std::vector<OfflineSale>() : open_offline_sales(tool).all();
    });
    if (waiting && !waiting->empty()) {
        tool.log_info(
            tr("{} codes were accepted on trust and wait: tanji till send", waiting->size())
        );
    }
}

void list_sales(CliContext& tool, const SalesOptions& options) {
    listed_days(options, 0);  // refuses bad days before a node is asked
    Remote remote(tool);
    auto counter = open_pos(tool, remote);
    const auto zone = zone_of_ledger(remote);
    const auto days = listed_days(options, zone);
    const std::string shop = options.shop.empty() ? counter.access.member : options.shop;
    if (shop.empty()) {
        fail("whose sales? name the shop with --shop, or give its --key");
    }
    const auto sales = remote.get_list(
        fmt::format(
            "/v1/sales?merchant={}&from={}&to={}{}",
            query_value(shop),
            days.first,
            days.last,
            counter.access.till.empty() ? "" : "&key=" + counter.access.till
        ),
        counter.access.fields
    );
    if (tool.json) {
        for (const JsonValue& sale : sales) {
            tool.print(to_canonical_text(sale));
        }
    } else if (options.csv) {
        print_csv(tool, sales, zone);
    } else {
        print_sales(tool, sales, days, zone);
        print_pending(tool);
    }
}

}  // namespace

PresentedCode parse_presented_code(const std::string& code_or_id) {
    std::string id = without_blanks(code_or_id);  // the wallet shows groups of four
    if (const auto code = ledger::read_pickup_code(id)) {
        return PresentedCode{.redemption = code->redemption, .secret = code->secret};
    }
    std::ranges::transform(id, id.begin(), to_lower);
    const auto redemption = CommandId::from_hex(id);
    if (!redemption) {
        fail(
            "{} is neither a pickup code, which has 44 letters and digits and begins with TJ, nor "
            "the id of a redemption, which has 32 hexadecimal digits",
            code_or_id
        );
    }
    return PresentedCode{.redemption = *redemption, .secret = std::nullopt};
}

Amount read_count(InputErrors& errors, std::string_view option, const std::string& text) {
    const auto amount = parse_amount(text);
    if (!amount || *amount == 0) {
        errors.add("{} {}: expected a whole number, at least 1", option, text);
    }
    return amount.value_or(0);
}

// Refunds have the newest body of all commands of a sale.
void require_selling_rules(const LedgerInfo& facts) {
    require_rules(facts, client::lacks_unit_refunds, tr("selling"));
}

PosSession open_pos(const CliContext& tool, Remote& remote) {
    auto facts = fetch_ledger_info(remote);
    auto access = access_of_member(tool, remote);
    if (access.ended != 0) {
        throw key_ended(access);
    }
    return PosSession{.remote = remote, .facts = facts, .access = std::move(access)};
}

client::Redemption fetch_redemption(PosSession& counter, const CommandId& redemption) {
    const auto reply =
        counter.remote.get_json("/v1/redemptions/" + redemption.hex(), counter.access.fields);
    return client::read_redemption(reply, counter.facts.rules);
}

GoodsAgreement compare_goods(
    const CliContext& tool,
    const Remote& remote,
    const std::string& target,
    const Fields& fields,
    const JsonValue& said
) {
    constexpr std::chrono::seconds probe_timeout(1);
    std::string differing;
    std::string stalled;  // a node that runs, but cannot read; a faulty leader can cause that
    for (const std::string& url : node_urls_in(tool.node)) {
        const ClientOptions other{.nodes = url, .timeout_s = 0, .read_retry_s = 0};
        if (url == remote.url() || !Nodes(other).answer_within(probe_timeout)) {
            continue;
        }
        const auto reply = Remote(other, remote).try_json(target, fields);
        if (reply && goods_fields(*reply) == goods_fields(said)) {
            if (withholds_title(*reply) || withholds_title(said)) {
                return GoodsAgreement::without_title;
            }
            if (title_field(*reply) == title_field(said)) {
                return GoodsAgreement::complete;
            }
        }
        // The first node named the shop for the read grant, so it could provoke a refusal here. A
        // token is valid at one node only.
        const bool refuses = !reply && reply.error().cause != Exit::unavailable &&
                             !reply.error().code.empty() && tool.token_file.empty();
        differing = reply || refuses ? url : differing;
        if (!reply && reply.error().cause == Exit::unavailable &&
            try_call([&] { return Remote(other).get_text("/livez"); })) {
            stalled = url;
        }
    }
    if (!differing.empty()) {
        fail(
            Exit::unproven,
            tr("{} and {} disagree about the goods, so one of them is wrong. Hand over nothing",
               remote.url(),
               differing)
        );
    }
    if (!stalled.empty()) {
        CliError unconfirmed = make_error(
            Exit::unavailable,
            tr("{} cannot confirm the goods now. Hand over nothing, and try again. Two working "
               "nodes must agree, so list a third member's node in --node",
               stalled)
        );
        unconfirmed.reason = goods_unconfirmed;
        throw std::move(unconfirmed);
    }
    if (!is_on_this_machine(remote)) {
        tool.log_info(
            tr("warning: only {} vouches for offer and quantity: list another member's node in "
               "--node",
               remote.url())
        );
    }
    return GoodsAgreement::no_second_node;
}

client::Redemption fetch_agreed_redemption(
    const CliContext& tool, PosSession& counter, const CommandId& redemption
) {
    const std::string target = "/v1/redemptions/" + redemption.hex();
    const JsonValue reply = counter.remote.get_json(target, counter.access.fields);
    const auto agreed = compare_goods(tool, counter.remote, target, counter.access.fields, reply);
    client::Redemption order = client::read_redemption(reply, counter.facts.rules);
    if (agreed == GoodsAgreement::without_title) {
        order.title = Message(order.offer);
    }
    return order;
}

client::Offer fetch_offer(Remote& remote, const std::string& offer) {
    return client::read_offer(remote.get_json("/v1/offers/" + offer), newest_rules);
}

std::string clock_text(TimeMs time) {
    constexpr std::size_t date_length = 10;
    constexpr std::size_t minute_length = 16;
    const std::string text = local_time_text(time).substr(0, minute_length);
    const bool today = local_time_text(now_ms()).starts_with(text.substr(0, date_length));
    return today ? text.substr(date_length + 1) : text;
}

CliError why_not(const client::Redemption& redemption) {
    const std::string& state = redemption.state;
    if (state == "expired") {
        const std::string ended = clock_text(redemption.hold_until);
        return make_error(Exit::refused, tr("the hold ended at {}", ended), "reservation_expired");
    }
    if (state == "released") {
        return make_error(Exit::refused, tr("the points were given back"), "redemption_state");
    }
    const std::string at =
        clock_text(redemption.sold_at.value_or(redemption.confirmed_at.value_or(0)));
    const Message sold =
        redemption.till ? tr("sold at {} by till {}", at, *redemption.till) : tr("sold at {}", at);
    const Message told = state == "refunded" ? tr("{}, and refunded", sold) : sold;
    // No receipt proves it, so it must not read like a sale.
    return make_error(Exit::refused, tr("{}, according to the node", told), "redemption_state");
}

void check_not_refunded(const client::Redemption& redemption) {
    if (redemption.refunded > 0) {
        throw why_not(redemption);
    }
}

void check_voucher_not_refunded(const JsonValue& voucher) {
    if (amount_of(voucher, "points") == 0) {
        fail(Exit::refused, tr("the voucher was refunded"), "redemption_state");
    }
}

void register_sales(Group& top) {
    Subcommand command = top.add("sales", "list sales by day or month");
    command.examples(
        "tanji sales --key shop.pem",
        "tanji sales --month 2026-12 --csv --key reader.pem >sales.csv"
    );
    auto& options = command.run_with(list_sales);
    command.option("--day", &options.day, "default: today");
    command.option("--month", &options.month, "a whole month, such as 2026-12");
    command.option("--shop", &options.shop, "a shop of yours; default: the owner of --key");
    command.option("--csv", &options.csv, "for a spreadsheet");
}

}  // namespace tanji::tools
