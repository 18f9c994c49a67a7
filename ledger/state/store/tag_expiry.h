// Lazy expiry of deduplication tags. A tag's value names the leaf that claimed it. Once the history
// horizon has passed that leaf, every store hides the tag from all reads, without a write. So the
// replicated state does not depend on when a node reclaims the space.

#pragma once

#include "ledger/state/store/store.h"

namespace tanji::ledger {

// The first leaf that is not behind the horizon. 0 if there is no horizon.
LeafIndex horizon_cursor(const Reader& reader);

// A tag that was freed under rules 3 names no leaf, and never expires. REQUIRES: a tag's value.
bool is_tag_expired(ByteView value, LeafIndex cursor);
// The same for any row of the store.
bool is_row_expired(ByteView key, ByteView value, LeafIndex cursor);

// A visitor that skips expired tags. Keeps the reference.
Reader::Visit skipping_expired(const Reader::Visit& visit, LeafIndex cursor);

}  // namespace tanji::ledger
