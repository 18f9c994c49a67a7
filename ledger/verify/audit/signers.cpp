#include "ledger/verify/audit/signers.h"

#include "ledger/base/json_fields.h"
#include "ledger/log/leaf.h"
#include "ledger/log/merkle.h"

#include <algorithm>
#include <set>

namespace tanji::ledger {
namespace {

// Empty if they are of another log: a successor's tree also has the changes of the ledgers before.
std::vector<PolicyVoter> voters_named_in(const Leaf& change, const std::string& origin) {
    std::vector<PolicyVoter> voters;
    for (const JsonValue& row : tanji::list_of(change.public_part, "voters")) {
        const auto log = parse_vkey(row.text_in("log"));
        const auto cosign = parse_vkey(row.text_in("cosign"));
        if (!log || !cosign || log->name != origin) {
            return {};
        }
        voters.push_back({.member = row.text_in("member"), .log = *log, .cosign = *cosign});
    }
    return voters;
}

// A user's policy file may add external witnesses, so only the log keys are compared.
bool has_pinned_policy(const MembershipHistory& claimed, const PinnedPolicy& pinned) {
    const auto& rows = claimed.memberships;
    const auto row = std::ranges::find(rows, pinned.from, &MembershipRow::policy_from);
    return row != rows.end() && std::ranges::is_permutation(
                                    voters_of(claimed, *row).policy.logs(), pinned.policy.logs()
                                );
}

}  // namespace

std::string to_text(const HandoverProof& handover) {
    JsonWriter out;
    out.open_object().member("leaf", handover.leaf).member("proof", handover.proof);
    return out.close_object().take();
}

HandoverProof read_handover(const JsonValue& json) {
    return {.leaf = json.text_in("leaf"), .proof = json.text_in("proof")};
}

const PinnedPolicy& newest_policy(const Pinned& pinned) {
    return *std::ranges::max_element(pinned.policies, {}, &PinnedPolicy::from);
}

KnownVoters voters_of(const MembershipHistory& history, const MembershipRow& row) {
    return {
        .origin = history.origin,
        .min_cosigners = history.min_cosigners,
        .from = row.leaf + 1,
        .policy = Policy::parse(history.policy(row)).value(),
    };
}

bool have_cosigned(const KnownVoters& voters, std::string_view note) {
    const auto checkpoint = checkpoint_in(note);
    if (!checkpoint || checkpoint->origin != voters.origin || checkpoint->size < voters.from) {
        return false;
    }
    const Note parsed = parse_note(note).value();
    std::set<std::string, std::less<>> cosigners;
    for (const Policy::Witness& voter : voters.policy.witnesses()) {
        const auto is_cosignature = [&](const NoteLine& line) {
            return line.is_by(voter.key) && is_good(line, voter.key, parsed.text);
        };
        if (std::ranges::any_of(parsed.lines, is_cosignature)) {
            cosigners.insert(voter.name);
        }
    }
    return voters.policy.satisfied(cosigners);
}

std::optional<KnownVoters> advance(const KnownVoters& voters, const HandoverProof& handover) {
    // A pinned joint policy advances to its new voters by its own leaf.
    const auto proof = parse_log_proof(handover.proof);
    if (!proof || proof->index + 1 < voters.from || !have_cosigned(voters, proof->note)) {
        return std::nullopt;
    }
    const Checkpoint tree = checkpoint_in(proof->note).value();
    const Hash hash = leaf_hash(handover.leaf);
    if (!verify_inclusion(proof->index, tree.size, hash, proof->path, tree.root)) {
        return std::nullopt;
    }
    const auto leaf = read_leaf(handover.leaf);
    if (!leaf || leaf->leaf_class != LeafClass::system || leaf->type != "membership.change") {
        return std::nullopt;
    }
    const std::vector<PolicyVoter> named = voters_named_in(*leaf, voters.origin);
    if (named.empty()) {
        return std::nullopt;
    }
    auto policy = Policy::parse(policy_text(0, 0, named, {}, voters.min_cosigners));
    if (!policy) {
        return std::nullopt;
    }
    return KnownVoters{voters.origin, voters.min_cosigners, proof->index + 1, std::move(*policy)};
}

bool vouch_for(
    KnownVoters voters, std::span<const HandoverProof> handovers, std::string_view note
) {
    for (const HandoverProof& handover : handovers) {
        if (auto next = advance(voters, handover)) {
            if (have_cosigned(voters, note)) {
                return true;
            }
            voters = std::move(*next);
        }
    }
    return have_cosigned(voters, note);
}

Result<Endorsement> endorsement_of(
    const MembershipHistory& claimed,
    std::string_view note,
    std::span<const HandoverProof> handovers,
    const Pinned& pinned,
    const std::optional<Hash>& confirmed_policy
) {
    TRY_ASSIGN(const Checkpoint checkpoint, checkpoint_in(note));
    if (claimed.ledger != pinned.ledger) {
        return refuse(ErrorCode::internal, "the leaf with which this ledger began is missing");
    }
    for (const PinnedPolicy& each : pinned.policies) {
        if (each.from > 0 && each.from <= checkpoint.size && !has_pinned_policy(claimed, each)) {
            return refuse(
                ErrorCode::internal,
                "the log has another history: it lacks the pinned policy from size {}",
                each.from
            );
        }
    }
    const auto voters_in = [&](const PinnedPolicy& each) {
        const TreeSize from = std::max(each.from, claimed.memberships.front().leaf + 1);
        return KnownVoters{pinned.origin, claimed.min_cosigners, from, each.policy};
    };
    const PinnedPolicy& newest = newest_policy(pinned);
    if (checkpoint.size < newest.from) {
        const PinnedPolicy* then = policy_for(pinned, checkpoint.size);
        if (then == nullptr || !have_cosigned(voters_in(*then), note)) {
            return refuse(ErrorCode::internal, "it does not have the quorum of the pinned policy");
        }
        return Endorsement::retired;
    }
    KnownVoters voters = voters_in(newest);
    for (const MembershipRow& row : claimed.memberships) {
        if (row.policy_from() > newest.from && sha256(claimed.policy(row)) == confirmed_policy) {
            voters = voters_of(claimed, row);
        }
    }
    return vouch_for(std::move(voters), handovers, note) ? Endorsement::quorum : Endorsement::none;
}

}  // namespace tanji::ledger
