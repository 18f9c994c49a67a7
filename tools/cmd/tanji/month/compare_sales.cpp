// `tanji clearing check`: reconciles the ledger's rows of a month with a merchant's own list of
// sales (CSV or XLSX) before the month is signed. Sales are matched by redemption ID or invoice
// number; without either, equal amounts of one day are only counted. Any difference is printed and
// fails as unproven.

#include "ledger/base/time.h"
#include "tools/cmd/tanji/month/clearing.h"
#include "tools/cmd/tanji/month/settled.h"
#include "tools/cmd/terminal/cli_context.h"
#include "tools/lib/base/format.h"
#include "tools/lib/table/encoding.h"
#include "tools/lib/table/number_column.h"
#include "tools/lib/table/table.h"
#include "tools/lib/table/table_finder.h"
#include "tools/lib/table/time_column.h"

#include <cstdint>
#include <filesystem>
#include <map>
#include <optional>
#include <string>
#include <vector>

namespace tanji::tools {
namespace {

// A shop's own list of its sales, as cash registers and accountants save it.

// What tells one sale from another in the list.
enum class SaleKey : std::uint8_t {
    redemption,
    invoice,
    day,  // nothing but the day and the amount: sales are then only counted
};

struct MerchantSale {
    std::uint64_t line = 0;
    std::string key;         // redemption, invoice number, or day such as 2026-12-03
    std::int64_t value = 0;  // micro-units, or points if `in_points`; negative for a refund
};

struct MerchantSales {
    SaleKey key = SaleKey::redemption;
    bool in_points = false;
    std::string found = {};  // how the file is written
    std::vector<MerchantSale> sales = {};
    std::uint64_t skipped = 0;  // totals and unpaid sales
    std::uint64_t hidden = 0;
};

// Without blanks and without the apostrophe that keeps a text from becoming a formula.
std::string bare(std::string_view cell) {
    cell = table::trimmed(cell);
    cell.remove_prefix(cell.starts_with('\'') ? 1 : 0);
    return std::string(table::trimmed(cell));
}

std::string strip_currency(std::string_view cell) {
    std::string text(cell);
    for (const std::string_view sign : {"¥", "￥", "元", "CNY"}) {
        if (const std::size_t at = text.find(sign); at != std::string::npos) {
            text.erase(at, sign.size());
        }
    }
    return bare(text);
}

// A day alone is enough here.
std::string time_text(std::string_view cell) {
    const std::string text = bare(cell);
    const bool is_number = text.find_first_not_of("0123456789.") == std::string::npos;
    return text.empty() || is_number || text.contains(':') ? text : text + " 00:00";
}

// Reads sales from the rows of a table. Has to see all of them first, because the whole file shows
// how its numbers and days are written.
class SaleReader {
public:
    // `columns` are those of the key and of the value.
    SaleReader(
        const table::Table& table,
        const MerchantSales& list,
        const std::vector<std::string>& columns
    )
        : list_(list),
          key_at_(table.column_index(columns[0])),
          value_at_(table.column_index(columns[1])) {
        for (const table::Word& name : table::words("sale type")) {
            type_at_ = type_at_ ? type_at_ : table::find_column(table.columns(), name.text);
        }
    }

    void see(const table::Row& row) {
        numbers_.see(strip_currency(row.cells[value_at_]), row.line);
        if (list_.key == SaleKey::day) {
            times_.see(time_text(row.cells[key_at_]), row.line);
        }
    }
    void settle() {
        numbers_.settle('.');
        times_.settle({}, table::DateOrder::day_first);
    }

    // Nothing for a total, and for an offline sale that was never paid.
    std::optional<MerchantSale> read(const table::Row& row) const {
        const std::string_view type = type_at_ ? row.cells[*type_at_] : std::string_view();
        const auto number = numbers_.read(strip_currency(row.cells[value_at_]));
        const std::string key = key_of(row.cells[key_at_]);
        if (table::has_word(type, table::words("unpaid")) || !number || key.empty()) {
            return std::nullopt;
        }
        std::string_view digits = *number;
        const bool is_negative = digits.starts_with('-');
        digits.remove_prefix(is_negative ? 1 : 0);
        const auto value = list_.in_points ? parse_amount(digits) : parse_money(digits);
        if (!value) {
            return std::nullopt;
        }
        const bool is_refund = is_negative || table::has_word(type, table::words("refund"));
        return MerchantSale{.line = row.line, .key = key, .value = is_refund ? -*value : *value};
    }

private:
    std::string key_of(std::string_view cell) const {
        if (list_.key != SaleKey::day) {
            return bare(cell);
        }
        const auto moment = times_.read(time_text(cell));
        return moment && !moment->instant ? to_text(moment->date) : "";
    }

