#include "ledger/history/sales_pruning.h"

#include "ledger/carbon/points/clearing.h"
#include "ledger/carbon/points/offer.h"
#include "ledger/history/horizon.h"
#include "ledger/state/store/rows.h"

#include <algorithm>
#include <utility>
#include <vector>

namespace tanji::ledger {
namespace {

constexpr std::size_t sale_rows_per_block = 200;
constexpr std::size_t sale_steps_at_once = 50;
// No index leads from an offer to its uses, so one scan serves all offers closed in this time.
constexpr TimeMs offer_use_scan_ms = 30 * ms_per_day;

// A timer names the key of a redemption, or the clearing row or offer use at which a scan resumes.
void set_sales_timer(State& state, TimeMs at, ByteView key) {
    state.put(schema::due(schema::Due::sales, at, key), {});
}

// Up to `limit` steps, newest first.
std::vector<std::pair<LeafIndex, RedemptionStep>> newest_steps(
    const Reader& reader, const CommandId& id, std::size_t limit
) {
    std::vector<std::pair<LeafIndex, RedemptionStep>> steps;
    const Bytes prefix = schema::redemption_steps(id);
    reader.scan_reverse(prefix, schema::end_of(prefix), [&](ByteView key, ByteView row) {
        steps.emplace_back(read_u64(key.substr(prefix.size())), decoded<RedemptionStep>(row));
        return steps.size() < limit;
    });
    return steps;
}

class SalesPruner {
public:
    SalesPruner(State& state, LeafIndex cursor, TimeMs horizon_time, TimeMs now)
        : state_(state),
          cursor_(cursor),
          horizon_time_(horizon_time),
          now_(now) {}

    std::size_t rows() const { return rows_; }

    void pass(LeafIndex index, const Leaf& leaf) {
        if (const auto& step = leaf.effects.redemption) {
            // Its ID stays with the redemption: signed anew, a refund would be paid twice.
            if (leaf.type != "redemption.reserve") {
                prune_redemption(step->id, index);
            }
        } else if (leaf.type == "redemption.expire") {
            erase(schema::leaf(index));
            TimeMs at = now_;  // spreads up to 1,000 of them over a second
            for (const JsonValue& id : *leaf.public_part.find("objects")->array()) {
                defer(at++, schema::redemption(*CommandId::from_hex(*id.string())));
            }
        } else if (leaf.applied && leaf.type == "clearing.close") {
            const auto [programme, month, first, second] = *find_closing(state_, leaf.id);
            const Bytes key = schema::clearing_month(programme, month, first, second);
            defer(now_, schema::clearing_row(key, 1));
        } else if (leaf.applied && leaf.type == "offer.close") {
            defer((now_ / offer_use_scan_ms + 1) * offer_use_scan_ms, schema::all_offer_uses);
        } else if (is_prunable(leaf.type)) {
            prune_leaf(index, leaf);
        }
    }

    void run_timers() {
        const Bytes until = schema::due_until(schema::Due::sales, now_);
        for (const Bytes& timer : keys_in(schema::all_due(schema::Due::sales), until)) {
            if (rows_ >= sale_rows_per_block) {
                return;
            }
            erase(timer);
            const ByteView key = schema::due_object(timer);
            if (key.front() == schema::redemption.first) {
                prune_redemption(*CommandId::from(key.substr(1)), std::nullopt);
            } else if (key.starts_with(schema::all_offer_uses)) {
                prune_range(key, schema::all_offer_uses, [&](ByteView use) {
                    const auto offer =
                        find_offer(state_, text_at_end(use.substr(use.find('\0') + 1)));
                    return offer->closed && offer->leaf < cursor_;
                });
            } else {
                const ByteView month = key.substr(0, key.size() - sizeof(std::uint64_t));
                prune_range(key, month, [](ByteView) { return true; });
            }
        }
    }

private:
    void erase(ByteView key) {
        state_.erase(key);
        ++rows_;
    }

