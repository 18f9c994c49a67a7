#include "tools/cmd/tanjid/successor_file.h"

#include "ledger/governance/genesis.h"
#include "ledger/governance/membership.h"
#include "ledger/governance/successor_state.h"
#include "ledger/ledger.h"
#include "ledger/log/note.h"
#include "ledger/snapshot/snapshot.h"
#include "ledger/snapshot/stored_records.h"
#include "ledger/state/execution/decoded_block.h"
#include "ledger/state/execution/parsed_command.h"
#include "ledger/state/rocks/rocks_store.h"
#include "ledger/state/store/overlay.h"
#include "ledger/state/store/rows.h"
#include "ledger/state/store/schema.h"
#include "ledger/state/store/store.h"
#include "node/base/file.h"
#include "node/permissions/permissions.h"
#include "node/recovery/backup.h"
#include "node/setup/member_file.h"
#include "node/setup/setup.h"
#include "node/snapshot/folder.h"
#include "node/snapshot/install.h"
#include "node/storage/log_store.h"
#include "node/storage/superblock.h"
#include "tools/cmd/tanjid/stopped_node.h"

#include <algorithm>
#include <functional>
#include <memory>
#include <set>
#include <utility>

#include <fmt/format.h>
#include <fmt/ranges.h>

namespace tanji::node {
namespace {

// What is left of a ledger that cannot go on: a backup, or the data directory of a stopped node.
struct RemainingLedger {
    Hash ledger;
    SnapshotFolder snapshots;
    BlockIndex first = 0;  // of its blocks
    BlockIndex last = 0;
    // The last one that no other history can have replaced. Of those after it, the lost nodes may
    // have had others.
    BlockIndex last_final = 0;
    ledger::BlockReader blocks;
    BlockReplay::FindRecords records;
};

// The state of such a ledger after one of its blocks. It is made again from a snapshot and the
// blocks after it, each verified, and what is left of the ledger is not changed.
class OldLedger {
public:
    // Loads the state after block `until`, or with 0 after the last final block that is left, into
    // the new folder `state`.
    static Result<std::unique_ptr<OldLedger>> load(
        const std::string& path, BlockIndex until, const std::string& state
    );

    const ledger::Genesis& genesis() const { return genesis_; }
    ledger::Store& state() { return *state_; }
    const ledger::BlockReader& blocks() const { return remaining_.blocks; }
    // The point from which a successor would go on.
    const ledger::Cut& cut() const { return cut_; }

private:
    explicit OldLedger(RemainingLedger left) : remaining_(std::move(left)) {}
    Status replay(BlockIndex until);
    Status measure();

