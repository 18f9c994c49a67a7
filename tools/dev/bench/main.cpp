// The entry point of `tanji-bench`. It fills a ledger with synthetic data, so no package has it.

#include "tools/cmd/tanji/command_line.h"
#include "tools/cmd/terminal/control_filter.h"
#include "tools/dev/bench/bench.h"

#include <iostream>

int main(int argc, char** argv) {
    using tanji::tools::CommandLine;
    tanji::tools::filter_standard_streams();
    tanji::tools::CliContext tool{.out = std::cout, .err = std::cerr};
    const CommandLine::Program bench{
        .name = "tanji-bench",
        .about = "Load-tests a Tanji node with synthetic data.",
        .add_subcommands = tanji::tools::register_bench,
    };
    return CommandLine(tool, bench).run({argv + 1, argv + argc});
}
