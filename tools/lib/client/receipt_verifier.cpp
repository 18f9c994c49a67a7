#include "tools/lib/client/receipt_verifier.h"

#include "ledger/base/crypto.h"
#include "ledger/log/command.h"
#include "ledger/log/merkle.h"
#include "tools/lib/client/proven_result.h"

#include <algorithm>
#include <chrono>

namespace tanji::tools {
namespace {

constexpr std::size_t remembered_checkpoints = 64;
// How long a thread waits for another one that follows the membership, before it does so itself.
constexpr std::chrono::seconds following_wait{1};

[[noreturn]] void fail_other_ledger() {
    fail(Cause::unavailable, tr("the node serves another ledger than the pinned one"));
}

// No reply and an error reply are the same here: they prove nothing, and they disprove nothing.
template <typename Run>
auto unproven_or_unavailable(const Run& run) {
    auto result = try_call(run);
    if (!result && result.error().cause != Cause::unproven) {
        result.error().cause = Cause::unavailable;
    }
    return unwrap(std::move(result));
}

// A refusal has its outcome as a member. For other replies that member is a word.
const JsonValue& outcome_in(const JsonValue& reply) {
    const JsonValue* outcome = reply.find("outcome");
    // NOLINTNEXTLINE(bugprone-return-const-ref-from-parameter): callers hold the reply
    return outcome != nullptr && outcome->object() != nullptr ? *outcome : reply;
}

JsonValue fetch_receipt(const CommandId& id, const GetText& get) {
    const std::string target = fmt::format("/v1/commands/{}/receipt?until=certified", id.hex());
    return unproven_or_unavailable([&] {
        return unwrap(Cause::unavailable, parse_tolerant_json(get(target)));
    });
}

// The receipt that belongs to a reply, which may be that receipt itself.
JsonValue receipt_for(const JsonValue& reply, const CommandId& id, const GetText& get) {
    const JsonValue& outcome = outcome_in(reply);
    const JsonValue* enclosed = outcome.find("receipt");
    if (enclosed != nullptr && flag_of(*enclosed, "certified")) {
        return *enclosed;
    }
    if (reply.find("proof") != nullptr || !flag_of(outcome, "certified")) {
        return reply;
    }
    auto fetched = try_call([&] { return fetch_receipt(id, get); });
    if (!fetched && fetched.error().code == "not_found") {
        fail(Cause::unproven, tr("the node calls the command certified, but has no receipt of it"));
    }
    return unwrap(std::move(fetched));
}

bool contradicts(const JsonValue& reply, const ledger::Leaf& leaf) {
    const std::string said = outcome_in(reply).text_in("outcome");
    return !said.empty() && (said != (leaf.applied ? "applied" : "refused") ||
                             reply.text_in("code") != leaf.code.value_or(""));
}

}  // namespace

bool claims_leaf(const JsonValue& reply) {
    return outcome_in(reply).find("leaf_index") != nullptr || reply.find("leaf_index") != nullptr;
}

ReceiptVerifier::ReceiptVerifier(ledger::Pinned pinned, std::optional<ledger::Genesis> genesis)
    : ledger_(pinned.ledger),
      genesis_(genesis ? std::make_shared<ledger::Genesis>(std::move(*genesis)) : nullptr),
      pinned_(std::make_shared<ledger::Pinned>(std::move(pinned))) {}

void ReceiptVerifier::restore(std::string policies, FollowOptions options) {
    const std::scoped_lock guard(mutex_);
    proven_policies_ = std::move(policies);
    options_ = std::move(options);
    if (genesis_) {
        pin_proven_policies();
    }
}

// REQUIRES: mutex_ and genesis_.
void ReceiptVerifier::pin_proven_policies() {
    ledger::Pinned pinned = pinned_by(*genesis_);
    if (!proven_policies_.empty()) {
        pinned.policies =
            unwrap(Cause::unavailable, ledger::read_policy_file(proven_policies_)).policies;
    }
    pinned_ = std::make_shared<ledger::Pinned>(std::move(pinned));
    certified_.clear();
}

std::string ReceiptVerifier::proven_policies() {
    const std::scoped_lock guard(mutex_);
    return proven_policies_;
}

// REQUIRES: genesis() has returned.
TreeSize ReceiptVerifier::newest_policy_from() {
    const std::scoped_lock guard(mutex_);
    return ledger::newest_policy(*pinned_).from;
}

void ReceiptVerifier::refresh(const GetText& get) {
    unproven_or_unavailable([&] {
        genesis(get);
        const auto theirs =
            unwrap(Cause::unavailable, ledger::read_policy_file(get("/log/policy")));
        if (theirs.policies.back().from > newest_policy_from()) {
            follow(get);
        }
    });
}

std::shared_ptr<const ledger::Genesis> ReceiptVerifier::genesis(const GetText& get) {
    if (const std::scoped_lock guard(mutex_); pinned_) {
        return genesis_;
    }
    const std::string file = unproven_or_unavailable([&] { return get("/v1/genesis"); });
    if (sha256(file) != ledger_) {
        fail_other_ledger();
    }
    ledger::Genesis read = unwrap(Cause::unavailable, ledger::read_genesis(file));
    const std::scoped_lock guard(mutex_);
    if (!pinned_) {
        genesis_ = std::make_shared<ledger::Genesis>(std::move(read));
        pin_proven_policies();
    }
    return genesis_;
}

ProvenCommand ReceiptVerifier::prove(
    const JsonValue& reply, const ledger::Envelope& sent, const GetText& get
) {
    const ledger::Command command = unwrap(Cause::unavailable, ledger::read_command(sent.payload));
    auto [index, leaf] = verify(receipt_for(reply, command.id, get), get);
    if (leaf.digest != ledger::digest(sent)) {
        fail(Cause::unproven, tr("the receipt belongs to another command"));
    }
    if (contradicts(reply, leaf)) {
        fail(Cause::unproven, tr("the node's reply contradicts its receipt"));
    }
    Json outcome = json_object({
        {"command", leaf.id.hex()},
        {"type", leaf.type},
        {"outcome", leaf.applied ? "applied" : "refused"},
        {"index", leaf.block},
        {"leaf_index", index},
        {"time", leaf.time},
        {"certified", true},
    });
    if (leaf.applied) {
        outcome.add("result", proven_result(leaf, command.body));
    }
    return {.leaf = std::move(leaf), .outcome = parse_tolerant_json(outcome.text()).value()};
}

CertifiedLeaf ReceiptVerifier::prove_leaf(const CommandId& id, const GetText& get) {
    CertifiedLeaf proven = verify(fetch_receipt(id, get), get);
    if (proven.leaf.leaf_class == ledger::LeafClass::system || proven.leaf.id != id) {
        fail(Cause::unproven, tr("the receipt belongs to another command"));
    }
    return proven;
}

// The parts of a receipt are neither checked nor used: the caller has its own command.
CertifiedLeaf ReceiptVerifier::verify(const JsonValue& receipt, const GetText& get) {
    if (!flag_of(receipt, "certified")) {
        fail(Cause::unavailable, tr("the command is not certified yet"));
    }
    auto proof = unwrap(Cause::unproven, ledger::parse_log_proof(receipt.text_in("proof")));
    ledger::Checkpoint checkpoint = certified_checkpoint(proof.note, get);
    // Retired voters could sign anything into a tree of their time, so the newest ones must sign.
    if (checkpoint.size < newest_policy_from()) {
        const std::string target = fmt::format("/log/proof/{}", proof.index);
        const std::string newer = unproven_or_unavailable([&] { return get(target); });
        proof = unwrap(Cause::unproven, ledger::parse_log_proof(newer));
        checkpoint = certified_checkpoint(proof.note, get);
        if (checkpoint.size < newest_policy_from()) {
            fail(Cause::unavailable, tr("only former voters have certified the command"));
        }
    }
    const std::string text = receipt.text_in("leaf");
    if (!ledger::verify_inclusion(
            proof.index, checkpoint.size, ledger::leaf_hash(text), proof.path, checkpoint.root
        )) {
        not_proven("leaf {} is not in the tree of the checkpoint", proof.index);
    }
    // A quorum has signed this leaf. If it cannot be read, this program is too old.
    return {.index = proof.index, .leaf = unwrap(Cause::unavailable, ledger::read_leaf(text))};
}

ledger::Checkpoint ReceiptVerifier::certified_checkpoint(
    std::string_view note, const GetText& get
) {
    ledger::Checkpoint checkpoint = checkpoint_in(note);
    const bool can_follow = genesis(get) != nullptr;
    Status checked = check_quorum(checkpoint, note);
    // No later policy makes an invalid signature valid.
    if (!checked && can_follow && checked.error().reason != "signature") {
        const std::unique_lock turn(following_, following_wait);
        if (!check_quorum(checkpoint, note)) {
            unproven_or_unavailable([&] { follow(get); });
        }
        checked = check_quorum(checkpoint, note);
    }
    if (!checked) {
        not_proven("the checkpoint of {} leaves: {}", checkpoint.size, checked.error().detail);
    }
    return checkpoint;
}

// Checks the signatures under the lock, so that the commands of a block wait for one check.
Status ReceiptVerifier::check_quorum(const ledger::Checkpoint& checkpoint, std::string_view note) {
    const std::scoped_lock guard(mutex_);
    if (std::ranges::find(certified_, checkpoint) != certified_.end()) {
        return {};
    }
    if (checkpoint.origin != pinned_->origin) {
        fail_other_ledger();
    }
    TRY_ASSIGN(const auto verdict, ledger::check_note(note, *pinned_));
    if (verdict.finality != ledger::Finality::certified) {
        return refuse(ErrorCode::not_certified, "it does not have the quorum of the policy");
    }
    certified_.push_front(checkpoint);
    certified_.resize(std::min(certified_.size(), remembered_checkpoints));
    return {};
}

// Policies are only added, so a node that omits a change cannot bring back a replaced key.
void ReceiptVerifier::follow(const GetText& get) {
    std::unique_lock guard(mutex_);
    const auto founding = genesis_;
    const auto known = pinned_;
    const FollowOptions options = options_;
    guard.unlock();
    const FollowResult result = follow_memberships(get, *founding, *known, options);
    guard.lock();
    const ledger::MembershipHistory& history = result.membership_history;
    if (history.newest().policy_from() <= ledger::newest_policy(*pinned_).from) {
        return;
    }
    if (pinned_ != known) {  // the voters who vouched for this result may be retired by now
        fail(Cause::unavailable, tr("the voters have changed meanwhile"));
    }
    pinned_ = std::make_shared<ledger::Pinned>(followed(*known, history));
    certified_.clear();
    proven_policies_ = policies_text(history);
}

}  // namespace tanji::tools
