// What an audit can recompute, and what it did. Every submitted record is either recomputed or in
// exactly one gap, and a gap has one cause and the days of its activities. A gap is no fault:
// audit_records.h fails the audit for records that a node lacks unlawfully.

#pragma once

#include "ledger/log/batch.h"
#include "ledger/log/leaf.h"
#include "ledger/verify/audit/replay.h"
#include "tools/lib/audit/audit_options.h"
#include "tools/lib/base/json_builder.h"
#include "tools/lib/client/check_context.h"

#include <cstdint>
#include <map>
#include <optional>
#include <vector>

namespace tanji::tools {

enum class GapCause : std::uint8_t {
    no_token,
    no_role,
    closed,  // the correction period has ended, and with it the right to read
    horizon,
    pruned,
    erased,
    dependent,  // on records of another gap
    skipped,    // by --from
};

struct CoveredBatch {
    ledger::BatchHeader header;
    std::optional<GapCause> gap = GapCause::no_token;  // of the records that are not erased
    std::uint64_t erased = 0;                          // 0 unless the batch was read
    std::uint64_t in_part = 0;                         // recomputed without caps or carried losses
    LeafIndex verdict = 0;
    TimeMs decided_at = 0;
    bool has_allocations = false;
};
using CoveredBatches = std::map<CommandId, CoveredBatch>;

// Notes a submission or verdict. REQUIRES: `replay` has taken this leaf last.
void note_batch(CoveredBatches& batches, const ledger::Leaf& leaf, const ledger::Replay& replay);

// Whether the rules let a node delete the batch's records by `now`: it can be neither attested nor
// corrected. REQUIRES: `replay` has taken all leaves.
bool may_be_pruned(
    const CommandId& id, const CoveredBatch& batch, const ledger::Replay& replay, TimeMs now
);

// The sum over some batches.
class Coverage {
public:
    void add(const CoveredBatch& batch);

    std::uint64_t in_full() const { return recomputed_.records - in_part_; }
    std::uint64_t in_part() const { return in_part_; }
    // REQUIRES: a record was recomputed.
    Message recomputed_days() const;
    // One for each gap.
    std::vector<Message> gap_messages() const;
    // [{"cause","records","from","to"}]
    Json gaps_json() const;

private:
    // Records, and the first and last day of their batches.
    struct Dated {
        std::uint64_t records = 0;
        Date from;
        Date to;

        void add(std::uint64_t more, const ledger::BatchHeader& header);
    };

    Dated recomputed_;
    std::uint64_t in_part_ = 0;
    std::map<GapCause, Dated> gaps_;
};

// Warns if the scratch file for a log of this size will probably not fit into its folder, and names
// the --from that would. `tool` has the node with the records.
void warn_of_scratch_space(const CheckContext& tool, const AuditOptions& options, TreeSize size);

}  // namespace tanji::tools
