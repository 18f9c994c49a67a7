// The retention of rides and their batches. It deletes nothing that a command or correction can
// still concern.

#pragma once

#include "tools/gateway/core/marks.h"
#include "tools/gateway/provider/ride_table/ride_table.h"

#include <map>
#include <optional>
#include <string>

namespace tanji::gateway {

// Deletes a page of the rides that ended in [from, before), of one scene or of all. A ride stays
// while a command concerns it, or its batch can be corrected. Returns the next page's `from`, or
// nothing if it deleted none.
std::optional<TimeS> delete_page_of_rides(
    Database& db, TimeS from, TimeS before, const std::optional<std::string>& scene
);
// Keeps those that have no verdict, or can be corrected.
void delete_ride_batches_before(Database& db, TimeS sent_before);

// When each file was read that is older than the table `deliveries`, by its digest.
using FileDigests = std::map<std::string, TimeS>;
inline const Mark<FileDigests, PairsFormat<FileDigests>> file_digests_mark{"rides.file_digests"};
void delete_file_digests_before(Database& db, TimeS read_before);

}  // namespace tanji::gateway
