#include "tools/gateway/provider/ride_table/old_rides.h"

#include <algorithm>

namespace tanji::gateway {

std::optional<TimeS> delete_page_of_rides(
    Database& db, TimeS from, TimeS before, const std::optional<std::string>& scene
) {
    const std::vector<Row> deleted = db.all(
        "DELETE FROM rides WHERE tag IN (SELECT tag FROM rides WHERE ended >= $3 AND ended < $1"
        " AND COALESCE(scene, '') = COALESCE($4, scene, '') AND state NOT IN ('sent', 'revoking')"
        " AND NOT EXISTS (SELECT id FROM ride_batches WHERE id = batch"
        " AND correctable_until > $2) ORDER BY ended LIMIT 5000) RETURNING ended",
        {before, now(), from, scene}
    );
    std::optional<TimeS> last;
    for (const Row& ride : deleted) {
        last = std::max(last.value_or(0), ride.integer("ended"));
    }
    return last;
}

void delete_ride_batches_before(Database& db, TimeS sent_before) {
    db.run(
        "DELETE FROM ride_batches WHERE state IN ('issued', 'revoked', 'rejected', 'lapsed')"
        " AND sent_at < $1 AND correctable_until < $2",
        {sent_before, now()}
    );
}

void delete_file_digests_before(Database& db, TimeS read_before) {
    FileDigests digests = file_digests_mark.read_or_default(db);
    if (std::erase_if(digests, [&](const auto& file) { return file.second < read_before; }) > 0) {
        file_digests_mark.write(db, digests);
    }
}

}  // namespace tanji::gateway
