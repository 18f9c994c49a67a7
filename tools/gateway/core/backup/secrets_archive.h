// Knows whether a gateway's settings and secrets were saved: no backup has them, and none is usable
// without them. The database keeps a MAC of each file that was found in an archive, so a file that
// is new or has changed counts as unchecked. Nothing here can tell where the archive is kept.

#pragma once

#include "tools/gateway/core/gateway.h"

namespace tanji::gateway {

// Adds files that a restore needs. `list` is called for each check, because a map can name other
// tables while the gateway runs. REQUIRES: the gateway has not started.
void add_secret_files(Gateway& gateway, std::function<std::vector<std::filesystem::path>()> list);

struct CheckedArchive {
    std::size_t files = 0;
    std::vector<Message> skipped;  // why other files could not be read
};

// "-" is the standard input.
std::string read_secrets_archive(const std::string& file);
// Looks for the bytes of each file in an uncompressed archive of any format, or in what `tar -xO`
// prints. Fails with the files that it lacks, and then records nothing.
// REQUIRES: the gateway has started.
CheckedArchive check_secrets_archive(Gateway& gateway, std::string_view packed);

// The files that no checked archive has. None if the settings' folder has the file
// `secrets-kept-elsewhere`, or in the database's first day until an archive is checked.
// REQUIRES: the gateway has started.
std::vector<std::string> unchecked_secrets(Gateway& gateway);
// What to do about them, or nothing.
Message secrets_flaw(Gateway& gateway);

}  // namespace tanji::gateway
