// One entry of the index of deadlines: how a sweep (sweep.h) reads it, what it costs of the sweep's
// budget, and how it is carried out.

#pragma once

#include "ledger/base/bytes.h"
#include "ledger/base/time.h"
#include "ledger/carbon/activities/commands.h"
#include "ledger/carbon/parties/execution.h"
#include "ledger/state/store/schema.h"

#include <cstddef>
#include <cstdint>
#include <set>
#include <string>
#include <tuple>
#include <vector>

namespace tanji::ledger {

// Something that is due at a time.
struct DueItem {
    TimeMs due = 0;
    Bytes what;
};

DueItem item_of(ByteView key);

// The first `max` items that are due at `now` or were before.
std::vector<DueItem> items_due(const Reader& reader, schema::Due kind, TimeMs now, std::size_t max);

// The records that the item ends. Only a batch that lapses has any.
std::uint64_t records_of(const Reader& reader, schema::Due kind, const DueItem& item);

void carry_out_due(
    Execution& execution, const ActivityTools& tools, schema::Due kind, const DueItem& item
);

// The bytes that a leaf needs for its objects and moves. A leaf has the totals of its moves, so
// only the first one between two buckets makes it longer.
class LeafSize {
public:
    void add_object() { bytes_ += object_bytes; }
    void add_moves(const std::vector<Line>& postings) {
        for (; seen_ < postings.size(); ++seen_) {
            const Line& line = postings[seen_];
            if (moves_.emplace(line.unit, line.from, line.to).second) {
                bytes_ += move_bytes + line.unit.size() + line.from.size() + line.to.size();
            }
        }
    }
    std::size_t bytes() const { return bytes_; }

private:
    static constexpr std::size_t object_bytes = 35;  // 32 digits, quotes and a comma
    static constexpr std::size_t move_bytes = 64;    // names of members, quotes and the amount

    std::set<std::tuple<std::string, std::string, std::string>> moves_;
    std::size_t seen_ = 0;
    std::size_t bytes_ = 0;
};

}  // namespace tanji::ledger
