// Builds receipts that can be verified offline: a leaf, its Merkle inclusion proof, a signed
// checkpoint and, on request, anchors. Private parts, such as the sealed command or an account's
// postings, are disclosed selectively: only to a caller that may see them, and in a form that can
// be checked against the leaf.

#pragma once

#include "api/http/exchange.h"
#include "api/service/service.h"
#include "api/views/piece_roots.h"
#include "ledger/log/leaf.h"
#include "ledger/verify/receipt/receipt.h"
#include "ledger/view.h"

#include <string>
#include <vector>

namespace tanji::api {

// The receipt of a leaf, without parts. It contains the newest certified checkpoint if that covers
// the leaf, otherwise a checkpoint that this node signs now. REQUIRES: leaf < view.head().size.
ledger::Receipt make_receipt(Service& service, const ledger::View& view, LeafIndex leaf);
// The same when the text of the leaf was read before.
ledger::Receipt make_receipt(
    Service& service, const ledger::View& view, LeafIndex leaf, std::string leaf_text
);

// The same with the certified checkpoint of one size and this node's anchors of it, if the request
// has the parameter `size`. Refuses if there is no such checkpoint, if its tree does not contain
// the leaf, or if the leaf is withheld.
Result<ledger::Receipt> requested_receipt(
    Service& service, const Request& request, const ledger::View& view, LeafIndex leaf
);

// The anchors that this node has of the tree of that size, up to 16.
std::vector<ledger::AnchorEntry> anchors_of_size(const Service& service, TreeSize size);

// The proof of a leaf under the checkpoint of that size. Refuses if that tree does not contain the
// leaf.
Result<std::string> log_proof(
    Service& service, const ledger::View& view, LeafIndex leaf, std::optional<TreeSize> size
);

// The certificate of a retirement as a text for a QR code. Refuses if it has none. REQUIRES: the
// leaf is certified.
Result<std::string> compact_text(const ledger::View& view, LeafIndex retirement);
// That text as a reply, for any leaf that fits. Throws Refused.
Response code_reply(const Request& request, const ledger::View& view, LeafIndex leaf);

// The policy for trees of that size.
std::string policy_at(const ledger::View& view, TreeSize size);

// Entry `n` of a Merkle tree, with its path. Of an erased entry it has only the hash.
ledger::ReceiptPart entry_part(
    ledger::ReceiptPart::Kind kind, std::uint64_t n, ByteView text, std::vector<Hash> siblings
);
// The first `limit` entries of the tree over these canonical texts. It hashes the tree once.
std::vector<ledger::ReceiptPart> entry_parts(
    ledger::ReceiptPart::Kind kind, const std::vector<std::string>& texts, std::size_t limit
);

// Whether the view has all allocations of the leaf, as a proof needs them. `tree` is from its text.
bool has_allocations(const ledger::View& view, LeafIndex leaf, const ledger::CountRoot& tree);
// What the leaf allocated to the account, unless that is erased. REQUIRES: has_allocations().
std::optional<ledger::ReceiptPart> allocation_part(
    PieceRoots& pieces,
    const ledger::View& view,
    LeafIndex leaf,
    const ledger::CountRoot& tree,
    const std::string& account
);

// What the leaf allocated to the account, whatever was corrected later.
std::optional<Amount> allocated_grams(
    const ledger::View& view, LeafIndex index, const ledger::Leaf& leaf, const std::string& account
);

// The receipt under the newest certified checkpoint, with the account's allocation as its only
// part. REQUIRES: the view has the leaf, and the caller may read the account's history.
Result<ledger::Receipt> allocation_receipt(
    Service& service,
    PieceRoots& pieces,
    const ledger::View& view,
    LeafIndex leaf,
    const std::string& account
);

// Adds the parts that only the sender of a sealed command may see: the command, its lines, and the
// account that it names. REQUIRES: `leaf` is what read_leaf() made of the receipt's leaf.
void add_own_parts(
    ledger::Receipt& receipt,
    const ledger::View& view,
    const SignedCommand& command,
    const ledger::Leaf& leaf
);

// Adds what the caller may see of a leaf that changed its account, if the request has a valid
// credential with the scope `history`: the account's lines, what it got from a batch, and the
// sealed command that names it. Otherwise adds nothing.
void add_allowed_parts(
    ledger::Receipt& receipt, PieceRoots& pieces, const Request& request, const ledger::View& view
);

// The checkpoint note of that size: the certified one if it exists, otherwise one signed by this
// node.
std::string checkpoint_note(Service& service, const ledger::View& view, TreeSize size);

}  // namespace tanji::api
