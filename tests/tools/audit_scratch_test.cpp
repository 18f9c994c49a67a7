// The audit's scratch file on a real disk.
#include "tools/lib/audit/audit_scratch.h"

#include "tests/tools/desk_fixture.h"

#include <gmock/gmock.h>
#include <sys/resource.h>

namespace tanji::tools {
namespace {

class AuditScratchTest : public DeskTest {
protected:
    static constexpr ledger::ScratchPage beyond_cache = 4'200;

    void fill(ledger::ScratchPage pages) {
        scratch_ = make_audit_scratch(tool, path("scratch"));
        for (ledger::ScratchPage page = 0; page < pages; ++page) {
            scratch_->add(std::to_string(page));
        }
    }
    void expect_no_verdict(const Caught<void>& filled, const std::string& reason) {
        ASSERT_FALSE(filled);
        EXPECT_EQ(filled.error().cause, Exit::usage);
        EXPECT_THAT(filled.error().message, testing::HasSubstr("/scratch: " + reason));
    }

    std::shared_ptr<ledger::Scratch> scratch_;
};

TEST_F(AuditScratchTest, PagesComeBackFromAFileWithoutAName) {
    std::filesystem::create_directory(path("scratch"));
    fill(beyond_cache);
    EXPECT_TRUE(std::filesystem::is_empty(path("scratch")));
    for (ledger::ScratchPage page = 0; page < beyond_cache; ++page) {
        ASSERT_EQ(scratch_->read(page), std::to_string(page));
    }
}

TEST_F(AuditScratchTest, OnlyALargeAuditNeedsTheFolder) {
    EXPECT_NO_THROW(fill(100));
    expect_no_verdict(try_call([&] { fill(beyond_cache); }), "No such file");
}

TEST_F(AuditScratchTest, AFileThatCannotGrowIsNoVerdict) {
    std::filesystem::create_directory(path("scratch"));
    rlimit before{};
    ASSERT_EQ(getrlimit(RLIMIT_FSIZE, &before), 0);
    const rlimit small = {.rlim_cur = 10'000, .rlim_max = before.rlim_max};
    ASSERT_EQ(setrlimit(RLIMIT_FSIZE, &small), 0);
    const auto filled = try_call([&] { fill(beyond_cache); });
    ASSERT_EQ(setrlimit(RLIMIT_FSIZE, &before), 0);
    expect_no_verdict(filled, "File too large");
}

}  // namespace
}  // namespace tanji::tools
