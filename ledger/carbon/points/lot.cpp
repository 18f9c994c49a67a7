#include "ledger/carbon/points/lot.h"

#include "ledger/base/crypto.h"
#include "ledger/base/rules.h"
#include "ledger/carbon/parties/account.h"
#include "ledger/carbon/parties/anonymity_set.h"
#include "ledger/state/store/schema.h"

#include <algorithm>
#include <cassert>
#include <ranges>

namespace tanji::ledger {
namespace {

Bytes key_of(const LotId& lot) {
    return schema::lot(lot.account.text(), lot.programme, lot.expires_at, lot.sponsor);
}

LotId id_of(const Account& account, std::string_view programme, const LotPart& part) {
    return {
        .account = account,
        .programme = std::string(programme),
        .expires_at = part.expires_at,
        .sponsor = part.sponsor,
    };
}

// Loads a lot, changes and saves it, and keeps the entries of its due times up to date.
class LotEditor {
public:
    LotEditor(State& state, const LotId& id)
        : LotEditor(state, id, load<Lot>(state, key_of(id)).value_or(Lot{})) {}
    // REQUIRES: `lot` is what the state has.
    LotEditor(State& state, const LotId& id, Lot lot)
        : state_(state),
          id_(id),
          key_(key_of(id)),
          lot_(std::move(lot)),
          is_stored_(!lot_.empty()) {}

    Lot& lot() { return lot_; }

