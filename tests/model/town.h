#pragma once

#include "tests/model/target.h"

#include <cstdint>

namespace tanji::model {

inline constexpr Amount price_of_tea = 10;

// The account `u1` with a key, `card` without one, 500 points for each, and the offer `mall.tea`.
// Their custodian is rideco, and the registrar is registry. Changes of keys wait for `days`.
Target make_town(std::int64_t days);

}  // namespace tanji::model
