// The command line of `tanji`: global options, the tree of subcommands, help grouped by audience,
// the manual page and shell completion. CLI11 parses the arguments, and the chosen subcommand runs
// only after all of them were accepted. A CliError becomes a message on stderr and an exit status.
// A mistyped word gets the closest known one as a suggestion, and `help` stands for `--help`.

#pragma once

#include "tools/cmd/terminal/subcommand.h"

#include <memory>
#include <string>
#include <utility>
#include <vector>

namespace tanji::tools {

class CommandLine {
public:
    struct Program {
        std::string name;
        std::string about;
        void (*add_subcommands)(Group& top);
    };

    // Fills `tool` with the global options. REQUIRES: `tool` outlives this object.
    explicit CommandLine(CliContext& tool);
    // The same for another program that takes the global options of `tanji`.
    CommandLine(CliContext& tool, const Program& program);
    ~CommandLine();
    CommandLine(const CommandLine&) = delete;
    CommandLine& operator=(const CommandLine&) = delete;

    // Parses the arguments after the program name, runs the subcommand and returns the exit status.
    int run(const std::vector<std::string>& words);

    // The help text of every subcommand, with its name: `keys new`.
    std::vector<std::pair<std::string, std::string>> helps() const;

private:
    CliContext& tool_;
    std::unique_ptr<CLI::App> app_;
    ParserState state_;
};

}  // namespace tanji::tools
