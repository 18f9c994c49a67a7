#include "ledger/view.h"

#include "ledger/base/crypto.h"
#include "ledger/base/rules.h"
#include "ledger/carbon/methodology/catalogue.h"
#include "ledger/carbon/points/programme.h"
#include "ledger/governance/terms.h"
#include "ledger/history/horizon.h"
#include "ledger/log/entry.h"
#include "ledger/older_rules/upgrade.h"
#include "ledger/state/execution/command_outcome.h"
#include "ledger/state/execution/parsed_command.h"
#include "ledger/state/store/entry_list.h"
#include "ledger/state/store/overlay.h"
#include "ledger/state/store/schema.h"

#include <algorithm>
#include <bit>
#include <cassert>
#include <map>
#include <set>

namespace tanji::ledger {
namespace {

// Documents and programmes are published under rules 1, too. Their rows name their leaves.
void add_documents(const Reader& reader, std::set<LeafIndex>& leaves) {
    for (const ByteView all : {schema::all_methodologies, schema::all_factors}) {
        for_each_row<DocumentRow>(reader, all, [&](ByteView, const DocumentRow& row) {
            leaves.insert(row.leaf);
        });
    }
    for_each_row<Programme>(reader, schema::all_programmes, [&](ByteView, const Programme& row) {
        leaves.insert(row.leaf);
    });
}

// Finds the leaves that a key has signed.
class SignatureSearch {
public:
    SignatureSearch(const KeyId& key, std::size_t limit) : key_(key.hex()), limit_(limit) {}

    // Returns whether the search goes on.
    bool visit(ByteView leaf_key, ByteView text) {
        last_ = read_u64(leaf_key.substr(1));
        bytes_read_ += text.size();
        // Most leaves do not have the id anywhere, so they need no parsing.
        if (text.contains(key_)) {
            auto leaf = read_leaf(text);
            assert(leaf.has_value());
            if (std::ranges::find(leaf->signers, key_) != leaf->signers.end()) {
                found_.emplace_back(last_, std::move(*leaf));
            }
        }
        return found_.size() < limit_ && bytes_read_ < bytes_read_max;
    }

    LeafIndex last() const { return last_; }
    std::vector<std::pair<LeafIndex, Leaf>> take() { return std::move(found_); }

private:
    static constexpr std::size_t bytes_read_max = std::size_t{8} << 20U;

