// The rate limit of an address also bounds the parsing and the signature checks of one request.
#include "ledger/log/group.h"
#include "tests/api/desk.h"

#include <array>
#include <sstream>

#include <fmt/format.h>
#include <gmock/gmock.h>
#include <gtest/gtest.h>

namespace tanji::api {
namespace {

using ::testing::Each;
using ::testing::ElementsAre;

class BulkCost : public ::testing::Test {
protected:
    ledger::Envelope unsigned_opening(std::string_view keys = "") {
        const std::string id = fmt::format("{:032x}", ++commands_);
        constexpr std::string_view body =
            R"({{"account":"{}","kind":"user","keys":[{}],"owner":null}})";
        return ledger::sign_command(
            node_.payload("account.open", id, fmt::format(body, id, keys)), {}
        );
    }
    std::string line_by_metro() {
        return to_text(ledger::sign_command(unsigned_opening().payload, std::array{&node_.metro()})
        );
    }
    // Has five valid signatures, all by keys that it brings itself.
    std::string self_signed_line() {
        std::vector<SigningKey> keys;
        std::vector<const SigningKey*> signers;
        std::string listed;
        keys.reserve(5);
        for (int n = 0; n < 5; ++n) {
            signers.push_back(&keys.emplace_back(SigningKey::generate()));
            listed += fmt::format(
                R"({}"{}")", n == 0 ? "" : ",", to_base64(keys.back().public_key().view())
            );
        }
        return to_text(ledger::sign_command(unsigned_opening(listed).payload, signers));
    }
    // Each command has two more signatures, by unknown keys.
    ledger::CommandGroup group_by_metro(std::size_t count) {
        std::vector<ledger::Envelope> commands;
        while (commands.size() < count) {
            auto& signatures = commands.emplace_back(unsigned_opening()).signatures;
            signatures.emplace_back().keyid.bytes.fill(1);
            signatures.emplace_back().keyid.bytes.fill(2);
        }
        return sign_group(std::move(commands), std::array{&node_.metro()});
    }

    std::string post(std::string target, std::string type, std::string body) {
        return desk_
            .ask({
                .method = "POST",
                .target = std::move(target),
                .fields = {{"content-type", std::move(type)}},
                .body = std::move(body),
            })
            .body;
    }
    // For each command the code of its refusal, which is empty if it was applied.
    std::vector<std::string> send_lines(const std::vector<std::string>& lines) {
        std::string body;
        for (const std::string& line : lines) {
            body += line + "\n";
        }
        std::istringstream reply(post("/v1/commands", "application/x-ndjson", body));
        std::vector<std::string> codes;
        for (std::string line; std::getline(reply, line);) {
            codes.push_back(parse_tolerant_json(line)->find("body")->text_in("code"));
        }
        return codes;
    }
    std::vector<std::string> send_group(const ledger::CommandGroup& group) {
        const auto reply =
            parse_tolerant_json(post("/v1/groups", "application/json", to_text(group)));
        std::vector<std::string> codes;
        for (const JsonValue& answer : *reply->find("answers")->array()) {
            codes.push_back(answer.find("body")->text_in("code"));
        }
        return codes;
    }

    const std::string two_tokens_ = std::string(4'096, ' ');
    std::size_t commands_ = 0;
    SmallNode node_;
    Desk desk_{node_, {.ip = {.burst = 6, .per_second = 1}, .member = {}}};
};

TEST_F(BulkCost, ALargeUnreadableLineCostsMoreTokens) {
    EXPECT_THAT(
        send_lines({two_tokens_, two_tokens_, "x"}),
        ElementsAre("command_malformed", "command_malformed", "rate_limited")
    );
}

TEST_F(BulkCost, ALargeLineOfAMemberCostsItsSenderNothing) {
    std::vector<std::string> lines;
    while (lines.size() < 8) {
        lines.push_back(line_by_metro() + two_tokens_);
    }
    EXPECT_THAT(send_lines(lines), Each(""));
}

TEST_F(BulkCost, SignaturesOfUnregisteredKeysCostTheSender) {
    EXPECT_THAT(
        send_lines({self_signed_line(), self_signed_line(), self_signed_line()}),
        ElementsAre("signatures_insufficient", "signatures_insufficient", "rate_limited")
    );
}

TEST_F(BulkCost, ALineBeyondAnyEnvelopeIsNotParsed) {
    EXPECT_THAT(
        send_lines({line_by_metro() + std::string(400 * 1'024, ' '), line_by_metro()}),
        ElementsAre("command_too_large", "")
    );
}

TEST_F(BulkCost, AForgedGroupGetsTwoChecksForEachToken) {
    auto group = group_by_metro(5);
    group.signatures[0].sig.bytes[0] ^= 1U;
    EXPECT_THAT(
        send_group(group),
        ElementsAre("key_unknown", "key_unknown", "key_unknown", "key_unknown", "rate_limited")
    );
}

TEST_F(BulkCost, AMembersGroupIsCheckedInFull) {
    EXPECT_THAT(send_group(group_by_metro(5)), Each("key_unknown"));
}

}  // namespace
}  // namespace tanji::api
