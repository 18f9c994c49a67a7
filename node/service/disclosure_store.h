// The audit trail of personal data: which members this node has shown whose data, in a RocksDB of
// its own. Reads of the same thing by the same member on a local day are one row, and those of a
// whole batch belong to the batch, so it grows neither with a batch's people nor with a list's
// pages. A compaction filter enforces the retention period. Writes skip fsync: they survive a crash
// of the process, but a power cut can lose the newest. A row that cannot be written is dropped,
// because answering requests matters more.

#pragma once

#include "api/service/disclosure_log.h"
#include "ledger/base/result.h"

#include <cstdint>
#include <functional>
#include <map>
#include <memory>
#include <string>

namespace tanji::node {

class DisclosureStore : public api::DisclosureLog {
public:
    struct Settings {
        std::string folder;
        std::int64_t keep_days = 190;
        // Beyond this size on disk, the oldest days go first.
        std::uint64_t bytes_max = 1ULL << 30U;
        int utc_offset_minutes = 0;
        // Called with a sentence when rows are lost.
        std::function<void(const std::string&)> warn = [](const std::string&) {};
    };
    // Starts empty if the store is damaged: nothing depends on it, and since() says so.
    static Result<std::unique_ptr<DisclosureStore>> open(Settings settings, TimeMs now);
    ~DisclosureStore() override;

    void add(const api::PersonRead& read, TimeMs now) override;
    std::vector<api::DailyDisclosures> of(const UserId& account) const override;
    std::vector<api::DailyDisclosures> of_batch(const CommandId& batch) const override;
    std::vector<CommandId> unallocated(std::size_t limit) const override;
    void set_allocated(const CommandId& batch) override;
    TimeMs since() const override;

    // Forgets who has read this account. Does not wait for the disk: the rows leave its tables soon
    // after. Reads of whole batches name no account and stay.
    void forget(const UserId& account);

    // Deletes the reads of each account that began up to its time. Returns when no file has them
    // any more, or those that forget() has deleted.
    Status erase(const std::map<UserId, TimeMs>& until);

    // Drops what is too old or too much. Call it every second: it rarely has something to do, and
    // never waits for the disk.
    void tidy(TimeMs now);

private:
    struct Inside;
    explicit DisclosureStore(std::unique_ptr<Inside> inside);

    std::unique_ptr<Inside> inside_;
};

}  // namespace tanji::node
