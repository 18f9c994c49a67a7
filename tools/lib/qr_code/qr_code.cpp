#include "tools/lib/qr_code/qr_code.h"

#include <array>
#include <memory>
#include <string_view>

#include <fmt/format.h>
#include <qrencode.h>

namespace tanji::tools {
namespace {

constexpr std::size_t margin = 4;  // ISO/IEC 18004 asks for four squares on each side
constexpr std::string_view black_on_white = "\x1b[38;5;16;48;5;231m";
constexpr std::string_view reset = "\x1b[0m";

}  // namespace

std::optional<QrCode> make_qr_code(const std::string& text) {
    // The lowest level of correction gives the largest squares. It still repairs 7 %.
    const std::unique_ptr<QRcode, decltype(&QRcode_free)> made(
        QRcode_encodeString(text.c_str(), 0, QR_ECLEVEL_L, QR_MODE_8, 1), &QRcode_free
    );
    if (made == nullptr) {
        return std::nullopt;
    }
    QrCode code;
    code.width = static_cast<std::size_t>(made->width);
    for (std::size_t i = 0; i < code.width * code.width; ++i) {
        code.dark.push_back((made->data[i] & 1U) != 0);
    }
    return code;
}

std::string to_svg(const QrCode& code) {
    const std::size_t side = code.width + 2 * margin;
    std::string path;
    for (std::size_t row = 0; row < code.width; ++row) {
        for (std::size_t column = 0; column < code.width; ++column) {
            std::size_t end = column;
            while (code.is_dark(row, end)) {
                ++end;
            }
            if (end > column) {
                const std::size_t length = end - column;
                path +=
                    fmt::format("M{} {}h{}v1h-{}z", column + margin, row + margin, length, length);
                column = end;
            }
        }
    }
    return fmt::format(
        R"(<svg xmlns="http://www.w3.org/2000/svg" viewBox="0 0 {0} {0}" width="80mm" height="80mm" )"
        R"(shape-rendering="crispEdges"><path fill="#fff" d="M0 0h{0}v{0}H0z"/><path d="{1}"/></svg>)"
        "\n",
        side,
        path
    );
}

std::string to_terminal_text(const QrCode& code, bool colored) {
    constexpr std::array<std::string_view, 4> squares{" ", "▄", "▀", "█"};
    std::string text;
    // Above the first row, the index becomes greater than any row, which is light.
    for (std::size_t row = 0; row < code.width + 2 * margin; row += 2) {
        text += colored ? black_on_white : "";
        for (std::size_t column = 0; column < columns_of(code); ++column) {
            const bool upper = code.is_dark(row - margin, column - margin);
            const bool lower = code.is_dark(row + 1 - margin, column - margin);
            text += squares.at((upper ? 2U : 0U) + (lower ? 1U : 0U));
        }
        text += colored ? reset : "";
        text += "\n";
    }
    return text;
}

std::size_t columns_of(const QrCode& code) {
    return code.width + 2 * margin;
}

}  // namespace tanji::tools
