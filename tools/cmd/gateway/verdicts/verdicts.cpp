// Daily attestation by a program. It recomputes every waiting batch, and signs with the method
// `program` unless a stop condition holds. It never rejects: a stopped batch waits for a person,
// who is told once. All waiting batches of a provider are examined before any is signed, so that
// splitting a day into batches hides neither a person's total nor a deviation. A verdict needs no
// outbox row, because a batch takes only one. It ignores grants, which their grantor attests.
//
//     checked    recomputed; signed as soon as nothing holds it
//     stopped    only people decide it
//     issued     accepted by either; `month` is set if the program signed

#include "ledger/carbon/methodology/factor_set.h"
#include "ledger/carbon/methodology/methodology.h"
#include "tools/cmd/gateway/verdicts/monthly_sample.h"
#include "tools/lib/rides/zone.h"
#include "tools/lib/verify/objections.h"
#include "tools/lib/verify/recheck.h"
#include "tools/lib/verify/sampling.h"

#include <algorithm>
#include <cstdlib>
#include <map>
#include <set>
#include <vector>

namespace tanji::gateway {
namespace {

// `verdict_shares` has each person's micrograms a day in an undecided batch. Issuing it adds them
// to `verdict_people` and `verdict_days`. A person is a keyed hash of provider and account.
constexpr std::string_view verdicts_schema_1 = R"(
CREATE TABLE verdict_batches (id TEXT PRIMARY KEY, provider TEXT NOT NULL, state TEXT NOT NULL,
    reason TEXT, submitted BIGINT NOT NULL, ug BIGINT NOT NULL, month TEXT, report TEXT NOT NULL);
CREATE INDEX verdict_batches_by_state ON verdict_batches (state, provider);
CREATE INDEX verdict_batches_by_month ON verdict_batches (month);
CREATE TABLE verdict_shares (batch TEXT, day BIGINT, person BIGINT, ug BIGINT NOT NULL,
    PRIMARY KEY (batch, day, person)) WITHOUT ROWID;
CREATE INDEX verdict_shares_by_person ON verdict_shares (day, person);
CREATE TABLE verdict_people (day BIGINT, person BIGINT, ug BIGINT NOT NULL,
    PRIMARY KEY (day, person)) WITHOUT ROWID;
CREATE TABLE verdict_days (provider TEXT, day BIGINT, people BIGINT NOT NULL, ug BIGINT NOT NULL,
    PRIMARY KEY (provider, day));
CREATE TABLE verdict_wrong (tag TEXT PRIMARY KEY);
CREATE TABLE samples (month TEXT PRIMARY KEY, records TEXT, proof TEXT, result TEXT, stops BIGINT)
)";

// One record of each share, by which an erasure finds the person's total.
constexpr std::string_view verdicts_schema_2 = R"(
CREATE TABLE verdict_sources (batch TEXT, record BIGINT, day BIGINT, person BIGINT,
    PRIMARY KEY (batch, record, day, person)) WITHOUT ROWID
)";

constexpr std::string_view verdicts_example = R"([verdicts]
providers = []                   # whose batches the program attests
grams_a_person_and_day = 8000
# conflicts_percent = { metro = 2 }
# draw_key = "draw.key"          # the key file of `tanji key draw`; default: the gateway's key
# origins = ["https://node.example"]  # nodes whose verifier console shows the monthly sample
)";

constexpr std::int64_t ug_in_gram = 1'000'000;
constexpr std::int64_t deviation_people_min = 100;
constexpr std::int64_t deviation_percent = 20;
constexpr Day deviation_weeks = 4;
// Longer than the shipped methodologies accept late reports.
constexpr Day daily_totals_kept_days = 92;
// While the node does not tell of erasures. Nodes complete one within seven days.
constexpr Day unconfirmed_totals_kept_days = 6;

struct VerdictLimits {
    std::string provider;
    std::int64_t grams_a_person_and_day = 0;
    std::int64_t conflicts_percent = 0;
};

// A provider's figures of one day.
struct DayFigures {
    Int128 people = 0;
    Int128 ug = 0;

