#include "ledger/history/horizon.h"

#include "ledger/carbon/activities/figures.h"
#include "ledger/carbon/credits/book.h"
#include "ledger/carbon/parties/scheme.h"
#include "ledger/erasure/erasure.h"
#include "ledger/history/sales_pruning.h"
#include "ledger/log/leaf.h"
#include "ledger/older_rules/grams_at_upgrade.h"
#include "ledger/state/store/rows.h"

#include <algorithm>
#include <cassert>
#include <utility>

namespace tanji::ledger {
namespace {

// The budget of a block, in rows: about a millisecond of work.
constexpr std::size_t pruned_rows_per_block = 80;
constexpr std::size_t rows_per_allocation = 3;
constexpr std::size_t leaf_bytes_per_row = 256;
constexpr TimeMs pruning_idle_min_ms = 60 * ms_per_s;

// Where the sweep resumes.
struct PruningProgress {
    // Of the leaf before the cursor: its remaining lines, and its block.
    std::uint64_t lines = 0;
    BlockIndex leaf_block = 0;
    bool keeps_block = false;   // a genesis block, or one with a batch
    BlockIndex next_block = 1;  // the first whose row was neither deleted nor kept
    // The batch in progress, and its remaining allocations with and without a text.
    CommandId batch;
    std::uint64_t allocations = 0;
    std::uint64_t unlisted = 0;
    Bytes next_batch;  // the first key of the queue, so that no scan meets tombstones
    // Intervals and cap windows before this year are deleted, up to `year_key` if that is not
    // empty.
    std::int64_t year = 0;
    Bytes year_key;

    TimeMs next_batch_at() const {
        const std::size_t prefix = schema::all_batches_to_prune().size();
        return next_batch.empty() ? time_never
                                  : static_cast<TimeMs>(read_u64(next_batch.substr(prefix)));
    }

    template <typename Archive>
    void serialize(Archive& archive) {
        archive(lines, leaf_block, keeps_block, next_block);
        archive(batch, allocations, unlisted, text(next_batch), year, text(year_key));
    }
};

// Erasure finds retirements by their lines, and signed sums find payments of obligations.
bool keeps_lines(const Leaf& leaf) {
    return leaf.effects.retirement || leaf.type == "credit.cancel" ||
           leaf.type.starts_with("proposal.");
}

Bytes later_flags_of(const StoredResults& results) {
    Bytes flags;
    for (const StoredResult& result : results.records) {
        flags.push_back(static_cast<char>(result.later));
    }
    return flags.find_first_not_of('\0') == Bytes::npos ? Bytes() : flags;
}

void add_to_lifetime(
    State& state, const std::string& account, const BatchRow& batch, const AllocationRow& given
) {
    const auto erasure = find_erasure(state, account);
    if ((erasure && erasure->leaf > batch.leaves[1]) || batch.is_grant ||
        (given.grams == 0 && given.points == 0)) {
        return;
    }
    const auto year =
        static_cast<std::uint16_t>(std::stoi(part_of(batch.credit_class, ClassPart::year)));
    Lifetime lifetime = lifetime_of(state, account);
    auto total = std::ranges::find_if(lifetime.totals, [&](const LifetimeTotal& each) {
        return each.year == year && each.scheme == batch.scheme;
    });
    if (total == lifetime.totals.end()) {
        total = lifetime.totals.insert(total, {.scheme = batch.scheme, .year = year});
    }
    // Several classes or programmes could exceed an amount together.
    total->grams += std::min(given.grams, amount_max - total->grams);
    total->points += std::min(given.points, amount_max - total->points);
    save(state, schema::lifetime(account), lifetime);
}

class HistoryPruner {
public:
    explicit HistoryPruner(const Execution& execution)
        : state_(execution.state),
          now_(execution.now),
          size_(execution.leaf),
          horizon_(horizon_of(state_)),
          progress_(load<PruningProgress>(state_, schema::pruning()).value_or(PruningProgress{})) {}

