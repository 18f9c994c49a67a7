// The part of FactPage that keeps a repeat from undoing a later statement. Among statements without
// a date, the last arrival counts. After a loss that is no evidence, because staff repeat files and
// requests in any order. So a new statement is compared with the lost entries (ride_holds.h):
//
// - A file's row with their values first arrived before them. It is *backdated* if newer values are
//   known, and is then stale.
// - A statement is *doubted* if it may be older than they are.
// - A ride is *contested* if only their arrival orders two statements that may both be repeats.

#include "tools/gateway/core/node_pool.h"
#include "tools/gateway/core/recovery.h"
#include "tools/gateway/provider/facts/deliveries.h"
#include "tools/gateway/provider/facts/fact_page.h"
#include "tools/gateway/provider/ride_table/ride_values.h"
#include "tools/lib/rides/zone.h"

#include <algorithm>
#include <ranges>

namespace tanji::gateway {
namespace {

using facts::Fact;
using Standing = facts::Statement::Standing;

// The second is cleared while a recovery is open.
const Mark<facts::Stamp> repeats_began_mark{"rides.repeats_began"};
const Mark<facts::Stamp> repeats_ended_mark{"rides.repeats_ended"};

// For so long after a link is resumed, the provider may be delivering its rides again.
constexpr TimeS resumed_repeats_s = 7 * tools::day_s;

facts::Stamp present_stamp() {
    return clock_ms() * (stamps_per_s / ms_per_s);
}

// The backup's statements are older than this.
facts::Stamp stamp_after(const LostValues& lost) {
    return (lost.time + 1) * stamps_per_s;
}

}  // namespace

void begin_repeats(Transaction& tx) {
    if (!repeats_ended_mark.is_cleared(tx)) {
        // A reverted gateway takes corrections until the loss is detected, and the repeats must not
        // undo them. So the period begins where the surviving data has certainly ended.
        const TimeS data_ends = open_restore(tx).value().from + unnoticed_absence_s;
        repeats_began_mark.write(tx, std::min(present_stamp(), data_ends * stamps_per_s));
        repeats_ended_mark.clear(tx);
    }
}

void end_repeats(Transaction& tx) {
    if (open_restore(tx)) {
        repeats_ended_mark.write(tx, present_stamp());
    }
}

const FactPage::RepeatPeriod& FactPage::repeat_period() {
    if (!repeats_) {
        const TimeS detected = last_restore(gateway_.db()).value_or(LostPeriod()).until;
        repeats_ = RepeatPeriod{
            .detected = detected,
            .since = repeats_began_mark.read(gateway_.db()).value_or(detected * stamps_per_s),
            .is_open = open_restore(gateway_.db()).has_value(),
        };
    }
    return repeats_.value();
}

std::optional<facts::Stamp> FactPage::repeats_since(const Fact& fact) {
    if (const CardLink* const of_fact = link(fact.link);
        of_fact != nullptr && of_fact->resumed >= std::max(fact.end, now() - resumed_repeats_s)) {
        return 0;
    }
    const RepeatPeriod& period = repeat_period();
    if (const StoredRide* const stored = ride(fact.tag);
        stored != nullptr && !stored->lost.is_empty()) {
        // A snapshot is detected only after the start, when requests may have arrived.
        return std::min(period.since, stamp_after(stored->lost));
    }
    return period.is_open && fact.end <= period.detected ? std::optional(period.since)
                                                         : std::nullopt;
}

FactPage::Arrival FactPage::arrival_of(const facts::Statement& statement) {
    if (statement.time > 0) {
        return {.arrived = statement.time};
    }
    const auto [found, is_new] = arrivals_.try_emplace(statement.delivery);
    if (is_new) {
        const DeliveryRow file = find_delivery(db_, "WHERE id = $1", {statement.delivery}).value();
        const facts::Delivery state = delivery(statement.delivery);  // a preview may assume it
        found->second = state.is_dated ? Arrival{(file.arrived + 1) * stamps_per_s, state.as_of}
                                       : Arrival{state.as_of, file.written * stamps_per_s};
    }
    return found->second;
}

// The live statements of all versions of the ride and of its entry, except inherited ones.
std::vector<std::pair<const Fact*, facts::Statement*>> FactPage::statements_about(
    const facts::Ride& ride
) {
    std::vector<Fact*> versions =
        ride.entry != nullptr ? versions_of(*ride.entry) : std::vector<Fact*>();
    std::vector<facts::AccountDay> days = ride.fact->elsewhere;
    days.push_back({ride.fact->account, day_of(ride.fact->end)});
    for (const facts::AccountDay& day : days) {
        for (auto& [key, fact] : days_.at(day).facts) {
            if (fact.tag == ride.fact->tag) {
                versions.push_back(&fact);
            }
        }
    }
    std::vector<std::pair<const Fact*, facts::Statement*>> found;
    for (Fact* const fact : versions) {
        for (facts::Statement& each : fact->statements) {
            if (each.standing != Standing::waiting && each.delivery != facts::inherited) {
                found.emplace_back(fact, &each);
            }
        }
    }
    return found;
}

// Returns whether it has backdated any. A request keeps its time, because only a file can be
// accepted as the newest if it does correct a ride back.
bool FactPage::backdate_repeats(const facts::RidesByTag& derived) {
    bool has_backdated = false;
    for (const auto& [tag, each] : derived) {
        const StoredRide* const stored = ride(tag);
        const std::string& values = each.valuation.values;
        if (stored == nullptr || !stored->is_wanted() || values.empty() ||
            !stored->lost.had_before(values, stored->known.valuation.values)) {
            continue;
        }
        const facts::Stamp lost_at = stored->lost.time * stamps_per_s;
        const auto statements = statements_about(each);
        const auto is_newer_rival = [&](const facts::Statement* statement) {
            return statement->standing != Standing::current &&
                   arrival_of(*statement).made > lost_at;
        };
        if (stored->on_ledger != stored->known.valuation.values &&
            std::ranges::none_of(std::views::values(statements), is_newer_rival)) {
            continue;
        }
        for (facts::Statement* const statement : std::views::values(statements)) {
            if (statement->is_new && statement->standing == Standing::current &&
                statement->time == 0 && arrival_of(*statement).made <= lost_at) {
                statement->time = -(stamp_after(stored->lost) - 1);
                has_backdated = true;
            }
        }
    }
    return has_backdated;
}

// Notes how the ride's hold changes. With `is_restated`, a new statement decides the ride.
void FactPage::check_order(const StoredRide& stored, const facts::Ride& ride, bool is_restated) {
    const std::string& tag = ride.fact->tag;
    if (is_restated && std::ranges::any_of(ride.fact->statements, [&](const auto& each) {
            return delivery(each.delivery).is_restated;
        })) {
        hold_changes_[tag] = {.is_doubted = false, .is_contested = false};  // staff have decided
        return;
    }
    std::optional<facts::Stamp> since = repeats_since(*ride.fact);
    // Finishing proves no order: staff can repeat a forgotten file at any later time.
    if (!since && ride.fact->end <= repeat_period().detected) {
        since = repeat_period().since;
    }
    if (!since) {
        if (is_restated) {
            hold_changes_[tag].is_doubted = false;
        }
        return;
    }
    const LostValues& lost = stored.lost;
    const std::string& before = stored.known.valuation.values;
    const std::string& after = ride.valuation.values;
    bool is_newer = false;  // than the lost entries
    bool wins_by_arrival = false;
    bool has_rival = false;
    bool has_new_rival = false;
    // Only a reinstatement can undo a cancellation.
    for (const auto& [fact, statement] : statements_about(ride)) {
        const auto [arrived, made] = arrival_of(*statement);
        if (ride.is_cancelled ? fact->kind == Fact::Kind::cancellation
                              : statement->standing == Standing::current) {
            is_newer = is_newer || made > lost.time * stamps_per_s;
            // A file that waited in the inbox may be a repeat that was copied there too early.
            const bool is_unordered = made == 0 || (statement->time == 0 && lost.has(after) &&
                                                    !delivery(statement->delivery).is_dated);
            wins_by_arrival = wins_by_arrival || (is_unordered && arrived >= *since);
        } else if (ride.is_cancelled == (fact->kind == Fact::Kind::reinstatement) &&
                   arrived >= *since) {
            has_rival = true;
            has_new_rival =
                has_new_rival || (statement->is_new && statement->standing == Standing::superseded);
        }
    }
    const bool has_changed =
        is_restated && (before != after || stored.is_cancelled != ride.is_cancelled);
    // Values that the ledger had only before the loss are no repeat, but may be a correction back.
    const bool follows_ledger = !before.empty() && !after.empty() && lost.has(after) &&
                                lost.had_before(before, after) && !lost.only_began_with(before);
    if (wins_by_arrival && (has_new_rival || (has_rival && has_changed && !follows_ledger))) {
        hold_changes_[tag].is_contested = true;
    }
    // Until a delivery states what the ledger has, the statement that led to it may still come.
    const bool is_unexplained = stored.on_ledger.empty()
                                    ? lost.has("") || is_concealed(stored.refused)
                                    : is_concealed(stored.on_ledger);
    const bool may_be_older = !lost.is_empty() && !is_newer && (lost.has(after) || is_unexplained);
    if (may_be_older ? has_changed : is_restated) {
        hold_changes_[tag].is_doubted = may_be_older;
    }
}

}  // namespace tanji::gateway
