// What tests/end_to_end/horizon.sh does not reach: large months, long leaves, a sweep that
// overtakes the archive, and randomly damaged files.

#include "ledger/base/crypto.h"
#include "ledger/carbon/points/clearing.h"
#include "ledger/log/batch.h"
#include "ledger/state/store/horizon_row.h"
#include "node/archive/archiver.h"
#include "node/base/file.h"
#include "tests/node/running/node_fixture.h"
#include "tests/support/seed.h"

#include <chrono>
#include <map>
#include <random>
#include <thread>

#include <gtest/gtest.h>

namespace tanji::node {
namespace {

class ArchivedRows : public testing::Test {
protected:
    void put(const Bytes& key, const std::optional<Bytes>& value) { store_->write({{key, value}}); }

    ArchiveFiles::ViewPtr view() {
        put(ledger::schema::head(), encode(head_));
        return std::make_shared<const ledger::View>(
            store_->snapshot(), std::make_shared<ledger::Genesis>(), nullptr
        );
    }

    void append(const std::string& leaf) {
        put(ledger::schema::leaf(head_.size++), leaf);
        tile_.append(ledger::leaf_hash(leaf).view());
        put(ledger::schema::tile(0, 0), tile_);
    }

    void archive_last() {
        for (const auto& file : files_.completed_by(view(), head_.size - 1)) {
            bucket_[file.name] = file.content().value();
        }
    }

    // A damaged file is refused, or `read` finds the same as in the intact one.
    void fuzz(
        const ArchiveFiles::ViewPtr& state, const api::Archive::Wanted& wanted, int runs, auto read
    ) {
        const auto expected = read(*files_.restore(state, wanted).value());
        Bytes& file = bucket_.rbegin()->second;
        const bool has_checksum = std::holds_alternative<api::Archive::Batch>(wanted);
        const Bytes intact = file.substr(has_checksum ? Hash::length : 0);
        std::mt19937_64 random(tests::chosen_seed());
        for (int run = 0; run < runs; ++run) {
            file = intact;
            const std::size_t at = random() % file.size();
            const std::size_t length = 1 + random() % 8;
            switch (random() % 6) {
                case 0:
                    file.resize(at);
                    break;
                case 1:
                    file.erase(at, length);
                    break;
                case 2:
                    file.insert(at, intact, random() % intact.size(), length);
                    break;
                case 3:
                    file.replace(at, length, length, run % 2 == 0 ? '\0' : '\xff');
                    break;
                default:
                    file[at] = static_cast<char>(file[at] ^ (1 << (length - 1)));
            }
            if (has_checksum) {
                file.insert(0, sha256(file).view());
            }
            ArchiveFiles uncached([&](const std::string& name) { return fetch(name); }, nullptr);
            const auto restored = uncached.restore(state, wanted);
            ASSERT_TRUE(
                restored ? read(**restored) == expected
                         : restored.error().code == ErrorCode::digest_mismatch
            ) << "run "
              << run;
        }
    }

    Result<Bytes> fetch(const std::string& name) {
        ++fetches_;
        return bucket_.contains(name) ? Result<Bytes>(bucket_[name])
                                      : refuse(ErrorCode::pruned, "none");
    }