    // Returns when the sweep is due again.
    TimeMs run() {
        while (left_ > 0 && (prune_lines() || prune_blocks() || pass_leaf() ||
                             prune_allocations() || begin_batch() || prune_old_years())) {
        }
        save(state_, schema::horizon(), horizon_);
        save(state_, schema::pruning(), progress_);
        if (left_ == 0) {
            return now_ + pruning_pause_ms;
        }
        // A daily run notices new leaves and decisions, so no command has to move the timer.
        const TimeMs decision = horizon_.next_from > now_ ? horizon_.next_from : time_never;
        const TimeMs next = std::min({next_leaf_at_, progress_.next_batch_at(), decision});
        return std::clamp(next, now_ + pruning_idle_min_ms, now_ + ms_per_day);
    }

private:
    // Each of these steps returns whether it had anything to do.
    bool pass_leaf();
    bool prune_lines();
    bool prune_blocks();
    bool begin_batch();
    bool prune_allocations();
    bool prune_old_years();

    void spend(std::size_t rows) { left_ -= std::min(left_, rows); }
    Leaf leaf_at(LeafIndex index);
    void enqueue(const CommandId& batch, TimeMs at);
    CommandId dequeue();
    TimeMs prunable_at(const BatchRow& batch) const;
    std::vector<UserId> pop_accounts(const BatchRow& batch, PrunedBatch& pruned);
    bool is_of_old_year(ByteView key, ByteView value) const;

