#include "ledger/state/rocks/rocks_store.h"
#include "node/storage/log_store.h"
#include "storage_fixture.h"
#include "tests/support/seed.h"

#include <array>
#include <cstdlib>
#include <filesystem>
#include <iostream>
#include <random>

#include <fcntl.h>
#include <rocksdb/db.h>
#include <rocksdb/options.h>
#include <spawn.h>
#include <sys/resource.h>
#include <sys/wait.h>
#include <unistd.h>

// A store with many tables, of which one has a changed bit, or with too few file descriptors. A
// scan must be complete or end with an error. An error ends the process, so each scan runs this
// program once. TANJI_SCAN_PLACES and TANJI_SEED select other runs than the short default.
namespace tanji::node {
namespace {

namespace fs = std::filesystem;

constexpr int keys = 20'000;
constexpr BlockIndex blocks = 20'000;
constexpr BlockIndex first_kept = 101;
constexpr BlockIndex replaced_from = 5'000;
constexpr int exit_whole = 0;
constexpr int exit_hole = 1;
constexpr int exit_error = 74;

std::uint64_t number_in(const char* name, std::uint64_t otherwise) {
    const char* text = std::getenv(name);
    return text == nullptr ? otherwise : std::stoull(text);
}

// Every third key is a tag.
ledger::Changes state() {
    ledger::Changes rows;
    for (int i = 0; i < keys; ++i) {
        const std::string hex = sha256(std::to_string(i)).hex();
        rows[(i % 3 == 0 ? "e" : "m") + hex] = hex;
    }
    return rows;
}

Bytes block_body(BlockIndex index, std::string_view time) {
    return sha256(std::to_string(index)).hex() + Bytes(time);
}

// Moves all data into many small tables of that level, as in a store that has grown.
void settle_at(const std::string& directory, int level) {
    rocksdb::Options options;
    std::vector<std::string> names;
    ASSERT_TRUE(rocksdb::DB::ListColumnFamilies(options, directory, &names).ok());
    options.disable_auto_compactions = true;
    std::vector<rocksdb::ColumnFamilyDescriptor> families;
    for (const std::string& name : names) {
        families.emplace_back(name, options);
    }
    std::vector<rocksdb::ColumnFamilyHandle*> handles;
    rocksdb::DB* opened = nullptr;
    ASSERT_TRUE(rocksdb::DB::Open(options, directory, families, &handles, &opened).ok());
    const std::unique_ptr<rocksdb::DB> db(opened);
    for (rocksdb::ColumnFamilyHandle* family : handles) {
        ASSERT_TRUE(db->Flush({}, family).ok());
        rocksdb::ColumnFamilyMetaData found;
        db->GetColumnFamilyMetaData(family, &found);
        std::vector<std::string> files;
        for (const auto& file : found.levels.front().files) {
            files.push_back(file.relative_filename);
        }
        rocksdb::CompactionOptions small;
        small.output_file_size_limit = 24 << 10;
        ASSERT_TRUE(files.empty() || db->CompactFiles(small, family, files, level).ok());
        ASSERT_TRUE(db->DestroyColumnFamilyHandle(family).ok());
    }
}

void make_ledger_store(const std::string& directory) {
    {
        const auto store = ledger::open_rocks_store(directory, {});
        ASSERT_TRUE(store);
        (*store)->write(state());
        (*store)->flush();
    }
    settle_at(directory, 6);
}

void append(LogStore& log, test::History& history, BlockIndex from, std::string_view time) {
    std::vector<Bytes> bodies;
    std::vector<StoredBlock> stored;
    bodies.reserve(blocks);
    for (auto index = from; index <= blocks; ++index) {
        bodies.push_back(index < first_kept ? history.bytes(index) : block_body(index, time));
        stored.push_back({index, bodies.back()});
    }
    ASSERT_TRUE(log.append(stored, HardState{1, 1, 1}));
}

// Makes a log in which some blocks were replaced and the first ones are pruned.
void make_log_store(const LogOptions& options) {
    test::History history;
    {
        const auto log = LogStore::create(options);
        ASSERT_TRUE(log);
        append(**log, history, 1, "old");
    }
    settle_at(options.directory, 6);
    {
        const auto log = LogStore::open(options);
        ASSERT_TRUE(log);
        append(**log, history, replaced_from, "new");
        ASSERT_TRUE((*log)->prune(first_kept));
    }
    settle_at(options.directory, 5);
}

// Limits the number of file descriptors to the open ones and `more` others.
void leave_descriptors(std::uint64_t more) {
    std::uint64_t open = 0;
    for ([[maybe_unused]] const auto& each : fs::directory_iterator("/proc/self/fd")) {
        ++open;
    }
    const rlimit limit{open - 1 + more, open - 1 + more};
    ASSERT_EQ(::setrlimit(RLIMIT_NOFILE, &limit), 0);
}

bool is_whole(const ledger::Reader& reader, const ledger::Changes& expected) {
    auto up = expected.begin();
    reader.scan({}, {}, [&](ByteView key, ByteView value) {
        const bool same = up != expected.end() && key == up->first && value == *up->second;
        up = same ? std::next(up) : up;
        return same;
    });
    auto down = expected.rbegin();
    reader.scan_reverse({}, {}, [&](ByteView key, ByteView value) {
        const bool same = down != expected.rend() && key == down->first && value == *down->second;
        down = same ? std::next(down) : down;
        return same;
    });
    return up == expected.end() && down == expected.rend();
}

int scan_ledger_store(const std::string& directory, std::uint64_t descriptors) {
    const auto store = ledger::open_rocks_store(directory, {});
    if (!store) {
        return exit_error;
    }
    leave_descriptors(descriptors);
    const ledger::Changes expected = state();
    const bool whole = is_whole(**store, expected) && is_whole(*(*store)->snapshot(), expected);
    return whole ? exit_whole : exit_hole;
}

int scan_log_store(const LogOptions& options, std::uint64_t descriptors) {
    const auto log = LogStore::open(options);
    if (!log) {
        return exit_error;
    }
    leave_descriptors(descriptors);
    if ((*log)->first() != first_kept || (*log)->last() != blocks) {
        return exit_hole;
    }
    BlockIndex next = first_kept;
    const auto scanned = (*log)->scan(first_kept, blocks, [&](BlockIndex index, ByteView bytes) {
        const bool same =
            index == next && bytes == block_body(index, index < replaced_from ? "old" : "new");
        next += same ? 1U : 0U;
        return same;
    });
    if (!scanned) {
        return exit_error;
    }
    return next == blocks + 1 ? exit_whole : exit_hole;
}

class WholeScan : public testing::Test {
protected:
    WholeScan() { log_.identity = {.ledger = test::History::ledger(), .node = 1}; }

