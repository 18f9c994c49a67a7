// Executes one block deterministically: first the sweeps, then the commands in order. Each command
// runs inside a savepoint. A rejection rolls back its changes, but still gets a leaf and uses up
// the command ID. A repeated command returns its recorded outcome (idempotency key). The second
// part builds the leaves: it sums postings, salts the private entries and commits to their Merkle
// roots.

#pragma once

#include "ledger/carbon/activities/commands.h"
#include "ledger/carbon/parties/execution.h"
#include "ledger/erasure/erasure.h"
#include "ledger/log/leaf.h"
#include "ledger/state/execution/command_outcome.h"
#include "ledger/state/execution/decoded_block.h"
#include "ledger/state/execution/sweep.h"
#include "ledger/state/execution/tree_store.h"
#include "ledger/state/store/rows.h"

#include <optional>
#include <string>
#include <vector>

namespace tanji::ledger {

struct LeafEntries;

class BlockRun {
public:
    // Keeps references to `state` and `tools`.
    BlockRun(
        State& state, const Head& before, const BlockHeader& header, const ActivityTools& tools
    );

    void apply_genesis(ByteView genesis_file);
    // Begins a successor of the ledger with this state. REQUIRES: check_plan passed.
    void begin_successor(ByteView successor_file);
    // Applies a membership block. False, without any change, if its membership does not follow from
    // a decision.
    bool change_membership(const Membership& membership);
    // Carries out what is due at or before the block's time, at most 1,000 items. REQUIRES:
    // `stored` knows the store below the state.
    void sweep(NextDue& stored);
    // What the sweep erased.
    const ErasureStep& erased() const { return erased_; }
    // Executes the command at this position. Returns its outcome, or a refusal if the command gets
    // no leaf. Signatures without a key in `verified` are verified now.
    Result<CommandOutcome> execute(
        const ParsedCommand& command, std::uint32_t position, const VerifiedKeys& verified
    );
    // Stores the block's row and the new head, and returns the head.
    Head close(const Hash& block_hash);

    // For dry runs without signatures. All required signatures are assumed. Signatures that are
    // present are still verified.
    void assume_signatures() { signatures_checked_ = false; }
    // For dry runs: see simulate_attestation(). The state must be dropped afterwards.
    void simulate_attestations() { simulates_attestations_ = true; }

private:
    Execution begin(const CommandId& id, const Salt& salt, std::uint32_t position);
    Result<std::vector<Signer>> signers_of(
        const ParsedCommand& command, const VerifiedKeys& verified
    ) const;
    Status run(Execution& execution, const ParsedCommand& command) const;
    // Stores the next leaf of the tree.
    void add_leaf(const std::string& text, const LeafEntries& entries);
    // The next leaf, if no command makes it. Without public part and effects.
    Leaf system_leaf(std::string_view type) const;
    void add_first_leaf(
        const Genesis& genesis, std::string_view type, JsonValue::Object public_part
    );
    void record_refused(const ParsedCommand& command, const Error& refused);
    bool is_due(schema::Due kind, NextDue& stored) const;
    void close_sweep(Execution& execution, const SweepKind& kind, const Swept& swept);

    State& state_;
    const BlockHeader header_;
    const ActivityTools& tools_;
    StoredTree tree_;
    TreeSize size_before_ = 0;
    std::uint64_t rules_ = 1;
    bool signatures_checked_ = true;
    bool simulates_attestations_ = false;
    ErasureStep erased_;
};

struct ParsedCommand;

// The entries of a leaf. Only the account holders and the members may see them.
struct LeafEntries {
    std::vector<Line> lines;  // sorted, without duplicates, with salts
    // The canonical texts.
    std::vector<std::string> line_texts;
    std::vector<std::string> allocations;
    std::vector<std::string> conflicts;
    std::vector<std::string> debts;  // only members may see them
};

// Adds up the postings into lines and moves, adds salts, and sets the roots and totals in
// `execution.effects`. REQUIRES: called once, after the execution.
LeafEntries close_entries(Execution& execution);

// Stores the leaf, its entries, and the history of each account in them.
void store_leaf(
    State& state,
    LeafIndex index,
    const std::string& text,
    const LeafEntries& entries,
    std::uint64_t rules
);

// Makes the leaf of a command. `refused` is the reason if it was refused, else null. `sealed` must
// have been determined before the command was executed.
Leaf make_leaf(
    const Execution& execution,
    std::uint64_t pos,
    const ParsedCommand& command,
    bool sealed,
    const Error* refused
);

// Whether the command's leaf must be sealed, judged by the state before it is executed.
bool is_sealed(const Reader& reader, const ParsedCommand& command, std::uint64_t rules);

}  // namespace tanji::ledger