    State& state_;
    TimeMs now_;
    TreeSize size_;
    Horizon horizon_;
    PruningProgress progress_;
    std::size_t left_ = pruned_rows_per_block;
    TimeMs next_leaf_at_ = time_never;  // set once the leaf at the cursor proved too young
};

Leaf HistoryPruner::leaf_at(LeafIndex index) {
    const Bytes text = state_.get(schema::leaf(index)).value_or("");
    // Less than the budget, or one long leaf at the cursor would keep the sweep busy for ever.
    spend(std::min(1 + text.size() / leaf_bytes_per_row, pruned_rows_per_block / 2));
    auto leaf = read_leaf(text);
    assert(leaf.has_value());
    return std::move(*leaf);
}

bool HistoryPruner::pass_leaf() {
    const TimeMs retention = horizon_.days_at(now_) * ms_per_day;
    const LeafIndex index = horizon_.cursor;
    if (retention == 0 || index == size_ || next_leaf_at_ != time_never) {
        return false;
    }
    const Leaf leaf = leaf_at(index);
    if (leaf.time + retention >= now_) {
        next_leaf_at_ = leaf.time + retention + 1;
        return true;
    }
    horizon_.cursor = index + 1;
    horizon_.time = leaf.time;
    progress_.lines = leaf.effects.lines && !keeps_lines(leaf) ? leaf.effects.lines->count : 0;
    progress_.leaf_block = leaf.block;
    if (leaf.effects.conflicts) {
        state_.erase(schema::conflicts(index));
    }
    const bool is_batch = leaf.applied && leaf.type == "activity.submit";
    if (is_batch) {
        enqueue(leaf.id, now_);
    }
    progress_.keeps_block = is_batch || leaf.type.starts_with("ledger.");
    spend(prune_sales(state_, index, leaf, now_));
    return true;
}

// A text and its index rows go in the same block, so that erasure finds every text that is left.
bool HistoryPruner::prune_lines() {
    if (progress_.lines == 0) {
        return false;
    }
    const LeafIndex leaf = horizon_.cursor - 1;
    for (const std::string& text :
         pop_entries(state_, schema::lines(leaf), progress_.lines, left_)) {
        const auto position = static_cast<std::uint32_t>(--progress_.lines);
        const Line line = visible_line(text).value_or(Line{});
        for (const auto& account : {line.from_account, line.to_account}) {
            if (account) {
                state_.erase(schema::history(account->text(), leaf, position));
            }
        }
        spend(1);
    }
    return true;
}

bool HistoryPruner::prune_blocks() {
    if (progress_.next_block < progress_.leaf_block) {
        state_.erase(schema::block(progress_.next_block++));
        spend(1);
        return true;
    }
    if (progress_.keeps_block) {
        progress_.next_block = progress_.leaf_block + 1;
    }
    return false;
}

void HistoryPruner::enqueue(const CommandId& batch, TimeMs at) {
    const Bytes key = schema::batch_to_prune(at, batch);
    state_.put(key, {});
    if (progress_.next_batch.empty() || key < progress_.next_batch) {
        progress_.next_batch = key;
    }
}

CommandId HistoryPruner::dequeue() {
    const Bytes first = std::exchange(progress_.next_batch, {});
    state_.erase(first);
    state_.scan(first, schema::end_of(schema::all_batches_to_prune()), [&](ByteView key, ByteView) {
        progress_.next_batch = key;
        return false;
    });
    return *CommandId::from(first.substr(first.size() - CommandId::length));
}

// A correction counts with its own period, not the inherited one: nodes keep its records that long,
// and need its results to erase from them.
TimeMs HistoryPruner::prunable_at(const BatchRow& batch) const {
    const bool is_behind =
        batch.state != BatchState::submitted && batch.leaves.back() < horizon_.cursor;
    const TimeMs earliest = is_behind ? now_ : now_ + ms_per_day;
    if (batch.issued_at == 0) {
        return earliest;
    }
    const auto scheme = find_scheme(state_, batch.scheme);
    const std::int64_t days = correction_days_at(state_, *scheme, batch.leaves[1]);
    return std::max(earliest, batch.issued_at + days * ms_per_day + 1);
}

bool HistoryPruner::begin_batch() {
    constexpr std::size_t rows_per_batch = 8;
    constexpr std::size_t results_per_row = 64;
    if (progress_.next_batch_at() > now_) {
        return false;
    }
    const CommandId id = dequeue();
    const BatchRow batch = *find_batch(state_, id);
    spend(rows_per_batch);
    if (const TimeMs at = prunable_at(batch); at > now_) {
        enqueue(id, at);
        return true;
    }
    spend(batch.count / results_per_row);
    const PrunedBatch pruned = {.later = later_flags_of(find_results(state_, id))};
    save(state_, schema::pruned_batch(id), pruned);
    state_.erase(schema::results(id));
    state_.erase(schema::drawn_in_corrections(id));
    if (const auto sample = find_batch_sample(state_, id)) {
        save_batch_sample(state_, id, sample->records_root, {});
    }
    if (batch.issued_at != 0) {
        spend(older_rules::save_grams_at_upgrade(state_, id, batch));
        const auto listed = leaf_at(batch.leaves[1]).effects.allocations;
        progress_.batch = id;
        progress_.allocations = listed ? listed->count : 0;
        progress_.unlisted = entries_at(state_, schema::unlisted_accounts(id)).size();
    }
    return true;
}

// Deletes the next texts of the batch, and returns their accounts. Erasure deletes the rows of the
// accounts that it has redacted.
std::vector<UserId> HistoryPruner::pop_accounts(const BatchRow& batch, PrunedBatch& pruned) {
    const bool is_listed = progress_.allocations > 0;
    std::uint64_t& count = is_listed ? progress_.allocations : progress_.unlisted;
    const Bytes first = is_listed ? schema::allocations(batch.leaves[1])
                                  : schema::unlisted_accounts(progress_.batch);
    std::vector<UserId> accounts;
    for (const auto& text : pop_entries(state_, first, count, 1 + left_ / rows_per_allocation)) {
        --count;
        spend(rows_per_allocation);
        if (is_erased(text)) {
            const GivenToErased given = given_to_erased(text);
            pruned.grams += given.grams;
            pruned.points += given.points;
        } else if (!text.empty()) {
            accounts.push_back(
                is_listed ? read_allocation(text)->account.user() : *UserId::from_hex(text)
            );
        }
    }
    return accounts;
}

bool HistoryPruner::prune_allocations() {
    if (progress_.allocations + progress_.unlisted == 0) {
        return false;
    }
    const CommandId& id = progress_.batch;
    const BatchRow batch = *find_batch(state_, id);
    const auto figure = find_batch_figure(state_, id);
    const CellGap gap = figure ? find_gap(state_, figure->cell) : CellGap{};
    const bool is_listed = progress_.allocations > 0;
    PrunedBatch pruned = *find_pruned_batch(state_, id);
    for (const UserId& user : pop_accounts(batch, pruned)) {
        const std::string account = user.hex();
        const AllocationRow given = find_allocation(state_, account, id).value_or(AllocationRow{});
        pruned.grams += given.grams;
        pruned.points += is_listed ? given.points : 0;
        add_to_lifetime(state_, account, batch, given);
        state_.erase(schema::allocation(account, id));
        // Erasure could no longer find the share.
        if (std::ranges::binary_search(gap.fresh, user, {}, &FreshShare::account)) {
            forget_fresh_share(state_, id, user);
        }
    }
    save(state_, schema::pruned_batch(id), pruned);
    return true;
}

bool HistoryPruner::is_of_old_year(ByteView key, ByteView value) const {
    if (key.starts_with(schema::all_windows)) {  // the key ends with its local day or month
        return std::stoi(std::string(key.substr(key.rfind('/') + 1, 4))) < progress_.year;
    }
    // Both kinds of intervals begin with their end. One day allows for any time zone.
    const Day day = local_day(static_cast<TimeS>(read_u64(value)), 0) + 1;
    return civil_from_day(day).year < progress_.year &&
           (!key.starts_with(schema::all_intervals) ||
            decoded<ClaimedInterval>(value).by.leaf < horizon_.cursor);
}

// No leaf leads to intervals and cap windows, so a second cursor scans them once a year.
bool HistoryPruner::prune_old_years() {
    const std::array<Bytes, 3> tables = {
        schema::all_known_intervals(), Bytes(schema::all_intervals), Bytes(schema::all_windows)
    };
    if (progress_.year_key.empty()) {
        const int year = civil_from_day(horizon_.time / ms_per_day).year;
        if (horizon_.cursor == 0 || year == progress_.year) {
            return false;
        }
        progress_.year = year;
        progress_.year_key = tables.front();
    }
    const auto* next = std::ranges::upper_bound(tables, progress_.year_key);
    const Bytes from = std::exchange(progress_.year_key, next != tables.end() ? *next : Bytes());
    std::vector<Bytes> old;
    state_.scan(from, schema::end_of(*std::prev(next)), [&](ByteView key, ByteView value) {
        if (left_ == 0) {
            progress_.year_key = key;
            return false;
        }
        spend(1);
        if (is_of_old_year(key, value)) {
            old.emplace_back(key);
        }
        return true;
    });
    for (const Bytes& key : old) {
        state_.erase(key);
    }
    return true;
}

}  // namespace

std::optional<PrunedBatch> find_pruned_batch(const Reader& reader, const CommandId& batch) {
    return load<PrunedBatch>(reader, schema::pruned_batch(batch));
}

Bytes find_later_flags(const Reader& reader, const CommandId& batch) {
    return find_pruned_batch(reader, batch).value_or(PrunedBatch{}).later;
}

bool are_lines_partial(const Reader& reader, LeafIndex leaf) {
    return leaf + 1 == horizon_of(reader).cursor &&
           load<PruningProgress>(reader, schema::pruning()).value_or(PruningProgress{}).lines > 0;
}

void prune_history(const Execution& execution, TimeMs due) {
    execution.state.erase(schema::due(schema::Due::history, due, {}));
    execution.state.put(schema::due(schema::Due::history, HistoryPruner(execution).run(), {}), {});
}

}  // namespace tanji::ledger
