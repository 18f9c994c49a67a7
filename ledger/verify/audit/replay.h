// The public audit: replays the transparency log from leaf 0, recomputes its totals, and refuses
// the first leaf that contradicts the earlier ones. It checks order and unique ids, members'
// signatures, governance, the life cycle of batches with their sampling proofs, and the
// figures of credits (replay_figures.h). It uses public data only, so records and accounts stay
// hidden; replay_records.h audits those. The caller verifies the leaves against a checkpoint.

#pragma once

#include "ledger/base/amount.h"
#include "ledger/base/bytes.h"
#include "ledger/base/ids.h"
#include "ledger/base/result.h"
#include "ledger/carbon/credits/book.h"
#include "ledger/governance/genesis.h"
#include "ledger/governance/membership.h"
#include "ledger/log/batch.h"
#include "ledger/log/command.h"
#include "ledger/log/leaf.h"
#include "ledger/older_rules/replay_sums.h"
#include "ledger/verify/audit/replay_figures.h"
#include "ledger/verify/audit/replay_governance.h"
#include "ledger/verify/audit/replay_grants.h"
#include "ledger/verify/audit/replay_points.h"
#include "ledger/verify/audit/replayed_batch.h"
#include "ledger/verify/audit/scratch.h"

#include <cstdint>
#include <map>
#include <memory>
#include <optional>
#include <set>
#include <span>
#include <string>
#include <utility>
#include <vector>

namespace tanji::ledger {

// Checks a single leaf against `genesis`. An open leaf must have the digest of its payload. Signers
// with keys from genesis must have been valid at that time, and their signatures must be correct.
// Other keys belong to venues and users and are not checked. Replay::feed() checks whether the
// right members signed. This needs no state, so many threads can check leaves in any order.
Status check_leaf(const Leaf& leaf, const Genesis& genesis);

// Refuses an applied command of a type or version that this program does not know, because it
// cannot check the effects. Needs no state either.
Status check_command_known(const Leaf& leaf);

// Takes one of the leaves that changed the consortium (View::decisions), without the leaves between
// them. Refuses a leaf that decides nothing.
Status feed_decided(
    GovernanceReplay& replay, const Genesis& genesis, const Leaf& leaf, LeafIndex index
);

// Feed it all leaves, from the first one on, and then call finish().
class Replay {
public:
    using Batch = ReplayedBatch;

    // REQUIRES: `genesis` belongs to the log and outlives this object.
    explicit Replay(
        const Genesis& genesis, std::shared_ptr<Scratch> scratch = std::make_shared<Scratch>()
    )
        : genesis_(genesis),
          scratch_(std::move(scratch)),
          governance_(genesis),
          points_(governance_.state(), *scratch_),
          figures_(governance_.state(), classes_) {}

    // REQUIRES: `leaf` is leaf number `leaves()` and has passed check_leaf. After a refusal, only
    // finish() may be called.
    Status feed(const Leaf& leaf);

    struct FalseLeaf {
        LeafIndex index = 0;
        std::string type;
        Error error;
    };
    // The first leaf that repeats a command's ID. feed() leaves this check to the end if either
    // leaf is prunable, as those of sales are. Call it once.
    std::optional<FalseLeaf> finish();