    const MerchantSales& list_;
    std::size_t key_at_;
    std::size_t value_at_;
    std::optional<std::size_t> type_at_;
    table::NumberColumn numbers_;
    table::TimeColumn times_;
};

// Calls `visit` for each row.
template <typename Visit>
void each_row(const table::Table& table, const Visit& visit) {
    const table::RowsPtr rows = table.rows();
    for (table::Row row; rows->next(row);) {
        if (!row.read_error.empty()) {
            table::read_error("line {}: {}", row.line, row.read_error);
        }
        visit(row);
    }
}

MerchantSales read_merchant_sales(const std::string& file) try {
    // The best key first. An amount is better than points, because people compare money.
    std::vector<MerchantSales> kinds;
    table::Wanted wanted;
    for (const auto& [key, names] :
         {std::pair{SaleKey::redemption, "redemption"},
          std::pair{SaleKey::invoice, "invoice"},
          std::pair{SaleKey::day, "sale day"}}) {
        for (const bool in_points : {false, true}) {
            for (const table::Word& name : table::words(names)) {
                for (const table::Word& value : table::words(in_points ? "points" : "amount")) {
                    wanted.columns.push_back({name.text, value.text});
                    kinds.push_back({.key = key, .in_points = in_points});
                }
            }
        }
    }
    const auto table = table::Table::open(file, wanted);
    if (!table) {
        fail(
            "{}: {}{}",
            file,
            table.error().english,
            std::filesystem::exists(file)
                ? "; it needs a column for the amount, and one for the redemption, the invoice "
                  "number or the date"
                : ""
        );
    }
    MerchantSales list = kinds.at(table->variant());
    list.found = table->found().english;
    SaleReader reader(*table, list, wanted.columns.at(table->variant()));
    each_row(*table, [&](const table::Row& row) { reader.see(row); });
    reader.settle();
    each_row(*table, [&](const table::Row& row) {
        if (auto sale = reader.read(row)) {
            list.hidden += row.is_hidden ? 1 : 0;
            list.sales.push_back(*std::move(sale));
        } else {
            ++list.skipped;
        }
    });
    return list;
} catch (const table::ReadError& read_error) {
    fail("{}: {}", file, read_error.what());
}

// What both sides have under one key. Refunds count as negative.
struct Compared {
    std::int64_t ledger = 0;  // owed between the two members
    std::int64_t whole = 0;   // the whole sale, of which others may owe parts
    std::int64_t listed = 0;
    std::uint64_t sales = 0;  // rows of the ledger
    std::uint64_t lines = 0;  // lines of the list
    std::uint64_t line = 0;   // the first of them
    std::uint64_t leaf = 0;   // the first row
    std::uint64_t last = 0;   // the leaf of the last row: several members can owe one sale
    bool elsewhere = false;   // another member owes for it

    bool is_equal(SaleKey key) const {
        if (key == SaleKey::day) {
            return sales == lines;
        }
        return lines == 0 ? sales == 0
                          : (sales > 0 && (listed == ledger || listed == whole)) ||
                                (sales == 0 && elsewhere);
    }
};

class Comparison {
public:
    explicit Comparison(const MerchantSales& list) : list_(list) {}

    void add_line(const MerchantSale& sale) {
        Compared& compared = all_[key_of(sale.key, sale.value)];
        compared.line = compared.lines++ == 0 ? sale.line : compared.line;
        compared.listed += sale.value;
    }
    void add_row(const SettledRow& row, const std::string& day, bool is_with) {
        const std::int64_t sign = row.is_refund ? -1 : 1;
        const std::int64_t value = sign * (list_.in_points ? row.points : row.value);
        const ledger::Owes sale =
            row.sale.value_or(ledger::Owes{.points = row.points, .value = row.value});
        const std::int64_t whole = sign * (list_.in_points ? sale.points : sale.value);
        const std::string& name = list_.key == SaleKey::redemption ? row.redemption
                                  : list_.key == SaleKey::invoice  ? row.invoice
                                                                   : day;
        if (!is_with) {
            add_elsewhere(name, whole);
            return;
        }
        Compared& compared = all_[key_of(name, whole)];
        compared.leaf = compared.sales++ == 0 ? row.leaf : compared.leaf;
        compared.ledger += value;
        compared.whole += compared.last == row.leaf ? 0 : whole;
        compared.last = row.leaf;
    }

    // A sale of the shop for which no other member owes anything is in no month.
    void add_own(const JsonValue& sale) {
        const bool is_owed = text_of(sale, "owed") != "0";
        if (is_owed || text_of(sale, "kind") == "unpaid") {
            return;
        }
        const std::int64_t size =
            parse_amount(text_of(sale, list_.in_points ? "points" : "value")).value_or(0);
        const SaleKey key = list_.key;
        add_elsewhere(
            text_of(
                sale,
                key == SaleKey::redemption ? "redemption"
                : key == SaleKey::invoice  ? "invoice"
                                           : "day"
            ),
            text_of(sale, "kind") == "refund" ? -size : size
        );
    }

