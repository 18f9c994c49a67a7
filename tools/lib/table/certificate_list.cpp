#include "tools/lib/table/certificate_list.h"

#include "ledger/base/amount.h"
#include "ledger/base/text.h"
#include "tools/lib/table/csv.h"
#include "tools/lib/table/encoding.h"
#include "tools/lib/table/table_finder.h"
#include "tools/lib/table/trial.h"
#include "tools/lib/table/workbook.h"
#include "tools/lib/text/message.h"

#include <algorithm>
#include <optional>
#include <ranges>
#include <regex>
#include <set>

#include <fmt/ranges.h>

namespace tanji::table {
namespace {

using OpenRows = std::function<RowsPtr()>;

constexpr std::size_t code_digits = 32;
constexpr std::string_view decimal_digits = "0123456789";

// A letter counts as 0.
Int128 value_of_digits(std::string_view digits) {
    Int128 value = 0;
    for (const char digit : digits) {
        value = 10 * value + (is_digit(digit) ? digit - '0' : 0);
    }
    return value;
}

// The code with the letters of `pattern`, and in its other places the digits of `value`.
std::string with_digits(std::string_view pattern, Int128 value) {
    std::string code = fmt::format("{:032}", value);
    for (std::size_t i = 0; i < pattern.size(); ++i) {
        code[i] = is_digit(pattern[i]) ? code[i] : pattern[i];
    }
    return code;
}

// The words of a text that are codes or were codes: those with 20 digits, and `1.2E+31`.
std::vector<std::string_view> long_numbers(std::string_view text) {
    constexpr std::string_view signs =
        "0123456789.+ABCDEFGHIJKLMNOPQRSTUVWXYZ"
        "abcdefghijklmnopqrstuvwxyz";
    std::vector<std::string_view> found;
    for (std::size_t at = text.find_first_of(decimal_digits); at != std::string_view::npos;) {
        const std::size_t begin = text.find_last_not_of(signs, at) + 1;
        const std::size_t end = std::min(text.find_first_not_of(signs, at), text.size());
        std::string_view word = text.substr(begin, end - begin);
        word.remove_suffix(word.ends_with('.') ? 1 : 0);
        const auto others = static_cast<std::size_t>(std::ranges::count_if(word, [](char sign) {
            return !decimal_digits.contains(sign);
        }));
        // By the published description, six places of a code stand for kinds and a check.
        const std::size_t others_max = word.size() == code_digits ? 6 : 4;
        if ((word.size() >= 20 && others <= others_max) || word.contains("E+3") ||
            word.contains("e+3")) {
            found.push_back(word);
        }
        at = text.find_first_of(decimal_digits, end);
    }
    return found;
}

// A spreadsheet keeps 15 to 17 digits and writes zeros for the rest. Other programs print the
// nearest double, which at this size is a multiple of 2^48.
bool is_whole_code(std::string_view word, bool takes_letters) {
    if (!std::ranges::all_of(word, is_digit)) {
        const auto fits = [](char c) { return is_digit(c) || (c >= 'A' && c <= 'Z'); };
        return takes_letters && word.size() == code_digits && std::ranges::all_of(word, fits);
    }
    return word.size() == code_digits && !word.ends_with("0000000000000") &&
           value_of_digits(word) % (Int128{1} << 48) != 0;
}

// `2026-03` for `2026年3月`, `202603`, `2026/3/1` or `03/2026`. Empty for any other text.
std::string month_written(const std::string& text) {
    static const std::regex year_first(
        R"((20\d\d)(?:(?:[-/.]|年) ?(\d\d?)(?:月|[-/.]\d\d?|月 ?\d\d?日)?|(\d\d)(?:\d\d)?)([ T][\d:]+)?)"
    );
    static const std::regex year_last(R"((\d\d?)[-/.](20\d\d))");
    constexpr std::size_t longest = 32;
    std::smatch found;
    if (text.size() > longest ||
        !(std::regex_match(text, found, year_first) || std::regex_match(text, found, year_last))) {
        return {};
    }
    const bool is_year_first = found.length(1) == 4;
    const int month = std::stoi(is_year_first ? found.str(2) + found.str(3) : found.str(1));
    // A spreadsheet saves October, `2026.10`, as the number 2026.1.
    return month < 1 || month > 12 || (text.size() == 6 && text.ends_with(".1"))
               ? ""
               : fmt::format("{}-{:02}", found.str(is_year_first ? 1 : 2), month);
}

// The columns of one sheet, by their indexes.
struct CertificateColumns {
    std::vector<std::string> names;  // none for a list without a header
    std::uint64_t line = 0;
    std::vector<std::size_t> codes;
    std::vector<std::size_t> dates;  // those with dates or months in their first row
    bool is_range = false;           // the two columns of codes are first and last
    std::optional<std::size_t> quantity;
    std::optional<std::size_t> month;
    std::optional<std::size_t> status;
};

class CertificateReader {
public:
    explicit CertificateReader(const CertificateOptions& options) : options_(options) {}

