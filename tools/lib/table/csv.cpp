#include "tools/lib/table/csv.h"

#include "ledger/base/text.h"
#include "tools/lib/text/controls.h"

#include <algorithm>
#include <array>
#include <bit>
#include <cstring>
#include <span>

namespace tanji::table {

namespace {

constexpr std::string_view byte_order_mark = "\xEF\xBB\xBF";

// Tests eight bytes at once (SWAR). The lowest set bit is in the first byte that is the separator,
// or a quote or below.
std::uint64_t mark_cell_ends(const char* text, char separator) {
    constexpr std::uint64_t ones = 0x0101'0101'0101'0101;
    const auto below = [](std::uint64_t bytes, unsigned limit) {
        return (bytes - ones * limit) & ~bytes & (ones << 7U);
    };
    std::uint64_t word = 0;
    std::memcpy(&word, text, sizeof word);
    word = std::endian::native == std::endian::little ? word : std::byteswap(word);
    return below(word, '"' + 1) | below(word ^ (ones * static_cast<unsigned char>(separator)), 1);
}

// Reads the cells of one row from the front of a text. Removes the doubling of quotes inside of it.
class CsvCells {
public:
    CsvCells(std::span<char> text, const Dialect& dialect) : text_(text), dialect_(dialect) {}

    void read(Row& row) {
        row.cells.clear();
        row.read_error = {};
        for (bool more = true; more && row.read_error.empty();) {
            if (row.cells.size() == cells_max) {
                row.read_error = tr("the row has too many fields");
                break;
            }
            more = opens_quote() ? read_quoted(row) : read_plain(row);
        }
        if (!row.read_error.empty()) {
            row.cells.clear();
        }
    }

    // What the row took, with its line end. After an error, it reaches to the error's position.
    std::size_t bytes() const { return at_; }
    // Whether the text ended inside the row.
    bool is_cut() const { return cut_; }
    bool is_quote_open() const { return quote_open_; }

private:
    bool ended() const { return at_ == text_.size(); }

    bool is_blank(std::size_t at) const {
        return at < text_.size() && (text_[at] == ' ' || text_[at] == '\t') &&
               text_[at] != dialect_.separator;
    }

    // Moves behind an opening quote. Spreadsheets also write ="007" to keep the zeros.
    bool opens_quote() {
        std::size_t at = at_;
        while (is_blank(at)) {
            ++at;
        }
        if (at + 1 < text_.size() && text_[at] == '=' && text_[at + 1] == '"') {
            ++at;
        }
        if (at == text_.size() || text_[at] != '"') {
            return false;
        }
        at_ = at + 1;
        return true;
    }

    // The position of the closing quote, or the end of the text.
    std::size_t closing_quote(bool& doubled) const {
        for (std::size_t at = at_;; at += 2) {
            const char* const from = text_.data() + at;
            const void* const quote = std::memchr(from, '"', text_.size() - at);
            if (quote == nullptr) {
                return text_.size();
            }
            at += static_cast<std::size_t>(static_cast<const char*>(quote) - from);
            if (at + 1 == text_.size() || text_[at + 1] != '"') {
                return at;
            }
            doubled = true;
        }
    }

    // True if another cell follows in this row.
    bool read_quoted(Row& row) {
        bool doubled = false;
        const std::size_t close = closing_quote(doubled);
        if (close == text_.size()) {
            cut_ = true;
            quote_open_ = true;
            row.read_error = tr("a quote is never closed");
            return false;
        }
        std::size_t end = close;
        if (doubled) {
            end = at_;
            for (std::size_t from = at_; from < close; ++from) {
                text_[end++] = text_[from];
                from += text_[from] == '"' ? 1U : 0U;
            }
        }
        row.cells.emplace_back(text_.data() + at_, end - at_);
        at_ = close + 1;
        while (is_blank(at_)) {
            ++at_;
        }
        if (ended()) {
            cut_ = true;
            return false;
        }
        if (text_[at_] == dialect_.separator) {
            ++at_;
            return true;
        }
        if (!ends_line()) {
            row.read_error = tr("a quote is inside a field that does not begin with one");
        }
        return false;
    }

