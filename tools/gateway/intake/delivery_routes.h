// The routes with which a provider's staff see what became of their files, withdraw or accept one,
// and give unknown stations an alias. No answer has a card, link or account, and a station comes
// only with a count.

#pragma once

#include "tools/gateway/ride_data/deliveries.h"

namespace tanji::gateway {

inline constexpr StaffRoles delivery_staff = staff_role::data | staff_role::manager;

void add_delivery_routes(Gateway& gateway);
void add_reject_routes(Gateway& gateway);

// A delivery with its balance, as GET /v1/deliveries/{delivery} has it.
Json delivery_json(Gateway& gateway, const DeliveryRow& delivery);

}  // namespace tanji::gateway
