#include "node/storage/log_recovery.h"

#include "ledger/log/block.h"
#include "node/base/file.h"

#include <algorithm>
#include <cerrno>
#include <filesystem>
#include <fstream>

namespace tanji::node {
namespace {

namespace fs = std::filesystem;

constexpr std::size_t bytes_per_write = 4U << 20U;

std::string copy_of(const DataDirectory& directory) {
    return directory.log() + ".copy";
}
std::string building_of(const DataDirectory& directory) {
    return directory.log() + ".building";
}
std::string new_of(const DataDirectory& directory) {
    return directory.log() + ".new";
}

// Copies a file up to the first unreadable byte. Even the beginning of a write-ahead log is useful.
Status copy_readable(const fs::path& from, const fs::path& to) {
    std::ifstream in(from, std::ios::binary);
    std::ofstream out(to, std::ios::binary | std::ios::trunc);
    std::vector<char> piece(1U << 16U);
    while (in && out) {
        in.read(piece.data(), static_cast<std::streamsize>(piece.size()));
        out.write(piece.data(), in.gcount());
    }
    out.close();
    if (!out) {
        return refuse(ErrorCode::storage_full, "cannot write {}", to.string());
    }
    return {};
}

Status copy_log(const DataDirectory& directory) {
    const std::string target = copy_of(directory);
    TRY(remove_folder(target));
    TRY(make_directory(target));
    std::error_code error;
    for (const auto& entry : fs::directory_iterator(directory.log(), error)) {
        const fs::path to = fs::path(target) / entry.path().filename();
        std::error_code not_linked = std::make_error_code(std::errc::not_supported);
        if (entry.path().extension() == ".sst") {
            fs::create_hard_link(entry.path(), to, not_linked);
        }
        if (!not_linked || !entry.is_regular_file()) {
            continue;
        }
        TRY(copy_readable(entry.path(), to));
    }
    return {};  // If the folder cannot be listed, the copy stays empty.
}

// Takes the blocks that continue the chain and writes them in groups.
class Builder {
public:
    Builder(LogStore& log, const Superblock& superblock) : log_(&log), chain_(superblock) {}

    bool take(BlockIndex index, ByteView bytes) {
        const bool is_base = chain_.end().index == 0 && index > 1;
        if (!chain_.take(index, bytes)) {
            return false;
        }
        if (is_base) {
            status_ = log_->begin_after(bytes);
            return status_.has_value();
        }
        waiting_.emplace_back(bytes);
        bytes_ += bytes.size();
        if (bytes_ >= bytes_per_write) {
            return write(std::nullopt).has_value();
        }
        return status_.has_value();
    }

    Status write(const std::optional<HardState>& hard_state) {
        std::vector<StoredBlock> blocks;
        for (const Bytes& bytes : waiting_) {
            blocks.push_back({.index = log_->last() + 1 + blocks.size(), .bytes = bytes});
        }
        if (status_) {
            status_ = log_->append(blocks, hard_state);
        }
        waiting_.clear();
        bytes_ = 0;
        return status_;
    }