    void defer(TimeMs at, ByteView key) {
        set_sales_timer(state_, at, key);
        ++rows_;
    }

    // One more than a block handles, if there are so many.
    std::vector<Bytes> keys_in(ByteView from, ByteView until) const {
        std::vector<Bytes> keys;
        state_.scan(from, until, [&](ByteView key, ByteView) {
            keys.emplace_back(key);
            return keys.size() <= sale_rows_per_block;
        });
        return keys;
    }

    template <typename Predicate>
    void prune_range(ByteView from, ByteView prefix, const Predicate& is_obsolete) {
        for (const Bytes& key : keys_in(from, schema::end_of(prefix))) {
            if (++rows_ > sale_rows_per_block) {
                defer(now_ + pruning_pause_ms, key);
                return;
            }
            if (is_obsolete(key)) {
                state_.erase(key);
            }
        }
    }

    void prune_leaf(LeafIndex index, const Leaf& leaf) {
        if (leaf.code == name_of(ErrorCode::not_after_too_far)) {
            return;  // without its ID, the command would run when its time comes
        }
        erase(schema::leaf(index));
        if (leaf.leaf_class != LeafClass::system) {
            erase(schema::command(leaf.id));
        }
        if (const auto accounts = state_.get(schema::refusal_accounts(index))) {
            for (std::size_t at = 0; at < accounts->size(); at += UserId::length) {
                erase(schema::refused_command(to_hex(accounts->substr(at, UserId::length)), leaf.id)
                );
            }
            erase(schema::refusal_accounts(index));
        }
    }

    // Deletes the redemption if nothing needs it any more. Otherwise a timer, a later step or the
    // use of its voucher leads here again. `passed` is the step that the horizon passes now.
    void prune_redemption(const CommandId& id, std::optional<LeafIndex> passed) {
        const auto redemption = find_redemption(state_, id);
        if (!redemption || redemption->is_held()) {
            return;
        }
        const std::string merchant = merchant_of(*redemption);
        if (passed) {
            erase(schema::sale(merchant, *passed));
        }
        auto steps = newest_steps(state_, id, sale_steps_at_once);
        rows_ += steps.size();
        const Handover handover = find_handover(state_, id);
        const bool is_redeemed = redemption->is_redeemed();
        if (steps.front().first >= cursor_ ||
            (is_redeemed && redemption->voucher && handover.used_at == 0)) {
            return;
        }
        const TimeMs refund_until = redemption->confirmed_at + redemption->refund_days * ms_per_day;
        if (is_redeemed && now_ <= refund_until) {
            defer(refund_until + 1, schema::redemption(id));
        } else if (handover.used_at > horizon_time_) {
            const TimeMs behind_at =
                handover.used_at + horizon_of(state_).days_at(now_) * ms_per_day;
            defer(std::max(behind_at, now_) + ms_per_day, schema::redemption(id));
        } else if (steps.size() == sale_steps_at_once) {
            steps.resize(steps.size() - 2);  // readers need the reservation and the confirmation
            erase_steps(id, steps);
            defer(now_ + pruning_pause_ms, schema::redemption(id));
        } else if (!prune_unpaid(id, merchant, steps.back().first, handover.unpaid_by.size())) {
            defer(now_ + ms_per_day, schema::redemption(id));
        } else {
            erase_steps(id, steps);
            erase_redemption(id, *redemption, merchant);
        }
    }

    // Deletes the `count` reports of unpaid handovers if all are behind the horizon. Their leaves
    // name neither merchant nor redemption, but no other journal rows are left there.
    bool prune_unpaid(
        const CommandId& id, std::string_view merchant, LeafIndex from, std::size_t count
    ) {
        std::vector<Bytes> found;
        const auto collect = [&](ByteView key, ByteView row) {
            ++rows_;
            if (decoded<Sale>(row).redemption == id) {
                found.emplace_back(key);
            }
            return found.size() < count;
        };
        if (count > 0) {
            state_.scan(schema::sale(merchant, from), schema::sale(merchant, cursor_), collect);
        }
        if (found.size() < count) {
            return false;
        }
        for (const Bytes& key : found) {
            erase(key);
        }
        return true;
    }

