// The rule that decides whose signatures count: only a quorum of the newest pinned voters, or a
// person, can tell a verifier about new voters. It resembles TUF's root rotation, and skips steps
// as CometBFT's light client does. Whoever can move a pin could already forge a receipt under it.
// A replay of governance is weaker, because the source of a log chooses its leaves and their times.
//
// All functions are pure. api/js/src/proof/signers.ts has the same rule, and both are tested
// with tests/vectors/signers.json.

#pragma once

#include "ledger/base/json.h"
#include "ledger/governance/membership.h"
#include "ledger/log/policy.h"

#include <cstdint>
#include <optional>
#include <span>
#include <string>
#include <string_view>
#include <vector>

namespace tanji::ledger {

// A hand-over certificate: a `membership.change` leaf, in a checkpoint that a quorum of the voters
// before it has cosigned. Untrusted until advance() has accepted it.
struct HandoverProof {
    std::string leaf;
    std::string proof;  // tlog-proof@v1
};
// {"leaf","proof"}. A missing member reads as empty, and then proves nothing.
std::string to_text(const HandoverProof& handover);
HandoverProof read_handover(const JsonValue& json);

// The newest voters that a verifier knows.
struct KnownVoters {
    std::string origin;
    std::uint64_t min_cosigners = 0;  // from the genesis file
    TreeSize from = 0;                // the size of the first tree with the leaf that named them
    Policy policy;
};
// REQUIRES: `row` is one of `history`.
KnownVoters voters_of(const MembershipHistory& history, const MembershipRow& row);

// Whether their quorum has cosigned the checkpoint. Unlike check_note(), this needs no known log
// signature, which a large certificate may have dropped, and the claimed size selects no policy.
bool have_cosigned(const KnownVoters& voters, std::string_view note);

// The voters that the leaf names, which for a joint phase are the new ones. Nothing unless `voters`
// have cosigned it, or if it is older than they are.
std::optional<KnownVoters> advance(const KnownVoters& voters, const HandoverProof& handover);

// Whether these voters have cosigned the checkpoint, or any to whom the certificates lead in the
// given order.
bool vouch_for(KnownVoters voters, std::span<const HandoverProof> handovers, std::string_view note);

// What a person has decided: the setting `confirmed_policy`.
struct Confirmation {
    std::optional<Hash> policy = {};  // the SHA-256 of a policy's text
};

// Why the memberships in a log count.
enum class Endorsement : std::uint8_t {
    quorum,   // of the newest pinned voters, or of those that a person has confirmed
    retired,  // the log ends before the newest pinned policy, so it only verifies stored receipts
    none,     // only the replay supports them, so a person decides
};

// Applies the rule to `claimed`, which was replayed from leaves in the checkpoint of `note`.
// Refuses a history of another ledger, or one that lacks a pinned policy. REQUIRES: `pinned` has a
// policy.
Result<Endorsement> endorsement_of(
    const MembershipHistory& claimed,
    std::string_view note,
    std::span<const HandoverProof> handovers,
    const Pinned& pinned,
    const std::optional<Hash>& confirmed_policy = {}
);

// REQUIRES: `pinned` has a policy.
const PinnedPolicy& newest_policy(const Pinned& pinned);

// Whether this joint phase changes the voters, and not only the learners.
inline bool needs_handover(const Membership& membership) {
    return membership.is_joint() && membership.voters != membership.old_voters;
}

}  // namespace tanji::ledger
