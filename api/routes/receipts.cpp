#include "api/routes/receipts.h"

#include "api/http/conditions.h"
#include "api/routes/handlers.h"
#include "api/views/log_json.h"
#include "api/views/withholding.h"
#include "ledger/anchor/anchor.h"
#include "ledger/anchor/chain_reference.h"
#include "ledger/governance/successor.h"
#include "ledger/history/horizon.h"
#include "ledger/log/entry.h"
#include "ledger/log/merkle.h"
#include "ledger/state/execution/parsed_command.h"
#include "ledger/state/store/entry_list.h"
#include "ledger/state/store/schema.h"
#include "ledger/verify/receipt/compact.h"

#include <algorithm>
#include <array>
#include <utility>

namespace tanji::api {
namespace {

using ledger::ReceiptPart;

constexpr std::size_t anchors_of_size_max = 16;
constexpr BlockIndex blocks_looked_at_max = 1'000;

std::string proof_text(const ledger::View& view, LeafIndex leaf, TreeSize size, std::string note) {
    return to_text(ledger::LogProof{
        .extra = {},
        .index = leaf,
        .path = view.inclusion(leaf, size),
        .note = std::move(note),
    });
}

// The anchors of the note that most of them are of. Different notes of the same tree have different
// cosignatures. References to a chain only break ties, so that they displace no offline proof.
std::vector<ledger::Anchor> anchors_of_one_note(
    const Service& service, const ledger::View& view, TreeSize size
) {
    std::vector<ledger::Anchor> anchors;
    for (const ledger::AnchorEntry& entry : anchors_of_size(service, size)) {
        auto anchor = service.anchor(entry.id);
        if (anchor && ledger::checkpoint_of(*anchor).root == view.root_at(size)) {
            anchors.push_back(std::move(*anchor));
        }
    }
    const auto like = [&](const ledger::Anchor& anchor) {
        const auto is_offline = [&](const ledger::Anchor& other) {
            return other.note == anchor.note && !ledger::is_chain_reference(other);
        };
        return std::pair(
            std::ranges::count_if(anchors, is_offline),
            std::ranges::count(anchors, anchor.note, &ledger::Anchor::note)
        );
    };
    const auto chosen = std::ranges::max_element(anchors, {}, like);
    if (chosen != anchors.end()) {
        const std::string note = chosen->note;
        std::erase_if(anchors, [&](const auto& anchor) { return anchor.note != note; });
    }
    return anchors;
}

// A leaf from before a successor has a command for the earlier ledger, and readers compare the two.
// So such a receipt leaves this hint out.
Hash ledger_to_name(const ledger::View& view, LeafIndex leaf) {
    const auto& succession = view.genesis().succession;
    return succession != nullptr && leaf < succession->plan.cut.size ? Hash{} : view.head().ledger;
}

Result<ledger::Receipt> make_receipt_at(
    Service& service, const ledger::View& view, LeafIndex leaf, TreeSize size
) {
    if (size > view.head().size) {
        return refuse(ErrorCode::not_found, "the tree has only {} leaves", view.head().size);
    }
    if (leaf >= size) {
        return refuse(
            ErrorCode::query_invalid, "leaf {} is not in a tree of {} leaves", leaf, size
        );
    }
    const auto anchors = anchors_of_one_note(service, view, size);
    const auto certificate = view.certificate_of(size);
    if (anchors.empty() && !certificate) {
        return refuse(ErrorCode::not_found, "there is no certified checkpoint of size {}", size);
    }
    const std::string& note = anchors.empty() ? certificate->note : anchors.front().note;
    ledger::Receipt receipt{
        .ledger = ledger_to_name(view, leaf),
        .leaf_index = leaf,
        .leaf = view.leaf_text(leaf).value_or(""),
        .proof = proof_text(view, leaf, size, ledger::with_external_cosignatures(note, anchors)),
        .certified = true,
        .parts = {},
    };
    std::size_t bytes = anchors.empty() ? 0 : to_text(receipt).size();
    for (const ledger::Anchor& anchor : anchors) {
        std::string text = to_text(anchor);
        bytes += text.size() + 16;  // and the punctuation
        if (bytes <= ledger::receipt_bytes_max) {
            receipt.anchors.push_back(std::move(text));
        }
    }
    return receipt;
}

// The first certified checkpoint after the leaf: the path to it is the shortest. A node that joined
// later may not have it, and then takes the newest one. REQUIRES: the leaf is certified.
ledger::CheckpointCertificate first_certificate(const ledger::View& view, LeafIndex leaf) {
    const auto found = ledger::read_leaf(view.leaf_text(leaf).value_or(""));
    const BlockIndex first = found ? found->block : view.head().block;
    const BlockIndex end = std::min(view.head().block, first + blocks_looked_at_max);
    for (BlockIndex index = first; index <= end; ++index) {
        const auto block = view.block(index);
        const auto certificate = block ? view.certificate_of(block->size) : std::nullopt;
        if (certificate && leaf < certificate->size) {
            return *certificate;
        }
    }
    return *view.certificate();
}

// The parts of a receipt that only some callers may see: the sealed command, the account that it
// names, and the entries of one account.

// Further lines have to be requested one by one. This keeps a receipt small enough for the target
// of a QR code.
constexpr std::size_t inline_lines_max = 8;

ReceiptPart command_part(const SignedCommand& command) {
    ReceiptPart part;
    part.kind = ReceiptPart::Kind::command;
    part.envelope = to_text(command.envelope);
    return part;
}

// The account that the command names, or an empty text.
std::string account_in(const SignedCommand& command) {
    return command.payload.body.text_in("account");
}

// Opens the leaf's commitment to a user's account, if it has one.
void add_opening(ledger::Receipt& receipt, const SignedCommand& command, const ledger::Leaf& leaf) {
    const auto account = UserId::from_hex(account_in(command));
    if (!account || leaf.public_part.find("account") == nullptr) {
        return;
    }
    ReceiptPart opening;
    opening.kind = ReceiptPart::Kind::opening;
    opening.salt = command.payload.salt;
    opening.account = *account;
    receipt.parts.push_back(std::move(opening));
}

// The command behind a sealed leaf. Null if there is none, or if this node has pruned it.
SignedCommandPtr sealed_command(const ledger::View& view, const ledger::Leaf& leaf) {
    const bool is_sealed = leaf.leaf_class == ledger::LeafClass::sealed;
    const auto row = is_sealed ? view.command(leaf.id) : std::nullopt;
    auto envelope = row ? view.envelope(*row) : std::nullopt;
    const auto command =
        envelope ? read_payload(std::move(*envelope)) : Result<SignedCommandPtr>(nullptr);
    return command ? *command : nullptr;
}

// Whether the account's holder may see the line. It may also name another user. Then only the
// sender of the command may know both.
bool may_see(const ledger::Line& line, const std::string& account, bool is_sender) {
    bool names_account = false;
    bool names_other_user = false;
    for (const auto& named : {line.from_account, line.to_account}) {
        const bool is_account = named && named->text() == account;
        names_account = names_account || is_account;
        names_other_user = names_other_user || (named && !is_account && !named->is_member());
    }
    return names_account && (is_sender || !names_other_user);
}

// Visits the numbers of the leaf's lines that name the account, until `visit` returns false.
void scan_line_numbers(
    const ledger::View& view,
    LeafIndex leaf,
    const std::string& account,
    const std::function<bool(std::uint32_t)>& visit
) {
    const Bytes from = ledger::schema::history(account, leaf, 0);
    view.scan(from, ledger::schema::history(account, leaf + 1, 0), [&](ByteView key, ByteView) {
        return visit(read_u32(key.substr(key.size() - sizeof(std::uint32_t))));
    });
}

ReceiptPart stored_part(
    PieceRoots& pieces,
    ReceiptPart::Kind kind,
    ledger::EntryList& entries,
    const ledger::CountRoot& tree,
    std::size_t n
) {
    const std::string text(entries.at(n));
    const auto hashes_in = [&](std::size_t first, std::size_t end) {
        std::vector<Hash> hashes;
        for (std::size_t i = first; i < end; ++i) {
            hashes.push_back(ledger::entry_hash(entries.at(i)));
        }
        return hashes;
    };
    return entry_part(kind, n, text, pieces.path(tree, n, hashes_in));
}

void add_lines_of(
    ledger::Receipt& receipt,
    PieceRoots& pieces,
    const ledger::View& view,
    const ledger::CountRoot& tree,
    const std::string& account,
    bool is_sender
) {
    ledger::EntryList lines(view, ledger::schema::lines(receipt.leaf_index));
    std::size_t added = 0;
    scan_line_numbers(view, receipt.leaf_index, account, [&](std::uint32_t n) {
        const auto line = ledger::read_line(lines.at(n));
        if (line && may_see(*line, account, is_sender)) {
            receipt.parts.push_back(stored_part(pieces, ReceiptPart::Kind::line, lines, tree, n));
            ++added;
        }
        return added < inline_lines_max;
    });
}

// A binary search: allocations are sorted by account, but erased ones no longer name theirs. The
// first two probes are the ends of the row of entry `hint`, so a good hint saves all other rows.
std::optional<std::size_t> search_allocations(
    ledger::EntryList& allocations, std::size_t count, const std::string& account, std::size_t hint
) {
    const std::size_t row = hint - hint % ledger::entries_per_row;
    const std::array hinted = {row, row + ledger::entries_per_row - 1};
    for (std::size_t low = 0, high = count, step = 0; low < high; ++step) {
        const std::size_t probe =
            step < hinted.size() ? std::clamp(hinted.at(step), low, high - 1) : (low + high) / 2;
        std::size_t n = probe;
        while (n < high && ledger::is_erased(allocations.at(n))) {
            ++n;
        }
        const std::string found =
            n < high ? ledger::read_allocation(allocations.at(n)).value().account.text() : "";
        if (n < high && found == account) {
            return n;
        }
        if (n < high && found < account) {
            low = n + 1;
        } else {
            high = probe;
        }
    }
    return std::nullopt;
}

// Lines are sorted by account within each kind, and most accounts have one of each kind.
std::size_t allocation_hint(const ledger::View& view, LeafIndex leaf, const std::string& account) {
    std::size_t hint = 0;
    scan_line_numbers(view, leaf, account, [&](std::uint32_t n) {
        hint = n;
        return false;
    });
    return hint;
}

void add_allocation_of(
    ledger::Receipt& receipt,
    PieceRoots& pieces,
    const ledger::View& view,
    const ledger::Leaf& leaf,
    const std::string& account
) {
    const LeafIndex index = receipt.leaf_index;
    if (const auto& tree = leaf.effects.allocations; tree && has_allocations(view, index, *tree)) {
        if (auto part = allocation_part(pieces, view, index, *tree, account)) {
            receipt.parts.push_back(std::move(*part));
        }
    }
}

}  // namespace

std::vector<ledger::AnchorEntry> anchors_of_size(const Service& service, TreeSize size) {
    auto entries = service.anchors({.covering = size, .limit = anchors_of_size_max});
    std::erase_if(entries, [&](const auto& entry) { return entry.size != size; });
    return entries;
}

std::string checkpoint_note(Service& service, const ledger::View& view, TreeSize size) {
    const auto certificate = view.certificate_of(size);
    return certificate ? certificate->note : service.sign_checkpoint(view, size);
}

ledger::Receipt make_receipt(Service& service, const ledger::View& view, LeafIndex leaf) {
    return make_receipt(service, view, leaf, view.leaf_text(leaf).value_or(""));
}

ledger::Receipt make_receipt(
    Service& service, const ledger::View& view, LeafIndex leaf, std::string leaf_text
) {
    ledger::Receipt receipt;
    receipt.ledger = ledger_to_name(view, leaf);
    receipt.leaf_index = leaf;
    receipt.leaf = std::move(leaf_text);
    const auto& certificate = view.certificate();
    receipt.certified = certificate && leaf < certificate->size;
    if (receipt.certified) {
        receipt.proof = proof_text(view, leaf, certificate->size, certificate->note);
    } else {
        const TreeSize size = view.head().size;
        receipt.proof = proof_text(view, leaf, size, service.sign_checkpoint(view, size));
    }
    return receipt;
}

Result<ledger::Receipt> requested_receipt(
    Service& service, const Request& request, const ledger::View& view, LeafIndex leaf
) {
    TRY(check_not_withheld(view, leaf));
    TRY_ASSIGN(auto size, integer_parameter(request, "size", 1, ledger::tree_size_max));
    return size ? make_receipt_at(service, view, leaf, *size) : make_receipt(service, view, leaf);
}

Result<std::string> log_proof(
    Service& service, const ledger::View& view, LeafIndex leaf, std::optional<TreeSize> size
) {
    if (leaf >= view.head().size) {
        return refuse(ErrorCode::not_found, "the tree has only {} leaves", view.head().size);
    }
    if (!size) {
        return make_receipt(service, view, leaf).proof;
    }
    if (*size > view.head().size) {
        return refuse(ErrorCode::not_found, "the tree has only {} leaves", view.head().size);
    }
    if (leaf >= *size) {
        return refuse(
            ErrorCode::query_invalid, "leaf {} is not in a tree of {} leaves", leaf, *size
        );
    }
    return proof_text(view, leaf, *size, checkpoint_note(service, view, *size));
}

Result<std::string> compact_text(const ledger::View& view, LeafIndex retirement) {
    const auto certificate = first_certificate(view, retirement);
    ledger::Receipt receipt;
    receipt.leaf_index = retirement;
    receipt.leaf = view.leaf_text(retirement).value_or("");
    receipt.proof = proof_text(view, retirement, certificate.size, certificate.note);
    TRY_ASSIGN(const auto policy, ledger::Policy::parse(policy_at(view, certificate.size)));
    const auto made = ledger::compact_certificate(receipt, policy);
    return made ? to_text(*made) : std::unexpected(made.error());
}

std::string policy_at(const ledger::View& view, TreeSize size) {
    const ledger::MembershipHistory membership_history = view.membership_history();
    const ledger::MembershipRow* chosen = &membership_history.memberships.front();
    for (const ledger::MembershipRow& row : membership_history.memberships) {
        if (row.policy_from() <= size) {
            chosen = &row;
        }
    }
    return membership_history.policy(*chosen);
}

ReceiptPart entry_part(
    ReceiptPart::Kind kind, std::uint64_t n, ByteView text, std::vector<Hash> siblings
) {
    ReceiptPart part;
    part.kind = kind;
    part.n = n;
    if (ledger::is_erased(text)) {
        part.hash = ledger::entry_hash(text);
    } else {
        part.text = text;
    }
    part.siblings = std::move(siblings);
    return part;
}

std::vector<ReceiptPart> entry_parts(
    ReceiptPart::Kind kind, const std::vector<std::string>& texts, std::size_t limit
) {
    std::vector<std::vector<Hash>> levels(ledger::proof_hashes_max);
    ledger::TreeBuilder tree;
    for (const std::string& text : texts) {
        tree.append(ledger::entry_hash(text), [&](int level, std::uint64_t, const Hash& hash) {
            levels.at(static_cast<std::size_t>(level)).push_back(hash);
        });
    }
    const ledger::NodeReader node = [&](int level, std::uint64_t index) {
        return levels.at(static_cast<std::size_t>(level)).at(index);
    };
    std::vector<ReceiptPart> parts;
    for (std::size_t n = 0; n < std::min(limit, texts.size()); ++n) {
        parts.push_back(
            entry_part(kind, n, texts[n], ledger::inclusion_proof(n, texts.size(), node))
        );
    }
    return parts;
}

// The sweep deletes them from the last one on.
bool has_allocations(const ledger::View& view, LeafIndex leaf, const ledger::CountRoot& tree) {
    return tree.count == 0 || leaf >= horizon_of(view).cursor ||
           !ledger::EntryList(view, ledger::schema::allocations(leaf)).at(tree.count - 1).empty();
}

std::optional<ReceiptPart> allocation_part(
    PieceRoots& pieces,
    const ledger::View& view,
    LeafIndex leaf,
    const ledger::CountRoot& tree,
    const std::string& account
) {
    ledger::EntryList allocations(view, ledger::schema::allocations(leaf));
    const auto n =
        search_allocations(allocations, tree.count, account, allocation_hint(view, leaf, account));
    if (!n) {
        return std::nullopt;
    }
    return stored_part(pieces, ReceiptPart::Kind::allocation, allocations, tree, *n);
}

std::optional<Amount> allocated_grams(
    const ledger::View& view, LeafIndex index, const ledger::Leaf& leaf, const std::string& account
) {
    const auto& tree = leaf.effects.allocations;
    if (!tree || !has_allocations(view, index, *tree)) {
        return std::nullopt;
    }
    ledger::EntryList allocations(view, ledger::schema::allocations(index));
    const auto n = search_allocations(
        allocations, tree->count, account, allocation_hint(view, index, account)
    );
    return n ? std::optional(ledger::read_allocation(allocations.at(*n))->grams) : std::nullopt;
}

Result<ledger::Receipt> allocation_receipt(
    Service& service,
    PieceRoots& pieces,
    const ledger::View& view,
    LeafIndex leaf,
    const std::string& account
) {
    TRY_ASSIGN(auto receipt, make_receipt_at(service, view, leaf, certified_size(view)));
    add_allocation_of(receipt, pieces, view, leaf_at(view, leaf).value(), account);
    return receipt;
}

void add_own_parts(
    ledger::Receipt& receipt,
    const ledger::View& view,
    const SignedCommand& command,
    const ledger::Leaf& leaf
) {
    receipt.parts.push_back(command_part(command));
    const std::vector<std::string> lines = view.lines(receipt.leaf_index);
    for (ReceiptPart& part : entry_parts(ReceiptPart::Kind::line, lines, inline_lines_max)) {
        receipt.parts.push_back(std::move(part));
    }
    add_opening(receipt, command, leaf);
}

void add_allowed_parts(
    ledger::Receipt& receipt, PieceRoots& pieces, const Request& request, const ledger::View& view
) {
    const auto leaf = ledger::read_leaf(receipt.leaf);
    if (!leaf || (request.grant.empty() && !request.principal.is_member())) {
        return;
    }
    const SignedCommandPtr command = sealed_command(view, *leaf);
    const std::string named = command ? account_in(*command) : std::string();
    const std::string account = granted_account(request, view).value_or(named);
    if (account.empty() || !may_read_account(request, view, account, "history")) {
        return;
    }
    const bool is_sender = account == named;
    if (is_sender) {
        receipt.parts.push_back(command_part(*command));
    }
    const LeafIndex index = receipt.leaf_index;
    if (leaf->effects.lines && !are_lines_partial(view, index)) {
        add_lines_of(receipt, pieces, view, *leaf->effects.lines, account, is_sender);
    }
    add_allocation_of(receipt, pieces, view, *leaf, account);
    if (is_sender) {
        add_opening(receipt, *command, *leaf);
    }
}

Response code_reply(const Request& request, const ledger::View& view, LeafIndex leaf) {
    or_refuse(check_not_withheld(view, leaf));
    if (leaf >= certified_size(view)) {
        throw Refused(refuse(ErrorCode::not_certified, "leaf {} is not certified yet", leaf));
    }
    const auto text = compact_text(view, leaf);
    if (!text) {
        throw Refused(refuse(ErrorCode::not_found, "there is no code: {}", text.error().detail));
    }
    Response response = etag_reply(request, view, *text + "\n");
    response.content_type = "text/plain; charset=utf-8";
    return response;
}

}  // namespace tanji::api
