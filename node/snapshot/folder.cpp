#include "node/snapshot/folder.h"

#include "ledger/base/text.h"
#include "ledger/log/block.h"
#include "ledger/log/merkle.h"
#include "ledger/state/rocks/thread_priority.h"
#include "node/base/file.h"

#include <algorithm>
#include <array>
#include <charconv>
#include <chrono>
#include <deque>
#include <filesystem>
#include <future>
#include <utility>

#include <fmt/format.h>
#include <zstd.h>

namespace tanji::node {
namespace {

namespace fs = std::filesystem;
using ledger::SnapshotManifest;

constexpr std::size_t note_bytes_max = 64U << 10U;
constexpr std::size_t hashes_bytes_max = 64U << 20U;  // enough for 8 TiB
constexpr std::size_t newest_retained = 2;
constexpr const char* zstd_suffix = ".zst";
constexpr int zstd_level = 1;

std::string chunk_in(const std::string& folder, std::uint32_t number) {
    return fmt::format("{}/chunk-{:08}", folder, number);
}

std::unexpected<Error> changed(const std::string& path) {
    return refuse(ErrorCode::internal, "{} has changed since it was written", path);
}

Result<Bytes> read_whole(const std::string& path, std::size_t max) {
    TRY_ASSIGN(auto content, read_file(path, max));
    if (!content) {
        return refuse(ErrorCode::internal, "{} is missing", path);
    }
    return std::move(*content);
}

std::optional<SnapshotManifest> manifest_in(const std::string& folder) {
    const auto bytes = read_whole(folder + "/manifest", ledger::manifest_bytes);
    return bytes ? ledger::decode_manifest(*bytes) : std::nullopt;
}

Status write_own(const std::string& path, ByteView content) {
    return write_file(path, content, 0600, Existing::replace);
}

// Returns the compressed frame.
Result<Bytes> write_chunk(const std::string& folder, std::uint32_t number, ByteView chunk) {
    Bytes frame(ZSTD_compressBound(chunk.size()), '\0');
    const std::size_t size =
        ZSTD_compress(frame.data(), frame.size(), chunk.data(), chunk.size(), zstd_level);
    if (ZSTD_isError(size) != 0) {
        return refuse(ErrorCode::internal, "cannot compress a chunk: {}", ZSTD_getErrorName(size));
    }
    frame.resize(size);
    TRY(write_own(chunk_in(folder, number) + zstd_suffix, frame));
    return frame;
}

// Compresses, writes, reads back and hashes the chunks of a new snapshot. Workers of the lowest
// priority do that on spare cores. While all of them are busy, the caller's thread does it, so a
// loaded machine still meets the deadline of an erasure.
class ChunkWriter {
public:
    explicit ChunkWriter(std::string folder) : folder_(std::move(folder)) {}

    // May report the failure of an earlier chunk.
    Status add(ByteView chunk) {
        const auto number = static_cast<std::uint32_t>(hashes_.size());
        Hash* hash = &hashes_.emplace_back();
        const auto idle = std::ranges::find_if(workers_, [](const std::future<Status>& each) {
            return !each.valid() ||
                   each.wait_for(std::chrono::seconds(0)) == std::future_status::ready;
        });
        const bool is_last = chunk.size() < ledger::snapshot_chunk_bytes;
        if (is_last || idle == workers_.end()) {
            return store(number, chunk, *hash);
        }
        TRY(idle->valid() ? idle->get() : Status());
        *idle = std::async(std::launch::async, [this, number, hash, copy = Bytes(chunk)] {
            ledger::rocks::lower_priority();
            return store(number, copy, *hash);
        });
        return {};
    }

    // Waits for the workers, and returns the hashes of all chunks.
    Result<std::vector<Hash>> finish() {
        for (std::future<Status>& worker : workers_) {
            TRY(worker.valid() ? worker.get() : Status());
        }
        return std::vector(hashes_.begin(), hashes_.end());
    }

private:
    Status store(std::uint32_t number, ByteView chunk, Hash& hash) const {
        const std::string path = chunk_in(folder_, number) + zstd_suffix;
        hash = ledger::leaf_hash(chunk);
        TRY_ASSIGN(const auto frame, write_chunk(folder_, number, chunk));
        TRY(sync_file_contents(path));
        TRY_ASSIGN(const auto stored, read_whole(path, frame.size()));
        if (decompress_chunk(stored, chunk.size()) != chunk) {
            return changed(path);
        }
        return {};
    }

