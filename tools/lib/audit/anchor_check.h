// Fetches, saves and verifies anchors, the external proofs that a checkpoint existed at some time:
// RFC 3161 timestamps, witness cosignatures, and state proofs of or references to a contract on an
// EVM chain. An anchor is proven only if the user trusts its source (anchor_trust.h). A timestamp
// also needs a certificate that has not expired, a chain anchor a final block, and a reference the
// confirmation of the chain node that the user names.

#pragma once

#include "ledger/anchor/anchor.h"
#include "ledger/anchor/evm_client.h"
#include "ledger/base/json.h"
#include "tools/lib/audit/log_tree.h"
#include "tools/lib/client/check_context.h"
#include "tools/lib/trust/anchor_trust.h"

#include <cstdint>
#include <filesystem>
#include <string>
#include <string_view>
#include <vector>

namespace tanji::tools {

struct CheckedAnchor {
    ledger::Anchor anchor;
    AnchorStatus standing = AnchorStatus::invalid;
    TimeMs time = 0;             // the checkpoint existed before; 0 unless a proof covers it
    std::string who = {};        // the outsider, as the proof names it; may be empty
    std::string message = {};    // what it proves, or why not
    bool is_unanswered = false;  // a reference is open because the chain's node did not answer
};

// Checks the proof of an anchor. It does not check that the members signed its note. Asks a node of
// the chain if the trust file names one, and otherwise needs no network. The message is in the
// tool's language and contains no name or time that the proof does not cover.
CheckedAnchor check_anchor(
    const CheckContext& tool, ledger::Anchor anchor, const AnchorTrust& trust
);

// {"kind","standing","size","time","sentence"}; `time` is null unless a proof covers it.
void write(JsonWriter& out, const CheckedAnchor& checked);

// The node that the user's file names for this chain. REQUIRES: it names one.
ledger::EvmClient chain_node_of(const CheckContext& tool, const TrustedChain& chain);

struct BlockFinality {
    AnchorStatus standing = AnchorStatus::open;
    std::string why = {};  // for `open`: a reason, or empty if no node was asked
};

// Whether the chain has this block and will keep it, according to the block hashes or the chain
// node in the trust file. `open` if that is not known yet, `invalid` if the chain has another block
// with that number.
BlockFinality finality_of(
    const CheckContext& tool, const TrustedChain& chain, std::uint64_t block, const Hash& hash
);

struct NamedAnchor {
    std::string name;  // of its file
    ledger::Anchor anchor;
};

// A signed checkpoint without an anchor.
struct NamedNote {
    std::string name;  // where it is
    std::string note;
};

struct SavedFiles {
    std::vector<NamedAnchor> anchors;
    std::vector<NamedNote> notes;  // of receipts without anchors
};

// Reads the files `*.json` of a folder. Each is an anchor, a receipt or a certificate. Fails if
// another file is among them.
SavedFiles read_saved_files(const std::filesystem::path& folder);

// The anchors that a node, a mirror or a saved copy has. None if it is of a release without them.
// Each is copied to the folder `copy`, unless that is empty.
std::vector<NamedAnchor> served_anchors(
    AuditSource& source, const std::string& name, const std::filesystem::path& copy
);

// The newest anchor by each outsider.
std::vector<NamedAnchor> newest_anchors(AuditSource& source, const std::string& name);

// Saves an anchor under the name that a node gives it, unless it is there already.
void save_anchor(const std::filesystem::path& folder, const ledger::Anchor& anchor);

// The newest checkpoint that a witness has cosigned for the log of that origin. The witness itself
// is asked, so the members cannot hide it.
NamedAnchor newest_of_witness(
    const CheckContext& tool, const QueriedWitness& witness, const std::string& origin
);

// Stamped bytes and the answer of the time stamp authority, as two files for `openssl ts -verify`.
struct StampFiles {
    std::string data_name;
    std::string data;
    std::string response_name;
    std::string response;  // a TimeStampResp
    TimeMs time = 0;
};

// The first pair stamps the note of the anchor, and each later one renews the pair before. Names
// begin with the anchor's id. Verifies nothing. REQUIRES: the anchor is a time stamp.
std::vector<StampFiles> stamp_files(const ledger::Anchor& anchor);

// The commands that verify them with the certificates in `roots`. Names begin with `folder`.
std::vector<std::string> openssl_commands(
    const std::vector<StampFiles>& stamps, const std::string& folder, const std::string& roots
);

}  // namespace tanji::tools
