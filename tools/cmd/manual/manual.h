// Generates a program's man page (groff, man(7) macros) and its shell completions for bash and zsh
// from its CLI11 declarations, so that they always agree with `--help`.

#pragma once

#include <string>
#include <string_view>
#include <vector>

namespace CLI {
class App;
}

namespace tanji::manual {

struct Option {
    std::vector<std::string> names;  // -q, --quiet; of an argument without dashes: FILE
    std::string value;               // what follows: TEXT, or [ADDRESS] if it may be left out
    std::vector<std::string> choices;
    std::string about;
    bool required = false;
    bool repeated = false;
    std::string default_value;
    std::string variable;  // of the environment
};

struct Command {
    std::string path;  // such as `tanji key new`
    std::string about;
    std::string examples;
    std::vector<Option> options;  // but --help, which every command has
    std::vector<Option> arguments;
    std::vector<Command> commands;
    bool takes_options_before = false;  // also those of the commands around it
};

Command read_command(const CLI::App& app);

// For `man`. `version` is that of the program.
std::string man_page(const Command& program, std::string_view version);
// A script that the shell reads: `bash` or `zsh`.
std::string completion(const Command& program, std::string_view shell);

std::string bash_completion(const Command& program);
std::string zsh_completion(const Command& program);

// The last word of its path.
std::string_view name_of(const Command& command);

}  // namespace tanji::manual
