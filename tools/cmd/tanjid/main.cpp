// The entry point of `tanjid`: registers the subcommands (commands.h) and runs the chosen one. The
// manual page and shell completions are generated from the same declarations. A usage error exits
// with status 2.

#include "node/build_info.h"
#include "node/version/version.h"
#include "tools/cmd/manual/help_formatter.h"
#include "tools/cmd/manual/manual.h"
#include "tools/cmd/tanjid/commands.h"

#include <memory>
#include <string>

#include <CLI/CLI.hpp>
#include <fmt/format.h>

namespace {

using namespace tanji;

void add_manual(CLI::App& app) {
    const auto shell = std::make_shared<std::string>();
    auto* sub =
        app.add_subcommand("completion", "print what lets a shell complete commands and options");
    sub->add_option("SHELL", *shell, "bash or zsh")
        ->required()
        ->check(CLI::IsMember({"bash", "zsh"}));
    sub->callback([&app, shell] {
        fmt::print("{}", manual::completion(manual::read_command(app), *shell));
    });
    auto* man = app.add_subcommand("man", "print the manual page of this program");
    man->callback([&app] {
        fmt::print("{}", manual::man_page(manual::read_command(app), program_version()));
    });
}

}  // namespace

int main(int argc, char** argv) {
    node::raise_open_files();
    CLI::App app{"tanjid: a node of a Tanji ledger", "tanjid"};
    int status = 0;
    app.require_subcommand(1);
    bool is_json = false;
    app.add_flag("--json", is_json, "with --version: also name the formats that it knows");
    app.set_version_flag("--version", [&] {
        return is_json ? node::version_json() : fmt::format("tanjid {}", program_version());
    });
    app.formatter(std::make_shared<manual::HelpFormatter>());
    for (const auto add :
         {node::add_start, node::add_operating, node::add_clock, node::add_config, node::add_chain
         }) {
        add(app, status);
    }
    node::add_demo(app, status, argv);
    for (const auto add :
         {node::add_backup,
          node::add_fsck,
          node::add_records,
          node::add_stuck,
          node::add_cut,
          node::add_token,
          node::add_witness,
          node::add_successor}) {
        add(app, status);
    }
    add_manual(app);
    node::add_init(app, status);
    node::add_cluster(app, status);
    // Set last, or every subcommand would inherit these examples.
    app.footer(
        "  tanjid demo --city --keep demo    try a synthetic city\n"
        "  tanji found plan                  begin to found a consortium, with its nodes\n"
        "  tanjid start -c node.toml         run a node\n"
        "  tanjid status                     show its state\n"
        "  tanjid backup --to /mnt/backup    back it up while it runs\n"
        "  tanjid fsck --data-dir DIR        check a stopped node"
    );
    try {
        app.parse(argc, argv);
    } catch (const CLI::ParseError& error) {
        return app.exit(error) == 0 ? 0 : 2;
    }
    return status;
}
