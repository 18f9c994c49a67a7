// The owner of `deliveries` and the tables `delivery_…`. A delivery is one file as one scene reads
// it, or one day's requests.
//
//     reading    its facts are being stored, and do not count
//     held       they wait for a person
//     live       they count
//     withdrawn  a person, or a replacement, has switched it off
//
// One commit changes a state and marks the delivery's account days as due. Its balance gives every
// row an outcome. Rows that became no fact are counted once, at intake. The counts of facts follow
// their outcomes, and stay when old facts are deleted.

#pragma once

#include "tools/gateway/core/gateway.h"
#include "tools/lib/facts/derive.h"
#include "tools/lib/rides/doubt.h"

#include <cstdint>
#include <map>
#include <optional>
#include <span>
#include <string>
#include <string_view>

namespace tanji::gateway {

// A part of its own, so that the previous release still starts on this database.
void add_delivery_encodings(Database& db);

using tools::Doubt;

struct DeliveryRow {
    facts::DeliveryId id = 0;
    std::string scene = {};
    std::string name = {};         // without long numbers; empty for requests
    std::string name_key = {};     // a keyed hash of the whole name
    std::string fingerprint = {};  // a keyed hash of scene, rows and export time
    std::string map = {};          // a digest of the map and settings with which it was read
    std::string encoding = {};     // of a text file
    TimeS arrived = 0;
    facts::Stamp as_of = 0;
    bool is_dated = false;
    TimeS written = 0;  // see IncomingFile
    std::string state = {};
    std::vector<Doubt> doubts = {};   // why it was held, or would have been
    bool is_held_on_request = false;  // it was held without any doubt
    facts::DeliveryId replaces = 0;
    std::int64_t rows = 0;
    std::optional<Day> first_day = {};  // of its facts
    std::optional<Day> last_day = {};
    std::string decided_by = {};  // the name of an API key
    TimeS decided = 0;

    bool has(Doubt doubt) const;
    // The word of its first doubt, tools::held_on_request, or empty.
    std::string reason() const;
};

// The deliveries that the rest of a SELECT statement finds, such as `WHERE id = $1`.
std::vector<DeliveryRow> find_deliveries(
    Database& db, std::string_view clauses, const SqlValues& values
);
std::optional<DeliveryRow> find_delivery(
    Database& db, std::string_view clauses, const SqlValues& values
);

inline constexpr facts::Stamp stamps_per_s = 1'000'000;
// The `as_of` of a file in `file_digests_mark`. The inherited rides are newer.
inline constexpr facts::Stamp before_inherited = -1;

// Runs `work` while no other thread or instance reads a file or decides on a delivery.
void with_deliveries_locked(Database& db, const std::function<void()>& work);

// --- These REQUIRE lock_facts() ---

// Stamps order deliveries and requests, so that the newest statement about a ride decides. This
// reserves `count` stamps that are later than all before, and returns the first. They are two
// apart, because an inherited fact may have to lie between them.
facts::Stamp take_stamps(Transaction& tx, std::int64_t count = 1);
// Sets `id` and `arrived`. No id is used twice.
void insert_delivery(Transaction& tx, DeliveryRow& delivery);
// Stores its state, time, row count and decision. With `marks_due`, its account days are derived
// again.
void update_delivery(Transaction& tx, const DeliveryRow& delivery, bool marks_due);
// Stores what its acceptance has to report (provider/intake/file_delivery.h), and returns the
// previous text.
std::string exchange_deferred_reports(
    Transaction& tx, facts::DeliveryId id, const std::string& text
);
// Deletes a delivery. Its statements go when their days are next derived.
void discard_delivery(Transaction& tx, facts::DeliveryId id);
// Staff have accepted the delivery as the newest, so its rides are valued again with today's tables
// of distances. The flag lasts until no day is due, when finish_restatements() clears it.
void begin_restatement(Transaction& tx, facts::DeliveryId id);
void finish_restatements(Transaction& tx);

// `delivery_days` lists the account days in which a delivery states facts, so that a decision on it
// derives only those. Adding also extends its first and last day. REQUIRES: `days` is not empty.
void add_delivery_days(
    Transaction& tx, facts::DeliveryId id, std::span<const facts::AccountDay> days
);
void remove_delivery_day(Transaction& tx, facts::DeliveryId id, const facts::AccountDay& day);
// Returns how many it removed.
std::int64_t remove_page_of_delivery_days(Transaction& tx, facts::DeliveryId id, Day before);
// `rows` is negative when facts have left this outcome.
void add_to_balance(
    Transaction& tx, facts::DeliveryId id, bool is_fact, std::string_view outcome, std::int64_t rows
);

// --- Balances ---

using Balance = std::map<std::string, std::int64_t, std::less<>>;  // rows by outcome

// The rows of linked cards that became no fact, and those that have no readable card.
class RefusedRows {
public:
    static constexpr std::size_t lines_max = 10'000;

    void add(std::uint32_t line, std::string_view outcome, const std::string& reason = {});
    void add_count(std::string_view outcome, std::int64_t rows);
    std::int64_t count(std::string_view outcome) const;

    void save_counts(Transaction& tx, facts::DeliveryId id) const;
    // For a file that was read again: rows may have become facts, but none is refused anew.
    void lower_counts(Transaction& tx, facts::DeliveryId id) const;
    void save_lines(Transaction& tx, facts::DeliveryId id) const;

private:
    Balance counts_;
    std::map<std::uint32_t, std::pair<std::string, std::string>> lines_;  // outcome and reason
};

// The facts of a delivery that is not live count under its state, and those of a live one as
// `pending` until they are derived.
std::string_view outcome_in_balance(const DeliveryRow& delivery, std::string_view of_fact);
Balance balance_of(Database& db, const DeliveryRow& delivery);
// How many of its rows became no fact, for this reason.
std::int64_t count_refused(Database& db, facts::DeliveryId id, std::string_view outcome);
// How many of its rows became facts.
std::int64_t count_facts(Database& db, facts::DeliveryId id);

}  // namespace tanji::gateway
