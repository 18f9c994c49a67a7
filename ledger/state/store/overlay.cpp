#include "ledger/state/store/overlay.h"

#include "ledger/base/crypto.h"

#include <algorithm>
#include <array>
#include <cstring>
#include <deque>
#include <map>
#include <memory_resource>

namespace tanji::ledger {

// NH, the universal hash of RFC 4418, with 64-bit words. Each 16 bytes have their own secret. The
// last product adds the length and mixes the sum, because linear probing needs more than
// universality.
std::uint32_t hash_of_key(ByteView key) {
    using Words = std::array<std::uint64_t, 2>;
    constexpr std::size_t bytes_max = 256;
    // It has no destructor, because other threads may still read while the process exits.
    using Secret = FixedBytes<struct KeySecretTag, bytes_max + sizeof(Words)>;
    static const Secret secret = *Secret::from(random_bytes(Secret::length));
    if (key.size() > bytes_max) {
        return read_u32(short_hash(*Hash::from(secret.view().substr(0, Hash::length)), key).view());
    }
    const auto product = [](const Words& words, std::size_t at) {
        Words added{};
        std::memcpy(added.data(), secret.bytes.data() + at, sizeof(Words));
        return __uint128_t{words[0] + added[0]} * (words[1] + added[1]);
    };
    __uint128_t sum = 0;
    for (std::size_t at = 0; at < key.size(); at += sizeof(Words)) {
        Words words{};
        if (key.size() < sizeof(Words)) {
            std::memcpy(words.data(), key.data(), key.size());
        } else {  // the last piece overlaps the one before it
            std::memcpy(
                words.data(), &key[std::min(at, key.size() - sizeof(Words))], sizeof(Words)
            );
        }
        sum += product(words, at);
    }
    sum = product(
        {static_cast<std::uint64_t>(sum >> 64), static_cast<std::uint64_t>(sum) + key.size()},
        bytes_max
    );
    return static_cast<std::uint32_t>((sum >> 64) ^ (sum >> 32));
}

// Open addressing with linear probing, over rows that never move. Most kinds of rows (first bytes
// of keys) are never scanned, so changed rows enter the ordered index only when a scan needs them.
class State::Table {
public:
    // Bytes, an object, or both. A changed row with neither is deleted.
    struct Value {
        std::optional<Bytes> bytes = {};
        RowObject object = {};
        const RowCodec* codec = nullptr;
    };
    struct Row {
        ByteView key;
        std::optional<ByteView> old = {};  // what the reader below has, if `is_cached`
        Value value = {};
        std::uint32_t savepoint = 0;  // the last one in which it changed
        bool is_cached = false;
        bool is_changed = false;

        std::optional<ByteView> bytes() {
            if (is_changed && value.object && !value.bytes) {
                value.bytes = value.codec->encode(value.object.get());
            }
            return is_changed ? std::optional<ByteView>(value.bytes) : old;
        }
    };

    explicit Table(std::size_t cache_bytes) : has_cache_(cache_bytes > 0), room_(cache_bytes) {}

    bool has_cache() const { return has_cache_; }
    const Row* find(ByteView key) { return slot_of(key, hash_of_key(key)).row; }

    // The changed or cached row. If it does not fit into the cache, null with the value in `read`.
    Row* fetch(ByteView key, const Reader& below, std::optional<Bytes>& read) {
        const std::uint32_t hash = hash_of_key(key);
        if (Row* row = slot_of(key, hash).row;
            row != nullptr && (row->is_changed || row->is_cached)) {
            return row;
        }
        read = below.get(key);
        const std::size_t bytes = sizeof(Row) + key.size() + (read ? read->size() : 0);
        if (bytes > std::min(room_, row_bytes_max)) {
            return nullptr;
        }
        room_ -= bytes;
        Row& row = insert(key, hash);
        row.old = read ? std::optional(copy(*read)) : std::nullopt;
        row.is_cached = true;
        return &row;
    }

    void set(ByteView key, Value&& value) {
        Row& row = insert(key, hash_of_key(key));
        if (!row.is_changed) {
            Kind& kind = kinds_[kind_of(key)];
            kind.changed.push_back(&row);
            if (is_open_) {
                added_.push_back(&kind);
            }
            if (!has_cache_) {  // several threads may scan
                index(kind);
            }
        } else if (is_open_ && row.savepoint != savepoint_) {
            replaced_.emplace_back(&row, std::move(row.value));
        }
        row.value = std::move(value);
        row.savepoint = savepoint_;
        row.is_changed = true;
    }

    void savepoint() {
        assert(!is_open_);
        is_open_ = true;
        ++savepoint_;
    }
    void release() {
        is_open_ = false;
        added_.clear();
        replaced_.clear();
    }
    void roll_back() {
        for (auto& [row, value] : replaced_) {
            row->value = std::move(value);
        }
        for (Kind* kind : added_) {
            Row& row = *kind->changed.back();
            row.value = {};
            row.is_changed = false;
            ordered_.erase(row.key);
            kind->changed.pop_back();
            kind->indexed = std::min(kind->indexed, kind->changed.size());
        }
        release();
    }

