// Byte strings and their encodings: hexadecimal, base64 and base64url (RFC 4648), and big-endian
// integers. The decoders are strict and reject non-canonical text. FixedBytes is the strongly typed
// array behind hashes, keys and IDs.

#pragma once

#include <algorithm>
#include <array>
#include <bit>
#include <compare>
#include <concepts>
#include <cstddef>
#include <cstdint>
#include <cstring>
#include <optional>
#include <span>
#include <string>
#include <string_view>

namespace tanji {

// Raw bytes. This is a std::string because texts, store keys and messages are all handled as bytes.
// Comparisons are unsigned.
using Bytes = std::string;
using ByteView = std::string_view;

// Returns the end of the copy.
inline char* copy_bytes(ByteView bytes, char* to) {
    return to + bytes.copy(to, bytes.size());
}

// Lower-case hexadecimal digits, two per byte.
std::string to_hex(ByteView bytes);
void append_hex(std::string& out, ByteView bytes);

// Nothing unless `text` is an even number of lower-case hexadecimal digits.
std::optional<Bytes> from_hex(std::string_view text);
// False unless `text` is two such digits for each of the bytes.
bool read_hex(std::string_view text, std::span<std::uint8_t> bytes);

// RFC 4648 §4 with padding.
std::string to_base64(ByteView bytes);

// Nothing unless `text` is exactly what to_base64 writes: padding required, unused bits zero.
std::optional<Bytes> from_base64(std::string_view text);

// Like from_base64, but the text may use the URL-safe alphabet instead (DSSE 1.0.2). It must not
// mix the two.
std::optional<Bytes> from_any_base64(std::string_view text);

// Base64url without padding, for tokens and cursors.
std::string to_base64url(ByteView bytes);
std::optional<Bytes> from_base64url(std::string_view text);

// The bytes of an integer in big-endian order, which all our binary formats use, and back.
template <std::unsigned_integral Integer>
constexpr std::array<char, sizeof(Integer)> to_big_endian(Integer value) {
    const bool swaps = std::endian::native == std::endian::little;
    return std::bit_cast<std::array<char, sizeof(Integer)>>(swaps ? std::byteswap(value) : value);
}
template <std::unsigned_integral Integer>
constexpr Integer from_big_endian(const std::array<char, sizeof(Integer)>& bytes) {
    const auto value = std::bit_cast<Integer>(bytes);
    return std::endian::native == std::endian::little ? std::byteswap(value) : value;
}

// Append a big-endian integer to `out`.
void append_u16(Bytes& out, std::uint16_t value);
void append_u32(Bytes& out, std::uint32_t value);
void append_u64(Bytes& out, std::uint64_t value);

// The first eight bytes as a big-endian integer. REQUIRES: at least eight bytes.
std::uint64_t read_u64(ByteView bytes);
// The first four bytes as a big-endian integer. REQUIRES: at least four bytes.
std::uint32_t read_u32(ByteView bytes);

// A fixed number of bytes. Each kind of id has a `Tag` and thereby a type of its own, so that an
// account cannot be passed as a batch. Ordered as unsigned bytes, and zero until set.
template <typename Tag, std::size_t size>
struct FixedBytes {
    std::array<std::uint8_t, size> bytes{};

    static constexpr std::size_t length = size;

    // Eight bytes at a time, because sets and sorted lists compare ids more than anything else.
    bool operator==(const FixedBytes& other) const {
        for (std::size_t at = 0; at < size; at += sizeof(std::uint64_t)) {
            if (word(at) != other.word(at)) {
                return false;
            }
        }
        return true;
    }
    std::strong_ordering operator<=>(const FixedBytes& other) const {
        for (std::size_t at = 0; at < size; at += sizeof(std::uint64_t)) {
            if (const auto order = word(at) <=> other.word(at); order != 0) {
                return order;
            }
        }
        return std::strong_ordering::equal;
    }

    bool is_zero() const { return *this == FixedBytes{}; }

    ByteView view() const {
        // The aliasing rules allow reading any object as characters.
        return {reinterpret_cast<const char*>(bytes.data()), size};
    }

    std::string hex() const { return to_hex(view()); }

    // Nothing unless there are exactly `size` bytes.
    static std::optional<FixedBytes> from(ByteView raw) {
        if (raw.size() != size) {
            return std::nullopt;
        }
        FixedBytes made;
        std::memcpy(made.bytes.data(), raw.data(), raw.size());
        return made;
    }

    // Nothing unless `text` is exactly 2 × size lower-case hexadecimal digits.
    static std::optional<FixedBytes> from_hex(std::string_view text) {
        FixedBytes made;
        return read_hex(text, made.bytes) ? std::optional(made) : std::nullopt;
    }

    static std::optional<FixedBytes> from_base64(std::string_view text) {
        const auto raw = tanji::from_base64(text);
        return raw ? from(*raw) : std::nullopt;
    }

private:
    // The eight bytes from `at` on, or fewer at the end.
    std::uint64_t word(std::size_t at) const {
        std::array<char, sizeof(std::uint64_t)> part{};
        const bool is_whole = size % part.size() == 0;  // then the compiler knows the length
        std::memcpy(
            part.data(), &bytes[at], is_whole ? part.size() : std::min(part.size(), size - at)
        );
        return from_big_endian<std::uint64_t>(part);
    }
};

// A SHA-256 digest.
using Hash = FixedBytes<struct HashTag, 32>;

}  // namespace tanji
