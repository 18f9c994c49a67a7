// A view that Archive::restore() made has this row if the archive has only the hashes of its batch.
// Those prove a record that somebody has kept. They must not be served as records, which would then
// look as if their people had erased them.

#pragma once

#include "ledger/base/bytes.h"

namespace tanji::api {

inline constexpr ByteView only_hashes_key = "7only hashes";

}  // namespace tanji::api
