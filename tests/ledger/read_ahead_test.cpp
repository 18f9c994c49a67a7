#include "ledger/state/store/read_ahead.h"

#include <random>

#include <fmt/format.h>
#include <gtest/gtest.h>

namespace tanji::ledger::test {
namespace {

// A store with two of three numbered rows, which counts how it is read.
class ReadAheadTest : public testing::Test, public Reader {
public:
    static constexpr std::uint64_t keys = 30'000;

    ReadAheadTest() {
        Changes rows = {{"v", "the next kind"}};
        for (std::uint64_t i = 0; i < keys; ++i) {
            if (i % 3 != 0) {
                rows[key(i)] = std::to_string(i);
            }
        }
        store->write(rows);
    }
    // Each odd key is the smallest one above its predecessor.
    static Bytes key(std::uint64_t i) { return fmt::format("u{:04x}", i / 2) + Bytes(i % 2, '\0'); }

    std::optional<Bytes> get(ByteView wanted) const override {
        ++seeks;
        return store->get(wanted);
    }
    void scan(ByteView from, ByteView until, const Visit& visit) const override {
        ++seeks;
        store->scan(from, until, [&](ByteView found, ByteView value) {
            ++scanned_rows;
            return visit(found, value);
        });
    }
    void scan_reverse(ByteView, ByteView, const Visit&) const override { FAIL(); }

    void read(
        const ReadAhead& reader, std::uint64_t from, std::uint64_t count, std::uint64_t step
    ) {
        for (std::uint64_t i = 0; i < count; ++i) {
            const Bytes wanted = key(from + i * step);
            ASSERT_EQ(reader.get(wanted), store->get(wanted)) << from + i * step;
        }
    }

    std::unique_ptr<Store> store = make_memory_store();
    mutable std::uint64_t seeks = 0;
    mutable std::uint64_t scanned_rows = 0;
};

TEST_F(ReadAheadTest, AnyOrderOfLookupsGetsTheRowsOfTheStore) {
    std::mt19937_64 random(1);
    for (int round = 0; round < 20; ++round) {
        const ReadAhead reader(*this);
        for (int run = 0; run < 8; ++run) {
            const std::uint64_t from = keys - random() % 1'000;
            const std::uint64_t count = random() % 300;
            read(reader, from, count, random() % 4);
        }
    }
    EXPECT_GT(scanned_rows, 1'000U);
}

TEST_F(ReadAheadTest, AdjacentRowsNeedFewSeeks) {
    read(ReadAhead(*this), 0, 5'000, 1);
    EXPECT_LT(seeks, 100U);
}

TEST_F(ReadAheadTest, DistantRowsWasteFewScans) {
    read(ReadAhead(*this), 0, 1'000, 30);
    EXPECT_LT(scanned_rows, 1'000U);
}

}  // namespace
}  // namespace tanji::ledger::test
