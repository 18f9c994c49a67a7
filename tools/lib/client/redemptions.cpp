#include "tools/lib/client/redemptions.h"

#include "ledger/base/json_fields.h"

#include <algorithm>

namespace tanji::tools {

std::uint64_t refunded_units(const JsonValue& sale, Amount points) {
    const std::uint64_t quantity = number_of(sale, "quantity");
    const Amount confirmed = std::max<Amount>(1, amount_of(sale, "confirmed"));
    const Int128 before = amount_of(sale, "refunded");
    const Int128 units = (before + points) * quantity / confirmed - before * quantity / confirmed;
    return static_cast<std::uint64_t>(
        std::min<Int128>(units, quantity - number_of(sale, "returned"))
    );
}

}  // namespace tanji::tools
