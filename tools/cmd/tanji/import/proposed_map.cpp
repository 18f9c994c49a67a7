#include "tools/cmd/tanji/import/proposed_map.h"

#include "tools/lib/base/format.h"
#include "tools/lib/rides/names.h"
#include "tools/lib/rides/plausibility.h"
#include "tools/lib/rides/record_maker.h"
#include "tools/lib/rides/row_filter.h"
#include "tools/lib/rides/table_map.h"
#include "tools/lib/table/encoding.h"
#include "tools/lib/table/table_finder.h"

#include <algorithm>
#include <array>
#include <utility>

namespace tanji::tools {

namespace {

using Answer = ProposedLine::Answer;
using Texts = std::vector<std::string>;

constexpr std::size_t example_bytes = 40;
// The section of the questions that only lead to other lines, and are not saved.
constexpr const char* unsaved = "dialog";

// What a line says, in the map and as a question, by its key. Lines without a question are asked
// with what they are about.
struct LineWords {
    std::string_view key;
    std::string_view about;
    std::string_view question = {};
};
constexpr auto line_words = std::to_array<LineWords>({
    {"region",
     "where it took place, such as 440300",
     "Where did it take place? Type a city such as Shenzhen, or its code 440300"},
    {"operator",
     "who runs the service, with the same name in every file",
     "Who runs the service? Everybody who reports the same rides has to write the same name"},
    {"zone",
     "the time zone of the file",
     "In which time zone are the times? Type a name such as Asia/Shanghai, or +08:00"},
    {"lasts", "how long a row lasts", "How long does a row last? Type a time such as 30m, 1h or 1d"
    },
    {"account",
     "whose act it is",
     "Which column says whose act it is? Type 0 if the whole file belongs to one person or "
     "household"},
    {"number",
     "the number that the operator gave it",
     "Which column has the number that the operator gave it? Without one, type several columns "
     "that together stand for one event"},
    {"start",
     "when it began",
     "Which column says when it began? Type two if the date and the time of day are apart"},
    {"end",
     "when it ended",
     "Which column says when it ended? Type two if the date and the time of day are apart"},
    {"last_minute", "its last minute, as in 00:00 to 00:14"},
    {"marks",
     "what the time of a row marks",
     "Is the time of a row the start or the end of its interval?"},
    {"dates",
     "the order of day, month and year",
     "Do the dates begin with the day, the month or the year?"},
    {"day_starts",
     "when the operating day begins",
     "When does the operating day begin? Earlier times belong to the next date. Type a time such "
     "as 04:00, or 00:00 for calendar dates"},
    {"ratio",
     "the transformer ratio",
     "Type 1 to multiply the numbers by this transformer ratio, or 2 if they include it"},
    {"fare", "the fare"},
    {"stations",
     "the stations of entry and exit",
     "Which two columns have the stations of entry and exit? A ride between equal stations does "
     "not count"},
    {"cells",
     "what was used since the row before, or what the meter shows",
     "What do the numbers say: what was used since the row before, or what the meter shows?"},
    {"registers", "the register of a row, such as peak or valley"},
    {"entry", "its word for an entry"},
    {"exit", "its word for an exit"},
    {"from", "the station of the entry"},
    {"to", "the station of the exit"},
    {"table", "your list of neighbouring stations, with the columns from, to and km"},
    {"unit_column", "the unit of each row"},
    {"filter",
     "leave out further rows",
     "Should further rows be left out, such as those of other operators, modes or meters? Type 1 "
     "for no, or 2 to filter by a column"},
    {"filter_column", "the column to filter by", "Which column shows whether a row counts?"},
});

LineWords words_for(std::string_view section, std::string_view key) {
    const bool is_column = section == "only" || section == "except" ||
                           section == "digits" ||  // the key is its name
                           (section == "columns" && key == "region");
    const auto* const found = std::ranges::find(line_words, key, &LineWords::key);
    return is_column || found == line_words.end() ? LineWords{} : *found;
}

Texts one_or_none(const std::string& text) {
    return text.empty() ? Texts{} : Texts{text};
}

ProposedLine open_line(
    const std::string& section, const std::string& key, Answer answer, const Message& about = {}
) {
    return {
        .section = section,
        .key = key,
        .values = {},
        .answer = answer,
        .about = about.empty() ? look_up(words_for(section, key).about) : about
    };
}

ProposedLine point_line(const std::string& section, const std::string& key) {
    ProposedLine line = open_line(
        section,
        key,
        Answer::column,
        key == "from" ? tr("latitude and longitude of the start")
                      : tr("latitude and longitude of the end")
    );
    line.is_point = true;
    return line;
}

// Null if the map has no such line.
template <typename Map>
auto* find_line(Map& map, std::string_view section, std::string_view key) {
    const auto found =
        std::ranges::find_if(map, [&](const ProposedLine& line) { return line.is(section, key); });
    return found == map.end() ? nullptr : &*found;
}

bool heading_has(const ColumnProfile& column, std::string_view list) {
    return table::has_word(column.name, table::words(list));
}

std::string short_example(const std::string& cell) {
    std::string example(utf8_prefix(cell, example_bytes));
    std::ranges::replace_if(example, [](unsigned char c) { return c < ' '; }, ' ');
    return example;
}

class Proposal {
public:
    Proposal(
        const ledger::Methodology& methodology, const ColumnProfiles& columns, WeakGuesses weak
    )
        : methodology_(methodology),
          columns_(columns),
          asks_(weak == WeakGuesses::asked) {}

