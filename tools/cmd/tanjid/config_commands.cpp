#include "tools/cmd/tanjid/config_commands.h"

#include "node/base/file.h"
#include "node/identity.h"
#include "node/permissions/permissions.h"
#include "node/setup/key_expiry.h"
#include "node/storage/directory.h"
#include "tools/cmd/tanjid/commands.h"
#include "tools/cmd/tanjid/fsck.h"
#include "tools/lib/text/edited_text.h"

#include <cerrno>
#include <filesystem>
#include <iostream>
#include <memory>

#include <CLI/CLI.hpp>
#include <fmt/format.h>
#include <fmt/ranges.h>
#include <sys/stat.h>
#include <unistd.h>

namespace tanji::node {
namespace {

constexpr int exit_differs = 4;
constexpr BlockIndex blocks_per_line = 1'024;

struct NewConfigOptions {
    std::string data_dir = "/var/lib/tanji";
    std::string genesis = "/etc/tanji/genesis.json";
    std::string file = "/etc/tanji/node.toml";
};

// What this process cannot open of the node's files. systemd itself reads the credentials.
std::vector<std::string> inaccessible_files(const std::string& settings, const Config& config) {
    namespace fs = std::filesystem;
    std::vector<std::string> files;
    const auto check = [&](const std::string& file, int rights) {
        if (::access(file.c_str(), rights) != 0 && errno == EACCES && !is_credential(file)) {
            files.push_back(file);
        }
    };
    for (const std::string& file :
         {settings,
          config.node.genesis,
          config.keys.log,
          config.keys.cosign,
          config.keys.peer,
          config.chain.key,
          config.witnesses.key,
          config.timestamps.ca_file,
          config.api.tls.certificate,
          config.api.tls.key}) {
        check(file, R_OK);
    }
    const DataDirectory data{config.node.data_dir};
    for (const std::string& store : {data.log(), data.ledger(), data.snapshots()}) {
        check(store, R_OK | W_OK);
        std::error_code closed;
        for (const auto& entry : fs::directory_iterator(store, closed)) {
            check(entry.path(), R_OK);
        }
    }
    return files;
}

int run_config_check(const ConfigSelection& choice, bool file_only) {
    const auto loaded = configured(choice);
    if (!loaded) {
        return loaded.error();
    }
    if (!loaded->overruled.empty()) {
        log_message(0, "warning: " + overruled_warning(loaded->overruled));
    }
    if (file_only) {
        std::cout << choice.file << ": ok\n";
        return 0;
    }
    if (const auto checked = check_start(loaded->config); !checked) {
        return log_message(checked.error().exit_code, checked.error().message);
    }
    if (const auto identity = read_identity(loaded->config)) {
        if (const auto fault = expiring_governors_text(identity->genesis); !fault.empty()) {
            std::cerr
                << "tanjid: warning: " << fault
                << ", unless they have got newer keys since. `tanjid status` says so in time\n";
        }
    }
    if (const std::string& key = loaded->config.chain.key; is_exposed(key)) {
        log_message(0, fmt::format("warning: other users may read {0}: run chmod 600 {0}", key));
    }
    // Only now, because the unit gives the service its credentials and the right to port 443.
    if (const auto user = become_service_of(loaded->config.node.data_dir)) {
        if (const auto files = inaccessible_files(choice.file, loaded->config); !files.empty()) {
            return log_message(
                exit_configuration,
                fmt::format("the service's user {} cannot open {}", *user, fmt::join(files, ", "))
            );
        }
    }
    std::cout << choice.file << ": ok\n";
    return 0;
}

int run_config_new(const NewConfigOptions& options) {
    const auto made = config_of_node(options.data_dir, options.genesis);
    if (!made) {
        return log_message(exit_configuration, made.error().detail);
    }
    const std::string text = commented_node_toml(*made);
    if (const std::string folder = folder_of(options.file);
        !exists(folder) && make_directory(folder)) {
        ::chmod(folder.c_str(), 0755);  // the service has to read it
    }
    if (auto done = write_file(options.file, text, 0644, Existing::refuse); !done) {
        return log_message(exit_configuration, done.error().detail);
    }
    std::cout << "wrote   " << options.file << "\n";
    return 0;
}

int run_config_show(const ConfigSelection& choice) {
    const auto loaded = configured(choice);
    if (!loaded) {
        return loaded.error();
    }
    for (const Setting& setting : loaded->settings) {
        std::cout << setting.key << " = " << setting.value << "  # " << setting.from << "\n";
    }
    return 0;
}

int run_fsck(const std::string& data_dir, bool json) {
    create_for_owner_of(data_dir);
    const auto report = fsck(data_dir, [&](std::uint64_t block, std::uint64_t last) {
        std::cerr << "fsck  block " << block << " of " << last << "\n";
    });
    if (!report) {
        const Error& why = report.error();
        const bool checked = why.code != ErrorCode::bad_request;
        return checked
                   ? log_message(exit_differs, "fsck: " + why.detail)
                   : log_message(exit_configuration, "fsck: nothing was checked: " + why.detail);
    }
    if (json) {
        std::cout << fmt::format(
            "{{\"first\":{},\"blocks\":{},\"leaves\":{},\"keys\":{},\"certificates\":{},\"root\":"
            "\"{}\"}}\n",
            report->first,
            report->blocks,
            report->leaves,
            report->keys,
            report->certificates,
            report->root
        );
    } else {
        if (report->first > 1) {
            std::cerr << "fsck: earlier blocks are pruned: block " << report->first
                      << " and all after it were executed again, over the own snapshot\n";
        }
        std::cout << fmt::format(
            "fsck: ok  {} blocks  {} leaves  {} keys equal  {} certificates  root {}\n",
            report->blocks,
            report->leaves,
            report->keys,
            report->certificates,
            report->root
        );
    }
    return 0;
}

}  // namespace

int log_message(int status, std::string_view message) {
    std::cerr << "tanjid: " << message << "\n";
    return status;
}

std::expected<LoadedConfig, int> configured(const ConfigSelection& choice) {
    auto loaded = load_config(choice.file, choice.sets);
    if (!loaded) {
        std::cerr << to_text(loaded.error());
        return std::unexpected(exit_configuration);
    }
    create_for_owner_of(loaded->config.node.data_dir);
    return std::move(*loaded);
}

CLI::Option* add_rules_option(CLI::App& command, std::uint64_t& rules) {
    return command
        .add_option("--rules", rules, "rules version of the new ledger: latest, or a number")
        ->transform([](const std::string& word) {
            return word == "latest" ? std::to_string(newest_rules) : word;
        })
        ->check(CLI::Range(std::uint64_t{1}, newest_rules))
        ->group("");
}

std::string check_identifier(const std::string& value) {
    return identifier_fault(value).english;
}

void add_config_options(CLI::App& command, ConfigSelection& choice) {
    command.add_option("-c,--config", choice.file, "node.toml")->capture_default_str();
    command.add_option("--set", choice.sets, "section.key=value; overrides the file");
}

void add_data_dir(CLI::App& command, std::string& data_dir) {
    command.add_option("--data-dir", data_dir, "data directory of the node")->capture_default_str();
}

std::function<void(BlockIndex, BlockIndex)> print_progress(std::string name) {
    return [name = std::move(name)](BlockIndex block, BlockIndex last) {
        if (block % blocks_per_line == 0) {
            std::cerr << name << "  block " << block << " of " << last << "\n";
        }
    };
}

void add_config(CLI::App& app, int& status) {
    struct Options {
        ConfigSelection choice;
        bool file_only = false;
        NewConfigOptions made;
    };
    const auto shared_options = std::make_shared<Options>();
    Options& options = *shared_options;
    auto* sub = app.add_subcommand("config", "check, write or show the configuration");
    sub->require_subcommand(1);
    auto* check = sub->add_subcommand("check", "check what `start` checks, without starting");
    add_config_options(*check, options.choice);
    check->add_flag(
        "--file-only", options.file_only, "check only node.toml, not the files that it names"
    );
    check->callback([&status, shared_options] {
        status = run_config_check(shared_options->choice, shared_options->file_only);
    });
    auto* made = sub->add_subcommand("new", "write a new node.toml for an existing data directory");
    made->add_option("--data-dir", options.made.data_dir, "data directory of the node")
        ->capture_default_str();
    made->add_option("--genesis", options.made.genesis, "genesis file of the ledger")
        ->capture_default_str();
    made->add_option("-c,--config", options.made.file, "the file to write")->capture_default_str();
    made->callback([&status, shared_options] { status = run_config_new(shared_options->made); });
    auto* show = sub->add_subcommand("show", "show every key, its value and where it comes from");
    add_config_options(*show, options.choice);
    show->callback([&status, shared_options] { status = run_config_show(shared_options->choice); });
}

void add_fsck(CLI::App& app, int& status) {
    struct Options {
        std::string data_dir = "/var/lib/tanji";
        bool json = false;
    };
    const auto shared_options = std::make_shared<Options>();
    auto* sub = app.add_subcommand("fsck", "check the whole data directory of a stopped node");
    add_data_dir(*sub, shared_options->data_dir);
    sub->add_flag("--json", shared_options->json, "print the result as JSON");
    sub->callback([&status, shared_options] {
        status = run_fsck(shared_options->data_dir, shared_options->json);
    });
}

}  // namespace tanji::node