    void read_workbook(const Archive& archive) {
        const Workbook book(archive);
        for (const Workbook::Sheet& sheet : book.sheets()) {
            sheet_ = book.sheets().size() > 1 ? sheet.name + ": " : "";
            const OpenRows open = [&] { return book.rows(sheet); };
            read_table(open, find_header(open));
        }
    }

    void read_text(const OpenStream& bytes) {
        Window window(open_text(bytes, "").open());
        for (std::size_t size = row_bytes_max; !window.ended(); size *= 4) {
            window.want(std::min(size, certificate_text_max + 1));
            if (window.text().size() > certificate_text_max) {
                stop("the file is larger than 100 MB: split it");
            }
        }
        const std::string text(window.text());
        const std::string_view front = trimmed(std::string_view(text).substr(0, row_bytes_max));
        const Dialect dialect{
            .separator = std::ranges::max(
                {',', ';', '\t', '|'},
                {},
                [&](char each) { return std::ranges::count(front, each); }
            ),
            .line_end = front.contains('\n') ? '\n' : '\r',
        };
        OpenRows open = [&] { return std::make_unique<CsvRows>(stream_of(text)(), dialect); };
        CertificateColumns columns;
        if (!front.starts_with('{') && !front.starts_with('[')) {
            columns = find_header(open);
        } else if (const auto json = Table::of_text(text, {.columns = {}, .any_columns = true})) {
            open = [json] { return json->rows(); };
            columns.names = json->columns();
        }
        if (!columns.names.empty() && read_table(open, columns)) {
            return;
        }
        for (const auto line : std::views::split(text, dialect.line_end)) {
            ++line_;
            read_free_text({std::string_view(line.begin(), line.end())});
        }
    }

    CertificateList finish() {
        sheet_.clear();
        line_ = 0;
        CertificateList list{.codes = {}, .notes = std::move(notes_)};
        for (const auto& [why, rows] : remarks_) {
            list.notes.push_back(said("{} (rows: {}, the first: {})", why, rows.first, rows.second)
            );
        }
        for (const auto& [code, month] : months_) {
            list.codes[month].push_back(code);
        }
        if (list.codes.empty()) {
            stop(
                "there is no code of 32 digits to claim{}",
                list.notes.empty() ? "" : fmt::format("\n{}", fmt::join(list.notes, "\n"))
            );
        }
        return list;
    }

private:
    template <typename... Args>
    std::string said(Pattern<Args...> pattern, const Args&... args) const {
        return tr(pattern, args...).in(options_.language);
    }

    std::string location() const { return sheet_ + said("line {}", line_); }

    template <typename... Args>
    [[noreturn]] void stop(Pattern<Args...> pattern, const Args&... args) const {
        read_error("{}{}", line_ == 0 ? sheet_ : location() + ": ", said(pattern, args...));
    }

    // Counts the current row for a note. The number of different notes is bounded.
    template <typename... Args>
    void remark(Pattern<Args...> pattern, const Args&... args) {
        auto& [count, first] = remarks_[said(pattern, args...)];
        first = count++ == 0 ? location() : first;
    }

    static std::string text_at(const Row& row, std::optional<std::size_t> column) {
        return column && *column < row.cells.size() ? ordinary(trimmed(row.cells[*column])) : "";
    }

    static bool names_other_number(std::string_view name) {
        return has_word(name, words("other number")) && !has_word(name, words("certificate code"));
    }

