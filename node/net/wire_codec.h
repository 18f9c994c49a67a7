// The serialization of each message body, internal to wire.cpp. One fields() function for each
// message lists its fields in order, and serves for encoding, decoding and measuring. The encoding
// is canonical: a message has only one. Every list and text has a limit, which the sender checks as
// well as the receiver.

#pragma once

#include "ledger/base/archive.h"
#include "ledger/base/json.h"
#include "node/net/wire.h"

#include <algorithm>
#include <array>
#include <functional>
#include <memory>
#include <utility>

namespace tanji::node::wire {

// --- Field types that the archive does not have

// One byte, 0 or 1. Other values are an error, so that each message has only one encoding.
struct Flag {
    bool& value;
};
inline void CEREAL_SAVE_FUNCTION_NAME(BinaryWriter& archive, const Flag& flag) {
    archive.put(static_cast<std::uint8_t>(flag.value ? 1 : 0));
}
inline void CEREAL_LOAD_FUNCTION_NAME(BinaryReader& archive, const Flag& flag) {
    const auto byte = archive.take<std::uint8_t>();
    if (byte > 1) {
        archive.fail();
    }
    flag.value = byte == 1;
}

template <std::size_t size>
struct Raw {
    std::array<std::uint8_t, size>& bytes;
};
template <std::size_t size>
void CEREAL_SAVE_FUNCTION_NAME(BinaryWriter& archive, const Raw<size>& raw) {
    std::ranges::for_each(raw.bytes, [&](std::uint8_t byte) { archive.put(byte); });
}
template <std::size_t size>
void CEREAL_LOAD_FUNCTION_NAME(BinaryReader& archive, const Raw<size>& raw) {
    std::ranges::transform(archive.take_bytes(size), raw.bytes.begin(), [](char byte) {
        return static_cast<std::uint8_t>(byte);
    });
}

inline auto text_of(Bytes& value, std::size_t max) {
    return counted<std::uint32_t>(value, max);
}
inline auto code_of(std::string& code) {
    return counted<std::uint8_t>(code, code_frame_bytes);
}

// --- Lists, and the fields of their elements

template <typename Archive>
void fields(Archive& archive, Bytes& command) {
    archive(text_of(command, command_frame_bytes));
}

inline void fields(BinaryWriter& archive, BlockBytes& block) {
    archive.put(static_cast<std::uint32_t>(block->size()));
    archive.put_bytes(*block);
}
inline void fields(BinaryReader& archive, BlockBytes& block) {
    Bytes bytes;
    archive(text_of(bytes, block_frame_bytes));
    block = std::make_shared<const Bytes>(std::move(bytes));
}

template <typename Archive>
void fields(Archive& archive, ListedPeer& peer) {
    archive(peer.node, counted<std::uint16_t>(peer.address, address_frame_bytes));
    archive(peer.key, Flag{peer.voter});
}

template <typename Archive>
void fields(Archive& archive, SignedVote& vote) {
    archive(vote.voter, vote.signature);
}

template <typename Archive>
void fields(Archive& archive, ProvenLeaf& leaf) {
    archive(leaf.leaf, text_of(leaf.text, leaf_frame_bytes));
    archive(counted<std::uint8_t>(leaf.path, path_frame_hashes));
}

template <typename Archive>
void fields(Archive& archive, RefusedCommand& m) {
    archive(m.command_index, tanji::text(m.code), tanji::text(m.detail), tanji::text(m.pointer));
    archive(tanji::text(m.reason), tanji::text(m.pattern), texts(m.values));
}

// A count, and each element with its fields in their order.
template <typename Count, typename Element>
struct List {
    std::vector<Element>& elements;
    std::size_t max;
};
template <typename Count, typename Element>
List<Count, Element> list(std::vector<Element>& elements, std::size_t max) {
    return {elements, max};
}
template <typename Count, typename Element>
void CEREAL_SAVE_FUNCTION_NAME(BinaryWriter& archive, const List<Count, Element>& list) {
    archive.put(static_cast<Count>(list.elements.size()));
    for (Element& element : list.elements) {
        fields(archive, element);
    }
}
template <typename Count, typename Element>
void CEREAL_LOAD_FUNCTION_NAME(BinaryReader& archive, const List<Count, Element>& list) {
    const auto count = archive.take<Count>();
    if (count > list.max) {
        archive.fail();
    }
    for (std::size_t i = 0; i < count && archive.ok(); ++i) {
        fields(archive, list.elements.emplace_back());
    }
}

// An optional field at the end of a body, which is how a protocol can grow. An empty value is not
// written, and reading one is an error, so each message has only one encoding.
template <typename Archive, typename Value, typename Field>
void added_later(Archive& archive, const Value& value, Field&& field) {
    if (value != Value{}) {
        archive(std::forward<Field>(field));
    }
}
template <typename Value, typename Field>
void added_later(BinaryReader& archive, const Value& value, Field&& field) {
    if (archive.left().empty()) {
        return;
    }
    archive(std::forward<Field>(field));
    if (value == Value{}) {
        archive.fail();
    }
}

// --- Messages of the consensus layer

template <typename Archive>
void votes_of(Archive& archive, RaftMessage& with) {
    added_later(archive, with.votes, list<std::uint8_t>(with.votes, votes_per_frame));
}

template <typename Archive>
void fields(Archive& archive, consensus::Position& position) {
    archive(position.term, position.index);
}

template <typename Archive>
void fields(Archive& archive, consensus::TimeoutNow& m) {
    archive(m.term, m.from, m.to, Raw<64>{m.signature});
}

template <typename Archive>
void fields(Archive& archive, consensus::PreVote& m, RaftMessage& with) {
    archive(m.term);
    fields(archive, m.last);
    archive(counted<std::uint16_t>(with.last_header, header_frame_bytes));
}

template <typename Archive>
void fields(Archive& archive, consensus::PreVoteReply& m, RaftMessage& /*with*/) {
    archive(m.term, Flag{m.granted});
}

template <typename Archive>
void fields(Archive& archive, consensus::Vote& m, RaftMessage& with) {
    archive(m.term);
    fields(archive, m.last);
    bool transfer = m.transfer.has_value();
    archive(Flag{transfer});
    if (transfer) {
        if (!m.transfer) {
            m.transfer.emplace();
        }
        fields(archive, *m.transfer);
    }
    archive(counted<std::uint16_t>(with.last_header, header_frame_bytes));
}

template <typename Archive>
void fields(Archive& archive, consensus::VoteReply& m, RaftMessage& with) {
    archive(m.term, Flag{m.granted});
    votes_of(archive, with);
}

template <typename Archive>
void fields(Archive& archive, consensus::Append& m, RaftMessage& with) {
    archive(m.term);
    fields(archive, m.prev);
    archive(Raw<32>{m.prev_hash}, m.commit, list<std::uint16_t>(with.blocks, blocks_per_frame));
    m.count = with.blocks.size();
    votes_of(archive, with);
}

template <typename Archive>
void fields(Archive& archive, consensus::AppendReply& m, RaftMessage& /*with*/) {
    archive(m.term, Flag{m.accepted}, m.index);
    fields(archive, m.hint);
    archive(Flag{m.conflict});
}

template <typename Archive>
void fields(Archive& archive, consensus::Heartbeat& m, RaftMessage& with) {
    archive(m.term, m.commit, m.read, with.clock);
    votes_of(archive, with);
}

template <typename Archive>
void fields(Archive& archive, consensus::HeartbeatReply& m, RaftMessage& with) {
    archive(m.term, m.read, m.commit, with.clock);
}

template <typename Archive>
void fields(Archive& archive, consensus::TimeoutNow& m, RaftMessage& /*with*/) {
    fields(archive, m);
}

template <typename Archive>
void fields(Archive& archive, consensus::Durable& m, RaftMessage& /*with*/) {
    archive(m.term, m.index, Raw<32>{m.hash});
}

// --- Other messages

template <typename Archive>
void fields(Archive& archive, Forward& m) {
    archive(m.request, list<std::uint32_t>(m.commands, commands_per_frame));
    added_later(archive, m.awaited, Flag{m.awaited});
}

template <typename Archive>
void fields(Archive& archive, ForwardReply& m) {
    archive(m.request, code_of(m.code), m.leader);
    added_later(archive, m.refused, list<std::uint16_t>(m.refused, commands_per_frame));
}

template <typename Archive>
void fields(Archive& archive, Complaint& m) {
    archive(m.term);
}

template <typename Archive>
void fields(Archive& archive, OverdueCommand& m) {
    fields(archive, m.command);
}

template <typename Archive>
void fields(Archive& /*archive*/, TimeQuery& /*has none*/) {}

template <typename Archive>
void fields(Archive& archive, TimeReply& m) {
    archive(m.clock, m.last_block);
}

template <typename Archive>
void fields(Archive& /*archive*/, LeaderQuery& /*has none*/) {}

template <typename Archive>
void fields(Archive& archive, LeaderReply& m) {
    archive(m.term, m.leader, m.membership);
}

template <typename Archive>
void fields(Archive& archive, HistoryQuery& m) {
    archive(m.block);
}

template <typename Archive>
void fields(Archive& archive, HistoryReply& m) {
    archive(m.block, m.hash, m.committed);
}

template <typename Archive>
void fields(Archive& archive, ForkReport& m) {
    archive(counted<std::uint16_t>(m.header, header_frame_bytes));
    archive(list<std::uint8_t>(m.votes, votes_per_frame));
    archive(m.committed, m.commit_term, m.last_term, m.maybe_certified);
}

template <typename Archive>
void fields(Archive& archive, ReadIndex& m) {
    archive(m.request);
}

template <typename Archive>
void fields(Archive& archive, ReadIndexReply& m) {
    archive(m.request, m.index);
}

template <typename Archive>
void fields(Archive& archive, CosignRequest& m) {
    archive(m.round, m.block, text_of(m.note, note_frame_bytes));
}

template <typename Archive>
void fields(Archive& archive, CosignReply& m) {
    archive(m.round, code_of(m.code), text_of(m.line, line_frame_bytes), m.size, m.root);
    added_later(archive, m.log_line, text_of(m.log_line, line_frame_bytes));
}

template <typename Archive>
void fields(Archive& archive, CertificateBroadcast& m) {
    archive(text_of(m.note, note_frame_bytes));
}

template <typename Archive>
void fields(Archive& archive, RootQuery& m) {
    archive(m.request, m.block);
}

template <typename Archive>
void fields(Archive& archive, RootReply& m) {
    archive(m.request, m.block, m.hash, m.size, m.root);
}

template <typename Archive>
void fields(Archive& archive, LeafQuery& m) {
    archive(m.request, m.size);
}

template <typename Archive>
void fields(Archive& archive, LeafReply& m) {
    archive(m.request, m.size, m.root, m.leaf);
}

template <typename Archive>
void fields(Archive& archive, ManifestQuery& m) {
    archive(m.block);
}

template <typename Archive>
void fields(Archive& archive, ManifestReply& m) {
    archive(m.block, counted<std::uint16_t>(m.manifest, header_frame_bytes));
    archive(counted<std::uint16_t>(m.header, header_frame_bytes));
    archive(text_of(m.note, note_frame_bytes), counted<std::uint8_t>(m.path, path_frame_hashes));
    added_later(archive, m.newest, text_of(m.newest, note_frame_bytes));
}

template <typename Archive>
void fields(Archive& archive, FetchChunk& m) {
    archive(m.digest, m.number);
}

template <typename Archive>
void fields(Archive& archive, Chunk& m) {
    archive(m.digest, m.number, text_of(m.bytes, chunk_frame_bytes));
    archive(counted<std::uint8_t>(m.path, path_frame_hashes));
    added_later(archive, m.is_compressed, Flag{m.is_compressed});
}

template <typename Archive>
void fields(Archive& archive, PeerList& m) {
    archive(m.membership, list<std::uint8_t>(m.peers, peers_per_frame));
}

template <typename Archive>
void fields(Archive& archive, ChainSignRequest& m) {
    archive(m.request, m.chain, counted<std::uint8_t>(m.contract, contract_frame_bytes));
    archive(text_of(m.note, note_frame_bytes));
}

template <typename Archive>
void fields(Archive& archive, ChainSignReply& m) {
    archive(m.request, code_of(m.code));
    archive(counted<std::uint8_t>(m.signature, chain_signature_frame_bytes));
}

template <typename Archive>
void fields(Archive& archive, RecordsQuery& m) {
    archive(m.block, m.position);
}

template <typename Archive>
void fields(Archive& archive, RecordsReply& m) {
    archive(m.block, m.position, text_of(m.records, records_frame_bytes));
}

template <typename Archive>
void fields(Archive& archive, AllianceQuery& m) {
    archive(m.size, m.from, Flag{m.shops});
}

template <typename Archive>
void fields(Archive& archive, AllianceReply& m) {
    archive(m.size, m.from, m.next, list<std::uint16_t>(m.leaves, leaves_per_frame));
}

template <typename Archive>
void fields(Archive& /*archive*/, Ping& /*has none*/) {}

template <typename Archive>
void fields(Archive& /*archive*/, Pong& /*has none*/) {}

template <typename Archive>
void fields(Archive& archive, SavingsSigned& m) {
    archive(m.size, m.digest, m.signature);
    added_later(archive, m.digest_2, m.digest_2);
    if (m.digest_2 != Hash{}) {
        archive(m.signature_2);
    }
}

template <typename Archive>
void fields(Archive& archive, Hello& m) {
    auto lane = static_cast<std::uint8_t>(m.lane);
    archive(m.protocol_min, m.protocol_max, lane, m.ledger, m.node, m.incarnation, m.process);
    m.lane = static_cast<Lane>(lane);
    fields(archive, m.marked);
    archive(m.membership, m.block_version_max);
    archive(counted<std::uint8_t>(m.program, program_frame_bytes));
    added_later(archive, m.rules, m.rules);
}

template <typename Archive>
void fields(Archive& archive, Refused& m) {
    archive(code_of(m.code), counted<std::uint8_t>(m.message, message_frame_bytes));
}

template <typename Message>
struct Form {
    Message& message;
    template <typename Archive>
    void serialize(Archive& archive) {
        fields(archive, message);
    }
};

template <typename Message>
struct RaftMessageForm {
    Message& message;
    RaftMessage& with;
    template <typename Archive>
    void serialize(Archive& archive) {
        fields(archive, message, with);
    }
};

// --- The sender's check of the limits of wire.h

// An archive that only measures what would be written.
class Measure {
public:
    template <typename... Fields>
    void operator()(const Fields&... all) {
        (add(all), ...);
    }
    void add_text(std::size_t size, std::size_t max) {
        text_bytes_ += size;
        fits_ = fits_ && size <= max;
    }
    void fail() { fits_ = false; }