    // Runs the child on a copy of the store. Returns its exit code.
    int scan(const std::string& kind, std::uint64_t descriptors) {
        ::setenv("TANJI_SCAN_KIND", kind.c_str(), 1);
        ::setenv("TANJI_SCAN_COPY", copy().c_str(), 1);
        ::setenv("TANJI_SCAN_DESCRIPTORS", std::to_string(descriptors).c_str(), 1);
        std::string program = fs::read_symlink("/proc/self/exe").string();
        std::string filter = "--gtest_filter=WholeScan.DISABLED_Child";
        std::string disabled = "--gtest_also_run_disabled_tests";
        std::array<char*, 4> arguments{program.data(), filter.data(), disabled.data(), nullptr};
        posix_spawn_file_actions_t silent;
        ::posix_spawn_file_actions_init(&silent);
        for (const int stream : {1, 2}) {
            ::posix_spawn_file_actions_addopen(&silent, stream, "/dev/null", O_WRONLY, 0);
        }
        pid_t child = 0;
        const int failed =
            ::posix_spawn(&child, program.c_str(), &silent, nullptr, arguments.data(), ::environ);
        ::posix_spawn_file_actions_destroy(&silent);
        ::unsetenv("TANJI_SCAN_KIND");
        int status = 0;
        if (failed != 0 || ::waitpid(child, &status, 0) != child || !WIFEXITED(status)) {
            return -1;
        }
        return WEXITSTATUS(status);
    }

    void fresh_copy() {
        fs::remove_all(copy());
        fs::copy(folder_ / "store", copy());
    }
    std::string copy() const { return folder_ / "copy"; }