    std::vector<ChangedRow> changes(ByteView prefix) {
        std::vector<ChangedRow> rows;
        for (const Kind& kind : kinds_in(prefix, prefix)) {
            for (Row* row : kind.changed) {
                if (row->key.starts_with(prefix)) {
                    rows.push_back({.key = row->key, .value = row->bytes()});
                }
            }
        }
        return rows;
    }

    // REQUIRES: the range is not empty.
    NextChange walk(ByteView from, ByteView until, Direction direction) {
        for (Kind& kind : kinds_in(from, until)) {
            index(kind);
        }
        // A nested scan can index other kinds meanwhile, so keys end the walk, not an iterator.
        const bool ascends = direction == Direction::ascending;
        auto at = !ascends && until.empty() ? ordered_.end()
                                            : ordered_.lower_bound(ascends ? from : until);
        return [=, this]() mutable -> std::optional<ChangedRow> {
            if (at == (ascends ? ordered_.end() : ordered_.begin())) {
                return std::nullopt;
            }
            const auto& [key, row] = ascends ? *at++ : *--at;
            const bool is_inside = ascends ? until.empty() || key < until : key >= from;
            return is_inside ? std::optional(ChangedRow{key, row->bytes()}) : std::nullopt;
        };
    }

private:
    static constexpr std::size_t row_bytes_max = 16 << 10;  // larger rows are seldom read twice

    struct Slot {
        Row* row = nullptr;
        std::uint32_t hash = 0;
    };
    struct Kind {
        std::vector<Row*> changed;  // in the order of their first change
        std::size_t indexed = 0;    // how many of them are in `ordered_`
    };

    static std::size_t kind_of(ByteView key) {
        return key.empty() ? 0 : static_cast<std::uint8_t>(key.front());
    }
    // An empty `last` means the end of the store.
    std::span<Kind> kinds_in(ByteView first, ByteView last) {
        return std::span(kinds_)
            .first(last.empty() ? kinds_.size() : kind_of(last) + 1)
            .subspan(kind_of(first));
    }
    void index(Kind& kind) {
        for (; kind.indexed < kind.changed.size(); ++kind.indexed) {
            ordered_.emplace(kind.changed[kind.indexed]->key, kind.changed[kind.indexed]);
        }
    }

    ByteView copy(ByteView bytes) {
        auto* const to = static_cast<char*>(arena_.allocate(bytes.size(), 1));
        return {to, bytes.copy(to, bytes.size())};
    }

    // The slot of the key, or the free one where it belongs. The key is read only if hashes match.
    Slot& slot_of(const ByteView& key, std::uint32_t hash) {
        for (std::size_t at = hash;; ++at) {
            Slot& slot = slots_[at & (slots_.size() - 1)];
            if (slot.row == nullptr || (slot.hash == hash && slot.row->key == key)) {
                return slot;
            }
        }
    }
    Row& insert(ByteView key, std::uint32_t hash) {
        if (3 * rows_.size() >= 2 * slots_.size()) {
            for (const Slot& slot : std::exchange(slots_, std::vector<Slot>(2 * slots_.size()))) {
                if (slot.row != nullptr) {
                    slot_of(slot.row->key, slot.hash) = slot;
                }
            }
        }
        Slot& slot = slot_of(key, hash);
        if (slot.row == nullptr) {
            slot = {.row = &rows_.emplace_back(Row{.key = copy(key)}), .hash = hash};
        }
        return *slot.row;
    }

    const bool has_cache_;
    std::size_t room_;  // bytes left for cached rows
    std::pmr::monotonic_buffer_resource arena_;
    std::pmr::deque<Row> rows_{&arena_};
    std::vector<Slot> slots_ = std::vector<Slot>(128);  // the number is a power of 2
    std::array<Kind, 256> kinds_;
    std::map<ByteView, Row*, KeyComparator> ordered_;