    std::unique_ptr<ledger::Store> store_ = ledger::make_memory_store();
    ledger::Head head_;
    Bytes tile_;
    std::map<std::string, Bytes> bucket_;
    int fetches_ = 0;
    ArchiveFiles files_{[this](const std::string& name) { return fetch(name); }, nullptr};
};

TEST_F(ArchivedRows, APageOfALargeMonthReadsOnlyItsOwnFiles) {
    const ledger::ClearingPair pair{.programme = "p", .month = 1, .first = "a", .second = "b"};
    const Bytes key = ledger::schema::clearing_month("p", 1, "a", "b");
    ledger::ClearingMonth month;
    month.closing = *CommandId::from_hex(std::string(32, '1'));
    while (month.rows < 9'000) {
        const std::string row = std::to_string(++month.rows);
        month.digest = sha256(month.digest.view(), row);
        put(ledger::schema::clearing_row(key, month.rows), row);
    }
    put(key, encode(month));
    put(ledger::schema::closing(month.closing), encode(pair));
    ledger::Leaf leaf;
    leaf.type = "clearing.close";
    leaf.block = 2;
    leaf.id = month.closing;
    leaf.payload = "{}";
    leaf.signers = {month.closing.hex()};
    leaf.signatures.resize(1);
    append(to_text(leaf));
    archive_last();
    ASSERT_EQ(bucket_.size(), 3U);
    for (std::uint64_t row = 1; row <= month.rows; ++row) {
        put(ledger::schema::clearing_row(key, row), std::nullopt);
    }

    const auto page = [&](std::uint64_t from) {
        return files_.restore(view(), api::Archive::MonthRows{month.closing, from, from + 2});
    };
    bucket_.rbegin()->second[0] ^= 1;
    EXPECT_EQ(page(0).error().code, ErrorCode::digest_mismatch);
    bucket_.rbegin()->second[0] ^= 1;
    EXPECT_EQ(
        find_clearing_rows(*page(4'095).value(), pair, 4'096, 2),
        (std::vector<std::string>{"4096", "4097"})
    );
    fetches_ = 0;
    EXPECT_EQ(find_clearing_rows(*page(8'998).value(), pair, 8'999, 9).back(), "9000");
    EXPECT_EQ(fetches_, 1);
    fuzz(view(), api::Archive::MonthRows{month.closing, 8'192, 9'000}, 30, [&](const auto& state) {
        return find_clearing_rows(state, pair, 8'193, 808);
    });
}

TEST_F(ArchivedRows, ABundleWithALongLeafComesBack) {
    append(std::string(70'000, 'x'));
    while (head_.size < ledger::tile_entries) {
        append(std::to_string(head_.size));
    }
    archive_last();
    const auto bundle = [](const auto& state) {
        return state->entry_bundle(0, ledger::tile_entries, ledger::long_entries_level);
    };
    const Bytes before = bundle(view()).value();
    put(ledger::schema::leaf(0), std::nullopt);
    EXPECT_EQ(bundle(view()).error().code, ErrorCode::pruned);
    EXPECT_EQ(bundle(files_.restore(view(), api::Archive::Leaves{0, 1}).value()).value(), before);
}

TEST_F(ArchivedRows, ADamagedBundleIsRefused) {
    while (head_.size < ledger::tile_entries) {
        append(std::to_string(head_.size));
    }
    archive_last();
    put(ledger::schema::leaf(0), std::nullopt);
    fuzz(view(), api::Archive::Leaves{0, 1}, 500, [](const ledger::View& state) {
        return state.entry_bundle(0, ledger::tile_entries, ledger::entries_level).value();
    });
}

TEST_F(ArchivedRows, ABatchNamesNobodyAndIsRefusedIfDamagedDespiteItsChecksum) {
    test::RunningNode running;
    running.seed_data();
    const auto state = running.service().local();
    CommandId id;
    ledger::BatchRow smallest;
    ledger::for_each_row<ledger::BatchRow>(
        *state,
        ledger::schema::all_batches,
        [&](ByteView key, const ledger::BatchRow& row) {
            if (row.issued_at != 0 && (id.is_zero() || row.count < smallest.count)) {
                id = *CommandId::from(key);
                smallest = row;
            }
        }
    );
    const auto file = files_.completed_by(state, smallest.leaves.at(1)).back();
    bucket_[file.name] = file.content().value();
    const auto records = state->records(smallest);
    const auto archived = files_.restore(state, api::Archive::Batch{id}).value()->records(smallest);
    EXPECT_EQ(ledger::record_hashes(*archived), ledger::record_hashes(*records));
    for (const ledger::Record& record : *records) {
        for (const ByteView secret :
             {record.account.view(), record.tag.view(), record.salt.view()}) {
            EXPECT_FALSE(bucket_[file.name].contains(secret));
            EXPECT_FALSE(bucket_[file.name].contains(to_hex(secret)));
        }
    }
    fuzz(state, api::Archive::Batch{id}, 1'000, [&](const ledger::View& restored) {
        return std::tuple(
            restored.record_bytes(smallest).value(),
            encode(find_results(restored, id)),
            restored.allocations(smallest.leaves[1])
        );
    });
}

TEST_F(ArchivedRows, ALeafThatIsSweptAtStartupIsStillWritten) {
    const ScratchDirectory folder(testing::TempDir() + "archive-" + to_hex(random_bytes(8)));
    append("a sale");
    ledger::Horizon horizon;
    horizon.days = horizon.next_days = 90;
    put(ledger::schema::horizon(), encode(horizon));
    auto current = view();
    Archiver archiver({
        .folder = folder.path() + "/archive",
        .url = {},
        .data_dir = folder.path(),
        .free_bytes_min = 0,
        .view = [&] { return current; },
        .now = [] { return 100 * ms_per_day; },
        .is_quarantined = [] { return false; },
        .warn = [](auto, const auto&) {},
    });
    put(ledger::schema::leaf(0), std::nullopt);
    current = view();
    archiver.tick();
    while (archiver.passes() == 0) {
        std::this_thread::sleep_for(std::chrono::milliseconds(1));
    }
    EXPECT_EQ(read_file(folder.path() + "/archive/public/leaves/0/0", 99).value(), "a sale");
    EXPECT_EQ(archiver.warning(), "") << "it needs no object store";
}

}  // namespace
}  // namespace tanji::node
