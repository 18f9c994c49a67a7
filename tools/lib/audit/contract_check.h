// Compares the anchors in a contract on an EVM chain with the audited log. Each final anchor that
// the log covers must have the log's root at that size. Another root proves a fork, and the
// evidence is saved. A log that ends before an anchor, but was cosigned after it, was truncated. A
// chain that cannot be read leaves the contract reported as not compared.

#pragma once

#include "ledger/base/json.h"
#include "ledger/governance/genesis.h"
#include "ledger/log/policy.h"
#include "tools/lib/audit/audit_past.h"
#include "tools/lib/audit/contract_reader.h"
#include "tools/lib/audit/log_tree.h"
#include "tools/lib/client/check_context.h"
#include "tools/lib/trust/anchor_trust.h"

#include <functional>
#include <string>
#include <vector>

namespace tanji::tools {

// What an audit says about a contract that fits the log, or could not be compared.
struct ComparedContract {
    ledger::ContractLocation place;
    bool compared = false;
    bool is_of_other_ledger = false;  // so it was not compared
    std::uint64_t anchors = 0;        // so many fit
    std::string message;
    std::uint64_t lost = 0;  // anchored leaves that a successor has dropped
    // The first final anchor beyond the end of the log: its leaves, and its time on the chain.
    TreeSize longer = 0;
    TimeMs longer_at = 0;
};

// Finds a signed checkpoint by its SHA-256. Empty if it is not known here.
using FindNote = std::function<std::string(const Hash& digest)>;

// Compares all anchors of a contract on a chain with a log.
class ContractCheck {
public:
    // Asks the chain. If that fails, compared() will say why. `size`: leaves of the log. REQUIRES:
    // the arguments outlive this object.
    ContractCheck(
        const CheckContext& tool,
        const TrustedChain& trusted,
        const ledger::Genesis& genesis,
        TreeSize size
    );

    // Names the sizes whose roots compare() needs.
    void want(HistoricRoots& roots) const;
    // Fails as unproven if the log is forked or truncated. Saves the evidence.
    void compare(
        LogTree& log,
        const HistoricRoots& roots,
        const ledger::Pinned& pinned,
        const FindNote& find_note
    );
    // One for each contract, because one may continue others. REQUIRES: compare() passed.
    const std::vector<ComparedContract>& compared() const { return compared_; }
    // The contract to which the members have left the one that the user's file names. Nothing if
    // they still sign for that. REQUIRES: compare() passed.
    const Result<std::optional<ledger::ContractLocation>>& successor() const { return successor_; }

private:
    struct ComparisonBase {
        LogTree& log;
        const HistoricRoots& roots;
        const ledger::Pinned& pinned;
        const FindNote& find_note;
    };
    void compare(const ComparisonBase& against, std::size_t which);
    void check_end(const ComparisonBase& against, const ContractHistory& contract);
    void search_successor(const ContractHistory& contract);
    void add_fitting(const ContractHistory& contract, TreeSize size);
    void add_unknown(const ledger::ContractLocation& place, std::string why);

    CheckContext tool_;
    const ledger::Genesis& genesis_;
    ContractReader reader_;
    std::vector<ContractHistory> contracts_;
    std::vector<ComparedContract> compared_;
    Result<std::optional<ledger::ContractLocation>> successor_;
};

void write(JsonWriter& out, const ComparedContract& compared);

}  // namespace tanji::tools
