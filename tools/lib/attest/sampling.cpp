#include "tools/lib/attest/sampling.h"

#include <algorithm>

namespace tanji::tools {
namespace {

using ledger::Finding;

void note(std::vector<Finding>& findings, const IndexRanges& ranges, Finding found) {
    for (const auto& [first, last] : ranges) {
        for (std::size_t index = first; index <= last && index < findings.size(); ++index) {
            findings[index] = found;
        }
    }
}

}  // namespace

Amount drawable_micrograms(std::string_view outcome, Int128 micrograms) {
    const bool counts = outcome == "counted" || outcome == "cut";
    return counts ? static_cast<Amount>(micrograms < 0 ? -micrograms : micrograms) : 0;
}

std::vector<std::uint32_t> records_to_review(
    const Draw& draw, std::span<const Amount> micrograms, const IndexRanges& wrong
) {
    std::vector<Finding> findings(micrograms.size(), Finding::none);
    note(findings, wrong, Finding::wrong);
    return planned_sample(draw.seed, micrograms, draw.earlier, findings);
}

ledger::SampleResult judge(
    const Draw& draw,
    std::span<const Amount> micrograms,
    const IndexRanges& looked,
    const IndexRanges& wrong
) {
    std::vector<Finding> findings(micrograms.size(), Finding::none);
    note(findings, looked, Finding::fine);
    note(findings, wrong, Finding::wrong);
    return judge_sample(draw.seed, micrograms, findings);
}

IndexRanges ranges_of(std::vector<std::uint32_t> records) {
    std::ranges::sort(records);
    IndexRanges ranges;
    for (const std::uint32_t record : records) {
        if (!ranges.empty() && record <= ranges.back().second + 1) {
            ranges.back().second = record;
        } else {
            ranges.emplace_back(record, record);
        }
    }
    return ranges;
}

}  // namespace tanji::tools
