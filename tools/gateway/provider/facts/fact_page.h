// The owner of `fact_days`, and the step from a provider's facts to the table `rides`. A fact is
// one version of a ride, gate tap, meter day or cancellation, with the deliveries that state it
// (tools/lib/facts/fact.h). A row has all facts of one account and day, an account day, in one
// value. A correction adds a fact and overwrites none, so withdrawing its delivery undoes it.
//
// A FactPage is a unit of work over some account days. It also loads all that their rides depend
// on: other versions of their tags, adjacent days, and a meter's earlier days. save() then writes
// the facts, the rides and the deliveries' balances together. If something else has written a
// ride's `wanted`, a page inherits that value as a fact when it first loads the ride.
//
// A page deletes the facts that may not stay: those of erased rides, those of ended links that
// support no sent ride, and rejected ones after their deadline. If such a fact decides its tag, all
// versions go, because an older one would otherwise count again. For what stays of an erased ride,
// see erased_facts.h.

#pragma once

#include "tools/gateway/core/recovery.h"
#include "tools/gateway/links/card_links.h"
#include "tools/gateway/provider/facts/due_days.h"
#include "tools/gateway/provider/facts/erased_facts.h"
#include "tools/gateway/provider/facts/reject_counts.h"
#include "tools/gateway/provider/facts/ride_holds.h"
#include "tools/gateway/provider/facts/ride_valuer.h"
#include "tools/gateway/provider/ride_table/ride_table.h"
#include "tools/lib/facts/derive.h"

#include <cstdint>
#include <map>
#include <optional>
#include <set>
#include <span>
#include <string>
#include <unordered_map>
#include <vector>

namespace tanji::gateway {

// What a fact with this outcome needs.
Attention attention_of(std::string_view outcome);
// Whether a rejected fact becomes a ride once staff supply what it lacks.
bool is_repairable(std::string_view outcome);

// Serialises the transactions that write facts or end links.
void lock_facts(Transaction& tx);

// The facts of a row of `fact_days`. Throws a DatabaseError if they are damaged.
std::vector<facts::Fact> facts_in(const Row& row);

// Whether the fact belongs to a ride whose tag changes with its times (ride_pairs.h).
bool may_pair(const facts::Fact& fact);

// A row of `rides`.
struct StoredRide {
    std::string link;  // empty: it is erased, or only the ledger knows it
    std::string card;  // the digest of the link's
    UserId account;
    std::string scene;
    std::string number;
    RideState state = RideState::due;
    std::string refused;     // values that are not sent again
    std::string on_ledger;   // the values that are sent, or else counted
    facts::KnownRide known;  // without values unless it is wanted; `end` is always set
    bool is_cancelled = false;
    bool is_dropped = false;         // neither on the ledger nor due, so it can only be sent anew
    Amount expected_micrograms = 0;  // what the ledger has, or will have
    TimeS correctable_until = 0;     // 0 unless it is counted
    std::optional<std::int64_t> derived;  // the checksum() of what a page last wrote
    Amount micrograms_before = 0;         // of `on_ledger`, if other values are wanted
    LostValues lost = {};

    bool is_wanted() const { return !known.valuation.values.empty(); }
    bool is_final() const { return state == RideState::erased || state == RideState::conflict; }
    std::int64_t checksum() const;
};

// A change of `wanted` or `cancelled`.
struct RideChange {
    std::string tag;
    std::optional<StoredRide> before;
    StoredRide after;
    std::string outcome;  // of the fact that decides; empty if none is live
};

struct PageResult {
    struct Rows {
        std::int64_t count = 0;
        std::uint32_t first_line = UINT32_MAX;
    };

    std::vector<RideChange> changes;
    // The statements that were derived for the first time, by delivery and outcome. An entry
    // counts only if it has no exit.
    std::map<std::pair<facts::DeliveryId, std::string>, Rows> new_rows;
    std::int64_t expired = 0;  // repairable rides whose reporting deadline has now passed
};

// REQUIRES: a page is loaded in the transaction that saves it, after lock_facts().
class FactPage final : private facts::Context {
public:
    using Deliveries = std::map<facts::DeliveryId, facts::Delivery>;

    // `assumed` replaces the stored states of these deliveries. Such a page must not be saved.
    explicit FactPage(Gateway& gateway, const Deliveries& assumed = {});

    void load(std::vector<facts::AccountDay> days, std::vector<std::string> tags = {});
    // Reads ahead what derive() will need for the loaded days, in a few queries.
    void prefetch();

    // Loads all that derive() will need, and returns the days that it will derive completely.
    std::vector<facts::AccountDay> load_connected();

    // These three see only what is loaded. The first two return null if there is none.
    const StoredRide* ride(const std::string& tag) const;
    const CardLink* link(const std::string& id) const;
    std::vector<const CardLink*> links_of(const UserId& account) const;
    // The facts with the tag, end and account of this one.
    std::vector<facts::Fact*> versions_of(const facts::Fact& fact);
    // The facts of these accounts, and of all that share a tag with them.
    std::vector<facts::Fact*> facts_of(std::set<UserId> accounts);

    // Returns the stored fact with this value and link. It is added, without a statement, if there
    // is none. save() drops facts without statements.
    facts::Fact& find_or_add(facts::Fact fact);

    // The reporting deadline does not apply to these tags, nor to those of queued pairs, because
    // they are sent as corrections.
    void waive_deadline(std::function<bool(const std::string& tag)> is_waived) {
        is_waived_ = std::move(is_waived);
    }

