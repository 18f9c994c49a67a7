#include "node/replica/forwarding.h"

#include "ledger/base/crypto.h"
#include "ledger/base/json.h"
#include "ledger/state/execution/parsed_command.h"

#include <gtest/gtest.h>

namespace tanji::node {
namespace {

// A command that cannot be executed. Only its size matters here.
std::shared_ptr<const ledger::ParsedCommand> command(std::uint8_t id, std::size_t records) {
    auto made = std::make_shared<ledger::ParsedCommand>();
    made->head.id.bytes.fill(id);
    made->envelope.payload = Bytes(100, 'p');
    made->attachment = Bytes(records, 'r');
    return made;
}

std::shared_ptr<const ledger::ParsedCommand> signed_command(std::uint8_t id) {
    auto made = std::make_shared<ledger::ParsedCommand>(*command(id, 0));
    made->envelope.payload_type = ledger::command_payload_type;
    made->envelope.signatures.emplace_back();
    return made;
}

TEST(Forwarding, CountsCommandsUntilTheyFinishOrExpire) {
    Forwarding forwarding;  // each command is stored with 11 bytes more
    forwarding.add(command(1, 4'000), 10);
    forwarding.add(command(2, 0), 20);
    EXPECT_EQ(forwarding.bytes(), 4'222U);
    forwarding.add(command(1, 4'000), 30);  // the same one again
    EXPECT_EQ(forwarding.bytes(), 4'222U);
    forwarding.finished({.id = command(1, 0)->head.id, .digest = {}});
    EXPECT_EQ(forwarding.bytes(), 111U);
    forwarding.finished({.id = command(1, 0)->head.id, .digest = {}});
    EXPECT_EQ(forwarding.bytes(), 111U);
    forwarding.expire(20);
    EXPECT_EQ(forwarding.bytes(), 0U);
    EXPECT_EQ(forwarding.size(), 0U);
}

TEST(Forwarding, ANewLeaderGetsAllCommandsAndTheSameOneUnansweredOnesAgain) {
    Forwarding forwarding;
    forwarding.add(signed_command(1), 60'000);
    forwarding.add(signed_command(2), 60'000);
    const auto sent = [&](consensus::Term term, TimeMs now) {
        std::size_t commands = 0;
        for (const Forward& message : forwarding.due(term, now)) {
            commands += message.commands.size();
        }
        return commands;
    };
    EXPECT_EQ(sent(5, 0), 2U);
    EXPECT_EQ(sent(5, 300), 0U);
    EXPECT_EQ(sent(6, 310), 2U);
    forwarding.finished({.id = command(2, 0)->head.id, .digest = {}});
    EXPECT_EQ(sent(6, 900), 0U);
    EXPECT_EQ(sent(6, 1'320), 1U) << "a second is long";
    EXPECT_EQ(forwarding.due_here(7).size(), 1U) << "this node leads";
    EXPECT_TRUE(forwarding.due_here(7).empty());
}

TEST(Forwarding, CollectsCommandsOnlyWhileManyAreInFlight) {
    Forwarding forwarding;
    std::uint8_t id = 0;
    const auto sent = [&](int added, TimeMs now, consensus::Term term = 5) {
        for (int i = 0; i < added; ++i) {
            forwarding.add(signed_command(++id), 60'000);
        }
        const auto messages = forwarding.due(term, now);
        return messages.empty() ? 0 : messages.front().parsed.size();
    };
    for (int i = 0; i < 16; ++i) {
        ASSERT_EQ(sent(1, 100), 1U);
    }
    EXPECT_EQ(sent(3, 100), 0U);
    forwarding.finished({.id = command(1, 0)->head.id, .digest = {}});
    EXPECT_EQ(sent(0, 100), 3U) << "few are in flight";
    EXPECT_EQ(sent(2, 149), 0U);
    EXPECT_EQ(sent(0, 150), 2U) << "the others may be lost";
    EXPECT_EQ(sent(127, 150), 0U);
    EXPECT_EQ(sent(1, 150), 128U);
    EXPECT_EQ(sent(1, 140), 1U) << "the clock was set back";
    EXPECT_EQ(sent(1, 140, 6), 150U) << "a new leader";
}

TEST(Forwarding, CommandsAndClientsExpireAtTheirOwnDeadlineOrWhenTheClockIsSetBack) {
    Forwarding forwarding;
    Waiters waiters;
    std::uint8_t id = 0;
    for (const TimeMs deadline : {102'000, 101'000, 160'000, 103'000}) {
        forwarding.add(command(++id, 0), deadline);
        waiters.add({}, {.done = [](const auto&) {}, .deadline = deadline});
    }
    const auto left = [&](TimeMs now) {
        forwarding.expire(now);
        waiters.expire(now);
        EXPECT_EQ(forwarding.size(), waiters.size());
        return waiters.size();
    };
    EXPECT_EQ(left(100'999), 4U);
    EXPECT_EQ(left(101'000), 3U);
    EXPECT_EQ(left(102'000), 2U);
    EXPECT_EQ(left(99'999), 1U);
    EXPECT_EQ(left(103'000), 0U);
}

TEST(Forwarding, KnowsWhichMessagesCameBack) {
    Forwarding forwarding;
    forwarding.add(signed_command(1), 60'000);
    forwarding.add(signed_command(2), 60'000);
    const std::uint64_t first = forwarding.due(5, 0).at(0).request;
    const auto sent = forwarding.of(first);
    ASSERT_EQ(sent.size(), 2U);
    EXPECT_EQ(sent[0].command_index, 0U);
    EXPECT_EQ(sent[1].command_index, 1U);
    const Waiters::Key& command = sent[0].command;
    EXPECT_TRUE(forwarding.may_be_accepted(command));
    forwarding.mark_returned(command, 30);
    EXPECT_FALSE(forwarding.may_be_accepted(command));
    EXPECT_EQ(forwarding.of(first).size(), 1U) << "a second answer does not count";

    forwarding.retry_soon(command, 30);
    const std::uint64_t second = forwarding.due(5, 80).at(0).request;
    EXPECT_TRUE(forwarding.may_be_accepted(command));
    ASSERT_EQ(forwarding.of(second).size(), 1U);
    forwarding.mark_returned(command, 90);
    EXPECT_EQ(forwarding.refused_since(command), 30);
    EXPECT_TRUE(forwarding.of(0).empty()) << "no message has this number";
}

// This node leads now and will seal them, so its clients must not hear of a refusal.
TEST(Forwarding, ALateAnswerOfTheLeaderBeforeDoesNotCount) {
    Forwarding forwarding;
    forwarding.add(signed_command(1), 60'000);
    const std::uint64_t request = forwarding.due(5, 0).at(0).request;
    ASSERT_EQ(forwarding.due_here(6).size(), 1U);
    EXPECT_TRUE(forwarding.of(request).empty());
}

}  // namespace
}  // namespace tanji::node
