#include "cluster_samples.h"
#include "node/net/wire.h"

#include <map>

#include <gmock/gmock.h>
#include <gtest/gtest.h>

namespace tanji::node {
namespace {

using test::block_of;
using test::sample_messages;

Bytes frame_of(const PeerMessage& message) {
    return encode_frame(message).value_or("");
}

Bytes body_of(const Bytes& frame) {
    return frame.substr(frame_header_bytes);
}

std::uint8_t type_of(const Bytes& frame) {
    return static_cast<std::uint8_t>(frame.at(4));
}

std::string hex_times(std::string_view byte, std::size_t count) {
    std::string all;
    for (std::size_t i = 0; i < count; ++i) {
        all += byte;
    }
    return all;
}

std::string u64(std::uint64_t value) {
    Bytes bytes;
    append_u64(bytes, value);
    return to_hex(bytes);
}

// The bytes of protocol 8, which must not change: the release before this one speaks it. Written
// from docs/consensus.md, "Between members": length, type, and the fields in order.
std::map<std::string, std::string> golden() {
    const std::string signature = hex_times("5a", 64);
    const std::string clock = "000001a1fb671800";  // 1795219200000
    const std::string header = "0006686561646572";
    std::map<std::string, std::string> all;
    all["pre_vote"] = "0000002110" + u64(8) + u64(7) + u64(42) + header;
    all["pre_vote_reply"] = "0000000a11" + u64(8) + "01";
    all["vote"] = "0000007a12" + u64(8) + u64(7) + u64(42) + "01" + u64(7) + u64(2) + u64(3) +
                  signature + header;
    all["vote_reply"] = "0000000a13" + u64(8) + "00";
    all["append"] = "0000005640" + u64(7) + u64(6) + u64(41) + hex_times("11", 32) + u64(40) +
                    "0002" + "000000056669727374" + "000000067365636f6e64";
    all["append_reply"] = "0000002314" + u64(7) + "00" + u64(41) + u64(5) + u64(39) + "01";
    all["heartbeat"] = "0000002115" + u64(7) + u64(40) + u64(9) + clock;
    all["heartbeat_reply"] = "0000002116" + u64(7) + u64(9) + u64(39) + "ffffffffffffffff";
    all["transfer_now"] = "0000005917" + u64(7) + u64(2) + u64(3) + signature;
    all["forward"] =
        "0000001e41" + u64(21) + "00000002" + "00000005616c706861" + "0000000462657461";
    all["forward_reply"] = "0000001c1a" + u64(21) + "0a6e6f745f6c6561646572" + u64(3);
    all["read_index"] = "0000000918" + u64(22);
    all["read_index_reply"] = "0000001119" + u64(22) + u64(40);
    all["cosign_request"] = "0000001a1b" + u64(5) + u64(40) + "000000056e6f74650a";
    all["cosign_reply"] = "000000441c" + u64(5) + "09646976657267656e74" + "000000056c696e650a" +
                          u64(12) + hex_times("22", 32);
    all["certificate"] = "0000000a1d000000056e6f74650a";
    all["root_query"] = "000000111e" + u64(23) + u64(38);
    all["root_reply"] =
        "000000591f" + u64(23) + u64(38) + hex_times("33", 32) + u64(11) + hex_times("44", 32);
    all["leaf_query"] = "0000001122" + u64(24) + u64(11);
    all["leaf_reply"] =
        "0000005123" + u64(24) + u64(11) + hex_times("44", 32) + hex_times("88", 32);
    all["manifest_query"] = "0000000920" + u64(64);
    all["manifest_reply"] = "0000006521" + u64(64) + "00086d616e6966657374" + "0006686561646572" +
                            "000000056e6f74650a" + "02" + hex_times("55", 32) + hex_times("66", 32);
    all["fetch_chunk"] = "0000002542" + hex_times("77", 32) + "00000003";
    all["chunk"] = "0000004f43" + hex_times("77", 32) + "00000003" + "000000056368756e6b" + "01" +
                   hex_times("88", 32);
    all["peer_list"] = "0000006d24" + u64(5) + "02" + u64(1) + "00076d6574726f3a31" +
                       hex_times("99", 32) + "01" + u64(5) + "00067261696c3a31" +
                       hex_times("aa", 32) + "00";
    all["chain_sign_request"] =
        "0000002f25" + u64(25) + u64(5555) + "14" + hex_times("bb", 20) + "000000056e6f74650a";
    all["chain_sign_reply"] =
        "0000005126" + u64(25) + "06626568696e64" + "40" + hex_times("cc", 64);
    all["records_query"] = "0000000d27" + u64(9) + "00000004";
    all["records_reply"] = "0000001844" + u64(9) + "00000004" + "000000077265636f726473";
    all["alliance_query"] = "0000001228" + u64(70) + u64(12) + "01";
    all["alliance_reply"] = "0000004c45" + u64(70) + u64(12) + u64(14) + "0001" + u64(13) +
                            "000000046c656166" + "01" + hex_times("88", 32);
    all["ping"] = "0000000129";
    all["pong"] = "000000012a";
    all["savings_signed"] = "000000692b" + u64(70) + hex_times("dd", 32) + hex_times("ee", 64);
    all["complaint"] = "000000092d" + u64(7);
    all["time_query"] = "000000012e";
    all["time_reply"] = "000000112f" + u64(7) + u64(6);
    all["overdue_command"] = "0000000846000000036f6e65";
    all["durable"] = "000000312c" + u64(7) + u64(42) + hex_times("11", 32);
    // Protocol 9 has added these.
    all["leader_query"] = "0000000130";
    all["leader_reply"] = "0000001931" + u64(7) + u64(2) + u64(5);
    all["history_query"] = "0000000932" + u64(42);
    all["history_reply"] = "0000003133" + u64(42) + hex_times("33", 32) + u64(40);
    all["fork_report"] =
        "0000007234" + header + "01" + u64(3) + signature + u64(40) + u64(6) + u64(7) + u64(39);
    return all;
}

TEST(ClusterWire, APeerOfProtocol8GetsNoVotesAndNoNewFrames) {
    for (auto [name, message] : sample_messages()) {
        const bool is_new =
            name.starts_with("leader_") || name.starts_with("history_") || name == "fork_report";
        if (name == "append" || name == "heartbeat" || name == "vote_reply") {
            std::get<RaftMessage>(message).votes = {test::sample_vote()};
            ASSERT_TRUE(adapt_to_protocol(message, protocol_newest));
            const Bytes frame = frame_of(message);
            EXPECT_TRUE(to_hex(frame).ends_with("01" + u64(3) + hex_times("5a", 64))) << name;
            EXPECT_EQ(frame_of(decode_message(type_of(frame), body_of(frame)).value()), frame);
        }
        EXPECT_EQ(adapt_to_protocol(message, 8), !is_new) << name;
        EXPECT_EQ(to_hex(frame_of(message)), golden().at(name)) << name;
    }
}

TEST(ClusterWire, EveryMessageHasTheBytesOfItsDescription) {
    const auto expected = golden();
    const auto messages = sample_messages();
    ASSERT_EQ(messages.size(), expected.size());
    for (const auto& [name, message] : messages) {
        EXPECT_EQ(to_hex(frame_of(message)), expected.at(name)) << name;
    }
}

TEST(ClusterWire, AHelloHasTheBytesOfItsDescription) {
    EXPECT_EQ(
        to_hex(encode_frame(test::sample_hello())),
        "0000006301"
        "0008"
        "0009"
        "02" +
            hex_times("55", 32) + u64(2) + u64(3) + "0102030405060708" + u64(7) + u64(42) + u64(1) +
            "0001" + "0a74616e6a696420302e31"
    );
    EXPECT_EQ(
        to_hex(encode_frame(Refused{.code = "removed", .message = "no"})),
        "0000000c02"
        "0772656d6f766564"
        "026e6f"
    );
}

CosignReply reply_with_log_line() {
    return {
        .round = 5,
        .code = "",
        .line = "line\n",
        .log_line = "log\n",
        .size = 12,
        .root = test::filled_hash(0x22),
    };
}

TEST(ClusterWire, AnOptionalFieldIsLastAndHasOneEncoding) {
    const CosignReply reply = reply_with_log_line();
    const std::string body = u64(5) + "00" + "000000056c696e650a" + u64(12) + hex_times("22", 32);
    EXPECT_EQ(to_hex(frame_of(reply)), "000000431c" + body + "000000046c6f670a");
    const auto decoded = decode_message(0x1c, body_of(frame_of(reply)));
    ASSERT_TRUE(decoded);
    EXPECT_EQ(std::get<CosignReply>(*decoded).log_line, "log\n");
    EXPECT_FALSE(decode_message(0x1c, *from_hex(body + "00000000"))) << "a second way";
    EXPECT_FALSE(decode_message(0x1c, body_of(frame_of(reply)) + "x"));
    EXPECT_FALSE(
        decode_message(0x1c, *from_hex(body + "00001001" + hex_times("61", line_frame_bytes + 1)))
    );
}

TEST(ClusterWire, AnAnswerToAHelloMayContainTheRulesVersion) {
    Hello hello = test::sample_hello();
    const Bytes plain = encode_frame(hello);
    hello.rules = 2;
    const Bytes body = body_of(encode_frame(hello));
    EXPECT_EQ(to_hex(body), to_hex(body_of(plain)) + "0002");
    EXPECT_EQ(decode_hello(body), hello);
    EXPECT_FALSE(decode_hello(body.substr(0, body.size() - 1)));
    EXPECT_FALSE(decode_hello(body + '\0'));
    EXPECT_FALSE(decode_hello(body_of(plain) + Bytes(2, '\0'))) << "a second way to say nothing";
}

TEST(ClusterWire, DecodingReturnsTheEncodedMessage) {
    for (const auto& [name, message] : sample_messages()) {
        const Bytes frame = frame_of(message);
        const FrameHeader head = read_frame_header(frame.substr(0, frame_header_bytes));
        EXPECT_EQ(head.length, frame.size() - 4) << name;
        const auto decoded = decode_message(head.type, body_of(frame));
        ASSERT_TRUE(decoded) << name;
        EXPECT_EQ(decoded->index(), message.index()) << name;
        EXPECT_EQ(lane_of(*decoded), lane_of(message)) << name;
        EXPECT_EQ(frame_of(*decoded), frame) << name;
    }
    const Hello hello = test::sample_hello();
    EXPECT_EQ(decode_hello(body_of(encode_frame(hello))), hello);
}

TEST(ClusterWire, AnAppendCountsItsBlocks) {
    const auto decoded =
        decode_message(64, body_of(frame_of(test::sample_append({block_of("a"), block_of("")}))));
    ASSERT_TRUE(decoded);
    const auto& raft_message = std::get<RaftMessage>(*decoded);
    EXPECT_EQ(std::get<consensus::Append>(raft_message.message).count, 2u);
    ASSERT_EQ(raft_message.blocks.size(), 2u);
    EXPECT_EQ(*raft_message.blocks[0], "a");
    EXPECT_EQ(*raft_message.blocks[1], "");
}

TEST(ClusterWire, ABodyWithTheWrongLengthIsRefused) {
    for (const auto& [name, message] : sample_messages()) {
        const Bytes frame = frame_of(message);
        const Bytes body = body_of(frame);
        for (std::size_t size = 0; size < body.size(); ++size) {
            EXPECT_FALSE(decode_message(type_of(frame), body.substr(0, size)))
                << name << " cut to " << size;
        }
        EXPECT_FALSE(decode_message(type_of(frame), body + '\0')) << name;
    }
    const Bytes hello = body_of(encode_frame(test::sample_hello()));
    EXPECT_FALSE(decode_hello(hello.substr(0, hello.size() - 1)));
    EXPECT_FALSE(decode_hello(hello + '\0'));
}

TEST(ClusterWire, AnUnknownTypeIsRefused) {
    std::map<std::uint8_t, int> known;
    for (const auto& [name, message] : sample_messages()) {
        ++known[type_of(frame_of(message))];
    }
    EXPECT_EQ(known.size(), sample_messages().size()) << "two kinds share a type";
    for (int type = 0; type < 256; ++type) {
        const auto number = static_cast<std::uint8_t>(type);
        const bool may_come = frame_error({.length = 1, .type = number}, Lane::control).empty() ||
                              frame_error({.length = 1, .type = number}, Lane::bulk).empty();
        EXPECT_EQ(may_come, known.contains(number) || type == 2) << type;
        if (!known.contains(number)) {
            EXPECT_FALSE(decode_message(number, "")) << type;
        }
    }
}

TEST(ClusterWire, AMessageComesOnItsOwnLaneOnly) {
    for (const auto& [name, message] : sample_messages()) {
        const Bytes frame = frame_of(message);
        const FrameHeader head = read_frame_header(frame.substr(0, frame_header_bytes));
        const bool is_bulk = name == "append" || name == "forward" || name == "fetch_chunk" ||
                             name == "chunk" || name == "records_reply" ||
                             name == "alliance_reply" || name == "overdue_command";
        EXPECT_EQ(lane_of(message), is_bulk ? Lane::bulk : Lane::control) << name;
        EXPECT_EQ(frame_error(head, Lane::control), is_bulk ? "frame_unknown" : "") << name;
        EXPECT_EQ(frame_error(head, Lane::bulk), is_bulk ? "" : "frame_unknown") << name;
        EXPECT_EQ(frame_error(head, Lane::greeting), "frame_unknown") << name;
    }
}

TEST(ClusterWire, TheFrameHeadLimitsTheSize) {
    const auto fault = [](std::size_t length, FrameType type, Lane lane) {
        return frame_error(
            {.length = static_cast<std::uint32_t>(length), .type = static_cast<std::uint8_t>(type)},
            lane
        );
    };
    EXPECT_EQ(fault(256 * 1024, FrameType::heartbeat, Lane::control), "");
    EXPECT_EQ(fault(256 * 1024 + 1, FrameType::heartbeat, Lane::control), "frame_too_large");
    EXPECT_EQ(fault(9 * 1024 * 1024, FrameType::append, Lane::bulk), "");
    EXPECT_EQ(fault(9 * 1024 * 1024 + 1, FrameType::append, Lane::bulk), "frame_too_large");
    EXPECT_EQ(fault(4096, FrameType::hello, Lane::greeting), "");
    EXPECT_EQ(fault(4097, FrameType::hello, Lane::greeting), "frame_too_large");
    EXPECT_EQ(fault(4097, FrameType::refused, Lane::bulk), "frame_too_large");
    EXPECT_EQ(fault(0xffffffff, FrameType::append, Lane::bulk), "frame_too_large");
    EXPECT_EQ(fault(0, FrameType::append, Lane::bulk), "frame_malformed");
}

TEST(ClusterWire, ABlockOfFullSizeFitsAndALargerOneDoesNot) {
    constexpr std::size_t full = 8U * 1024 * 1024 + 272;
    EXPECT_TRUE(encode_frame(test::sample_append({block_of(Bytes(full, 'x'))})));
    EXPECT_FALSE(encode_frame(test::sample_append({block_of(Bytes(block_frame_bytes + 1, 'x'))})));
    EXPECT_FALSE(encode_frame(
        test::sample_append({block_of(Bytes(5U << 20U, 'x')), block_of(Bytes(5U << 20U, 'x'))})
    ));
    EXPECT_FALSE(encode_frame(test::sample_append({nullptr})));
}

TEST(ClusterWire, CountsHaveTheirLimits) {
    const std::vector<BlockBytes> blocks(64, block_of("x"));
    EXPECT_TRUE(encode_frame(test::sample_append(blocks)));
    EXPECT_FALSE(encode_frame(test::sample_append(std::vector<BlockBytes>(65, block_of("x")))));
    EXPECT_TRUE(encode_frame(Forward{.request = 1, .commands = std::vector<Bytes>(4096, "x")}));
    EXPECT_FALSE(encode_frame(Forward{.request = 1, .commands = std::vector<Bytes>(4097, "x")}));
    EXPECT_TRUE(encode_frame(CertificateBroadcast{.note = Bytes(65'536, 'x')}));
    EXPECT_FALSE(encode_frame(CertificateBroadcast{.note = Bytes(65'537, 'x')}));
    EXPECT_FALSE(encode_frame(CosignRequest{.round = 1, .block = 1, .note = Bytes(65'537, 'x')}));
    EXPECT_FALSE(encode_frame(ForwardReply{.request = 1, .code = Bytes(33, 'x'), .leader = 0}));
    const ProvenLeaf leaf = {.leaf = 1, .text = Bytes(leaf_frame_bytes + 1, 'x'), .path = {}};
    EXPECT_FALSE(encode_frame(AllianceReply{.size = 9, .from = 0, .next = 2, .leaves = {leaf}}));
    const Bytes largest(records_frame_bytes, 'x');
    EXPECT_TRUE(encode_frame(RecordsReply{.block = 1, .position = 0, .records = largest}));
    EXPECT_FALSE(encode_frame(RecordsReply{.block = 1, .position = 0, .records = largest + 'x'}));
    EXPECT_FALSE(encode_frame(CosignReply{
        .round = 1, .code = "", .line = Bytes(4097, 'x'), .log_line = {}, .size = 0, .root = {}
    }));
}

// Readers check the limits, too. The bytes here are made by hand.
TEST(ClusterWire, ReadersEnforceTheLimitsToo) {
    const auto decodes = [](FrameType type, const std::string& hex) {
        return decode_message(static_cast<std::uint8_t>(type), *from_hex(hex)).has_value();
    };
    const std::string append = u64(7) + u64(6) + u64(41) + hex_times("11", 32) + u64(40);
    EXPECT_TRUE(decodes(FrameType::append, append + "0040" + hex_times("00000000", 64)));
    EXPECT_FALSE(decodes(FrameType::append, append + "0041" + hex_times("00000000", 65)));
    EXPECT_FALSE(decodes(FrameType::append, append + "0001" + "ffffffff"));
    EXPECT_TRUE(decodes(FrameType::forward, u64(1) + "00001000" + hex_times("00000000", 4096)));
    EXPECT_FALSE(decodes(FrameType::forward, u64(1) + "00001001" + hex_times("00000000", 4097)));
    EXPECT_FALSE(decodes(FrameType::forward, u64(1) + "ffffffff"));
    EXPECT_TRUE(decodes(FrameType::certificate, "00010000" + hex_times("61", 65'536)));
    EXPECT_FALSE(decodes(FrameType::certificate, "00010001" + hex_times("61", 65'537)));
    EXPECT_FALSE(decodes(FrameType::forward_reply, u64(1) + "21" + hex_times("61", 33) + u64(0)));
    EXPECT_FALSE(decodes(FrameType::vote_reply, u64(1) + "02")) << "a second way to say yes";
    EXPECT_FALSE(
        decodes(FrameType::pre_vote, u64(8) + u64(7) + u64(42) + "0201" + hex_times("61", 513))
    );
}

// The samples of golden() leave these fields empty.
TEST(ClusterWire, OptionalFieldsHaveTheBytesOfTheirDescription) {
    const auto expect_added = [](const PeerMessage& plain, const PeerMessage& full, auto hex) {
        const Bytes frame = frame_of(full);
        EXPECT_EQ(to_hex(body_of(frame)), to_hex(body_of(frame_of(plain))) + hex);
        EXPECT_EQ(frame_of(decode_message(type_of(frame), body_of(frame)).value()), frame);
    };
    expect_added(Forward{}, Forward{.commands = {}, .awaited = true}, "01");
    expect_added(
        Chunk{}, Chunk{.digest = {}, .bytes = {}, .path = {}, .is_compressed = true}, "01"
    );
    ManifestReply offer;
    offer.newest = "n";
    expect_added(ManifestReply{}, offer, "000000016e");
    SavingsSigned sums;
    sums.digest_2.bytes.fill(1);
    sums.signature_2.bytes.fill(2);
    expect_added(SavingsSigned{}, sums, hex_times("01", 32) + hex_times("02", 64));
}

TEST(ClusterWire, AForwardReplySaysWhyACommandComesBack) {
    ForwardReply reply = {.request = 21, .code = "refused", .leader = 3};
    const Bytes plain = body_of(frame_of(reply));
    reply.refused.push_back({
        .command_index = 2,
        .code = "c",
        .detail = "d",
        .pointer = "/",
        .reason = "r",
        .pattern = "p",
        .values = {"v"},
    });
    const Bytes body = body_of(frame_of(reply));
    const std::string texts = "00016300016400012f000172000170";
    EXPECT_EQ(to_hex(body), to_hex(plain) + "0001" + "00000002" + texts + "0001" + "000176");
    const auto heard = decode_message(static_cast<std::uint8_t>(FrameType::forward_reply), body);
    ASSERT_TRUE(heard);
    EXPECT_EQ(std::get<ForwardReply>(*heard).refused, reply.refused);
    reply.refused.front().detail = Bytes(refusals_frame_bytes, 'x');
    EXPECT_FALSE(encode_frame(reply));
}

PeerList peers_listed(std::size_t count) {
    PeerList list = {.membership = 5, .peers = {}};
    for (std::uint64_t node = 1; node <= count; ++node) {
        list.peers.push_back({.node = node, .address = "a:1", .key = {}, .voter = true});
    }
    return list;
}

// What the file of known peers could not hold would cost the node the whole file.
TEST(ClusterWire, APeerListNamesEachNodeOnceAndNothingThatCannotBeStored) {
    const auto is_sent = [](auto change) {
        PeerList list = peers_listed(2);
        change(list);
        return encode_frame(list).has_value();
    };
    EXPECT_TRUE(is_sent([](PeerList&) {}));
    EXPECT_TRUE(encode_frame(peers_listed(64)));
    EXPECT_FALSE(encode_frame(peers_listed(65)));
    EXPECT_FALSE(is_sent([](PeerList& list) { list.peers[1].node = 1; }));
    EXPECT_FALSE(is_sent([](PeerList& list) { list.peers[0].node = 0; }));
    EXPECT_FALSE(is_sent([](PeerList& list) { list.peers[1].node = 1ULL << 32; }));
    EXPECT_FALSE(is_sent([](PeerList& list) { list.peers[0].address = ""; }));
    EXPECT_FALSE(is_sent([](PeerList& list) { list.peers[0].address = "a\xff:1"; }));
    EXPECT_FALSE(is_sent([](PeerList& list) { list.peers[0].address = Bytes(257, 'a'); }));
    EXPECT_FALSE(is_sent([](PeerList& list) { list.membership = 0; }));
    EXPECT_FALSE(is_sent([](PeerList& list) { list.membership = 1ULL << 53; }));
}

TEST(ClusterWire, AReaderOfPeerListsHasTheSameLimits) {
    const auto decodes = [](const std::string& hex) {
        return decode_message(0x24, *from_hex(hex)).has_value();
    };
    const std::string rest = "0003613a31" + hex_times("00", 32) + "01";
    EXPECT_TRUE(decodes(u64(5) + "02" + u64(1) + rest + u64(2) + rest));
    EXPECT_FALSE(decodes(u64(5) + "02" + u64(2) + rest + u64(2) + rest)) << "one node twice";
    EXPECT_FALSE(decodes(u64(0) + "01" + u64(1) + rest));
    EXPECT_FALSE(decodes(u64(1ULL << 53) + "01" + u64(1) + rest));
    EXPECT_FALSE(decodes(u64(5) + "01" + u64(1) + "0003610a31" + hex_times("00", 32) + "01"));
    std::string many = u64(5) + "41";
    for (std::uint64_t node = 1; node <= 65; ++node) {
        many += u64(node) + rest;
    }
    EXPECT_FALSE(decodes(many));
}

TEST(ClusterWire, ImplausibleTermsAreLeftToTheConsensusLayer) {
    const auto decoded = decode_message(0x13, *from_hex("ffffffffffffffff01"));
    ASSERT_TRUE(decoded);
    EXPECT_EQ(
        consensus::term_of(std::get<RaftMessage>(*decoded).message),
        std::numeric_limits<std::uint64_t>::max()
    );
}

TEST(ClusterWire, TextsOfAHelloMustBePrintable) {
    Hello hello = test::sample_hello();
    hello.program = "tanjid\n";
    EXPECT_FALSE(decode_hello(body_of(encode_frame(hello))));
    hello.program = Bytes(80, 'v');
    EXPECT_EQ(decode_hello(body_of(encode_frame(hello)))->program, Bytes(64, 'v'));
    hello.lane = Lane::greeting;
    EXPECT_FALSE(decode_hello(body_of(encode_frame(hello))));
    EXPECT_FALSE(decode_refused(body_of(encode_frame(Refused{.code = "", .message = "why"}))));
    EXPECT_FALSE(decode_refused(body_of(encode_frame(Refused{.code = "A b", .message = "why"}))));
    EXPECT_FALSE(
        decode_refused(body_of(encode_frame(Refused{.code = "removed", .message = "\x1b[2J"})))
    );
}

TEST(ClusterWire, TheWeightOfAMessageIncludesItsContent) {
    const auto weight = [](PeerMessage message) { return approximate_size(message); };
    EXPECT_LT(weight(test::sample_heartbeat(1)), 1024u);
    EXPECT_GE(weight(test::sample_append({block_of(Bytes(1U << 20U, 'x'))})), 1U << 20U);
    EXPECT_GE(weight(Forward{.request = 1, .commands = {Bytes(5000, 'x')}}), 5000u);
    EXPECT_GE(weight(CertificateBroadcast{.note = Bytes(5000, 'x')}), 5000u);
    EXPECT_GE(weight(CosignRequest{.round = 1, .block = 1, .note = Bytes(5000, 'x')}), 5000u);
    EXPECT_GE(weight(RecordsReply{.block = 1, .position = 0, .records = Bytes(5000, 'x')}), 5000u);
}

}  // namespace
}  // namespace tanji::node