    // The undo log has one entry for each row that changed in the open savepoint.
    bool is_open_ = false;
    std::uint32_t savepoint_ = 0;
    std::vector<Kind*> added_;
    std::vector<std::pair<Row*, Value>> replaced_;
};

State::State(const Reader& below, std::size_t cache_bytes)
    : below_(below),
      table_(std::make_unique<Table>(cache_bytes)) {}

State::~State() = default;

std::optional<Bytes> State::get(ByteView key) const {
    if (const auto tag =
            key.starts_with(schema::all_events) ? TagRows::tag_of(key) : std::nullopt) {
        const TagRows::Row* row = tags_.find(*tag);
        row = row != nullptr ? row : earlier_tags_.find(*tag);
        return row != nullptr ? row->bytes() : below_.get(key);
    }
    std::optional<Bytes> read;
    if (Table::Row* row = table_->fetch(key, below_, read); row != nullptr && !read) {
        read = row->bytes();
    }
    return read;
}

RowObject State::object(ByteView key, const RowCodec& codec) const {
    if (!table_->has_cache() || key.starts_with(schema::all_events)) {
        return Reader::object(key, codec);
    }
    std::optional<Bytes> read;
    Table::Row* row = table_->fetch(key, below_, read);
    if (row == nullptr) {
        return read ? codec.decode(*read) : nullptr;
    }
    if (row->value.codec != &codec) {
        const auto bytes = row->bytes();
        row->value.object = bytes ? codec.decode(*bytes) : nullptr;
        row->value.codec = &codec;
    }
    return row->value.object;
}

std::optional<Bytes> State::old_value(ByteView key) const {
    const Table::Row* row = table_->find(key);
    return row != nullptr && row->is_cached ? std::optional<Bytes>(row->old) : below_.get(key);
}

TagValues State::tags(std::span<const Tag> wanted) const {
    TagValues values = below_.tags(wanted);
    for (const TagRows* rows : {&earlier_tags_, &tags_}) {
        rows->find_all(wanted, 0, [&](std::size_t index, const TagRows::Row& row) {
            values[index] = row.value;
        });
    }
    return values;
}

void State::put(ByteView key, Bytes value) {
    set(key, std::move(value));
}

void State::put_object(ByteView key, RowObject object, const RowCodec& codec) {
    if (!table_->has_cache() || key.starts_with(schema::all_events)) {
        set(key, codec.encode(object.get()));
    } else {
        table_->set(key, {.object = std::move(object), .codec = &codec});
    }
}

void State::erase(ByteView key) {
    set(key, std::nullopt);
}

void State::set(ByteView key, std::optional<Bytes> value) {
    if (const auto tag =
            key.starts_with(schema::all_events) ? TagRows::tag_of(key) : std::nullopt) {
        tags_.put(*tag, value);
    } else {
        table_->set(key, {.bytes = std::move(value)});
    }
}

void State::savepoint() {
    table_->savepoint();
    earlier_tags_ = std::exchange(tags_, {});
}

void State::release() {
    table_->release();
    if (!earlier_tags_.rows().empty()) {
        earlier_tags_.put_all(tags_);
        tags_ = std::exchange(earlier_tags_, {});
    }
}

void State::roll_back() {
    table_->roll_back();
    tags_ = std::exchange(earlier_tags_, {});
}

std::vector<ChangedRow> State::changes(ByteView prefix) const {
    return table_->changes(prefix);
}

void State::absorb(State&& above) {
    tags_.put_all(above.tags_);
    for (const auto& [key, value] : above.changes({})) {
        set(key, std::optional<Bytes>(value));
    }
}

void State::scan(ByteView from, ByteView until, const Visit& visit) const {
    scan(from, until, Direction::ascending, visit);
}

void State::scan_reverse(ByteView from, ByteView until, const Visit& visit) const {
    scan(from, until, Direction::descending, visit);
}

void State::scan(ByteView from, ByteView until, Direction direction, const Visit& visit) const {
    if (!until.empty() && until <= from) {
        return;
    }
    // Tags are seldom scanned. They then become ordinary rows of a layer in between.
    Changes tags;
    if (TagRows::has_keys_in(from, until)) {
        earlier_tags_.add_to(tags, from, until);
        tags_.add_to(tags, from, until);
    }
    const auto between = tags.empty() ? nullptr : std::make_unique<State>(below_);
    for (auto& [key, value] : tags) {
        between->table_->set(key, {.bytes = std::move(value)});
    }
    const Reader* below = between ? between.get() : &below_;
    scan_merged(*below, table_->walk(from, until, direction), from, until, direction, visit);
}

// Reads two ordered sequences side by side. A changed key hides the one below it.
void scan_merged(
    const Reader& below,
    const NextChange& next,
    ByteView from,
    ByteView until,
    Direction direction,
    const Reader::Visit& visit
) {
    if (!until.empty() && until <= from) {
        return;
    }
    const bool ascending = direction == Direction::ascending;
    std::optional<ChangedRow> change = next();
    bool wanted = true;
    const auto visit_change = [&] {
        wanted = !change->value || visit(change->key, *change->value);
        change = next();
    };
    const Reader::Visit visit_below = [&](ByteView key, ByteView value) {
        while (wanted && change && (ascending ? change->key < key : change->key > key)) {
            visit_change();
        }
        if (wanted && change && change->key == key) {
            visit_change();
        } else if (wanted) {
            wanted = visit(key, value);
        }
        return wanted;
    };
    if (ascending) {
        below.scan(from, until, visit_below);
    } else {
        below.scan_reverse(from, until, visit_below);
    }
    while (wanted && change) {
        visit_change();
    }
}

}  // namespace tanji::ledger
