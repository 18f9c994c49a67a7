#include "tests/model/orders.h"

#include "ledger/log/batch.h"
#include "ledger/log/group.h"
#include "ledger/log/merkle.h"
#include "ledger/log/sample.h"
#include "ledger/state/execution/parsed_command.h"
#include "tests/ledger/documents.h"
#include "tests/ledger/world.h"
#include "tests/model/bodies.h"
#include "tests/model/calendar.h"
#include "tests/model/city.h"

#include <algorithm>

#include <fmt/format.h>
#include <fmt/ranges.h>

namespace tanji::model {
namespace {

using ledger::test::hash_named;
using ledger::test::id_named;

// Each cap has one limit.
std::string caps_of(const CityMethod& method) {
    std::vector<std::string> caps;
    const auto add = [&](const std::string& limit) {
        caps.push_back(
            fmt::format(R"({{"group":"{}","per":"account","window":"day",{}}})", method.slug, limit)
        );
    };
    if (method.cap_records != none) {
        add(fmt::format(R"("records":{},"micrograms":null)", method.cap_records));
    }
    if (method.cap_micrograms != none) {
        add(fmt::format(R"("records":null,"micrograms":"{}")", method.cap_micrograms));
    }
    return fmt::format("[{}]", fmt::join(caps, ","));
}

// Like packs/grant.json, but without a key, and a grant may have no points.
std::string grant_document() {
    std::vector<std::string> vectors;
    for (const int points : {1, 2, 3}) {
        vectors.push_back(fmt::format(
            R"({{"vector":"n {0}","factors":{{}},"records":[{{"account":"a","subject":null,)"
            R"("day":"2026-03-02","inputs":{{"much":"{0}"}},"keys":{{}},"quality":"A",)"
            R"("outcome":"counted","micrograms":"{0}"}}],"grams":{{"a":"0"}}}})",
            points
        ));
    }
    return R"({"tanji":"methodology/1","methodology":"gift@1","title":{"en":"gift","zh":"测试"},)"
           R"("status":"verified","note":"SYNTHETIC","regions":["440300"],)"
           R"("utc_offset_minutes":480,"valid_from":null,"valid_to":null,)"
           R"("sources":[{"source":"s","title":"test","locator":"here","status":"verified"}],)"
           R"("event":{"kind":"points.grant","by":"event","tolerance_s":0,)"
           R"("reporters":["operator"]},)"
           R"("handling":{"report_within_days":31,"settle_days":0,"attest_within_days":60},)"
           R"("inputs":[{"input":"much","unit":"piece","min":"0","max":"9000000",)"
           R"("meaning":"test"}],"keys":[],"factors":[],)"
           R"("parameters":[{"parameter":"one","unit":"ug/piece","value":"1","source":"s"}],)"
           R"("require":null,"baseline":{"product":[{"input":"much"},{"parameter":"one"}]},)"
           R"("project":null,"leakage":null,"negative":"zero",)"
           R"("quality":[{"quality":"A","discount_ppm":0}],"caps":[],"vectors":[)" +
           fmt::format("{}]}}", fmt::join(vectors, ","));
}

std::string document_of(const CityMethod& method) {
    if (method.word == "gift") {
        return grant_document();
    }
    const auto* row = ledger::test::find_test_method(method.factor_mode);
    const std::string caps = caps_of(method);
    const ledger::test::TestMethod document = {
        .word = method.word,
        .slug = method.slug,
        .scheme = method.scheme,
        .kind = row->kind,
        .interval = method.is_meter,
        .settle_days = static_cast<int>(method.settle_days),
        .unit = method.unit,
        .factor = row->factor,
        .net = method.is_meter,
        .caps = caps,
    };
    ledger::test::Variant variant;
    variant.factor_mode = method.factor_mode;
    return ledger::test::methodology_text(document, variant);
}

void put_list(JsonWriter& out, std::string_view name, const std::vector<std::string>& list) {
    out.name(name);
    if (list.empty()) {
        out.string("any");
        return;
    }
    out.open_array();
    for (const std::string& each : list) {
        out.string(each);
    }
    out.close_array();
}

void put_ranges(JsonWriter& out, std::string_view name, const Ranges& ranges) {
    out.name(name).open_array();
    for (const auto& [first, last] : ranges) {
        out.open_array().integer(first).integer(last).close_array();
    }
    out.close_array();
}

// What was in the batches that were sent, by the names of their acts.
std::map<std::string, ledger::BatchHeader>& sent_batches() {
    static std::map<std::string, ledger::BatchHeader> sent;
    return sent;
}

// In version 2, the verifier looks at every record, or at none.
void put_sample(JsonWriter& out, const Attest& body, const std::string& signer, const Hash& chain) {
    const ledger::BatchHeader& batch = sent_batches()[body.batch];
    Ranges looked;
    if (looks_at_all(body, batch.count) && batch.count > 0) {
        looked.emplace_back(0, batch.count - 1);
    }
    if (version_of(body) == 2) {
        put_ranges(out, "looked", looked);
    } else {
        out.member("method", body.method);
    }
    if (body.draw == "none" || (version_of(body) == 3 && body.method != "sample")) {
        out.name("draw").null();
    } else {
        const std::string key = body.draw.empty() ? signer.substr(0, signer.find('/')) : body.draw;
        const Bytes text = ledger::draw_text(chain, id_named(body.batch), batch.records_root);
        out.member("draw", ledger::test::draw_key_named(key).prove(text).hex());
    }
    out.member("level", body.level).member("statement", "for tests");
    out.member("report", hash_named("report").hex());
}

struct Bodies {
    JsonWriter& out;
    const Act& act;
    const Hash& chain;
    const Digests& digests;
    std::vector<ledger::Record>& records;

