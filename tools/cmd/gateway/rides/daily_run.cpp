#include "tools/cmd/gateway/rides/daily_run.h"

#include "ledger/carbon/activities/batch_records.h"
#include "ledger/carbon/methodology/cap.h"
#include "ledger/log/command.h"
#include "ledger/log/leaf.h"
#include "tools/cmd/gateway/links/links.h"
#include "tools/cmd/gateway/ride_data/ride_rules.h"
#include "tools/cmd/gateway/ride_data/ride_table.h"
#include "tools/cmd/gateway/rides/capped_rides.h"
#include "tools/lib/client/compose.h"
#include "tools/lib/rides/closed_accounts.h"
#include "tools/lib/rides/zone.h"
#include "tools/lib/verify/sampling.h"

#include <algorithm>
#include <map>
#include <ranges>
#include <set>
#include <utility>

namespace tanji::gateway {
namespace {

// --- Verdicts ---

// What happens to rides that leave a batch without being issued.
enum class Setback : std::uint8_t { not_sent, rejected, wrong };

// A ride whose values have changed meanwhile is due again in any case.
std::int64_t release_rides(
    Database& db,
    const std::string& batch,
    Setback setback,
    std::int64_t first = 0,
    std::int64_t last = ledger::batch_records_max
) {
    const int rejections = setback == Setback::wrong ? 2 : setback == Setback::rejected ? 1 : 0;
    db.all(
        recheck_caps_sql("sent", "rides WHERE batch = $1 AND n BETWEEN $2 AND $3"),
        {batch, first, last}
    );
    const std::vector<Row> released = db.all(
        "UPDATE rides SET state = CASE WHEN wanted = sent AND rejections + $2 > 1 THEN 'wrong'"
        " ELSE 'new' END, rejections = CASE WHEN wanted = sent THEN rejections + $2 ELSE 0 END,"
        " sent = NULL, batch = COALESCE(old_batch, batch), n = COALESCE(old_n, n),"
        " old_batch = NULL, old_n = NULL, capped = capped * 0"
        " WHERE batch = $1 AND n BETWEEN $3 AND $4 AND state = 'sent' RETURNING state",
        {batch, rejections, first, last}
    );
    return std::ranges::count(released, "wrong", [](const Row& row) { return row.text("state"); });
}

// A node that has pruned the records lists none.
std::set<std::int64_t> record_indexes(const std::optional<std::vector<std::int64_t>>& list) {
    return list ? std::set(list->begin(), list->end()) : std::set<std::int64_t>();
}

// The records that a rejection names as wrong. Only its leaf has them.
std::set<std::int64_t> records_named_wrong(NodeClient& node, const client::Batch& batch) {
    const JsonValue found =
        node.read(fmt::format("/v1/leaves/{}", batch.leaves.at(batch.leaves.size() - 1)));
    const auto leaf = ledger::read_leaf(text_of(found, "text"));
    const JsonValue verdict = json_of(leaf ? leaf->payload : "");
    std::set<std::int64_t> named;
    for (const JsonValue& range : list_of(member_of(verdict, "body"), "except")) {
        const JsonValue::Array& ends = *range.array();
        for (std::uint64_t n = *ends.at(0).integer(); n <= *ends.at(1).integer(); ++n) {
            named.insert(static_cast<std::int64_t>(n));
        }
    }
    return named;
}

void apply_ride_verdict(Gateway& gateway, const std::string& id) {
    NodeClient& node = gateway.node();
    const client::Batch batch = node.read_batch(id);
    const std::string& state = batch.state;
    const bool is_issued = state == "issued" || state == "revoked";
    const std::set<std::int64_t> wrong = is_issued             ? record_indexes(batch.released)
                                         : state == "rejected" ? records_named_wrong(node, batch)
                                                               : std::set<std::int64_t>();
    std::vector<SqlValues> conflicts;
    if (batch.conflicts > 0) {
        const Answer listed = node.get("/v1/activities/" + id + "/conflicts");
        if (!listed.ok() && listed.code() != "pruned") {
            throw listed.problem();
        }
        for (const JsonValue& each : list_of(listed.json, "data")) {
            conflicts.push_back({number_of(member_of(each, "conflict"), "record")});
        }
    }
    Database& db = gateway.db();
    db.transaction([&] {
        const std::int64_t changed = db.run(
            "UPDATE ride_batches SET state = $2, correctable_until = $3"
            " WHERE id = $1 AND state = 'submitted'",
            {id, state, is_issued ? batch.correctable_until.value() / ms_per_s : 0}
        );
        if (changed == 0) {
            return;  // another instance took over after a lost database session
        }
        for (const std::int64_t n : record_indexes(batch.erased)) {
            db.run(fmt::format("{} WHERE batch = $1 AND n = $3", erase_ride_sql), {id, now(), n});
        }
        db.all(recheck_caps_sql("counted", "rides WHERE batch = $1"), {id});  // corrections
        run_in_bulk(
            db, recheck_caps_sql("sent", "rides WHERE batch = $1 AND n IN ({})"), {id}, conflicts
        );
        const std::vector<Row> lost = run_in_bulk(
            db,
            "UPDATE rides SET state = 'conflict', wanted = NULL, sent = NULL, micrograms = 0"
            " WHERE batch = $1 AND n IN ({}) RETURNING n",
            {id},
            conflicts
        );
        gateway.count("rides_conflict", std::ssize(lost));
        std::int64_t waiting = 0;
        for (const std::int64_t n : wrong) {
            waiting += release_rides(db, id, Setback::wrong, n, n);
        }
        if (is_issued) {
            const std::int64_t issued = db.run(
                "UPDATE rides SET state = CASE WHEN wanted = sent THEN 'issued' ELSE 'new' END,"
                " counted = sent, sent = NULL, old_batch = NULL, old_n = NULL, rejections = 0"
                " WHERE batch = $1 AND state = 'sent'",
                {id}
            );
            gateway.count("rides_issued", issued);
        } else {
            waiting += release_rides(db, id, Setback::rejected);
            gateway.alarm(
                "batch_" + state,
                id,
                state == "rejected"
                    ? tr("batch {} was rejected. Rides that were neither named as wrong nor "
                         "rejected before are sent once more",
                         id)
                    : tr("batch {} got no verdict in time. Its rides are sent once more, unless "
                         "they are too late",
                         id)
            );
        }
        if (waiting > 0) {
            gateway.count("rides_wrong", waiting);
            gateway.alarm(
                "rides_wrong",
                id,
                tr("{} rides of batch {} count only after you report corrected values; GET "
                   "/v1/rows lists them",
                   waiting,
                   id)
            );
        }
    });
}

// --- Sending ---

struct DueRide {
    std::string tag;
    std::string wanted;  // empty: it is cancelled
    std::int64_t n = 0;  // in its old batch
};
using DueRides = std::vector<DueRide>;

// What the rides of one command have in common.
struct RideGroup {
    std::string old_batch;  // that it corrects or revokes
    std::string region;     // empty for a revocation
    Date month;
    std::size_t documents = 0;  // the evaluator's choice
    TimeS terms = 0;            // the start of the programme's earning terms
    // The verifier may stop these for a person, and other rides must not wait with them.
    bool is_heavy = false;
    bool is_resent = false;

