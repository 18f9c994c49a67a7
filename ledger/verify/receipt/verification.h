// Verifies receipts offline, with only the keys and policies that the verifier has pinned
// (docs/formats.md, "Verification"). It checks the checkpoint's signature and cosignatures, the
// leaf's Merkle inclusion proof (RFC 6962), and each disclosed part against the leaf. A valid
// receipt proves that the entry is in the log, not that it was never revoked.

#pragma once

#include "ledger/base/json.h"
#include "ledger/base/result.h"
#include "ledger/log/leaf.h"
#include "ledger/log/policy.h"
#include "ledger/verify/receipt/receipt.h"

#include <cstdint>
#include <optional>
#include <string>
#include <vector>

namespace tanji::ledger {

// One successful check, with a short explanation.
struct Step {
    std::string name;
    std::string detail;
    std::optional<std::size_t> part;  // the index of the receipt's part that this step verified
};

struct Verdict {
    Finality finality = Finality::committed;
    Checkpoint checkpoint;
    std::vector<std::string> cosigners;  // with a valid signature, named as in the policy
    std::uint64_t cosigned_at = 0;       // Unix seconds; 0 if there are none
    std::vector<std::string> uncounted;  // as in NoteVerdict
    Leaf leaf;
    std::vector<Step> steps;
};

// Verifies a receipt. If any check fails, the receipt is refused. `reason` names the failed check:
// ledger, proof, note, origin, policy, signature, log, path, leaf, genesis, payload or part.
// `pointer` says which part.
Result<Verdict> verify_receipt(const Receipt& receipt, const Pinned& pinned, const KnownKeys& keys);

// Verifies both receipts, that the attestation is for this batch, and that the allocation is for
// the record's account.
Result<std::vector<Verdict>> verify_certificate(
    const Certificate& certificate, const Pinned& pinned, const KnownKeys& keys
);

// Verifies a tlog-proof for a leaf that the caller already has.
Result<Verdict> verify_log_proof(
    ByteView proof, ByteView leaf, const Pinned& pinned, const KnownKeys& keys
);

// Proofs that a record was revoked later and no longer counts.

// Whether the leaf removes the record from its batch. A revocation does so if it names the record
// or the whole batch. An attestation does so if it excludes the record or rejects the batch.
bool removes_record(const Leaf& leaf, const CommandId& batch, std::uint64_t record);

struct Revocation {
    Verdict receipt;     // of the leaf that revokes
    std::string reason;  // false_data, double_counted, wrong_method, consent, other
};

// Verifies the member `revocations` of a file. It holds the receipts of the leaves that revoked a
// record. Each must be valid and must revoke a record that is shown in `shown`, the receipt of the
// batch in the same file. An empty result does not prove that the record still counts, because the
// record may have been revoked after the file was written. REQUIRES: `submitted` is the verdict of
// verify_receipt on `shown`.
Result<std::vector<Revocation>> verify_revocations(
    const JsonValue& file,
    const Receipt& shown,
    const Verdict& submitted,
    const Pinned& pinned,
    const KnownKeys& keys
);

}  // namespace tanji::ledger
