// The options of `tanji import`, which the command line and the browser page both fill, and the
// entry points that take them.

#pragma once

#include "tools/cmd/terminal/cli_context.h"
#include "tools/lib/rides/row_reader.h"

#include <cstdint>
#include <filesystem>
#include <optional>
#include <string>
#include <vector>

namespace tanji::tools {

struct ImportOptions {
    std::vector<std::string> files;
    std::vector<std::string> before;  // readings of meters from the days before
    bool page = false;                // take a file in the browser
    bool waiting = false;             // only list the queued records
    std::string waiting_folder;       // for such records; empty: in the folder for state
    // The folder in which the files count as being. It has their maps and lists. Empty: their own.
    std::string home;
    std::string map;            // a file, or a built-in map
    std::string zone;           // of the times; empty: what the map says
    std::string operator_name;  // who runs the service; empty: what the map says
    std::string encoding;       // of files that do not show it; empty: what the map says
    std::string dates;          // day-first, month-first; empty: the file shows it
    std::string repeated_hour;  // first, second; empty: the other rows show it
    std::string cards;          // table of cards that have an account already
    std::string only_cards;     // table of the only cards whose rows are imported
    std::string corrects;       // an earlier import, of which this one corrects rows
    std::string methodology;    // ref at the node, or a file
    std::string factors;        // ref or file; empty: the node's newest set
    std::string scheme;         // empty: the ledger's only scheme
    std::string provider;       // empty: the member that owns --key
    std::string programme;
    std::string rank;  // empty: the rank of the provider's role
    std::string region;
    std::string quality;  // empty: the methodology's lowest
    std::string account_salt;
    std::vector<std::string> event_keys;  // FILE, or YEAR=FILE
    std::string operator_key;
    std::string out;
    std::string rejects;
    std::optional<std::int64_t> shift_days;
    std::uint32_t batch = 10'000;
    bool open_accounts = false;
    bool raw_salt = false;        // the salt is its file's bytes, however they look
    bool no_programme = false;    // the batches are meant to award no points
    bool revoke_missing = false;  // although the corrected file has rejected rows
    bool count_anyway = false;    // also what seems to have been sent under another name
    bool dry_run = false;
    bool demo = false;
    bool make_map = false;
    std::string until;
    std::string gateway;  // where to ask the provider's gateway what it reports, or `none`
    std::string via;      // the URL of a gateway. The next three are only for it
    std::string api_key_file;
    std::string scene;
    std::optional<std::uint32_t> replaces;

    bool operator==(const ImportOptions&) const = default;
};
// The folder with the files, their maps and their lists.
inline std::filesystem::path home_of(const ImportOptions& options) {
    return options.home.empty() ? std::filesystem::path(options.files.front()).parent_path()
                                : std::filesystem::path(options.home);
}

void import_rides(CliContext& tool, const ImportOptions& options);
// The same in a browser on this machine.
void show_import_page(CliContext& tool, const ImportOptions& options);

}  // namespace tanji::tools
