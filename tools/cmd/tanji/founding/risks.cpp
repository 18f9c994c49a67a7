#include "tools/cmd/tanji/founding/risks.h"

#include "tools/cmd/tanji/founding/anchors.h"
#include "tools/lib/base/format.h"
#include "tools/lib/client/retention.h"

#include <algorithm>
#include <set>

namespace tanji::tools::founding {
namespace {

void note_methodology_risks(Plan& plan, const ledger::Methodology& each) {
    const auto history = static_cast<std::int64_t>(number_of(plan.json, "history_days"));
    const auto corrections = static_cast<std::int64_t>(number_of(plan.json, "correction_days"));
    if (each.status == ledger::SourceStatus::platform_rule) {
        plan.risks.emplace(
            "demo-methodology",
            tr("{} has no external source, and is only fit for a demo", each.ref)
        );
    }
    if (history > 0 && history < corrections + each.report_within_days + each.attest_within_days) {
        plan.risks.emplace(
            "short-history",
            tr("rides of {} would be deleted while they can still be corrected", each.ref)
        );
    }
}

void note_role_risks(Plan& plan, const PlannedMember& member) {
    if (member.is("provider") && member.is("registrar")) {
        plan.risks.emplace(
            "own-registrar",
            tr("{} reports rides and supervises itself as the registrar", member.slug)
        );
    }
    if (member.is("provider") && member.is("verifier")) {
        plan.risks.emplace(
            "own-verifier",
            tr("{} reports rides, so it is not an independent verifier", member.slug)
        );
    }
}

void warn_of_host(Plan& plan, const PlannedMember& member) {
    if (!member.node.empty()) {
        return;
    }
    const JsonValue& written = field(field(plan.json, "members"), member.slug);
    if (!written.text_in("host").contains(member.host)) {
        plan.warnings.push_back(
            tr("{} has no node and names no host, so it trusts the node of {}",
               member.slug,
               member.host)
        );
    }
    if (member.is("verifier") && plan.member(member.host).is("provider")) {
        plan.warnings.push_back(
            tr("the verifier {} trusts the node of the provider {}, which could hide objections "
               "from it: choose another host",
               member.slug,
               member.host)
        );
    }
}

// The template's names, and its values that are true only in Shenzhen.
std::vector<std::string> example_values(const Plan& plan) {
    std::vector<std::string> found;
    for (const auto& [name, example] : Values{
             {"name_en", "Example Carbon Ledger"},
             {"name_zh", "示例碳账本"},
             {"origin", "carbon.example/ledger"}
         }) {
        if (plan.json.text_in(name) == example) {
            found.push_back(name);
        }
    }
    if (plan.json.text_in("city").starts_with("4403")) {
        return found;
    }
    if (plan.json.text_in("scheme") == "sz-ph") {
        found.emplace_back("scheme");
    }
    for (const PlannedMember& member : plan.members) {
        if (member.settings.contains("carrier") && member.settings.at("carrier") == "SZMC") {
            found.push_back(fmt::format("members.{}.carrier", member.slug));
        }
    }
    return found;
}

// The carriers that several providers of one methodology claim to be. A payer or app rightly has
// the code of the carrier whose rides it reports.
std::set<std::string> shared_carriers(const Plan& plan) {
    std::set<std::pair<std::string, std::string>> claimed;
    std::set<std::string> shared;
    for (const PlannedMember& member : plan.members) {
        const Values& settings = member.settings;
        if (member.is("provider") && settings.contains("carrier") &&
            settings.at("rank") == "operator") {
            const std::string carrier = lowercase(settings.at("carrier"));
            if (!claimed.emplace(carrier, slug_of(settings.at("methodology"))).second) {
                shared.insert(settings.at("carrier"));
            }
        }
    }
    return shared;
}

// A signed plan that states no rules was approved without these risks, so there they only warn.
void check_newer_risks(Plan& plan) {
    const auto add = [&](const char* name, const Message& risk) {
        if (plan.states_rules() ||
            std::ranges::contains(words_of(plan.json, "accept_risks"), name)) {
            plan.risks.emplace(name, risk);
        } else {
            plan.warnings.push_back(with_subject(name, risk));
        }
    };
    for (const std::string& name : example_values(plan)) {
        add("example-name", tr("the ledger would keep the example's {} permanently", name));
    }
    for (const std::string& carrier : shared_carriers(plan)) {
        add("shared-carrier",
            tr("several providers have the carrier {}, so of rides with equal numbers only one "
               "would earn points",
               carrier));
    }
    if (plan.node_urls().size() == 3) {
        add("few-voters",
            tr("three nodes survive an outage, but one dishonest member can mislead a second node, "
               "and so forge a receipt. Plan four"));
    }
    if (!plan.requires_phone) {
        add("no-phone", tr("with phone = false, one person can open many accounts"));
    }
    if (planned_kinds(plan.anchors()).empty()) {
        add("no-anchor",
            tr("without [anchors], the members together could rewrite the history unnoticed"));
    }
    if (plan.terms.currency == "CNY" && plan.price().exceeds(high_yuan_per_tonne)) {
        add("high-price",
            tr("points cost {} yuan a tonne; above {}, a ride can earn more than its fare",
               exact_money(plan.price().micro_per_tonne()),
               high_yuan_per_tonne));
    }
    const bool caps_points =
        plan.terms.cap_day != ledger::no_cap || plan.terms.cap_month != ledger::no_cap;
    for (const ledger::Methodology& each : plan.methodologies) {
        if (!caps_points && each.caps.empty() && !plan.withdraws(each)) {
            add("no-caps", tr("nothing limits what one account earns with {}", each.ref));
        }
    }
}

void warn_of_retention(Plan& plan) {
    if (const auto days = number_of(plan.json, "correction_days"); days < audited_year_days) {
        plan.warnings.push_back(tr(
            "records close after {} days, but the audit of a whole year needs correction_days = {}",
            days,
            audited_year_days
        ));
    }
    if (const auto days = number_of(plan.json, "history_days"); days > 0) {
        plan.warnings.push_back(
            tr("nodes delete history after {} days, and archive only the log and the hashes of "
               "rides. history_days = 0 keeps it",
               days)
        );
    }
}

// The duties of docs/compliance.md that a plan can meet.
void warn_of_duties(Plan& plan) {
    constexpr std::uint64_t six_months_days = 184;
    if (list_of(plan.json, "footer").empty()) {
        plan.warnings.push_back(
            tr("without a [[footer]], the pages show no filing number and no link for complaints")
        );
    }
    if (plan.network_log_days < six_months_days) {
        plan.warnings.push_back(
            tr("network logs must be kept for six months: set network_log_days = 190, unless "
               "another proxy keeps them")
        );
    }
}

void require_accepted_risks(const Plan& plan) {
    Message refused;
    for (const auto& [name, risk] : plan.risks) {
        if (!std::ranges::contains(words_of(plan.json, "accept_risks"), name)) {
            refused += Message("\n  ") + with_subject(name, risk);
        }
    }
    if (!refused.empty()) {
        fail("change the plan, or list these risks in accept_risks:{}", refused);
    }
}

}  // namespace

void check_risks(Plan& plan) {
    for (const ledger::Methodology& each : plan.methodologies) {
        note_methodology_risks(plan, each);
    }
    for (const PlannedMember& member : plan.members) {
        note_role_risks(plan, member);
        warn_of_host(plan, member);
    }
    if (plan.node_urls().size() < 3) {
        plan.risks.emplace(
            "few-voters", tr("with fewer than three nodes, one failure stops the ledger")
        );
    }
    warn_of_retention(plan);
    warn_of_duties(plan);
    check_newer_risks(plan);
    if (const std::size_t operators = plan.with_role("operator").size(); operators > 1) {
        plan.warnings.push_back(
            tr("a person can open an account at each of the {} operators, so caps, limits and "
               "welcome bonuses count once at each. One operator can serve many apps",
               operators)
        );
    }
    if (number_of(plan.json, "k_anonymity") < 20) {
        plan.risks.emplace(
            "small-k", tr("public totals of fewer than 20 accounts can reveal a person's rides")
        );
    }
    require_accepted_risks(plan);
}

}  // namespace tanji::tools::founding
