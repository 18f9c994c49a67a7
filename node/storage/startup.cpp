#include "node/storage/startup.h"

#include "ledger/log/block.h"
#include "node/base/file.h"
#include "node/storage/log_recovery.h"

#include <algorithm>
#include <cassert>
#include <utility>

#include <fmt/format.h>

namespace tanji::node {
namespace {

constexpr int exit_operator = 78;
constexpr std::size_t identity_bytes_max = 4096;

template <typename... Args>
std::unexpected<StartError> ask_operator(fmt::format_string<Args...> message, Args&&... args) {
    return std::unexpected(
        StartError{exit_operator, fmt::format(message, std::forward<Args>(args)...)}
    );
}

std::expected<void, StartError> check_identity(
    const DataDirectory& directory, const NodeIdentity& expected
) {
    if (auto known = check_version_stamp(directory); !known) {
        return ask_operator("{}", known.error().detail);
    }
    const auto file = read_file(directory.identity(), identity_bytes_max);
    if (!file) {
        return disk("{}", file.error().detail);
    }
    if (!*file) {
        return disk(
            "{} is missing beside other data: `tanjid init` was interrupted, or the disk is not to "
            "be trusted. A disk that lost its promises counts as lost: use a new directory and a "
            "new `tanjid init`",
            directory.identity()
        );
    }
    if (**file == identity_text({expected.ledger, expected.node, {}})) {
        return ask_operator(
            "`tanjid init` was interrupted before {} had the state of the ledger. Remove all in it "
            "but `keys`, and the new node.toml. Then run the same `tanjid init` again",
            directory.path
        );
    }
    if (**file != identity_text(expected)) {
        return ask_operator(
            "{} belongs to another ledger, node or log key: it says {}, the configuration means {}",
            directory.path,
            ByteView(**file).substr(0, (*file)->find('\n')),
            ByteView(identity_text(expected)).substr(0, identity_text(expected).size() - 1)
        );
    }
    return {};
}

std::expected<SuperblockFile, StartError> open_superblock(
    const DataDirectory& directory, const NodeIdentity& identity, const FailStop& fail
) {
    Status settled;
    if (exists(directory.superblock())) {
        settled = sync_file_contents(directory.superblock());
    }
    auto superblock = settled ? SuperblockFile::open(directory.superblock(), fail)
                              : Result<SuperblockFile>(refusal(settled));
    if (!superblock) {
        return disk(
            "{}. Without its mark a node does not know what it has promised: the disk counts as "
            "lost. Use a new directory and a new `tanjid init`",
            superblock.error().detail
        );
    }
    if (superblock->current().ledger != identity.ledger ||
        superblock->current().node != identity.node) {
        return disk("{} is of another ledger or node", directory.superblock());
    }
    if (superblock->current().has_ended()) {
        return ask_operator(
            "this node has ended: `tanjid end` promised that it signs nothing more, because a "
            "successor of the ledger takes over. Nothing is lost. Start the new node instead, or "
            "after a fork repeat `tanjid successor repair`"
        );
    }
    return std::move(*superblock);
}

// The newest term and vote from the superblock and the log. Within a term, the vote is the same in
// both or missing in one. A block of a later term shows that a hard state was lost with the disk.
// The node then votes for itself in that term, so that no other node gets its vote.
HardState newest_hard_state(
    const Superblock& superblock, const HardState& beside, const ChainEnd& end
) {
    auto newest =
        std::max(std::pair(superblock.term, superblock.vote), std::pair(beside.term, beside.vote));
    if (end.term > newest.first) {
        newest = {end.term, superblock.node};
    }
    return {.term = newest.first, .vote = newest.second, .superblock_seq = superblock.seq + 1};
}

// For a membership block, reads the body, too.
consensus::BlockRef ref_at(const ledger::BlockHeader& header, ByteView bytes) {
    if (header.kind != ledger::BlockKind::membership) {
        return ref_of(header, bytes.size());
    }
    const auto decoded = ledger::decode_block(bytes, header.ledger);
    assert(decoded.has_value());  // checked on arrival, or built here
    return ref_of(*decoded, bytes.size());
}

void take(
    RecoveredLog& found,
    const ledger::BlockHeader& header,
    const consensus::BlockRef& ref,
    bool is_held
) {
    consensus::RestoredState& restored = found.restored;
    // The membership in force at the first block that is kept in memory.
    if (ref.membership && ref.at.index > restored.applied && restored.log.empty()) {
        restored.membership = *ref.membership;
    }
    if (restored.log.empty() &&
        (restored.starts.empty() || restored.starts.back().term < ref.at.term)) {
        restored.starts.push_back(ref.at);
    }
    if (is_held) {
        restored.log.push_back(ref);
        found.times.push_back({.index = header.index, .hash = ref.hash, .time = header.time_ms});
    }
    found.last_time = header.time_ms;
}

Result<consensus::Position> position_at(const LogStore& log, BlockIndex index) {
    TRY_ASSIGN(const auto block, log.block(index));
    const auto header =
        block ? ledger::decode_header(block->substr(0, ledger::header_bytes))
              : Result<ledger::BlockHeader>(refuse(ErrorCode::internal, "it is missing"));
    if (!header) {
        return refuse(ErrorCode::internal, "block {}: {}", index, header.error().detail);
    }
    return consensus::Position{.term = header->term, .index = index};
}

// Adds the first block of each term in (low, high]. Terms never fall, so there is none between two
// blocks of the same term.
Status add_starts(
    const LogStore& log,
    const consensus::Position& low,
    const consensus::Position& high,
    std::vector<consensus::Position>& starts
) {
    if (low.term == high.term) {
        return {};
    }
    if (low.index + 1 == high.index) {
        starts.push_back(high);
        return {};
    }
    TRY_ASSIGN(const auto middle, position_at(log, low.index + (high.index - low.index) / 2));
    auto found = add_starts(log, low, middle, starts);
    return found ? add_starts(log, middle, high, starts) : found;
}

// Finds where the terms before block `end` began, without reading all blocks.
Status find_starts(const LogStore& log, BlockIndex end, consensus::RestoredState& restored) {
    if (log.first() >= end) {
        return {};
    }
    const auto first = position_at(log, log.first());
    TRY_ASSIGN(const auto last, first ? position_at(log, end - 1) : first);
    if (restored.starts.empty() || restored.starts.back().term < first->term) {
        restored.starts.push_back(*first);
    }
    return add_starts(log, *first, last, restored.starts);
}

}  // namespace

Status create_storage(
    const DataDirectory& directory, const NodeIdentity& identity, const FirstBlock& first
) {
    for (const std::string& path :
         {directory.identity(), directory.superblock(), directory.log(), directory.ledger()}) {
        if (exists(path)) {
            return refuse(
                ErrorCode::internal,
                "{} already exists, and existing data is never overwritten",
                path
            );
        }
    }
    TRY(make_directory(directory.path));
    const auto lock = DirectoryLock::take(directory);
    TRY(lock);
    TRY_ASSIGN(
        auto log,
        LogStore::create(
            {.directory = directory.log(), .identity = {identity.ledger, identity.node}}
        )
    );
    const StoredBlock block{.index = 1, .bytes = first.bytes};
    constexpr std::uint64_t first_seq = 1;
    TRY(log->append({&block, 1}, HardState{0, 0, first_seq}));
    Superblock superblock;
    superblock.ledger = identity.ledger;
    superblock.node = identity.node;
    superblock.seq = first_seq;
    superblock.block_index = 1;
    superblock.block_hash = first.hash;
    TRY(SuperblockFile::create(directory.superblock(), superblock));
    return write_file(directory.identity(), identity_text(identity), 0600, Existing::refuse);
}

std::expected<void, StartError> check_directory(
    const DataDirectory& directory, const NodeIdentity& identity
) {
    if (!exists(directory.identity()) && !exists(directory.superblock()) &&
        !exists(directory.log())) {
        return ask_operator("{} has no node: run `tanjid init` first", directory.path);
    }
    return check_identity(directory, identity);
}

std::expected<Storage, StartError> open_storage(
    const DataDirectory& directory, const NodeIdentity& identity, const StorageOptions& options
) {
    if (!exists(directory.identity()) && !exists(directory.superblock()) &&
        !exists(directory.log())) {
        return ask_operator("{} has no node: run `tanjid init` first", directory.path);
    }
    auto lock = DirectoryLock::take(directory);
    if (!lock) {
        return ask_operator("{}", lock.error().detail);
    }
    TRY(check_identity(directory, identity));
    TRY_ASSIGN(auto superblock, open_superblock(directory, identity, options.fail));
    if (exists(directory.repairing())) {
        return ask_operator(
            "this node has agreed to a successor, so it must cosign nothing more: repeat `tanjid "
            "successor repair FILE --key KEY -c node.toml`. If all members have deleted that file "
            "for good, delete {}",
            directory.repairing()
        );
    }
    if (auto finished = finish_rebuild(directory); !finished) {
        return disk("{}", finished.error().detail);
    }
    const Superblock found = superblock.current();
    const LogOptions log_options{
        .directory = directory.log(),
        .identity = {identity.ledger, identity.node},
        .cache_bytes = options.log_cache_bytes,
        .fail = options.fail,
    };
    LogOpener opener(directory, log_options, options, found);
    TRY(opener.run());

    const HashChain& chain = opener.chain();
    const ChainEnd end = chain.end();
    const HardState hard_state = newest_hard_state(found, opener.hard_state(), end);
    Storage storage{
        .lock = std::move(*lock),
        .log = opener.take_log(),
        .last = end.index,
        .superblock = std::move(superblock),
        .term = hard_state.term,
        .vote = hard_state.vote,
        .recovering = !chain.holds_marked() && !chain.contradicts_marked(),
        .notes = std::move(opener.notes()),
    };
    if (storage.superblock.was_repaired()) {
        storage.notes.emplace_back("one slot of the mark was damaged and is written again");
    }
    Superblock next = found;
    next.incarnation += 1;
    next.term = hard_state.term;
    next.vote = hard_state.vote;
    if (!storage.recovering) {
        next.block_term = end.term;
        next.block_index = end.index;
        next.block_hash = end.hash;
    } else {
        storage.notes.push_back(fmt::format(
            "recovering: block {} of term {}, which the mark names, is missing. What follows block "
            "{} is taken from the other nodes; until then this node cannot lead",
            found.block_index,
            found.block_term,
            end.index
        ));
    }
    // Stored with the blocks, too, so that an older superblock that was restored alone is noticed.
    if (auto written = storage.log->append({}, hard_state); !written) {
        return disk("{}", written.error().detail);
    }
    if (auto written = storage.superblock.write(next); !written) {
        return disk("{}", written.error().detail);
    }
    return storage;
}

Result<RecoveredLog> read_log(
    LogStore& log,
    const Storage& storage,
    const Superblock& superblock,
    consensus::Index applied,
    const consensus::Membership& membership
) {
    if (storage.recovering) {
        const BlockIndex min = log.base() ? log.first() - 1 : log.first();
        log.end_at(std::max(applied, min));
    }
    RecoveredLog found;
    consensus::RestoredState& restored = found.restored;
    restored.term = storage.term;
    restored.vote = storage.vote == 0 ? std::nullopt : std::optional(storage.vote);
    restored.marked = {
        .at = {.term = superblock.block_term, .index = superblock.block_index},
        .hash = superblock.block_hash.bytes,
    };
    restored.first = log.first();
    restored.floor = superblock.cosigned_block;
    restored.applied = applied;
    restored.membership = membership;
    const consensus::Index committed = std::min(std::max(applied, restored.floor), log.last());
    if (const auto base = log.base()) {
        const auto header = ledger::decode_header(*base);
        assert(header.has_value());  // open_storage() has checked the chain
        const auto ref = ref_of(*header, ledger::header_bytes + header->body_bytes);
        take(found, *header, ref, header->index >= committed);
        found.last_header = *base;
    }
    // Of blocks that were applied, only the first one of each term matters.
    const BlockIndex from = std::clamp(applied, log.first(), std::max(log.first(), log.last()));
    TRY(find_starts(log, from, restored));
    const auto scanned = log.scan(from, log.last(), [&](BlockIndex index, ByteView bytes) {
        const ByteView head = bytes.substr(0, ledger::header_bytes);
        const auto header = ledger::decode_header(head);
        assert(header.has_value());  // its checksum is right, so this node wrote it
        take(found, *header, ref_at(*header, bytes), index >= committed);
        if (index == log.last()) {
            found.last_header = head;
        }
        return true;
    });
    TRY(scanned);
    return found;
}

Status truncate_log(LogStore& log, SuperblockFile& superblock, BlockIndex first) {
    const bool is_all = first == log.first();  // then only the header of the block before is left
    TRY_ASSIGN(
        const auto before, is_all ? Result<std::optional<Bytes>>(log.base()) : log.block(first - 1)
    );
    const auto header = ledger::decode_header(before.value_or("").substr(0, ledger::header_bytes));
    if (!header) {
        return refuse(ErrorCode::not_found, "block {} is not in this node's log", first - 1);
    }
    Superblock next = superblock.current();
    next.block_term = header->term;
    next.block_index = header->index;
    next.block_hash = ledger::hash_of(*header);
    // The superblock goes first: a node whose log ends before its superblock would ask for the
    // blocks again.
    TRY(superblock.write(next));
    if (is_all) {
        return log.begin_after(*before);
    }
    const StoredBlock last = {.index = first - 1, .bytes = *before};
    return log.append({&last, 1}, std::nullopt);
}

}  // namespace tanji::node
