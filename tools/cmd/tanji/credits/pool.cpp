#include "tools/cmd/tanji/credits/pool.h"

#include "ledger/base/text.h"
#include "ledger/log/command.h"
#include "tools/cmd/tanji/command/sending.h"
#include "tools/cmd/tanji/remote/credentials.h"
#include "tools/lib/base/files.h"
#include "tools/lib/client/present_members.h"
#include "tools/lib/table/csv.h"
#include "tools/lib/table/table.h"

#include <algorithm>
#include <map>
#include <set>
#include <sstream>

namespace tanji::tools {
namespace {

constexpr std::size_t consideration_bytes_max = 128;

struct PoolOptions {
    std::string list;
    std::string consent;
    std::string consideration;
    std::vector<std::string> other_keys;
    std::string gateway;
    std::string api_key_file;
    std::string out;
    bool dry_run = false;
};

// Ignores letter case, and the blanks and text markers that spreadsheets put around a cell.
std::optional<UserId> account_in_cell(std::string_view cell) {
    std::string digits = lowercase(cell);
    for (const std::string_view noise : {" ", "\t", "\u00a0", "\u3000", "'", "\"", "="}) {
        for (auto at = digits.find(noise); at != std::string::npos; at = digits.find(noise, at)) {
            digits.erase(at, noise.size());
        }
    }
    return UserId::from_hex(digits);
}

// Reads the whole list before anything is sent, because an assignment cannot be undone.
std::set<UserId> read_pool_list(const std::string& file) try {
    table::Wanted wanted;
    for (const char* name : {"account", "account id", "账户", "账号", "碳账户", "column 1"}) {
        wanted.columns.push_back({name});
    }
    const auto list = table::Table::open(file, wanted);
    if (!list) {
        throw table::ReadError(list.error());
    }
    const std::size_t column = list->column_index(wanted.columns.at(list->variant()).front());
    std::set<UserId> accounts;
    Message faults;
    table::Row row;
    for (const table::RowsPtr rows = list->rows(); rows->next(row);) {
        const Message gap(faults.empty() ? "" : "\n");
        if (row.is_hidden) {
            faults += gap + tr("line {} is hidden by a filter: show it or delete it", row.line);
        } else if (row.cells.empty()) {
            faults += gap + tr("line {}: {}", row.line, row.read_error);
        } else if (const auto account = account_in_cell(row.cells.at(column))) {
            accounts.insert(*account);
        } else {
            faults +=
                gap +
                tr("line {} has no account: the column \"account\" needs 32 hexadecimal digits",
                   row.line);
        }
    }
    if (!faults.empty()) {
        throw table::ReadError(faults);
    }
    return accounts;
} catch (const table::ReadError& error) {
    fail(Exit::usage, Message(file + ": ") + error.message);
}

class PoolRun {
public:
    PoolRun(const CliContext& tool, const PoolOptions& options)
        : tool_(tool),
          options_(options),
          keys_(load_keys(tool, options.other_keys)),
          reader_(AuthorisedReader::open(tool)),
          facts_(fetch_ledger_info(reader_.remote())),
          journal_(std::filesystem::path(options.out) / "journal") {
        const JsonValue row = reader_.get("/v1/keys/" + keys_.front().id().hex());
        member_ = text_of(row, "owner");
        const auto key = read_key(row, member_);
        if (!key.command || !key.valid_at(ledger_now_ms())) {
            fail("{} is not a valid command key of {}", tool.key_file, member());
        }
        if (!options.gateway.empty()) {
            CliContext other = tool;
            other.node = options.gateway;
            other.token_file = options.api_key_file;
            gateway_.emplace(other);
        }
    }

    const std::string& member() const { return member_; }

    void resume() {
        for (const std::string& name : file_names(journal_)) {
            if (name.ends_with(".sent") && !options_.dry_run) {
                std::istringstream lines(read_file(journal_ / name));
                for (std::string line; std::getline(lines, line);) {
                    group_.push_back(unwrap(Exit::usage, ledger::read_envelope(line)));
                }
                send(journal_ / name);
            }
        }
    }

    void pool_signed() {
        for (std::string after = "0"; gateway_ && !after.empty();) {
            const JsonValue page =
                gateway_->get_json("/v1/pooling/assignments?after=" + query_value(after));
            for (const JsonValue& given : list_of(page, "data")) {
                auto envelope = unwrap(Exit::unproven, ledger::read_envelope(Json(given).text()));
                check_assignment(envelope);
                add(std::move(envelope));
            }
            flush();
            after = text_of(page, "next");
        }
    }

