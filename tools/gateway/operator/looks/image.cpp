#include "tools/gateway/operator/looks/image.h"

#include "tools/gateway/core/fields.h"

#include <algorithm>
#include <array>

namespace tanji::gateway {
namespace {

constexpr std::string_view png_signature = "\x89PNG\r\n\x1a\n";
constexpr std::string_view jpeg_start = "\xff\xd8";
constexpr std::string_view jpeg_end = "\xff\xd9";
constexpr auto drawing_chunks = std::to_array<std::string_view>(
    {"IHDR", "PLTE", "tRNS", "IDAT", "IEND", "cHRM", "gAMA", "iCCP", "sRGB"}
);
// A small file can unpack to more pixels than a phone has memory for.
constexpr std::size_t image_side_max = 1'024;

void need_image(bool holds, const Message& reason) {
    need(holds, 400, "image_invalid", reason);
}

void need_intact_image(bool holds) {
    if (!holds) {
        need_image(false, tr("the image is damaged, or has other data after its end"));
    }
}

void need_image_size(std::size_t width, std::size_t height) {
    need_intact_image(width > 0 && height > 0);
    need_image(
        width <= image_side_max && height <= image_side_max,
        tr("the image is wider or higher than {} pixels", image_side_max)
    );
}

std::size_t big_endian_at(std::string_view bytes, std::size_t at, std::size_t length) {
    need_intact_image(at + length <= bytes.size());
    std::size_t number = 0;
    for (const char byte : bytes.substr(at, length)) {
        number = (number << 8U) | static_cast<unsigned char>(byte);
    }
    return number;
}

std::string_view take_segment(std::string_view& rest, std::size_t length) {
    need_intact_image(length <= rest.size());
    const std::string_view segment = rest.substr(0, length);
    rest.remove_prefix(length);
    return segment;
}

// A chunk has four bytes each of length, type and checksum.
std::string clean_png(std::string_view rest) {
    std::string image(take_segment(rest, png_signature.size()));
    bool has_pixels = false;
    for (std::string_view type; type != "IEND";) {
        const bool is_first = type.empty();
        const std::string_view chunk = take_segment(rest, big_endian_at(rest, 0, 4) + 12);
        type = chunk.substr(4, 4);
        need_intact_image(is_first == (type == "IHDR"));
        if (is_first) {
            need_image_size(big_endian_at(chunk, 8, 4), big_endian_at(chunk, 12, 4));
        }
        has_pixels = has_pixels || type == "IDAT";
        if (std::ranges::count(drawing_chunks, type) > 0) {
            image += chunk;
        }
    }
    need_intact_image(has_pixels && rest.empty());
    return image;
}

// A scan's data ends at the first marker that is neither an escaped 0xff nor a restart.
std::size_t jpeg_scan_length(std::string_view rest) {
    for (std::size_t at = 0;; ++at) {
        const std::size_t marker = big_endian_at(rest, at, 2);
        if (marker > 0xff00 && (marker < 0xffd0 || marker > 0xffd7)) {
            return at;
        }
    }
}

// The tag 274 of the first directory. 1 means upright, as does an Exif block that cannot be read.
std::size_t orientation_in(std::string_view tiff) {
    const auto number_at = [&](std::size_t at, std::size_t length) -> std::size_t {
        std::string bytes(tiff.substr(std::min(at, tiff.size()), length));
        if (tiff.starts_with("II")) {
            std::ranges::reverse(bytes);
        }
        return big_endian_at(bytes, 0, bytes.size());
    };
    const std::size_t directory = std::max<std::size_t>(number_at(4, 4), 8);
    const std::size_t end = directory + 2 + (12 * number_at(directory, 2));
    for (std::size_t entry = directory + 2; entry < end && end + 4 <= tiff.size(); entry += 12) {
        if (number_at(entry, 2) == 274) {
            return number_at(entry + 8, 2);
        }
    }
    return 1;
}

// What a decoder needs of an application segment: the colours' encoding and profile, and which
// side is up.
std::string drawing_part(std::size_t marker, std::string_view segment) {
    using namespace std::string_literals;
    const std::string_view content = segment.substr(4);
    if ((marker == 0xffee && content.starts_with("Adobe") && content.size() == 12) ||
        (marker == 0xffe2 && content.starts_with("ICC_PROFILE"))) {
        return std::string(segment);
    }
    const bool is_exif = marker == 0xffe1 && content.starts_with("Exif\0\0"s);
    const std::size_t orientation = is_exif ? orientation_in(content.substr(6)) : 1;
    if (orientation < 2 || orientation > 8) {
        return "";
    }
    const std::string header = "\xff\xe1\0\x22"s + "Exif\0\0MM\0*\0\0\0\x08"s;
    const std::string entry = "\x01\x12\0\x03\0\0\0\x01\0"s + static_cast<char>(orientation);
    return header + "\0\x01"s + entry + std::string(6, '\0');
}

// The markers are those of ITU-T T.81, table B.1.
std::string clean_jpeg(std::string_view rest) {
    std::string image(take_segment(rest, jpeg_start.size()));
    bool has_frame = false;
    bool has_pixels = false;
    while (rest != jpeg_end) {
        const std::size_t marker = big_endian_at(rest, 0, 2);
        const std::string_view segment = take_segment(rest, big_endian_at(rest, 2, 2) + 2);
        const bool is_frame = marker >= 0xffc0 && marker <= 0xffc2 && !has_frame;
        const bool is_table = marker == 0xffc4 || marker == 0xffdb || marker == 0xffdd;
        const bool is_scan = marker == 0xffda && has_frame;
        const bool is_metadata = (marker >= 0xffe0 && marker <= 0xffef) || marker == 0xfffe;
        need_intact_image(segment.size() >= 4 && (is_frame || is_table || is_scan || is_metadata));
        if (is_frame) {
            need_image_size(big_endian_at(segment, 7, 2), big_endian_at(segment, 5, 2));
            has_frame = true;
        }
        image += is_metadata ? drawing_part(marker, segment) : std::string(segment);
        if (is_scan) {
            image += take_segment(rest, jpeg_scan_length(rest));
            has_pixels = true;
        }
    }
    need_intact_image(has_pixels);
    return image.append(jpeg_end);
}

}  // namespace

std::string clean_image(std::string_view file) {
    const bool is_png = file.starts_with(png_signature);
    need_image(is_png || file.starts_with(jpeg_start), tr("the image is neither JPEG nor PNG"));
    need_image(
        file.size() <= image_bytes_max, tr("the image has more than {} bytes", image_bytes_max)
    );
    return is_png ? clean_png(file) : clean_jpeg(file);
}

std::string_view media_type_of_image(std::string_view image) {
    return image.starts_with(png_signature) ? "image/png" : "image/jpeg";
}

}  // namespace tanji::gateway
