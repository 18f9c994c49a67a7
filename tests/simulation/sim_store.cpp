#include "tests/simulation/sim_store.h"

#include "ledger/state/store/schema.h"
#include "ledger/state/store/tag_expiry.h"

#include <cassert>
#include <utility>

namespace tanji::simulation {
namespace {

constexpr long own_users = 2;  // the store and its own reader

void put(SimStore::Values& values, const ledger::Changes& changes) {
    for (const auto& [key, value] : changes) {
        if (value) {
            values.insert_or_assign(key, *value);
        } else {
            values.erase(key);
        }
    }
}

}  // namespace

std::optional<Bytes> SimRows::get(ByteView key) const {
    const auto found = values_->find(key);
    return found != values_->end() ? std::optional(found->second) : std::nullopt;
}

void SimRows::scan(ByteView from, ByteView until, const Visit& visit) const {
    if (!until.empty() && until <= from) {
        return;
    }
    const auto end = until.empty() ? values_->end() : values_->lower_bound(until);
    for (auto at = values_->lower_bound(from); at != end && visit(at->first, at->second);) {
        ++at;
    }
}

void SimRows::scan_reverse(ByteView from, ByteView until, const Visit& visit) const {
    if (!until.empty() && until <= from) {
        return;
    }
    const auto begin = values_->lower_bound(from);
    auto at = until.empty() ? values_->end() : values_->lower_bound(until);
    while (at != begin) {
        --at;
        if (!visit(at->first, at->second)) {
            return;
        }
    }
}

SimStore::Values& SimStore::own_values() {
    if (values_.use_count() > own_users) {
        values_ = std::make_shared<Values>(*values_);
        rows_ = SimRows(values_);
    }
    return *values_;
}

void SimStore::write(const ledger::Changes& changes) {
    ledger::Changes& replaced = unflushed_.emplace_back();
    for (const auto& [key, value] : changes) {
        replaced.emplace(key, get(key));
    }
    put(own_values(), changes);
    // The real stores only hide expired tags. Deleting them has to give the same results.
    if (const LeafIndex cursor = ledger::horizon_cursor(*this); cursor > 0) {
        const ByteView tags = ledger::schema::all_events;
        ledger::Changes expired;
        scan(tags, ledger::schema::end_of(tags), [&](ByteView key, ByteView value) {
            if (ledger::is_tag_expired(value, cursor)) {
                expired.emplace(key, std::nullopt);
                replaced.emplace(key, Bytes(value));
            }
            return true;
        });
        put(own_values(), expired);
    }
}

void SimStore::lose(std::size_t count) {
    assert(count <= unflushed_.size());
    for (; count > 0; --count) {
        put(own_values(), unflushed_.back());
        unflushed_.pop_back();
    }
}

void SimStore::replace(Values values) {
    own_values() = std::move(values);
    unflushed_.clear();
}

}  // namespace tanji::simulation
