// Logos and photographs, which a gateway serves to every wallet. It accepts only small JPEG and PNG
// files, and copies the segments that draw the picture, which leaves out location data, comments
// and animation. It checks the structure and decodes no pixels, so it links no codec and its work
// is linear in the file's size.

#pragma once

#include <cstddef>
#include <string>
#include <string_view>

namespace tanji::gateway {

// In base64 and with an offer's details, this fits into a request without an API key.
inline constexpr std::size_t image_bytes_max = 40'000;

// Returns the image without metadata. Throws 400 `image_invalid` with the reason.
std::string clean_image(std::string_view file);

// REQUIRES: clean_image() has returned the image.
std::string_view media_type_of_image(std::string_view image);

}  // namespace tanji::gateway