    void with_changed_bits(const std::string& kind);
    void without_descriptors(const std::string& kind);
    void count(int exit_code, const std::string& where);

    test::TemporaryDirectory folder_{test::memory_folder()};
    LogOptions log_;
    std::map<int, int> outcomes_;
};

TEST_F(WholeScan, DISABLED_Child) {
    const char* kind = std::getenv("TANJI_SCAN_KIND");
    if (kind == nullptr) {
        GTEST_SKIP() << "only run by the other tests";
    }
    fs::remove_all(folder_.path());  // its own folder, because no destructor runs
    log_.directory = std::getenv("TANJI_SCAN_COPY");
    const std::uint64_t descriptors = number_in("TANJI_SCAN_DESCRIPTORS", 0);
    std::_Exit(
        std::string_view(kind) == "log" ? scan_log_store(log_, descriptors)
                                        : scan_ledger_store(log_.directory, descriptors)
    );
}

void WholeScan::count(int exit_code, const std::string& where) {
    EXPECT_TRUE(exit_code == exit_whole || exit_code == exit_error) << exit_code << ": " << where;
    ++outcomes_[exit_code];
}

void WholeScan::with_changed_bits(const std::string& kind) {
    const std::uint64_t places = number_in("TANJI_SCAN_PLACES", 12);
    const std::uint64_t seed = tests::chosen_seed();
    std::mt19937_64 random(seed);
    std::vector<std::string> files;
    for (const auto& entry : fs::directory_iterator(folder_ / "store")) {
        if (entry.file_size() > 0) {
            files.push_back(entry.path().filename().string());
        }
    }
    std::ranges::sort(files);
    std::ranges::shuffle(files, random);
    for (std::uint64_t i = 0; i < places; ++i) {
        fresh_copy();
        const std::string& name = files[i % files.size()];
        std::string content = test::content_of(copy() + "/" + name);
        const std::size_t at = random() % content.size();
        const int bit = static_cast<int>(random() % 8);
        content[at] = static_cast<char>(content[at] ^ (1 << bit));
        test::put_content(copy() + "/" + name, content);
        count(scan(kind, 1'000), fmt::format("{}, byte {}, bit {}, seed {}", name, at, bit, seed));
    }
    std::cout << kind << " store, " << files.size() << " files, " << places << " places, seed "
              << seed << ": " << outcomes_[exit_whole] << " whole, " << outcomes_[exit_error]
              << " errors, " << outcomes_[exit_hole] << " holes\n";
    EXPECT_GT(outcomes_[exit_error], 0);
}

// The undefined-behaviour sanitizer opens file descriptors itself, and reports a false error if
// there are none. The thread sanitizer needs some for its symbolizer, or no suppression matches.
#if defined(__has_feature)
#if __has_feature(undefined_behavior_sanitizer) || __has_feature(thread_sanitizer)
#define TANJI_NEEDS_DESCRIPTORS 1
#endif
#endif

void WholeScan::without_descriptors(const std::string& kind) {
#ifdef TANJI_NEEDS_DESCRIPTORS
    std::cout << kind << " store, descriptors used up: not with this sanitizer\n";
    return;
#endif
    outcomes_.clear();
    for (const std::uint64_t more : {0U, 1U, 5U, 20U}) {
        fresh_copy();
        count(scan(kind, more), fmt::format("{} more descriptors", more));
    }
    if (kind == "log") {  // the ledger store keeps all its tables open
        EXPECT_GT(outcomes_[exit_error], 0);
    }
    fresh_copy();
    EXPECT_EQ(scan(kind, 1'000), exit_whole);
    std::cout << kind << " store, descriptors used up: " << outcomes_[exit_whole] << " whole, "
              << outcomes_[exit_error] << " errors, " << outcomes_[exit_hole] << " holes\n";
}

TEST_F(WholeScan, TheLedgerStoreIsReadCompletelyOrWithAnError) {
    make_ledger_store(folder_ / "store");
    with_changed_bits("ledger");
    without_descriptors("ledger");
}

TEST_F(WholeScan, TheLogIsReadCompletelyOrWithAnError) {
    log_.directory = folder_ / "store";
    make_log_store(log_);
    with_changed_bits("log");
    without_descriptors("log");
}

}  // namespace
}  // namespace tanji::node
