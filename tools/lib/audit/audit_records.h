// The part of an audit that recomputes private records: it evaluates every batch again, and
// compares results, conflicts and allocations with the commitments in the public leaves. It needs
// the token of a member that may read them: a registrar of the scheme, or a verifier of its
// methodologies. Batches that the token may not read are gaps (audit_coverage.h), and so are
// pruned ones that the log shows to be beyond correction. Batches are fetched and evaluated in
// parallel, and replayed in log order.

#pragma once

#include "ledger/carbon/methodology/evaluate.h"
#include "ledger/log/leaf.h"
#include "ledger/verify/audit/replay.h"
#include "ledger/verify/audit/replay_records.h"
#include "tools/lib/audit/audit_coverage.h"
#include "tools/lib/audit/audit_options.h"
#include "tools/lib/client/check_context.h"
#include "tools/lib/client/remote.h"

#include <array>
#include <cstdint>
#include <deque>
#include <map>
#include <memory>
#include <optional>
#include <span>
#include <string>
#include <string_view>
#include <utility>
#include <vector>

namespace tanji::tools {

// The methodologies and factor sets of an audited log, each read once.
class AuditDocuments {
public:
    // Reads the documents that a batch names. REQUIRES: `replay` has taken the batch. No other
    // thread may use this object meanwhile.
    void add(const ledger::BatchHeader& header, const ledger::Replay& replay);

    // REQUIRES: the document was added.
    const ledger::Methodology& methodology(const std::string& ref) const;
    const ledger::FactorSet& factors(const std::string& ref) const;

private:
    std::map<std::string, ledger::Methodology> methodologies_;
    std::map<std::string, ledger::FactorSet> factor_sets_;
};

// Reads batches from a node with the token of a member. Retries when it is rate limited. Not
// thread-safe.
//
// An error has the node's code and reason, or `outcome_unknown` if there was no answer.
class NodeBatches : public ledger::BatchReader {
public:
    // Keeps the reference.
    NodeBatches(const CheckContext& tool, const AuditDocuments& documents);

    Result<ledger::RecomputedBatch> records(
        const CommandId& batch, const ledger::BatchHeader& header
    ) override;
    Result<std::vector<std::string>> results(const CommandId& batch) override;
    Result<std::vector<std::string>> conflicts(const CommandId& batch) override;
    Result<std::vector<std::string>> allocations(const CommandId& batch) override;

    // Whether the token may read the records of this batch, or could until its corrections ended.
    // Any other error counts as yes, because reading the records will report it.
    bool may_read(const CommandId& batch);
    // The time of the node's newest block, by which it prunes.
    TimeMs block_time() { return fetch_ledger_info(remote_).time; }

private:
    Result<std::string> get(const CommandId& batch, std::string_view what, std::string_view form);
    ledger::Evaluator& evaluator(const ledger::BatchHeader& header);

    Remote remote_;
    const AuditDocuments& documents_;
    std::map<std::pair<std::string, std::string>, std::unique_ptr<ledger::Evaluator>> evaluators_;
};

class RecordsAudit {
public:
    // Reads from the audited node, or from `--node` if a saved copy is audited. Skips the batches
    // up to `pruned_until`, and notes in `covered` what it did with each. Keeps the last three
    // references.
    RecordsAudit(
        const CheckContext& tool,
        unsigned jobs,
        TimeMs pruned_until,
        const AuditOptions& options,
        CoveredBatches& covered,
        ledger::Scratch& scratch
    );

    // Takes the next leaves of the log. REQUIRES: `replay` and note_batch() have taken them.
    void take(
        std::span<const ledger::Leaf> leaves,
        const ledger::Replay& replay,
        const OnProgress& progress
    );
    // Fails for a pruned batch that nodes still have to keep. REQUIRES: all leaves are taken.
    void finish(const ledger::Replay& replay);
    // Fails for the first batch with false conflicts, which take() accepts. Call it once, last.
    void check_conflicts();

    // The records of activities that were taken so far, recomputed or not.
    std::uint64_t taken() const { return taken_; }
    std::uint64_t recomputed() const { return recomputed_; }
    // REQUIRES: the batch has activities, and was issued from rules 4 on.
    const ledger::RecordsReplay::BatchGrams& grams_of(const CommandId& batch) const {
        return replay_.grams().at(batch);
    }
    std::uint64_t figures_recomputed() const { return replay_.figures(); }
    std::uint64_t grants_checked() const { return replay_.grants(); }
    std::uint64_t recomputed_in_part() const { return replay_.in_part(); }

private:
    // A leaf that submits or changes a batch.
    struct Step {
        LeafIndex index = 0;
        const ledger::Leaf* leaf = nullptr;
        std::uint64_t rules = 0;                    // under which it was made
        std::optional<ledger::BatchHeader> header;  // of a submission
        std::optional<GapCause> gap = {};           // why the batch is not requested
        std::optional<ledger::GrantTerms> grant = {};
    };
    // What a step needs from the node.
    struct Read {
        std::optional<Result<ledger::RecomputedBatch>> batch;
        std::optional<Result<std::vector<std::string>>> allocations;
    };
    struct PrunedBatch {
        LeafIndex index = 0;
        CommandId id;
        Error error;
    };
    // Has the allocations that were read ahead.
    class Reader : public NodeBatches {
    public:
        using NodeBatches::NodeBatches;
        Result<std::vector<std::string>> allocations(const CommandId& batch) override;

        std::optional<Result<std::vector<std::string>>> ready;
    };

    std::vector<Step> steps_of(std::span<const ledger::Leaf> leaves, const ledger::Replay& replay);
    bool may_read(const CommandId& id, const ledger::Replay::Batch& batch);
    std::optional<GapCause> gap_of(const CommandId& id, const ledger::Replay::Batch& batch);
    static Read read(const Step& step, NodeBatches& node);
    void take_step(const Step& step, Read read);
    void take_submission(const Step& step, Read read);
    void fail_step(const Step& step, const Error& error);

    const AuditOptions& options_;
    CoveredBatches& covered_;
    AuditDocuments documents_;
    std::deque<Reader> nodes_;  // one for each thread
    ledger::RecordsReplay replay_;
    // What the token may read, by scheme, methodology and provider.
    std::map<std::array<std::string, 3>, bool> readable_;
    std::vector<PrunedBatch> pruned_;
    TimeMs pruned_until_;
    LeafIndex first_kept_ = 0;  // the first leaf after that time
    LeafIndex next_ = 0;
    std::uint64_t taken_ = 0;
    std::uint64_t recomputed_ = 0;
};

}  // namespace tanji::tools
