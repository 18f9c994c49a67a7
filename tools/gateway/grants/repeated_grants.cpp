#include "tools/gateway/grants/repeated_grants.h"

#include "tools/gateway/core/recovery.h"

#include <algorithm>

namespace tanji::gateway {
namespace {

// Around the last loss of database or ledger, staff cannot tell which lists have survived.
const Mark<TimeS> doubt_from_mark{"grants.doubt_from"};
const Mark<TimeS> doubt_until_mark{"grants.doubt_until"};
constexpr TimeS doubt_margin_s = 86'400;
constexpr TimeS repeats_recognised_s = TimeS{deed_days_max} * 86'400;

void doubt_lists_since(Gateway& gateway, TimeS lost_from) {
    TimeS from = std::max<TimeS>(lost_from - doubt_margin_s, 0);
    if (from <= doubt_until_mark.read_or_default(gateway.db())) {
        from = std::min(from, doubt_from_mark.read_or_default(gateway.db()));
    }
    doubt_from_mark.write(gateway.db(), from);
    doubt_until_mark.write(gateway.db(), now() + doubt_margin_s);
}

std::vector<Row> grants_to(Database& db, const std::string& recipient, TimeS from, TimeS until) {
    return db.all(
        "SELECT tag, points, state, received FROM grants WHERE recipient = $1"
        " AND received + 0 BETWEEN $2 AND $3"  // `+ 0` keeps the planner from the index by age
        " AND state NOT IN ('account_unknown', 'account_closed', 'invalid') ORDER BY tag",
        {recipient, std::max(from, now() - repeats_recognised_s), until}
    );
}

}  // namespace

void add_repeated_grants(Gateway& gateway) {
    add_recovery_steps(
        gateway,
        {
            .name = "repeated grants",
            .on_restore = [&gateway](const LostPeriod& lost
                          ) { doubt_lists_since(gateway, lost.from); },
            .on_rewind = [&gateway](const LedgerCut& cut) { doubt_lists_since(gateway, cut.time); },
        }
    );
}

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
    return grants_to(gateway.db(), gateway.mac({"recipient", account, reason}), 0, time_s_max);
}

std::string list_recipient(Gateway& gateway, const std::string& account, std::string_view list) {
    return gateway.mac({"list recipient", account, list});
}

std::map<std::string, std::string> repeats_in_list(
    Gateway& gateway, std::string_view list, Amount points, const std::set<std::string>& accounts
) {
    const TimeS from = doubt_from_mark.read_or_default(gateway.db());
    const TimeS until = doubt_until_mark.read_or_default(gateway.db());
    std::map<std::string, std::string> repeats;
    if (until < now() - repeats_recognised_s) {
        return repeats;
    }
    for (const std::string& account : accounts) {
        std::vector<Row> earlier =
            grants_to(gateway.db(), list_recipient(gateway, account, list), from, until);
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
