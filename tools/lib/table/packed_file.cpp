#include "tools/lib/table/packed_file.h"

#include <algorithm>
#include <array>
#include <filesystem>

#include <zlib.h>

namespace tanji::table {
namespace {

constexpr std::size_t members_max = 1'000;

bool has_magic(const Input& input, std::string_view magic) {
    std::string front(magic.size(), '\0');
    input.stream()->read(front.data(), front.size());
    return front == magic;
}

// Counts what a file unpacks to, because its own statement may be false.
class UnpackedSize {
public:
    explicit UnpackedSize(const Input& input) {
        std::error_code error;
        const std::uint64_t packed = std::filesystem::file_size(input.path(), error);
        max_ = std::clamp<std::uint64_t>(300 * packed, 256'000'000, 4'000'000'000);
    }

    std::size_t add(std::size_t count) {
        bytes_ += count;
        if (bytes_ > max_) {
            read_error("it unpacks to more than {} MB, the limit for its size", max_ / 1'000'000);
        }
        return count;
    }

private:
    std::uint64_t max_ = 0;
    std::uint64_t bytes_ = 0;
};

class GzipStream final : public ByteStream {
public:
    explicit GzipStream(const Input& input)
        : file_(gzopen(input.path().c_str(), "rbe"), &gzclose),
          size_(input) {}

    std::size_t read(char* to, std::size_t max) override {
        const std::size_t count = gzfread(to, 1, max, file_.get());
        int error = Z_ERRNO;  // it stays if the file is not open
        gzerror(file_.get(), &error);
        if (error != Z_OK) {
            read_error("the file is cut off or damaged; get it again");
        }
        return size_.add(count);
    }

private:
    std::unique_ptr<gzFile_s, int (*)(gzFile)> file_;
    UnpackedSize size_;
};

}  // namespace

Input without_gzip(const Input& input) {
    if (!has_magic(input, "\x1F\x8B")) {
        return input;
    }
    GzipStream stream(input);
    return Input::copy_of(stream);
}

PackedFile::PackedFile(const std::string& path) : input_(without_gzip(Input::open(path))) {
    if (!has_magic(input_, "PK\x03\x04")) {
        return;
    }
    const Archive archive(input_);
    if (archive.names().empty() || archive.has("xl/workbook.xml") || archive.has("content.xml")) {
        return;
    }
    members_ = archive.names();
    if (members_.size() == 1) {
        return;  // Table::open() streams it
    }
    std::ranges::sort(members_);
    if (members_.size() > members_max || std::ranges::adjacent_find(members_) != members_.end()) {
        read_error("the zip file has more than {} files, or two with one name", members_max);
    }
    const std::string nothing;
    const RedactedValues redaction(nothing);
    UnpackedSize size(Input::open(path));
    std::array<char, 65'536> bytes{};
    for (const std::string& member : members_) {
        const ByteStreamPtr stream = archive.stream(member);
        while (size.add(stream->read(bytes.data(), bytes.size())) > 0) {
        }
    }
    archive_ = archive;
}

Input PackedFile::open(const std::string& member) const {
    if (!archive_) {
        return input_;
    }
    Input copy = Input::copy_of(*archive_->stream(member));
    if (has_magic(copy, "\x1F\x8B")) {  // each would have a limit of its own
        read_error("there is a gzip file in the zip file; unpack it first");
    }
    return copy;
}

}  // namespace tanji::table
