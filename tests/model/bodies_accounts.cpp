#include "tests/ledger/world.h"
#include "tests/model/bodies.h"
#include "tests/model/orders.h"

namespace tanji::model {
namespace {

using ledger::test::hash_named;

void write_public_keys(
    JsonWriter& out, std::string_view name, const std::vector<std::string>& keys
) {
    out.name(name).open_array();
    for (const std::string& key : keys) {
        out.string(to_base64(key_of(key).public_key().view()));
    }
    out.close_array();
}

void write_key_ids(JsonWriter& out, std::string_view name, const std::vector<std::string>& keys) {
    out.name(name).open_array();
    for (const std::string& key : keys) {
        out.string(key_of(key).id().hex());
    }
    out.close_array();
}

void write_evidence(JsonWriter& out) {
    out.member("evidence", hash_named("evidence").hex());
}

}  // namespace

void write_fields(JsonWriter& out, const Rekey& body) {
    out.member("account", account_text(body.account));
    write_public_keys(out, "add", body.add);
    write_key_ids(out, "remove", body.remove);
    put_instruction(out, body.instructed);
}

void write_fields(JsonWriter& out, const Recover& body) {
    out.member("account", account_text(body.account));
    write_public_keys(out, "keys", body.keys);
    write_evidence(out);
}

void write_fields(JsonWriter& out, const Object& body) {
    out.member("account", account_text(body.account));
}

void write_fields(JsonWriter& out, const Settle& body) {
    out.member("account", account_text(body.account));
    if (body.version == 2) {
        write_key_ids(out, "keys", body.staying);
    } else {
        out.member("recover", body.recover);
    }
    write_evidence(out);
}

void write_fields(JsonWriter& out, const Freeze& body) {
    out.member("account", account_text(body.account));
    put_instruction(out, body.instructed);
    if (body.version == 2) {
        out.name("until").raw(body.until == 0 ? "null" : std::to_string(body.until));
    }
}

void write_fields(JsonWriter& out, const Thaw& body) {
    out.member("account", account_text(body.account));
    write_evidence(out);
}

void write_fields(JsonWriter& out, const CloseAccount& body) {
    out.member("account", account_text(body.account)).member("forfeit", body.forfeit);
    put_instruction(out, body.instructed);
}

void write_fields(JsonWriter& out, const EraseAccount& body) {
    out.member("account", account_text(body.account));
    put_instruction(out, body.instructed);
}

void write_fields(JsonWriter& out, const Vouch& body) {
    out.member("account", account_text(body.account)).member("key", key_of(body.key).id().hex());
    write_evidence(out);
}

}  // namespace tanji::model
