// Embedded files that the node serves unchanged: the OpenAPI specification, the web UI and the
// operator's manual. The build generates their definitions, so the node needs no files beside it.

#pragma once

#include <span>
#include <string_view>

namespace tanji::assets {

extern const std::string_view openapi_json;
extern const std::string_view manual_contents;  // docs/operating.md

struct File {
    std::string_view name;
    std::string_view bytes;
    std::string_view gzip;  // the same, compressed
};

// The web UI, as it was built: api/pages/dist.
extern const std::span<const File> pages;

// The manual for operators: docs/operating.
extern const std::span<const File> manual;

}  // namespace tanji::assets
