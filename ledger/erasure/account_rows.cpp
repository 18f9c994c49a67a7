#include "ledger/erasure/account_rows.h"

#include "ledger/carbon/activities/figures.h"
#include "ledger/carbon/credits/book.h"
#include "ledger/carbon/methodology/catalogue.h"
#include "ledger/carbon/parties/account.h"
#include "ledger/carbon/points/offer.h"
#include "ledger/carbon/points/pickup_code.h"
#include "ledger/carbon/points/redemption.h"
#include "ledger/log/entry.h"
#include "ledger/log/leaf.h"
#include "ledger/older_rules/grams_at_upgrade.h"
#include "ledger/state/store/rows.h"
#include "ledger/state/store/schema.h"

#include <algorithm>
#include <cassert>
#include <map>
#include <utility>
#include <vector>

namespace tanji::ledger {
namespace {

constexpr TimeMs month_ms = 31 * ms_per_day;

// When a redemption is over: no refund is possible any more. A hold is over once its points are
// back, which can take some blocks.
TimeMs end_of(const Redemption& redemption, TimeMs now) {
    if (redemption.is_held()) {
        return std::max(redemption.hold_until, now);
    }
    return redemption.is_redeemed() ? redemption.confirmed_at + redemption.refund_days * ms_per_day
                                    : 0;
}

// The key `group/account/ID/day/2026-06-04` ends with its day or month.
ByteView date_of_window(ByteView key) {
    return key.substr(key.rfind('/') + 1);
}

// When rides of that day or month can no longer be reported. Reports are due some days after the
// end of its year. One more year is added, because a later methodology may allow more days.
TimeMs end_of_window(ByteView date, std::int64_t report_within_days) {
    const bool is_month = date.size() == std::string_view("2026-06").size();
    const auto first = parse_date(std::string(date) + (is_month ? "-01" : ""));
    assert(first.has_value());
    const Day last = day_from_civil({.year = first->year + 1, .month = 12, .day = 31});
    return (last + 2 + report_within_days) * ms_per_day;
}

// The groups of caps, by scheme, each with the longest time in which one of its methodologies takes
// rides.
using CapGroups = std::map<std::pair<std::string, std::string>, std::int64_t>;

CapGroups groups_of_accounts(const Reader& reader, MethodCache& methods) {
    CapGroups groups;
    for (const auto& [ref, row] : find_methodologies(reader)) {
        const Methodology& methodology = methods.methodology(row);
        for (const Cap& cap : methodology.caps) {
            if (cap.per == CapPer::account) {
                std::int64_t& days = groups[{row.scheme, cap.group}];
                days = std::max(days, methodology.report_within_days);
            }
        }
    }
    return groups;
}

}  // namespace

void ErasureBudget::use(std::size_t more_bytes) {
    --rows;
    bytes -= std::min(bytes, more_bytes);
}

AccountRows::AccountRows(
    State& state,
    const ActivityTools& tools,
    const Account& account,
    const Erasure& erasure,
    TimeMs now
)
    : state_(state),
      tools_(tools),
      account_(account),
      erasure_(erasure),
      now_(now) {}

void AccountRows::use(ErasureBudget& left, std::size_t bytes) {
    left.use(bytes);
    has_erased_ = true;
}

bool AccountRows::redact_texts(ErasureBudget& left) {
    return redact_lines(left) && redact_allocations(left) && forget_refusals(left);
}

// The history lists the postings, and each leaves it once it is redacted. So the next block resumes
// where this one stops.
bool AccountRows::redact_lines(ErasureBudget& left) {
    const Bytes prefix = schema::history_of(account_.text());
    std::vector<std::pair<LeafIndex, std::uint32_t>> positions;
    state_.scan(
        prefix,
        schema::history(account_.text(), erasure_.leaf, 0),
        [&](ByteView key, ByteView) {
            const ByteView key_suffix = key.substr(prefix.size());
            positions.emplace_back(
                read_u64(key_suffix), read_u32(key_suffix.substr(sizeof(LeafIndex)))
            );
            return positions.size() <= left.rows;
        }
    );
    for (const auto& [leaf, number] : positions) {
        if (left.is_exhausted()) {
            return false;
        }
        bool is_retired = false;
        use(left, change_entry(state_, schema::lines(leaf), number, [&](ByteView text) {
                const auto line = visible_line(text);
                is_retired = line && line->to == "retired";
                return erase_account(text, account_);
            }));
        if (is_retired) {
            redact_retirement(leaf);
        }
        state_.erase(schema::history(account_.text(), leaf, number));
    }
    return true;
}

void AccountRows::redact_retirement(LeafIndex index) {
    const auto text = state_.get(schema::leaf(index));
    const auto leaf = text ? read_leaf(*text) : Result<Leaf>(std::unexpect);
    if (!leaf || !leaf->effects.retirement) {
        return;
    }
    const Bytes key = schema::retirement(leaf->effects.retirement->id);
    auto retirement = load<Retirement>(state_, key);
    assert(retirement.has_value());
    retirement->account.clear();
    retirement->statement.clear();
    save(state_, key, *retirement);
}

// Whether the batch was issued before the request.
bool AccountRows::is_covered(const BatchRow& batch) const {
    return batch.leaves.size() > 1 && batch.leaves[1] < erasure_.leaf;
}

bool AccountRows::redact_allocations(ErasureBudget& left) {
    const Bytes prefix = schema::allocations_of(account_.text());
    const Bytes from = erasure_.hidden_until.is_zero()
                           ? prefix
                           : above(prefix + Bytes(erasure_.hidden_until.view()));
    std::vector<CommandId> batches;
    const std::size_t max = left.rows;
    state_.scan(from, schema::end_of(prefix), [&](ByteView key, ByteView) {
        batches.push_back(*CommandId::from(key.substr(prefix.size())));
        return batches.size() <= max;
    });
    for (const CommandId& id : batches) {
        if (left.is_exhausted()) {
            return false;
        }
        const auto batch = find_batch(state_, id);
        if (is_covered(*batch) && batch->leaves[1] >= erasure_.hidden_before) {
            redact_allocation(id, *batch, left);
        }
        erasure_.hidden_until = id;
    }
    return batches.size() <= max;
}

void AccountRows::redact_allocation(
    const CommandId& id, const BatchRow& batch, ErasureBudget& left
) {
    constexpr std::size_t bytes_like_one_read = 1'024;
    const std::size_t kept =
        older_rules::save_grams_at_upgrade(state_, id, batch) * bytes_like_one_read +
        forget_fresh_share(state_, id, account_.user());
    change_first_entry(state_, schema::unlisted_accounts(id), [&](ByteView account) {
        return account == account_.text() ? std::optional(std::string()) : std::nullopt;
    });
    const std::string named = "\"account\":\"" + account_.text() + "\"";
    const Bytes first = schema::allocations(batch.leaves[1]);
    use(left, kept + change_first_entry(state_, first, [&](ByteView text) {
                  const auto allocation = text.contains(named) ? read_allocation(text)
                                                               : Result<Allocation>(std::unexpect);
                  return allocation ? std::optional(erase_account(*allocation)) : std::nullopt;
              }));
}

bool AccountRows::forget_refusals(ErasureBudget& left) {
    const Bytes prefix = schema::refused_commands_of(account_.text());
    std::vector<CommandId> refused;
    state_.scan(prefix, schema::end_of(prefix), [&](ByteView key, ByteView) {
        refused.push_back(*CommandId::from(key.substr(prefix.size())));
        return refused.size() <= left.rows;
    });
    for (const CommandId& id : refused) {
        if (left.is_exhausted()) {
            return false;
        }
        use(left);
        // The list outlives pruned refusals of rules 3.
        if (auto row = load<CommandRow>(state_, schema::command(id))) {
            row->message.clear();
            row->values.clear();
            save(state_, schema::command(id), *row);
            state_.erase(schema::refusal_accounts(row->leaf));
        }
        state_.erase(schema::refused_command(account_.text(), id));
    }
    return true;
}

TimeMs AccountRows::drop_rest(ErasureBudget& left) {
    if (left.is_exhausted()) {
        return now_;
    }
    const TimeMs purchases = drop_purchases(left);
    const TimeMs rest =
        std::max({purchases, drop_allocations(left), drop_caps(), drop_offer_uses(), drop_keys()});
    // Refunds end after days, and purchases do not wait for what ends after years.
    if (purchases > now_ && purchases < rest) {
        state_.put(schema::due(schema::Due::erase, purchases, account_.user().view()), {});
    }
    return left.is_exhausted() ? now_ : rest;
}

// The merchant keeps what it sold, for how many points and when.
TimeMs AccountRows::drop_purchases(ErasureBudget& left) {
    TimeMs rest = 0;
    const auto any = [](const Redemption&) { return true; };
    for (auto& [id, redemption] :
         redemptions_of_account(state_, account_.text(), std::nullopt, SIZE_MAX, any)) {
        if (left.is_exhausted()) {
            return now_;
        }
        if (find_steps(state_, id).front().first > erasure_.leaf) {
            continue;
        }
        if (const TimeMs end = end_of(redemption, now_); end >= now_) {
            rest = std::max(rest, end + 1);
            continue;
        }
        use(left);
        redemption.account = {};
        save(state_, schema::redemption(id), redemption);
        state_.erase(schema::account_redemption(account_.text(), id));
        state_.erase(schema::voucher_asked(merchant_of(redemption), id));
        Handover handover = find_handover(state_, id);
        handover.pickup.reset();
        handover.box.reset();
        handover.sealed.clear();
        save_handover(state_, id, handover);
    }
    return rest;
}

TimeMs AccountRows::drop_allocations(ErasureBudget& left) {
    TimeMs rest = 0;
    for (const auto& [id, row] : find_allocations(state_, account_.text())) {
        if (left.is_exhausted()) {
            return now_;
        }
        const auto batch = find_batch(state_, id);
        if (!is_covered(*batch)) {
            continue;
        }
        const TimeMs end =
            is_correctable(state_, *batch) ? correctable_until(state_, id, *batch) : 0;
        if (end < now_) {
            use(left);
            state_.erase(schema::allocation(account_.text(), id));
        } else {
            rest = std::max(rest, end + 1);
        }
    }
    return rest;
}

TimeMs AccountRows::drop_caps() {
    TimeMs rest = 0;
    // What is newer than the request stays. Windows have local dates, so the latest one counts.
    const std::string asked =
        to_text(civil_from_day(local_day(erasure_.asked_at / ms_per_s, 14 * 60)));
    for (const auto& [group, days] : groups_of_accounts(state_, tools_.methods)) {
        Bytes prefix = schema::window(
            group.first,
            fmt::format("{}/{}/{}/", group.second, name_of(CapPer::account), account_.text())
        );
        prefix.pop_back();  // the zero byte at the end of the key
        std::vector<Bytes> over;
        state_.scan(prefix, schema::end_of(prefix), [&](ByteView key, ByteView) {
            const ByteView date = date_of_window(key.substr(0, key.size() - 1));
            if (date > asked) {
                return true;
            }
            if (const TimeMs end = end_of_window(date, days); end < now_) {
                over.emplace_back(key);
            } else {
                rest = std::max(rest, end + 1);
            }
            return true;
        });
        for (const Bytes& key : over) {
            has_erased_ = true;
            state_.erase(key);
        }
    }
    return rest;
}

// How many units of an offer an account has taken stays, because that can be limited for ever.
TimeMs AccountRows::drop_offer_uses() {
    TimeMs rest = 0;
    const Bytes prefix = schema::offer_uses_of(account_.text());
    for (const auto& [offer, use] : named_rows<OfferUse>(state_, prefix)) {
        if (use.last == 0 || use.last > erasure_.asked_at) {
            continue;
        }
        const TimeMs cooldown = find_offer(state_, offer)->terms.cooldown_s * ms_per_s;
        if (const TimeMs end = use.last + std::max(cooldown, month_ms); end >= now_) {
            rest = std::max(rest, end + 1);
        } else {
            has_erased_ = true;
            save(state_, schema::offer_use(account_.text(), offer), OfferUse{.units = use.units});
        }
    }
    return rest;
}

// Drops the keys that have left the account, and all of a closed one.
TimeMs AccountRows::drop_keys() {
    const Bytes former = schema::former_keys_of(account_.text());
    std::vector<KeyId> gone;
    state_.scan(former, schema::end_of(former), [&](ByteView key, ByteView) {
        gone.push_back(*KeyId::from(key.substr(former.size())));
        return true;
    });
    const auto guard = find_guard(state_, account_.text());
    const bool is_closed = guard && guard->is_closed(now_);
    auto row = find_account(state_, account_.text());
    if (is_closed) {
        gone.insert(gone.end(), row->keys.begin(), row->keys.end());
        row->keys.clear();
        row->vouched.clear();
        row->owner = {};
        save(state_, schema::account(account_.text()), *row);
        state_.erase(schema::custody_day(account_.text()));
        save(
            state_,
            schema::account_guard(account_.text()),
            AccountGuard{.closed_at = guard->closed_at, .coming = {}, .leaving = {}}
        );
    }
    for (const KeyId& key : gone) {
        has_erased_ = true;
        state_.erase(schema::key(key));
        state_.erase(schema::former_key(account_.text(), key));
    }
    return guard && !is_closed ? guard->closed_at : 0;
}

}  // namespace tanji::ledger
