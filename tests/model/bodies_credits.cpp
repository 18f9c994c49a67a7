// Credits, and the inventories that they cover.
#include "tests/ledger/world.h"
#include "tests/model/bodies.h"
#include "tests/model/orders.h"

namespace tanji::model {
namespace {

using ledger::test::hash_named;
using ledger::test::id_named;

void put_id_or_null(JsonWriter& out, std::string_view name, const std::string& act) {
    out.name(name);
    act.empty() ? out.null() : out.string(id_named(act).hex());
}

void put_purpose(JsonWriter& out, const Grams& body) {
    const bool covers = !body.inventory.empty();
    out.member("purpose", covers ? "neutrality" : "voluntary").name("beneficiary");
    covers ? out.null() : out.string("tests");
    out.name("commitment").null().member("statement", "for tests");
    put_id_or_null(out, "inventory", body.inventory);
}

void put_line(JsonWriter& out, const Emission& line) {
    out.open_object().member("source", line.source).member("what", "tests");
    out.member("unit", line.source == "power" ? "Wh" : "piece");
    out.amount_member("amount", line.amount).amount_member("factor", line.factor);
    out.member("from", line.from).close_object();
}

}  // namespace

void write_fields(JsonWriter& out, const Grams& body) {
    out.member("account", account_text(body.account));
    if (!body.to.empty()) {
        out.member("to", account_text(body.to));
    }
    out.member("class", body.credit_class).amount_member("amount", body.amount);
    if (body.verb == "transfer") {
        out.name("memo").null();
    } else if (body.verb == "retire") {
        put_purpose(out, body);
    } else if (body.verb == "cancel") {
        out.member("reason", "obligation");
    } else {
        out.member("purpose", body.verb).name("consent").null().name("consideration").null();
    }
    put_instruction(out, body.instructed);
}

void write_fields(JsonWriter& out, const FileInventory& body) {
    out.member("account", account_text(body.account)).member("title", "test");
    out.member("kind", "place").member("region", "440300");
    out.member("from", date_text(body.first_day)).member("to", date_text(body.last_day));
    out.name("people").null().member("boundary", "the building").name("left_out").null();
    out.name("lines").open_array();
    for (const Emission& line : body.lines) {
        put_line(out, line);
    }
    out.close_array().name("cuts").open_array().close_array().name("verifier");
    body.verifier.empty() ? out.null() : out.string(body.verifier);
    out.name("report").null();
    put_id_or_null(out, "replaces", body.replaces);
    put_instruction(out, body.instructed);
}

void write_fields(JsonWriter& out, const ClaimGreen& body) {
    out.member("inventory", id_named(body.inventory).hex());
    const bool is_green = body.registry.empty();
    if (body.version == 2) {
        out.member("kind", is_green ? "green" : "credit").name("registry");
        is_green ? out.null() : out.string(body.registry);
    }
    out.name("month");
    is_green ? out.string(month_text(body.month)) : out.null();
    out.name("codes").open_array();
    for (const std::string& code : body.codes) {
        out.string(code);
    }
    out.close_array().member("proof", hash_named("proof").hex());
    put_instruction(out, body.instructed);
}

}  // namespace tanji::model
