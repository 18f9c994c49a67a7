// Rotated access logs that are compressed: retention, erasure and crashes.

#include "node/telemetry/access_log.h"
#include "node/telemetry/log_files.h"
#include "tests/node/storage/temporary_directory.h"

#include <filesystem>
#include <set>
#include <string>

#include <fmt/format.h>
#include <gtest/gtest.h>

namespace tanji::node {
namespace {

class CompressedAccessLog : public testing::Test {
protected:
    using Names = std::set<std::string>;
    static constexpr TimeMs november_21 = 1'795'219'200'000;

    static bool goes_on(std::uint64_t) { return true; }
    static bool is_ann(const AccessEntry& entry) { return entry.object == "ann"; }

    // Several frames, with that account in the last one, and a torn end.
    static std::string lines_with(std::string_view account) {
        std::string lines;
        for (int i = 0; i < 1'500; ++i) {
            lines += fmt::format("{{\"ts\":{},\"command\":\"bob\",\"code\":\"{:1000}\"}}\n", i, i);
        }
        return lines + fmt::format(
                           "{{\"ts\":1,\"command\":\"{0}\"}}\n{{\"ts\":2,\"command\":\"{0}", account
                       );
    }
    std::unique_ptr<AccessLog> open() const {
        return AccessLog::open(folder_ / "log", 190).value();
    }
    std::unique_ptr<AccessLog> compressed() const {
        test::put_content(folder_ / "log.2026-11-19", "");
        test::put_content(folder_ / "log.2026-11-20", lines_with("ann"));
        auto log = open();
        EXPECT_TRUE(log->compress_rotated(goes_on));
        return log;
    }
    bool decompresses_to(const std::string& lines) const {
        std::string found;
        const auto take = [&](const std::string& piece) {
            found += piece;
            return true;
        };
        return read_log_file(folder_ / "log.2026-11-20.zst", take) && found == lines;
    }
    Names names() const {
        Names found;
        for (const auto& entry : std::filesystem::directory_iterator(folder_ / "")) {
            found.insert(entry.path().filename().string());
        }
        return found;
    }

    test::TemporaryDirectory folder_;
};

TEST_F(CompressedAccessLog, ReplacesRotatedFiles) {
    compressed();
    EXPECT_EQ(names(), (Names{"log", "log.2026-11-19.zst", "log.2026-11-20.zst"}));
    const std::string path = folder_ / "log.2026-11-20.zst";
    EXPECT_LT(std::filesystem::file_size(path), lines_with("ann").size() / 10);
    EXPECT_EQ(std::filesystem::status(path).permissions(), std::filesystem::perms(0600));
    EXPECT_TRUE(decompresses_to(lines_with("ann")));
}

TEST_F(CompressedAccessLog, MasksAnErasedPerson) {
    EXPECT_TRUE(compressed()->erase(is_ann, goes_on));
    EXPECT_TRUE(decompresses_to(lines_with("***")));
}

TEST_F(CompressedAccessLog, NamesADamagedFileAndStillMasksTheOthers) {
    const auto log = compressed();
    const std::string whole = test::content_of(folder_ / "log.2026-11-20.zst");
    for (const std::string& damaged :
         {whole.substr(0, whole.size() - 1), std::string("no frame")}) {
        test::put_content(folder_ / "log.2026-11-19.zst", damaged);
        const Status erased = log->erase(is_ann, goes_on);
        ASSERT_FALSE(erased);
        EXPECT_TRUE(erased.error().detail.contains("log.2026-11-19.zst is damaged"));
    }
    EXPECT_TRUE(decompresses_to(lines_with("***")));
}

TEST_F(CompressedAccessLog, LosesNothingWhenItIsInterrupted) {
    test::put_content(folder_ / "log.2026-11-20", lines_with("ann"));
    test::put_content(folder_ / "log.2026-11-20.zst", "replaced");
    test::put_content(folder_ / "log-rewriting", "ann");
    const auto log = open();
    const Names both = {"log", "log.2026-11-20", "log.2026-11-20.zst"};
    EXPECT_EQ(names(), both);
    EXPECT_FALSE(log->compress_rotated([](std::uint64_t) { return false; }));
    EXPECT_EQ(names(), both);
    EXPECT_TRUE(log->compress_rotated(goes_on));
    EXPECT_TRUE(decompresses_to(lines_with("ann")));
}

TEST_F(CompressedAccessLog, Expires) {
    test::put_content(folder_ / "log.2026-05-01.zst", "old");
    const auto log = open();
    AccessEntry entry;
    for (const TimeMs time : {november_21, november_21 + ms_per_day}) {
        entry.time = time;
        EXPECT_TRUE(log->write(entry));
    }
    EXPECT_TRUE(log->compress_rotated(goes_on));
    EXPECT_EQ(names(), (Names{"log", "log.2026-11-21.zst"}));
}

}  // namespace
}  // namespace tanji::node
