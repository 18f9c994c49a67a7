// `tanjid config` checks, writes and shows node.toml. This header has what all subcommands share:
// common options, loading the configuration, and printing errors and progress. The source also has
// the command line of `tanjid fsck`.

#pragma once

#include "ledger/base/ids.h"
#include "node/setup/config.h"

#include <expected>
#include <functional>
#include <string>
#include <string_view>
#include <vector>

namespace CLI {
class App;
class Option;
}  // namespace CLI

namespace tanji::node {

inline constexpr int exit_refused = 1;

// Prints an error as `tanjid: …` on stderr. Returns `status`.
int log_message(int status, std::string_view message);

// Which configuration a subcommand uses.
struct ConfigSelection {
    std::string file = "/etc/tanji/node.toml";
    std::vector<std::string> sets = {};
};
void add_config_options(CLI::App& command, ConfigSelection& choice);
void add_data_dir(CLI::App& command, std::string& data_dir);

// Loads a configuration. If it has errors, prints them and returns the exit status. For root, new
// files belong to the owner of the data directory afterwards (node/base/file.h).
std::expected<LoadedConfig, int> configured(const ConfigSelection& choice);

// Adds the hidden option --rules, with which tests found a ledger on older rules: a number, or
// `latest`.
CLI::Option* add_rules_option(CLI::App& command, std::uint64_t& rules);
// For CLI::Option::check(): why a value cannot become a permanent identifier, or empty.
std::string check_identifier(const std::string& value);

// Prints a line from time to time: the block that is being worked on, and the last one.
std::function<void(BlockIndex block, BlockIndex last)> print_progress(std::string name);

}  // namespace tanji::node
