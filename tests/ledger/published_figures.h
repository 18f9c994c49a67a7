#pragma once

#include "ledger/carbon/activities/figures.h"
#include "ledger/log/leaf.h"
#include "ledger/view.h"
#include "tests/ledger/few_people.h"

#include <map>
#include <string>
#include <vector>

// Collects the exact figures of a ledger under rules 4, and the rides that each of them counts. The
// figures come from the leaves, the rides from the private records. The observer that it plays
// knows every ride of a venue, and by what factor a correction changed a ride.
namespace tanji::ledger::test {

// REQUIRES: a ride that is reported again has a whole multiple of its first amount.
class PublishedFigures {
public:
    // Reads the leaves that are new, and expects no other amount about activities in them.
    // REQUIRES: at most one of them changed a batch.
    void read(const View& view);

    const std::vector<PublicSum>& sums() const { return sums_; }
    const Rides& rides() const { return rides_; }
    // How many figures had each basis.
    const std::map<std::string, std::size_t>& bases() const { return bases_; }

private:
    using Tenths = std::map<std::string, int>;
    struct Batch {
        std::vector<Record> records;
        std::vector<int> tenths;  // of each record in the grams of the batch
    };

    // What the batch has gained or lost since the last call.
    Tenths change_of(const View& view, const CommandId& id, bool is_issue);
    void add(const std::string& basis, Int128 grams, Tenths tenths);

    LeafIndex next_ = 0;
    std::map<CommandId, Batch> batches_;
    std::map<FigureCell, Tenths> gaps_;
    std::map<std::string, Amount> first_amounts_;  // by ride
    Rides rides_;                                  // of people
    std::vector<PublicSum> sums_;
    std::map<std::string, std::size_t> bases_;
};

}  // namespace tanji::ledger::test
