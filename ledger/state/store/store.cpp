#include "ledger/state/store/store.h"

#include "ledger/state/store/schema.h"
#include "ledger/state/store/tag_expiry.h"
#include "ledger/state/store/tag_rows.h"

#include <utility>

namespace tanji::ledger {
namespace {

using Values = std::map<Bytes, Bytes, std::less<>>;

class MemoryReader : public Reader {
public:
    explicit MemoryReader(std::shared_ptr<const Values> values) : values_(std::move(values)) {}

    std::optional<Bytes> get(ByteView key) const override {
        const auto found = values_->find(key);
        if (found == values_->end() ||
            (TagRows::tag_of(key) && is_row_expired(key, found->second, horizon_cursor(*this)))) {
            return std::nullopt;
        }
        return found->second;
    }

    void scan(ByteView from, ByteView until, const Visit& visit) const override {
        if (!until.empty() && until <= from) {
            return;
        }
        const Visit live = filtered(from, until, visit);
        const auto end = until.empty() ? values_->end() : values_->lower_bound(until);
        for (auto at = values_->lower_bound(from); at != end && live(at->first, at->second);) {
            ++at;
        }
    }

    void scan_reverse(ByteView from, ByteView until, const Visit& visit) const override {
        if (!until.empty() && until <= from) {
            return;
        }
        const Visit live = filtered(from, until, visit);
        const auto begin = values_->lower_bound(from);
        auto at = until.empty() ? values_->end() : values_->lower_bound(until);
        while (at != begin) {
            --at;
            if (!live(at->first, at->second)) {
                return;
            }
        }
    }

private:
    Visit filtered(ByteView from, ByteView until, const Visit& visit) const {
        return skipping_expired(
            visit, TagRows::has_keys_in(from, until) ? horizon_cursor(*this) : 0
        );
    }

    std::shared_ptr<const Values> values_;
};

// Copy-on-write: copies the whole map when a snapshot of it is still in use. That is simple, and
// fast enough for small stores.
class MemoryStore : public Store {
public:
    std::optional<Bytes> get(ByteView key) const override { return reader().get(key); }
    void scan(ByteView from, ByteView until, const Visit& visit) const override {
        reader().scan(from, until, visit);
    }
    void scan_reverse(ByteView from, ByteView until, const Visit& visit) const override {
        reader().scan_reverse(from, until, visit);
    }

    void write(const Changes& changes) override {
        if (values_.use_count() > 1) {
            values_ = std::make_shared<Values>(*values_);
        }
        for (const auto& [key, value] : changes) {
            if (value) {
                values_->insert_or_assign(key, *value);
            } else {
                values_->erase(key);
            }
        }
    }

    std::unique_ptr<const Reader> snapshot() const override {
        return std::make_unique<MemoryReader>(values_);
    }

    void flush() override {}

private:
    MemoryReader reader() const { return MemoryReader(values_); }

    std::shared_ptr<Values> values_ = std::make_shared<Values>();
};

}  // namespace

std::vector<ChangedRow> changed_rows(const Changes& changes) {
    std::vector<ChangedRow> rows;
    rows.reserve(changes.size());
    for (const auto& [key, value] : changes) {
        rows.push_back({.key = key, .value = value});
    }
    return rows;
}

RowObject Reader::object(ByteView key, const RowCodec& codec) const {
    const auto bytes = get(key);
    return bytes ? codec.decode(*bytes) : nullptr;
}

TagValues Reader::tags(std::span<const Tag> wanted) const {
    TagValues values;
    values.reserve(wanted.size());
    for (const Tag& tag : wanted) {
        const auto value = get(schema::event(tag));
        values.push_back(value ? TagValue::from(*value) : std::nullopt);
    }
    return values;
}

void Store::write_with_tags(std::span<const ChangedRow> changes, const TagRows& tags) {
    Changes all;
    for (const auto& [key, value] : changes) {
        all.emplace(key, value);
    }
    tags.add_to(all, {}, {});
    write(all);
}

std::unique_ptr<Store> make_memory_store() {
    return std::make_unique<MemoryStore>();
}

}  // namespace tanji::ledger
