#include "node/net/wire.h"

#include "node/net/wire_codec.h"

#include <algorithm>
#include <cassert>
#include <concepts>
#include <tuple>
#include <utility>

namespace tanji::node {
namespace {

using wire::Form;
using wire::RaftMessageForm;

// --- Frames

// Which frame carries which message.
template <typename Carried, FrameType number>
struct Frame {
    using Message = Carried;
    static constexpr FrameType type = number;
};
using Frames = std::tuple<
    Frame<consensus::PreVote, FrameType::pre_vote>,
    Frame<consensus::PreVoteReply, FrameType::pre_vote_reply>,
    Frame<consensus::Vote, FrameType::vote>,
    Frame<consensus::VoteReply, FrameType::vote_reply>,
    Frame<consensus::Append, FrameType::append>,
    Frame<consensus::AppendReply, FrameType::append_reply>,
    Frame<consensus::Heartbeat, FrameType::heartbeat>,
    Frame<consensus::HeartbeatReply, FrameType::heartbeat_reply>,
    Frame<consensus::TimeoutNow, FrameType::transfer_now>,
    Frame<Forward, FrameType::forward>,
    Frame<ForwardReply, FrameType::forward_reply>,
    Frame<ReadIndex, FrameType::read_index>,
    Frame<ReadIndexReply, FrameType::read_index_reply>,
    Frame<CosignRequest, FrameType::cosign_request>,
    Frame<CosignReply, FrameType::cosign_reply>,
    Frame<CertificateBroadcast, FrameType::certificate>,
    Frame<RootQuery, FrameType::root_query>,
    Frame<RootReply, FrameType::root_reply>,
    Frame<LeafQuery, FrameType::leaf_query>,
    Frame<LeafReply, FrameType::leaf_reply>,
    Frame<ManifestQuery, FrameType::manifest_query>,
    Frame<ManifestReply, FrameType::manifest_reply>,
    Frame<FetchChunk, FrameType::fetch_chunk>,
    Frame<Chunk, FrameType::chunk>,
    Frame<PeerList, FrameType::peer_list>,
    Frame<ChainSignRequest, FrameType::chain_sign_request>,
    Frame<ChainSignReply, FrameType::chain_sign_reply>,
    Frame<RecordsQuery, FrameType::records_query>,
    Frame<RecordsReply, FrameType::records_reply>,
    Frame<AllianceQuery, FrameType::alliance_query>,
    Frame<AllianceReply, FrameType::alliance_reply>,
    Frame<Ping, FrameType::ping>,
    Frame<Pong, FrameType::pong>,
    Frame<SavingsSigned, FrameType::savings_signed>,
    Frame<consensus::Durable, FrameType::durable>,
    Frame<Complaint, FrameType::complaint>,
    Frame<OverdueCommand, FrameType::overdue_command>,
    Frame<TimeQuery, FrameType::time_query>,
    Frame<TimeReply, FrameType::time_reply>,
    Frame<LeaderQuery, FrameType::leader_query>,
    Frame<LeaderReply, FrameType::leader_reply>,
    Frame<HistoryQuery, FrameType::history_query>,
    Frame<HistoryReply, FrameType::history_reply>,
    Frame<ForkReport, FrameType::fork_report>>;

template <typename Visit>
void for_each_frame(Visit visit) {
    std::apply([&](auto... frame) { (visit(frame), ...); }, Frames{});
}

template <typename Message>
FrameType frame_type_of(const Message& /*only its type matters*/) {
    FrameType type{};
    for_each_frame([&]<typename Each>(Each) {
        if constexpr (std::same_as<typename Each::Message, Message>) {
            type = Each::type;
        }
    });
    return type;
}
FrameType frame_type_of(const RaftMessage& raft_message) {
    return std::visit([](const auto& m) { return frame_type_of(m); }, raft_message.message);
}
FrameType frame_type_of(const PeerMessage& message) {
    return std::visit([](const auto& m) { return frame_type_of(m); }, message);
}

Bytes frame_of(FrameType type, ByteView body) {
    Bytes frame;
    frame.reserve(frame_header_bytes + body.size());
    append_u32(frame, static_cast<std::uint32_t>(body.size() + 1));
    frame.push_back(static_cast<char>(type));
    frame.append(body);
    return frame;
}

template <typename Message>
Bytes body_of(Message& message) {
    return encode(Form<Message>{message});
}
Bytes body_of(RaftMessage& raft_message) {
    return std::visit(
        [&]<typename Message>(Message& message) {
            return encode(RaftMessageForm<Message>{message, raft_message});
        },
        raft_message.message
    );
}

template <typename Message>
wire::Measure measure_of(Message& message) {
    wire::Measure measure;
    wire::fields(measure, message);
    return measure;
}
wire::Measure measure_of(RaftMessage& raft_message) {
    wire::Measure measure;
    std::visit([&](auto& m) { wire::fields(measure, m, raft_message); }, raft_message.message);
    return measure;
}

std::size_t max_bytes_on(Lane lane) {
    switch (lane) {
        case Lane::greeting:
            return handshake_frame_max;
        case Lane::control:
            return control_frame_max;
        case Lane::bulk:
            return bulk_frame_max;
    }
    return 0;
}

// The lane of a frame type; nothing if the type is unknown.
std::optional<Lane> lane_of_type(std::uint8_t type) {
    if (type >= static_cast<std::uint8_t>(FrameType::hello) &&
        type <= static_cast<std::uint8_t>(FrameType::refused)) {
        return Lane::greeting;
    }
    if (type >= static_cast<std::uint8_t>(FrameType::pre_vote) &&
        type <= static_cast<std::uint8_t>(FrameType::fork_report)) {
        return Lane::control;
    }
    if (type >= static_cast<std::uint8_t>(FrameType::append) &&
        type <= static_cast<std::uint8_t>(FrameType::overdue_command)) {
        return Lane::bulk;
    }
    return std::nullopt;
}

template <typename Message>
std::optional<PeerMessage> decode_as(ByteView body) {
    Message message;
    if constexpr (std::constructible_from<consensus::Message, Message>) {
        RaftMessage raft_message;
        RaftMessageForm<Message> form{message, raft_message};
        if (decode(body, form)) {
            raft_message.message = std::move(message);
            return PeerMessage(std::move(raft_message));
        }
    } else if (Form<Message> form{message}; decode(body, form) && wire::is_plausible(message)) {
        return PeerMessage(std::move(message));
    }
    return std::nullopt;
}

bool is_printable(std::string_view text) {
    return std::ranges::all_of(text, [](char c) { return c >= ' ' && c <= '~'; });
}

bool is_code(std::string_view text) {
    return !text.empty() &&
           std::ranges::all_of(text, [](char c) { return (c >= 'a' && c <= 'z') || c == '_'; });
}

}  // namespace

Lane lane_of(const PeerMessage& message) {
    const auto lane = lane_of_type(static_cast<std::uint8_t>(frame_type_of(message)));
    assert(lane && *lane != Lane::greeting);
    return *lane;
}

std::size_t approximate_size(PeerMessage& message) {
    constexpr std::size_t fixed = 256;  // approximate size of a queued message without its texts
    return fixed + std::visit([](auto& m) { return measure_of(m).bytes(); }, message);
}

bool is_listable(const ListedPeer& peer) {
    return peer.node >= 1 && peer.node <= UINT32_MAX && !peer.address.empty() &&
           peer.address.size() <= address_frame_bytes && is_printable(peer.address);
}

std::optional<std::uint16_t> negotiate_protocol(const Hello& own, const Hello& theirs) {
    const std::uint16_t newest = std::min(own.protocol_max, theirs.protocol_max);
    const std::uint16_t oldest = std::max(own.protocol_min, theirs.protocol_min);
    return oldest <= newest ? std::optional(newest) : std::nullopt;
}

// Protocol 9 has added signed votes, and the frames from `leader_query` to `fork_report`.
bool adapt_to_protocol(PeerMessage& message, std::uint16_t protocol) {
    if (protocol == protocol_newest) {
        return true;
    }
    if (auto* raft_message = std::get_if<RaftMessage>(&message)) {
        raft_message->votes.clear();
    }
    const FrameType type = frame_type_of(message);
    return type < FrameType::leader_query || type > FrameType::fork_report;
}

std::optional<Bytes> encode_frame(PeerMessage message) {
    const FrameType type = frame_type_of(message);
    const bool is_plausible = std::visit([](auto& m) { return wire::is_plausible(m); }, message);
    const wire::Measure measure = std::visit([](auto& m) { return measure_of(m); }, message);
    if (!is_plausible || !measure.fits() ||
        approximate_size(message) > max_bytes_on(lane_of(message))) {
        return std::nullopt;
    }
    return frame_of(type, std::visit([](auto& m) { return body_of(m); }, message));
}

Bytes encode_frame(Hello hello) {
    hello.program.resize(std::min(hello.program.size(), program_frame_bytes));
    return frame_of(FrameType::hello, body_of(hello));
}

Bytes encode_frame(Refused refused) {
    refused.code.resize(std::min(refused.code.size(), code_frame_bytes));
    refused.message.resize(std::min(refused.message.size(), message_frame_bytes));
    return frame_of(FrameType::refused, body_of(refused));
}

FrameHeader read_frame_header(ByteView bytes) {
    assert(bytes.size() == frame_header_bytes);
    return {.length = read_u32(bytes), .type = static_cast<std::uint8_t>(bytes[4])};
}

std::string_view frame_error(FrameHeader head, Lane lane) {
    const auto own = lane_of_type(head.type);
    const bool last_word = head.type == static_cast<std::uint8_t>(FrameType::refused);
    if (!own || (*own != lane && !last_word)) {
        return "frame_unknown";
    }
    if (head.length == 0) {
        return "frame_malformed";
    }
    return head.length > max_bytes_on(*own) ? "frame_too_large" : "";
}

std::optional<PeerMessage> decode_message(std::uint8_t type, ByteView body) {
    std::optional<PeerMessage> message;
    for_each_frame([&]<typename Each>(Each) {
        if (static_cast<std::uint8_t>(Each::type) == type) {
            message = decode_as<typename Each::Message>(body);
        }
    });
    return message;
}

std::optional<Hello> decode_hello(ByteView body) {
    Hello hello;
    Form<Hello> form{hello};
    const bool decoded = decode(body, form);
    const bool sends = hello.lane == Lane::control || hello.lane == Lane::bulk;
    return decoded && sends && is_printable(hello.program) ? std::optional(std::move(hello))
                                                           : std::nullopt;
}

std::optional<Refused> decode_refused(ByteView body) {
    Refused refused;
    Form<Refused> form{refused};
    const bool decoded = decode(body, form);
    return decoded && is_code(refused.code) && is_printable(refused.message)
               ? std::optional(std::move(refused))
               : std::nullopt;
}

}  // namespace tanji::node
