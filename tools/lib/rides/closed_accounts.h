// Accounts that their holders have closed. No route tells a provider of them, but the dry run of a
// batch, which the node does not store, counts their records as ineligible. An account never opens
// again, so their digests are kept in `$XDG_STATE_HOME/tanji/closed/<ledger id>`.

#pragma once

#include "tools/lib/client/remote.h"
#include "tools/lib/rides/record_maker.h"

#include <filesystem>
#include <functional>
#include <optional>
#include <set>
#include <string>
#include <vector>

namespace tanji::tools {

// False if no account of this ledger is closed. Only a short log can show that.
bool may_have_closed_accounts(Remote& remote);

class ClosedAccounts {
public:
    // How many records a dry run finds ineligible. Nothing if the batch would be refused.
    using CountIneligible =
        std::function<std::optional<std::uint64_t>(const std::vector<ImportedRecord>&)>;

    ClosedAccounts() = default;  // keeps no file
    explicit ClosedAccounts(const LedgerInfo& facts);

    bool has(const UserId& account) const;
    // Finds the closed ones among the accounts of a batch. False if the ledger refuses the batch.
    bool search(std::vector<ImportedRecord> records, const CountIneligible& count);

private:
    std::filesystem::path file_;
    std::set<std::string> digests_;
};

}  // namespace tanji::tools
