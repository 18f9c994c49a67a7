#include "tools/gateway/verifier/impossible_rides.h"

#include "tools/lib/rides/plausibility.h"

#include <algorithm>
#include <map>
#include <tuple>

namespace tanji::gateway {

std::vector<std::uint32_t> find_impossible_rides(
    const ledger::Methodology& methodology, const std::vector<tools::ServedRecord>& records
) {
    std::vector<std::size_t> distances;  // the inputs in metres
    for (std::size_t i = 0; i < methodology.inputs.size(); ++i) {
        if (methodology.inputs[i].unit.text() == "m") {
            distances.push_back(i);
        }
    }
    std::vector<std::tuple<UserId, TimeS, std::uint32_t>> order;
    for (std::uint32_t n = 0; tools::is_journey(methodology.kind) && n < records.size(); ++n) {
        if (records[n].micrograms > 0) {
            order.emplace_back(records[n].record.account, records[n].record.start, n);
        }
    }
    std::ranges::sort(order);
    std::vector<std::uint32_t> impossible;
    std::map<UserId, tools::Timeline> journeys;
    for (const auto& [account, start, n] : order) {
        const ledger::Record& ride = records[n].record;
        const bool is_too_fast =
            distances.size() == 1 && distances[0] < ride.inputs.size() &&
            tools::is_too_fast(methodology.kind, ride.inputs[distances[0]], ride.end - start);
        const bool is_timed = !tools::may_be_assumed(ride.end - start);
        if (is_too_fast ||
            (is_timed && journeys[account].overlaps(start, ride.end, tools::overlap_tolerance_s))) {
            impossible.push_back(n);
        } else if (is_timed) {
            journeys[account].add(start, ride.end);
        }
    }
    std::ranges::sort(impossible);
    return impossible;
}

}  // namespace tanji::gateway