    // The lines that follow from no others.
    ProposedMap draft(const GateGuess& gates) {
        gates_ = gates;
        start_ = guess_start(columns_);
        end_ = guess_end(columns_);
        if (gates_.column != nullptr) {
            start_ = end_ = start_.columns.empty() ? end_ : start_;
        }
        // The `Time` of a trip beside its `Date` can be a duration.
        start_.is_doubtful |= !is_meter() && !start_.is_sure && start_.columns.size() == 2;
        // A trip begins with its departure, but a stay at a charger ends with it.
        const auto is_distance = [](const ledger::Input& input) {
            return input.unit.text() == "m";
        };
        if (!start_.columns.empty() && table::folded(start_.columns[0]->name).contains("depart") &&
            std::ranges::none_of(methodology_.inputs, is_distance)) {
            if (!end_.columns.empty() && table::folded(end_.columns[0]->name).contains("arriv")) {
                std::swap(start_, end_);
            }
            start_.is_doubtful = end_.is_doubtful = true;
        }
        add_top();
        if (gates_.column != nullptr) {
            add_gates();  // first, because the layout decides what else is asked
        }
        add_columns();
        for (const ledger::Input& input : methodology_.inputs) {
            add_input(input);
        }
        if (is_meter()) {
            add_meter();
        }
        for (const ledger::Key& key : methodology_.keys) {
            const ColumnGuess grid = guess_grid(columns_);
            if (!is_grid_key(key)) {
                add_choice("keys." + key.name, "value", {}, key.values).about =
                    look_up(key.meaning);
            } else if (!grid.columns.empty()) {
                add("keys." + key.name, "column", grid).about = look_up(key.meaning);
            }
        }
        add_extras();
        return std::exchange(map_, {});
    }

    // Drafts the dependent lines, and merges them into the map. Answers whose basis is unchanged
    // stay.
    void revise(ProposedMap& map) {
        if (find_line(map, "gates", "entry") != nullptr &&
            find_line(map, "gates", "column") == nullptr) {
            redraft_without_gates(map);
        }
        follow_names(map);
        follow_times(map);
        for (const ledger::Input& input : methodology_.inputs) {
            if (const ProposedLine* const line = find_line(map, "inputs." + input.name, "column")) {
                follow_input(*line, input);
            }
        }
        if (asks_) {
            add_chosen_filter(map);
            offer_filter(map);
        }
        std::erase_if(map, [&](const ProposedLine& line) {
            const ProposedLine* const drafted = find_line(map_, line.section, line.key);
            return line.basis && (drafted == nullptr || drafted->basis != line.basis);
        });
        for (const ProposedLine& line : map_) {
            if (find_line(map, line.section, line.key) == nullptr) {
                const auto last = std::ranges::find(
                    map.rbegin(), map.rend(), line.section, &ProposedLine::section
                );
                map.insert(last == map.rend() ? map.end() : last.base(), line);
            }
        }
        const auto is_unsaved = [](const ProposedLine& line) { return line.section == unsaved; };
        ProposedMap asked_last;
        std::ranges::copy_if(map, std::back_inserter(asked_last), is_unsaved);
        std::erase_if(map, is_unsaved);
        map.insert(map.end(), asked_last.begin(), asked_last.end());
    }

private:
    bool is_meter() const {
        return methodology_.by_interval && !compares_with_last_year(methodology_);
    }
    const ColumnProfile& column_of(const std::string& name) const {
        return *std::ranges::find(columns_, name, &ColumnProfile::name);
    }
    // The guess, unless the user will be asked.
    Texts unless_asked(bool is_doubtful, const std::string& guess) const {
        return asks_ && is_doubtful ? Texts{} : one_or_none(guess);
    }

