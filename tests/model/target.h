#pragma once

#include "ledger/ledger.h"
#include "tests/model/act.h"
#include "tests/model/orders.h"

#include <memory>
#include <string>
#include <vector>

namespace tanji::model {

// The real ledger, with real signed commands in real signed blocks.
class Target {
public:
    Target();
    // Continues from the state of the other one.
    Target(const Target& other);
    Target& operator=(const Target&) = delete;

    // Applies a block with these acts. Returns `ok` or a code for each. Ticks give no command.
    std::vector<std::string> apply(TimeMs now, const std::vector<Act>& acts);
    std::vector<std::string> seal(TimeMs now, const std::vector<ledger::StoredCommand>& commands);
    // Continues from a snapshot of its state, without the earlier blocks.
    Status restore_from_snapshot();
    std::optional<TimeMs> next_due() const { return ledger_->next_due(); }

    // What the act would give at that time, if nothing else happened before it.
    std::string would(const Act& act, TimeMs at) const;

    std::uint64_t first_leaves() const { return first_leaves_; }  // leaves before any act
    std::shared_ptr<const ledger::View> view() const { return ledger_->view(); }
    const ledger::Store& store() const { return *store_; }
    // The violations that a recount of the whole store finds.
    std::vector<std::string> violations() const;

private:
    void copy(const ledger::Reader& store, std::vector<Bytes> blocks);
    ledger::Ledger::BlockReader reader() const;
    std::vector<std::string> apply_block(const Bytes& block);

    std::unique_ptr<ledger::Store> store_;
    std::vector<Bytes> blocks_;
    Digests proposals_;
    std::unique_ptr<ledger::Ledger> ledger_;
    std::uint64_t first_leaves_ = 0;
};

}  // namespace tanji::model
