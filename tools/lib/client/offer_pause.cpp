#include "tools/lib/client/offer_pause.h"

#include <algorithm>

namespace tanji::client {

constexpr TimeMs pause_for_codes_ms = 998;

Pause pause_of(const OfferTerms& terms, TimeMs now) {
    if (terms.opens_at == terms.closes_at - 1) {
        return Pause::by_shop;
    }
    if (terms.opens_at <= now) {  // an ordinary opening can have any milliseconds
        return Pause::none;
    }
    if (terms.opens_at % ms_per_s == pause_for_codes_ms) {
        return Pause::for_codes;
    }
    // Through the gateway, a merchant can name only whole seconds.
    return terms.closes_at - terms.opens_at < 2 * ms_per_s ? Pause::by_shop : Pause::none;
}

void apply_pause(OfferTerms& terms, Pause pause) {
    if (pause == Pause::by_shop) {
        terms.opens_at = terms.closes_at - 1;
    } else if (pause == Pause::for_codes) {
        const TimeS last_second = (terms.closes_at / ms_per_s) - 1;
        terms.opens_at = (last_second * ms_per_s) + pause_for_codes_ms;
    }
}

void move_end(OfferTerms& terms, TimeMs end, TimeMs now) {
    const Pause pause = pause_of(terms, now);
    terms.closes_at = end;
    apply_pause(terms, pause);
    terms.opens_at = std::max<TimeMs>(terms.opens_at, 0);  // a command has no negative numbers
}

}  // namespace tanji::client
