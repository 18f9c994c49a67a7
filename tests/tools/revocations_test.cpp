// A correction takes back what the ledger still has, whatever others have taken back before.
#include "tools/cmd/tanji/import/revocations.h"

#include "ledger/base/crypto.h"
#include "ledger/log/command.h"
#include "ledger/log/envelope.h"
#include "tests/tools/desk_fixture.h"
#include "tests/tools/fake_node.h"
#include "tests/tools/small_log.h"
#include "tools/lib/trust/trust.h"

#include <map>

#include <gmock/gmock.h>

namespace tanji::tools {
namespace {

using testing::HasSubstr;
using testing::IsEmpty;
using Numbers = std::set<std::uint32_t>;

struct FakeBatch {
    std::string state = "issued";
    std::string refusal = {};  // of every correction
    Numbers counted = {};
};

class RevocationsTest : public DeskTest {
protected:
    const CliContext& tool_with_node() {
        tool.node = node.url();
        tool.key_file = write("metro.pem", SigningKey::generate().to_pem());
        pin_genesis(trust_genesis(log.genesis_file(), ""), log.genesis_file());
        return tool;
    }

    static CommandId id_of(int number) {
        return *CommandId::from_hex(fmt::format("{:032x}", number));
    }
    static FakeReply refused(std::string_view code) {
        return {
            .status = 409,
            .body = fmt::format(R"({{"retryable":false,"code":"{}","detail":"no"}})", code)
        };
    }
    FakeReply answer(const FakeRequest& request) {
        if (request.target == "/v1/ledger") {
            return {.body = R"({"ledger":")" + log.genesis().ledger.hex() + R"(","rules":6})"};
        }
        if (request.target.starts_with("/v1/keys/")) {
            return {.body = R"({"owner":"metro"})"};
        }
        if (request.method == "GET") {
            const auto found = batches.find(request.target.substr(request.target.rfind('/') + 1));
            return found == batches.end()
                       ? refused("not_found")
                       : FakeReply{.body = R"({"state":")" + found->second.state + "\"}"};
        }
        const auto envelope = ledger::read_envelope(request.body);
        const auto command = ledger::read_command(envelope.value().payload).value();
        const bool is_dry_run = request.target.contains("dry_run=true");
        FakeReply reply = revoke(command.body, is_dry_run);
        if (reply.status == 200 && !is_dry_run) {
            reply.body = log.certify(SmallLog::leaf_of(*envelope));
        }
        return reply;
    }
    FakeReply revoke(const JsonValue& body, bool is_dry_run) {
        const auto found = batches.find(text_of(body, "batch"));
        if (found == batches.end() || !found->second.refusal.empty()) {
            return refused(found == batches.end() ? "batch_unknown" : found->second.refusal);
        }
        EXPECT_EQ(text_of(body, "reason"), "other") << "a changed row is not false data";
        Numbers named;
        EXPECT_LE(list_of(body, "records").size(), 1'000U);
        for (const JsonValue& range : list_of(body, "records")) {
            const auto end = [&](const JsonValue& number) {
                return static_cast<std::uint32_t>(std::stoul(to_canonical_text(number)));
            };
            for (std::uint32_t i = end(range.array()->front()); i <= end(range.array()->back());
                 ++i) {
                named.insert(i);
            }
        }
        Numbers& counted = found->second.counted;
        if (!std::ranges::includes(counted, named)) {
            refusals += is_dry_run ? 0 : 1;
            return refused("index_invalid");
        }
        if (!is_dry_run) {
            std::erase_if(counted, [&](std::uint32_t record) { return named.contains(record); });
        }
        return {.body = R"({"outcome":"applied"})"};
    }

    SmallLog log;
    std::map<std::string, FakeBatch> batches;
    int refusals = 0;  // that stay in the log for ever
    FakeNode node{[this](const FakeRequest& request) { return answer(request); }};
    Remote remote{tool_with_node()};
    LedgerInfo facts;
};

TEST_F(RevocationsTest, TheStateOfABatchDecidesWhatBecomesOfItsRows) {
    batches[id_of(1).hex()] = {.counted = {0, 1}};
    batches[id_of(2).hex()] = {.counted = {1}};
    batches[id_of(3).hex()] = {.state = "submitted", .refusal = "batch_state"};
    batches[id_of(4).hex()] = {.state = "revoked", .refusal = "batch_state"};
    batches[id_of(5).hex()] = {.refusal = "revocation_too_late", .counted = {0}};
    Revocations ledger(tool, remote, facts);
    EXPECT_EQ(ledger.standing_of(id_of(1)), Standing::open);
    EXPECT_EQ(ledger.standing_of(id_of(2)), Standing::open) << "only its first record is gone";
    EXPECT_EQ(ledger.standing_of(id_of(3)), Standing::waiting);
    EXPECT_EQ(ledger.standing_of(id_of(4)), Standing::revoked);
    EXPECT_EQ(ledger.standing_of(id_of(5)), Standing::closed);
    EXPECT_EQ(ledger.standing_of(id_of(6)), Standing::gone) << "the ledger does not know it";
}

TEST_F(RevocationsTest, RecordsThatCountNoMoreDoNotStopTheOthers) {
    batches[id_of(1).hex()] = {.counted = {0, 1, 3, 4, 6, 9}};
    Revocations(tool, remote, facts).take_back(id_of(1), {1, 2, 3, 5, 6, 8});
    EXPECT_EQ(batches.begin()->second.counted, Numbers({0, 4, 9}));
    EXPECT_EQ(refusals, 0);
    EXPECT_THAT(err.str(), HasSubstr("3 of these records did not count any more"));
}

TEST_F(RevocationsTest, MoreRecordsThanOneCommandTakesGoInSeveral) {
    Numbers odd;
    for (std::uint32_t i = 1; i < 5'000; i += 2) {
        odd.insert(i);
    }
    batches[id_of(1).hex()] = {.counted = odd};
    Revocations(tool, remote, facts).take_back(id_of(1), odd);
    EXPECT_THAT(batches.begin()->second.counted, IsEmpty());
    EXPECT_EQ(refusals, 0);
}

}  // namespace
}  // namespace tanji::tools
