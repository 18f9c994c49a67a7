// Groups records into batches. A batch has the records of one region and month, however few. The
// planner reads no clock and no file.

#pragma once

#include "ledger/base/ids.h"
#include "ledger/base/time.h"

#include <cstddef>
#include <cstdint>
#include <optional>
#include <string>
#include <vector>

namespace tanji::tools {

// The records that have all of this in common.
struct Partition {
    std::string region;
    Day day = 0;  // the local day on which they begin
    std::uint64_t records = 0;
    Day end = 0;  // the local day on which they end, at most 31 December
    std::optional<CommandId> corrects = {};
};

// How long the ledger takes the records of a day.
struct ReportingDeadline {
    Day today = 0;
    std::int64_t report_within_days = 0;

    // The last day on which records of `day` can be sent by themselves. Until it has passed as
    // often again, they can go with later ones, because the ledger looks at the end of a batch.
    Day last_day(Day day) const { return day + report_within_days - 1; }
    bool is_late(Day day) const { return last_day(day) < today; }
    bool is_lost(Day day) const { return last_day(day) + report_within_days < today; }
};

// Partitions that are sent together.
struct PartitionGroup {
    std::string region;
    std::vector<std::size_t> partitions;  // their indexes in the list
};

struct BatchPlan {
    std::vector<PartitionGroup> batches;
    std::vector<std::size_t> late;  // partitions that the ledger takes no more
};

// Joins the days of a region and a month up to `max` records, because the ledger publishes a batch
// under the month in which it ends. Only days past the deadline join a later month. Replacements
// have no deadline, and get batches for each batch that they correct.
BatchPlan plan_by_month(
    const std::vector<Partition>& partitions, const ReportingDeadline& deadline, std::uint64_t max
);

// Some of the records of a partition, in their order.
struct Slice {
    std::size_t partition = 0;
    std::uint64_t begin = 0;
    std::uint64_t end = 0;
};
// Splits a group into parts of at most `max` records. They are equal up to one record, and have
// equal shares of each partition.
std::vector<std::vector<Slice>> split_group(
    const PartitionGroup& group, const std::vector<Partition>& partitions, std::uint64_t max
);

}  // namespace tanji::tools
