#include "node/startup.h"

#include "ledger/base/rules.h"
#include "ledger/state/store/rows.h"
#include "ledger/state/store/schema.h"
#include "node/base/file.h"
#include "node/setup/setup.h"
#include "node/snapshot/install.h"
#include "node/storage/directory.h"

#include <algorithm>
#include <filesystem>
#include <thread>

namespace tanji::node {
namespace {

class Opening {
public:
    explicit Opening(NodeContext& context)
        : context_(context),
          directory_(context.directory),
          limits_(disk_limits(static_cast<std::uint64_t>(context.config.storage.min_free_mb) << 20U)
          ) {}

    std::expected<OpenedData, StartError> open();

private:
    std::expected<OpenedData, StartError> open_stores();
    std::expected<Storage, StartError> open_log(const std::optional<Bytes>& installed);
    std::expected<std::unique_ptr<ledger::Store>, StartError> open_ledger(Storage& storage);
    ledger::RocksOptions ledger_options() const;
    void remember_peers();
    bool has_others() const;
    void note_unread();
    void log_repaired(const std::vector<std::string>& notes);
    bool gives_reserve();
    void keep_reserve();

    NodeContext& context_;
    const DataDirectory& directory_;
    DiskLimits limits_;
    AcceptedPeers peers_;
    bool reads_all_ = false;  // this start reads all data before the node serves
};

void Opening::log_repaired(const std::vector<std::string>& notes) {
    for (const std::string& note : notes) {
        context_.logger.log_message(LogLevel::warn, "storage", "storage.repaired", note);
    }
}

ledger::RocksOptions Opening::ledger_options() const {
    // Sales keep half of the cores. Before 8.4, RocksDB runs one thread if it is asked for two.
    const unsigned half = std::clamp(std::thread::hardware_concurrency() / 2, 1U, 4U);
    return {
        .cache_bytes = cache_bytes(context_.config) / 2,
        .flush_bytes = static_cast<std::uint64_t>(context_.config.storage.flush_mb) << 20U,
        .purge_threads = half == 2 ? 3 : half,
    };
}

// An unreadable list is treated like a missing one.
void Opening::remember_peers() {
    auto read = read_peers(peers_file(directory_.path), context_.identity.genesis.ledger);
    if (read) {
        peers_ = std::move(*read);
    } else {
        context_.logger.log_message(
            LogLevel::warn, "peers", "peers.unreadable", read.error().detail
        );
    }
}

// Decides whether others have the blocks that this node acknowledged. Genesis may name only this
// node, but voters may have joined since. A majority then includes one of them. Learners do not
// count.
bool Opening::has_others() const {
    const auto is_other = [this](consensus::NodeId voter) {
        return voter != context_.identity.node;
    };
    return context_.identity.has_others || std::ranges::any_of(peers_.voters, is_other);
}

std::expected<Storage, StartError> Opening::open_log(const std::optional<Bytes>& installed) {
    const Identity& identity = context_.identity;
    StorageOptions wanted;
    wanted.reads_all = reads_all_;
    wanted.has_peers = has_others();
    wanted.installed = installed;
    if (auto first = first_block_of(identity.file)) {
        wanted.first = std::move(*first);
    }
    const NodeIdentity who = {
        .ledger = identity.genesis.ledger,
        .node = identity.node,
        .log_key = identity.log.id(),
    };
    TRY_ASSIGN(auto storage, open_storage(directory_, who, wanted));
    log_repaired(storage.notes);
    return storage;
}

// If no stored state leads up to the first block of the log, the log is useless. A node with peers
// then starts again with an empty log. Its superblock still names what it acknowledged.
std::expected<std::unique_ptr<ledger::Store>, StartError> Opening::open_ledger(Storage& storage) {
    auto opened = open_ledger_store(directory_, ledger_options(), *storage.log, reads_all_);
    const bool is_pruned = !opened && opened.error().code == ErrorCode::pruned;
    if (is_pruned && has_others()) {
        const std::string moved_to =
            directory_.aside("log", storage.superblock.current().incarnation);
        log_repaired({opened.error().detail + ". The log is kept in " + moved_to});
        {
            const Storage closed = std::move(storage);
        }
        if (auto renamed = rename_synced(directory_.log(), moved_to); !renamed) {
            return refused(exit_storage, renamed.error().detail);
        }
        TRY_ASSIGN(auto again, open_log(std::nullopt));
        storage = std::move(again);
        opened = open_ledger_store(directory_, ledger_options(), *storage.log);
    }
    if (!opened) {
        return refused(exit_storage, opened.error().detail);
    }
    log_repaired(opened->notes);
    const auto head = ledger::load<ledger::Head>(*opened->store, ledger::schema::head());
    if (auto known = check_known(head ? head->rules : 1); !known) {
        return refused(exit_configuration, known.error().detail);
    }
    return std::move(opened->store);
}

// Decides whether this start reads all data before the node serves. It does if the node ended
// before it had read everything in the background, because damage may have ended it.
void Opening::note_unread() {
    const std::string file = directory_.unread();
    reads_all_ = reads_all_ || exists(file) ||
                 !write_file(file, {}, secret_mode, Existing::replace).has_value();
}

std::expected<OpenedData, StartError> Opening::open_stores() {
    // Only one process may do this at a time, because it moves folders.
    std::optional<Bytes> installed;
    if (exists(directory_.identity())) {
        const auto mine = DirectoryLock::take(directory_);
        if (!mine) {
            return refused(mine.error());
        }
        remember_peers();
        note_unread();
        std::vector<std::string> notes;
        auto state = install_state(directory_, ledger_options(), notes);
        if (!state) {
            return refused(exit_storage, state.error().detail);
        }
        installed = std::move(*state);
        log_repaired(notes);
    }
    TRY_ASSIGN(auto storage, open_log(installed));
    if (installed) {
        if (auto finished = finish_install(directory_); !finished) {
            return refused(exit_storage, finished.error().detail);
        }
    }
    TRY_ASSIGN(auto store, open_ledger(storage));
    return OpenedData{
        .storage = std::move(storage), .store = std::move(store), .peers = std::move(peers_)
    };
}

// Deletes the reserve file if the disk is full. Returns true if that freed space. Called before the
// stores are opened, because a failed write would end the process. Called again if opening them
// used up the remaining space.
bool Opening::gives_reserve() {
    const std::uint64_t free = free_bytes(directory_).value_or(UINT64_MAX);
    if (free >= limits_.reserve || !exists(directory_.identity())) {
        return false;
    }
    const auto mine = DirectoryLock::take(directory_);
    if (!mine) {
        return false;  // opening the stores will report the error
    }
    const auto released = release_reserve(directory_.reserve());
    if (released && !*released) {
        return false;
    }
    context_.logger.log_message(
        LogLevel::warn,
        "storage",
        "storage.reserve_released",
        released ? "the disk is full: it is deleted to make room for the stores"
                 : released.error().detail
    );
    return released.has_value();
}

// Creates the reserve file only if enough space remains after it. Otherwise the file itself would
// make the node low on disk, and the node would give up leadership.
void Opening::keep_reserve() {
    const std::string file = directory_.reserve();
    std::string fault;
    if (free_bytes(directory_).value_or(0) < limits_.low + limits_.reserve) {
        fault = exists(file)
                    ? ""
                    : "too little free space for the file reserve: the next start tries again";
    } else if (auto made = make_reserve(file, limits_.reserve); !made) {
        fault = made.error().detail;
    }
    if (!fault.empty()) {
        context_.logger.log_message(LogLevel::warn, "storage", "storage.no_reserve", fault);
    }
}

std::expected<OpenedData, StartError> Opening::open() {
    gives_reserve();
    auto opened = open_stores();
    if (!opened && gives_reserve()) {
        opened = open_stores();
    }
    if (opened) {
        keep_reserve();
    }
    return opened;
}

}  // namespace

std::expected<OpenedData, StartError> open_data(NodeContext& context) {
    return Opening(context).open();
}

Status read_tables(
    const DataDirectory& directory, const std::function<bool(std::uint64_t bytes)>& rest
) {
    bool is_whole = true;
    const auto pause = [&](std::uint64_t bytes) {
        is_whole = rest(bytes);
        return is_whole;
    };
    auto checked = check_live_tables(directory.ledger(), pause);
    if (checked && is_whole) {
        checked = ledger::check_tag_tables(directory.ledger(), pause);
    }
    if (checked && is_whole) {
        forget_unread(directory);
    }
    return checked;
}

// If the file stays, the next start reads everything.
void forget_unread(const DataDirectory& directory) {
    std::error_code ignored;
    std::filesystem::remove(directory.unread(), ignored);
}

std::uint64_t cache_bytes(const Config& config) {
    return static_cast<std::uint64_t>(config.storage.cache_mb) << 20U;
}

}  // namespace tanji::node
