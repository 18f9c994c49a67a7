#include "ledger/log/merkle.h"

#include "ledger/base/crypto.h"
#include "ledger/base/multi_hash.h"
#include "ledger/base/text.h"

#include <algorithm>
#include <array>
#include <bit>
#include <cassert>

#include <fmt/format.h>

namespace tanji::ledger {
namespace {

// The largest power of two below `size`. REQUIRES: size >= 2.
std::uint64_t split_of(std::uint64_t size) {
    return std::bit_floor(size - 1);
}

// The root of leaves [first, first + count). REQUIRES: the range was reached by splitting a tree
// with split_of, so that every left half is a complete subtree.
Hash range_root(std::uint64_t first, std::uint64_t count, const NodeReader& node) {
    assert(count > 0);
    if (std::has_single_bit(count)) {
        const int level = std::countr_zero(count);
        return node(level, first >> level);
    }
    const std::uint64_t left = split_of(count);
    const int level = std::countr_zero(left);
    return node_hash(node(level, first >> level), range_root(first + left, count - left, node));
}

NodeReader reader_of(std::span<const Hash> leaves) {
    return [leaves](int level, std::uint64_t index) {
        return tree_root(leaves.subspan(index << level, std::uint64_t{1} << level));
    };
}

constexpr std::string_view wrong_length = "the proof has the wrong number of hashes";

// 1234067 → x001/x234/067
std::string group_digits(std::uint64_t n) {
    std::string text = fmt::format("{:03}", n % 1000);
    for (n /= 1000; n > 0; n /= 1000) {
        text = fmt::format("x{:03}/{}", n % 1000, text);
    }
    return text;
}

std::string name_of_level(int level) {
    return level == entries_level          ? "entries"
           : level == long_entries_level   ? "long-entries"
           : level == masked_entries_level ? "masked-entries"
                                           : fmt::to_string(level);
}

// Reads a decimal number without leading zeros.
std::optional<std::uint64_t> read_number(std::string_view text) {
    return text.size() > 1 && text.front() == '0' ? std::nullopt : parse_int<std::uint64_t>(text);
}

// Reads the number in grouped digits such as x001/x234/067. It does not check the grouping: the
// caller compares the text with group_digits.
std::optional<std::uint64_t> ungroup_digits(std::string_view digits) {
    std::uint64_t n = 0;
    std::size_t groups = 0;
    for (const char c : digits) {
        if (c == 'x' || c == '/') {
            ++groups;
            continue;
        }
        if (c < '0' || c > '9' || n > tile_entries * (std::uint64_t{1} << 53)) {
            return std::nullopt;
        }
        n = 10 * n + static_cast<std::uint64_t>(c - '0');
    }
    return groups > 16 ? std::nullopt : std::optional(n);
}

}  // namespace

Hash leaf_hash(ByteView entry) {
    return sha256(leaf_prefix, entry);
}

Hash node_hash(const Hash& left, const Hash& right) {
    std::array<char, 1 + 2 * Hash::length> bytes;
    bytes[0] = '\x01';
    copy_bytes(right.view(), copy_bytes(left.view(), bytes.data() + 1));
    return sha256(ByteView(bytes.data(), bytes.size()));
}

Hash empty_root() {
    return sha256({});
}

std::optional<TreeBuilder> TreeBuilder::restore(TreeSize size, std::vector<Hash> edge) {
    if (edge.size() != static_cast<std::size_t>(std::popcount(size))) {
        return std::nullopt;
    }
    TreeBuilder tree;
    tree.size_ = size;
    tree.edge_ = std::move(edge);
    return tree;
}

void TreeBuilder::append(const Hash& leaf) {
    Hash made = leaf;
    for (TreeSize full = size_; (full & 1) != 0; full >>= 1) {
        made = node_hash(edge_.back(), made);
        edge_.pop_back();
    }
    edge_.push_back(made);
    ++size_;
}

void TreeBuilder::append(
    const Hash& leaf, const std::function<void(int level, std::uint64_t index, const Hash&)>& made
) {
    made(0, size_, leaf);
    Hash node = leaf;
    int level = 0;
    for (TreeSize full = size_; (full & 1) != 0; full >>= 1) {
        node = node_hash(edge_.back(), node);
        edge_.pop_back();
        ++level;
        made(level, size_ >> level, node);
    }
    edge_.push_back(node);
    ++size_;
}

Hash TreeBuilder::root() const {
    if (edge_.empty()) {
        return empty_root();
    }
    Hash root = edge_.back();
    for (std::size_t i = edge_.size() - 1; i-- > 0;) {
        root = node_hash(edge_[i], root);
    }
    return root;
}

Hash tree_root(std::span<const Hash> leaves) {
    if (leaves.empty()) {
        return empty_root();
    }
    std::vector<Hash> level(leaves.begin(), leaves.end());
    while (level.size() > 1) {
        static_assert(sizeof(Hash) == Hash::length);  // so neighbours are one text
        const ByteView bytes(
            reinterpret_cast<const char*>(level.data()), level.size() * Hash::length
        );
        MultiHasher parents((level.size() + 1) / 2);
        for (std::size_t left = 0; left + 1 < level.size(); left += 2) {
            parents.add("\x01", bytes.substr(left * Hash::length, 2 * Hash::length));
        }
        std::vector<Hash> above = parents.finish();
        if (level.size() % 2 == 1) {
            above.push_back(level.back());  // a node without a neighbour moves up unchanged
        }
        level = std::move(above);
    }
    return level.front();
}

std::vector<Hash> inclusion_path(std::span<const Hash> leaves, std::uint64_t index) {
    return inclusion_proof(index, leaves.size(), reader_of(leaves));
}

std::vector<Hash> inclusion_proof(LeafIndex index, TreeSize size, const NodeReader& node) {
    assert(index < size);
    std::vector<Hash> path;
    std::uint64_t first = 0;
    std::uint64_t count = size;
    while (count > 1) {
        const std::uint64_t left = split_of(count);
        if (index < first + left) {
            path.push_back(range_root(first + left, count - left, node));
            count = left;
        } else {
            path.push_back(range_root(first, left, node));
            first += left;
            count -= left;
        }
    }
    std::ranges::reverse(path);
    return path;
}

std::vector<Hash> consistency_proof(TreeSize from, TreeSize to, const NodeReader& node) {
    assert(from <= to);
    std::vector<Hash> path;
    if (from == 0 || from == to) {
        return path;
    }
    std::uint64_t first = 0;
    std::uint64_t count = to;
    bool known_to_verifier = true;  // the current subtree starts at leaf 0, as the older tree does
    while (from - first != count) {
        const std::uint64_t left = split_of(count);
        if (from <= first + left) {
            path.push_back(range_root(first + left, count - left, node));
            count = left;
        } else {
            path.push_back(range_root(first, left, node));
            first += left;
            count -= left;
            known_to_verifier = false;
        }
    }
    if (!known_to_verifier) {
        path.push_back(range_root(first, count, node));
    }
    std::ranges::reverse(path);
    return path;
}

Hash root_at(TreeSize size, const NodeReader& node) {
    return size == 0 ? empty_root() : range_root(0, size, node);
}

Result<Hash> fold(LeafIndex index, TreeSize size, const Hash& leaf, std::span<const Hash> path) {
    if (index >= size) {
        return refuse(
            ErrorCode::bad_request, "index {} is outside the tree of {} leaves", index, size
        );
    }
    std::uint64_t at = index;
    std::uint64_t last = size - 1;
    Hash hash = leaf;
    for (const Hash& sibling : path) {
        if (last == 0) {
            return refuse(ErrorCode::bad_request, "{}", wrong_length);
        }
        if ((at & 1) != 0 || at == last) {
            hash = node_hash(sibling, hash);
            while ((at & 1) == 0 && at > 0) {
                at >>= 1;
                last >>= 1;
            }
        } else {
            hash = node_hash(hash, sibling);
        }
        at >>= 1;
        last >>= 1;
    }
    if (last != 0) {
        return refuse(ErrorCode::bad_request, "{}", wrong_length);
    }
    return hash;
}

Status verify_inclusion(
    LeafIndex index, TreeSize size, const Hash& leaf, std::span<const Hash> path, const Hash& root
) {
    TRY_ASSIGN(auto reached, fold(index, size, leaf, path));
    if (reached != root) {
        return refuse(ErrorCode::bad_request, "the path does not lead to the root");
    }
    return {};
}

Status verify_consistency(
    TreeSize from,
    TreeSize to,
    const Hash& from_root,
    const Hash& to_root,
    std::span<const Hash> path
) {
    if (from > to) {
        return refuse(ErrorCode::bad_request, "size {} is greater than size {}", from, to);
    }
    if (from == to || from == 0) {
        if (!path.empty()) {
            return refuse(ErrorCode::bad_request, "{}", wrong_length);
        }
        if (from_root != (from == to ? to_root : empty_root())) {
            return refuse(ErrorCode::bad_request, "wrong root for size {}", from);
        }
        return {};
    }
    std::uint64_t at = from - 1;
    std::uint64_t last = to - 1;
    while ((at & 1) != 0) {
        at >>= 1;
        last >>= 1;
    }
    const bool from_is_complete = std::has_single_bit(from);  // then from_root is the first hash
    if (path.empty()) {
        return refuse(ErrorCode::bad_request, "{}", wrong_length);
    }
    Hash old_root = from_is_complete ? from_root : path.front();
    Hash new_root = old_root;
    for (const Hash& sibling : path.subspan(from_is_complete ? 0 : 1)) {
        if (last == 0) {
            return refuse(ErrorCode::bad_request, "{}", wrong_length);
        }
        if ((at & 1) != 0 || at == last) {
            old_root = node_hash(sibling, old_root);
            new_root = node_hash(sibling, new_root);
            while ((at & 1) == 0 && at > 0) {
                at >>= 1;
                last >>= 1;
            }
        } else {
            new_root = node_hash(new_root, sibling);
        }
        at >>= 1;
        last >>= 1;
    }
    if (last != 0) {
        return refuse(ErrorCode::bad_request, "{}", wrong_length);
    }
    if (old_root != from_root || new_root != to_root) {
        return refuse(
            ErrorCode::bad_request,
            "the tree of size {} does not begin with the tree of size {}",
            to,
            from
        );
    }
    return {};
}

std::string tile_path(const Tile& tile) {
    return tile_path(tile.level, tile.n, tile.width);
}

std::string tile_path(int level, std::uint64_t n, std::uint32_t width) {
    const std::string partial = width == tile_entries ? "" : fmt::format(".p/{}", width);
    return fmt::format("tile/{}/{}{}", name_of_level(level), group_digits(n), partial);
}

std::optional<Tile> parse_tile_path(std::string_view path) {
    constexpr std::string_view prefix = "tile/";
    const std::size_t slash = path.find('/', prefix.size());
    if (!path.starts_with(prefix) || slash == std::string_view::npos || path.size() > 64) {
        return std::nullopt;
    }
    const std::string_view level_text = path.substr(prefix.size(), slash - prefix.size());
    std::string_view rest = path.substr(slash + 1);
    Tile tile;
    if (level_text == name_of_level(entries_level)) {
        tile.level = entries_level;
    } else if (level_text == name_of_level(long_entries_level)) {
        tile.level = long_entries_level;
    } else if (level_text == name_of_level(masked_entries_level)) {
        tile.level = masked_entries_level;
    } else {
        const auto level = read_number(level_text);
        if (!level || *level > tile_level_max) {
            return std::nullopt;
        }
        tile.level = static_cast<int>(*level);
    }
    if (const std::size_t partial = rest.find(".p/"); partial != std::string_view::npos) {
        const auto width = read_number(rest.substr(partial + 3));
        if (!width || *width == 0 || *width >= tile_entries) {
            return std::nullopt;
        }
        tile.width = static_cast<std::uint32_t>(*width);
        rest = rest.substr(0, partial);
    }
    const auto n = ungroup_digits(rest);
    if (!n) {
        return std::nullopt;
    }
    tile.n = *n;
    return tile_path(tile) == path ? std::optional(tile) : std::nullopt;
}

std::uint32_t tile_width(int level, std::uint64_t n, TreeSize size) {
    const int shift = 8 * std::max(level, 0);
    const std::uint64_t hashes = shift >= 64 ? 0 : size >> shift;
    if (n >= hashes / tile_entries + 1) {
        return 0;
    }
    const std::uint64_t left = hashes - tile_entries * n;
    return static_cast<std::uint32_t>(std::min<std::uint64_t>(left, tile_entries));
}

std::vector<Tile> tiles_of(TreeSize size) {
    std::vector<Tile> tiles;
    const auto add_level = [&](int level) {
        for (std::uint64_t n = 0; tile_width(level, n, size) > 0; ++n) {
            tiles.push_back({.level = level, .n = n, .width = tile_width(level, n, size)});
        }
    };
    for (int level = 0; tile_width(level, 0, size) > 0; ++level) {
        add_level(level);
    }
    add_level(entries_level);
    return tiles;
}

void append_entry(Bytes& bundle, ByteView entry, int level) {
    if (level == long_entries_level) {
        assert(entry.size() <= UINT32_MAX);
        append_u32(bundle, static_cast<std::uint32_t>(entry.size()));
    } else {
        assert(entry.size() <= leaf_bytes_max);
        append_u16(bundle, static_cast<std::uint16_t>(entry.size()));
    }
    bundle.append(entry);
}

Result<std::vector<ByteView>> read_bundle(ByteView bundle, int level) {
    const std::size_t length_bytes = level == long_entries_level ? 4 : 2;
    std::vector<ByteView> entries;
    while (!bundle.empty()) {
        if (bundle.size() < length_bytes || entries.size() == tile_entries) {
            return refuse(ErrorCode::bad_request, "not an entry bundle");
        }
        std::size_t length = 0;
        for (const char byte : bundle.substr(0, length_bytes)) {
            length = length << 8U | static_cast<std::uint8_t>(byte);
        }
        bundle.remove_prefix(length_bytes);
        if (length > bundle.size()) {
            return refuse(ErrorCode::bad_request, "an entry is longer than its bundle");
        }
        entries.push_back(bundle.substr(0, length));
        bundle.remove_prefix(length);
    }
    if (entries.empty()) {
        return refuse(ErrorCode::bad_request, "the bundle is empty");
    }
    return entries;
}

Result<std::vector<Hash>> read_tile(ByteView tile) {
    if (tile.empty() || tile.size() % Hash::length != 0 ||
        tile.size() > tile_entries * Hash::length) {
        return refuse(ErrorCode::bad_request, "{} bytes are not a tile", tile.size());
    }
    std::vector<Hash> hashes;
    for (; !tile.empty(); tile.remove_prefix(Hash::length)) {
        hashes.push_back(*Hash::from(tile.substr(0, Hash::length)));
    }
    return hashes;
}

}  // namespace tanji::ledger
