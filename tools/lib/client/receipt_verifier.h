// Verifies what a node says about a command, so that the caller need not trust that node. An
// outcome counts only if its leaf is in a checkpoint that a quorum of the newest pinned voters
// has cosigned, and is then read from that leaf and the caller's own command.
//
// All functions throw a Failure with one of two causes. Neither says that the command was refused:
//   unproven     the proof is false, so the node is faulty or dishonest
//   unavailable  there is no proof yet, it cannot be fetched, or the node serves another ledger
// Their parameter `get` must ask the node whose word is checked, or that node gets the blame for
// another's answer.

#pragma once

#include "ledger/base/json.h"
#include "ledger/governance/genesis.h"
#include "ledger/log/checkpoint.h"
#include "ledger/log/envelope.h"
#include "ledger/log/leaf.h"
#include "ledger/log/policy.h"
#include "tools/lib/client/memberships.h"

#include <deque>
#include <memory>
#include <mutex>
#include <optional>
#include <string_view>

namespace tanji::tools {

// A leaf of a certified checkpoint.
struct CertifiedLeaf {
    LeafIndex index = 0;
    ledger::Leaf leaf;
};

struct ProvenCommand {
    ledger::Leaf leaf;  // `applied`, or a recorded refusal with `code`, `reason` and `index`
    // As in a node's reply: command, type, outcome, index, leaf_index, time, certified and, if the
    // command was applied, result. proven_result.h lists the members of that.
    JsonValue outcome;
};

// Whether a reply to a command says that the ledger has a leaf for it, also if that is a refusal.
// Any other refusal has no receipt, and is only the node's word.
bool claims_leaf(const JsonValue& reply);

// Thread-safe. It holds no lock while it waits for a node, so a slow node delays only its callers.
class ReceiptVerifier {
public:
    // Pins the ledger by its ID. The first call fetches the genesis file, and compares its digest.
    explicit ReceiptVerifier(const Hash& ledger) : ledger_(ledger) {}
    // Starts with policies that were proven before. Without `genesis`, it learns no others.
    ReceiptVerifier(ledger::Pinned pinned, std::optional<ledger::Genesis> genesis);

    // Replaces the pin by a text of proven_policies(), and sets the options. Until then, new voters
    // count only by a quorum. REQUIRES: the verifier was made from an ID.
    void restore(std::string policies, FollowOptions options);
    // A policy file to store, or empty.
    std::string proven_policies();
    // Pins the node's voters if they are newer. Without this, retired voters count until an honest
    // receipt lacks their quorum. REQUIRES: as for genesis().
    void refresh(const GetText& get);

    // REQUIRES: the verifier was made from an ID, or with a genesis file.
    std::shared_ptr<const ledger::Genesis> genesis(const GetText& get);

    // The outcome of the command `sent`. `reply` is the body of the node's reply to it, a `body` in
    // the reply to a group, or the reply of GET /v1/commands/{id}/receipt. If it claims to be
    // certified but lacks the proof, this fetches the receipt. A reply whose outcome or error code
    // differs from the leaf is false.
    ProvenCommand prove(const JsonValue& reply, const ledger::Envelope& sent, const GetText& get);

    // Fetches the receipt of anybody's command, and waits until the node has certified it. If the
    // node does not know the command, it fails as unavailable with the code `not_found`.
    CertifiedLeaf prove_leaf(const CommandId& id, const GetText& get);

private:
    CertifiedLeaf verify(const JsonValue& receipt, const GetText& get);
    ledger::Checkpoint certified_checkpoint(std::string_view note, const GetText& get);
    Status check_quorum(const ledger::Checkpoint& checkpoint, std::string_view note);
    TreeSize newest_policy_from();
    void follow(const GetText& get);
    void pin_proven_policies();

    const Hash ledger_;
    std::timed_mutex following_;
    std::mutex mutex_;  // guards the members below
    std::shared_ptr<const ledger::Genesis> genesis_;
    std::shared_ptr<const ledger::Pinned> pinned_;
    FollowOptions options_;
    std::string proven_policies_;
    std::deque<ledger::Checkpoint> certified_;  // the newest ones, which need no second check
};

}  // namespace tanji::tools
