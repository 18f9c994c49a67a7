#include "ledger/carbon/activities/figures.h"

#include "ledger/base/time.h"
#include "ledger/carbon/credits/book.h"
#include "ledger/carbon/parties/anonymity_set.h"
#include "ledger/carbon/parties/permission.h"
#include "ledger/log/leaf.h"
#include "ledger/state/store/schema.h"

#include <algorithm>
#include <cassert>
#include <tuple>

#include <fmt/format.h>

namespace tanji::ledger {
namespace {

Bytes gap_key(const FigureCell& cell) {
    return schema::cell_gap(cell.credit_class, cell.region, cell.month);
}

Bytes figures_key(const FigureCell& cell) {
    return schema::cell_figures(cell.credit_class, cell.region, cell.month);
}

void save_gap(State& state, const FigureCell& cell, const CellGap& gap) {
    if (gap.changes == 0) {
        state.erase(gap_key(cell));
    } else {
        save(state, gap_key(cell), gap);
    }
}

void add_unpublished(State& state, std::string_view credit_class, Amount grams) {
    save(state, schema::unpublished(credit_class), find_unpublished(state, credit_class) + grams);
}

// REQUIRES: close_class() follows.
void publish_figure(
    Execution& execution, const FigureCell& cell, std::string_view basis, Amount grams
) {
    State& state = execution.state;
    save(state, figures_key(cell), load<Amount>(state, figures_key(cell)).value_or(0) + grams);
    execution.effects.figures.push_back({
        .credit_class = cell.credit_class,
        .region = cell.region,
        .month = cell.month,
        .grams = grams,
        .basis = std::string(basis),
    });
}

// Publishes the change of the whole tonnes in the gaps of the class, and adds the leaf's figures to
// its totals. They are netted first, or a tonne that moves into a cell would count as issued twice.
Status close_class(Execution& execution, const std::string& credit_class) {
    State& state = execution.state;
    std::vector<FigureEffect>& figures = execution.effects.figures;
    ClassFigures total = find_class_figures(state, credit_class).value_or(ClassFigures{});
    const Amount gaps = find_unpublished(state, credit_class) + total.tonnes;
    if (const Amount tonnes = whole_tonnes(gaps) - total.tonnes; tonnes != 0) {
        add_unpublished(state, credit_class, -tonnes);
        total.tonnes += tonnes;
        figures.push_back({
            .credit_class = credit_class,
            .region = {},
            .month = {},
            .grams = tonnes,
            .basis = "tonnes",
        });
    }
    std::optional<Int128> net;
    for (const FigureEffect& figure : figures) {
        if (figure.credit_class == credit_class) {
            net = net.value_or(0) + figure.grams;
        }
    }
    if (!net) {
        return {};
    }
    if (*net > amount_max - total.issued) {
        return refuse(ErrorCode::amount_overflow, "a counter would be out of range");
    }
    (*net > 0 ? total.issued : total.revoked) += static_cast<Amount>(*net > 0 ? *net : -*net);
    save(state, schema::class_figures(credit_class), total);
    return {};
}

// Adds a change to the gap and stores it. If `is_public`, the gap becomes a figure instead.
void change_gap(
    Execution& execution, const FigureCell& cell, CellGap gap, Amount grams, bool is_public
) {
    gap.grams += grams;
    ++gap.changes;
    add_unpublished(execution.state, cell.credit_class, is_public ? grams - gap.grams : grams);
    save_gap(execution.state, cell, is_public ? CellGap{} : gap);
    if (is_public) {
        publish_figure(execution, cell, "crowd", gap.grams);
    }
}

// REQUIRES: `accounts` is sorted.
void remove_shares(CellGap& gap, const std::vector<UserId>& accounts) {
    std::erase_if(gap.fresh, [&](const FreshShare& share) {
        const bool leaves = std::ranges::binary_search(accounts, share.account);
        gap.removed += leaves ? share.grams : 0;
        return leaves;
    });
}

// Adds the shares of people to the list, and keeps the largest. Returns whether they are
// k-anonymous; then the list is not needed any more. That is usually clear after k accounts, so the
// kinds of the others are not read.
bool add_fresh(const Reader& reader, CellGap& gap, const std::vector<FreshShare>& shares) {
    const std::vector<FreshShare>& list = gap.fresh;
    const auto min = std::min<std::uint64_t>(anonymity_threshold(reader), fresh_shares_max);
    std::vector<FreshShare> all = list;
    for (const FreshShare& share : shares) {
        if (share.grams <= 0) {
            continue;
        }
        const auto at = std::ranges::lower_bound(list, share.account, {}, &FreshShare::account);
        if (at != list.end() && at->account == share.account) {
            all[static_cast<std::size_t>(at - list.begin())].grams += share.grams;
        } else {
            all.push_back(share);
        }
    }
    std::ranges::sort(all, [](const FreshShare& a, const FreshShare& b) {
        return std::tie(b.grams, a.account) < std::tie(a.grams, b.account);
    });
    AnonymitySet people;
    Int128 sum = 0;
    const auto is_enough = [&] {
        return min == 1 || (people.is_enough(min) && gap.removed <= sum);
    };
    std::vector<FreshShare> largest;
    for (const FreshShare& share : all) {
        if (is_enough() || largest.size() == fresh_shares_max) {
            break;
        }
        if (std::ranges::binary_search(list, share.account, {}, &FreshShare::account) ||
            names_user(reader, Account(share.account))) {
            people.add(share.grams);
            sum += share.grams;
            largest.push_back(share);
        }
    }
    std::ranges::sort(largest, {}, &FreshShare::account);
    gap.fresh = std::move(largest);
    return is_enough();
}

// An older batch gets its row when it is first lowered. The leaf of its issue has its grams.
BatchFigure figure_row_of(const Reader& reader, const LoweredBatch& batch) {
    if (auto stored = find_batch_figure(reader, batch.id)) {
        return std::move(*stored);
    }
    return {
        .cell = cell_of(reader, batch.row, batch.methodology),
        .is_older = true,
        .has_own_figure = true,
        .is_changed = batch.row.leaves.size() > 2,
    };
}

// Publishes the loss with this basis, or adds it to the gap if the basis is empty. `closes_gap`
// publishes the gap with it.
void lower_cell(
    Execution& execution,
    const LoweredBatch& lowered,
    BatchFigure batch,
    std::string_view basis,
    bool closes_gap
) {
    batch.is_changed = true;
    batch.revoked += lowered.grams;
    save(execution.state, schema::batch_figure(lowered.id), batch);
    CellGap gap = find_gap(execution.state, batch.cell);
    remove_shares(gap, lowered.accounts);
    if (basis.empty()) {
        change_gap(execution, batch.cell, std::move(gap), -lowered.grams, closes_gap);
    } else {
        save_gap(execution.state, batch.cell, gap);
        publish_figure(execution, batch.cell, basis, -lowered.grams);
    }
}

}  // namespace

FigureCell cell_of(
    const BatchHeader& header, std::string_view credit_class, int utc_offset_minutes
) {
    const Date end = civil_from_day(local_day(header.period_end, utc_offset_minutes));
    return {
        .credit_class = std::string(credit_class),
        .region = header.region,
        .month = std::min(
            fmt::format("{:04}-{:02}", end.year, end.month),
            part_of(credit_class, ClassPart::year) + "-12"
        ),
    };
}

FigureCell cell_of(const Reader& reader, const BatchRow& row, const Methodology& methodology) {
    const auto submission = read_leaf(reader.get(schema::leaf(row.leaves.front())).value_or(""));
    assert(submission.has_value());
    const auto header = header_in(*submission);
    assert(header.has_value());
    return cell_of(*header, row.credit_class, methodology.utc_offset_minutes);
}

FigureCell cell_of_key(ByteView rest) {
    const std::size_t region = rest.find('\0') + 1;
    const std::size_t month = rest.find('\0', region) + 1;
    return {
        .credit_class = text_at_end(rest.substr(0, region)),
        .region = text_at_end(rest.substr(region, month - region)),
        .month = text_at_end(rest.substr(month)),
    };
}

std::optional<ClassFigures> find_class_figures(
    const Reader& reader, std::string_view credit_class
) {
    return load<ClassFigures>(reader, schema::class_figures(credit_class));
}

std::vector<std::pair<std::string, ClassFigures>> find_class_figures(const Reader& reader) {
    return named_rows<ClassFigures>(reader, schema::all_class_figures());
}

std::vector<std::pair<FigureCell, Amount>> find_cell_figures(
    const Reader& reader,
    std::string_view credit_class,
    const std::optional<FigureCell>& after,
    std::size_t limit
) {
    const Bytes all = schema::all_cell_figures();
    const Bytes prefix = credit_class.empty() ? all : schema::cell_figures_of(credit_class);
    const Bytes from = after ? std::max(prefix, above(figures_key(*after))) : prefix;
    const Bytes end = schema::end_of(prefix);
    std::vector<std::pair<FigureCell, Amount>> cells;
    if (from < end) {
        reader.scan(from, end, [&](ByteView key, ByteView value) {
            cells.emplace_back(cell_of_key(key.substr(all.size())), decoded<Amount>(value));
            return cells.size() < limit;
        });
    }
    return cells;
}

std::optional<BatchFigure> find_batch_figure(const Reader& reader, const CommandId& batch) {
    return load<BatchFigure>(reader, schema::batch_figure(batch));
}

CellGap find_gap(const Reader& reader, const FigureCell& cell) {
    return load<CellGap>(reader, gap_key(cell)).value_or(CellGap{});
}

Amount find_unpublished(const Reader& reader, std::string_view credit_class) {
    return load<Amount>(reader, schema::unpublished(credit_class)).value_or(0);
}

Status report_issue(
    Execution& execution,
    const CommandId& id,
    BatchRow& row,
    const Methodology& methodology,
    std::vector<FreshShare> shares,
    const LoweredBatch* replaced
) {
    State& state = execution.state;
    BatchFigure batch = {.cell = cell_of(state, row, methodology)};
    batch.is_venues = !shares.empty() && std::ranges::none_of(shares, [&](const FreshShare& share) {
        return names_user(state, Account(share.account));
    });
    if (replaced != nullptr) {
        const BatchFigure old = figure_row_of(state, *replaced);
        batch.is_venues = batch.is_venues && old.is_venues;
        const bool closes_gap = anonymity_threshold(state) == 1 && old.cell != batch.cell;
        lower_cell(execution, *replaced, old, batch.is_venues ? "venues" : "", closes_gap);
        shares.clear();
    } else if (batch.is_venues) {
        // A record that was issued before may have been a person's.
        const auto sample = find_batch_sample(state, id);
        batch.is_venues = !sample || sample->issued_before.empty();
    }
    bool is_alone = true;
    if (batch.is_venues) {
        publish_figure(execution, batch.cell, "venues", row.grams);
    } else {
        CellGap gap = find_gap(state, batch.cell);
        const bool is_public = add_fresh(state, gap, shares);
        is_alone = is_public && gap.changes == 0;
        change_gap(execution, batch.cell, std::move(gap), row.grams, is_public);
    }
    batch.has_own_figure = is_alone && replaced == nullptr;
    save(state, schema::batch_figure(id), batch);
    if (replaced != nullptr && replaced->row.credit_class != row.credit_class) {
        TRY(close_class(execution, replaced->row.credit_class));
    }
    TRY(close_class(execution, row.credit_class));
    // A points-only scheme has no supply, and no serial numbers.
    if (batch.has_own_figure && row.grams > 0 && find_class(state, row.credit_class)) {
        row.last = find_class_figures(state, row.credit_class)->issued;
        row.first = row.last - row.grams + 1;
    }
    return {};
}

Status report_revocation(Execution& execution, const LoweredBatch& lowered) {
    const BatchFigure batch = figure_row_of(execution.state, lowered);
    const bool is_whole = lowered.row.live == 0 && batch.has_own_figure && !batch.is_changed;
    const std::string_view basis = batch.is_venues ? "venues" : is_whole ? "whole" : "";
    lower_cell(execution, lowered, batch, basis, anonymity_threshold(execution.state) == 1);
    return close_class(execution, lowered.row.credit_class);
}

std::size_t forget_fresh_share(State& state, const CommandId& batch, const UserId& account) {
    const auto row = find_batch_figure(state, batch);
    if (!row || row->is_older) {
        return 0;
    }
    CellGap gap = find_gap(state, row->cell);
    const std::size_t listed = gap.fresh.size();
    remove_shares(gap, {account});
    if (gap.fresh.size() < listed) {
        save_gap(state, row->cell, gap);
    }
    return listed * (UserId::length + sizeof(Amount));
}

}  // namespace tanji::ledger
