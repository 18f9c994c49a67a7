#include "tests/fuzz/fuzz.h"
#include "tools/gateway/core/fields.h"
#include "tools/gateway/operator/looks/image.h"

#include <string>

// Cleaning never enlarges an image, and a clean image stays as it is.
extern "C" int LLVMFuzzerTestOneInput(const std::uint8_t* data, std::size_t size) {
    std::string image;
    try {
        image = tanji::gateway::clean_image(tanji::fuzz::bytes_of(data, size));
    } catch (const tanji::gateway::Problem&) {
        return 0;
    }
    tanji::fuzz::require(image.size() <= size && tanji::gateway::clean_image(image) == image);
    return 0;
}
