// Lists the rejected rows that are still kept, and sets aliases for the stations that they name.

#include "tools/gateway/provider/intake/delivery_routes.h"
#include "tools/gateway/provider/intake/derivation.h"
#include "tools/gateway/provider/intake/file_delivery.h"
#include "tools/lib/base/format.h"
#include "tools/lib/table/encoding.h"

#include <algorithm>

namespace tanji::gateway {
namespace {

constexpr std::size_t stations_listed_max = 200;

// The name without its line and the word for a station: 罗湖 for 1号线罗湖站.
std::string bare_station_name(const std::string& name) {
    constexpr std::string_view line = "号线";
    std::string key = table::name_key(name);
    if (const std::size_t at = key.find(line); at != std::string::npos && !key.contains('(')) {
        key.erase(0, at + line.size());
    }
    for (const std::string_view suffix : {"地铁站", "站", "station"}) {
        if (key.ends_with(suffix)) {
            return key.substr(0, key.size() - suffix.size());
        }
    }
    return key;
}

// The only known station with the same bare name. A similar one is another station, as 罗湖北 is.
std::optional<std::string> suggest_station(
    const std::string& name, const std::vector<std::string>& known
) {
    const std::string bare = bare_station_name(name);
    if (bare.empty() || std::ranges::count(known, bare, bare_station_name) != 1) {
        return std::nullopt;
    }
    return *std::ranges::find(known, bare, bare_station_name);
}

// Hides a station's name that has many digits, because a wrong map could have put cards into the
// column of stations.
std::string redacted_station(const std::string& name) {
    constexpr std::ptrdiff_t digits_max = 6;
    const auto is_digit = [](char c) { return c >= '0' && c <= '9'; };
    const bool is_text = name.size() <= station_bytes_max && !json_of(Json(name).text()).is_null();
    return is_text && std::ranges::count_if(name, is_digit) <= digits_max ? name : "…";
}

Json list_aliases(Database& db) {
    return json_array(
        db.all("SELECT name, station, author, added FROM aliases ORDER BY name"),
        [](const Row& alias) {
            return json_object(
                {{"name", alias.text("name")},
                 {"station", alias.text("station")},
                 {"author", alias.text("author")},
                 {"added", alias.integer("added")}}
            );
        }
    );
}

Json list_rejects(Gateway& gateway) {
    using Key = std::pair<std::string, std::string>;  // a scene, and a reason or station
    std::map<Key, std::int64_t> reasons;
    std::map<Key, std::int64_t> stations;
    RideValuer valuer(gateway);
    // Only a map that takes another column for the station gives more rows than the limit.
    for (const Row& row :
         gateway.db().all("SELECT * FROM reject_counts ORDER BY reason DESC LIMIT 10000")) {
        const std::string& scene = row.text("scene");
        const std::string& name = row.text("station");
        if (!row.text("reason").empty()) {
            reasons[{scene, row.text("reason")}] = row.integer("n");
        } else if (const tools::DistanceTable* const table = valuer.stations_of(scene);
                   table != nullptr && tools::is_station_name(name) &&
                   !table->has(valuer.resolve(*table, name))) {
            const bool is_card = is_like_lettered_card(name) &&
                                 std::ranges::none_of(table->stations(), is_like_lettered_card);
            stations[{scene, is_card ? "…" : redacted_station(table::ordinary(name))}] +=
                row.integer("n");
        }
    }
    std::vector<std::pair<Key, std::int64_t>> frequent(stations.begin(), stations.end());
    std::ranges::sort(frequent, {}, [](const auto& each) {
        return std::pair(-each.second, each.first);
    });
    frequent.resize(std::min(frequent.size(), stations_listed_max));
    const RideSettings& settings = gateway.state<RideSetup>().settings;
    const auto reason_json = [&](const auto& each) {
        const auto& [scene, reason] = each.first;
        return json_object(
            {{"scene", settings.name_of(scene)}, {"reason", reason}, {"rides", each.second}}
        );
    };
    const auto station_json = [&](const auto& each) {
        const auto& [scene, name] = each.first;
        return json_object(
            {{"scene", settings.name_of(scene)},
             {"name", name},
             {"rides", each.second},
             {"suggestion", suggest_station(name, valuer.stations_of(scene)->stations())}}
        );
    };
    const auto refusal_json = [&](const Row& row) {
        return reason_json(std::pair(Key(row.text("scene"), row.text("reason")), row.integer("n")))
            .add("day", to_text(civil_from_day(row.integer("day"))));
    };
    const auto refusals = gateway.db().all("SELECT * FROM ride_refusals ORDER BY day LIMIT 10000");
    return json_object(
        {{"reasons", json_array(reasons, reason_json)},
         {"refused", json_array(refusals, refusal_json)},
         {"stations", json_array(frequent, station_json)},
         {"aliases", list_aliases(gateway.db())}}
    );
}

// Sets an alias, or removes it if the request has no station. Rides that were derived with it stay.
Json set_alias(Gateway& gateway, Call& call) {
    FieldReader in = call.fields();
    const std::string name = table::ordinary(table::trimmed(in.text("name", station_bytes_max)));
    const std::string station =
        table::ordinary(table::trimmed(in.text_or("station", "", station_bytes_max)));
    RideValuer valuer(gateway);
    const auto is_known = [&](const std::string& text) {
        return std::ranges::any_of(
            gateway.state<RideSetup>().settings.scenes,
            [&](const auto& scene) {
                const tools::DistanceTable* const table = valuer.stations_of(scene.key);
                return table != nullptr && table->has(text);
            }
        );
    };
    if (!station.empty() && !tools::is_station_name(name)) {
        in.error("name", tr("is a placeholder, not a station's name"));
    } else if (!station.empty() && is_known(name)) {
        in.error("name", tr("must be a name that no table of distances has"));
    }
    if (!station.empty() && !is_known(station)) {
        in.error("station", tr("is in no table of distances"));
    }
    in.finish();
    Database& db = gateway.db();
    with_alias_approval(gateway, call, name, station, [&](Transaction& tx) {
        lock_facts(tx);
        tx.run("DELETE FROM aliases WHERE name = $1", {name});
        if (!station.empty()) {
            tx.run(
                "INSERT INTO aliases (name, station, author, added) VALUES ($1, $2, $3, $4)",
                {name, station, call.key->name, now()}
            );
        }
    });
    retry_rejects(gateway);
    derive_due(gateway, 2);
    call.status = has_due_days(db) ? 202 : 200;
    return json_object({{"aliases", list_aliases(db)}});
}

}  // namespace

void add_reject_routes(Gateway& gateway) {
    const auto list = [&gateway](Call&) { return list_rejects(gateway); };
    const auto set = [&gateway](Call& call) { return set_alias(gateway, call); };
    gateway.route("GET /v1/rejects", "deliveries", list, delivery_staff);
    gateway.route("POST /v1/aliases", "deliveries", set, delivery_staff);
    add_station_routes(gateway);
}

}  // namespace tanji::gateway