    std::uint64_t leaves() const { return leaves_; }
    std::uint64_t applied() const { return applied_; }
    std::uint64_t refused() const { return leaves_ - applied_; }
    // The number of records in all submitted batches.
    std::uint64_t records() const { return records_; }
    // The number of attestations that prove with which key their sample was drawn.
    std::uint64_t draws() const { return draws_; }
    // The rules under which a leaf was made. REQUIRES: it was fed, and its command was applied.
    std::uint64_t rules_at(LeafIndex index) const;
    // The number of figures, from rules 4 on.
    std::uint64_t figures() const { return figures_.count(); }
    // Where the grams of each class are. From rules 4 on, `issued` and `reversed` grow by the
    // figures, and only the sum of `held` and `reserved` has a meaning: the published grams that
    // are not retired. It can be negative.
    const FiguresReplay::Classes& classes() const { return classes_; }
    const std::map<CommandId, Batch>& batches() const { return batches_; }
    // Owed grams by (scheme, member). From rules 4 on, only their whole tonnes count.
    const std::map<std::pair<std::string, std::string>, Amount>& owed() const { return owed_; }
    // The text of a published document. REQUIRES: a batch that was fed names it.
    const std::string& methodology_text(const std::string& ref) const {
        return methodologies_.at(ref).text;
    }
    const std::string& factors_text(const std::string& ref) const {
        return factor_sets_.at(ref).text;
    }
    const PointsReplay& points() const { return points_; }
    // Takes the debts behind the leaf that was fed last. Only members can read them.
    Status feed_debts(const Leaf& leaf, std::span<const std::string> debts) {
        return points_.feed_debts(leaf, debts);
    }
    void skip_debts() { points_.skip_debts(); }
    // Whether the governors have allowed nodes to prune, by `now`, a leaf of this time.
    bool may_be_pruned(TimeMs time, TimeMs now) const {
        return is_behind(history_days_min_, time, now);
    }
    const MembershipHistory& membership_history() const { return governance_.membership_history(); }
    // Members, shops and keys after the last leaf.
    const Reader& alliance() const { return governance_.state(); }
    // The blocks of public chains that nodes recorded, in the order of their leaves. See
    // observed_before().
    const std::vector<Observation>& observations() const { return chain_time_.observations(); }

private:
    struct Document {
        Hash digest;
        bool net = false;            // for a methodology: losses are offset against gains
        int utc_offset_minutes = 0;  // of a methodology
        std::string text;
    };
    using Documents = std::map<std::string, Document, std::less<>>;  // by ref
    struct UsedId {
        CommandId id;
        LeafIndex leaf = 0;
        TimeMs time = 0;
        std::uint32_t type = 0;         // interned
        std::int32_t history_days = 0;  // history_days_min_ at this leaf

        CommandId key() const { return id; }
    };

    static bool is_behind(std::int64_t history_days, TimeMs time, TimeMs now) {
        return history_days != 0 && time < now - history_days * ms_per_day;
    }
    Status feed_order(const Leaf& leaf);
    Status feed_refused(const Leaf& leaf) const;
    Status feed_effects(const Leaf& leaf);
    Status feed_applied(const Leaf& leaf);
    Status feed_genesis(const Leaf& leaf) const;
    Status feed_open(const Leaf& leaf, const Command& command);
    Status feed_action(const Leaf& leaf, const JsonValue& action);
    Status feed_submit(const Leaf& leaf);
    Status feed_attest(const Leaf& leaf, const Command& command);
    Status check_independent(const Leaf& leaf, Batch& batch) const;
    Status check_venue_sale(const Leaf& leaf) const;
    Status check_draw(const Leaf& leaf, const Command& command, const Batch& batch);
    Status feed_revoke(const Leaf& leaf, const Command& command);
    Status feed_document(const Leaf& leaf, const JsonValue& body, Documents& documents);
    Status feed_retirement(const Leaf& leaf);
    Status feed_replaced(const Leaf& leaf, const Batch& batch);
    Status feed_rounded_debt(const Leaf& leaf, const Batch* lowered);
    Status feed_lapse(const Leaf& leaf);

    const Genesis& genesis_;
    std::shared_ptr<Scratch> scratch_;
    GovernanceReplay governance_;
    PointsReplay points_;
    FiguresReplay::Classes classes_;
    FiguresReplay figures_;
    ChainTimeReplay chain_time_;
    std::map<LeafIndex, std::uint64_t> rules_;  // by their first leaf
    std::uint64_t leaves_ = 0;
    std::uint64_t applied_ = 0;
    std::uint64_t records_ = 0;
    std::uint64_t draws_ = 0;
    BlockIndex block_ = 0;
    std::uint64_t pos_ = 0;
    TimeMs time_ = 0;
    ScratchGroups<UsedId> ids_{*scratch_};
    // Of leaves that are never pruned. Batches and proposals rely on these being unique.
    ScratchSet lasting_ids_{*scratch_};
    std::int64_t history_days_min_ = 0;  // of all `history.set` so far
    std::map<CommandId, Batch> batches_;
    std::map<std::pair<std::string, std::string>, Amount> owed_;
    older_rules::SumsReplay sums_{genesis_, governance_.state(), classes_, owed_};
    Documents methodologies_;
    Documents factor_sets_;
};

}  // namespace tanji::ledger
