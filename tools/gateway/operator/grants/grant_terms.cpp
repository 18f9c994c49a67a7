#include "tools/gateway/operator/grants/grant_terms.h"

#include "ledger/base/rules.h"
#include "tools/lib/client/present_members.h"

#include <algorithm>

namespace tanji::gateway {
namespace {

constexpr std::size_t batch_time_digits = 12;

// Returns the programme's schemes.
std::vector<std::string> load_grant_budget(NodeClient& node, GrantTerms& terms) {
    const std::string& slug = terms.header.programme.value();
    const Answer answer = node.get("/v1/programmes/" + tools::query_value(slug));
    if (answer.status == 404) {
        terms.flaws.push_back(tr("the ledger has no programme {}", slug));
        return {};
    }
    if (!answer.ok()) {
        throw answer.problem();
    }
    const auto programme = read_reply<reply::Programme>(answer.json);
    terms.utc_offset_minutes = static_cast<int>(programme.utc_offset_minutes);
    terms.currency = programme.clearing.currency;
    terms.micro_per_point = programme.clearing.micro_per_point;
    for (const auto& budget : programme.budgets) {
        if (budget.member == node.member()) {
            terms.day_budget = budget.day;
            terms.month_budget = budget.month;
        }
    }
    if (terms.day_budget == 0 || terms.month_budget == 0) {
        terms.flaws.push_back(tr("the programme {} has no budget for {}", slug, node.member()));
    }
    return programme.schemes;
}

void load_grant_pack(NodeClient& node, const std::vector<std::string>& listed, GrantTerms& terms) {
    ledger::BatchHeader& header = terms.header;
    std::map<std::string, reply::Scheme> schemes;  // of the programme
    for (const auto& each : node.list<reply::Scheme>("/v1/schemes")) {
        if (each.grants) {
            terms.schemes.insert(each.scheme);
            if (std::ranges::contains(listed, each.scheme)) {
                schemes[each.scheme] = each;
            }
        }
    }
    if (schemes.empty()) {
        terms.flaws.push_back(tr("the programme lists no scheme that issues grants"));
    }
    for (const auto& each : node.list<reply::Document>("/v1/methodologies")) {
        if (slug_of(each.ref) == "grant" && each.scheme && schemes.contains(*each.scheme) &&
            (header.methodology.empty() || version_of(each.ref) > version_of(header.methodology))) {
            header.methodology = each.ref;
            header.scheme = *each.scheme;
        }
    }
    if (header.methodology.empty()) {
        terms.flaws.push_back(tr("no scheme of the programme has the pack grant@1"));
        return;
    }
    const reply::Scheme& scheme = schemes.at(header.scheme);
    terms.reviewers = static_cast<std::uint64_t>(scheme.reviewers);
    terms.kept_days = std::max(terms.kept_days, scheme.correction_days);
    const Answer document = node.get("/v1/methodologies/" + header.methodology);
    if (!document.ok()) {
        throw document.problem();
    }
    terms.pack = tools::unwrap(tools::Cause::unavailable, ledger::read_methodology(document.text));
    if (terms.pack.inputs.size() != 1 || terms.pack.keys.size() != 1) {
        terms.flaws.push_back(tr("{} must have one input and one key", header.methodology));
    }
    header.methodology_digest = terms.pack.digest;
    header.region = terms.pack.regions.at(0);

    // A header names a factor set, although the pack uses none of its factors.
    for (const auto& each : node.list<reply::Document>("/v1/factors")) {
        if (!each.superseded) {
            header.factors = each.ref;
            header.factors_digest = Hash::from_hex(each.digest).value();
        }
    }
    if (header.factors.empty()) {
        terms.flaws.push_back(tr("the ledger has no factor set"));
    }
}

void load_grant_rights(NodeClient& node, GrantTerms& terms) {
    const auto member = tools::read_member(node.read("/v1/members/" + node.member())).member;
    const ledger::RoleGrant* role =
        member.grant(ledger::Role::provider, "grant", clock_ms() + 1000);
    terms.header.rank = role != nullptr ? name_of(role->rank) : "";
    if (terms.header.rank != "operator" && terms.header.rank != "app") {
        terms.flaws.push_back(
            tr("{} lacks the role provider for grant, with the rank operator or app", node.member())
        );
    }
    for (const std::string& type : grant_command_types()) {
        if (!node.may_sign(type) && type != "activity.revoke") {  // staff can revoke instead
            terms.flaws.push_back(tr(
                "the key may not sign {}: tanji-gateway init --key FILE makes one that may", type
            ));
        }
    }
}

}  // namespace

const std::vector<std::string>& grant_command_types() {
    static const std::vector<std::string> types{
        "activity.attest", "activity.revoke", "activity.submit"
    };
    return types;
}

Amount GrantTerms::points_max() const {
    return std::min({pack.inputs.at(0).max, day_budget, month_budget});
}

Message GrantTerms::all_flaws() const {
    Message all;
    for (const Message& flaw : flaws) {
        all += all.empty() ? flaw : Message("; ", "；") + flaw;
    }
    return all;
}

GrantTermsPtr GrantSetup::terms(Gateway& gateway, TimeS life_s) {
    const std::scoped_lock lock(mutex_);
    if (terms_ && std::abs(now() - terms_->loaded_at) < life_s) {
        return terms_;
    }
    NodeClient& node = gateway.node();
    const auto loaded = std::make_shared<GrantTerms>();
    loaded->loaded_at = now();
    loaded->header.provider = gateway.member();
    loaded->header.programme = programme;
    if (const auto rules = node.refresh_rules(); older_rules::lacks_grants(rules)) {
        loaded->flaws.push_back(tr("grants need rules 5, but the ledger has rules {}", rules));
    }
    load_grant_pack(node, load_grant_budget(node, *loaded), *loaded);
    load_grant_rights(node, *loaded);
    return terms_ = loaded;
}

std::string GrantSetup::tag(std::string_view kind, std::string_view text) const {
    return ledger::event_tag(secret, kind, text).hex();
}

std::string GrantSetup::batch_id(TimeMs time, std::string_view records_root) const {
    const std::string digits = fmt::format("{:0{}x}", time, batch_time_digits);
    const std::string text = fmt::format("{}/{}/{}", programme, digits, records_root);
    return digits + tag("gateway.batch", text).substr(0, 32 - digits.size());
}

bool GrantSetup::is_own(const client::Batch& batch) const {
    const TimeMs time = std::stoll(batch.id.substr(0, batch_time_digits), nullptr, 16);
    return batch.id == batch_id(time, required_text(batch.header, "records_root"));
}

TimeS grant_time_marked(Database& db, const Mark<TimeS>& mark) {
    const TimeS time = mark.read_or_default(db);
    return time > now() + clock_tolerance_ms / ms_per_s ? 0 : time;
}

bool has_elapsed(Database& db, const Mark<TimeS>& mark, TimeS seconds) {
    return std::abs(now() - grant_time_marked(db, mark)) >= seconds;
}

}  // namespace tanji::gateway
