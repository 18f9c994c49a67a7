// The stations that staff add to a scene's table of distances. Each change needs a manager's
// approval, and then retries the rejected rides. Rides that count keep their distances.

#include "tools/gateway/office/approvals.h"
#include "tools/gateway/provider/intake/delivery_routes.h"
#include "tools/gateway/provider/intake/derivation.h"
#include "tools/lib/table/encoding.h"

namespace tanji::gateway {
namespace {

constexpr std::int64_t neighbour_metres_max = 100'000;

// For each scene with a table of distances: the stations of its file, and the added ones.
Json list_stations(Gateway& gateway) {
    RideValuer valuer(gateway);
    std::vector<Json> tables;
    for (const SceneSettings& scene : gateway.state<RideSetup>().settings.scenes) {
        if (const tools::DistanceTable* const known = valuer.stations_of(scene.key)) {
            const auto rows = gateway.db().all(
                "SELECT * FROM stations WHERE scene = $1 ORDER BY name", {scene.key}
            );
            const Json added = json_array(rows, [](const Row& row) {
                return json_object(
                    {{"name", row.text("name")}, {"neighbours", Json::raw(row.text("neighbours"))}}
                );
            });
            tables.push_back(json_object(
                {{"scene", scene.name}, {"stations", known->stations()}, {"added", added}}
            ));
        }
    }
    return json_object({{"data", tables}});
}

// Replaces a station's neighbours. Without any, it removes the station.
Json set_station(Gateway& gateway, const Call& call) {
    FieldReader in = call.fields();
    RideValuer valuer(gateway);
    const auto* const scene = gateway.state<RideSetup>().settings.find_scene(in.text("scene"));
    const auto* const known = scene != nullptr ? valuer.stations_of(scene->key) : nullptr;
    if (known == nullptr) {
        throw Problem(404, "scene_unknown", tr("no such scene has a table of distances"));
    }
    const std::string name = table::ordinary(table::trimmed(in.text("name", station_bytes_max)));
    std::vector<Json> neighbours;
    std::set<std::string> named{name};
    for (FieldReader& each : in.objects("neighbours")) {
        const auto other = table::ordinary(table::trimmed(each.text("station", station_bytes_max)));
        if (!known->has(other) || !named.insert(other).second) {
            in.error("neighbours", tr("must be other known stations, each once: check {}", other));
        }
        const std::int64_t metres = each.integer("metres", 1, neighbour_metres_max);
        neighbours.push_back(json_object({{"station", other}, {"metres", metres}}));
    }
    if (name.empty() || (known->is_in_file(name) && !neighbours.empty())) {
        in.error("name", tr("must be a name that no table of distances has"));
    } else if (!neighbours.empty() && !tools::is_station_name(name)) {
        in.error("name", tr("is a placeholder, not a station's name"));
    }
    in.finish();
    Database& db = gateway.db();
    db.transaction([&](Transaction& tx) {
        lock_facts(tx);
        const auto old = tx.one(
            "DELETE FROM stations WHERE scene = $1 AND name = $2 RETURNING neighbours",
            {scene->key, name}
        );
        const Json before = Json::raw(old ? old->text("neighbours") : "[]");
        const Json preview = json_object(
            {{"scene", scene->name}, {"name", name}, {"before", before}, {"after", neighbours}}
        );
        need_approval(tx, call, {.kind = "station", .preview = preview});
        if (!neighbours.empty()) {
            tx.run(
                "INSERT INTO stations (scene, name, neighbours) VALUES ($1, $2, $3)",
                {scene->key, name, Json(neighbours).text()}
            );
        }
    });
    retry_rejects(gateway);
    derive_due(gateway, 2);
    return json_object({});
}

}  // namespace

void add_station_routes(Gateway& gateway) {
    const auto list = [&gateway](Call&) { return list_stations(gateway); };
    const auto set = [&gateway](Call& call) { return set_station(gateway, call); };
    gateway.office_route("GET /v1/stations", delivery_staff, list);
    gateway.office_route("POST /v1/stations", delivery_staff, set);
}

}  // namespace tanji::gateway