    RemainingLedger remaining_;
    std::unique_ptr<ledger::Store> state_;
    ledger::Genesis genesis_;
    ledger::Cut cut_;
};

RemainingLedger remaining_in_backup(Backup opened) {
    const auto backup = std::make_shared<const Backup>(std::move(opened));
    return {
        .ledger = backup->head().ledger,
        .snapshots = backup->snapshots(),
        .first = backup->blocks().first(),
        .last = std::max(backup->blocks().last(), backup->head().block),
        .last_final = std::max(backup->blocks().last(), backup->head().block),
        .blocks = [backup](BlockIndex index) { return backup->block_reader()(index); },
        .records = [backup](const ledger::MissingRecords& missing
                   ) { return find_returned_records(backup->files().path, missing.batch); },
    };
}

// A node executes and cosigns only what is final.
BlockIndex last_final_block(const StoppedNode& node) {
    const auto head = ledger::load<ledger::Head>(*node.ledger, ledger::schema::head());
    const auto superblock = read_superblock(node.directory);
    const BlockIndex known =
        std::max(head ? head->block : 0, superblock ? superblock->cosigned_block : BlockIndex{0});
    return known > 0 ? std::min(known, node.log->last()) : node.log->last();
}

RemainingLedger remaining_in_node(StoppedNode opened) {
    const auto node = std::make_shared<const StoppedNode>(std::move(opened));
    const ledger::BlockReader blocks = [node](BlockIndex index) {
        auto block = node->log->block(index);
        return block ? std::move(*block) : std::nullopt;
    };
    return {
        .ledger = node->who.ledger,
        .snapshots = SnapshotFolder(node->directory.snapshots()),
        .first = node->log->first(),
        .last = node->log->last(),
        .last_final = last_final_block(*node),
        .blocks = blocks,
        .records = [node, blocks](const ledger::MissingRecords& missing) -> std::optional<Bytes> {
            const auto kept = ledger::find_stored_command(*node->ledger, blocks, missing.place);
            auto stored = ledger::read_stored(kept.value_or(""));
            return stored ? std::optional(std::move(stored->attachment)) : std::nullopt;
        },
    };
}

Result<RemainingLedger> open_remaining_ledger(const std::string& path) {
    if (exists(BackupFiles{path}.head())) {
        auto backup = Backup::open(path);
        return backup ? Result<RemainingLedger>(remaining_in_backup(std::move(*backup)))
                      : refusal(backup);
    }
    create_for_owner_of(path);  // opening its stores writes files
    auto node = open_stopped_node(path, "a successor");
    return node ? Result<RemainingLedger>(remaining_in_node(std::move(*node))) : refusal(node);
}

Result<std::unique_ptr<OldLedger>> OldLedger::load(
    const std::string& path, BlockIndex until, const std::string& state
) {
    TRY_ASSIGN(auto left, open_remaining_ledger(path));
    if (until > left.last) {
        return refuse(
            ErrorCode::bad_request,
            "{} ends with block {}, and block {} is needed: take a newer copy, for example from "
            "the member that made the successor file",
            path,
            left.last,
            until
        );
    }
    auto old = std::unique_ptr<OldLedger>(new OldLedger(std::move(left)));
    TRY_ASSIGN(auto store, ledger::open_rocks_store(state, {}));
    old->state_ = std::move(store);
    auto done = old->replay(until == 0 ? old->remaining_.last_final : until);
    done = done ? old->measure() : done;
    return done ? Result<std::unique_ptr<OldLedger>>(std::move(old)) : refusal(done);
}

Status OldLedger::replay(BlockIndex until) {
    bool is_loaded = false;
    for (const ledger::SnapshotManifest& manifest : remaining_.snapshots.kept()) {
        const bool leads_on = manifest.block == until ||
                              (manifest.block < until && manifest.block + 1 >= remaining_.first);
        if (leads_on && manifest.ledger == remaining_.ledger &&
            remaining_.snapshots.check(manifest)) {
            TRY(remaining_.snapshots.load_stored(manifest, *state_));
            is_loaded = true;
            break;
        }
    }
    if (!is_loaded && remaining_.first != 1) {
        return refuse(
            ErrorCode::internal,
            "no whole snapshot leads on to block {}: take the copy of another member",
            until
        );
    }
    BlockReplay replayed(*state_, remaining_.ledger, remaining_.blocks, remaining_.records);
    for (BlockIndex index = replayed.head().block + 1; index <= until; ++index) {
        const auto block = remaining_.blocks(index);
        if (!block) {
            return refuse(
                ErrorCode::internal,
                "block {} is missing or damaged: take the copy of another member, or go on from an "
                "earlier block with --until {}",
                index,
                index - 1
            );
        }
        TRY(replayed.apply(index, *block));
    }
    state_->flush();
    return {};
}

Status OldLedger::measure() {
    TRY_ASSIGN(auto genesis, ledger::read_genesis(*state_->get(ledger::schema::genesis())));
    genesis_ = std::move(genesis);
    const auto head = ledger::load<ledger::Head>(*state_, ledger::schema::head());
    const auto manifest = ledger::write_snapshot(
        *state_,
        remaining_.blocks,
        ledger::read_membership_history(*state_, genesis_).newest().membership.number,
        [](ByteView) { return true; }
    );
    if (!manifest) {
        return refuse(
            ErrorCode::records_missing,
            "records are missing that the ledger still needs: take the copy of another member"
        );
    }
    cut_ = {
        .ledger = head->ledger,
        .block = head->block,
        .block_hash = head->block_hash,
        .time = head->time,
        .size = head->size,
        .root = head->root,
        .state = ledger::digest_of(*manifest),
    };
    return {};
}

// A signature takes about so many bytes in the successor's first leaf.
constexpr std::size_t leaf_bytes_of_signature = 180;

// The new nodes, and the keys of members that the ledger does not know yet.
Status take_members(
    ledger::SuccessorPlan& plan, const ledger::Reader& state, const std::vector<std::string>& files
) {
    ledger::Genesis made;
    made.origin = plan.origin;
    for (const std::string& path : files) {
        TRY_ASSIGN(const auto file, read_member_file_at(path));
        const auto known = ledger::find_key(state, key_id(file.key));
        if (known && known->owner != file.member) {
            return refuse(ErrorCode::key_exists, "{}: its key belongs to {}", path, known->owner);
        }
        if (!known) {
            plan.keys.push_back({.member = file.member, .key = file.key});
        }
        add_node(made, file.node);
    }
    plan.nodes = std::move(made.nodes);
    std::ranges::sort(plan.keys);
    return {};
}

Status keep_voters(
    ledger::SuccessorPlan& plan, const ledger::Reader& state, const PlanRequest& request
) {
    for (const std::string& member : request.excluded) {
        if (!std::ranges::contains(plan.terms.voters, member, &ledger::OldVoter::member)) {
            return refuse(ErrorCode::bad_request, "--exclude {}: that member has no voter", member);
        }
    }
    const ledger::MembershipHistory history = ledger::read_membership_history(state);
    ledger::Genesis made;
    made.origin = plan.origin;
    for (const ledger::OldVoter& voter : plan.terms.voters) {
        const ledger::NodeRow& node = *history.node(voter.node);
        const std::array log = {*ledger::parse_vkey(node.log)};
        const auto convicts = [&](const ledger::Evidence& each) {
            return subject_of(each).ledger == history.ledger && convict(each, log).has_value();
        };
        if (std::ranges::none_of(request.evidence, convicts) &&
            !std::ranges::contains(request.excluded, voter.member)) {
            add_node(
                made,
                {.member = node.member,
                 .address = node.address,
                 .log = voter.log,
                 .cosign = ledger::parse_vkey(node.cosign)->key,
                 .peer = node.peer}
            );
        }
    }
    plan.nodes = std::move(made.nodes);
    return {};
}

Result<std::vector<KeyId>> read_key_ids(const std::vector<std::string>& texts) {
    std::vector<KeyId> ids;
    for (const std::string& text : texts) {
        const auto id = KeyId::from_hex(text);
        if (!id) {
            return refuse(ErrorCode::bad_request, "--revoke {} is not the id of a key", text);
        }
        ids.push_back(*id);
    }
    std::ranges::sort(ids);
    ids.erase(std::ranges::unique(ids).begin(), ids.end());
    return ids;
}

// Whether enough governors still have a key with which they can sign.
Status check_reachable(const ledger::SuccessorTerms& terms) {
    std::set<std::string> members;
    for (const ledger::MemberKey& each : terms.governors) {
        members.insert(each.member);
    }
    return members.size() >= terms.signatures
               ? Status()
               : refuse(
                     ErrorCode::signatures_insufficient,
                     "{} governors have to sign, and without the revoked keys {} can",
                     terms.signatures,
                     members.size()
                 );
}

template <typename Each, typename Key>
void put_sorted(std::vector<Each>& list, Each one, Key Each::* key) {
    const auto place = std::ranges::lower_bound(list, one.*key, {}, key);
    if (place == list.end() || (*place).*key != one.*key) {
        list.insert(place, std::move(one));
    }
}

Hash digest_of_plan(const ledger::SuccessorPlan& plan) {
    return sha256(to_text(plan));
}

const ledger::OldVoter* find_voter(const ledger::SuccessorPlan& plan, std::uint64_t node) {
    const auto voter = std::ranges::find(plan.terms.voters, node, &ledger::OldVoter::node);
    return voter != plan.terms.voters.end() ? &*voter : nullptr;
}

// Twice, so that neither slot lets the node start.
Status record_end(SuperblockFile& file, Superblock superblock, const Hash& plan) {
    superblock.ended_for = plan;
    for (int slot = 0; slot < 2; ++slot) {
        TRY(file.write(superblock));
    }
    return {};
}

// Lets the node begin with the state after the successor's first block.
Status begin_log(
    const DataDirectory& directory, const ledger::Genesis& successor, ByteView header
) {
    TRY_ASSIGN(auto file, SuperblockFile::open(directory.superblock()));
    Superblock superblock = file.current();
    TRY_ASSIGN(
        auto log,
        LogStore::open(
            {.directory = directory.log(), .identity = {successor.ledger, superblock.node}}
        )
    );
    TRY(log->begin_after(header));
    superblock.block_index = first_block(successor);
    superblock.block_hash = ledger::hash_of(*ledger::decode_header(header));
    return file.write(superblock);
}

}  // namespace

Result<ledger::Succession> plan_successor(const PlanRequest& request) {
    if (!request.origin.empty() && !ledger::is_note_name(request.origin)) {
        return refuse(
            ErrorCode::bad_request,
            "--origin `{}` is not the name of a log: it has no space and no plus sign, like "
            "log.example/name-2",
            request.origin
        );
    }
    const ScratchDirectory scratch(request.scratch);
    TRY_ASSIGN(const auto old, OldLedger::load(request.from, request.until, scratch.path()));
    ledger::Succession succession;
    succession.before = old->genesis();
    ledger::SuccessorPlan& plan = succession.plan;
    plan.cut = old->cut();
    plan.origin =
        request.origin.empty()
            ? fmt::format("{}/after-{}", first_genesis(old->genesis()).origin, plan.cut.block)
            : request.origin;
    plan.time = std::max(request.now, plan.cut.time);
    plan.reason = request.reason;
    TRY_ASSIGN(auto revoked, read_key_ids(request.revoked));
    plan.revoked = std::move(revoked);
    plan.terms = ledger::successor_terms(old->state(), plan.cut.time, plan.revoked);
    TRY(check_reachable(plan.terms));
    if (request.member_files.empty()) {
        TRY(keep_voters(plan, old->state(), request));
    } else {
        TRY(take_members(plan, old->state(), request.member_files));
    }
    TRY(ledger::check_plan(old->state(), plan));
    const std::size_t longest =
        to_text(succession).size() + leaf_bytes_of_signature * plan.terms.governors.size();
    if (longest > ledger::escaped_payload_bytes_max) {
        return refuse(
            ErrorCode::command_too_large,
            "{} keys of governors do not fit into the successor's first leaf",
            plan.terms.governors.size()
        );
    }
    return ledger::read_succession(to_file(succession));  // checks the rest
}

Result<std::string> sign_successor(
    ledger::Succession& succession, const SigningKey& key, bool disk_lost
) {
    const ledger::SuccessorPlan& plan = succession.plan;
    const auto governor = std::ranges::find_if(plan.terms.governors, [&](const auto& each) {
        return each.key == key.public_key();
    });
    if (governor == plan.terms.governors.end()) {
        std::vector<std::string> members = succession.unsigned_by();
        return refuse(
            ErrorCode::signatures_insufficient,
            "this is not a governor key of the old ledger. Still to sign: {}",
            fmt::join(members, ", ")
        );
    }
    put_sorted(
        succession.signatures,
        {.key = key.id(), .signature = sign_plan(plan, key)},
        &ledger::PlanSignature::key
    );
    for (const ledger::OldVoter& voter : plan.terms.voters) {
        if (disk_lost && voter.member == governor->member) {
            put_sorted(
                succession.ends,
                {.node = voter.node, .key = key.id(), .signature = sign_end(plan, voter.node, key)},
                &ledger::NodeEnd::node
            );
        }
    }
    return governor->member;
}

Result<std::uint64_t> end_node(
    ledger::Succession& succession, const DataDirectory& directory, const std::string& key_file
) {
    const auto lock = DirectoryLock::take(directory);
    if (!lock) {
        return refuse(ErrorCode::bad_request, "{}; stop the node first", lock.error().detail);
    }
    TRY_ASSIGN(auto file, SuperblockFile::open(directory.superblock()));
    Superblock superblock = file.current();
    // A late node may belong to an earlier ledger than the last one before this successor.
    const ledger::Succession* own = &succession;
    while (own != nullptr && own->plan.cut.ledger != superblock.ledger) {
        own = own->before.succession.get();
    }
    const bool is_complete = own != nullptr && own->check_complete();
    const auto* voter = own != nullptr ? find_voter(own->plan, superblock.node) : nullptr;
    if (own == nullptr || (voter == nullptr && !is_complete)) {
        return refuse(
            ErrorCode::wrong_ledger, "{} is not a voter of the old ledger", directory.path
        );
    }
    const Hash digest = digest_of_plan(own->plan);
    if (superblock.has_ended() && superblock.ended_for != digest) {
        return refuse(
            ErrorCode::bad_request,
            "this node has already ended for another successor file. A ledger has one successor: "
            "ask the governors which file counts"
        );
    }
    if (is_complete) {  // nobody needs its signature any more
        const auto marked = record_end(file, superblock, digest);
        return marked ? Result<std::uint64_t>(superblock.node) : std::unexpected(marked.error());
    }
    TRY_ASSIGN(const auto key, read_key(key_file));
    const ledger::MemberKey as_governor = {.member = voter->member, .key = key.public_key()};
    if (key.public_key() != voter->log &&
        !std::ranges::contains(own->plan.terms.governors, as_governor)) {
        return refuse(ErrorCode::bad_request, "{} is not the log key of this node", key_file);
    }
    TRY(record_end(file, superblock, digest));
    put_sorted(
        succession.ends,
        {.node = superblock.node,
         .key = key.id(),
         .signature = sign_end(succession.plan, superblock.node, key)},
        &ledger::NodeEnd::node
    );
    return superblock.node;
}

Status merge_signatures(ledger::Succession& into, const ledger::Succession& copy) {
    if (to_text(into.plan) != to_text(copy.plan) || into.before.ledger != copy.before.ledger) {
        return refuse(
            ErrorCode::bad_request,
            "the files have different plans. A ledger has one successor: agree on one of them"
        );
    }
    const bool is_complete = into.check_complete().has_value();
    if (is_complete && copy.check_complete()) {
        if (sha256(to_file(copy)) < sha256(to_file(into))) {
            into = copy;
        }
        return {};
    }
    if (is_complete || copy.check_complete()) {
        into = is_complete ? into : copy;
        return {};
    }
    for (const ledger::PlanSignature& each : copy.signatures) {
        put_sorted(into.signatures, each, &ledger::PlanSignature::key);
    }
    for (const ledger::NodeEnd& each : copy.ends) {
        put_sorted(into.ends, each, &ledger::NodeEnd::node);
    }
    return {};
}

Status fill_successor(
    const std::string& from, const ledger::Genesis& successor, const DataDirectory& directory
) {
    const ledger::SuccessorPlan& plan = successor.succession->plan;
    TRY_ASSIGN(const auto old, OldLedger::load(from, plan.cut.block, directory.ledger()));
    if (old->cut() != plan.cut) {
        return refuse(
            ErrorCode::bad_request,
            "{} has another state after block {} than the successor file: take the copy of another "
            "member",
            from,
            plan.cut.block
        );
    }
    TRY(ledger::check_plan(old->state(), plan));
    const Bytes first = ledger::successor_block(successor);
    TRY_ASSIGN(const auto block, ledger::decode_block(first, successor.ledger));
    const ledger::BlockReader blocks = [&](BlockIndex index) {
        return index == block.header.index ? std::optional(first) : old->blocks()(index);
    };
    ledger::Ledger begun(old->state(), blocks);
    if (const auto applied = begun.apply(block); !applied) {
        return refuse(ErrorCode::records_missing, "{}", to_message(applied.error()));
    }
    // The new log begins after this block, so the state has to have the records that it still
    // needs.
    const auto missing =
        ledger::retain_records(old->state(), blocks, block.header.index + 1, successor.time);
    if (!missing.empty()) {
        return refuse(
            ErrorCode::records_missing,
            "{} lacks {}: take the copy of another member",
            from,
            to_message(ledger::batches_at(old->state(), missing).front())
        );
    }
    old->state().flush();
    // New nodes take this snapshot.
    const auto snapshot =
        SnapshotFolder(directory.snapshots()).make(old->state(), blocks, 1, [] { return true; });
    TRY(snapshot);
    return begin_log(directory, successor, ByteView(first).substr(0, ledger::header_bytes));
}

}  // namespace tanji::node
