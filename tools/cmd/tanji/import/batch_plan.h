// Groups records into batches. From rules 4 on, a batch has the records of one region and month,
// however few. Rules 3 require k-anonymous batches (ledger/carbon/parties/anonymity_set.h): a
// greedy planner joins the days of one region and year, and generalises to the parent region when
// the reporting deadline is near. What stays below the threshold is queued for more people. Neither
// planner reads a clock or a file.

#pragma once

#include "ledger/base/amount.h"
#include "ledger/base/ids.h"
#include "ledger/base/time.h"

#include <cstddef>
#include <cstdint>
#include <map>
#include <optional>
#include <set>
#include <string>
#include <utility>
#include <vector>

namespace tanji::tools {

// The micrograms of each account that count.
using People = std::map<UserId, Int128>;

// The records of one region and one local day.
struct Partition {
    std::string region;
    Day day = 0;
    std::uint64_t records = 0;
    People people;
    // From rules 4 on, its records also have these in common.
    Day end = 0;  // the local day on which they end, at most 31 December
    std::optional<CommandId> corrects = {};
};

// The people with most micrograms, as few as show that there are `min` of them and that nobody
// has more than half. All of them if they do not show it.
People minimal_anonymity_set(const People& people, std::uint64_t min);

struct AnonymityRules {
    std::uint64_t min = 1;  // the k-anonymity threshold
    Day today = 0;
    std::int64_t report_within_days = 0;
    std::vector<std::string> regions;  // those of the methodology

    bool is_k_anonymous(const People& people) const;
    // The last day on which records of `day` can be sent by themselves. Until it has passed as
    // often again, they can go with later ones, because the ledger looks at the end of a batch.
    Day last_day(Day day) const { return day + report_within_days - 1; }
    bool is_late(Day day) const { return last_day(day) < today; }
    bool is_lost(Day day) const { return last_day(day) + report_within_days < today; }
    // Whether records of that day must join those of a parent region by now.
    bool is_urgent(Day day) const;
};

// Partitions that are sent or queued together.
struct PartitionGroup {
    std::string region;                   // it has all of them
    std::vector<std::size_t> partitions;  // their indexes in the list
    People people;
};

struct BatchPlan {
    std::vector<PartitionGroup> batches;  // each is k-anonymous
    std::vector<PartitionGroup> others;   // queued unless too late
    // In these partitions of batches, these accounts' records are held back: a person who has more
    // than half must not keep all others waiting.
    std::set<std::pair<std::size_t, UserId>> held_back;
};

// Joins the days of a region, and regions if time runs out. The order of the partitions makes no
// difference. REQUIRES: one partition for each region and day.
BatchPlan plan_batches(const std::vector<Partition>& partitions, const AnonymityRules& rules);

// Joins the days of a region and a month up to `max` records, because the ledger publishes a batch
// under the month in which it ends. Only days past the deadline join a later month. Replacements
// have no deadline, and get batches for each batch that they correct. `others` are too late.
BatchPlan plan_by_month(
    const std::vector<Partition>& partitions, const AnonymityRules& rules, std::uint64_t max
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

// The region around this one: district, city, province, country. Empty for a country.
std::string parent_region(const std::string& region);

}  // namespace tanji::tools
