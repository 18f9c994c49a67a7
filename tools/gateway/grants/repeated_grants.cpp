#include "tools/gateway/grants/repeated_grants.h"

#include <algorithm>

namespace tanji::gateway {
namespace {

constexpr TimeS repeats_recognised_s = TimeS{deed_days_max} * 86'400;

std::vector<Row> grants_to(Database& db, const std::string& recipient) {
    return db.all(
        "SELECT tag, points, state, received FROM grants WHERE recipient = $1"
        " AND received + 0 >= $2"  // `+ 0` keeps the planner from the index by age
        " AND state NOT IN ('account_unknown', 'account_closed', 'invalid') ORDER BY tag",
        {recipient, now() - repeats_recognised_s}
    );
}

}  // namespace

void note_unclaimed_grant(Gateway& gateway, const AdoptedGrant& adopted) {
    const Grant& grant = adopted.grant;
    if (grant.reason == "campaign" || grant.reason == "goodwill") {
        const std::string recipient = gateway.mac({"recipient", grant.account, grant.reason});
        set_grant_recipient(gateway.db(), adopted.tag, recipient);
    }
}

std::vector<Row> unclaimed_grants(
    Gateway& gateway, const std::string& account, std::string_view reason
) {
    return grants_to(gateway.db(), gateway.mac({"recipient", account, reason}));
}

std::string list_recipient(Gateway& gateway, const std::string& account, std::string_view list) {
    return gateway.mac({"list recipient", account, list});
}

std::map<std::string, std::string> repeats_in_list(
    Gateway& gateway, std::string_view list, Amount points, const std::set<std::string>& accounts
) {
    std::map<std::string, std::string> repeats;
    for (const std::string& account : accounts) {
        std::vector<Row> earlier = grants_to(gateway.db(), list_recipient(gateway, account, list));
        std::ranges::move(
            unclaimed_grants(gateway, account, "campaign"), std::back_inserter(earlier)
        );
        for (const Row& grant : earlier) {
            if (grant.integer("points") == points) {
                repeats.emplace(account, grant.text("tag"));  // the first one
            }
        }
    }
    return repeats;
}

}  // namespace tanji::gateway