    ProposedLine& add(
        const std::string& section, const std::string& key, Texts values, bool guess
    ) {
        ProposedLine& line = map_.emplace_back(open_line(section, key, Answer::text));
        line.values = std::move(values);
        line.is_guess = guess;
        line.basis = basis_;
        return line;
    }
    ProposedLine& add(
        const std::string& section, const std::string& key, const ColumnGuess& guess
    ) {
        ProposedLine& line = add(section, key, {}, !guess.is_sure);
        line.answer = Answer::column;
        Texts& names = asks_ && guess.is_doubtful ? line.candidates : line.values;
        std::ranges::transform(guess.columns, std::back_inserter(names), &ColumnProfile::name);
        return line;
    }
    ProposedLine& add_choice(
        const std::string& section, const std::string& key, Texts values, const Texts& words
    ) {
        ProposedLine& line = add(section, key, std::move(values), true);
        line.answer = Answer::word;
        line.words = words;
        return line;
    }

    void add_top() {
        const Texts& regions = methodology_.regions;
        add("", "methodology", {methodology_.ref}, false);
        // The grid follows from the place, which people know better than the name of their grid.
        const bool needs_region = std::ranges::any_of(methodology_.keys, is_grid_key) &&
                                  guess_grid(columns_).columns.empty() &&
                                  guess_region(columns_).columns.empty();
        const bool is_known = regions.size() == 1 && !needs_region;
        add("", "region", is_known ? regions : Texts{}, !is_known);
        if (has_operator(methodology_.kind)) {
            add("", "operator", {}, true);
        }
        // The days of a meter need a place.
        const ColumnProfile* const clock =
            methodology_.by_interval || start_.columns.empty() ? nullptr : start_.columns.back();
        const std::string zone = clock == nullptr         ? ""
                                 : clock->is_unix_time()  ? "unix"
                                 : names_utc(clock->name) ? "UTC"
                                                          : "";
        constexpr int chinese_minutes = 480;
        const bool is_chinese = methodology_.utc_offset_minutes == chinese_minutes;
        const std::string usual = zone.empty() && is_chinese ? "Asia/Shanghai" : zone;
        // Japanese writes these words differently.
        const auto is_chinese_time = [](const std::string& name) {
            return name.contains("时") || name.contains("日期");
        };
        const bool may_be_foreign =
            std::ranges::none_of(columns_, is_chinese_time, &ColumnProfile::name) ||
            std::ranges::any_of(columns_, names_utc, &ColumnProfile::name);
        add("",
            "zone",
            unless_asked(zone.empty() ? may_be_foreign : start_.is_doubtful, usual),
            zone.empty())
            .usual = usual;
        if (asks_ && start_.is_doubtful && hours() == nullptr) {
            return;  // how long a row lasts depends on the answer
        }
        // Readings of a meter follow one another, and have the time of their start or of their end.
        const bool has_both = !start_.columns.empty() && !end_.columns.empty();
        const bool is_whole_day =
            end_.columns.empty() && start_.columns.size() == 1 && start_.columns[0]->is_date();
        const std::string step = methodology_.by_interval && !has_both ? step_of_rows() : "";
        if (is_whole_day || !step.empty()) {
            add("", "lasts", {is_whole_day ? "1d" : step}, true);
        }
        has_start_ = !start_.columns.empty() || hours() != nullptr || step.empty();
        has_end_ = !is_whole_day && (step.empty() || !has_start_);
    }

    // The column of a table that had one for each hour.
    const ColumnProfile* hours() const {
        const auto found = std::ranges::find(columns_, table::hour_column, &ColumnProfile::name);
        return found == columns_.end() ? nullptr : &*found;
    }
    std::string step_of_rows() const {
        const ColumnGuess& time = start_.columns.empty() ? end_ : start_;
        return hours() != nullptr     ? step_in(*hours())
               : time.columns.empty() ? ""
                                      : step_in(*time.columns.back());
    }

    void add_gates() {
        // On a bus, "in" and "out" can be directions, and rows with other words can be whole rides.
        const bool is_clear =
            methodology_.kind == "metro.exit" &&
            gates_.column->statuses.size() == gates_.entry.size() + gates_.exit.size();
        const ColumnGuess guess{.columns = {gates_.column}, .is_doubtful = !is_clear};
        add("gates", "column", guess).about = tr("entry or exit");
        add("gates", "entry", gates_.entry, true);
        add("gates", "exit", gates_.exit, true);
    }

    void redraft_without_gates(ProposedMap& map) {
        const ProposedMap old = std::exchange(map, draft({}));
        for (ProposedLine& line : map) {
            if (const ProposedLine* const answered = find_line(old, line.section, line.key);
                answered != nullptr && line.section.empty()) {
                line = *answered;
            }
        }
    }

