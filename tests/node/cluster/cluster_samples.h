#pragma once

#include "node/net/wire.h"

#include <string>
#include <utility>
#include <vector>

// One message of each kind. All fields have different values, so that a mix-up is noticed.
namespace tanji::node::test {

inline Hash filled_hash(std::uint8_t byte) {
    Hash hash;
    hash.bytes.fill(byte);
    return hash;
}

inline PublicKey filled_key(std::uint8_t byte) {
    PublicKey key;
    key.bytes.fill(byte);
    return key;
}

inline consensus::Hash filled_link(std::uint8_t byte) {
    consensus::Hash hash{};
    hash.fill(byte);
    return hash;
}

inline BlockBytes block_of(std::string bytes) {
    return std::make_shared<const Bytes>(std::move(bytes));
}

inline RaftMessage raft_message(consensus::Message message) {
    RaftMessage made;
    made.message = std::move(message);
    return made;
}

inline consensus::TimeoutNow sample_transfer() {
    consensus::TimeoutNow transfer{.term = 7, .from = 2, .to = 3, .signature = {}};
    transfer.signature.fill(0x5a);
    return transfer;
}

inline SignedVote sample_vote() {
    SignedVote vote{.voter = 3, .signature = {}};
    vote.signature.bytes.fill(0x5a);
    return vote;
}

inline PeerMessage sample_append(std::vector<BlockBytes> blocks) {
    consensus::Append append;
    append.term = 7;
    append.prev = {.term = 6, .index = 41};
    append.prev_hash = filled_link(0x11);
    append.count = blocks.size();
    append.commit = 40;
    RaftMessage made = raft_message(append);
    made.blocks = std::move(blocks);
    return made;
}

inline PeerMessage sample_heartbeat(std::uint64_t read) {
    RaftMessage made = raft_message(consensus::Heartbeat{.term = 7, .commit = 40, .read = read});
    made.clock = 1'795'219'200'000;
    return made;
}

inline std::vector<std::pair<std::string, PeerMessage>> sample_messages() {
    std::vector<std::pair<std::string, PeerMessage>> all;
    RaftMessage pre_vote =
        raft_message(consensus::PreVote{.term = 8, .last = {.term = 7, .index = 42}});
    pre_vote.last_header = "header";
    all.emplace_back("pre_vote", pre_vote);
    all.emplace_back(
        "pre_vote_reply", raft_message(consensus::PreVoteReply{.term = 8, .granted = true})
    );
    RaftMessage vote = raft_message(
        consensus::Vote{.term = 8, .last = {.term = 7, .index = 42}, .transfer = sample_transfer()}
    );
    vote.last_header = "header";
    all.emplace_back("vote", vote);
    all.emplace_back("vote_reply", raft_message(consensus::VoteReply{.term = 8, .granted = false}));
    all.emplace_back("append", sample_append({block_of("first"), block_of("second")}));
    consensus::AppendReply reply;
    reply.term = 7;
    reply.index = 41;
    reply.hint = {.term = 5, .index = 39};
    reply.conflict = true;
    all.emplace_back("append_reply", raft_message(reply));
    all.emplace_back("heartbeat", sample_heartbeat(9));
    RaftMessage pulse = raft_message(consensus::HeartbeatReply{.term = 7, .read = 9, .commit = 39});
    pulse.clock = -1;
    all.emplace_back("heartbeat_reply", pulse);
    all.emplace_back("transfer_now", raft_message(sample_transfer()));
    all.emplace_back("forward", Forward{.request = 21, .commands = {"alpha", "beta"}});
    all.emplace_back(
        "forward_reply", ForwardReply{.request = 21, .code = "not_leader", .leader = 3}
    );
    all.emplace_back("read_index", ReadIndex{.request = 22});
    all.emplace_back("read_index_reply", ReadIndexReply{.request = 22, .index = 40});
    all.emplace_back("cosign_request", CosignRequest{.round = 5, .block = 40, .note = "note\n"});
    all.emplace_back(
        "cosign_reply",
        CosignReply{
            .round = 5,
            .code = "divergent",
            .line = "line\n",
            .log_line = {},
            .size = 12,
            .root = filled_hash(0x22),
        }
    );
    all.emplace_back("certificate", CertificateBroadcast{.note = "note\n"});
    all.emplace_back("root_query", RootQuery{.request = 23, .block = 38});
    all.emplace_back(
        "root_reply",
        RootReply{
            .request = 23,
            .block = 38,
            .hash = filled_hash(0x33),
            .size = 11,
            .root = filled_hash(0x44),
        }
    );
    all.emplace_back("leaf_query", LeafQuery{.request = 24, .size = 11});
    all.emplace_back(
        "leaf_reply",
        LeafReply{.request = 24, .size = 11, .root = filled_hash(0x44), .leaf = filled_hash(0x88)}
    );
    all.emplace_back("manifest_query", ManifestQuery{.block = 64});
    all.emplace_back(
        "manifest_reply",
        ManifestReply{
            .block = 64,
            .manifest = "manifest",
            .header = "header",
            .note = "note\n",
            .path = {filled_hash(0x55), filled_hash(0x66)},
        }
    );
    all.emplace_back("fetch_chunk", FetchChunk{.digest = filled_hash(0x77), .number = 3});
    all.emplace_back(
        "chunk",
        Chunk{
            .digest = filled_hash(0x77), .number = 3, .bytes = "chunk", .path = {filled_hash(0x88)}
        }
    );
    all.emplace_back(
        "peer_list",
        PeerList{
            .membership = 5,
            .peers =
                {{.node = 1, .address = "metro:1", .key = filled_key(0x99), .voter = true},
                 {.node = 5, .address = "rail:1", .key = filled_key(0xaa), .voter = false}},
        }
    );
    all.emplace_back(
        "chain_sign_request",
        ChainSignRequest{
            .request = 25, .chain = 5555, .contract = Bytes(20, '\xbb'), .note = "note\n"
        }
    );
    all.emplace_back(
        "chain_sign_reply",
        ChainSignReply{.request = 25, .code = "behind", .signature = Bytes(64, '\xcc')}
    );
    all.emplace_back("records_query", RecordsQuery{.block = 9, .position = 4});
    all.emplace_back(
        "records_reply", RecordsReply{.block = 9, .position = 4, .records = "records"}
    );
    all.emplace_back("alliance_query", AllianceQuery{.size = 70, .from = 12, .shops = true});
    all.emplace_back(
        "alliance_reply",
        AllianceReply{
            .size = 70,
            .from = 12,
            .next = 14,
            .leaves = {{.leaf = 13, .text = "leaf", .path = {filled_hash(0x88)}}},
        }
    );
    all.emplace_back("ping", Ping{});
    all.emplace_back("pong", Pong{});
    SavingsSigned savings{.size = 70, .digest = filled_hash(0xdd), .signature = {}};
    savings.signature.bytes.fill(0xee);
    all.emplace_back("savings_signed", savings);
    all.emplace_back(
        "durable",
        raft_message(consensus::Durable{.term = 7, .index = 42, .hash = filled_link(0x11)})
    );
    all.emplace_back("complaint", Complaint{.term = 7});
    all.emplace_back("time_query", TimeQuery{});
    all.emplace_back("time_reply", TimeReply{.clock = 7, .last_block = 6});
    all.emplace_back("overdue_command", OverdueCommand{.command = "one"});
    all.emplace_back("leader_query", LeaderQuery{});
    all.emplace_back("leader_reply", LeaderReply{.term = 7, .leader = 2, .membership = 5});
    all.emplace_back("history_query", HistoryQuery{.block = 42});
    all.emplace_back(
        "history_reply", HistoryReply{.block = 42, .hash = filled_hash(0x33), .committed = 40}
    );
    all.emplace_back("fork_report", ForkReport{"header", {sample_vote()}, 40, 6, 7, 39});
    return all;
}

inline Hello sample_hello() {
    Hello hello;
    hello.lane = Lane::bulk;
    hello.ledger = filled_hash(0x55);
    hello.node = 2;
    hello.incarnation = 3;
    hello.process = 0x0102030405060708;
    hello.marked = {.term = 7, .index = 42};
    hello.membership = 1;
    hello.program = "tanjid 0.1";
    return hello;
}

}  // namespace tanji::node::test
