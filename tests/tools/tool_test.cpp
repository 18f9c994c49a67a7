#include "ledger/log/command.h"
#include "tests/tools/desk_fixture.h"
#include "tests/tools/fake_node.h"
#include "tests/tools/small_log.h"
#include "tools/cmd/tanji/command/delivery.h"
#include "tools/cmd/tanji/command_line.h"
#include "tools/cmd/tanji/keys/keys.h"
#include "tools/lib/base/files.h"
#include "tools/lib/client/compose.h"
#include "tools/lib/trust/trust.h"

#include <atomic>

#include <gmock/gmock.h>

namespace tanji::tools {
namespace {

using testing::ElementsAre;
using testing::HasSubstr;

TEST(Weight, OnlyWholeGramsAreWeights) {
    EXPECT_EQ(parse_weight("500g"), 500);
    EXPECT_EQ(parse_weight("1.2kg"), 1'200);
    EXPECT_EQ(parse_weight("3t"), 3'000'000);
    EXPECT_EQ(parse_weight("0.5kg"), 500);
    EXPECT_EQ(parse_weight("1.2000kg"), 1'200);
    for (const auto* text :
         {"",
          "12",
          "g",
          "0g",
          "0.1g",
          "1.2345kg",
          "-1g",
          "1,2kg",
          "1.2.3kg",
          "kg",
          ".5kg",
          "1e3g",
          "1 g",
          "9999999999999999999g"}) {
        EXPECT_FALSE(parse_weight(text)) << text;
    }
}

TEST(Ranges, AreAscendingAndDisjoint) {
    const auto ranges = parse_ranges("3,10-14");
    ASSERT_TRUE(ranges);
    EXPECT_THAT(*ranges, ElementsAre(std::pair{3U, 3U}, std::pair{10U, 14U}));
    for (const auto* text : {"", "3,3", "5,4", "4-3", "1-4,3", "a", "3-", "-3", "3,,4", "10000"}) {
        EXPECT_FALSE(parse_ranges(text)) << text;
    }
}

TEST(Duration, HasAUnit) {
    EXPECT_EQ(parse_duration("15m"), 900);
    EXPECT_EQ(parse_duration("2h"), 7'200);
    EXPECT_FALSE(parse_duration("15"));
    EXPECT_FALSE(parse_duration("0m"));
    EXPECT_FALSE(parse_duration(""));
}

TEST(Nearest, SuggestsOnlySimilarWords) {
    const std::vector<std::string> words{"verify", "audit", "import"};
    EXPECT_EQ(closest_match("verfy", words), "verify");
    EXPECT_EQ(closest_match("imprt", words), "import");
    EXPECT_EQ(closest_match("zebra", words), std::nullopt);
}

TEST(Table, ColumnsAreAsWideAsTheirLongestCell) {
    EXPECT_EQ(to_table({{"a", "b"}, {"long", "c"}}), "a     b\nlong  c\n");
    EXPECT_EQ(to_table({{"茶（杯）", "b"}, {"long", "c"}}), "茶（杯）  b\nlong      c\n");
    EXPECT_EQ(to_table({{"5 µg", "b"}, {"–", "c"}}), "5 µg  b\n–     c\n");
    EXPECT_EQ(with_separators(12'840), "12\u202F840");
    EXPECT_EQ(with_separators(-1'000'000), "-1\u202F000\u202F000");
    EXPECT_EQ(with_separators(999), "999");
}

class ToolTest : public DeskTest {};

TEST_F(ToolTest, EveryFailureHasItsExitStatus) {
    EXPECT_EQ(finish(tool, {}), 0);
    int status = 0;
    for (const Exit exit :
         {Exit::refused,
          Exit::usage,
          Exit::not_found,
          Exit::unproven,
          Exit::unavailable,
          Exit::fork,
          Exit::uncertified,
          Exit::partly,
          Exit::lost}) {
        EXPECT_EQ(finish(tool, std::unexpected(make_error(exit, "why"))), ++status);
    }
    EXPECT_EQ(out.str(), "");
    EXPECT_THAT(err.str(), HasSubstr("tanji: why"));
}

TEST_F(ToolTest, NothingIsAskedWithoutATerminal) {
    EXPECT_FALSE(tool.confirm("Sure?"));
    tool.yes = true;
    EXPECT_TRUE(tool.confirm("Sure?"));
    EXPECT_EQ(err.str(), "");
}

TEST_F(ToolTest, AKeyIsNeverOverwrittenAndNeverReadableByOthers) {
    const std::string file = path("key.pem");
    ASSERT_NO_THROW(new_key(tool, {file}));
    EXPECT_THROW(new_key(tool, {file}), CliError);
    const auto key = try_call([&] { return load_key(file); });
    ASSERT_TRUE(key);
    EXPECT_THAT(out.str(), HasSubstr(key->id().hex()));
    std::filesystem::permissions(
        file, std::filesystem::perms::group_read, std::filesystem::perm_options::add
    );
    const auto refused = try_call([&] { return load_key(file); });
    ASSERT_FALSE(refused);
    EXPECT_EQ(refused.error().cause, Exit::usage);
}

TEST_F(ToolTest, AnUnreachableNodeIsUnavailable) {
    tool.node = "http://127.0.0.1:1";
    tool.timeout_s = 1;
    EXPECT_EQ(CommandLine(tool).run({"status"}), exit_status(Exit::unavailable));
    tool.node = "nonsense";
    EXPECT_EQ(CommandLine(tool).run({"status"}), exit_status(Exit::usage));
}

class ComposeTest : public DeskTest {
protected:
    LedgerInfo facts() const {
        LedgerInfo facts;
        facts.ledger = sha256("genesis");
        facts.origin = "tanji.example/test";
        return facts;
    }
};

TEST_F(ComposeTest, AComposedCommandIsReadByTheLedger) {
    const std::string payload = compose("credit.retire", facts(), R"({"a":1})");
    const auto command = ledger::read_command(payload);
    ASSERT_TRUE(command) << command.error().detail;
    EXPECT_EQ(command->type, "credit.retire");
    EXPECT_EQ(command->ledger, facts().ledger);
    EXPECT_GT(command->not_after, now_ms());
    EXPECT_FALSE(command->salt.is_zero());
    EXPECT_EQ(command->id.hex()[12], '7') << "the id is a UUIDv7";
    EXPECT_NE(compose("credit.retire", facts(), "{}"), compose("credit.retire", facts(), "{}"));
}

TEST_F(ComposeTest, FieldsFromTheFileStayUnchanged) {
    const std::string id(32, 'a');
    const auto payload = try_call([&] {
        return complete(
            R"({"type":"credit.retire","id":")" + id + R"(","body":{"z":1,"a":"x"}})", facts()
        );
    });
    ASSERT_TRUE(payload) << payload.error().message;
    const auto command = ledger::read_command(*payload);
    ASSERT_TRUE(command) << command.error().detail;
    EXPECT_EQ(command->id.hex(), id);
    EXPECT_THAT(*payload, HasSubstr(R"("body":{"z":1,"a":"x"})"));
    EXPECT_THROW(complete(R"({"type":"credit.retire"})", facts()), CliError);
    EXPECT_THROW(complete(R"({"type":"credit.retire","body":{},"bodi":{}})", facts()), CliError);
    EXPECT_THROW(complete(R"({"type":"a.b","body":{},"body":{}})", facts()), CliError);
    EXPECT_THROW(complete("[]", facts()), CliError);
}

TEST_F(ComposeTest, EverySignatureOfAnEnvelopeIsGood) {
    const std::vector<SigningKey> keys{SigningKey::generate(), SigningKey::generate()};
    const auto envelope = sign(compose("credit.retire", facts(), "{}"), keys);
    ASSERT_EQ(envelope.signatures.size(), 2U);
    const std::string message = ledger::signed_bytes(envelope);
    for (std::size_t i = 0; i < keys.size(); ++i) {
        EXPECT_EQ(envelope.signatures[i].keyid, keys[i].id());
        EXPECT_TRUE(verify(keys[i].public_key(), message, envelope.signatures[i].sig));
    }
    EXPECT_THROW(sign("{}", keys), CliError) << "that is no command";
}

TEST_F(ComposeTest, TheOutboxGivesBackEveryByte) {
    const OutboxEntry outbox_entry{
        CommandId::from_hex(std::string(32, 'b')).value(),
        "/v1/activities",
        "application/vnd.tanji.batch+cereal",
        "keyid=…; sig=…",
        std::string("\0\n\xFF body\n", 9)
    };
    save_to_outbox(outbox_entry);
    auto kept = try_call([&] { return load_outbox(); });
    ASSERT_TRUE(kept);
    ASSERT_EQ(kept->size(), 1U);
    EXPECT_EQ(kept->front().id, outbox_entry.id);
    EXPECT_EQ(kept->front().path, outbox_entry.path);
    EXPECT_EQ(kept->front().signature, outbox_entry.signature);
    EXPECT_EQ(kept->front().body, outbox_entry.body);
    forget(outbox_entry.id);
    EXPECT_TRUE(load_outbox().empty());
}

LedgerInfo pinned_facts() {
    const SmallLog log;
    pin_genesis(trust_genesis(log.genesis_file(), ""), log.genesis_file());
    LedgerInfo facts;
    facts.ledger = log.genesis().ledger;
    return facts;
}

TEST_F(ComposeTest, CommandStaysInOutboxWithoutReply) {
    tool.node = "http://127.0.0.1:1";
    tool.timeout_s = 1;
    Remote remote(tool);
    const std::vector<SigningKey> keys{SigningKey::generate()};
    const auto outbox_entry =
        try_call([&] { return pack(sign(compose("credit.retire", pinned_facts(), "{}"), keys)); });
    ASSERT_TRUE(outbox_entry);
    const auto delivered = try_call([&] { return deliver(tool, remote, *outbox_entry, {}); });
    ASSERT_FALSE(delivered);
    EXPECT_EQ(delivered.error().cause, Exit::unavailable);
    EXPECT_THAT(delivered.error().message, HasSubstr("tanji resume"));
    EXPECT_EQ(load_outbox().size(), 1U);
}

// The node says that it has not taken the command, so its reason is the answer.
TEST_F(ComposeTest, ARefusalOfTheNodeIsNoUnknownOutcome) {
    std::vector<std::string> codes;  // of the replies; the last one stays
    std::atomic<std::size_t> asked = 0;
    const FakeNode node([&](const FakeRequest&) {
        const std::string& code = codes[std::min<std::size_t>(asked++, codes.size() - 1)];
        return FakeReply{
            .status = 503, .body = fmt::format(R"({{"code":"{0}","detail":"why {0}"}})", code)
        };
    });
    tool.node = node.url();
    tool.timeout_s = 2;
    const std::vector<SigningKey> keys{SigningKey::generate()};
    const auto outbox_entry =
        try_call([&] { return pack(sign(compose("credit.retire", pinned_facts(), "{}"), keys)); });
    const auto failed = [&](std::vector<std::string> replies) {
        codes = std::move(replies);
        asked = 0;
        Remote remote(tool);
        return try_call([&] { return deliver(tool, remote, *outbox_entry, {}); }).error();
    };
    const CliError full = failed({"storage_full"});
    EXPECT_EQ(full.code, "storage_full");
    EXPECT_THAT(full.message, HasSubstr("why storage_full"));
    EXPECT_THAT(full.message, HasSubstr("was not taken"));
    EXPECT_EQ(asked, 1U) << "only an operator can help";
    EXPECT_EQ(failed({"overloaded"}).code, "overloaded");
    EXPECT_EQ(failed({"outcome_unknown", "storage_full"}).code, "outcome_unknown")
        << "the first request may have reached the ledger";
}

}  // namespace
}  // namespace tanji::tools
