#include "tools/gateway/provider/facts/fact_page.h"

#include "ledger/base/crypto.h"
#include "tools/gateway/provider/facts/deliveries.h"
#include "tools/gateway/provider/facts/fact_rows.h"
#include "tools/gateway/provider/ride_table/ride_table.h"
#include "tools/gateway/provider/ride_table/ride_values.h"
#include "tools/gateway/provider/ride_table/wanted_rides.h"
#include "tools/lib/base/format.h"

#include <algorithm>
#include <ranges>

namespace tanji::gateway {
namespace {

using facts::AccountDay;
using facts::Fact;

const Mark<Day> facts_floor_mark{"rides.floor"};

// The first day whose facts are still kept.
Day facts_floor(Database& db) {
    return facts_floor_mark.read_or_default(db);
}

std::pair<TimeS, std::size_t> key_of_fact(const Fact& fact) {
    return {fact.end, std::hash<std::string>()(fact.tag)};
}

StoredRide stored_ride(const Row& row) {
    StoredRide ride{
        .link = row.text("link"),
        .card = row.text("card"),
        .account = UserId::from_hex(row.text("account")).value_or(UserId()),
        .scene = row.text("scene"),
        .number = row.text("number"),
        .state = ride_state_of(row),
        .refused = row.text("refused"),
        .on_ledger = row.text("on_ledger"),
        .known =
            {.valuation = {.values = row.text("wanted"), .micrograms = row.integer("micrograms")},
             .basis = row.integer("basis"),
             .start = ride_record("", row.text("wanted")).start,
             .end = row.integer("ended")},
        .is_cancelled = row.integer("cancelled") != 0,
        .expected_micrograms = row.integer("micrograms"),
        .correctable_until = row.integer("correctable_until"),
        .derived = row.is_null("derived") ? std::nullopt : std::optional(row.integer("derived")),
        .micrograms_before = row.integer("micrograms_before"),
        .lost = {row.text("lost"), row.integer("lost_at")},
    };
    ride.known.account = ride.account;
    const bool is_on_ledger = !ride.on_ledger.empty();
    ride.is_dropped = ride.state == RideState::revoking ||
                      (!is_on_ledger && (!ride.is_wanted() || ride.state != RideState::due));
    if (ride.state == RideState::wrong || ride.state == RideState::too_late) {
        ride.expected_micrograms = is_on_ledger ? ride.micrograms_before : 0;
    }
    return ride;
}

// A correction can move a ride to another day or account. This stores in each fact the other
// account days that have a version of its tag, so that loading one version loads all.
void connect_versions(std::span<Fact* const> facts) {
    std::unordered_map<std::string_view, std::vector<AccountDay>> places;
    for (const Fact* const fact : facts) {
        const AccountDay place{fact->account, day_of(fact->end)};
        if (!fact->tag.empty() && !std::ranges::contains(places[fact->tag], place)) {
            places[fact->tag].push_back(place);
        }
    }
    for (Fact* const fact : facts) {
        if (!fact->tag.empty()) {
            fact->elsewhere = places[fact->tag];
            std::erase(fact->elsewhere, AccountDay{fact->account, day_of(fact->end)});
        }
    }
}

}  // namespace

void lock_facts(Transaction& tx) {
    tx.lock("facts");
}

std::vector<Fact> facts_in(const Row& row) {
    auto facts = facts::decode_facts(row.text("facts"));
    if (!facts) {
        throw DatabaseError("a row of fact_days is damaged, or from a newer tanji-gateway");
    }
    for (Fact& fact : *facts) {
        fact.account = account_day_of(row).account;
    }
    return *std::move(facts);
}

std::int64_t StoredRide::checksum() const {
    const Hash hash = sha256(is_cancelled ? "1" : "0", known.valuation.values);
    return static_cast<std::int64_t>(read_u64(hash.view()) >> 1U);
}

FactPage::FactPage(Gateway& gateway, const Deliveries& assumed)
    : gateway_(gateway),
      db_(gateway.db()),
      floor_(facts_floor(gateway.db())),
      deliveries_(assumed.begin(), assumed.end()) {
    deliveries_[facts::inherited] = {.is_live = true, .is_dated = true};
}

// --- Reading ---

bool FactPage::exists(facts::DeliveryId id) {
    const auto [found, is_new] = deliveries_.try_emplace(id);
    if (is_new) {
        if (const auto row = db_.one(
                "SELECT state, is_dated, as_of, is_restated FROM deliveries WHERE id = $1", {id}
            )) {
            found->second = {
                .is_live = row->text("state") == "live",
                .is_dated = row->integer("is_dated") != 0,
                .as_of = row->integer("as_of"),
                .is_restated = row->integer("is_restated") != 0,
            };
        }
    }
    return found->second.has_value();
}

facts::Delivery FactPage::delivery(facts::DeliveryId id) {
    return exists(id) ? *deliveries_.at(id) : facts::Delivery();
}

void FactPage::read_links(const std::vector<AccountDay>& days) {
    std::vector<SqlValues> accounts;
    for (const AccountDay& day : days) {
        if (accounts_.try_emplace(day.account).second) {
            accounts.push_back({day.account.hex()});
        }
    }
    for (const CardLink& stored : links_of_accounts(db_, accounts)) {
        const CardLink& link = links_.try_emplace(stored.id, stored).first->second;
        accounts_[link.account].push_back(&link);
    }
}

void FactPage::read_days(std::vector<AccountDay> days) {
    std::erase_if(days, [&](const AccountDay& day) { return !days_.try_emplace(day).second; });
    read_links(days);
    std::map<Day, std::vector<SqlValues>> accounts;
    for (const AccountDay& day : days) {
        accounts[day.day].push_back({blob_of(day.account)});
    }
    // The link that continues a renewed one is the last of that card which was not renewed.
    const auto continued = [&](const Fact& fact) {
        const CardLink* const old = link(fact.link);
        const CardLink* next = nullptr;
        for (const CardLink* const other : accounts_[fact.account]) {
            if (old != nullptr && old->state == LinkState::renewed && other->card == old->card &&
                other->state != LinkState::renewed &&
                other->since <= std::max(old->since, other->kept_since()) &&
                other->ended.value_or(time_s_max) >= old->ended) {
                next = other;
            }
        }
        return next != nullptr ? next->id : fact.link;
    };
    for (const auto& [day, of_day] : accounts) {
        for (const Row& row : read_fact_rows(db_, day, of_day)) {
            StoredDay& stored = days_[account_day_of(row)];
            stored.bytes = row.text("facts");
            for (Fact& fact : facts_in(row)) {
                fact.link = continued(fact);
                stored.facts.emplace(key_of_fact(fact), std::move(fact));
            }
        }
    }
    read_inheritable(days);
}

void FactPage::read_inheritable(const std::vector<AccountDay>& days) {
    if (!has_inheritable_) {
        has_inheritable_ =
            db_.one(
                   "SELECT link FROM rides WHERE derived IS NULL AND link IS NOT NULL"
                   " ORDER BY link, ended LIMIT 1"
            )
                .has_value();
    }
    std::vector<SqlValues> probes;
    for (const AccountDay& day : *has_inheritable_ ? days : std::vector<AccountDay>()) {
        for (const CardLink* const link : accounts_[day.account]) {
            probes.push_back({link->id, std::to_string(start_of_day(day.day, tools::ledger_zone()))}
            );
        }
    }
    for (const Row& row : run_in_bulk(
             db_,
             "SELECT tag, link, ended, wanted FROM (VALUES {}) AS v CROSS JOIN rides"
             " WHERE derived IS NULL AND link = v.column1 AND ended >= CAST(v.column2 AS BIGINT)"
             " AND ended < CAST(v.column2 AS BIGINT) + 86400 AND wanted IS NOT NULL",
             {},
             probes
         )) {
        StoredDay& stored = days_[{link(row.text("link"))->account, day_of(row.integer("ended"))}];
        stored.inheritable.push_back(row.text("tag"));
        stored.first = std::min(stored.first, ride_record("", row.text("wanted")).start);
        stored.last = std::max(stored.last, row.integer("ended"));
    }
}

// Reads the rides with these tags, and adds their account days to `days`. Such a day has the fact
// that decides the ride, and that fact names the days of all other versions.
void FactPage::read_rides(const std::vector<std::string>& tags, std::vector<AccountDay>& days) {
    std::vector<SqlValues> unknown;
    for (const std::string& tag : tags) {
        if (!tag.empty() && rides_.try_emplace(tag).second) {
            unknown.push_back({tag});
        }
    }
    std::ranges::sort(unknown, {}, [](const SqlValues& tag) -> auto& { return tag[0].bytes; });
    for (const Row& row : run_in_bulk(
             db_,
             "SELECT tag, link, card, account, scene, number, state, wanted, micrograms, basis,"
             " rides.ended, cancelled, derived, micrograms_before, refused, lost, lost_at,"
             " COALESCE(sent, counted) AS on_ledger,"
             " (SELECT correctable_until FROM ride_batches WHERE id = batch"
             " AND counted IS NOT NULL) AS correctable_until"
             " FROM rides LEFT JOIN ride_holds USING (tag) LEFT JOIN links ON links.id = link"
             " WHERE rides.tag IN ({})",
             {},
             unknown
         )) {
        const StoredRide& ride = rides_[row.text("tag")].emplace(stored_ride(row));
        if (!row.is_null("account")) {
            days.push_back({ride.account, day_of(ride.known.end)});
            uninherited_.push_back(row.text("tag"));
        }
    }
}

void FactPage::load(std::vector<AccountDay> days, std::vector<std::string> tags) {
    while (!days.empty() || !tags.empty()) {
        read_rides(std::exchange(tags, {}), days);
        read_days(days);
        for (const AccountDay& day : std::exchange(days, {})) {
            StoredDay& stored = days_[day];
            if (std::exchange(stored.is_loaded, true)) {
                continue;
            }
            unexpanded_.insert(day);
            unpurged_.insert(day.account);
            tags.insert(tags.end(), stored.inheritable.begin(), stored.inheritable.end());
            for (const auto& [key, fact] : stored.facts) {
                count(fact, -1);
                rejects_.add(fact, -1);
                tags.push_back(fact.tag);
                days.insert(days.end(), fact.elsewhere.begin(), fact.elsewhere.end());
                for (const facts::Statement& statement : fact.statements) {
                    stored.deliveries.insert(statement.delivery);
                }
            }
        }
    }
}

void FactPage::prefetch() {
    std::vector<AccountDay> around;
    for (const AccountDay& day : unexpanded_) {
        Day reach = 1;
        for (const auto& [key, fact] : days_[day].facts) {
            reach = std::max(reach, fact.days_before());
        }
        for (Day other = day.day - reach; other <= day.day + reach; ++other) {
            around.push_back({day.account, other});
        }
    }
    read_days(std::move(around));
}

// Loads the days with which a loaded one can pair or overlap, those whose baseline it is, and the
// day before a meter's silence or reset.
void FactPage::load_adjacent() {
    // Each day of a meter touches the next, which would load its whole history.
    const auto can_meet = [](const Fact& fact) { return fact.kind != Fact::Kind::meter_day; };
    const auto are_connected = [&](const AccountDay& earlier, const AccountDay& later) {
        TimeS last = days_[earlier].last;
        TimeS first = days_[later].first;
        for (const auto& [key, fact] : days_[earlier].facts) {
            last = can_meet(fact) ? std::max(last, fact.end + fact.longest_s) : last;
        }
        for (const auto& [key, fact] : days_[later].facts) {
            first = can_meet(fact) ? std::min(first, fact.start) : first;
        }
        return first <= last;
    };
    while (!unexpanded_.empty()) {
        prefetch();
        std::vector<AccountDay> more;
        for (const AccountDay& day : std::exchange(unexpanded_, {})) {
            const auto shifted = [&](Day days) { return AccountDay{day.account, day.day + days}; };
            for (const Day side : {-1, 1}) {
                if (are_connected(std::min(day, shifted(side)), std::max(day, shifted(side)))) {
                    more.push_back(shifted(side));
                }
            }
            for (const auto& [key, fact] : days_[day].facts) {
                const bool looks_back = fact.days_before() > 0 && fact.thousandths == 0;
                for (Day later = looks_back ? -1 : 1;
                     !days_[day].is_follower && later <= fact.days_before();
                     ++later) {
                    StoredDay& follower = days_[shifted(later)];
                    if (!follower.is_loaded && !follower.facts.empty()) {
                        follower.is_follower = true;
                        more.push_back(shifted(later));
                    }
                }
            }
        }
        load(std::move(more));
    }
}

std::vector<AccountDay> FactPage::load_connected() {
    load_adjacent();
    std::vector<AccountDay> days;
    for (const auto& [day, stored] : days_) {
        if (stored.is_loaded && !stored.is_follower) {
            days.push_back(day);
        }
    }
    return days;
}

// --- What is loaded ---

const StoredRide* FactPage::ride(const std::string& tag) const {
    const auto found = rides_.find(tag);
    return found != rides_.end() && found->second ? &*found->second : nullptr;
}

const CardLink* FactPage::link(const std::string& id) const {
    const auto found = links_.find(id);
    return found != links_.end() ? &found->second : nullptr;
}

std::vector<const CardLink*> FactPage::links_of(const UserId& account) const {
    const auto found = accounts_.find(account);
    return found != accounts_.end() ? found->second : std::vector<const CardLink*>();
}

std::vector<Fact*> FactPage::versions_of(const Fact& fact) {
    const AccountDay day{fact.account, day_of(fact.end)};
    if (const auto found = days_.find(day); found == days_.end() || !found->second.is_loaded) {
        load({day});
    }
    std::vector<Fact*> versions;
    const auto [first, last] = days_[day].facts.equal_range(key_of_fact(fact));
    for (auto each = first; each != last; ++each) {
        if (each->second.tag == fact.tag && !each->second.statements.empty()) {
            versions.push_back(&each->second);
        }
    }
    return versions;
}

std::vector<Fact*> FactPage::facts_of(std::set<UserId> accounts) {
    std::vector<Fact*> found;
    std::vector<UserId> queue(accounts.begin(), accounts.end());
    const auto include = [&](const UserId& account) {
        if (accounts.insert(account).second) {
            queue.push_back(account);
        }
    };
    for (std::size_t i = 0; i < queue.size(); ++i) {
        const UserId account = queue[i];
        for (auto day = days_.lower_bound({account, 0});
             day != days_.end() && day->first.account == account;
             ++day) {
            for (auto& [key, fact] : day->second.facts) {
                if (!day->second.is_loaded || fact.statements.empty()) {
                    continue;
                }
                found.push_back(&fact);
                for (const AccountDay& other : fact.elsewhere) {
                    include(other.account);
                }
                if (const StoredRide* const stored = ride(fact.tag)) {
                    include(stored->account);
                }
            }
        }
    }
    connect_versions(found);
    return found;
}

std::vector<std::set<UserId>> FactPage::groups() const {
    std::set<UserId> moved;
    for (const auto& [day, stored] : days_) {
        for (const auto& [key, fact] : stored.facts) {
            const StoredRide* const known = fact.tag.empty() ? nullptr : ride(fact.tag);
            if (known != nullptr && known->account != day.account) {
                moved.insert({day.account, known->account});
            }
            for (const AccountDay& other : fact.elsewhere) {
                moved.insert({day.account, other.account});
            }
        }
    }
    std::vector groups{moved};
    for (const auto& [account, links] : accounts_) {
        if (!moved.contains(account)) {
            groups.push_back({account});
        }
    }
    return groups;
}

Fact& FactPage::find_or_add(Fact fact) {
    for (Fact* const version : versions_of(fact)) {
        if (version->link == fact.link && version->value() == fact.value()) {
            return *version;
        }
    }
    const AccountDay day{fact.account, day_of(fact.end)};
    unexpanded_.insert(day);
    fact.statements.clear();
    return days_[day].facts.emplace(key_of_fact(fact), std::move(fact))->second;
}

// --- Writing ---

// Adds the fact to the balances of its deliveries, or subtracts it.
void FactPage::count(const Fact& fact, std::int64_t sign, std::string_view outcome) {
    for (const facts::Statement& statement : fact.statements) {
        if (statement.delivery != facts::inherited && !fact.shares_row()) {
            const std::string name(outcome.empty() ? fact.outcome_of(statement) : outcome);
            tally_[{statement.delivery, name}] += sign;
        }
    }
}

void FactPage::save_days(Transaction& tx) {
    std::vector<SqlValues> written;
    std::map<facts::DeliveryId, std::vector<AccountDay>> newly_stated;
    for (auto& [place, stored] : days_) {
        if (!stored.is_loaded) {
            continue;
        }
        std::vector<Fact*> facts;
        std::set<facts::DeliveryId> deliveries;
        Attention attention = Attention::none;
        for (auto& [key, fact] : stored.facts) {
            if (!fact.statements.empty()) {
                facts.push_back(&fact);
                count(fact, 1);
                rejects_.add(fact, 1);
                attention = std::max(attention, attention_of(fact.outcome));
            }
            for (const facts::Statement& statement : fact.statements) {
                deliveries.insert(statement.delivery);
            }
        }
        const Blob account = blob_of(place.account);
        for (const facts::DeliveryId id : deliveries) {
            if (stored.deliveries.erase(id) == 0 && id != facts::inherited) {
                newly_stated[id].push_back(place);
            }
        }
        for (const facts::DeliveryId id : stored.deliveries) {
            remove_delivery_day(tx, id, place);
        }
        if (facts.empty() && !stored.bytes.empty()) {
            tx.run("DELETE FROM fact_days WHERE day = $1 AND account = $2", {place.day, account});
            drop_due_day(tx, place);
        } else if (Bytes bytes = encode_facts(facts); !facts.empty() && bytes != stored.bytes) {
            written.push_back(
                {place.day, account, std::to_underlying(attention), Blob{std::move(bytes)}}
            );
        }
    }
    run_in_bulk(
        tx,
        "INSERT INTO fact_days (day, account, attention, facts) VALUES {}"
        " ON CONFLICT (day, account) DO UPDATE"
        " SET attention = excluded.attention, facts = excluded.facts",
        {},
        written
    );
    for (const auto& [id, days] : newly_stated) {
        add_delivery_days(tx, id, days);
    }
}

void FactPage::save_rides(Transaction& tx) {
    // In the order of accounts, in which the daily run then updates them.
    std::vector<std::pair<const std::string*, const StoredRide*>> changed;
    changed.reserve(changed_.size());
    for (const std::string& tag : changed_) {
        changed.emplace_back(&tag, ride(tag));
    }
    std::ranges::sort(changed, {}, [](const auto& each) {
        return std::tie(each.second->account, *each.first);
    });
    std::vector<DerivedRide> rides;
    rides.reserve(changed.size());
    for (const auto& [tag, each] : changed) {
        rides.push_back({
            .tag = *tag,
            .link = each->link,
            .scene = each->scene,
            .number = each->number,
            .wanted = each->known.valuation.values,
            .ended = each->known.end,
            .micrograms = each->known.valuation.micrograms,
            .is_cancelled = each->is_cancelled,
            .basis = each->known.basis,
            .checksum = each->checksum(),
        });
    }
    store_wanted_rides(tx, rides);
    rides.clear();
    for (const std::string& tag : rebased_) {
        if (const StoredRide& each = *ride(tag); !changed_.contains(tag)) {
            rides.push_back({.tag = tag, .basis = each.known.basis, .checksum = each.checksum()});
        }
    }
    rebase_rides(tx, rides);
    const auto is_contested = [](const auto& each) {
        return each.second.is_contested.value_or(false);
    };
    if ((!changed_.empty() || !hold_changes_.empty()) &&
        (std::ranges::any_of(hold_changes_, is_contested) || has_ride_holds(tx))) {
        std::vector<std::string> tags;
        std::ranges::set_union(changed_, std::views::keys(hold_changes_), std::back_inserter(tags));
        review_ride_holds(tx, tags, hold_changes_);
    }
}

void FactPage::save(Transaction& tx) {
    facts_of(std::move(groups().front()));  // connects the versions
    save_days(tx);
    save_rides(tx);
    store_erased_facts(tx, erased_);
    rejects_.save(tx);
    for (const auto& [key, change] : tally_) {
        if (change != 0 && exists(key.first)) {
            add_to_balance(tx, key.first, /*is_fact=*/true, key.second, change);
        }
    }
}

void delete_old_facts(Gateway& gateway, Day day) {
    Database& db = gateway.db();
    const auto in_pages = [&](const std::function<std::int64_t(Transaction&)>& delete_page) {
        for (std::int64_t deleted = 1; deleted > 0 && !gateway.is_stopping();) {
            db.transaction([&](Transaction& tx) {
                lock_facts(tx);
                // The floor never falls, because a longer retention period restores no fact.
                facts_floor_mark.write(tx, std::max(facts_floor(tx), day));
                deleted = delete_page(tx);
            });
        }
    };
    // The daily retry has deleted the rejected facts, unless it failed.
    db.transaction([&](Transaction& tx) {
        lock_facts(tx);
        RejectCounts rejects;
        for (const Row& row : tx.all(
                 "DELETE FROM fact_days WHERE attention > 0 AND attention = $1 AND day < $2"
                 " RETURNING day, account, facts",
                 {std::to_underlying(Attention::rejected), day}
             )) {
            for (const facts::Fact& fact : facts_in(row)) {
                rejects.add(fact, -1);
            }
        }
        rejects.save(tx);
    });
    // For `(day, account) IN`, SQLite would scan the whole day for each page.
    in_pages([&](Transaction& tx) {
        return tx.run(
            "DELETE FROM fact_days WHERE day = (SELECT MIN(day) FROM fact_days WHERE day < $1)"
            " AND account IN (SELECT account FROM fact_days"
            " WHERE day < $1 ORDER BY day, account LIMIT 10000)",
            {day}
        );
    });
    const TimeS before = start_of_day(day, tools::ledger_zone());
    for (const DeliveryRow& old :
         find_deliveries(db, "WHERE first_day < $1 OR arrived < $2", {day, before})) {
        in_pages([&](Transaction& tx) { return remove_page_of_delivery_days(tx, old.id, day); });
        if (old.arrived < before && old.last_day.value_or(0) < day && !gateway.is_stopping()) {
            db.transaction([&](Transaction& tx) {
                lock_facts(tx);
                discard_delivery(tx, old.id);
            });
        }
    }
}

}  // namespace tanji::gateway
