// Persists the governance decisions that lead from genesis to the newest membership, in the file
// `alliance.json`. This node needs them after it has lost its state, and new nodes need them to
// join. They are verified by replay before they are written, and again before they are used. The
// file may be another member's copy, so it also carries the certificates that endorse them.

#pragma once

#include "node/node_context.h"
#include "node/service/cluster_status.h"
#include "node/snapshot/alliance_history.h"

#include <atomic>
#include <cstdint>
#include <memory>
#include <mutex>
#include <optional>
#include <string>
#include <string_view>

namespace tanji::node {

// Thread-safe.
class AllianceRecorder {
public:
    AllianceRecorder(NodeContext& context, CurrentView& view) : context_(context), view_(view) {}

    // Reads the file at the start. Returns the membership history if the file knows more than
    // `applied`, and otherwise null. An unreadable file is treated like a missing one, and so is
    // one that the applied voters have not endorsed.
    std::shared_ptr<const ledger::MembershipHistory> read(const ledger::MembershipHistory& applied);
    // Writes the file, unless it has a newer membership, or more hand-overs for the same one.
    void persist(const AllianceHistory& history);
    // Replays the decisions in the tree of that size as a new node would, before old blocks are
    // deleted. Once for each membership.
    void check(TreeSize size, std::uint64_t membership);
    // The same for the newest state. A node that was offline may need a copy of the file before the
    // first snapshot. Adds the certificates as they arrive. Called every second, always by the same
    // thread.
    void check_newest(std::uint64_t membership);
    // Why the decisions do not lead to the present nodes. Empty if they do.
    std::string fault() const;

private:
    void add_proof(std::uint64_t membership);
    void warn(std::string_view event, const std::string& message);

    NodeContext& context_;
    CurrentView& view_;
    std::mutex writing_;                               // held while the file is written
    std::atomic<std::uint64_t> saved_membership_ = 0;  // membership in the file
    std::uint64_t seen_ = 1;           // the newest one that check_newest() was called for
    std::size_t saved_handovers_ = 0;  // protected by writing_
    // For how many seconds that membership has lacked its proof. Empty once the file has it.
    std::optional<std::uint64_t> unproven_s_;
    mutable std::mutex mutex_;
    std::string fault_;  // protected by mutex_
};

}  // namespace tanji::node
