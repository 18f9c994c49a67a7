#include "tests/ledger/world.h"
#include "tests/model/bodies.h"
#include "tests/model/orders.h"

namespace tanji::model {
namespace {

using ledger::test::hash_named;
using ledger::test::id_named;

void put_terms(JsonWriter& out, const OfferTerms& terms) {
    put_title(out);
    out.amount_member("price", terms.price);
    out.member("opens_at", natural(terms.opens_at));
    out.member("closes_at", natural(terms.closes_at)).name("limit");
    if (terms.limit == none) {
        out.null();
    } else {
        out.open_object().member("units", natural(terms.limit));
        out.member("window", terms.window).close_object();
    }
    out.member("cooldown_s", natural(terms.cooldown_s));
    out.member("quantity_max", natural(terms.quantity_max));
    out.member("hold_s_max", natural(terms.hold_s_max));
    out.member("refund_days", natural(terms.refund_days));
    out.member("terms", hash_named("terms").hex());
}

void put_demand(JsonWriter& out, const auto& body) {
    if (body.version == 2) {
        out.member("pickup", body.pickup);
    }
}

}  // namespace

void put_amount_or_null(JsonWriter& out, std::string_view name, Amount amount) {
    out.name(name);
    amount == none ? out.null() : out.amount(amount);
}

void put_title(JsonWriter& out) {
    out.name("title").open_object().member("zh", "测试").member("en", "test").close_object();
}

void put_instruction(JsonWriter& out, bool instructed) {
    out.name("instruction");
    instructed ? out.string(hash_named("instruction").hex()) : out.null();
}

void write_fields(JsonWriter& out, const PublishOffer& body) {
    out.member("offer", body.offer).member("programme", body.programme);
    put_amount_or_null(out, "stock", body.stock);
    put_terms(out, body.terms);
    put_demand(out, body);
}

void write_fields(JsonWriter& out, const ReviseOffer& body) {
    out.member("offer", body.offer);
    put_terms(out, body.terms);
    put_demand(out, body);
}

void write_fields(JsonWriter& out, const Restock& body) {
    out.member("offer", body.offer).amount_member("units", body.units);
}

void write_fields(JsonWriter& out, const CloseOffer& body) {
    out.member("offer", body.offer);
}

void write_fields(JsonWriter& out, const Release& body) {
    out.member("redemption", id_named(body.redemption).hex()).member("reason", "tests");
    put_instruction(out, body.instructed);
}

void write_fields(JsonWriter& out, const Refund& body) {
    out.member("redemption", id_named(body.redemption).hex());
    out.amount_member("points", body.points);
    if (body.version == 1) {
        out.member("stock", body.returns ? "return" : "write_off");
    } else {
        out.member("units", natural(body.units));
    }
    out.member("reason", "tests");
}

}  // namespace tanji::model