    void pool_keyless(const std::set<UserId>& accounts, const Hash& consent) {
        Progress progress(tool_, "pooling", "accounts", accounts.size());
        std::uint64_t done = 0;
        for (const UserId& account : accounts) {
            const JsonValue view = keyless_account(account.hex());
            for (const JsonValue& credits : list_of(view, "credits")) {
                const Json body = json_object({
                    {"account", account.hex()},
                    {"to", member()},
                    {"class", text_of(credits, "class")},
                    {"amount", text_of(credits, "held")},
                    {"purpose", "assign"},
                    {"consent", consent.hex()},
                    {"consideration", options_.consideration},
                    {"instruction", consent.hex()},
                });
                if (amount_of(credits, "held") > 0) {
                    add(sign(compose("credit.assign", facts_, body), std::span(keys_).subspan(1)));
                }
            }
            progress.at(++done);
        }
        flush();
    }

    // A run without a list must not overwrite what the list's run skipped.
    std::filesystem::path skipped_path() const {
        return journal_.parent_path() /
               (options_.list.empty() ? "skipped-gateway.csv" : "skipped.csv");
    }

    // `pooled.csv` covers all runs with this folder, and the skipped accounts only this one.
    void write_tables() const {
        std::set<std::string> rows;
        for (const std::string& name : file_names(journal_)) {
            std::istringstream lines(name.ends_with(".done") ? read_file(journal_ / name) : "");
            for (std::string line; std::getline(lines, line);) {
                rows.insert(line + '\n');
            }
        }
        const auto pooled = fmt::format("account,class,grams,command\n{}", fmt::join(rows, ""));
        save_file(journal_.parent_path() / "pooled.csv", pooled, true);
        save_file(skipped_path(), "account,reason\n" + skipped_, true);
    }

    // Returns whether nothing was skipped.
    bool print_summary() const {
        Json skipped = json_object({});
        for (const auto& [reason, count] : reasons_) {
            skipped.add(reason, count);
            tool_.log_info(tr("skipped {}: {}", count, reason));
        }
        const std::string grams = with_separators(grams_);
        if (tool_.json) {
            const Json sums = json_object(
                {{"grams", json_amount(grams_)}, {"assignments", applied_}, {"skipped", skipped}}
            );
            tool_.print(sums.text());
        } else if (options_.dry_run) {
            tool_.print(tr("would pool {} g in {} assignments", grams, applied_));
        } else {
            tool_.print(tr("pooled {} g in {} assignments", grams, applied_));
        }
        return reasons_.empty();
    }

private:
    static ledger::Command command_in(const ledger::Envelope& envelope) {
        return unwrap(Exit::unproven, ledger::read_command(envelope.payload));
    }

    // The command key must not sign whatever a gateway sends. Without an instruction, the ledger
    // requires the holder's own signature.
    void check_assignment(const ledger::Envelope& envelope) const {
        const ledger::Command command = command_in(envelope);
        const JsonValue& body = command.body;
        if (command.type != "credit.assign" || command.ledger != facts_.ledger ||
            text_of(body, "to") != member() || !text_of(body, "instruction").empty() ||
            !UserId::from_hex(text_of(body, "account"))) {
            not_proven(
                "the gateway sent a command that is not a user's assignment to {}", member()
            );
        }
    }

    void skip(const std::string& account, const std::string& reason) {
        skipped_ += table::csv_field(account) + ',' + table::csv_field(reason) + '\n';
        ++reasons_[reason];
    }

    // Null if the custodian cannot sign for it.
    JsonValue keyless_account(const std::string& account) {
        auto view = try_call([&] { return reader_.get("/v1/accounts/" + account); });
        if (!view && view.error().code != "forbidden" && view.error().cause != Exit::not_found) {
            throw std::move(view.error());
        }
        if (!view || text_of(*view, "custodian") != member() || text_of(*view, "kind") != "user") {
            skip(account, "account_unknown");
        } else if (text_of(*view, "state") != "open") {
            skip(account, "account_" + text_of(*view, "state"));
        } else if (!list_of(*view, "keys").empty()) {
            skip(account, "account_has_keys");
        } else {
            return *std::move(view);
        }
        return {};
    }

    void add(ledger::Envelope envelope) {
        if (options_.dry_run) {
            grams_ += amount_of(command_in(envelope).body, "amount");
            ++applied_;
            return;
        }
        group_.push_back(std::move(envelope));
        if (group_.size() == commands_per_request) {
            flush();
        }
    }

    void flush() {
        if (group_.empty()) {
            return;
        }
        std::string lines;
        for (const ledger::Envelope& envelope : group_) {
            lines += to_text(envelope) + '\n';
        }
        const auto file = journal_ / (new_id(now_ms()).hex() + ".sent");
        save_file(file, lines, true);
        send(file);
    }

