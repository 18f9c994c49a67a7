// A Bloom filter of hexadecimal digests. Digests are uniform, so their own digits serve as hashes.
// It is sized for its keys, because a small filter stays in the processor's cache.

#pragma once

#include <algorithm>
#include <bit>
#include <charconv>
#include <string_view>
#include <vector>

namespace tanji::gateway {

class DigestFilter {
public:
    static constexpr std::size_t keys_max = 1UZ << 22U;  // 32 MiB

    // With up to this many keys, about one in 70,000 other digests passes. It accepts more keys.
    explicit DigestFilter(std::size_t keys)
        : bits_(bits_per_key * std::bit_ceil(std::clamp(keys, keys_min, keys_max))) {}

    void add(std::string_view hex) {
        for (std::size_t n = 0; n < hashes; ++n) {
            bits_[bit_of(hex, n)] = true;
        }
    }
    bool may_have(std::string_view hex) const {
        for (std::size_t n = 0; n < hashes; ++n) {
            if (!bits_[bit_of(hex, n)]) {
                return false;
            }
        }
        return true;
    }

private:
    static constexpr std::size_t keys_min = 1UZ << 15U;
    static constexpr std::size_t bits_per_key = 64;
    static constexpr std::size_t hashes = 4;
    static constexpr std::size_t digits_per_hash = 7;

    std::size_t bit_of(std::string_view hex, std::size_t n) const {
        const auto digits = hex.substr(std::min(n * digits_per_hash, hex.size()), digits_per_hash);
        std::size_t number = 0;
        std::from_chars(digits.data(), digits.data() + digits.size(), number, 16);
        return number & (bits_.size() - 1);
    }

    std::vector<bool> bits_;
};

}  // namespace tanji::gateway
