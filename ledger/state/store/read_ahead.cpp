#include "ledger/state/store/read_ahead.h"

#include "ledger/state/store/schema.h"

#include <algorithm>

namespace tanji::ledger {

std::optional<Bytes> ReadAhead::get(ByteView key) const {
    const std::size_t kind = key.empty() ? ByteView::npos : kinds.find(key.front());
    if (kind == ByteView::npos) {
        return below_.get(key);
    }
    Window& window = windows_.at(kind);
    if ((key < window.from || key >= window.until) && !advance(window, key)) {
        return below_.get(key);
    }
    ++window.hits;
    const auto row = std::ranges::lower_bound(window.rows, key, {}, [](const auto& each) {
        return ByteView(each.first);
    });
    return row != window.rows.end() && row->first == key ? std::optional(row->second)
                                                         : std::nullopt;
}

bool ReadAhead::advance(Window& window, ByteView key) const {
    constexpr std::size_t rows_max = 128;
    constexpr std::size_t rows_per_lookup = 6;  // that a scan reads in the same time
    const bool was_wasted =
        !window.until.empty() && window.hits * rows_per_lookup < window.rows.size();
    window.until.clear();
    window.run_needed *= was_wasted ? 2 : 1;
    if (was_wasted || window.run == 0 || key < window.last) {
        window.first = key;
        window.run = 0;
    }
    window.last = key;
    if (++window.run < window.run_needed) {
        return false;
    }
    // The run's common prefix bounds the deleted rows that the scan may have to skip.
    const Bytes end =
        schema::end_of(ByteView(key.begin(), std::ranges::mismatch(key, window.first).in1));
    window.rows.clear();
    below_.scan(key, end, [&](ByteView found, ByteView value) {
        window.rows.emplace_back(found, value);
        return window.rows.size() < rows_max;
    });
    window.from = key;
    window.until = window.rows.size() < rows_max ? end : window.rows.back().first + '\0';
    window.hits = 0;
    return true;
}

}  // namespace tanji::ledger
