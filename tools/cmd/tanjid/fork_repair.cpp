#include "tools/cmd/tanjid/fork_repair.h"

#include "ledger/governance/successor_state.h"
#include "ledger/ledger.h"
#include "ledger/log/checkpoint.h"
#include "ledger/log/evidence.h"
#include "node/base/file.h"
#include "node/permissions/permissions.h"
#include "node/setup/setup.h"
#include "node/storage/superblock.h"
#include "tools/cmd/tanjid/stopped_node.h"
#include "tools/cmd/tanjid/successor_file.h"

#include <algorithm>
#include <array>
#include <csignal>
#include <filesystem>
#include <ranges>
#include <thread>

#include <fcntl.h>
#include <fmt/ranges.h>
#include <unistd.h>

namespace tanji::node {
namespace {

constexpr std::chrono::seconds stop_timeout(90);
constexpr std::string_view repair_command = "a repair";

// What describes the old ledger, or holds its personal data where no erasure would reach it.
constexpr std::array old_ledger_files = {
    "alliance.json",
    "chain/accounts",
    "chain/notes",
    "cut",
    "erased",
    "executing",
    "ignored.json",
    "joining.json",
    "last-backup",
    "old-records",
    "peers.json",
    "records",
    "report",
    "unread",
};

// What the stopped node knows about a cut.
struct OwnHistory {
    bool has_cut = false;
    TreeSize certified = 0;
};

OwnHistory own_history(const StoppedNode& node, const ledger::Cut& cut) {
    const ledger::BlockReader blocks = [&](BlockIndex index) {
        return node.log->block(index).value_or(std::nullopt);
    };
    const auto block = blocks(cut.block).value_or(node.log->base().value_or(""));
    const auto header = ledger::decode_header(ByteView(block).substr(0, ledger::header_bytes));
    const auto certificate = ledger::Ledger(*node.ledger, blocks).view()->certificate();
    return {
        .has_cut = header && ledger::hash_of(*header) == cut.block_hash,
        .certified = certificate ? certificate->size : 0,
    };
}

// Returns whether the node has the cut's block.
Result<bool> check_keeps_certified(const StoppedNode& node, const ledger::Cut& cut) {
    if (cut.ledger != node.who.ledger) {
        return refuse(ErrorCode::wrong_ledger, "the file continues ledger {}", cut.ledger.hex());
    }
    const OwnHistory own = own_history(node, cut);
    if (own.certified > cut.size) {
        return refuse(
            ErrorCode::bad_request,
            "a successor that ends with block {} would lose {} certified entries: plan one from a "
            "later block",
            cut.block,
            own.certified - cut.size
        );
    }
    return own.has_cut;
}

Result<bool> check_keeps_certified(const DataDirectory& directory, const ledger::Cut& cut) {
    TRY_ASSIGN(const auto node, open_stopped_node(directory.path, repair_command));
    return check_keeps_certified(node, cut);
}

// A leader's or voter's contradicting signatures. Other evidence can name a deceived node.
std::vector<ledger::Evidence> read_contradictions(const DataDirectory& directory) {
    std::vector<ledger::Evidence> found;
    std::error_code none;
    for (const auto& file : std::filesystem::directory_iterator(directory.evidence(), none)) {
        const auto text = read_file(file.path(), ledger::evidence_bytes_max).value_or(std::nullopt);
        const auto evidence = ledger::read_evidence(text.value_or(""));
        if (evidence && (std::holds_alternative<ledger::BlockFork>(*evidence) ||
                         std::holds_alternative<ledger::DoubleVote>(*evidence))) {
            found.push_back(*evidence);
        }
    }
    return found;
}

// It begins at the time of its last kept block, so members that each begin a file get the same
// plan.
Result<ledger::Succession> own_plan(const DataDirectory& directory, BlockIndex until) {
    return plan_successor({
        .from = directory.path,
        .until = until,
        .origin = {},
        .reason = "the ledger forked",
        .member_files = {},
        .revoked = {},
        .scratch = directory.path + "/successor.state",
        .now = 0,
        .evidence = read_contradictions(directory),
    });
}

std::vector<std::string> members_of(const ledger::SuccessorPlan& plan) {
    return {std::from_range, plan.nodes | std::views::transform(&ledger::GenesisNode::member)};
}

std::size_t tolerated_faults(const ledger::SuccessorPlan& plan) {
    return (plan.terms.voters.size() - 1) / 3;
}

// Each has checked the plan before it signed or ended, unless it is faulty.
std::size_t agreeing_voters(const ledger::Succession& succession) {
    const auto has_agreed = [&](const ledger::OldVoter& voter) {
        return std::ranges::contains(succession.signed_by(), voter.member) ||
               std::ranges::contains(succession.ends, voter.node, &ledger::NodeEnd::node);
    };
    return static_cast<std::size_t>(std::ranges::count_if(succession.plan.terms.voters, has_agreed)
    );
}

// For a plan that this node cannot check: so many voters must have agreed that one is honest.
Status check_one_is_honest(const ledger::Succession& offered, const std::string& doubt) {
    const std::size_t needed = tolerated_faults(offered.plan) + 1;
    if (agreeing_voters(offered) < needed) {
        return refuse(
            ErrorCode::signatures_insufficient,
            "{}. This node signs it once {} other members have",
            doubt,
            needed
        );
    }
    return {};
}

// A block that this node has cosigned may be certified, although only a faulty member has the
// certificate. It is not, if so many honest voters give it up that the others are no quorum.
Status check_none_is_certified(const ledger::Succession& offered, BlockIndex cosigned) {
    const ledger::SuccessorPlan& plan = offered.plan;
    const std::size_t voters = plan.terms.voters.size();
    const std::size_t convicted = voters - std::min(plan.nodes.size(), voters);
    const std::size_t unconvicted = std::max(tolerated_faults(plan), convicted) - convicted;
    const std::size_t needed = voters - ledger::cosign_quorum(voters) + 1 + unconvicted;
    if (agreeing_voters(offered) < needed) {
        return refuse(
            ErrorCode::signatures_insufficient,
            "the file may drop block {}, which this node has cosigned, and which a till may have "
            "shown as sold. This node signs it once {} other members have. If one of them refuses, "
            "ask it why. Add --drop-cosigned only if you are sure that this member is the faulty "
            "one",
            cosigned,
            needed
        );
    }
    return {};
}

Result<NodeIdentity> identity_in(const ledger::Genesis& successor, const StoppedNode& node) {
    const std::vector<ledger::OldVoter>& voters = successor.succession->plan.terms.voters;
    const auto old = std::ranges::find(voters, node.who.node, &ledger::OldVoter::node);
    const auto number =
        old != voters.end() ? node_with_log_key(successor.file, old->log).value_or(0) : 0;
    if (number == 0) {
        return refuse(
            ErrorCode::bad_request,
            "the successor does not keep this node: end it with `tanjid end`, and join with a new "
            "one"
        );
    }
    return NodeIdentity{.ledger = successor.ledger, .node = number, .log_key = key_id(old->log)};
}

// The folder gets its final name only when it is complete.
Status build_node(
    const DataDirectory& directory, const ledger::Genesis& successor, const std::string& built
) {
    NodeIdentity identity;
    bool has_cut = false;
    {
        TRY_ASSIGN(const auto node, open_stopped_node(directory.path, repair_command));
        TRY(ledger::check_founded_by(*node.ledger, successor));
        TRY_ASSIGN(has_cut, check_keeps_certified(node, successor.succession->plan.cut));
        TRY_ASSIGN(identity, identity_in(successor, node));
    }
    const ScratchDirectory scratch(built + ".new");
    const DataDirectory fresh{scratch.path()};
    TRY_ASSIGN(const auto first, first_block_of(successor.file));
    TRY(create_storage(fresh, identity, first));
    TRY(make_directory(fresh.ledger()));
    TRY(make_directory(fresh.snapshots()));
    if (has_cut) {
        TRY(fill_successor(directory.path, successor, fresh));
    }
    return rename_synced(fresh.path, built);
}

Status move_into(const DataDirectory& directory, const std::string& file) {
    if (!exists(file)) {
        return {};
    }
    const std::string target = directory.path / std::filesystem::path(file).filename();
    TRY(remove_folder(target));
    return rename_synced(file, target);
}

}  // namespace

// RocksDB locks a file with fcntl, which tells the holder's ID as this process sees it.
Status stop_node(const DataDirectory& directory) {
    if (const int file = ::open((directory.log() + "/LOCK").c_str(), O_RDONLY | O_CLOEXEC);
        file >= 0) {
        struct flock holder{};
        holder.l_type = F_WRLCK;
        if (::fcntl(file, F_GETLK, &holder) == 0 && holder.l_type != F_UNLCK && holder.l_pid > 0) {
            fmt::print(
                "stopping the node, process {}; it stays down until you start it\n", holder.l_pid
            );
            ::kill(holder.l_pid, SIGTERM);
        }
        ::close(file);
    }
    const auto deadline = std::chrono::steady_clock::now() + stop_timeout;
    while (!DirectoryLock::take(directory)) {
        if (!exists(directory.lock()) || std::chrono::steady_clock::now() > deadline) {
            return refuse(
                ErrorCode::bad_request, "cannot lock {}: stop its node first", directory.path
            );
        }
        std::this_thread::sleep_for(std::chrono::milliseconds(100));
    }
    return {};
}

Result<ledger::Succession> plan_repair(const DataDirectory& directory, BlockIndex until) {
    TRY_ASSIGN(auto succession, own_plan(directory, until));
    TRY(check_keeps_certified(directory, succession.plan.cut));
    return succession;
}

Status check_repair(
    const DataDirectory& directory, const ledger::Succession& offered, const RepairTerms& terms
) {
    const ledger::SuccessorPlan& plan = offered.plan;
    TRY_ASSIGN(const bool has_cut, check_keeps_certified(directory, plan.cut));
    if (terms.until != 0 && (!has_cut || plan.cut.block < terms.until)) {
        return refuse(
            ErrorCode::bad_request,
            "the file may drop block {} of this node, which may be certified. If it keeps a later "
            "block, as another member's status asks, repeat this without --until. Otherwise delete "
            "the file, and repeat this to begin a new one",
            terms.until
        );
    }
    TRY_ASSIGN(const auto own, own_plan(directory, has_cut ? plan.cut.block : 0));
    if (plan.terms != own.plan.terms) {
        return refuse(
            ErrorCode::bad_request, "the file names other governors than this node knows"
        );
    }
    // Without advice from its status, a node cannot tell whether it was the only one to cosign.
    TRY_ASSIGN(const auto mark, read_superblock(directory));
    const bool may_drop = terms.until == 0 && (!has_cut || mark.cosigned_size > plan.cut.size);
    if (may_drop && !terms.drops_cosigned) {
        TRY(check_none_is_certified(offered, mark.cosigned_block));
    }
    if (!has_cut) {
        const auto doubt = fmt::format("this node lacks block {} of the file", plan.cut.block);
        return check_one_is_honest(offered, doubt);
    }
    if (members_of(plan) != members_of(own.plan)) {
        const auto doubt = fmt::format(
            "the file keeps the nodes of {}, but by its evidence/ this node would keep those of "
            "{}. Copy the files in evidence/ from the member that began it, and repeat this "
            "command",
            fmt::join(members_of(plan), ", "),
            fmt::join(members_of(own.plan), ", ")
        );
        return check_one_is_honest(offered, doubt);
    }
    if (to_text(plan) != to_text(own.plan)) {
        return refuse(
            ErrorCode::bad_request,
            "the file is not the repair that follows from this node's data: do not sign it"
        );
    }
    return {};
}

ledger::Succession without_convicted(ledger::Succession succession) {
    const ledger::SuccessorPlan& plan = succession.plan;
    for (const ledger::OldVoter& voter : plan.terms.voters) {
        if (std::ranges::contains(members_of(plan), voter.member)) {
            continue;
        }
        std::erase_if(succession.ends, [&](const auto& end) { return end.node == voter.node; });
        std::erase_if(succession.signatures, [&](const auto& signature) {
            return std::ranges::any_of(plan.terms.governors, [&](const auto& governor) {
                return governor.member == voter.member && key_id(governor.key) == signature.key;
            });
        });
    }
    return succession;
}

std::string finisher_of(const ledger::Succession& succession) {
    return succession.plan.nodes.front().member;
}

// Others end only for a plan with two signatures, so that members can still agree on a plan.
Result<bool> is_due_to_end(const DataDirectory& directory, const ledger::Succession& succession) {
    TRY_ASSIGN(const auto identity, read_log_identity(directory));
    const auto& terms = succession.plan.terms;
    const auto voter = std::ranges::find(terms.voters, identity.node, &ledger::OldVoter::node);
    const std::size_t signers = succession.signed_by().size();
    const bool lacks_only_one = succession.ends.size() + 1 >= terms.ends;
    if (voter != terms.voters.end() && voter->member == finisher_of(succession)) {
        return signers >= terms.signatures && lacks_only_one;
    }
    return signers >= std::min<std::size_t>(2, terms.signatures) && !lacks_only_one;
}

Status check_continues(const DataDirectory& directory, const ledger::Succession& offered) {
    TRY_ASSIGN(const auto identity, read_log_identity(directory));
    if (identity.ledger != offered.plan.cut.ledger) {
        return refuse(
            ErrorCode::wrong_ledger,
            "the file continues ledger {}, which this node does not run. If it is repaired "
            "already, the file is an outdated copy: delete it",
            offered.plan.cut.ledger.hex()
        );
    }
    return {};
}

bool is_installed(const DataDirectory& directory, const ledger::Genesis& successor) {
    const auto identity = read_log_identity(directory);
    return identity && identity->ledger == successor.ledger;
}

Status install_successor(const Config& config, const ledger::Genesis& successor) {
    const DataDirectory directory{config.node.data_dir};
    const DataDirectory built{fmt::format("{}/successor-{}", directory.path, successor.ledger.hex())
    };
    if (!exists(built.identity())) {
        TRY(build_node(directory, successor, built.path));
    }
    TRY_ASSIGN(const auto lock, DirectoryLock::take(directory));
    // From here on, mark and identity disagree until the end, so the node does not start.
    TRY(move_into(directory, built.superblock()));
    for (const std::string& store : {built.log(), built.ledger(), built.snapshots()}) {
        TRY(move_into(directory, store));
    }
    if (exists(directory.anchors())) {
        const Hash& old = successor.succession->before.ledger;
        TRY(rename_synced(directory.anchors(), directory.anchors() + "-" + old.hex()));
    }
    create_for_owner_of(folder_of(config.node.genesis));
    TRY(write_file(config.node.genesis, successor.file, public_mode, Existing::replace));
    create_for_owner_of(directory.path);
    for (const char* name : old_ledger_files) {
        TRY(remove_folder(fmt::format("{}/{}", directory.path, name)));
    }
    TRY(move_into(directory, built.identity()));
    return remove_folder(built.path);
}

}  // namespace tanji::node
