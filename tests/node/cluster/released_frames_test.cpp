#include "tests/node/cluster/released_frames.h"

#include "node/net/connection_table.h"
#include "node/replica/certificates.h"
#include "node/replica/cosign_rounds.h"
#include "node/replica/cosigner.h"
#include "tests/support/folders.h"

#include <filesystem>
#include <fstream>
#include <map>
#include <set>

#include <gtest/gtest.h>

// Operators upgrade one node after another, so old and new programs run together.
// tests/golden/peers/274a3bb.txt has the frames of released_frames.h as the released program wrote
// them. This program must understand them, and must send the same bytes to a released node.
namespace tanji::node {
namespace {

using small::noon;

std::map<std::string, Bytes> released() {
    std::ifstream file(std::filesystem::path(tests::data_folder) / "golden/peers/274a3bb.txt");
    std::map<std::string, Bytes> frames;
    for (std::string line; std::getline(file, line);) {
        const std::size_t colon = line.find(": ");
        frames[line.substr(0, colon)] = from_hex(line.substr(colon + 2)).value();
    }
    return frames;
}

std::uint8_t frame_type(const Bytes& frame) {
    return read_frame_header(frame.substr(0, frame_header_bytes)).type;
}
Bytes frame_body(const Bytes& frame) {
    return frame.substr(frame_header_bytes);
}

template <typename Message>
Message released_message(const std::string& name) {
    const Bytes frame = released().at(name);
    return std::get<Message>(decode_message(frame_type(frame), frame_body(frame)).value());
}

TEST(ReleasedFrames, CoverEveryKindOfMessage) {
    std::set<std::uint8_t> types;
    for (const auto& [name, frame] : released()) {
        types.insert(frame_type(frame));
    }
    EXPECT_EQ(types.size(), 26) << "frame types of protocol 1";
}

TEST(ReleasedFrames, AreUnderstoodAndWrittenWithTheSameBytes) {
    const auto frames = released();
    for (const auto& [name, message] : test::released_messages()) {
        const Bytes& frame = frames.at(name);
        EXPECT_EQ(encode_frame(message, 1), frame) << name;
        const auto decoded = decode_message(frame_type(frame), frame_body(frame));
        ASSERT_TRUE(decoded) << name;
        EXPECT_EQ(encode_frame(*decoded, 1), frame) << name;
        EXPECT_EQ(encode_frame(*decoded), frame) << name << ": nothing newer is in it";
    }
    EXPECT_EQ(decode_refused(frame_body(frames.at("refused")))->code, "removed");
}

// Today's greeting differs in one number, which the released program accepts.
TEST(ReleasedFrames, TodaysHelloHasTheReleasedFormat) {
    const Bytes frame = released().at("hello");
    const auto theirs = decode_hello(frame_body(frame));
    ASSERT_TRUE(theirs);
    EXPECT_EQ(*theirs, test::sample_hello());
    Hello own = test::sample_hello();
    own.protocol_max = protocol_newest;
    Bytes said = encode_frame(own);
    ASSERT_EQ(said.size(), frame.size());
    EXPECT_EQ(said.substr(7, 2), Bytes("\0\x08", 2)) << "the newest protocol";
    said.replace(7, 2, "\0\1", 2);
    EXPECT_EQ(said, frame);
    EXPECT_FALSE(check_hello(own, *theirs, {.node = own.node, .removed = false}));
    EXPECT_FALSE(check_hello(*theirs, own, {.node = own.node, .removed = false}));
    EXPECT_EQ(negotiate_protocol(own, *theirs), 1);
}

TEST(ReleasedFrames, ANewVoterCosignsForAReleasedLeader) {
    const test::ReleasedRound round;
    Cosigner power(round.alliance.cosigner(4), round.alliance.log(4), round.alliance.cosign(4), {});
    const auto step = power.ask(
        1,
        released_message<CosignRequest>("request of metro"),
        noon,
        round.tree.own(),
        round.alliance.cosigner_set(),
        {}
    );
    ASSERT_TRUE(step.head_to_persist);
    const auto answers = power.marked(*step.head_to_persist);
    ASSERT_EQ(answers.size(), 1);
    EXPECT_EQ(encode_frame(answers[0].reply, 1), encode_frame(round.reply(4), 1));
}

TEST(ReleasedFrames, ANewLeaderCountsReleasedVoters) {
    const test::ReleasedRound round;
    CosignRounds metro(CosignRounds::Pace{}, round.alliance.log(1), 0);
    metro.lead(true);
    metro.applied(round.tree.head());
    ASSERT_TRUE(metro.open(noon, true, round.alliance.cosigner_set()));
    metro.answered(1, round.reply(1), noon, round.alliance.cosigner_set());
    std::optional<ledger::CheckpointCertificate> certificate;
    for (const auto& [node, name] :
         std::map<consensus::NodeId, std::string>{{2, "reply of bike"}, {3, "reply of mall"}}) {
        const auto heard = metro.answered(
            node, released_message<CosignReply>(name), noon, round.alliance.cosigner_set()
        );
        EXPECT_TRUE(heard.counted) << name;
        certificate = heard.certificate;
    }
    ASSERT_TRUE(certificate);
    EXPECT_EQ(certificate->note, round.alliance.note(1, 3, round.tree.root(), {1, 2, 3}));
}

TEST(ReleasedFrames, ACertificateOfAReleasedLeaderIsStored) {
    const test::ReleasedRound round;
    Certificates power(round.alliance.log(4));
    const auto found = power.check(
        1,
        released_message<CertificateBroadcast>("certificate of metro").note,
        round.tree.own(),
        round.alliance.cosigner_set()
    );
    ASSERT_TRUE(found.certificate);
    EXPECT_EQ(
        found.certificate->note, round.alliance.note({4, 1}, 3, round.tree.root(), {1, 2, 3, 4})
    );
}

}  // namespace
}  // namespace tanji::node
