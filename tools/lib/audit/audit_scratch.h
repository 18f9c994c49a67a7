// The file behind an audit's containers (ledger/verify/audit/scratch.h). It is created when the
// first page leaves the cache. It names accounts, so only its owner can open it, and it is unlinked
// before the first write. Each page has a checksum. Any fault of the disk is a Failure with the
// cause `usage` that names the folder, and so never a verdict on the ledger.

#pragma once

#include "ledger/verify/audit/scratch.h"
#include "tools/lib/client/check_context.h"

#include <cstdint>
#include <filesystem>
#include <memory>

namespace tanji::tools {

// $TMPDIR, or else /var/tmp, because /tmp is often in memory.
std::filesystem::path audit_scratch_folder();

// The bytes that a file in this folder can have. If that is unknown, the greatest number.
std::uint64_t room_for_file(const std::filesystem::path& folder);

// Keeps the reference, to warn of a folder in memory.
std::shared_ptr<ledger::Scratch> make_audit_scratch(
    const CheckContext& tool, const std::filesystem::path& folder
);

}  // namespace tanji::tools