    bool deviates_from(const DayFigures& usual, bool is_complete) const {
        const Int128 expected = usual.ug * people;
        const Int128 excess = ug * usual.people - expected;
        const Int128 off = is_complete ? std::max(excess, -excess) : excess;
        return people >= deviation_people_min && expected > 0 &&
               off * 100 >= expected * deviation_percent;
    }
    std::int64_t grams_a_person() const {
        return static_cast<std::int64_t>(ug / people / ug_in_gram);
    }
};

// One run for one provider.
class Attestation {
public:
    Attestation(Gateway& gateway, VerdictLimits limits)
        : gateway_(gateway),
          db_(gateway.db()),
          limits_(std::move(limits)) {}

    void run() {
        std::multimap<std::uint64_t, client::Batch> waiting;  // by block
        std::set<std::string> ids;
        gateway_.node().each(
            "/v1/activities?state=submitted&provider=" + limits_.provider,
            [&](const JsonValue& each) {
                const client::Batch batch = client::read_batch(each, gateway_.node().rules());
                if (!is_grant(batch)) {
                    waiting.emplace(batch.block, batch);
                    ids.insert(batch.id);
                }
            }
        );
        for (const char* const state : {"checked", "stopped"}) {
            for (const std::string& id : batches_in(state)) {
                if (!ids.contains(id)) {
                    settle(id);
                }
            }
        }
        for (const auto& [block, batch] : waiting) {
            if (gateway_.is_stopping()) {
                return;
            }
            if (!db_.one("SELECT id FROM verdict_batches WHERE id = $1", {batch.id})) {
                examine(batch);
            }
        }
        stop_deviations();
        sign_checked();
    }

private:
    struct Share {
        Int128 ug = 0;
        std::int64_t record = -1;  // one of the person's; -1 if the share only subtracts
    };
    using Shares = std::map<std::pair<Day, std::int64_t>, Share>;

    // The days on which people of a batch seem to exceed the limit.
    struct OverLimit {
        std::set<Day> days;
    };

    bool is_grant(const client::Batch& batch) {
        const std::string scheme = text_of(batch.header, "scheme");
        if (!issues_grants_.contains(scheme)) {
            gateway_.node().each("/v1/schemes", [&](const JsonValue& each) {
                issues_grants_[text_of(each, "scheme")] = each.find("grants") != nullptr;
            });
        }
        return issues_grants_[scheme];
    }

    std::vector<std::string> batches_in(std::string_view state) {
        std::vector<std::string> ids;
        for (const Row& row : db_.all(
                 "SELECT id FROM verdict_batches WHERE state = $1 AND provider = $2 "
                 "ORDER BY submitted, id",
                 {state, limits_.provider}
             )) {
            ids.push_back(row.text("id"));
        }
        return ids;
    }

    // Tells people about the batches that did not have this reason yet.
    void stop(const std::vector<std::string>& ids, std::string_view state, const VerdictStop& why) {
        constexpr std::size_t named_max = 5;
        db_.transaction([&] {
            std::size_t added = 0;
            std::string names;
            for (const std::string& id : ids) {
                const bool is_new = db_.run(
                                        "UPDATE verdict_batches SET state = $2, reason = $3 "
                                        "WHERE id = $1 AND COALESCE(reason, '') <> $3",
                                        {id, state, why.reason}
                                    ) > 0;
                if (is_new && ++added <= named_max + 1) {
                    names += (added > 1 ? ", " : "") + (added > named_max ? "…" : id);
                }
            }
            if (added > 0) {
                gateway_.count("batches_stopped", static_cast<std::int64_t>(added));
                gateway_.alarm(
                    "verdict_" + why.reason,
                    names,
                    tr("a person has to decide: {}. Batches of {} ({}): {}",
                       why.text,
                       limits_.provider,
                       added,
                       names)
                );
            }
        });
    }

    void add_share(Shares& shares, const std::string& account, TimeS end, Share share) const {
        const std::string hash = gateway_.mac({"verdict person", limits_.provider, account});
        // A ride that ends at midnight belongs to the day before.
        Share& sum = shares[{day_of(end - 1), std::stoll(hash.substr(0, 15), nullptr, 16)}];
        sum = {.ug = sum.ug + share.ug, .record = std::max(sum.record, share.record)};
    }

