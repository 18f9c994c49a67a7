// POST /v1/groups: many commands, one signature.
#include "ledger/carbon/parties/account.h"
#include "ledger/log/group.h"
#include "ledger/verify/receipt/verification.h"
#include "tests/api/desk.h"

#include <array>

#include <fmt/format.h>
#include <gmock/gmock.h>
#include <gtest/gtest.h>

namespace tanji::api {
namespace {

using ::testing::Each;
using ::testing::ElementsAre;
using ::testing::HasSubstr;

class Groups : public ::testing::Test {
protected:
    explicit Groups(
        std::uint64_t rules = newest_rules, const Rates& rates = {.ip = {}, .member = {}}
    )
        : node_(rules),
          desk_(node_, rates) {}

    static std::string digits(std::size_t n) { return fmt::format("{:032x}", n); }
    ledger::Envelope bare(std::string_view type, std::size_t id, std::string_view body) const {
        return ledger::sign_command(node_.payload(type, digits(id), body), {});
    }
    ledger::Envelope opening(std::size_t id, std::size_t account) const {
        constexpr std::string_view body =
            R"({{"account":"{}","kind":"user","keys":[],"owner":null}})";
        return bare("account.open", id, fmt::format(body, digits(account)));
    }
    std::vector<ledger::Envelope> openings(std::size_t first, std::size_t count) const {
        std::vector<ledger::Envelope> commands;
        for (std::size_t n = first; n < first + count; ++n) {
            commands.push_back(opening(n, n));
        }
        return commands;
    }
    ledger::CommandGroup by_metro(std::vector<ledger::Envelope> commands) const {
        return sign_group(std::move(commands), std::array{&node_.metro()});
    }
    Response post(std::string body, std::string_view query = "", std::string peer = "203.0.113.9") {
        return desk_.ask({
            .method = "POST",
            .target = "/v1/groups" + std::string(query),
            .fields = {{"content-type", "application/json"}},
            .body = std::move(body),
            .peer = std::move(peer),
        });
    }
    // For each command `applied`, `replayed`, or the code of its refusal.
    std::vector<std::string> send(const ledger::CommandGroup& group, std::string_view query = "") {
        const Response response = post(to_text(group), query);
        EXPECT_EQ(response.status, 200) << response.body;
        const auto reply = parse_tolerant_json(response.body).value();
        bodies_.clear();
        std::vector<std::string> said;
        for (const JsonValue& answer : *reply.find("answers")->array()) {
            const JsonValue& body = bodies_.emplace_back(*answer.find("body"));
            if (*answer.find("status")->integer() != 200) {
                said.push_back(body.text_in("code"));
            } else {
                said.push_back(*body.find("replayed")->boolean() ? "replayed" : "applied");
            }
        }
        return said;
    }
    Result<ledger::Verdict> verified(const JsonValue& outcome) {
        const auto receipt = ledger::read_receipt(to_canonical_text(*outcome.find("receipt")));
        return verify_receipt(receipt.value(), node_.pinned(), [&](const KeyId& id) {
            const auto key = find_key(*node_.local(), id);
            return key ? std::optional(key->key) : std::nullopt;
        });
    }
    std::uint64_t leaves() { return node_.local()->head().size; }

