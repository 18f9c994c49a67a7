// The command line of `tanji import`, which dispatches to an import run (import_run.h), the browser
// page, a proposed map or the list of queued records. Also `tanji account forget`, which completes
// an erasure in the files that imports leave on this machine.

#include "tools/cmd/tanji/accounts/accounts.h"
#include "tools/cmd/tanji/command/sending.h"
#include "tools/cmd/tanji/import/erased_accounts.h"
#include "tools/cmd/tanji/import/import_options.h"
#include "tools/cmd/tanji/import/import_run.h"
#include "tools/cmd/tanji/import/map_dialog.h"
#include "tools/cmd/tanji/import/queued_records.h"
#include "tools/cmd/tanji/import/via_gateway.h"
#include "tools/cmd/terminal/subcommand.h"
#include "tools/lib/base/files.h"

#include <filesystem>

namespace tanji::tools {

namespace fs = std::filesystem;

namespace {

// What the words of the command line mean.
void import_files(CliContext& tool, ImportOptions options) {
    if (!options.via.empty()) {
        import_via_gateway(tool, options);
        return;
    }
    if (options.replaces || !options.scene.empty()) {
        fail("--replaces and --scene need --via");
    }
    if (options.waiting) {
        show_queue(tool, options);
        return;
    }
    if (options.page) {
        show_import_page(tool, options);
        return;
    }
    if (options.files.empty()) {
        fail("say which file: tanji import FILE, or drop it on tanji import --page");
    }
    if (std::error_code error; !fs::exists(options.files.front(), error)) {
        fail("there is no file {}", options.files.front());
    }
    if (options.make_map) {
        make_map(tool, options);
    } else {
        import_with(tool, options);
    }
}

void add_import_options(Subcommand& command, ImportOptions& options) {
    command.option("FILE", &options.files, ".csv, .xlsx or .json, also in a .zip; all of one kind");
    command.option("--via", &options.via, "send the file through the gateway at this URL");
    command.option("--api-key-file", &options.api_key_file, "its API key: scopes rides, deliveries")
        .or_env("TANJI_API_KEY_FILE");
    command.option("--scene", &options.scene, "with --via; default: each scene whose map fits");
    command.option("--replaces", &options.replaces, "with --via: the delivery that it replaces");
    command.option(
        "--gateway",
        &options.gateway,
        "URL of your gateway, if it reports other activities; or none"
    );
    command.option(
        "--page", &options.page, "open a page in the browser that takes the file and asks there"
    );
    command.option(
        "--map", &options.map, "what the columns mean: a file, or a ready map such as citibike"
    );
    command.option(
        "--make-map", &options.make_map, "only print a map for this file, to check and to save"
    );
    command.option(
        "--methodology",
        &options.methodology,
        "methodology: a ref on the node, or a file; default: what the map says"
    );
    command.option(
        "--factors",
        &options.factors,
        "factor set: a ref or a file; default: the node's current set"
    );
    command.option("--scheme", &options.scheme, "default: the ledger's only scheme");
    command.option("--provider", &options.provider, "default: the member that owns --key");
    command.option("--programme", &options.programme, "points programme that rewards the grams");
    command.option("--no-programme", &options.no_programme, "award no points, without a warning");
    command.option("--rank", &options.rank, "default: the rank in the provider's role")
        .one_of({"operator", "payer", "app"});
    command.option(
        "--region", &options.region, "where the activities took place; default: what the map says"
    );
    command.option("--quality", &options.quality, "default: the methodology's lowest quality");
    command
        .option(
            "--account-salt",
            &options.account_salt,
            "file with the secret from which accounts are derived"
        )
        .or_env("TANJI_ACCOUNT_SALT");
    command.option("--raw-salt", &options.raw_salt, "read a nearly hexadecimal salt as raw bytes");
    command.option(
        "--cards", &options.cards, "table of cards that have an account already: card, account"
    );
    command.option(
        "--only-cards", &options.only_cards, "import only the cards of this table: card[, account]"
    );
    command
        .option(
            "--event-key",
            &options.event_keys,
            "file with the secret for event tags, as [YEAR=]FILE"
        )
        .or_env("TANJI_EVENT_KEY");
    command.option(
        "--zone",
        &options.zone,
        "time zone of the file, such as Asia/Shanghai; default: what the map says"
    );
    command.option(
        "--operator", &options.operator_name, "who runs the service; default: what the map says"
    );
    command.option(
        "--encoding",
        &options.encoding,
        "how characters are written, such as GB18030, if the file does not show it"
    );
    command
        .option(
            "--dates",
            &options.dates,
            "how 04/06/2026 is meant; default: what the other dates of the file show"
        )
        .one_of({"day-first", "month-first", "year-first", "swapped"});
    command
        .option(
            "--repeated-hour",
            &options.repeated_hour,
            "which one is meant when the clock is put back, where no other row shows it"
        )
        .one_of({"first", "second"});
    command.option(
        "--before", &options.before, "readings of the days before, for what a meter usually uses"
    );
    command.option(
        "--corrects",
        &options.corrects,
        "a file that was imported: replace the records that changed, and revoke missing ones"
    );
    command.option(
        "--revoke-missing",
        &options.revoke_missing,
        "a correction revokes records without a row, even if the file has rejected rows"
    );
    command.option(
        "--operator-key", &options.operator_key, "key that opens accounts; default: --key"
    );
    command.option("--out", &options.out, "folder for the batches; default: FILE.tanji");
    command.option(
        "--rejects", &options.rejects, "file for rejected rows; default: rejects.csv in that folder"
    );
    command.option("--batch", &options.batch, "most records in a batch");
    command.option(
        "--shift-days", &options.shift_days, "move all times by this many days, only with --demo"
    );
    command.option("--open-accounts", &options.open_accounts, "open missing accounts first");
    command.option(
        "--count-anyway",
        &options.count_anyway,
        "count the rows as they stand, although they look sent before, or another file disagrees"
    );
    command.option("--dry-run", &options.dry_run, "show the preview, and send nothing");
    command.option(
        "--demo", &options.demo, "pretend another region and time, only on a demo ledger"
    );
    add_until_options(command, options.until);
    command.option(
        "--waiting",
        &options.waiting,
        "list the records that were queued for more people under rules 3"
    );
    command
        .option(
            "--waiting-folder",
            &options.waiting_folder,
            "where such records are; default: tanji/waiting in the folder for state"
        )
        .or_env("TANJI_WAITING_FOLDER");
}

struct ForgetOptions {
    std::string account;
    std::vector<std::string> folders;
    ImportOptions import;  // for its folder of queued records
};

// For a machine that imports no more, and for folders that the importer does not know.
void forget_account(CliContext& tool, const ForgetOptions& options) {
    const auto account = UserId::from_hex(options.account);
    if (!account) {
        fail(Exit::usage, tr("the id of an account has 32 hexadecimal digits"));
    }
    const std::set<fs::path> folders = folders_to_clean(options.folders);
    if (!tool.confirm(tr("Its sent rides can then no longer be corrected, and its waiting rides "
                         "earn nothing. Remove them?"))) {
        fail(Exit::usage, tr("nothing was removed: answer y, or add -y in a script"));
    }
    remember_forgotten(*account, folders);
    const auto [rows, waiting, files] = remove_traces(
        {{*account, time_s_max}}, folders, waiting_folder(options.import), Revocable::no
    );
    tool.print(
        tool.json
            ? Message(fmt::format(R"({{"rows":{},"waiting":{},"files":{}}})", rows, waiting, files))
            : tr("removed: {} listed rows, {} waiting records, {} files", rows, waiting, files)
    );
    tool.log_info(
        tr("your source files and card lists are unchanged: remove the person from them yourself")
    );
}

}  // namespace

void import_rides(CliContext& tool, const ImportOptions& options) {
    in_file("", [&] { import_files(tool, options); });
}

void register_import(Group& top) {
    top.add("import", "preview and submit a CSV, Excel or JSON file of activity")
        .examples(
            "tanji import june.xlsx    ask what the columns mean, and preview the result",
            "tanji import --page       the same in a browser",
            "tanji import --make-map june.xlsx > gates.toml",
            "tanji import july.csv --via https://metro.example/gateway --api-key-file api-key",
            "tanji import july.csv --programme city-points --account-salt salt.hex --event-key "
            "2026.hex --key metro.key    only on a ledger without gateways"
        )
        .run(import_rides, add_import_options);
}

void register_forget(Group& account) {
    Subcommand command =
        account.add("forget", "remove an erased account from the importer's files on this machine");
    command.examples("tanji account forget a1a1a1a1a1a1a1a1a1a1a1a1a1a1a1a1 /data/rides");
    auto& options = command.run_with(forget_account);
    command.option("ACCOUNT", &options.account).required();
    command.option("FOLDER", &options.folders, "more places with FILE.tanji, such as an archive");
    command.option("--waiting-folder", &options.import.waiting_folder, "as for imports")
        .or_env("TANJI_WAITING_FOLDER");
}

}  // namespace tanji::tools