    // A correction adds only its difference to the records that it replaces.
    void subtract_replaced(Shares& shares, const client::Batch& batch) {
        const std::string old = batch.corrects.value_or("");
        if (!db_.one("SELECT id FROM verdict_batches WHERE id = $1 AND state = 'issued'", {old})) {
            return;
        }
        std::set<std::uint64_t> replaced;
        each_record_line(gateway_, batch.id, [&](const JsonValue& line) {
            replaced.insert(number_of(member_of(line, "replaces"), "index"));
        });
        each_record_line(gateway_, old, [&](const JsonValue& line) {
            const JsonValue& record = member_of(line, "record");
            const auto ug = parse_signed(text_of(member_of(line, "result"), "ug"));
            if (replaced.contains(number_of(line, "index")) && record.find("end") != nullptr &&
                ug) {
                const auto end = static_cast<TimeS>(number_of(record, "end"));
                add_share(shares, text_of(record, "account"), end, {.ug = -*ug});
            }
        });
    }

    // The totals still have the records that were revoked or excluded. Reading those is costly, so
    // it happens only for days on which someone seems to exceed the limit.
    void learn_removed(const std::set<Day>& days) {
        const TimeMs from = start_of_day(*days.begin(), tools::ledger_zone()) * ms_per_s;
        std::vector<client::Batch> batches;
        gateway_.node().each(
            fmt::format("/v1/activities?provider={}&from={}", limits_.provider, from),
            [&](const JsonValue& each) {
                batches.push_back(client::read_batch(each, gateway_.node().rules()));
            }
        );
        for (const client::Batch& batch : batches) {
            const auto day = [&](std::string_view field) {
                return day_of(static_cast<TimeS>(number_of(batch.header, field)));
            };
            const auto first = days.lower_bound(day("period_start") - 1);
            // The program excludes no record, and a revocation adds a leaf.
            if (first == days.end() || *first > day("period_end") ||
                !db_.one(
                    "SELECT id FROM verdict_batches WHERE id = $1 AND state = 'issued' "
                    "AND (month IS NULL OR $2 > 2)",
                    {batch.id, batch.leaves.size()}
                ) ||
                !searched_.insert(batch.id).second) {
                continue;
            }
            each_record_line(gateway_, batch.id, [&](const JsonValue& line) {
                const JsonValue& record = member_of(line, "record");
                const std::string later = text_of(line, "later");
                const auto ug = parse_signed(text_of(member_of(line, "result"), "ug"));
                // If a correction is excluded, the old record stays.
                const bool is_removed = later == "revoked" || later == "freed" ||
                                        (later == "excluded" && !batch.corrects);
                if (is_removed && record.find("end") != nullptr && ug) {
                    const auto end = static_cast<TimeS>(number_of(record, "end"));
                    add_share(removed_, text_of(record, "account"), end, {.ug = *ug});
                }
            });
        }
    }

    std::string document(std::string_view kind, const std::string& ref) {
        const std::string target = fmt::format("/v1/{}/{}", kind, ref);
        if (!documents_.contains(target)) {
            Answer answer = gateway_.node().get(target);
            if (!answer.ok()) {
                throw answer.problem();
            }
            documents_[target] = std::move(answer.text);
        }
        return documents_[target];
    }

