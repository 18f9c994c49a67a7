#include "api/routes/earnings.h"

#include "api/routes/revocations.h"
#include "api/views/log_json.h"
#include "api/views/titles.h"
#include "ledger/base/json.h"
#include "ledger/base/outcome.h"
#include "ledger/carbon/activities/batch_row.h"
#include "ledger/carbon/methodology/catalogue.h"
#include "ledger/log/command.h"

#include <algorithm>
#include <optional>
#include <set>
#include <vector>

namespace tanji::api {
namespace {

constexpr LeafIndex still_valid = UINT64_MAX;

bool was_issued(const ledger::StoredResult& result) {
    const auto outcome = static_cast<Outcome>(result.outcome);
    return (outcome == Outcome::counted || outcome == Outcome::cut) &&
           result.later != ledger::StoredResult::Later::excluded;
}

// The ranges of records that a revocation names, or the whole batch.
ledger::IndexRanges revoked_ranges(const ledger::Leaf& leaf, std::uint32_t count) {
    const auto command = ledger::read_command(leaf.payload);
    const JsonValue* records = command ? command->body.find("records") : nullptr;
    if (records == nullptr || records->is_null()) {
        return {{0, count - 1}};
    }
    JsonErrors errors;
    return JsonReader(command->body, "/body", errors).ranges("records");
}

// Adds up the valid records of a batch and of its corrections, before and after one leaf.
class EarningsReader {
public:
    EarningsReader(
        RecordCache& cache, const ledger::View& view, LeafIndex leaf, const CommandId& batch
    )
        : cache_(cache),
          view_(view),
          leaf_(leaf),
          batch_(batch),
          titles_(view) {}

    Result<std::size_t> read(const EarningsQuery& query) {
        CommandId first = batch_;
        while (const auto correction = find_correction(view_, first)) {
            first = correction->corrects;
        }
        for (unread_ = {first}; !unread_.empty();) {
            const CommandId id = unread_.back();
            unread_.pop_back();
            TRY(add_batch(id, *find_batch(view_, id)));
        }
        const auto methodology = find_methodology(view_, find_batch(view_, batch_)->methodology);
        nets_ = parse_tolerant_json(methodology->document)->text_in("negative") == "net";
        visit(query);
        return records_read_;
    }

private:
    struct Batch {
        RecordList records;
        std::vector<LeafIndex> ends;  // see ends_of()
        std::uint32_t offset = 0;     // the position of its first record
        int zone = 0;
        bool is_new = false;  // the leaf issues it
    };
    struct Micrograms {
        Int128 before = 0;
        Int128 after = 0;
    };
    struct Sums {
        std::uint32_t position = UINT32_MAX;  // of the first record that the leaf changes
        std::map<Day, Micrograms> days;
    };

    void visit(const EarningsQuery& query) const {
        std::set<UserId> seen;
        for (std::uint32_t position = query.from; position < end_; ++position) {
            for (const Batch& batch : batches_) {
                const std::size_t n = position - batch.offset;
                if (position < batch.offset || n >= batch.records.size() || !is_changed(batch, n)) {
                    continue;
                }
                const UserId account = batch.records.account_at(n);
                if (seen.contains(account) || !query.is_wanted(account) ||
                    batch.records.at(n).is_erased()) {
                    continue;
                }
                seen.insert(account);
                // An account with a lower position was on an earlier page.
                const auto earned = earnings_of(account);
                if (earned && earned->position == position && !query.visit(*earned)) {
                    return;
                }
            }
        }
    }

    bool was_valid(const Batch& batch, std::size_t n) const {
        return was_issued(batch.records.results().records.at(n)) && batch.ends.at(n) >= leaf_;
    }
    bool is_changed(const Batch& batch, std::size_t n) const {
        return was_valid(batch, n) && (batch.is_new || batch.ends[n] == leaf_);
    }

    // REQUIRES: the leaf changes a record of the account.
    std::optional<AccountEarnings> earnings_of(const UserId& account) const {
        const Sums sums = sums_of(account);
        // The ledger rounds a batch and its correction separately once either changes again.
        const bool rounds_apart = corrections_ > 0 && corrections_ + revocations_ > 1;
        auto grams = changes_of(sums);
        if (grams.empty() && !rounds_apart) {
            return std::nullopt;
        }
        const bool differs = rounds_apart || (nets_ && !was_issued_in_full(account, grams));
        return AccountEarnings{sums.position, account, std::move(grams), differs};
    }

    Sums sums_of(const UserId& account) const {
        Sums sums;
        for (const Batch& batch : batches_) {
            for (const std::size_t n : batch.records.indexes_of(account)) {
                const ledger::Record record = batch.records.at(n);
                if (record.is_erased() || !was_valid(batch, n)) {
                    continue;
                }
                const Amount micrograms = batch.records.results().records[n].micrograms;
                // a record that ends at midnight belongs to the day before
                Micrograms& day = sums.days[local_day(record.end - 1, batch.zone)];
                day.before += batch.is_new ? 0 : micrograms;
                day.after += batch.ends[n] == leaf_ ? 0 : micrograms;
                if (is_changed(batch, n)) {
                    sums.position =
                        std::min(sums.position, batch.offset + static_cast<std::uint32_t>(n));
                }
            }
        }
        return sums;
    }