    // No text or list is longer than its field allows.
    bool fits() const { return fits_; }
    std::size_t text_bytes() const { return text_bytes_; }
    // Of all fields, but for a few bytes.
    std::size_t bytes() const { return text_bytes_ + other_bytes_; }

private:
    template <typename Count>
    void add(const Counted<Count, Bytes>& text) {
        add_text(text.container.size(), text.max);
        other_bytes_ += sizeof(Count);
    }
    template <typename Count, typename Element>
    void add(const Counted<Count, std::vector<Element>>& values) {
        other_bytes_ += values.container.size() * sizeof(Element);
        fits_ = fits_ && values.container.size() <= values.max;
    }
    template <typename Count, typename Element>
    void add(const List<Count, Element>& list) {
        fits_ = fits_ && list.elements.size() <= list.max;
        for (Element& element : list.elements) {
            fields(*this, element);
        }
    }
    void add(const Texts& texts) {
        for (std::string& text : texts.list) {
            add(tanji::text(text));
        }
    }
    template <typename Value>
    void add(const Value& /*of fixed size*/) {
        other_bytes_ += sizeof(Value);
    }

    bool fits_ = true;
    std::size_t text_bytes_ = 0;
    std::size_t other_bytes_ = 0;
};

inline void fields(Measure& measure, BlockBytes& block) {
    if (block) {
        measure.add_text(block->size(), block_frame_bytes);
    } else {
        measure.fail();
    }
}

// Limits that are about more than one field.
template <typename Message>
bool is_plausible(Message& /*has none*/) {
    return true;
}
inline bool is_plausible(ForwardReply& reply) {
    Measure refused;
    for (RefusedCommand& command : reply.refused) {
        fields(refused, command);
    }
    return refused.text_bytes() <= refusals_frame_bytes;
}
// Numbers that the file of known peers can hold, and no node twice.
inline bool is_plausible(PeerList& list) {
    const auto misplaced =
        std::ranges::adjacent_find(list.peers, std::ranges::greater_equal{}, &ListedPeer::node);
    return list.membership >= 1 && list.membership <= json_integer_max &&
           std::ranges::all_of(list.peers, is_listable) && misplaced == list.peers.end();
}

}  // namespace tanji::node::wire
