#include "api/views/result_json.h"

#include "api/views/json.h"
#include "ledger/base/rules.h"
#include "ledger/carbon/parties/account.h"
#include "ledger/erasure/erasure.h"
#include "ledger/log/entry.h"
#include "ledger/state/execution/parsed_command.h"

#include <cassert>

namespace tanji::api {
namespace {

constexpr std::size_t inline_conflicts_max = 100;

void write_batch(JsonWriter& out, const ledger::BatchEffect& batch) {
    out.member("state", batch.state);
    if (const auto& issue = batch.issue) {
        out.amount_member("grams", issue->grams)
            .amount_member("reserved", issue->reserved)
            .amount_member("points", issue->points)
            .amount_member("first", issue->first)
            .amount_member("last", issue->last);
    }
}

void write_counts(JsonWriter& out, const ledger::CountsEffect& counts) {
    out.name("counts")
        .open_object()
        .member("counted", counts.counted)
        .member("cut", counts.cut)
        .member("capped", counts.capped)
        .member("zero", counts.zero)
        .member("ineligible", counts.ineligible)
        .member("conflict", counts.conflict)
        .close_object();
}

// A command about a redemption. From rules 2 on, the public leaf has none of its fields, so they
// are read from the command itself.
struct Redeemed {
    const ledger::Leaf& leaf;
    const JsonValue* body;
    const Recorded* recorded;
};

// Copies these fields of the command, in this order.
void write_fields(
    JsonWriter& out, const Redeemed& redeemed, std::initializer_list<std::string_view> names
) {
    for (const std::string_view name : names) {
        const JsonValue* found = redeemed.leaf.public_part.find(name);
        found = found == nullptr && redeemed.body != nullptr ? redeemed.body->find(name) : found;
        write_value(out, name, found);
    }
}

void write_debt(JsonWriter& out, const auto& owed) {
    out.open_object()
        .member("programme", owed.unit)
        .member("debtor", owed.debtor)
        .member("creditor", owed.creditor)
        .amount_member("points", owed.points)
        .amount_member("value", owed.value)
        .close_object();
}

void write_clearing(JsonWriter& out, const Redeemed& redeemed) {
    out.name("clearing").open_array();
    for (const ledger::ClearingEffect& owed : redeemed.leaf.effects.clearing) {
        write_debt(out, owed);
    }
    if (redeemed.recorded != nullptr) {
        for (const std::string& text : redeemed.recorded->debts) {
            const auto debt = ledger::read_debt(text);
            assert(debt.has_value());
            write_debt(out, *debt);
        }
    }
    out.close_array();
}

// What a step did with the points: their number, how many returned to the account and how many
// expired.
void write_points(JsonWriter& out, const Redeemed& redeemed, std::string_view from) {
    const std::vector<ledger::Move>& moves = redeemed.leaf.effects.points;
    out.member("programme", moves.empty() ? std::string() : moves.front().unit);
    if (redeemed.leaf.type != "redemption.release") {
        write_fields(out, redeemed, {"points"});
    }
    out.amount_member("returned", moved(moves, from, "available"))
        .amount_member("expired", moved(moves, from, "expired"));
}

void write_redemption(JsonWriter& out, const Redeemed& redeemed) {
    const ledger::Leaf& leaf = redeemed.leaf;
    const ledger::RedemptionEffect& effect = *leaf.effects.redemption;
    out.member("id", effect.id.hex()).member("state", effect.state);
    if (leaf.type == "redemption.reserve") {
        write_fields(out, redeemed, {"offer"});
        const auto& moves = leaf.effects.points;
        out.member("programme", moves.empty() ? std::string() : moves.front().unit);
        write_fields(out, redeemed, {"quantity", "points"});
        write_time(out, "hold_until", effect.until.value_or(0));
        return;
    }
    write_points(out, redeemed, leaf.type == "redemption.refund" ? "redeemed" : "held");
    if (leaf.type == "redemption.confirm") {
        write_fields(out, redeemed, {"voucher"});
    }
    if (leaf.type != "redemption.release") {
        write_clearing(out, redeemed);
    }
}

const std::string* text_at(const ledger::Command& command, std::string_view name) {
    const JsonValue* value = command.body.find(name);
    return value != nullptr ? value->string() : nullptr;
}

// Grams of a user, retired for somebody whose name would be public.
bool publishes_name(const ledger::View& view, const ledger::Command& command) {
    const std::string* account = text_at(command, "account");
    const auto row = account != nullptr ? find_account(view, *account) : std::nullopt;
    return command.type == "credit.retire" && text_at(command, "beneficiary") != nullptr && row &&
           row->kind == ledger::AccountKind::user;
}

}  // namespace

Int128 moved(const std::vector<ledger::Move>& moves, std::string_view from, std::string_view to) {
    Int128 sum = 0;
    for (const ledger::Move& move : moves) {
        const bool wanted = (from.empty() || move.from == from) && move.to == to;
        sum += wanted ? Int128{move.amount} : 0;
    }
    return sum;
}

void write_figure(JsonWriter& out, const ledger::FigureEffect& figure) {
    out.member("class", figure.credit_class);
    if (figure.region) {
        out.member("region", *figure.region).member("month", figure.month);
    }
    out.amount_member("grams", figure.grams).member("basis", figure.basis);
}

std::string result_json(
    const ledger::Leaf& leaf, const JsonValue* body, const Recorded* recorded, std::uint64_t rules
) {
    const ledger::Effects& effects = leaf.effects;
    JsonWriter out;
    out.open_object();
    if (effects.redemption) {
        write_redemption(out, {.leaf = leaf, .body = body, .recorded = recorded});
        return out.close_object().take();
    }
    out.member("id", leaf.id.hex());
    if (effects.batch) {
        write_batch(out, *effects.batch);
    }
    if (effects.retirement) {
        out.amount_member("first", effects.retirement->first)
            .amount_member("last", effects.retirement->last);
    }
    if (effects.document) {
        out.member("ref", effects.document->ref).member("digest", effects.document->digest.hex());
    }
    if (effects.programme) {
        out.member("programme", effects.programme->slug)
            .member("version", effects.programme->version);
    }
    if (effects.offer) {
        out.member("offer", effects.offer->id)
            .member("revision", effects.offer->revision)
            .member("state", effects.offer->state);
    }
    if (effects.counts) {
        write_counts(out, *effects.counts);
    }
    const auto counted_ug =
        effects.counted_ug || recorded == nullptr ? effects.counted_ug : recorded->counted_ug;
    if (counted_ug) {
        out.amount_member("counted_ug", *counted_ug);
    }
    if (effects.conflicts && recorded != nullptr) {
        out.name("conflicts").open_array();
        for (std::size_t i = 0; i < recorded->conflicts.size() && i < inline_conflicts_max; ++i) {
            out.raw(recorded->conflicts[i]);
        }
        out.close_array();
    }
    if (recorded != nullptr && !effects.figures.empty()) {
        write_objects(out, "figures", effects.figures, [&](const ledger::FigureEffect& figure) {
            write_figure(out, figure);
        });
    }
    if (effects.replaced) {
        out.member("replaced", effects.replaced->records);
    }
    // Any caller can repeat a revocation, because its command is public.
    if (leaf.type == "activity.revoke" && older_rules::has_exact_sums(rules)) {
        out.amount_member("reversed", moved(effects.credits, "", "reversed"))
            .amount_member("owed", effects.obligation ? effects.obligation->owed : 0)
            .amount_member("points_revoked", moved(effects.points, "", "revoked"));
        if (recorded != nullptr) {
            out.amount_member("unbacked", recorded->unbacked);
        }
    }
    if (body != nullptr && body->find("account") != nullptr) {
        write_value(out, "account", body->find("account"));
    }
    if (leaf.type == "account.erase") {
        write_time(out, "erased_by", leaf.time + ledger::erased_within_ms);
    }
    return out.close_object().take();
}

std::string warnings_json(const ledger::View& view, const ledger::Command& command) {
    JsonWriter out;
    out.open_array();
    if (publishes_name(view, command)) {
        out.open_object()
            .member("code", "name_public")
            .member("pointer", "#/body/beneficiary")
            .member(
                "detail",
                "this name will be public for ever, and nobody can delete it; for a person, send a "
                "commitment"
            )
            .member("detail_zh", "此名称将永久公开，无法删除；若为个人姓名，请改用承诺值")
            .close_object();
    }
    return out.close_array().take();
}

}  // namespace tanji::api
