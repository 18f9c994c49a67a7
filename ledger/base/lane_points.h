// SIMD addition, doubling and encoding of eight independent points of edwards25519, −x² + y² = 1 +
// d·x²·y². The formulas are those of Hisil, Wong, Carter and Dawson (2008) for extended
// coordinates. They are complete, also for points of small order, because −1 is a square and d is
// not. REQUIRES: has_lanes(), for every function here.

#pragma once

#if defined(__x86_64__) || defined(TANJI_PORTABLE_LANES)

#include "ledger/base/lane_field.h"

namespace tanji::lanes {

inline constexpr Limbs curve_d = {
    0x34dca135978a3, 0x1a8283b156ebd, 0x5e7a26001c029, 0x739c663a03cbb, 0x52036cee2b6ff
};
inline constexpr Limbs root_of_minus_one = {
    0x61b274a0ea0b0, 0x0d5a5fc8f189d, 0x7ef5e9cbd0c60, 0x78595a6804c9e, 0x2b8324804fc1d
};

// Each coordinate is a fraction. The formulas give their results in this form.
struct Point {
    Number x_above;
    Number x_below;
    Number y_above;
    Number y_below;
};

// A point in the form in which it is added, with x = X/Z, y = Y/Z and x·y = T/Z.
struct Addend {
    Number y_plus_x;
    Number y_minus_x;
    Number two_z;
    Number two_d_t;
};

// The 20 limbs of one lane of an Addend. Tables hold rows, because each lane needs another entry.
struct alignas(64) Row {
    Vector part[3];
};

TANJI_LANES inline Point identity_point() {
    const Number one = broadcast_lanes({1});
    return {.x_above = {}, .x_below = one, .y_above = one, .y_below = one};
}

TANJI_LANES [[gnu::noinline]] inline void double_point(Point& point) {
    const Number x = carried(point.x_above * point.y_below);
    const Number y = carried(point.y_above * point.x_below);
    const Number z = carried(point.x_below * point.y_below);
    const Product xy = x * y;
    point.x_above = carried(xy + xy);
    const Product xx = squared(x);
    const Product yy = squared(y);
    const auto difference = yy - xx;
    point.x_below = carried(difference);
    point.y_above = carried(yy + xx);
    const Product zz = squared(z);
    point.y_below = carried(zz + zz - difference);
}

// Subtracts in the lanes of `negative` and adds in the others.
TANJI_LANES [[gnu::noinline]] inline void add_to(Point& point, const Addend& other, Mask negative) {
    const Product x = point.x_above * point.y_below;
    const Product y = point.y_above * point.x_below;
    const Number z = carried(point.x_below * point.y_below);
    const Number t = carried(point.x_above * point.y_above);
    const Product a = carried(y - x) * chosen(negative, other.y_plus_x, other.y_minus_x);
    const Product b = carried(y + x) * chosen(negative, other.y_minus_x, other.y_plus_x);
    point.x_above = carried(b - a);
    point.y_above = carried(b + a);
    const Product c = t * other.two_d_t;
    const Product d = z * other.two_z;
    const Number sum = carried(d + c);
    const Number difference = carried(d - c);
    point.x_below = chosen(negative, difference, sum);
    point.y_below = chosen(negative, sum, difference);
}

TANJI_LANES inline Addend addend_of(const Point& point) {
    const Number x = times(point.x_above, point.y_below);
    const Number y = times(point.y_above, point.x_below);
    const Number z = times(point.x_below, point.y_below);
    const Number dt = times(times(point.x_above, point.y_above), broadcast_lanes(curve_d));
    return {
        .y_plus_x = carried(y + x),
        .y_minus_x = carried(y - x),
        .two_z = carried(z + z),
        .two_d_t = carried(dt + dt),
    };
}

TANJI_LANES inline Point chosen(Mask mask, const Point& then, const Point& otherwise) {
    return {
        .x_above = chosen(mask, then.x_above, otherwise.x_above),
        .x_below = chosen(mask, then.x_below, otherwise.x_below),
        .y_above = chosen(mask, then.y_above, otherwise.y_above),
        .y_below = chosen(mask, then.y_below, otherwise.y_below),
    };
}

// Lane j of vector i changes places with lane i of vector j.
TANJI_LANES_INLINE void transpose(Vector (&square)[width]) {
    TANJI_UNROLLED
    for (int round = 0; round < 3; ++round) {
        Vector next[width];
        TANJI_UNROLLED
        for (std::size_t i = 0; i < width / 2; ++i) {
            const Vector a = square[i];
            const Vector b = square[i + width / 2];
            next[2 * i] = __builtin_shufflevector(a, b, 0, 8, 1, 9, 2, 10, 3, 11);
            next[2 * i + 1] = __builtin_shufflevector(a, b, 4, 12, 5, 13, 6, 14, 7, 15);
        }
        TANJI_UNROLLED
        for (std::size_t i = 0; i < width; ++i) {
            square[i] = next[i];
        }
    }
}

// The limbs of an Addend, numbered from 0 to 19.
TANJI_LANES_INLINE Vector& limb_of(Addend& addend, std::size_t index) {
    Number* const numbers[] = {&addend.y_plus_x, &addend.y_minus_x, &addend.two_z, &addend.two_d_t};
    return numbers[index / limb_count]->limb[index % limb_count];
}

TANJI_LANES [[gnu::noinline]] inline Addend from_rows(const std::array<const Row*, width>& rows) {
    Addend addend;
    TANJI_UNROLLED
    for (std::size_t part = 0; part < 3; ++part) {
        Vector square[width];
        TANJI_UNROLLED
        for (std::size_t lane = 0; lane < width; ++lane) {
            square[lane] = rows[lane]->part[part];
        }
        transpose(square);
        TANJI_UNROLLED
        for (std::size_t i = 0; i < width; ++i) {
            if (part * width + i < 4 * limb_count) {
                limb_of(addend, part * width + i) = square[i];
            }
        }
    }
    return addend;
}

TANJI_LANES [[gnu::noinline]] inline void to_rows(Addend addend, std::array<Row, width>& rows) {
    for (std::size_t part = 0; part < 3; ++part) {
        Vector square[width] = {};
        for (std::size_t i = 0; i < width && part * width + i < 4 * limb_count; ++i) {
            square[i] = limb_of(addend, part * width + i);
        }
        transpose(square);
        for (std::size_t lane = 0; lane < width; ++lane) {
            rows[lane].part[part] = square[lane];
        }
    }
}

struct Decoded {
    Point point;
    Mask on_curve = 0;  // `point` means nothing in the other lanes
};

// RFC 8032 §5.1.3. REQUIRES: y < p and y ≠ ±1, so that x is not zero.
TANJI_LANES inline Decoded decode(const std::array<Encoded, width>& encoded) {
    const Number one = broadcast_lanes({1});
    const Number y = from_bytes(encoded);
    const Number yy = times(y, y);
    const Number u = carried(yy - one);
    const Number v = carried(times(yy, broadcast_lanes(curve_d)) + one);
    const Number vv = times(v, v);
    const Number uv3 = times(times(u, v), vv);
    const Number guess = times(uv3, pow_p58(times(uv3, times(vv, vv))));
    const Number x = chosen(
        zero_lanes(carried(times(v, times(guess, guess)) - u)),
        guess,
        times(guess, broadcast_lanes(root_of_minus_one))
    );
    Mask flipped = odd_lanes(x);
    for (std::size_t lane = 0; lane < width; ++lane) {
        flipped ^= static_cast<Mask>((encoded[lane].back() >> 7) << lane);
    }
    return {
        .point = {chosen(flipped, carried(Number{} - x), x), one, y, one},
        .on_curve = zero_lanes(carried(times(v, times(x, x)) - u)),
    };
}

// RFC 8032 §5.1.2.
TANJI_LANES inline std::array<Encoded, width> encode(const Point& point) {
    const Number both = inverse(times(point.x_below, point.y_below));
    const Mask odd = odd_lanes(times(times(point.x_above, point.y_below), both));
    auto encoded = to_bytes(times(times(point.y_above, point.x_below), both));
    for (std::size_t lane = 0; lane < width; ++lane) {
        encoded[lane].back() |= static_cast<std::uint8_t>((odd >> lane) << 7);
    }
    return encoded;
}

}  // namespace tanji::lanes

#endif
