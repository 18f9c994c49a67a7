#include "ledger/carbon/points/lot.h"

#include "ledger/base/crypto.h"
#include "ledger/base/rules.h"
#include "ledger/carbon/parties/account.h"
#include "ledger/carbon/parties/anonymity_set.h"
#include "ledger/carbon/points/sponsor_book.h"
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
    return !older_rules::waits_for_crowds(execution.rules) ||
           anonymity_threshold(execution.state) == 1;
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

// Posts points of the lot, and counts those that leave its sponsor's books. Returns how many of
// them settled a shortfall.
Result<Amount> post_from_lot(
    Execution& execution, const LotId& lot, PointsBucket from, PointsBucket to, Amount points
) {
    TRY_ASSIGN(
        const auto settled,
        post_points(execution, lot.programme, purse_owner(lot), from, to, points)
    );
    if (!lot.is_set_aside()) {
        const bool expires = to == PointsBucket::expired;
        count_for_sponsor(
            execution,
            lot.programme,
            lot.sponsor,
            expires ? &SponsorPoints::expired : &SponsorPoints::taken,
            expires || to == PointsBucket::revoked ? points : settled
        );
    }
    return settled;
}

// The same for points that were awarded before, which cannot overflow.
Amount move_points(
    Execution& execution, const LotId& lot, PointsBucket from, PointsBucket to, Amount points
) {
    const auto settled = post_from_lot(execution, lot, from, to, points);
    assert(settled.has_value());
    return *settled;
}

// Expires points that were not available. They settle a shortfall first.
void settle_or_expire(Execution& execution, const LotId& lot, PointsBucket from, Amount points) {
    const Purse purse = find_purse(execution.state, purse_owner(lot), lot.programme);
    const Amount settled = std::min(points, purse.shortfall);
    if (settled > 0) {
        move_points(execution, lot, from, PointsBucket::available, settled);
    }
    if (points > settled) {
        move_points(execution, lot, from, PointsBucket::expired, points - settled);
    }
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
        settle_or_expire(execution, id, from, points);
        return;
    }
    const Amount settled = move_points(execution, id, from, PointsBucket::available, points);
    LotEditor editor(execution.state, id);
    editor.lot().available += points - settled;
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

// Pending points first, then available ones, each from the lot that would be spent last.
Amount take_from_lots(Execution& execution, const Lots& lots, Amount points) {
    const bool is_booked = books_at_once(execution);
    Amount missing = points;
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

Amount take_own_points(
    Execution& execution,
    const Account& account,
    std::string_view programme,
    std::string_view sponsor,
    Amount points
) {
    if (older_rules::takes_any_points_first(execution.rules)) {
        return 0;
    }
    Lots own = lots_of(execution.state, account, programme);
    std::erase_if(own, [&](const auto& each) { return each.first.sponsor != sponsor; });
    return take_from_lots(execution, own, points);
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
    TRY_ASSIGN(
        const auto settled, post_from_lot(execution, lot, PointsBucket::awarded, to, points)
    );
    LotEditor editor(execution.state, lot);
    if (at_once) {
        editor.lot().available += points - settled;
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
    Execution& execution,
    const Account& account,
    std::string_view programme,
    std::string_view sponsor,
    Amount points
) {
    const Amount own = take_own_points(execution, account, programme, sponsor, points);
    return own +
           take_from_lots(execution, lots_of(execution.state, account, programme), points - own);
}

void take_back_in_full(
    Execution& execution,
    const Account& account,
    std::string_view programme,
    std::string_view sponsor,
    Amount points
) {
    if (points == 0) {
        return;
    }
    for (const auto& [id, lot] : lots_of(execution.state, account, programme)) {
        if (execution.now >= id.expires_at) {
            expire(execution, id);
        }
    }
    const auto take_any = [&](Amount wanted) {
        return take_from_lots(execution, lots_of(execution.state, account, programme), wanted);
    };
    Amount missing = points;
    missing -= older_rules::takes_any_points_first(execution.rules)
                   ? take_any(points)
                   : take_own_points(execution, account, programme, sponsor, points);
    Purse purse = find_purse(execution.state, account, programme);
    const Amount covered = std::min(missing, purse.lapsed);
    if (covered > 0) {
        purse.lapsed -= covered;
        save(execution.state, schema::purse(account.text(), programme), purse);
    }
    missing -= covered;
    missing -= older_rules::takes_any_points_first(execution.rules) ? 0 : take_any(missing);
    if (missing > 0) {
        const auto posted = post_points(
            execution, programme, account, PointsBucket::available, PointsBucket::revoked, missing
        );
        assert(posted.has_value());
    }
    count_for_sponsor(execution, programme, sponsor, &SponsorPoints::revoked, points - covered);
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
    const Amount settled =
        move_points(execution, lot, PointsBucket::pending, PointsBucket::available, points);
    editor.lot().available += points - settled;
    editor.save_changes();
}

void expire(Execution& execution, const LotId& lot) {
    LotEditor editor(execution.state, lot);
    const Amount pending = editor.lot().pending_points();
    const Amount available = editor.lot().available;
    editor.clear();
    editor.save_changes();
    if (pending > 0) {
        settle_or_expire(execution, lot, PointsBucket::pending, pending);
    }
    if (available > 0) {
        move_points(execution, lot, PointsBucket::available, PointsBucket::expired, available);
    }
}

}  // namespace tanji::ledger
