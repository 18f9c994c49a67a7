#include "tools/gateway/provider/ride_table/linked_rides.h"

#include "ledger/carbon/methodology/cap.h"
#include "tools/gateway/provider/ride_table/ride_values.h"
#include "tools/gateway/provider/ride_table/statements.h"

namespace tanji::gateway {

void delete_unsent_rides(Database& db, const std::string& link, std::string_view kept_scenes) {
    const std::string uncovered =
        "AND ended + 0 > COALESCE((SELECT covers_until FROM links WHERE id = $1), 0)"
        " AND $2 NOT LIKE '%,' || COALESCE(scene, '') || ',%' ";
    for (const Row& deleted : db.all(
             for_rides_of_link(
                 "DELETE FROM rides",
                 uncovered + "AND counted IS NULL AND sent IS NULL AND state <> 'conflict'"
                             " RETURNING tag, refused"
             ),
             {link, std::string(kept_scenes)}
         )) {
        if (!deleted.is_null("refused")) {
            db.run(
                "INSERT INTO rides (tag, ended, micrograms, cancelled, state, refused)"
                " VALUES ($1, $2, 0, 0, 'cancelled', $3)",
                {deleted.text("tag"), now(), concealed(deleted.text("refused"))}
            );
        }
    }
    // The ledger keeps what it has, unless the provider lowered it or gave it to another person.
    db.run(
        for_rides_of_link(
            "UPDATE rides SET wanted = CASE WHEN substr(wanted, 1, 32) ="
            " substr(COALESCE(sent, counted), 1, 32) AND micrograms >= micrograms_before"
            " THEN COALESCE(sent, counted) END,"
            " state = CASE WHEN state IN ('sent', 'revoking') THEN state ELSE 'new' END",
            uncovered + "AND wanted <> COALESCE(sent, counted)"
        ),
        {link, std::string(kept_scenes)}
    );
}

std::int64_t count_unsent_rides(Database& db, const std::string& link, TimeS until) {
    const std::string sql = for_rides_of_link(
        "SELECT COUNT(*) AS n FROM rides",
        "AND ended + 0 > $2 AND state IN ('new', 'sent') AND wanted <> COALESCE(sent, counted, '')"
    );
    return db.one(sql, {link, until}).value().integer("n");
}

void forget_rides(Database& db, const std::string& link, TimeS until) {
    erase_selected_rides(db, for_rides_of_link("", "AND ended + 0 <= $2"), {link, until});
}

void move_rides(Database& db, const std::string& link, const std::string& successor) {
    db.run(for_rides_of_link("UPDATE rides SET link = $2"), {link, successor});
    db.run(
        "INSERT INTO cap_checks (account) SELECT account FROM links WHERE id = $1"
        " ON CONFLICT DO NOTHING",
        {successor}
    );
}

LinkRides rides_of_link(Database& db, const std::string& link) {
    LinkRides found;
    for (const Row& row : db.all(
             "SELECT state, COUNT(*) AS rides, SUM(micrograms) AS micrograms FROM rides"
             " WHERE link = $1 AND wanted IS NOT NULL AND counted IS NULL"
             " AND state IN ('new', 'sent') GROUP BY state",
             {link}
         )) {
        const auto rides = static_cast<std::uint64_t>(row.integer("rides"));
        if (ride_state_of(row) == RideState::sent) {
            found.waiting = rides;
        } else {
            found.unsent = rides;
            found.unsent_grams = ledger::sum_up(row.integer("micrograms")).grams;
        }
    }
    found.last_delivery = delivery_mark.read_or_default(db);
    return found;
}

std::map<std::string, std::string> verdicts_of_rides(
    Database& db, std::span<const SqlValues> tags
) {
    std::map<std::string, std::string> verdicts;
    for (const Row& row : run_in_bulk(
             db,
             "SELECT tag, scene, ended,"
             " CASE WHEN state = 'issued' AND capped IS NOT NULL THEN 'capped'"
             " WHEN state = 'new' THEN 'unsent' WHEN state = 'sent' THEN 'unverified'"
             " WHEN state = 'wrong' THEN 'refused' WHEN state = 'revoking' THEN 'cancelled'"
             " ELSE state END AS verdict FROM rides WHERE state <> 'erased' AND tag IN ({})",
             {},
             tags
         )) {
        const Day day = day_of(row.integer("ended") - 1);
        const bool is_blocked = row.text("verdict") == "unsent" &&
                                db.one(
                                    "SELECT n FROM ride_refusals WHERE scene = $1 AND day = $2",
                                    {row.text("scene"), day}
                                );
        verdicts[row.text("tag")] = is_blocked ? "blocked" : row.text("verdict");
    }
    return verdicts;
}

}  // namespace tanji::gateway
