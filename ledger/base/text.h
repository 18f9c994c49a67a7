// Small string utilities, and a string with a fixed inline buffer. Unlike <cctype>, the functions
// know only ASCII and ignore the locale, so every node gets the same result. Other bytes, such as
// those of UTF-8, stay as they are.

#pragma once

#include "ledger/base/bytes.h"

#include <algorithm>
#include <array>
#include <cassert>
#include <charconv>
#include <concepts>
#include <cstddef>
#include <cstring>
#include <optional>
#include <string>
#include <string_view>

namespace tanji {

constexpr bool is_digit(char c) {
    return c >= '0' && c <= '9';
}
constexpr bool is_upper(char c) {
    return c >= 'A' && c <= 'Z';
}
constexpr bool is_alphanumeric(char c) {
    return is_digit(c) || is_upper(c) || (c >= 'a' && c <= 'z');
}

constexpr char to_lower(char c) {
    return is_upper(c) ? static_cast<char>(c - 'A' + 'a') : c;
}
constexpr char to_upper(char c) {
    return c >= 'a' && c <= 'z' ? static_cast<char>(c - 'a' + 'A') : c;
}
inline std::string lowercase(std::string_view text) {
    std::string lower(text);
    std::ranges::transform(lower, lower.begin(), to_lower);
    return lower;
}

// Nothing unless the whole text is a number that fits. Leading zeros are allowed.
template <std::integral Number>
std::optional<Number> parse_int(std::string_view text, int base = 10) {
    Number number = 0;
    const auto [end, error] = std::from_chars(text.data(), text.data() + text.size(), number, base);
    return error == std::errc() && end == text.data() + text.size() ? std::optional(number)
                                                                    : std::nullopt;
}

// A quoted field of RFC 4180.
inline std::string csv_quoted(std::string_view text) {
    std::string quoted = "\"";
    for (const char c : text) {
        quoted.append(c == '"' ? 2 : 1, c);
    }
    return quoted + '"';
}

// A text of at most 1,024 bytes that needs no allocation. Each record has two texts with dozens of
// pieces, and appending them to a std::string takes as long as hashing them.
class InlineString {
public:
    InlineString& operator<<(std::string_view piece) {
        std::memcpy(take(piece.size()), piece.data(), piece.size());
        return *this;
    }
    // Decimal digits.
    template <std::integral Integer>
    InlineString& operator<<(Integer number) {
        const auto [end, error] =
            std::to_chars(bytes_.data() + size_, bytes_.data() + bytes_.size(), number);
        assert(error == std::errc());
        size_ = static_cast<std::size_t>(end - bytes_.data());
        return *this;
    }
    // Hexadecimal digits.
    template <typename Tag, std::size_t size>
    InlineString& operator<<(const FixedBytes<Tag, size>& fixed) {
        char* const digits = take(2 * size);
        const auto bytes = fixed.bytes;  // with a copy, the compiler uses vector instructions
        for (std::size_t i = 0; i < size; ++i) {
            digits[2 * i] = hex_digit_of(bytes[i] >> 4U);
            digits[2 * i + 1] = hex_digit_of(bytes[i] & 15U);
        }
        return *this;
    }

    std::string_view view() const { return {bytes_.data(), size_}; }

private:
    static char hex_digit_of(std::uint8_t value) {
        return static_cast<char>(value + (value < 10 ? '0' : 'a' - 10));
    }
    char* take(std::size_t count) {
        assert(count <= bytes_.size() - size_);
        size_ += count;
        return bytes_.data() + size_ - count;
    }

    std::array<char, 1'024> bytes_;
    std::size_t size_ = 0;
};

}  // namespace tanji
