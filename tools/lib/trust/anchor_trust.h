// The user's trust store for anchors, `anchors.toml` (docs/reference/audit.md): root certificates
// of timestamp authorities, keys of witnesses and seals, contracts on EVM chains, and how many
// independent anchors a receipt needs. Nothing is trusted by default. The file is parsed strictly,
// so a misspelt key cannot silently weaken it.

#pragma once

#include "ledger/log/note.h"
#include "tools/lib/seal/seal.h"

#include <cstddef>
#include <cstdint>
#include <map>
#include <string>
#include <string_view>
#include <vector>

namespace tanji::tools {

// What an anchor proves, given the sources that the user trusts.
enum class AnchorStatus : std::uint8_t {
    proven,     // valid, and from a trusted source
    open,       // the reader still has to compare the hash of a block
    untrusted,  // from a source that the user does not trust
    invalid,
};
// `proven`, `open`, `untrusted`, `invalid`
std::string_view name_of(AnchorStatus standing);

// The contract of a ledger on an EVM chain.
struct TrustedChain {
    std::uint64_t id = 0;
    std::string contract;                   // 0x and 40 hex digits in lower case
    std::string url;                        // JSON-RPC address of a node of the chain; may be empty
    std::map<std::uint64_t, Hash> headers;  // hashes of blocks that the reader trusts
    // blocks after which one is final; 0: the chain says so itself
    std::uint64_t final_blocks = 0;
};

// A witness that shows its newest checkpoints.
struct QueriedWitness {
    ledger::NoteKey key;
    std::string url;  // below it is `<SHA-256 of the origin>/checkpoint`
};

// The anchor sources that the user trusts.
struct AnchorTrust {
    std::string file = {};  // empty: there is no file, and no source is trusted
    // PEM: the roots that certificates of time stamp authorities lead to
    std::string timestamp_roots = {};
    std::vector<ledger::NoteKey> witnesses = {};
    std::vector<QueriedWitness> queried_witnesses = {};  // those of them whose address is known
    std::vector<TrustedChain> chains = {};
    std::size_t require = 0;  // a receipt with fewer proven anchors is not accepted
    std::vector<SealSigner> seal_signers = {};
};

// Reads `file`, or `anchors.toml` in the user's configuration if `file` is empty. No source is
// trusted if that does not exist. Relative names of other files begin at its folder. Unknown keys
// and wrong types are errors that name the line.
AnchorTrust find_anchor_trust(const std::string& file);

}  // namespace tanji::tools
