#include "tools/cmd/tanji/import/external_sort.h"

#include "tools/cmd/tanji/import/import_options.h"

#include <algorithm>
#include <array>
#include <cerrno>
#include <cstdlib>
#include <cstring>

#include <fcntl.h>
#include <unistd.h>

namespace tanji::tools {
namespace {

constexpr std::size_t read_at_once = 64UZ * 1024;
constexpr std::size_t write_at_once = 64UZ * 1024;
constexpr std::size_t few_texts = 8;
constexpr std::size_t depth_max = 64;

[[noreturn]] void stop_writing() {
    fail("cannot write a temporary file: {}", std::strerror(errno));
}

}  // namespace

void ExternalSort::add(ByteView text) {
    if (!extents_.empty() &&
        texts_.size() + text.size() + extents_.size() * sizeof(Extent) > memory_) {
        write_run();
    }
    extents_.push_back(
        {static_cast<std::uint32_t>(texts_.size()), static_cast<std::uint32_t>(text.size())}
    );
    texts_.reserve(memory_);  // only the pages in use take memory
    texts_ += text;
}

// Sorts by eight bytes at a time, because a comparison of whole texts misses the processor's cache.
// REQUIRES: the texts have the same first `depth` bytes, if zeros fill up the shorter ones.
void ExternalSort::sort(std::span<Extent> extents, std::size_t depth) const {
    if (extents.size() <= few_texts || depth >= depth_max) {
        std::ranges::sort(extents, {}, [&](const Extent& extent) { return text_at(extent); });
        return;
    }
    for (Extent& extent : extents) {
        const ByteView text = text_at(extent);
        std::array<char, sizeof extent.key> bytes{};
        text.copy(bytes.data(), bytes.size(), std::min(depth, text.size()));
        extent.key = read_u64({bytes.data(), bytes.size()});
    }
    if (!std::ranges::is_sorted(extents, {}, &Extent::key)) {
        std::ranges::sort(extents, {}, &Extent::key);
    }
    for (auto first = extents.begin(); first != extents.end();) {
        const auto end = std::find_if(first, extents.end(), [&](const Extent& extent) {
            return extent.key != first->key;
        });
        sort({first, end}, depth + sizeof first->key);
        first = end;
    }
}

void ExternalSort::write_run() {
    sort(extents_);
    if (!file_) {
        file_.emplace(folder_);
    }
    for (const Extent& extent : extents_) {
        append_text(*file_, text_at(extent));
    }
    runs_.push_back(file_->size());
    extents_.clear();
    texts_.clear();
}

void ExternalSort::finish(const std::function<void(ByteView)>& take) {
    if (runs_.empty()) {
        sort(extents_);
        std::ranges::for_each(extents_, [&](const Extent& extent) { take(text_at(extent)); });
        extents_.clear();
        texts_.clear();
        return;
    }
    write_run();
    extents_ = {};
    texts_ = {};
    // The run with the smallest text is on top of the heap.
    struct Run {
        TempFileReader reader;
        ByteView text = {};
    };
    std::vector<Run> runs;
    runs.reserve(runs_.size());  // the texts lie in the buffers of the readers
    std::uint64_t begin = 0;
    for (const std::uint64_t end : runs_) {
        runs.push_back({TempFileReader(*file_, begin, end)});
        begin = end;
    }
    const auto is_later = [](const Run* a, const Run* b) { return a->text > b->text; };
    std::vector<Run*> heap;
    for (Run& run : runs) {
        if (run.reader.next(run.text)) {
            heap.push_back(&run);
        }
    }
    std::ranges::make_heap(heap, is_later);
    while (!heap.empty()) {
        std::ranges::pop_heap(heap, is_later);
        Run& first = *heap.back();
        take(first.text);
        if (first.reader.next(first.text)) {
            std::ranges::push_heap(heap, is_later);
        } else {
            heap.pop_back();
        }
    }
    runs_.clear();
    file_.reset();
}

TempFile::TempFile(const std::filesystem::path& folder)
    : buffer_(write_at_once),
      file_(nullptr, &std::fclose) {
    std::string name = (folder / "scratch-XXXXXX").string();
    const int number = mkostemp(name.data(), O_CLOEXEC);  // with mode 0600
    if (number >= 0) {
        unlink(name.c_str());
        file_.reset(fdopen(number, "w+b"));
    }
    if (file_ == nullptr) {
        fail("cannot make a temporary file: {}", std::strerror(errno));
    }
    std::setvbuf(file_.get(), buffer_.data(), _IOFBF, buffer_.size());
}

void TempFile::append(ByteView bytes) {
    if (std::fwrite(bytes.data(), 1, bytes.size(), file_.get()) != bytes.size()) {
        stop_writing();
    }
    size_ += bytes.size();
    is_flushed_ = false;
}

std::size_t TempFile::read(std::uint64_t at, char* to, std::size_t count) {
    if (!is_flushed_ && std::fflush(file_.get()) != 0) {
        stop_writing();
    }
    is_flushed_ = true;
    std::size_t done = 0;
    while (done < count) {
        const auto offset = static_cast<off_t>(at + done);
        const ssize_t got = pread(fileno(file_.get()), to + done, count - done, offset);
        if (got < 0) {
            fail("the file cannot be read: {}", std::strerror(errno));
        }
        if (got == 0) {
            break;
        }
        done += static_cast<std::size_t>(got);
    }
    return done;
}

ByteView TempFileReader::take(std::size_t count) {
    if (buffer_.size() - used_ < count) {
        buffer_.erase(0, used_);
        used_ = 0;
        const std::size_t kept = buffer_.size();
        const std::uint64_t wanted = std::max(count - kept, read_at_once);
        buffer_.resize(kept + std::min(wanted, end_ - at_));
        const std::size_t got = file_->read(at_, buffer_.data() + kept, buffer_.size() - kept);
        buffer_.resize(kept + got);
        at_ += got;
    }
    if (buffer_.size() - used_ < count) {
        return {};
    }
    used_ += count;
    return ByteView(buffer_).substr(used_ - count, count);
}

bool TempFileReader::next(ByteView& text) {
    const ByteView length = take(4);
    if (length.empty()) {
        return false;
    }
    text = take(read_u32(length));
    return true;
}

void append_text(TempFile& file, ByteView text) {
    const auto length = to_big_endian(static_cast<std::uint32_t>(text.size()));
    file.append({length.data(), length.size()});
    file.append(text);
}

}  // namespace tanji::tools
