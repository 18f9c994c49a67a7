// Public routes for credits: schemes, classes, figures, obligations, retirements with their
// certificates, and emission inventories with the retirements that cover them. A user's retirement
// is readable by id, with a commitment in place of the account, but is left out of /v1/retirements.
// The number of an inventory's donors is shown only from the k-anonymity threshold on. From rules 4
// on, only the registrar reads a class exactly, and only the debtor an obligation. From rules 5 on,
// an inventory shows the cover that may be its owner's own saving.

#include "api/http/conditions.h"
#include "api/routes/handlers.h"
#include "api/routes/read_access.h"
#include "api/routes/receipts.h"
#include "api/views/json.h"
#include "api/views/withholding.h"
#include "ledger/base/json.h"
#include "ledger/base/rules.h"
#include "ledger/carbon/activities/batch_row.h"
#include "ledger/carbon/activities/figures.h"
#include "ledger/carbon/credits/book.h"
#include "ledger/carbon/methodology/catalogue.h"
#include "ledger/carbon/parties/account.h"
#include "ledger/carbon/parties/anonymity_set.h"
#include "ledger/carbon/parties/scheme.h"
#include "ledger/history/horizon.h"
#include "ledger/inventories/inventory.h"
#include "ledger/log/entry.h"
#include "ledger/state/execution/parsed_command.h"
#include "ledger/verify/audit/savings.h"
#include "ledger/verify/receipt/retirement_certificate.h"

#include <algorithm>
#include <map>
#include <set>

