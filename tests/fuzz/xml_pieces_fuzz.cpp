#include "tests/fuzz/fuzz.h"
#include "tools/lib/table/xml.h"

using namespace tanji::table;
using tanji::fuzz::require;

// Cuts the rows out of any bytes. Every piece is an element of that name, and the end is reached.
extern "C" int LLVMFuzzerTestOneInput(const std::uint8_t* data, std::size_t size) {
    try {
        XmlSplitter pieces(stream_of(std::string(tanji::fuzz::bytes_of(data, size)))(), "row");
        std::size_t taken = 0;
        for (std::string_view piece = pieces.next(); !piece.empty(); piece = pieces.next()) {
            require(piece.starts_with('<') && piece.ends_with('>'));
            taken += piece.size();
            require(taken <= size);
        }
    } catch (const ReadError&) {
    }
    return 0;
}