    // Rounds the running total, so that the days add up to the grams of the whole.
    static std::map<Day, Int128> changes_of(const Sums& sums) {
        const auto whole = [](Int128 sum) {
            return std::max<Int128>(sum, 0) / micrograms_per_gram;
        };
        std::map<Day, Int128> changes;
        Micrograms total;
        Int128 reported = 0;
        for (const auto& [day, sum] : sums.days) {
            total.before += sum.before;
            total.after += sum.after;
            const Int128 change = whole(total.after) - whole(total.before) - reported;
            if (change != 0) {
                changes.emplace(day, change);
                reported += change;
            }
        }
        return changes;
    }

    // Whether this leaf first issued the batch, and the account's allocation has all these grams.
    bool was_issued_in_full(const UserId& account, const std::map<Day, Int128>& days) const {
        Int128 grams = 0;
        for (const auto& [day, change] : days) {
            grams += change;
        }
        const auto allocation = find_allocation(view_, account.hex(), batch_);
        return allocation && allocation->grams == grams && !find_correction(view_, batch_) &&
               find_batch(view_, batch_)->leaves.at(first_revocation - 1) == leaf_;
    }

    // For each record, the leaf up to `leaf_` that revoked or replaced it. Queues the corrections.
    std::vector<LeafIndex> ends_of(const ledger::BatchRow& batch) {
        std::vector<LeafIndex> ends(batch.count, still_valid);
        for (std::size_t i = first_revocation; i < batch.leaves.size(); ++i) {
            const LeafIndex index = batch.leaves[i];
            const auto leaf = index <= leaf_ ? leaf_at(view_, index) : std::nullopt;
            if (leaf && leaf->effects.replaced) {
                ++corrections_;
                const CommandId& correction = unread_.emplace_back(leaf->effects.batch->id);
                const auto replaces = find_correction(view_, correction)->replaces;
                const auto results = find_results(view_, correction).records;
                for (std::size_t n = 0; n < std::min(replaces.size(), results.size()); ++n) {
                    if (results.at(n).later != ledger::StoredResult::Later::excluded) {
                        ends.at(replaces[n]) = std::min(ends.at(replaces[n]), index);
                    }
                }
            } else if (leaf && leaf->type == "activity.revoke") {
                ++revocations_;
                for (const auto& [first, last] : revoked_ranges(*leaf, batch.count)) {
                    for (std::size_t n = first; n <= last && n < ends.size(); ++n) {
                        ends[n] = std::min(ends[n], index);
                    }
                }
            }
        }
        return ends;
    }

    Status add_batch(const CommandId& id, const ledger::BatchRow& batch) {
        std::vector<LeafIndex> ends = ends_of(batch);
        auto records = cache_.find(view_, id, batch);
        // Those of a batch that this leaf leaves alone affect only the rounding.
        if (!records) {
            return std::ranges::binary_search(batch.leaves, leaf_)
                       ? refuse(
                             ErrorCode::pruned,
                             "this node no longer has the records of leaf {}: ask another node, or "
                             "resume with after=now",
                             leaf_
                         )
                       : Status();
        }
        records_read_ += records->size();
        const std::uint32_t offset = id == batch_ ? 0 : ledger::batch_records_max;
        end_ = std::max(end_, offset + batch.count);
        batches_.push_back({
            .records = std::move(*records),
            .ends = std::move(ends),
            .offset = offset,
            .zone = titles_.methodology(batch.methodology).utc_offset_minutes,
            .is_new = batch.leaves.at(first_revocation - 1) == leaf_,
        });
        return {};
    }

    RecordCache& cache_;
    const ledger::View& view_;
    const LeafIndex leaf_;
    const CommandId batch_;  // the one that the leaf names
    Titles titles_;
    std::vector<CommandId> unread_;
    std::vector<Batch> batches_;
    std::uint32_t end_ = 0;  // of all positions
    bool nets_ = false;
    std::size_t records_read_ = 0;
    std::size_t corrections_ = 0;  // up to this leaf
    std::size_t revocations_ = 0;
};

}  // namespace

Result<std::size_t> visit_earnings(
    RecordCache& cache,
    const ledger::View& view,
    LeafIndex index,
    const ledger::Leaf& leaf,
    const EarningsQuery& query
) {
    const bool changes_grams = leaf.type == "activity.attest" || leaf.type == "activity.revoke";
    const auto batch = changes_grams && leaf.applied && leaf.effects.batch
                           ? find_batch(view, leaf.effects.batch->id)
                           : std::nullopt;
    if (!batch || batch->issued_at == 0 || batch->is_grant) {
        return 0;
    }
    return EarningsReader(cache, view, index, leaf.effects.batch->id).read(query);
}

}  // namespace tanji::api
