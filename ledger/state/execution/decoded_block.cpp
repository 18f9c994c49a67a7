#include "ledger/state/execution/decoded_block.h"

#include "ledger/base/crypto.h"
#include "ledger/governance/successor.h"
#include "ledger/state/execution/parsed_command.h"

#include <map>
#include <tuple>
#include <utility>

namespace tanji::ledger {
namespace {

struct BlockParts {
    BlockHeader header;
    std::vector<ByteView> commands;
};

Result<BlockParts> split_block(ByteView block) {
    if (block.size() < header_bytes) {
        return refuse(ErrorCode::command_malformed, "a block cannot have {} bytes", block.size());
    }
    TRY_ASSIGN(auto header, decode_header(block.substr(0, header_bytes)));
    const ByteView body = block.substr(header_bytes);
    if (body.size() != header.body_bytes) {
        return refuse(
            ErrorCode::command_malformed,
            "the body has {} bytes, not the number in the header",
            body.size()
        );
    }
    TRY_ASSIGN(auto commands, split_body(body, header.command_count));
    return BlockParts{.header = header, .commands = std::move(commands)};
}

// The first block of a ledger has its founding file in place of a command, and no signature.
Bytes founding_block(ByteView file, BlockIndex index, TimeMs time, const Hash& before) {
    const std::array<Bytes, 1> commands = {Bytes(file)};
    BlockHeader header;
    header.kind = BlockKind::genesis;
    header.ledger = sha256(file);
    header.index = index;
    header.time_ms = time;
    header.membership = 1;
    header.command_count = 1;
    header.body_bytes = static_cast<std::uint32_t>(to_body(commands).size());
    header.prev_hash = before;
    header.body_root = body_root(commands);
    header.claim_root = sha256({});
    return encode_block(header, commands);
}

// Verifies signatures. Identical checks are made only once.
class Verdicts {
public:
    bool is_valid(const PublicKey& key, Bytes message, const Signature& signature) {
        const auto [found, is_new] = known_.try_emplace({signature, key, std::move(message)});
        if (is_new) {
            found->second = verify(key, std::get<Bytes>(found->first), signature);
        }
        return found->second;
    }

private:
    std::map<std::tuple<Signature, PublicKey, Bytes>, bool> known_;
};

// Parsing depends on the bytes and the ledger alone: newer rules read a valid command as older ones
// do. Execution compares the keys in `verified_with` with those of its own state.
std::shared_ptr<const ParsedCommand> parse_or_reuse(
    StoredCommand stored, const Hash& ledger, const FindParsed& find
) {
    auto known = find ? find(stored.envelope.payload) : nullptr;
    if (known && known->envelope == stored.envelope && known->attachment == stored.attachment &&
        known->head.ledger == ledger) {
        return known;
    }
    return parse_command(std::move(stored), ledger).value_or(nullptr);
}

}  // namespace

Result<DecodedBlock> decode_block(ByteView block, const Hash& ledger, const FindParsed& find) {
    TRY_ASSIGN(auto parts, split_block(block));
    if (body_root(parts.commands) != parts.header.body_root) {
        return refuse(
            ErrorCode::command_malformed, "the body does not match the root in the header"
        );
    }
    DecodedBlock decoded;
    decoded.header = parts.header;
    if (decoded.header.kind == BlockKind::genesis) {
        decoded.genesis_file = parts.commands.empty() ? Bytes{} : Bytes(parts.commands.front());
        return decoded;
    }
    if (decoded.header.kind == BlockKind::membership) {
        TRY_ASSIGN(
            auto membership,
            read_membership(parts.commands.size() == 1 ? parts.commands.front() : ByteView())
        );
        if (membership.number != decoded.header.membership) {
            return refuse(
                ErrorCode::command_malformed,
                "the header has membership {}, the body has {}",
                decoded.header.membership,
                membership.number
            );
        }
        decoded.membership = std::move(membership);
        return decoded;
    }
    for (const ByteView command : parts.commands) {
        auto stored = read_stored(command);
        decoded.commands.push_back(
            stored ? parse_or_reuse(std::move(*stored), ledger, find) : nullptr
        );
    }
    return decoded;
}

Bytes encode_block(const BlockHeader& header, std::span<const Bytes> commands) {
    Bytes block = encode_header(header);
    append_body(block, commands);
    return block;
}

Bytes genesis_block(ByteView genesis_file, TimeMs time) {
    return founding_block(genesis_file, 1, time, sha256(genesis_file));
}

Bytes successor_block(const Genesis& successor) {
    const Cut& cut = successor.succession->plan.cut;
    return founding_block(successor.file, cut.block + 1, successor.time, cut.block_hash);
}

std::optional<Bytes> command_in_block(ByteView block, std::uint32_t position) {
    const auto parts = split_block(block);
    if (!parts || position >= parts->commands.size()) {
        return std::nullopt;
    }
    return Bytes(parts->commands[position]);
}

std::shared_ptr<const DecodedBatch> batch_in_block(ByteView block, std::uint32_t position) {
    const auto command = command_in_block(block, position);
    return command ? batch_in_command(*command) : nullptr;
}

std::shared_ptr<const DecodedBatch> batch_in_command(ByteView command) {
    const auto stored = read_stored(command);
    if (!stored || stored->attachment.empty()) {
        return nullptr;
    }
    auto batch = decode_batch(stored->attachment);
    return batch ? *batch : nullptr;
}

std::vector<VerifiedKeys> verify_signature_batch(
    const Reader& reader, std::span<const ParsedCommand* const> commands
) {
    std::vector<VerifiedKeys> all(commands.size());
    Verdicts verdicts;
    for (std::size_t i = 0; i < commands.size(); ++i) {
        if (commands[i] == nullptr) {
            continue;
        }
        const Envelope& envelope = commands[i]->envelope;
        all[i] = commands[i]->verified_with;
        all[i].resize(envelope.signatures.size());
        for (std::size_t index = 0; index < all[i].size(); ++index) {
            const EnvelopeSignature& signature = envelope.signatures[index];
            std::optional<PublicKey>& key = all[i][index];
            const auto row =
                key ? std::nullopt : signing_key(reader, *commands[i], signature.keyid);
            if (row &&
                verdicts.is_valid(row->key, signed_bytes(envelope, signature), signature.sig)) {
                key = row->key;
            }
        }
    }
    return all;
}

}  // namespace tanji::ledger
