#include "ledger/base/bytes.h"

#include <cassert>
#include <utility>

#include <openssl/evp.h>

namespace tanji {
namespace {

constexpr std::string_view hex_digits = "0123456789abcdef";

constexpr std::array<int, 256> hex_values = [] {
    std::array<int, 256> values{};
    values.fill(-1);
    for (std::size_t i = 0; i < hex_digits.size(); ++i) {
        values.at(static_cast<std::uint8_t>(hex_digits[i])) = static_cast<int>(i);
    }
    return values;
}();

// The two digits of each byte.
constexpr std::array<std::array<char, 2>, 256> hex_pairs = [] {
    std::array<std::array<char, 2>, 256> pairs{};
    for (std::size_t byte = 0; byte < pairs.size(); ++byte) {
        pairs[byte] = {hex_digits[byte / 16], hex_digits[byte % 16]};
    }
    return pairs;
}();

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

// Between the standard alphabet of base64 and the URL-safe one. A text that mixes them still does.
std::string in_other_alphabet(std::string text) {
    for (char& c : text) {
        c = c == '+' ? '-' : c == '-' ? '+' : c == '/' ? '_' : c == '_' ? '/' : c;
    }
    return text;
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
    std::string text((bytes.size() + 2) / 3 * 4, '\0');
    assert(std::in_range<int>(text.size()));
    EVP_EncodeBlock(
        reinterpret_cast<unsigned char*>(text.data()),
        reinterpret_cast<const unsigned char*>(bytes.data()),
        static_cast<int>(bytes.size())
    );
    return text;
}

std::optional<Bytes> from_base64(std::string_view text) {
    if (text.empty()) {
        return Bytes();
    }
    if (text.size() % 4 != 0 || !std::in_range<int>(text.size())) {
        return std::nullopt;
    }
    Bytes bytes(text.size() / 4 * 3, '\0');
    EVP_DecodeBlock(
        reinterpret_cast<unsigned char*>(bytes.data()),
        reinterpret_cast<const unsigned char*>(text.data()),
        static_cast<int>(text.size())
    );
    const std::size_t padding = text.ends_with("==") ? 2 : text.ends_with('=') ? 1 : 0;
    bytes.resize(bytes.size() - padding);
    // OpenSSL tolerates blanks, inner padding and unused bits, and its versions may differ in that.
    // All nodes must accept the same texts, so only this comparison decides.
    return to_base64(bytes) == text ? std::optional(std::move(bytes)) : std::nullopt;
}

std::optional<Bytes> from_any_base64(std::string_view text) {
    const bool is_url = text.contains('-') || text.contains('_');
    return is_url ? from_base64(in_other_alphabet(std::string(text))) : from_base64(text);
}

std::string to_base64url(ByteView bytes) {
    std::string text = in_other_alphabet(to_base64(bytes));
    text.erase(text.find_last_not_of('=') + 1);
    return text;
}

std::optional<Bytes> from_base64url(std::string_view text) {
    std::string padded = in_other_alphabet(std::string(text));
    padded.resize((text.size() + 3) / 4 * 4, '=');
    return text.contains('=') ? std::nullopt : from_base64(padded);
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
