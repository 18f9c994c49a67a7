// The read side of the ledger: a consistent snapshot of the state after a whole block (snapshot
// isolation). Any thread may use it. View has the log with its inclusion proofs, consistency
// proofs, tiles and cosigned checkpoints, and what needs genesis or a block. Everything else is a
// row of the store, whose accessor is declared beside it: find_offer(view, id) in
// carbon/points/offer.h, find_account(view, id) in carbon/parties/account.h.

#pragma once

#include "ledger/carbon/activities/batch_row.h"
#include "ledger/carbon/parties/member.h"
#include "ledger/carbon/parties/scheme.h"
#include "ledger/governance/genesis.h"
#include "ledger/governance/membership.h"
#include "ledger/log/leaf.h"
#include "ledger/log/merkle.h"
#include "ledger/log/record.h"
#include "ledger/snapshot/stored_records.h"
#include "ledger/state/execution/tree_store.h"
#include "ledger/state/store/rows.h"
#include "ledger/state/store/store.h"
#include "ledger/verify/receipt/receipt.h"

#include <memory>
#include <optional>
#include <span>
#include <string>
#include <utility>
#include <vector>

namespace tanji::ledger {

class View : public Reader {
public:
    using BlockReader = ledger::BlockReader;

    // REQUIRES: the reader has block 1, made from this genesis.
    View(
        std::shared_ptr<const Reader> reader,
        std::shared_ptr<const Genesis> genesis,
        BlockReader blocks
    );

    std::optional<Bytes> get(ByteView key) const override { return reader_->get(key); }
    TagValues tags(std::span<const Tag> wanted) const override { return reader_->tags(wanted); }
    void scan(ByteView from, ByteView until, const Visit& visit) const override {
        reader_->scan(from, until, visit);
    }
    void scan_reverse(ByteView from, ByteView until, const Visit& visit) const override {
        reader_->scan_reverse(from, until, visit);
    }

    // --- the ledger ---
    const Head& head() const { return head_; }
    const Genesis& genesis() const { return *genesis_; }
    Bytes genesis_file() const;
    std::optional<BlockRow> block(BlockIndex block) const;
    std::optional<Bytes> block_bytes(BlockIndex block) const { return blocks_(block); }

    // --- governance ---
    // All nodes and memberships so far, and the open decision.
    MembershipHistory membership_history() const;
    // The keys of a member, sorted by id.
    std::vector<KeyRow> keys_of(std::string_view member) const;
    // The members that may vote now. Sorted.
    std::vector<std::string> governors() const;
    // The share of governors that each action needs, by its name.
    std::vector<std::pair<std::string_view, Threshold>> thresholds() const;
    // How many governors have to agree to such an action now.
    std::size_t signatures_needed(std::string_view action) const;
    // Up to `limit` leaves from `from` on that changed members, keys, roles, documents, terms or
    // nodes. GovernanceReplay follows the consortium with them.
    std::vector<LeafIndex> decisions(LeafIndex from, std::size_t limit) const;

    // --- records ---
    // The records of a batch. Nothing if they were pruned.
    std::optional<std::vector<Record>> records(const BatchRow& row) const;
    // The same in binary form (read_attachment).
    std::optional<Bytes> record_bytes(const BatchRow& row) const;

    // --- commands, leaves, proofs ---
    std::optional<CommandRow> command(const CommandId& id) const;
    // The signed command as it was sent, without records. Nothing if this node has pruned it.
    std::optional<Envelope> envelope(const CommandRow& command) const;
    // Nothing for a leaf that was pruned behind the history horizon. The tiles keep its hash.
    std::optional<std::string> leaf_text(LeafIndex leaf) const;
    // The leaves in [from, until) that this key of a member has signed. Reads only so many leaves
    // that it takes little time: `next` is where the search goes on.
    struct Signed {
        std::vector<std::pair<LeafIndex, Leaf>> leaves;
        std::optional<LeafIndex> next;
    };
    Signed signed_from(const KeyId& key, LeafIndex from, std::size_t limit) const;
    // The same from the newest leaf below `until` backwards. `next` is the next `until`.
    Signed signed_before(const KeyId& key, LeafIndex until, std::size_t limit) const;
    // The canonical texts of a leaf's entries, in the order of their trees. Empty if the leaf has
    // none. The texts of results are not stored but made from the records. Of entries that people
    // had erased, there is only what erased_text() of log/entry.h describes.
    std::vector<std::string> lines(LeafIndex leaf) const;
    std::vector<std::string> allocations(LeafIndex leaf) const;
    std::vector<std::string> conflicts(LeafIndex leaf) const;
    std::vector<std::string> debts(LeafIndex leaf) const;
    // The same for up to `limit` leaves that have debts, from leaf `from` on.
    std::vector<std::pair<LeafIndex, std::vector<std::string>>> debts_from(
        LeafIndex from, std::size_t limit
    ) const;
    // Lines that name the account, newest first. Only those before (leaf, line), if `before` is
    // given.
    struct HistoryLine {
        LeafIndex leaf = 0;
        std::uint32_t line = 0;
        std::string text;    // canonical text
        Amount balance = 0;  // balance of the line's unit afterwards
    };
    std::vector<HistoryLine> history(
        std::string_view account,
        std::optional<std::pair<LeafIndex, std::uint32_t>> before,
        std::size_t limit
    ) const;
    // The newest leaf with such a line.
    std::optional<LeafIndex> newest_leaf_of(std::string_view account) const;

    // The root of the tree when it had `size` leaves. REQUIRES: size ≤ head().size.
    Hash root_at(TreeSize size) const;
    std::vector<Hash> inclusion(LeafIndex leaf, TreeSize size) const;
    std::vector<Hash> consistency(TreeSize from, TreeSize to) const;
    // The hashes of a tile of `width` (1..256), or nothing if the tree is not that large.
    std::optional<Bytes> tile(int level, std::uint64_t tile, std::uint32_t width) const;
    // The leaves of a tile as an entry bundle, or as one of long entries. There is always exactly
    // one of the two. Refused with not_found if it is the other one, or if the tree is not that
    // large.
    Result<Bytes> entry_bundle(std::uint64_t tile, std::uint32_t width, int level = entries_level)
        const;

    // The newest certified checkpoint up to the head, if there is one yet.
    const std::optional<CheckpointCertificate>& certificate() const { return certificate_; }
    // Certified checkpoints, newest first. Only those of a size below `before`, if it is given.
    std::vector<CheckpointCertificate> certificates(
        std::optional<TreeSize> before, std::size_t limit
    ) const;
    std::optional<CheckpointCertificate> certificate_of(TreeSize size) const;

private:
    std::shared_ptr<const Reader> reader_;
    StoredNodes nodes_;
    BlockReader blocks_;
    Head head_;
    std::optional<CheckpointCertificate> certificate_;
    std::shared_ptr<const Genesis> genesis_;
};

}  // namespace tanji::ledger
