// Fork detection for an audit. A log can be valid in itself and still be a split view or a
// rollback, so AuditHistory compares it with every other source at hand: the copy of `--save`,
// anchors, contracts on chains, witnesses, the last audit, and the node of `--compare`. A conflict
// fails the audit as unproven. If a configured source cannot be reached, the audit ends as
// incomplete, never as a success.

#pragma once

#include "ledger/anchor/chain_contradiction.h"
#include "ledger/log/checkpoint.h"
#include "ledger/log/policy.h"
#include "tools/lib/audit/audit_options.h"
#include "tools/lib/audit/audit_past.h"
#include "tools/lib/audit/contract_check.h"
#include "tools/lib/audit/log_tree.h"
#include "tools/lib/client/check_context.h"
#include "tools/lib/trust/anchor_trust.h"

#include <filesystem>
#include <optional>
#include <string>
#include <vector>

namespace tanji::tools {

// The folder of `audit --save`. It never loses the result of an earlier audit: a new audit is first
// written to the subfolder `unproven`, and moved up only if it succeeds and continues the saved
// log.
class AuditCopy {
public:
    // If `folder` is empty, nothing is saved and all functions do nothing. `source` is what will be
    // audited. It must not be the subfolder that is emptied here.
    static AuditCopy open(std::filesystem::path folder, const std::string& source);

    // Where files are written while the audit runs.
    const std::filesystem::path& unproven() const { return unproven_; }
    // The checkpoint of the earlier audit, if there was one.
    const std::optional<ledger::Checkpoint>& before() const { return before_; }

    // Fails unless the saved log and the new one are the same history: the smaller tree must be a
    // prefix of the larger one. Names the first leaf that differs, and saves evidence. Changes
    // nothing in the folder.
    void compare(const ledger::Pinned& pinned) const;

    // Replaces the saved audit by the new one, unless the new one is smaller. REQUIRES: compare()
    // passed.
    void save(const ledger::Checkpoint& now) const;

private:
    std::filesystem::path folder_;
    std::filesystem::path unproven_;
    std::string note_before_;
    std::optional<ledger::Checkpoint> before_;
};

// The comparisons of one audit. Call gather(), pass() after each leaf, compare(), save() and
// verdict(), in this order.
class AuditHistory {
public:
    AuditHistory() = default;
    // Reads the user's own files. REQUIRES: `options` outlives this object.
    static AuditHistory open(const AuditOptions& options);

    // Reads the anchors, and asks the outsiders that the user's file names. Call it before the
    // leaves are read. REQUIRES: `tool` and `genesis` outlive this object.
    void gather(
        const CheckContext& tool,
        const ledger::Genesis& genesis,
        const ledger::Checkpoint& checkpoint,
        AuditSource& source
    );
    void pass(const ledger::TreeBuilder& tree) { roots_.pass(tree); }

    // Fails as unproven if the log is another history, and names every source that shows it. `log`
    // has to be the audited one.
    void compare(const CheckContext& tool, LogTree& log, const ledger::Pinned& pinned);
    // Saves this audit for the next one. REQUIRES: compare() passed.
    void save(const CheckContext& tool, const LogTree& log) const;

    const AuditCopy& copy() const { return copy_; }
    const PastCheckpoints& past() const { return past_; }
    // After compare(): the newest anchors that fit, by each outsider.
    const std::vector<CheckedAnchor>& newest_anchors() const { return newest_anchors_; }
    const AnchorTrust& trust() const { return trust_; }
    // The contracts that were compared, or should have been.
    std::vector<ComparedContract> contracts() const;
    // A message for each other unreachable source, and for each contradiction the node reports.
    const std::vector<std::string>& doubts() const { return doubts_; }
    // Whether every source in the trust file answered. Contradictions that the node itself reports
    // do not count: one may be a past false alarm whose file remains.
    bool is_complete() const;
    // Fails if the log is valid, but may not be the whole and only history, or if its anchors of
    // one kind are all invalid. REQUIRES: compare() passed.
    void verdict() const;
    // The size of the log of `--compare`, which is consistent with this one.
    std::optional<TreeSize> other_size() const { return other_size_; }
    const std::string& other_name() const { return options_->compare; }

private:
    SavedFiles query_witnesses(const CheckContext& tool, const std::string& origin);
    void compare_contracts(LogTree& log, const ledger::Pinned& pinned);
    void search_successors(const CheckContext& tool);
    void check_ledger_end(const CheckContext& tool, const LogTree& log);
    void compare_other(const CheckContext& tool, LogTree& log, const ledger::Pinned& pinned);
    void check_contradictions(const CheckContext& tool, LogTree& log);

    const AuditOptions* options_ = nullptr;
    AnchorTrust trust_;
    AuditCopy copy_;
    PastCheckpoints past_;
    HistoricRoots roots_;
    std::vector<ContractCheck> contracts_;
    std::vector<ledger::ChainContradiction> contradictions_;  // that the node itself publishes
    std::vector<std::string> doubts_;
    bool queried_all_ = true;
    bool is_behind_ = false;
    TimeMs begun_ = now_ms();  // before the checkpoint was read
    Hash ledger_;
    std::optional<TreeSize> other_size_;
    std::vector<CheckedAnchor> newest_anchors_;
};

}  // namespace tanji::tools
