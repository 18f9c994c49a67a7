// Chooses the ledger's documents by the day of each ride: the version of the methodology, the
// factor set, and the programme's earning terms. The rides of one batch must agree in all three.

#pragma once

#include "tools/lib/client/remote.h"
#include "tools/lib/rides/record_maker.h"

#include <cstddef>
#include <deque>
#include <optional>
#include <string>
#include <variant>
#include <vector>

namespace tanji::gateway {

// The versions of a methodology that are in the same scheme and take the same records. So a
// stored ride means the same in each, and has the same tag.
std::vector<ledger::Methodology> compatible_versions(
    tools::Remote& remote, const ledger::Methodology& named
);

// The versions of the methodology's factor set that the ledger accepts at `time`, the newest first.
// Fails if there is none, or if current sets of several names have its factors.
std::vector<ledger::FactorSet> accepted_factor_sets(
    tools::Remote& remote, const ledger::Methodology& methodology, TimeMs time
);

// The times at which a programme's earning terms change.
class EarningPeriods {
public:
    EarningPeriods() = default;
    // Reads the versions from the newest down to the one that applies at `since`.
    EarningPeriods(tools::Remote& remote, const std::string& programme, TimeS since);

    // When the terms of a ride that ends then began. 0 for all before the oldest known change.
    TimeS start_of(TimeS end) const;

    // What grams that ended then earn, before caps.
    Int128 points_for(Amount grams, TimeS end) const;

    bool operator==(const EarningPeriods&) const = default;

private:
    struct Period {
        TimeS start = 0;
        Amount points = 0;  // for so many grams
        Amount grams = 1;

        bool operator==(const Period&) const = default;
    };

    const Period* period_of(TimeS end) const;

    std::vector<Period> periods_;  // the newest first
};

// Computes each ride with the first version that is valid on its days, and the first factor set
// that covers it. Not thread-safe. REQUIRES: neither list is empty, and both outlive this object.
class RideEvaluator {
public:
    RideEvaluator(
        const tools::ImportRules& common,
        const std::vector<ledger::Methodology>& versions,
        const std::vector<ledger::FactorSet>& factors
    );

    // A ride that no factor set covers becomes a record of 0 micrograms.
    std::variant<tools::ImportedRecord, tools::RejectedRow> make(const tools::SourceRow& row);
    // Sets `micrograms` and `required`. Returns the choice, or nothing if no documents cover it.
    std::optional<std::size_t> evaluate(tools::ImportedRecord& evaluated);
    const tools::ImportRules& documents(std::size_t choice) const { return choices_[choice].rules; }

private:
    struct Choice {
        explicit Choice(tools::ImportRules chosen) : rules(std::move(chosen)), maker(rules) {}

        tools::ImportRules rules;
        tools::RecordMaker maker;
    };

    // The first choice of the first valid version.
    std::optional<std::size_t> first_choice(TimeS start, TimeS end) const;

    std::deque<Choice> choices_;  // by version, then by factor set
    std::size_t sets_;
};

}  // namespace tanji::gateway
