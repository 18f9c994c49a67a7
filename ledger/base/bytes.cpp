#include "ledger/base/bytes.h"

#include <cassert>
#include <utility>

namespace tanji {
namespace {

constexpr std::string_view hex_digits = "0123456789abcdef";
constexpr std::string_view standard_alphabet =
    "ABCDEFGHIJKLMNOPQRSTUVWXYZabcdefghijklmnopqrstuvwxyz0123456789+/";
constexpr std::string_view url_alphabet =
    "ABCDEFGHIJKLMNOPQRSTUVWXYZabcdefghijklmnopqrstuvwxyz0123456789-_";

constexpr std::array<int, 256> digits_of(std::string_view alphabet) {
    std::array<int, 256> values{};
    values.fill(-1);
    for (std::size_t i = 0; i < alphabet.size(); ++i) {
        values.at(static_cast<std::uint8_t>(alphabet[i])) = static_cast<int>(i);
    }
    return values;
}
constexpr auto hex_values = digits_of(hex_digits);

// The two digits of each byte.
constexpr std::array<std::array<char, 2>, 256> hex_pairs = [] {
    std::array<std::array<char, 2>, 256> pairs{};
    for (std::size_t byte = 0; byte < pairs.size(); ++byte) {
        pairs[byte] = {hex_digits[byte / 16], hex_digits[byte % 16]};
    }
    return pairs;
}();
constexpr auto standard_values = digits_of(standard_alphabet);
constexpr auto url_values = digits_of(url_alphabet);

void append_integer(Bytes& out, std::unsigned_integral auto value) {
    const auto bytes = to_big_endian(value);
    out.append(bytes.data(), bytes.size());
}

template <std::unsigned_integral Integer>
Integer read_integer(ByteView bytes) {
    assert(bytes.size() >= sizeof(Integer));
    std::array<char, sizeof(Integer)> first{};
    bytes.copy(first.data(), first.size());
    return from_big_endian<Integer>(first);
}

std::uint32_t byte_at(ByteView bytes, std::size_t i) {
    return static_cast<std::uint8_t>(bytes[i]);
}

std::string encode_base64(ByteView bytes, std::string_view alphabet, bool padded) {
    std::string text((bytes.size() + 2) / 3 * 4, '\0');
    char* next = text.data();
    const auto write = [&next, digits = alphabet.data()](std::uint32_t group) {
        const std::array four = {
            digits[group >> 18],
            digits[(group >> 12) & 63],
            digits[(group >> 6) & 63],
            digits[group & 63]
        };
        next = copy_bytes({four.data(), four.size()}, next);
    };
    for (; bytes.size() >= 3; bytes.remove_prefix(3)) {
        write(byte_at(bytes, 0) << 16 | byte_at(bytes, 1) << 8 | byte_at(bytes, 2));
    }
    if (!bytes.empty()) {
        write(byte_at(bytes, 0) << 16 | (bytes.size() == 2 ? byte_at(bytes, 1) << 8 : 0));
        const std::size_t unused = 3 - bytes.size();
        text.resize(text.size() - unused);
        text.append(padded ? unused : 0, '=');
    }
    return text;
}

// Decodes text without padding. Nothing if a digit is not in the alphabet, or if unused bits are
// set.
std::optional<Bytes> decode_base64(std::string_view text, const std::array<int, 256>& values) {
    if (text.size() % 4 == 1) {
        return std::nullopt;
    }
    Bytes bytes((text.size() + 3) / 4 * 3, '\0');
    char* next = bytes.data();
    int all = 0;  // negative after a wrong digit
    const auto read = [&](std::string_view four) {
        std::uint32_t group = 0;
        for (const char digit : four) {
            const int value = values[static_cast<std::uint8_t>(digit)];
            all |= value;
            group = group << 6 | static_cast<std::uint32_t>(value);
        }
        next = copy_bytes({to_big_endian(group << 8).data(), 3}, next);
    };
    for (; text.size() >= 4; text.remove_prefix(4)) {
        read(text.substr(0, 4));
    }
    const std::size_t unused = text.empty() ? 0 : 4 - text.size();
    if (unused > 0) {
        read(std::string(text).append(unused, 'A'));
    }
    if (all < 0 || bytes.find_first_not_of('\0', bytes.size() - unused) != Bytes::npos) {
        return std::nullopt;
    }
    bytes.resize(bytes.size() - unused);
    return bytes;
}

// The text without its padding, or nothing if the padding is wrong.
std::optional<std::string_view> without_padding(std::string_view text) {
    if (text.size() % 4 != 0) {
        return std::nullopt;
    }
    const std::size_t digits = text.find('=');
    if (digits == std::string_view::npos) {
        return text;
    }
    if (text.size() - digits > 2 || text.find_first_not_of('=', digits) != std::string_view::npos) {
        return std::nullopt;
    }
    return text.substr(0, digits);
}

}  // namespace

std::string to_hex(ByteView bytes) {
    std::string text;
    append_hex(text, bytes);
    return text;
}

void append_hex(std::string& out, ByteView bytes) {
    const std::size_t begin = out.size();
    const std::size_t end = begin + 2 * bytes.size();
    out.resize_and_overwrite(end, [&](char* text, std::size_t) {
        char* next = text + begin;
        for (const char byte : bytes) {
            next = copy_bytes({hex_pairs[static_cast<std::uint8_t>(byte)].data(), 2}, next);
        }
        return end;
    });
}

bool read_hex(std::string_view text, std::span<std::uint8_t> bytes) {
    if (text.size() != 2 * bytes.size()) {
        return false;
    }
    int all = 0;  // negative after a wrong digit
    for (std::size_t i = 0; i < bytes.size(); ++i) {
        const int high = hex_values[byte_at(text, 2 * i)];
        const int low = hex_values[byte_at(text, 2 * i + 1)];
        all |= high | low;
        bytes[i] = static_cast<std::uint8_t>(16 * high + low);
    }
    return all >= 0;
}

std::optional<Bytes> from_hex(std::string_view text) {
    Bytes bytes(text.size() / 2, '\0');
    const bool is_hex =
        read_hex(text, {reinterpret_cast<std::uint8_t*>(bytes.data()), bytes.size()});
    return is_hex ? std::optional(std::move(bytes)) : std::nullopt;
}

std::string to_base64(ByteView bytes) {
    return encode_base64(bytes, standard_alphabet, true);
}

std::optional<Bytes> from_base64(std::string_view text) {
    const auto digits = without_padding(text);
    return digits ? decode_base64(*digits, standard_values) : std::nullopt;
}

std::optional<Bytes> from_any_base64(std::string_view text) {
    const auto digits = without_padding(text);
    if (!digits) {
        return std::nullopt;
    }
    const bool url = digits->contains('-') || digits->contains('_');
    return decode_base64(*digits, url ? url_values : standard_values);
}

std::string to_base64url(ByteView bytes) {
    return encode_base64(bytes, url_alphabet, false);
}

std::optional<Bytes> from_base64url(std::string_view text) {
    return decode_base64(text, url_values);
}

void append_u16(Bytes& out, std::uint16_t value) {
    append_integer(out, value);
}

void append_u32(Bytes& out, std::uint32_t value) {
    append_integer(out, value);
}

void append_u64(Bytes& out, std::uint64_t value) {
    append_integer(out, value);
}

std::uint64_t read_u64(ByteView bytes) {
    return read_integer<std::uint64_t>(bytes);
}

std::uint32_t read_u32(ByteView bytes) {
    return read_integer<std::uint32_t>(bytes);
}

}  // namespace tanji