    void add_columns() {
        const ColumnGuess person = guess_person(columns_);
        add("columns", "account", person);
        ColumnGuess number = guess_number(columns_, methodology_.by_interval);
        const bool is_code = !number.columns.empty() &&
                             table::has_word(number.columns[0]->name, table::words("code"));
        const bool is_missing = number.columns.empty() && !methodology_.by_interval &&
                                !person.columns.empty() && !start_.columns.empty();
        if (is_missing || (gates_.column != nullptr && !is_code)) {
            // A person begins one ride at a time.
            number.columns = person.columns;
            number.is_doubtful = person.columns.empty() || person.is_doubtful ||
                                 start_.is_doubtful ||
                                 std::ranges::all_of(start_.columns, &ColumnProfile::is_date);
            std::ranges::copy(start_.columns, std::back_inserter(number.columns));
        }
        ProposedLine& line = add("columns", "number", number);
        line.is_meter = methodology_.by_interval;
        line.about = line.is_meter ? tr("the number of the meter") : line.about;
        if (hours() != nullptr) {
            start_.columns.resize(std::min<std::size_t>(start_.columns.size(), 1));
            start_.columns.push_back(hours());
            start_.is_doubtful |= start_.columns.size() < 2;
        }
        if (has_start_) {
            add("columns", "start", start_);
        }
        if (has_end_) {
            add("columns", "end", end_);
        }
        if (const ColumnGuess region = guess_region(columns_); !region.columns.empty()) {
            add("columns", "region", region).about = tr("the district or city of the row");
        }
    }

    void add_meter() {
        registers_ = guess_registers(columns_);
        if (registers_ != nullptr) {
            add("meter", "registers", ColumnGuess{{registers_}}).advice = tr("; they are added up");
        }
        const auto ratio = std::ranges::find_if(columns_, [](const ColumnProfile& column) {
            return heading_has(column, "transformer ratio");
        });
        if (asks_ && ratio != columns_.end()) {
            add_choice("meter", "ratio", {}, {ratio->name, ""});
        }
    }

    void add_input(const ledger::Input& input) {
        const std::string section = "inputs." + input.name;
        if (methodology_.by_interval && input.name.starts_with("baseline")) {
            add(section, "mean_before", {"7d"}, false).about = look_up(input.meaning);
            return;
        }
        const InputGuess guess = guess_input(columns_, input);
        const bool has_number = asks_ ? !guess.candidates.empty() : guess.is_named;
        if (!has_number && input.unit.text() == "m" && add_places(section)) {
            return;
        }
        ProposedLine& line = add(section, "column", guess.number);
        line.about = look_up(input.meaning);
        line.candidates = guess.candidates;
        if (line.values.size() > 1 || (line.is_open() && line.candidates.size() > 1)) {
            line.advice = tr("; several columns are added up");
        }
    }

    // The coordinates or stations that give a distance. False if the table has none.
    bool add_places(const std::string& section) {
        const bool has_gates = gates_.column != nullptr;
        const ColumnGuess from = guess_point(columns_, "start");
        const ColumnGuess to = guess_point(columns_, "end");
        if (!has_gates && !from.columns.empty() && !to.columns.empty()) {
            for (const auto& [key, columns] : {std::pair("from", from), {"to", to}}) {
                ProposedLine& point = add(section, key, columns);
                point.about = point_line(section, key).about;
                point.is_point = true;
            }
            return true;
        }
        const ColumnGuess entry = guess_station(columns_, has_gates ? "station" : "start");
        const ColumnGuess exit = guess_station(columns_, has_gates ? "station" : "end");
        if (!has_gates && (entry.columns.empty() || exit.columns.empty())) {
            return false;
        }
        add(section, "from", entry);
        add(section, "to", exit);
        add(section, "table", unless_asked(true, "distances.csv"), true).usual = "distances.csv";
        return true;
    }

    void follow_input(const ProposedLine& line, const ledger::Input& input) {
        basis_ = line.values;
        const ColumnProfile none;
        const ColumnProfile& column = line.is_open() ? none : column_of(line.values.front());
        const std::string wanted = input.unit.text();
        const std::string named = unit_in(column.name, wanted);
        ColumnGuess units = guess_unit_column(columns_, wanted);
        if (!asks_ && units.is_doubtful) {
            units.columns.resize(1);
        }
        if (input.name.starts_with("peak_hour")) {  // kW would be multiplied by 24 hours
            add_choice(line.section, "unit", {}, {"Wh", "kWh"}).about =
                tr("Wh for a capacity in W, or kWh for one in kW");
        } else if (named.empty() && !units.columns.empty()) {
            add(line.section, "unit_column", units);
        } else {
            const bool may_be_scaled = column.name.contains('0') || column.name.contains("万");
            ProposedLine& unit =
                add(line.section, "unit", unless_asked(may_be_scaled, named), named.empty());
            unit.units = units_for(wanted);
            unit.about = tr("one of {}", unit.units);
        }
        if (asks_ && has_open_commas(column)) {
            add_choice("", "decimal", {}, {".", ","}).about =
                tr("the decimal sign: a point if 1,480 is more than a thousand");
        }
        if (is_meter() && find_line(map_, "meter", "cells") == nullptr) {
            const bool is_use = names_consumption(column.name);
            const bool is_register = names_register(column.name) || (column.counts_on() && !is_use);
            const bool is_clear =
                is_register ? names_register(column.name) && column.counts_on()
                            : is_use && !column.counts_on() && !heading_has(column, "cumulative");
            add_choice(
                "meter",
                "cells",
                unless_asked(!is_clear, is_register ? "register" : "consumption"),
                {"consumption", "register"}
            );
        }
    }

