// Remote takes the ledger's time and zone from the headers of each reply, which a dishonest node
// can forge. A program that asks other members' nodes sets both here, before it starts threads.

#pragma once

#include "ledger/base/time.h"

namespace tanji::tools {

// From now on, no reply changes ledger_zone(). The offset should come from the genesis file.
void fix_ledger_zone(int utc_offset_minutes);

// From now on, ledger_now_ms() returns what `now` does, and no reply's Date moves it.
// REQUIRES: `now` does not call ledger_now_ms().
void use_ledger_clock(TimeMs (*now)());

}  // namespace tanji::tools
