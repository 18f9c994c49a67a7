#include "tools/cmd/tanji/command/stoppages.h"

#include "ledger/base/text.h"
#include "tools/lib/base/format.h"
#include "tools/lib/client/documents.h"
#include "tools/lib/client/present_members.h"

#include <algorithm>

#include <fmt/ranges.h>

namespace tanji::tools {
namespace {

Message lost_work(const std::string& member, const ledger::RoleGrant& grant) {
    const std::string scope = fmt::to_string(fmt::join(grant.scope, ", "));
    switch (grant.role) {
        case ledger::Role::provider:
            return tr("new records of {} earn no points ({})", member, scope);
        case ledger::Role::verifier:
            return tr(
                "{} stops attesting {}: unless another verifier does, nobody gets those points",
                member,
                scope
            );
        case ledger::Role::merchant:
            return tr("the rewards of {} can no longer be redeemed", member);
        case ledger::Role::operator_:
            return tr("{} can no longer open or recover accounts", member);
        case ledger::Role::acquirer:
            return tr("{} can no longer enrol shops", member);
        case ledger::Role::programme:
        case ledger::Role::registrar:
            break;
    }
    return tr("{} can no longer manage {}", member, scope);
}

std::vector<Message> member_stoppages(
    Remote& remote, std::string_view type, const JsonValue& body
) {
    const JsonValue listed = fetch_member(remote, text_of(body, "member"));
    const ledger::Member member = read_member(listed).member;
    std::vector<Message> warnings;
    for (const ledger::RoleGrant& grant : member.roles) {
        const bool is_named = name_of(grant.role) == text_of(body, "role") &&
                              std::ranges::is_permutation(grant.scope, words_of(body, "scope"));
        if (grant.in_force(ledger_now_ms()) && (type != "role.end" || is_named)) {
            warnings.push_back(lost_work(member.member, grant));
        }
    }
    if (type == "member.remove" && text_of(listed, "acquirer").empty()) {
        warnings.push_back(
            tr("any points that {} has sponsored stay valid, and each one that is spent adds to "
               "its debts. A successor takes over these debts and its unsettled months; otherwise "
               "shops may never be paid",
               member.member)
        );
    }
    // Clearing months are private, so a voter cannot learn whether one is open.
    if (type == "member.remove" && text_of(body, "successor").empty() &&
        text_of(listed, "acquirer").empty()) {
        warnings.push_back(
            tr("without a successor, nobody can confirm payments to {}, so any month in which it "
               "is owed money stays open. Settle those first, or name a --successor",
               member.member)
        );
    }
    return warnings;
}

Message withdrawal_stoppage(Remote& remote, const JsonValue& body) {
    const std::string ref = text_of(body, "methodology");
    const auto from = static_cast<TimeS>(number_of(body, "from"));
    const std::string time = local_time_text(from * ms_per_s);
    const auto ends = withdrawals(remote);
    for (const JsonValue& listed : remote.get_list("/v1/methodologies")) {
        const std::string other = text_of(listed, "ref");
        if (other != ref && slug_of(other) == slug_of(ref) &&
            (!ends.contains(other) || ends.at(other) > from) &&
            load_methodology(&remote, other)
                .is_valid_on(civil_from_day(local_day(from, ledger_zone())))) {
            return tr(
                "after {}, providers need another version, such as {}. A gateway that cannot "
                "follow raises an alarm beforehand",
                time,
                other
            );
        }
    }
    return tr(
        "after {}, no version of {} is in force, so its activities earn no points",
        time,
        slug_of(ref)
    );
}

}  // namespace

std::vector<Message> stoppages(Remote& remote, std::string_view type, const JsonValue& body) {
    if (type == "member.remove" || type == "member.suspend" || type == "role.end") {
        return member_stoppages(remote, type, body);
    }
    if (type == "methodology.withdraw") {
        return {withdrawal_stoppage(remote, body)};
    }
    if (type == "scheme.review" && number_of(body, "people") > 0) {
        return {tr("gateways cannot sign this scheme's verdicts: points wait until people sign")};
    }
    if (type == "key.revoke" &&
        !list_of(remote.get_json("/v1/keys/" + text_of(body, "key")), "types").empty()) {
        return {tr("the gateway that uses this service key stops working")};
    }
    return {};
}

void warn_of_excluded(
    Remote& remote, const JsonValue& before, const JsonValue& after, std::vector<Message>& warnings
) {
    for (const JsonValue& listed : remote.get_list("/v1/members")) {
        const ledger::Member member = read_member(listed).member;
        const auto loses = [&](ledger::Role role, const char* list) {
            const auto admits = [&](const JsonValue& terms) {
                return text_of(terms, list) == "any" ||
                       std::ranges::contains(words_of(terms, list), member.member);
            };
            return member.grant(role, "", ledger_now_ms()) != nullptr && admits(before) &&
                   !admits(after);
        };
        if (loses(ledger::Role::provider, "earners")) {
            warnings.push_back(
                tr("new records of {} earn no points ({})", member.member, text_of(after, "slug"))
            );
        }
        if (loses(ledger::Role::merchant, "merchants") ||
            loses(ledger::Role::acquirer, "merchants")) {
            warnings.push_back(tr("the rewards of {} can no longer be redeemed", member.member));
        }
    }
}

std::map<std::string, TimeS> withdrawals(Remote& remote) {
    std::map<std::string, TimeS> ends;
    const auto add = [&](const JsonValue& action) {
        const JsonValue* body = action.find("body");
        if (body != nullptr && text_of(action, "type") == "methodology.withdraw") {
            ends[text_of(*body, "methodology")] = static_cast<TimeS>(number_of(*body, "from"));
        }
    };
    for (const JsonValue& each : remote.get_list("/v1/decisions")) {
        if (text_of(each, "type") == "methodology.withdraw") {
            const auto leaf =
                remote.get_json(fmt::format("/v1/leaves/{}", number_of(each, "leaf_index")));
            if (const JsonValue* value = leaf.find("value")) {
                add(parse_json(text_of(*value, "payload")).value_or(JsonValue()));
            }
        }
    }
    for (const JsonValue& each : remote.get_list("/v1/proposals?state=executed")) {
        if (const JsonValue* action = each.find("action")) {
            add(*action);
        }
    }
    return ends;
}

}  // namespace tanji::tools
