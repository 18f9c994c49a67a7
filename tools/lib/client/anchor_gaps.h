// Finds the kinds of anchors that a node lacks or gets too late, for `tanji doctor` and the office.
// It reads the node's public lists, and verifies nothing. An anchor is late only while a leaf waits
// for it, so an idle ledger needs no new one.

#pragma once

#include "ledger/base/text.h"
#include "tools/lib/client/remote.h"

#include <algorithm>

namespace tanji::tools {

// For a reader who does not know the nodes' interval. It admits a daily anchor.
inline constexpr TimeMs anchor_patience_ms = 26 * 3'600'000;
// After this time, an unplanned kind counts as given up if another kind still arrives.
inline constexpr TimeMs anchor_given_up_ms = 30 * ms_per_day;

struct AnchorGap {
    std::string kind;  // `chain`, `timestamp` or `witness`; empty: the node has no anchor at all
    TimeMs since = 0;  // of the newest anchor; 0: there never was one
};

// `ledger` is the answer to GET /v1/ledger. Makes three requests.
inline std::vector<AnchorGap> find_anchor_gaps(
    const GetJson& get,
    const JsonValue& ledger,
    TimeMs now,
    const std::vector<std::string>& planned = {},
    TimeMs patience = anchor_patience_ms
) {
    std::vector<AnchorGap> gaps;
    bool has_current = false;
    for (const char* const kind : {"chain", "timestamp", "witness"}) {
        const JsonValue page = get(fmt::format("/v1/anchors?limit=1&kind={}", kind));
        const JsonValue newest =
            list_of(page, "data").empty() ? JsonValue() : list_of(page, "data")[0];
        const auto since = static_cast<TimeMs>(number_of(newest, "time"));
        if (number_of(newest, "size") >= number_of(ledger, "size") || now - since <= patience) {
            has_current = true;
        } else if (since > 0 || std::ranges::contains(planned, kind)) {
            gaps.push_back({.kind = kind, .since = since});
        }
    }
    std::erase_if(gaps, [&](const AnchorGap& gap) {
        return has_current && !std::ranges::contains(planned, gap.kind) &&
               now - gap.since > anchor_given_up_ms;
    });
    return gaps.empty() && !has_current ? std::vector<AnchorGap>(1) : gaps;
}

}  // namespace tanji::tools
