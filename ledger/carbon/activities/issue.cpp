#include "ledger/carbon/activities/issue.h"

#include "ledger/base/rules.h"
#include "ledger/carbon/activities/figures.h"
#include "ledger/carbon/activities/grants.h"
#include "ledger/carbon/activities/replacement.h"
#include "ledger/carbon/credits/book.h"
#include "ledger/carbon/methodology/cap.h"
#include "ledger/carbon/parties/account.h"
#include "ledger/carbon/parties/scheme.h"
#include "ledger/carbon/points/award.h"
#include "ledger/carbon/points/points_book.h"
#include "ledger/carbon/points/programme.h"
#include "ledger/carbon/points/sponsor_book.h"
#include "ledger/older_rules/exact_sums.h"
#include "ledger/older_rules/unbacked_offset.h"
#include "ledger/state/store/rows.h"
#include "ledger/state/store/schema.h"

#include <algorithm>
#include <cassert>
#include <map>
#include <optional>
#include <utility>
#include <vector>

namespace tanji::ledger {
namespace {

void exclude(BatchEditor& batch, const IndexRanges& except) {
    for (const auto& [first, last] : except) {
        for (std::uint32_t index = first; index <= last; ++index) {
            batch.free_source(index);
            batch.lower_caps(index);
            batch.results()[index].later = StoredResult::Later::excluded;
            --batch.row().live;
        }
    }
}

// The deficit of an account that is carried over to its next batch. Only methodologies with `net`
// have one. It is kept when the methodology gets a new version.
class Deficit {
public:
    Deficit(State& state, const Account& account, const Methodology& methodology)
        : state_(state),
          key_(schema::deficit(account.text(), slug_of(methodology.ref))) {}

    Int128 read() const { return load<Stored>(state_, key_).value_or(Stored{}).micrograms; }
    void write(Int128 micrograms) {
        if (micrograms == 0) {
            state_.erase(key_);
        } else {
            save(state_, key_, Stored{.micrograms = micrograms});
        }
    }

private:
    struct Stored {
        Int128 micrograms = 0;

        template <typename Archive>
        void serialize(Archive& archive) {
            archive(micrograms);
        }
    };

