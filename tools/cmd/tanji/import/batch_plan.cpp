#include "tools/cmd/tanji/import/batch_plan.h"

#include "ledger/carbon/parties/anonymity_set.h"

#include <algorithm>
#include <numeric>
#include <span>
#include <tuple>

namespace tanji::tools {

namespace {

// A batch takes in more days until it has twice as many people as it needs, but at most so many.
// Single records of a larger batch can be corrected.
constexpr std::int64_t days_more = 7;
// So long before their last day, records go with those of a larger region.
constexpr std::int64_t urgent_days = 5;

bool is_k_anonymous(const People& people, std::uint64_t min) {
    ledger::AnonymitySet crowd;
    for (const auto& [account, micrograms] : people) {
        crowd.add(micrograms);
    }
    return crowd.is_enough(min);
}

void add(People& people, const People& others) {
    for (const auto& [account, micrograms] : others) {
        people[account] += micrograms;
    }
}

void add(PartitionGroup& group, const PartitionGroup& other) {
    group.partitions.insert(
        group.partitions.end(), other.partitions.begin(), other.partitions.end()
    );
    add(group.people, other.people);
}

int year_of(Day day) {
    return civil_from_day(day).year;
}

class Planner {
public:
    Planner(const std::vector<Partition>& partitions, const AnonymityRules& rules)
        : partitions_(partitions),
          rules_(rules) {}

    BatchPlan plan();

private:
    // The first and the last day of a group are those of its first and last partition.
    Day first_day(const PartitionGroup& group) const {
        return partitions_[group.partitions.front()].day;
    }
    Day last_day(const PartitionGroup& group) const {
        return partitions_[group.partitions.back()].day;
    }
    bool can_go(const PartitionGroup& group) const;
    std::uint64_t records(const PartitionGroup& group) const;

    void join_days(std::span<const std::size_t> partitions);
    void settle_rest(std::vector<PartitionGroup>& ready, const PartitionGroup& rest);
    void widen();
    std::vector<std::size_t> company_of(std::size_t lonely, const std::string& region) const;
    bool join_others(std::size_t lonely, const std::string& region);
    bool join_batch(std::size_t lonely, const std::string& region);
    PartitionGroup joined(
        const std::string& region, const PartitionGroup& a, const PartitionGroup& b
    ) const;