    // What the batch alone shows. Fills in its shares, and the micrograms that can be drawn.
    std::optional<VerdictStop> recompute(const client::Batch& batch, Shares& shares, Amount& ug) {
        const std::string& id = batch.id;
        const Answer lines = gateway_.node().get("/v1/activities/" + id + "/records");
        if (lines.status == 403 || lines.status == 410) {
            return VerdictStop{
                "unreadable", tr("the node does not show the records ({})", lines.code())
            };
        }
        if (!lines.ok()) {
            throw lines.problem();
        }
        const auto methodology =
            ledger::read_methodology(document("methodologies", batch.methodology));
        const auto factors = ledger::read_factor_set(document("factors", batch.factors));
        std::set<std::string> wrong_tags;
        for (const Row& row : db_.all("SELECT tag FROM verdict_wrong")) {
            wrong_tags.insert(row.text("tag"));
        }
        std::optional<VerdictStop> found;
        std::int64_t conflicts = 0;
        const auto checked = tools::try_call([&] {
            auto records = tools::parse_records(lines.text, id);
            for (std::size_t n = 0; n < records.size(); ++n) {
                const auto& [record, outcome, micrograms] = records[n];
                const Amount drawable = tools::drawable_micrograms(outcome, micrograms);
                ug += drawable;
                conflicts += outcome == "conflict" ? 1 : 0;
                if (drawable > 0) {
                    add_share(
                        shares,
                        record.account.hex(),
                        record.end,
                        {micrograms, static_cast<std::int64_t>(n)}
                    );
                }
                if (drawable > 0 && wrong_tags.contains(record.tag.hex())) {
                    found = {"record_resent", tr("record {} was wrong in a monthly sample", n)};
                }
            }
            return tools::recheck(
                std::move(records),
                batch.header,
                tools::unwrap(tools::Cause::unproven, methodology),
                tools::unwrap(tools::Cause::unproven, factors)
            );
        });
        if (!checked || !checked->holds({})) {
            return VerdictStop{
                "recomputation", tr("the recomputation differs from the node's data")
            };
        }
        if (conflicts * 100 > std::ssize(checked->records) * limits_.conflicts_percent) {
            return VerdictStop{
                "conflicts",
                tr("{} of {} records are conflicts, which is more than {} %",
                   conflicts,
                   checked->records.size(),
                   limits_.conflicts_percent)
            };
        }
        return found;
    }

    // Counts what is issued, and what the program is about to sign. Unless `is_final`, it throws
    // OverLimit where removed records could change the result.
    std::optional<VerdictStop> exceeded_grams(
        const std::string& id, const Shares& shares, bool is_final
    ) {
        const std::vector<Row> totals = db_.all(
            "SELECT * FROM (SELECT n.day, n.person, p.ug AS issued, COALESCE(p.ug, 0) + (SELECT "
            "SUM(o.ug) FROM verdict_shares o "
            "CROSS JOIN verdict_batches b WHERE o.day = n.day AND o.person = n.person "
            "AND b.id = o.batch AND b.state = 'checked') AS ug FROM verdict_shares n "
            "LEFT JOIN verdict_people p ON p.day = n.day AND p.person = n.person "
            "WHERE n.batch = $1 AND n.ug > 0) AS totals WHERE ug >= $2 ORDER BY ug DESC",
            {id, (limits_.grams_a_person_and_day + 1) * ug_in_gram}
        );
        std::set<Day> days;
        for (const Row& total : totals) {
            if (total.integer("issued") > 0) {
                days.insert(total.integer("day"));
            }
        }
        if (!is_final && !days.empty()) {
            throw OverLimit{std::move(days)};
        }
        for (const Row& total : totals) {
            const std::pair key(total.integer("day"), total.integer("person"));
            const Int128 removed = std::min<Int128>(removed_[key].ug, total.integer("issued"));
            const auto grams =
                static_cast<std::int64_t>((total.integer("ug") - removed) / ug_in_gram);
            if (grams > limits_.grams_a_person_and_day) {
                return VerdictStop{
                    "daily_grams",
                    tr("the person of record {} has {} g on {}, and the limit is {} g",
                       shares.at(key).record,
                       grams,
                       to_text(civil_from_day(key.first)),
                       limits_.grams_a_person_and_day)
                };
            }
        }
        return std::nullopt;
    }

    void examine(const client::Batch& batch) {
        const std::string& id = batch.id;
        Shares shares;
        Amount ug = 0;
        const auto found = recompute(batch, shares, ug);
        subtract_replaced(shares, batch);
        // The verdict has its digest, and the salt hides its sum.
        const Json report = json_object(
            {{"tanji", "recheck/1"},
             {"batch", id},
             {"time", now() * ms_per_s},
             {"salt", random_id()},
             {"method", "program"},
             {"records", batch.count},
             {"drawable_ug", tools::json_amount(ug)}}
        );
        const TimeMs submitted = batch.submitted_at.value();
        const auto store = [&](bool is_final) {
            db_.run(
                "INSERT INTO verdict_batches (id, provider, state, submitted, ug, report) "
                "VALUES ($1, $2, 'checked', $3, $4, $5)",
                {id, limits_.provider, submitted / ms_per_s, ug, report.text()}
            );
            for (const auto& [key, share] : shares) {
                db_.run(
                    "INSERT INTO verdict_shares VALUES ($1, $2, $3, $4)",
                    {id, key.first, key.second, static_cast<std::int64_t>(share.ug)}
                );
                db_.run(
                    "INSERT INTO verdict_sources VALUES ($1, $2, $3, $4)",
                    {id, share.record, key.first, key.second}
                );
            }
            if (const auto why = found ? found : exceeded_grams(id, shares, is_final)) {
                stop({id}, "stopped", *why);
            }
        };
        try {
            db_.transaction([&] { store(false); });
        } catch (const OverLimit& over) {  // a transaction must not ask the node
            learn_removed(over.days);
            db_.transaction([&] { store(true); });
        }
    }