    // Moves to the next character that may end a cell. False at the end.
    bool skip_text() {
        for (; at_ + sizeof(std::uint64_t) <= text_.size(); at_ += sizeof(std::uint64_t)) {
            if (const auto marks = mark_cell_ends(&text_[at_], dialect_.separator); marks != 0) {
                at_ += static_cast<std::size_t>(std::countr_zero(marks)) / 8;
                return true;
            }
        }
        const char* const found = std::find_if(
            text_.data() + at_,
            text_.data() + text_.size(),
            [separator = dialect_.separator](char c) {
                return c == separator || static_cast<unsigned char>(c) <= '"';
            }
        );
        at_ = static_cast<std::size_t>(found - text_.data());
        return !ended();
    }

    bool read_plain(Row& row) {
        const std::size_t begin = at_;
        const auto take = [&] { row.cells.emplace_back(text_.data() + begin, at_ - begin); };
        for (; skip_text(); ++at_) {
            const char c = text_[at_];
            if (c == dialect_.separator) {
                take();
                ++at_;
                return true;
            }
            if (c == '"') {
                row.read_error = tr("a quote is inside a field that does not begin with one");
                return false;
            }
            if (c == '\n' || c == '\r') {
                take();
                if (ends_line()) {
                    return false;
                }
                row.cells.pop_back();  // a CR in the middle of a line belongs to the text
            }
        }
        take();
        cut_ = true;
        return false;
    }

    // Moves behind a line end, if there is one here.
    bool ends_line() {
        const std::string_view rest(text_.data() + at_, text_.size() - at_);
        // Text mode on Windows turns a program's CR LF into CR CR LF.
        if (rest.starts_with("\r\n") || rest.starts_with("\r\r\n")) {
            at_ += rest.find('\n') + 1;
            return true;
        }
        if (text_[at_] == '\n' || text_[at_] == dialect_.line_end) {
            ++at_;
            return true;
        }
        return false;
    }

    std::span<char> text_;
    const Dialect& dialect_;
    std::size_t at_ = 0;
    bool cut_ = false;
    bool quote_open_ = false;
};

bool is_empty_line(const Row& row) {
    return row.read_error.empty() && row.cells.size() == 1 && row.cells[0].empty();
}

}  // namespace

void CsvRows::pass(std::size_t bytes) {
    const std::string_view passed = window_.text().substr(0, bytes);
    for (std::size_t at = passed.find(dialect_.line_end); at != std::string_view::npos;
         at = passed.find(dialect_.line_end, at + 1)) {
        ++line_;
    }
    window_.skip(bytes);
}

// Skips the rest of the line, however long it is.
void CsvRows::skip_line() {
    for (;; window_.want(1)) {
        const std::string_view text = window_.text();
        const std::size_t end = text.find(dialect_.line_end);
        if (end != std::string_view::npos) {
            pass(end + 1);
            return;
        }
        window_.skip(text.size());
        if (window_.ended()) {
            return;
        }
    }
}

bool CsvRows::next(Row& row) {
    do {
        window_.want(row_bytes_max + 1);  // a byte more than a row may have, to notice a longer one
        if (!begun_ && window_.text().starts_with(byte_order_mark)) {
            window_.skip(byte_order_mark.size());
        }
        begun_ = true;
        if (window_.text().empty()) {
            return false;
        }
        row.line = line_;
        const std::size_t max = std::min(window_.text().size(), row_bytes_max + 1);
        CsvCells cells({window_.data(), max}, dialect_);
        cells.read(row);
        row.ends_file = cells.is_cut();
        const bool whole = !cells.is_cut() || (window_.ended() && max == window_.text().size());
        if (whole && row.read_error.empty()) {
            pass(cells.bytes());
            continue;
        }
        const bool quote_open = cells.is_quote_open();
        if (!whole) {
            row.cells.clear();
            row.read_error = quote_open ? tr("a quote is never closed, or its text is too long")
                                        : tr("the row is too long");
        }
        // A quote that is never closed would take the rows behind it along: they are read again.
        if (!quote_open && whole) {
            pass(cells.bytes());
        }
        skip_line();
    } while (is_empty_line(row));
    return true;
}

std::string csv_field(std::string_view text) {
    constexpr auto formula_signs =
        std::to_array<std::string_view>({"=", "+", "-", "@", "＝", "＋", "－", "＠"});
    std::string cell = tools::without_controls(text, "\n");
    const std::size_t first = std::min(cell.find_first_not_of(" \n"), cell.size());
    if (std::ranges::any_of(formula_signs, [&](std::string_view sign) {
            return std::string_view(cell).substr(first).starts_with(sign);
        })) {
        cell.insert(0, "'");
    }
    return cell.find_first_of(",;\"\n") == std::string::npos ? cell : csv_quoted(cell);
}

}  // namespace tanji::table
