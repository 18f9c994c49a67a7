// `POST /v1/rides`. The rides of a request apply in their order, in one transaction, and are
// derived at once, so each gets its result. A ride that is `invalid` or `too_late` is not kept.

#pragma once

#include "tools/gateway/core/gateway.h"

namespace tanji::gateway {

Json take_rides(Gateway& gateway, Call& call);

}  // namespace tanji::gateway
