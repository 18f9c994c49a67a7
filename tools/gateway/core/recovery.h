// What a gateway does when its database or the ledger has gone back in time. Detectors report a
// loss here, and each part registers how it takes part. These rules hold for all parts:
//
// - The ledger decides what was paid, and deliveries and requests decide what is due.
// - Restored data undoes no newer entry of the ledger, and missing data revokes nothing.
// - A 404 proves no loss. Only a LedgerCut does.
// - Withdrawals, erasures and verifiers' revocations stay wherever they are known.
// - An outage needs no person.
//
// A recovery is open from a detection until a person runs `tanji-gateway recover --finish`. Time
// ends none. Its state is in the database, so all instances share it, and it survives a crash.

#pragma once

#include "tools/gateway/core/gateway.h"

#include <filesystem>
#include <functional>
#include <map>
#include <optional>
#include <string>
#include <string_view>
#include <vector>

namespace tanji::gateway {

struct LostPeriod {
    TimeS from = 0;   // the surviving data ends here, or later; 0: there is none
    TimeS until = 0;  // when the loss was detected

    bool operator==(const LostPeriod&) const = default;
};

// The ledger has lost, or may have lost, its leaves from the index `size` on.
struct LedgerCut {
    TreeSize size = 0;
    TimeS time = 0;  // no lost leaf is older
};

using LinesByTopic = std::map<std::string, std::vector<Message>, std::less<>>;

// What the parts add to the output of `recover`: only what applies to this gateway and this loss.
struct RecoveryReport {
    LinesByTopic found;            // on the ledger, from the lost period; see note_found()
    LinesByTopic lost;             // see note_loss()
    std::vector<Message> waiting;  // for `recover --finish`, or for a decision
    // What a person has to do, in whole sentences. Each list becomes one step, however many parts
    // and losses there are.
    std::vector<Message> to_prepare;  // before the gateway works again
    std::vector<Message> to_resend;   // files and requests
    std::vector<Message> to_decide;   // by staff
    std::vector<Message> afterwards;
    // Kinds of changes that leave no trace, each from with_screen(). They share one sentence.
    std::vector<Message> untraced;
    Message office;  // how staff get into it
    // What `recover --finish` would set off, before caps and budgets.
    Int128 points_added = 0;
    Int128 points_taken = 0;
    std::optional<Day> deadline;  // the first day after which something that waits is lost
};

// How one topic takes part in recoveries. All members but the name are optional.
struct RecoverySteps {
    std::string name;  // with `reconcile`, that of the part whose jobs call it
    // These run in the transaction that records a loss or its end.
    std::function<void(Transaction&, const LostPeriod&)> on_restore = {};
    std::function<void(Transaction&, const LedgerCut&)> on_rewind = {};
    std::function<void(Transaction&)> on_finish = {};
    // Compares the part's tables with the ledger, in both directions, and sends nothing new. It
    // must be repeatable after a crash at any point. After a rewind it gets the cut, until it has
    // returned once.
    std::function<void(const std::optional<LedgerCut>&)> reconcile = {};
    // Runs outside a transaction, daily and for `recover`, also if no recovery is open.
    std::function<void(RecoveryReport&)> report = {};
};
// REQUIRES: a part is being added.
void add_recovery_steps(Gateway& gateway, RecoverySteps steps);

// --- For detectors. Each joins the caller's transaction ---

// Opens a recovery or extends the open one, runs on_restore, and raises `database_went_back`.
// `evidence` completes "because …".
void database_went_back(Gateway& gateway, TimeS data_ends, const Message& evidence);
// The ledger has an entry from that time which a service key of this member has signed, and of
// which the database knows nothing. Calls database_went_back(), unless a known loss explains it, or
// it is older than watched_since(). Warns of a stolen key if the gateway was running at that time.
void found_lost_entry(Gateway& gateway, TimeS time);
// Runs on_rewind, and raises `ledger_went_back`. Nothing waits for a person afterwards.
void ledger_went_back(Gateway& gateway, const LedgerCut& cut);
// The gateway did not run from that time until now. Raises `gateway_was_away`, because a restored
// snapshot looks the same.
void note_absence(Gateway& gateway, TimeS since);

// --- For parts ---

// The latest period that the database has lost, also if its recovery is finished.
std::optional<LostPeriod> last_restore(Database& db);
// That period, while its recovery is open. What the database had before its `until` may be
// outdated, and waits for a person.
std::optional<LostPeriod> open_restore(Database& db);
// The period that the ledger has lost, while its recovery is open.
std::optional<LostPeriod> open_rewind(Database& db);
// When the open recovery, of database or ledger, was detected.
std::optional<TimeS> recovery_open_since(Database& db);
// Since when every batch of this gateway has a row; 0 if from its first day. Older batches without
// one prove no loss.
TimeS watched_since(Database& db);
// Keeps a line for `recover` about something that stays lost, such as a sale's ID, until the
// recovery is finished. REQUIRES: it names no person or account.
void note_loss(Database& db, std::string_view topic, const Message& line);
// The same for an entry of the ledger that the database had lost, if a recovery is open.
void note_found(Database& db, std::string_view topic, TimeS time, const Message& entry);

// For reports: such as "since 2027-06-10 03:00:00 +08:00". REQUIRES: a recovery is open.
Message lost_since(Database& db);
// `what`, followed by the office's screen for it, or without an office by the route.
Message with_screen(
    Gateway& gateway, const Message& what, const Message& screen, std::string_view route
);
// The shell command that runs these words of `tanji-gateway` on this gateway, from any folder.
std::string gateway_command(Gateway& gateway, std::string_view words);
// Whether the Debian package's services run this gateway.
bool is_packaged(Gateway& gateway);
Message as_one_sentence(const std::vector<Message>& clauses);

// Runs the part's `reconcile`. REQUIRES: inside one of its jobs.
void reconcile(Gateway& gateway, std::string_view part);
// The same, unless this instance has done so since its start, the last loss and the last absence.
void reconcile_if_due(Gateway& gateway, std::string_view part);
// Throws 503 if that is due. Jobs call this before they sign each batch, revocation or verdict.
void need_reconciled(Gateway& gateway, std::string_view part);
// What that throws. The scheduler starts the job once more.
struct ReconciliationDue : Problem {
    using Problem::Problem;
};

// --- For the program ---

// Registers the daily reminder. REQUIRES: before the parts are added.
void add_recovery(Gateway& gateway, const std::filesystem::path& file);
// `last_alive` is when an instance last ran on this database, if one has. REQUIRES: the core's
// schema is current.
void start_recovery(Gateway& gateway, std::optional<TimeS> last_alive);
// Updates `recovery_open` of GET /v1/gateway, which must not wait for the database.
void publish_recovery(Gateway& gateway);

struct RecoveryStatus {
    std::optional<LostPeriod> of_database;  // while its recovery is open
    std::optional<LostPeriod> of_ledger;
    RecoveryReport report;
};
// Reconciles all parts, waiting for their running jobs.
void reconcile_all(Gateway& gateway);
RecoveryStatus recovery_status(Gateway& gateway);
// Such as "from 2027-06-10 03:00:00 +08:00 to …".
Message period_text(const LostPeriod& period);
// Opens a recovery for a restore that no detector can see, from the start of the last absence.
void begin_recovery(Gateway& gateway);
// Ends the recovery and its waits. Throws 409 if there was another loss since `seen` was read.
void finish_recovery(Gateway& gateway, const RecoveryStatus& seen);

}  // namespace tanji::gateway
