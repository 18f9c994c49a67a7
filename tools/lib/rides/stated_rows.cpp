#include "tools/lib/rides/stated_rows.h"

#include "ledger/base/crypto.h"
#include "tools/lib/rides/meters.h"
#include "tools/lib/table/encoding.h"

#include <algorithm>

namespace tanji::tools {
namespace {

table::Table open_or_throw(const std::string& file, const TableMap& map) {
    auto table = open_mapped(file, map);
    if (!table) {
        throw table::ReadError(table.error());
    }
    return *std::move(table);
}

// Modulo 2^256.
void add_hash(Hash& sum, const Hash& hash) {
    unsigned carry = 0;
    for (std::size_t i = 0; i < Hash::length; ++i) {
        carry += unsigned{sum.bytes[i]} + hash.bytes[i];
        sum.bytes[i] = static_cast<std::uint8_t>(carry);
        carry >>= 8U;
    }
}

}  // namespace

StatedRows::StatedRows(const std::string& file, const TableMapPtr& map, CardFilter filter)
    : table_(open_or_throw(file, *map)),
      map_(fitting_map(table_, map)),
      filter_(std::move(filter)) {
    if (map_->meter) {
        const table::RowsPtr rows = table_.rows();
        while (rows->next(row_)) {
            see(row_);
        }
        meter_days_ = read_meters(table_, map_, {.omits_baselines = true});
        summary_.ignored_status = meter_days_->ignored_status();
        left_out_ = meter_days_->left_out().count;
        return;
    }
    columns_.emplace(table_, *map_, nullptr, [this](const table::Row& row) { see(row); });
    summary_.ignored_status = columns_->wanted.ignored_status();
    gate_column_ = map_->gates ? table_.column_index(map_->gates->column) : 0;
    rows_ = table_.rows();
}

void StatedRows::see(const table::Row& row) {
    cells_.clear();
    for (const std::string_view cell : row.cells) {
        (cells_ += table::trimmed(cell)) += '\0';
    }
    add_hash(summary_.fingerprint, sha256(cells_));
    ++summary_.rows;
}

bool StatedRows::is_card_in_number() const {
    return map_->meter || std::ranges::count(map_->number, map_->account) > 0;
}

bool StatedRows::next(Read& read) {
    if (meter_days_) {
        return next_meter_day(read);
    }
    while (rows_->next(row_)) {
        try {
            if (auto stated = this->read(row_)) {
                read = *std::move(stated);
                return true;
            }
        } catch (const RejectedRow& rejected) {
            read = rejected;
            return true;
        }
    }
    return false;
}

bool StatedRows::next_meter_day(Read& read) {
    ReadRow day;
    if (!meter_days_->next(day)) {
        return false;
    }
    if (auto* const row = std::get_if<SourceRow>(&day)) {
        read = StatedRow{StatedRow::Kind::meter_day, std::move(*row)};
    } else {
        read = std::get<RejectedRow>(std::move(day));
    }
    return true;
}

// Nothing for a row that is neither entry nor exit.
std::optional<StatedRow::Kind> StatedRows::kind_of(const table::Row& row) {
    constexpr std::size_t cached_words_max = 1'000;
    if (!map_->gates) {
        return StatedRow::Kind::ride;
    }
    const std::string_view cell = row.cells[gate_column_];
    if (const auto known = gate_words_.find(cell); known != gate_words_.end()) {
        return known->second;
    }
    const auto says = [&](const std::vector<std::string>& words) {
        return std::ranges::count(words, table::name_key(cell), table::name_key) > 0;
    };
    const GateRows& gates = *map_->gates;
    std::optional<StatedRow::Kind> kind;
    if (gates.exit.empty() ? !says(gates.entry) : says(gates.exit)) {
        kind = StatedRow::Kind::exit;
    } else if (says(gates.entry)) {
        kind = StatedRow::Kind::entry;
    }
    if (gate_words_.size() < cached_words_max) {
        gate_words_.emplace(cell, kind);
    }
    return kind;
}

// Throws a RejectedRow.
std::optional<StatedRow> StatedRows::read(const table::Row& row) {
    if (!row.read_error.empty()) {
        reject(row, "malformed", "{}", row.read_error);
    }
    MappedColumns& columns = *columns_;
    columns.wanted.check_credit(row);
    const bool is_cancelled = !columns.wanted.has(row);
    const auto kind = kind_of(row);
    if (!kind || (is_cancelled && (map_->gates || !columns.wanted.cancels(row)))) {
        ++left_out_;
        return std::nullopt;
    }
    StatedRow stated{*kind, {}};
    SourceRow& made = stated.row;
    made.line = row.line;
    made.is_cancelled = is_cancelled;
    try {
        made.subject = columns.names.account(row);
        if (!filter_(made.subject)) {
            ++skipped_;
            skipped_entries_ += *kind == StatedRow::Kind::entry ? 1U : 0U;
            return std::nullopt;
        }
        if (map_->gates) {
            made.start = made.end = columns.times.read_one(row, *kind == StatedRow::Kind::exit);
        } else {
            const Span span = columns.times.read(row, made.subject, columns.amounts.numbers());
            made.start = span.start;
            made.end = span.end;
        }
        if (*kind != StatedRow::Kind::entry) {
            columns.names.describe(row, made);
        }
        if (is_cancelled) {
            return stated;  // its amounts are often empty or zero
        }
        stated.places = columns.amounts.places(row);
        if (*kind != StatedRow::Kind::entry) {
            made.inputs = columns.amounts.read_without_ways(row, made.end - made.start);
        }
    } catch (RejectedRow& rejected) {
        if (is_cancelled) {  // an order that was cancelled before it began
            ++left_out_;
            return std::nullopt;
        }
        rejected.card = made.subject;
        throw;
    }
    if (*kind == StatedRow::Kind::ride) {
        end_on_last_day(*map_, made);
    }
    return stated;
}

}  // namespace tanji::tools