    // The header is the row with the most names that has no long number, above a row that has one.
    // A row with fewer names below it adds to them: units, or `first` and `last`.
    static CertificateColumns find_header(const OpenRows& open) {
        constexpr int rows_searched = 50;
        const auto count = [](const CertificateColumns& header) {
            return std::ranges::count_if(header.names, [](const auto& name) {
                return !name.empty();
            });
        };
        CertificateColumns best;
        CertificateColumns above;
        const RowsPtr rows = open();
        Row row;
        for (int i = 0; i < rows_searched && rows->next(row); ++i) {
            CertificateColumns here;
            here.line = row.line;
            bool has_number = false;
            for (std::size_t column = 0; column < row.cells.size(); ++column) {
                if (std::string name = text_at(row, column); !name.empty()) {
                    has_number = has_number || !long_numbers(name).empty();
                    here.names.resize(column);
                    here.names.push_back(std::move(name));
                }
            }
            const bool is_name = std::ranges::none_of(here.names, [](const std::string& name) {
                return !name.empty() && decimal_digits.contains(name.front());
            });
            if (has_number && above.names.size() > best.names.size()) {
                best = above;
            } else if (!has_number && is_name && count(here) >= count(above)) {
                above = std::move(here);
            } else if (!has_number && is_name && count(here) > 1) {
                above.line = here.line;
                above.names.resize(std::max(above.names.size(), here.names.size()));
                for (std::size_t column = 0; column < here.names.size(); ++column) {
                    above.names[column] =
                        std::string(trimmed(above.names[column] + ' ' + here.names[column]));
                }
            }
        }
        // A single name is a title, unless it says that these are other numbers.
        return best.names.size() == 1 && !names_other_number(best.names[0]) ? CertificateColumns{}
                                                                            : best;
    }

    // The column that an option names, or else the only one that fits.
    std::optional<std::size_t> choose_column(
        const CertificateColumns& columns,
        std::string_view option,
        const std::string& named,
        const auto& fits
    ) const {
        if (named == "none") {
            return std::nullopt;
        }
        std::optional<std::size_t> found =
            named.empty() ? std::nullopt : find_column(columns.names, ordinary(named));
        if (!named.empty() && !found) {
            stop("there is no column {}, only: {}", named, fmt::join(columns.names, ", "));
        }
        for (std::size_t i = 0; named.empty() && i < columns.names.size(); ++i) {
            if (fits(i) && found) {
                stop(
                    "is it the column {} or {}? Say {} NAME",
                    columns.names[*found],
                    columns.names[i],
                    option
                );
            }
            found = fits(i) ? i : found;
        }
        return found;
    }

    // Cells tell which columns can have codes and months, and names choose among them. False if no
    // column has long numbers.
    bool find_columns(const OpenRows& open, CertificateColumns& columns) {
        const std::vector<std::string>& names = columns.names;
        std::set<std::size_t> numbers;
        std::set<std::size_t> dates;
        const RowsPtr rows = open();
        for (Row row; rows->next(row);) {
            const bool is_first = numbers.empty();
            for (std::size_t i = 0; row.line > columns.line && i < names.size(); ++i) {
                if (!numbers.contains(i) && !long_numbers(text_at(row, i)).empty()) {
                    numbers.insert(i);
                } else if (is_first && !month_written(text_at(row, i)).empty()) {
                    dates.insert(i);
                }
            }
            count_row();
        }
        const auto says = [&](std::size_t i, std::string_view list) {
            return has_word(names[i], words(list));
        };
        const bool has_numbers = !numbers.empty();
        std::erase_if(numbers, [&](std::size_t i) { return names_other_number(names[i]); });
        if (std::ranges::any_of(numbers, [&](std::size_t i) { return says(i, "certificate"); })) {
            std::erase_if(numbers, [&](std::size_t i) {
                return !says(i, "certificate") && !says(i, "last code");
            });
        }
        columns.codes.assign(numbers.begin(), numbers.end());
        columns.is_range = options_.code_column.empty() && numbers.size() == 2 &&
                           says(columns.codes[0], "first code") &&
                           says(columns.codes[1], "last code");
        const bool are_all_codes = std::ranges::all_of(numbers, [&](std::size_t i) {
            return says(i, "certificate code");
        });
        if (!options_.code_column.empty() || (!columns.is_range && !are_all_codes)) {
            const auto only =
                choose_column(columns, "--code-column", options_.code_column, [&](std::size_t i) {
                    return numbers.contains(i);
                });
            columns.codes.assign(only ? 1 : 0, only.value_or(0));
        }
        if (!has_numbers) {
            return false;
        }
        columns.quantity = choose_column(
            columns,
            "--quantity-column",
            options_.quantity_column,
            [&](std::size_t i) { return says(i, "quantity"); }
        );
        if (options_.consecutive && !columns.quantity) {
            stop("--consecutive needs a quantity: say --quantity-column NAME");
        }
        columns.dates.assign(dates.begin(), dates.end());
        columns.month =
            choose_column(columns, "--month-column", options_.month_column, [&](std::size_t i) {
                return (says(i, "production") && (dates.contains(i) || says(i, "month"))) ||
                       std::ranges::count(words("month"), name_key(names[i]), &Word::key) > 0;
            });
        const auto status = std::ranges::find_if(names, [](const std::string& name) {
            return has_word(name, words("status"));
        });
        columns.status = status == names.end() ? std::nullopt : find_column(names, *status);
        print_columns(columns);
        return true;
    }

