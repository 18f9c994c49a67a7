#include "node/snapshot/offer.h"

#include "ledger/log/block.h"
#include "ledger/log/merkle.h"
#include "node/replica/forwarding.h"

#include <algorithm>
#include <utility>

#include <fmt/format.h>

namespace tanji::node {
namespace {

Status check_header(
    const ManifestReply& offer,
    const ledger::SnapshotManifest& manifest,
    const CosignerSet& cosigner_set
) {
    const auto header = ledger::decode_header(offer.header);
    const bool same = header && header->index == manifest.block &&
                      header->ledger == manifest.ledger &&
                      ledger::hash_of(*header) == manifest.block_hash;
    if (!same) {
        return refuse(ErrorCode::internal, "its header belongs to another block");
    }
    if (header->kind == ledger::BlockKind::genesis) {
        // Nobody signs the first block of a ledger. The voters vouch for it with the manifest.
        return header->index == cosigner_set.first_block
                   ? Status{}
                   : refuse(ErrorCode::internal, "its header is of another ledger's start");
    }
    // Its leader may have left since.
    const ledger::NoteKey* proposer_key =
        cosigner_set.proposer_key(header->leader, header->membership);
    return proposer_key != nullptr && ledger::verify_header(*header, proposer_key->key)
               ? Status{}
               : refuse(ErrorCode::internal, "no voter signed its header");
}

bool has_quorum(const Result<ledger::NoteVerdict>& verdict) {
    return verdict && verdict->finality == ledger::Finality::certified;
}

Status check_tree(
    const ManifestReply& offer,
    const ledger::SnapshotManifest& manifest,
    const CosignerSet& cosigner_set
) {
    const auto verdict = ledger::check_note(offer.note, cosigner_set.pinned);
    if (!has_quorum(verdict) || verdict->checkpoint.size < manifest.size) {
        return refuse(ErrorCode::internal, "no certificate covers its tree");
    }
    return ledger::verify_consistency(
        manifest.size, verdict->checkpoint.size, manifest.root, verdict->checkpoint.root, offer.path
    );
}

constexpr TimeMs ask_ms = 60'000;
constexpr TimeMs ask_unconfirmed_ms = 1'000;
// Nodes write their snapshots at different speeds, and some are restarted.
constexpr TimeMs timeout_ms = 600'000;

}  // namespace

std::optional<ledger::CheckpointCertificate> covering_certificate(
    const ledger::View& view, TreeSize size
) {
    std::optional<ledger::CheckpointCertificate> first = view.certificate();
    if (!first || first->size < size) {
        return std::nullopt;
    }
    for (TreeSize none_below = size; none_below < first->size;) {
        const TreeSize middle = none_below + (first->size - none_below + 1) / 2;
        const auto before = view.certificates(middle, 1);
        if (!before.empty() && before.front().size >= size) {
            first = before.front();
        } else {
            none_below = middle;
        }
    }
    return first;
}

std::optional<ManifestReply> offer_of(
    const ledger::SnapshotManifest& manifest, Bytes header, const ledger::View& view
) {
    const auto covering = covering_certificate(view, manifest.size);
    if (!covering) {
        return std::nullopt;
    }
    return ManifestReply{
        .block = manifest.block,
        .manifest = encode_manifest(manifest),
        .header = std::move(header),
        .note = covering->note,
        .path = view.consistency(manifest.size, covering->size),
        .newest = view.certificate()->note,
    };
}

std::optional<ManifestReply> offer_of(
    const SnapshotFolder& folder, const ledger::SnapshotManifest& manifest, const ledger::View& view
) {
    auto header = folder.header(manifest.block);
    return header ? offer_of(manifest, std::move(*header), view) : std::nullopt;
}

// Both certificates count. After a node has left, fewer voters make one. If all of them signed the
// newest one, it is also valid by the rule from before.
bool is_certified_by(const std::string& note, const CosignerSet& cosigner_set) {
    return has_quorum(ledger::check_note(note, cosigner_set.pinned));
}

bool is_of_unknown_voters(const ManifestReply& offer, const CosignerSet& cosigner_set) {
    const auto manifest = ledger::decode_manifest(offer.manifest);
    const bool is_newer = manifest && manifest->membership > cosigner_set.membership;
    const auto is_by_known = [&](const auto& note) { return is_certified_by(note, cosigner_set); };
    return is_newer ||
           (!offer.newest.empty() && !(is_by_known(offer.note) && is_by_known(offer.newest)));
}

Result<ledger::SnapshotManifest> check_offer(
    const ManifestReply& offer, const CosignerSet& cosigner_set
) {
    const auto manifest = ledger::decode_manifest(offer.manifest);
    if (!manifest || manifest->block != offer.block ||
        manifest->ledger != cosigner_set.pinned.ledger) {
        return refuse(ErrorCode::internal, "it is not a manifest of this ledger");
    }
    if (manifest->membership > cosigner_set.membership) {
        return refuse(
            ErrorCode::internal, "its membership {} is not known here", manifest->membership
        );
    }
    TRY(check_header(offer, *manifest, cosigner_set));
    TRY(check_tree(offer, *manifest, cosigner_set));
    return *manifest;
}

bool may_vouch(
    const CosignerSet& cosigner_set,
    const std::set<consensus::NodeId>& named,
    consensus::NodeId self
) {
    const auto& voters = cosigner_set.voters;
    const auto names_it = [&](const CosignVoter& voter) { return named.contains(voter.node); };
    const auto count = static_cast<std::size_t>(std::ranges::count_if(voters, names_it));
    const bool is_half = 2 * count == voters.size() && cosigner_set.voter(self) != nullptr;
    return is_half || 2 * count > voters.size();
}

void SharedSnapshots::tick(TimeMs now) {
    if (!is_over(ask_at_, now)) {
        return;
    }
    shared_at_ = shared_at_ == 0 ? now : shared_at_;
    // The answers to the last questions.
    const bool is_shared = stored_.empty() || std::ranges::any_of(stored_, [&](const auto& each) {
                               return is_confirmed(each.first);
                           });
    if (is_shared) {
        shared_at_ = now;
    }
    are_shared_ = now - shared_at_ < timeout_ms;
    stored_.clear();
    named_.clear();
    const auto kept = dependencies_.kept();
    for (const ledger::SnapshotManifest& manifest : kept) {
        stored_.emplace(ledger::digest_of(manifest), manifest.block);
        for (const CosignVoter& voter : dependencies_.cosigner_set.voters) {
            if (voter.node != dependencies_.self) {
                dependencies_.send(voter.node, ManifestQuery{.block = manifest.block});
            }
        }
    }
    note_confirmed();  // a sole voter needs no answer
    const bool is_unconfirmed = !kept.empty() && kept.front().block > newest_confirmed_;
    ask_at_ = now + (is_unconfirmed ? ask_unconfirmed_ms : ask_ms);
}

bool SharedSnapshots::is_confirmed(const Hash& digest) {
    named_[digest].insert(dependencies_.self);
    return may_vouch(dependencies_.cosigner_set, named_[digest]);
}

void SharedSnapshots::note_confirmed() {
    for (const auto& [digest, block] : stored_) {
        if (block > newest_confirmed_ && is_confirmed(digest)) {
            newest_confirmed_ = block;
        }
    }
}

void SharedSnapshots::received(consensus::NodeId from, const ManifestReply& offer) {
    const Hash digest = sha256(offer.manifest);
    if (stored_.contains(digest)) {
        named_[digest].insert(from);
        note_confirmed();
    }
}

std::string CatchUpOptions::snapshot_obstacle() const {
    if (!chain_fault.empty()) {
        return "the decisions do not lead from genesis to the present nodes: " + chain_fault;
    }
    if (!are_shared) {
        return "for ten minutes, too few voters have had the same snapshot as this node";
    }
    return can_offer ? "" : "no certificate covers a snapshot here";
}

std::string CatchUpOptions::warning() const {
    const std::string why = snapshot_obstacle();
    if (!is_possible()) {
        return "no new node can join by this one, because block 1 is deleted here: " + why;
    }
    // A young ledger has no snapshot yet.
    if (!why.empty() && can_offer) {
        return "new nodes can join only while this node keeps block 1: " + why;
    }
    return {};
}

}  // namespace tanji::node
