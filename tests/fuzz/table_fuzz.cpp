#include "tests/fuzz/fuzz.h"
#include "tools/lib/table/table.h"

using namespace tanji::table;
using tanji::fuzz::require;

// Any bytes as a table: encodings, CSV and JSON. The same table is read twice, with the same rows.
extern "C" int LLVMFuzzerTestOneInput(const std::uint8_t* data, std::size_t size) {
    const Wanted wanted{.columns = {{"a", "b"}, {"id"}, {"column 1", "column 3"}}};
    const auto table = Table::of_text(std::string(tanji::fuzz::bytes_of(data, size)), wanted);
    if (!table) {
        require(!table.error().english.empty());
        return 0;
    }
    std::size_t first = 0;
    for (int round = 0; round < 2; ++round) {
        std::size_t count = 0;
        try {
            const RowsPtr rows = table->rows();
            for (Row row; rows->next(row); ++count) {
                require(row.cells.size() == (row.read_error.empty() ? table->columns().size() : 0));
            }
        } catch (const ReadError&) {
        }
        require(round == 0 || count == first);
        first = count;
    }
    return 0;
}
