// The model's points: awards, lots, corrections and sweeps.
#include "tests/ledger/world.h"
#include "tests/model/calendar.h"
#include "tests/model/city.h"
#include "tests/model/model.h"

#include <algorithm>
#include <utility>

namespace tanji::model {
namespace {

constexpr int sweep_max = 1'000;  // per block

std::string account_key(const std::string& account) {
    return ledger::test::user_named(account).hex();
}

std::string id_key(const std::string& name) {
    return ledger::test::id_named(name).hex();
}

int month_number(std::int64_t day) {
    const YearMonth month = month_of_day(day);
    return month.number();
}

// Due lots in the order of the sweep: by time, then by key.
using Key = std::tuple<TimeMs, std::string, std::string, TimeMs, std::string>;
struct DueLot {
    Books::Purse purse;
    LotKey lot;
};

Key key_of_due(TimeMs due, const DueLot& what) {
    return {
        due, account_key(what.purse.first), what.purse.second, what.lot.expires, what.lot.sponsor
    };
}

void drop_if_empty(std::map<LotKey, Lot>& lots, const LotKey& key) {
    const auto found = lots.find(key);
    if (found != lots.end() && found->second.available == 0 && found->second.pending.empty()) {
        lots.erase(found);
    }
}

}  // namespace

// --- sweeps ---

void Model::begin(TimeMs now) {
    books_.now = now;
    books_.first_leaf = books_.leaves;
    books_.said.clear();
    books_.cases.clear();
    begin_next_rules();
    books_.touched_batches.clear();
    books_.touched_redemptions.clear();
    books_.touched_shops.clear();
    books_.touched_months.clear();
    for (auto& [name, account] : books_.accounts) {
        account.keys.advance(now);
    }
    int room = sweep_max;
    sweep_holds(room);
    sweep_pending(room);
    books_.waits_for_crowds() ? sweep_lots_of_crowds() : sweep_lots(room);
    sweep_batches(room);
    sweep_proposals(room);
    sweep_backlog(room);
    sweep_erasures();
    note_months();
    books_.sweep_room = room;
}

void Model::sweep_holds(int& room) {
    std::map<std::pair<TimeMs, std::string>, std::string> due;
    for (const std::string& name : books_.holds) {
        const RedemptionState& redemption = books_.redemptions.at(name);
        if (redemption.hold_until <= books_.now) {
            due[{redemption.hold_until, id_key(name)}] = name;
        }
    }
    bool any = false;
    for (const auto& [key, name] : due) {
        if (room == 0) {
            break;
        }
        --room;
        any = true;
        end_hold(books_.redemptions[name], "expired");
        books_.holds.erase(name);
        books_.touched_redemptions.insert(name);
    }
    books_.leaves += any ? 1 : 0;
}

void Model::sweep_pending(int& room) {
    std::map<Key, DueLot> due;
    for (const auto& [purse, lots] : books_.lots) {
        for (const auto& [key, lot] : lots) {
            for (const auto& [available_at, points] : lot.pending) {
                if (available_at <= books_.now) {
                    due[key_of_due(available_at, {purse, key})] = {.purse = purse, .lot = key};
                }
            }
        }
    }
    bool any = false;
    for (const auto& [key, what] : due) {
        if (room == 0) {
            break;
        }
        --room;
        any = true;
        Lot& lot = books_.lots[what.purse][what.lot];
        const Amount points = lot.pending.extract(std::get<0>(key)).mapped();
        reach("maturity_settles", books_.shortfall_of(what.purse) > 0);
        lot.available += settle(what.purse, what.lot.sponsor, points);
        drop_if_empty(books_.lots[what.purse], what.lot);
    }
    books_.leaves += any ? 1 : 0;
}

void Model::sweep_lots(int& room) {
    std::map<Key, DueLot> due;
    for (const auto& [purse, lots] : books_.lots) {
        for (const auto& [key, lot] : lots) {
            if (past(key.expires) && !books_.late_lots.contains({purse, key})) {
                due[key_of_due(key.expires, {purse, key})] = {.purse = purse, .lot = key};
            }
        }
    }
    bool any = false;
    for (const auto& [key, what] : due) {
        if (room == 0) {
            break;
        }
        --room;
        any = true;
        expire_lot(what.purse, what.lot, books_.lots[what.purse][what.lot]);
        books_.lots[what.purse].erase(what.lot);
    }
    books_.leaves += any ? 1 : 0;
}

void Model::sweep_batches(int& room) {
    std::map<std::pair<TimeMs, std::string>, std::string> due;
    for (const auto& [name, batch] : books_.batches) {
        const TimeMs until = batch.submitted + attest_within_days * day_ms;
        if (batch.state == "submitted" && until <= books_.now) {
            due[{until, id_key(name)}] = name;
        }
    }
    bool any = false;
    for (const auto& [key, name] : due) {
        if (room == 0) {
            break;
        }
        --room;
        any = true;
        free_events(books_.batches[name]);
        reach("correction_lapses", !books_.batches[name].corrects.empty());
        books_.batches[name].state = "lapsed";
        books_.touched_batches.insert(name);
    }
    books_.leaves += any ? 1 : 0;
}

// --- award ---

Int128 Model::points_for(const ProgrammeTerms& terms, Amount grams) const {
    const Int128 up = mistake_ == Mistake::award_rounded_up ? terms.rate_grams - 1 : 0;
    return (Int128{grams} * terms.rate_points + up) / terms.rate_grams;
}

Int128 Model::within_caps(const ProgrammeTerms& terms, const std::string& account, Int128 points)
    const {
    const std::int64_t today = day_at(books_.now, terms.offset_minutes);
    Amount of_day = 0;
    Amount of_month = 0;
    if (const auto events = books_.awards.find({account, terms.slug});
        events != books_.awards.end()) {
        for (const AwardEvent& event : events->second) {
            of_day += event.day == today ? event.points : 0;
            of_month += event.month == month_number(today) ? event.points : 0;
        }
    }
    if (mistake_ == Mistake::month_is_a_day) {
        of_month = of_day;
    }
    for (const auto& [cap, used] :
         {std::pair(terms.cap_day, of_day), std::pair(terms.cap_month, of_month)}) {
        if (cap != none) {
            points = std::min(points, Int128{std::max<Amount>(cap - used, 0)});
        }
    }
    return points;
}

void Model::award(const BatchState& batch, const std::string& account, Amount points) {
    if (points == 0) {
        return;
    }
    const ProgrammeTerms& terms = books_.newest(batch.programme);
    const std::int64_t today = day_at(books_.now, terms.offset_minutes);
    const std::int64_t last_day =
        day_at(books_.now + terms.validity_days * day_ms, terms.offset_minutes);
    const LotKey key = {
        .expires = start_of(
            terms.by_month ? month_of_day(last_day).next_month : last_day + 1, terms.offset_minutes
        ),
        .sponsor = books_.rules >= 5       ? books_.sponsor_of(batch)
                   : terms.sponsor.empty() ? batch.provider
                                           : terms.sponsor
    };
    const Books::Purse purse = {account, batch.programme};
    const Amount counted = batch.is_grant ? 0 : points - uncapped_part(purse, points);
    reach("award_bypasses_cap", !batch.is_grant && within_caps(terms, account, points) < points);
    Lot& lot = books_.lots[purse][key];
    if (terms.delay_days == 0) {
        reach(batch.is_grant ? "grant_settles" : "award_settles", books_.shortfall_of(purse) > 0);
        lot.available += settle(purse, key.sponsor, points);
        drop_if_empty(books_.lots[purse], key);
    } else {
        lot.pending[start_of(today + terms.delay_days, terms.offset_minutes)] += points;
    }
    books_.totals[batch.programme].awarded += points;
    count_for(
        batch.programme,
        key.sponsor,
        batch.is_grant ? &SponsorSums::granted : &SponsorSums::awarded,
        points
    );
    if (counted == 0) {
        return;
    }
    std::vector<AwardEvent>& awards = books_.awards[{account, batch.programme}];
    const int month = month_number(today);
    if (books_.rules >= 4 && (awards.empty() || awards.back().month != month)) {
        ++books_.programme_months[{batch.programme, month}].earners;
    }
    awards.push_back({.day = today, .month = month, .points = counted});
}

// What a programme's totals have gained since the last call belongs to this month.
void Model::note_months() {
    for (const auto& [programme, totals] : books_.totals) {
        const Totals before = std::exchange(books_.totals_in_months[programme], totals);
        if (books_.rules >= 4 && before != totals) {
            const int month =
                month_number(day_at(books_.now, books_.newest(programme).offset_minutes));
            Totals& sum = books_.programme_months[{programme, month}].points;
            sum.awarded += totals.awarded - before.awarded;
            sum.expired += totals.expired - before.expired;
            sum.revoked += totals.revoked - before.revoked;
        }
    }
}

// --- lots ---

bool Model::past(TimeMs expires) const {
    return books_.now >= expires + (mistake_ == Mistake::expiry_late ? 1 : 0);
}

Amount Books::usable(const std::string& account, const std::string& programme) const {
    Amount sum = 0;
    if (const auto found = lots.find({account, programme}); found != lots.end()) {
        for (const auto& [key, lot] : found->second) {
            sum += now < key.expires ? lot.available : 0;
        }
    }
    return sum;
}

std::vector<Part> Model::take(
    const std::string& account, const std::string& programme, Amount points
) {
    std::map<LotKey, Lot>& lots = books_.lots[{account, programme}];
    const std::map<LotKey, Lot> all = lots;
    std::vector<Part> parts;
    for (const auto& [key, lot] : all) {
        const Amount taken = past(key.expires) ? 0 : std::min(points, lot.available);
        if (taken > 0) {
            parts.push_back({.expires = key.expires, .sponsor = key.sponsor, .points = taken});
            lots[key].available -= taken;
            points -= taken;
            drop_if_empty(lots, key);
        }
    }
    return parts;
}

Amount Model::take_back(const BatchState& batch, const std::string& account, Amount points) {
    if (books_.rules < 6) {
        return take_from_lots(batch, account, points, Lots::all);
    }
    const Amount own = take_from_lots(batch, account, points, Lots::own);
    reach("older_batch_takes_own_lots", own > 0);
    return own + take_from_lots(batch, account, points - own, Lots::others);
}

Amount Model::take_from_lots(
    const BatchState& batch, const std::string& account, Amount points, Lots whose
) {
    const std::string& programme = batch.programme;
    std::map<LotKey, Lot>& lots = books_.lots[{account, programme}];
    Amount left = points;
    // Where crowds are wanted, the points go on in a purse that nobody can use.
    std::map<LotKey, Lot> unused;
    std::map<LotKey, Lot>& aside =
        books_.waits_for_crowds() ? books_.lots[{purse_aside(account), programme}] : unused;
    const auto take_from = [&](const LotKey& key, Amount& there) {
        const Lots kind = key.sponsor == books_.sponsor_of(batch) ? Lots::own : Lots::others;
        const bool is_spared = whose != Lots::all && whose != kind;
        reach("other_sponsor_spared", is_spared && whose == Lots::own && left > 0 && there > 0);
        const Amount taken = is_spared ? 0 : std::min(left, there);
        count_for(programme, key.sponsor, &SponsorSums::taken, taken);
        count_for(programme, books_.sponsor_of(batch), &SponsorSums::revoked, taken);
        there -= taken;
        left -= taken;
        return taken;
    };
    for (auto lot = lots.rbegin(); lot != lots.rend(); ++lot) {
        if (!past(lot->first.expires)) {
            std::map<TimeMs, Amount>& pending = lot->second.pending;
            for (auto each = pending.rbegin(); each != pending.rend(); ++each) {
                aside[lot->first].pending[each->first] += take_from(lot->first, each->second);
            }
            std::erase_if(pending, [](const auto& each) { return each.second == 0; });
        }
    }
    for (auto lot = lots.rbegin(); lot != lots.rend(); ++lot) {
        if (!past(lot->first.expires)) {
            aside[lot->first].available += take_from(lot->first, lot->second.available);
        }
    }
    for (auto& [key, lot] : aside) {
        std::erase_if(lot.pending, [](const auto& each) { return each.second == 0; });
    }
    for (std::map<LotKey, Lot>* all : {&lots, &aside}) {
        std::erase_if(*all, [](const auto& each) {
            return each.second.available == 0 && each.second.pending.empty();
        });
    }
    books_.totals[programme].revoked += books_.waits_for_crowds() ? 0 : points - left;
    return points - left;
}

}  // namespace tanji::model
