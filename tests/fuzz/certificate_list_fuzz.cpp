#include "tests/fuzz/fuzz.h"
#include "tools/lib/table/certificate_list.h"

#include <algorithm>

using namespace tanji::table;
using tanji::fuzz::require;

// Any bytes as a list of green certificates. What is read has the form that the ledger demands.
extern "C" int LLVMFuzzerTestOneInput(const std::uint8_t* data, std::size_t size) {
    CertificateOptions options;
    options.month = size % 2 == 0 ? "2025-05" : "";
    options.consecutive = size % 3 == 0;
    options.language = size % 5 == 0 ? "zh" : "en";
    options.codes_max = 2'000;  // one short range can stand for a million codes
    const auto list = certificates_in(std::string(tanji::fuzz::bytes_of(data, size)), options);
    if (!list) {
        require(!list.error().english.empty());
        return 0;
    }
    for (const auto& [month, codes] : list->codes) {
        require(month.size() == 7);
        require(std::ranges::adjacent_find(codes, std::ranges::greater_equal{}) == codes.end());
        for (const std::string& code : codes) {
            require(code.size() == 32 && code.find_first_not_of("0123456789") == std::string::npos);
        }
    }
    return 0;
}
