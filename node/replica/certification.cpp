#include "node/replica/certification.h"

#include "consensus/membership.h"

#include <utility>

#include <fmt/format.h>

namespace tanji::node {
namespace {

constexpr std::uint32_t ticks_per_question = 20;
constexpr std::uint32_t questions_max = 30;
constexpr std::uint32_t ticks_per_reminder = 100;

}  // namespace

Certification::Certification(
    const CosignRounds::Pace& pace,
    CosignerIdentity identity,
    const CosignedHead& last,
    const Ports& ports
)
    : identity_(std::move(identity)),
      ports_(ports),
      rounds_(pace, identity_.log, last.size),
      cosigner_(identity_.name, identity_.log, identity_.cosign, last),
      certificates_(identity_.log) {}

LocalTree Certification::tree() const {
    return {
        .block = head_.block,
        .size = head_.size,
        .row = [this](BlockIndex block) { return ports_.applier.row(block); },
        .root_at =
            [this](TreeSize size) {
                const bool is_newest = size > 0 && size == head_.size;
                return is_newest ? head_.root : ports_.applier.root_at(size);
            },
        .leaf_at = [this](LeafIndex index) { return ports_.applier.leaf_at(index); },
    };
}

Condition Certification::condition() const {
    Condition condition;
    condition.fit = fit_;
    condition.quarantined = halted_;
    condition.faulty = faulty_;
    return condition;
}

void Certification::set_cosigners(CosignerSet cosigner_set, consensus::Membership membership) {
    identity_.cosigner_set = std::move(cosigner_set);
    identity_.membership = std::move(membership);
}

void Certification::restore_certificate(const ledger::CheckpointCertificate& certificate) {
    certificates_.found(certificate, identity_.cosigner_set);
    newest_ = certificate;
    rounds_.certified(certificate.size);
}

void Certification::lead(bool leads) {
    rounds_.lead(leads);
    faulty_.clear();
    offers_.clear();
}

void Certification::applied(const CosignedHead& head, const ledger::BlockHeader& header) {
    may_offer_ = head.size > head_.size && header.claim_size == head_.size &&
                 header.claim_root == head_.root;
    head_ = head;
    rounds_.applied(head);
    const CosignVoter* leader = nullptr;
    for (const CosignVoter& voter : identity_.cosigner_set.voters) {
        if (key_id(voter.log.key) == header.leader && voter.node != identity_.node) {
            leader = &voter;
        }
    }
    if (leader != nullptr && header.claim_index > 0) {
        const auto own = ports_.applier.row(header.claim_index);
        if (own && (own->size != header.claim_size || own->root != header.claim_root)) {
            disagree(leader->node, header.claim_size, header.claim_root);
        }
    }
    const TimeMs now = ports_.clock.now_ms();
    for (const Cosigner::Step& step :
         cosigner_.retry(now, tree(), identity_.cosigner_set, condition())) {
        take(step);
    }
    for (const Certificates::CheckResult& found :
         certificates_.retry(tree(), identity_.cosigner_set)) {
        take(found);
    }
}

void Certification::received(consensus::NodeId from, const CosignRequest& request) {
    take(cosigner_.ask(
        from, request, ports_.clock.now_ms(), tree(), identity_.cosigner_set, condition()
    ));
}

void Certification::received(consensus::NodeId from, const CosignReply& reply) {
    if (reply.round == 0 && identity_.cosigner_set.voter(from) != nullptr) {
        offers_[from] = reply;
        count_offers();
        return;
    }
    const auto offer = offers_.find(from);
    const bool is_repeat = offer != offers_.end() && offer->second.round == reply.round &&
                           offer->second.line == reply.line;
    if (!is_repeat) {
        answered(from, reply);
    }
}

// An offer may arrive before this node has applied the block and opened its round.
void Certification::count_offers() {
    for (auto& [from, offer] : offers_) {
        if (offer.round == 0) {
            offer.round = rounds_.round_of(offer.size, offer.root);
            if (offer.round != 0) {
                answered(from, offer);
            }
        }
    }
}

void Certification::announced(consensus::NodeId leader, BlockIndex block) {
    if (leader == identity_.node) {
        rounds_.announced(block, ports_.clock.now_ms());
    } else if (block == head_.block && std::exchange(may_offer_, false)) {
        const CosignerSet& cosigners = identity_.cosigner_set;
        const CosignVoter* voter = cosigners.voter(leader);
        if (voter != nullptr && cosigners.voter(identity_.node) != nullptr) {
            take(cosigner_.offer(*voter, ports_.clock.now_ms(), tree(), cosigners, condition()));
        }
    }
}

void Certification::received(consensus::NodeId from, const CertificateBroadcast& found) {
    take(certificates_.check(from, found.note, tree(), identity_.cosigner_set));
}

void Certification::received(consensus::NodeId from, const RootQuery& query) {
    ports_.wire.send(from, answer_of(query, tree()));
}

void Certification::received(consensus::NodeId from, const RootReply& reply) {
    if (bisection_ && bisection_->answered(from, reply, tree())) {
        continue_bisection();
    }
}

void Certification::received(consensus::NodeId from, const LeafQuery& query) {
    ports_.wire.send(from, answer_of(query, tree()));
}

void Certification::received(consensus::NodeId from, const LeafReply& reply) {
    if (leaf_search_ && leaf_search_->answered(from, reply, tree())) {
        continue_leaf_search();
    }
}

void Certification::take(const Cosigner::Step& step) {
    if (step.tree_changed) {
        // A node never contradicts what it cosigned. The tree changed because other nodes replaced
        // lost blocks with different ones.
        halt("this node's tree no longer contains what it cosigned");
    } else if (step.head_to_persist) {
        ports_.disk.persist_head(*step.head_to_persist);
    } else if (step.answer) {
        answer(*step.answer);
    }
}

void Certification::answer(const Cosigner::Answer& answer) {
    certificates_.know(answer.good);
    if (answer.to == identity_.node) {
        answered(identity_.node, answer.reply);
    } else {
        ports_.wire.send(answer.to, answer.reply);
    }
}

void Certification::answered(consensus::NodeId from, const CosignReply& reply) {
    const CosignRounds::Heard heard =
        rounds_.answered(from, reply, ports_.clock.now_ms(), identity_.cosigner_set);
    ports_.observer.cosignature(
        from, heard.counted ? "counted" : (reply.code.empty() ? "ignored" : reply.code)
    );
    if (heard.certificate) {
        publish(*heard.certificate);
    }
    if (heard.dissent) {
        disagree(heard.dissent->node, heard.dissent->size, heard.dissent->root);
    }
}

// Stores a certificate of this node's own rounds and sends it to all others.
void Certification::publish(const ledger::CheckpointCertificate& certificate) {
    certificates_.stored(certificate, identity_.cosigner_set);
    persist(certificate);
    broadcast_certificate();
}

void Certification::persist(const ledger::CheckpointCertificate& certificate) {
    newest_ = certificate;
    uncertified_ticks_ = 0;
    ports_.applier.persist(certificate);
}

void Certification::broadcast_certificate() {
    for (const consensus::NodeId node : consensus::members_of(identity_.membership)) {
        if (node != identity_.node) {
            greet(node);
        }
    }
}

// Another node may have missed the newest certificate, and cannot offer a snapshot without it. The
// next one may not come before others have taken that snapshot.
void Certification::rebroadcast_certificate() {
    if (!halted_ && newest_.size < head_.size && ++uncertified_ticks_ % ticks_per_reminder == 0) {
        broadcast_certificate();
    }
}

void Certification::greet(consensus::NodeId node) {
    if (newest_.size > 0) {
        ports_.wire.send(node, CertificateBroadcast{.note = newest_.note});
    }
}

void Certification::take(const Certificates::CheckResult& found) {
    if (found.certificate) {
        persist(*found.certificate);
    }
    if (found.against) {
        accuse(*found.against, found.own_root);
        halt(fmt::format(
            "a certificate of {} leaves has another root than this node's tree", found.against->size
        ));
    }
}

// Writes the evidence. If an older certificate is stored here, the two together prove which keys
// signed both. Without one, the file only shows where the trees differ.
void Certification::accuse(const ledger::CheckpointCertificate& against, const Hash& own_root) {
    ports_.observer.evidence(ledger::WrongRoot{.note = against.note, .header = {}, .root = own_root}
    );
    const auto consistency = [this](TreeSize from, TreeSize to) {
        return ports_.applier.consistency(from, to);
    };
    if (const auto fork = fork_of(newest_, against, tree(), consistency)) {
        ports_.observer.evidence(*fork);
    }
}

void Certification::head_persisted(const CosignedHead& head) {
    for (const Cosigner::Answer& each : cosigner_.marked(head)) {
        answer(each);
    }
}

std::optional<TimeMs> Certification::stored(TreeSize size) {
    rounds_.certified(size);
    const auto began = rounds_.opened_at();
    return began ? std::optional(ports_.clock.now_ms() - *began) : std::nullopt;
}

void Certification::fault_of(const PublicKey& log_key) {
    faulty_.push_back(log_key);
}

void Certification::tick(bool fit) {
    fit_ = fit;
    for (const Cosigner::Step& step :
         cosigner_.retry(ports_.clock.now_ms(), tree(), identity_.cosigner_set, condition())) {
        take(step);
    }
    ask_again();
    rebroadcast_certificate();
}

void Certification::run(bool awaited) {
    if (halted_) {
        return;
    }
    const auto request = rounds_.open(ports_.clock.now_ms(), awaited, identity_.cosigner_set);
    if (!request) {
        return;
    }
    for (const CosignVoter& voter : identity_.cosigner_set.voters) {
        if (voter.node != identity_.node) {
            ports_.wire.send(voter.node, *request);
        }
    }
    received(identity_.node, *request);
    // A round that refreshes a certificate needs new cosignatures.
    std::erase_if(offers_, [&](const auto& each) {
        return each.second.round == 0 && each.second.size <= certified_size();
    });
    count_offers();
}

// The blocks are equal but the roots differ. Finds the first difference, and halts this node if a
// majority disagrees with it.
void Certification::disagree(consensus::NodeId peer, TreeSize size, const Hash& root) {
    ports_.observer.root_mismatch(peer);
    if (size <= head_.size && ports_.applier.root_at(size) == root) {
        return;  // the peer lied: it named the same root
    }
    root_mismatches_.heard(peer, size, root);
    const auto boundary = tree().boundary(size);
    if (!bisection_ && !leaf_search_ && boundary && *boundary > 1) {
        const auto own = ports_.applier.row(*boundary);
        if (own) {
            bisection_.emplace(
                peer,
                1,
                *boundary,
                BlockView{.hash = own->hash, .size = own->size, .root = own->root},
                BlockView{.hash = own->hash, .size = size, .root = root}
            );
            continue_bisection();
        }
    }
    if (root_mismatches_.outvoted(tree(), identity_.membership)) {
        halt("a majority of the voters has another tree than this node");
    }
}

// Repeats a query, because messages may get lost. Gives up on a peer that never answers.
void Certification::ask_again() {
    const bool asks = bisection_ || leaf_search_;
    if (!asks || ++bisection_ticks_ % ticks_per_question != 0) {
        return;
    }
    if (bisection_ticks_ > questions_max * ticks_per_question) {
        bisection_.reset();
        leaf_search_.reset();
    } else if (bisection_ && bisection_->question()) {
        ports_.wire.send(bisection_->peer(), *bisection_->question());
    } else if (leaf_search_ && leaf_search_->question()) {
        ports_.wire.send(leaf_search_->peer(), *leaf_search_->question());
    }
}

void Certification::continue_bisection() {
    bisection_ticks_ = 0;
    if (const auto question = bisection_->question()) {
        ports_.wire.send(bisection_->peer(), *question);
        return;
    }
    if (const auto found = bisection_->result()) {
        const bool is_told = divergence_.leaf && divergence_.peer == bisection_->peer() &&
                             divergence_.block.block == found->block;
        if (is_told) {
            bisection_.reset();
            return;
        }
        divergence_ = {
            .self = identity_.node,
            .own_program = identity_.program,
            .peer = bisection_->peer(),
            .peer_program = {},
            .block = *found,
            .leaf = {},
        };
        bisection_.reset();
        ports_.observer.divergence(to_text(divergence_));
        begin_leaf_search();
    }
}

// Reports the block at once. The differing leaf follows if the other node answers.
void Certification::begin_leaf_search() {
    const FirstDifference& found = divergence_.block;
    const auto before = ports_.applier.row(found.block - 1);
    const bool goes_on =
        before && (before->size < found.own.size || before->size < found.other.size);
    if (found.exact && !found.is_conflict() && goes_on) {
        leaf_search_.emplace(divergence_.peer, before->size, found.own.size, found.other.size);
        continue_leaf_search();
    }
}

void Certification::continue_leaf_search() {
    bisection_ticks_ = 0;
    if (const auto question = leaf_search_->question()) {
        ports_.wire.send(leaf_search_->peer(), *question);
        return;
    }
    divergence_.leaf = leaf_search_->result();
    leaf_search_.reset();
    if (divergence_.leaf) {
        ports_.observer.divergence(to_text(divergence_));
    }
}

void Certification::halt(const std::string& message) {
    if (!std::exchange(halted_, true)) {
        ports_.observer.quarantined(Quarantine::divergent, message);
    }
}

}  // namespace tanji::node
