// Crash-safe file operations on POSIX. write_file() is an atomic replace: it writes a temporary
// file, calls fsync, renames it, and calls fsync on the directory. So such a file is always
// complete. Also bounded reads, append-only files, hard links for backups, and eviction from the
// page cache.

#pragma once

#include "ledger/base/bytes.h"
#include "ledger/base/json.h"
#include "ledger/base/result.h"

#include <cstddef>
#include <cstdint>
#include <filesystem>
#include <functional>
#include <optional>
#include <string>
#include <utility>

namespace tanji::node {

enum class Existing { refuse, replace };

inline constexpr unsigned secret_mode = 0600;
inline constexpr unsigned public_mode = 0644;

// Creates missing directories. `mode` is as for open(2), but ignores the umask.
Status write_file(const std::string& path, ByteView content, unsigned mode, Existing existing);

// Empty if there is no such file. Refused if it cannot be read or is longer than `bytes_max`.
Result<std::optional<Bytes>> read_file(const std::string& path, std::size_t bytes_max);

bool exists(const std::string& path);
// `.` for a name without a folder.
std::string folder_of(const std::string& path);

// The same path, independent of the process's current folder.
std::string absolute_path(const std::string& path);

// Creates the directory and missing ones above it, with mode 0700.
Status make_directory(const std::string& path);

// Syncs the directory, so that new names in it survive a crash.
Status sync_directory(const std::string& path);

// Renames a file and syncs the directory. Both names must be in the same directory.
Status rename_synced(const std::string& from, const std::string& to);

// Deletes the folder and its content, and syncs the change. Does nothing if there is no such
// folder.
Status remove_folder(const std::string& path);

// Syncs a file and drops it from the page cache, so that the next reader reads the disk. After a
// killed process or a failed sync, the cache may differ from the disk.
Status sync_file_contents(const std::string& path);
// Does the same for each file in a folder.
Status sync_folder_contents(const std::string& path);

// Drops the tables of a RocksDB store from the page cache, so that the next reader reads the disk.
// This is only a hint, and writes nothing. It opens no other file of the store, because closing
// LOCK would release the store's lock.
void evict_page_cache(const std::string& path);

// The system's message for an errno value.
std::string errno_message(int error);

class AppendOnlyFile {
public:
    // Creates the file with mode 0600 if it is missing. Cuts off everything from `size` on.
    static Result<AppendOnlyFile> open(const std::string& path, std::uint64_t size);

    AppendOnlyFile(AppendOnlyFile&& other) noexcept;
    AppendOnlyFile& operator=(AppendOnlyFile&& other) noexcept;
    ~AppendOnlyFile();

    Status append(ByteView bytes);
    // Everything is on disk when this returns, and so is the name of the file.
    Status sync();

    std::uint64_t size() const { return size_; }

private:
    AppendOnlyFile(std::string path, int file, std::uint64_t size);

    std::string path_;
    int file_ = -1;
    std::uint64_t size_ = 0;
};

// Copies a file of up to 64 MiB, with mode 0600. The copy is on disk when this returns. Refused
// with `not_found` if there is no such file.
Status copy_file(const std::string& from, const std::string& to);
// Does that for each file below a folder, if there is one.
Status copy_folder(const std::string& from, const std::string& to);
// Makes a hard link to a file, or copies it where that is impossible. The caller syncs the folder.
// REQUIRES: neither file is ever changed in place.
Status link_or_copy(const std::string& from, const std::string& to);

// A folder for temporary files. It is deleted together with the object, and so is what an
// interrupted process left there.
class ScratchDirectory {
public:
    explicit ScratchDirectory(std::string path) : path_(std::move(path)) { remove(); }
    ~ScratchDirectory() { remove(); }
    ScratchDirectory(const ScratchDirectory&) = delete;
    ScratchDirectory& operator=(const ScratchDirectory&) = delete;
    const std::string& path() const { return path_; }

private:
    void remove() const {
        std::error_code ignored;
        std::filesystem::remove_all(path_, ignored);
    }

    std::string path_;
};

// Reads a JSON object that a node keeps about one ledger. `read` reads the members beside `ledger`.
// Returns false if there is no such file. Refused if it is damaged or belongs to another ledger.
Result<bool> read_ledger_file(
    const std::string& path,
    std::size_t bytes_max,
    const Hash& ledger,
    const std::function<void(JsonReader&)>& read
);

}  // namespace tanji::node
