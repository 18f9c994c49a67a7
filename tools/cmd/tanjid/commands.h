// Registers the subcommands of `tanjid` with CLI11. Each function adds a subcommand's options and
// the callback that runs it. `status` gets the exit status, and has to outlive the app.

#pragma once

namespace CLI {
class App;
}

namespace tanji::node {

void add_init(CLI::App& app, int& status);
void add_cluster(CLI::App& app, int& status);
void add_start(CLI::App& app, int& status);
void add_operating(CLI::App& app, int& status);  // status, transfer, drain, log-level
void add_clock(CLI::App& app, int& status);
void add_config(CLI::App& app, int& status);
void add_chain(CLI::App& app, int& status);
// `arguments` are those of the program.
void add_demo(CLI::App& app, int& status, char** arguments);
void add_backup(CLI::App& app, int& status);
void add_fsck(CLI::App& app, int& status);
void add_records(CLI::App& app, int& status);
void add_stuck(CLI::App& app, int& status);
void add_cut(CLI::App& app, int& status);
void add_token(CLI::App& app, int& status);
void add_witness(CLI::App& app, int& status);
void add_successor(CLI::App& app, int& status);  // and `end`

}  // namespace tanji::node