    void follow_times(ProposedMap& map) {
        std::vector<ProposedLine*> times;
        for (const char* const key : {"start", "end", "last_minute"}) {
            if (ProposedLine* const line = find_line(map, "columns", key);
                line != nullptr && !line->is_open()) {
                times.push_back(line);
                follow_time(line->values);
            }
        }
        const auto clock_of = [&](std::size_t i) -> const ColumnProfile& {
            return column_of(times[i]->values.back());
        };
        const auto rename = [&](const std::string& key) {
            times.back()->key = key;
            times.back()->about = look_up(words_for("columns", key).about);
        };
        const ProposedLine* const duration = find_line(map, "columns", "lasts");
        const ProposedLine* const lasts =
            duration != nullptr ? duration : find_line(map, "", "lasts");
        if (is_meter() && times.size() == 2) {
            rename(
                has_last_minutes(clock_of(1)) && !has_last_minutes(clock_of(0)) ? "last_minute"
                                                                                : "end"
            );
            if (clock_of(0).is_date() && !clock_of(0).is_time()) {
                add("", "lasts", {"1d"}, true);  // allows dates without a time of day
            }
        } else if (is_meter() && asks_ && times.size() == 1 && lasts != nullptr &&
                   !lasts->is_open() && lasts->values != Texts{"1d"} && hours() == nullptr &&
                   !heading_has(clock_of(0), "start")) {
            const bool is_end = times[0]->key == "end";
            add_choice("", "marks", is_end ? Texts{"end"} : Texts{}, {"start", "end"});
            if (const ProposedLine* const marks = find_line(map, "", "marks");
                marks != nullptr && !marks->is_open()) {
                rename(marks->values.front());
            }
        }
        if (duration != nullptr && !duration->is_open()) {
            follow_duration(column_of(duration->values.front()));
        }
    }

    void follow_duration(const ColumnProfile& column) {
        basis_ = Texts{column.name};
        if (column.numbers > 0) {
            add_choice("", "lasts", {}, {"1s", "1m", "1h"}).about = tr("the unit of the duration");
        }
        if (std::ranges::any_of(column.values, [](const std::string& value) {
                return std::ranges::count(value, ':') == 1;
            })) {
            add_choice("digits", column.name, {}, {"4", "6"}).about =
                tr("the digits of a duration: 4 if 12:30 is hh:mm, 6 if it is (hh:)mm:ss");
        }
    }

    // `names` has a date, and perhaps a time of day.
    void follow_time(const Texts& names) {
        basis_ = names;
        const ColumnProfile& date = column_of(names.front());
        const ColumnProfile& clock = column_of(names.back());
        // With four-digit years, an import settles the order from all rows, or asks itself.
        if (const Texts orders = open_date_orders(date); orders.size() > (asks_ ? 0U : 2U)) {
            add_choice("", "dates", {}, orders);
        } else if (asks_ && date.seems_swapped) {
            add_choice("", "dates", {}, {"year-first", "swapped"}).about = tr(
                "the dates jump by months from row to row: swapped if a spreadsheet has exchanged "
                "day and month, year-first if they are right"
            );
        }
        if (names.size() == 2 && heading_has(date, "operating day")) {
            add("", "day_starts", {}, true);
        }
        if (names.size() == 2 && clock.is_number()) {
            add_choice("digits", clock.name, {}, {"2", "4", "6"}).about =
                tr("the digits of a time of day: 2 for hh, 4 for hhmm, 6 for hhmmss");
        }
    }

