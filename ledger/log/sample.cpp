#include "ledger/log/sample.h"

#include <algorithm>
#include <cassert>
#include <set>

namespace tanji::ledger {
namespace {

// The hash that belongs to draw number `draw`.
Hash drawn_hash(const Hash& seed, std::size_t draw) {
    Bytes number;
    append_u32(number, static_cast<std::uint32_t>(draw));
    return sha256(seed.view(), number);
}

// The first 16 bytes modulo `total`, which is far below 2^127. So all results are equally likely.
Int128 number_below(Int128 total, const Hash& hash) {
    Int128 rest = 0;
    for (std::size_t i = 0; i < 16; ++i) {
        rest = (rest * 256 + hash.bytes[i]) % total;
    }
    return rest;
}

bool has_all_findings(std::span<const Amount> micrograms, std::span<const Finding> findings) {
    for (std::size_t i = 0; i < micrograms.size(); ++i) {
        if (micrograms[i] != 0 && findings[i] == Finding::none) {
            return false;
        }
    }
    return true;
}

}  // namespace

Bytes draw_text(const Hash& ledger, const CommandId& batch, const Hash& records_root) {
    Bytes text = "tanji/draw@v1\n";
    text.append(ledger.view()).append(batch.view()).append(records_root.view());
    return text;
}

Hash draw_seed(const VrfOutput& output) {
    return sha256("tanji/sample@v2\n", output.view());
}

VrfKey draw_key_of(const SigningKey& signer) {
    return VrfKey::from_seed(signer.derive("tanji/draw-key@v1\n"));
}

std::vector<std::uint32_t> draw_grams(
    const Hash& seed, std::span<const Amount> micrograms, std::size_t draws
) {
    std::vector<Int128> ends;  // of each record, if all grams stand in one row
    ends.reserve(micrograms.size());
    Int128 total = 0;
    for (const Amount each : micrograms) {
        assert(each >= 0);
        total += each;
        ends.push_back(total);
    }
    std::vector<std::uint32_t> drawn;
    for (std::size_t draw = 0; total > 0 && draw < draws; ++draw) {
        const Int128 offset = number_below(total, drawn_hash(seed, draw));
        const auto record = std::ranges::upper_bound(ends, offset);
        drawn.push_back(static_cast<std::uint32_t>(record - ends.begin()));
    }
    return drawn;
}

SampleResult judge_sample(
    const Hash& seed, std::span<const Amount> micrograms, std::span<const Finding> findings
) {
    assert(findings.size() == micrograms.size());
    SampleResult result;
    if (has_all_findings(micrograms, findings)) {
        return result;
    }
    const auto drawn = draw_grams(seed, micrograms, sample_plan.back().draws);
    std::set<std::uint32_t> open;
    for (const PlanStep& step : sample_plan) {
        for (; result.draws < step.draws; ++result.draws) {
            const std::uint32_t record = drawn[result.draws];
            result.wrong += findings[record] == Finding::wrong ? 1U : 0U;
            if (findings[record] == Finding::none) {
                open.insert(record);
            }
        }
        result.open = open.size();
        if (result.wrong > sample_plan.back().wrong) {
            result.says = SampleResult::Says::reject;
            return result;
        }
        if (result.wrong <= step.wrong) {
            result.says =
                open.empty() ? SampleResult::Says::accept : SampleResult::Says::look_further;
            return result;
        }
    }
    return result;
}

std::vector<std::uint32_t> planned_sample(
    const Hash& seed,
    std::span<const Amount> micrograms,
    std::span<const std::uint32_t> earlier,
    std::span<Finding> findings
) {
    std::vector<std::uint32_t> records;
    std::set<std::uint32_t> known;
    const auto add = [&](std::uint32_t record) {
        if (record < micrograms.size() && micrograms[record] != 0 && known.insert(record).second) {
            records.push_back(record);
            findings[record] = std::max(findings[record], Finding::fine);
        }
    };
    std::ranges::for_each(earlier, add);
    for (const PlanStep& step : sample_plan) {
        std::ranges::for_each(draw_grams(seed, micrograms, step.draws), add);
        if (judge_sample(seed, micrograms, findings).says != SampleResult::Says::look_further) {
            break;
        }
    }
    return records;
}

Hash sampling_seed(const CommandId& batch, TreeSize size, const Hash& root) {
    Bytes seed = "tanji/sample@v1\n";
    seed.append(batch.view());
    append_u64(seed, size);
    seed.append(root.view());
    return sha256(seed);
}

std::vector<std::uint32_t> draw_sample(
    const Hash& seed, std::uint32_t count, std::uint32_t wanted
) {
    assert(count > 0 && wanted <= count);
    std::vector<std::uint32_t> drawn;
    std::vector<bool> taken(count, false);
    for (std::size_t draw = 0; drawn.size() < wanted; ++draw) {
        const auto index =
            static_cast<std::uint32_t>(read_u64(drawn_hash(seed, draw).view()) % count);
        if (!taken[index]) {
            taken[index] = true;
            drawn.push_back(index);
        }
    }
    return drawn;
}

}  // namespace tanji::ledger