namespace tanji::api {
namespace {

// Lists the parts of a certificate that its receipt does not prove. A sealed leaf does not contain
// the statement.
void write_unproven(JsonWriter& out, const ledger::View& view, LeafIndex index) {
    const auto leaf = ledger::read_leaf(view.leaf_text(index).value_or(""));
    out.name("unproven").open_array();
    if (!leaf || leaf->leaf_class == ledger::LeafClass::sealed) {
        out.string("/statement");
    }
    out.string("/methodology/digest").string("/factors").string("/verify").close_array();
}

Response list_schemes(const Request& request, const ledger::View& view) {
    Page page(request, view);
    for (const ledger::Scheme& scheme : find_schemes(view)) {
        if (page.wants(scheme.scheme)) {
            page.add(scheme_json(view, scheme));
        }
    }
    return page.reply();
}

std::string shown_class(
    const Request& request,
    const ledger::View& view,
    const std::string& name,
    const ledger::ClassSupply& exact
) {
    const auto scheme = find_scheme(view, part_of(name, ClassPart::scheme));
    const Figures figures = exact_for(request, view, {scheme->registrar}, "classes");
    return class_json(
        view, name, figures == Figures::all ? exact : public_supply(view, name, exact), figures
    );
}

Response list_classes(const Request& request, const ledger::View& view) {
    Page page(request, view);
    for (const auto& [name, supply] : find_classes(view)) {
        if (page.wants(name)) {
            page.add(shown_class(request, view, name, supply));
        }
    }
    return page.reply();
}

Response show_class(const Request& request, const ledger::View& view) {
    const std::string& name = request.path_param("credit_class");
    const auto supply = or_404(find_class(view, name), "there is no class {}", name);
    return json_reply(view, shown_class(request, view, name, supply));
}

// The sum of each cell's figures. Whole tonnes of a class have neither region nor month.
Response list_figures(const Request& request, const ledger::View& view) {
    Page page(request, view);
    month_parameter(request);  // refuses other text
    std::map<std::string, std::pair<ledger::FigureCell, Amount>> sums;
    const auto add = [&](const ledger::FigureCell& cell, Amount grams) {
        if (admits(request, "class", cell.credit_class) && admits(request, "region", cell.region) &&
            admits(request, "month", cell.month)) {
            sums[cell.credit_class + " " + cell.region + " " + cell.month] = {cell, grams};
        }
    };
    for (const auto& [cell, grams] : find_cell_figures(view)) {
        add(cell, grams);
    }
    for (const auto& [name, figures] : find_class_figures(view)) {
        if (figures.tonnes != 0) {
            add({.credit_class = name, .region = {}, .month = {}}, figures.tonnes);
        }
    }
    for (const auto& [sort_key, sum] : sums) {
        if (page.wants(sort_key)) {
            JsonWriter out;
            out.open_object().member("class", sum.first.credit_class);
            write_text_or_null(out, "region", sum.first.region);
            write_text_or_null(out, "month", sum.first.month);
            page.add(out.amount_member("grams", sum.second).close_object().text());
        }
    }
    return page.reply();
}

Response list_retirements(const Request& request, const ledger::View& view) {
    Page page(request, view);
    // Retirements of users are left out: a list of them would be a profile of the user. They can
    // still be read by id.
    const auto wanted = [&](const ledger::Retirement& retirement) {
        return !is_of_user(view, retirement) && admits(request, "account", retirement.account) &&
               admits(request, "class", retirement.credit_class) &&
               admits(request, "purpose", retirement.purpose);
    };
    const auto after = CommandId::from(page.after());
    for (const auto& [id, retirement] : find_retirements(view, after, page.limit(), wanted)) {
        page.add(retirement_json(view, id, retirement), id.view());
    }
    Response response = page.reply();
    // before the closing brace
    response.body.insert(response.body.size() - 1, R"(,"omitted":["user"])");
    return response;
}

struct FoundRetirement {
    CommandId id;
    ledger::Retirement retirement;
};

FoundRetirement find_retirement(const Request& request, const ledger::View& view) {
    const CommandId id = path_id(request, "id");
    return {
        .id = id,
        .retirement = or_404(find_retirement(view, id), "there is no retirement {}", id.hex()),
    };
}

bool may_read_statement(
    const Request& request, const ledger::View& view, const ledger::Retirement& retirement
) {
    return is_of_user(view, retirement) &&
           may_read_account(request, view, retirement.account, "history");
}

// That of a user depends on the reader and can be erased, so no cache may keep it.
Response retirement_reply(
    const Request& request, const ledger::View& view, const FoundRetirement& found, std::string body
) {
    return found.retirement.leaf < certified_size(view) && !is_of_user(view, found.retirement)
               ? static_reply(request, view, std::move(body))
               : json_reply(view, std::move(body));
}

Response show_retirement(const Request& request, const ledger::View& view) {
    const FoundRetirement found = find_retirement(request, view);
    const bool may_read = may_read_statement(request, view, found.retirement);
    return retirement_reply(
        request, view, found, retirement_json(view, found.id, found.retirement, may_read)
    );
}

// The factor sets of all batches of this class that were issued before the retirement.
void write_factors(
    JsonWriter& out,
    const ledger::View& view,
    const BatchSummary& batches,
    const ledger::Retirement& retirement
) {
    std::set<std::string> refs;
    if (batches.first_issues.contains(retirement.credit_class)) {
        for (const auto& [ref, first] : batches.first_issues.at(retirement.credit_class)) {
            if (first <= retirement.time) {
                refs.insert(ref);
            }
        }
    }
    write_objects(out, "factors", refs, [&](const std::string& ref) {
        const auto document = find_factor_set(view, ref);
        out.member("ref", ref).member("digest", document ? document->digest.hex() : "");
    });
}

Response compact_reply(
    const Request& request, const ledger::View& view, const FoundRetirement& found
) {
    const auto text = compact_text(view, found.retirement.leaf);
    if (!text) {
        throw Refused(refuse(
            ErrorCode::not_found,
            "this retirement has no compact certificate: {}",
            text.error().detail
        ));
    }
    return static_reply(request, view, *text + "\n", {}, "text/plain; charset=utf-8");
}

Response show_certificate(Context& context, const Request& request, const ledger::View& view) {
    const FoundRetirement found = find_retirement(request, view);
    const ledger::Retirement& retirement = found.retirement;
    or_refuse(check_not_withheld(view, retirement.leaf));
    if (retirement.leaf >= certified_size(view)) {
        throw Refused(
            refuse(ErrorCode::not_certified, "leaf {} is not certified yet", retirement.leaf)
        );
    }
    if (or_refuse(negotiate(request, {"application/json", "text/plain"})) == "text/plain") {
        return compact_reply(request, view, found);
    }
    const std::string methodology = part_of(retirement.credit_class, ClassPart::methodology);
    const auto document = find_methodology(view, methodology);
    JsonWriter out;
    out.open_object().member("certificate", std::uint64_t{1});
    out.member("ledger", view.head().ledger.hex()).member("origin", view.genesis().origin);
    write_retirement(
        out, view, found.id, retirement, may_read_statement(request, view, retirement)
    );
    out.member("tonnes", static_cast<std::uint64_t>(retirement.amount / grams_per_tonne))
        .member("tonnes_exact", ledger::tonnes_text(retirement.amount))
        .name("methodology")
        .open_object()
        .member("ref", methodology);
    write_text_or_null(out, "digest", document ? document->digest.hex() : "");
    out.close_object();
    write_factors(out, view, *context.summary->of(view), retirement);
    out.member("verify", context.settings.public_url + "/v1/retirements/" + found.id.hex());
    write_unproven(out, view, retirement.leaf);
    out.name("receipt").raw(to_text(make_receipt(context.service, view, retirement.leaf)));
    return retirement_reply(request, view, found, out.close_object().take());
}

Response list_obligations(const Request& request, const ledger::View& view) {
    Page page(request, view);
    for (const ledger::MemberObligation& debt : find_obligations(view)) {
        const Amount owed = exact_for(request, view, {debt.member}, "obligations") == Figures::all
                                ? debt.obligation.owed
                                : public_debt(debt.obligation, view.head().rules);
        if (owed == 0 || !page.wants(debt.member + "/" + debt.scheme)) {
            continue;
        }
        JsonWriter out;
        out.open_object()
            .member("member", debt.member)
            .member("scheme", debt.scheme)
            .amount_member("owed", owed);
        write_time(out, "since", debt.obligation.since);
        page.add(out.close_object().text());
    }
    return page.reply();
}

// Inventories: what was emitted, and what covers it.

using ledger::Inventory;

// Everything has to be covered within a year after the last day.
std::string due_date(const Inventory& inventory) {
    Date due = civil_from_day(inventory.last_day);
    ++due.year;
    due.day = due.month == 2 ? std::min(due.day, 28) : due.day;
    return to_text(due);
}

void write_id_or_null(JsonWriter& out, std::string_view name, const CommandId& id) {
    write_text_or_null(out, name, id.is_zero() ? "" : id.hex());
}

void write_inventory(JsonWriter& out, const CommandId& id, const Inventory& inventory) {
    out.member("id", id.hex()).member("account", inventory.account);
    out.member("title", inventory.title).member("kind", inventory.kind);
    out.member("region", inventory.region);
    out.member("from", to_text(civil_from_day(inventory.first_day)));
    out.member("to", to_text(civil_from_day(inventory.last_day)));
    write_text_or_null(out, "verifier", inventory.verifier);
    out.amount_member("emitted", inventory.emitted).amount_member("green", inventory.green());
    out.amount_member("retired", inventory.retired);
    out.amount_member("uncovered", inventory.uncovered());
    out.member("certificates", inventory.certificates);
    out.member("state", name_of(inventory.state)).member("due", due_date(inventory));
    write_id_or_null(out, "replaces", inventory.replaces);
    write_id_or_null(out, "replaced_by", inventory.replaced_by);
    out.member("leaf_index", inventory.leaf).member("shown_index", inventory.shown);
    write_time(out, "time", inventory.time);
    out.amount_member("outside", inventory.outside()).member("credits", inventory.credits);
}

struct FoundInventory {
    CommandId id;
    Inventory inventory;
};

FoundInventory find_inventory(const Request& request, const ledger::View& view) {
    const CommandId id = path_id(request, "id");
    return {.id = id, .inventory = or_404(find_inventory(view, id), "no inventory {}", id.hex())};
}

// The body of the command that filed it, as it was signed.
std::string filed_body(const ledger::View& view, const Inventory& inventory) {
    const auto leaf = ledger::read_leaf(view.leaf_text(inventory.leaf).value_or(""));
    const auto payload = parse_json(leaf ? leaf->payload : "");
    const JsonValue* body = payload ? payload->find("body") : nullptr;
    return body != nullptr ? to_canonical_text(*body) : "null";
}

bool is_gift(const ledger::Line& line, const std::string& account) {
    return line.unit.contains(':') && line.from_account && line.to_account &&
           line.to_account->text() == account && !line.from_account->is_member();
}

// How many people gave the account grams in the period. Nothing if they are below the k-anonymity
// threshold, or if gifts may have been pruned.
std::optional<std::uint64_t> givers(const ledger::View& view, const Inventory& inventory) {
    constexpr std::size_t lines_at_once = 1'000;
    const int offset = view.genesis().utc_offset_minutes;
    const ledger::Horizon horizon = horizon_of(view);
    if (horizon.cursor > 0 && local_day(horizon.time / ms_per_s, offset) >= inventory.first_day) {
        return std::nullopt;
    }
    std::set<std::string> people;
    std::optional<std::pair<LeafIndex, std::uint32_t>> before;
    for (bool goes_on = true; goes_on;) {
        const auto lines = view.history(inventory.account, before, lines_at_once);
        goes_on = lines.size() == lines_at_once;
        for (const auto& each : lines) {
            before.emplace(each.leaf, each.line);
            const auto line = ledger::read_line(each.text);
            if (!line || !is_gift(*line, inventory.account)) {
                continue;
            }
            const auto leaf = ledger::read_leaf(view.leaf_text(each.leaf).value_or(""));
            const Day day = leaf ? local_day(leaf->time / ms_per_s, offset) : 0;
            if (day < inventory.first_day) {
                goes_on = false;
                break;
            }
            if (day <= inventory.last_day) {
                people.insert(line->from_account->text());
            }
        }
    }
    return people.size() >= std::max<std::uint64_t>(anonymity_threshold(view), 2)
               ? std::optional<std::uint64_t>(people.size())
               : std::nullopt;
}

// The retirements that cover the inventory and those that it replaces.
std::vector<CommandId> all_covering(const ledger::View& view, FoundInventory each) {
    std::vector<CommandId> covering;
    for (;;) {
        std::ranges::copy(find_covering(view, each.id), std::back_inserter(covering));
        if (each.inventory.replaces.is_zero()) {
            return covering;
        }
        each.id = each.inventory.replaces;
        each.inventory = *ledger::find_inventory(view, each.id);
    }
}

using OwnersAllocations = std::vector<std::pair<CommandId, ledger::AllocationRow>>;

// The classes in which the inventory's owner has grams from a batch that overlaps its period. The
// owner is never a person, and most owners have no allocations.
std::set<std::string> own_classes(
    const ledger::View& view, const Inventory& inventory, const OwnersAllocations& allocations
) {
    const int offset = view.genesis().utc_offset_minutes;
    std::set<std::string> classes;
    for (const auto& [id, allocation] : allocations) {
        const auto batch = allocation.grams > 0 ? find_batch(view, id) : std::nullopt;
        if (!batch || classes.contains(batch->credit_class) ||
            local_day(batch->submitted_at / ms_per_s, offset) < inventory.first_day) {
            continue;
        }
        if (const auto leaf = ledger::read_leaf(view.leaf_text(batch->leaves.at(0)).value_or(""))) {
            const ledger::BatchExtent period = ledger::extent_in(*leaf);
            const Day first = local_day(period.start, offset);
            // Its last day is left out, because a meter reading that ends at midnight reaches it.
            const Day last = std::max(first, local_day(period.end, offset) - 1);
            if (first <= inventory.last_day && last >= inventory.first_day) {
                classes.insert(batch->credit_class);
            }
        }
    }
    return classes;
}

// Retired amounts are public, so the sum tells only that the owner earned in their classes.
// Returns the number of allocations and retirements that it read.
std::size_t write_own_saving(
    JsonWriter& out, const ledger::View& view, const FoundInventory& found
) {
    if (older_rules::lacks_venue_sales(view.head().rules) || found.inventory.retired == 0) {
        return 0;
    }
    const auto allocations = find_allocations(view, found.inventory.account);
    const auto classes = own_classes(view, found.inventory, allocations);
    const auto covering = classes.empty() ? std::vector<CommandId>() : all_covering(view, found);
    Amount grams = 0;
    for (const CommandId& id : covering) {
        const ledger::Retirement retirement = *find_retirement(view, id);
        grams += classes.contains(retirement.credit_class) ? retirement.amount : 0;
    }
    if (grams > 0) {
        out.amount_member("own_saving", grams);
    }
    return allocations.size() + covering.size();
}

// Names only classes that the holder has, and could test anyway by retiring a gram.
void write_own_classes(
    JsonWriter& out, const ledger::View& view, const Inventory& inventory, const std::string& holder
) {
    const auto own = own_classes(view, inventory, find_allocations(view, inventory.account));
    std::vector<std::string> held;
    for (const auto& [name, holding] : find_holdings(view, holder)) {
        if (holding.held > 0 && own.contains(name)) {
            held.push_back(name);
        }
    }
    write_texts(out, "own_classes", held);
}

// The page ends early once `own_saving` has cost many rows.
Response list_inventories(const Request& request, const ledger::View& view) {
    constexpr std::size_t rows_read_max = 2'000;
    std::size_t rows_read = 0;
    Page page(request, view);
    const auto wanted = [&](const Inventory& inventory) {
        return admits(request, "account", inventory.account) &&
               admits(request, "kind", inventory.kind) &&
               admits(request, "state", name_of(inventory.state));
    };
    const auto after = CommandId::from(page.after());
    for (const auto& [id, inventory] : find_inventories(view, after, page.limit(), wanted)) {
        JsonWriter out;
        out.open_object();
        write_inventory(out, id, inventory);
        rows_read += write_own_saving(out, view, {.id = id, .inventory = inventory});
        page.add(out.close_object().text(), id.view());
        if (rows_read >= rows_read_max) {
            page.set_next_key(id.view());
            break;
        }
    }
    return page.reply();
}

Response show_inventory(const Request& request, const ledger::View& view) {
    const std::string* holder = request.parameter("holder");
    if (holder != nullptr) {
        or_refuse(may_read_account(request, view, *holder, "account"));
    }
    const FoundInventory found = find_inventory(request, view);
    JsonWriter out;
    out.open_object();
    write_inventory(out, found.id, found.inventory);
    write_number_or_null(out, "givers", givers(view, found.inventory));
    write_own_saving(out, view, found);
    if (holder != nullptr) {
        write_own_classes(out, view, found.inventory, *holder);
    }
    out.name("filed").raw(filed_body(view, found.inventory));
    return json_reply(view, out.close_object().take());
}

// The retirements that cover the inventory and those that it replaces, sorted by id. They do not
// say whose they are if a person retired the grams.
Response list_covering(const Request& request, const ledger::View& view) {
    std::vector<CommandId> covering = all_covering(view, find_inventory(request, view));
    std::ranges::sort(covering);
    Page page(request, view);
    for (const CommandId& id : covering) {
        if (page.wants(id.view())) {
            page.add(retirement_json(view, id, *find_retirement(view, id)));
        }
    }
    return page.reply();
}

// The text of the QR code that proves what covers the inventory.
Response show_inventory_code(const Request& request, const ledger::View& view) {
    return code_reply(request, view, find_inventory(request, view).inventory.shown);
}

}  // namespace

void add_credit_routes(Router& router, Context& context) {
    Routes routes(router, context);
    routes.list("listSchemes", "/v1/schemes", {}, list_schemes);
    routes.list("listClasses", "/v1/classes", {}, list_classes);
    routes.show("getClass", "/v1/classes/{credit_class}", {}, show_class);
    routes.list("listFigures", "/v1/figures", {"class", "region", "month"}, list_figures);
    routes.list(
        "listRetirements", "/v1/retirements", {"class", "account", "purpose"}, list_retirements
    );
    routes.show("getRetirement", "/v1/retirements/{id}", {}, show_retirement);
    routes.show(
        "retirementCertificate",
        "/v1/retirements/{id}/certificate",
        {},
        [&context](const Request& request, const ledger::View& view) {
            // Caches have to tell the two forms apart.
            return show_certificate(context, request, view).with("Vary", "Accept");
        }
    );
    routes.list("listObligations", "/v1/obligations", {}, list_obligations);
}

void add_inventory_routes(Router& router, Context& context) {
    Routes routes(router, context);
    routes.list(
        "listInventories", "/v1/inventories", {"account", "kind", "state"}, list_inventories
    );
    routes.show("getInventory", "/v1/inventories/{id}", {"holder"}, show_inventory);
    routes.list("coveringRetirements", "/v1/inventories/{id}/retirements", {}, list_covering);
    routes.show("inventoryCode", "/v1/inventories/{id}/code", {}, show_inventory_code);
}

}  // namespace tanji::api