    void add_pending(TimeMs available_at, Amount points) {
        const auto at =
            std::ranges::lower_bound(lot_.pending, available_at, {}, &Maturing::available_at);
        if (at != lot_.pending.end() && at->available_at == available_at) {
            at->points += points;
        } else {
            lot_.pending.insert(at, {.available_at = available_at, .points = points});
            state_.put(schema::due(schema::Due::mature, available_at, key_), {});
        }
    }
    // REQUIRES: `position` is one of the pending parts.
    void remove_pending(std::vector<Maturing>::iterator position) {
        state_.erase(schema::due(schema::Due::mature, position->available_at, key_));
        lot_.pending.erase(position);
    }
    void clear() {
        while (!lot_.pending.empty()) {
            remove_pending(lot_.pending.begin());
        }
        lot_.available = 0;
    }
    void save_changes() {
        const Bytes due = schema::due(schema::Due::expire, id_.expires_at, key_);
        if (lot_.empty()) {
            state_.erase(key_);
            state_.erase(due);
        } else {
            save(state_, key_, lot_);
            if (!is_stored_) {
                state_.put(due, {});
            }
        }
        is_stored_ = !lot_.empty();
    }

private:
    State& state_;
    const LotId& id_;
    Bytes key_;
    Lot lot_;
    bool is_stored_;
};

// Whether the points that leave one account can be booked at once. Under rules 3 the leaf would
// show them.
bool books_at_once(const Execution& execution) {
    return !wait_for_crowds(execution.rules) || anonymity_threshold(execution.state) == 1;
}

// The account that gets the points which this one loses now. It was never opened. Others cannot
// guess it, so the postings that name it do not reveal whose points they are.
Account account_aside(const Reader& reader, const Account& account) {
    const auto row = find_account(reader, account.text());
    const Hash hash = commit("set-aside", row ? row->salt : Salt{}, account.text());
    return Account(*UserId::from(hash.view().substr(0, UserId::length)));
}

// The account whose purse has the points of the lot. A lot that is set aside names it, because the
// salt of an account can change.
Account purse_owner(const LotId& lot) {
    return lot.is_set_aside() ? *Account::parse(lot.sponsor.substr(1)) : lot.account;
}

// Posts points that were awarded before, which cannot overflow.
void move_points(
    Execution& execution, const LotId& lot, PointsBucket from, PointsBucket to, Amount points
) {
    const auto posted = post_points(execution, lot.programme, purse_owner(lot), from, to, points);
    assert(posted.has_value());
}

// Moves points to the unspendable lot with the same expiry. `available_at` counts if they are
// pending.
void set_aside(
    Execution& execution, LotId lot, PointsBucket bucket, TimeMs available_at, Amount points
) {
    const Account aside = account_aside(execution.state, lot.account);
    lot.sponsor = "~" + aside.text();
    LotEditor editor(execution.state, lot);
    if (bucket == PointsBucket::pending) {
        editor.add_pending(available_at, points);
    } else {
        editor.lot().available += points;
    }
    editor.save_changes();
    segregate_points(execution, lot.programme, lot.account, aside, bucket, points);
}

// Returns points from a redemption to their lot, or to expired if the lot has expired.
void put_back(Execution& execution, const LotId& id, PointsBucket from, Amount points) {
    if (execution.now >= id.expires_at) {
        move_points(execution, id, from, PointsBucket::expired, points);
        return;
    }
    move_points(execution, id, from, PointsBucket::available, points);
    LotEditor editor(execution.state, id);
    editor.lot().available += points;
    editor.save_changes();
}

Lots lots_in(const Reader& reader, const Bytes& prefix) {
    Lots lots;
    reader.scan(prefix, schema::end_of(prefix), [&](ByteView key, ByteView value) {
        LotId id = lot_of_key(key);
        if (!id.is_set_aside()) {
            lots.emplace_back(std::move(id), decoded<Lot>(value));
        }
        return true;
    });
    return lots;
}

// The account's purse, with the awards of today and this month. Older awards do not count towards
// the caps.
Purse purse_of_today(
    const Execution& execution, const Programme& programme, const Account& account
) {
    Purse purse = find_purse(execution.state, account, programme.slug);
    const Day today = day_of(programme, execution.now);
    if (purse.day != today) {
        purse.day = today;
        purse.awarded_day = 0;
    }
    const Month this_month = month_of(programme, execution.now);
    if (purse.month != this_month) {
        purse.month = this_month;
        purse.awarded_month = 0;
    }
    return purse;
}

Int128 lowered(Int128 wanted, Amount cap, Amount awarded) {
    return cap == no_cap ? wanted : std::clamp<Int128>(Int128{cap} - awarded, 0, wanted);
}

}  // namespace

Amount Lot::pending_points() const {
    Amount sum = 0;
    for (const Maturing& each : pending) {
        sum += each.points;
    }
    return sum;
}

LotId lot_of_key(ByteView key) {
    const auto text_from = [&](std::size_t from) {
        return std::string(key.substr(from, key.find('\0', from) - from));
    };
    const std::string account = text_from(1);
    const std::string programme = text_from(1 + account.size() + 1);
    const std::size_t expiry = 1 + account.size() + 1 + programme.size() + 1;
    return {
        .account = *Account::parse(account),
        .programme = programme,
        .expires_at = static_cast<TimeMs>(read_u64(key.substr(expiry))),
        .sponsor = text_from(expiry + sizeof(std::uint64_t)),
    };
}

Lots lots_of(const Reader& reader, const Account& account, std::string_view programme) {
    return lots_in(reader, schema::lots_in(account.text(), programme));
}

Lots find_lots(const Reader& reader, std::string_view account) {
    return lots_in(reader, schema::lots_of(account));
}

std::vector<std::pair<Bytes, LotId>> find_expiring_lots(
    const Reader& reader, ByteView after, TimeMs until, std::size_t limit
) {
    std::vector<std::pair<Bytes, LotId>> lots;
    const Bytes all = schema::all_due(schema::Due::expire);
    const Bytes from = above(all + Bytes(after));
    const Bytes end = schema::due_until(schema::Due::expire, until);
    if (from < end) {
        reader.scan(from, end, [&](ByteView key, ByteView) {
            LotId lot = lot_of_key(schema::due_object(key));
            if (!lot.is_set_aside()) {
                lots.emplace_back(key.substr(all.size()), std::move(lot));
            }
            return lots.size() < limit;
        });
    }
    return lots;
}

Amount usable_points(const Lots& lots, TimeMs now) {
    Amount usable = 0;
    for (const auto& [id, lot] : lots) {
        usable += now < id.expires_at ? lot.available : 0;
    }
    return usable;
}

Status award(Execution& execution, const Programme& programme, const LotId& lot, Amount points) {
    const TimeMs ready = available_at(programme, execution.now);
    const bool at_once = ready <= execution.now;
    const auto to = at_once ? PointsBucket::available : PointsBucket::pending;
    TRY(post_points(execution, lot.programme, lot.account, PointsBucket::awarded, to, points));
    LotEditor editor(execution.state, lot);
    if (at_once) {
        editor.lot().available += points;
    } else {
        editor.add_pending(ready, points);
    }
    editor.save_changes();
    return {};
}

std::vector<LotPart> hold_points(
    Execution& execution,
    const Account& account,
    std::string_view programme,
    const Lots& lots,
    Amount points
) {
    std::vector<LotPart> parts;
    Amount missing = points;
    for (const auto& [id, lot] : lots) {
        const Amount taken = execution.now < id.expires_at ? std::min(missing, lot.available) : 0;
        if (taken == 0) {
            continue;
        }
        LotEditor editor(execution.state, id, lot);
        editor.lot().available -= taken;
        editor.save_changes();
        parts.push_back({.expires_at = id.expires_at, .sponsor = id.sponsor, .points = taken});
        missing -= taken;
        if (missing == 0) {
            break;
        }
    }
    assert(missing == 0);
    const auto posted = post_points(
        execution, programme, account, PointsBucket::available, PointsBucket::held, points
    );
    assert(posted.has_value());
    return parts;
}

void return_held(
    Execution& execution,
    const Account& account,
    std::string_view programme,
    const std::vector<LotPart>& parts
) {
    for (const LotPart& part : parts) {
        put_back(execution, id_of(account, programme, part), PointsBucket::held, part.points);
    }
}

void return_redeemed(
    Execution& execution, const Programme& programme, const Account& account, const LotPart& part
) {
    LotId lot = id_of(account, programme.slug, part);
    if (execution.now >= lot.expires_at && programme.refund_grace_days > 0) {
        lot.expires_at = grace_until(programme, execution.now);
    }
    put_back(execution, lot, PointsBucket::redeemed, part.points);
}

Amount take_back(
    Execution& execution, const Account& account, std::string_view programme, Amount points
) {
    const bool is_booked = books_at_once(execution);
    Amount missing = points;
    const auto lots = lots_of(execution.state, account, programme);
    const auto take = [&](const LotId& id, Amount max, PointsBucket from, TimeMs available_at) {
        const Amount taken = std::min(missing, max);
        missing -= taken;
        if (taken > 0 && is_booked) {
            move_points(execution, id, from, PointsBucket::revoked, taken);
        } else if (taken > 0) {
            set_aside(execution, id, from, available_at, taken);
        }
        return taken;
    };
    for (const auto& [id, lot] : std::views::reverse(lots)) {
        if (execution.now >= id.expires_at) {
            continue;
        }
        LotEditor editor(execution.state, id);
        while (missing > 0 && !editor.lot().pending.empty()) {
            const auto latest = std::prev(editor.lot().pending.end());
            latest->points -= take(id, latest->points, PointsBucket::pending, latest->available_at);
            if (latest->points == 0) {
                editor.remove_pending(latest);
            }
        }
        editor.save_changes();
    }
    for (const auto& [id, lot] : std::views::reverse(lots)) {
        if (execution.now >= id.expires_at) {
            continue;
        }
        LotEditor editor(execution.state, id);
        editor.lot().available -=
            take(id, editor.lot().available, PointsBucket::available, execution.now);
        editor.save_changes();
    }
    return points - missing;
}

void give_up(Execution& execution, const Lots& lots) {
    for (const auto& [id, lot] : lots) {
        if (books_at_once(execution)) {
            expire(execution, id);
            continue;
        }
        LotEditor editor(execution.state, id, lot);
        editor.clear();
        editor.save_changes();
        for (const Maturing& part : lot.pending) {
            set_aside(execution, id, PointsBucket::pending, part.available_at, part.points);
        }
        if (lot.available > 0) {
            set_aside(execution, id, PointsBucket::available, execution.now, lot.available);
        }
    }
}

void mature(Execution& execution, const LotId& lot, TimeMs available_at) {
    LotEditor editor(execution.state, lot);
    const auto part =
        std::ranges::find(editor.lot().pending, available_at, &Maturing::available_at);
    assert(part != editor.lot().pending.end());
    const Amount points = part->points;
    editor.remove_pending(part);
    editor.lot().available += points;
    editor.save_changes();
    move_points(execution, lot, PointsBucket::pending, PointsBucket::available, points);
}

void expire(Execution& execution, const LotId& lot) {
    LotEditor editor(execution.state, lot);
    const Amount pending = editor.lot().pending_points();
    const Amount available = editor.lot().available;
    editor.clear();
    editor.save_changes();
    if (pending > 0) {
        move_points(execution, lot, PointsBucket::pending, PointsBucket::expired, pending);
    }
    if (available > 0) {
        move_points(execution, lot, PointsBucket::available, PointsBucket::expired, available);
    }
}

std::string sponsor_of(const Programme& programme, std::string_view provider) {
    return programme.sponsor.empty() ? std::string(provider) : programme.sponsor;
}

Result<Amount> award_points(
    Execution& execution,
    const Programme& programme,
    std::string_view provider,
    const Account& account,
    Amount grams
) {
    const Purse before = purse_of_today(execution, programme, account);
    Int128 earned = points_for(programme, grams);
    earned = lowered(earned, programme.cap_day, before.awarded_day);
    earned = lowered(earned, programme.cap_month, before.awarded_month);
    if (earned > amount_max) {
        return refuse(ErrorCode::amount_overflow, "the points would be out of range");
    }
    const auto points = static_cast<Amount>(earned);
    if (points == 0) {
        return 0;
    }
    const LotId lot = {
        .account = account,
        .programme = programme.slug,
        .expires_at = expires_at(programme, execution.now),
        .sponsor = sponsor_of(programme, provider),
    };
    TRY(award(execution, programme, lot, points));
    if (publish_figures(execution.rules) && before.awarded_month == 0) {
        count_earner(execution.state, programme.slug, before.month);
    }
    Purse purse = find_purse(execution.state, account, programme.slug);
    purse.day = before.day;
    purse.awarded_day = before.awarded_day + points;
    purse.month = before.month;
    purse.awarded_month = before.awarded_month + points;
    save(execution.state, schema::purse(account.text(), programme.slug), purse);
    return points;
}

TakenBack claw_back_points(
    Execution& execution,
    const Programme& programme,
    const Account& account,
    Amount points,
    Amount grams
) {
    if (!programme.take_back) {
        return {.points = points};
    }
    const auto retained =
        static_cast<Amount>(std::min<Int128>(points, points_for(programme, grams)));
    const Amount wanted = points - retained;
    const Amount taken = take_back(execution, account, programme.slug, wanted);
    return {.points = retained, .unbacked = wanted - taken};
}

}  // namespace tanji::ledger