    SmallNode node_;
    Desk desk_;
    std::vector<JsonValue> bodies_;  // of the last answers
};

TEST_F(Groups, EachCommandHasItsOwnResultOrRefusal) {
    ledger::Envelope unreadable = opening(4, 4);
    unreadable.payload = "{}";
    ledger::Envelope large = opening(5, 5);
    large.payload.append(ledger::stored_bytes_max, ' ');
    const auto said =
        send(by_metro({opening(1, 1), opening(2, 1), unreadable, large, opening(3, 3)}));
    EXPECT_THAT(
        said,
        ElementsAre(
            "applied", "account_exists", "command_malformed", "command_too_large", "applied"
        )
    );
    EXPECT_EQ(bodies_[4].text_in("command"), digits(3));
    EXPECT_EQ(bodies_[4].find("result")->text_in("account"), digits(3));
    EXPECT_EQ(bodies_[4].find("receipt"), nullptr) << "nobody asked for it";
    EXPECT_EQ(leaves(), 4U);
    EXPECT_THAT(send(by_metro({unreadable})), ElementsAre("command_malformed"));
}

TEST_F(Groups, ReceiptsOfSealedAndOpenLeavesVerifyAlone) {
    const auto closing = bare("offer.close", 2, R"({"offer":"metro.tea"})");
    send(by_metro({opening(1, 1), closing, opening(3, 3)}), "?receipts=true");
    const auto sealed = verified(bodies_[0]);
    ASSERT_TRUE(sealed) << sealed.error().detail;
    EXPECT_THAT(to_canonical_text(bodies_[0]), HasSubstr(R"("group":{"index":0,"count":3,)"));
    EXPECT_EQ(leaf_version(sealed->leaf), 1U) << "a sealed leaf says nothing about its group";
    const auto open = verified(*bodies_[1].find("outcome"));
    ASSERT_TRUE(open) << open.error().detail;
    EXPECT_EQ(open->leaf.groups.at(0)->index, 1);
}

TEST_F(Groups, ACommandIsARepeatAloneAndInAnotherGroup) {
    send(by_metro(openings(1, 3)));
    EXPECT_THAT(send(by_metro(openings(3, 2))), ElementsAre("replayed", "applied"));
    const auto alone = ledger::sign_command(opening(2, 2).payload, std::array{&node_.metro()});
    EXPECT_NE(desk_.post("/v1/commands", alone).field("Tanji-Replayed"), nullptr);
    EXPECT_THAT(send(by_metro({opening(1, 9)})), ElementsAre("id_reused"));
    EXPECT_EQ(leaves(), 5U);
}

TEST_F(Groups, OneCommandOfAGroupCanBeSentByItself) {
    auto commands = envelopes_of(by_metro(openings(1, 3)));
    EXPECT_EQ(desk_.post("/v1/accounts", commands[2]).status, 201);
    commands[0].signatures[0].group->path[0].bytes[0] ^= 1U;
    EXPECT_THAT(desk_.post("/v1/commands", commands[0]).body, HasSubstr("signature_invalid"));
    EXPECT_EQ(leaves(), 2U);
}

TEST_F(Groups, AHolderSignsItsOwnCommandToo) {
    const auto holder = SigningKey::from_seed(std::string(32, 'h'));
    const std::string body = fmt::format(
        R"({{"account":"{}","kind":"user","keys":["{}"],"owner":null}})",
        digits(1),
        to_base64(holder.public_key().view())
    );
    const auto own =
        ledger::sign_command(bare("account.open", 1, body).payload, std::array{&holder});
    auto forged = own;
    forged.signatures[0].sig.bytes[0] ^= 1U;
    EXPECT_THAT(
        send(by_metro({forged, opening(2, 2)})), ElementsAre("signature_invalid", "applied")
    );
    EXPECT_THAT(send(by_metro({own, opening(3, 3)})), ElementsAre("applied", "applied"));
}

TEST_F(Groups, SignedGroupIsTamperProof) {
    auto group = by_metro(openings(1, 3));
    group.commands[2] = opening(9, 9);
    EXPECT_THAT(send(group), Each("signature_invalid"));
    EXPECT_EQ(leaves(), 1U);
}

TEST_F(Groups, ADecisionIsSignedAlone) {
    const auto decision = bare("role.end", 1, R"({"member":"mall","role":"merchant","scope":[]})");
    EXPECT_THAT(
        send(by_metro({decision, opening(2, 2)})), ElementsAre("command_malformed", "applied")
    );
    EXPECT_EQ(bodies_[0].text_in("detail"), "role.end cannot be signed in a group: sign it alone");
    EXPECT_EQ(bodies_[0].text_in("sentence"), "not_in_groups");
}

TEST_F(Groups, ADryRunRecordsNothing) {
    EXPECT_THAT(send(by_metro(openings(1, 2)), "?dry_run=true"), ElementsAre("applied", "applied"));
    EXPECT_EQ(leaves(), 1U);
}

TEST_F(Groups, ARequestIsBounded) {
    auto group = by_metro(openings(1, 500));
    group.commands.push_back(opening(501, 501));
    EXPECT_EQ(post(to_text(group)).status, 400);
    EXPECT_EQ(post(std::string(Limits().group_bytes_max + 1, ' ')).status, 413);
    EXPECT_EQ(post("[]").status, 400);
    EXPECT_EQ(leaves(), 1U);
}

class GroupsUnderRules2 : public Groups {
protected:
    GroupsUnderRules2() : Groups(2) {}
};

TEST_F(GroupsUnderRules2, AreRefusedBeforeTheyEnterABlock) {
    const auto group = by_metro(openings(1, 2));
    EXPECT_THAT(send(group), ElementsAre("command_malformed", "command_malformed"));
    EXPECT_THAT(
        bodies_[0].text_in("detail"), HasSubstr("needs rules 3, and this ledger has rules 2")
    );
    EXPECT_EQ(desk_.post("/v1/commands", envelopes_of(group)[0]).status, 400);
    EXPECT_EQ(node_.local()->head().block, 1U);
}

class GroupsWithLimits : public Groups {
protected:
    GroupsWithLimits()
        : Groups(
              newest_rules,
              {.ip = {.burst = 3, .per_second = 1}, .member = {.burst = 5, .per_second = 2}}
          ) {}
};

TEST_F(GroupsWithLimits, TheSignerPaysForEachCommand) {
    EXPECT_THAT(send(by_metro(openings(1, 4))), Each("applied"));
    EXPECT_THAT(send(by_metro(openings(5, 2))), ElementsAre("applied", "rate_limited"));
    EXPECT_EQ(post(to_text(by_metro(openings(6, 1)))).status, 429);
    node_.pass(1'000);
    EXPECT_THAT(send(by_metro(openings(6, 3))), ElementsAre("applied", "applied", "rate_limited"));
}

TEST_F(GroupsWithLimits, TheSenderPaysForEachRepeat) {
    const auto group = by_metro(openings(1, 4));
    send(group);
    EXPECT_THAT(send(group), ElementsAre("replayed", "replayed", "replayed", "rate_limited"));
    const Response other = post(to_text(by_metro(openings(5, 1))), "", "198.51.100.1");
    EXPECT_THAT(other.body, HasSubstr(R"("outcome":"applied")")) << "metro has its fifth token";
}

TEST_F(GroupsWithLimits, JunkUnderAMembersNameCostsItsSender) {
    auto junk = by_metro(openings(1, 3));
    junk.signatures[0].sig.bytes[0] ^= 1U;
    EXPECT_THAT(send(junk), Each("signature_invalid"));
    EXPECT_EQ(post(to_text(junk)).status, 429);
    node_.pass(1'000);
    junk.commands = openings(1, 11);
    EXPECT_EQ(post(to_text(junk)).status, 429) << "the advance for 11 commands is 2 tokens";
    EXPECT_EQ(post(to_text(by_metro(openings(1, 1)))).status, 429) << "reading it cost the token";
    node_.pass(1'000);
    EXPECT_THAT(send(by_metro(openings(1, 5))), Each("applied"));
}

TEST_F(GroupsWithLimits, SignaturesOfSingleCommandsRaiseTheAdvance) {
    EXPECT_EQ(post("[]").status, 400);
    EXPECT_EQ(post("[]").status, 400);
    auto junk = by_metro(openings(1, 1));
    for (std::uint8_t key = 1; key <= 10; ++key) {
        junk.commands[0].signatures.emplace_back().keyid.bytes.fill(key);
    }
    EXPECT_EQ(post(to_text(junk)).status, 429) << "the advance is 2 tokens, and 1 is left";
}

}  // namespace
}  // namespace tanji::api
