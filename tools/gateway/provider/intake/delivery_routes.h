// The routes with which a provider's staff see what became of their files, withdraw or accept one,
// and give unknown stations an alias or distances. No answer has a card, link or account, and a
// station comes only with a count.

#pragma once

#include "tools/gateway/provider/facts/deliveries.h"

namespace tanji::gateway {

inline constexpr StaffRoles delivery_staff = staff_role::data | staff_role::manager;

void add_delivery_routes(Gateway& gateway);
void add_reject_routes(Gateway& gateway);
void add_station_routes(Gateway& gateway);  // add_reject_routes() calls it

// Runs `store` in a transaction. A rejected row may correct an accepted ride, so staff need
// approval for an alias that lowers one.
void with_alias_approval(
    Gateway& gateway,
    const Call& call,
    const std::string& name,
    const std::string& station,
    const std::function<void(Transaction&)>& store
);

// A delivery with its balance, as GET /v1/deliveries/{delivery} has it.
Json delivery_json(Gateway& gateway, const DeliveryRow& delivery);

}  // namespace tanji::gateway
