#include "api/views/json.h"

#include "api/views/log_json.h"
#include "ledger/base/rules.h"
#include "ledger/carbon/activities/figures.h"
#include "ledger/carbon/methodology/document.h"
#include "ledger/carbon/methodology/methodology.h"
#include "ledger/carbon/parties/account.h"
#include "ledger/carbon/parties/permission.h"
#include "ledger/log/command.h"

#include <algorithm>
#include <array>

namespace tanji::api {
namespace {

std::uint64_t unsigned_time(TimeMs time) {
    return static_cast<std::uint64_t>(time);
}

// The header of a batch, from the leaf of its submission. A sealed leaf has it without sums.
std::optional<JsonValue> header_json_in(const ledger::Leaf& leaf) {
    if (leaf.leaf_class == ledger::LeafClass::sealed) {
        return leaf.public_part;
    }
    const auto command = ledger::read_command(leaf.payload);
    return command ? std::optional(command->body) : std::nullopt;
}

// From rules 3 on, the micrograms are no public figure, so the field repeats the grams shown.
Int128 counted_ug(
    const ledger::BatchRow& batch,
    const std::optional<ledger::Leaf>& submitted,
    Figures figures,
    Amount shown_grams
) {
    const bool is_public = submitted && submitted->effects.counted_ug;
    return is_public || figures == Figures::all ? batch.counted_ug
                                                : Int128{shown_grams} * micrograms_per_gram;
}

}  // namespace

void write_time(JsonWriter& out, std::string_view name, TimeMs time) {
    out.member(name, unsigned_time(time));
}

void write_time_or_null(JsonWriter& out, std::string_view name, TimeMs time) {
    out.name(name);
    if (time == 0 || time == ledger::time_never) {
        out.null();
    } else {
        out.integer(unsigned_time(time));
    }
}

void write_bilingual(
    JsonWriter& out, std::string_view name, std::string_view zh, std::string_view en
) {
    out.name(name).open_object().member("zh", zh).member("en", en).close_object();
}

void write_as_of(JsonWriter& out, const ledger::View& view, bool local) {
    const auto& certificate = view.certificate();
    out.name("as_of")
        .open_object()
        .member("index", view.head().block)
        .member("size", view.head().size)
        .member("certified_size", certificate ? certificate->size : std::uint64_t{0})
        .member("time", unsigned_time(view.head().time))
        .member("consistency", local ? "local" : "linearizable")
        .close_object();
}

void write_value(JsonWriter& out, std::string_view name, const JsonValue* value) {
    out.name(name);
    if (value == nullptr) {
        out.null();
    } else {
        out.raw(to_canonical_text(*value));
    }
}

std::string scheme_json(const ledger::View& view, const ledger::Scheme& scheme) {
    JsonWriter out;
    out.open_object().member("scheme", scheme.scheme);
    write_bilingual(out, "title", scheme.title_zh, scheme.title_en);
    out.member("authority", scheme.authority)
        .member("issues", scheme.credits ? "credits" : "points-only");
    if (scheme.grants) {
        out.member("grants", true);
    }
    write_texts(out, "accepts", scheme.accepts);
    out.member("reserve_ppm", static_cast<std::uint64_t>(scheme.reserve_ppm))
        .member("correction_days", static_cast<std::uint64_t>(scheme.correction_days))
        .member("obligation_days", static_cast<std::uint64_t>(scheme.obligation_days));
    write_text_or_null(out, "registrar", scheme.registrar);
    out.member("recovery_days", static_cast<std::uint64_t>(recovery_days_of(view, scheme.scheme)));
    if (const std::uint64_t people = reviewers_of(view, scheme.scheme); people != 1) {
        out.member("reviewers", people);
    }
    return out.close_object().take();
}

bool is_limited_to_figures(const ledger::View& view, Figures figures) {
    return figures == Figures::open && !older_rules::has_exact_sums(view.head().rules);
}

void write_amount_or_null(JsonWriter& out, std::string_view name, bool is_shown, Int128 amount) {
    is_shown ? out.amount_member(name, amount) : out.name(name).null();
}

ledger::ClassSupply public_supply(
    const ledger::View& view, std::string_view credit_class, const ledger::ClassSupply& exact
) {
    if (older_rules::has_exact_sums(view.head().rules)) {
        return exact;
    }
    const auto figures = find_class_figures(view, credit_class).value_or(ledger::ClassFigures{});
    return {
        .issued = figures.issued,
        .held = std::max<Amount>(0, figures.grams() - exact.retired),
        .retired = exact.retired,
        .reversed = figures.revoked,
    };
}

std::string class_json(
    const ledger::View& view,
    std::string_view credit_class,
    const ledger::ClassSupply& supply,
    Figures figures
) {
    const bool is_exact = !is_limited_to_figures(view, figures);
    JsonWriter out;
    out.open_object()
        .member("class", credit_class)
        .amount_member("issued", supply.issued)
        .amount_member("held", supply.held)
        .amount_member("locked", supply.locked)
        .amount_member("frozen", supply.frozen);
    write_amount_or_null(out, "reserved", is_exact, supply.reserved);
    out.amount_member("retired", supply.retired)
        .amount_member("cancelled", supply.cancelled)
        .amount_member("exported", supply.exported)
        .amount_member("reversed", supply.reversed)
        .member("conserved", !is_exact || supply.conserved());  // retirements can exceed figures
    return out.close_object().take();
}

void write_counts(JsonWriter& out, const ledger::BatchRow& batch) {
    out.name("counts").open_object();
    for (std::size_t i = 0; i < batch.counts.size(); ++i) {
        out.member(name_of(static_cast<Outcome>(i)), static_cast<std::uint64_t>(batch.counts[i]));
    }
    out.close_object();
}

void write_batch(
    JsonWriter& out,
    const ledger::View& view,
    const CommandId& id,
    const ledger::BatchRow& batch,
    Figures figures
) {
    const auto submitted =
        batch.leaves.empty() ? std::nullopt : leaf_at(view, batch.leaves.front());
    out.member("id", id.hex())
        .member("state", name_of(batch.state))
        .member("provider", batch.provider)
        .member("scheme", batch.scheme)
        .member("methodology", batch.methodology)
        .member("factors", batch.factors)
        .member("class", batch.credit_class)
        .member("count", static_cast<std::uint64_t>(batch.count));
    if (batch.is_grant) {
        out.member("grants", true);
    }
    write_counts(out, batch);
    const auto figure =
        is_limited_to_figures(view, figures) ? find_batch_figure(view, id) : std::nullopt;
    const bool is_exact = batch.is_grant ? figures == Figures::all : !figure || figure->is_older;
    const bool has_grams = is_exact || batch.is_grant || figure->has_own_figure;
    out.amount_member(
        "counted_ug", counted_ug(batch, submitted, figures, has_grams ? batch.grams : 0)
    );
    write_text_or_null(out, "verifier", batch.verifier);
    write_amount_or_null(out, "grams", has_grams, batch.grams);
    write_amount_or_null(out, "reserved", is_exact, batch.reserved);
    write_amount_or_null(out, "points", is_exact, batch.points);
    write_text_or_null(out, "programme", batch.programme);
    out.name("serials");
    if (batch.last == 0) {
        out.null();
    } else {
        out.open_object()
            .amount_member("first", batch.first)
            .amount_member("last", batch.last)
            .close_object();
    }
    write_time_or_null(out, "submitted_at", batch.submitted_at);
    write_time_or_null(out, "issued_at", batch.issued_at);
    out.member("index", batch.block);
    write_array(out, "leaves", batch.leaves, &JsonWriter::integer);
    const auto header = submitted ? header_json_in(*submitted) : std::nullopt;
    write_value(out, "header", header ? &*header : nullptr);
}

bool is_of_user(const ledger::View& view, const ledger::Retirement& retirement) {
    const auto account = Account::parse(retirement.account);  // empty once it is erased
    return !account || names_user(view, *account);
}

void write_retirement(
    JsonWriter& out,
    const ledger::View& view,
    const CommandId& id,
    const ledger::Retirement& retirement,
    bool may_read_account
) {
    const bool is_user = is_of_user(view, retirement);
    std::string shown = retirement.account;
    if (is_user) {
        const auto text = view.leaf_text(retirement.leaf);
        const auto leaf = text ? ledger::read_leaf(*text) : Result<ledger::Leaf>();
        shown = text && leaf ? leaf->public_part.text_in("account") : "";
    }
    out.member("id", id.hex())
        .member("account", shown)
        .member("account_is", is_user ? "commitment" : "account")
        .member("class", retirement.credit_class)
        .amount_member("grams", retirement.amount)
        .amount_member("first", retirement.first)
        .amount_member("last", retirement.last)
        .member("purpose", retirement.purpose);
    write_text_or_null(out, "beneficiary", retirement.beneficiary);
    write_text_or_null(
        out, "commitment", retirement.commitment.is_zero() ? "" : retirement.commitment.hex()
    );
    out.member("statement", is_user && !may_read_account ? std::string() : retirement.statement)
        .member("leaf_index", retirement.leaf)
        .member("time", unsigned_time(retirement.time));
}

std::string retirement_json(
    const ledger::View& view,
    const CommandId& id,
    const ledger::Retirement& retirement,
    bool may_read_account
) {
    JsonWriter out;
    out.open_object();
    write_retirement(out, view, id, retirement, may_read_account);
    return out.close_object().take();
}

std::string document_json(
    std::string_view ref, const ledger::DocumentRow& row, std::optional<TimeS> withdrawn_from
) {
    JsonWriter out;
    out.open_object().member("ref", ref);
    // The document was checked when it was published, so a missing field is simply optional: null.
    const auto document = parse_json(row.document);
    const auto in_document = [&](std::string_view name) {
        return document ? document->find(name) : nullptr;
    };
    write_value(out, "title", in_document("title"));
    write_value(out, "status", in_document("status"));
    write_value(out, "valid_from", in_document("valid_from"));
    write_value(out, "valid_to", in_document("valid_to"));
    write_text_or_null(out, "scheme", row.scheme);
    out.member("digest", row.digest.hex())
        .member("bytes", row.document.size())
        .member("leaf_index", row.leaf)
        .member("time", unsigned_time(row.time));
    write_time_or_null(out, "superseded", row.superseded);
    if (withdrawn_from) {
        write_time(out, "withdrawn_from", *withdrawn_from * ms_per_s);
    }
    return out.close_object().take();
}

}  // namespace tanji::api
