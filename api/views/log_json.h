// JSON for the transparency log: leaves, blocks, cosigned checkpoints and anchors. Also finds a
// leaf by its index, or by time with a binary search.

#pragma once

#include "ledger/anchor/anchor.h"
#include "ledger/log/leaf.h"
#include "ledger/view.h"

#include <optional>
#include <span>
#include <string>

namespace tanji::api {

std::string leaf_json(const ledger::View& view, LeafIndex leaf, const std::string& text);
// `header` is null without `with_header`, and if this node has pruned the block.
std::string block_json(
    const ledger::View& view, BlockIndex block, const ledger::BlockRow& row, bool with_header
);
std::string certificate_json(
    const ledger::CheckpointCertificate& certificate, std::span<const ledger::AnchorEntry> anchors
);
std::string anchor_json(const ledger::AnchorEntry& anchor);

// The leaf, or nothing if the tree has no such leaf.
std::optional<ledger::Leaf> leaf_at(const ledger::View& view, LeafIndex index);

// The first leaf at or after `time`. The size of the tree if there is none.
LeafIndex first_leaf_since(const ledger::View& view, TimeMs time);

// The time up to which the account's history from leaf `first` on is incomplete, or 0.
TimeMs pruned_until(const ledger::View& view, const std::string& account, LeafIndex first);

}  // namespace tanji::api
