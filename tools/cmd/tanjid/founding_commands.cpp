// `tanjid init` and `tanjid cluster`: the command lines that bootstrap a ledger or a node. `init`
// founds a ledger with one node, or prepares a node for an existing genesis file, for joining a
// running cluster (optionally from a backup), or for a successor ledger.

#include "ledger/governance/successor.h"
#include "node/base/file.h"
#include "node/recovery/restore.h"
#include "node/setup/key_expiry.h"
#include "node/setup/setup.h"
#include "node/storage/directory.h"
#include "tools/cmd/tanjid/cluster_new.h"
#include "tools/cmd/tanjid/commands.h"
#include "tools/cmd/tanjid/config_commands.h"
#include "tools/cmd/tanjid/successor_file.h"

#include <fstream>
#include <iostream>
#include <memory>
#include <optional>
#include <sstream>

#include <CLI/CLI.hpp>

namespace tanji::node {
namespace {

struct InitOptions {
    InitRequest request;
    std::string genesis_file;
    std::string from;  // a backup with which a new node begins; empty: it begins with block 1
    bool keys_only = false;
    bool governors_may_end = false;  // accept a genesis file after which nobody will govern
};

void print_files(const InitDone& done) {
    for (const std::string& file : done.files) {
        std::cout << "wrote   " << file << "\n";
    }
}

int run_keys_only(const InitOptions& options) {
    if (!options.genesis_file.empty() || options.request.join != 0) {
        return log_message(
            exit_configuration, "--keys-only cannot be combined with --genesis or --join"
        );
    }
    const auto done = prepare_member(options.request);
    if (!done) {
        return log_message(exit_configuration, done.error().detail);
    }
    print_files(*done);
    std::cout << "next    send " << done->files.back()
              << " to the member that runs `tanjid cluster join`, or `tanjid successor plan`; it "
                 "holds no secret\n";
    return 0;
}

// Fills the new node from a backup.
class FromBackup {
public:
    // Prints why it cannot, and returns the exit status. 0: it will.
    int prepare(InitOptions& options);
    void print() const;

private:
    std::string path_;
    std::optional<Backup> backup_;
    ledger::Confirmation confirmation_;
    BackupState state_;
};

int FromBackup::prepare(InitOptions& options) {
    if (options.request.join == 0) {
        return log_message(
            exit_configuration,
            "--from needs --join: a node that comes from a backup is a new one. The old one could "
            "contradict what it has signed since"
        );
    }
    path_ = options.from;
    auto opened = Backup::open(path_);
    if (!opened) {
        return log_message(exit_configuration, opened.error().detail);
    }
    backup_.emplace(std::move(*opened));
    if (options.genesis_file.empty()) {
        options.request.genesis = backup_->genesis().file;
    }
    confirmation_ = {
        .policy = Hash::from_hex(options.request.settings.node.confirmed_policy),
    };
    options.request.fill = [this](const DataDirectory& directory, const NodeIdentity& identity) {
        auto restored =
            restore_backup(*backup_, directory, identity, print_progress("restore"), confirmation_);
        if (!restored) {
            return Status(refusal(restored));
        }
        state_ = std::move(*restored);
        return Status();
    };
    return 0;
}

void FromBackup::print() const {
    std::cout << "state   block " << state_.head.block << ", from " << path_ << "\n";
    for (const std::string& fault : state_.errors) {
        std::cout << "note    " << fault << ". The other nodes have the ledger\n";
    }
    if (!state_.waits_for.empty()) {
        std::cout << "note    " << state_.waits_for << ". The node will ask the others\n";
    }
}

bool names_successor(const InitOptions& options) {
    const auto file =
        options.genesis_file.empty()
            ? std::nullopt
            : read_file(options.genesis_file, ledger::successor_bytes_max).value_or(std::nullopt);
    return file && ledger::is_successor_file(*file);
}

// Fills a node of a successor with the state of the ledger before it.
int begin_successor(InitOptions& options, const ledger::Genesis& successor) {
    if (options.from.empty()) {
        return log_message(
            exit_configuration,
            "a successor needs --from with a backup, or with the data directory of a stopped node "
            "of the old ledger"
        );
    }
    options.request.fill = [&options, successor](const DataDirectory& directory, const auto&) {
        auto filled = fill_successor(options.from, successor, directory).and_then([&] {
            return copy_folder(DataDirectory{options.from}.archive(), directory.archive());
        });
        if (!filled) {
            static_cast<void>(remove_folder(directory.snapshots()));  // the first error counts
        }
        return filled;
    };
    return 0;
}

// The port may differ on purpose, for example behind a router, so this is only a hint.
void warn_of_port(const InitOptions& options, const InitDone& done) {
    const auto genesis = ledger::read_genesis(options.request.genesis);
    if (!genesis || done.node > genesis->nodes.size()) {
        return;
    }
    const std::string& address = genesis->nodes.at(done.node - 1).address;
    const std::string& listen = options.request.settings.peers.listen;
    if (listen_address(address).port != listen_address(listen).port) {
        std::cout << "note    others reach this node at " << address << ", and it listens on "
                  << listen << ": --peers or `peers.listen` changes that\n";
    }
}

int run_init(InitOptions& options) {
    options.request.time = now_ms();
    if (options.keys_only) {
        return run_keys_only(options);
    }
    if (!options.genesis_file.empty() && !exists(options.genesis_file)) {
        return log_message(exit_configuration, "there is no file " + options.genesis_file);
    }
    FromBackup restoring;
    const bool begins_successor = options.request.join == 0 && names_successor(options);
    const bool restores = !options.from.empty() && !begins_successor;
    if (const int status = restores ? restoring.prepare(options) : 0; status != 0) {
        return status;
    }
    if (options.request.join != 0 && options.request.genesis.empty() &&
        options.genesis_file.empty()) {
        return log_message(exit_configuration, "--join needs --genesis, or --from with a backup");
    }
    if (!options.genesis_file.empty()) {
        std::ostringstream text;
        text << std::ifstream(options.genesis_file).rdbuf();
        options.request.genesis = text.str();
        if (options.request.genesis.empty()) {
            return log_message(exit_configuration, "cannot read " + options.genesis_file);
        }
        const auto genesis = ledger::read_genesis(options.request.genesis);
        if (const int status = begins_successor && genesis ? begin_successor(options, *genesis) : 0;
            status != 0) {
            return status;
        }
        // The ledger of this file may exist already.
        if (const auto why = genesis ? check_identifier(genesis->origin) : ""; !why.empty()) {
            log_message(0, "warning: in the origin of " + options.genesis_file + ", " + why);
        }
        const std::string fault = genesis ? expiring_governors_text(*genesis) : "";
        // A ledger that runs already may have newer keys.
        if (!fault.empty() && options.request.join == 0 && !options.governors_may_end) {
            return log_message(
                exit_configuration,
                fault + ": give one of them `\"until\":null`, or use --governors-may-end"
            );
        }
    }
    const auto done = init_node(options.request, first_block_of);
    if (!done) {
        return log_message(exit_configuration, done.error().detail);
    }
    std::cout << "ledger  " << done->ledger.hex() << "\nnode    " << done->node << "\n";
    print_files(*done);
    if (restores) {
        restoring.print();
    }
    warn_of_port(options, *done);
    if (options.request.join != 0) {
        std::cout << "next    send " << options.request.out << "/node-" << options.request.join
                  << ".json to the governors, who decide with `tanji membership decide`\n"
                  << "then    ";
    } else {
        std::cout << "next    ";
    }
    std::cout << "tanjid start -c " << options.request.out << "/node.toml\n";
    return 0;
}

int run_cluster_new(ClusterRequest request) {
    request.time = now_ms();
    const auto done = new_cluster(request);
    if (!done) {
        return log_message(exit_configuration, done.error().detail);
    }
    std::cout << to_text(*done);
    return 0;
}

int run_found_from_member_files(ClusterRequest request, const std::vector<std::string>& files) {
    request.time = now_ms();
    const auto joined = found_from_member_files(request, files);
    if (!joined) {
        return log_message(exit_configuration, joined.error().detail);
    }
    std::cout << to_text(*joined);
    return 0;
}

// With CLI::Option::excludes(), the help of these options would refer to the hidden one.
void refuse_unused_rules(const CLI::App& init) {
    for (const char* option : {"--genesis", "--join", "--from", "--keys-only"}) {
        if (init.count("--rules") > 0 && init.count(option) > 0) {
            throw CLI::ExcludesError(option, "--rules");
        }
    }
}

void refuse_invisible(CLI::App* sub, std::initializer_list<const char*> options) {
    for (const char* option : options) {
        sub->get_option(option)->check(check_identifier);
    }
}

void add_founding_options(CLI::App* sub, ClusterRequest& cluster) {
    sub->add_option("--origin", cluster.origin, "name of the log, log.example/name")->required();
    sub->add_option("--out", cluster.out, "a new folder")->required();
    sub->add_option(
        "--role",
        cluster.roles,
        "member:role[:scope,scope[:rank]]; every member is also an operator"
    );
    sub->add_option("--scheme", cluster.schemes, "slug of a scheme that issues credits");
    sub->add_option(
           "--snapshot-every", cluster.snapshot_every_blocks, "blocks between two snapshots"
    )
        ->check(CLI::Range(1, 1'000'000'000))
        ->capture_default_str();
    add_rules_option(*sub, cluster.rules);
    refuse_invisible(sub, {"--origin", "--role", "--scheme"});
}

}  // namespace

void add_init(CLI::App& app, int& status) {
    const auto shared_options = std::make_shared<InitOptions>();
    InitOptions& init = *shared_options;
    auto* sub =
        app.add_subcommand("init", "create a node that joins a ledger, or found one by hand");
    sub->footer(
        "  tanji found plan    the usual way to found a ledger, instead of init\n"
        "  tanjid init --join 5 --member metro --genesis genesis.json --address "
        "metro.example:8461\n"
        "  tanjid init --member metro --data-dir d --out d"
    );
    init.request.data_dir = "/var/lib/tanji";
    init.request.out = "/etc/tanji";
    sub->add_option("--member", init.request.member, "slug of the member")->required();
    sub->add_option("--data-dir", init.request.data_dir, "folder for the node's data")
        ->capture_default_str();
    sub->add_option("--out", init.request.out, "folder for genesis.json and node.toml")
        ->capture_default_str();
    sub->add_option(
        "--genesis", init.genesis_file, "genesis file of a consortium; default: make a new one"
    );
    sub->add_option(
        "--join", init.request.join, "number of a new node that the genesis file does not name"
    );
    sub->add_option(
        "--from",
        init.from,
        "backup with which the node begins, with --join or a successor file as --genesis"
    );
    sub->add_option(
           "--confirmed-policy",
           init.request.settings.node.confirmed_policy,
           "SHA-256 of /log/policy, as two members confirm it, if hand-over certificates are "
           "missing"
    )
        ->check([](const std::string& text) -> std::string {
            return Hash::from_hex(text) ? "" : "is not 64 hexadecimal digits";
        });
    sub->add_flag(
        "--learner", init.request.learner, "with --join: the node receives blocks but never votes"
    );
    sub->add_option(
           "--address", init.request.address, "host:port at which other nodes reach this one"
    )
        ->capture_default_str();
    sub->add_option(
        "--peers",
        init.request.settings.peers.listen,
        "host:port on which it listens for other nodes"
    );
    sub->add_option(
        "--admin", init.request.settings.admin.listen, "host:port of the admin listener"
    );
    sub->add_option("--origin", init.request.origin, "name of the log, for a new genesis file");
    sub->add_option("--listen", init.request.listen, "API address")->capture_default_str();
    sub->add_flag(
        "--keys-only",
        init.keys_only,
        "make only the keys and MEMBER.member.json, before there is a genesis file"
    );
    sub->add_flag(
        "--governors-may-end",
        init.governors_may_end,
        "accept a genesis file in which every governor key has an end"
    );
    sub->add_option("--name", init.request.name_en, "name of the member to show to people");
    sub->add_option("--name-zh", init.request.name_zh, "its name in Chinese");
    sub->add_option("--region", init.request.region, "region of the member, GB/T 2260 or ISO 3166")
        ->capture_default_str();
    add_rules_option(*sub, init.request.rules);
    refuse_invisible(sub, {"--member", "--origin", "--address"});
    sub->callback([&status, shared_options, sub] {
        refuse_unused_rules(*sub);
        status = run_init(*shared_options);
    });
}

void add_cluster(CLI::App& app, int& status) {
    struct Options {
        ClusterRequest cluster;
        std::vector<std::string> member_files;
    };
    const auto shared_options = std::make_shared<Options>();
    ClusterRequest& cluster = shared_options->cluster;
    auto* sub = app.add_subcommand("cluster", "found several nodes by hand, without gateways");
    sub->footer(
        "  tanji found plan    the usual way to found a ledger, instead of cluster\n"
        "  tanjid cluster new --members metro,ev,shop --origin log.example/try --out d --loopback"
    );
    sub->require_subcommand(1);
    auto* made =
        sub->add_subcommand("new", "make the genesis file, all keys and a folder for each member");
    made->add_option("--members", cluster.members, "metro,ev,…: members that run a voting node")
        ->delimiter(',')
        ->required();
    made->add_option("--guests", cluster.guests, "members that run no node at first")
        ->delimiter(',');
    add_founding_options(made, cluster);
    made->add_flag("--loopback", cluster.loopback, "run all nodes on this machine");
    made->add_option(
            "--port",
            cluster.port,
            "with --loopback: port of the first node's API; the next node uses +10"
    )
        ->capture_default_str();
    made->add_option(
        "--address", cluster.addresses, "member=host:port at which others reach its node"
    );
    refuse_invisible(made, {"--members", "--guests", "--address"});
    made->callback([&status, shared_options] { status = run_cluster_new(shared_options->cluster); }
    );
    auto* join =
        sub->add_subcommand("join", "make the genesis file for members that made their own keys");
    join->add_option(
            "FILES",
            shared_options->member_files,
            "the MEMBER.member.json files from `tanjid init --keys-only`"
    )
        ->required();
    add_founding_options(join, cluster);
    join->callback([&status, shared_options] {
        status = run_found_from_member_files(shared_options->cluster, shared_options->member_files);
    });
}

}  // namespace tanji::node
