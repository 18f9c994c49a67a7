// The leaves of the transparency log: one public record for each executed command, sweep or other
// system event (docs/formats.md, "Public leaf"). A leaf has exactly one canonical JSON text, which
// is what the Merkle tree hashes. Its class decides whether it publishes the signed payload or only
// commitments to it.

#pragma once

#include "ledger/base/bytes.h"
#include "ledger/base/ids.h"
#include "ledger/base/json.h"
#include "ledger/base/result.h"
#include "ledger/base/time.h"
#include "ledger/log/effect.h"
#include "ledger/log/envelope.h"

#include <cstdint>
#include <functional>
#include <optional>
#include <string>
#include <vector>

namespace tanji::ledger {

// open: contains the command's payload. sealed: contains only digests and commitments, because the
// command names a user's account or a redemption, or has sums that would identify individuals.
// system: made by the ledger itself.
enum class LeafClass : std::uint8_t { open, sealed, system };
std::string_view name_of(LeafClass leaf_class);

struct Leaf {
    LeafClass leaf_class = LeafClass::open;
    BlockIndex block = 0;
    std::uint64_t pos = 0;  // position among the leaves of the block
    TimeMs time = 0;
    std::string type;

    // open and sealed
    CommandId id;
    Hash digest;
    std::vector<std::string> signers;  // key id (32 digits) or commitment to it (64 digits)
    // open
    std::string payload;
    std::vector<Signature> signatures;
    // One for each signature if one of them is that of a group, else empty.
    std::vector<std::optional<GroupPath>> groups;
    // sealed and system: an object with the members of docs/formats.md, "Grammar", in that order
    JsonValue public_part;

    bool applied = true;
    std::optional<std::string> code;  // only if refused
    std::optional<std::string> reason;
    std::optional<std::uint64_t> index;  // of the invalid record
    Effects effects;

    // Not part of the text: the reader has proven an order that names this masked form (mask.h).
    bool is_masked = false;
};

struct Envelope;
// Copies payload and signatures into an open leaf.
void put_envelope(Leaf& leaf, const Envelope& envelope);

// The version of the leaf's text, 1 to 3. Rules 3 and 4 each added what older readers do not know.
std::uint64_t leaf_version(const Leaf& leaf);
std::string to_text(const Leaf& leaf);

// Reads a leaf of at most 1 MiB. Refuses any text that to_text would not write. Does not
// check signatures or the payload of an open leaf (see check_payload).
Result<Leaf> read_leaf(ByteView text);
// Like read_leaf, for a dry run, whose leaf may have no signers.
Result<Leaf> read_simulated_leaf(ByteView text);

// The public key with this id, if the caller knows it.
using KnownKeys = std::function<std::optional<PublicKey>(const KeyId&)>;

// Checks the payload of an open leaf. Its digest, id, type and ledger must match the leaf and
// `ledger`, and signatures by known keys must be valid. Other leaves always pass. A masked payload
// has neither its digest nor its signatures.
Status check_payload(const Leaf& leaf, const Hash& ledger, const KnownKeys& keys);

}  // namespace tanji::ledger
