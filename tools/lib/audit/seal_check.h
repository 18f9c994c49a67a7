// Seals for their readers: `tanji receipt --sealed` adds a seal and an SM3 path from each signer's
// mirror, `tanji verify` checks them offline, and `tanji audit` recomputes a mirror's SM3 root. All
// fail as unproven if a seal is malformed or wrong. A seal counts only if the user lists its key.

#pragma once

#include "ledger/verify/receipt/receipt.h"
#include "tools/lib/audit/log_tree.h"
#include "tools/lib/client/check_context.h"
#include "tools/lib/seal/sm3_tree.h"
#include "tools/lib/trust/anchor_trust.h"

namespace tanji::tools {

// A seal that matches its leaves. It is `untrusted` if the user lists no key of its signer.
struct CheckedSeal {
    AnchorStatus standing = AnchorStatus::untrusted;
    TreeSize size = 0;
};
using CheckedSeals = std::map<std::string, CheckedSeal>;  // by signer

// Writes the member "seals", unless there are none.
void write_seals(JsonWriter& out, const CheckedSeals& seals);

// The JSON receipt with the seals of its leaf and of its attestation's. Fails as uncertified if a
// signer has not sealed them yet.
std::string with_seals(const CheckContext& tool, const AnchorTrust& trust, const std::string& text);

// Checks the member "seals" of a file with these verified leaves. Each signer must cover them all.
CheckedSeals check_seals(
    const std::string& text,
    const std::map<LeafIndex, ByteView>& leaves,
    const ledger::Pinned& pinned,
    const AnchorTrust& trust
);

// Compares a log with the seal that it serves, if any.
class SealAudit {
public:
    // Call it before the checkpoint is read, so that the log covers the seal.
    void read(AuditSource& source);
    // How many leaves take() needs.
    TreeSize size() const { return seal_ ? seal_->checkpoint.size : 0; }
    // Takes the SM3 hash of the last leaf of `plain`.
    void take(const Hash& leaf, const ledger::TreeBuilder& plain);
    // A required seal that the source lacks is `open`. Fails if the source is that signer's mirror.
    CheckedSeals finish(
        const ledger::Pinned& pinned, const AnchorTrust& trust, std::string_view source
    ) const;

private:
    std::optional<Seal> seal_;
    Sm3Tree tree_;
};

}  // namespace tanji::tools
