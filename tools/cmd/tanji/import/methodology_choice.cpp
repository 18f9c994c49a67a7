#include "tools/cmd/tanji/import/methodology_choice.h"

#include "ledger/base/ids.h"
#include "ledger/carbon/methodology/catalogue.h"
#include "tools/cmd/tanji/import/import_options.h"
#include "tools/lib/client/documents.h"
#include "tools/lib/rides/table_map.h"
#include "tools/lib/table/encoding.h"
#include "tools/lib/table/table_finder.h"

#include <algorithm>
#include <array>
#include <filesystem>
#include <functional>
#include <iterator>

namespace tanji::tools {
namespace {

// The first ones win where two fit equally well.
constexpr auto activity_kinds = std::to_array<ActivityKind>({
    {"metro.exit", "metro rides"},
    {"bus.tap", "bus rides"},
    {"ev.session", "charging sessions"},
    {"bike.order", "bicycle rides"},
    {"meter", "readings of electricity meters"},
    {"walk", "walks"},
    {"", "daily steps"},
    {"invoice.number", "electronic invoices"},
    {"recycle.weighing", "returned or recycled things"},
    {"cup.return", "returned cups"},
    {"resale.order", "second-hand goods"},
    {"", "meals"},
    {"ev.day", "days of electric vehicles"},
});

constexpr int of_column = 3;  // a word in the name of a column says more than one in a cell
constexpr std::size_t values_read = 200;

// Whether a text has the word. Latin words begin where a word begins: `bus`, but not `business`.
bool says(const std::string& text, std::string_view word) {
    if (!table::is_ascii(word)) {
        return text.contains(word);
    }
    const auto is_letter = [](char c) { return c >= 'a' && c <= 'z'; };
    for (std::size_t at = text.find(word); at != std::string::npos; at = text.find(word, at + 1)) {
        const std::size_t end = at + word.size();
        const bool begins = at == 0 || !is_letter(text[at - 1]);
        const bool ends =
            end == text.size() || !is_letter(text[end]) || text[end] == 's' || text[end] == 'i';
        if (begins && ends) {
            return true;
        }
    }
    return false;
}

// `pace (/meter)` and `distance_meters` name a unit, and no electricity meter.
bool is_unit_of_length(const std::string& heading, std::string_view word) {
    constexpr auto units = std::to_array<std::string_view>(
        {"meters", "/meter", "(meter)", "[meter]", "per meter", "in meter", "distance"}
    );
    return word == "meter" && std::ranges::any_of(units, [&](std::string_view unit) {
               return heading.contains(unit);
           });
}

// In small letters, and with blanks between the words of `TotalSteps`.
std::string words_of_heading(const std::string& name) {
    std::string words;
    for (const char c : name) {
        const bool follows_small = !words.empty() && words.back() >= 'a' && words.back() <= 'z';
        words += follows_small && c >= 'A' && c <= 'Z' ? " " : "";
        words += c;
    }
    return table::folded(words);
}

int score(const ActivityKind& kind, const ColumnProfiles& columns, const std::string& file) {
    int sum = 0;
    for (const auto& [word, key] : table::words(kind.plural)) {
        bool in_name = says(file, word);
        bool in_cell = false;
        for (const ColumnProfile& column : columns) {
            const std::string heading = table::folded(column.name);
            const bool has_word = says(heading, word) || says(words_of_heading(column.name), word);
            in_name = in_name || (has_word && !is_unit_of_length(heading, word));
            std::size_t left = column.is_number() || column.is_unique() ? 0 : values_read;
            for (auto value = column.values.begin(); value != column.values.end() && left > 0;
                 ++value, --left) {
                in_cell = in_cell || says(table::folded(*value), word);
            }
        }
        sum += in_name ? of_column : in_cell ? 1 : 0;
    }
    return sum;
}

std::string refs_of(const std::vector<ledger::Methodology>& all) {
    std::string names;
    for (const ledger::Methodology& each : all) {
        names += fmt::format("{}{} ({})", names.empty() ? "" : "; ", each.ref, each.title.en);
    }
    return names.empty() ? "none" : names;
}

Message why_none(const ActivityKind* kind, const std::string& file) {
    return kind == nullptr
               ? tr("{} does not show what its rows are about", file)
               : tr("{} seems to have {}, and nobody has published a methodology for them",
                    file,
                    look_up(kind->plural));
}

ledger::Methodology prompt_one(
    const std::vector<ledger::Methodology>& fitting, const Prompter& prompter
) {
    std::vector<std::vector<std::string>> table;
    for (const ledger::Methodology& each : fitting) {
        table.push_back(
            {std::to_string(table.size() + 1),
             each.ref,
             prompter.text({each.title.en, each.title.zh})}
        );
    }
    prompter.show(table);
    const std::size_t line = prompter.prompt_choice(
        tr("What are the rows? Type a number, or press Enter to stop"), fitting.size()
    );
    if (line == 0) {
        fail(
            "nothing was sent. The governors of the ledger publish new methodologies: tanji "
            "publish methodology"
        );
    }
    return fitting[line - 1];
}

// Grants are points without grams, which a gateway sends.
bool is_for_grants(const ledger::Methodology& methodology) {
    return methodology.kind == "points.grant";
}

std::vector<ledger::Methodology> all_methodologies() {
    std::vector<ledger::Methodology> all;
    for (const BuiltinMap& document : ready_documents()) {
        if (auto read = ledger::read_methodology(document.text)) {
            all.push_back(*std::move(read));
        }
    }
    return all;
}

}  // namespace

const ActivityKind* guess_activity(const ColumnProfiles& columns, std::string_view file) {
    const std::string name = table::folded(file.substr(file.rfind('/') + 1));
    const ActivityKind* best = nullptr;
    int max = 0;
    for (const ActivityKind& kind : activity_kinds) {
        if (const int found = score(kind, columns, name); found > max) {
            max = found;
            best = &kind;
        }
    }
    return best;
}

const ActivityKind* certain_activity(const ColumnProfiles& columns, std::string_view file) {
    const std::string name = table::folded(file.substr(file.rfind('/') + 1));
    const auto is_likely = [&](const ActivityKind& kind) {
        return score(kind, columns, name) >= of_column;
    };
    const bool generates = names_generation(name) ||
                           std::ranges::any_of(columns, names_generation, &ColumnProfile::name);
    if (generates || std::ranges::count_if(activity_kinds, is_likely) != 1) {
        return nullptr;
    }
    // The file's name alone decides nothing: `transit_usage.csv` has no readings of a meter.
    const ActivityKind* const kind = guess_activity(columns, file);
    return score(*kind, columns, "") > 0 ? kind : nullptr;
}

KnownMethodologies known_methodologies(Remote& remote) {
    auto listed = remote.try_list("/v1/methodologies");
    if (!listed && listed.error().cause == Exit::unavailable) {
        return {.all = shipped_methodologies(), .are_published = false};
    }
    KnownMethodologies known;
    for (const JsonValue& entry : unwrap(std::move(listed))) {
        const JsonValue* const superseded = entry.find("superseded");
        if (superseded == nullptr || superseded->integer() == nullptr) {
            known.all.push_back(load_methodology(&remote, text_of(entry, "ref")));
        }
    }
    std::erase_if(known.all, is_for_grants);
    return known;
}

std::string with_version(Remote& remote, const std::string& name) {
    if (std::error_code error; !is_slug(name) || std::filesystem::exists(name, error)) {
        return name;
    }
    const KnownMethodologies known = known_methodologies(remote);
    int newest = 0;
    for (const ledger::Methodology& each : known.all) {
        newest = slug_of(each.ref) == name ? std::max<int>(newest, version_of(each.ref)) : newest;
    }
    if (newest == 0) {
        fail("{} is neither a file nor a methodology. There are: {}", name, refs_of(known.all));
    }
    return fmt::format("{}@{}", name, newest);
}

std::vector<ledger::Methodology> matching_methodologies(
    const KnownMethodologies& known, const ActivityKind* kind, const ColumnProfiles& columns
) {
    std::vector<ledger::Methodology> fitting;
    std::ranges::copy_if(known.all, std::back_inserter(fitting), [&](const auto& each) {
        return kind != nullptr && !kind->name.empty() && each.kind == kind->name;
    });
    // Monthly statements and lists of readings both name meters. Only statements have last year's
    // number.
    const bool has_last_year = std::ranges::any_of(columns, [](const ColumnProfile& column) {
        return names_last_year(column.name);
    });
    const bool only_generates =
        std::ranges::any_of(columns, names_generation, &ColumnProfile::name) &&
        std::ranges::none_of(columns, names_consumption, &ColumnProfile::name);
    const auto prefer = [&](const auto& matches) {
        if (std::ranges::any_of(fitting, matches)) {
            std::erase_if(fitting, std::not_fn(matches));
        }
    };
    prefer([&](const ledger::Methodology& each) {
        return compares_with_last_year(each) == has_last_year;
    });
    prefer([&](const ledger::Methodology& each) {
        return std::ranges::any_of(each.inputs, names_generation, &ledger::Input::name) ==
               only_generates;
    });
    return fitting;
}

ledger::Methodology choose_methodology(
    const KnownMethodologies& known,
    const ColumnProfiles& columns,
    const std::string& file,
    const Prompter* prompter
) {
    const ActivityKind* const kind =
        prompter != nullptr ? certain_activity(columns, file) : guess_activity(columns, file);
    std::vector<ledger::Methodology> fitting = matching_methodologies(known, kind, columns);
    if (fitting.size() == 1) {
        return std::move(fitting.front());
    }
    if (prompter == nullptr && fitting.empty()) {
        fail(
            "{}. There are: {}. Choose with --methodology", why_none(kind, file), refs_of(known.all)
        );
    }
    if (prompter == nullptr) {
        fail("several methodologies fit: {}. Choose with --methodology", refs_of(fitting));
    }
    if (fitting.empty()) {
        prompter->log_info(tr_in("sentence", "{}.", why_none(kind, file)));
        prompter->log_info(tr("There are these methodologies:"));
    }
    return prompt_one(fitting.empty() ? known.all : fitting, *prompter);
}

std::vector<ledger::Methodology> shipped_methodologies() {
    std::vector<ledger::Methodology> newest;
    for (ledger::Methodology& each : all_methodologies()) {
        const auto same = std::ranges::find_if(newest, [&](const ledger::Methodology& other) {
            return slug_of(other.ref) == slug_of(each.ref);
        });
        if (same == newest.end()) {
            newest.push_back(std::move(each));
        } else if (version_of(each.ref) > version_of(same->ref)) {
            *same = std::move(each);
        }
    }
    std::erase_if(newest, is_for_grants);
    return newest;
}

ledger::Methodology shipped_methodology(std::string_view ref) {
    for (ledger::Methodology& each : all_methodologies()) {
        if (each.ref == ref) {
            return std::move(each);
        }
    }
    fail(Exit::unavailable, "no node answers, and this program has no methodology {} itself", ref);
}

ledger::FactorSet shipped_factors(const ledger::Methodology& methodology) {
    std::optional<ledger::FactorSet> newest;
    for (const BuiltinMap& document : ready_documents()) {
        auto read = ledger::read_factor_set(document.text);
        if (read && ledger::has_factors_for(*read, methodology) &&
            (!newest || version_of(read->ref()) > version_of(newest->ref()))) {
            newest = *std::move(read);
        }
    }
    if (!newest) {
        fail(
            Exit::unavailable,
            "no node answers, and this program has no factors for {} itself: name them with "
            "--factors FILE",
            methodology.ref
        );
    }
    return *std::move(newest);
}

}  // namespace tanji::tools