    // If lost statements about this fact's ride may be coming again, in any order: since when.
    std::optional<facts::Stamp> repeats_since(const facts::Fact& fact);

    // Deletes what links, erasures and discarded deliveries no longer allow.
    void purge();
    // Derives the loaded days, or only those of `accounts`, and changes their rides in memory.
    PageResult derive(RideValuer& valuer, const std::set<UserId>* accounts = nullptr);
    // Of facts without consent: the index of each that would lower a known ride, and its tag.
    std::map<std::size_t, std::string> find_lowering(
        RideValuer& valuer, std::vector<facts::Fact> facts
    );

    void save(Transaction& tx);

private:
    using Tally = std::map<std::pair<facts::DeliveryId, std::string>, std::int64_t>;

    struct StoredDay {
        Bytes bytes;                                                      // as stored
        std::multimap<std::pair<TimeS, std::size_t>, facts::Fact> facts;  // by end and tag
        std::vector<std::string> inheritable;    // the tags of rides that are older than the facts
        TimeS first = time_s_max;                // when one of those starts
        TimeS last = 0;                          // and ends
        std::set<facts::DeliveryId> deliveries;  // as stored
        bool is_loaded = false;                  // otherwise it is only read
        bool is_follower = false;                // loaded because its baseline may change
    };

    struct Arrival {
        facts::Stamp arrived = 0;
        facts::Stamp made = 0;  // 0: unknown
    };
    // The database's last recovery.
    struct RepeatPeriod {
        TimeS detected = 0;  // 0: there was none
        facts::Stamp since = 0;
        bool is_open = false;
    };

    facts::Delivery delivery(facts::DeliveryId id) override;
    facts::Valuation value(const facts::Trip& trip) override;
    bool is_one_at_a_time(const facts::Fact& fact) override;
    const facts::KnownRide* known(const std::string& tag) override;

    // fact_page.cpp: reading and writing
    void read_links(const std::vector<facts::AccountDay>& days);
    void read_days(std::vector<facts::AccountDay> days);
    void read_inheritable(const std::vector<facts::AccountDay>& days);
    void read_rides(const std::vector<std::string>& tags, std::vector<facts::AccountDay>& days);
    bool exists(facts::DeliveryId id);
    void load_adjacent();
    // The loaded accounts, each alone, except that all whose tags have moved are one group. Small
    // groups stay in the processor's cache.
    std::vector<std::set<UserId>> groups() const;
    void count(const facts::Fact& fact, std::int64_t sign, std::string_view outcome = {});
    void save_days(Transaction& tx);
    void save_rides(Transaction& tx);

    // fact_rules.cpp: what happens to facts and rides
    bool has_consent(const facts::Fact& fact) const;
    bool is_erased(const facts::Fact& fact) const;
    void keep_statements_of_erased(std::vector<facts::Fact*> facts);
    void purge(const std::vector<facts::Fact*>& facts);
    void inherit(const std::string& tag, StoredRide& stored);
    void prepare(RideValuer& valuer);
    std::vector<facts::Fact*> earlier_meter_days(std::span<facts::Fact* const> facts);
    void apply(const std::string& tag, const facts::Ride& ride, PageResult& result);
    bool is_newly_stated(const facts::Fact* fact);
    void count_new_rows(facts::Fact& fact, PageResult& result);
    void remove(facts::Fact& fact, std::string_view outcome);

    // fact_repeats.cpp: statements that may repeat lost ones
    const RepeatPeriod& repeat_period();
    Arrival arrival_of(const facts::Statement& statement);
    std::vector<std::pair<const facts::Fact*, facts::Statement*>> statements_about(
        const facts::Ride& ride
    );
    bool backdate_repeats(const facts::RidesByTag& derived);
    void check_order(const StoredRide& stored, const facts::Ride& ride, bool is_restated);

    Gateway& gateway_;
    Database& db_;
    RideValuer* valuer_ = nullptr;
    std::function<bool(const std::string&)> is_waived_;
    Day floor_;
    std::optional<bool> has_inheritable_;
    std::map<facts::DeliveryId, std::optional<facts::Delivery>> deliveries_;
    std::map<facts::DeliveryId, Arrival> arrivals_;
    std::optional<RepeatPeriod> repeats_;
    std::unordered_map<std::string, CardLink> links_;
    std::map<UserId, std::vector<const CardLink*>> accounts_;
    std::map<facts::AccountDay, StoredDay> days_;
    std::unordered_map<std::string, std::optional<StoredRide>> rides_;

    std::set<facts::AccountDay> unexpanded_;  // their adjacent days may have to be loaded
    std::set<UserId> unpurged_;
    std::vector<std::string> uninherited_;
    std::set<std::string> changed_;  // rides
    std::set<std::string> rebased_;  // rides with only another basis or checksum
    std::map<std::string, HoldChange> hold_changes_;
    std::vector<ErasedFact> erased_;
    Tally tally_;
    RejectCounts rejects_;
};

// Applies the ending or erasure of an account's links to its facts.
void purge_facts_of(Gateway& gateway, Transaction& tx, const std::string& account);
// Derives the account's rides ahead of the queue of due days.
void derive_rides_of(Gateway& gateway, const UserId& account);

// For the beginning and the end of a recovery of the database.
void begin_repeats(Transaction& tx);
void end_repeats(Transaction& tx);

// Deletes the facts that ended before `day`, and the deliveries that have no later ones.
void delete_old_facts(Gateway& gateway, Day day);

}  // namespace tanji::gateway
