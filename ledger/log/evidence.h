// Proofs of misbehaviour (`tanji/evidence@v1`): signed statements that an honest key never makes,
// such as a leader's equivocation, a fork of the log (split view) or an invalid command in a block.
// They make the signers accountable, because a third party can check them offline with the public
// keys. Only an accusation that depends on execution needs a replay of the log.

#pragma once

#include "ledger/base/bytes.h"
#include "ledger/base/result.h"
#include "ledger/log/block.h"
#include "ledger/log/note.h"

#include <functional>
#include <optional>
#include <span>
#include <string>
#include <string_view>
#include <variant>
#include <vector>

namespace tanji::ledger {

inline constexpr std::size_t evidence_bytes_max = std::size_t{1} << 20U;

// Two blocks that one leader signed for the same ledger, term and index. hash(a) < hash(b).
struct BlockFork {
    BlockHeader a;
    BlockHeader b;
};
// Puts the header with the smaller hash first, as the file requires.
BlockFork fork_between(const BlockHeader& one, const BlockHeader& other);

// Two checkpoints of one log that cannot both be right, because neither tree is a prefix of the
// other.
struct CheckpointFork {
    std::string a;  // signed notes, byte for byte; size(a) <= size(b)
    std::string b;
    // Only if the sizes differ: the root that the tree of b had at size(a), and the proof of it.
    std::optional<Hash> prefix_root;
    std::vector<Hash> prefix_proof;
};

// A signed root that differs from the root of re-execution. The file alone is only an accusation:
// proving it takes a replay of the log.
struct WrongRoot {
    std::string note;                   // a signed checkpoint; empty if `header` is set
    std::optional<BlockHeader> header;  // a block header that claims the root
    Hash root;                          // the root of re-execution at that size
};

// A command that an honest leader never puts into a block, with the proof that it is in one.
struct LeaderFault {
    BlockHeader header;
    std::uint32_t index = 0;  // position of the command in the block
    Bytes command;            // as it is stored
    std::vector<Hash> path;   // from the command to the header's body_root
    std::string code = {};    // error code of the failed check, such as `signature_invalid`
    std::vector<PublicKey> keys = {};  // the signers' keys, only for signature_invalid
};

// Two certified trees with different leaves at one index. A receipt and a certified tree that
// excludes it show this. The proofs are tlog-proof@v1 without the extra line.
struct CertificateConflict {
    std::string a;
    Hash leaf_a;  // leaf hash
    std::string b;
    Hash leaf_b;
};

// What a node signs with its log key when it votes for that node as the leader of a term.
Bytes vote_message(const Hash& ledger, std::uint64_t term, std::uint64_t candidate);

// One node's votes for two candidates in one term.
struct DoubleVote {
    struct Vote {
        std::uint64_t candidate = 0;
        Signature signature;
    };
    Hash ledger;
    std::uint64_t term = 0;
    KeyId voter;  // its log key
    Vote a;
    Vote b;
};

using Evidence = std::
    variant<BlockFork, CheckpointFork, WrongRoot, LeaderFault, CertificateConflict, DoubleVote>;

// `block-fork`, `checkpoint-fork`, `wrong-root`, `leader-fault`, `certificate-conflict`,
// `double-vote`
std::string_view kind_of(const Evidence& evidence);

std::string to_text(const Evidence& evidence);
// Reads strictly, and at most 1 MiB.
Result<Evidence> read_evidence(ByteView json);

// `<kind>-<16 hex digits of the text's SHA-256>.json`
std::string file_name(const Evidence& evidence);

// Returns the code of the first check that the command fails, or an empty text if it passes. Only
// checks that need no ledger state are done. The caller supplies this function because this folder
// does not know the rules.
using CommandTest = std::function<std::string(const LeaderFault& fault)>;

// Returns the known keys that the evidence convicts, at least one. Refuses evidence that proves
// nothing. The refusal has the reason `replay` if only the log can decide: for every wrong-root,
// and for a leader-fault without `test`. Signatures by unknown keys are ignored, but one invalid
// signature by a known key makes the evidence invalid.
Result<std::vector<NoteKey>> convict(
    const Evidence& evidence, std::span<const NoteKey> known, const CommandTest& test = {}
);

// The known keys that signed the root. They are guilty if re-execution gives `root`.
Result<std::vector<NoteKey>> accused(const WrongRoot& wrong, std::span<const NoteKey> known);

// The log that the evidence is about. Block headers name the ledger, and checkpoints name the
// origin, so one of the two is empty.
struct EvidenceSubject {
    std::string origin;
    Hash ledger;
};
EvidenceSubject subject_of(const Evidence& evidence);

}  // namespace tanji::ledger
