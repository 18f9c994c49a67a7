#include "tools/gateway/provider/facts/reject_counts.h"

#include "tools/gateway/provider/facts/fact_page.h"

namespace tanji::gateway {

void RejectCounts::add(const facts::Fact& fact, std::int64_t sign) {
    using Kind = facts::Fact::Kind;
    if (attention_of(fact.outcome) != Attention::rejected) {
        return;
    }
    if (fact.kind != Kind::entry) {
        changes_[{fact.outcome, fact.scene, ""}] += sign;
    }
    const std::size_t places = fact.outcome == "distance_unknown" ? fact.places.size() : 0;
    const std::size_t end = std::min(places, fact.kind == Kind::entry ? 1UZ : 2UZ);
    for (std::size_t i = fact.kind == Kind::exit ? 1 : 0; i < end; ++i) {
        changes_[{"", fact.scene, fact.places[i].substr(0, station_bytes_max + 1)}] += sign;
    }
}

void RejectCounts::save(Transaction& tx) const {
    for (const auto& [key, change] : changes_) {
        const auto& [reason, scene, station] = key;
        if (change != 0) {
            tx.run(
                "INSERT INTO reject_counts (reason, scene, station, n) VALUES ($1, $2, $3, $4)"
                " ON CONFLICT (reason, scene, station)"
                " DO UPDATE SET n = reject_counts.n + excluded.n",
                {reason, scene, Blob{station}, change}
            );
        }
        if (change < 0) {
            tx.run(
                "DELETE FROM reject_counts WHERE reason = $1 AND scene = $2 AND station = $3"
                " AND n <= 0",
                {reason, scene, Blob{station}}
            );
        }
    }
}

void store_ride_refusals(Database& db, const std::string& scene, const RideRefusals& refusals) {
    db.transaction([&](Transaction& tx) {
        tx.run("DELETE FROM ride_refusals WHERE scene = $1", {scene});
        for (const auto& [key, rides] : refusals) {
            tx.run(
                "INSERT INTO ride_refusals (scene, day, reason, n) VALUES ($1, $2, $3, $4)",
                {scene, key.first, key.second, rides}
            );
        }
    });
}

void delete_ride_refusals_before(Database& db, Day day) {
    db.run("DELETE FROM ride_refusals WHERE day < $1", {day});
}

}  // namespace tanji::gateway
