// Prepares a block for execution. Decoding checks the body against the header's Merkle root and
// parses the commands; it needs no state, so any thread can do it. The signatures of a block are
// then verified together. Also here: encoding blocks, the genesis block, and reading one command or
// batch from stored bytes.

#pragma once

#include "ledger/base/result.h"
#include "ledger/carbon/activities/commands.h"
#include "ledger/governance/membership.h"
#include "ledger/log/block.h"
#include "ledger/state/store/store.h"

#include <functional>
#include <memory>
#include <optional>
#include <span>
#include <vector>

namespace tanji::ledger {

struct ParsedCommand;

// A block, ready to be applied: its header and its parsed commands.
struct DecodedBlock {
    BlockHeader header;
    Bytes genesis_file;                    // only in the first block of a ledger
    std::optional<Membership> membership;  // only in a membership block
    // Null for a command that an honest leader never puts into a block. It gets no leaf.
    std::vector<std::shared_ptr<const ParsedCommand>> commands;
};

// Returns a command that was parsed before and probably has this payload, or null. It is reused,
// with its verified keys, only if payload, signatures, records and ledger are equal.
using FindParsed = std::function<std::shared_ptr<const ParsedCommand>(ByteView payload)>;

// Decodes a block: the 272 bytes of its header, then its body. Refuses a body that does not match
// the header (count, length, body_root), and an invalid membership. The caller checks whether the
// block follows the previous one, and who signed it.
Result<DecodedBlock> decode_block(ByteView block, const Hash& ledger, const FindParsed& find = {});

// The bytes of a block: its header, then its body.
Bytes encode_block(const BlockHeader& header, std::span<const Bytes> commands);

// The first block, which every node writes at init. The genesis file is its only command.
Bytes genesis_block(ByteView genesis_file, TimeMs time);
// The first block of a ledger that continues another one. It follows the last block of that one.
Bytes successor_block(const Genesis& successor);

// The stored bytes of the command at this position. Nothing if there is none.
std::optional<Bytes> command_in_block(ByteView block, std::uint32_t position);
// The records of the batch that a stored command submits. Null if it submits none.
std::shared_ptr<const DecodedBatch> batch_in_command(ByteView command);
// The records of the batch at this position of a block. Null if there is none.
std::shared_ptr<const DecodedBatch> batch_in_block(ByteView block, std::uint32_t position);

// For each signature of a command, the key under which it is valid, as in
// ParsedCommand::verified_with.
using VerifiedKeys = std::vector<std::optional<PublicKey>>;

// Verifies the signatures of many commands, and that of a group only once. Returns the
// keys for each command. It refuses nothing: check_signatures() says what is wrong with a signature
// that has no key here. A command may be null.
std::vector<VerifiedKeys> verify_signature_batch(
    const Reader& reader, std::span<const ParsedCommand* const> commands
);

}  // namespace tanji::ledger
