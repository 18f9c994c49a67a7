#include "tools/cmd/tanji/check/watch.h"

#include "tests/tools/anchor_fixture.h"
#include "tools/cmd/tanji/check/check.h"
#include "tools/cmd/tanji/keys/keys.h"

#include <gmock/gmock.h>

namespace tanji::tools {
namespace {

using ledger::AnchorKind;
using testing::HasSubstr;
using testing::IsEmpty;

constexpr TimeMs hour = 3'600'000;

class WatchTest : public AnchoredTest {
protected:
    void SetUp() override {
        ASSERT_NO_THROW(add_trust(tool, {write("genesis.json", log.genesis_file())}));
        log.save(path("a"));
        log.save(path("b"));
        a_ = serve("a");
        b_ = serve("b");
        settings_.nodes = {a_->url(), b_->url()};
        settings_.stalled_after = hour;
        settings_.late_after = 3 * hour;
    }

    // Looks once, at that time. Returns `kind: sentence` of each alarm.
    std::vector<std::string> look(TimeMs now = first_look) {
        const auto alarms = try_call([&] { return MonitorRound(tool, settings_, now).run(); });
        EXPECT_TRUE(alarms) << alarms.error().message;
        std::vector<std::string> lines;
        for (const Alarm& alarm : alarms.value_or(std::vector<Alarm>())) {
            lines.push_back(alarm.kind + ": " + alarm.message);
        }
        return lines;
    }
    // Writes the log as node a or b has it now.
    void grow(const std::string& folder, SmallLog& grown, std::string_view code) const {
        grown.append_refused(code);
        grown.cosigned_at += 600;
        grown.save(path(folder));
    }

