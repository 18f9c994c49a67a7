// What happens to a batch after its submission: it is issued, corrected, rejected or lapses.
#include "ledger/activities/stored_windows.h"
#include "ledger/audit/replay_leaf.h"
#include "ledger/audit/replay_records.h"
#include "ledger/command/erased_entry.h"
#include "ledger/methodology/sum.h"
#include "ledger/proof/merkle.h"
#include "ledger/value/rules.h"

#include <algorithm>

namespace tanji::ledger {
namespace {

bool used_its_caps(const StoredResult& result) {
    return result.outcome == static_cast<std::uint8_t>(Outcome::counted) ||
           result.outcome == static_cast<std::uint8_t>(Outcome::cut);
}

}  // namespace

Status RecordsReplay::feed(const Leaf& leaf, std::uint64_t rules) {
    if (!leaf.applied) {
        return {};
    }
    if (leaf.type == "activity.attest") {
        return feed_attest(leaf, rules);
    }
    if (leaf.type == "activity.revoke") {
        return feed_revoke(leaf);
    }
    return leaf.type == "activity.lapse" ? feed_lapse(leaf) : Status();
}

Result<RecordsReplay::Opened> RecordsReplay::open(const CommandId& id, Batch& batch) {
    auto computed = reader_.records(id, batch.header);
    if (!computed) {
        return refusal(computed);
    }
    for (const auto& [index, result] : batch.changed) {
        computed->results.at(index) = result;
    }
    return Opened{
        .batch = batch,
        .records = std::move(computed->records),
        .results = std::move(computed->results),
    };
}

// Frees the event or interval of a record, and what it used of its caps.
void RecordsReplay::free_record(Opened& opened, std::uint32_t index) {
    const Record& record = opened.records[index];
    if (record.is_erased()) {
        return;
    }
    const Methodology& methodology = *opened.batch.methodology;
    if (record.source == Source::event) {
        events_.release(record.tag);
    } else {
        State intervals(*intervals_);
        release_source(intervals, methodology, record, {.leaf = opened.batch.leaf, .index = index});
        intervals.write_to(*intervals_);
    }
    if (used_its_caps(opened.results[index]) && !methodology.caps.empty()) {
        lower_windows(
            methodology,
            record,
            opened.results[index].micrograms,
            windows_[opened.batch.header.scheme]
        );
    }
}

void RecordsReplay::change(Opened& opened, std::uint32_t index, StoredResult::Later later) {
    opened.results[index].later = later;
    opened.batch.changed.insert_or_assign(index, opened.results[index]);
}

Status RecordsReplay::free_all_records(const CommandId& id) {
    const auto found = batches_.find(id);
    if (found == batches_.end()) {
        return {};
    }
    auto opened = open(id, found->second);
    if (!opened) {
        return refusal(opened);
    }
    for (std::uint32_t i = 0; i < opened->records.size(); ++i) {
        if (opened->results[i].outcome != static_cast<std::uint8_t>(Outcome::conflict)) {
            free_record(*opened, i);
        }
    }
    batches_.erase(found);
    return {};
}

Status RecordsReplay::feed_lapse(const Leaf& leaf) {
    for (const CommandId& id : objects_of(leaf)) {
        if (auto freed = free_all_records(id); !freed) {
            return freed;
        }
    }
    return {};
}

Status RecordsReplay::feed_attest(const Leaf& leaf, std::uint64_t rules) {
    const auto attest = read_body<ActivityAttest>(leaf);
    if (!attest) {
        return std::unexpected(attest.error());
    }
    if (attest->verdict == ActivityAttest::Verdict::reject) {
        return free_all_records(attest->batch);
    }
    const auto found = batches_.find(attest->batch);
    if (found == batches_.end()) {
        if (auto unread = unread_methodologies_.extract(attest->batch)) {
            unknown_losses_.insert(std::move(unread.mapped()));
        }
        return {};
    }
    if (!attest->except.empty()) {
        auto opened = open(attest->batch, found->second);
        if (!opened) {
            return refusal(opened);
        }
        for (const auto& [first, last] : attest->except) {
            for (std::uint32_t i = first; i <= last && i < opened->records.size(); ++i) {
                free_record(*opened, i);
                change(*opened, i, StoredResult::Later::excluded);
            }
        }
        found->second.shares = shares_of(opened->records, opened->results);
    }
    Batch& batch = found->second;
    return batch.methodology->net && unknown_losses_.contains(slug_of(batch.header.methodology))
               ? check_issue_at_most(leaf, attest->batch, batch)
               : check_issue(leaf, attest->batch, batch, rules);
}

// A batch that was left out may have been submitted later, but issued first. Its losses are carried
// over to this one, and can only lower it.
Status RecordsReplay::check_issue_at_most(const Leaf& leaf, const CommandId& id, Batch& batch) {
    Int128 most = 0;
    for (const AccountShare& share : std::exchange(batch.shares, {})) {
        most += sum_up(share.micrograms).grams;
    }
    const auto& issue = leaf.effects.batch->issue;
    if (issue && issue->grams > most) {
        return inconsistent(
            "it issues {} grams for batch {}, but its records give {}",
            issue->grams,
            id.hex(),
            to_text(most)
        );
    }
    return {};
}

// The grams of each account, which are rounded down once for the whole batch.
std::vector<RecordsReplay::Given> RecordsReplay::give(Batch& batch) {
    const std::vector<AccountShare> shares = std::exchange(batch.shares, {});
    std::vector<Given> given;
    given.reserve(shares.size());
    for (const AccountShare& share : shares) {
        Int128 micrograms = share.micrograms;
        AccountSum sum = sum_up(micrograms);
        if (batch.methodology->net) {
            Int128& deficit =
                deficits_[{std::string(slug_of(batch.header.methodology)), share.account}];
            sum = sum_up(micrograms, deficit);
            micrograms += deficit;
            deficit = sum.deficit;
        }
        given.push_back({share.account, micrograms, sum.grams});
    }
    return given;
}

// Reads the allocations, and compares them with the leaf. Their people are known from the records,
// unless they had those erased.
Result<RecordsReplay::ToldAllocations> RecordsReplay::told_allocations(
    const Leaf& leaf, const CommandId& id, const Batch& batch
) {
    ToldAllocations told;
    if (!leaf.effects.allocations) {
        return told;
    }
    const auto texts = reader_.allocations(id);
    if (!texts) {
        return std::unexpected(texts.error());
    }
    std::vector<Hash> hashes;
    hashes.reserve(texts->size());
    for (std::size_t place = 0; place < texts->size(); ++place) {
        const std::string& text = (*texts)[place];
        hashes.push_back(entry_hash(text));
        if (is_erased(text)) {
            told.of_erased += given_to_erased(text).grams;
            continue;
        }
        const auto allocation =
            batch.erased.empty() ? Result<Allocation>(std::unexpect) : read_allocation(text);
        if (allocation && batch.erased.contains(allocation->account.user())) {
            told.of_erased += allocation->grams;
        } else {
            told.texts.emplace_back(place, text);
        }
    }
    const CountRoot stated = *leaf.effects.allocations;
    if (hashes.size() != stated.count || tree_root(hashes) != stated.root) {
        return inconsistent(
            "what the node shows as the grams of batch {} is not what the leaf has", id.hex()
        );
    }
    return told;
}

// From rules 3 on, nothing is issued to accounts that are closing. Only the ledger knows which ones
// do, so this takes its word. It can only lower what is issued.
void RecordsReplay::drop_closing_accounts(const ToldAllocations& told, std::vector<Given>& given) {
    std::erase_if(given, [](const Given& each) { return each.grams == 0; });
    if (told.texts.size() >= given.size()) {
        return;
    }
    auto next = told.texts.begin();  // both are sorted by account
    std::erase_if(given, [&](const Given& each) {
        const bool is_named = next != told.texts.end() && next->second.contains(each.account.hex());
        next += is_named ? 1 : 0;
        return !is_named;
    });
}

Status RecordsReplay::check_issue(
    const Leaf& leaf, const CommandId& id, Batch& batch, std::uint64_t rules
) {
    std::vector<Given> given = give(batch);
    const auto told = told_allocations(leaf, id, batch);
    if (!told) {
        return std::unexpected(told.error());
    }
    if (publish_only_crowds(rules)) {
        drop_closing_accounts(*told, given);
    }
    Int128 issued = told->of_erased;
    for (const Given& each : given) {
        issued += each.grams;
    }
    const auto& issue = leaf.effects.batch->issue;
    if (!issue || issue->grams != issued) {
        return inconsistent(
            "it issues {} grams for batch {}, but its records give {}",
            issue ? issue->grams : 0,
            id.hex(),
            to_text(issued)
        );
    }
    if (told->texts.size() != given.size()) {
        return inconsistent(
            "batch {} gives grams to {} accounts, but its records are of {}",
            id.hex(),
            told->texts.size(),
            given.size()
        );
    }
    for (std::size_t i = 0; i < given.size(); ++i) {
        const auto& [place, text] = told->texts[i];
        // What follows depends on the account's salt and points.
        const std::string expected = fmt::format(
            R"({{"allocation":1,"index":{},"account":"{}","ug":"{}","grams":"{}",)",
            place,
            given[i].account.hex(),
            to_text(given[i].micrograms),
            given[i].grams
        );
        if (!text.starts_with(expected)) {
            return inconsistent(
                "batch {} gives an account something else than its records: {}, expected {}…",
                id.hex(),
                text,
                expected
            );
        }
    }
    return {};
}

Status RecordsReplay::feed_revoke(const Leaf& leaf) {
    const auto revoke = read_body<ActivityRevoke>(leaf);
    if (!revoke) {
        return std::unexpected(revoke.error());
    }
    const auto found = batches_.find(revoke->batch);
    if (found == batches_.end()) {
        return {};
    }
    auto opened = open(revoke->batch, found->second);
    if (!opened) {
        return refusal(opened);
    }
    const auto is_named = [&](std::uint32_t index) {
        return !revoke->records || std::ranges::any_of(*revoke->records, [&](const auto& range) {
            return range.first <= index && index <= range.second;
        });
    };
    using Later = StoredResult::Later;
    for (std::uint32_t i = 0; i < opened->records.size(); ++i) {
        if (is_named(i) && still_counts(opened->results[i])) {
            if (revoke->free) {
                free_record(*opened, i);
            }
            change(*opened, i, revoke->free ? Later::freed : Later::revoked);
        }
    }
    // Only the leaf says whether an erased record still counts.
    const bool is_whole = leaf.effects.batch->state == "revoked" &&
                          std::ranges::none_of(opened->results, still_counts);
    if (!revoke->free || !is_whole) {
        return {};
    }
    // Records that counted nothing took their events, too.
    for (std::uint32_t i = 0; i < opened->records.size(); ++i) {
        const StoredResult& result = opened->results[i];
        if (result.outcome != static_cast<std::uint8_t>(Outcome::conflict) &&
            result.later == Later::nothing) {
            free_record(*opened, i);
            change(*opened, i, Later::freed);
        }
    }
    return {};
}

}  // namespace tanji::ledger
