#include "tests/tools/points_fixture.h"
#include "tests/tools/terminal.h"
#include "tools/lib/base/format.h"
#include "tools/lib/client/compose.h"

#include <gmock/gmock.h>

namespace tanji::tools {
namespace {

using testing::AllOf;
using testing::Gt;
using testing::HasSubstr;
using testing::IsEmpty;
using testing::Lt;
using testing::Not;
using testing::SizeIs;

// Three of the five members of the golden genesis get keys that the tests have.
class EnvelopeTest : public PointsTest {
protected:
    static constexpr std::string_view for_real = "/v1/commands?until=certified&wait=1";

    EnvelopeTest() {
        // In alphabetical order, as in the genesis file.
        give_key("iEuIV/TqoWE8YVBNs01L6vNGUXoOMd483dTZtCAdnQs=", key);  // bike
        give_key("oJql9HpnWYAv+VX43C0qFKXJnSO+l/hkEn/5ODRVpPA=", mall);
        give_key("dPhc2jTRwnxGIUhHMekVecPZxs/A2UsoGqEekWIFiqk=", metro);
        give_key("WJNmBKvaESvJSTNWnIL40MwN35Kj+DKfL0SPf0hKWUw=", power);
        ledger_id = sha256(genesis);
        objects = {{"/v1/genesis", genesis}};
    }

    // Runs `tanji WORDS` at a terminal where `lines` were typed.
    int run_at_terminal(std::vector<std::string> words, std::string_view lines) {
        const Terminal terminal(lines);
        return run_asking(std::move(words));
    }
    std::string save(const std::vector<std::string>& more = {}) {
        const std::string file = path("saved.json");
        std::vector<std::string> words{
            "publish", "factors", golden_file("factors.json"), "--envelope", file
        };
        words.insert(words.end(), more.begin(), more.end());
        EXPECT_EQ(run(words), 0) << err.str();
        return file;
    }
    std::string key_of(const SigningKey& signer) const {
        return write("signer.pem", signer.to_pem());
    }
    static ledger::Envelope envelope_in(const std::string& file) {
        return ledger::read_envelope(read(file)).value();
    }
    static TimeMs end_of(const ledger::Envelope& envelope) {
        return ledger::read_command(envelope.payload)->not_after;
    }

