// Transactions over the store. State buffers a write set in a hash table on top of a reader, and
// reads its own writes. A block has one State, which also caches what it reads, as bytes and as
// decoded objects. Each command runs inside a savepoint, which an undo log rolls back. A trial run
// puts a second State on top: absorb() and write_to() commit a State, and dropping it rolls back.
// No result depends on hash order or on what is cached. Also here: scans that merge changes with
// the rows below, and typed access to rows.

#pragma once

#include "ledger/base/archive.h"
#include "ledger/base/ids.h"
#include "ledger/state/store/schema.h"
#include "ledger/state/store/store.h"
#include "ledger/state/store/tag_rows.h"

#include <cassert>
#include <cstddef>
#include <cstdint>
#include <functional>
#include <memory>
#include <optional>
#include <string>
#include <utility>
#include <vector>

namespace tanji::ledger {

enum class Direction : std::uint8_t { ascending, descending };

// Returns the next change of a range. What it points to stays until the next call.
using NextChange = std::function<std::optional<ChangedRow>()>;

// A hash for tables in memory. Users choose parts of keys, so it has a random secret in each
// process, against hash flooding.
std::uint32_t hash_of_key(ByteView key);

// Visits the keys in [from, until) as if the changes had been written to `below`. REQUIRES: `next`
// returns changes in that range and direction, one for each key.
void scan_merged(
    const Reader& below,
    const NextChange& next,
    ByteView from,
    ByteView until,
    Direction direction,
    const Reader::Visit& visit
);

class State : public Reader {
public:
    // Holds what a full block of sales or a batch of 10,000 accounts reads.
    static constexpr std::size_t block_cache_bytes = 16 << 20;

    // Keeps the reference. The reader must stay as it is. With a cache, reads change the table, so
    // only one thread may use the state.
    explicit State(const Reader& below, std::size_t cache_bytes = 0);
    ~State() override;
    // To put a state on top of another one, pass the lower one as a Reader. Copying is deleted
    // because it would apply the same changes twice.
    State(const State&) = delete;
    State& operator=(const State&) = delete;

    std::optional<Bytes> get(ByteView key) const override;
    RowObject object(ByteView key, const RowCodec& codec) const override;
    TagValues tags(std::span<const Tag> wanted) const override;
    // REQUIRES: `visit` does not change this state.
    void scan(ByteView from, ByteView until, const Visit& visit) const override;
    void scan_reverse(ByteView from, ByteView until, const Visit& visit) const override;

    void put(ByteView key, Bytes value);
    void put_object(ByteView key, RowObject object, const RowCodec& codec);
    void erase(ByteView key);
    // Puts the row of a deduplication tag unless the changes since the savepoint have one with a
    // value. Returns that value.
    std::optional<TagValue> put_new_tag(const Tag& tag, const TagValue& value) {
        return tags_.put_new(tag, value);
    }

    // Each savepoint ends with release(), which keeps the changes since, or with roll_back().
    // Savepoints do not nest, and none may be open in a state that is written or absorbed.
    void savepoint();
    void release();
    void roll_back();

    // The changed rows whose keys begin with `prefix`, except those of deduplication tags. Their
    // order is deterministic, but not that of the keys. Valid until the next change.
    std::vector<ChangedRow> changes(ByteView prefix) const;
    // The row as the reader below has it.
    std::optional<Bytes> old_value(ByteView key) const;
    void write_to(Store& store) const { store.write_with_tags(changes({}), tags_); }
    // Adds the changes of a state that was on top of this one.
    void absorb(State&& above);

private:
    class Table;

    void set(ByteView key, std::optional<Bytes> value);
    void scan(ByteView from, ByteView until, Direction direction, const Visit& visit) const;

