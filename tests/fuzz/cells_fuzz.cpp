#include "tests/fuzz/fuzz.h"
#include "tools/lib/table/cells.h"
#include "tools/lib/table/number_column.h"
#include "tools/lib/table/time_column.h"

#include <algorithm>

using namespace tanji::table;
using tanji::fuzz::require;

// Each line of the input is a cell of one column: a time, a number, a name and a status.
extern "C" int LLVMFuzzerTestOneInput(const std::uint8_t* data, std::size_t size) {
    const std::string_view input = tanji::fuzz::bytes_of(data, size);
    const auto for_each_cell = [&](auto&& take) {
        for (std::size_t at = 0; at < input.size();) {
            const std::size_t end = std::min(input.find('\n', at), input.size());
            take(input.substr(at, end - at));
            at = end + 1;
        }
    };
    TimeColumn times;
    NumberColumn numbers;
    NameColumn names;
    for_each_cell([&](std::string_view cell) {
        times.see(cell, 1);
        numbers.see(cell, 1);
        names.see(cell);
    });
    const auto is_settled = [](auto&& settle) {
        try {
            settle();
            return true;
        } catch (const ReadError&) {
            return false;
        }
    };
    const auto order =
        size % 5 == 4 ? std::nullopt : std::optional(static_cast<DateOrder>(size % 5));
    const bool times_settled = is_settled([&] { times.settle(order, {}); });
    const bool numbers_settled = is_settled([&] { numbers.settle({}); });
    for_each_cell([&](std::string_view cell) {
        if (times_settled) {
            const auto moment = times.read(cell);
            require(!moment || moment->instant || (moment->date.month >= 1 && moment->hour < 24));
        }
        if (numbers_settled) {
            const auto number = numbers.read(cell);
            require(!number || number->find_first_not_of("0123456789.-") == std::string::npos);
        }
        static_cast<void>(names.read(cell));
        require(cell.contains(unwrapped(cell)));
        row_status(cell, RowSubject::sale);
    });
    return 0;
}