    void print_columns(const CertificateColumns& columns) {
        std::vector<std::string> parts;
        for (std::size_t i = 0; i < columns.names.size(); ++i) {
            const bool has_codes = std::ranges::count(columns.codes, i) > 0;
            parts.push_back(
                columns.names[i] + " = " +
                (has_codes               ? said("code")
                 : i == columns.quantity ? said("quantity")
                 : i == columns.month    ? said("production month")
                 : i == columns.status   ? said("status")
                                         : said("not read"))
            );
        }
        notes_.push_back(sheet_ + said("columns: {}", fmt::join(parts, "; ")));
    }

    // False if the rows have no long numbers.
    bool read_table(const OpenRows& open, CertificateColumns columns) {
        if (!columns.names.empty() && !find_columns(open, columns)) {
            return false;
        }
        rows_ = 0;
        const RowsPtr rows = open();
        for (Row row; rows->next(row);) {
            line_ = row.line;
            if (!row.read_error.empty()) {
                stop("{}", tr_in("unreadable row", "{}", row.read_error));
            }
            if (columns.names.empty() || row.line < columns.line) {
                read_free_text(row.cells);
            } else if (row.line > columns.line) {
                count_row();
                read_row(row, columns);
            }
        }
        close_order();
        line_ = rows_ = 0;
        return true;
    }

    void count_row() {
        if (++rows_ > 2 * certificates_max) {
            stop("the list has more than 2,000,000 rows: split it");
        }
    }

    void read_free_text(const std::vector<std::string_view>& cells) {
        count_row();
        const std::string text = ordinary(fmt::format("{}", fmt::join(cells, ",")));
        if (long_numbers(text).empty()) {
            return;
        }
        if (names_other_number(text) && !has_word(text, words("certificate")) &&
            long_numbers(text).size() == 1) {
            remark("left out: the number of an order");
            return;
        }
        remark("without names of columns, every number of 32 digits is a code");
        add_codes(text, 0, options_.month);
    }

    void read_row(const Row& row, const CertificateColumns& columns) {
        std::string text;
        for (const std::size_t column : columns.codes) {
            const std::string cell = text_at(row, column);
            text += (text.empty() || cell.empty() ? "" : columns.is_range ? "~" : ",") + cell;
        }
        if (long_numbers(text).empty()) {
            if (!std::ranges::all_of(row.cells, [](auto cell) { return trimmed(cell).empty(); })) {
                remark("left out: no code");
            }
            return;
        }
        const std::string month = month_of(row, columns);
        if (!has_matching_status(text_at(row, columns.status))) {
            remark("left out: another status");
        } else if (!options_.month.empty() && month != options_.month) {
            remark("left out: power of {}, not of --month {}", month, options_.month);
        } else {
            if (row.is_hidden) {
                remark("counted, although the sheet hides it");
            }
            const Int128 quantity = quantity_in(text_at(row, columns.quantity));
            count_for_order(quantity, add_codes(text, quantity, month));
        }
    }

    std::string month_of(const Row& row, const CertificateColumns& columns) {
        if (!columns.month) {
            for (const std::size_t column : columns.dates) {
                if (options_.month_column.empty() &&
                    month_written(text_at(row, column)) != options_.month) {
                    remark(
                        "warning: {0} has another month than --month. If it says when the power "
                        "was made, say --month-column {0}",
                        columns.names[column]
                    );
                }
            }
            return options_.month;
        }
        if (const std::string cell = text_at(row, columns.month);
            cell != month_cell_ || month_.empty()) {
            month_cell_ = cell;
            month_ = month_written(cell);
        }
        if (month_.empty()) {
            stop(
                "{} has \"{}\", which is not a month such as 2026-03. Correct it, or say "
                "--month-column none",
                columns.names[*columns.month],
                month_cell_
            );
        }
        return month_;
    }

