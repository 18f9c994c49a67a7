#include "ledger/base/crypto.h"
#include "node/storage/crash_marker.h"
#include "temporary_directory.h"

#include <csignal>
#include <cstdlib>
#include <string>
#include <string_view>
#include <thread>

#include <gtest/gtest.h>
#include <unistd.h>

namespace tanji::node {
namespace {

const Hash poison = sha256("block 165");
const Hash later = sha256("another block 165");

class PoisonBlock : public testing::Test {
protected:
    // A process that executes blocks 163 and 164, and then crashes at the third command of 165.
    void crashes_at(const Hash& block, std::string_view program = "0.2.0") {
        ends_at(block, program, true);
    }
    // The same, but somebody kills it.
    void is_killed_at(const Hash& block) { ends_at(block, "0.2.0", false); }
    void ends_at(const Hash& block, std::string_view program, bool crashes) {
        CrashMarker note(path_, [&] { return sha256(program); });
        for (const BlockIndex before : {163U, 164U}) {
            note.begin(before, sha256(std::to_string(before)));
            note.done();
        }
        note.begin(165, block);
        note.step(3);
        if (crashes) {
            note.give_up();
        }
    }
    CrashRecord at_next_start(std::string_view program = "0.2.0") {
        return CrashMarker(path_, [&] { return sha256(program); }).current();
    }

    test::TemporaryDirectory folder_;
    std::string path_ = folder_ / "executing";
};

TEST_F(PoisonBlock, IsNamedAfterTheSecondCrash) {
    crashes_at(poison);
    EXPECT_FALSE(at_next_start().is_stopped());
    crashes_at(poison);
    const CrashRecord noted = at_next_start();
    EXPECT_TRUE(noted.is_stopped());
    EXPECT_EQ(noted.fatal.block, 165U);
    EXPECT_EQ(noted.fatal.hash, poison);
    EXPECT_EQ(noted.fatal.step, 3U);
    EXPECT_EQ(noted.executed, 164U);
    EXPECT_TRUE(at_next_start().is_stopped()) << "a start without a block forgot it";
}

TEST_F(PoisonBlock, IsTriedAgainByAnotherProgram) {
    crashes_at(poison);
    crashes_at(poison);
    ASSERT_TRUE(at_next_start().is_stopped());
    EXPECT_FALSE(at_next_start("0.2.1").is_stopped());
    crashes_at(poison, "0.2.1");
    EXPECT_FALSE(at_next_start("0.2.1").is_stopped());
    crashes_at(poison, "0.2.1");
    EXPECT_TRUE(at_next_start("0.2.1").is_stopped());
}

TEST_F(PoisonBlock, IsForgottenOnceTheNodeIsPastIt) {
    crashes_at(poison);
    crashes_at(poison);
    {
        CrashMarker note(path_, [] { return sha256("0.2.0"); });
        note.begin(165, later);
        note.done();
    }
    EXPECT_EQ(at_next_start().fatal.block, 0U);
    EXPECT_EQ(at_next_start().executed, 165U);
}

// The node was killed after block 165, and the next program crashes when it executes it again.
TEST_F(PoisonBlock, IsStillNotedAsExecutedIfItWasBefore) {
    {
        CrashMarker note(path_, [] { return sha256("0.2.0"); });
        note.begin(165, poison);
        note.done();
    }
    crashes_at(poison, "0.2.1");
    crashes_at(poison, "0.2.1");
    EXPECT_TRUE(at_next_start("0.2.1").is_stopped());
    EXPECT_EQ(at_next_start("0.2.1").executed, 165U) << "clients have its results";
}

// A large block takes seconds, and is executed again at each start.
TEST_F(PoisonBlock, IsNotOneInWhichTheNodeWasKilledSomeTimes) {
    for (int kills = 1; kills <= 4; ++kills) {
        is_killed_at(poison);
        EXPECT_FALSE(at_next_start().is_stopped()) << kills;
    }
    is_killed_at(poison);
    EXPECT_TRUE(at_next_start().is_stopped()) << "it may need more memory than there is";
    clear_poison_block(path_);
    EXPECT_FALSE(at_next_start().is_stopped());
}

// A process that is killed between two blocks, or while a block waits for records.
TEST_F(PoisonBlock, IsNotOneThatWaits) {
    for (int i = 0; i < 3; ++i) {
        CrashMarker note(path_, [] { return sha256("0.2.0"); });
        note.begin(165, poison);
        note.put_off();
    }
    EXPECT_EQ(at_next_start().fatal.block, 0U);
}

void crash_in_block(const std::string& path, bool in_its_thread) {
    CrashMarker::install_crash_handler();
    CrashMarker note(path);
    std::thread([&] {
        note.begin(165, poison);
        note.step(1);
        if (in_its_thread) {
            std::abort();
        }
    }).join();
    std::abort();
}

TEST(CrashMarkerDeathTest, TellsACrashOfTheExecutionFromOthers) {
    const test::TemporaryDirectory folder;
    const std::string path = folder / "executing";
    for (const bool in_its_thread : {true, false}) {
        EXPECT_EXIT(crash_in_block(path, in_its_thread), testing::KilledBySignal(SIGABRT), "");
        const auto noted = read_crash_marker(path);
        ASSERT_TRUE(noted);
        EXPECT_EQ(noted->now.block, 165U);
        EXPECT_EQ(noted->now.crashed, in_its_thread);
    }
}

void get_told_to_abort() {
    CrashMarker::install_crash_handler();
    ::kill(::getpid(), SIGABRT);
}

// As the service manager does it when the event loop hangs.
TEST(CrashMarkerDeathTest, ASignalFromOutsideEndsTheProcessAtOnce) {
    EXPECT_EXIT(get_told_to_abort(), testing::KilledBySignal(SIGABRT), "");
}

TEST_F(PoisonBlock, ShowsEachStepAtOnceAlsoAfterTheFileWasEmptied) {
    CrashMarker note(path_);
    ASSERT_EQ(::truncate(path_.c_str(), 0), 0);
    note.begin(165, poison);
    for (const std::uint32_t step : {1U, 2U, 1'000U}) {
        note.step(step);
        EXPECT_EQ(read_crash_marker(path_)->now.step, step);
    }
    note.done();
}

TEST(CrashMarker, WorksWithoutItsFile) {
    CrashMarker note("/nowhere/executing");
    note.begin(2, poison);
    note.step(1);
    note.done();
    EXPECT_EQ(note.current().executed, 2U);
    EXPECT_FALSE(read_crash_marker("/nowhere/executing"));
}

TEST(CrashMarker, StartsAnewFromAFileThatItCannotRead) {
    const test::TemporaryDirectory folder;
    const std::string path = folder / "executing";
    test::put_content(path, std::string(300, 'x'));
    EXPECT_FALSE(CrashMarker(path).current().is_stopped());
    EXPECT_TRUE(read_crash_marker(path));
}

}  // namespace
}  // namespace tanji::node
