#pragma once

#include "ledger/base/crypto.h"
#include "ledger/base/rules.h"
#include "ledger/log/command.h"
#include "ledger/log/envelope.h"
#include "tests/tools/desk_fixture.h"
#include "tests/tools/fake_node.h"
#include "tests/tools/small_log.h"
#include "tools/cmd/tanji/check/check.h"
#include "tools/cmd/tanji/command_line.h"
#include "tools/lib/client/proven_result.h"
#include "tools/lib/trust/trust.h"

#include <string>
#include <vector>

namespace tanji::tools {

// The object `usual`, in which these members replace or join its own.
inline std::string with_members(std::string_view usual, const std::string& members) {
    JsonValue object = parse_json("{" + members + "}").value();
    const JsonValue others = parse_json(usual).value();
    for (const JsonMember& member : *others.object()) {
        if (object.find(member.name) == nullptr) {
            std::get<JsonValue::Object>(object.value).push_back(member);
        }
    }
    return to_canonical_text(object);
}

// A node's reply about an offer.
inline std::string offer_reply(const std::string& members) {
    return with_members(
        R"({"programme":"green","title":{"zh":"拿铁","en":"Latte"},"price":"200","opens_at":1,)"
        R"("closes_at":1895221010000,"limit":null,"cooldown_s":0,"quantity_max":5,)"
        R"("hold_s_max":900,"refund_days":7,"pickup":false,"stock":null,"terms":")" +
            Hash().hex() + R"("})",
        members
    );
}

// A node's reply about a reservation that demands no pickup code.
inline std::string redemption_reply(const std::string& members) {
    return with_members(
        R"({"state":"reserved","offer":"shop.latte","title":{"zh":"拿铁","en":"Latte"},)"
        R"("quantity":1,"points":"200","pickup":{"demanded":false,"commitment":null},"box":null,)"
        R"("hold_until":1795221910000,"steps":[],"merchant":"shop","confirmed":"0","refunded":"0",)"
        R"("reserved_at":1795221010000,"confirmed_at":null,"refund_until":null,"voucher":null,)"
        R"("sold_at":null,"till":null,"invoice":null,"returned":0,"remaining":1})",
        members
    );
}

// Runs the whole program against a node that accepts every command, unless a test sets `verdict`.
class PointsTest : public DeskTest {
protected:
    static constexpr const char* account = "a1a1a1a1a1a1a1a1a1a1a1a1a1a1a1a1";
    static constexpr const char* redemption = "01a1fb67180070008000000000000005";

    PointsTest() : key_file(write("key.pem", key.to_pem())) {}

    // Runs `tanji WORDS --no-input` and returns its exit status.
    int run(std::vector<std::string> words) {
        words.emplace_back("--no-input");
        return run_asking(std::move(words));
    }
    // The same, but questions are possible.
    int run_asking(std::vector<std::string> words) {
        if (ledger_id == log.genesis().ledger) {
            pin_genesis(trust_genesis(log.genesis_file(), ""), log.genesis_file());
        }
        CliContext fresh{out, err};
        fresh.timeout_s = 1;
        words.insert(words.end(), {"--node", node.url(), "--key", key_file});
        return CommandLine(fresh).run(words);
    }

    // The commands that were sent, in order.
    std::vector<ledger::Envelope> sent() const {
        std::vector<ledger::Envelope> envelopes;
        for (const FakeRequest& request : node.requests()) {
            if (request.method == "POST") {
                auto envelope = ledger::read_envelope(request.body);
                EXPECT_TRUE(envelope) << request.body;
                envelopes.push_back(envelope.value_or(ledger::Envelope{}));
            }
        }
        return envelopes;
    }
    // The type and body of the only command that was sent.
    std::string only_command() const {
        const auto envelopes = sent();
        EXPECT_EQ(envelopes.size(), 1U);
        return envelopes.empty() ? "" : text_of_command(envelopes.front());
    }
    // The type and body of the only decision that was sent. There is a dry run before it.
    std::string only_decision() const {
        const auto envelopes = sent();
        EXPECT_EQ(envelopes.size(), 2U);
        return envelopes.empty() ? "" : text_of_command(envelopes.back());
    }
    static std::string text_of_command(const ledger::Envelope& envelope) {
        const auto command = ledger::read_command(envelope.payload);
        return command ? command->type + " " + to_canonical_text(command->body) : "";
    }
    // The targets of all GET requests except /v1/ledger, which every command requests.
    std::vector<std::string> read_targets() const {
        std::vector<std::string> targets;
        for (const FakeRequest& request : node.requests()) {
            if (request.method == "GET" && request.target != "/v1/ledger") {
                targets.push_back(request.target);
            }
        }
        return targets;
    }

