#include "tools/cmd/tanjid/admin_commands.h"

#include "api/client/client.h"
#include "ledger/base/json.h"
#include "ledger/base/json_fields.h"
#include "ledger/base/time.h"
#include "node/base/file.h"
#include "node/permissions/permissions.h"
#include "node/setup/member_file.h"
#include "node/setup/tokens.h"
#include "node/storage/directory.h"
#include "tools/cmd/tanjid/commands.h"
#include "tools/cmd/tanjid/config_commands.h"

#include <algorithm>
#include <functional>
#include <iostream>
#include <map>
#include <memory>
#include <optional>

#include <CLI/CLI.hpp>
#include <fmt/format.h>
#include <fmt/ranges.h>
#include <unistd.h>

namespace tanji::node {
namespace {

struct AdminOptions {
    std::string url = "http://127.0.0.1:8462";
    bool json = false;  // print the node's answer unchanged
    // For transfer: a member or the number of a node; empty: the most complete voter.
    std::string to;
    std::string member;             // for ignore: a member or the number of a node
    std::uint64_t seconds = 3'600;  // for ignore
    std::string level;              // for log-level
    bool ready = false;             // for status: the exit status says whether the node is ready
};

constexpr int exit_not_ready = 3;
constexpr int exit_no_answer = 5;

std::string status_cell(const JsonValue* value) {
    if (value == nullptr || value->is_null()) {
        return "-";
    }
    if (const auto* number = value->integer()) {
        return std::to_string(*number);
    }
    if (const auto* text = value->string()) {
        return *text;
    }
    return value->boolean() != nullptr && *value->boolean() ? "yes" : "no";
}
std::string status_cell(const JsonValue& value, std::string_view name) {
    return status_cell(value.find(name));
}

// Aligns the rows as columns.
std::string aligned(const std::vector<std::vector<std::string>>& rows) {
    std::vector<std::size_t> widths;
    for (const auto& row : rows) {
        widths.resize(std::max(widths.size(), row.size()));
        for (std::size_t i = 0; i < row.size(); ++i) {
            widths[i] = std::max(widths[i], row[i].size());
        }
    }
    std::string text;
    for (const auto& row : rows) {
        std::string line;
        for (std::size_t i = 0; i < row.size(); ++i) {
            line += fmt::format("{:<{}}  ", row[i], widths[i]);
        }
        line.erase(line.find_last_not_of(' ') + 1);
        text += line + "\n";
    }
    return text;
}

std::string member_of(const JsonValue& status, const std::string& number) {
    const auto* nodes = status.find("nodes");
    if (nodes != nullptr && nodes->array() != nullptr) {
        for (const JsonValue& node : *nodes->array()) {
            if (status_cell(node, "node") == number) {
                return fmt::format("{} (node {})", status_cell(node, "member"), number);
            }
        }
    }
    return "unknown";
}

// A peer says which rules it knows when it answers this node's greeting.
std::string rules_of(const JsonValue& node) {
    const auto* rules = node.find("rules_known");
    return rules != nullptr && rules->is_null() ? "not said" : status_cell(rules);
}

std::string peers_of(const JsonValue& status) {
    std::vector<std::vector<std::string>> rows{
        {"node",
         "member",
         "role",
         "connected",
         "match",
         "lag",
         "clock ms",
         "cosigned",
         "version",
         "rules"}
    };
    const auto* nodes = status.find("nodes");
    if (nodes == nullptr || nodes->array() == nullptr) {
        return {};
    }
    for (const JsonValue& node : *nodes->array()) {
        const bool self = status_cell(node, "node") == status_cell(status, "node");
        rows.push_back({
            status_cell(node, "node"),
            status_cell(node, "member"),
            flag_of(node, "leader") ? "leader" : (flag_of(node, "voter") ? "follower" : "learner"),
            self ? "itself" : status_cell(node, "connected"),
            self ? status_cell(status, "durable_index") : status_cell(node, "match"),
            self ? "-" : status_cell(node, "lag"),
            status_cell(node, "clock_offset_ms"),
            status_cell(node, "cosigned_size"),
            self ? status_cell(status, "version") : status_cell(node, "program"),
            rules_of(node),
        });
        if (const auto* why = node.find("why"); why != nullptr && why->string() != nullptr) {
            rows.back().push_back(*why->string());
        }
    }
    if (std::ranges::any_of(rows, [&](const auto& row) { return row.size() > rows[0].size(); })) {
        rows[0].emplace_back("why");
    }
    return aligned(rows);
}

std::vector<std::string> messages_of(const JsonValue& status, std::string_view name) {
    std::vector<std::string> messages;
    const auto* found = status.find(name);
    if (found != nullptr && found->array() != nullptr) {
        for (const JsonValue& message : *found->array()) {
            messages.push_back(status_cell(&message));
        }
    }
    return messages;
}

std::string readiness_of(const JsonValue& status) {
    const std::vector<std::string> failed = messages_of(status, "failed");
    std::string text = failed.empty() ? "ready" : "NOT READY";
    for (const std::string& message : failed) {
        text += "\n           " + message;
    }
    return text;
}

// Empty while nobody has erased anything.
std::string erasure_of(const JsonValue& status) {
    const auto* erasure = status.find("erasure");
    const std::string until = erasure == nullptr ? "0" : status_cell(*erasure, "until");
    const std::string waits = erasure == nullptr ? "" : status_cell(*erasure, "waits");
    std::string text = until == "0" ? "" : fmt::format("erased     up to block {}\n", until);
    return waits.empty() ? text : text + fmt::format("erasure    {}\n", waits);
}

// Prints the answer, or the reason why there is none.
int print_reply(
    const AdminOptions& options,
    const Result<api::ClientReply>& reply,
    const std::function<std::string(const JsonValue&)>& message
) {
    if (!reply) {
        std::cerr << fmt::format("tanjid: {}: {}\n", options.url, reply.error().detail);
        return exit_no_answer;
    }
    const auto value = parse_tolerant_json(reply->body);
    if (reply->status != 200) {
        const std::string why = value ? status_cell(*value, "detail") : reply->body;
        std::cerr << fmt::format("tanjid: {} ({})\n", why, reply->status);
        return exit_refused;
    }
    if (options.json || !value) {
        std::cout << reply->body << "\n";
    } else {
        std::cout << message(*value);
    }
    return 0;
}

Result<api::ClientReply> query_node(
    const AdminOptions& options, std::string_view path, const std::optional<std::string>& body
) {
    TRY_ASSIGN(
        auto client, api::Client::open({.url = options.url, .timeout_ms = 10'000, .ca_file = {}})
    );
    return body ? client.post(path, "application/json", *body) : client.get(path);
}

std::string json_object(std::string_view name, const std::string& text) {
    JsonWriter out;
    out.open_object();
    write_text_or_null(out, name, text);
    return out.close_object().take();
}

int run_status(const AdminOptions& options) {
    const auto reply = query_node(options, "/admin/status", {});
    const int status =
        print_reply(options, reply, [&](const JsonValue&) { return status_table(reply->body); });
    if (status != 0 || !options.ready) {
        return status;
    }
    const auto read = parse_tolerant_json(reply->body);
    return read && messages_of(*read, "failed").empty() ? 0 : exit_not_ready;
}

int run_transfer(const AdminOptions& options) {
    return print_reply(
        options,
        query_node(options, "/admin/transfer", json_object("to", options.to)),
        [](const JsonValue& now) {
            return fmt::format(
                "{} (node {}) leads, term {}\n",
                status_cell(now, "member"),
                status_cell(now, "leader"),
                status_cell(now, "term")
            );
        }
    );
}

int run_drain(const AdminOptions& options) {
    return print_reply(options, query_node(options, "/admin/drain", "{}"), [](const JsonValue&) {
        return "draining: the node refuses new writes and no longer leads. It can be stopped "
               "now.\n";
    });
}

int run_log_level(const AdminOptions& options) {
    return print_reply(
        options,
        query_node(options, "/admin/log-level", json_object("level", options.level)),
        [](const JsonValue& now) {
            return fmt::format("log level {}\n", status_cell(now, "level"));
        }
    );
}

CLI::App* add_admin(
    CLI::App& app,
    int& status,
    const std::shared_ptr<AdminOptions>& options,
    const std::string& name,
    const std::string& what,
    int (*run)(const AdminOptions&)
) {
    auto* sub = app.add_subcommand(name, what);
    sub->add_option("--admin", options->url, "URL of a running node's admin listener")
        ->capture_default_str();
    sub->add_flag("--json", options->json, "print the node's answer as JSON");
    sub->callback([&status, options, run] { status = run(*options); });
    return sub;
}

// The data directory does not say in which time zone the ledger is.
std::string utc_text(TimeMs time) {
    return date_time_text(time / ms_per_s, 0, Precision::minutes) + " UTC";
}

int run_ignore(const AdminOptions& options) {
    JsonWriter body;
    body.open_object().member("member", options.member).member("seconds", options.seconds);
    const auto reply = query_node(options, "/admin/ignore", body.close_object().take());
    return print_reply(options, reply, [&](const JsonValue& now) {
        const JsonValue* until = now.find("until");
        if (until == nullptr || until->integer() == nullptr) {
            return fmt::format("this node accepts {} again\n", options.member);
        }
        const std::string end = utc_text(static_cast<TimeMs>(*until->integer()));
        return fmt::format("this node ignores {} until {}\n", options.member, end);
    });
}

Status check_directory(const TokenOptions& options) {
    if (!exists(DataDirectory{.path = options.data_dir}.identity())) {
        return refuse(
            ErrorCode::not_found, "{} is not the data directory of a node", options.data_dir
        );
    }
    return {};
}

// In a data directory of an older version the list is missing until the node has started once.
Status check_member(const TokenOptions& options) {
    TRY_ASSIGN(const auto known, read_known_members(options.data_dir));
    if (known && std::ranges::find(*known, options.member) == known->end()) {
        return refuse(
            ErrorCode::not_found,
            "there is no member {}; the members are: {}",
            options.member,
            fmt::join(*known, ", ")
        );
    }
    return {};
}

}  // namespace

std::string status_table(const std::string& body) {
    const auto read = parse_tolerant_json(body);
    if (!read) {
        return body + "\n";
    }
    const JsonValue& status = *read;
    std::string text = fmt::format(
        "node       {} {}, {} of term {}\n",
        status_cell(status, "node"),
        status_cell(status, "member"),
        status_cell(status, "role"),
        status_cell(status, "term")
    );
    text += fmt::format("leader     {}\n", member_of(status, status_cell(status, "leader")));
    text += fmt::format(
        "blocks     last {}, committed {}, applied {}\n",
        status_cell(status, "last_index"),
        status_cell(status, "committed_index"),
        status_cell(status, "applied_index")
    );
    text += fmt::format(
        "leaves     {}, certified {}\n",
        status_cell(status, "size"),
        status_cell(status, "certified_size")
    );
    text += erasure_of(status);
    const std::string readiness = readiness_of(status);
    text += fmt::format("readiness  {}\n", readiness);
    if (const auto* quarantine = status.find("quarantine");
        quarantine != nullptr && !quarantine->is_null()) {
        text += fmt::format(
            "quarantine {}: {}\n",
            status_cell(*quarantine, "reason"),
            status_cell(*quarantine, "detail")
        );
    }
    for (const std::string& warning : messages_of(status, "warnings")) {
        if (!readiness.contains(warning)) {
            text += fmt::format("warning    {}\n", warning);
        }
    }
    return text + "\n" + peers_of(status);
}

void add_operating(CLI::App& app, int& status) {
    const auto options = std::make_shared<AdminOptions>();
    const auto add = [&](const std::string& name, const std::string& what, auto run) {
        return add_admin(app, status, options, name, what, run);
    };
    add("status", "show the state of a running node and of the nodes it knows", run_status)
        ->add_flag("--ready", options->ready, "exit with 3 unless the node is ready");
    add("transfer", "transfer leadership to another node", run_transfer)
        ->add_option(
            "MEMBER",
            options->to,
            "the new leader: a member or node number; default: the node with the most complete "
            "log"
        );
    add("drain", "prepare a stop: refuse new writes and give up leadership", run_drain);
    auto* ignore = add("ignore", "shut out a faulty member's nodes for a while", run_ignore);
    ignore->add_option("MEMBER", options->member, "a member or node number")->required();
    const std::map<std::string, std::uint64_t> units = {
        {"s", 1}, {"m", 60}, {"h", 3'600}, {"d", 86'400}
    };
    ignore->add_option("--for", options->seconds, "such as 15m or 2d; default: 1h; 0s ends it")
        ->transform(
            CLI::AsNumberWithUnit(units, CLI::AsNumberWithUnit::UNIT_REQUIRED).description("")
        )
        ->type_name("DURATION");
    add("log-level", "change the log level until the next start", run_log_level)
        ->add_option("LEVEL", options->level, "debug, info, warn, error")
        ->required();
}

int run_token_add(const TokenOptions& options) {
    auto good = check_directory(options);
    if (good) {
        good = check_member(options);
    }
    if (!good) {
        return log_message(exit_refused, good.error().detail);
    }
    create_for_owner_of(options.data_dir);
    const TimeMs until = now_ms() + options.days * ms_per_day;
    const auto token = add_token(options.file(), options.member, options.scopes, until);
    if (!token) {
        return log_message(exit_refused, token.error().detail);
    }
    std::cout << *token << "\n";
    if (isatty(STDOUT_FILENO) == 1) {
        std::cerr << fmt::format(
            "this token is shown only once; valid until {}; a running node accepts it already\n",
            utc_text(until)
        );
    }
    return 0;
}

int run_token_list(const TokenOptions& options) {
    if (const auto good = check_directory(options); !good) {
        return log_message(exit_refused, good.error().detail);
    }
    const auto tokens = read_tokens(options.file());
    if (!tokens) {
        return log_message(exit_refused, tokens.error().detail);
    }
    for (const auto& token : *tokens) {
        std::cout << fmt::format(
            "{}  {}  {}  until {}{}\n",
            token.id,
            token.member,
            fmt::join(token.scopes, ","),
            utc_text(token.expires_ms),
            token.expires_ms <= now_ms() ? "  expired" : ""
        );
    }
    return 0;
}

int run_token_revoke(const TokenOptions& options) {
    if (const auto good = check_directory(options); !good) {
        return log_message(exit_refused, good.error().detail);
    }
    create_for_owner_of(options.data_dir);
    const auto revoked = revoke_token(options.file(), options.id);
    if (!revoked) {
        return log_message(exit_refused, revoked.error().detail);
    }
    std::cout << fmt::format(
        "revoked {} of {} ({}): a running node refuses it from now on\n",
        revoked->id,
        revoked->member,
        fmt::join(revoked->scopes, ", ")
    );
    return 0;
}

void add_token(CLI::App& app, int& status) {
    const auto token = std::make_shared<TokenOptions>();
    auto* sub =
        app.add_subcommand("token", "manage the tokens with which members read from this node");
    sub->require_subcommand(1);
    auto* add = sub->add_subcommand("add", "make a token and show it once");
    add->add_option("--member", token->member, "member that reads with it")->required();
    add->add_option("--scope", token->scopes, "read, stream, report, money");
    add->add_option("--days", token->days, "days until it expires")->check(CLI::Range(1, 365));
    add->callback([&status, token] { status = run_token_add(*token); });
    auto* list = sub->add_subcommand("list", "list the tokens");
    list->callback([&status, token] { status = run_token_list(*token); });
    auto* revoke = sub->add_subcommand("revoke", "revoke a token");
    revoke->add_option("ID", token->id, "as `tanjid token list` shows it")->required();
    revoke->callback([&status, token] { status = run_token_revoke(*token); });
    for (auto* each : {add, list, revoke}) {
        add_data_dir(*each, token->data_dir);
    }
}

}  // namespace tanji::node
