#include "node/savings_signer.h"

#include "ledger/history/horizon.h"
#include "node/replica/cosigner_set.h"

#include <algorithm>
#include <utility>

namespace tanji::node {
namespace {

// Members sign the log as it was at the end of each period of ledger time. So they choose the same
// size without asking each other.
constexpr TimeMs period_ms = 20'000;
// How long a node waits for the last blocks of a period, and how much clocks may differ.
constexpr TimeMs late_ms = 10'000;
// After a start the whole log is read. These take about a tenth of a second.
constexpr LeafIndex leaves_a_second = 50'000;
constexpr std::size_t signatures_waiting_max = 64;

// The size of the tree after the last block before `until`. Many blocks can be later, if ledger
// time is ahead of the clock. Blocks without a row are behind the history horizon.
TreeSize size_before(const ledger::View& view, TimeMs until) {
    TreeSize size = horizon_of(view).cursor;
    BlockIndex last = 0;  // known to be before it
    BlockIndex later = view.head().block + 1;
    while (last + 1 < later) {
        const BlockIndex middle = last + (later - last) / 2;
        const auto row = view.block(middle);
        const bool is_before = !row || row->time < until;
        (is_before ? last : later) = middle;
        size = is_before && row ? std::max(size, row->size) : size;
    }
    return size;
}

}  // namespace

SavingsSigner::SavingsSigner(Dependencies dependencies)
    : parts_(std::move(dependencies)),
      savings_(parts_.genesis, ledger::earlier_in(parts_.view)) {}

void SavingsSigner::tick() {
    if (worker_.waiting() == 0) {
        worker_.post([this] { work(); });
    }
}

void SavingsSigner::work() {
    const TimeMs until = (parts_.now() - late_ms) / period_ms * period_ms;
    if (until == signed_until_) {
        return;
    }
    const auto view = parts_.view();
    const TreeSize size = size_before(*view, until);
    const LeafIndex end = std::min(size, read_ + leaves_a_second);
    for (; read_ < end; ++read_) {
        const auto text = view->leaf_text(read_);  // pruned leaves change no sum
        if (text && ledger::Savings::may_change(*text)) {
            savings_.add(*ledger::read_leaf(*text));
        }
    }
    // Only what is certified can never change any more.
    const auto& certificate = view->certificate();
    if (size == 0 || read_ != size || !certificate || certificate->size < size) {
        return;
    }
    signed_until_ = until;
    sign(*view, size);
}

// The signature is sent in every period, because a node may have missed it.
void SavingsSigner::sign(const ledger::View& view, TreeSize size) {
    if (draft_.size != size) {
        const auto last = view.leaf_text(size - 1);  // if pruned, it is the horizon's leaf
        const TimeMs time = last ? ledger::read_leaf(*last)->time : horizon_of(view).time;
        if (agreed_2_ && agreed_2_->size != draft_.size) {
            agreed_2_ = nullptr;
        }
        draft_2_ = {.size = size, .texts = savings_.texts_2(size, time), .signatures = {}};
        draft_ = {.size = size, .texts = savings_.texts(size, time), .signatures = {}};
        const std::string& sums = draft_.texts.sums;
        heard_[parts_.self] = {
            .size = size,
            .digest = sha256(sums),
            .signature = parts_.cosign.sign(ledger::savings_message(sums)),
            .digest_2 = sha256(draft_2_.texts.sums),
            .signature_2 = parts_.cosign.sign(ledger::savings_message(draft_2_.texts.sums)),
        };
        settle();
    }
    for (const ledger::NodeRow& node : view.membership_history().nodes) {
        if (node.node != parts_.self) {
            parts_.send(node.node, heard_.at(parts_.self));
        }
    }
}

void SavingsSigner::heard(consensus::NodeId from, const SavingsSigned& message) {
    if (worker_.waiting() >= signatures_waiting_max) {
        return;  // it comes again
    }
    worker_.post([this, from, message] {
        heard_[from] = message;
        if (message.size > 0 && draft_.size == message.size) {  // 0: no draft yet
            settle();
        }
    });
}

// Publishes this node's sums once enough members have signed the same.
void SavingsSigner::settle() {
    const ledger::MembershipHistory membership_history = parts_.view()->membership_history();
    const ledger::Pinned pinned = cosigner_set_of(membership_history).pinned;
    const ledger::PinnedPolicy* policy = ledger::policy_for(pinned, draft_.size);
    if (policy == nullptr) {
        return;
    }
    auto made = std::make_shared<ledger::SignedSavings>(draft_);
    auto made_2 = std::make_shared<ledger::SignedSavings>(draft_2_);
    const SavingsSigned& own = heard_.at(parts_.self);
    for (const ledger::Policy::Witness& witness : policy->policy.witnesses()) {
        const auto node = std::ranges::find(
            membership_history.nodes, to_vkey(witness.key), &ledger::NodeRow::cosign
        );
        const auto said =
            node != membership_history.nodes.end() ? heard_.find(node->node) : heard_.end();
        if (said == heard_.end() || said->second.size != draft_.size) {
            continue;
        }
        const SavingsSigned& theirs = said->second;
        if (theirs.digest == own.digest) {
            made->signatures.emplace(witness.name, theirs.signature);
        }
        if (theirs.digest_2 == own.digest_2) {
            made_2->signatures.emplace(witness.name, theirs.signature_2);
        }
        if (theirs.digest == own.digest && theirs.digest_2 == own.digest_2) {
            differing_.erase(node->node);
        } else if (differing_.insert(node->node).second) {
            parts_.differs(node->node);
        }
    }
    if (has_quorum(*made_2, pinned)) {
        agreed_2_ = made_2;
    }
    // Version 2 can reach its quorum a moment later. Until then, readers get the previous one.
    made->version_2 = agreed_2_ ? agreed_2_ : made_2;
    if (has_quorum(*made, pinned)) {
        const std::lock_guard lock(mutex_);
        newest_ = std::move(made);
    }
}

std::shared_ptr<const ledger::SignedSavings> SavingsSigner::newest() const {
    const std::lock_guard lock(mutex_);
    return newest_;
}

}  // namespace tanji::node
