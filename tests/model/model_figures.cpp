// The model's figures of rules 4: which grams a leaf publishes, and which wait in the gap of their
// cell. A cell never has 1,000 accounts here, so its list of fresh shares is never full.
#include "tests/model/city.h"
#include "tests/model/model.h"

#include <algorithm>
#include <utility>

#include <fmt/format.h>

namespace tanji::model {

bool CellState::remove(const std::string& account) {
    const auto share = fresh.extract(account);
    removed += share ? share.mapped() : 0;
    return !share.empty();
}

std::pair<Amount, Amount> Books::published_of(const std::string& credit_class) const {
    const auto found = classes.find(credit_class);
    const ClassState supply = found == classes.end() ? ClassState() : found->second;
    std::pair sums(supply.issued_before, supply.reversed_before);
    std::map<std::uint64_t, Amount> by_leaf;
    for (const PublishedFigure& figure : published) {
        by_leaf[figure.leaf] += figure.cell.credit_class == credit_class ? figure.grams : 0;
    }
    for (const auto& [leaf, grams] : by_leaf) {
        sums.first += std::max<Amount>(grams, 0);
        sums.second += std::max<Amount>(-grams, 0);
    }
    return sums;
}

void Model::show(const CellName& cell, Amount grams, const std::string& basis) {
    std::set<std::string>& said = books_.said[books_.leaves];
    const auto before = std::ranges::count_if(said, [](const std::string& each) {
        return each.starts_with("figure");
    });
    const std::string where = basis == "tonnes" ? "" : cell.region + " " + month_text(cell.month);
    said.insert(fmt::format("figure {} {} {} {} {}", before, cell.credit_class, where, grams, basis)
    );
    books_.published.push_back({.leaf = books_.leaves, .cell = cell, .grams = grams, .basis = basis}
    );
    reach(fmt::format("figure_{}{}", basis, grams < 0 && basis != "whole" ? "_negative" : ""));
}

void Model::show_crowd(const CellName& cell) {
    reach("crowd_of_several_changes", books_.cells[cell].changes > 1);
    show(cell, std::exchange(books_.cells[cell], {}).gap, "crowd");
}

void Model::show_tonnes(const std::string& credit_class) {
    Amount off = 0;
    for (const auto& [name, cell] : books_.cells) {
        off += name.credit_class == credit_class ? cell.gap : 0;
    }
    off -= off % tonne;
    for (const PublishedFigure& figure : books_.published) {
        off -=
            figure.cell.credit_class == credit_class && figure.basis == "tonnes" ? figure.grams : 0;
    }
    if (off != 0) {
        show({.credit_class = credit_class, .region = ""}, off, "tonnes");
    }
}

// Without k-anonymity, nothing has to wait.
void Model::add_to_gap(const CellName& cell, Amount grams, bool more_follows) {
    books_.cells[cell].gap += grams;
    ++books_.cells[cell].changes;
    if (city_crowd <= 1 && !more_follows) {
        show_crowd(cell);
    }
}

void Model::report_issue(BatchState& batch, BatchState* old, Amount fell) {
    if (books_.rules < 4) {
        batch.has_own_figure = true;
        return;
    }
    // A record that was issued before may have been a person's.
    const bool tells_of_people =
        old != nullptr ? !old->of_venues : std::ranges::any_of(batch.records, &RecordState::again);
    batch.of_venues = !batch.shares.empty() && !tells_of_people &&
                      std::ranges::all_of(batch.shares, [&](const auto& share) {
                          return books_.accounts.at(share.first).venue;
                      });
    if (old != nullptr) {
        old->is_changed = true;
        batch.of_venues ? show(old->cell, -fell, "venues")
                        : add_to_gap(old->cell, -fell, old->cell == batch.cell);
    }
    const Amount serials = books_.published_of(batch.credit_class).first;
    if (batch.of_venues) {
        show(batch.cell, batch.grams, "venues");
        batch.has_own_figure = batch.corrects.empty();
    } else {
        add_to_gap(batch.cell, batch.grams, true);
        CellState& cell = books_.cells[batch.cell];
        for (const auto& [account, grams] : new_grams(batch)) {
            if (grams > 0 && !books_.accounts.at(account).venue && batch.submitted_under >= 3) {
                cell.fresh[account] += static_cast<Amount>(grams);
            }
        }
        reach(
            "issued_again",
            batch.corrects.empty() &&
                std::ranges::any_of(
                    batch.records,
                    [](const RecordState& record) { return record.is_live() && record.again; }
                )
        );
        reach("issued_older", batch.submitted_under < 4);
        Amount listed = 0;
        for (const auto& [account, grams] : cell.fresh) {
            listed += grams;
        }
        const bool is_crowd = is_k_anonymous(Parts(cell.fresh.begin(), cell.fresh.end()));
        if (is_crowd && cell.removed <= listed) {
            batch.has_own_figure = cell.changes == 1 && batch.corrects.empty();
            show_crowd(batch.cell);
        } else {
            reach(
                is_crowd                         ? "removed_have_most"
                : cell.fresh.size() < city_crowd ? "too_few_for_figure"
                                                 : "one_has_most"
            );
        }
    }
    if (batch.has_own_figure && batch.grams > 0 &&
        city_scheme(city_method(batch.method).scheme).credits) {
        batch.first_serial = serials + 1;
    }
    if (old != nullptr) {
        show_tonnes(old->credit_class);
    }
    show_tonnes(batch.credit_class);
}

void Model::report_revocation(BatchState& batch, Amount fell) {
    const bool was_changed = std::exchange(batch.is_changed, true);
    if (books_.rules < 4) {
        return;
    }
    if (batch.of_venues) {
        show(batch.cell, -fell, "venues");
    } else if (!batch.any_live() && batch.has_own_figure && !was_changed) {
        show(batch.cell, -fell, "whole");
    } else {
        add_to_gap(batch.cell, -fell, false);
    }
    show_tonnes(batch.credit_class);
}

}  // namespace tanji::model