    // Whether the column may tell rows that count from cancelled ones, or from other activities.
    bool may_select_rows(const ColumnProfile& column) const {
        const auto any_value = [&](const auto& test) {
            return std::ranges::any_of(column.statuses, test);
        };
        const bool travels = is_journey(methodology_.kind);
        if (is_mode_column(column.name)) {
            return travels;
        }
        constexpr std::size_t statuses_max = 20;
        if (column.statuses.size() <= statuses_max &&
            (is_status_column(column.name) || any_value(is_cancelled))) {
            return true;
        }
        if (heading_has(column, "station") || &column == registers_) {
            return false;
        }
        const auto is_own = [&](const std::string& value) {
            return is_mode_of(methodology_.kind, value);
        };
        const auto is_other = [&](const std::string& value) {
            const auto says = [&](const char* list) {
                return table::matches_word(value, table::words(list));
            };
            constexpr std::array modes{
                "metro rides",
                "bus rides",
                "bicycle rides",
                "walks",
                "car rides",
                "other activities"
            };
            return travels ? !is_own(value) && std::ranges::any_of(modes, says)
                           : asks_ && is_meter() &&
                                 (says("other supplies") || says("went back") ||
                                  names_generation(value));
        };
        const bool may_differ = any_value(is_own) || heading_has(column, "cancelled") ||
                                table::matches_word(column.name, table::words("kind of row"));
        return any_value(is_other) || (asks_ && may_differ && column.statuses.size() > 1);
    }

    // Whether the rows with this word are left out: estimated readings, and the registers that do
    // not belong to the sum.
    bool is_unwanted(const ColumnProfile& column, const std::string& value) const {
        const bool is_other_register =
            &column == registers_ && (table::has_word(value, table::words("went back")) ||
                                      table::has_word(value, table::words("total")));
        return is_other_register ||
               (methodology_.by_interval && table::matches_word(value, table::words("estimated")));
    }

    void add_extras() {
        for (const ColumnProfile& column : columns_) {
            // Only the user knows which of several values count.
            const Texts statuses(column.statuses.begin(), column.statuses.end());
            if (!statuses.empty() && statuses != Texts{""} && &column != gates_.column &&
                may_select_rows(column)) {
                const bool is_clear =
                    statuses.size() == 1 &&
                    (is_status_column(column.name) ? !is_cancelled(statuses[0])
                                                   : is_mode_of(methodology_.kind, statuses[0]));
                add_choice("only", column.name, is_clear ? statuses : Texts{}, statuses).about =
                    tr("the values that count");
                continue;
            }
            Texts unwanted;
            std::ranges::copy_if(
                column.values,
                std::back_inserter(unwanted),
                [&](const std::string& value) { return is_unwanted(column, value); }
            );
            if (!unwanted.empty()) {
                add("except", column.name, std::move(unwanted), true).about = tr("not counted");
            }
        }
    }

    // Replaces the choice of a column by the question about its values.
    void add_chosen_filter(ProposedMap& map) const {
        const ProposedLine* const chosen = find_line(map, unsaved, "filter_column");
        if (chosen == nullptr || chosen->is_open()) {
            return;
        }
        const ColumnProfile& column = column_of(chosen->values.front());
        std::erase_if(map, [&](const ProposedLine& line) {
            return line.section == unsaved || line.is("only", column.name);
        });
        const Answer answer = column.statuses.empty() ? Answer::text : Answer::word;
        map.push_back(open_line("only", column.name, answer, tr("the values that count")));
        map.back().words.assign(column.statuses.begin(), column.statuses.end());
    }

    // No list of words knows every column that matters, so the user is asked whenever an unused
    // column sorts the rows into groups.
    void offer_filter(const ProposedMap& map) {
        Texts groupings;
        for (const ColumnProfile& column : columns_) {
            const auto uses = [&](const ProposedLine& line) {
                return line.is("only", column.name) ||
                       (line.answer == Answer::column &&
                        std::ranges::count(line.values, column.name) > 0);
            };
            const bool has_groups =
                column.statuses.size() > 1 &&
                (std::ssize(column.values) < column.filled || column.statuses.contains(""));
            const bool is_measure = column.is_number() && column.example.contains('.');
            if (has_groups && column.can_be_name() && !is_measure && !may_select_rows(column) &&
                std::ranges::none_of(map, uses)) {
                groupings.push_back(column.name);
            }
        }
        basis_ = groupings;
        add_choice(unsaved, "filter", unless_asked(!groupings.empty(), "no"), {"no", "yes"})
            .is_guess = false;
        if (const ProposedLine* const wish = find_line(map, unsaved, "filter");
            wish != nullptr && wish->values == Texts{"yes"}) {
            add(unsaved, "filter_column", ColumnGuess{}).candidates = groupings;
        }
    }

    void follow_names(const ProposedMap& map) {
        basis_ = Texts{};
        for (const ColumnProfile& column : columns_) {
            const bool is_name = std::ranges::any_of(map, [&](const ProposedLine& line) {
                return line.section == "columns" &&
                       std::ranges::count(line.values, column.name) > 0;
            });
            if (column.digits > 0 && is_name) {
                add("digits", column.name, {std::to_string(column.digits)}, false).about =
                    tr("the sheet shows zeros in front");
            }
        }
    }

