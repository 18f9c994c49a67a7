#include "ledger/governance/successor.h"
#include "ledger/log/checkpoint.h"
#include "node/setup/setup.h"
#include "node/setup/witness.h"
#include "tests/node/storage/temporary_directory.h"
#include "tools/cmd/demo/alliance.h"

#include <filesystem>
#include <fstream>

#include <gtest/gtest.h>

// The demo's ledger lost its only disk, and goes on as another log.
namespace tanji::node {
namespace {

constexpr TimeMs lost_at = 1'795'219'200'000;

class FollowedLogs : public testing::Test {
protected:
    FollowedLogs() {
        file_ = successor("log.example/next", true);
        unfinished_ = successor("log.example/next", false);
    }

    std::string successor(const std::string& origin, bool is_complete) {
        const SigningKey& governor = alliance_.keys.at("metro");
        ledger::Succession succession;
        succession.before = ledger::read_genesis(alliance_.file).value();
        ledger::SuccessorPlan& plan = succession.plan;
        plan.cut = {
            .ledger = succession.before.ledger,
            .block = 9,
            .block_hash = {},
            .time = lost_at,
            .size = 20,
            .root = {},
            .state = {},
        };
        plan.origin = origin;
        plan.time = lost_at;
        plan.reason = "a fire";
        plan.nodes = {{
            .node = 1,
            .member = "metro",
            .address = "localhost:1",
            .log = to_vkey(ledger::log_key(plan.origin, new_log_)),
            .cosign = to_vkey(ledger::cosign_key(plan.origin + "/metro", new_cosign_)),
            .peer = new_peer_,
        }};
        const PublicKey old_log = alliance_.nodes.front().log.public_key();
        plan.terms = {
            .governors = {{.member = "metro", .key = governor.public_key()}},
            .signatures = 1,
            .voters = {{.node = 1, .member = "metro", .log = old_log}},
            .ends = 1,
        };
        succession.signatures = {{.key = governor.id(), .signature = sign_plan(plan, governor)}};
        if (is_complete) {
            succession.ends = {
                {.node = 1, .key = governor.id(), .signature = sign_end(plan, 1, governor)}
            };
        }
        return to_file(succession);
    }

    test::TemporaryDirectory place_;
    std::string folder_ = place_ / "witness";
    DemoAlliance alliance_ =
        build_demo({.seed = 7, .nodes = 1, .time = lost_at, .addresses = {"127.0.0.1:1"}});
    PublicKey new_log_ = SigningKey::generate().public_key();
    PublicKey new_cosign_ = SigningKey::generate().public_key();
    PublicKey new_peer_ = SigningKey::generate().public_key();
    std::vector<ledger::NoteKey> known_ = {
        ledger::log_key(alliance_.genesis.origin, alliance_.nodes.front().log.public_key())
    };
    std::string unfinished_;
    std::string file_;
};

TEST_F(FollowedLogs, GiveTheirKeysAfterARestart) {
    EXPECT_TRUE(followed_log_keys(folder_).value().empty());
    const auto followed = follow_successor(folder_, file_, known_);
    ASSERT_TRUE(followed) << followed.error().detail;
    EXPECT_EQ(followed->origin, "log.example/next");
    const auto keys = followed_log_keys(folder_);
    ASSERT_TRUE(keys);
    EXPECT_EQ(*keys, std::vector{ledger::log_key("log.example/next", new_log_)});
}

TEST_F(FollowedLogs, NeedAKeyThatIsKnownHere) {
    known_ = {ledger::log_key(alliance_.genesis.origin, new_log_)};
    EXPECT_FALSE(follow_successor(folder_, file_, known_)) << "only the name is the same";
    known_ = {ledger::log_key("log.example/other", alliance_.nodes.front().log.public_key())};
    EXPECT_FALSE(follow_successor(folder_, file_, known_));
    EXPECT_TRUE(followed_log_keys(folder_).value().empty());
}

TEST_F(FollowedLogs, NeedACompleteFile) {
    EXPECT_FALSE(follow_successor(folder_, unfinished_, known_));
    EXPECT_FALSE(follow_successor(folder_, alliance_.file, known_)) << "it goes on with no log";
}

// The command reads the files that are kept, too. So to run it again is not enough.
TEST_F(FollowedLogs, SayWhatToDoWithADamagedFile) {
    const auto followed = follow_successor(folder_, file_, known_);
    ASSERT_TRUE(followed);
    const std::string kept = folder_ + "/" + followed->ledger.hex() + ".successor.json";
    std::ofstream(kept) << "{";
    for (const std::string& why :
         {followed_log_keys(folder_).error().detail,
          follow_successor(folder_, file_, known_).error().detail}) {
        EXPECT_TRUE(why.contains(kept) && why.contains("Delete this file")) << why;
    }
    std::filesystem::remove(kept);
    EXPECT_TRUE(follow_successor(folder_, file_, known_));
}

TEST_F(FollowedLogs, GoOnInOneWay) {
    ASSERT_TRUE(follow_successor(folder_, file_, known_));
    EXPECT_TRUE(follow_successor(folder_, file_, known_)) << "the same file changes nothing";
    const auto rival = follow_successor(folder_, successor("log.example/rival", true), known_);
    ASSERT_FALSE(rival);
    EXPECT_TRUE(rival.error().detail.contains("has two successors")) << rival.error().detail;
    EXPECT_EQ(followed_log_keys(folder_)->size(), 1U);
}

}  // namespace
}  // namespace tanji::node
