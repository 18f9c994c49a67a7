// The command line of `tanji import`, which dispatches to an import run (import_run.h), the browser
// page, a proposed map or the list of queued records. Also `tanji account forget`, which completes
// an erasure in the files that imports leave on this machine.

#include "tools/cmd/tanji/accounts/accounts.h"
#include "tools/cmd/tanji/command/sending.h"
#include "tools/cmd/tanji/import/correction.h"
#include "tools/cmd/tanji/import/gate_history.h"
#include "tools/cmd/tanji/import/import_options.h"
#include "tools/cmd/tanji/import/import_run.h"
#include "tools/cmd/tanji/import/map_dialog.h"
#include "tools/cmd/tanji/import/queued_records.h"
#include "tools/cmd/tanji/import/via_gateway.h"
#include "tools/cmd/terminal/subcommand.h"
#include "tools/lib/base/files.h"

#include <cstdio>
#include <filesystem>
#include <memory>

#include <sys/file.h>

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
        "the rows are new, although the same people and times were sent under another name"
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

// tanji account forget. Later imports do not send the account's rides again, because the list of
// sent events has no accounts and stays.

struct ForgetOptions {
    std::string account;
    std::vector<std::string> folders;
    ImportOptions import;  // for its folder of queued records
};

// The folders of all known imports and those that the user names. Corrections and dry runs are in
// no list, so this also takes every `*.tanji` beside or inside one of them.
std::set<fs::path> folders_to_clean(const std::vector<std::string>& named) {
    std::set<fs::path> folders{fs::current_path()};
    std::error_code error;
    for (const std::string& folder : named) {
        if (!fs::is_directory(folder, error)) {
            fail(Exit::usage, tr("{} is not a folder", folder));
        }
        folders.insert(fs::canonical(folder));
    }
    for (const EarlierImport& import : earlier_imports({})) {
        folders.insert({import.folder, import.folder.parent_path()});
    }
    const std::vector<fs::path> homes(folders.begin(), folders.end());
    for (const fs::path& home : homes) {
        for (const auto& entry : fs::directory_iterator(home, error)) {
            if (entry.path().extension() == ".tanji") {
                folders.insert(entry.path());
            }
        }
    }
    return folders;
}

// Returns how many rows it removed. A rows.csv that no import has written is left alone.
std::size_t forget_listed_rows(const fs::path& folder, const std::string& account) {
    std::map<CommandId, std::set<std::uint32_t>> records;
    std::size_t count = 0;
    read_intact_rows(folder, [&](const ListedRow& row) {
        count += row.account == account && records[row.batch].insert(row.record).second ? 1U : 0U;
    });
    if (count > 0) {
        drop_rows(folder, records);
    }
    return count;
}

// A signed batch cannot be changed, so every file of a batch that names the account is deleted.
// Returns how many.
std::size_t forget_batch_files(const fs::path& folder, const UserId& account) {
    std::size_t count = 0;
    for (const std::string& name : file_names(folder)) {
        const std::string bytes =
            name.starts_with("batch-") ? read_file(folder / name, SIZE_MAX) : "";
        fs::path file = folder / name;
        const bool is_signed = name.ends_with(".container");
        const bool is_own =
            is_signed || name.ends_with(".records.ndjson") || name.ends_with(".outcome.json");
        if (!is_own || !bytes.contains(is_signed ? std::string(account.view()) : account.hex())) {
            continue;
        }
        if (is_signed &&
            !fs::exists(file.parent_path() / (file.stem().string() + ".outcome.json"))) {
            fail(
                Exit::usage,
                tr("{} has no outcome yet: run its import again, or delete the file", file.string())
            );
        }
        count += fs::remove(file) ? 1U : 0U;
    }
    return count;
}

// Returns how many records it removed from one queue.
std::size_t drop_queued_records(const fs::path& file, const UserId& account) {
    const std::unique_ptr<std::FILE, int (*)(std::FILE*)> lock(
        std::fopen((file.parent_path() / "lock").c_str(), "ae"), std::fclose
    );
    RecordQueue list;
    if (!lock || flock(fileno(lock.get()), LOCK_EX | LOCK_NB) != 0 ||
        !decode(read_file(file, SIZE_MAX), list)) {
        fail(Exit::usage, tr("{} is damaged, or an import is using it", file.string()));
    }
    const std::size_t count = std::erase_if(list.records, [&](const QueuedRecord& waiting) {
        const auto record = ledger::read_wire_record(waiting.record);
        return record && record->account == account;
    });
    if (count > 0 && list.records.empty()) {
        fs::remove(file);
    } else if (count > 0) {
        write_file(file, encode(list), true);
    }
    return count;
}

void forget_account(CliContext& tool, const ForgetOptions& options) try {
    const auto account = UserId::from_hex(options.account);
    if (!account) {
        fail(Exit::usage, tr("the id of an account has 32 hexadecimal digits"));
    }
    const std::set<fs::path> folders = folders_to_clean(options.folders);
    if (!tool.confirm(tr("Its sent rides can then no longer be corrected, and its waiting rides "
                         "earn nothing. Remove them?"))) {
        fail(Exit::usage, tr("nothing was removed: answer y, or add -y in a script"));
    }
    std::size_t waiting = 0;
    std::error_code error;
    for (const auto& entry :
         fs::recursive_directory_iterator(waiting_folder(options.import), error)) {
        waiting +=
            entry.path().filename() == "records" ? drop_queued_records(entry.path(), *account) : 0;
    }
    std::size_t rows = 0;
    std::size_t files = 0;
    for (const fs::path& folder : folders) {
        const std::size_t before = rows + files;
        files += forget_batch_files(folder, *account);
        rows += forget_listed_rows(folder, account->hex()) + forget_gate_rows(folder, *account);
        forget_listed_rows(folder / "joined", account->hex());
        // Rejected rows quote cells of the source file, and have no account by which to find them.
        files += rows + files > before && fs::remove(folder / "rejects.csv") ? 1U : 0U;
    }
    tool.print(
        tool.json
            ? Message(fmt::format(R"({{"rows":{},"waiting":{},"files":{}}})", rows, waiting, files))
            : tr("removed: {} listed rows, {} waiting records, {} files", rows, waiting, files)
    );
    tool.log_info(
        tr("your source files and card lists are unchanged: remove the person from them yourself")
    );
} catch (const fs::filesystem_error& error) {
    fail("{}: {}", error.path1().string(), error.code().message());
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
