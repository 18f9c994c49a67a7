// The interface of the ordered key-value store under the state machine: point lookups, range scans,
// atomic write batches and snapshots. Writes are durable only after flush(); a crash leaves a
// prefix of them. The store in memory is here, and the one on disk in
// ledger/state/rocks/rocks_store.h.

#pragma once

#include "ledger/base/bytes.h"
#include "ledger/base/ids.h"

#include <functional>
#include <map>
#include <memory>
#include <optional>
#include <span>
#include <vector>

namespace tanji::ledger {

// Orders keys as unsigned bytes. The first byte says the kind of a row, so it mostly decides.
struct KeyComparator {
    using is_transparent = void;  // NOLINT(readability-identifier-naming): std::map demands it

    bool operator()(ByteView a, ByteView b) const {
        if (a.empty() || b.empty() || a.front() == b.front()) {
            return a < b;
        }
        return static_cast<std::uint8_t>(a.front()) < static_cast<std::uint8_t>(b.front());
    }
};

// The changes of one write: each key with its new value, or with nothing if it is deleted.
using Changes = std::map<Bytes, std::optional<Bytes>, KeyComparator>;

struct ChangedRow {
    ByteView key;
    std::optional<ByteView> value;  // nothing if the key was deleted
};
// The result points into `changes`.
std::vector<ChangedRow> changed_rows(const Changes& changes);

// A decoded row, and the conversions of its type. The codec's address identifies the type.
using RowObject = std::shared_ptr<const void>;
struct RowCodec {
    RowObject (*decode)(ByteView bytes);
    Bytes (*encode)(const void* object);
};

// The value of a deduplication tag's row (schema::event).
using TagValue = FixedBytes<struct TagValueTag, 12>;
using TagValues = std::vector<std::optional<TagValue>>;

// Reads the state at one moment. Any thread may use a reader. A reader from `snapshot` does not see
// later writes.
class Reader {
public:
    virtual ~Reader() = default;

    virtual std::optional<Bytes> get(ByteView key) const = 0;
    // The decoded row, or null. A reader may keep it for later calls.
    virtual RowObject object(ByteView key, const RowCodec& codec) const;
    // The rows of many deduplication tags, in the same order. Cheaper than one by one.
    virtual TagValues tags(std::span<const Tag> wanted) const;

    // Visits the keys in [from, until) until `visit` returns false: scan in ascending order,
    // scan_reverse in descending order. An empty `until` means the end of the store.
    using Visit = std::function<bool(ByteView key, ByteView value)>;
    virtual void scan(ByteView from, ByteView until, const Visit& visit) const = 0;
    virtual void scan_reverse(ByteView from, ByteView until, const Visit& visit) const = 0;
};

class TagRows;

// The store that the ledger needs. Keys are compared as unsigned bytes.
class Store : public Reader {
public:
    // Writes all changes or none, even in a crash. Writes since the last flush() can be lost in a
    // crash, but only the newest ones, never one from the middle. A disk error ends the process,
    // because the content of the store is then unknown.
    virtual void write(const Changes& changes) = 0;
    // The same in one write with rows of deduplication tags, of which a batch has thousands.
    // `changes` has each key once, in any order.
    virtual void write_with_tags(std::span<const ChangedRow> changes, const TagRows& tags);

    virtual std::unique_ptr<const Reader> snapshot() const = 0;

    // Returns when everything written so far is on disk.
    virtual void flush() = 0;
};

// A store in memory, for tests, the simulator, audits and dry runs.
std::unique_ptr<Store> make_memory_store();

}  // namespace tanji::ledger
