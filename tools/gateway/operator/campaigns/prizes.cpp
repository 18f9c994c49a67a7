#include "tools/gateway/operator/campaigns/prizes.h"

#include "tools/gateway/operator/users/user_table.h"

namespace tanji::gateway {
namespace {

std::string tag_of_prize(Gateway& gateway, const std::string& month, const std::string& account) {
    return tag_of_grant(gateway, {.id = prize_grant_id(month), .account = account});
}

bool is_recounting(Database& db) {
    constexpr std::string_view due =
        "SELECT account FROM users WHERE review_at = 0 AND counted_to IS NULL LIMIT 1";
    return recount_mark.read(db).value_or(std::string(recount_done)) != recount_done ||
           db.one(due).has_value();
}

}  // namespace

std::vector<std::string> recent_months(std::size_t count) {
    std::vector<std::string> months;
    for (Day day = today(); months.size() < count;) {
        const Date date = civil_from_day(day);
        months.push_back(to_text(date).substr(0, 7));
        day -= date.day;
    }
    return months;
}

std::vector<std::string> prize_months() {
    const std::vector<std::string> months = recent_months(3);
    return {months[1], months[2]};
}

std::set<std::string> prize_winners(
    Database& db, const std::string& month, std::int64_t places, std::size_t winners_max
) {
    need(
        !is_recounting(db),
        409,
        "totals_counting",
        tr("the gateway is still recounting some users' totals: try again later")
    );
    const auto best = [&](Amount grams_min, std::int64_t count) {
        return db.all(
            "SELECT account, grams FROM earned JOIN users USING (account) WHERE month = $1"
            " AND grams >= $2 AND closes_at IS NULL AND suspension IS NULL"
            " ORDER BY grams DESC LIMIT $3",
            {month, grams_min, count}
        );
    };
    const std::vector<Row> first = best(1, places);
    need(!first.empty(), 409, "list_empty", tr("nobody has saved anything in {}", month));
    const Amount last_step = first.back().integer("grams") / place_step_grams;
    std::set<std::string> winners;
    for (const Row& row :
         best(last_step * place_step_grams, static_cast<std::int64_t>(winners_max) + 1)) {
        winners.insert(row.text("account"));
    }
    need(
        winners.size() <= winners_max,
        409,
        "too_many_winners",
        tr("with ties, more than {} people would win: choose fewer places", winners_max)
    );
    return winners;
}

std::string prize_grant_id(const std::string& month) {
    return "campaign/prize/" + month;
}

void need_unpaid_prizes(Database& db, const std::string& month) {
    constexpr std::string_view paid =
        "SELECT tag FROM prize_grants JOIN grants USING (tag) WHERE month = $1 LIMIT 1";
    need(
        !db.one(paid, {month}), 409, "prizes_paid", tr("the prizes of {} were already given", month)
    );
}

void note_prize(
    Gateway& gateway, Transaction& tx, const std::string& month, const std::string& account
) {
    tx.run(
        "INSERT INTO prize_grants (month, tag) VALUES ($1, $2) ON CONFLICT DO NOTHING",
        {month, tag_of_prize(gateway, month, account)}
    );
}

void note_adopted_prize(Gateway& gateway, Transaction& tx, const AdoptedGrant& adopted) {
    for (const std::string& month : prize_months()) {
        if (adopted.tag == tag_of_prize(gateway, month, adopted.grant.account)) {
            note_prize(gateway, tx, month, adopted.grant.account);
            set_grant_recipient(tx, adopted.tag, "");  // so that no list claims it
        }
    }
}

void delete_old_prizes(Database& db) {
    db.run("DELETE FROM prize_grants WHERE month < $1", {prize_months().back()});
}

}  // namespace tanji::gateway
