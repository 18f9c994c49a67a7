// Public routes for declarations and their kinds. A search walks one index and examines a bounded
// number of rows, so its page can be short and still have a cursor.

#include "api/routes/handlers.h"
#include "api/routes/receipts.h"
#include "api/views/json.h"
#include "ledger/base/json_fields.h"
#include "ledger/base/text.h"
#include "ledger/declarations/declaration.h"
#include "ledger/declarations/kind.h"

#include <algorithm>
#include <array>

namespace tanji::api {
namespace {

using ledger::Declaration;

constexpr std::size_t defined_kinds_max = 200;
constexpr std::size_t duplicates_examined_max = 16;

// Ledger time alone would stand still between blocks.
Day declarations_day(Context& context, const ledger::View& view) {
    const TimeMs now = std::max(view.head().time, context.service.now_ms());
    return local_day(now / ms_per_s, view.genesis().utc_offset_minutes);
}

ledger::Leaf declaration_leaf(const ledger::View& view, const Declaration& row) {
    return or_refuse(ledger::read_leaf(view.leaf_text(row.leaf).value_or("")));
}

// The id of an earlier current declaration of the same kind about the same file, or an empty text.
std::string duplicated_declaration(
    const ledger::View& view, const Declaration& row, const ledger::DeclarationFile& body
) {
    if (!body.digest) {
        return {};
    }
    const ledger::DeclarationQuery query = {
        .digest = body.digest->hex(),
        .kind = body.kind,
        .state = "current",
        .newest = row.leaf - 1,
        .examined_max = duplicates_examined_max,
    };
    const auto found = find_declarations(view, query);
    return found.rows.empty() ? "" : found.rows.front().id.hex();
}

std::string declaration_json(const ledger::View& view, const Declaration& row, Day today) {
    const ledger::Leaf leaf = declaration_leaf(view, row);
    const auto body = or_refuse(declaration_in(leaf));
    JsonWriter out;
    out.open_object().member("id", row.id.hex());
    out.member("state", row.state_on(today));
    body.write_members(out);
    out.member("leaf", row.leaf);
    write_time(out, "time", leaf.time);
    write_text_or_null(out, "ended_by", row.is_current() ? "" : row.ended_by.hex());
    write_text_or_null(out, "duplicate_of", duplicated_declaration(view, row, body));
    return out.close_object().take();
}

bool is_declaration_state(std::string_view word) {
    constexpr std::array<std::string_view, 6> states = {
        "current", "pending", "valid", "expired", "replaced", "withdrawn"
    };
    return std::ranges::contains(states, word);
}

Response list_declarations(Context& context, const Request& request, const ledger::View& view) {
    const auto filter = [&](std::string_view name, const auto& is_valid) {
        const std::string* given = request.parameter(name);
        std::string value = given != nullptr ? *given : "";
        if (!value.empty() && !is_valid(value)) {
            throw Refused(refuse(ErrorCode::query_invalid, "the filter {} is malformed", name));
        }
        return value;
    };
    Page page(request, view);
    const auto about = number_parameter(request, "about", 0, json_integer_max);
    ledger::DeclarationQuery query;
    query.digest = filter("digest", Hash::from_hex);
    query.about = about ? std::to_string(*about) : "";
    query.owner = filter("owner", Account::parse);
    query.kind = filter("kind", is_slug);
    query.text = filter("q", is_plain_text);
    query.state = filter("state", is_declaration_state);
    query.today = declarations_day(context, view);
    query.newest = page.first(UINT64_MAX);
    query.limit = page.limit();
    const auto found = find_declarations(view, query);
    for (const Declaration& row : found.rows) {
        page.add(declaration_json(view, row, query.today));
    }
    if (found.next) {
        page.set_next_index(*found.next);
    }
    return page.reply(query.state.empty() ? Walk::stable : Walk::changing);
}

Declaration requested_declaration(const Request& request, const ledger::View& view) {
    const CommandId id = path_id(request, "id");
    return or_404(find_declaration(view, id), "no declaration {}", id.hex());
}

Response show_declaration(Context& context, const Request& request, const ledger::View& view) {
    const Declaration row = requested_declaration(request, view);
    return json_reply(view, declaration_json(view, row, declarations_day(context, view)));
}

Response show_declaration_code(const Request& request, const ledger::View& view) {
    return code_reply(request, view, requested_declaration(request, view).leaf);
}

// The newest current definition of a name counts, and otherwise the shipped pack. The ledger does
// not validate definitions, so invalid ones are skipped here.
Response list_declaration_kinds(const Request& request, const ledger::View& view) {
    const ledger::DeclarationQuery query = {
        .kind = std::string(ledger::defining_kind), .state = "current", .limit = defined_kinds_max
    };
    ledger::DeclarationKinds kinds;
    for (const Declaration& row : find_declarations(view, query).rows) {
        const auto body = or_refuse(declaration_in(declaration_leaf(view, row)));
        const auto kind = ledger::read_declaration_kind(body.definition);
        if (kind && kind->name == body.subject) {
            kinds.emplace(kind->name, *kind);
        }
    }
    kinds.insert(ledger::shipped_kinds().begin(), ledger::shipped_kinds().end());
    Page page(request, view);
    for (const auto& [name, kind] : kinds) {
        if (page.wants(name)) {
            page.add(kind.pack);
        }
    }
    return page.reply();
}

}  // namespace

void add_declaration_routes(Router& router, Context& context) {
    Routes routes(router, context);
    routes.list(
        "listDeclarations",
        "/v1/declarations",
        {"q", "kind", "owner", "about", "digest", "state"},
        bound(context, list_declarations)
    );
    routes.show("getDeclaration", "/v1/declarations/{id}", {}, bound(context, show_declaration));
    routes.show("declarationCode", "/v1/declarations/{id}/code", {}, show_declaration_code);
    routes.list("listDeclarationKinds", "/v1/declaration-kinds", {}, list_declaration_kinds);
}

}  // namespace tanji::api
