#include "tools/lib/table/input.h"

#include "tools/lib/table/system_failure.h"

#include <algorithm>
#include <array>
#include <cerrno>
#include <cstdio>
#include <cstdlib>
#include <cstring>
#include <filesystem>
#include <system_error>

#include <fcntl.h>
#include <unistd.h>

namespace tanji::table {

namespace fs = std::filesystem;

namespace {

std::string reason_of(int error) {
    return std::generic_category().message(error);
}

std::FILE* open_unnamed(std::string pattern) {
    const int descriptor = ::mkostemp(pattern.data(), O_CLOEXEC);
    if (descriptor < 0) {
        return nullptr;
    }
    ::unlink(pattern.c_str());
    return ::fdopen(descriptor, "w+");
}

class FileStream final : public ByteStream {
public:
    explicit FileStream(std::FILE* file) : file_(file, &std::fclose) {}

    std::size_t read(char* to, std::size_t max) override {
        const std::size_t count = std::fread(to, 1, max, file_.get());
        if (count == 0 && std::ferror(file_.get()) != 0) {
            system_failure("the file cannot be read: {}", reason_of(errno));
        }
        return count;
    }

private:
    std::unique_ptr<std::FILE, int (*)(std::FILE*)> file_;
};

class TextStream final : public ByteStream {
public:
    explicit TextStream(std::shared_ptr<const std::string> text) : text_(std::move(text)) {}

    std::size_t read(char* to, std::size_t max) override {
        const std::size_t count = text_->copy(to, max, at_);
        at_ += count;
        return count;
    }

private:
    std::shared_ptr<const std::string> text_;
    std::size_t at_ = 0;
};

}  // namespace

Input Input::open(const std::string& path) {
    std::error_code error;
    const fs::file_status status = fs::status(path, error);
    if (status.type() == fs::file_type::not_found) {
        read_error("there is no such file");
    }
    if (status.type() == fs::file_type::directory) {
        read_error("this is a folder; name the files in it");
    }
    Input input;
    input.path_ = path;
    const ByteStreamPtr stream = input.stream();
    return status.type() == fs::file_type::regular ? input : copy_of(*stream);
}

Input Input::copy_of(ByteStream& stream) {
    std::error_code error;
    const std::string name =
        fs::temp_directory_path(error) / "tanji-XXXXXX";  // tmpfile() ignores TMPDIR
    std::FILE* const file = error ? nullptr : open_unnamed(name);
    if (file == nullptr) {
        system_failure(
            "cannot make a temporary file: {}", reason_of(error ? error.value() : errno)
        );
    }
    Input input;
    input.temporary_ = std::shared_ptr<std::FILE>(file, &std::fclose);
    input.path_ = fmt::format("/proc/self/fd/{}", ::fileno(file));
    std::array<char, 65'536> bytes{};
    bool is_written = true;
    for (std::size_t count = 1; is_written && count > 0;) {
        count = stream.read(bytes.data(), bytes.size());
        is_written = std::fwrite(bytes.data(), 1, count, file) == count;
    }
    if (!is_written || std::fflush(file) != 0) {
        system_failure("cannot write a temporary file: {}", reason_of(errno));
    }
    return input;
}

ByteStreamPtr Input::stream() const {
    std::FILE* const file = std::fopen(path_.c_str(), "rbe");
    constexpr std::array wrong_name{ENOENT, EACCES, ENOTDIR, ELOOP, ENAMETOOLONG, ENXIO};
    if (file == nullptr && std::ranges::count(wrong_name, errno) == 0) {
        system_failure("the file cannot be read: {}", reason_of(errno));
    }
    if (file == nullptr) {
        read_error("the file cannot be read: {}", reason_of(errno));
    }
    return std::make_unique<FileStream>(file);
}

OpenStream stream_of(std::string text) {
    return [kept = std::make_shared<const std::string>(std::move(text))] {
        return std::make_unique<TextStream>(kept);
    };
}

void Window::want(std::size_t min) {
    constexpr std::size_t step = 1 << 20;
    if (ended_ || end_ - at_ >= min) {
        return;
    }
    if (buffer_.size() < min + step) {
        buffer_.resize(min + step);
    }
    std::memmove(buffer_.data(), buffer_.data() + at_, end_ - at_);
    end_ -= at_;
    at_ = 0;
    while (end_ < min && !ended_) {
        const std::size_t count = bytes_->read(buffer_.data() + end_, buffer_.size() - end_);
        end_ += count;
        ended_ = count == 0;
    }
}

}  // namespace tanji::table
