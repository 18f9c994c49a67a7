#include "tools/cmd/tanji/import/proposed_map.h"

#include "tools/lib/rides/names.h"
#include "tools/lib/rides/plausibility.h"
#include "tools/lib/rides/record_maker.h"
#include "tools/lib/rides/row_filter.h"
#include "tools/lib/rides/table_map.h"
#include "tools/lib/table/table_finder.h"

#include <algorithm>
#include <array>

namespace tanji::tools {

namespace {

using Answer = ProposedLine::Answer;
using Texts = std::vector<std::string>;

constexpr std::size_t example_bytes = 40;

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
     "of the times in the file",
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
     "Which column says when it ended? Type two if the date and the time of day are apart, and 0 "
     "if there is none"},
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

class Proposal {
public:
    Proposal(const ledger::Methodology& methodology, const ColumnProfiles& columns)
        : methodology_(methodology),
          columns_(columns) {}

    ProposedMap make() {
        gates_ = methodology_.by_interval ? GateGuess{} : guess_gates(columns_);
        start_ = guess_start(columns_);
        end_ = gates_.column != nullptr ? start_ : guess_end(columns_);
        add_top();
        add_columns();
        if (gates_.column != nullptr) {
            add("gates", "column", ColumnGuess{{gates_.column}}).about = tr("entry or exit");
            add("gates", "entry", gates_.entry, true);
            add("gates", "exit", gates_.exit, true);
        }
        if (methodology_.by_interval && !compares_with_last_year(methodology_)) {
            add_meter();
        }
        for (const ledger::Input& input : methodology_.inputs) {
            add_input(input);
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
        return std::move(map_);
    }

private:
    ProposedLine& add(
        const std::string& section, const std::string& key, Texts values, bool guess
    ) {
        return map_.emplace_back(ProposedLine{
            .section = section,
            .key = key,
            .values = std::move(values),
            .is_guess = guess,
            .about = look_up(words_for(section, key).about),
            .advice = key == "registers" ? tr("; they are added up") : Message()
        });
    }
    ProposedLine& add(
        const std::string& section, const std::string& key, const ColumnGuess& guess
    ) {
        ProposedLine& line = add(section, key, {}, !guess.is_sure);
        line.answer = Answer::column;
        std::ranges::transform(
            guess.columns, std::back_inserter(line.values), &ColumnProfile::name
        );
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
        add("",
            "zone",
            one_or_none(zone.empty() && is_chinese ? "Asia/Shanghai" : zone),
            zone.empty());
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
            std::ranges::copy(start_.columns, std::back_inserter(number.columns));
        }
        ProposedLine& line = add("columns", "number", number);
        line.is_meter = methodology_.by_interval;
        line.about = line.is_meter ? tr("the number of the meter") : line.about;
        if (hours() != nullptr) {
            start_.columns.resize(std::min<std::size_t>(start_.columns.size(), 1));
            start_.columns.push_back(hours());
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
        const bool is_register = std::ranges::any_of(columns_, [&](const ColumnProfile& column) {
            const auto is_read = [&](const ledger::Input& input) {
                return std::ranges::count(guess_input(columns_, input).number.columns, &column) > 0;
            };
            return column.is_number() && (names_register(column.name) ||
                                          (column.counts_on() && !names_consumption(column.name) &&
                                           std::ranges::any_of(methodology_.inputs, is_read)));
        });
        add_choice(
            "meter",
            "cells",
            {is_register ? "register" : "consumption"},
            {"consumption", "register"}
        );
        registers_ = guess_registers(columns_);
        if (registers_ != nullptr) {
            add("meter", "registers", ColumnGuess{{registers_}});
        }
    }

    void add_input(const ledger::Input& input) {
        const std::string section = "inputs." + input.name;
        if (methodology_.by_interval && input.name.starts_with("baseline")) {
            add(section, "mean_before", {"7d"}, false).about = look_up(input.meaning);
            return;
        }
        const InputGuess guess = guess_input(columns_, input);
        if (guess.number.columns.empty() && gates_.column != nullptr) {
            add(section, "from", guess_station(columns_));
            add(section, "to", guess_station(columns_));
            add(section, "table", {"distances.csv"}, true);
            return;
        }
        const ColumnGuess from = guess_point(columns_, "start");
        const ColumnGuess to = guess_point(columns_, "end");
        if (guess.number.columns.empty() && input.unit.text() == "m" && !from.columns.empty() &&
            !to.columns.empty()) {
            for (const auto& [key, columns] : {std::pair("from", from), {"to", to}}) {
                ProposedLine& point = add(section, key, columns);
                point.about = point_line(section, key).about;
                point.is_point = true;
            }
            return;
        }
        const bool is_sum = guess.number.columns.size() > 1;
        ProposedLine& line = add(section, "column", guess.number);
        line.about = look_up(input.meaning);
        line.advice =
            is_sum ? tr("; these are added up, so keep only what belongs to it") : Message();
        if (guess.unit_column != nullptr) {
            add(section, "unit_column", ColumnGuess{{guess.unit_column}});
            return;
        }
        ProposedLine& unit = add(section, "unit", one_or_none(guess.unit), guess.unit.empty());
        unit.units = units_for(input.unit.text());
        unit.about = tr("one of {}", unit.units);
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
            const bool is_mode = is_mode_column(column.name);
            const bool is_filter =
                &column != gates_.column && (!is_mode || is_journey(methodology_.kind));
            if (!statuses.empty() && statuses != Texts{""} && is_filter) {
                const bool is_clear =
                    statuses.size() == 1 && (is_mode ? is_mode_of(methodology_.kind, statuses[0])
                                                     : !is_cancelled(statuses[0]));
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
        for (const ColumnProfile& column : columns_) {
            const bool is_name = std::ranges::any_of(map_, [&](const ProposedLine& line) {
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
    about += line.is_filter() ? ", out of " + toml_value(line.words) : "";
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
    const LineWords words = words_for(line.section, line.key);
    return !words.question.empty() ? look_up(words.question)
           : line.key == "unit"    ? tr("In which unit is it, one of {}?", line.units)
           : line.answer == Answer::column
               ? tr("Which column is this: {}?", line.about + line.advice)
               : tr("What is this: {}?", line.about);
}

ProposedLine point_line(const std::string& section, const std::string& key) {
    const Message about = key == "from" ? tr("latitude and longitude of the start")
                                        : tr("latitude and longitude of the end");
    return {
        .section = section,
        .key = key,
        .values = {},
        .answer = Answer::column,
        .about = about,
        .is_point = true
    };
}

ProposedMap propose_map(const ledger::Methodology& methodology, const ColumnProfiles& columns) {
    return Proposal(methodology, columns).make();
}

std::string example_in(const ColumnProfiles& columns, const std::vector<std::string>& names) {
    const auto found = names.empty()
                           ? columns.end()
                           : std::ranges::find(columns, names.back(), &ColumnProfile::name);
    if (found == columns.end()) {
        return {};
    }
    std::size_t end = std::min(found->example.size(), example_bytes);
    while (end < found->example.size() && end > 0 &&
           (static_cast<unsigned char>(found->example[end]) & 0xC0U) == 0x80) {
        --end;  // between two characters
    }
    return found->example.substr(0, end);
}

std::string to_map_text(const ProposedMap& map, const ColumnProfiles& columns) {
    const bool any_guess = std::ranges::any_of(map, &ProposedLine::is_guess);
    std::string text = any_guess ? "# Check every line with a ?, then import with --map.\n" : "";
    std::vector<std::string> sections{""};  // the top comes first
    for (const ProposedLine& line : map) {
        if (std::ranges::find(sections, line.section) == sections.end()) {
            sections.push_back(line.section);
        }
    }
    for (const std::string& section : sections) {
        text += section.empty() ? "" : fmt::format("\n[{}]\n", section);
        for (const ProposedLine& line : map) {
            text += line.section == section ? line_text(line, columns) : "";
        }
    }
    text += "\n# all columns of the file:";
    for (const ColumnProfile& column : columns) {
        text += ' ' + toml_text(column.name);
    }
    return text + '\n';
}

}  // namespace tanji::tools
