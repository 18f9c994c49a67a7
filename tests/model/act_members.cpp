#include "tests/model/act_members.h"

#include "tests/model/act.h"

#include <fmt/format.h>
#include <fmt/ranges.h>

namespace tanji::model {
namespace {

std::string until_text(TimeMs until) {
    return until == no_end ? "" : " until " + time_text(until);
}

std::string key_text(const NewKey& key) {
    std::string text = fmt::format("{} {}", key.name, fmt::join(key.purposes, "+"));
    text += key.refund_limit == none ? "" : fmt::format(" limit {}", key.refund_limit);
    text += key.types.empty() ? "" : fmt::format(" for {}", fmt::join(key.types, "+"));
    return text + until_text(key.until) + " proven for " + key.proven_for;
}

std::string keys_text(const std::vector<NewKey>& keys) {
    std::string text;
    for (const NewKey& key : keys) {
        text += " [" + key_text(key) + "]";
    }
    return text;
}

std::string role_text(const NewRole& role) {
    return fmt::format("{}:{}{}", role.role, fmt::join(role.scope, "+"), until_text(role.until));
}

}  // namespace

const std::vector<std::string>& service_types() {
    static const std::vector<std::string> types = {
        "account.freeze",
        "account.open",
        "account.recover",
        "activity.attest",
        "activity.revoke",
        "activity.submit",
        "offer.close",
        "offer.publish",
        "offer.restock",
        "offer.revise",
        "redemption.confirm",
        "redemption.refund",
        "redemption.release",
        "redemption.reserve",
        "redemption.unpaid",
        "voucher.send",
        "voucher.use",
    };
    return types;
}

std::string text_of(const Admit& act) {
    std::string text = "admit " + act.member + keys_text(act.keys);
    for (const NewRole& role : act.roles) {
        text += " " + role_text(role);
    }
    return text;
}

std::string text_of(const Suspend& act) {
    return "suspend " + act.member;
}

std::string text_of(const Restore& act) {
    return "restore " + act.member;
}

std::string text_of(const Remove& act) {
    return "remove " + act.member + (act.successor.empty() ? "" : " for " + act.successor);
}

std::string text_of(const GrantRole& act) {
    return fmt::format("grant {} {}", act.member, role_text(act.role));
}

std::string text_of(const EndRole& act) {
    return fmt::format("end {} {}:{}", act.member, act.role, fmt::join(act.scope, "+"));
}

std::string text_of(const LimitRole& act) {
    return fmt::format(
        "limit {} to {}p {}g of an account, {}p {}g of all",
        act.member,
        act.per_account.points,
        act.per_account.grams,
        act.in_all.points,
        act.in_all.grams
    );
}

std::string text_of(const EnrolShop& act) {
    return "enrol " + act.shop + keys_text(act.keys);
}

std::string text_of(const AddDrawKey& act) {
    return fmt::format("add draw key of {}: {}", act.member, act.key);
}

std::string text_of(const AddKey& act) {
    return fmt::format("add key of {}: {}", act.member, key_text(act.key));
}

std::string text_of(const RevokeKey& act) {
    return "revoke key " + act.key;
}

std::string text_of(const PublishScheme& act) {
    return fmt::format(
        "publish scheme {} in version {} {} reserve {} correction {} obligation {} registrar {} "
        "recovery {}",
        act.scheme,
        act.version,
        act.grants    ? "grants"
        : act.credits ? "credits"
                      : "points-only",
        act.reserve_ppm,
        act.correction_days,
        act.obligation_days,
        act.registrar,
        act.recovery_days
    );
}

std::string text_of(const SetThreshold& act) {
    return fmt::format("set threshold {} {}", act.action, act.threshold);
}

std::string text_of(const WithdrawMethod& act) {
    return fmt::format("withdraw {} from {}", act.method, time_text(act.from * 1'000));
}

std::string text_of(const ReviewScheme& act) {
    return fmt::format("review {} by {} people", act.scheme, act.people);
}

std::string text_of(const Rename& act) {
    return fmt::format("rename {} to {}", act.member, act.name);
}

std::string text_of(const ActivateRules& act) {
    return fmt::format("activate rules {}", act.rules);
}

}  // namespace tanji::model
