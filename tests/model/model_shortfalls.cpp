// The model's shortfalls and the months of sponsors (docs/rules.md, "Shortfall").
#include "tests/model/calendar.h"
#include "tests/model/model.h"

#include <algorithm>

namespace tanji::model {

Amount Books::shortfall_of(const Purse& purse) const {
    const auto found = purses.find(purse);
    return found == purses.end() ? 0 : found->second.shortfall;
}

void Model::count_for(
    const std::string& programme,
    const std::string& sponsor,
    Amount SponsorSums::* sum,
    Amount points
) {
    if (books_.rules >= 5 && points != 0) {
        const std::int64_t today = day_at(books_.now, books_.newest(programme).offset_minutes);
        books_.sponsor_months[{programme, sponsor, month_of_day(today).number()}].*sum += points;
    }
}

Amount Model::settle(const Books::Purse& purse, const std::string& sponsor, Amount points) {
    const Amount settled = std::min(points, books_.shortfall_of(purse));
    books_.purses[purse].shortfall -= settled;
    count_for(purse.second, sponsor, &SponsorSums::taken, settled);
    return points - settled;
}

void Model::expire(const Books::Purse& purse, const std::string& sponsor, Amount points) {
    books_.totals[purse.second].expired += points;
    PurseState& state = books_.purses[purse];
    (books_.rules >= 5 ? state.lapsed : state.expired_before) += points;
    count_for(purse.second, sponsor, &SponsorSums::expired, points);
}

void Model::expire_lot(const Books::Purse& purse, const LotKey& key, const Lot& lot) {
    expire(purse, key.sponsor, lot.available);
    for (const auto& [available_at, points] : lot.pending) {
        reach("expiring_pending_settles", books_.shortfall_of(purse) > 0);
        expire(purse, key.sponsor, settle(purse, key.sponsor, points));
    }
}

Amount Model::uncapped_part(const Books::Purse& purse, Int128 points) const {
    Amount open = books_.shortfall_of(purse);
    if (const auto lots = books_.lots.find(purse); lots != books_.lots.end()) {
        for (const auto& [key, lot] : lots->second) {
            for (const auto& [available_at, pending] : lot.pending) {
                open -= pending;
            }
        }
    }
    return static_cast<Amount>(std::min<Int128>(points, std::max<Amount>(open, 0)));
}

// Overdue lots expire. Then come lots, lapsed points and the shortfall. From rules 6 on, other
// sponsors' lots follow the lapsed points.
void Model::lose_in_full(const BatchState& batch, const std::string& account, Amount points) {
    if (points == 0) {
        return;
    }
    const Books::Purse purse = {account, batch.programme};
    std::map<LotKey, Lot>& lots = books_.lots[purse];
    while (!lots.empty() && past(lots.begin()->first.expires)) {
        reach("revocation_before_sweep");
        expire_lot(purse, lots.begin()->first, lots.begin()->second);
        books_.late_lots.erase({purse, lots.begin()->first});
        lots.erase(lots.begin());
    }
    Amount left =
        points - take_from_lots(batch, account, points, books_.rules >= 6 ? Lots::own : Lots::all);
    PurseState& state = books_.purses[purse];
    const Amount covered = mistake_ == Mistake::lapsed_forgotten ? 0 : std::min(left, state.lapsed);
    state.lapsed -= covered;
    left -= covered;
    if (books_.rules >= 6) {
        reach("lapsed_before_other_sponsors", covered > 0 && !lots.empty());
        const Amount of_others = take_from_lots(batch, account, left, Lots::others);
        reach("other_sponsor_pays", of_others > 0);
        left -= of_others;
    }
    state.shortfall += left;
    books_.totals[batch.programme].revoked += left;
    count_for(batch.programme, books_.sponsor_of(batch), &SponsorSums::revoked, left);
    reach(left > 0 ? "lapsed_covers_part" : "lapsed_covers", covered > 0);
    reach("shortfall", left > 0);
}

}  // namespace tanji::model
