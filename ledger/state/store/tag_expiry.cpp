#include "ledger/state/store/tag_expiry.h"

#include "ledger/state/store/schema.h"
#include "ledger/state/store/tag_rows.h"

namespace tanji::ledger {

LeafIndex horizon_cursor(const Reader& reader) {
    const auto row = reader.get(schema::horizon());
    return row && row->size() >= sizeof(LeafIndex) ? read_u64(*row) : 0;
}

// The layout is that of ClaimedBy (ledger/carbon/activities/double_counting.h).
bool is_tag_expired(ByteView value, LeafIndex cursor) {
    constexpr LeafIndex freed = LeafIndex{1} << 63U;
    constexpr unsigned flag_bits = 2;
    const LeafIndex field = read_u64(value);
    const LeafIndex leaf = field < freed ? field : (field - freed) >> flag_bits;
    return leaf != 0 && leaf < cursor;
}

bool is_row_expired(ByteView key, ByteView value, LeafIndex cursor) {
    return cursor > 0 && TagRows::tag_of(key) && is_tag_expired(value, cursor);
}

Reader::Visit skipping_expired(const Reader::Visit& visit, LeafIndex cursor) {
    return [&visit, cursor](ByteView key, ByteView value) {
        return is_row_expired(key, value, cursor) || visit(key, value);
    };
}

}  // namespace tanji::ledger