    const HashChain& chain() const { return chain_; }

private:
    LogStore* log_;
    HashChain chain_;
    std::vector<Bytes> waiting_;
    std::size_t bytes_ = 0;
    Status status_;
};

// Without other nodes, lost data cannot be restored.
constexpr std::string_view no_peer =
    "Acknowledged data is missing and this ledger has no other node to take it from. Nothing was "
    "changed: keep the directory, restore a copy of it";

// Whether the log contains the block with that header, or begins after it.
bool holds(const LogStore& log, const ledger::BlockHeader& header) {
    const auto base = log.base();
    const bool is_base = base && log.first() == header.index + 1;
    const auto block = log.block(header.index);
    if (!is_base && (!block || !*block)) {
        return false;
    }
    const ByteView bytes = is_base ? *base : **block;
    const auto own =
        ledger::decode_header(bytes.substr(0, std::min(bytes.size(), ledger::header_bytes)));
    return own && ledger::hash_of(*own) == ledger::hash_of(header);
}

}  // namespace

Status finish_rebuild(const DataDirectory& directory) {
    if (!exists(directory.log()) && exists(new_of(directory))) {
        TRY(rename_synced(new_of(directory), directory.log()));
    }
    for (const std::string& rest :
         {copy_of(directory), building_of(directory), new_of(directory)}) {
        TRY(remove_folder(rest));
    }
    return {};
}

Result<RebuiltLog> rebuild_log(
    const DataDirectory& directory,
    const LogOptions& options,
    const Superblock& superblock,
    const std::optional<FirstBlock>& first
) {
    TRY(copy_log(directory));
    LogOptions copy = options;
    copy.directory = copy_of(directory);
    LogOptions building = options;
    building.directory = building_of(directory);
    TRY(remove_folder(building.directory));
    TRY_ASSIGN(auto log, LogStore::create(building));
    Builder builder(*log, superblock);
    const auto take = [&](BlockIndex index, ByteView bytes) { return builder.take(index, bytes); };
    auto hard_state = read_damaged_log(copy, take);
    if (!hard_state && hard_state.error().code != ErrorCode::internal) {
        return refusal(hard_state);
    }
    if (builder.chain().end().index == 0 && log->last() == 0 && first) {
        builder = Builder(*log, superblock);
        builder.take(1, first->bytes);
    }
    if (builder.chain().end().index == 0) {
        return refuse(ErrorCode::internal, "not even block 1 of the log can be read");
    }
    const std::optional<HardState> beside = hard_state ? *hard_state : std::nullopt;
    TRY(builder.write(beside));
    return RebuiltLog{.chain = builder.chain(), .hard_state = beside};
}

Result<std::string> install_rebuilt_log(const DataDirectory& directory, std::uint64_t incarnation) {
    const auto done = [&]() -> Status {
        TRY(sync_folder_contents(building_of(directory)));
        TRY(sync_directory(building_of(directory)));
        return rename_synced(building_of(directory), new_of(directory));
    }();
    TRY(done);
    std::string moved_to;
    if (exists(directory.log())) {
        moved_to = directory.aside("log", incarnation);
        TRY(rename_synced(directory.log(), moved_to));
    }
    TRY(finish_rebuild(directory));
    return moved_to;
}

Status drop_rebuilt(const DataDirectory& directory) {
    TRY(remove_folder(copy_of(directory)));
    return remove_folder(building_of(directory));
}

std::expected<void, StartError> LogOpener::run() {
    if (!exists(directory_.log())) {
        return rebuild(fmt::format("the log {} is missing", directory_.log()));
    }
    if (auto settled = sync_folder_contents(directory_.log()); !settled) {
        return disk("{}", settled.error().detail);
    }
    auto opened = LogStore::open(log_options_);
    if (!opened) {
        return opened.error().code == ErrorCode::internal ? rebuild(opened.error().detail)
                                                          : disk("{}", opened.error().detail);
    }
    log_ = std::move(*opened);
    TRY(check_hard_state(log_->hard_state()));
    TRY(begin_at_installed());
    if (auto end = options_.reads_all ? std::nullopt : verify_log_tail(*log_, superblock_)) {
        chain_ = std::move(*end);
        return {};
    }
    const auto found = verify_hash_chain(*log_, superblock_);
    if (!found) {
        return disk("{}", found.error().detail);
    }
    chain_ = found->chain;
    if (found->unreadable.empty() && chain_.fault().empty()) {
        return {};
    }
    const std::string& why = found->unreadable.empty() ? chain_.fault() : found->unreadable;
    if (!options_.has_peers) {
        return disk("{}. {}", why, no_peer);
    }
    if (!found->unreadable.empty() || chain_.end().index == 0) {
        log_.reset();
        return rebuild(why);
    }
    notes_.push_back(why);
    log_->end_at(chain_.end().index);
    return {};
}

std::expected<void, StartError> LogOpener::begin_at_installed() {
    if (!options_.installed) {
        return {};
    }
    const auto header = ledger::decode_header(*options_.installed);
    if (!header || header->ledger != superblock_.ledger) {
        return disk("the header of the installed snapshot is none of this ledger");
    }
    const auto found = verify_hash_chain(*log_, superblock_);
    if (!found) {
        return disk("{}", found.error().detail);
    }
    if (!found->unreadable.empty()) {
        return {};  // it is rebuilt first from the readable blocks
    }
    const bool is_there = holds(*log_, *header);
    if (is_there && found->chain.end().index >= header->index) {
        return {};
    }
    // The node cannot read past a gap in its log. The blocks after the snapshot are valid, and the
    // node may have acknowledged them, so they are kept.
    const auto begun = is_there && header->index < log_->last()
                           ? log_->prune(header->index + 1)
                           : log_->begin_after(*options_.installed);
    if (!begun) {
        return disk("{}", begun.error().detail);
    }
    notes_.push_back(fmt::format("the log now begins after block {}", header->index));
    const auto again = verify_hash_chain(*log_, superblock_);
    if (!again) {
        return disk("{}", again.error().detail);
    }
    chain_ = again->chain;
    return {};
}

std::expected<void, StartError> LogOpener::check_hard_state(
    const std::optional<HardState>& hard_state
) {
    hard_state_ = hard_state.value_or(HardState{});
    if (hard_state_.superblock_seq > superblock_.seq + 1) {
        return disk(
            "rolled_back: the log knows mark {}, the file `mark` holds {}: an older file was put "
            "back. Nobody knows any more what this node has promised. Restore the whole directory "
            "as it was last, or give the node up",
            hard_state_.superblock_seq,
            superblock_.seq
        );
    }
    return {};
}

std::expected<void, StartError> LogOpener::rebuild(const std::string& why) {
    auto built = rebuild_log(directory_, log_options_, superblock_, options_.first);
    auto checked =
        built ? check_hard_state(built->hard_state) : disk("{}. {}", why, built.error().detail);
    if (built && checked && !options_.has_peers && !built->chain.holds_marked()) {
        checked = disk("{}. {}", why, no_peer);
    }
    if (!checked) {
        if (auto dropped = drop_rebuilt(directory_); !dropped) {
            return disk("{}. {}", checked.error().message, dropped.error().detail);
        }
        return checked;
    }
    const auto moved_to = install_rebuilt_log(directory_, superblock_.incarnation);
    if (!moved_to) {
        return disk("{}", moved_to.error().detail);
    }
    auto opened = LogStore::open(log_options_);
    if (!opened) {
        return disk("{}", opened.error().detail);
    }
    log_ = std::move(*opened);
    chain_ = built->chain;
    log_->end_at(chain_.end().index);
    notes_.push_back(fmt::format(
        "{}. The log is rebuilt up to block {}{}",
        why,
        chain_.end().index,
        moved_to->empty() ? "" : "; the old log is kept in " + *moved_to
    ));
    return begin_at_installed();
}

}  // namespace tanji::node
