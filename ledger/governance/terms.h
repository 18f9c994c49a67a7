// The commands that change the consortium's terms (docs/rules.md): schemes, the number of reviewers
// of an attestation, signature thresholds, and the rotation of event keys. The governors decide
// each of them. The stored schemes and thresholds are in ledger/carbon/parties/scheme.h.

#pragma once

#include "ledger/base/json.h"
#include "ledger/base/rules.h"
#include "ledger/base/time.h"
#include "ledger/carbon/parties/execution.h"
#include "ledger/carbon/parties/scheme.h"
#include "ledger/governance/new_key.h"
#include "ledger/state/store/store.h"

#include <cstdint>
#include <optional>
#include <string>
#include <string_view>
#include <vector>

namespace tanji::ledger {

// The actions that have a threshold under these rules. Sorted.
std::vector<std::string_view> governed_actions(std::uint64_t rules = newest_rules);

// Reads the fields of a scheme but its registrar's membership.
Scheme read_scheme(JsonReader& in);

struct SchemePublish : PublicCommand {
    Scheme scheme;
    std::int64_t recovery_days = 0;

    static SchemePublish read(JsonReader& body);
    static SchemePublish read_2(JsonReader& body);  // can issue grants
    Status apply(Execution& execution) const;
};

struct ThresholdSet : PublicCommand {
    std::string action;
    Threshold threshold = Threshold::all;

    static ThresholdSet read(JsonReader& body);
    Status apply(Execution& execution) const;
};

// Sets how many people of a verifier have to sign an attestation in this scheme. From rules 4 on,
// 0 allows attestations by a program.
struct SchemeReview : PublicCommand {
    std::string scheme;
    std::uint64_t people = 1;

    static SchemeReview read(JsonReader& body);
    Status apply(Execution& execution) const;
};

// For how many days the state keeps history. A notice period gives every operator time to set up
// an archive.
struct HistorySet : PublicCommand {
    std::int64_t days = 0;

    static HistorySet read(JsonReader& body);
    Status apply(Execution& execution) const;
};

// Event keys: members share them, and derive deduplication tags from them. The ledger has only
// their digests.

// The digest of an event key. The newest one that began before an activity ended counts.
struct YearKey {
    std::uint64_t year = 0;
    TimeS from = 0;  // 0: for the whole year
    Hash digest;
};
std::vector<YearKey> event_keys(const Reader& reader);  // by year and time

struct EventKeyAdd : PublicCommand {
    YearKey key;

    static EventKeyAdd read(JsonReader& body);
    Status apply(Execution& execution) const;
};

}  // namespace tanji::ledger