    static constexpr TimeMs first_look = 1'790'000'200'000;
    std::unique_ptr<FakeNode> a_;
    std::unique_ptr<FakeNode> b_;
    WatchSettings settings_;
};

TEST_F(WatchTest, ConsistentNodesRaiseNoAlarm) {
    EXPECT_THAT(look(), IsEmpty());
    grow("a", log, "insufficient_credits");
    EXPECT_THAT(look(), IsEmpty());
    log.save(path("b"));
    EXPECT_THAT(look(), IsEmpty());
}

// Such as a ledger for tests beside the one for production.
TEST_F(WatchTest, APinnedLedgerWithTheSameOriginIsNotMeant) {
    const ledger::GenesisNode& node = log.genesis().nodes.front();
    const std::string& origin = log.genesis().origin;
    std::string other;
    do {  // until its file is the first one in the trust store
        const auto new_key = [] { return SigningKey::generate().public_key(); };
        const std::string log_key = ledger::to_vkey(ledger::log_key(origin, new_key()));
        const std::string cosign_key =
            ledger::to_vkey(ledger::cosign_key(ledger::parse_vkey(node.cosign)->name, new_key()));
        other = log.genesis_file();
        other.replace(other.find(node.log), node.log.size(), log_key);
        other.replace(other.find(node.cosign), node.cosign.size(), cosign_key);
    } while (sha256(other) > log.genesis().ledger);
    const auto added = try_call([&] { return add_trust(tool, {write("other.json", other)}); });
    ASSERT_TRUE(added) << added.error().message;
    EXPECT_THAT(look(), IsEmpty());
}

TEST_F(WatchTest, ANodeWithAnotherHistoryIsNoticed) {
    SmallLog other;
    other.leaves.back().code = "class_unknown";
    grow("b", other, "insufficient_credits");
    const auto alarms = look();
    ASSERT_EQ(alarms.size(), 1U);
    EXPECT_THAT(alarms.front(), HasSubstr("history: "));
    EXPECT_THAT(alarms.front(), HasSubstr("tell different histories: leaf 6 is the first"));
    EXPECT_THAT(alarms.front(), HasSubstr("tanji verify evidence"));
}

TEST_F(WatchTest, ANodeThatContradictsItselfIsNoticed) {
    settings_.nodes = {a_->url()};
    ASSERT_THAT(look(), IsEmpty());
    SmallLog other;
    other.leaves.back().code = "class_unknown";
    other.save(path("a"));
    const auto alarms = look();
    ASSERT_EQ(alarms.size(), 1U);
    EXPECT_THAT(alarms.front(), HasSubstr("contradicts what it showed before"));
    EXPECT_EQ(look().size(), 1U) << "the next look has forgotten the true history";
}

TEST_F(WatchTest, ANodeThatGetsShorterIsNoticed) {
    settings_.nodes = {a_->url()};
    ASSERT_THAT(look(), IsEmpty());
    log.leaves.resize(5);
    log.cosigned_at += 600;
    log.save(path("a"));
    EXPECT_THAT(look(), testing::ElementsAre(HasSubstr("has only 5 leaves left of 7")));
}

TEST_F(WatchTest, ANodeThatStopsGrowingIsNoticedAfterAWhile) {
    ASSERT_THAT(look(), IsEmpty());
    grow("a", log, "insufficient_credits");
    EXPECT_THAT(look(), IsEmpty());
    EXPECT_THAT(look(first_look + hour - 1), IsEmpty());
    EXPECT_THAT(look(first_look + hour), testing::ElementsAre(HasSubstr("stalled: " + b_->url())));
    log.save(path("b"));
    EXPECT_THAT(look(first_look + hour), IsEmpty());
}

TEST_F(WatchTest, LateAnchorsAreNoticed) {
    settings_.nodes = {a_->url()};
    publish("a", anchor(AnchorKind::witness, log.note()));
    EXPECT_THAT(look(first_look + 100 * hour), IsEmpty()) << "everything is anchored";
    grow("a", log, "insufficient_credits");
    const TimeMs made = log.leaves.back().time;
    EXPECT_THAT(look(made + 3 * hour - 1), IsEmpty());
    EXPECT_THAT(look(made + 3 * hour), testing::ElementsAre(HasSubstr("has no anchor for leaf 7")));
}

TEST_F(WatchTest, AFaultyNodeGetsAShortAlarmAndEndsNothing) {
    const std::string problem = R"({"code":"bad_request","detail":"\u001b[2J\r\n\u009b\u007f 北 )" +
                                std::string(200'000, 'x') + R"("})";
    for (const FakeReply& reply : {FakeReply{400, problem}, FakeReply{200, "x" + log.note()}}) {
        const FakeNode faulty([&](const FakeRequest&) { return reply; });
        settings_.nodes = {faulty.url(), a_->url()};
        const auto alarms = look();
        ASSERT_THAT(alarms, testing::ElementsAre(HasSubstr(faulty.url())));
        EXPECT_LT(alarms.front().size(), 5'000U);
        EXPECT_EQ(alarms.front().find_first_of("\x1b\r\n\x9b\x7f"), std::string::npos);
    }
}

TEST_F(WatchTest, TheLongestNodeIsBlamedForItsMissingTiles) {
    grow("a", log, "insufficient_credits");
    std::filesystem::remove_all(path("a/tile"));
    const auto alarms = MonitorRound(tool, settings_, first_look).run();
    ASSERT_EQ(alarms.size(), 1U);
    EXPECT_EQ(alarms.front().node, a_->url());
    EXPECT_THAT(alarms.front().message, HasSubstr(a_->url()));
}

TEST_F(WatchTest, OnlyACertifiedAnchorProvesAnotherHistory) {
    SmallLog other;
    other.leaves.back().code = "class_unknown";
    const std::string note = other.note();
    publish("a", anchor(AnchorKind::witness, note.substr(0, note.rfind("— "))));
    publish("b", anchor(AnchorKind::witness, note));
    EXPECT_THAT(look(), testing::ElementsAre(HasSubstr("history: " + b_->url())));
}

TEST_F(WatchTest, OnceEndsWithAStatusForScripts) {
    WatchOptions options;
    options.nodes = settings_.nodes;
    options.once = true;
    EXPECT_NO_THROW(watch(tool, options));
    EXPECT_THAT(out.str(), HasSubstr("2 nodes tell one history"));
    const FakeNode broken([](const FakeRequest&) { return FakeReply{503, "{}"}; });
    options.nodes.push_back(broken.url());
    const auto silent = try_call([&] { return watch(tool, options); });
    ASSERT_FALSE(silent);
    EXPECT_EQ(silent.error().cause, Exit::unavailable);
    SmallLog other;
    other.leaves.back().code = "class_unknown";
    other.save(path("b"));
    const auto forked = try_call([&] { return watch(tool, options); });
    ASSERT_FALSE(forked);
    EXPECT_EQ(forked.error().cause, Exit::fork);
    EXPECT_THAT(out.str(), HasSubstr(" ALARM "));
}

TEST_F(WatchTest, CommandGetsTheMessageAsText) {
    const std::string message = "$(touch " + path("executed") + ") `id` \"; exit 1";
    AlarmCommand command("printf %s \"$TANJI_ALARM\" >" + path("said"));
    EXPECT_EQ(command.run({.node = "n", .kind = "history", .message = message}), "");
    command.wait();
    EXPECT_EQ(read(path("said")), message);
    EXPECT_FALSE(std::filesystem::exists(path("executed")));
}

TEST_F(WatchTest, AFailedCommandIsReported) {
    testing::internal::CaptureStderr();
    AlarmCommand command("exit 3");
    command.run({.node = "n", .kind = "history", .message = "m"});
    command.wait();
    EXPECT_EQ(testing::internal::GetCapturedStderr(), "`exit 3` failed with exit status 3\n");
}

}  // namespace
}  // namespace tanji::tools
