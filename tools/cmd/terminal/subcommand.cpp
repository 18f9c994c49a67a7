#include "tools/cmd/terminal/subcommand.h"

#include "node/version/version.h"
#include "tools/cmd/manual/manual.h"
#include "tools/lib/base/files.h"

#include <type_traits>

#include <CLI/CLI.hpp>
#include <fmt/ranges.h>

namespace tanji::tools {

Subcommand& Subcommand::option(
    const std::string& name, const OptionTarget& option_target, const std::string& about
) {
    last_ = std::visit(
        [&](auto* value) {
            if constexpr (std::is_same_v<decltype(value), bool*>) {
                return app_->add_flag(name, *value, about);
            } else {
                return app_->add_option(name, *value, about);
            }
        },
        option_target
    );
    return *this;
}

Subcommand& Subcommand::required() {
    last_->required();
    return *this;
}

Subcommand& Subcommand::one_of(const std::vector<std::string>& known) {
    last_->check(CLI::IsMember(known));
    return *this;
}

Subcommand& Subcommand::between(unsigned min, unsigned max) {
    last_->check(CLI::Range(min, max));
    return *this;
}

Subcommand& Subcommand::lasting(std::int64_t max_seconds) {
    last_->check([max_seconds](const std::string& text) {
        const auto seconds = parse_duration(text);
        return seconds && *seconds <= max_seconds
                   ? std::string()
                   : fmt::format(
                         "expected a duration such as 12h or 3d, {}d at most", max_seconds / 86'400
                     );
    });
    return *this;
}

Subcommand& Subcommand::writable() {
    last_->each([](const std::string& file) { check_writable(file); });
    return *this;
}

Subcommand& Subcommand::joined_by_commas() {
    last_->join(',');
    return *this;
}

Subcommand& Subcommand::or_env(const std::string& environment) {
    last_->envname(environment);
    return *this;
}

const std::string& Subcommand::required(const std::string& name, const std::string& about) {
    const std::string& value = text(name, about);
    required();
    return value;
}

Subcommand& Subcommand::set_examples(std::initializer_list<std::string_view> lines) {
    app_->footer(fmt::format("  {}", fmt::join(lines, "\n  ")));
    return *this;
}

void Subcommand::run(std::function<void(CliContext&)> action) {
    app_->require_subcommand(0, 1);
    app_->callback([app = app_, state = state_, action = std::move(action)] {
        if (app->get_subcommands().empty()) {
            state->chosen = action;
        }
    });
}

Subcommand Group::add(const std::string& name, const std::string& about) {
    return {*app_->add_subcommand(name, about)->fallthrough(), *state_};
}

Group Group::group(const std::string& name, const std::string& about) {
    return {*add(name, about).app_->require_subcommand(1), *state_};
}

void register_manual(Group& top, const CLI::App& app) {
    Subcommand command = top.add("completion", "print a shell completion script");
    command.examples(
        "tanji completion zsh > ~/.zfunc/_tanji       in a folder of $fpath",
        "source <(tanji completion bash)              in ~/.bashrc"
    );
    const auto& shell = command.required("SHELL", "bash or zsh");
    command.one_of({"bash", "zsh"}).run([&](CliContext& tool) {
        tool.out << manual::completion(manual::read_command(app), shell);
    });
    top.add("man", "print the manual page")
        .examples("tanji man | man -l -")
        .run([&](CliContext& tool) {
            tool.out << manual::man_page(manual::read_command(app), program_version());
        });
}

}  // namespace tanji::tools