    // Registries call a certificate that was used "cancelled", so one word proves nothing. A list
    // that has such a word beside another status needs an answer.
    bool has_matching_status(const std::string& status) {
        if (!options_.statuses.empty()) {
            return std::ranges::count(options_.statuses, folded(status), folded) > 0;
        }
        if (status.empty() || status == status_) {
            return true;
        }
        const bool is_void = matches_word(status, words("cancelled"));
        if (status_.empty() ? is_void && !is_ascii(status)
                            : is_void != matches_word(status_, words("cancelled"))) {
            stop(
                "does the status {} count? Name each status that does: --status {}",
                is_void ? status : status_,
                "NAME"
            );
        }
        status_ = status;
        return true;
    }

    // 0 for an empty cell.
    Int128 quantity_in(std::string cell) const {
        static const std::regex whole(R"((\d{1,3}(?:[, ]\d{3})+|\d{1,9})(?:[.,]00?)? ?(?:张|个)?)");
        constexpr std::size_t longest = 20;
        std::smatch found;
        if (cell.empty()) {
            return 0;
        }
        if (cell.size() <= longest && std::regex_match(cell, found, whole)) {
            std::string digits = found.str(1);
            std::erase_if(digits, [](char sign) { return !decimal_digits.contains(sign); });
            if (value_of_digits(digits) > 0) {
                return value_of_digits(digits);
            }
        }
        stop(
            "the quantity {} is not a number of certificates. Correct it, or say --quantity-column "
            "none",
            cell
        );
    }

    // The codes of one order can fill several rows, which repeat its quantity or leave it empty.
    void count_for_order(Int128 quantity, Int128 codes) {
        if (quantity != 0 && (quantity != order_.quantity || order_.codes >= order_.quantity)) {
            close_order();
            order_ = {.quantity = quantity, .codes = 0, .line = line_};
        }
        order_.codes += quantity != 0 || order_.codes < order_.quantity ? codes : 0;
    }

    void close_order() {
        if (order_.codes != order_.quantity) {
            line_ = order_.line;
            stop(
                "the quantity is {}, and the number of codes is {}. Write a block as FIRST-LAST, "
                "or say --consecutive if each code is the first of its block, or --quantity-column "
                "none",
                order_.quantity,
                order_.codes
            );
        }
        order_ = {};
    }

    std::string_view checked_code(std::string_view word) const {
        if (!is_whole_code(word, options_.letters)) {
            std::string capitals(word);
            std::ranges::transform(capitals, capitals.begin(), [](char c) { return to_upper(c); });
            if (is_whole_code(capitals, options_.letters)) {
                stop("{} has lower-case letters. Write the code in capitals: {}", word, capitals);
            }
            stop(
                "{} is not a code of 32 digits. If a spreadsheet has cut it, format the column as "
                "text and paste the codes again",
                word.substr(0, 2 * code_digits)
            );
        }
        return word;
    }

    // Adds the codes and the blocks FIRST-LAST of a text, and returns how many certificates they
    // are.
    Int128 add_codes(std::string_view text, Int128 quantity, const std::string& month) {
        static const std::set<std::string_view> through{
            "-", "--", "~", "–", "—", "——", "〜", "至", "到", "to"
        };
        const std::vector<std::string_view> codes = long_numbers(text);
        const Int128 before = listed_;
        for (std::size_t i = 0; i < codes.size(); ++i) {
            const std::string_view first = checked_code(codes[i]);
            reconcile_month(codes[i], month);
            const std::string_view behind(
                codes[i].end(), i + 1 < codes.size() ? codes[i + 1].begin() : text.end()
            );
            if (i + 1 < codes.size() && !behind.contains('\n') &&
                through.contains(trimmed(behind))) {
                add_range(first, checked_code(codes[++i]), codes.size() == 2 ? quantity : 0, month);
            } else if (std::ranges::any_of(through, [&](std::string_view sign) {
                           return behind.find_first_of(decimal_digits) == sign.size() &&
                                  behind.starts_with(sign);
                       })) {
                stop("write the last code of the block with all 32 digits");
            } else if (options_.consecutive && codes.size() == 1 && quantity > 1) {
                const Int128 last = value_of_digits(first) + (quantity - 1) * usual_step;
                add_range(first, with_digits(first, last), 0, month);
            } else {
                add(std::string(first), month);
            }
        }
        return listed_ - before;
    }