    const SigningKey key = SigningKey::generate();
    std::string key_file;  // of --key
    SmallLog log;
    Hash ledger_id = log.genesis().ledger;  // only this one is pinned, and has proofs
    std::uint64_t rules = newest_rules;
    std::string terms;    // more of what /v1/ledger says
    bool down = false;    // the node answers nothing but that it cannot
    bool silent = false;  // there is no line to the node
    // Replies to GET requests, by target.
    std::vector<std::pair<std::string, std::string>> objects;
    // The reply to a command. If empty, the command is applied.
    FakeReply verdict;
    bool certified = true;
    std::string refusal;  // the code of `verdict`, if the ledger records it
    std::string result;   // of an applied command, in place of what its leaf says
    FakeNode node{[this](const FakeRequest& request) { return answer(request); }};

private:
    FakeReply answer(const FakeRequest& request) {
        if (silent) {
            return {.status = 0, .body = {}};
        }
        if (down) {
            return {503, R"({"code":"overloaded","detail":"come back later","retryable":true})"};
        }
        if (request.target == "/v1/ledger") {
            return {
                200,
                R"({"ledger":")" + ledger_id.hex() +
                    R"(","origin":"tanji.example/test","time":1795221010000,"rules":)" +
                    std::to_string(rules) + terms + "}"
            };
        }
        for (const auto& [target, body] : objects) {
            if (request.target == target) {
                return {200, body};
            }
        }
        if (std::filesystem::path(request.target).parent_path() == "/v1/commands") {
            return {200, R"({"status":"unknown"})"};
        }
        if (request.method == "GET") {
            return {
                404, R"({"retryable":false,"code":"not_found","detail":"there is no such thing"})"
            };
        }
        if (!verdict.body.empty() && refusal.empty()) {
            return verdict;
        }
        return certified && !request.target.contains("dry_run") ? proven(request)
                                                                : applied(request);
    }
    FakeReply proven(const FakeRequest& request) {
        const auto envelope = ledger::read_envelope(request.body).value();
        ledger::Leaf leaf = SmallLog::leaf_of(envelope);
        if (!refusal.empty()) {
            leaf.applied = false;
            leaf.code = refusal;
            const std::string problem = verdict.body.substr(0, verdict.body.size() - 1);
            return {verdict.status, problem + R"(,"outcome":)" + log.certify(leaf) + "}"};
        }
        const JsonValue body = ledger::read_command(envelope.payload)->body;
        if (leaf.type == "redemption.reserve") {
            leaf.effects.redemption = {
                .id = leaf.id, .state = "reserved", .until = 1'795'221'910'000
            };
        }
        const std::string said = result.empty() ? proven_result(leaf, body).text() : result;
        return {201, log.certify(leaf, R"("result":)" + said)};
    }
    FakeReply applied(const FakeRequest& request) const {
        const auto envelope = ledger::read_envelope(request.body);
        const auto command = ledger::read_command(envelope ? envelope->payload : std::string("{}"));
        return {
            201,
            fmt::format(
                R"({{"command":"{0}","type":"{1}","outcome":"applied","leaf_index":7,)"
                R"("certified":false,"result":{{"id":"{0}","state":"reserved","offer":"shop.card",)"
                R"("programme":"sz-green","quantity":2,"points":"100",)"
                R"("hold_until":1795221910000}},"receipt":{{"receipt":1}}}})",
                command ? command->id.hex() : "",
                command ? command->type : ""
            )
        };
    }
};

}  // namespace tanji::tools
