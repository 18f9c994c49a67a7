// Checks that the log is append-only across time: every signed checkpoint seen earlier must be a
// prefix of the audited tree. They come from the anchors of the node and of witnesses, from fork
// evidence, from the auditor's files and from the last audit. The user's state folder keeps that
// audit's checkpoint, at most one anchor a day from each source, and every conflicting root.

#pragma once

#include "ledger/anchor/anchor.h"
#include "ledger/base/ids.h"
#include "ledger/carbon/parties/member.h"
#include "ledger/log/checkpoint.h"
#include "ledger/log/merkle.h"
#include "ledger/log/policy.h"
#include "tools/lib/audit/anchor_check.h"
#include "tools/lib/audit/log_tree.h"
#include "tools/lib/client/check_context.h"
#include "tools/lib/trust/anchor_trust.h"

#include <cstddef>
#include <filesystem>
#include <map>
#include <optional>
#include <set>
#include <string>
#include <utility>
#include <vector>

namespace tanji::tools {

// The roots that the audited log had at certain sizes. They are taken while the audit computes the
// tree, so that no leaf is read twice.
class HistoricRoots {
public:
    // REQUIRES: pass() was not called yet.
    void want(TreeSize size) { roots_.emplace(size, std::nullopt); }
    // The audit calls this for each size on its way.
    void pass(const ledger::TreeBuilder& tree) {
        if (const auto found = roots_.find(tree.size()); found != roots_.end()) {
            found->second = tree.root();
        }
    }
    // Nothing if the log is shorter, or want() did not name that size.
    std::optional<Hash> at(TreeSize size) const {
        const auto found = roots_.find(size);
        return found != roots_.end() ? found->second : std::nullopt;
    }

private:
    std::map<TreeSize, std::optional<Hash>> roots_;
};

// The earlier signed checkpoints that an audit compares a log with.
class PastCheckpoints {
public:
    // Reads what the state folder has about the ledger, and the folder `saved` unless it is empty.
    // `served` is what the audited node or copy and others have. Notes without an anchor count only
    // if they are certified.
    static PastCheckpoints gather(const Hash& ledger, SavedFiles served, const std::string& saved);

    // Names the sizes whose roots compare() needs.
    void want(HistoricRoots& roots) const;

    // Fails as unproven if the log is not the history that anchors or the last audit saw. Names the
    // first anchor that does not fit, and saves evidence. `log` is the audited one, and `roots` has
    // its roots.
    void compare(
        const CheckContext& tool,
        const AnchorTrust& trust,
        LogTree& log,
        const HistoricRoots& roots,
        const ledger::Pinned& pinned
    );
    // The signed checkpoint with that SHA-256, or an empty text.
    std::string note_with(const Hash& digest) const;

    // After compare(): the number of anchors that fit, and the newest of them by each outsider.
    std::size_t fitting() const { return fitting_; }
    std::vector<CheckedAnchor> newest(const CheckContext& tool, const AnchorTrust& trust) const;
    // After compare(): the largest checkpoint beyond the end of the log that was cosigned before
    // `time`, by its leaves. 0 if there is none.
    TreeSize longer_before(TimeMs time) const;
    // The checkpoint of the last audit.
    const std::optional<ledger::Checkpoint>& before() const { return before_; }

    // Remembers this audit, unless the last one saw a longer log. REQUIRES: compare() passed.
    void save(const CheckContext& tool, const AnchorTrust& trust, const LogTree& log) const;

private:
    // An earlier signed checkpoint.
    struct Trace {
        std::string name;  // for messages
        std::string note;
        ledger::Checkpoint checkpoint;
        std::optional<ledger::Anchor> anchor = {};
        bool is_served = false;  // by the audited node, or by a witness
        bool fits = false;       // after compare()
        bool must_be_certified = false;
        TimeMs longer_at = ledger::time_never;  // when cosigned, if the log ends before it
    };

    void add(NamedAnchor named, bool is_served);
    void add(NamedNote named);
    std::filesystem::path remembered() const { return folder_ / "anchors"; }
    std::vector<const ledger::Anchor*> newest_fitting(
        const CheckContext& tool, const AnchorTrust& trust
    ) const;
    std::string difference(const CheckContext& tool, const AnchorTrust& trust, const Trace& trace)
        const;

    Hash ledger_;
    ledger::Pinned pinned_;         // after compare()
    std::filesystem::path folder_;  // what is remembered of this ledger
    std::vector<Trace> traces_;     // the smallest tree first
    std::set<std::string> ids_;     // of their anchors
    std::optional<ledger::Checkpoint> before_;
    // the newest remembered anchor of each outsider
    std::map<std::pair<ledger::AnchorKind, std::string>, TimeMs> remembered_until_;
    std::size_t fitting_ = 0;
};

// What audits on this machine remember of a ledger, in the user's state folder.
std::filesystem::path audits_folder(const Hash& ledger);

// A root that an audit on this machine found somewhere outside, and that did not fit a log. Later
// audits and `tanji watch` compare it again, even if its source is no longer configured.
struct KnownRoot {
    TreeSize size = 0;
    Hash root;
    std::string source;  // who holds it, for messages; one line

    bool operator==(const KnownRoot&) const = default;
};

// The first of them that this log does not have.
std::optional<KnownRoot> find_other_root(const Hash& ledger, LogTree& log);
void save_known_root(const Hash& ledger, const KnownRoot& known);
// Forgets what came from that source, because it was asked again and everything fits.
void remove_known_roots(const Hash& ledger, const std::string& source);

}  // namespace tanji::tools
