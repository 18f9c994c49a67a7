// Compares this gateway's links with those of its providers and operators: nightly, and after every
// start, absence or loss. It learns their endings and erasures, and has them end the live links
// that it has lost. An interrupted comparison continues after its last page, unless a start,
// absence, loss or succession came between.
//
// A peer's list is its unsigned word, so it changes only links that the two share:
//
// - A link that this gateway does not know is stored only with a consent that it or a predecessor
//   has signed (operator/links/adoption.cpp). Only its own signature can open a recovery, so a
//   provider's gateway only raises an alarm.
// - A comparison stops at 2,000 other unknown links, or after five minutes without progress, and
//   resumes after a pause. Only as many pages count as progress as this gateway's links fill.
// - Lost links end only after a person has finished the recovery. So a backup that is started
//   for a rehearsal ends none.

#pragma once

#include "tools/gateway/core/gateway.h"

#include <string>

namespace tanji::gateway {

// Whether this gateway was restored, and may not have told the peer yet which links it has lost.
bool has_untold_losses(Database& db, const std::string& peer);

// One comparison, which a peer that does not answer leaves incomplete.
void compare_links_with(Gateway& gateway, const std::string& peer);
// The next round compares all links with the peer, however old. Until that is complete, the peer
// counts as not having reported.
void request_full_comparison(Transaction& tx, const std::string& peer);

// Registers the jobs, the steps of a recovery, and the peer messages `endings`, `end` and `forget`.
void add_link_comparison(Gateway& gateway);

// Applies the peers' recent endings and erasures. A peer that does not answer is an alarm. Throws
// if it has not answered since the last start, absence or loss, because the database may then be an
// outdated backup.
void learn_endings(Gateway& gateway);

}  // namespace tanji::gateway
