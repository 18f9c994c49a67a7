// The ledger has no pause, so a paused offer opens only just before it closes. The milliseconds of
// that opening say who has paused it, so a gateway needs no state that a restore could lose. The
// pages follow the same rule, and both are tested with tests/gateway_tables/offer_pauses.txt.

#pragma once

#include "tools/lib/client/commands.h"

namespace tanji::client {

enum class Pause : std::uint8_t {
    none,
    by_shop,    // only the merchant ends it
    for_codes,  // the gateway ends it when coupon codes arrive
};

Pause pause_of(const OfferTerms& terms, TimeMs now);
// Pause::none changes nothing.
void apply_pause(OfferTerms& terms, Pause pause);
// A paused offer stays paused.
void move_end(OfferTerms& terms, TimeMs end, TimeMs now);

}  // namespace tanji::client
