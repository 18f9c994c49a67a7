// The entry point of `tanji`, the command-line client. Everything else is behind CommandLine
// (command_line.h), which writes to the streams that it is given.

#include "tools/cmd/tanji/command_line.h"
#include "tools/cmd/terminal/control_filter.h"

#include <iostream>

int main(int argc, char** argv) {
    tanji::tools::filter_standard_streams();
    tanji::tools::CliContext tool{std::cout, std::cerr};
    return tanji::tools::CommandLine(tool).run({argv + 1, argv + argc});
}