    auto operator<=>(const RideGroup&) const = default;
};

// Puts rides into the batch $1, from rows of tag, index and values. Here and below, `state || ''`
// keeps the planner from scanning the index of all due rides, which its statistics may call empty.
constexpr std::string_view claim_rides_sql =
    "UPDATE rides SET state = 'sent', sent = v.column3, batch = $1,"
    " n = CAST(v.column2 AS BIGINT), old_batch = CASE WHEN counted IS NOT NULL THEN batch END,"
    " old_n = CASE WHEN counted IS NOT NULL THEN n END"
    " FROM (VALUES {}) AS v WHERE tag = v.column1 AND state || '' = 'new' AND ";

class RideRun {
public:
    explicit RideRun(Gateway& gateway) : gateway_(gateway), db_(gateway.db()) { load_rules(); }

    void adopt_batches(TimeS since);
    void send_in_passes();
    void resend(Resends resends);

private:
    struct RidesChanged {};

    void load_rules();
    EarningPeriods read_periods() const;
    // False if rides changed under it, or became due in another way. Then another pass is needed.
    bool send_all();
    bool changes_terms(const Row& row, const ledger::Record& wanted) const;
    bool needs_new_plan(const Answer& refusal, const RideGroup& group);
    void adopt(const std::string& id);
    std::set<std::pair<std::string, Day>> heavy_riders() const;
    void send(const RideGroup& group, DueRides rides);
    bool keep_correctable(const client::Batch& old, DueRides& rides);
    void submit(const RideGroup& group, const ledger::BatchHeader& header, DueRides rides);
    std::string upload(
        const std::string& id,
        const std::vector<tools::ImportedRecord>& records,
        const RideGroup& group,
        const ledger::BatchHeader& header
    ) const;
    void revoke(const std::string& batch, std::span<const DueRide> rides);
    Answer try_out(std::string_view target, const std::string& body) const;
    void execute(const std::string& id, const Submission& submission);
    void restate(std::span<const DueRide> rides, std::string_view state, bool is_counted = true);
    void alarm_refusal(const Answer& answer) const;

