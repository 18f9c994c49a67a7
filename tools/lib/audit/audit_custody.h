// The part of an audit that sums what custodians took from accounts without keys, and checks it
// against the consortium's daily limits with the ledger's own counting. Only the sealed commands
// show this, and a node discloses them to the custodian's token alone; each is verified against the
// digest in its leaf. With another token, the audit makes only a few requests per custodian.

#pragma once

#include "ledger/carbon/parties/custody.h"
#include "ledger/log/envelope.h"
#include "ledger/log/leaf.h"
#include "ledger/state/store/overlay.h"
#include "ledger/state/store/store.h"
#include "ledger/verify/audit/replay.h"
#include "tools/lib/client/check_context.h"
#include "tools/lib/client/remote.h"

#include <cstdint>
#include <deque>
#include <map>
#include <memory>
#include <optional>
#include <span>
#include <string>

namespace tanji::tools {

class CustodyAudit {
public:
    // Reads from the node that `tool` names.
    CustodyAudit(const CheckContext& tool, unsigned jobs, ledger::Scratch& scratch);

    // Asks the node which blocks it has deleted, for example after an erasure. Call it before
    // take().
    void find_oldest_block();
    // The time of the node's oldest block, if it has deleted earlier ones with their commands.
    std::optional<TimeMs> deleted_before() const { return deleted_before_; }

    // Notes the limits that hold after this leaf. REQUIRES: `replay` has taken it, and no later
    // one.
    void note(LeafIndex index, const ledger::Leaf& leaf, const ledger::Replay& replay);
    // Takes the next leaves of the log. REQUIRES: note() and `replay` have taken them.
    void take(std::span<const ledger::Leaf> leaves, const ledger::Replay& replay);

    struct Sum {
        std::uint64_t accounts = 0;
        ledger::Outflow gone;
    };
    struct Taken : Sum {
        std::uint64_t opened = 0;  // accounts that it opened in blocks that the node keeps
        bool is_readable = false;  // whether the token belongs to this custodian
        bool is_limited = false;   // some of it was taken under limits
        bool has_limits = false;   // a limit is in force at the end of the log
        // What left accounts with keys that the custodian added. They may be its own keys.
        Sum keyed;
    };
    const std::map<std::string, Taken>& custodians() const { return custodians_; }

private:
    struct Reservation {
        std::string custodian;
        std::string account;
        Amount points = 0;
        TimeMs time = 0;
        bool is_counted = false;  // for the limits of that day
        bool is_keyed = false;
    };
    struct Command {
        ledger::Envelope envelope;
        Amount given_up = 0;  // points, if it closes an account
    };
    // The sealed command behind a leaf. Nothing if the node does not show it.
    using Shown = std::optional<Command>;

    static Shown ask(Remote& remote, LeafIndex index, const ledger::Leaf& leaf);
    void meet(LeafIndex index, const ledger::Leaf& leaf, const ledger::Replay& replay);
    // The custodian that the token belongs to, if its key is in the leaf. Empty otherwise.
    std::string readable_signer(const ledger::Leaf& leaf, const ledger::Replay& replay) const;
    bool may_concern(const ledger::Leaf& leaf, const ledger::Replay& replay) const;
    void take_command(
        LeafIndex index,
        const ledger::Leaf& leaf,
        const Command& command,
        const ledger::Replay& replay
    );
    void take_keyed(const ledger::Leaf& leaf, const Command& command, const std::string& custodian);
    void add_outflow(
        const std::string& custodian,
        bool is_keyed,
        const std::string& account,
        const ledger::Outflow& more
    );
    ledger::State& days_at(TimeMs now);
    void end_reservations(LeafIndex index, const ledger::Leaf& leaf);
    // The limits that held before this leaf.
    const ledger::CustodyLimits* limits_before(const std::string& custodian, LeafIndex index) const;

    ledger::Scratch& scratch_;
    std::deque<Remote> remotes_;  // one for each thread
    std::map<std::string, Taken> custodians_;
    std::map<std::string, std::map<LeafIndex, ledger::CustodyLimits>> limits_;
    std::map<CommandId, Reservation> reserved_;
    ledger::ScratchSet counted_{scratch_};  // the accounts of each Sum
    // By an account's digest: the interned custodian that added a key to it.
    ledger::ScratchMap<std::uint32_t> keyed_{scratch_};
    bool adds_keys_ = false;  // a command that does so was asked for
    std::unique_ptr<ledger::Store> earlier_days_ = ledger::make_memory_store();
    std::optional<ledger::State> days_;  // what left accounts, counted as the ledger does
    TimeMs days_since_ = 0;
    LeafIndex next_ = 0;
    BlockIndex oldest_block_ = 0;
    std::optional<TimeMs> deleted_before_;
};

}  // namespace tanji::tools
