// The ledger: the deterministic replicated state machine. Consensus orders the blocks, and
// Ledger::apply executes them one by one. The state after block n follows from genesis and blocks
// 1…n alone and is the same on every node. Time is the block's timestamp, never a local clock.
//
// A block first runs the sweeps that are due, then its commands. An executed command appends one
// leaf to the Merkle tree of the transparency log, whether it is applied or rejected. The command
// ID is an idempotency key: a repeated command gets its first outcome and no second leaf. The
// invariants are checked after every block, and a violation ends the process.
//
// Each block is one atomic write to the store. The ledger does not flush: after a crash the store
// may lack the newest blocks, and the caller replays them from the Raft log. The caller also checks
// who signed a block, and that it is committed.
//
// Only one thread may apply blocks. Any thread may take and use views (view.h), which have snapshot
// isolation. A dry run executes a command on such a snapshot and stores nothing.

#pragma once

#include "ledger/carbon/activities/account_cache.h"
#include "ledger/carbon/methodology/catalogue.h"
#include "ledger/erasure/erasure.h"
#include "ledger/snapshot/stored_records.h"
#include "ledger/state/execution/command_outcome.h"
#include "ledger/state/execution/decoded_block.h"
#include "ledger/state/execution/sweep.h"
#include "ledger/state/store/rows.h"
#include "ledger/state/store/store.h"
#include "ledger/view.h"

#include <expected>
#include <functional>
#include <memory>
#include <vector>

namespace tanji::ledger {

// The result of applying a block.
struct Applied {
    BlockIndex block = 0;
    TreeSize size = 0;  // tree size after the block
    Hash root;
    // One for each command, in order. It is an outcome (also for a repeated command), or the reason
    // why the command has no leaf: id_reused, or a command that an honest leader never puts into a
    // block.
    std::vector<Result<CommandOutcome>> outcomes;
    // All nodes and memberships after the block. Null if the block did not change them.
    std::shared_ptr<const MembershipHistory> membership_history;
    // The block introduced a membership that does not follow from a decision. It was ignored.
    bool unauthorised = false;
    // The block brought these batches back into use, but their records are pruned here.
    std::vector<MissingRecords> missing;
    // People whose texts are gone from all rows, and whether an erasure waits for a snapshot of the
    // state after this block.
    ErasureStep erased;
};

// The rules for the next block. REQUIRES: block 1 was applied.
std::uint64_t rules_in_force(const Reader& reader);

class Ledger {
public:
    // Returns the bytes of a block, or nothing if it was pruned. Before that, everything that is
    // still needed must have been copied to the store (retain_records).
    using BlockReader = View::BlockReader;

    // Continues after the last block in the store. An empty store needs block 1 next. Remembers as
    // many accounts as fit into `accounts_bytes`.
    Ledger(Store& store, BlockReader blocks, std::size_t accounts_bytes = 1 << 20);

    // The position of the ledger. The block is 0 before genesis.
    const Head& head() const { return head_; }

    // Changes nothing if the block needs records that are missing, and returns the first of them.
    // The block can be applied once they are back (put_records). REQUIRES: the block follows head()
    // (index, prev_hash, time), and check_known accepts the rules of head(). The genesis file in
    // block 1 must be valid (read_genesis).
    //
    // Calls `begins` before each step: 0 is what is due at the block's time, n its n-th command,
    // and the step after the last command checks and writes the result.
    using Steps = std::function<void(std::uint32_t step)>;
    std::expected<Applied, MissingRecords> apply(
        const DecodedBlock& block, const Steps& begins = [](std::uint32_t) {}
    );

    // What would happen if the command were executed now, at this ledger time. It runs the same
    // code on a snapshot and stores nothing. The outcome has the block and leaf that would come
    // next. If the command has no signatures, all required signatures are assumed. Refuses with
    // `records_missing` if it needs records that are pruned. The leaf of an attestation has only
    // the effects that the API shows (simulate_attestation).
    Result<CommandOutcome> dry_run(const ParsedCommand& command, TimeMs now) const;

    // Refuses a harmful command that the rules in force allow (state/execution/guards.h). Nodes ask
    // before they let a command into a block. Any thread may call it.
    Status check_guards(const ParsedCommand& command, TimeMs now) const;

    // The time for the next block if its leader wants `now`. After a long idle time it is earlier:
    // blocks under rules 1 and 2 end all batches whose deadline has passed, so the leader goes
    // through that time in steps. Any thread may call it.
    TimeMs time_of_next(TimeMs now) const;

    // The time when the next sweep is due, or nothing.
    std::optional<TimeMs> next_due() const { return due_.of_all(); }

    // REQUIRES: block 1 was applied.
    std::shared_ptr<const View> view() const;

private:
    // Sets `gone` to the batch whose records it needed and did not find.
    Result<CommandOutcome> try_dry_run(
        const ParsedCommand& command, TimeMs now, std::optional<CommandPosition>& gone
    ) const;
    void read_stored_genesis();

    Store& store_;
    mutable NextDue due_;  // looks things up when asked
    BlockReader blocks_;
    MethodCache methods_;
    AccountCache accounts_;
    Head head_;
    std::shared_ptr<const Genesis> genesis_;  // null before block 1
};

}  // namespace tanji::ledger
