#include "node/base/file.h"

#include <cerrno>
#include <system_error>

#include <fcntl.h>
#include <sys/stat.h>
#include <unistd.h>

namespace tanji::node {
namespace {

std::unexpected<Error> failed(const char* doing, const std::string& path) {
    return tanji::refuse(
        ErrorCode::internal, "cannot {} {}: {}", doing, path, errno_message(errno)
    );
}

// Closes the file in its destructor.
class Descriptor {
public:
    explicit Descriptor(int number) : number_(number) {}
    ~Descriptor() {
        if (number_ >= 0) {
            ::close(number_);
        }
    }
    Descriptor(const Descriptor&) = delete;
    Descriptor& operator=(const Descriptor&) = delete;

    int number() const { return number_; }
    bool ok() const { return number_ >= 0; }

private:
    int number_;
};

bool write_all(int file, ByteView content) {
    while (!content.empty()) {
        const ssize_t written = ::write(file, content.data(), content.size());
        if (written < 0 && errno == EINTR) {
            continue;
        }
        if (written < 0) {
            return false;
        }
        content.remove_prefix(static_cast<std::size_t>(written));
    }
    return true;
}

namespace fs = std::filesystem;

constexpr std::size_t copied_bytes_max = 64U << 20U;

std::unexpected<Error> not_written(const std::string& path) {
    return refuse(ErrorCode::internal, "cannot write {}: {}", path, errno_message(errno));
}

// Whether the owner of the folder can read a linked file. A link keeps the owner of the file.
bool has_same_owner(const std::string& file, const std::string& folder) {
    struct stat of_file{};
    struct stat of_folder{};
    return ::stat(file.c_str(), &of_file) == 0 && ::stat(folder.c_str(), &of_folder) == 0 &&
           (of_file.st_uid == of_folder.st_uid || of_folder.st_uid == 0);
}

}  // namespace

std::string folder_of(const std::string& path) {
    const auto parent = std::filesystem::path(path).parent_path();
    return parent.empty() ? "." : parent.string();
}

std::string errno_message(int error) {
    return std::generic_category().message(error);
}

bool exists(const std::string& path) {
    struct stat found{};
    return ::lstat(path.c_str(), &found) == 0;
}

std::string absolute_path(const std::string& path) {
    std::error_code failed;
    const auto full = std::filesystem::absolute(path, failed);
    return failed ? path : full.lexically_normal().string();
}

Status make_directory(const std::string& path) {
    if (path.empty() || exists(path)) {
        return {};
    }
    const std::string above = folder_of(path);
    TRY(above == path ? Status{} : make_directory(above));
    if (::mkdir(path.c_str(), 0700) != 0 && errno != EEXIST) {
        return failed("make the directory", path);
    }
    return sync_directory(above);
}

Status sync_directory(const std::string& path) {
    const Descriptor directory(::open(path.c_str(), O_RDONLY | O_DIRECTORY | O_CLOEXEC));
    if (!directory.ok() || ::fsync(directory.number()) != 0) {
        return failed("sync the directory", path);
    }
    return {};
}

Status rename_synced(const std::string& from, const std::string& to) {
    if (::rename(from.c_str(), to.c_str()) != 0) {
        return failed("rename to", to);
    }
    return sync_directory(folder_of(to));
}

Status remove_folder(const std::string& path) {
    if (!exists(path)) {
        return {};
    }
    std::error_code error;
    std::filesystem::remove_all(path, error);
    if (error) {
        return tanji::refuse(ErrorCode::internal, "cannot remove {}: {}", path, error.message());
    }
    return sync_directory(folder_of(path));
}

Status sync_file_contents(const std::string& path) {
    const Descriptor file(::open(path.c_str(), O_RDONLY | O_CLOEXEC));
    if (!file.ok() || ::fsync(file.number()) != 0) {
        return failed("sync", path);
    }
    ::posix_fadvise(file.number(), 0, 0, POSIX_FADV_DONTNEED);
    return {};
}

Status sync_folder_contents(const std::string& path) {
    std::error_code error;
    for (const auto& entry : std::filesystem::directory_iterator(path, error)) {
        if (!entry.is_regular_file()) {
            continue;
        }
        TRY(sync_file_contents(entry.path().string()));
    }
    if (error) {
        return tanji::refuse(
            ErrorCode::internal, "cannot read the directory {}: {}", path, error.message()
        );
    }
    return {};
}

void evict_page_cache(const std::string& path) {
    std::error_code gone;
    const std::filesystem::directory_iterator end;
    for (std::filesystem::directory_iterator at(path, gone); at != end; at.increment(gone)) {
        if (at->path().extension() != ".sst") {
            continue;
        }
        const Descriptor file(::open(at->path().c_str(), O_RDONLY | O_CLOEXEC));
        if (file.ok()) {
            ::posix_fadvise(file.number(), 0, 0, POSIX_FADV_DONTNEED);
        }
    }
}

Status write_file(const std::string& path, ByteView content, unsigned mode, Existing existing) {
    if (existing == Existing::refuse && exists(path)) {
        return tanji::refuse(ErrorCode::internal, "{} already exists", path);
    }
    const std::string folder = folder_of(path);
    TRY(make_directory(folder));
    const std::string aside = path + ".new";
    {
        const Descriptor file(
            ::open(aside.c_str(), O_WRONLY | O_CREAT | O_TRUNC | O_CLOEXEC | O_NOFOLLOW, mode)
        );
        if (!file.ok() || ::fchmod(file.number(), mode) != 0 ||
            !write_all(file.number(), content) || ::fsync(file.number()) != 0) {
            return failed("write", aside);
        }
    }
    return rename_synced(aside, path);
}

Result<std::optional<Bytes>> read_file(const std::string& path, std::size_t bytes_max) {
    const Descriptor file(::open(path.c_str(), O_RDONLY | O_CLOEXEC));
    if (!file.ok()) {
        if (errno == ENOENT) {
            return std::nullopt;
        }
        return failed("open", path);
    }
    Bytes content;
    char piece[16'384];
    for (;;) {
        const ssize_t taken = ::read(file.number(), piece, sizeof(piece));
        if (taken < 0 && errno == EINTR) {
            continue;
        }
        if (taken < 0) {
            return failed("read", path);
        }
        if (taken == 0) {
            return content;
        }
        content.append(piece, static_cast<std::size_t>(taken));
        if (content.size() > bytes_max) {
            return tanji::refuse(
                ErrorCode::internal, "{} is longer than {} bytes", path, bytes_max
            );
        }
    }
}

AppendOnlyFile::AppendOnlyFile(std::string path, int file, std::uint64_t size)
    : path_(std::move(path)),
      file_(file),
      size_(size) {}

AppendOnlyFile::AppendOnlyFile(AppendOnlyFile&& other) noexcept
    : path_(std::move(other.path_)),
      file_(std::exchange(other.file_, -1)),
      size_(other.size_) {}

AppendOnlyFile& AppendOnlyFile::operator=(AppendOnlyFile&& other) noexcept {
    std::swap(path_, other.path_);
    std::swap(file_, other.file_);
    std::swap(size_, other.size_);
    return *this;
}

AppendOnlyFile::~AppendOnlyFile() {
    if (file_ >= 0) {
        ::close(file_);
    }
}

Result<AppendOnlyFile> AppendOnlyFile::open(const std::string& path, std::uint64_t size) {
    const int opened =
        ::open(path.c_str(), O_WRONLY | O_CREAT | O_CLOEXEC | O_NOFOLLOW, secret_mode);
    if (opened < 0) {
        return not_written(path);
    }
    AppendOnlyFile file(path, opened, size);
    if (::ftruncate(opened, static_cast<off_t>(size)) != 0 ||
        ::lseek(opened, static_cast<off_t>(size), SEEK_SET) < 0) {
        return not_written(path);
    }
    return file;
}

Status AppendOnlyFile::append(ByteView bytes) {
    while (!bytes.empty()) {
        const ssize_t written = ::write(file_, bytes.data(), bytes.size());
        if (written < 0 && errno == EINTR) {
            continue;
        }
        if (written < 0) {
            return not_written(path_);
        }
        size_ += static_cast<std::uint64_t>(written);
        bytes.remove_prefix(static_cast<std::size_t>(written));
    }
    return {};
}

Status AppendOnlyFile::sync() {
    if (::fsync(file_) != 0) {
        return not_written(path_);
    }
    return sync_directory(folder_of(path_));
}

Status link_or_copy(const std::string& from, const std::string& to) {
    const bool is_linked =
        has_same_owner(from, folder_of(to)) && ::link(from.c_str(), to.c_str()) == 0;
    return is_linked ? Status{} : copy_file(from, to);
}

Status copy_file(const std::string& from, const std::string& to) {
    TRY_ASSIGN(const auto content, read_file(from, copied_bytes_max));
    if (!content) {
        return refuse(ErrorCode::not_found, "{} is missing", from);
    }
    return write_file(to, *content, secret_mode, Existing::replace);
}

Status copy_folder(const std::string& from, const std::string& to) {
    std::error_code none;
    for (const auto& entry : fs::directory_iterator(from, none)) {
        const std::string there = to + "/" + entry.path().filename().string();
        TRY((entry.is_directory(none) ? copy_folder : copy_file)(entry.path().string(), there));
    }
    return {};
}

Result<bool> read_ledger_file(
    const std::string& path,
    std::size_t bytes_max,
    const Hash& ledger,
    const std::function<void(JsonReader&)>& read
) {
    TRY_ASSIGN(const auto text, read_file(path, bytes_max));
    if (!text) {
        return false;
    }
    const auto value = parse_json(*text);
    if (!value) {
        return refuse(ErrorCode::internal, "{}: {}", path, value.error().detail);
    }
    JsonErrors errors;
    JsonReader reader(*value, "", errors);
    const auto of = reader.digest("ledger");
    read(reader);
    reader.finish();
    if (errors.any()) {
        const std::string message = errors.refusal().error().detail;
        return refuse(ErrorCode::internal, "{}: {}", path, message);
    }
    if (of != ledger) {
        return refuse(ErrorCode::internal, "{} belongs to ledger {}", path, of.hex());
    }
    return true;
}

}  // namespace tanji::node
