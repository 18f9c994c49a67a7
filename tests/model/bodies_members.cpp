#include "ledger/governance/membership_decide.h"
#include "ledger/governance/new_key.h"
#include "tests/ledger/world.h"
#include "tests/model/bodies.h"
#include "tests/model/city.h"
#include "tests/model/orders.h"

namespace tanji::model {
namespace {

void put_list_of(JsonWriter& out, std::string_view name, const std::vector<std::string>& words) {
    out.name(name).open_array();
    for (const std::string& word : words) {
        out.string(word);
    }
    out.close_array();
}

void put_until(JsonWriter& out, TimeMs until) {
    out.name("until");
    until == no_end ? out.null() : out.integer(natural(until));
}

void put_key(JsonWriter& out, const NewKey& key, const Hash& chain) {
    const SigningKey& made = key_of(key.name);
    const Bytes claim = ledger::key_proof_bytes(
        chain, key.proven_for, ledger::member_key_purpose, made.public_key()
    );
    out.open_object().member("public", to_base64(made.public_key().view()));
    if (key.types.empty()) {
        put_list_of(out, "purposes", key.purposes);
        put_until(out, key.until);
        put_amount_or_null(out, "refund_limit", key.refund_limit);
    } else {
        put_list_of(out, "types", key.types);
        put_until(out, key.until);
    }
    out.member("proof", to_base64(made.sign(claim).view())).close_object();
}

void put_new_member(
    JsonWriter& out, std::string_view name, const std::vector<NewKey>& keys, const Hash& chain
) {
    out.name("name").open_object().member("en", name).member("zh", name).close_object();
    out.member("region", "440300").name("keys").open_array();
    for (const NewKey& key : keys) {
        put_key(out, key, chain);
    }
    out.close_array();
}

void put_role(JsonWriter& out, const NewRole& role) {
    out.member("role", role.role);
    put_list_of(out, "scope", role.scope);
    out.name("rank");
    role.role == "provider" ? out.string("operator") : out.null();
    put_until(out, role.until);
}

}  // namespace

void write_fields(JsonWriter& out, const Admit& body, const Hash& chain) {
    out.member("member", body.member);
    put_new_member(out, body.member, body.keys, chain);
    out.name("roles").open_array();
    for (const NewRole& role : body.roles) {
        out.open_object();
        put_role(out, role);
        out.close_object();
    }
    out.close_array();
}

void write_fields(JsonWriter& out, const EnrolShop& body, const Hash& chain) {
    out.member("shop", body.shop);
    put_new_member(out, body.shop, body.keys, chain);
}

void write_fields(JsonWriter& out, const AddKey& body, const Hash& chain) {
    out.member("member", body.member).name("key");
    put_key(out, body.key, chain);
}

void write_fields(JsonWriter& out, const Suspend& body) {
    out.member("member", body.member).member("reason", "tests");
}

void write_fields(JsonWriter& out, const Restore& body) {
    out.member("member", body.member);
}

void write_fields(JsonWriter& out, const Remove& body) {
    out.member("member", body.member).name("successor");
    body.successor.empty() ? out.null() : out.string(body.successor);
    out.member("reason", "tests");
}

void write_fields(JsonWriter& out, const GrantRole& body) {
    out.member("member", body.member);
    put_role(out, body.role);
}

void write_fields(JsonWriter& out, const EndRole& body) {
    out.member("member", body.member).member("role", body.role);
    put_list_of(out, "scope", body.scope);
}

void write_fields(JsonWriter& out, const LimitRole& body) {
    const auto put = [&](std::string_view name, const Most& max) {
        out.name(name).open_object().name("points");
        max.points == none ? out.null() : out.amount(max.points);
        out.name("grams");
        max.grams == none ? out.null() : out.amount(max.grams);
        out.close_object();
    };
    out.member("member", body.member);
    put("per_account", body.per_account);
    put("in_all", body.in_all);
}

void write_fields(JsonWriter& out, const RevokeKey& body) {
    out.member("key", key_of(body.key).id().hex()).member("reason", "tests");
}

void write_fields(JsonWriter& out, const AddDrawKey& body) {
    const auto key = ledger::test::draw_key_named(body.key).public_key();
    out.member("member", body.member).member("key", to_base64(key.view()));
}

void write_fields(JsonWriter& out, const PublishScheme& body) {
    out.member("scheme", body.scheme);
    put_title(out);
    out.member("authority", "test");
    out.member("issues", body.grants ? "grants" : body.credits ? "credits" : "points-only");
    put_list_of(out, "accepts", {"verified"});
    out.member("reserve_ppm", natural(body.reserve_ppm));
    out.member("correction_days", natural(body.correction_days));
    out.member("obligation_days", natural(body.obligation_days));
    out.member("registrar", body.registrar);
    out.member("recovery_days", natural(body.recovery_days));
}

void write_fields(JsonWriter& out, const SetThreshold& body) {
    out.member("action", body.action).member("threshold", body.threshold);
}

void write_fields(JsonWriter& out, const WithdrawMethod& body) {
    out.member("methodology", city_method(body.method).slug + "@1");
    out.member("from", natural(body.from)).member("reason", "tests");
}

void write_fields(JsonWriter& out, const ReviewScheme& body) {
    out.member("scheme", body.scheme).member("people", natural(body.people));
}

void write_fields(JsonWriter& out, const Rename& body) {
    out.member("member", body.member).name("name").open_object();
    out.member("en", body.name).member("zh", "新" + body.name).close_object();
}

void write_fields(JsonWriter& out, const ActivateRules& body) {
    out.member("rules", body.rules).name("block").null();
}

}  // namespace tanji::model