    void erase_steps(
        const CommandId& id, const std::vector<std::pair<LeafIndex, RedemptionStep>>& steps
    ) {
        for (const auto& [leaf, step] : steps) {
            erase(schema::redemption_step(id, leaf));
            if (step.type != "redemption.expire") {
                erase(schema::command(step.command));
                erase(schema::leaf(leaf));
                erase(schema::debts(leaf));
            }
        }
    }

    void erase_redemption(
        const CommandId& id, const Redemption& redemption, std::string_view merchant
    ) {
        erase(schema::redemption(id));
        erase(schema::handover(id));
        erase(schema::account_redemption(redemption.account.text(), id));
        erase(schema::merchant_redemption(merchant, id));
        if (redemption.voucher) {
            erase(schema::voucher(*redemption.voucher));
            erase(schema::voucher_asked(merchant, id));
        }
        const auto carry_forward = [&](std::string_view sponsor, Amount quantity, Amount points) {
            const Bytes key = schema::pruned_sales(redemption.offer, sponsor);
            auto sums = load<PrunedSales>(state_, key)
                            .value_or(PrunedSales{.programme = redemption.programme});
            sums.quantity += quantity;
            sums.points += points;
            sums.value += Int128{points} * redemption.micro_per_point;
            save(state_, key, sums);
            ++rows_;
        };
        carry_forward("", redemption.quantity, 0);
        for (const LotPart& part : redemption.parts) {
            carry_forward(part.sponsor, 0, part.points);
        }
    }

    State& state_;
    LeafIndex cursor_;
    TimeMs horizon_time_;
    TimeMs now_;
    std::size_t rows_ = 0;
};

}  // namespace

bool is_prunable(std::string_view type) {
    return type.starts_with("redemption.") || type.starts_with("voucher.") ||
           type.starts_with("points.") || type == "credit.assign";
}

bool are_rows_pruned(const Reader& reader, const ClearingMonth& month) {
    const auto closing = load<CommandRow>(reader, schema::command(month.closing));
    return month.is_closed() && closing && closing->leaf < horizon_of(reader).cursor;
}

Status check_outcome_kept(const Reader& reader, TimeMs not_after) {
    const Horizon horizon = horizon_of(reader);
    if (horizon.cursor == 0 || not_after > horizon.time + not_after_max_ms) {
        return {};
    }
    return refuse(
        ErrorCode::command_too_old,
        "the command may have been executed: the ledger no longer keeps outcomes that old"
    );
}

Status check_outcome_kept(const Reader& reader, const Command& command, const Envelope& envelope) {
    const Status kept = check_outcome_kept(reader, command.not_after);
    const auto row = kept ? std::nullopt : load<CommandRow>(reader, schema::command(command.id));
    return row && row->digest == digest(envelope) ? Status() : kept;
}

std::size_t prune_sales(State& state, LeafIndex index, const Leaf& leaf, TimeMs now) {
    SalesPruner pruner(state, index + 1, leaf.time, now);
    pruner.pass(index, leaf);
    return pruner.rows();
}

void prune_due_sales(State& state, TimeMs now) {
    const Horizon horizon = horizon_of(state);
    SalesPruner(state, horizon.cursor, horizon.time, now).run_timers();
}

void schedule_used_voucher(State& state, const Hash& voucher, TimeMs now) {
    const LeafIndex cursor = horizon_of(state).cursor;
    const auto id = cursor > 0 ? find_voucher(state, voucher) : std::nullopt;
    if (id && newest_steps(state, *id, 1).front().first < cursor) {
        set_sales_timer(state, now, schema::redemption(*id));
    }
}

}  // namespace tanji::ledger
