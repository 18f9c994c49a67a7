#include "ledger/log/note.h"
#include "node/replica/certificates.h"
#include "tests/node/replica/small_leader.h"

#include <gtest/gtest.h>

// Which log lines a certificate has. Many verifiers know only one log key.
namespace tanji::node {
namespace {

using small::Leader;
using small::noon;

// Metro leads, and all voters up to `last` answer with both lines. Returns the newest certificate.
std::string round_of(Leader& metro, consensus::NodeId last) {
    EXPECT_TRUE(metro.open(true));
    std::string note;
    for (consensus::NodeId node = 1; node <= last; ++node) {
        if (const auto heard = metro.hears(node, metro.whole(node)); heard.certificate) {
            note = heard.certificate->note;
        }
    }
    return note;
}

std::size_t lines_in(const std::string& note) {
    return ledger::parse_note(note).value().lines.size();
}

TEST(LogLines, OfEveryVoterAreInTheCertificate) {
    Leader metro(4);
    EXPECT_EQ(
        round_of(metro, 4), metro.alliance.note({1, 2, 3, 4}, 3, metro.tree.root(), {1, 2, 3, 4})
    );
}

TEST(LogLines, ACosignatureCountsWithoutOne) {
    Leader metro(3);
    ASSERT_TRUE(metro.open());
    metro.hears(1, metro.whole(1));
    const auto heard = metro.cosigns(2);
    ASSERT_TRUE(heard.certificate);
    EXPECT_EQ(heard.certificate->note, metro.alliance.note(1, 3, metro.tree.root(), {1, 2}));
}

TEST(LogLines, AnInvalidOneIsLeftOutButTheCosignatureCounts) {
    Leader metro(2);
    ASSERT_TRUE(metro.open());
    metro.hears(1, metro.whole(1));
    const std::vector<std::string> bad{
        metro.alliance.log_line(1, 3, metro.tree.root()),   // of another voter
        metro.alliance.log_line(2, 2, metro.tree.root()),   // of another size
        metro.alliance.line(2, 3, metro.tree.root(), 1),    // not a log line
        metro.whole(2).log_line + metro.whole(2).log_line,  // two lines
        "hello\n",
    };
    for (const std::string& line : bad) {
        auto reply = metro.whole(2);
        reply.log_line = line;
        Leader again(2);
        ASSERT_TRUE(again.open());
        again.hears(1, again.whole(1));
        reply.round = again.round;
        const auto heard = again.hears(2, reply);
        ASSERT_TRUE(heard.certificate) << line;
        EXPECT_EQ(heard.certificate->note, metro.alliance.note(1, 3, metro.tree.root(), {1, 2}));
    }
}

// Eight voters make sixteen lines. With more voters, all cosignatures stay, and the log lines of
// the first voters.
TEST(LogLines, ACertificateHasSixteenLinesAtMost) {
    for (const auto& [voters, logs] : std::map<std::size_t, std::vector<consensus::NodeId>>{
             {7, {1, 2, 3, 4, 5, 6, 7}},
             {8, {1, 2, 3, 4, 5, 6, 7, 8}},
             {9, {1, 2, 3, 4, 5, 6, 7}},
             {14, {1, 2}},
             {15, {1}},
         }) {
        Leader metro(voters);
        const std::string note = round_of(metro, voters);
        EXPECT_EQ(note, metro.alliance.note(logs, 3, metro.tree.root(), metro.alliance.all()));
        EXPECT_LE(lines_in(note), 16) << voters;
        EXPECT_EQ(metro.standing(note), ledger::Finality::certified);
    }
}

// With one of seven voters down the quorum is five. The sixth voter's line must not always be
// missing.
TEST(LogLines, AStoppedVoterDoesNotExcludeTheLinesOfOthers) {
    Leader metro(7);
    round_of(metro, 6);
    metro.grow("c");
    round_of(metro, 6);
    metro.grow("d");
    const std::vector<consensus::NodeId> there{1, 2, 3, 4, 5, 6};
    EXPECT_EQ(round_of(metro, 6), metro.alliance.note(there, 5, metro.tree.root(), there));
    metro.grow("e");
    EXPECT_EQ(round_of(metro, 7), metro.alliance.note(there, 6, metro.tree.root(), there))
        << "port came back; it is late once";
    metro.grow("f");
    const auto all = metro.alliance.all();
    EXPECT_EQ(round_of(metro, 7), metro.alliance.note(all, 7, metro.tree.root(), all));
}

// Power (node 4) gets metro's certificate.
class OwnLogLine : public testing::Test {
protected:
    OwnLogLine() { tree_.add({"a", "b"}); }

    std::string stored(const std::string& note) {
        const auto found = certificates_.check(1, note, tree_.own(), alliance_.cosigner_set());
        return found.certificate ? found.certificate->note : "";
    }
    std::string note(const std::vector<consensus::NodeId>& logs) const {
        return alliance_.note(logs, 3, tree_.root(), {1, 2, 3});
    }

    small::Alliance alliance_{4};
    small::Tree tree_;
    Certificates certificates_{alliance_.log(4)};
};

TEST_F(OwnLogLine, IsAddedToStoredCertificates) {
    EXPECT_EQ(stored(note({1})), note({4, 1}));
    EXPECT_EQ(stored(note({1, 2, 3})), note({4, 1, 2, 3})) << "more log lines say more";
    EXPECT_EQ(stored(note({1})), "");
}

TEST_F(OwnLogLine, IsNotWrittenTwice) {
    EXPECT_EQ(stored(note({1, 4})), note({4, 1}));
}

TEST_F(OwnLogLine, IsNeverAddedToAnotherRoot) {
    Hash other;
    other.bytes.fill(7);
    const auto text = alliance_.note({1, 2}, 3, other, {1, 2, 3});
    const auto found = certificates_.check(1, text, tree_.own(), alliance_.cosigner_set());
    ASSERT_TRUE(found.against);
    EXPECT_EQ(found.against->note, text);
}

TEST_F(OwnLogLine, IsNotAddedByALearner) {
    alliance_.add_policy(2, 3, {1, 2, 3});
    EXPECT_EQ(stored(note({1})), note({1}));
}

}  // namespace
}  // namespace tanji::node