    State& state_;
    Bytes key_;
};

// Computes what the batch gives one account. A correction names the micrograms that the old batch
// takes back. A deficit offsets only what exceeds them, or an unchanged record would cost grams.
AllocationRow allocate(
    Execution& execution,
    const Methodology& methodology,
    const Account& account,
    Int128 micrograms,
    const Int128* returned,
    std::int64_t reserve_ppm
) {
    AllocationRow row;
    row.micrograms = micrograms;
    if (methodology.net) {
        Deficit deficit(execution.state, account, methodology);
        const Int128 all = deficit.read();
        const Int128 carried =
            returned != nullptr ? std::clamp<Int128>(*returned - micrograms, all, 0) : all;
        const AccountSum sum = sum_up(micrograms, carried);
        deficit.write(all - carried + sum.deficit);
        row.micrograms += carried;
        row.grams = sum.grams;
    } else {
        row.grams = sum_up(micrograms).grams;
    }
    row.reserved = reserve_of(row.grams, reserve_ppm);
    row.held = row.grams - row.reserved;
    return row;
}

Status book_credits(
    Execution& execution,
    const std::string& credit_class,
    const Account& account,
    const AllocationRow& row
) {
    const CreditLocation source = {.bucket = CreditBucket::issued};
    const CreditLocation held = {.bucket = CreditBucket::held, .account = account};
    const CreditLocation reserved = {.bucket = CreditBucket::reserved};
    if (row.held > 0) {
        TRY(post_credits(execution, credit_class, source, held, row.held));
    }
    if (row.reserved > 0) {
        return post_credits(execution, credit_class, source, reserved, row.reserved);
    }
    return {};
}

struct RecordSum {
    Int128 micrograms = 0;
    Int128 counted_first = 0;  // without records for which grams had been issued before
    Int128 returned = 0;       // what a correction takes back of the old batch
};

std::map<Account, RecordSum> sum_by_account(const BatchEditor& batch) {
    std::map<Account, RecordSum> sums;
    for (std::uint32_t index = 0; index < batch.row().count; ++index) {
        if (batch.is_live(index)) {
            const Amount micrograms = batch.results()[index].micrograms;
            RecordSum& sum = sums[Account(batch.record(index).account)];
            sum.micrograms += micrograms;
            sum.counted_first += batch.was_issued_before(index) ? 0 : micrograms;
        }
    }
    return sums;
}

Amount awarded_in_all(const Reader& reader, std::string_view programme) {
    return find_points(reader, programme).value_or(PointsSupply{}).awarded;
}

}  // namespace

Amount reserve_of(Amount grams, std::int64_t reserve_ppm) {
    return static_cast<Amount>(ceil_div(Int128{grams} * reserve_ppm, 1'000'000));
}

// Only an overflow stops an ordinary batch. The margin covers the whole tonne that a figure can add
// to the batch's grams.
bool may_refuse_issue(const Execution& execution, const BatchEditor& batch) {
    if (older_rules::has_exact_sums(execution.rules) || batch.correction() ||
        batch.row().is_grant) {
        return true;
    }
    constexpr Amount safe = amount_max / 4;
    const State& state = execution.state;
    const BatchRow& row = batch.row();
    Amount grams = 0;  // an upper bound
    for (const StoredResult& result : batch.results()) {
        grams += std::max<Amount>(result.micrograms, 0) / micrograms_per_gram + 1;
    }
    const auto newest = find_programme(state, row.programme);
    const auto programme =
        newest ? std::optional(version_at(state, *newest, row.earns_from)) : std::nullopt;
    return grams > safe || (programme && points_for(*programme, grams) > safe) ||
           awarded_in_all(state, row.programme) > safe ||
           find_class(state, row.credit_class).value_or(ClassSupply{}).issued > safe ||
           find_class_figures(state, row.credit_class).value_or(ClassFigures{}).issued > safe;
}

Status issue(
    Execution& execution,
    const ActivityTools& tools,
    BatchEditor& batch,
    const CommandId& id,
    const IndexRanges& except
) {
    exclude(batch, except);
    BatchRow& row = batch.row();
    row.leaves_shortfall = !older_rules::lacks_shortfalls(execution.rules);
    if (row.is_grant) {
        return issue_grants(execution, batch, id);
    }
    const auto scheme = find_scheme(execution.state, row.scheme);
    assert(scheme.has_value());
    Replacement replacement(execution, batch);
    TRY(batch.correction() ? replacement.replace_records(tools) : Status());
    auto sums = sum_by_account(batch);
    for (const auto& [account, share] : replacement.shares()) {
        sums[account].micrograms += share.rest;
        sums[account].returned =
            Int128{share.before.grams - share.after.grams} * micrograms_per_gram;
    }
    execution.allocations.reserve(sums.size());
    execution.postings.reserve(3 * sums.size());  // credits, their reserve, and points
    older_rules::UnbackedOffset offset(execution, row);
    std::vector<FreshShare> shares;
    std::vector<std::string> unlisted;
    // Caps, delay and expiry are those of the version in force now, even if the batch was submitted
    // under an older one.
    const auto earning = find_earning_version(execution, id, row);
    std::optional<Programme> programme;
    if (earning) {
        programme = with_earning_terms(*find_programme(execution.state, row.programme), *earning);
    }
    const std::optional<Programme>& old_programme = replacement.old_programme();
    const std::optional<Programme>& rated_by = old_programme ? old_programme : earning;
    row.programme_version = rated_by ? rated_by->version : 0;
    const Amount awarded_before = awarded_in_all(execution.state, row.programme);
    for (const auto& [account, sum] : sums) {
        const std::int64_t reserve_ppm = scheme->credits ? scheme->reserve_ppm : 0;
        const Int128* returned = batch.correction() ? &sum.returned : nullptr;
        AllocationRow given = allocate(
            execution, batch.methodology(), account, sum.micrograms, returned, reserve_ppm
        );
        const bool leaves = is_leaving(execution.state, account.text());
        if (leaves) {
            // A closed account could never use its credits, and the reserve would show them alone.
            given = older_rules::lacks_k_anonymity(execution.rules)
                        ? older_rules::given_to_reserve(*scheme, given)
                        : AllocationRow{.micrograms = given.micrograms};
        }
        const auto fresh = static_cast<Amount>(
            std::clamp<Int128>(sum.counted_first / micrograms_per_gram, 0, given.grams)
        );
        shares.push_back({.account = account.user(), .grams = batch.has_public_sums() ? 0 : fresh});
        if (scheme->credits) {
            TRY(book_credits(execution, row.credit_class, account, given));
        }
        if (old_programme) {
            TRY_ASSIGN(
                auto points, replacement.settle_points(*programme, account, given.grams, offset)
            );
            given.points = points;
        } else if (programme && !leaves) {
            const Int128 earned = points_for(*programme, given.grams);
            const Amount paid = offset.take(*programme, account, earned);
            TRY_ASSIGN(
                const auto awarded,
                award_points(execution, *programme, row.provider, account, earned - paid)
            );
            given.points = paid + awarded;
        }
        row.points += given.points;  // no overflow: below the programme's total
        row.grams += given.grams;    // no overflow: below the class's total
        row.reserved += given.reserved;
        save(execution.state, schema::allocation(account.text(), id), given);
        if (given.grams == 0 && !older_rules::lacks_k_anonymity(execution.rules)) {
            unlisted.push_back(account.text());
            continue;  // the number of allocations is that of the people behind the grams
        }
        execution.allocations.push_back({
            .index = execution.allocations.size(),
            .account = account,
            .ug = given.micrograms,
            .grams = given.grams,
            .reserved = given.reserved,
            .held = given.held,
            .points = given.points,
        });
    }
    if (programme) {
        count_for_sponsor(
            execution,
            row.programme,
            sponsor_of(*programme, row.provider),
            &SponsorPoints::awarded,
            awarded_in_all(execution.state, row.programme) - awarded_before
        );
    }
    row.state = BatchState::issued;
    row.issued_at = execution.now;
    if (older_rules::has_exact_sums(execution.rules)) {
        return older_rules::report_sums(execution, id, batch, *scheme, shares);
    }
    put_entries(execution.state, schema::unlisted_accounts(id), unlisted, true);
    execution.effects.batch = BatchEffect{.id = id, .state = "issued"};
    return batch.correction()
               ? replacement.finish(id, std::move(shares))
               : report_issue(execution, id, row, batch.methodology(), std::move(shares));
}

}  // namespace tanji::ledger
