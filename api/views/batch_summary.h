// Sums over all batches of the ledger, for public answers. They are added up again only after a
// leaf about a batch, so a request otherwise reads just the leaves since the request before it.

#pragma once

#include "ledger/view.h"

#include <array>
#include <cstdint>
#include <map>
#include <memory>
#include <mutex>
#include <string>

namespace tanji::api {

struct BatchSummary {
    std::uint64_t batches = 0;  // the only number that includes batches of grants
    std::uint64_t records = 0;
    std::array<std::uint64_t, 5> states{};  // in the order of BatchState
    // By class and factor set: when the first such batch was issued.
    std::map<std::string, std::map<std::string, TimeMs>> first_issues;
};

// Thread-safe.
class BatchSummaryCache {
public:
    // Exactly that of this view.
    std::shared_ptr<const BatchSummary> of(const ledger::View& view);

private:
    std::mutex mutex_;
    std::shared_ptr<const BatchSummary> summary_;
    TreeSize size_ = 0;  // of the newest view that has this summary
};

}  // namespace tanji::api