    DayFigures issued_on(Day day) {
        const auto row = db_.one(
            "SELECT people, ug FROM verdict_days WHERE provider = $1 AND day = $2",
            {limits_.provider, day}
        );
        return row ? DayFigures{row->integer("people"), row->integer("ug")} : DayFigures{};
    }

    // A day that had not ended when its batches came can only be too high. If people have accepted
    // a deviating day, late rides that add up to 2 % pass.
    void stop_deviations() {
        for (const Row& added : db_.all(
                 "SELECT s.day, SUM(s.ug) AS ug, MAX(b.submitted) AS submitted, "
                 "COUNT(DISTINCT CASE WHEN p.person IS NULL THEN s.person END) AS people "
                 "FROM verdict_batches b JOIN verdict_shares s ON s.batch = b.id "
                 "LEFT JOIN verdict_people p ON p.day = s.day AND p.person = s.person "
                 "WHERE b.state = 'checked' AND b.provider = $1 GROUP BY s.day ORDER BY 1",
                 {limits_.provider}
             )) {
            const Day day = added.integer("day");
            DayFigures usual;
            for (Day week = 1; week <= deviation_weeks; ++week) {
                const DayFigures then = issued_on(day - (7 * week));
                if (then.people >= deviation_people_min) {
                    usual = {usual.people + then.people, usual.ug + then.ug};
                }
            }
            const DayFigures before = issued_on(day);
            const DayFigures after{
                before.people + added.integer("people"), before.ug + added.integer("ug")
            };
            const bool is_complete = day < day_of(added.integer("submitted"));
            const bool is_accepted = before.deviates_from(usual, is_complete) &&
                                     std::abs(added.integer("ug")) <= before.ug / 50;
            if (!after.deviates_from(usual, is_complete) || is_accepted) {
                continue;
            }
            std::vector<std::string> ids = batches_in("checked");
            std::erase_if(ids, [&](const std::string& id) {
                return !db_.one(
                    "SELECT day FROM verdict_shares WHERE batch = $1 AND day = $2 LIMIT 1",
                    {id, day}
                );
            });
            const Message text =
                tr("{} has {} g a person, and that weekday had {} g in the last four weeks",
                   to_text(civil_from_day(day)),
                   after.grams_a_person(),
                   usual.grams_a_person());
            stop(ids, "stopped", {"deviation", text});
        }
    }

    // Returns the ledger's refusal, or nothing.
    std::string sign(const std::string& id) {
        const std::string report =
            db_.one("SELECT report FROM verdict_batches WHERE id = $1", {id})->text("report");
        const Message statement = tr(
            "A program recomputed all {} records. No person saw them, and they were not compared "
            "with their source. Last sample by people: {}.",
            number_of(json_of(report), "records"),
            last_sample_text(db_)
        );
        const client::ActivityAttest attest{
            .batch = id,
            .is_drawn = true,
            .report = sha256(report),
            .method = "program",
            .statement = statement.chinese + "\n" + statement.english,
        };
        const std::string verdict =
            gateway_.node().command(random_id(), attest.draft(gateway_.node().rules()));
        // A refusal would stay public.
        Answer answer = gateway_.node().post("/v1/commands?dry_run=true", verdict);
        if (answer.ok()) {
            answer = gateway_.node().post("/v1/commands", verdict);
        }
        if (!answer.ok() && answer.problem().is_retryable()) {
            throw answer.problem();
        }
        return answer.ok() ? "" : answer.code();
    }