    // By the published description, the production date follows the 17 digits of the plant. Its
    // form is not published, so a difference is only a warning.
    void reconcile_month(std::string_view code, const std::string& month) {
        const std::string_view digits = code.substr(17, 6);
        const bool is_month =
            digits.starts_with("20") ||
            (digits.starts_with('2') && digits.substr(2, 2) >= "01" && digits.substr(2, 2) <= "12");
        if (is_month && month.size() == 7 &&
            !digits.contains(month.substr(2, 2) + month.substr(5))) {
            remark("warning: the digits 18 to 23 of the code suggest another production month");
        }
    }

    // The running number is not at the end of a code. A quantity proves where it is.
    void add_range(
        std::string_view from, std::string_view to, Int128 quantity, const std::string& month
    ) {
        const Int128 first = value_of_digits(from);
        const Int128 last = value_of_digits(to);
        const Int128 step = quantity > 1 ? (last - first) / (quantity - 1) : usual_step;
        const Int128 count = step > 0 && (last - first) % step == 0 ? (last - first) / step + 1 : 0;
        // Only digits differ between the ends, and no letter stands among them.
        const std::string_view changing(std::ranges::mismatch(from, to).in1, from.end());
        const std::size_t fixed = to_decimal(step).size() - 1;
        const bool counts_in_digits =
            with_digits(from, last) == to &&
            std::ranges::all_of(
                changing.substr(0, changing.size() - std::min(fixed, changing.size())), is_digit
            );
        if (count < 1 || (quantity != 0 && count != quantity) || !counts_in_digits ||
            to_decimal(step).find_first_not_of('0', 1) != std::string::npos ||
            !to_decimal(step).starts_with('1')) {
            stop(
                "{} to {} is not a block of consecutive codes{}",
                from,
                to,
                quantity != 0 ? said(" with the quantity {}", quantity)
                              : said(". Add a column with its quantity")
            );
        }
        if (quantity == 0 && count > 1) {
            remark("assumed: the running number of a block ends before the last two digits");
        }
        check_room(count);
        for (Int128 code = first; code <= last; code += step) {
            add(with_digits(from, code), month);
        }
    }

    void check_room(Int128 count) const {
        if (listed_ + count > options_.codes_max) {
            stop("the list has more than 1,000,000 certificates: split it");
        }
    }

    void add(const std::string& code, const std::string& month) {
        if (month.empty()) {
            stop(
                "the list does not say when the power was made: say --month 2026-03, or "
                "--month-column NAME"
            );
        }
        check_room(1);
        ++listed_;
        const auto [earlier, is_new] = months_.emplace(code, month);
        if (earlier->second != month) {
            stop("{} is listed for {} and for {}", code, earlier->second, month);
        }
        if (!is_new) {
            remark("counted once: a code that is listed again");
        }
    }

    // By the published description, two digits for kinds follow the running number.
    static constexpr Int128 usual_step = 100;

    const CertificateOptions& options_;
    std::map<std::string, std::string> months_;  // of each code
    Int128 listed_ = 0;                          // codes, repeated ones too
    std::vector<std::string> notes_;
    std::map<std::string, std::pair<std::size_t, std::string>> remarks_;  // rows, and the first
    std::string sheet_;
    std::uint64_t line_ = 0;
    std::uint64_t rows_ = 0;
    std::string month_cell_;  // the last one, and what it means
    std::string month_;
    std::string status_;
    struct Order {
        Int128 quantity = 0;
        Int128 codes = 0;
        std::uint64_t line = 0;
    } order_;
};

template <typename Read>
Result<CertificateList> certificates_by(const CertificateOptions& options, const Read& read) {
    try {
        CertificateReader reader(options);
        read(reader);
        return reader.finish();
    } catch (const ReadError& read_error) {
        return std::unexpected(read_error.message);
    }
}

}  // namespace

Result<CertificateList> read_certificates(
    const std::string& path, const CertificateOptions& options
) {
    return certificates_by(options, [&](CertificateReader& reader) {
        const Input input = open_after_trial(path);
        Window front(input.stream());
        front.want(2);
        front.text().starts_with("PK") ? reader.read_workbook(Archive(input))
                                       : reader.read_text([&] { return input.stream(); });
    });
}

Result<CertificateList> certificates_in(std::string text, const CertificateOptions& options) {
    return certificates_by(options, [&](CertificateReader& reader) {
        reader.read_text(stream_of(std::move(text)));
    });
}

}  // namespace tanji::table
