// A merchant's offers. A request names only the terms that it sets. The others are defaults in a
// new offer, and the ledger's current ones in a revision.

#include "ledger/base/crypto.h"
#include "ledger/carbon/points/offer.h"
#include "tools/cmd/gateway/shop/shop.h"

#include <array>
#include <cstdint>
#include <functional>
#include <map>
#include <string>
#include <string_view>
#include <utility>

namespace tanji::gateway {
namespace {

// Terms by name, in the form of a command's body. `zh` and `en` are the titles.
using TermChanges = std::map<std::string_view, Json>;

struct TermRange {
    std::string_view name;
    std::int64_t min;
    std::int64_t max;
};

constexpr std::array<TermRange, 4> term_ranges{{
    {"cooldown_s", 0, 31'536'000},
    {"quantity_max", 1, 100},
    {"hold_s_max", 60, 86'400},
    {"refund_days", 0, 3'650},
}};
constexpr std::array<std::string_view, 10> offer_term_names{
    "price",
    "opens_at",
    "closes_at",
    "limit",
    "cooldown_s",
    "quantity_max",
    "hold_s_max",
    "refund_days",
    "terms",
    "pickup",
};
constexpr TimeS offer_time_max = 32'503'680'000;  // the year 3000, so milliseconds are refused
constexpr std::size_t offer_title_bytes = 128;
constexpr std::size_t offer_terms_bytes = 100'000;

TermChanges read_term_changes(FieldReader& in, const JsonValue& body) {
    TermChanges changes;
    FieldReader title = in.object("title");
    for (const std::string_view language : {"zh", "en"}) {
        if (title.has(language)) {
            changes.emplace(language, title.text(language, offer_title_bytes));
        }
    }
    if (in.has("price")) {
        changes.emplace(
            "price", tools::json_amount(in.integer("price", 1, FieldReader::integer_max))
        );
    }
    for (const std::string_view name : {"opens_at", "closes_at"}) {
        if (in.has(name)) {
            changes.emplace(name, in.integer(name, 0, offer_time_max) * ms_per_s);
        }
    }
    for (const auto& [name, min, max] : term_ranges) {
        if (in.has(name)) {
            changes.emplace(name, in.integer(name, min, max));
        }
    }
    FieldReader limit = in.object("limit");
    if (in.has("limit")) {
        const std::int64_t units = limit.integer("units", 1, 1'000'000);
        const std::string window = limit.word("window", {"offer", "day", "month"});
        changes.emplace("limit", json_object({{"units", units}, {"window", window}}));
    } else if (body.find("limit") != nullptr) {
        changes.emplace("limit", nullptr);
    }
    if (in.has("terms")) {
        changes.emplace("terms", sha256(in.document("terms", offer_terms_bytes)).hex());
    }
    if (in.has("pickup")) {
        changes.emplace("pickup", in.boolean("pickup", true));
    }
    return changes;
}

// The body of offer.revise. `usual` has the terms that do not change, as the node shows an offer.
Json offer_body(const std::string& offer, const JsonValue& usual, const TermChanges& changes) {
    const auto term = [&](const JsonValue& in, std::string_view name) {
        const auto changed = changes.find(name);
        return changed != changes.end() ? changed->second : Json(member_of(in, name));
    };
    const JsonValue& title = member_of(usual, "title");
    Json body = json_object({
        {"offer", offer},
        {"title", json_object({{"zh", term(title, "zh")}, {"en", term(title, "en")}})},
    });
    for (const std::string_view name : offer_term_names) {
        body.add(name, term(usual, name));
    }
    return body;
}

// Those of `tanji offer publish`. The offer opens early, in case this clock is ahead of the ledger.
JsonValue usual_offer_terms() {
    return json_of(json_object({
        {"opens_at", (now() - 300) * ms_per_s},
        {"closes_at", (now() * ms_per_s) + (365 * ms_per_day)},
        {"cooldown_s", 0},
        {"quantity_max", 10},
        {"hold_s_max", 900},
        {"refund_days", 7},
        {"terms", sha256({}).hex()},
        {"pickup", true},
    }));
}

// `coffee` and `shop.coffee` both give `shop.coffee`. Empty if it names no offer of this member.
std::string own_offer(const Gateway& gateway, const std::string& name) {
    const std::string prefix = gateway.member() + ".";
    const std::string offer = name.starts_with(prefix) ? name : prefix + name;
    return ledger::is_offer_id(offer) ? offer : "";
}

Json send_offer_command(
    Gateway& gateway,
    Call& call,
    std::string_view type,
    std::uint64_t version,
    const std::function<Json()>& body
) {
    need_command_type(gateway, type);
    const JsonValue outcome = execute_once(gateway, call, [&](const std::string& id) {
        return Submission{.body = gateway.node().command(id, type, version, body())};
    });
    Json answer = logged_as(outcome);
    for (const std::string_view name : {"offer", "revision", "state"}) {
        answer.add(name, member_of(member_of(outcome, "result"), name));
    }
    return answer;
}

Json publish_own_offer(Gateway& gateway, Call& call, const std::string& programme) {
    FieldReader in = call.fields();
    const std::string offer = own_offer(gateway, in.text("offer"));
    if (offer.empty()) {
        in.error(
            "offer", tr("must be 2 to 32 lower-case letters, digits or hyphens, a letter first")
        );
    }
    TermChanges terms = read_term_changes(in, call.body);
    in.value("price");
    if (!terms.contains("zh") && !terms.contains("en")) {
        in.error("title", tr("needs zh, en or both"));
    }
    const std::int64_t stock = in.integer("stock", 0, FieldReader::integer_max, -1);
    in.finish();
    // One title stands for both languages.
    terms.emplace("zh", terms.at(terms.contains("zh") ? "zh" : "en"));
    terms.emplace("en", terms.at("zh"));
    return send_offer_command(gateway, call, "offer.publish", 2, [&] {
        return offer_body(offer, usual_offer_terms(), terms)
            .add("programme", programme)
            .add("stock", stock < 0 ? Json(nullptr) : tools::json_amount(stock));
    });
}

Json change_own_offer(Gateway& gateway, Call& call) {
    FieldReader in = call.fields();
    const TermChanges changes = read_term_changes(in, call.body);
    const std::int64_t units = in.integer("restock", 1, FieldReader::integer_max, 0);
    const bool closes = in.boolean("close", false);
    if ((closes && units > 0) || ((closes || units > 0) && !changes.empty())) {
        in.error(closes ? "close" : "restock", tr("cannot be combined with other fields"));
    }
    in.finish();
    need(
        closes || units > 0 || !changes.empty(),
        400,
        "fields_invalid",
        tr("the request changes nothing: send new terms, restock or close")
    );
    const std::string offer = offer_in_path(gateway, call);
    if (changes.empty()) {
        Json body = json_object({{"offer", offer}});
        if (!closes) {
            body.add("units", tools::json_amount(units));
        }
        const std::string_view type = closes ? "offer.close" : "offer.restock";
        return send_offer_command(gateway, call, type, 1, [&] { return body; });
    }
    // Two revisions that both read the current terms would undo each other's change.
    Json answer = nullptr;
    gateway.db().exclusively("offers", true, [&] {
        answer = send_offer_command(gateway, call, "offer.revise", 2, [&] {
            return offer_body(offer, read_offer(gateway, offer), changes);
        });
    });
    return answer;
}

}  // namespace

void need_command_type(Gateway& gateway, std::string_view type) {
    need(
        gateway.node().may_sign(type),
        403,
        "key_insufficient",
        tr("the gateway's key may not sign {}; it needs a service key with that type", type)
    );
}

std::string offer_in_path(const Gateway& gateway, const Call& call) {
    std::string offer = own_offer(gateway, call.parameter("offer"));
    need(!offer.empty(), 404, "offer_unknown", tr("this merchant has no such offer"));
    return offer;
}

JsonValue read_offer(Gateway& gateway, const std::string& offer) {
    Answer answer = gateway.node().get("/v1/offers/" + offer);
    need(answer.status != 404, 404, "offer_unknown", tr("this merchant has no such offer"));
    if (!answer.ok()) {
        throw answer.problem();
    }
    return std::move(answer.json);
}

void add_offer_routes(Gateway& gateway, const std::string& programme) {
    gateway.route("POST /v1/offers", "offers", [&gateway, programme](Call& call) {
        return publish_own_offer(gateway, call, programme);
    });
    gateway.route("POST /v1/offers/{offer}", "offers", [&gateway](Call& call) {
        return change_own_offer(gateway, call);
    });
}

}  // namespace tanji::gateway
