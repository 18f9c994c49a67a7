// `tanjid successor` and `tanjid end`: the command lines of the offline signing ceremony that
// replaces a ledger after a permanent loss of quorum (successor_file.h). Members pass one file
// around, and each step prints who still has to sign. A complete file gets no more signatures.
// After a fork, `repair` does all of a member's steps (fork_repair.h).

#include "ledger/base/crypto.h"
#include "ledger/base/time.h"
#include "node/base/file.h"
#include "node/permissions/permissions.h"
#include "node/setup/setup.h"
#include "node/storage/directory.h"
#include "tools/cmd/tanjid/commands.h"
#include "tools/cmd/tanjid/config_commands.h"
#include "tools/cmd/tanjid/fork_repair.h"
#include "tools/cmd/tanjid/successor_file.h"

#include <ctime>
#include <iostream>
#include <memory>
#include <thread>

#include <CLI/CLI.hpp>
#include <fmt/ranges.h>

namespace tanji::node {
namespace {

struct SuccessorOptions {
    std::string file = "successor.json";
    std::string from;
    BlockIndex until = 0;
    std::string origin;
    std::string reason;
    std::vector<std::string> members;  // files
    std::vector<std::string> revoked;  // ids of keys
    std::string scratch;
    std::string key;
    bool disk_lost = false;
    std::vector<std::string> copies;
    std::string data_dir = "/var/lib/tanji";
    std::string log_key;
    Exclusion excluded;
    ConfigSelection config;
};

using ledger::Succession;

Result<Succession> read_successor_at(const std::string& path) {
    const auto text = read_file(path, ledger::successor_bytes_max);
    if (!text || !*text) {
        return refuse(
            ErrorCode::bad_request, "{}", text ? "there is no file " + path : text.error().detail
        );
    }
    auto read = ledger::read_succession(**text);
    if (!read) {
        return refuse(ErrorCode::bad_request, "{}: {}", path, read.error().detail);
    }
    return read;
}

// In the time zone of the ledger.
std::string minute_of(const Succession& succession, TimeMs time) {
    return date_time_text(
        time / ms_per_s, succession.before.utc_offset_minutes, Precision::minutes
    );
}

std::vector<std::string> new_node_names(const Succession& succession) {
    std::vector<std::string> names;
    for (const ledger::GenesisNode& node : succession.plan.nodes) {
        names.push_back(node.member + " " + node.address);
    }
    return names;
}

std::vector<std::string> nodes_to_end(const Succession& succession) {
    std::vector<std::string> names;
    for (const ledger::OldVoter& voter : succession.plan.terms.voters) {
        if (std::ranges::find(succession.ends, voter.node, &ledger::NodeEnd::node) ==
            succession.ends.end()) {
            names.push_back(fmt::format("{} ({})", voter.node, voter.member));
        }
    }
    return names;
}

void print_successor(const Succession& succession) {
    const ledger::SuccessorPlan& plan = succession.plan;
    fmt::print(
        "old ledger  {}, origin {}\n"
        "it ends     with block {} of {}, {} leaves. What came later is lost\n"
        "goes on as  {} from {} on, because: {}\n"
        "new nodes   {}\n",
        plan.cut.ledger.hex(),
        succession.before.origin,
        plan.cut.block,
        minute_of(succession, plan.cut.time),
        plan.cut.size,
        plan.origin,
        minute_of(succession, plan.time),
        plan.reason,
        fmt::join(new_node_names(succession), ", ")
    );
    for (const ledger::MemberKey& each : plan.keys) {
        fmt::print(
            "new key     {} of {}: ask that member whether it is right\n",
            key_id(each.key).hex(),
            each.member
        );
    }
    for (const KeyId& key : plan.revoked) {
        fmt::print("revoked key {}\n", key.hex());
    }
    fmt::print(
        "plan        {}\n"
        "signed      {} of {} governors{}{}\n"
        "ended       {} of {} old nodes\n",
        sha256(to_text(plan)).hex(),
        succession.signed_by().size(),
        plan.terms.signatures,
        succession.signatures.empty() ? "" : ": ",
        fmt::join(succession.signed_by(), ", "),
        succession.ends.size(),
        plan.terms.ends
    );
}

void print_successor_steps(const Succession& succession, const std::string& file) {
    const ledger::SuccessorTerms& terms = succession.plan.terms;
    if (succession.check_complete()) {
        fmt::print(
            "ledger      {}\n\n"
            "The file is complete. Next:\n"
            "  1. Send {} to every member. Each compares the ledger id above, for example by "
            "phone.\n"
            "  2. Each member with a new node, on its own machine:\n"
            "       tanjid init --member MEMBER --genesis {} --from BACKUP_OR_OLD_DATA_DIR \\\n"
            "         --data-dir NEW_DATA_DIR --out NEW_FOLDER\n"
            "       tanjid start -c NEW_FOLDER/node.toml\n"
            "  3. Each wallet operator repeats the lost freezes: tanji-gateway recover --ledger "
            "ID\n"
            "     Until then its accounts cannot spend, because a phone may be stolen.\n",
            sha256(to_file(succession)).hex(),
            file,
            file
        );
        return;
    }
    if (is_repair(succession.plan)) {
        fmt::print(
            "\nNext, on the machine of each node that stays:\n"
            "       tanjid successor repair {0} --key MEMBER.key -c node.toml\n"
            "A governor without such a node:\n"
            "       tanjid successor sign {0} --key MEMBER.key\n"
            "Still to sign: {1}\n",
            file,
            fmt::join(succession.unsigned_by(), ", ")
        );
        return;
    }
    fmt::print("\nNext:\n");
    if (succession.signed_by().size() < terms.signatures) {
        fmt::print(
            "  - {} more of these governors sign: {}\n"
            "       tanjid successor sign {} --key MEMBER.key\n"
            "    with --disk-lost if the disk of the member's old node is lost\n",
            terms.signatures - succession.signed_by().size(),
            fmt::join(succession.unsigned_by(), ", "),
            file
        );
    }
    if (succession.ends.size() < terms.ends) {
        fmt::print(
            "  - {} more of these old nodes end: {}\n"
            "       tanjid end --for {} --data-dir OLD_DATA_DIR      on its machine, when it is "
            "stopped\n"
            "       tanjid successor sign {} --key MEMBER.key --disk-lost      without a disk\n",
            terms.ends - succession.ends.size(),
            fmt::join(nodes_to_end(succession), ", "),
            file,
            file
        );
    }
    fmt::print("Pass the file on, or merge copies: tanjid successor merge {} COPY\n", file);
}

// A complete file may be with other members already, and another signature would give the new
// ledger another id.
int print_complete(const std::string& file) {
    return log_message(
        exit_configuration,
        file + " is complete, so it stays as it is. `tanjid successor show` says what comes next"
    );
}

int save_successor(const Succession& succession, const std::string& file) {
    const auto written =
        write_file(absolute_path(file), to_file(succession), public_mode, Existing::replace);
    if (!written) {
        return log_message(exit_refused, written.error().detail);
    }
    print_successor_steps(succession, file);
    return 0;
}

int run_successor_plan(const SuccessorOptions& options) {
    if (exists(options.file)) {
        return log_message(exit_configuration, options.file + " already exists, and may be signed");
    }
    const auto planned = plan_successor({
        .from = options.from,
        .until = options.until,
        .origin = options.origin,
        .reason = options.reason,
        .member_files = options.members,
        .revoked = options.revoked,
        .scratch = (options.scratch.empty() ? options.file : options.scratch) + ".state",
        .now = now_ms(),
    });
    if (!planned) {
        return log_message(exit_configuration, planned.error().detail);
    }
    print_successor(*planned);
    if (planned->plan.revoked.empty()) {
        fmt::print(
            "\nKeys that were revoked after block {} count again. If a member had lost one, begin "
            "anew, with --revoke KEY\n",
            planned->plan.cut.block
        );
    }
    return save_successor(*planned, options.file);
}

int run_successor_sign(const SuccessorOptions& options) {
    auto succession = read_successor_at(options.file);
    if (!succession) {
        return log_message(exit_configuration, succession.error().detail);
    }
    if (succession->check_complete()) {
        return print_complete(options.file);
    }
    const auto key = read_key(options.key);
    if (!key) {
        return log_message(exit_configuration, key.error().detail);
    }
    const auto member = sign_successor(*succession, *key, options.disk_lost);
    if (!member) {
        return log_message(exit_configuration, member.error().detail);
    }
    if (keeps_node_of(succession->plan, *member)) {
        return log_message(exit_configuration, needs_repair(*member).error().detail);
    }
    print_successor(*succession);
    fmt::print("{} has signed\n", *member);
    return save_successor(*succession, options.file);
}

int run_successor_merge(const SuccessorOptions& options) {
    auto succession = read_successor_at(options.file);
    if (!succession) {
        return log_message(exit_configuration, succession.error().detail);
    }
    for (const std::string& path : options.copies) {
        const auto copy = read_successor_at(path);
        if (!copy) {
            return log_message(exit_configuration, copy.error().detail);
        }
        const bool are_two = succession->check_complete() && copy->check_complete() &&
                             to_file(*succession) != to_file(*copy);
        if (auto merged = merge_signatures(*succession, *copy); !merged) {
            return log_message(exit_configuration, path + ": " + merged.error().detail);
        }
        if (are_two) {
            fmt::print(
                "Both files are complete. The ledger with the lower id counts for everybody.\n"
            );
        }
    }
    print_successor(*succession);
    return save_successor(*succession, options.file);
}

int run_successor_show(const SuccessorOptions& options) {
    const auto succession = read_successor_at(options.file);
    if (!succession) {
        return log_message(exit_configuration, succession.error().detail);
    }
    print_successor(*succession);
    print_successor_steps(*succession, options.file);
    return 0;
}

int run_end_node(const SuccessorOptions& options) {
    auto succession = read_successor_at(options.file);
    if (!succession) {
        return log_message(exit_configuration, succession.error().detail);
    }
    const bool was_complete = succession->check_complete().has_value();
    create_for_owner_of(options.data_dir);
    const DataDirectory directory{options.data_dir};
    if (const Status may = check_may_end(directory, succession->plan); !may && !was_complete) {
        return log_message(exit_configuration, may.error().detail);
    }
    const auto node = end_node(
        *succession,
        directory,
        options.log_key.empty() ? directory.keys() + "/log.key" : options.log_key
    );
    if (!node) {
        return log_message(exit_configuration, node.error().detail);
    }
    fmt::print("node {} has ended and never starts again\n", *node);
    return was_complete ? 0 : save_successor(*succession, options.file);
}

// Its owner passes the file on, whereas the node's files belong to the service.
Status write_for_repair(
    const Succession& succession, const std::string& file, const Config& config, Existing existing
) {
    const std::string path = absolute_path(file);
    create_for_owner_of(folder_of(path));
    const Status written = write_file(path, to_file(succession), public_mode, existing);
    create_for_owner_of(config.node.data_dir);
    return written;
}

// REQUIRES: the plan has passed the check of this node, whose mark was `checked` before it.
Status agree_to_repair(
    Succession succession,
    const SuccessorOptions& options,
    const DataDirectory& directory,
    const Superblock& checked
) {
    if (!options.key.empty()) {
        TRY_ASSIGN(const auto key, read_key(options.key));
        TRY_ASSIGN(const auto member, sign_successor(succession, key, false));  // only this copy
        TRY(check_may_sign(directory, succession.plan, member));
    }
    return keep_stopped(directory, checked);
}

Status sign_repair(Succession& succession, const SuccessorOptions& options, const Config& config) {
    if (!options.key.empty()) {
        TRY_ASSIGN(const auto key, read_key(options.key));
        TRY(sign_successor(succession, key, false));
    }
    TRY_ASSIGN(const bool is_due, is_due_to_end({config.node.data_dir}, succession));
    if (is_due) {
        const std::string& key = options.key.empty() ? config.keys.log : options.key;
        TRY(end_node(succession, {config.node.data_dir}, key));
    }
    return {};
}

void print_waiting(
    const Succession& succession, const SuccessorOptions& options, const Config& config
) {
    print_successor(succession);
    if (const auto awaited = awaited_signers(succession); !awaited.empty()) {
        fmt::print(
            "missing     {}. If one is faulty, or gone for good, all others delete the file, and "
            "begin again with --exclude MEMBER\n",
            fmt::join(awaited, ", ")
        );
    } else if (succession.signed_by().size() < succession.plan.terms.signatures) {
        fmt::print(
            "missing     {} more of the governors without a node that stays: tanjid successor sign "
            "{} --key MEMBER.key. Still to sign: {}\n",
            succession.plan.terms.signatures - succession.signed_by().size(),
            options.file,
            fmt::join(succession.unsigned_by(), ", ")
        );
    } else {
        fmt::print(
            "last        {}, which completes the file. If it never will, agree on one member that "
            "has not ended, which runs `tanjid end --for {} --data-dir {}`\n",
            finisher_of(succession),
            options.file,
            config.node.data_dir
        );
    }
    fmt::print(
        "\nSend {} to the next member, which runs the command that its `tanjid status` prints, or "
        "else `tanjid successor repair FILE --key KEY -c node.toml`.\nWaiting until the complete "
        "file is back in its place. You may interrupt this, and repeat the command then.\n\n",
        options.file
    );
    std::fflush(stdout);
}

// Adds what this member can give, until the file has come back complete.
Result<Succession> complete_repair(
    Succession succession, const SuccessorOptions& options, const Config& config
) {
    const std::string plan = to_text(succession.plan);
    std::string shown;
    while (true) {
        // The file may be half copied.
        succession =
            read_successor_at(options.file).transform(without_convicted).value_or(succession);
        if (to_text(succession.plan) != plan) {
            return refuse(
                ErrorCode::bad_request, "{} now has another plan: repeat this command", options.file
            );
        }
        if (const std::string before = to_file(succession); !succession.check_complete()) {
            TRY(sign_repair(succession, options, config));
            if (to_file(succession) != before) {
                TRY(write_for_repair(succession, options.file, config, Existing::replace));
            }
        }
        if (succession.check_complete()) {
            // The ledger's ID is the digest of exactly this text.
            TRY(write_for_repair(succession, options.file, config, Existing::replace));
            return succession;
        }
        if (std::exchange(shown, to_file(succession)) != to_file(succession)) {
            print_waiting(succession, options, config);
        }
        std::this_thread::sleep_for(std::chrono::milliseconds(500));
    }
}

Result<Succession> begin_repair(const SuccessorOptions& options, const Config& config) {
    if (options.until == 0 || options.key.empty()) {
        return refuse(
            ErrorCode::bad_request,
            "there is no file {}: get it from the member that began it, or begin it with --until "
            "and --key",
            options.file
        );
    }
    const DataDirectory directory{config.node.data_dir};
    TRY(stop_node(directory));
    TRY_ASSIGN(const auto checked, read_superblock(directory));
    TRY_ASSIGN(auto succession, plan_repair(directory, options.until, options.excluded));
    TRY(agree_to_repair(succession, options, directory, checked));
    TRY(sign_repair(succession, options, config));
    TRY(write_for_repair(succession, options.file, config, Existing::refuse));
    return succession;
}

Result<Succession> join_repair(const SuccessorOptions& options, const Config& config) {
    TRY_ASSIGN(auto succession, read_successor_at(options.file).transform(without_convicted));
    const DataDirectory directory{config.node.data_dir};
    const auto successor = ledger::read_genesis(to_file(succession));
    if (!successor || !is_installed(directory, *successor)) {
        TRY(check_continues(directory, succession));
        TRY(stop_node(directory));
        TRY_ASSIGN(const auto checked, read_superblock(directory));
        TRY(check_repair(directory, succession, options.excluded));
        TRY(agree_to_repair(succession, options, directory, checked));
    }
    return succession;
}

void print_repaired(
    const ledger::Genesis& successor, const SuccessorOptions& options, const Config& config
) {
    fmt::print(
        "ledger      {0}\n\n"
        "This node joins the successor when it starts. First send {1} to all other members, and "
        "compare the ledger ID with them. If the IDs differ, all repeat this command with the file "
        "of the lowest one. Then:\n"
        "  start the node   tanjid start -c {2}\n"
        "     with systemd  systemctl start tanjid\n"
        "  each gateway     tanji-gateway recover --ledger {0}\n"
        "  each `tanji`     tanji trust add {1}\n"
        "Tills and wallets in a browser ask once to confirm that ID. Move the node's old backup "
        "away, so that a new one begins.\n",
        successor.ledger.hex(),
        options.file,
        options.config.file
    );
    if (!config.chain.contract.empty()) {
        fmt::print("A contract serves one ledger, so one member runs `tanjid chain deploy`.\n");
    }
    if (!config.witnesses.ask.empty()) {
        fmt::print("Each witness runs `tanjid witness follow {}`.\n", options.file);
    }
    if (successor.nodes.size() < successor.succession->plan.terms.voters.size()) {
        fmt::print("Only {} nodes vote now, so add another one soon.\n", successor.nodes.size());
    }
}

Status repair(const SuccessorOptions& options, const Config& config) {
    if (!options.key.empty()) {
        TRY(read_key(options.key));  // before the node is stopped
    }
    TRY_ASSIGN(
        auto succession,
        exists(options.file) ? join_repair(options, config) : begin_repair(options, config)
    );
    TRY_ASSIGN(succession, complete_repair(std::move(succession), options, config));
    TRY_ASSIGN(const auto successor, ledger::read_genesis(to_file(succession)));
    if (const DataDirectory directory{config.node.data_dir}; !is_installed(directory, successor)) {
        TRY(check_continues(directory, succession));
        TRY(stop_node(directory));
        TRY(prepare_successor(config, successor));
    }
    print_successor(succession);
    print_repaired(successor, options, config);
    return {};
}

int run_successor_repair(const SuccessorOptions& options) {
    const auto loaded = configured(options.config);
    if (!loaded) {
        return loaded.error();
    }
    const Status repaired = repair(options, loaded->config);
    return repaired ? 0 : log_message(exit_configuration, repaired.error().detail);
}

void take_successor_file(CLI::App& command, SuccessorOptions& options) {
    command.add_option("FILE", options.file, "the successor file")->required();
}

void add_successor_plan(
    CLI::App& parent, const std::shared_ptr<SuccessorOptions>& shared_options, int& status
) {
    SuccessorOptions& options = *shared_options;
    auto* plan = parent.add_subcommand(
        "plan", "make the file of a new ledger that goes on where the old one ended"
    );
    plan->add_option(
            "MEMBERS", options.members, "the MEMBER.member.json files of `tanjid init --keys-only`"
    )
        ->required();
    plan->add_option(
            "--from",
            options.from,
            "what is left of the old ledger: a backup, or the data directory of a stopped node"
    )
        ->required();
    plan->add_option("--origin", options.origin, "new name of the log, log.example/name-2")
        ->check(check_identifier)
        ->required();
    plan->add_option("--reason", options.reason, "why the ledger begins again; public for ever")
        ->required();
    plan->add_option(
        "--until", options.until, "the last block to keep; default: all that are left"
    );
    plan->add_option(
        "--revoke", options.revoked, "id of a member's key that was revoked after the last block"
    );
    plan->add_option("--out", options.file, "the file to write")->capture_default_str();
    plan->add_option(
        "--scratch", options.scratch, "path with space for a copy of the state; default: beside it"
    );
    plan->callback([&status, shared_options] { status = run_successor_plan(*shared_options); });
}

}  // namespace

void add_successor(CLI::App& app, int& status) {
    const auto shared_options = std::make_shared<SuccessorOptions>();
    SuccessorOptions& options = *shared_options;
    auto* sub = app.add_subcommand(
        "successor", "continue the ledger after a fork, or after the loss of most nodes"
    );
    sub->require_subcommand(1);
    auto* repair = sub->add_subcommand(
        "repair", "after a fork: stop this node, sign the successor file, and switch to it"
    );
    take_successor_file(*repair, options);
    repair->add_option(
        "--until", options.until, "the last block of a new file, from `tanjid status`"
    );
    repair->add_option("--key", options.key, "governor key of the member, if it has one");
    repair
        ->add_option(
            "--exclude", options.excluded.members, "leave out this member's node, if all others do"
        )
        ->allow_extra_args(false);
    repair->add_flag(
        "--faulty",
        options.excluded.are_faulty,
        "the excluded member is the faulty one, not only gone"
    );
    add_config_options(*repair, options.config);
    repair->callback([&status, shared_options] { status = run_successor_repair(*shared_options); });
    add_successor_plan(*sub, shared_options, status);
    auto* sign = sub->add_subcommand("sign", "sign the successor file as a governor");
    take_successor_file(*sign, options);
    sign->add_option("--key", options.key, "governor key of the member")->required();
    sign->add_flag(
        "--disk-lost",
        options.disk_lost,
        "the old node of this member lost its disk, and ends with this signature"
    );
    sign->callback([&status, shared_options] { status = run_successor_sign(*shared_options); });
    auto* merge = sub->add_subcommand("merge", "add the signatures of other copies of the file");
    take_successor_file(*merge, options);
    merge->add_option("COPY", options.copies, "copies that others signed")->required();
    merge->callback([&status, shared_options] { status = run_successor_merge(*shared_options); });
    auto* show = sub->add_subcommand("show", "show what the file says, and what is missing");
    take_successor_file(*show, options);
    show->callback([&status, shared_options] { status = run_successor_show(*shared_options); });
    auto* end = app.add_subcommand(
        "end", "end a stopped node for good, because a successor of its ledger takes over"
    );
    end->add_option("--for", options.file, "the successor file")->required();
    end->add_option("--data-dir", options.data_dir, "data directory of the old node")
        ->capture_default_str();
    end->add_option(
        "--log-key", options.log_key, "log key of the old node; default: keys/log.key in its folder"
    );
    end->callback([&status, shared_options] { status = run_end_node(*shared_options); });
}

}  // namespace tanji::node
