// The public audit of rules 1 to 3, whose leaves show exact sums: it follows every move of credits,
// and compares issues, revocations and debts with those moves.

#pragma once

#include "ledger/base/result.h"
#include "ledger/carbon/points/points_book.h"
#include "ledger/governance/genesis.h"
#include "ledger/log/batch.h"
#include "ledger/log/command.h"
#include "ledger/log/leaf.h"
#include "ledger/verify/audit/replay_figures.h"
#include "ledger/verify/audit/replayed_batch.h"

#include <array>
#include <cstdint>
#include <map>
#include <string>
#include <string_view>
#include <utility>

namespace tanji::ledger::older_rules {

// The possible classes of a batch, scheme:methodology:region:year. The year depends on the
// methodology's time zone, which is not known here, so around New Year there are two.
std::array<std::string, 2> possible_classes(const BatchHeader& header, std::uint64_t rules);

// Under rules 3: refuses a submission with fewer accounts than an anonymity set needs.
Status check_accounts(const Leaf& leaf, const Reader& alliance);

// The points that the leaf moves out of a bucket. Refuses the leaf if it moves points of another
// programme.
Result<Amount> points_out(const Leaf& leaf, std::string_view programme, PointsBucket from);

class SumsReplay {
public:
    using Grams = std::map<std::pair<std::string, std::string>, Amount>;

    // Updates `classes`, and `owed` by scheme and member. REQUIRES: all arguments outlive this
    // object.
    SumsReplay(
        const Genesis& genesis, const Reader& alliance, FiguresReplay::Classes& classes, Grams& owed
    )
        : genesis_(genesis),
          alliance_(alliance),
          classes_(classes),
          owed_(owed) {}

    // Applies the moves of credits. A bucket cannot lose more than it has, and grams that were used
    // for good cannot come back.
    Status feed_moves(const Leaf& leaf);
    // Checks that the grams, reserve and serial numbers of an issue match its moves and the class.
    // `net` is that of the batch's methodology.
    Status feed_issue(const Leaf& leaf, ReplayedBatch& batch, bool net);
    Status feed_revoke(
        const Leaf& leaf, const Command& command, ReplayedBatch& batch, std::uint64_t rules
    );
    // Checks that a debt in the leaf falls by the grams that were given up for it.
    Status feed_cancellation(const Leaf& leaf);

private:
    // Checks corrections that became public together (docs/rules.md, "Corrections and crowds").
    // They can belong to other batches of the same provider and class.
    Status feed_booking(
        const Leaf& leaf, const Command& command, const ReplayedBatch& batch, Amount taken
    );

    const Genesis& genesis_;
    const Reader& alliance_;
    FiguresReplay::Classes& classes_;
    Grams& owed_;
    Grams uncorrected_;  // what no correction has taken back yet, by provider and class
};

}  // namespace tanji::ledger::older_rules
