#include "tools/cmd/tanji/remote/print.h"

#include "tools/lib/client/remote.h"

#include <algorithm>
#include <array>
#include <cctype>
#include <iterator>

namespace tanji::tools {

namespace {

using Rows = std::vector<std::vector<std::string>>;

std::string scalar(const JsonValue& value) {
    return value.string() != nullptr ? *value.string() : to_canonical_text(value);
}

// Reads a field as a time. Ledger times are in milliseconds, those of records and periods in
// seconds.
std::optional<TimeMs> time_in(std::string_view name, const JsonValue& value) {
    constexpr std::uint64_t year_1973_ms = 100'000'000'000;
    constexpr std::uint64_t year_2001_s = 1'000'000'000;
    constexpr std::array in_seconds{"start", "end", "period_start", "period_end"};
    const std::uint64_t time = value.integer() != nullptr ? *value.integer() : 0;
    if (std::ranges::count(in_seconds, name) > 0) {
        const bool is_likely = time >= year_2001_s && time < year_1973_ms;
        return is_likely ? std::optional(static_cast<TimeMs>(time) * 1'000) : std::nullopt;
    }
    const bool is_named =
        name == "time" || name == "since" || name.ends_with("_at") || name.ends_with("_until");
    return is_named && time >= year_1973_ms ? std::optional(static_cast<TimeMs>(time))
                                            : std::nullopt;
}

std::string member_text(const JsonValue& object, std::string_view name, const JsonValue& value) {
    if (name == "counted_ug" && withholds_counted(object)) {
        return "–";
    }
    const auto time = time_in(name, value);
    const bool is_obligation = name == "owed" && value.string() != nullptr;
    return time ? local_time_text(*time) : scalar(value) + (is_obligation ? " g" : "");
}

// The text of a table cell. Times are shown as dates, bilingual texts in the chosen language, and
// stock as the remaining number. Nothing if the value does not fit into a cell.
std::optional<std::string> cell_of(
    const CliContext& tool, const JsonValue& object, std::string_view name, const JsonValue& value
) {
    if (value.object() != nullptr) {
        const JsonValue* part = value.find("remaining");
        part = part != nullptr ? part : value.find(tool.language);
        return part != nullptr && part->is_scalar() ? std::optional(scalar(*part)) : std::nullopt;
    }
    if (value.array() != nullptr) {
        return std::nullopt;
    }
    if (value.is_null()) {
        return "–";
    }
    return member_text(object, name, value);
}

std::string shown_amount(const JsonValue& value, std::string_view member) {
    const std::string text = text_of(value, member);
    const auto amount = parse_signed(text);
    return amount ? with_separators(*amount) : text;
}

Rows points_of(const JsonValue& account) {
    Rows rows{{"POINTS", "AVAILABLE", "PENDING", "HELD"}};
    for (const JsonValue& purse : list_of(account, "points")) {
        rows.push_back(
            {text_of(purse, "programme"),
             shown_amount(purse, "available"),
             shown_amount(purse, "pending"),
             shown_amount(purse, "held")}
        );
    }
    return rows;
}

// The days on which points become available or expire.
Rows days_of(const JsonValue& account) {
    Rows rows{{"ON", "POINTS", "OF", ""}};
    for (const JsonValue& purse : list_of(account, "points")) {
        for (const auto& [member, what] :
             {std::pair{"becoming_available", "become available"}, std::pair{"expiring", "expire"}
             }) {
            for (const JsonValue& day : list_of(purse, member)) {
                rows.push_back(
                    {text_of(day, "on"),
                     shown_amount(day, "points"),
                     text_of(purse, "programme"),
                     what}
                );
            }
        }
    }
    return rows;
}

Rows holds_of(const JsonValue& account) {
    Rows rows{{"HOLD", "POINTS", "OF", "UNTIL"}};
    for (const JsonValue& hold : list_of(account, "holds")) {
        rows.push_back(
            {text_of(hold, "redemption"),
             shown_amount(hold, "points"),
             text_of(hold, "programme"),
             local_time_text(static_cast<TimeMs>(number_of(hold, "hold_until")))}
        );
    }
    if (flag_of(account, "holds_more")) {
        rows.push_back({"…", "", "", "there are more"});
    }
    return rows;
}

Rows grams_of(const JsonValue& account) {
    Rows rows{{"GRAMS", "HELD", "LOCKED"}};
    for (const JsonValue& holding : list_of(account, "credits")) {
        rows.push_back(
            {text_of(holding, "class"),
             shown_amount(holding, "held") + " g",
             shown_amount(holding, "locked") + " g"}
        );
    }
    return rows;
}

std::string time_of(const JsonValue& object, std::string_view name) {
    const std::uint64_t time = number_of(object, name);
    return time == 0 ? "–" : local_time_text(static_cast<TimeMs>(time));
}

Rows keys_of_holder(const JsonValue& account) {
    Rows rows{{"KEY", "FROM", "UNTIL"}};
    for (const JsonValue& key : list_of(account, "keys")) {
        rows.push_back({text_of(key, "keyid"), time_of(key, "from"), time_of(key, "until")});
        if (const JsonValue* vouched = key.find("vouched")) {  // all keys have it, or none
            rows.front().resize(4, "VOUCHED");
            rows.back().emplace_back(to_canonical_text(*vouched) == "true" ? "yes" : "no");
        }
    }
    return rows;
}

// What is about to happen to the keys, in words.
std::string change_text(const JsonValue& change) {
    const std::string kind = text_of(change, "kind");
    if (kind == "disputed") {
        return "disputed new keys: a registrar must rule with tanji account settle";
    }
    const std::string at = time_of(change, "at");
    const std::string what = kind == "removal"    ? "keys end"
                             : kind == "recovery" ? "new keys replace all others"
                                                  : "the account closes";
    return what + " at " + at + "; to stop it: tanji account object";
}

// Only what is unusual: a freeze, an end, a change under way.
Rows guard_of(const JsonValue& account) {
    Rows rows;
    if (number_of(account, "frozen_until") != 0) {
        rows.push_back({"frozen until", time_of(account, "frozen_until")});
    } else if (text_of(account, "state") == "frozen") {
        rows.push_back({"frozen until", "a recovery, a ruling or a thaw"});
    }
    if (number_of(account, "suspended_until") != 0) {
        rows.push_back({"suspended until", time_of(account, "suspended_until")});
    }
    if (const JsonValue* change = account.find("change");
        change != nullptr && change->object() != nullptr) {
        rows.push_back({"change", change_text(*change)});
    } else if (number_of(account, "closed_at") != 0) {
        rows.push_back({"closed", time_of(account, "closed_at")});
    }
    if (const JsonValue* erasure = account.find("erasure")) {
        rows.push_back({"erased", "what it did before " + time_of(*erasure, "asked_at")});
    }
    return rows;
}

// A terminal has room for only a few of a batch's columns, so the main ones come first.
void order_batch_columns(std::vector<std::string>& names) {
    auto next = names.begin();
    for (const char* const name : {"id", "state", "provider", "count", "grams", "submitted_at"}) {
        if (const auto found = std::find(next, names.end(), name); found != names.end()) {
            next = std::rotate(next, found, found + 1);
        }
    }
}

// The fields of the first object are the columns.
Rows rows_of(const CliContext& tool, const JsonValue::Array& data) {
    Rows rows(1);
    for (const JsonValue& element : data) {
        if (rows[0].empty() && element.object() != nullptr) {
            for (const JsonMember& member : *element.object()) {
                if (cell_of(tool, element, member.name, member.value)) {
                    rows[0].push_back(member.name);
                }
            }
            if (tool.columns() > 0 && element.find("submitted_at") != nullptr) {
                order_batch_columns(rows[0]);
            }
        }
        std::vector<std::string> row;
        for (const std::string& name : rows[0]) {
            const JsonValue* cell = element.find(name);
            row.push_back(cell != nullptr ? cell_of(tool, element, name, *cell).value_or("…") : "");
        }
        rows.push_back(row.empty() ? std::vector<std::string>{scalar(element)} : std::move(row));
    }
    return rows;
}

// Removes the columns that do not fit into `room`, and returns their names.
std::string fit(Rows& rows, std::size_t room) {
    std::size_t kept = 0;
    for (std::size_t used = 0; kept < rows.front().size(); ++kept) {
        std::size_t widest = 0;
        for (const std::vector<std::string>& row : rows) {
            widest = std::max(widest, kept < row.size() ? display_width(row[kept]) : 0);
        }
        used += widest + (kept > 0 ? 2 : 0);
        if (kept > 0 && used > room) {
            break;
        }
    }
    std::string left_out;
    for (std::size_t i = kept; i < rows.front().size(); ++i) {
        left_out += (left_out.empty() ? "" : ", ") + rows.front()[i];
    }
    for (std::vector<std::string>& row : rows) {
        row.resize(std::min(row.size(), kept));
    }
    return left_out;
}

// Whether all elements are flat objects, which can be shown as a table.
bool is_table(const JsonValue::Array& array) {
    return std::ranges::all_of(array, [](const JsonValue& element) {
        return element.object() != nullptr &&
               std::ranges::all_of(*element.object(), [](const JsonMember& member) {
                   return member.value.is_scalar();
               });
    });
}

}  // namespace

bool withholds_counted(const JsonValue& batch) {
    const JsonValue* counts = batch.find("counts");
    return text_of(batch, "counted_ug") == "0" && !flag_of(batch, "exact") && counts != nullptr &&
           number_of(*counts, "counted") + number_of(*counts, "cut") > 0;
}

std::string grams_text(Int128 micrograms) {
    const auto milligrams = static_cast<std::int64_t>(micrograms / 1'000);
    const std::int64_t part = milligrams < 0 ? -(milligrams % 1'000) : milligrams % 1'000;
    return fmt::format(
        "{}{}.{:03}",
        micrograms < 0 && milligrams > -1'000 ? "-" : "",
        with_separators(milligrams / 1'000),
        part
    );
}

void print_value(const CliContext& tool, const JsonValue& value, const std::string& indent) {
    if (const JsonValue::Object* object = value.object()) {
        std::size_t widest = 0;
        for (const JsonMember& member : *object) {
            widest = std::max(widest, member.name.size());
        }
        for (const JsonMember& member : *object) {
            const std::string blank(widest - member.name.size() + 2, ' ');
            if (member.value.is_scalar()) {
                tool.out << indent << member.name << blank
                         << member_text(value, member.name, member.value) << '\n';
            } else {
                tool.out << indent << member.name << '\n';
                print_value(tool, member.value, indent + "  ");
            }
        }
    } else if (const JsonValue::Array* array = value.array();
               array != nullptr && is_table(*array)) {
        Rows rows = rows_of(tool, *array);
        for (std::vector<std::string>& row : rows) {
            row.insert(row.begin(), indent.substr(std::min<std::size_t>(2, indent.size())));
        }
        tool.out << to_table(rows);
    } else if (array != nullptr) {
        for (const JsonValue& element : *array) {
            if (element.is_scalar()) {
                tool.out << indent << "- " << scalar(element) << '\n';
            } else {
                tool.out << indent << "-\n";
                print_value(tool, element, indent + "  ");
            }
        }
    } else {
        tool.out << indent << scalar(value) << '\n';
    }
}

void print_list(const CliContext& tool, const JsonValue::Array& data) {
    Rows rows = rows_of(tool, data);
    const std::string left_out = tool.columns() > 0 ? fit(rows, tool.columns()) : "";
    tool.out << to_table(rows);
    if (!left_out.empty()) {
        tool.log_info("the terminal is too narrow for " + left_out + "; --json prints everything");
    }
}

void print_rows(
    const CliContext& tool,
    std::vector<std::string> head,
    const JsonValue::Array& data,
    const std::function<std::vector<std::string>(const JsonValue&)>& row_of
) {
    if (tool.json) {
        for (const JsonValue& element : data) {
            tool.print(to_canonical_text(element));
        }
        return;
    }
    Rows rows{std::move(head)};
    std::ranges::transform(data, std::back_inserter(rows), row_of);
    tool.out << to_table(rows);
}

void print_account(const CliContext& tool, const JsonValue& account) {
    Rows head{
        {"account", text_of(account, "account")},
        {"kind", text_of(account, "kind")},
        {"custodian", text_of(account, "custodian")},
        {"state", text_of(account, "state")},
    };
    for (std::vector<std::string>& row : guard_of(account)) {
        head.push_back(std::move(row));
    }
    if (const JsonValue* as_of = account.find("as_of"); as_of != nullptr) {
        head.push_back({"as of", local_time_text(static_cast<TimeMs>(number_of(*as_of, "time")))});
    }
    tool.out << to_table(head);
    for (const Rows& rows :
         {points_of(account),
          days_of(account),
          holds_of(account),
          grams_of(account),
          keys_of_holder(account)}) {
        if (rows.size() > 1) {
            tool.out << '\n' << to_table(rows);
        }
    }
}

std::string shell_quote(const std::string& text) {
    const bool is_plain = std::ranges::all_of(text, [](char c) {
        return std::isalnum(static_cast<unsigned char>(c)) != 0 ||
               static_cast<unsigned char>(c) >= 0x80 || std::string_view("_-./:@,=+").contains(c);
    });
    std::string quoted;
    for (const char c : text) {
        quoted += c == '\'' ? std::string("'\\''") : std::string(1, c);
    }
    return is_plain ? text : '\'' + quoted + '\'';
}

}  // namespace tanji::tools
