// The model's crowds, and corrections that wait for one (docs/rules.md, "Corrections and crowds").
#include "tests/model/city.h"
#include "tests/model/model.h"
#include "tests/model/orders.h"

#include <algorithm>
#include <array>

namespace tanji::model {
namespace {

// What people see of a correction: whether there was something left, spent, or spent in points.
std::array<bool, 3> look_of(const Waiting& row) {
    return {row.held > 0, row.spent > 0, row.unbacked > 0};
}

bool had_all(const Waiting& row) {
    return row.spent == 0 && row.unbacked == 0;
}

// Whether each sum that is not zero stands for a crowd.
bool all_crowds(const std::map<std::string, Waiting>& rows) {
    return std::ranges::all_of(
        std::array{&Waiting::held, &Waiting::spent, &Waiting::reserved, &Waiting::unbacked},
        [&](Amount Waiting::* amount) {
            Parts parts;
            for (const auto& [account, row] : rows) {
                parts[account] = row.*amount;
            }
            const bool is_zero =
                std::ranges::all_of(parts, [](const auto& part) { return part.second == 0; });
            return is_zero || is_k_anonymous(parts);
        }
    );
}

bool tells_nothing_new(const std::map<std::string, Waiting>& batch) {
    std::map<std::array<bool, 3>, std::map<std::string, Waiting>> alike;
    for (const auto& [account, row] : batch) {
        alike[look_of(row)][account] = row;
    }
    return std::ranges::all_of(batch, [](const auto& each) { return had_all(each.second); }) ||
           std::ranges::all_of(alike, [](const auto& each) { return all_crowds(each.second); });
}

}  // namespace

bool is_k_anonymous(const Parts& parts) {
    if (city_crowd <= 1) {
        return true;
    }
    Int128 sum = 0;
    Int128 max = 0;
    std::size_t people = 0;
    for (const auto& [account, part] : parts) {
        people += part > 0 ? 1 : 0;
        sum += std::max<Int128>(part, 0);
        max = std::max(max, part);
    }
    return people >= city_crowd && 2 * max <= sum;
}

void Waiting::add(const Waiting& more) {
    held += more.held;
    spent += more.spent;
    reserved += more.reserved;
    unbacked += more.unbacked;
    again = again || more.again;
}

Waitings& Model::waiting_with(const BatchState& batch) {
    std::string sponsor;
    if (batch.version != 0) {
        const ProgrammeTerms& terms = books_.programmes.at(batch.programme).at(batch.version - 1);
        sponsor = terms.sponsor.empty() ? batch.provider : terms.sponsor;
    }
    const std::string programme = batch.version != 0 ? batch.programme : "";
    return books_.waiting[{batch.provider, batch.credit_class, programme, sponsor}];
}

// The accounts of the batch whose corrections stay private, so that the rest of it is a crowd.
Model::Rest Model::rest_of(const BatchState& batch, const std::map<std::string, Waiting>& corrected)
    const {
    Parts rest = new_grams(batch);
    std::erase_if(rest, [&](const auto& each) {
        return each.second <= 0 || batch.shares.at(each.first).held == 0;
    });
    std::vector<std::string> order;
    for (const auto& [account, row] : corrected) {
        order.push_back(account);
    }
    std::ranges::sort(order, {}, [](const std::string& account) { return account_text(account); });
    std::set<std::string> kept;
    for (const std::string& account : order) {
        const Waiting& row = corrected.at(account);
        if (row.is_false || (!row.again && is_k_anonymous(rest))) {
            continue;
        }
        kept.insert(account);
        if (!row.again && row.held + row.spent > 0 && !rest.contains(account)) {
            rest[account] = row.held + row.spent + row.reserved;
        }
    }
    return {.kept = std::move(kept), .is_k_anonymous = is_k_anonymous(rest)};
}

void Model::correct_later(
    const std::string& name, std::map<std::string, Waiting> lost, bool is_false
) {
    const BatchState& batch = books_.batches.at(name);
    Waitings& all = waiting_with(batch);
    std::map<std::string, Waiting>& before = all[name];
    std::map<std::string, Waiting> whole = before;
    for (const auto& [account, row] : lost) {
        whole[account].add(row);
    }
    const bool is_whole = !batch.any_live() && !books_.told_of_people.contains(name);
    if (is_whole && tells_nothing_new(whole)) {
        before.clear();
        book_corrections(batch, whole);
        return;
    }
    const bool was_all_false =
        is_whole &&
        std::ranges::all_of(before, [](const auto& each) { return each.second.is_false; }) &&
        std::ranges::none_of(lost, [](const auto& each) { return each.second.again; });
    const bool can_be_known = is_false && (was_all_false || rest_of(batch, before).is_k_anonymous);
    std::map<std::string, Waiting> booked;
    for (const auto& [account, row] : lost) {
        if (can_be_known && had_all(row) && !row.again) {
            booked[account] = row;
            continue;
        }
        const bool hides_nobody =
            can_be_known && !row.again && (!before.contains(account) || before[account].is_false);
        before[account].add(row);
        before[account].is_false = hides_nobody;
    }
    std::erase_if(before, [](const auto& each) { return each.second.is_nothing(); });
    book_what_is_ready(all, batch, std::move(booked));
}

void Model::book_what_is_ready(
    Waitings& all, const BatchState& corrected, std::map<std::string, Waiting> booked
) {
    std::map<std::array<bool, 3>, std::vector<std::pair<std::string, std::string>>> alike;
    for (const auto& [name, rows] : all) {
        const Rest rest = rest_of(books_.batches.at(name), rows);
        for (const auto& [account, row] : rows) {
            if (!rest.kept.contains(account)) {
                alike[look_of(row)].emplace_back(name, account);
            }
        }
    }
    for (const auto& [look, places] : alike) {
        std::map<std::string, Waiting> people;
        for (const auto& [name, account] : places) {
            if (!all[name][account].is_false) {
                people[account].add(all[name][account]);
            }
        }
        if (people.empty() || !all_crowds(people)) {
            continue;
        }
        for (const auto& [name, account] : places) {
            const Waiting row = all[name][account];
            all[name].erase(account);
            booked[account].add(row);
            if (!row.is_false) {
                books_.told_of_people.insert(name);
            }
        }
    }
    book_corrections(corrected, booked);
}

void Model::book_corrections(
    const BatchState& batch, const std::map<std::string, Waiting>& corrected
) {
    Waiting sum;
    for (const auto& [account, row] : corrected) {
        sum.add(row);
    }
    if (sum.held + sum.spent + sum.reserved > 0) {
        books_.classes[batch.credit_class].reversed += sum.held;
        cover(batch, sum.reserved + sum.spent);
    }
    add_unbacked(batch, sum.unbacked);
}

// Expired points of too few people wait until more of their programme expire.
void Model::sweep_lots_of_crowds() {
    std::map<std::string, std::vector<std::pair<Books::Purse, LotKey>>> due;
    std::set<std::string> fresh;  // programmes of which more points have expired
    for (const auto& [purse, lots] : books_.lots) {
        for (const auto& [key, lot] : lots) {
            if (past(key.expires)) {
                due[purse.second].emplace_back(purse, key);
                if (books_.late_lots.emplace(purse, key).second) {
                    fresh.insert(purse.second);
                }
            }
        }
    }
    bool any = false;
    for (const std::string& programme : fresh) {
        std::set<std::string> people;
        for (const auto& [purse, key] : due[programme]) {
            people.insert(person_of(purse.first));
        }
        if (people.size() < city_crowd) {
            continue;
        }
        any = true;
        for (const auto& [purse, key] : due[programme]) {
            expire_lot(purse, key, books_.lots[purse][key]);
            books_.lots[purse].erase(key);
            books_.late_lots.erase({purse, key});
        }
    }
    books_.leaves += any ? 1 : 0;
}

}  // namespace tanji::model
