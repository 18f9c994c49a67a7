#include "tests/fuzz/fuzz.h"
#include "tools/lib/table/green_button.h"

using namespace tanji::table;
using tanji::fuzz::require;

// Any bytes as a feed of meter readings. It has the same rows when it is read again.
extern "C" int LLVMFuzzerTestOneInput(const std::uint8_t* data, std::size_t size) {
    try {
        const GreenButtonRows feed =
            green_button_rows(stream_of(std::string(tanji::fuzz::bytes_of(data, size))));
        std::size_t first = 0;
        for (int round = 0; round < 2; ++round) {
            const RowsPtr rows = feed.open();
            std::size_t count = 0;
            for (Row row; rows->next(row); ++count) {
                require(
                    row.cells.size() == (row.read_error.empty() ? green_button_columns.size() : 0)
                );
            }
            require(round == 0 || count == first);
            first = count;
        }
    } catch (const ReadError& read_error) {
        require(!std::string_view(read_error.what()).empty());
    }
    return 0;
}