    bool has_open_objection(const std::string& id) {
        bool is_found = false;
        gateway_.node().each(
            tools::open_objections_path(gateway_.node().read("/v1/activities/" + id)),
            [&](const JsonValue&) { is_found = true; }
        );
        return is_found;
    }

    // These stops end with their cause, so their batches stay `checked`.
    void sign_checked() {
        std::map<std::string, std::vector<std::string>> refused;
        for (const std::string& id : batches_in("checked")) {
            if (const auto why = stop_by_samples(db_)) {
                stop(batches_in("checked"), "checked", *why);
                return;
            }
            const std::string code = gateway_.is_stopping()   ? "attestation_too_early"
                                     : has_open_objection(id) ? "objection"
                                                              : sign(id);
            if (code.empty() || code == "batch_state") {
                settle(id);
            } else if (code != "attestation_too_early") {
                refused[code].push_back(id);
            } else if (!gateway_.is_stopping()) {  // so that a later objection is told again
                db_.run(
                    "UPDATE verdict_batches SET reason = NULL WHERE id = $1 AND reason = "
                    "'objection'",
                    {id}
                );
            }
        }
        for (const auto& [code, ids] : refused) {
            if (code == "review_required") {
                stop(ids, "checked", {code, tr("the scheme requires signatures of people")});
            } else if (code == "objection") {
                stop(ids, "checked", {code, tr("a member has objected")});
            } else if (code == "sample_incomplete") {
                const Message text = tr("records of a rejected or wrong sample came again");
                stop(ids, "stopped", {"record_resent", text});
            } else {
                stop(ids, "checked", {"refused", tr("the ledger refuses the verdict ({})", code)});
            }
        }
    }

    // Follows the ledger's verdict, whether this program or people signed it.
    void settle(const std::string& id) {
        const client::Batch batch = gateway_.node().read_batch(id);
        if (batch.state == "submitted") {
            return;
        }
        const bool is_own = batch.method == "program" && batch.verifier == gateway_.member();
        const bool counts = batch.issued_at && !is_grant(batch);  // 0.3.0 also stored grants
        db_.transaction([&] {
            // After a lost database session, another instance may be settling it too.
            db_.lock("verdict " + id);
            if (!db_.one(
                    "SELECT id FROM verdict_batches WHERE id = $1 AND state <> 'issued'", {id}
                )) {
                return;
            }
            if (!counts) {
                db_.run("DELETE FROM verdict_batches WHERE id = $1", {id});
                db_.run("DELETE FROM verdict_sources WHERE batch = $1", {id});
            } else {
                add_issued(id, is_own ? std::optional(sample_month_of(today())) : std::nullopt);
            }
            db_.run("DELETE FROM verdict_shares WHERE batch = $1", {id});
        });
    }

    void add_issued(const std::string& id, const std::optional<std::string>& month) {
        db_.run(
            "INSERT INTO verdict_days SELECT CAST($2 AS TEXT), s.day, COUNT(*) - COUNT(p.person), "
            "SUM(s.ug) FROM verdict_shares s "
            "LEFT JOIN verdict_people p ON p.day = s.day AND p.person = s.person "
            "WHERE s.batch = $1 GROUP BY s.day ON CONFLICT (provider, day) DO UPDATE SET "
            "people = verdict_days.people + excluded.people, ug = verdict_days.ug + excluded.ug",
            {id, limits_.provider}
        );
        db_.run(
            "INSERT INTO verdict_people SELECT day, person, ug FROM verdict_shares WHERE batch = "
            "$1 "
            "ON CONFLICT (day, person) DO UPDATE SET ug = verdict_people.ug + excluded.ug",
            {id}
        );
        db_.run(
            "UPDATE verdict_batches SET state = 'issued', reason = NULL, month = $2 WHERE id = $1",
            {id, month}
        );
        if (month) {
            db_.run("INSERT INTO samples (month) VALUES ($1) ON CONFLICT DO NOTHING", {month});
            gateway_.count("batches_signed");
        }
    }

    Gateway& gateway_;
    Database& db_;
    VerdictLimits limits_;
    std::map<std::string, std::string> documents_;
    std::map<std::string, bool> issues_grants_;  // by scheme
    std::set<std::string> searched_;  // the batches whose removed records are in the next member
    Shares removed_;
};

