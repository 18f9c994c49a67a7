#include "node/recovery/snapshot_copy.h"

#include "ledger/log/merkle.h"
#include "node/base/file.h"

#include <algorithm>
#include <filesystem>
#include <utility>

#include <fmt/format.h>

namespace tanji::node {

SnapshotCopy::SnapshotCopy(
    std::string from, std::string to, const ledger::SnapshotManifest& manifest
)
    : from_(std::move(from)),
      to_(std::move(to)),
      making_(to_ + "/making"),
      manifest_(manifest) {}

Status SnapshotCopy::discard(const std::string& to) {
    return remove_folder(to + "/making");
}

std::string SnapshotCopy::path_in(const std::string& folder) const {
    return fmt::format("{}/{:020}", folder, manifest_.block);
}

std::string SnapshotCopy::progress_file() const {
    return path_in(making_.path()) + "/checked";
}

bool SnapshotCopy::has_begun() const {
    return exists(progress_file());
}

std::uint64_t SnapshotCopy::bytes_left() const {
    const std::uint64_t all = SnapshotFolder(from_).bytes_on_disk(manifest_.block);
    return all - std::min(all, making_.bytes_on_disk(manifest_.block));
}

Status SnapshotCopy::take_file(const std::string& name) const {
    const std::string copy = path_in(making_.path()) + "/" + name;
    std::error_code none;
    std::filesystem::remove(copy, none);  // from an interrupted slice
    TRY(link_or_copy(path_in(from_) + "/" + name, copy));
    return sync_file_contents(copy);
}

Result<bool> SnapshotCopy::take_chunks(std::chrono::milliseconds slice) const {
    const auto deadline = std::chrono::steady_clock::now() + slice;
    TRY(make_directory(path_in(making_.path())));
    // If that file is unreadable, the copy starts again.
    Bytes hashes = read_file(progress_file(), manifest_.chunks * Hash::length)
                       .value_or(std::nullopt)
                       .value_or("");
    auto next = static_cast<std::uint32_t>(hashes.size() / Hash::length);
    hashes.resize(next * Hash::length);
    while (next < manifest_.chunks) {
        const std::string plain = fmt::format("chunk-{:08}", next);
        TRY(take_file(exists(path_in(from_) + "/" + plain) ? plain : plain + ".zst"));
        TRY_ASSIGN(const Hash hash, making_.hash_of_chunk(manifest_, next));
        hashes.append(hash.view());
        if (++next < manifest_.chunks && std::chrono::steady_clock::now() >= deadline) {
            TRY(sync_directory(path_in(making_.path())));
            TRY(write_file(progress_file(), hashes, secret_mode, Existing::replace));
            return false;
        }
    }
    TRY(complete(hashes));
    return true;
}

Status SnapshotCopy::complete(ByteView hashes) const {
    ledger::TreeBuilder tree;
    for (std::size_t at = 0; at < hashes.size(); at += Hash::length) {
        tree.append(*Hash::from(hashes.substr(at, Hash::length)));
    }
    if (tree.root() != manifest_.chunk_root) {
        TRY(discard(to_));
        return refuse(
            ErrorCode::internal, "{} or its copy has changed since it was written", path_in(from_)
        );
    }
    const std::string copy = path_in(making_.path());
    TRY(take_file("header"));
    TRY(take_file("manifest"));
    TRY(write_file(copy + "/hashes", hashes, secret_mode, Existing::replace));
    TRY(making_.check_labels(manifest_));
    TRY(remove_folder(progress_file()));
    TRY(remove_folder(path_in(to_)));
    TRY(rename_synced(copy, path_in(to_)));
    return discard(to_);
}

Result<bool> SnapshotCopy::advance(std::chrono::milliseconds slice) const {
    auto is_complete = take_chunks(slice);
    if (!is_complete && !exists(path_in(from_) + "/manifest")) {
        return refuse(ErrorCode::pruned, "the node has a newer snapshot");
    }
    return is_complete;
}

}  // namespace tanji::node
