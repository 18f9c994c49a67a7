// The context in which one command or one kind of sweep executes: the state, the block's time, the
// verified signers, and the effects that go into the leaf. The business rules take their time from
// here and never from a clock, so every replica gets the same result.

#pragma once

#include "ledger/base/ids.h"
#include "ledger/base/time.h"
#include "ledger/carbon/parties/member.h"
#include "ledger/log/command.h"
#include "ledger/log/effect.h"
#include "ledger/state/store/overlay.h"

#include <optional>
#include <string>
#include <utility>
#include <vector>

namespace tanji::ledger {

// A key that signed the command, and its owner. A service key that may sign this command has
// `row.command` set, and so counts as a command key.
struct Signer {
    KeyId id;
    KeyRow row;
};

// The code must do all its checks before it changes `state`. If it refuses after that
// (amount_overflow), the caller rolls `state` back.
struct Execution {
    State& state;
    TimeMs now = 0;  // ledger time: that of the block
    BlockIndex block = 0;
    std::uint32_t position = 0;  // position among the commands of the block
    LeafIndex leaf = 0;          // the leaf that this command will get
    std::uint64_t rules = 1;     // in force for this block
    CommandId id = {};
    Hash digest = {};  // of the command
    Salt salt = {};
    std::vector<Signer> signers = {};
    // Members whose votes count as their signatures, when a proposal is executed.
    std::vector<std::string> approved_by = {};
    bool assume_signed = false;  // a dry run without signatures: treat all signatures as present
    // Set by an auditor, who cannot see balances: what became of a proposal, as its leaf says.
    std::optional<ProposalEffect> told = {};

    // Results.
    Effects effects = {};
    std::vector<Line> postings = {};           // every change of a balance; salts are added later
    std::vector<Allocation> allocations = {};  // salts are added later
    std::vector<Conflict> conflicts = {};
};

}  // namespace tanji::ledger
