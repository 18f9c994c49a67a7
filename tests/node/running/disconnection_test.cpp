// What an operator reads when two nodes cannot communicate or there is no leader.
#include "node/peers/disconnection.h"

#include <gtest/gtest.h>

namespace tanji::node {
namespace {

const OwnAddress metro = {
    .admitted = true,
    .address = "metro.example:8461",
    .listen = "0.0.0.0:8461",
};
constexpr std::string_view ev = "ev.example:8461";

PeerStatus link(bool reaches, bool hears) {
    PeerStatus status;
    status.node = 2;
    status.control.connected = reaches;
    status.inbound_control = hears;
    return status;
}

std::string between(
    const OwnAddress& own, bool reaches, bool hears, const std::optional<Refusal>& refusal = {}
) {
    return diagnose_disconnection(own, std::string(ev), link(reaches, hears), refusal).message;
}

Refusal refused(const std::string& code, bool by_peer) {
    return {.node = 2, .address = {}, .code = code, .message = "because", .by_peer = by_peer};
}

Disconnection apart_for(const std::string& code, const OwnAddress& own = metro) {
    return diagnose_disconnection(own, std::string(ev), link(false, false), refused(code, true));
}

TEST(DiagnoseDisconnection, IsEmptyWhileConnected) {
    EXPECT_EQ(between(metro, true, true), "");
    EXPECT_EQ(between(metro, true, true, refused("rolled_back", true)), "") << "that is over";
}

TEST(DiagnoseDisconnection, SaysWhichDirectionFails) {
    EXPECT_EQ(between(metro, false, false), "does not answer at ev.example:8461");
    EXPECT_EQ(
        between(metro, false, true), "connects to this node, but does not answer at ev.example:8461"
    );
    EXPECT_EQ(between(metro, true, false), "cannot reach this node at metro.example:8461");
    OwnAddress moved = metro;
    moved.listen = "0.0.0.0:9461";
    EXPECT_EQ(
        between(moved, true, false), "uses another address for this node, metro.example:8461"
    );
}

TEST(DiagnoseDisconnection, ANodeThatLeavesQuestionsUnansweredIsAwayAndThenHangs) {
    PeerStatus frozen = link(true, true);
    frozen.unanswered = 4;
    EXPECT_TRUE(frozen.connected()) << "a busy node needs a moment";
    frozen.unanswered = 5;
    EXPECT_FALSE(frozen.connected());
    EXPECT_EQ(
        diagnose_disconnection(metro, std::string(ev), frozen, {}).message,
        "does not answer at ev.example:8461"
    ) << "its machine may be gone, too";
    frozen.unanswered = 15;
    const Disconnection hung = diagnose_disconnection(metro, std::string(ev), frozen, {});
    EXPECT_EQ(hung.cause, Cause::hangs);
    EXPECT_EQ(
        hung.message,
        "accepts connections, but its program hangs: ask its member to restart it. If other nodes "
        "reach it, check this node's network instead"
    );
    frozen.control.connected = false;  // its buffers are full
    EXPECT_EQ(diagnose_disconnection(metro, std::string(ev), frozen, {}).cause, Cause::hangs);
    EXPECT_EQ(common_cause(metro, {hung, hung}), "") << "that lies with them";
}

TEST(DiagnoseDisconnection, AReleasedProgramThatCannotAnswerNeverHangs) {
    EXPECT_EQ(link(true, true).unanswered, std::nullopt);
    EXPECT_TRUE(link(true, true).connected());
}

TEST(DiagnoseDisconnection, NamesWhoRefusedWhomAndWhy) {
    EXPECT_EQ(
        apart_for("rolled_back").message,
        "refuses this node, because this node's data is an older copy"
    );
    EXPECT_EQ(
        apart_for("tls").message, "does not know this node's key, so it has another genesis file"
    );
    OwnAddress newcomer = metro;
    newcomer.admitted = false;
    EXPECT_EQ(apart_for("tls", newcomer).message, "this node has not been admitted yet");
    EXPECT_EQ(apart_for("version").message, "refuses this node: because");
    EXPECT_EQ(
        between(metro, false, false, refused("rolled_back", false)),
        "is refused, because its data is an older copy"
    );
}

TEST(CommonCause, NeedsTheSameReasonFromAllOthers) {
    const Disconnection older = apart_for("rolled_back");
    const Disconnection silent =
        diagnose_disconnection(metro, std::string(ev), link(false, false), {});
    EXPECT_EQ(
        common_cause(metro, {older, older}),
        "this node's data is an older copy, so the others refuse it"
    );
    EXPECT_EQ(common_cause(metro, {silent, older}), common_cause(metro, {older}));
    EXPECT_EQ(common_cause(metro, {older, Disconnection{}}), "") << "one talks to it";
    EXPECT_EQ(common_cause(metro, {silent, silent}), "") << "that lies with them";
    EXPECT_EQ(common_cause(metro, {}), "");
}

TEST(QuorumLost, CountsTheVotersOfEachList) {
    const auto two_answer = [](std::uint64_t node) { return node < 3; };
    ledger::Membership list;
    list.voters = {1, 2, 3, 4, 5};
    EXPECT_EQ(quorum_lost(list, two_answer), "2 of 5 voters answer, 3 are needed");
    list.voters = {1, 2, 3};
    EXPECT_EQ(quorum_lost(list, two_answer), "");
    list.old_voters = {1, 4, 5};
    EXPECT_EQ(quorum_lost(list, two_answer), "1 of 3 voters answer, 2 are needed");
}

TEST(QuorumAtRisk, WarnsWhileOneMoreFailureStopsTheLedger) {
    const auto answering = [](std::uint64_t count) {
        return [count](std::uint64_t node) { return node <= count; };
    };
    ledger::Membership four;
    four.voters = {1, 2, 3, 4};
    EXPECT_EQ(quorum_at_risk(four, answering(4)), "");
    EXPECT_EQ(
        quorum_at_risk(four, answering(3)),
        "3 of 4 voters answer, and all of them are needed: if one more fails, the ledger stands "
        "still"
    );
    EXPECT_EQ(quorum_at_risk(four, answering(2)), "") << "it stands still already";
    ledger::Membership two;
    two.voters = {1, 2};
    EXPECT_EQ(quorum_at_risk(two, answering(2)), "") << "nothing is wrong";
}

}  // namespace
}  // namespace tanji::node
