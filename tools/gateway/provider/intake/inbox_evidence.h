// Compares a file with the checksums and row counts in the small files beside it.

#pragma once

#include "tools/gateway/provider/intake/inbox_listing.h"

namespace tanji::gateway {

struct Mismatch {
    Message detail;         // empty: they agree, or state nothing. It quotes no text
    bool is_early = false;  // the file changed after its evidence, so more of it may come
};

// A checksum file that lacks the checksum is a mismatch, also that of a folder. Throws a
// table::ReadError, as `count_rows` may.
Mismatch compare_with_evidence(
    const InboxEntry& entry, const std::function<std::uint64_t()>& count_rows
);

}  // namespace tanji::gateway
