#pragma once

#include "ledger/verify/audit/replay_records.h"
#include "ledger/view.h"

#include <map>
#include <memory>
#include <set>
#include <string>
#include <utility>

// An audit of a ledger in memory, with the records of all batches.
namespace tanji::ledger::test {

// Reads batches as a node shows them to members.
class ViewedBatches : public BatchReader {
public:
    explicit ViewedBatches(const View& view) : view_(view) {}

    Result<RecomputedBatch> records(const CommandId& batch, const BatchHeader& header) override;
    Result<std::vector<std::string>> results(const CommandId& batch) override;
    Result<std::vector<std::string>> conflicts(const CommandId& batch) override;
    Result<std::vector<std::string>> allocations(const CommandId& batch) override;

    const Methodology& methodology(const std::string& ref);
    const Genesis& genesis() const { return view_.genesis(); }

    // Replies that differ from what the ledger has, by batch.
    std::map<CommandId, std::vector<Record>> false_records;
    std::map<CommandId, std::vector<std::string>> false_results;

private:
    const View& view_;
    std::map<std::string, std::unique_ptr<const Methodology>> methodologies_;
};

// Audits all leaves. `unreadable` are batches that the auditor may not read. The counters
// get the records and figures that were recomputed, and the records among them with unknown caps.
Status audit_records(
    std::span<const Leaf> leaves,
    ViewedBatches& batches,
    const std::set<CommandId>& unreadable = {},
    std::uint64_t* recomputed = nullptr,
    std::uint64_t* figures = nullptr,
    std::uint64_t* in_part = nullptr
);
std::vector<Leaf> leaves_of(const View& view);

// Checks that an audit with the records of all batches gives the same results and grams, and that
// one without every second batch raises no alarm.
void expect_records_agree(const View& view);

}  // namespace tanji::ledger::test