    // One line of a table for each difference.
    std::vector<std::vector<std::string>> differences() const {
        std::vector<std::vector<std::string>> rows;
        for (const auto& [key, compared] : all_) {
            if (!compared.is_equal(list_.key)) {
                rows.push_back(
                    {key,
                     compared.sales == 0 ? "–" : in_ledger(compared),
                     compared.lines == 0 ? "–" : in_list(compared)}
                );
            }
        }
        return rows;
    }

private:
    void add_elsewhere(const std::string& name, std::int64_t whole) {
        if (const auto found = all_.find(key_of(name, whole)); found != all_.end()) {
            found->second.elsewhere = true;
            found->second.sales += list_.key == SaleKey::day ? 1 : 0;
        }
    }
    // Without numbers, equal amounts of a day are one kind of sale.
    std::string key_of(const std::string& name, std::int64_t value) const {
        return list_.key == SaleKey::day ? name + "  " + value_text(value)
               : name.empty()            ? "(no invoice)"
                                         : name;
    }
    std::string value_text(std::int64_t value) const {
        return list_.in_points ? std::to_string(value) + " points" : exact_money(value);
    }
    std::string in_ledger(const Compared& compared) const {
        return list_.key == SaleKey::day
                   ? fmt::format("{} sales", compared.sales)
                   : fmt::format("{}, leaf {}", value_text(compared.ledger), compared.leaf);
    }
    std::string in_list(const Compared& compared) const {
        return list_.key == SaleKey::day
                   ? fmt::format("{} lines, first {}", compared.lines, compared.line)
                   : fmt::format("{}, line {}", value_text(compared.listed), compared.line);
    }

    const MerchantSales& list_;
    std::map<std::string, Compared> all_;
};

// The time zone of the programme's newest version. Lists are only compared by day.
int offset_of(AuthorisedReader& reader, const std::string& programme) {
    auto found = reader.get("/v1/programmes/" + programme);
    const JsonValue* minutes = found.find("utc_offset_minutes");
    return minutes == nullptr             ? 0
           : minutes->string() != nullptr ? std::atoi(minutes->string()->c_str())
                                          : static_cast<int>(*minutes->integer());
}

// Adds what the shop sold for points that no other member pays for. An acquirer cannot read it for
// its shops with this, and a member that sells nothing has none.
void add_own_sales(AuthorisedReader& reader, const std::string& month, Comparison& comparison) {
    if (reader.member().empty()) {
        return;
    }
    const auto first = day_from_civil(*parse_date(month + "-01"));
    constexpr Day longest = 31;
    auto read = try_call([&] {
        return reader.each(
            fmt::format(
                "/v1/sales?merchant={}&from={}&to={}",
                query_value(reader.member()),
                to_text(civil_from_day(first)),
                to_text(civil_from_day(first + longest - 1))
            ),
            [&](const JsonValue& sale) {
                if (text_of(sale, "day").starts_with(month)) {
                    comparison.add_own(sale);
                }
            }
        );
    });
    const bool has_none = !read && read.error().cause == Exit::not_found;
    if (!has_none) {
        unwrap(read);
    }
}

}  // namespace

void check_clearing(CliContext& tool, const ClearingOptions& options) {
    auto reader = AuthorisedReader::open(tool);
    auto month = month_with(reader, options);
    if (options.file.empty()) {
        read_rows(reader, month, [](const SettledRow&) {});
        return tool.log_info(fmt::format(
            "{} rows add up to what the ledger states; to compare them with your own list, name "
            "its file",
            month.rows
        ));
    }
    auto list = read_merchant_sales(options.file);
    Comparison comparison(list);
    for (const MerchantSale& sale : list.sales) {
        comparison.add_line(sale);
    }
    const int offset = offset_of(reader, month.programme);
    // Other members owe for some sales of the list, and others are of another programme.
    const auto all = read_months(
        reader, {.month = options.month, .programme = {}, .member = month.partner_of(options.with)}
    );
    for (const SettledMonth& each : all) {
        const bool is_with = each.concerns(options.with) && each.programme == month.programme;
        read_rows(reader, each, [&](const SettledRow& row) {
            const Day day = local_day(row.time / 1'000, offset);
            comparison.add_row(row, to_text(civil_from_day(day)), is_with);
        });
    }
    add_own_sales(reader, options.month, comparison);
    tool.log_info(fmt::format("{}: {}", options.file, list.found));
    if (list.hidden > 0) {
        tool.log_info(table::hidden_rows_warning(list.hidden));
    }
    if (list.skipped > 0) {
        tool.log_info(fmt::format("{} lines are totals, or were never paid", list.skipped));
    }
    auto differences = comparison.differences();
    if (differences.empty()) {
        tool.tick(true, fmt::format("{} and the ledger have the same sales", options.file));
        return;
    }
    const std::size_t count = differences.size();
    differences.insert(differences.begin(), {"SALE", "LEDGER", "YOUR LIST"});
    tool.out << to_table(differences);
    not_proven("{} differences between {} and the ledger", count, options.file);
}

}  // namespace tanji::tools