    const ledger::Methodology& methodology_;
    const ColumnProfiles& columns_;
    bool asks_;
    std::optional<Texts> basis_;  // of the lines that are being added
    GateGuess gates_;
    const ColumnProfile* registers_ = nullptr;
    ColumnGuess start_;
    ColumnGuess end_;
    bool has_start_ = true;
    bool has_end_ = true;
    ProposedMap map_;
};

std::string toml_text(std::string_view text) {
    std::string safe = "\"";
    for (const char c : text) {
        safe += c == '"' || c == '\\' ? "\\" : "";
        safe += static_cast<unsigned char>(c) < 0x20 ? ' ' : c;
    }
    return safe + '"';
}

std::string toml_key(const std::string& key) {
    const bool is_bare =
        std::ranges::all_of(key, [](char c) { return (c >= 'a' && c <= 'z') || c == '_'; });
    return is_bare ? key : toml_text(key);
}

std::string toml_value(const std::vector<std::string>& values) {
    std::string text;
    for (const std::string& value : values) {
        text += (text.empty() ? "" : ", ") + toml_text(value);
    }
    return values.size() > 1 ? '[' + text + ']' : text.empty() ? "\"\"" : text;
}

std::string line_text(const ProposedLine& line, const ColumnProfiles& columns) {
    std::string about = (line.about + line.advice).english;
    if (const std::string example =
            line.answer == ProposedLine::Answer::column ? example_in(columns, line.values) : "";
        !example.empty()) {
        about += ", such as " + toml_text(example);
    }
    const Texts& choices = line.answer == Answer::column ? line.candidates : line.words;
    const bool is_contested = line.is_guess && line.candidates.size() > line.values.size();
    about += !choices.empty() && (line.is_filter() || line.is_open() || is_contested)
                 ? ", out of " + toml_value(choices)
                 : "";
    return fmt::format(
        "{} = {}{}{}{}\n",
        toml_key(line.key),
        line.section == "digits"             ? line.values.at(0)
        : line.is_filter() && line.is_open() ? "[]"
                                             : toml_value(line.values),
        about.empty() ? "" : "  # ",
        line.is_guess ? "? " : "",
        about
    );
}

}  // namespace

Message question_about(const ProposedLine& line) {
    if (line.is("gates", "column")) {
        return tr(
            "Does a ride have two rows? Then type the column that says entry or exit, otherwise 0"
        );
    }
    if (line.is_filter() && line.answer == Answer::text) {
        return tr("Which value of {} counts? Type it as the file has it", line.key);
    }
    if (line.is_filter()) {
        return tr(
            "Which values of {} count? Type their numbers, or 0 if this column does not matter",
            line.key
        );
    }
    if (line.is_meter) {
        return line.answer == Answer::text ? tr("Which number does the meter have?")
                                           : tr("Which column has the number of the meter? Type 0 "
                                                "if the whole file is of one meter");
    }
    if (line.is_point) {
        return tr("Which two columns have the {}? Type the latitude first", line.about);
    }
    if (line.is("", "account")) {
        return tr("Which name or number does that person or household have with you?");
    }
    if (line.is("", "lasts") && line.answer == Answer::word) {
        return tr("What is the unit of the duration?");
    }
    if (line.key == "column" && !line.advice.empty()) {
        return tr("Which column is this: {}? Type several to add them up", line.about);
    }
    const LineWords words = words_for(line.section, line.key);
    const bool is_usual = line.about.empty() || line.about.english == words.about;
    return is_usual && !words.question.empty() ? look_up(words.question)
           : !line.units.empty()               ? tr("In which unit is it, one of {}?", line.units)
           : line.answer == Answer::column
               ? tr("Which column is this: {}?", line.about + line.advice)
               : tr("What is this: {}?", line.about);
}

ProposedMap propose_map(
    const ledger::Methodology& methodology, const ColumnProfiles& columns, WeakGuesses weak
) {
    Proposal proposal(methodology, columns, weak);
    ProposedMap map = proposal.draft(methodology.by_interval ? GateGuess{} : guess_gates(columns));
    proposal.revise(map);
    return map;
}

void revise_map(
    ProposedMap& map, const ledger::Methodology& methodology, const ColumnProfiles& columns
) {
    Proposal(methodology, columns, WeakGuesses::asked).revise(map);
}

std::vector<LineAlternative> alternatives_to(
    const ProposedLine& line, const ProposedMap& map, const ledger::Methodology& methodology
) {
    const std::string& section = line.section;
    if (line.is_filter() || section == "except" || line.is("columns", "region") ||
        line.is("meter", "registers")) {
        return {{tr("Ignore this column"), {}}};
    }
    if (line.is("gates", "column")) {
        return {{tr("Each row is a whole ride"), {}}};
    }
    if (line.is("columns", "stations")) {
        return {{tr("The file has no stations"), {}}};
    }
    if (line.is("columns", "account")) {
        return {
            {tr("The whole file belongs to one person or household"),
             {open_line(
                 "", "account", Answer::text, tr("the person or household of the whole file")
             )}}
        };
    }
    if (line.is_meter && section == "columns") {
        ProposedLine number = open_line("", "number", Answer::text, line.about);
        number.is_meter = true;
        return {{tr("The whole file is of one meter"), {number}}};
    }
    const bool has_both = find_line(map, "columns", "start") != nullptr &&
                          find_line(map, "columns", "end") != nullptr &&
                          find_line(map, "gates", "column") == nullptr;
    if ((has_both && (line.is("columns", "start") || line.is("columns", "end"))) ||
        (line.key == "lasts" && !line.basis)) {
        return {
            {line.key == "start" ? tr("The file has only the end, and every row lasts equally long")
                                 : tr("Every row lasts equally long"),
             {open_line("", "lasts", Answer::text)}},
            {tr("A column has the duration"),
             {open_line("columns", "lasts", Answer::column, tr("the duration"))}},
        };
    }
    const auto input = std::ranges::find_if(methodology.inputs, [&](const ledger::Input& each) {
        return section == "inputs." + each.name;
    });
    if (input == methodology.inputs.end() || line.basis) {
        return {};
    }
    const auto column = [&](const char* key, const Message& about = {}) {
        return open_line(section, key, Answer::column, about);
    };
    const auto text = [&](const char* key, const Message& about = {}) {
        return open_line(section, key, Answer::text, about);
    };
    // A fare or a fixed distance would also pay whoever leaves the metro where they entered it.
    const auto with_stations = [&](ProposedMap lines) {
        if (methodology.kind == "metro.exit" && find_line(map, "gates", "column") == nullptr &&
            find_line(map, "columns", "stations") == nullptr) {
            lines.push_back(open_line("columns", "stations", Answer::column));
        }
        return lines;
    };
    const Message fares = tr("your list of fares, with the columns fare and km");
    const Message amount =
        tr("the amount of every row, as a whole number of {}", input->unit.text());
    std::vector<LineAlternative> ways;
    if (input->unit.text() == "m") {
        ways = {
            {tr("The file has only coordinates"),
             {point_line(section, "from"), point_line(section, "to")}},
            {tr("The file has stations, and I have a table of distances"),
             {column("from"), column("to"), text("table")}},
            {tr("The file has fares, and I have a table of distances"),
             with_stations({column("fare"), text("table", fares)})},
        };
    }
    ways.push_back({tr("Every row has the same amount"), with_stations({text("value", amount)})});
    if (line.key != "column") {
        ways.push_back({tr("A column has the amount"), {column("column", look_up(input->meaning))}}
        );
    }
    return ways;
}

void take_alternative(ProposedMap& map, std::size_t line, const LineAlternative& alternative) {
    const ProposedLine old = map.at(line);
    const auto is_replaced = [&](const ProposedLine& each) {
        return each.section == old.section &&
               (each.key == old.key || old.section.starts_with("inputs."));
    };
    const auto place = std::ranges::find_if(map, is_replaced) - map.begin();
    std::erase_if(map, is_replaced);
    map.insert(map.begin() + place, alternative.lines.begin(), alternative.lines.end());
}

std::string samples_of(const ColumnProfile& column) {
    std::string text;
    for (const std::string& sample : column.samples) {
        text += (text.empty() ? "" : " | ") + short_example(sample);
    }
    return text;
}

std::string example_in(const ColumnProfiles& columns, const std::vector<std::string>& names) {
    const auto found = names.empty()
                           ? columns.end()
                           : std::ranges::find(columns, names.back(), &ColumnProfile::name);
    return found == columns.end() ? "" : short_example(found->example);
}

std::string to_map_text(const ProposedMap& map, const ColumnProfiles& columns) {
    const bool any_guess = std::ranges::any_of(map, &ProposedLine::is_guess);
    std::string text = any_guess ? "# Check every line with a ?, then import with --map.\n" : "";
    std::vector<std::string> sections{"", "columns"};  // these come first
    for (const ProposedLine& line : map) {
        if (line.section != unsaved &&
            std::ranges::find(sections, line.section) == sections.end()) {
            sections.push_back(line.section);
        }
    }
    for (const std::string& section : sections) {
        text += section.empty() ? "" : fmt::format("\n[{}]\n", section);
        for (const ProposedLine& line : map) {
            // The answer to `marks` is in the key of the time's line.
            text +=
                line.section == section && !line.is("", "marks") ? line_text(line, columns) : "";
        }
    }
    text += "\n# all columns of the file:";
    for (const ColumnProfile& column : columns) {
        text += ' ' + toml_text(column.name);
    }
    return text + '\n';
}

}  // namespace tanji::tools