    void operator()(const Tick&) const {}
    void operator()(const Open& body) const {
        out.member("account", account_text(body.account));
        out.member("kind", body.venue ? "venue" : "user").name("keys").open_array();
        if (!body.keyless) {
            out.string(to_base64(key_of(body.account).public_key().view()));
        }
        out.close_array().name("owner").null();
    }
    void operator()(const PublishProgramme& body) const {
        const ProgrammeTerms& terms = body.terms;
        out.member("slug", terms.slug).member("version", std::uint64_t{terms.version});
        out.member("owner", terms.owner);
        put_title(out);
        out.member("utc_offset_minutes", natural(terms.offset_minutes));
        put_list(out, "schemes", terms.schemes);
        put_list(out, "earners", terms.earners);
        out.member("sponsor", terms.sponsor.empty() ? "provider" : terms.sponsor);
        out.name("rate").open_object().amount_member("points", terms.rate_points);
        out.amount_member("grams", terms.rate_grams).close_object();
        out.member("delay_days", natural(terms.delay_days));
        out.member("validity_days", natural(terms.validity_days));
        out.member("expiry", terms.by_month ? "month" : "day");
        put_amount_or_null(out, "cap_day", terms.cap_day);
        put_amount_or_null(out, "cap_month", terms.cap_month);
        put_list(out, "merchants", terms.merchants);
        out.member("on_revoke", terms.take_back ? "take_back" : "keep");
        out.member("refund_grace_days", natural(terms.grace_days));
        out.name("clearing").open_object().member("currency", "CNY");
        out.amount_member("micro_per_point", terms.micro_per_point).close_object();
        if (body.version == 1) {
            return;
        }
        out.name("earns_from");
        body.earns_from ? out.string(date_text(*body.earns_from)) : out.null();
        out.name("budgets").open_array();
        for (const auto& [member, budget] : terms.budgets) {
            out.open_object().member("member", member).amount_member("day", budget.day);
            out.amount_member("month", budget.month).close_object();
        }
        out.close_array();
    }
    void operator()(const PublishMethod& body) const {
        const CityMethod& method = city_method(body.method);
        out.member("scheme", method.scheme).member("document", document_of(method));
    }
    void operator()(const Submit& body) const;
    void operator()(const Attest& body) const {
        out.member("batch", id_named(body.batch).hex()).member("verdict", body.verdict);
        put_ranges(out, "except", body.except);
        if (version_of(body) > 1) {
            put_sample(out, body, act.signers.front(), chain);
            return;
        }
        out.member("level", body.level).member("sampled", body.sampled);
        out.member("report", hash_named("report").hex()).name("reason").null();
    }
    void operator()(const Declare& body) const {
        out.member("owner", body.owner).member("kind", body.answers ? "answer" : "objection");
        out.member("subject", "rides").member("title", "Rides").member("from", "2026-01-01");
        for (const char* name :
             {"note", "digest", "media_type", "until", "definition", "instruction"}) {
            out.name(name).null();
        }
        out.name("figures").open_array().close_array().name("signers").open_array();
        if (body.answers) {
            out.open_object().member("member", body.owner).member("role", "registrar");
            out.close_object();
        }
        out.close_array().member("about", body.about).name("replaces");
        body.replaces.empty() ? out.null() : out.string(id_named(body.replaces).hex());
        out.member("withdrawn", body.withdrawn);
    }
    void operator()(const Revoke& body) const {
        out.member("batch", id_named(body.batch).hex());
        if (body.records) {
            put_ranges(out, "records", *body.records);
        } else {
            out.name("records").null();
        }
        out.member("reason", body.is_false ? "false_data" : "other");
        out.member("free", body.free).name("evidence").null();
    }
    void operator()(const Observe& body) const {
        out.member("chain", body.chain).member("number", body.number);
        out.member("hash", hash_named(fmt::format("block {}", body.number)).hex());
    }
    void operator()(const OpenProposal& body) const {
        out.name("action").open_object().member("type", type_of(body.action));
        out.member("v", version_of(body.action)).name("body").open_object();
        std::visit(*this, body.action);
        out.close_object().close_object().member("expires_at", natural(body.expires_at));
    }
    void operator()(const Vote& body) const {
        const auto opened = digests.find(body.proposal);
        const bool known = opened != digests.end() && !body.other_digest;
        out.member("proposal", id_named(body.proposal).hex());
        out.member("digest", (known ? opened->second : hash_named("other")).hex());
        out.member("approve", body.approve);
    }
    void operator()(const WithdrawProposal& body) const {
        out.member("proposal", id_named(body.proposal).hex());
    }
    void operator()(const Reserve& body) const { write_fields(out, body, act.name); }
    void operator()(const auto& body) const {
        if constexpr (requires { write_fields(out, body, chain); }) {
            write_fields(out, body, chain);  // with proofs of keys
        } else {
            write_fields(out, body);
        }
    }
};

void Bodies::operator()(const Submit& body) const {
    const CityMethod& method = city_method(body.method);
    static std::map<std::string, Hash> documents;
    if (!documents.contains(method.word)) {
        documents[method.word] = sha256(document_of(method));
    }
    static const Hash factors_digest = sha256(ledger::test::factors_text());
    ledger::BatchHeader header;
    header.provider = body.provider;
    header.scheme = method.scheme;
    header.methodology = method.slug + "@1";
    header.methodology_digest = documents.at(method.word);
    header.factors = "test-factors@1";
    header.factors_digest = factors_digest;
    if (!body.programme.empty()) {
        header.programme = body.programme;
    }
    header.rank = "operator";
    header.region = body.region;
    header.period_start =
        body.version == 1 ? body.start : first_second_of_day(body.start, city_offset);
    const std::int64_t end = std::max(body.end, body.reaches);
    header.period_end = body.version == 1 ? end : first_second_of_day(end, city_offset) + 86'399;
    if (!body.corrects.empty()) {
        header.corrects = id_named(body.corrects);
    }
    header.count = static_cast<std::uint32_t>(body.events.size());
    if (method.is_meter) {
        header.inputs = {{.name = "before"}, {.name = "now"}};
    } else {
        header.inputs = {{.name = "much"}};
    }
    for (const Event& event : body.events) {
        ledger::Record record;
        record.account = ledger::test::user_named(event.account);
        record.tag = tag_of(event, method);
        record.source = method.is_meter ? ledger::Source::interval : ledger::Source::event;
        record.start = body.start;
        record.end = body.end - event.ends_early;
        record.region = body.region;
        record.inputs = {std::max<Amount>(event.much, 0)};
        if (method.is_meter) {
            record.inputs.push_back(std::max<Amount>(-event.much, 0));
        }
        const std::string salt = fmt::format("{} {} {}", act.name, act.copy, records.size());
        record.salt = *Salt::from(sha256("record\n", salt).view().substr(0, Salt::length));
        for (std::size_t i = 0; i < record.inputs.size(); ++i) {
            header.inputs[i].sum += record.inputs[i];
        }
        header.reduction_ug += Int128{event.much} * method.micrograms;
        records.push_back(std::move(record));
    }
    if (body.version > 1) {
        header.inputs.clear();
    }
    header.records_root = records_root(records);
    header.evidence_root = ledger::empty_root();
    if (act.copy == 0) {  // copies come too late
        sent_batches().insert_or_assign(act.name, header);
    }
    JsonWriter whole;
    write(whole, header);
    const std::string text = whole.take();
    out.raw(text.substr(1, text.size() - 2));  // the members without the braces
}

// A quarter of the everyday commands. It changes nothing about what they do.
bool is_signed_in_group(std::string_view type, std::string_view salt) {
    const bool is_everyday = type.starts_with("account.") || type.starts_with("offer.") ||
                             type.starts_with("redemption.") || type == "credit.retire" ||
                             type == "credit.transfer" ||
                             (type == "activity.attest" && city_rules >= 4);
    return city_rules >= group_rules && is_everyday && salt.front() < '4';
}

// The other commands of the group are never sent.
ledger::Envelope sign_among_others(
    std::string payload, std::string_view salt, std::span<const SigningKey* const> keys
) {
    const auto number = [&](std::size_t digit) { return static_cast<std::size_t>(salt[digit]); };
    std::vector<ledger::Envelope> commands(1 + number(1) % 7);
    const std::size_t index = number(2) % commands.size();
    commands[index] = ledger::sign_command(std::move(payload), {});
    return envelopes_of(sign_group(std::move(commands), keys))[index];
}

ledger::StoredCommand signed_command(
    const std::string& type,
    const Act& act,
    const Hash& chain,
    const std::string& body,
    const std::vector<ledger::Record>& records
) {
    const std::string salt =
        sha256("salt\n", fmt::format("{} {}", act.name, act.copy)).hex().substr(0, 32);
    JsonWriter out;
    out.open_object().member("type", type).member("v", version_of(act));
    out.member("ledger", chain.hex()).member("id", id_named(act.name).hex());
    out.member("not_after", natural(act.not_after)).member("salt", salt);
    out.name("body").raw(body).close_object();
    std::vector<const SigningKey*> keys;
    for (const std::string& signer : act.signers) {
        keys.push_back(&key_of(signer));
    }
    ledger::StoredCommand command;
    command.envelope = is_signed_in_group(type, salt) ? sign_among_others(out.take(), salt, keys)
                                                      : ledger::sign_command(out.take(), keys);
    if (!records.empty()) {
        command.attachment = to_attachment(records);
    }
    return command;
}

// Verifiers add them before the first batch.
std::vector<ledger::StoredCommand> draw_keys(const Hash& chain) {
    std::vector<ledger::StoredCommand> commands;
    for (const CityMember& member : city_members()) {
        if (!older_rules::has_unproven_samples(city_rules) && !member.verifies.empty()) {
            const auto key = ledger::test::draw_key_named(member.name).public_key();
            JsonWriter out;
            out.open_object().member("member", member.name);
            out.member("key", to_base64(key.view())).close_object();
            Act act;
            act.name = "draw key of " + member.name;
            act.not_after = city_founded + 3'600'000;
            act.signers = {member.name};
            commands.push_back(signed_command("draw_key.add", act, chain, out.take(), {}));
        }
    }
    return commands;
}

}  // namespace

std::string account_text(const std::string& name) {
    return names_member(name) ? name : ledger::test::user_named(name).hex();
}

Tag tag_of(const Event& event, const CityMethod& method) {
    const std::size_t end = method.is_meter ? event.event.find('@') : std::string::npos;
    return *Tag::from(sha256("tag\n", event.event.substr(0, end)).view());
}

const SigningKey& key_of(std::string_view name) {
    static std::map<std::string, SigningKey, std::less<>> keys;
    auto found = keys.find(name);
    if (found == keys.end()) {
        found = keys.emplace(name, ledger::test::key_named(name)).first;
    }
    return found->second;
}

ledger::StoredCommand command_of(const Act& act, const Hash& chain, const Digests& digests) {
    JsonWriter out;
    std::vector<ledger::Record> records;
    out.open_object();
    const Bodies bodies = {
        .out = out, .act = act, .chain = chain, .digests = digests, .records = records
    };
    std::visit(bodies, act.body);
    out.close_object();
    return signed_command(type_of(act), act, chain, out.take(), records);
}

ledger::Genesis city_genesis() {
    using ledger::Role;
    ledger::Genesis genesis = ledger::test::empty_genesis(city_founded);
    genesis.rules = city_rules;
    if (!older_rules::lacks_k_anonymity(city_rules) || city_upgrades) {
        genesis.k_anonymity = city_crowd;
    }
    for (const CityMember& member : city_members()) {
        std::vector<ledger::RoleGrant> roles;
        const auto grant = [&](bool granted, Role role, std::vector<std::string> scope) {
            if (granted) {
                ledger::RoleGrant given;
                given.role = role;
                given.scope = std::move(scope);
                given.rank = role == Role::provider ? ledger::Rank::operator_ : ledger::Rank::none;
                roles.push_back(std::move(given));
            }
        };
        grant(member.is_operator, Role::operator_, {});
        grant(!member.provides.empty(), Role::provider, provider_scope(member));
        grant(!member.verifies.empty(), Role::verifier, verifier_scope(member));
        grant(member.is_merchant, Role::merchant, {});
        grant(!member.programmes.empty(), Role::programme, member.programmes);
        grant(member.is_registrar, Role::registrar, {"ant", "sz-ph"});
        grant(member.is_acquirer && city_rules > 1, Role::acquirer, {});
        ledger::test::add_member(genesis, member.name, std::move(roles));
    }
    for (const CityScheme& scheme : city_schemes()) {
        ledger::Scheme added;
        added.scheme = scheme.name;
        added.title_en = added.title_zh = scheme.name;
        added.authority = "test";
        added.credits = scheme.credits;
        added.accepts = {"verified"};
        added.reserve_ppm = scheme.reserve_ppm;
        added.correction_days = scheme.correction_days;
        added.obligation_days = scheme.obligation_days;
        added.registrar = scheme.registrar;
        genesis.schemes.push_back(std::move(added));
    }
    return genesis;
}

std::vector<ledger::StoredCommand> city_documents(const Hash& chain) {
    Act act;
    act.not_after = city_founded + 3'600'000;
    for (const CityMember& member : city_members()) {
        act.signers.push_back(member.name);
    }
    std::vector<ledger::StoredCommand> commands = draw_keys(chain);
    const auto publish = [&](const std::string& type, const CityMethod* method) {
        JsonWriter out;
        out.open_object();
        if (method != nullptr) {
            out.member("scheme", method->scheme);
        }
        out.member(
            "document", method != nullptr ? document_of(*method) : ledger::test::factors_text()
        );
        act.name = fmt::format("document {}", commands.size());
        commands.push_back(signed_command(type, act, chain, out.close_object().take(), {}));
    };
    publish("factors.publish", nullptr);
    for (const CityMethod& method : city_methods()) {
        publish("methodology.publish", &method);
    }
    return commands;
}

}  // namespace tanji::model
