#pragma once

#include "api/service/disclosure_log.h"

#include <algorithm>
#include <mutex>
#include <set>
#include <vector>

namespace tanji::api {

// A read book in memory. All of its reads are of one day.
class SmallReadBook : public DisclosureLog {
public:
    void add(const PersonRead& read, TimeMs now) override {
        const std::scoped_lock lock(mutex_);
        const auto is_same = [&](const DailyDisclosures& day) { return day.read == read; };
        auto found = std::ranges::find_if(days_, is_same);
        if (found == days_.end()) {
            found = days_.insert(days_.end(), {.read = read, .first = now});
        }
        found->last = now;
        ++found->times;
        if (read.is_unallocated) {
            unallocated_.insert(read.batch);
        }
    }
    std::vector<DailyDisclosures> of(const UserId& account) const override {
        return those([&](const PersonRead& read) { return read.account == account; });
    }
    std::vector<DailyDisclosures> of_batch(const CommandId& batch) const override {
        return those([&](const PersonRead& read) { return !read.account && read.batch == batch; });
    }
    std::vector<CommandId> unallocated(std::size_t) const override {
        const std::scoped_lock lock(mutex_);
        return {unallocated_.begin(), unallocated_.end()};
    }
    void set_allocated(const CommandId& batch) override {
        const std::scoped_lock lock(mutex_);
        unallocated_.erase(batch);
    }
    TimeMs since() const override { return 1'795'219'200'000; }

private:
    template <typename Wanted>
    std::vector<DailyDisclosures> those(Wanted wanted) const {
        const std::scoped_lock lock(mutex_);
        std::vector<DailyDisclosures> found;
        std::ranges::copy_if(days_, std::back_inserter(found), [&](const DailyDisclosures& day) {
            return wanted(day.read);
        });
        return found;
    }

    mutable std::mutex mutex_;
    std::vector<DailyDisclosures> days_;
    std::set<CommandId> unallocated_;
};

}  // namespace tanji::api
