// An external merge sort for more byte strings than fit into memory. When its buffer is full, it
// spills a sorted run to a temporary file; at the end, a heap drives a k-way merge of the runs. The
// file has mode 0600 and is unlinked at once, so it is gone however the program ends.

#pragma once

#include "ledger/base/bytes.h"

#include <cstddef>
#include <cstdint>
#include <cstdio>
#include <filesystem>
#include <functional>
#include <memory>
#include <optional>
#include <span>
#include <utility>
#include <vector>

namespace tanji::tools {

// An anonymous, append-only file.
class TempFile {
public:
    explicit TempFile(const std::filesystem::path& folder);

    void append(ByteView bytes);
    std::uint64_t size() const { return size_; }
    // Reads up to `count` bytes from there on. Returns how many there were.
    std::size_t read(std::uint64_t at, char* to, std::size_t count);

private:
    std::vector<char> buffer_;  // of the file, which must be closed first
    std::unique_ptr<std::FILE, int (*)(std::FILE*)> file_;
    std::uint64_t size_ = 0;
    bool is_flushed_ = true;
};

// Reads length-prefixed texts.
class TempFileReader {
public:
    TempFileReader(TempFile& file, std::uint64_t begin, std::uint64_t end)
        : file_(&file),
          at_(begin),
          end_(end) {}

    // False at the end. The text is valid until the next call.
    bool next(ByteView& text);
    // Where the next text begins.
    std::uint64_t offset() const { return at_ - (buffer_.size() - used_); }

private:
    // Nothing if less than that is left.
    ByteView take(std::size_t count);

    TempFile* file_;
    std::uint64_t at_;  // of the first byte that is not in the buffer
    std::uint64_t end_;
    Bytes buffer_;
    std::size_t used_ = 0;
};

void append_text(TempFile& file, ByteView text);

// Sorts texts in the order of their bytes.
class ExternalSort {
public:
    // Keeps up to `memory` bytes, and the others in a temporary file in that folder.
    explicit ExternalSort(std::filesystem::path folder, std::size_t memory = 64UZ * 1024 * 1024)
        : folder_(std::move(folder)),
          memory_(memory) {}

    void add(ByteView text);
    // Calls `take` for each text, the smallest first, and leaves this object empty.
    void finish(const std::function<void(ByteView)>& take);

private:
    struct Extent {
        std::uint32_t at = 0;
        std::uint32_t size = 0;
        std::uint64_t key = 0;  // the eight bytes by which it is being sorted
    };

    ByteView text_at(const Extent& extent) const {
        return ByteView(texts_).substr(extent.at, extent.size);
    }
    void sort(std::span<Extent> extents, std::size_t depth = 0) const;
    void write_run();

    std::filesystem::path folder_;
    std::size_t memory_;
    Bytes texts_;
    std::vector<Extent> extents_;
    std::optional<TempFile> file_;
    std::vector<std::uint64_t> runs_;  // where each sorted run in the file ends
};

}  // namespace tanji::tools