    const std::string key_;
    const std::size_t limit_;
    std::size_t bytes_read_ = 0;
    LeafIndex last_ = 0;
    std::vector<std::pair<LeafIndex, Leaf>> found_;
};

std::vector<std::string> split_lines(const std::optional<Bytes>& texts) {
    std::vector<std::string> lines;
    ByteView left = texts ? ByteView(*texts) : ByteView{};
    while (!left.empty()) {
        const std::size_t end = left.find('\n');
        lines.emplace_back(left.substr(0, end));
        left.remove_prefix(end + 1);
    }
    return lines;
}

// Reads nodes of the tree. The head has the roots of the newest complete subtrees, so they are not
// computed from the tiles. Complete subtrees never change, so this also holds for smaller trees.
NodeReader nodes_of(const Head& head, const StoredNodes& stored) {
    return [&](int level, std::uint64_t index) {
        const TreeSize above = head.size >> level;
        const bool in_edge = (above & 1) != 0 && index == above - 1;
        return in_edge ? head.edge.at(static_cast<std::size_t>(std::popcount(above)) - 1)
                       : stored.node(level, index);
    };
}

CheckpointCertificate certificate_in(ByteView key, ByteView value) {
    return {.size = read_u64(key.substr(1)), .note = std::string(value)};
}

}  // namespace

View::View(
    std::shared_ptr<const Reader> reader, std::shared_ptr<const Genesis> genesis, BlockReader blocks
)
    : reader_(std::move(reader)),
      nodes_(*reader_),
      blocks_(std::move(blocks)),
      genesis_(std::move(genesis)) {
    const auto head = load<Head>(*reader_, schema::head());
    assert(head.has_value());
    head_ = *head;
    if (auto newest = certificates(std::nullopt, 1); !newest.empty()) {
        certificate_ = std::move(newest.front());
    }
}

Bytes View::genesis_file() const {
    return *reader_->get(schema::genesis());
}

std::optional<BlockRow> View::block(BlockIndex block) const {
    return load<BlockRow>(*reader_, schema::block(block));
}

MembershipHistory View::membership_history() const {
    return read_membership_history(*reader_, *genesis_);
}

std::vector<KeyRow> View::keys_of(std::string_view member) const {
    if (older_rules::has_fixed_members(head_.rules)) {
        return older_rules::keys_in_genesis(*genesis_, member);
    }
    return ledger::keys_of(*reader_, member);
}

// Reads only the keys of members that are not shops, because a city has thousands of shops.
std::vector<std::string> View::governors() const {
    std::vector<std::string> found;
    for (const Member& member : find_members(*this)) {
        const auto keys = member.suspended ? std::vector<KeyRow>() : keys_of(member.member);
        if (std::ranges::any_of(keys, [&](const KeyRow& key) {
                return key.governor && key.valid_at(head_.time);
            })) {
            found.push_back(member.member);
        }
    }
    return found;
}

std::vector<std::pair<std::string_view, Threshold>> View::thresholds() const {
    std::vector<std::pair<std::string_view, Threshold>> found;
    for (const std::string_view action : governed_actions(head_.rules)) {
        found.emplace_back(action, threshold_of(*reader_, action));
    }
    return found;
}

std::size_t View::signatures_needed(std::string_view action) const {
    return ledger::signatures_needed(threshold_of(*reader_, action), governors().size());
}

std::vector<LeafIndex> View::decisions(LeafIndex from, std::size_t limit) const {
    std::set<LeafIndex> leaves = leaves_about_nodes(*reader_, membership_history());
    add_documents(*reader_, leaves);
    leaves.erase(leaves.begin(), leaves.lower_bound(from));
    const Bytes end = schema::end_of(schema::all_decided_leaves);
    std::size_t count = 0;
    reader_->scan(schema::decided_leaf(from), end, [&](ByteView key, ByteView) {
        leaves.insert(read_u64(key.substr(schema::all_decided_leaves.size())));
        return ++count < limit;
    });
    std::vector<LeafIndex> page(leaves.begin(), leaves.end());
    page.resize(std::min(page.size(), limit));
    return page;
}

std::vector<View::HistoryLine> View::history(
    std::string_view account,
    std::optional<std::pair<LeafIndex, std::uint32_t>> before,
    std::size_t limit
) const {
    std::vector<HistoryLine> history;
    const Bytes prefix = schema::history_of(account);
    // Balances are stored as they are after a whole leaf. To get the balance after one line, the
    // changes by later lines of the leaf are subtracted. So a leaf is always read from its last
    // line on.
    const std::uint32_t end_line = before && before->second > 0 ? UINT32_MAX : 0;
    const Bytes until =
        before ? schema::history(account, before->first, end_line) : schema::end_of(prefix);
    std::optional<LeafIndex> leaf;
    std::optional<EntryList> texts;         // lines of this leaf, unless it is being pruned
    std::map<std::string, Amount> changed;  // change by later lines of this leaf
    reader_->scan_reverse(prefix, until, [&](ByteView key, ByteView value) {
        const ByteView key_suffix = key.substr(prefix.size());
        if (leaf != read_u64(key_suffix)) {
            leaf = read_u64(key_suffix);
            texts.reset();
            if (!are_lines_partial(*reader_, *leaf)) {
                texts.emplace(*reader_, schema::lines(*leaf));
            }
            changed.clear();
        }
        const std::uint32_t number = read_u32(key_suffix.substr(sizeof(std::uint64_t)));
        const ByteView text = texts ? texts->at(number) : ByteView();
        if (text.empty()) {
            return true;
        }
        const auto line = visible_line(text);
        assert(line.has_value());
        Amount& later = changed[line->unit];
        if (!before || std::pair(*leaf, number) < *before) {
            history.push_back({
                .leaf = *leaf,
                .line = number,
                .text = is_erased(text) ? to_text(*line) : std::string(text),
                .balance = static_cast<Amount>(read_u64(value)) - later,
            });
        }
        later += change_of_balance(*line, account);
        return history.size() < limit;
    });
    return history;
}

std::optional<LeafIndex> View::newest_leaf_of(std::string_view account) const {
    std::optional<LeafIndex> leaf;
    const Bytes prefix = schema::history_of(account);
    reader_->scan_reverse(prefix, schema::end_of(prefix), [&](ByteView key, ByteView) {
        leaf = read_u64(key.substr(prefix.size()));
        return false;
    });
    return leaf;
}

View::Signed View::signed_from(const KeyId& key, LeafIndex from, std::size_t limit) const {
    SignatureSearch search(key, limit);
    reader_->scan(schema::leaf(from), schema::leaf(head_.size), [&](ByteView at, ByteView text) {
        return search.visit(at, text);
    });
    const bool is_done = from >= head_.size || search.last() + 1 == head_.size;
    return {
        .leaves = search.take(),
        .next = is_done ? std::nullopt : std::optional(search.last() + 1),
    };
}

View::Signed View::signed_before(const KeyId& key, LeafIndex until, std::size_t limit) const {
    SignatureSearch search(key, limit);
    reader_->scan_reverse(schema::leaf(0), schema::leaf(until), [&](ByteView at, ByteView text) {
        return search.visit(at, text);
    });
    return {
        .leaves = search.take(),
        .next = search.last() == 0 ? std::nullopt : std::optional(search.last()),
    };
}

std::optional<CommandRow> View::command(const CommandId& id) const {
    return load<CommandRow>(*reader_, schema::command(id));
}

std::optional<Envelope> View::envelope(const CommandRow& command) const {
    const auto bytes = find_stored_command(*reader_, blocks_, {command.block, command.position});
    auto stored = bytes ? read_stored(*bytes) : Result<StoredCommand>();
    return bytes && stored ? std::optional(std::move(stored->envelope)) : std::nullopt;
}

std::optional<std::vector<Record>> View::records(const BatchRow& row) const {
    // A block can outlive the results, which callers expect beside the records.
    if (const LeafIndex leaf = row.leaves.front();
        leaf < horizon_of(*this).cursor &&
        !get(schema::results(*CommandId::from(*get(schema::batch_of_leaf(leaf)))))) {
        return std::nullopt;
    }
    const auto batch = find_records(*reader_, blocks_, {row.block, row.position});
    return batch ? std::optional(batch->records) : std::nullopt;
}

std::optional<Bytes> View::record_bytes(const BatchRow& row) const {
    const auto command = find_stored_command(*reader_, blocks_, {row.block, row.position});
    auto stored = command ? read_stored(*command) : Result<StoredCommand>(std::unexpect);
    return stored ? std::optional(std::move(stored->attachment)) : std::nullopt;
}

std::optional<std::string> View::leaf_text(LeafIndex leaf) const {
    return reader_->get(schema::leaf(leaf));
}

std::vector<std::string> View::lines(LeafIndex leaf) const {
    return are_lines_partial(*reader_, leaf) ? std::vector<std::string>()
                                             : entries_at(*reader_, schema::lines(leaf));
}

std::vector<std::string> View::allocations(LeafIndex leaf) const {
    return entries_at(*reader_, schema::allocations(leaf));
}

std::vector<std::string> View::conflicts(LeafIndex leaf) const {
    return split_lines(reader_->get(schema::conflicts(leaf)));
}

std::vector<std::string> View::debts(LeafIndex leaf) const {
    return split_lines(reader_->get(schema::debts(leaf)));
}

std::vector<std::pair<LeafIndex, std::vector<std::string>>> View::debts_from(
    LeafIndex from, std::size_t limit
) const {
    std::vector<std::pair<LeafIndex, std::vector<std::string>>> found;
    const Bytes begin = schema::debts(from);
    reader_->scan(begin, schema::end_of(begin.substr(0, 1)), [&](ByteView key, ByteView value) {
        found.emplace_back(read_u64(key.substr(1)), split_lines(Bytes(value)));
        return found.size() < limit;
    });
    return found;
}

Hash View::root_at(TreeSize size) const {
    assert(size <= head_.size);
    return size == head_.size ? head_.root : ledger::root_at(size, nodes_of(head_, nodes_));
}

std::vector<Hash> View::inclusion(LeafIndex leaf, TreeSize size) const {
    return inclusion_proof(leaf, size, nodes_of(head_, nodes_));
}

std::vector<Hash> View::consistency(TreeSize from, TreeSize to) const {
    return consistency_proof(from, to, nodes_of(head_, nodes_));
}

std::optional<Bytes> View::tile(int level, std::uint64_t tile, std::uint32_t width) const {
    if (level < 0 || level > tile_level_max || width < 1 ||
        width > tile_width(level, tile, head_.size)) {
        return std::nullopt;
    }
    const auto stored = reader_->get(schema::tile(level, tile));
    assert(stored && stored->size() >= width * Hash::length);
    return stored->substr(0, width * Hash::length);
}

Result<Bytes> View::entry_bundle(std::uint64_t tile, std::uint32_t width, int level) const {
    if (width < 1 || width > tile_width(level, tile, head_.size)) {
        return refuse(ErrorCode::not_found, "the tree does not have this tile yet");
    }
    Bytes bundle;
    std::size_t longest = 0;
    std::uint32_t found = 0;
    const LeafIndex first = tile * tile_entries;
    reader_->scan(schema::leaf(first), schema::leaf(first + width), [&](ByteView, ByteView text) {
        ++found;
        longest = std::max(longest, text.size());
        if (level == long_entries_level || longest <= leaf_bytes_max) {
            append_entry(bundle, text, level);
        }
        return true;
    });
    if (found < width) {
        return refuse(
            ErrorCode::pruned, "this is behind the history horizon: ask a node with an archive"
        );
    }
    const int fitting = longest > leaf_bytes_max ? long_entries_level : entries_level;
    if (level != fitting) {
        return refuse(
            ErrorCode::not_found,
            "the longest leaf here has {} bytes: read {}",
            longest,
            tile_path(fitting, tile, width)
        );
    }
    return bundle;
}

std::vector<CheckpointCertificate> View::certificates(
    std::optional<TreeSize> before, std::size_t limit
) const {
    std::vector<CheckpointCertificate> found;
    const TreeSize below = std::min(before.value_or(head_.size + 1), head_.size + 1);
    reader_->scan_reverse(
        schema::all_certificates,
        schema::certificate(below),
        [&](ByteView key, ByteView value) {
            found.push_back(certificate_in(key, value));
            return found.size() < limit;
        }
    );
    return found;
}

std::optional<CheckpointCertificate> View::certificate_of(TreeSize size) const {
    const auto note = reader_->get(schema::certificate(size));
    return note ? std::optional(CheckpointCertificate{.size = size, .note = *note}) : std::nullopt;
}

}  // namespace tanji::ledger
