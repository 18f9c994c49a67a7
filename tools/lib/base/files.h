// File access: bounded reads, atomic writes (temporary file, fsync, rename),
// XDG base directories, and keys and secrets. A secret is written with mode 0600, and is not read
// if group or others have access. An atomic write also syncs the directory, so that it survives a
// power failure.

#pragma once

#include "ledger/base/crypto.h"
#include "tools/lib/base/failure.h"

#include <filesystem>
#include <string>
#include <string_view>
#include <vector>

namespace tanji::tools {

inline constexpr std::size_t file_bytes_max = 64UZ * 1024 * 1024;

// Reads a whole file. Fails as malformed input if it is missing or longer than `bytes_max`.
std::string read_file(const std::filesystem::path& path, std::size_t bytes_max = file_bytes_max);
inline Caught<std::string> try_read_file(
    const std::filesystem::path& path, std::size_t bytes_max = file_bytes_max
) {
    return try_call([&] { return read_file(path, bytes_max); });
}
// Reads a key, salt or token. Fails if other users may read the file.
std::string read_secret(const std::filesystem::path& path);

// Writes a file atomically.
void write_file(const std::filesystem::path& path, std::string_view bytes, bool secret = false);
// Fails like write_file() if that could not create the file. Leaves an existing one as it is.
void check_writable(const std::filesystem::path& path);
// Like write_file(), in a folder that it makes if there is none.
void save_file(const std::filesystem::path& path, std::string_view bytes, bool secret = false);
void make_folder(const std::filesystem::path& path);

// `$XDG_CONFIG_HOME/tanji`, `$XDG_STATE_HOME/tanji`.
std::filesystem::path config_folder();
std::filesystem::path state_folder();

// Names of the regular files in a folder, sorted; none if there is no such folder.
std::vector<std::string> file_names(const std::filesystem::path& folder);

// Loads a PEM private key or an external key (external_key.h). Fails if others may read the file.
SigningKey load_key(const std::string& file);

// Loads a secret on which nothing depends yet: hexadecimal digits for at least 16 bytes, or else at
// least 32 raw bytes. Other callers choose among the readings of a SecretFile (edited_files.h).
std::string load_secret(const std::string& file);

}  // namespace tanji::tools
