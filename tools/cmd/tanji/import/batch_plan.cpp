#include "tools/cmd/tanji/import/batch_plan.h"

#include <map>
#include <tuple>

namespace tanji::tools {

BatchPlan plan_by_month(
    const std::vector<Partition>& partitions, const ReportingDeadline& deadline, std::uint64_t max
) {
    BatchPlan plan;
    std::
        map<std::tuple<std::optional<CommandId>, std::string, int>, std::multimap<Day, std::size_t>>
            years;
    for (std::size_t i = 0; i < partitions.size(); ++i) {
        const Partition& each = partitions[i];
        if (!each.corrects && deadline.is_lost(each.end)) {
            plan.late.push_back(i);
        } else {
            years[{each.corrects, each.region, civil_from_day(each.end).year}].emplace(each.end, i);
        }
    }
    for (const auto& [year, days] : years) {
        PartitionGroup open{std::get<1>(year), {}};
        std::uint64_t records = 0;
        for (auto at = days.begin(); at != days.end();) {
            const auto [day, i] = *at++;
            open.partitions.push_back(i);
            records += partitions[i].records;
            const bool is_late = !partitions[i].corrects && deadline.is_late(day);
            const bool is_complete = at == days.end() ||
                                     civil_from_day(at->first).month != civil_from_day(day).month ||
                                     records + partitions[at->second].records > max;
            if (is_complete && !is_late) {
                plan.batches.push_back(open);
                open.partitions.clear();
                records = 0;
            }
        }
        plan.late.insert(plan.late.end(), open.partitions.begin(), open.partitions.end());
    }
    return plan;
}

std::vector<std::vector<Slice>> split_group(
    const PartitionGroup& group, const std::vector<Partition>& partitions, std::uint64_t max
) {
    std::uint64_t records = 0;
    for (const std::size_t partition : group.partitions) {
        records += partitions[partition].records;
    }
    const std::uint64_t count = (records + max - 1) / max;
    std::vector<std::vector<Slice>> parts(count);
    std::uint64_t next = 0;  // the part that gets the next odd record
    for (const std::size_t partition : group.partitions) {
        const std::uint64_t odd = partitions[partition].records % count;
        std::uint64_t begin = 0;
        for (std::uint64_t i = 0; i < count; ++i) {
            const bool gets_odd = (i + count - next) % count < odd;
            const std::uint64_t end =
                begin + partitions[partition].records / count + (gets_odd ? 1 : 0);
            if (end > begin) {
                parts[i].push_back({partition, begin, end});
            }
            begin = end;
        }
        next = (next + odd) % count;
    }
    return parts;
}

}  // namespace tanji::tools
