// Writes pages for `man`: groff with the macros of man(7).
#include "tools/manual/manual.h"

#include <fmt/format.h>

namespace tanji::manual {

namespace {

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

std::string sentence(const Option& option) {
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
        const std::string about = sentence(option);
        text += value_text(option) + "\n" + (about.empty() ? "\\&" : about) + "\n";
    }
    return text;
}

std::string examples(const Command& command) {
    std::string text = command.examples;
    constexpr std::string_view title = "Examples:\n";
    if (text.starts_with(title)) {
        text.erase(0, title.size());
    }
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

}  // namespace

std::string man_page(const Command& program, std::string_view version) {
    const std::string& name = program.path;
    // "tanjid: a node of a Tanji ledger"
    std::string about = program.about.substr(program.about.find(": ") + 2);
    if (about.ends_with('.')) {
        about.pop_back();
    }
    std::string title = name;
    for (char& letter : title) {
        letter = static_cast<char>(letter - 'a' + 'A');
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
        name
    );
}

}  // namespace tanji::manual
