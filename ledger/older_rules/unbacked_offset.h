// Offsets unbacked points (docs/rules.md, "Replacement"). An allocation remembers the points that
// its account lost and could not give back. A batch that names the old one in `corrects` counts
// them as paid, so a ride that is lowered and raised again, or revoked and sent with another date,
// earns its points once. Other batches ignore them. Batches of rules 5 have no unbacked points,
// because they leave a shortfall instead (ledger/carbon/points/lot.h).

#pragma once

#include "ledger/carbon/activities/batch_row.h"
#include "ledger/carbon/points/programme.h"

#include <string>
#include <vector>

namespace tanji::ledger::older_rules {

class UnbackedOffset {
public:
    // Finds the predecessors of the batch that is being issued. Keeps the reference.
    UnbackedOffset(Execution& execution, const BatchRow& batch);

    // Returns how many of the earned points count as paid, and lowers the unbacked ones by as many.
    Amount take(const Programme& programme, const Account& account, Int128 earned);

private:
    struct Predecessor {
        CommandId id;
        LeafIndex issued = 0;
        std::string sponsor;
    };

    Execution& execution_;
    std::vector<Predecessor> predecessors_;  // the newest first
};

}  // namespace tanji::ledger::older_rules
