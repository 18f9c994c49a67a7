#pragma once

#include "ledger/carbon/activities/batch_row.h"
#include "ledger/carbon/points/lot.h"
#include "ledger/log/leaf.h"
#include "ledger/view.h"
#include "tests/ledger/few_people.h"
#include "tests/ledger/known_points.h"

#include <array>
#include <map>
#include <string>
#include <utility>
#include <vector>

// Collects the public sums about activities, and the people whom each sum counts. The sums come
// from the leaves, which everybody can read. The people come from the ledger's private records.
namespace tanji::ledger::test {

// REQUIRES: the methodology of all rides gives one gram for each unit, and each ride has a multiple
// of 10 g. The scheme reserves a tenth, and the member `registry` is its registrar. There is one
// programme at most, with a point for each gram, and then a crowd has more than one person.
class PublicSums {
public:
    // Reads the leaves that are new. Each of their sums has to equal what people did.
    void read(const View& view);

    const std::vector<PublicSum>& sums() const { return sums_; }
    const Rides& rides() const { return rides_; }
    // How many of the sums are of corrections.
    std::size_t booked() const;

private:
    // A correction of one account: grams that it still had, that it had spent, their reserve, and
    // points that it had spent.
    using Lost = std::array<Known, 4>;
    struct Batch {
        std::vector<std::string> rides;
        std::vector<bool> counts;
        std::map<Account, Lost> waiting;  // corrections that are not public yet
    };
    using Told = std::map<std::string, Known>;

    Told submitted(const View& view, const Leaf& leaf);
    Told issued(const View& view, const Leaf& leaf);
    Told corrected(const View& view, const Leaf& leaf);
    void spent(const View& view, TimeMs now);
    // By account, what the records stood for that no longer count.
    std::map<Account, Known> lost_records(const View& view, const Leaf& leaf, Batch& batch);
    Lost take_back(const Account& account, const Known& lost, bool has_points, TimeMs now);
    // The sums of the corrections that became public with this one.
    Lost published(
        const View& view, const CommandId& corrected, const std::map<Account, Lost>& lost
    );
    void add_effects(const Leaf& leaf, Told& told);
    void add(const Leaf& leaf, const std::string& name, Amount amount, Told& told);

    LeafIndex next_ = 0;
    Rides rides_;
    std::map<CommandId, Batch> batches_;
    std::map<Account, Known> held_;
    Known reserve_;
    KnownPoints points_;
    std::map<std::string, Known> debts_;  // by provider
    std::vector<PublicSum> sums_;
};

}  // namespace tanji::ledger::test
