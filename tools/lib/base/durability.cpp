#include "tools/lib/base/durability.h"

#include "tools/lib/base/failure.h"

#include <cerrno>
#include <cstdio>
#include <system_error>

#include <fcntl.h>
#include <sys/stat.h>
#include <unistd.h>

namespace tanji::tools {
namespace {

// Returns errno, or 0.
int sync_path(const std::filesystem::path& path) {
    const int file = open(path.c_str(), O_RDONLY | O_CLOEXEC);
    if (file < 0) {
        return errno;
    }
    const int error = fsync(file) == 0 ? 0 : errno;
    close(file);
    return error;
}

[[noreturn]] void fail_to_store(const std::filesystem::path& path, int error) {
    fail("cannot {} {}: {}", "write", path.string(), std::generic_category().message(error));
}

}  // namespace

void sync_name(const std::filesystem::path& path) {
    if (sync_path(path.has_parent_path() ? path.parent_path() : ".") == EIO) {
        fail_to_store(path, EIO);
    }
}

void rename_synced(const std::filesystem::path& from, const std::filesystem::path& to) {
    if (const int error = sync_path(from); error != 0) {
        fail_to_store(to, error);
    }
    if (std::rename(from.c_str(), to.c_str()) != 0) {
        fail_to_store(to, errno);
    }
    sync_name(to);
}

bool are_on_one_disk(const std::filesystem::path& one, const std::filesystem::path& other) {
    struct stat first{};
    struct stat second{};
    return stat(one.c_str(), &first) == 0 && stat(other.c_str(), &second) == 0 &&
           first.st_dev == second.st_dev;
}

}  // namespace tanji::tools
