// What makes files survive a power failure or a lost disk.

#pragma once

#include <filesystem>

namespace tanji::tools {

// Syncs the folder that lists this file or folder, unless the file system or its rights forbid it.
void sync_name(const std::filesystem::path& path);
// Gives a complete file its name. Content and name are on disk when this returns.
void rename_synced(const std::filesystem::path& from, const std::filesystem::path& to);

// Compares file systems, so two partitions count as two disks. False if a path is missing.
bool are_on_one_disk(const std::filesystem::path& one, const std::filesystem::path& other);

}  // namespace tanji::tools