// Deletes the daily totals to which these records of a batch have added.
void delete_totals_of(
    Database& db, const std::string& batch, std::int64_t first, std::int64_t last
) {
    const std::string sources =
        "FROM verdict_sources WHERE batch = $1 AND record BETWEEN $2 AND $3";
    db.transaction([&] {
        db.run(
            "DELETE FROM verdict_people WHERE (day, person) IN (SELECT day, person " + sources +
                ")",
            {batch, first, last}
        );
        db.run("DELETE " + sources, {batch, first, last});
    });
}

// The node names erased records by their index, so this reads no personal data.
void delete_erased_totals(Gateway& gateway) {
    Database& db = gateway.db();
    for (const Row& row :
         db.all("SELECT id, submitted FROM verdict_batches b WHERE state = 'issued' "
                "AND EXISTS (SELECT 1 FROM verdict_sources WHERE batch = b.id)")) {
        if (gateway.is_stopping()) {
            return;
        }
        const std::string& id = row.text("id");
        const Day age = today() - day_of(row.integer("submitted"));
        const Answer batch = gateway.node().get("/v1/activities/" + id);
        if (!batch.ok() && batch.problem().is_retryable()) {
            throw batch.problem();
        }
        const auto erased = batch.ok()
                                ? client::read_batch(batch.json, gateway.node().rules()).erased
                                : std::nullopt;
        if (age > daily_totals_kept_days) {
            delete_totals_of(db, id, -1, FieldReader::integer_max);
        } else if (erased) {
            for (const std::int64_t record : *erased) {
                delete_totals_of(db, id, record, record);
            }
        } else if (age >= unconfirmed_totals_kept_days) {
            delete_totals_of(db, id, -1, FieldReader::integer_max);
            log("the node does not list the erased records of batch " + id +
                ", so its daily totals were deleted");
        }
    }
}

void delete_old_totals(Gateway& gateway) {
    while (!gateway.is_stopping() &&
           gateway.db().run(
               "DELETE FROM verdict_people WHERE (day, person) IN "
               "(SELECT day, person FROM verdict_people WHERE day < $1 LIMIT 5000)",
               {today() - daily_totals_kept_days}
           ) > 0) {
    }
}

void add_verdicts(Gateway& gateway, FieldReader& in) {
    const std::vector<std::string> providers = in.texts("providers");
    if (providers.empty() || !std::ranges::all_of(providers, is_slug)) {
        in.error("providers", tr("must list the members whose batches the program attests"));
    }
    const std::int64_t grams = in.integer("grams_a_person_and_day", 1, 1'000'000'000, 8'000);
    FieldReader percents = in.object("conflicts_percent");
    std::vector<VerdictLimits> all;
    all.reserve(providers.size());
    for (const std::string& provider : providers) {
        all.push_back({provider, grams, percents.integer(provider, 0, 100, 2)});
    }
    gateway.allow_origins(in.texts("origins"));
    gateway.on_start([&gateway, providers] {
        for (const std::string& provider : providers) {
            if (gateway.node().get("/v1/members/" + provider).status == 404) {
                tools::fail("verdicts.providers: the ledger has no member {}", provider);
            }
        }
    });
    gateway.daily("verdicts", [&gateway, all] {
        for (const VerdictLimits& limits : all) {
            Attestation(gateway, limits).run();
        }
    });
    add_monthly_sample(gateway, in.has("draw_key") ? gateway.path(in, "draw_key") : "");
    gateway.daily("old_totals", [&gateway] {
        delete_old_totals(gateway);
        delete_erased_totals(gateway);
    });
    gateway.gauge("batches_for_people", [&gateway] {
        return gateway.db()
            .one(
                "SELECT COUNT(reason) AS n FROM verdict_batches WHERE state IN ('checked', "
                "'stopped')"
            )
            ->integer("n");
    });
}

}  // namespace

Part verdicts_part() {
    return {
        .name = "verdicts",
        .role = "verifier",
        .command_types = {"activity.attest"},
        .schema = {verdicts_schema_1, verdicts_schema_2},
        .example = verdicts_example,
        .add = add_verdicts,
    };
}

}  // namespace tanji::gateway
