// The wire protocol between nodes: length-prefixed binary frames, with version negotiation for
// rolling upgrades. A frame is: u32 length of the rest | u8 type | body. Integers are big-endian.
// Every count and text has its own limit, and bytes after the last field are an error. The
// consensus layer decides whether terms and indexes are plausible.
//
// A later protocol may add frame types, and fields at the end of a body. A connection uses the
// newest protocol that both sides know. A release knows the protocol of the release before it.

#pragma once

#include "ledger/base/bytes.h"
#include "node/replica/peer_message.h"

#include <cstddef>
#include <cstdint>
#include <optional>
#include <string>
#include <string_view>

namespace tanji::node {

inline constexpr std::uint16_t protocol_oldest = 8;
inline constexpr std::uint16_t protocol_newest = 9;
inline constexpr std::string_view first_release_of_oldest_protocol = "0.7.0";

// What a connection carries. `greeting` is the handshake at the start of every connection.
enum class Lane : std::uint8_t { greeting = 0, control = 1, bulk = 2 };

// The numbers never change and are never reused.
enum class FrameType : std::uint8_t {
    hello = 1,
    refused = 2,
    pre_vote = 16,
    pre_vote_reply = 17,
    vote = 18,
    vote_reply = 19,
    append_reply = 20,
    heartbeat = 21,
    heartbeat_reply = 22,
    transfer_now = 23,
    read_index = 24,
    read_index_reply = 25,
    forward_reply = 26,
    cosign_request = 27,
    cosign_reply = 28,
    certificate = 29,
    root_query = 30,
    root_reply = 31,
    manifest_query = 32,
    manifest_reply = 33,
    leaf_query = 34,
    leaf_reply = 35,
    peer_list = 36,
    chain_sign_request = 37,
    chain_sign_reply = 38,
    records_query = 39,
    alliance_query = 40,
    ping = 41,
    pong = 42,
    savings_signed = 43,
    durable = 44,
    complaint = 45,
    time_query = 46,
    time_reply = 47,
    leader_query = 48,
    leader_reply = 49,
    history_query = 50,
    history_reply = 51,
    fork_report = 52,
    append = 64,
    forward = 65,
    fetch_chunk = 66,
    chunk = 67,
    records_reply = 68,
    alliance_reply = 69,
    overdue_command = 70,
};

inline constexpr std::size_t frame_header_bytes = 5;
// The longest frame on each lane, without its length field.
inline constexpr std::size_t handshake_frame_max = 4U << 10U;
inline constexpr std::size_t control_frame_max = 256U << 10U;
inline constexpr std::size_t bulk_frame_max = 9U << 20U;
inline constexpr std::size_t blocks_per_frame = 64;
// A block's body and its header.
inline constexpr std::size_t block_frame_bytes = (8U << 20U) + 4096;
inline constexpr std::size_t commands_per_frame = 4096;
// A command and its attachment.
inline constexpr std::size_t command_frame_bytes = (4U << 20U) + (64U << 10U);
inline constexpr std::size_t header_frame_bytes = 512;
inline constexpr std::size_t records_frame_bytes = 4U << 20U;
inline constexpr std::size_t note_frame_bytes = 64U << 10U;
inline constexpr std::size_t chunk_frame_bytes = 4U << 20U;
inline constexpr std::size_t path_frame_hashes = 63;
inline constexpr std::size_t leaves_per_frame = 256;
inline constexpr std::size_t leaf_frame_bytes = 64U << 10U;
inline constexpr std::size_t line_frame_bytes = 4096;
inline constexpr std::size_t refusals_frame_bytes = 60'000;  // all texts of a ForwardReply
inline constexpr std::size_t code_frame_bytes = 32;
inline constexpr std::size_t message_frame_bytes = 200;
inline constexpr std::size_t program_frame_bytes = 64;
inline constexpr std::size_t votes_per_frame = 30;  // both lists of a joint phase
inline constexpr std::size_t peers_per_frame = 64;
inline constexpr std::size_t address_frame_bytes = 256;
inline constexpr std::size_t contract_frame_bytes = 20;
inline constexpr std::size_t chain_signature_frame_bytes = 64;
// A successor file travels without a frame, on a connection of its own (connection.h).
inline constexpr std::size_t successor_file_max = 512U << 10U;

// The first frame that each side of a connection sends. The dialer does not know the other side's
// protocol yet, so it leaves out `rules`: every release can read that form.
struct Hello {
    std::uint16_t protocol_min = protocol_oldest;
    std::uint16_t protocol_max = protocol_newest;
    // What the dialer will send on this connection; the answer repeats it.
    Lane lane = Lane::control;
    Hash ledger;
    consensus::NodeId node = 0;
    consensus::Incarnation incarnation = 0;
    // Random for each start, to tell two processes of one incarnation apart.
    std::uint64_t process = 0;
    consensus::Position marked;
    std::uint64_t membership = 0;  // number of the membership in force on that node
    std::uint16_t block_version_max = 1;
    std::string program;      // version, printable ASCII
    std::uint16_t rules = 0;  // newest rules version that the program knows; 0: not sent

    bool operator==(const Hello&) const = default;
};

// The newest protocol that both sides know. Nothing if they have none in common.
std::optional<std::uint16_t> negotiate_protocol(const Hello& own, const Hello& theirs);

// The last frame that a side sends: why it closes the connection.
struct Refused {
    std::string code;     // [a-z_]+
    std::string message;  // printable ASCII

    bool operator==(const Refused&) const = default;
};

struct FrameHeader {
    std::uint32_t length = 0;  // of type and body
    std::uint8_t type = 0;
};

// The lane for a message. Large messages have their own lane, so that a big block never delays a
// heartbeat.
Lane lane_of(const PeerMessage& message);

// The approximate size of a message in a queue and on the wire, in bytes.
std::size_t approximate_size(PeerMessage& message);

// Whether receivers accept that node in a PeerList: they check its number and its address.
bool is_listable(const ListedPeer& peer);

// Removes what that protocol lacks. False if it lacks the whole message.
bool adapt_to_protocol(PeerMessage& message, std::uint16_t protocol);

// Encodes a whole frame. Returns nothing when the message exceeds a limit, because every receiver
// would refuse it.
std::optional<Bytes> encode_frame(PeerMessage message);
Bytes encode_frame(Hello hello);
Bytes encode_frame(Refused refused);  // texts that are too long are cut off

// REQUIRES: exactly frame_header_bytes bytes.
FrameHeader read_frame_header(ByteView bytes);
// Why a frame is not allowed on that lane: `frame_unknown`, `frame_malformed` or `frame_too_large`.
// Empty if it is allowed. Called before the body is read. `refused` is allowed on every lane.
std::string_view frame_error(FrameHeader head, Lane lane);

// Returns nothing unless the bytes are exactly one body of that type.
std::optional<PeerMessage> decode_message(std::uint8_t type, ByteView body);
std::optional<Hello> decode_hello(ByteView body);
std::optional<Refused> decode_refused(ByteView body);

}  // namespace tanji::node
