#include "tools/lib/client/proven_result.h"

#include "ledger/base/json_fields.h"
#include "ledger/erasure/erasure.h"

namespace tanji::tools {
namespace {

Json points_moved(const ledger::Effects& effects, std::string_view from, std::string_view to) {
    Int128 sum = 0;
    for (const ledger::Move& move : effects.points) {
        sum += move.from == from && move.to == to ? move.amount : 0;
    }
    return json_amount(sum);
}

Json redemption_result(
    const ledger::Leaf& leaf, const ledger::RedemptionEffect& redemption, const JsonValue& body
) {
    const ledger::Effects& effects = leaf.effects;
    Json result = json_object({
        {"id", redemption.id.hex()},
        {"state", redemption.state},
        {"programme", effects.points.empty() ? "" : effects.points.front().unit},
    });
    if (const JsonValue* points = body.find("points")) {
        result.add("points", *points);
    }
    if (leaf.type == "redemption.reserve") {
        return result.add({
            {"offer", text_of(body, "offer")},
            {"quantity", number_of(body, "quantity")},
            {"hold_until", redemption.until},
        });
    }
    const std::string_view from = leaf.type == "redemption.refund" ? "redeemed" : "held";
    return result.add({
        {"returned", points_moved(effects, from, "available")},
        {"expired", points_moved(effects, from, "expired")},
    });
}

void add_batch_effects(Json& result, const ledger::Effects& effects) {
    if (effects.batch) {
        result.add("state", effects.batch->state);
    }
    if (const auto& issue = effects.batch ? effects.batch->issue : std::nullopt) {
        result.add({
            {"grams", json_amount(issue->grams)},
            {"reserved", json_amount(issue->reserved)},
            {"points", json_amount(issue->points)},
            {"first", json_amount(issue->first)},
            {"last", json_amount(issue->last)},
        });
    }
    if (const auto& counts = effects.counts) {
        const Json outcomes = json_object({
            {"counted", counts->counted},
            {"cut", counts->cut},
            {"capped", counts->capped},
            {"zero", counts->zero},
            {"ineligible", counts->ineligible},
            {"conflict", counts->conflict},
        });
        result.add("counts", outcomes);
    }
    if (effects.replaced) {
        result.add("replaced", effects.replaced->records);
    }
}

}  // namespace

Json proven_result(const ledger::Leaf& leaf, const JsonValue& body) {
    if (leaf.effects.redemption) {
        return redemption_result(leaf, *leaf.effects.redemption, body);
    }
    Json result = json_object({{"id", leaf.id.hex()}});
    add_batch_effects(result, leaf.effects);
    if (const auto& offer = leaf.effects.offer) {
        result.add({{"offer", offer->id}, {"revision", offer->revision}, {"state", offer->state}});
    }
    if (const JsonValue* account = body.find("account")) {
        result.add("account", *account);
    }
    if (leaf.type == "account.erase") {
        result.add("erased_by", leaf.time + ledger::erased_within_ms);
    }
    return result;
}

}  // namespace tanji::tools