    void send(const std::filesystem::path& file) {
        const auto replies = deliver_group(tool_, reader_.remote(), facts_, group_, keys_[0]);
        std::string rows;
        std::vector<Json> outcomes;  // of what phones signed
        for (std::size_t i = 0; i < replies.size(); ++i) {
            const ledger::Command command = command_in(group_[i]);
            const std::string id = command.id.hex();
            const std::string account = text_of(command.body, "account");
            const bool is_keyless = !text_of(command.body, "instruction").empty();
            if (replies[i].status >= 500) {  // the outcome is unknown, so the group stays saved
                fail(Exit::unavailable, Message(replies[i].detail), replies[i].code);
            }
            if (replies[i].applied()) {
                const Amount grams = amount_of(command.body, "amount");
                const std::string credit_class = text_of(command.body, "class");
                rows += fmt::format("{},{},{},{}\n", account, credit_class, grams, id);
                grams_ += grams;
                ++applied_;
            } else if (replies[i].code != "command_expired") {  // which is signed anew
                skip(account, replies[i].code);
            }
            if (!is_keyless && replies[i].code != "command_too_old") {  // its outcome is unknown
                outcomes.push_back(json_object({{"id", id}, {"applied", replies[i].applied()}}));
            }
        }
        write_file(std::filesystem::path(file).replace_extension(".done"), rows, true);
        if (gateway_ && !outcomes.empty()) {
            const Json body = json_object({{"outcomes", outcomes}});
            const Reply reply = gateway_->post("/v1/pooling/outcomes", "application/json", body);
            if (!reply.ok()) {
                throw problem_of(reply);
            }
        }
        std::error_code ignored;  // resending it changes nothing
        std::filesystem::remove(file, ignored);
        group_.clear();
        // Each refusal is a leaf, so a wrong cosigner or a reached limit must not cost thousands.
        if (rows.empty() && outcomes.empty() && replies.size() == commands_per_request &&
            replies[0].code != "command_expired") {
            fail(Exit::refused, Message(replies[0].detail), replies[0].code);
        }
    }

    const CliContext& tool_;
    const PoolOptions& options_;
    std::vector<SigningKey> keys_;
    AuthorisedReader reader_;
    LedgerInfo facts_;
    std::filesystem::path journal_;
    std::string member_;
    std::optional<Remote> gateway_;
    std::vector<ledger::Envelope> group_;
    Int128 grams_ = 0;
    std::size_t applied_ = 0;
    std::string skipped_;
    std::map<std::string, std::size_t> reasons_;
};

void pool_credits(CliContext& tool, const PoolOptions& options) {
    const bool has_list = !options.list.empty();
    if (options.gateway.empty() ? !has_list : options.api_key_file.empty()) {
        fail("give a LIST of accounts, or --gateway with --api-key-file");
    }
    if (has_list && (options.consent.empty() || options.consideration.empty() ||
                     options.consideration.size() > consideration_bytes_max ||
                     !is_plain_text(options.consideration))) {
        fail("a LIST needs --consent, and --consideration with one line of at most 128 bytes");
    }
    if (has_list && tool.token_file.empty()) {
        fail("reading the accounts needs the wallet operator's token: --token-file");
    }
    const auto accounts = has_list ? read_pool_list(options.list) : std::set<UserId>();
    const auto consent = digest_of(options.consent);
    PoolRun run(tool, options);
    if (has_list && !options.dry_run &&
        !tool.confirm(tr(
            "Assign all credits of {} accounts to {}? This is final", accounts.size(), run.member()
        ))) {
        fail("not signed: answer y, or add -y in a script");
    }
    const auto ended = try_call([&] {
        run.resume();
        run.pool_signed();
        if (has_list) {
            run.pool_keyless(accounts, *consent);
        }
    });
    if (!options.dry_run) {
        run.write_tables();
    }
    unwrap(ended);
    if (!run.print_summary() && !options.dry_run) {
        fail(Exit::partly, "some accounts were skipped: see {}", run.skipped_path().string());
    }
}

}  // namespace

void register_pool(Group& top) {
    Subcommand command = top.add("pool", "collect many users' credits, as their wallet operator");
    command.examples(
        "tanji pool accounts.xlsx --consent forms.zip --consideration 'a metro ticket' \\\n"
        "      --out 2027-06 --key wallet.key --token-file wallet.token",
        "tanji pool --gateway https://gateway.example --api-key-file pool.api-key \\\n"
        "      --out 2027-06 --key wallet.key"
    );
    PoolOptions& options = command.run_with(pool_credits);
    command.option("LIST", &options.list, "CSV or XLSX of keyless accounts, in a column account");
    command.option("--consent", &options.consent, "their signed consents, as a file or digest");
    command.option("--consideration", &options.consideration, "what each of them gets");
    command.option("--also-key", &options.other_keys, "a registrar's key, to exceed a daily limit");
    command.option("--gateway", &options.gateway, "URL of the gateway that has what phones signed");
    command.option("--api-key-file", &options.api_key_file, "its API key, with the scope pool");
    command.option("--out", &options.out, "folder for the results; reuse it to resume").required();
    command.option("--dry-run", &options.dry_run, "only add up the grams");
}

}  // namespace tanji::tools
