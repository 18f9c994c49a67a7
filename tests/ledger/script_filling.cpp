// Fills in the bodies of raw commands: `$account(u1)`, `$id(B1)` and so on.
#include "ledger/carbon/activities/batch_row.h"
#include "ledger/governance/membership_decide.h"
#include "ledger/governance/new_key.h"
#include "tests/ledger/script.h"
#include "tests/ledger/script_text.h"

#include <gtest/gtest.h>

namespace tanji::ledger::test {

// `$key(rail/rail-2 command+governor)` is a new key of the member rail. A number behind it is the
// limit of a till for refunds. With types of commands in place of purposes it is a service key.
std::string Script::key_entry(const Words& words) const {
    const std::size_t slash = words.at(0).find('/');
    const std::string member = words[0].substr(0, slash);
    const SigningKey key = key_named(words[0].substr(slash + 1));
    const Bytes claim =
        key_proof_bytes(world_.ledger_id(), member, member_key_purpose, key.public_key());
    JsonWriter out;
    const bool is_service = words.at(1).contains('.');
    out.open_object().member("public", to_base64(key.public_key().view()));
    out.name(is_service ? "types" : "purposes").open_array();
    for (const std::string& purpose : parts_of(words.at(1), '+')) {
        out.string(purpose);
    }
    out.close_array().name("until").null();
    if (!is_service) {
        out.name("refund_limit");
        words.size() > 2 ? out.string(words[2]) : out.null();
    }
    return out.member("proof", to_base64(key.sign(claim).view())).close_object().take();
}

std::string Script::filling(const std::string& what, const std::string& name) const {
    if (what == "account") {
        return account(name).text();
    }
    if (what == "id") {
        return id_named(name).hex();
    }
    if (what == "digest") {  // of the command that was sent under this name
        return digest(sent_.at(name).envelope).hex();
    }
    if (what == "leaf") {  // of the batch's submission
        return std::to_string(find_batch(world_.ledger_store(), id_named(name))->leaves.front());
    }
    if (what == "public") {
        return to_base64(key_named(name).public_key().view());
    }
    if (what == "draw") {
        return to_base64(draw_key_named(name).public_key().view());
    }
    if (what == "keyid") {
        return key_named(name).id().hex();
    }
    if (what == "key") {
        return key_entry(words_of(name));
    }
    if (what == "hash") {
        return hash_named(name).hex();
    }
    if (what == "pickup" || what == "secret" || what == "rows") {
        return filling_of_sale(what, name);
    }
    if (what == "ms" || what == "s") {  // days from now
        const TimeMs time = world_.now + std::stoll(name) * ms_per_day;
        return std::to_string(what == "ms" ? time : time / ms_per_s);
    }
    return class_named(name);
}

std::string Script::filled_in(std::string json) const {
    for (std::size_t at = json.find('$'); at != std::string::npos; at = json.find('$')) {
        const std::size_t open = json.find('(', at);
        const std::size_t close = json.find(')', at);
        json.replace(
            at,
            close - at + 1,
            filling(json.substr(at + 1, open - at - 1), json.substr(open + 1, close - open - 1))
        );
    }
    return json;
}

}  // namespace tanji::ledger::test
