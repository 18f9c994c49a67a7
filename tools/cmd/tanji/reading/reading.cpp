#include "tools/cmd/tanji/reading/reading.h"

#include "ledger/base/json.h"
#include "node/version/version.h"
#include "tools/cmd/tanji/activities/activities.h"
#include "tools/cmd/tanji/activities/row_list.h"
#include "tools/cmd/tanji/check/check.h"
#include "tools/cmd/tanji/command/publication.h"
#include "tools/cmd/tanji/command/submit.h"
#include "tools/cmd/tanji/remote/credentials.h"
#include "tools/cmd/tanji/remote/print.h"
#include "tools/cmd/terminal/subcommand.h"
#include "tools/lib/base/files.h"
#include "tools/lib/client/remote.h"
#include "tools/lib/trust/anchor_trust.h"

#include <algorithm>
#include <array>
#include <functional>
#include <iterator>
#include <set>
#include <utility>

#include <fmt/ranges.h>

namespace tanji::tools {
namespace {

// tanji reads

// What the nodes have answered so far.
struct ReadsOfNodes {
    JsonValue::Array reads;
    std::set<std::string> members;  // whose nodes have answered
    std::set<std::string> others;   // whose nodes have lists, too
    bool has_more = false;
};

std::vector<std::string> urls_of(const std::string& nodes) {
    std::vector<std::string> urls;
    for (std::size_t begin = 0; begin <= nodes.size();) {
        const std::size_t end = std::min(nodes.find(',', begin), nodes.size());
        urls.push_back(nodes.substr(begin, end - begin));
        begin = end + 1;
    }
    return urls;
}

std::string account_to_show(const CliContext& tool, Remote& remote, const ReadsOptions& options) {
    std::string account = options.account;
    if (account.empty() && !tool.key_file.empty()) {
        const auto key = load_key(tool.key_file);
        account = account_of_key(fetch_ledger_info(remote).ledger, key.id()).value_or("");
    }
    if (!UserId::from_hex(account)) {
        fail(
            "choose an account with --account: its id has 32 hexadecimal digits, and none was "
            "remembered for --key"
        );
    }
    return account;
}

// Adds all that one node has shown.
void read_from_node(const CliContext& tool, const ReadsOptions& options, ReadsOfNodes& answers) {
    Remote remote(tool);
    const std::string account = account_to_show(tool, remote, options);
    const Fields fields = grant_by_key(tool, remote, account, "account");
    const std::string first = "/v1/accounts/" + account + "/reads?limit=500";
    for (std::string cursor;;) {
        const auto page = remote.get_json(
            cursor.empty() ? first : first + "&cursor=" + query_value(cursor), fields
        );
        const std::string member = text_of(page, "node_member");
        for (JsonValue read : list_of(page, "data")) {
            if (auto* object = std::get_if<JsonValue::Object>(&read.value)) {
                object->push_back({"node_member", JsonValue{member}});
            }
            answers.reads.push_back(std::move(read));
        }
        answers.members.insert(member);
        const std::vector<std::string> others = words_of(page, "other_nodes");
        answers.others.insert(others.begin(), others.end());
        answers.has_more = answers.has_more || flag_of(page, "reads_more");
        cursor = text_of(page, "next");
        if (cursor.empty()) {
            return;
        }
    }
}

TimeMs first_read_at(const JsonValue& read) {
    return static_cast<TimeMs>(number_of(read, "time"));
}
std::pair<TimeMs, std::string> order_of(const JsonValue& read) {
    return {first_read_at(read), text_of(read, "node_member")};
}

std::vector<std::string> reads_row(const JsonValue& read) {
    const std::string made_by = text_of(read, "token_by");
    const std::string batch = text_of(read, "batch");
    return {
        local_time_text(first_read_at(read)),
        text_of(read, "member") + (made_by.empty() ? "" : ", with a token made by " + made_by),
        text_of(read, "task"),
        text_of(read, "what"),
        std::to_string(number_of(read, "times")),
        batch.empty() ? text_of(read, "redemption") : batch,
        text_of(read, "node_member"),
    };
}

void print_missing(const CliContext& tool, const ReadsOfNodes& answers) {
    std::vector<std::string> left;
    std::ranges::set_difference(answers.others, answers.members, std::back_inserter(left));
    if (!left.empty()) {
        tool.log_info(fmt::format(
            "Each node lists only its own answers. Not asked: {}. Name their nodes with --node "
            "URL,URL",
            fmt::join(left, ", ")
        ));
    }
    if (answers.has_more) {
        tool.log_info("A node has not looked into all batches yet: ask again");
    }
}

struct ShowOptions {
    std::string kind;
    std::string id;
    std::vector<std::string> filters;
    std::string draw_key;  // for a sample: file of the key with which the draw key was added
    std::uint32_t limit = 50;
};

struct Kind {
    std::string_view name;
    std::string_view one;   // route of one object; its id follows
    std::string_view many;  // route of the list, or empty
};
constexpr std::array<Kind, 24> kinds{{
    {"account", "/v1/accounts/", ""},
    {"anchor", "/v1/anchors/", "/v1/anchors"},
    {"batch", "/v1/activities/", "/v1/activities"},
    {"block", "/v1/blocks/", "/v1/blocks"},
    {"checkpoint", "/v1/checkpoints/", "/v1/checkpoints"},
    {"class", "/v1/classes/", "/v1/classes"},
    {"clearing", "/v1/clearing", ""},
    {"command", "/v1/commands/", ""},
    {"envelope", "/", ""},  // a file
    {"factors", "/v1/factors/", "/v1/factors"},
    {"figure", "", "/v1/figures"},
    {"inventory", "/v1/inventories/", "/v1/inventories"},
    {"leaf", "/v1/leaves/", "/v1/leaves"},
    {"member", "/v1/members/", "/v1/members"},
    {"methodology", "/v1/methodologies/", "/v1/methodologies"},
    {"obligation", "", "/v1/obligations"},
    {"offer", "/v1/offers/", "/v1/offers"},
    {"programme", "/v1/programmes/", "/v1/programmes"},
    {"record", "/v1/records/", ""},
    {"redemption", "/v1/redemptions/", "/v1/redemptions"},
    {"retirement", "/v1/retirements/", "/v1/retirements"},
    {"sample", "/v1/activities/", ""},
    {"scheme", "/", "/v1/schemes"},  // taken from the list
    {"voucher", "/v1/vouchers/", ""},
}};

// Also accepts the plural: `offers`, `batches`.
bool is_named(const Kind& kind, std::string_view name) {
    if (kind.name == "inventory" && name == "inventories") {
        return true;
    }
    return name.starts_with(kind.name) &&
           (name == kind.name || name.substr(kind.name.size()) == "s" ||
            name.substr(kind.name.size()) == "es");
}

Kind find_kind(std::string_view name, bool one) {
    std::vector<std::string> names;
    for (const Kind& kind : kinds) {
        if (!(one ? kind.one : kind.many).empty()) {
            if (is_named(kind, name)) {
                return kind;
            }
            names.emplace_back(kind.name);
        }
    }
    const auto like = closest_match(name, names);
    fail(
        "there is no kind of object called {}{}",
        name,
        like ? "; did you mean " + *like + "?" : fmt::format(": {}", fmt::join(names, ", "))
    );
}

// The filters as a query that begins with `mark`. Fails if one is malformed.
std::string query_of(const std::vector<std::string>& filters, char mark) {
    std::string query;
    for (const std::string& filter : filters) {
        const std::size_t equals = filter.find('=');
        if (equals == std::string::npos) {
            fail("--filter {}: expected name=value", filter);
        }
        query += query.empty() ? mark : '&';
        query += filter.substr(0, equals) + '=' +
                 query_value(std::string_view(filter).substr(equals + 1));
    }
    return query;
}

// The header fields that the node needs to show this object.
Fields fields_for(CliContext& tool, Remote& remote, const Kind& kind, const ShowOptions& options) {
    if (kind.name == "record") {
        return Fields{{"Tanji-Purpose", "tanji show"}};
    }
    if (kind.name == "account" || kind.name == "redemption") {
        return grant_by_key(
            tool, remote, kind.name == "account" ? options.id : std::string(), "account"
        );
    }
    return Fields{};
}

// The header fields for a list. A holder needs a read grant to list its own redemptions.
Fields fields_for_list(
    CliContext& tool, Remote& remote, const Kind& kind, const ShowOptions& options
) {
    constexpr std::string_view of_account = "account=";
    for (const std::string& filter : options.filters) {
        if (kind.name == "redemption" && filter.starts_with(of_account)) {
            return grant_by_key(tool, remote, filter.substr(of_account.size()), "account");
        }
    }
    return Fields{};
}

// Says in which row of a file the record was, if this machine has imported it.
void print_source_row(const CliContext& tool, const std::string& record) {
    const std::size_t slash = record.find('/');
    const auto rows = rows_of_batch(record.substr(0, slash));
    const auto number =
        parse_amount(slash == std::string::npos ? "" : std::string_view(record).substr(slash + 1));
    const auto row = number ? rows.find(static_cast<std::uint32_t>(*number)) : rows.end();
    if (row != rows.end()) {
        tool.log_info("from " + location_text(row->second));
    }
}

void show_scheme(const CliContext& tool, const std::string& name) {
    for (const JsonValue& each : Remote(tool).get_list("/v1/schemes")) {
        if (text_of(each, "scheme") == name) {
            return tool.json ? tool.print(to_canonical_text(each))
                             : print_value(tool, scheme_as_published(each), "");
        }
    }
    fail(Exit::not_found, tr("there is no scheme {}", name), "not_found");
}

// `1 points for 2 g, which is 100.00 CNY a tonne`. `terms` has the rate.
Message rate_and_price(const JsonValue& programme, const JsonValue& terms) {
    const JsonValue* rate = terms.find("rate");
    const JsonValue* clearing = programme.find("clearing");
    if (rate == nullptr || clearing == nullptr || amount_of(*rate, "grams") == 0) {
        return {};
    }
    const Amount points = amount_of(*rate, "points");
    const Amount grams = amount_of(*rate, "grams");
    constexpr Int128 price_max = Int128{amount_max} * amount_max / grams_per_tonne;
    const Int128 price = Int128{points} * amount_of(*clearing, "micro_per_point");
    return tr(
        "{} for every {} g, which is {} {} a tonne",
        points == 1 ? tr("1 point") : tr("{} points", with_separators(points)),
        with_separators(grams),
        price <= price_max ? exact_money(price * grams_per_tonne / grams) : "∞",
        text_of(*clearing, "currency")
    );
}

void print_rates(const CliContext& tool, const JsonValue& programme, bool is_present) {
    const Message rate = rate_and_price(programme, programme);
    tool.out << '\n';
    tool.print(is_present ? tr("today: {}", rate) : rate);
    for (const JsonValue& coming : list_of(programme, "coming")) {
        tool.print(
            tr("from {}: {}", text_of(coming, "earns_from"), rate_and_price(programme, coming))
        );
    }
}

void print_shortfalls(const CliContext& tool, const JsonValue& account) {
    for (const JsonValue& purse : list_of(account, "points")) {
        if (const Amount shortfall = amount_of(purse, "shortfall"); shortfall > 0) {
            tool.out << '\n';
            tool.print(
                tr("Points of {} were revoked after they were spent or reserved. The next {} "
                   "points make up for them. No money is owed.",
                   text_of(purse, "programme"),
                   with_separators(shortfall))
            );
        }
    }
}

void show(CliContext& tool, const ShowOptions& options) {
    const auto kind = find_kind(options.kind, true);
    const bool alone = !kind.one.ends_with('/');
    if (options.id.empty() != alone) {
        const std::string name(kind.name);
        if (alone) {
            fail("there is only one {}: leave out the ID", name);
        }
        fail("say which {}: give its {}", name, name == "envelope" ? "file" : "ID");
    }
    if (kind.name == "envelope") {
        return show_envelope(tool, options.id);
    }
    if (kind.name == "scheme") {
        return show_scheme(tool, options.id);
    }
    if (kind.name == "sample") {
        return show_sample(tool, options.id, options.draw_key);
    }
    const auto query = query_of(options.filters, '?');
    Remote remote(tool);
    const auto fields = fields_for(tool, remote, kind, options);
    const auto reply = try_call([&] {
        return remote.get_text(std::string(kind.one) + options.id + query, fields);
    });
    if (!reply && kind.name == "account" &&
        (reply.error().code == "authentication_required" || reply.error().code == "grant_invalid"
        )) {
        tool.log_info(
            tr("an account needs its holder's key with --key, or its custodian's token with "
               "--token-file")
        );
    }
    const std::string text = unwrap(reply);
    const auto value = parse_tolerant_json(text);
    if (tool.json || !value) {
        tool.print(text);
    } else if (kind.name == "account") {
        print_account(tool, *value);
        print_shortfalls(tool, *value);
    } else if (kind.name == "programme") {
        print_value(tool, *value, "");
        print_rates(tool, *value, !is_ref(options.id));
    } else {
        print_value(tool, *value, "");
    }
    if (kind.name == "record") {
        print_source_row(tool, options.id);
    }
}

void list(CliContext& tool, const ShowOptions& options) {
    const auto kind = find_kind(options.kind, false);
    const auto filters = query_of(options.filters, '&');
    const std::string target = fmt::format(
        "{}?limit={}{}", kind.many, std::min<std::uint32_t>(options.limit, 500), filters
    );
    Remote remote(tool);
    const auto fields = fields_for_list(tool, remote, kind, options);
    JsonValue::Array all;
    for (std::string cursor;;) {
        const auto page = remote.get_json(
            cursor.empty() ? target : target + "&cursor=" + query_value(cursor), fields
        );
        const JsonValue* data = page.find("data");
        if (data == nullptr || data->array() == nullptr) {
            break;
        }
        all.insert(all.end(), data->array()->begin(), data->array()->end());
        cursor = text_of(page, "next");
        if (cursor.empty() || all.size() >= options.limit) {
            break;
        }
    }
    all.resize(std::min<std::size_t>(all.size(), options.limit));
    if (!tool.json) {
        if (kind.name == "scheme") {
            std::ranges::transform(all, all.begin(), scheme_as_published);
        }
        print_list(tool, all);
        return;
    }
    for (const JsonValue& element : all) {
        tool.print(to_canonical_text(element));
    }
}

void status(CliContext& tool) {
    Remote remote(tool);
    const auto text = remote.get_text("/v1/ledger");
    const auto value = parse_tolerant_json(text);
    if (tool.json || !value) {
        tool.print(text);
        return;
    }
    const std::uint64_t size = number_of(*value, "size");
    const std::uint64_t certified = number_of(*value, "certified_size");
    tool.out << to_table(
        {{"node", remote.url()},
         {"ledger", text_of(*value, "ledger")},
         {"origin", text_of(*value, "origin")},
         {"rules", fmt::to_string(number_of(*value, "rules"))},
         {"leaves", with_separators(static_cast<std::int64_t>(size))},
         {"certified",
          size == certified ? "all" : with_separators(static_cast<std::int64_t>(certified))},
         {"ledger time", local_time_text(static_cast<TimeMs>(number_of(*value, "time")))},
         {"demo", flag_of(*value, "demo") ? "yes: the data is synthetic or shifted" : "no"}}
    );
}

void register_show(Group& top) {
    Subcommand command = top.add("show", "show one object");
    command.examples(
        "tanji show batch 01a1fb67180070008000000000000002",
        "tanji show account a1a1a1a1a1a1a1a1a1a1a1a1a1a1a1a1 --key holder.pem",
        "tanji show clearing --filter member=shop --token-file shop.token"
    );
    auto& options = command.run_with(show);
    command.option("KIND", &options.kind, "account, offer, redemption, leaf, …").required();
    command.option("ID", &options.id, "not needed for clearing");
    command.option("--filter", &options.filters, "a query parameter of the API, as name=value");
    command.option(
        "--draw-key",
        &options.draw_key,
        "for a sample: key with which tanji key draw was run, if it is not --key"
    );
}

void register_list(Group& top) {
    Subcommand command = top.add("list", "list batches, offers, redemptions and other objects");
    command.examples(
        "tanji list batch --filter state=issued",
        "tanji list offers --filter merchant=shop --filter open=true"
    );
    auto& options = command.run_with(list);
    command.option("KIND", &options.kind, "batch, offers, redemptions, …").required();
    command.option("--filter", &options.filters, "a query parameter of the API, as name=value");
    command.option("--limit", &options.limit, "most objects to list");
}

void register_show_reads(Group& top) {
    Subcommand command = top.add("reads", "list the members that accessed an account");
    command.examples(
        "tanji reads --key holder.pem",
        "tanji reads --key holder.pem --node https://a.example,https://b.example"
    );
    auto& options = command.run_with(show_reads);
    command.option("--account", &options.account, "the holder's account, for --key");
}

void register_fetch_receipt(Group& top) {
    Subcommand command = top.add("receipt", "download the receipt for a command or record");
    command.examples("tanji receipt 01a1fb67180070008000000000000002 --record 17 --save ride.json");
    auto& options = command.run_with(fetch_receipt);
    command.option("ID", &options.id).required();
    command.option(
        "--record",
        &options.record,
        "number of a record; a token or the holder's --key adds its content"
    );
    command.option("--account", &options.account, "the holder's account, for --key");
    command.option(
        "--upgrade",
        &options.upgrade,
        "wait for the quorum; exit status 7 if it did not sign in time"
    );
    command.option(
        "--anchored",
        &options.anchored,
        "add the anchors that cover it; exit status 7 if there is none yet"
    );
    command.option("--sealed", &options.sealed, "add SM2 seals; exit status 7 if one is missing");
    add_anchors_options(command, options.anchors);
    command.option(
        "--save", &options.save, "file for the receipt; the ending .tlog-proof selects that format"
    );
}

}  // namespace

void show_reads(CliContext& tool, const ReadsOptions& options) {
    ReadsOfNodes answers;
    std::optional<CliError> silent;
    for (const std::string& url : urls_of(tool.node)) {
        CliContext asking = tool;
        asking.node = url;
        const auto asked = try_call([&] { return read_from_node(asking, options, answers); });
        if (!asked && asked.error().cause != Exit::unavailable) {
            throw asked.error();
        }
        if (!asked) {
            silent = asked.error();
        }
    }
    if (answers.members.empty() && silent) {
        throw *silent;
    }
    std::ranges::sort(answers.reads, std::greater(), order_of);
    if (answers.reads.empty() && !tool.json) {
        tool.log_info("nobody else has read this account there");
    } else {
        print_rows(
            tool, {"FIRST", "WHO", "AS", "READ", "TIMES", "WHERE", "NODE"}, answers.reads, reads_row
        );
    }
    print_missing(tool, answers);
    // The list is not complete.
    if (silent) {
        throw *silent;
    }
}

void version(CliContext& tool) {
    const std::string_view number = program_version();
    if (tool.json) {
        tool.print(fmt::format(R"({{"program":"tanji","version":"{}"}})", number));
    } else {
        tool.print(fmt::format("tanji {}", number));
    }
}

void register_reading(Group& top) {
    register_show(top);
    register_list(top);
    register_show_reads(top);
    register_fetch_receipt(top);
    top.add("status", "show a node's ledger, size and rules version")
        .examples("tanji status")
        .run(status);
    top.add("version", "print the version").examples("tanji version").run(version);
}

}  // namespace tanji::tools