    const SigningKey mall = SigningKey::generate();
    const SigningKey metro = SigningKey::generate();
    const SigningKey power = SigningKey::generate();
    std::string genesis = always(golden("genesis.json"));

private:
    // Makes keys and roles valid from 1970 on, so that the tests do not depend on the clock.
    static std::string always(std::string text) {
        constexpr std::string_view from = "\"from\": 1795219200000";
        for (std::size_t at = text.find(from); at != std::string::npos; at = text.find(from)) {
            text.replace(at, from.size(), "\"from\": 1000");
        }
        return text;
    }
    void give_key(std::string_view golden_key, const SigningKey& signer) {
        const std::size_t at = genesis.find(golden_key);
        ASSERT_NE(at, std::string::npos);
        genesis.replace(at, golden_key.size(), to_base64(signer.public_key().view()));
    }
};

TEST_F(EnvelopeTest, SubmitSavesAnEnvelopeAndSendsNothing) {
    ledger_id = log.genesis().ledger;
    const std::string command =
        write("retire.json", R"({"type":"credit.retire","body":{"amount":"500"}})");
    const std::string file = path("retire.env");
    EXPECT_EQ(run({"submit", command, "--envelope", file}), 0) << err.str();
    EXPECT_THAT(sent(), IsEmpty());
    EXPECT_EQ(text_of_command(envelope_in(file)), "credit.retire {\"amount\":\"500\"}");
    EXPECT_EQ(run({"submit", file}), 0) << err.str();
    EXPECT_EQ(sent().size(), 1U);
}

TEST_F(EnvelopeTest, EveryCommandThatSavesAnEnvelopeSendsNothing) {
    const std::string file = path("x.env");
    const std::string offer = write("offer.json", R"({"offer":"shop.card"})");
    const std::string of = "sz-ph:metro-shenzhen@1:440300:2026";
    objects.emplace_back("/v1/keys/" + key.id().hex(), R"({"owner":"shop"})");
    objects.emplace_back("/v1/redemptions/" + std::string(redemption), redemption_reply(""));
    for (const std::vector<std::string>& words : std::vector<std::vector<std::string>>{
             {"open"},
             {"transfer", "--account", "mall", "--to", "bike", "--class", of, "--amount", "5g"},
             {"cancel", "--account", "mall", "--class", of, "--amount", "5g"},
             {"offer", "publish", offer},
             {"offer", "close", "shop.card"},
             {"publish", "programme", offer},
             {"redeem", "shop.card", "--points", "5", "--account", account},
             {"confirm", redemption, "--points", "5", "--voucher-file", path("v.json")},
             {"release", redemption},
             {"refund", redemption, "--points", "5"},
             {"membership", "decide", "--base", "1", "--remove", "4"},
         }) {
        std::vector<std::string> all = words;
        all.insert(all.end(), {"--save-envelope", file});
        EXPECT_EQ(run(all), 0) << testing::PrintToString(words) << err.str();
        EXPECT_TRUE(std::filesystem::remove(file)) << testing::PrintToString(words);
    }
    EXPECT_THAT(sent(), IsEmpty());
}

TEST_F(EnvelopeTest, OneEnvelopeHoldsOneCommand) {
    const std::string line = "{\"type\":\"credit.retire\",\"body\":{}}\n";
    const std::string file = write("two.ndjson", line + line);
    EXPECT_EQ(run({"submit", file, "--envelope", path("x.env")}), 2);
    EXPECT_THAT(err.str(), HasSubstr("has 2"));
    EXPECT_FALSE(std::filesystem::exists(path("x.env")));
    EXPECT_THAT(sent(), IsEmpty());
}

TEST_F(EnvelopeTest, AnErrorInTheLastLineSendsNothing) {
    const std::string file = write(
        "two.ndjson", "{\"type\":\"credit.retire\",\"body\":{}}\n{\"type\":\"credit.retire\"}\n"
    );
    EXPECT_EQ(run({"submit", file}), 2);
    EXPECT_THAT(sent(), IsEmpty());
}

TEST_F(EnvelopeTest, CommandsAreValidForOneHourOrUpToSevenDays) {
    constexpr TimeMs hour = 3'600'000;
    constexpr TimeMs slack = hour / 2;
    const TimeMs now = std::max<TimeMs>(now_ms(), 1'795'221'010'000);
    const auto is_near = [](TimeMs time) { return AllOf(Gt(time - slack), Lt(time + slack)); };
    EXPECT_THAT(end_of(envelope_in(save())), is_near(now + hour));
    EXPECT_THAT(end_of(envelope_in(save({"--valid", "3d"}))), is_near(now + 72 * hour));
    const TimeMs longest = end_of(envelope_in(save({"--valid", "7d"})));
    EXPECT_THAT(longest, is_near(now + 168 * hour));
    EXPECT_LT(longest, now + 168 * hour) << "the ledger's clock may be behind";
    EXPECT_THAT(err.str(), HasSubstr("valid until 20"));
    for (const char* life : {"8d", "3", "0h", "week"}) {
        EXPECT_EQ(run({"open", "--envelope", path("x"), "--valid", life}), 2) << life;
    }
    EXPECT_THAT(err.str(), HasSubstr("7d at most"));
}

TEST_F(EnvelopeTest, TheExpiryOfASignedEnvelopeCannotChange) {
    EXPECT_EQ(run({"submit", save(), "--valid", "3d"}), 2);
    EXPECT_THAT(sent(), IsEmpty());
}

TEST_F(EnvelopeTest, CosignShowsWhatIsSignedAndWhoIsMissing) {
    const std::string file = save();
    EXPECT_THAT(err.str(), HasSubstr("1 of 5 governors signed, 4 are needed"));
    EXPECT_THAT(err.str(), HasSubstr("by 3 of mall, metro, power, verifier-a"));
    err.str({});
    key_file = key_of(mall);
    EXPECT_EQ(run({"cosign", file}), 0) << err.str();
    EXPECT_THAT(err.str(), HasSubstr("factors.publish"));
    EXPECT_THAT(err.str(), HasSubstr("\"set\": \"factors-test@1\""));
    EXPECT_THAT(err.str(), HasSubstr(ledger::digest(envelope_in(file)).hex()));
    EXPECT_THAT(err.str(), HasSubstr(sha256(golden("factors.json")).hex()));
    EXPECT_THAT(err.str(), HasSubstr("bike, key " + key.id().hex() + ": good"));
    EXPECT_THAT(err.str(), HasSubstr("you sign as mall"));
    EXPECT_THAT(err.str(), HasSubstr("2 signatures in " + file));
    EXPECT_THAT(err.str(), HasSubstr("2 of 5 governors signed, 4 are needed"));
    key_file = key_of(metro);
    EXPECT_EQ(run({"cosign", file, "--also-key", write("power.pem", power.to_pem())}), 0);
    EXPECT_THAT(err.str(), HasSubstr("4 are needed; next: tanji submit " + file));
    EXPECT_EQ(envelope_in(file).signatures.size(), 4U);
    EXPECT_EQ(run({"show", "envelope", file, "--lang", "zh"}), 0) << err.str();
    EXPECT_THAT(out.str(), HasSubstr("bike, 密钥 " + key.id().hex() + "：有效"));
    EXPECT_THAT(err.str(), HasSubstr("已有 4 家治理成员签名"));
}

TEST_F(EnvelopeTest, TheSumsOfAMonthAreShownInWords) {
    objects.emplace_back("/v1/programmes/green", R"({"clearing":{"currency":"CNY"}})");
    const std::string body =
        R"({"programme":"green","month":"2026-11","members":["bike","metro"],)"
        R"("owes":[{"points":"1623","value":"16230000"},{"points":"200","value":"2000000"}],)"
        R"("rows":22,"digest":")" +
        sha256("rows").hex() + "\"}";
    const std::string file = path("month.json");
    const std::string draft =
        write("close.json", R"({"type":"clearing.close","body":)" + body + "}");
    ASSERT_EQ(run({"submit", draft, "--envelope", file}), 0) << err.str();
    EXPECT_THAT(err.str(), HasSubstr("next: metro runs tanji cosign " + file + ", then one of"));
    err.str({});
    key_file = key_of(metro);
    EXPECT_EQ(run({"cosign", file}), 0) << err.str();
    EXPECT_THAT(err.str(), HasSubstr("bike pays metro 14.23 CNY"));
    EXPECT_THAT(err.str(), HasSubstr("metro owes bike    2.00 CNY"));
    EXPECT_THAT(err.str(), Not(HasSubstr("16230000")));
    EXPECT_THAT(err.str(), HasSubstr("everybody has signed, so one of you runs tanji submit"));
}

// The ledger would refuse the command for it, with all other signatures.
TEST_F(EnvelopeTest, UnknownKeyCannotSignADecision) {
    const std::string file = save();
    key_file = key_of(SigningKey::generate());
    EXPECT_EQ(run({"cosign", file}), 2);
    EXPECT_THAT(err.str(), HasSubstr("does not belong to a member"));
    EXPECT_EQ(envelope_in(file).signatures.size(), 1U);
}

TEST_F(EnvelopeTest, AChangedPayloadIsNotSigned) {
    const std::string file = save();
    ledger::Envelope envelope = envelope_in(file);
    envelope.payload.replace(envelope.payload.find("factors-test"), 12, "factors-tast");
    write("saved.json", to_text(envelope));
    key_file = key_of(mall);
    EXPECT_EQ(run({"cosign", file}), 4);
    EXPECT_THAT(err.str(), HasSubstr("the signature of bike"));
    EXPECT_EQ(envelope_in(file), envelope) << "the file stays as it is";
    EXPECT_EQ(run({"show", "envelope", file}), 0);
    EXPECT_THAT(out.str(), HasSubstr("invalid"));
}

TEST_F(EnvelopeTest, AnExpiredEnvelopeIsNotSigned) {
    const std::string payload =
        compose("credit.retire", {.ledger = ledger_id, .origin = {}, .time = 0}, "{}", -ms_per_day);
    const std::string file =
        write("old.json", to_text(ledger::sign_command(payload, std::array{&key})));
    key_file = key_of(mall);
    EXPECT_EQ(run({"cosign", file}), 1);
    EXPECT_THAT(err.str(), HasSubstr("command_expired"));
    EXPECT_EQ(envelope_in(file).signatures.size(), 1U);
}

TEST_F(EnvelopeTest, AnInvalidCommandIsNotSigned) {
    const std::string file = write("x.json", to_text(ledger::sign_command("{}", std::array{&key})));
    EXPECT_EQ(run({"cosign", file}), 2);
    EXPECT_EQ(run({"cosign", write("y.json", "{}")}), 2);
    EXPECT_EQ(run({"show", "envelope", path("missing")}), 2);
}

TEST_F(EnvelopeTest, ATerminalIsAskedAndAScriptIsNot) {
    const std::string file = save();
    key_file = key_of(mall);
    EXPECT_EQ(run_at_terminal({"cosign", file}, "n\n"), 2);
    EXPECT_THAT(err.str(), HasSubstr("Sign this? [y/N]"));
    EXPECT_EQ(envelope_in(file).signatures.size(), 1U);
    EXPECT_EQ(run_at_terminal({"cosign", file}, "y\n"), 0);
    EXPECT_EQ(envelope_in(file).signatures.size(), 2U);
    key_file = key_of(metro);
    err.str({});
    EXPECT_EQ(run_at_terminal({"cosign", file, "--yes"}, ""), 0);
    EXPECT_THAT(err.str(), Not(HasSubstr("[y/N]")));
}

TEST_F(EnvelopeTest, AGenesisFileReplacesTheNode) {
    const std::string file = save();
    objects.clear();
    const std::string pinned = write("genesis.json", genesis);
    EXPECT_EQ(run({"show", "envelope", file, "--policy", pinned, "--json"}), 0);
    EXPECT_THAT(out.str(), HasSubstr(R"("owner":"bike","good":true)"));
    EXPECT_THAT(out.str(), HasSubstr(R"("governors":{"needed":4,"missing":3,"signed":["bike"])"));
    out.str({});
    EXPECT_EQ(run({"show", "envelope", file}), 0);
    EXPECT_THAT(out.str(), HasSubstr("not checked"));
}

TEST_F(EnvelopeTest, TheUserIsAskedBeforeARefusalIsSent) {
    pin_genesis(trust_genesis(genesis, ""), genesis);
    verdict = {
        409,
        R"({"retryable":false,"code":"version_not_next","detail":"version 3 is next",)"
        R"("outcome":{"type":"factors.publish","outcome":"refused","simulated":true}})"
    };
    const std::vector<std::string> publish{"publish", "factors", golden_file("factors.json")};
    EXPECT_EQ(run_at_terminal(publish, "n\n"), 1);
    EXPECT_THAT(err.str(), HasSubstr("version 3 is next"));
    EXPECT_THAT(err.str(), HasSubstr("nothing was sent"));
    EXPECT_EQ(node.requests().back().target, "/v1/commands?dry_run=true");
    EXPECT_EQ(run_at_terminal(publish, "y\n"), 1);
    EXPECT_EQ(node.requests().back().target, for_real);
    const std::string retire = write("retire.json", R"({"type":"credit.retire","body":{}})");
    const std::size_t asked = node.requests().size();
    EXPECT_EQ(run({"submit", retire}), 1) << "a script is not asked";
    EXPECT_EQ(node.requests().back().target, for_real);
    EXPECT_EQ(node.requests().size(), asked + 2);
}

TEST_F(EnvelopeTest, AScriptDoesNotSendADecisionThatWouldBeRefused) {
    pin_genesis(trust_genesis(genesis, ""), genesis);
    verdict = {
        409,
        R"({"retryable":false,"code":"version_not_next","detail":"version 3 is next",)"
        R"("outcome":{"type":"factors.publish","outcome":"refused","simulated":true}})"
    };
    std::vector<std::string> publish{"publish", "factors", golden_file("factors.json")};
    EXPECT_EQ(run(publish), 1);
    EXPECT_THAT(err.str(), HasSubstr("version_not_next: version 3 is next; nothing was sent"));
    const auto is_sent = [&] {
        const auto requests = node.requests();
        return std::ranges::count(requests, for_real, &FakeRequest::target);
    };
    EXPECT_EQ(is_sent(), 0);
    // Others have signed the same bytes.
    const std::string file = save();
    EXPECT_EQ(run({"submit", file}), 1);
    EXPECT_EQ(is_sent(), 0);
    EXPECT_EQ(sent().back().payload, envelope_in(file).payload);
    EXPECT_EQ(run({"submit", file, "--anyway"}), 1);
    EXPECT_EQ(is_sent(), 1);
    EXPECT_EQ(sent().back().payload, envelope_in(file).payload);
    // A refusal that leaves no trace, such as that of a node without dry runs, stops nothing.
    verdict = {
        400,
        R"({"retryable":false,"code":"query_invalid","detail":"there is no parameter dry_run"})"
    };
    EXPECT_EQ(run(publish), 1);
    EXPECT_EQ(is_sent(), 2);
}

TEST_F(EnvelopeTest, ADecisionWithTooFewSignaturesIsNotSent) {
    verdict = {
        403,
        R"({"retryable":false,"code":"signatures_insufficient",)"
        R"("detail":"1 of 5 governors signed, 4 are needed",)"
        R"("outcome":{"type":"factors.publish","outcome":"refused","simulated":true}})"
    };
    EXPECT_EQ(run({"publish", "factors", golden_file("factors.json")}), 1);
    EXPECT_THAT(err.str(), HasSubstr("4 are needed (3 more of mall, metro, power, verifier-a)"));
    EXPECT_THAT(err.str(), AllOf(HasSubstr("--propose"), HasSubstr("--envelope FILE")));
    EXPECT_THAT(sent(), SizeIs(1));
}

// The node knows who came after the genesis file.
TEST_F(EnvelopeTest, ANewGovernorCountsAndASuspendedOneDoesNot) {
    const auto rail = SigningKey::generate();
    const auto member = [](std::string_view name, std::string_view status, const auto& signer) {
        return fmt::format(
            R"({{"member":"{}","status":"{}","roles":[],"keys":[{{"purposes":["governor"],)"
            R"("public":"{}","from":1000,"until":null}}]}})",
            name,
            status,
            to_base64(signer.public_key().view())
        );
    };
    objects.push_back(
        {"/v1/members?limit=500",
         fmt::format(
             R"({{"data":[{},{},{}],"next":null}})",
             member("bike", "active", key),
             member("mall", "suspended", mall),
             member("rail", "active", rail)
         )}
    );
    const std::string file = save();
    EXPECT_THAT(err.str(), HasSubstr("1 of 2 governors signed, 2 are needed"));
    key_file = key_of(rail);
    EXPECT_EQ(run({"cosign", file}), 0) << err.str();
    EXPECT_THAT(err.str(), HasSubstr("you sign as rail"));
    EXPECT_THAT(err.str(), HasSubstr("2 of 2 governors signed, 2 are needed; next: tanji submit"));
}

TEST(Indented, ControlCharactersAreEscaped) {
    const auto value = parse_tolerant_json("{\"a\":[[1,5],[7,7]],\"b\":{\"c\":\"x\"},\"d\":[]}");
    EXPECT_EQ(
        to_indented(*value),
        "{\n  \"a\": [\n    [1, 5],\n    [7, 7]\n  ],\n  \"b\": {\n    \"c\": \"x\"\n  },\n"
        "  \"d\": []\n}"
    );
    EXPECT_EQ(
        to_indented({std::string("绿\x1B[2J\xE2\x80\xAE\"\\")}), "\"绿\\u001b[2J\\u202e\\\"\\\\\""
    );
}

}  // namespace
}  // namespace tanji::tools
