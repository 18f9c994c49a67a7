#include "tools/cmd/tanji/import/column_profile.h"

#include "tools/cmd/tanji/import/import_options.h"
#include "tools/lib/rides/distance.h"
#include "tools/lib/rides/names.h"
#include "tools/lib/rides/row_filter.h"
#include "tools/lib/rides/table_map.h"
#include "tools/lib/table/encoding.h"
#include "tools/lib/table/number_column.h"
#include "tools/lib/table/table_finder.h"
#include "tools/lib/table/time_column.h"
#include "tools/lib/table/written_time.h"

namespace tanji::tools {

namespace {

using table::has_word;
using table::matches_word;
using table::words;
using table::Words;

constexpr int sample_rows = 1'000;
constexpr std::size_t statuses_max = 20;

void examine(ColumnProfile& column, std::string_view cell) {
    cell = table::trimmed(cell);
    if (cell.empty()) {
        return;
    }
    if (column.filled++ == 0) {
        column.example = cell;
    }
    column.values.emplace(cell);
    const bool is_number = cell.find_first_not_of("0123456789.,-+ ") == std::string_view::npos;
    column.numbers += is_number ? 1 : 0;
    if (const auto number = is_number ? table::NumberColumn().read(cell) : std::string()) {
        const auto shown = parse_decimal(*number, 3);
        column.rises += shown && column.number && *shown > *column.number ? 1 : 0;
        column.falls += shown && column.number && *shown < *column.number ? 1 : 0;
        column.number = shown ? shown : column.number;
    }
    if (is_number && cell.size() < 10) {
        return;  // 46177 is more often a number than a day
    }
    const auto time = table::parse_time_cell(cell);
    column.unix_times += time && time->form == table::ParsedTime::Form::unix_time ? 1 : 0;
    const bool is_midnight =
        time && !is_number && time->hour == 0 && time->minute == 0 && time->second == 0;
    const bool is_date =
        time ? is_midnight : table::parse_time_cell(fmt::format("{} 00:00", cell)).has_value();
    column.times += time ? 1 : 0;
    column.dates += is_date ? 1 : 0;
    column.clocks += !time && table::parse_time_cell(fmt::format("2026-01-01 {}", cell)) ? 1 : 0;
}

// Collects the values of status columns from all rows, because the rare ones matter most. Such a
// column has few values, and either its name or one of them says what it is.
void list_statuses(TableProfile& seen) {
    std::vector<std::size_t> column_indexes;
    for (std::size_t column_index = 0; column_index < seen.columns.size(); ++column_index) {
        const ColumnProfile& column = seen.columns[column_index];
        if (!column.name.empty() && column.values.size() <= statuses_max &&
            (is_status_column(column.name) || is_mode_column(column.name) ||
             std::ranges::any_of(column.values, is_cancelled))) {
            column_indexes.push_back(column_index);
        }
    }
    const table::RowsPtr rows = seen.table.rows();
    for (table::Row row; !column_indexes.empty() && rows->next(row);) {
        std::erase_if(column_indexes, [&](std::size_t column_index) {
            std::set<std::string>& statuses = seen.columns[column_index].statuses;
            if (row.read_error.empty()) {
                statuses.emplace(table::trimmed(row.cells[column_index]));
            }
            const bool is_other = statuses.size() > statuses_max;
            statuses.erase(statuses.begin(), is_other ? statuses.end() : statuses.begin());
            return is_other;
        });
    }
}

// The columns that look right and have one of the words in their names, in the order of the words.
template <typename Fits>
std::vector<const ColumnProfile*> find_like(
    const ColumnProfiles& columns, const Words& wanted, const Fits& fits
) {
    std::vector<const ColumnProfile*> found;
    for (const table::Word& word : wanted) {
        for (const ColumnProfile& column : columns) {
            if (table::name_key(column.name).contains(word.key) && fits(column) &&
                std::ranges::find(found, &column) == found.end()) {
                found.push_back(&column);
            }
        }
    }
    return found;
}

ColumnGuess first_of(const std::vector<const ColumnProfile*>& found) {
    return found.empty() ? ColumnGuess{} : ColumnGuess{{found.front()}};
}

bool names_something(const ColumnProfile& column) {
    return !has_word(column.name, words("property"));
}

// Some tables have two sets of hours. Those in UTC or of a plan are taken if there are no others.
std::vector<const ColumnProfile*> usual_hours(std::vector<const ColumnProfile*> found) {
    const auto is_other = [](const ColumnProfile* column) {
        return names_utc(column->name) || has_word(column->name, words("planned"));
    };
    if (!std::ranges::all_of(found, is_other)) {
        std::erase_if(found, is_other);
    }
    return found;
}

// A time is a guess if its name has only general words, such as `time`, or if several columns have
// clear ones. `others` are clear words for something else.
ColumnGuess guess_time(
    const ColumnProfiles& columns, const Words& clear, const Words& general, const Words& others
) {
    Words all = clear;
    all.insert(all.end(), general.begin(), general.end());
    const auto is_whole = [](const ColumnProfile& look) {
        return look.is_time() && !look.is_date();
    };
    const bool is_only = 1 == std::ranges::count_if(columns, [&](const ColumnProfile& look) {
                             return (is_whole(look) || look.is_clock()) &&
                                    has_word(look.name, clear) && !has_word(look.name, others);
                         });
    if (const auto whole = usual_hours(find_like(columns, all, is_whole)); !whole.empty()) {
        return {{whole.front()}, is_only && has_word(whole.front()->name, clear)};
    }
    const auto clocks = usual_hours(find_like(columns, all, std::mem_fn(&ColumnProfile::is_clock)));
    auto dates = usual_hours(find_like(columns, all, std::mem_fn(&ColumnProfile::is_date)));
    if (!clocks.empty() && dates.empty()) {
        const auto any = std::ranges::find_if(columns, &ColumnProfile::is_date);
        dates = any == columns.end() ? dates : std::vector<const ColumnProfile*>{&*any};
    }
    if (dates.empty()) {
        return {};
    }
    if (clocks.empty()) {
        return {{dates.front()}, dates.size() == 1};
    }
    return {{dates.front(), clocks.front()}, is_only && has_word(clocks.front()->name, clear)};
}

// The unit that a name ends with: `energy (kWh)`, `里程（公里）`, `里程km`.
std::string unit_in(const std::string& name, const std::string& wanted) {
    std::string unit;
    std::string word;
    for (const char c : table::ordinary(name) + ' ') {
        const bool is_latin = (c >= 'a' && c <= 'z') || (c >= 'A' && c <= 'Z');
        const bool is_part = is_latin || !table::is_ascii({&c, 1});
        if (!is_part || (!word.empty() && is_latin != table::is_ascii(word))) {
            unit = !word.empty() && ratio_of(word, wanted) ? word : unit;
            word.clear();
        }
        if (is_part) {
            word += c;
        }
    }
    return unit;
}

}  // namespace

TableProfile profile_file(const std::string& file, const std::string& encoding) {
    const table::Wanted anything{.columns = {}, .encoding = encoding, .any_columns = true};
    TableProfile seen{.table = unwrap(file, table::Table::open(file, anything)), .columns = {}};
    for (const std::string& name : seen.table.columns()) {
        seen.columns.emplace_back().name = name;
    }
    in_file(file, [&] {
        const table::RowsPtr rows = seen.table.rows();
        table::Row row;
        for (int i = 0; i < sample_rows && rows->next(row); ++i) {
            for (std::size_t column_index = 0; column_index < row.cells.size(); ++column_index) {
                examine(seen.columns[column_index], row.cells[column_index]);
            }
            for (const table::CellNote& note : row.notes) {
                if (note.column_index < seen.columns.size()) {
                    ColumnProfile& column = seen.columns[note.column_index];
                    column.digits = std::max(column.digits, note.digits);
                }
            }
        }
        list_statuses(seen);
    });
    return seen;
}

ColumnGuess guess_person(const ColumnProfiles& columns) {
    return first_of(find_like(columns, words("person"), [](const ColumnProfile& look) {
        return names_something(look) && look.can_be_name();
    }));
}

// A person who rides once in this file can ride again in the next.
ColumnGuess guess_number(const ColumnProfiles& columns, bool of_meter) {
    const ColumnGuess person = guess_person(columns);
    return first_of(find_like(
        columns,
        words(of_meter ? "meter" : "number"),
        [&](const ColumnProfile& look) {
            const bool is_of_event =
                look.is_unique() && std::ranges::count(person.columns, &look) == 0;
            return names_something(look) && look.can_be_name() && (of_meter || is_of_event);
        }
    ));
}

ColumnGuess guess_start(const ColumnProfiles& columns) {
    return guess_time(columns, words("start"), words("time"), words("end"));
}

ColumnGuess guess_end(const ColumnProfiles& columns) {
    return guess_time(columns, words("end"), {}, {});
}

ColumnGuess guess_region(const ColumnProfiles& columns) {
    const auto found = find_like(columns, words("district"), [](const ColumnProfile& look) {
        const auto known = std::ranges::count_if(look.values, [](const std::string& value) {
            return find_region(value).has_value();
        });
        return known > 0 && 10 * known >= 9 * std::ssize(look.values);
    });
    return {first_of(found).columns, found.size() == 1};
}

ColumnGuess guess_station(const ColumnProfiles& columns) {
    return first_of(find_like(columns, words("station"), [](const ColumnProfile& look) {
        return !look.is_number() && !look.is_time() && !look.is_date();
    }));
}

ColumnGuess guess_point(const ColumnProfiles& columns, std::string_view when) {
    const auto fits = [&](const ColumnProfile& look) {
        return look.is_number() && has_word(look.name, words(when));
    };
    const auto north = find_like(columns, words("latitude"), fits);
    const auto east = find_like(columns, words("longitude"), fits);
    return north.empty() || east.empty() ? ColumnGuess{} : ColumnGuess{{north[0], east[0]}};
}

ColumnGuess guess_grid(const ColumnProfiles& columns) {
    const auto found = std::ranges::find_if(columns, [](const ColumnProfile& look) {
        return !look.is_number() && !find_region(look.example) && !find_grid(look.example).empty();
    });
    return found == columns.end() ? ColumnGuess{} : ColumnGuess{{&*found}};
}

const ColumnProfile* guess_registers(const ColumnProfiles& columns) {
    constexpr std::size_t registers_max = 10;
    const auto found = std::ranges::find_if(columns, [](const ColumnProfile& column) {
        return column.values.size() > 1 && column.values.size() <= registers_max &&
               std::ranges::all_of(column.values, [](const std::string& value) {
                   return has_word(value, words("register of a tariff"));
               });
    });
    return found == columns.end() ? nullptr : &*found;
}

GateGuess guess_gates(const ColumnProfiles& columns) {
    constexpr std::size_t max_words = 8;  // other kinds of rows can stand between them
    for (const ColumnProfile& column : columns) {
        GateGuess guess{.column = &column};
        for (const std::string& value : column.values) {
            const auto says = [&](const char* list) { return matches_word(value, words(list)); };
            if (says("entry") != says("exit")) {
                (says("entry") ? guess.entry : guess.exit).push_back(value);
            }
        }
        if (column.values.size() <= max_words && !guess.entry.empty() && !guess.exit.empty()) {
            return guess;
        }
    }
    return {};
}

std::string step_in(const ColumnProfile& column) {
    table::TimeColumn times;
    const auto text_of_time = [&](const std::string& value) {
        return column.is_clock() ? "2026-01-01 " + value : value;
    };
    for (const std::string& value : column.values) {
        times.see(text_of_time(value), 1);
    }
    std::vector<TimeS> minutes;
    times.settle({}, table::DateOrder::day_first);
    for (const std::string& value : column.values) {
        if (const auto moment = times.read(text_of_time(value))) {
            constexpr TimeS day_minutes = 24 * 60;
            minutes.push_back(
                moment->instant ? *moment->instant / 60
                                : day_minutes * day_from_civil(moment->date) + 60 * moment->hour +
                                      moment->minute
            );
        }
    }
    std::ranges::sort(minutes);
    TimeS step = 0;
    for (std::size_t i = 1; i < minutes.size(); ++i) {
        const TimeS next = minutes[i] - minutes[i - 1];
        step = next > 0 && (step == 0 || next < step) ? next : step;
    }
    return step == 0 ? "" : fmt::format("{}m", step);
}

bool names_register(std::string_view name) {
    return has_word(name, words("register"));
}

bool names_consumption(std::string_view name) {
    return has_word(name, words("consumption"));
}

bool names_utc(std::string_view name) {
    return has_word(name, words("utc"));
}

bool names_last_year(std::string_view name) {
    return has_word(name, words("last year"));
}

bool compares_with_last_year(const ledger::Methodology& methodology) {
    return std::ranges::any_of(methodology.inputs, [](const ledger::Input& input) {
        return names_last_year(input.name);
    });
}

InputGuess guess_input(const ColumnProfiles& columns, const ledger::Input& input) {
    const std::string wanted = input.unit.text();
    const std::string name = input.name.substr(0, input.name.find('_'));
    Words likely{{name, table::name_key(name)}};
    if (const char* const list = wanted == "m"    ? "distance"
                                 : wanted == "Wh" ? "energy"
                                 : wanted == "g"  ? "mass"
                                                  : nullptr) {
        likely.insert(likely.end(), words(list).begin(), words(list).end());
    }
    const bool of_last_year = names_last_year(input.name);
    const auto is_possible = [&](const ColumnProfile& column) {
        return column.is_number() && names_last_year(column.name) == of_last_year &&
               !has_word(column.name, words("other sum")) &&
               !has_word(column.name, words("went back"));
    };
    const auto found = find_like(columns, likely, is_possible);
    if (found.empty()) {
        return {};
    }
    const auto total = std::ranges::find_if(found, [](const ColumnProfile* column) {
        return has_word(column->name, words("total"));
    });
    const ColumnProfile* const column = total == found.end() ? found.front() : *total;
    InputGuess guess{
        .number = {{column}},
        .unit = unit_in(column->name, wanted),
        .unit_column = nullptr,
    };
    for (const ColumnProfile& other : columns) {
        const bool is_unit = !other.values.empty() &&
                             std::ranges::all_of(other.values, [&](const std::string& value) {
                                 return ratio_of(value, wanted) || ratio_of_power(value, wanted, 1);
                             });
        guess.unit_column = is_unit && guess.unit.empty() ? &other : guess.unit_column;
        // A total has the others in it already.
        const bool belongs = has_word(column->name, words("tariff"))
                                 ? has_word(other.name, words("tariff"))
                                 : !guess.unit.empty() && unit_in(other.name, wanted) == guess.unit;
        if (&other != column && total == found.end() && is_possible(other) && belongs) {
            guess.number.columns.push_back(&other);
        }
    }
    return guess;
}

}  // namespace tanji::tools
