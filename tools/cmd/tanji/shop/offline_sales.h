// Store-and-forward for a point of sale (POS) that reaches no node, and `tanji till`. The POS
// accepts pickup codes unverified, up to a limit of points, and rejects a code that is already
// queued. Each sale is a file in `$XDG_STATE_HOME/tanji/till/<key id>` until the ledger has
// decided: it is then confirmed, reported as unpaid, or kept as evidence of a forged code.

#pragma once

#include "tools/cmd/tanji/command/delivery.h"
#include "tools/cmd/tanji/shop/pos.h"
#include "tools/cmd/terminal/cli_context.h"

#include <filesystem>
#include <optional>
#include <string>
#include <vector>

namespace tanji::tools {

struct OfflineSale {
    CommandId redemption;
    std::string code;  // the pickup code
    Amount points = 0;
    TimeMs at = 0;
    std::string command;  // a confirmation whose answer was lost, or empty
};

class OfflineSaleStore {
public:
    explicit OfflineSaleStore(const KeyId& till);

    std::vector<OfflineSale> all() const;
    // Codes that no shop of this key has ever sold. They stay as evidence.
    std::vector<OfflineSale> forged_sales() const;
    void save(const OfflineSale& accepted) const;
    void forget(const CommandId& redemption) const;
    void mark_forged(const CommandId& redemption) const;

private:
    std::vector<OfflineSale> read(bool forged_sales) const;

    std::filesystem::path folder_;
};

// The list of the till that owns --key.
OfflineSaleStore open_offline_sales(const CliContext& tool);

// A confirmation of this redemption whose answer was lost, or that was not certified in time.
// Unlike other repeats, it is known by its order alone, which the ledger sells once.
std::optional<Unanswered> unanswered_confirmation(const CommandId& redemption);

// Refuses a code that is in the queue, because its goods were handed over.
void check_not_accepted(const OfflineSaleStore& list, const CommandId& redemption);

// Queues an offline sale, unless the queue would exceed `limit` points.
void accept_offline(
    const CliContext& tool, const OfflineSaleStore& list, const OfflineSale& accepted, Amount limit
);

// Confirms the queued sales, and reports with redemption.unpaid what the ledger refuses. Says what
// became of each. Fails if the node does not answer any more; the rest stays queued.
void settle_offline_sales(
    const CliContext& tool, PosSession& counter, const OfflineSaleStore& list
);

// The secret that a confirmation presents. Empty without a commitment, because it would be wrong.
std::string pickup_proof(const client::Redemption& redemption, const PresentedCode& shown);

}  // namespace tanji::tools