    const Reader& below_;
    std::unique_ptr<Table> table_;
    TagRows tags_;
    TagRows earlier_tags_;  // those from before the open savepoint
};

// Decodes a value that this program stored. It asserts, because the store checks its checksums and
// so cannot return anything else.
template <typename Value>
Value decoded(ByteView bytes) {
    Value value;
    const bool whole = decode(bytes, value);
    assert(whole);
    (void)whole;
    return value;
}

template <typename Value>
std::optional<Value> load(const Reader& reader, ByteView key) {
    const auto bytes = reader.get(key);
    return bytes ? std::optional(decoded<Value>(*bytes)) : std::nullopt;
}

template <typename Value>
void save(State& state, ByteView key, const Value& value) {
    state.put(key, encode(value));
}

// --- Rows that a block uses many times. Its State decodes and encodes them once. ---

template <typename Value>
inline constexpr RowCodec codec_of = {
    .decode = [](ByteView bytes) -> RowObject {
        return std::make_shared<Value>(decoded<Value>(bytes));
    },
    .encode = [](const void* object) { return encode(*static_cast<const Value*>(object)); },
};

// Null if there is no such row. Later writes do not change the object.
template <typename Value>
std::shared_ptr<const Value> load_object(const Reader& reader, ByteView key) {
    return std::static_pointer_cast<const Value>(reader.object(key, codec_of<Value>));
}

template <typename Value>
std::optional<Value> copy_object(const Reader& reader, ByteView key) {
    const auto object = load_object<Value>(reader, key);
    return object ? std::optional(*object) : std::nullopt;
}

// REQUIRES: the encoding keeps every field, because later commands get this very object.
template <typename Value>
void save_object(State& state, ByteView key, Value value) {
    state.put_object(key, std::make_shared<Value>(std::move(value)), codec_of<Value>);
}

// --- Rows whose keys begin with a prefix, in key order ---

// Calls `visit` with the rest of each key and the row.
template <typename Row, typename Visit>
void for_each_row(const Reader& reader, ByteView prefix, const Visit& visit) {
    reader.scan(prefix, schema::end_of(prefix), [&](ByteView key, ByteView value) {
        visit(key.substr(prefix.size()), decoded<Row>(value));
        return true;
    });
}

template <typename Row>
std::vector<Row> all_rows(const Reader& reader, ByteView prefix) {
    std::vector<Row> rows;
    for_each_row<Row>(reader, prefix, [&](ByteView, Row row) { rows.push_back(std::move(row)); });
    return rows;
}

// The text at the end of a key, without its zero byte.
inline std::string text_at_end(ByteView rest) {
    return std::string(rest.substr(0, rest.size() - 1));
}

// Rows whose keys end with a text, each with that text.
template <typename Row>
std::vector<std::pair<std::string, Row>> named_rows(const Reader& reader, ByteView prefix) {
    std::vector<std::pair<std::string, Row>> rows;
    for_each_row<Row>(reader, prefix, [&](ByteView rest, Row row) {
        rows.emplace_back(text_at_end(rest), std::move(row));
    });
    return rows;
}

// Rows whose keys end with a number, each with that number.
template <typename Row, typename Number = std::uint64_t>
std::vector<std::pair<Number, Row>> numbered_rows(const Reader& reader, ByteView prefix) {
    std::vector<std::pair<Number, Row>> rows;
    for_each_row<Row>(reader, prefix, [&](ByteView rest, Row row) {
        rows.emplace_back(static_cast<Number>(read_u64(rest)), std::move(row));
    });
    return rows;
}

// The smallest key above `key`.
inline Bytes above(Bytes key) {
    key.push_back('\0');
    return key;
}

// Up to `limit` rows whose keys end with a command id above `after`, and for which `wanted` returns
// true.
template <typename Row, typename Wanted>
std::vector<std::pair<CommandId, Row>> rows_by_id(
    const Reader& reader,
    ByteView prefix,
    const std::optional<CommandId>& after,
    std::size_t limit,
    const Wanted& wanted
) {
    std::vector<std::pair<CommandId, Row>> rows;
    const Bytes from = after ? above(Bytes(prefix) + Bytes(after->view())) : Bytes(prefix);
    reader.scan(from, schema::end_of(prefix), [&](ByteView key, ByteView value) {
        const auto id = *CommandId::from(key.substr(prefix.size()));
        auto row = decoded<Row>(value);
        if (wanted(id, row)) {
            rows.emplace_back(id, std::move(row));
        }
        return rows.size() < limit;
    });
    return rows;
}

}  // namespace tanji::ledger
