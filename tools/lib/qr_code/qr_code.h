// QR codes (ISO/IEC 18004), encoded by libqrencode in byte mode with error correction level L. They
// are drawn with their quiet zone, as SVG or as block characters for a terminal.

#pragma once

#include <cstddef>
#include <optional>
#include <string>
#include <vector>

namespace tanji::tools {

// A QR code: rows of dark and light squares, without the light margin that readers need.
struct QrCode {
    std::size_t width = 0;
    std::vector<bool> dark;  // row by row

    bool is_dark(std::size_t row, std::size_t column) const {
        return row < width && column < width && dark[row * width + column];
    }
};

// Nothing if the text is too long for one code.
std::optional<QrCode> make_qr_code(const std::string& text);

// As a picture for print, with its margin.
std::string to_svg(const QrCode& code);

// As text with two rows of squares in each line, with its margin. `colored` makes it dark on light
// on every terminal.
std::string to_terminal_text(const QrCode& code, bool colored);
// How many columns that text needs.
std::size_t columns_of(const QrCode& code);

}  // namespace tanji::tools
