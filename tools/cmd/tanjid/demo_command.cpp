#include "tools/cmd/tanjid/demo_command.h"

#include "tools/cmd/tanjid/commands.h"
#include "tools/cmd/tanjid/config_commands.h"

#include <filesystem>
#include <memory>
#include <string_view>
#include <system_error>

#include <CLI/CLI.hpp>
#include <unistd.h>

namespace tanji::node {
namespace {

// Replaces this process by tanjid-demo, which is beside this program or in the package's folder.
// `arguments` are those of this program, and contain the word `demo`. Returns an exit status if
// tanjid-demo is missing.
int run_demo_program(char** arguments) {
    // Options of `tanjid` itself may precede the word `demo`.
    while (std::string_view(*arguments) != "demo") {
        ++arguments;
    }
    std::error_code unknown;
    const auto folder = std::filesystem::read_symlink("/proc/self/exe", unknown).parent_path();
    std::string program;
    for (const auto& place : {folder, folder.parent_path() / "libexec/tanji"}) {
        program = (place / "tanjid-demo").string();
        *arguments = program.data();
        execv(program.c_str(), arguments);
    }
    return log_message(
        1, "the program tanjid-demo is missing. Copy it to " + folder.string() + ", beside tanjid"
    );
}

}  // namespace

void add_demo_options(CLI::App& command, DemoOptions& options) {
    command.footer("  tanjid demo --city --keep demo");
    command.add_flag("--city", options.city, "gateways at +5 to +9: sign up, link a card and ride");
    command.add_option(
        "--keep",
        options.keep,
        "keep the data in this folder; an earlier demo there moves to FOLDER.1, .2 and so on"
    );
    command.add_option("--nodes", options.nodes, "number of nodes: metro, ev, wallet, registry")
        ->check(CLI::Range(1, 4))
        ->capture_default_str();
    command
        .add_option(
            "--port",
            options.port,
            "API port of the first node; +1 for peers, +2 for admin; the next node uses +10"
        )
        ->capture_default_str();
    command
        .add_option(
            "--listen",
            options.listen,
            "0.0.0.0 lets a container publish the ports, which hand out the demo's keys"
        )
        ->check(CLI::IsMember({"127.0.0.1", "0.0.0.0"}))
        ->capture_default_str();
    command
        .add_option(
            "--lan",
            options.lan_address,
            "let phones in the same network open it, over HTTPS at +3, with a guide at +4; ADDRESS "
            "is one of this machine"
        )
        ->expected(0, 1)
        ->type_name("[ADDRESS]");
    command.add_option("--seed", options.seed, "the same seed gives the same keys and data")
        ->capture_default_str();
    add_rules_option(command, options.rules);
    command.add_flag("--empty", options.empty, "only members and keys, no data")
        ->excludes("--city");
    command.add_option("--chain", options.chain, "run Anvil, a local EVM node, and anchor on it")
        ->type_name("PROGRAM");
    command.add_flag("--json", options.json, "print addresses and keys as JSON, then wait");
    command.add_flag("--no-input", options.no_input, "do not react to keys");
    command.add_flag("--check", options.check, "run the whole story and print `demo: ok`");
}

void add_demo(CLI::App& app, int& status, char** arguments) {
    auto* sub =
        app.add_subcommand("demo", "run a whole consortium in one process, with SYNTHETIC data");
    const auto options = std::make_shared<DemoOptions>();
    add_demo_options(*sub, *options);
    // The program reads the same words again.
    sub->callback([&status, options, arguments] { status = run_demo_program(arguments); });
}

}  // namespace tanji::node
