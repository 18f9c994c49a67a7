#include "tests/tools/anchor_fixture.h"
#include "tests/tools/small_chain.h"
#include "tools/cmd/tanji/check/audit_report.h"
#include "tools/cmd/tanji/check/check.h"

#include <gmock/gmock.h>

namespace tanji::tools {
namespace {

using testing::HasSubstr;
using testing::Not;

constexpr std::uint64_t chain = SmallChain::id;

Hash hash_of_block(std::uint64_t number) {
    return sha256(fmt::to_string(number));
}

class RecordedBlocks : public AnchoredTest {
protected:
    // Audits a log in which the node recorded block 100. The auditor knows it with this hash.
    std::string audit_with(const Hash& known) {
        JsonWriter body;
        ledger::write(body, {.chain = chain, .number = 100, .hash = hash_of_block(100)});
        log.append(log.open_leaf("chain.observe", body.text(), {"log"}));
        log.save(path("log"));
        AuditOptions options;
        options.source = path("log");
        options.jobs = 1;
        write("blocks.txt", fmt::format("100 0x{}\n", known.hex()));
        options.anchors = trust_file("", "headers = \"blocks.txt\"");
        const auto audited = try_call([&] { return audit(tool, options); });
        EXPECT_TRUE(audited) << audited.error().message;
        return out.str();
    }

    // What is said about recorded blocks of the chain. The reader knows the hashes of these ones.
    std::vector<RecordedBlock> check(
        const std::vector<ledger::Observation>& all, const std::vector<std::uint64_t>& known
    ) const {
        TrustedChain trusted;
        trusted.id = chain;
        for (const std::uint64_t number : known) {
            trusted.headers[number] = hash_of_block(number);
        }
        return check_recorded_blocks(tool, all, {.chains = {trusted}});
    }
    static ledger::Observation recorded(
        std::uint64_t node, std::uint64_t number, const Hash& hash
    ) {
        return {
            .block = {.chain = chain, .number = number, .hash = hash},
            .node = node,
            .leaf = number / 10,
            .time = 0,
        };
    }
};

TEST_F(RecordedBlocks, AuditReportsThePrecedingChainBlock) {
    EXPECT_THAT(
        audit_with(hash_of_block(100)),
        HasSubstr("leaf 7 and all after it are later than block 100 of chain 5555\n")
    );
}

TEST_F(RecordedBlocks, AnAuditNamesTheNodeThatRecordedAFalseBlock) {
    const std::string said = audit_with(hash_of_block(1));
    EXPECT_THAT(said, HasSubstr("node 1 recorded block 100 of chain 5555 in leaf 7, but"));
    EXPECT_THAT(said, Not(HasSubstr("later than block")));
}

TEST_F(RecordedBlocks, TheNewestTrueOneCounts) {
    const auto checked = check(
        {recorded(1, 100, hash_of_block(100)),
         recorded(2, 200, hash_of_block(200)),
         recorded(3, 250, hash_of_block(1)),
         recorded(3, 300, hash_of_block(2))},
        {100, 200, 250, 300}
    );
    ASSERT_EQ(checked.size(), 2U) << "one false block is enough to know that node 3 lies";
    EXPECT_EQ(checked[0].standing, AnchorStatus::invalid);
    EXPECT_EQ(checked[0].recorded.block.number, 300U);
    EXPECT_EQ(checked[1].standing, AnchorStatus::proven);
    EXPECT_EQ(checked[1].recorded.block.number, 200U);
}

TEST_F(RecordedBlocks, AReaderWithoutTheHashIsToldToCompareIt) {
    const auto checked = check({recorded(1, 100, hash_of_block(100))}, {});
    ASSERT_EQ(checked.size(), 1U);
    EXPECT_EQ(checked[0].standing, AnchorStatus::open);
    EXPECT_THAT(checked[0].message, HasSubstr("if that block has the hash 0x"));
    EXPECT_TRUE(check_recorded_blocks(tool, {}, {}).empty());
}

}  // namespace
}  // namespace tanji::tools
