// The parts of this program. Each has its settings, tables, routes and jobs in its own folder.
// `jobs` runs their jobs in this order, which is the way of a ride: reported, attested, earned,
// spent.

#include "tools/tanji_gateway/core/gateway.h"

namespace tanji::gateway {

std::vector<Part> all_parts() {
    return {
        links_part(),

        rides_part(),

        verdicts_part(),

        wallet_part(),

        shop_part(),
        reserve_part(),
    };
}

}  // namespace tanji::gateway
