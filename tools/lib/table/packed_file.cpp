#include "tools/lib/table/packed_file.h"

#include "tools/lib/table/encoding.h"
#include "tools/lib/table/system_failure.h"
#include "tools/lib/table/trial.h"

#include <algorithm>
#include <array>
#include <cerrno>
#include <filesystem>
#include <fstream>

#include <zlib.h>

namespace tanji::table {
namespace {

constexpr std::size_t members_max = 1'000;

bool has_magic(const Input& input, std::string_view magic, std::size_t offset = 0) {
    std::string front(offset + magic.size(), '\0');
    return input.stream()->read(front.data(), front.size()) == front.size() &&
           front.ends_with(magic);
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

[[noreturn]] void refuse_tail() {
    read_error("more data follows the end of the archive; pack all of it anew");
}

// zlib's gzread() would drop whatever follows the last member.
class GzipStream final : public ByteStream {
public:
    explicit GzipStream(const Input& input) : window_(input.stream()), size_(input) {
        inflateInit2(&zlib_, 16 + MAX_WBITS);  // if it fails, so does inflate()
    }
    ~GzipStream() override { inflateEnd(&zlib_); }

    std::size_t read(char* to, std::size_t max) override {
        const auto room = static_cast<uInt>(std::min(max, 1UZ << 20U));
        zlib_.next_out = reinterpret_cast<Bytef*>(to);
        zlib_.avail_out = room;
        while (!is_ended_ && zlib_.avail_out == room) {
            window_.want(1);
            zlib_.next_in = reinterpret_cast<Bytef*>(window_.data());
            zlib_.avail_in = static_cast<uInt>(window_.text().size());
            const int status = inflate(&zlib_, Z_NO_FLUSH);
            window_.skip(window_.text().size() - zlib_.avail_in);
            if (status != Z_OK && status != Z_STREAM_END) {
                read_error("the file is cut off or damaged; get it again");
            }
            is_ended_ = status == Z_STREAM_END && !begin_member();
        }
        return size_.add(room - zlib_.avail_out);
    }

private:
    bool begin_member() {
        window_.want(2);
        if (window_.text().starts_with("\x1F\x8B")) {
            inflateReset(&zlib_);
            return true;
        }
        for (; !window_.text().empty(); window_.want(1)) {
            if (window_.text().find_first_not_of('\0') != std::string_view::npos) {
                refuse_tail();
            }
            window_.skip(window_.text().size());
        }
        return false;
    }

    Window window_;
    UnpackedSize size_;
    z_stream zlib_{};
    bool is_ended_ = false;
};

// libzip reads only one of two joined files. The last directory must lie where it says it does,
// and only padding may follow it.
void check_zip_end(const Input& input) {
    constexpr std::size_t record = 22;
    constexpr std::size_t locator = 20;  // of Zip64; it follows a record of 56 bytes
    std::ifstream in(input.path(), std::ios::binary | std::ios::ate);
    const auto size = static_cast<std::size_t>(in.tellg());
    std::string tail(std::min(size, 1UZ << 17U), '\0');
    if (!in.seekg(-std::ssize(tail), std::ios::end).read(tail.data(), std::ssize(tail))) {
        system_failure("the file cannot be read: {}", std::generic_category().message(errno));
    }
    const auto number = [&](std::size_t at, std::size_t bytes) {
        std::uint64_t value = 0;
        while (bytes-- > 0) {
            value = (value << 8U) | static_cast<unsigned char>(tail[at + bytes]);
        }
        return value;
    };
    const std::size_t at = tail.rfind("PK\x05\x06");
    if (at == std::string::npos || at + record > tail.size()) {
        refuse_tail();
    }
    const bool is_64 = at >= locator && tail.substr(at - locator, 4) == "PK\x06\x07";
    const std::uint64_t stated = is_64 ? number(at - locator + 8, 8) + 56 + locator
                                       : number(at + 12, 4) + number(at + 16, 4);
    const std::size_t end = at + record + number(at + 20, 2);
    if (stated + (tail.size() - at) != size ||
        tail.find_first_not_of(std::string_view("\0\r\n", 3), end) != std::string::npos) {
        refuse_tail();
    }
}

}  // namespace

std::string decoded_file_name(const std::string& name) {
    // A name is too short for detection. Chinese Windows writes GBK.
    const std::string text =
        characters::decoded(name, characters::find_encoding(name, "GB18030").name);
    return text.contains(damaged_character) ? name : text;
}

Input without_gzip(const Input& input) {
    if (!has_magic(input, "\x1F\x8B")) {
        return input;
    }
    GzipStream stream(input);
    Input content = Input::copy_of(stream);
    constexpr std::size_t tar_magic_at = 257;
    if (has_magic(content, {"ustar\0", 6}, tar_magic_at) ||
        has_magic(content, {"ustar  \0", 8}, tar_magic_at)) {
        read_error("a .tar.gz cannot be read; use zip, or gzip each file without tar");
    }
    return content;
}

PackedFile::PackedFile(const std::string& path) : input_(without_gzip(open_after_trial(path))) {
    if (!has_magic(input_, "PK\x03\x04")) {
        return;
    }
    const Archive archive(input_);
    if (archive.names().empty() || archive.has("xl/workbook.xml") || archive.has("content.xml")) {
        return;
    }
    check_zip_end(input_);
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