    Gateway& gateway_;
    Database& db_;
    RideRulesPtr rules_;
    std::optional<RideEvaluator> maker_;
    EarningPeriods periods_;
    Resends resends_;
    std::set<std::string> unrevocable_;  // tags of records that count nothing
    bool is_complete_ = true;
};

// A batch with one of the due rides was submitted after that ride ended.
void RideRun::adopt_batches(TimeS since) {
    for (const client::Batch& batch : batches_since(gateway_, since)) {
        const std::string& id = batch.id;
        if ((batch.state == "submitted" || batch.state == "issued") &&
            slug_of(batch.methodology) == slug_of(rules_->methodology.ref) &&
            !db_.one("SELECT id FROM ride_batches WHERE id = $1 AND is_own = 1", {id})) {
            adopt(id);
        }
    }
}

// An import may have given the event to another account. That ride becomes a conflict instead.
void RideRun::adopt(const std::string& id) {
    const Answer listed = gateway_.node().get(
        "/v1/activities/" + id + "/records", {{"Accept", "application/x-ndjson"}}
    );
    if (!listed.ok() && listed.problem().is_retryable()) {
        throw listed.problem();
    }
    std::vector<SqlValues> rows;
    for (const auto line : std::views::split(listed.text, '\n')) {
        const JsonValue each = json_of({line.begin(), line.end()});
        const auto record = ledger::read_record(to_canonical_text(member_of(each, "record")));
        if (record && !record->is_erased() && text_of(each, "later").empty() &&
            text_of(member_of(each, "result"), "outcome") != "conflict") {
            const std::string n = std::to_string(number_of(each, "index"));
            rows.push_back({record->tag.hex(), n, ride_values(*record)});
        }
    }
    const std::string sql = std::string(claim_rides_sql) +
                            "CASE WHEN counted IS NOT NULL THEN batch <> $1 ELSE wanted IS NULL OR"
                            " substr(wanted, 1, 32) = substr(v.column3, 1, 32) END RETURNING tag";
    db_.transaction([&] {
        if (!run_in_bulk(db_, sql, {id}, rows).empty()) {
            db_.run(
                "INSERT INTO ride_batches (id, state, is_own, sent_at)"
                " VALUES ($1, 'submitted', 0, $2) ON CONFLICT (id) DO UPDATE"
                " SET state = 'submitted', leaves = 0",
                {id, now()}
            );
        }
    });
}

// The verifier sums a person's day over all batches, so rides that were sent before count too.
std::set<std::pair<std::string, Day>> RideRun::heavy_riders() const {
    std::set<std::pair<std::string, Day>> heavy;
    for (const Row& row : db_.all(
             "SELECT substr(wanted, 1, 32) AS account, due.nth FROM (SELECT DISTINCT link,"
             " (ended + $1) / 86400 AS nth FROM rides WHERE state = 'new') AS due"
             " CROSS JOIN (VALUES (0), (1), (2), (3), (4)) AS quarters CROSS JOIN rides"
             " WHERE ended / 21600 = (due.nth * 86400 - $1) / 21600 + quarters.column1"
             " AND rides.link = due.link AND (ended + $1) / 86400 = due.nth AND wanted IS NOT NULL"
             " GROUP BY 1, 2 HAVING SUM(micrograms) > CAST($2 AS BIGINT)",
             {60 * rules_->methodology.utc_offset_minutes,
              gateway_.state<RideSetup>().settings.daily_grams * micrograms_per_gram}
         )) {
        heavy.emplace(row.text("account"), row.integer("nth"));
    }
    return heavy;
}

void RideRun::load_rules() {
    maker_.reset();
    rules_ = gateway_.state<RideSetup>().rules(gateway_);
    maker_.emplace(rules_->import, rules_->versions, rules_->factors);
}

EarningPeriods RideRun::read_periods() const {
    tools::Remote remote(gateway_.node().options());
    remote.retry_rate_limited();
    return {remote, *rules_->header.programme, rules_->kept_since()};
}

void RideRun::send_in_passes() {
    constexpr int passes_max = 5;
    for (int pass = 0; pass < passes_max && !send_all(); ++pass) {
    }
}

// After a crash, the next run finds these rides unchanged, and then finds their room again.
void RideRun::resend(Resends resends) {
    resends_ = std::move(resends);
    db_.transaction([&] {
        for (const auto& [tag, expected] : resends_) {
            db_.run("UPDATE rides SET state = 'new' WHERE tag = $1 AND state = 'issued'", {tag});
        }
    });
    send_in_passes();
    db_.transaction([&] {
        for (const auto& [tag, expected] : resends_) {
            db_.run(
                "UPDATE rides SET capped = $2 WHERE tag = $1 AND state = 'sent'", {tag, expected}
            );
        }
    });
}

// A correction keeps its batch's terms, so such a ride is revoked and sent anew, if that is
// possible.
bool RideRun::changes_terms(const Row& row, const ledger::Record& wanted) const {
    const std::string& tag = row.text("tag");
    return periods_.start_of(ride_record(tag, row.text("counted")).end) !=
               periods_.start_of(wanted.end) &&
           rules_->days_left(wanted.start, wanted.end) >= 1 && !unrevocable_.contains(tag);
}

bool RideRun::send_all() {
    is_complete_ = true;
    load_rules();
    periods_ = read_periods();
    const ledger::Methodology& methodology = rules_->methodology;
    const std::size_t line_bytes =
        320 + 22 * methodology.inputs.size() + 6 * methodology.keys.size();
    const std::size_t batch_max =
        std::min(ledger::batch_records_max, (ledger::ndjson_bytes_max - 65'536) / line_bytes);
    const auto heavy = heavy_riders();
    std::map<RideGroup, DueRides> open;
    std::set<Day> uncovered;
    for (std::optional<SqlValues> after = SqlValues{0, ""}; after && !gateway_.is_stopping();) {
        std::map<std::string_view, DueRides> settled;
        for (const Row& row : db_.all(
                 "SELECT tag, rides.ended, link, wanted, counted, batch, n, links.erased,"
                 " CASE WHEN links.ended IS NULL THEN links.id END AS live FROM rides"
                 " LEFT JOIN links ON links.id = link WHERE state = 'new'"
                 " AND (rides.ended, tag) > ($1, $2) ORDER BY rides.ended, tag LIMIT 5000",
                 *std::exchange(after, std::nullopt)
             )) {
            after = {row.integer("ended"), row.text("tag")};
            DueRide ride{row.text("tag"), row.text("wanted"), row.integer("n")};
            const bool is_counted = !row.is_null("counted");
            RideGroup group{is_counted ? row.text("batch") : "", {}, {}};
            if (row.integer("ended") <= row.integer("erased")) {
                forget_rides(db_, row.text("link"), row.integer("erased"));
                continue;
            }
            const bool has_room = resends_.contains(ride.tag) && !row.is_null("live");
            if (ride.wanted == row.text("counted") && !(has_room && is_counted)) {
                settled[is_counted ? "issued" : "cancelled"].push_back(std::move(ride));
                continue;
            }
            if (!ride.wanted.empty()) {
                if (row.is_null("live")) {
                    db_.transaction([&] { delete_unsent_rides(db_, row.text("link")); });
                    is_complete_ = is_complete_ && !is_counted;
                    continue;
                }
                tools::ImportedRecord made;
                const ledger::Record& record = made.record = ride_record(ride.tag, ride.wanted);
                if (!is_counted && rules_->days_left(record.start, record.end) < 0) {
                    settled["too_late"].push_back(std::move(ride));
                    continue;
                }
                const Day day = counted_day(methodology, record.start, record.end);
                const auto documents = maker_->evaluate(made);
                if (!documents) {
                    uncovered.insert(day);
                    continue;
                }
                if (!is_counted || !changes_terms(row, record)) {
                    group.region = record.region;
                    group.month = civil_from_day(day);
                    group.month.day = 1;
                    group.documents = *documents;
                    group.terms = periods_.start_of(record.end);
                    group.is_resent = !is_counted && !row.is_null("batch");
                    group.is_heavy =
                        !has_room && heavy.contains(
                                         {record.account.hex(),
                                          local_day(record.end, methodology.utc_offset_minutes)}
                                     );
                }
            }
            DueRides& rides = open[group];
            rides.push_back(std::move(ride));
            if (rides.size() == (group.region.empty() ? tanji::ranges_max : batch_max)) {
                send(group, std::exchange(rides, {}));
            }
        }
        for (const auto& [state, rides] : settled) {
            restate(rides, state);
        }
    }
    for (auto& [group, rides] : open) {
        send(group, std::move(rides));
    }
    if (!uncovered.empty()) {
        gateway_.alarm(
            "factor_missing",
            "",
            tr("rides of {} to {} wait, because no factor set that the gateway may use covers "
               "them. "
               "The governors must publish one before their deadline",
               to_text(civil_from_day(*uncovered.begin())),
               to_text(civil_from_day(*uncovered.rbegin())))
        );
    }
    need(!gateway_.is_stopping(), 503, "stopping", tr("the gateway is stopping"));
    return is_complete_;
}

void RideRun::send(const RideGroup& group, DueRides rides) try {
    if (rides.empty() || gateway_.is_stopping()) {
        return;
    }
    ledger::BatchHeader header = rules_->header;
    if (!group.old_batch.empty()) {
        std::vector<SqlValues> tags;
        for (const DueRide& ride : rides) {
            tags.push_back({ride.tag});
        }
        run_in_bulk(db_, recheck_caps_sql("counted", "rides WHERE tag IN ({})"), {}, tags);
        const client::Batch old = gateway_.node().read_batch(group.old_batch);
        if (!keep_correctable(old, rides)) {
            return;
        }
        if (old.programme) {
            header.programme = *old.programme;
        }
    }
    group.region.empty() ? revoke(group.old_batch, rides) : submit(group, header, std::move(rides));
} catch (const RidesChanged&) {
    is_complete_ = false;
}

// Removes the rides whose old records were erased or revoked. False if none is left to send.
bool RideRun::keep_correctable(const client::Batch& old, DueRides& rides) {
    const std::set<std::int64_t> erased = record_indexes(old.erased);
    const std::set<std::int64_t> released = record_indexes(old.released);
    DueRides gone;
    std::erase_if(rides, [&](const DueRide& ride) {
        if (erased.contains(ride.n) && !ride.wanted.empty()) {
            db_.run(fmt::format("{} WHERE tag = $1", erase_ride_sql), {ride.tag, now()});
            return true;
        }
        const bool is_gone = released.contains(ride.n) || old.state != "issued";
        if (is_gone) {
            gone.push_back(ride);
        }
        return is_gone;
    });
    restate(gone, "new", false);
    is_complete_ = is_complete_ && gone.empty();
    if (!rides.empty() && old.correctable_until.value() / ms_per_s <= now()) {
        restate(std::exchange(rides, {}), "too_late");
    }
    return !rides.empty();
}

std::string RideRun::upload(
    const std::string& id,
    const std::vector<tools::ImportedRecord>& records,
    const RideGroup& group,
    const ledger::BatchHeader& header
) const {
    tools::BatchDraft draft;
    draft.region = group.region;
    draft.imported = {records.front()};  // it names the corrected batch
    for (const tools::ImportedRecord& each : records) {
        draft.records.push_back(each.record);
    }
    tools::draw_salts(draft.records);
    const ledger::BatchHeader complete =
        header_of(draft, maker_->documents(group.documents), header);
    std::string lines = gateway_.node().command(id, client::submit_batch(complete));
    for (const ledger::Record& record : draft.records) {
        append_text(lines += '\n', record);
    }
    return lines;
}

// Whether the refusal reveals a version of the programme, or a withdrawal of the methodology, that
// this pass did not know.
bool RideRun::needs_new_plan(const Answer& refusal, const RideGroup& group) {
    if (text_of(refusal.json, "reason") == "rate_changes") {
        return read_periods() != periods_;
    }
    if (refusal.code() != "methodology_not_valid") {
        return false;
    }
    const std::string& ref = maker_->documents(group.documents).methodology->ref;
    if (!gateway_.marked(withdrawal_mark(ref))) {
        gateway_.mark(withdrawal_mark(ref), "");
        gateway_.state<RideSetup>().invalidate();
    }
    // A second refusal of that version is an alarm, once the rules are up to date.
    return gateway_.state<RideSetup>().rules(gateway_)->withdrawn != rules_->withdrawn;
}

void RideRun::submit(const RideGroup& group, const ledger::BatchHeader& header, DueRides rides) {
    constexpr std::string_view target = "/v1/activities";
    std::vector<tools::ImportedRecord> records;
    for (const DueRide& ride : rides) {
        tools::ImportedRecord& made = records.emplace_back();
        made.record = ride_record(ride.tag, ride.wanted);
        made.corrects = CommandId::from_hex(group.old_batch);
        maker_->evaluate(made);  // sets `required`; the dry run names what is wrong
    }
    const auto drop = [&](const auto& is_dropped) {
        std::size_t kept = 0;
        for (std::size_t i = 0; i < rides.size(); ++i) {
            if (!is_dropped(i)) {
                std::swap(rides[kept], rides[i]);
                std::swap(records[kept++], records[i]);
            }
        }
        rides.resize(kept);
        records.resize(kept);
    };
    const auto ineligible = [](const Answer& answer) {
        return number_of(member_of(member_of(answer.json, "result"), "counts"), "ineligible");
    };
    const auto unlink = [&](const UserId account) {
        end_links_of_unknown_account(gateway_, account.hex());
        drop([&](std::size_t i) { return records[i].record.account == account; });
    };
    bool has_searched = false;
    while (!rides.empty() && !gateway_.is_stopping()) {
        const std::string id = tools::new_id(now() * ms_per_s).hex();
        std::string body = upload(id, records, group, header);
        const Answer tried = try_out(target, body);
        const std::size_t index = std::min(number_of(tried.json, "index"), rides.size() - 1);
        const auto unqualified =
            std::ranges::count(records, false, &tools::ImportedRecord::required);
        if (tried.code() == "activity_conflict") {
            restate(std::exchange(rides, {}), "conflict");
        } else if (text_of(tried.json, "reason") == "account_unknown") {
            unlink(records[index].record.account);
        } else if (tried.code() == "period_too_old") {
            // The history horizon refuses a batch for its first day.
            const auto day = [&](const tools::ImportedRecord& each) {
                return local_day(each.record.start, rules_->methodology.utc_offset_minutes);
            };
            const Day first = day(std::ranges::min(records, {}, day));
            DueRides late;
            drop([&](std::size_t i) {
                const bool is_late = day(records[i]) == first;
                if (is_late) {
                    late.push_back(rides[i]);
                }
                return is_late;
            });
            restate(late, "too_late");
        } else if (tried.code() == "record_invalid") {
            alarm_refusal(tried);
            restate({&rides[index], 1}, "wrong");
            drop([&](std::size_t i) { return i == index; });
        } else if (!tried.ok()) {
            if (needs_new_plan(tried, group)) {
                throw RidesChanged{};
            }
            alarm_refusal(tried);
            return;
        } else if (std::cmp_greater(ineligible(tried), unqualified) &&
                   !std::exchange(has_searched, true)) {
            tools::ClosedAccounts closed;
            closed.search(records, [&](const std::vector<tools::ImportedRecord>& part) {
                const Answer answer = try_out(target, upload(id, part, group, header));
                return answer.ok() ? std::optional(ineligible(answer)) : std::nullopt;
            });
            std::set<UserId> accounts;
            for (const tools::ImportedRecord& each : records) {
                if (closed.has(each.record.account)) {
                    accounts.insert(each.record.account);
                }
            }
            std::ranges::for_each(accounts, unlink);
        } else {
            std::vector<SqlValues> rows;
            for (const DueRide& ride : rides) {
                rows.push_back({ride.tag, std::to_string(rows.size()), ride.wanted});
            }
            const std::string sql =
                std::string(claim_rides_sql) + "wanted = v.column3 RETURNING tag";
            const auto claim = [&] {
                if (run_in_bulk(db_, sql, {id}, rows).size() != rows.size()) {
                    throw RidesChanged{};
                }
            };
            const Then then{"rides.submitted", json_object({{"id", id}, {"rides", rows.size()}})};
            execute(id, {std::move(body), then, claim, std::string(target)});
            return;
        }
    }
}

// A record that never counted, such as a capped one, cannot be revoked. Bisection finds it.
void RideRun::revoke(const std::string& batch, std::span<const DueRide> rides) {
    std::vector<std::uint32_t> records;
    std::vector<SqlValues> tags;
    for (const DueRide& ride : rides) {
        records.push_back(static_cast<std::uint32_t>(ride.n));
        tags.push_back({ride.tag, ride.wanted});
    }
    const std::string id = tools::new_id(now() * ms_per_s).hex();
    const client::ActivityRevoke revocation{
        .batch = batch, .records = tools::ranges_of(records), .reason = "other", .free = true
    };
    std::string body = gateway_.node().command(id, revocation.draft());
    const Answer tried = try_out("/v1/commands", body);
    // The next pass sends those that are still wanted.
    is_complete_ = is_complete_ && std::ranges::all_of(rides, [](const DueRide& ride) {
                       return ride.wanted.empty();
                   });
    if (tried.code() == "index_invalid" && rides.size() > 1) {
        revoke(batch, rides.first(rides.size() / 2));
        revoke(batch, rides.subspan(rides.size() / 2));
    } else if (tried.code() == "index_invalid" || tried.code() == "batch_state") {
        for (const DueRide& ride : rides) {
            if (ride.wanted.empty()) {
                restate({&ride, 1}, "cancelled");
            } else {
                unrevocable_.insert(ride.tag);
            }
        }
    } else if (!tried.ok()) {
        alarm_refusal(tried);
    } else {
        const auto claim = [&] {
            const std::vector<Row> claimed = run_in_bulk(
                db_,
                "UPDATE rides SET state = 'revoking' FROM (VALUES {}) AS v WHERE tag = v.column1"
                " AND state || '' = 'new' AND COALESCE(wanted, '') = v.column2 RETURNING tag",
                {},
                tags
            );
            if (claimed.size() != tags.size()) {
                throw RidesChanged{};
            }
        };
        const Then then{"rides.revoked", json_object({{"id", id}, {"batch", batch}})};
        execute(id, {std::move(body), then, claim});
    }
}

Answer RideRun::try_out(std::string_view target, const std::string& body) const {
    Answer answer = gateway_.node().post(fmt::format("{}?dry_run=true", target), body);
    if (!answer.ok() && (answer.problem().is_retryable() || answer.code() == "command_expired")) {
        throw answer.problem();  // the job runs again soon, and not only tomorrow
    }
    return answer;
}

void RideRun::execute(const std::string& id, const Submission& submission) {
    db_.transaction([&] {
        gateway_.outbox().queue(id, submission);
        db_.run(
            "INSERT INTO ride_batches (id, state, is_own, sent_at) VALUES ($1, 'sending', 1, $2)",
            {id, now()}
        );
    });
    if (const Answer answer = gateway_.outbox().deliver(id); !answer.ok()) {
        throw answer.problem();  // the handler has released the rides, and the job runs again
    }
}

// Unless `is_counted`, the ledger no longer has their old records.
void RideRun::restate(std::span<const DueRide> rides, std::string_view state, bool is_counted) {
    if (rides.empty()) {
        return;
    }
    std::vector<SqlValues> rows;
    for (const DueRide& ride : rides) {
        rows.push_back({ride.tag, ride.wanted});
    }
    db_.transaction([&] {
        const std::vector<Row> changed = run_in_bulk(
            db_,
            "UPDATE rides SET state = $1, counted = CASE WHEN $2 = 1 THEN counted END"
            " FROM (VALUES {}) AS v WHERE tag = v.column1 AND state || '' = 'new'"
            " AND COALESCE(wanted, '') = v.column2 RETURNING tag",
            {state, is_counted},
            rows
        );
        if (state == "conflict" || state == "wrong" || state == "too_late") {
            gateway_.count(fmt::format("rides_{}", state), std::ssize(changed));
        }
        if (state == "too_late") {
            gateway_.alarm(
                "rides_too_late",
                "",
                tr("the deadline has passed for rides or corrections that were not yet sent")
            );
        }
    });
}

void RideRun::alarm_refusal(const Answer& answer) const {
    const Problem problem = answer.problem();
    gateway_.alarm(
        "rides_refused",
        problem.code,
        tr("the ledger would refuse rides: {}: {}", problem.code, problem.detail)
    );
}

}  // namespace

void add_ride_handlers(Gateway& gateway) {
    // After a refusal the ledger may still have the batch, if this database is a restored backup.
    // Without its row here, the next run adopts it.
    gateway.outbox().on("rides.submitted", [&gateway](const Answer& answer, const JsonValue& note) {
        const std::string id = text_of(note, "id");
        if (answer.ok()) {
            gateway.db().run("UPDATE ride_batches SET state = 'submitted' WHERE id = $1", {id});
            gateway.count("rides_sent", static_cast<std::int64_t>(number_of(note, "rides")));
        } else {
            gateway.db().run("DELETE FROM ride_batches WHERE id = $1", {id});
            release_rides(gateway.db(), id, Setback::not_sent);
        }
    });
    gateway.outbox().on("rides.revoked", [&gateway](const Answer& answer, const JsonValue& note) {
        gateway.db().run("DELETE FROM ride_batches WHERE id = $1", {text_of(note, "id")});
        const std::int64_t rides = gateway.db().run(
            "UPDATE rides SET counted = CASE WHEN $2 = 0 THEN counted END,"
            " state = CASE WHEN $2 = 1 AND wanted IS NULL THEN 'cancelled' ELSE 'new' END"
            " WHERE batch = $1 AND state = 'revoking'",
            {text_of(note, "batch"), answer.ok()}
        );
        gateway.count("rides_revoked", answer.ok() ? rides : 0);
    });
}

void follow_ride_verdicts(Gateway& gateway) {
    tools::Remote remote(gateway.node().options()
    );  // with a credential, the node reads the records
    remote.retry_rate_limited();
    for (const Row& batch :
         gateway.db().all("SELECT id FROM ride_batches WHERE state = 'submitted' ORDER BY sent_at"
         )) {
        const std::string& id = batch.text("id");
        if (!gateway.is_stopping() &&
            client::read_batch(remote.get_json("/v1/activities/" + id), gateway.node().rules())
                    .state != "submitted") {
            apply_ride_verdict(gateway, id);
        }
    }
}

void send_due_rides(Gateway& gateway) {
    Database& db = gateway.db();
    for (const Row& open : db.all("SELECT id FROM ride_batches WHERE state = 'sending'")) {
        gateway.outbox().deliver(open.text("id"));
    }
    follow_ride_verdicts(gateway);
    const auto oldest =
        db.one("SELECT ended FROM rides WHERE state = 'new' ORDER BY ended LIMIT 1");
    RideSetup& setup = gateway.state<RideSetup>();
    setup.invalidate();
    RideRun run(gateway);
    if (oldest) {
        learn_endings(gateway);
        run.adopt_batches(oldest->integer("ended"));
        follow_ride_verdicts(gateway);
    }
    learn_charges(gateway, *setup.rules(gateway));
    if (oldest) {
        run.send_in_passes();
    }
    if (Resends resends = find_resends(db, *setup.rules(gateway)); !resends.empty()) {
        learn_endings(gateway);
        run.resend(std::move(resends));
    }
}

void delete_old_rides(Gateway& gateway) {
    const RideRulesPtr rules = gateway.state<RideSetup>().rules(gateway);
    const std::int64_t report_days = rules->versions.front().report_within_days + 1;
    const TimeS before = rules->kept_since();
    Database& db = gateway.db();
    while (!gateway.is_stopping() &&
           db.run(
               "DELETE FROM rides WHERE tag IN (SELECT tag FROM rides WHERE ended < $1"
               " AND state NOT IN ('sent', 'revoking') AND NOT EXISTS (SELECT id FROM ride_batches"
               " WHERE id = batch AND correctable_until > $2) ORDER BY ended LIMIT 5000)",
               {before, now()}
           ) > 0) {
    }
    db.run("DELETE FROM ride_files WHERE read_at < $1", {before});
    db.run(
        "DELETE FROM ride_batches WHERE state IN ('issued', 'revoked', 'rejected', 'lapsed')"
        " AND sent_at < $1 AND correctable_until < $2",
        {before - report_days * tools::day_s, now()}
    );
}

}  // namespace tanji::gateway
