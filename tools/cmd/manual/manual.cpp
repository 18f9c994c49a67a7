#include "tools/cmd/manual/manual.h"

#include <algorithm>

#include <CLI/CLI.hpp>
#include <fmt/format.h>

namespace tanji::manual {
namespace {

// Completion for bash: a table of words for each command, and a function that finds the command in
// the line.

// How the table writes what may stand somewhere: `--json`, `--lang=zh,en` with a value, `=zsh` for
// an argument, and commands as they are.
std::string table_words(const std::vector<Option>& options) {
    std::string words;
    for (const Option& option : options) {
        for (const std::string& name : option.names) {
            const bool takes_value = !option.value.empty();
            words += " " + name + (takes_value ? "=" : "");
            words += fmt::format("{}", fmt::join(option.choices, ","));
        }
    }
    return words;
}

void add_rows(const Command& command, const std::string& inherited, std::string& rows) {
    const std::string before = command.takes_options_before ? inherited : "";
    const std::string options = table_words(command.options) + before;
    std::string words = options;
    for (const Option& argument : command.arguments) {
        for (const std::string& choice : argument.choices) {
            words += " =" + choice;
        }
    }
    for (const Command& sub : command.commands) {
        words += fmt::format(" {}", name_of(sub));
    }
    rows += fmt::format("        '{}') known=' -h --help{} ' ;;\n", command.path, words);
    for (const Command& sub : command.commands) {
        add_rows(sub, options, rows);
    }
}

constexpr std::string_view script =
    R"(# Completion of PROGRAM for bash, written by `PROGRAM completion bash`.

# Sets `known`: what may follow the command $1. --name= takes a value, =word is an argument.
_PROGRAM_known() {
    case $1 in
ROWS    esac
}

_PROGRAM() {
    local IFS=$' \t\n' known='' command=PROGRAM option='' at word
    _PROGRAM_known "$command"
    for ((at = 1; at < COMP_CWORD; at++)); do
        word=${COMP_WORDS[at]}
        if [[ $word == = ]]; then
            continue
        elif [[ -n $option ]]; then
            option=''
        elif [[ $word == -* ]]; then
            [[ $known == *" $word="* ]] && option=$word
        elif [[ $known == *" $word "* ]]; then
            command+=" $word"
            _PROGRAM_known "$command"
        fi
    done
    word=${COMP_WORDS[COMP_CWORD]}
    [[ $word == = ]] && word=''
    if [[ -n $option ]]; then
        known=${known#*" $option="}
        known=${known%% *}
        known=${known//,/ }
    fi
    COMPREPLY=()
    for at in $known; do
        if [[ $at == -* ]]; then
            at=${at%%=*}
            [[ $word == -* ]] || continue
        fi
        at=${at#=}
        [[ $at == "$word"* ]] && COMPREPLY+=("$at")
    done
}

# Without a word that fits, bash completes the names of files.
complete -o default -F _PROGRAM PROGRAM
)";

std::string replace_all(std::string text, std::string_view old, std::string_view fresh) {
    for (std::size_t at = text.find(old); at != std::string::npos;
         at = text.find(old, at + fresh.size())) {
        text.replace(at, old.size(), fresh);
    }
    return text;
}

// Writes pages for `man`: groff with the macros of man(7).

std::string escape(std::string_view text) {
    std::string escaped;
    bool begins = true;
    for (const char letter : text) {
        if (begins && (letter == '.' || letter == '\'')) {
            escaped += "\\&";
        }
        switch (letter) {
            case '\\':
                escaped += "\\e";
                break;
            case '-':
                escaped += "\\-";
                break;
            case '~':
                escaped += "\\(ti";
                break;
            case '^':
                escaped += "\\(ha";
                break;
            case '`':
                escaped += "\\(ga";
                break;
            default:
                escaped += letter;
        }
        begins = letter == '\n';
    }
    return escaped;
}

std::string bold(std::string_view text) {
    return fmt::format("\\fB{}\\fR", escape(text));
}

std::string italic(std::string_view text) {
    return fmt::format("\\fI{}\\fR", escape(text));
}

// What follows the names: TEXT, or the words that are allowed.
std::string value_text(const Option& option) {
    if (option.value.empty() || option.names.front().front() != '-') {
        return {};
    }
    const std::string value = option.choices.empty()
                                  ? italic(option.value)
                                  : escape(fmt::format("{}", fmt::join(option.choices, "|")));
    return " " + value + (option.repeated ? " ..." : "");
}

std::string message(const Option& option) {
    std::string text = escape(option.about);
    const auto add = [&text](std::string_view more) {
        text += fmt::format("{}{}", text.empty() ? "" : "; ", more);
    };
    if (option.required) {
        add("required");
    }
    if (!option.default_value.empty()) {
        add("default: " + escape(option.default_value));
    }
    if (!option.variable.empty()) {
        add("from the environment: " + bold(option.variable));
    }
    return text;
}

std::string option_list(const std::vector<Option>& options) {
    std::string text;
    for (const Option& option : options) {
        text += ".TP\n";
        for (const std::string& name : option.names) {
            const bool is_first = &name == &option.names.front();
            text += (is_first ? "" : ", ") + (name.starts_with('-') ? bold(name) : italic(name));
        }
        const std::string about = message(option);
        text += value_text(option) + "\n" + (about.empty() ? "\\&" : about) + "\n";
    }
    return text;
}

std::string examples(const Command& command) {
    const std::string& text = command.examples;
    return text.empty() ? "" : fmt::format(".PP\n.nf\n{}\n.fi\n", escape(text));
}

std::string usage(const Command& command) {
    std::string text = bold(command.path) + " [" + italic("OPTIONS") + "]";
    for (const Option& argument : command.arguments) {
        const std::string name = italic(argument.names.front()) + (argument.repeated ? "..." : "");
        text += argument.required ? " " + name : " [" + name + "]";
    }
    return text + (command.commands.empty() ? "" : " " + italic("COMMAND")) + "\n";
}

// A chapter for each command that does something, in the order of the help.
std::string chapters(const Command& command) {
    std::string text;
    for (const Command& sub : command.commands) {
        if (sub.commands.empty() || !sub.options.empty()) {
            text += fmt::format(
                ".SS {}\n{}.PP\n{}\n{}{}{}",
                escape(sub.path),
                usage(sub),
                escape(sub.about),
                option_list(sub.arguments),
                option_list(sub.options),
                examples(sub)
            );
        }
        text += chapters(sub);
    }
    return text;
}

std::string command_list(const Command& program) {
    std::string text;
    for (const Command& sub : program.commands) {
        text += fmt::format(".TP\n{}\n{}\n", bold(name_of(sub)), escape(sub.about));
    }
    return text;
}

// Completion for zsh: a function for each command. It calls zsh's own `_arguments`, which also
// shows what each word does.

std::string function_name(const Command& command) {
    std::string name = "_" + command.path;
    std::ranges::replace(name, ' ', '_');
    return name;
}

std::string quote(std::string_view text) {
    std::string quoted = "'";
    for (const char letter : text) {
        quoted += letter == '\'' ? std::string("'\\''") : std::string(1, letter);
    }
    return quoted + "'";
}

// Text for people inside of what `_arguments` and `_describe` read.
std::string shown(std::string_view about) {
    std::string escaped;
    for (const char letter : about) {
        escaped += std::string_view("[]:\\").contains(letter) ? "\\" : "";
        escaped += letter;
    }
    return escaped;
}

// What stands after the colon of an option or argument.
std::string completed_by(const Option& option) {
    return option.choices.empty() ? "_files" : fmt::format("({})", fmt::join(option.choices, " "));
}

void add_options(const std::vector<Option>& options, std::string& lines) {
    for (const Option& option : options) {
        for (const std::string& name : option.names) {
            std::string spec = (option.repeated ? "*" : "") + name;
            if (!option.value.empty() && name.starts_with("--")) {
                spec += "=";
            }
            spec += "[" + shown(option.about) + "]";
            if (!option.value.empty()) {
                spec += ":" + shown(option.value) + ":" + completed_by(option);
            }
            lines += "\n        " + quote(spec);
        }
    }
}

void add_arguments(const Command& command, std::string& lines) {
    int place = 1;
    for (const Option& argument : command.arguments) {
        const std::string where = argument.repeated ? "*" : fmt::format("{}", place++);
        const std::string optional = argument.required || argument.repeated ? ":" : "::";
        lines += " \\\n        " +
                 quote(where + optional + argument.names.front() + ":" + completed_by(argument));
    }
}

// Completes the name of a subcommand, or calls its function.
void add_commands(const Command& command, std::string& text) {
    std::string words;
    std::string calls;
    for (const Command& sub : command.commands) {
        const std::string name(name_of(sub));
        words += "\n                " + quote(name + ":" + shown(sub.about));
        calls += fmt::format("                {}) {} ;;\n", name, function_name(sub));
    }
    text += fmt::format(
        "    local -a outer=($options)\n"
        "    case $state in\n"
        "        command)\n"
        "            local -a commands=({}\n            )\n"
        "            _describe command commands ;;\n"
        "        argument)\n"
        "            case $line[1] in\n{}            esac ;;\n"
        "    esac\n",
        words,
        calls
    );
}

// `outer` has the options of the commands around this one.
void add_function(const Command& command, std::string& text) {
    const bool is_group = !command.commands.empty();
    text += function_name(command) + "() {\n";
    if (is_group) {
        text += "    local context state state_descr line\n    typeset -A opt_args\n";
    }
    text += "    local -a options=(";
    text += command.takes_options_before ? "$outer" : "";
    add_options(command.options, text);
    text += ")\n    _arguments -s '(- *)'{-h,--help}'[show the help]' $options";
    text += is_group ? " -C '1:command:->command' '*::argument:->argument'" : "";
    add_arguments(command, text);
    text += "\n";
    if (is_group) {
        add_commands(command, text);
    }
    text += "}\n\n";
    for (const Command& sub : command.commands) {
        add_function(sub, text);
    }
}

// CLI11 keeps the words that IsMember allows only in the name of the type: TEXT:{zh,en}.
std::vector<std::string> read_choices(const std::string& type) {
    std::vector<std::string> choices;
    const std::size_t begin = type.find('{');
    const std::size_t end = type.find('}', begin);
    if (begin == std::string::npos || end == std::string::npos) {
        return choices;
    }
    std::size_t at = begin + 1;
    while (at <= end) {
        const std::size_t next = std::min(type.find(',', at), end);
        choices.push_back(type.substr(at, next - at));
        at = next + 1;
    }
    return choices;
}

Option read_option(const CLI::Option& described) {
    Option option;
    for (const std::string& name : described.get_snames()) {
        option.names.push_back("-" + name);
    }
    for (const std::string& name : described.get_lnames()) {
        option.names.push_back("--" + name);
    }
    if (described.get_type_size() != 0 && described.get_expected_max() != 0) {
        const std::string type = described.get_type_name();
        option.value = type.substr(0, type.find(':'));
        option.choices = read_choices(type);
        option.default_value = described.get_default_str();
        option.repeated = described.get_expected_max() > 1;
        option.required = described.get_required();
    }
    option.about = described.get_description();
    option.variable = described.get_envname();
    return option;
}

Command read_below(const CLI::App& app, const std::string& before) {
    Command command;
    command.path = before + app.get_name();
    command.about = app.get_description();
    // Subcommands begin with the examples of the program.
    const bool has_own =
        app.get_parent() == nullptr || app.get_footer() != app.get_parent()->get_footer();
    command.examples = has_own ? app.get_footer() : "";
    command.takes_options_before = app.get_parent() != nullptr && app.get_fallthrough();
    for (const CLI::Option* option : app.get_options()) {
        const bool is_hidden = option->get_group().empty();
        if (option == app.get_help_ptr() || is_hidden) {
            continue;
        }
        // `ACCOUNT,--account` is both.
        if (option->nonpositional()) {
            command.options.push_back(read_option(*option));
        }
        if (option->get_positional()) {
            command.arguments.push_back(read_option(*option));
            command.arguments.back().names = {option->get_name(true)};
        }
    }
    for (const CLI::App* sub : app.get_subcommands([](const CLI::App*) { return true; })) {
        command.commands.push_back(read_below(*sub, command.path + " "));
    }
    return command;
}

}  // namespace

std::string bash_completion(const Command& program) {
    std::string rows;
    add_rows(program, {}, rows);
    return replace_all(replace_all(std::string(script), "PROGRAM", program.path), "ROWS", rows);
}

std::string man_page(const Command& program, std::string_view version) {
    const std::string& name = program.path;
    // "tanjid: a node of a Tanji ledger"
    std::string about = program.about.substr(program.about.find(": ") + 2);
    if (about.ends_with('.')) {
        about.pop_back();
    }
    std::string title = name;
    for (char& letter : title) {
        letter = letter == '-' ? letter : static_cast<char>(letter - 'a' + 'A');
    }
    return fmt::format(
        ".TH {} 1 \"\" \"{} {}\" \"Tanji\"\n"
        ".SH NAME\n{} \\- {}\n"
        ".SH SYNOPSIS\n{}"
        ".SH EXAMPLES\n{}"
        ".SH OPTIONS\n.TP\n\\fB\\-h\\fR, \\fB\\-\\-help\\fR\nshow the help of the program or of a "
        "command\n{}"
        ".SH COMMANDS\n{}"
        ".SH \"OPTIONS OF EACH COMMAND\"\n{}"
        ".SH \"SEE ALSO\"\n{}(1), and the manual in /usr/share/doc/{}/docs. Its page errors.md has "
        "the exit "
        "codes.\n",
        title,
        name,
        version,  // groff 1.23 warns of an escaped tilde here
        name,
        escape(about),
        usage(program),
        examples(program),
        option_list(program.options),
        command_list(program),
        chapters(program),
        bold(name == "tanji" ? "tanjid" : "tanji"),
        name == "tanji" ? "tanji" : "tanjid"  // its Debian package
    );
}

std::string zsh_completion(const Command& program) {
    std::string text = fmt::format(
        "#compdef {0}\n# Completion of {0} for zsh, written by `{0} completion zsh`.\n\n",
        program.path
    );
    add_function(program, text);
    // The first use from a file of $fpath is a call, too.
    return text + fmt::format(
                      "if [ \"$funcstack[1]\" = \"_{0}\" ]; then\n    _{0} \"$@\"\nelse\n"
                      "    compdef _{0} {0}\nfi\n",
                      program.path
                  );
}

Command read_command(const CLI::App& app) {
    return read_below(app, {});
}

std::string_view name_of(const Command& command) {
    const std::string_view path = command.path;
    return path.substr(path.rfind(' ') + 1);
}

std::string completion(const Command& program, std::string_view shell) {
    return shell == "zsh" ? zsh_completion(program) : bash_completion(program);
}

}  // namespace tanji::manual
