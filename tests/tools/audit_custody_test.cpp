// What an audit says about a custodian. The small log has its limits, and a node its commands.
#include "tools/lib/audit/audit_custody.h"

#include "ledger/log/entry.h"
#include "ledger/log/merkle.h"
#include "ledger/verify/audit/replay.h"
#include "ledger/verify/receipt/receipt.h"
#include "tests/tools/desk_fixture.h"
#include "tests/tools/fake_node.h"
#include "tests/tools/small_log.h"

#include <gmock/gmock.h>

namespace tanji::tools {
namespace {

using testing::HasSubstr;

class AuditCustodyTest : public DeskTest {
protected:
    AuditCustodyTest() {
        log.append(log.open_leaf(
            "role.limit",
            R"({"member":"bike","per_account":{"points":null,"grams":"10"},)"
            R"("in_all":{"points":null,"grams":null}})",
            {"bike", "check"}
        ));
        add("account.open",
            R"({"account":")" + card + R"(","kind":"user","keys":[],"owner":null})");
    }

    // Adds a sealed command that bike has signed, or else a key of the account.
    void add(std::string_view type, const std::string& body, bool by_bike = true) {
        const std::string id = fmt::format("{:032x}", 0xabc000 + commands.size());
        ledger::Envelope envelope;
        envelope.payload_type = "application/vnd.tanji.command+json";
        envelope.payload = fmt::format(
            R"({{"type":"{}","v":1,"ledger":"{}","id":"{}","not_after":1790000900000,)"
            R"("salt":"{}","body":{}}})",
            type,
            log.genesis().ledger.hex(),
            id,
            id,
            body
        );
        const auto& keys = log.genesis().keys;
        const auto key = std::ranges::find_if(keys, [](const ledger::KeyRow& row) {
            return row.owner == "bike" && row.command;
        });
        const KeyId signer = by_bike ? key_id(key->key) : KeyId{{7}};
        envelope.signatures.push_back({.keyid = signer, .sig = {}});
        ledger::Leaf leaf;
        leaf.leaf_class = ledger::LeafClass::sealed;
        leaf.time = log.leaves.back().time;
        leaf.type = type;
        leaf.id = *CommandId::from_hex(id);
        leaf.digest = ledger::digest(envelope);
        leaf.signers = {envelope.signatures.front().keyid.hex()};
        commands.push_back({std::move(leaf), to_text(envelope)});
    }
    void retire(int grams, bool by_bike = true) {
        add("credit.retire",
            fmt::format(R"({{"account":"{}","amount":"{}"}})", card, grams),
            by_bike);
    }

    // Closes the account. Only the custodian's entries say how many points it had.
    void close(Amount points) {
        add("account.close", fmt::format(R"({{"account":"{}","forfeit":true}})", card));
        const ledger::Line line = {
            .unit = "green-points",
            .from = "available",
            .from_account = Account::parse(card),
            .to = "available",
            .to_account = std::nullopt,
            .amount = points,
        };
        given_up = to_text(line);
        commands.back().first.effects.lines = {.count = 1, .root = ledger::leaf_hash(given_up)};
    }

    // `shows`: whether the node accepts the token for these commands.
    Caught<void> run_audit(bool shows = true) {
        const FakeNode node([&](const FakeRequest& request) {
            ++questions;
            const std::size_t index =
                std::stoul(request.target.substr(std::string_view("/v1/leaves/").size()));
            ledger::Receipt receipt;
            receipt.leaf_index = index;
            if (shows) {
                ledger::ReceiptPart part;
                part.kind = ledger::ReceiptPart::Kind::command;
                part.envelope = commands.at(index - log.leaves.size()).second;
                receipt.parts.push_back(std::move(part));
                ledger::ReceiptPart line;
                line.kind = ledger::ReceiptPart::Kind::line;
                line.text = given_up;
                receipt.parts.push_back(std::move(line));
            }
            return FakeReply{.status = 200, .body = to_text(receipt)};
        });
        tool.node = node.url();
        audit.emplace(tool, 2, scratch);
        ledger::Replay replay(log.genesis());
        for (std::size_t i = 0; i < log.leaves.size(); ++i) {
            EXPECT_TRUE(replay.feed(log.leaves[i]));
            audit->note(i, log.leaves[i], replay);
        }
        std::vector<ledger::Leaf> leaves = log.leaves;
        for (const auto& command : commands) {
            leaves.push_back(command.first);
        }
        return try_call([&] { return audit->take(leaves, replay); });
    }

    const std::string card = std::string(32, 'c');
    std::string given_up = "{}";
    SmallLog log;
    std::vector<std::pair<ledger::Leaf, std::string>> commands;
    ledger::Scratch scratch;
    std::optional<CustodyAudit> audit;
    std::atomic<int> questions = 0;
};

TEST_F(AuditCustodyTest, AddsUpWhatACustodianTookWithinItsLimits) {
    retire(4);
    retire(6);
    const auto done = run_audit();
    ASSERT_TRUE(done) << done.error().message;
    const CustodyAudit::Taken& bike = audit->custodians().at("bike");
    EXPECT_TRUE(bike.is_readable);
    EXPECT_TRUE(bike.is_limited);
    EXPECT_EQ(bike.accounts, 1U);
    EXPECT_EQ(bike.gone.grams, 10);
}

TEST_F(AuditCustodyTest, PointsThatAreGivenUpWithAnAccountCount) {
    retire(4);
    close(70);
    const auto done = run_audit();
    ASSERT_TRUE(done) << done.error().message;
    EXPECT_EQ(audit->custodians().at("bike").gone.points, 70);
}

TEST_F(AuditCustodyTest, ADaysCountSurvivesWhenOldOnesAreDropped) {
    retire(10);
    retire(4);
    commands.back().first.time += 3 * ms_per_day;
    retire(7);
    commands.back().first.time += 3 * ms_per_day + 1;
    const auto done = run_audit();
    ASSERT_FALSE(done);
    EXPECT_THAT(done.error().message, HasSubstr("4 are gone"));
}

TEST_F(AuditCustodyTest, ALimitThatDidNotHoldIsAnAlarm) {
    retire(4);
    retire(7);
    const auto done = run_audit();
    ASSERT_FALSE(done);
    EXPECT_EQ(done.error().cause, Exit::unproven);
    EXPECT_THAT(done.error().message, HasSubstr("only 10 grams a day may leave the account"));
}

TEST_F(AuditCustodyTest, CountsWhatLeavesAnAccountWithAKeyThatTheCustodianAdded) {
    retire(5, false);  // with a key that the holder has brought
    add("account.rekey", fmt::format(R"({{"account":"{}"}})", card));
    retire(1'372, false);
    const auto done = run_audit();
    ASSERT_TRUE(done) << done.error().message;
    const CustodyAudit::Taken& bike = audit->custodians().at("bike");
    EXPECT_EQ(bike.keyed.accounts, 1U);
    EXPECT_EQ(bike.keyed.gone.grams, 1'372);
    EXPECT_EQ(bike.gone.grams, 0);
    EXPECT_TRUE(bike.has_limits) << "although nothing was taken under them";
}

TEST_F(AuditCustodyTest, AnotherTokenIsAskedForOnlyOnce) {
    retire(4);
    retire(6);
    ASSERT_TRUE(run_audit(false));
    EXPECT_FALSE(audit->custodians().at("bike").is_readable);
    EXPECT_EQ(questions, 1);
}

}  // namespace
}  // namespace tanji::tools