    const std::vector<Partition>& partitions_;
    const AnonymityRules& rules_;
    BatchPlan plan_;
};

bool Planner::can_go(const PartitionGroup& group) const {
    return !rules_.is_late(last_day(group)) && rules_.is_k_anonymous(group.people);
}

std::uint64_t Planner::records(const PartitionGroup& group) const {
    std::uint64_t sum = 0;
    for (const std::size_t partition : group.partitions) {
        sum += partitions_[partition].records;
    }
    return sum;
}

BatchPlan Planner::plan() {
    std::vector<std::size_t> order;
    for (std::size_t i = 0; i < partitions_.size(); ++i) {
        if (rules_.is_lost(partitions_[i].day)) {
            plan_.others.push_back({partitions_[i].region, {i}, partitions_[i].people});
        } else {
            order.push_back(i);
        }
    }
    const auto place = [&](std::size_t i) {
        return std::pair(partitions_[i].region, partitions_[i].day);
    };
    std::ranges::sort(order, {}, place);
    for (auto at = order.begin(); at != order.end();) {
        // A batch has records of one year.
        const auto end = std::find_if(at, order.end(), [&](std::size_t i) {
            return partitions_[i].region != partitions_[*at].region ||
                   year_of(partitions_[i].day) != year_of(partitions_[*at].day);
        });
        join_days({at, end});
        at = end;
    }
    widen();
    return std::move(plan_);
}

// Decides about the days of one region and year.
void Planner::join_days(std::span<const std::size_t> partitions) {
    std::vector<PartitionGroup> ready;
    PartitionGroup open;
    bool meets_threshold = false;
    Day threshold_met_since = 0;
    for (const std::size_t i : partitions) {
        const Partition& partition = partitions_[i];
        if (meets_threshold && (is_k_anonymous(open.people, 2 * rules_.min) ||
                                partition.day > threshold_met_since + days_more)) {
            ready.push_back(std::move(open));
            open = {};
            meets_threshold = false;
        }
        add(open, {partition.region, {i}, partition.people});
        open.region = partition.region;
        const bool met_threshold = std::exchange(meets_threshold, can_go(open));
        if (meets_threshold && !met_threshold) {
            threshold_met_since = partition.day;
        }
    }
    settle_rest(ready, open);
    std::ranges::move(ready, std::back_inserter(plan_.batches));
}

// Joins the last days with as many batches before them as they need. A union of k-anonymous sets is
// k-anonymous, so the days are queued only if no other cut would help them.
void Planner::settle_rest(std::vector<PartitionGroup>& ready, const PartitionGroup& rest) {
    People staying = rest.people;
    std::vector<UserId> too_heavy;
    while (!rules_.is_late(last_day(rest))) {
        PartitionGroup batch{rest.region, {}, staying};
        auto first = ready.end();
        while (!rules_.is_k_anonymous(batch.people) && first != ready.begin()) {
            add(batch.people, (--first)->people);
        }
        if (rules_.is_k_anonymous(batch.people)) {
            for (auto at = first; at != ready.end(); ++at) {
                batch.partitions.insert(
                    batch.partitions.end(), at->partitions.begin(), at->partitions.end()
                );
            }
            batch.partitions.insert(
                batch.partitions.end(), rest.partitions.begin(), rest.partitions.end()
            );
            ready.erase(first, ready.end());
            ready.push_back(std::move(batch));
            for (const std::size_t partition : rest.partitions) {
                for (const UserId& account : too_heavy) {
                    plan_.held_back.emplace(partition, account);
                }
            }
            return;
        }
        // If one person has too large a share, the batch can go without that person.
        const auto max = std::ranges::max_element(batch.people, {}, [](const auto& person) {
            return person.second;
        });
        const bool helps = !ready.empty() || batch.people.size() > rules_.min;
        if (!helps || staying.erase(max->first) == 0 || staying.empty()) {
            break;
        }
        too_heavy.push_back(max->first);
    }
    plan_.others.push_back(rest);
}

// Joins what is left with other regions, the most urgent first.
void Planner::widen() {
    std::ranges::sort(plan_.others, {}, [&](const PartitionGroup& group) {
        return std::pair(first_day(group), group.region);
    });
    for (std::size_t i = 0; i < plan_.others.size(); ++i) {
        const PartitionGroup& lonely = plan_.others[i];
        if (lonely.partitions.empty() || rules_.is_lost(first_day(lonely)) ||
            !rules_.is_urgent(first_day(lonely)) || rules_.is_k_anonymous(lonely.people)) {
            continue;
        }
        const auto is_covered = [&](const std::string& region) {
            return !region.empty() && std::ranges::any_of(rules_.regions, [&](const auto& cover) {
                return region_covers(cover, region);
            });
        };
        for (std::string region = parent_region(lonely.region);
             is_covered(region) && !join_others(i, region) && !join_batch(i, region);
             region = parent_region(region)) {
        }
    }
    std::erase_if(plan_.others, [](const PartitionGroup& group) {
        return group.partitions.empty();
    });
}

// What else is left in that region, the most urgent first.
std::vector<std::size_t> Planner::company_of(std::size_t lonely, const std::string& region) const {
    const int year = year_of(first_day(plan_.others[lonely]));
    std::vector<std::size_t> company;
    for (std::size_t i = 0; i < plan_.others.size(); ++i) {
        const PartitionGroup& other = plan_.others[i];
        if (i != lonely && !other.partitions.empty() && !rules_.is_lost(first_day(other)) &&
            year_of(first_day(other)) == year && region_covers(region, other.region)) {
            company.push_back(i);
        }
    }
    return company;
}

bool Planner::join_others(std::size_t lonely, const std::string& region) {
    PartitionGroup batch = plan_.others[lonely];
    std::vector<std::size_t> taken{lonely};
    for (const std::size_t i : company_of(lonely, region)) {
        batch = joined(region, batch, plan_.others[i]);
        taken.push_back(i);
        if (can_go(batch)) {
            plan_.batches.push_back(std::move(batch));
            for (const std::size_t each : taken) {
                plan_.others[each] = {};
            }
            return true;
        }
    }
    return false;
}

// Joins it with the smallest batch of that region that stays k-anonymous.
bool Planner::join_batch(std::size_t lonely, const std::string& region) {
    const PartitionGroup& rest = plan_.others[lonely];
    std::vector<std::pair<std::uint64_t, std::size_t>> by_size;
    for (std::size_t i = 0; i < plan_.batches.size(); ++i) {
        const PartitionGroup& batch = plan_.batches[i];
        if (region_covers(region, batch.region) &&
            year_of(first_day(batch)) == year_of(first_day(rest))) {
            by_size.emplace_back(records(batch), i);
        }
    }
    std::ranges::sort(by_size);
    for (const auto& [size, i] : by_size) {
        PartitionGroup batch = joined(region, plan_.batches[i], rest);
        if (can_go(batch)) {
            plan_.batches[i] = std::move(batch);
            plan_.others[lonely] = {};
            return true;
        }
    }
    return false;
}

PartitionGroup Planner::joined(
    const std::string& region, const PartitionGroup& a, const PartitionGroup& b
) const {
    PartitionGroup group = a;
    add(group, b);
    group.region = region;
    std::ranges::sort(group.partitions, {}, [&](std::size_t i) {
        return std::pair(partitions_[i].day, partitions_[i].region);
    });
    return group;
}

}  // namespace

People minimal_anonymity_set(const People& people, std::uint64_t min) {
    std::vector<std::pair<Int128, UserId>> by_amount;
    for (const auto& [account, micrograms] : people) {
        by_amount.emplace_back(micrograms, account);
    }
    std::ranges::sort(by_amount, std::greater());
    People few;
    Int128 sum = 0;
    for (const auto& [micrograms, account] : by_amount) {
        if (few.size() >= min && sum >= 2 * by_amount.front().first) {
            break;
        }
        few.emplace(account, micrograms);
        sum += micrograms;
    }
    return few;
}

bool AnonymityRules::is_k_anonymous(const People& people) const {
    return tools::is_k_anonymous(people, min);
}

bool AnonymityRules::is_urgent(Day day) const {
    return last_day(day) - urgent_days < today;
}

BatchPlan plan_batches(const std::vector<Partition>& partitions, const AnonymityRules& rules) {
    return Planner(partitions, rules).plan();
}

BatchPlan plan_by_month(
    const std::vector<Partition>& partitions, const AnonymityRules& rules, std::uint64_t max
) {
    BatchPlan plan;
    std::
        map<std::tuple<std::optional<CommandId>, std::string, int>, std::multimap<Day, std::size_t>>
            years;
    for (std::size_t i = 0; i < partitions.size(); ++i) {
        const Partition& each = partitions[i];
        if (!each.corrects && rules.is_lost(each.end)) {
            plan.others.push_back({each.region, {i}, {}});
        } else {
            years[{each.corrects, each.region, year_of(each.end)}].emplace(each.end, i);
        }
    }
    for (const auto& [year, days] : years) {
        PartitionGroup open{std::get<1>(year), {}, {}};
        std::uint64_t records = 0;
        for (auto at = days.begin(); at != days.end();) {
            const auto [day, i] = *at++;
            open.partitions.push_back(i);
            records += partitions[i].records;
            const bool is_late = !partitions[i].corrects && rules.is_late(day);
            const bool is_complete = at == days.end() ||
                                     civil_from_day(at->first).month != civil_from_day(day).month ||
                                     records + partitions[at->second].records > max;
            if (is_late ? at == days.end() : is_complete) {
                (is_late ? plan.others : plan.batches).push_back(open);
                open.partitions.clear();
                records = 0;
            }
        }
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

std::string parent_region(const std::string& region) {
    const std::size_t dash = region.find('-');
    if (dash != std::string::npos) {
        return region.substr(0, dash);
    }
    if (region.size() != 6) {
        return {};
    }
    const std::string province = region.substr(0, 2) + "0000";
    const std::string city = city_of(region);
    return city != region ? city : province != region ? province : "CN";
}

}  // namespace tanji::tools