    std::string folder_;
    std::deque<Hash> hashes_;  // workers keep pointers into it
    // One thread reads rows for no more than these. Last, because its destructor waits for them.
    std::array<std::future<Status>, 4> workers_;
};

// The caller checks the hash.
Result<SnapshotFolder::Piece> read_chunk(
    const std::string& folder, const SnapshotManifest& manifest, std::uint32_t number
) {
    const std::string path = chunk_in(folder, number) + zstd_suffix;
    TRY_ASSIGN(auto frame, read_file(path, ZSTD_compressBound(ledger::snapshot_chunk_bytes)));
    if (!frame) {
        TRY_ASSIGN(auto plain, read_whole(chunk_in(folder, number), ledger::snapshot_chunk_bytes));
        return SnapshotFolder::Piece{.bytes = std::move(plain)};
    }
    auto chunk = decompress_chunk(*frame, manifest.bytes_of(number));
    if (!chunk) {
        return refuse(
            ErrorCode::internal,
            "{} has changed since it was written: it does not decompress to {} bytes",
            path,
            manifest.bytes_of(number)
        );
    }
    return SnapshotFolder::Piece{.bytes = std::move(*chunk), .frame = std::move(*frame)};
}

Status load(const std::string& folder, const SnapshotManifest& manifest, ledger::Store& store) {
    ledger::SnapshotLoader loader(store);
    for (std::uint32_t number = 0; number < manifest.chunks; ++number) {
        TRY_ASSIGN(const auto chunk, read_chunk(folder, manifest, number));
        TRY(loader.take(chunk.bytes));
    }
    return loader.finish(manifest);
}

// Reads the chunks again from disk and returns their hashes. Refused if they do not match the root.
Result<Bytes> read_again(
    const std::string& folder,
    const SnapshotManifest& manifest,
    const SnapshotFolder::Rest& rest = [](std::uint64_t) { return true; }
) {
    TRY(sync_folder_contents(folder));
    Bytes hashes;
    ledger::TreeBuilder tree;
    for (std::uint32_t number = 0; number < manifest.chunks; ++number) {
        TRY_ASSIGN(const auto chunk, read_chunk(folder, manifest, number));
        const Hash hash = ledger::leaf_hash(chunk.bytes);
        tree.append(hash);
        hashes.append(hash.view());
        if (!rest(chunk.frame.empty() ? chunk.bytes.size() : chunk.frame.size())) {
            return refuse(ErrorCode::draining, "the reading was ended");
        }
    }
    if (tree.root() != manifest.chunk_root) {
        return changed(folder);
    }
    return hashes;
}

Result<Bytes> read_from_disk(const std::string& path, std::size_t max) {
    TRY(sync_file_contents(path));
    return read_whole(path, max);
}

Status check_labels_in(const std::string& folder, const SnapshotManifest& manifest) {
    TRY_ASSIGN(const auto stored, read_from_disk(folder + "/manifest", ledger::manifest_bytes));
    if (stored != encode_manifest(manifest)) {
        return changed(folder + "/manifest");
    }
    TRY_ASSIGN(const auto head, read_from_disk(folder + "/header", ledger::header_bytes));
    const auto header = ledger::decode_header(head);
    if (!header || ledger::hash_of(*header) != manifest.block_hash) {
        return changed(folder + "/header");
    }
    TRY_ASSIGN(const auto hashes, read_from_disk(folder + "/hashes", hashes_bytes_max));
    ledger::TreeBuilder tree;
    for (std::size_t at = 0; at + Hash::length <= hashes.size(); at += Hash::length) {
        tree.append(*Hash::from(ByteView(hashes).substr(at, Hash::length)));
    }
    return tree.root() == manifest.chunk_root ? Status() : changed(folder + "/hashes");
}

Status check_all_files(
    const std::string& folder, BlockIndex block, const SnapshotFolder::Rest& rest
) {
    const auto manifest = manifest_in(folder);
    if (!manifest || manifest->block != block) {
        return changed(folder + "/manifest");
    }
    TRY(read_again(folder, *manifest, rest));
    return check_labels_in(folder, *manifest);
}

}  // namespace

// Single-pass decompression allocates no window.
std::optional<Bytes> decompress_chunk(ByteView frame, std::size_t size) {
    Bytes chunk(size, '\0');
    if (ZSTD_decompress(chunk.data(), size, frame.data(), frame.size()) != size) {
        return std::nullopt;
    }
    return chunk;
}

std::string snapshot_fault(BlockIndex block, std::string_view cause) {
    return fmt::format("the snapshot of block {}: {}", block, cause);
}

std::string SnapshotFolder::of(BlockIndex block) const {
    return fmt::format("{}/{:020}", path_, block);
}

std::set<BlockIndex> SnapshotFolder::named_blocks() const {
    std::set<BlockIndex> blocks;
    std::error_code none;
    for (const auto& entry : fs::directory_iterator(path_, none)) {
        if (const auto block = parse_int<BlockIndex>(entry.path().filename().string())) {
            blocks.insert(*block);
        }
    }
    return blocks;
}

std::vector<SnapshotManifest> SnapshotFolder::kept() const {
    std::vector<SnapshotManifest> found;
    for (const BlockIndex block : named_blocks()) {
        if (const auto manifest = manifest_in(of(block)); manifest && manifest->block == block) {
            found.push_back(*manifest);
        }
    }
    std::ranges::reverse(found);
    return found;
}

Result<Bytes> SnapshotFolder::header(BlockIndex block) const {
    return read_whole(of(block) + "/header", ledger::header_bytes);
}

Result<std::optional<SnapshotManifest>> SnapshotFolder::make(
    const ledger::Reader& at,
    const ledger::BlockReader& blocks,
    std::uint64_t membership,
    const std::function<bool()>& go_on,
    const std::function<TreeSize()>& certified
) {
    TRY(remove_folder(making()));
    TRY(make_directory(making()));
    ChunkWriter chunks(making());
    Status written;
    auto manifest = ledger::write_unhashed_snapshot(at, blocks, membership, [&](ByteView chunk) {
        written = chunks.add(chunk);
        return written && go_on();
    });
    TRY(written);
    if (!manifest) {
        return std::nullopt;
    }
    const auto block = blocks(manifest->block);
    if (!block) {
        return refuse(ErrorCode::internal, "block {} is not kept", manifest->block);
    }
    TRY_ASSIGN(const auto leaves, chunks.finish());
    manifest->chunk_root = ledger::tree_root(leaves);
    Bytes hashes;
    for (const Hash& leaf : leaves) {
        hashes.append(leaf.view());
    }
    const ByteView head = ByteView(*block).substr(0, ledger::header_bytes);
    for (const auto& [name, content] :
         {std::pair<const char*, Bytes>{"hashes", hashes},
          {"header", Bytes(head)},
          {"manifest", encode_manifest(*manifest)}}) {
        TRY(write_own(making() + "/" + name, content));
    }
    TRY(check_labels_in(making(), *manifest));
    TRY(remove_folder(of(manifest->block)));
    TRY(rename_synced(making(), of(manifest->block)));
    TRY(drop_old(certified()));
    return manifest;
}

Status SnapshotFolder::drop_until(BlockIndex last, TreeSize certified) {
    const auto all = kept();
    const auto old = std::ranges::find_if(all, [&](const SnapshotManifest& manifest) {
        return manifest.block <= last;
    });
    const bool is_certified = std::any_of(all.begin(), old, [&](const SnapshotManifest& manifest) {
        return manifest.size <= certified;
    });
    return is_certified ? drop_before(last + 1) : Status();
}

// The manifest goes first, so that nobody takes the rest for a damaged snapshot.
Status SnapshotFolder::drop(BlockIndex block) const {
    TRY(remove_folder(of(block) + "/manifest"));
    return remove_folder(of(block));
}

Status SnapshotFolder::drop_before(BlockIndex first) const {
    for (const BlockIndex block : named_blocks()) {
        TRY(block < first ? drop(block) : Status());
    }
    return {};
}

Status SnapshotFolder::load_tree(const SnapshotManifest& manifest) const {
    const std::string path = of(manifest.block) + "/hashes";
    TRY_ASSIGN(const auto hashes, read_whole(path, hashes_bytes_max));
    tree_.clear();
    ledger::TreeBuilder builder;
    for (std::size_t at = 0; at + Hash::length <= hashes.size(); at += Hash::length) {
        builder.append(
            *Hash::from(ByteView(hashes).substr(at, Hash::length)),
            [this](int level, std::uint64_t, const Hash& hash) { tree_[level].push_back(hash); }
        );
    }
    tree_root_ = builder.size() == manifest.chunks ? builder.root() : Hash();
    if (tree_root_ != manifest.chunk_root) {
        return changed(path);
    }
    return {};
}

Result<SnapshotFolder::Piece> SnapshotFolder::piece(
    const SnapshotManifest& manifest, std::uint32_t number
) const {
    const std::string folder = of(manifest.block);
    if (number >= manifest.chunks) {
        return refuse(ErrorCode::not_found, "there is no chunk {}", number);
    }
    if (tree_.empty() || tree_root_ != manifest.chunk_root) {
        TRY(load_tree(manifest));
    }
    const auto node = [this](int level, std::uint64_t index) { return tree_.at(level).at(index); };
    TRY_ASSIGN(Piece found, read_chunk(folder, manifest, number));
    if (node(0, number) != ledger::leaf_hash(found.bytes)) {
        return refuse(
            ErrorCode::internal, "chunk {} in {} has changed since it was written", number, folder
        );
    }
    found.path = ledger::inclusion_proof(number, manifest.chunks, node);
    return found;
}

Status SnapshotFolder::check(const SnapshotManifest& manifest) const {
    const auto hashes = read_again(of(manifest.block), manifest);
    return hashes ? Status{} : std::unexpected(hashes.error());
}

Status SnapshotFolder::check_labels(const SnapshotManifest& manifest) const {
    return check_labels_in(of(manifest.block), manifest);
}

std::vector<std::string> SnapshotFolder::find_damage(const Rest& rest) const {
    std::vector<std::string> found;
    for (const BlockIndex block : named_blocks()) {
        const Status whole = check_all_files(of(block), block, rest);
        if (!whole && whole.error().code == ErrorCode::draining) {
            break;
        }
        if (!whole && exists(of(block) + "/manifest")) {  // else it has been dropped
            found.push_back(snapshot_fault(block, whole.error().detail));
        }
    }
    return found;
}

Result<Hash> SnapshotFolder::hash_of_chunk(const SnapshotManifest& manifest, std::uint32_t number)
    const {
    TRY_ASSIGN(const auto chunk, read_chunk(of(manifest.block), manifest, number));
    return ledger::leaf_hash(chunk.bytes);
}

std::uint64_t SnapshotFolder::bytes_on_disk(BlockIndex block) const {
    std::uint64_t bytes = 0;
    std::error_code failed;
    for (const auto& entry : fs::directory_iterator(of(block), failed)) {
        const std::uint64_t size = entry.file_size(failed);
        bytes += failed ? 0 : size;
    }
    return bytes;
}

std::optional<SnapshotFolder::Fetching> SnapshotFolder::fetching() const {
    const auto manifest = manifest_in(taking());
    auto header = read_whole(taking() + "/header", ledger::header_bytes);
    auto certificate = read_whole(taking() + "/certificate", note_bytes_max);
    if (!manifest || !header || !certificate) {
        return std::nullopt;
    }
    Fetching found = {
        .manifest = *manifest, .header = std::move(*header), .certificate = std::move(*certificate)
    };
    for (std::uint32_t number = 0; number < manifest->chunks; ++number) {
        const std::string path = chunk_in(taking(), number);
        if (!exists(path + zstd_suffix) && !exists(path)) {
            found.missing.insert(number);
        }
    }
    return found;
}

// Writes the manifest last, because without it no fetch is under way.
Status SnapshotFolder::begin_download(const Fetching& wanted) {
    TRY(abort_download());
    TRY(write_own(taking() + "/header", wanted.header));
    TRY(write_own(taking() + "/certificate", wanted.certificate));
    return write_own(taking() + "/manifest", encode_manifest(wanted.manifest));
}

Status SnapshotFolder::take_chunk(std::uint32_t number, ByteView bytes) {
    TRY(write_chunk(taking(), number, bytes));
    return {};
}

Status SnapshotFolder::abort_download() {
    return remove_folder(taking());
}

Status SnapshotFolder::commit_fetched() {
    const auto manifest = manifest_in(taking());
    if (!manifest) {
        return {};  // it was already renamed
    }
    TRY(sync_folder_contents(taking()));
    const auto hashes = read_again(taking(), *manifest);
    if (!hashes) {
        return abort_download();  // other nodes could not use it
    }
    TRY(write_own(taking() + "/hashes", *hashes));
    if (!check_labels_in(taking(), *manifest)) {
        return abort_download();
    }
    TRY(remove_folder(of(manifest->block)));
    TRY(rename_synced(taking(), of(manifest->block)));
    return drop_old(UINT64_MAX);
}

Status SnapshotFolder::load_stored(const SnapshotManifest& manifest, ledger::Store& store) const {
    return load(of(manifest.block), manifest, store);
}

Status SnapshotFolder::load_fetched(const Fetching& fetched, ledger::Store& store) const {
    return load(taking(), fetched.manifest, store);
}

// Without a certificate, the oldest one stays: the other nodes may have one that covers it.
Status SnapshotFolder::drop_old(TreeSize certified) {
    const auto all = kept();
    if (all.size() < newest_retained) {
        return {};
    }
    const auto offered = std::ranges::find_if(all, [&](const SnapshotManifest& manifest) {
        return manifest.size <= certified;
    });
    const BlockIndex third = offered != all.end() ? offered->block : all.back().block;
    for (std::size_t i = newest_retained; i < all.size(); ++i) {
        if (all[i].block == third) {
            continue;
        }
        TRY(drop(all[i].block));
    }
    return drop_before(std::min(third, all[newest_retained - 1].block));
}

}  // namespace tanji::node
