#include "tools/cmd/tanjid/fork_repair.h"

#include "ledger/base/json.h"
#include "ledger/governance/successor_state.h"
#include "ledger/ledger.h"
#include "ledger/log/checkpoint.h"
#include "ledger/log/evidence.h"
#include "ledger/log/note.h"
#include "ledger/state/store/schema.h"
#include "node/base/file.h"
#include "node/permissions/permissions.h"
#include "node/setup/setup.h"
#include "tools/cmd/tanjid/stopped_node.h"
#include "tools/cmd/tanjid/successor_file.h"

#include <algorithm>
#include <array>
#include <csignal>
#include <filesystem>
#include <functional>
#include <map>
#include <ranges>
#include <thread>
#include <utility>

#include <fcntl.h>
#include <fmt/ranges.h>
#include <unistd.h>

namespace tanji::node {
namespace {

constexpr std::chrono::seconds stop_timeout(90);
constexpr std::string_view repair_command = "a repair";
constexpr std::size_t fork_report_bytes_max = std::size_t{1} << 20U;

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
    "repairing",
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
    if (!node.ledger->get(ledger::schema::genesis())) {
        return refuse(
            ErrorCode::bad_request,
            "this node was killed before it saved a state: start it once, and repeat this"
        );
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
Result<ledger::Succession> own_plan(
    const DataDirectory& directory, BlockIndex until, const Exclusion& excluded
) {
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
        .excluded = excluded.members,
    });
}

std::vector<std::string> members_of(const ledger::SuccessorPlan& plan) {
    return {std::from_range, plan.nodes | std::views::transform(&ledger::GenesisNode::member)};
}

std::size_t tolerated_faults(const ledger::SuccessorPlan& plan) {
    return (plan.terms.voters.size() - 1) / 3;
}

// It has then checked the plan and stopped its node, unless it is faulty.
bool has_agreed(const ledger::Succession& succession, const ledger::OldVoter& voter) {
    return std::ranges::contains(succession.signed_by(), voter.member) ||
           std::ranges::contains(succession.ends, voter.node, &ledger::NodeEnd::node);
}

// For a cut that this node lacks: so many voters must have agreed that one is honest.
Status check_one_is_honest(const ledger::Succession& offered) {
    const std::size_t needed = tolerated_faults(offered.plan) + 1;
    const auto agreeing = std::ranges::count_if(
        offered.plan.terms.voters, std::bind_front(has_agreed, std::cref(offered))
    );
    if (std::cmp_less(agreeing, needed)) {
        return refuse(
            ErrorCode::signatures_insufficient,
            "this node lacks block {} of the file, and signs it once {} other members have",
            offered.plan.cut.block,
            needed
        );
    }
    return {};
}

// What the node learned from the other voters while it ran.
struct SeenFork {
    BlockIndex last_common = 0;
    TreeSize common_size = 0;
    // Of each voter that has committed another block than this node, the first such block.
    std::map<std::uint64_t, BlockIndex> other_blocks;
};

std::uint64_t number_in(const JsonValue& object, std::string_view name) {
    const JsonValue* value = object.find(name);
    return value != nullptr && value->integer() != nullptr ? *value->integer() : 0;
}

// Empty if the report is a copy of another node's, or if this node has cosigned more since.
SeenFork read_seen_fork(const DataDirectory& directory, const Superblock& mark) {
    const auto text = read_file(directory.evidence() + "/fork.json", fork_report_bytes_max);
    const auto report = parse_json(text.value_or(std::nullopt).value_or(""), ErrorCode::internal);
    const JsonValue* branches = report ? report->find("branches") : nullptr;
    if (branches == nullptr || branches->array() == nullptr ||
        number_in(*report, "node") != mark.node ||
        number_in(*report, "size") < mark.cosigned_size) {
        return {};
    }
    SeenFork seen{
        .last_common = number_in(*report, "last_common"),
        .common_size = number_in(*report, "common_size"),
        .other_blocks = {},
    };
    for (const JsonValue& branch : *branches->array()) {
        const BlockIndex block = number_in(branch, "block");
        if (number_in(branch, "node") != mark.node && number_in(branch, "committed") >= block) {
            seen.other_blocks.emplace(number_in(branch, "node"), block);
        }
    }
    return seen;
}

// A block that this node has cosigned may be certified, although only a faulty member has the
// certificate. It is not, and never will be, if the voters that may cosign it are no quorum. A
// voter that merely lacks the block may still get it. One that has agreed has not cosigned it: as
// the first cosigner to agree, it would have failed this check.
Status check_keeps_cosigned(
    const DataDirectory& directory,
    const ledger::Succession& offered,
    bool has_cut,
    const Exclusion& excluded
) {
    const ledger::SuccessorPlan& plan = offered.plan;
    TRY_ASSIGN(const auto mark, read_superblock(directory));
    const SeenFork seen = read_seen_fork(directory, mark);
    if (mark.cosigned_size <= (has_cut ? plan.cut.size : seen.common_size)) {
        return {};
    }
    const BlockIndex first_dropped = (has_cut ? plan.cut.block : seen.last_common) + 1;
    std::vector<std::string> undecided;
    for (const ledger::OldVoter& voter : plan.terms.voters) {
        const auto other = seen.other_blocks.find(voter.node);
        const bool differs = other != seen.other_blocks.end() && other->second <= first_dropped;
        if (voter.node != mark.node && std::ranges::contains(members_of(plan), voter.member) &&
            !differs && !has_agreed(offered, voter)) {
            undecided.push_back(voter.member);
        }
    }
    // With this node, the members that are left out, and the faulty ones among the rest.
    const std::size_t left_out = plan.terms.voters.size() - plan.nodes.size();
    const auto may_be_certified = [&](std::size_t faulty_left_out) {
        const std::size_t liars =
            std::max(tolerated_faults(plan), faulty_left_out) - faulty_left_out;
        return 1 + undecided.size() + left_out + liars >=
               ledger::cosign_quorum(plan.terms.voters.size());
    };
    if (!undecided.empty() && may_be_certified(left_out)) {
        return refuse(
            ErrorCode::signatures_insufficient,
            "the file may drop block {0}, which this node has cosigned. {1} may cosign it too, and "
            "a till could show it as sold. So {1} must sign first. Without a file, they begin one "
            "with --until {2}, after copying this node's evidence/block-fork-* and double-vote-*. "
            "If they refuse too, delete the file, and begin a new one here with --until {0}",
            mark.cosigned_block,
            fmt::join(undecided, " and "),
            plan.cut.block
        );
    }
    const std::size_t convicted = left_out - std::min(excluded.members.size(), left_out);
    if (!excluded.are_faulty && may_be_certified(convicted)) {
        return refuse(
            ErrorCode::signatures_insufficient,
            "the file may drop block {}, which this node has cosigned, and which a till may have "
            "shown as sold. If a member that is left out is honest, that sale would be lost. Add "
            "--faulty only if you are sure that it is the faulty one",
            mark.cosigned_block
        );
    }
    return {};
}

DataDirectory prepared_in(const DataDirectory& directory) {
    return {directory.path + "/successor"};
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

// Empty if the node is no voter.
Result<std::string> member_of_node(
    const DataDirectory& directory, const ledger::SuccessorPlan& plan
) {
    TRY_ASSIGN(const auto identity, read_log_identity(directory));
    const auto voter = std::ranges::find(plan.terms.voters, identity.node, &ledger::OldVoter::node);
    return voter != plan.terms.voters.end() ? voter->member : "";
}

Status build_node(
    const DataDirectory& directory, const ledger::Genesis& successor, const DataDirectory& fresh
) {
    NodeIdentity identity;
    bool has_cut = false;
    {
        TRY_ASSIGN(const auto node, open_stopped_node(directory.path, repair_command));
        TRY(ledger::check_founded_by(*node.ledger, successor));
        TRY_ASSIGN(has_cut, check_keeps_certified(node, successor.succession->plan.cut));
        TRY_ASSIGN(identity, identity_in(successor, node));
    }
    TRY_ASSIGN(const auto first, first_block_of(successor.file));
    TRY(create_storage(fresh, identity, first));
    TRY(make_directory(fresh.ledger()));
    TRY(make_directory(fresh.snapshots()));
    return has_cut ? fill_successor(directory.path, successor, fresh) : Status();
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

Result<ledger::Succession> plan_repair(
    const DataDirectory& directory, BlockIndex until, const Exclusion& excluded
) {
    TRY_ASSIGN(auto succession, own_plan(directory, until, excluded));
    TRY_ASSIGN(const bool has_cut, check_keeps_certified(directory, succession.plan.cut));
    TRY(check_keeps_cosigned(directory, succession, has_cut, excluded));
    return succession;
}

Status check_repair(
    const DataDirectory& directory, const ledger::Succession& offered, const Exclusion& excluded
) {
    const ledger::SuccessorPlan& plan = offered.plan;
    TRY_ASSIGN(const bool has_cut, check_keeps_certified(directory, plan.cut));
    TRY_ASSIGN(const auto own, own_plan(directory, has_cut ? plan.cut.block : 0, excluded));
    if (members_of(plan) != members_of(own.plan)) {
        return refuse(
            ErrorCode::bad_request,
            "the file keeps the nodes of {}, but this node would keep those of {}. Copy the files "
            "block-fork-* and double-vote-* into evidence/ from a member that has them. If the "
            "members have agreed to leave one out without evidence, add --exclude MEMBER",
            fmt::join(members_of(plan), ", "),
            fmt::join(members_of(own.plan), ", ")
        );
    }
    if (has_cut ? to_text(plan) != to_text(own.plan) : plan.terms != own.plan.terms) {
        return refuse(
            ErrorCode::bad_request,
            "the file is not the repair that follows from this node's data: do not sign it"
        );
    }
    TRY(check_keeps_cosigned(directory, offered, has_cut, excluded));
    return has_cut ? Status() : check_one_is_honest(offered);
}

Status keep_stopped(const DataDirectory& directory, const Superblock& checked) {
    const auto lock = DirectoryLock::take(directory);
    TRY_ASSIGN(const auto mark, read_superblock(directory));
    if (!lock || mark.incarnation != checked.incarnation) {
        return refuse(
            ErrorCode::bad_request,
            "the node was started during the check: turn its automatic restart off, and repeat this"
        );
    }
    return write_file(directory.repairing(), "", public_mode, Existing::replace);
}

bool keeps_node_of(const ledger::SuccessorPlan& plan, std::string_view member) {
    return std::ranges::any_of(plan.terms.voters, [&](const ledger::OldVoter& voter) {
        return voter.member == member &&
               std::ranges::any_of(plan.nodes, [&](const ledger::GenesisNode& next) {
                   return ledger::parse_vkey(next.log)->key == voter.log;
               });
    });
}

bool is_repair(const ledger::SuccessorPlan& plan) {
    return std::ranges::any_of(plan.terms.voters, [&](const ledger::OldVoter& voter) {
        return keeps_node_of(plan, voter.member);
    });
}

Status check_may_end(const DataDirectory& directory, const ledger::SuccessorPlan& plan) {
    if (!is_repair(plan) || exists(directory.repairing())) {
        return {};
    }
    TRY_ASSIGN(const auto own, member_of_node(directory, plan));
    return keeps_node_of(plan, own) ? needs_repair(own) : Status();
}

Status check_may_sign(
    const DataDirectory& directory, const ledger::SuccessorPlan& plan, std::string_view member
) {
    TRY_ASSIGN(const auto own, member_of_node(directory, plan));
    return member != own && keeps_node_of(plan, member) ? needs_repair(member) : Status();
}

Status needs_repair(std::string_view member) {
    return refuse(
        ErrorCode::bad_request,
        "the file repairs a fork, and keeps the node of {0}. Only that node knows what it has "
        "cosigned, so run `tanjid successor repair FILE --key KEY -c node.toml` there. If its disk "
        "is lost, all others begin again with --exclude {0}",
        member
    );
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

std::vector<std::string> awaited_signers(const ledger::Succession& succession) {
    std::vector<std::string> awaited = succession.unsigned_by();
    std::erase_if(awaited, [&](const std::string& member) {
        return !std::ranges::contains(members_of(succession.plan), member);
    });
    return awaited;
}

Result<bool> is_due_to_end(const DataDirectory& directory, const ledger::Succession& succession) {
    TRY_ASSIGN(const auto identity, read_log_identity(directory));
    const auto& terms = succession.plan.terms;
    if (!awaited_signers(succession).empty() || succession.signed_by().size() < terms.signatures) {
        return false;
    }
    const auto voter = std::ranges::find(terms.voters, identity.node, &ledger::OldVoter::node);
    const bool finishes = voter != terms.voters.end() && voter->member == finisher_of(succession);
    const bool lacks_only_one = succession.ends.size() + 1 >= terms.ends;
    return finishes == lacks_only_one;
}

Status check_continues(const DataDirectory& directory, const ledger::Succession& offered) {
    TRY_ASSIGN(const auto identity, read_log_identity(directory));
    if (identity.ledger != offered.plan.cut.ledger) {
        return refuse(
            ErrorCode::wrong_ledger,
            "the file continues ledger {}, which this node does not run. If it is repaired "
            "already, the file is an outdated copy: its genesis file is the one that counts",
            offered.plan.cut.ledger.hex()
        );
    }
    return {};
}

bool is_installed(const DataDirectory& directory, const ledger::Genesis& successor) {
    const auto identity = read_log_identity(directory);
    return identity && identity->ledger == successor.ledger;
}

Status prepare_successor(const Config& config, const ledger::Genesis& successor) {
    const DataDirectory directory{config.node.data_dir};
    const DataDirectory prepared = prepared_in(directory);
    const ScratchDirectory scratch(prepared.path + ".new");
    TRY(build_node(directory, successor, {scratch.path()}));
    TRY(remove_folder(prepared.path));
    create_for_owner_of(folder_of(config.node.genesis));
    TRY(write_file(config.node.genesis, successor.file, public_mode, Existing::replace));
    create_for_owner_of(directory.path);
    return rename_synced(scratch.path(), prepared.path);
}

Status switch_to_successor(const DataDirectory& directory) {
    const DataDirectory prepared = prepared_in(directory);
    if (!exists(prepared.identity())) {
        return {};
    }
    TRY_ASSIGN(const auto lock, DirectoryLock::take(directory));
    TRY_ASSIGN(const auto old, read_log_identity(directory));
    for (const std::string& part :
         {prepared.superblock(), prepared.log(), prepared.ledger(), prepared.snapshots()}) {
        TRY(move_into(directory, part));
    }
    if (exists(directory.anchors())) {
        TRY(rename_synced(directory.anchors(), directory.anchors() + "-" + old.ledger.hex()));
    }
    for (const char* name : old_ledger_files) {
        TRY(remove_folder(fmt::format("{}/{}", directory.path, name)));
    }
    TRY(move_into(directory, prepared.identity()));
    return remove_folder(prepared.path);
}

}  // namespace tanji::node
