#include "tools/gateway/grants/grant_batches.h"

#include "ledger/carbon/activities/batch_records.h"
#include "ledger/log/merkle.h"
#include "tools/gateway/grants/grant_table.h"
#include "tools/gateway/grants/grant_terms.h"
#include "tools/lib/rides/record_maker.h"
#include "tools/lib/verify/sampling.h"

#include <algorithm>
#include <ranges>
#include <span>

namespace tanji::gateway {
namespace {

constexpr TimeS grant_day_s = 86'400;
constexpr TimeS runs_between_comparisons = 5;  // the node reads all batches to list a member's
constexpr std::size_t probed_grants_max = 100;
constexpr std::size_t batch_time_digits = 12;
constexpr std::ptrdiff_t alarm_ranges_max = 100;  // the command must fit into a chat message

constexpr std::string_view grant_run_mark = "grants.run";
constexpr std::string_view grant_list_mark = "grants.list";
constexpr std::string_view grant_comparison_mark = "grants.compared";

constexpr std::string_view grant_statement =
    "赠送方的网关按其业务系统的请求发放这些积分，未经人工检查。\n"
    "The grantor's gateway gives these points as its systems requested. No person checked them.";

// The time in a mark. 0 if there is no such mark, or if a clock that was ahead wrote it.
TimeS grant_time_marked(Gateway& gateway, std::string_view mark) {
    const TimeS time = parse_amount(gateway.marked(mark).value_or("")).value_or(0);
    return time > now() + clock_tolerance_ms / ms_per_s ? 0 : time;
}

bool has_elapsed(Gateway& gateway, std::string_view mark, TimeS seconds) {
    return std::abs(now() - grant_time_marked(gateway, mark)) >= seconds;
}

class GrantRun {
public:
    GrantRun(Gateway& gateway, GrantTermsPtr terms)
        : gateway_(gateway),
          db_(gateway.db()),
          node_(gateway.node()),
          setup_(gateway.state<GrantSetup>()),
          terms_(std::move(terms)) {}

    // Finds the member's batches of grants that the database lacks.
    void compare();
    void run();

private:
    struct SignedBatch {
        std::string id;
        std::string body;
    };
    // Thrown when a grant was revoked while its batch was being prepared.
    struct Revoked {};

    std::string batch_id(std::string_view time, std::string_view records_root) const;
    void adopt(const client::Batch& batch);

    void follow();
    void attest(const std::string& id);
    bool settle(const std::string& id);
    void revoke(const std::string& id);
    void ask_staff_to_revoke(const std::string& id, const tools::IndexRanges& records);

    void hold_grants_of_removed_keys();
    Amount budget_left();
    bool send(bool with_lists);
    SignedBatch signed_batch(std::span<const Row> grants) const;
    void drop_invalid(std::vector<Row>& grants);

    Answer execute(const tools::Draft& draft) { return node_.execute(draft, "?until=certified"); }
    void alarm_refusal(const Answer& answer);
    void alarm_unpaid();

    Gateway& gateway_;
    Database& db_;
    NodeClient& node_;
    GrantSetup& setup_;
    GrantTermsPtr terms_;
};

// --- Batches that the database lacks ---

std::string GrantRun::batch_id(std::string_view time, std::string_view records_root) const {
    const std::string text = fmt::format("{}/{}/{}", setup_.programme, time, records_root);
    return std::string(time) + setup_.tag("gateway.batch", text).substr(0, 32 - time.size());
}

void GrantRun::adopt(const client::Batch& batch) {
    const std::string& id = batch.id;
    const std::string root = required_text(batch.header, "records_root");
    const bool is_own = id == batch_id(id.substr(0, batch_time_digits), root);
    const bool has_tags = is_own && (batch.state == "submitted" || batch.issued_at);
    const std::vector<BatchRecord> records =
        has_tags ? node_.read_records(id) : std::vector<BatchRecord>();
    std::vector<AdoptedGrant> grants;
    for (const auto& [index, record, outcome, micrograms, later] : records) {
        if (record && outcome != "conflict") {
            const auto& keys = terms_->pack.keys;
            const std::size_t key = record->keys.at(0);
            const bool has_reason = !keys.empty() && key < keys[0].values.size();
            const Grant grant{
                .id = {},
                .account = record->account.hex(),
                .points = record->inputs.at(0),
                .reason = has_reason ? keys[0].values[key] : "",
            };
            grants.push_back({record->tag.hex(), index, grant});
        }
    }
    db_.transaction([&] {
        db_.lock("grants");
        if (!adopt_grant_batch(db_, id, is_own, batch.submitted_at.value() / ms_per_s, grants)) {
            return;
        }
        Message text =
            is_own ? tr("the database lacked grants that the ledger has. Unless it was lost or "
                        "restored, somebody else has the gateway's key and grants.secret")
                   : tr("this gateway did not send the batch of grants {}. Unless your staff did, "
                        "revoke the key that signed it, and then the batch",
                        id);
        const Day backup_day = day_of(grant_time_marked(gateway_, grant_comparison_mark));
        if (is_own && setup_.stop_campaigns(backup_day)) {
            text =
                tr("{}. Campaigns were stopped, because their spending is unknown: request new "
                   "ones under Budget and campaigns",
                   text);
        }
        gateway_.alarm(is_own ? "grants_restored" : "grants_foreign", is_own ? "" : id, text);
    });
    settle(id);
}

void GrantRun::compare() {
    constexpr TimeS overlap_s = 600;
    const TimeS began = now();
    const TimeS from = std::max(
        grant_time_marked(gateway_, grant_comparison_mark) - overlap_s,
        began - terms_->kept_days * grant_day_s
    );
    const std::string list = fmt::format(
        "/v1/activities?provider={}&from={}", node_.member(), std::max<TimeS>(from, 0) * ms_per_s
    );
    tools::Remote remote = node_.anonymous();
    for (const JsonValue& each : remote.get_list(list)) {
        if (terms_->schemes.contains(required_text(each, "scheme")) &&
            !db_.one("SELECT id FROM grant_batches WHERE id = $1", {text_of(each, "id")})) {
            adopt(client::read_batch(each, node_.rules()));
        }
    }
    gateway_.mark(grant_comparison_mark, std::to_string(began));
    setup_.has_compared = true;
}

// --- Attestation and revocation ---

// Applies the verdicts of submitted batches. The gateway attests its own batches, and no others.
void GrantRun::follow() {
    for (const Row& batch :
         db_.all("SELECT id, is_own FROM grant_batches WHERE state = 'submitted' ORDER BY id")) {
        const std::string& id = batch.text("id");
        if (!gateway_.is_stopping() && !settle(id) && batch.integer("is_own") == 1) {
            attest(id);
            settle(id);
        }
    }
}

void GrantRun::attest(const std::string& id) {
    client::ActivityAttest verdict{
        .batch = id,
        .is_drawn = true,
        .report = sha256(grant_statement),
        .method = "program",
        .statement = std::string(grant_statement),
    };
    Answer answer = execute(verdict.draft(node_.rules()));
    if (answer.code() == "budget_exceeded") {
        // The budget has shrunk since the batch was cut. Its grants go into smaller batches.
        verdict.verdict = "reject";
        verdict.statement = "本批次超出额度。\nThe batch exceeds the budget.";
        answer = execute(verdict.draft(node_.rules()));
        compare();
    }
    if (answer.code() == "review_required") {
        gateway_.alarm(
            "grants_need_person",
            id,
            tr("grants wait until staff of {0} attest them, with {1} personal keys: tanji attest "
               "{2} --accept --method all --key FILE",
               node_.member(),
               terms_->reviewers,
               id)
        );
    } else if (!answer.ok() && answer.code() != "attestation_too_early") {
        alarm_refusal(answer);
    }
}

// Copies the batch's verdict and revocations into the tables. False if it has no verdict yet.
bool GrantRun::settle(const std::string& id) {
    const JsonValue reply = node_.read("/v1/activities/" + id);
    const client::Batch batch = client::read_batch(reply, node_.rules());
    const BatchState state = grant_batch_states().parse(batch.state);
    if (state == BatchState::submitted) {
        return false;
    }
    const bool uses_budget =
        batch.programme == setup_.programme && !required_field(reply, "points").is_null();
    const GrantVerdict verdict{
        .state = state,
        .points = uses_budget ? required_amount(reply, "points") : 0,
        .issued_at = batch.issued_at.value_or(0) / ms_per_s,
        .revocable_until = batch.correctable_until.value_or(0) / ms_per_s,
    };
    const bool has_uncounted = number_of(member_of(reply, "counts"), "counted") < batch.count;
    const std::vector<BatchRecord> records =
        batch.issued_at && has_uncounted ? node_.read_records(id) : std::vector<BatchRecord>();
    db_.transaction([&] {
        db_.lock("grants");
        decide_grant_batch(db_, id, verdict);
        if (!batch.issued_at && batch.method.value_or("program") == "program") {
            release_grants(db_, id);  // it has lapsed, or the gateway rejected it
            return;
        }
        using enum GrantState;
        for (const BatchRecord& each : records) {
            if (each.outcome == "conflict") {
                settle_unpaid_grant(db_, id, each.index, duplicate);
            } else if (each.outcome != "counted" && each.outcome != "cut") {
                const GrantState unpaid = each.outcome == "ineligible" ? account_closed : invalid;
                if (settle_unpaid_grant(db_, id, each.index, unpaid) > 0) {
                    alarm_unpaid();
                }
            }
        }
        for (const std::int64_t index : batch.released.value_or(std::vector<std::int64_t>())) {
            gateway_.count("grants_revoked", settle_unpaid_grant(db_, id, index, revoked));
        }
        // If staff have rejected the batch, its grants count as revoked, and are not sent again.
        const bool is_issued = state == BatchState::issued;
        const std::int64_t settled = settle_sent_grants(db_, id, is_issued ? issued : revoked);
        gateway_.count(is_issued ? "grants_issued" : "grants_revoked", settled);
    });
    return true;
}

// A revoked record keeps its tag, so a repeat of its grant pays nothing.
void GrantRun::revoke(const std::string& id) {
    settle(id);  // the ledger refuses to revoke a record twice
    std::vector<std::uint32_t> records;
    for (const Row& grant : db_.all(
             "SELECT n FROM grants WHERE batch = $1 AND revokes = 1 AND state = 'issued'", {id}
         )) {
        records.push_back(static_cast<std::uint32_t>(grant.integer("n")));
    }
    const bool may_sign = node_.may_sign("activity.revoke");
    const auto most = may_sign ? static_cast<std::ptrdiff_t>(ranges_max) : alarm_ranges_max;
    for (tools::IndexRanges left = tools::ranges_of(records); !left.empty();) {
        const auto rest = left.begin() + std::min(std::ssize(left), most);
        const client::ActivityRevoke revocation{
            .batch = id, .records = tools::IndexRanges(left.begin(), rest), .reason = "other"
        };
        left.erase(left.begin(), rest);
        if (!may_sign) {
            ask_staff_to_revoke(id, *revocation.records);
        } else if (const Answer answer = execute(revocation.draft()); !answer.ok()) {
            alarm_refusal(answer);
            if (answer.code() == "revocation_too_late") {
                abandon_grant_revocations(db_, id);
            }
            break;
        }
    }
    settle(id);
}

void GrantRun::ask_staff_to_revoke(const std::string& id, const tools::IndexRanges& records) {
    std::string list;
    for (const auto& [first, last] : records) {
        list += fmt::format("{}{}-{}", list.empty() ? "" : ",", first, last);
    }
    Message text =
        tr("the gateway's key may not revoke grants, so staff of {} must run: tanji revoke {} "
           "--records {} --reason other --key FILE",
           node_.member(),
           id,
           list);
    if (db_.one(
            "SELECT id FROM grant_batches WHERE id = $1 AND revocable_until <= $2", {id, now()}
        )) {
        abandon_grant_revocations(db_, id);
        text = tr("grants of batch {} stay paid, because nobody revoked them in time", id);
    }
    gateway_.alarm("grants_need_person", text.english, text);
}

// --- Sending ---

// Holds the waiting grants of API keys that have lost the scope, and releases them if it returns.
void GrantRun::hold_grants_of_removed_keys() {
    for (const Row& key : db_.all("SELECT DISTINCT api_key FROM grants WHERE state = 'waiting'")) {
        if (!key.is_null("api_key") && !gateway_.has_api_key(key.text("api_key"), "grants")) {
            hold_grants(db_, key.text("api_key"));
        }
    }
    for (const Row& held :
         db_.all("SELECT api_key, COUNT(*) AS n, CAST(SUM(points) AS BIGINT) AS points FROM grants"
                 " WHERE state = 'held' GROUP BY api_key")) {
        const std::string& name = held.text("api_key");
        if (gateway_.has_api_key(name, "grants")) {
            resume_grants(db_, name);
        } else {
            gateway_.alarm(
                "grants_held",
                name,
                tr("{} grants with {} points are held, because no API key named {} has the scope "
                   "grants. Send the genuine ones again with another key",
                   held.integer("n"),
                   held.integer("points"),
                   name)
            );
        }
    }
}

// The points that today's and this month's budgets still allow. Batches without a verdict count as
// spent, because the ledger charges a budget only when it issues a batch.
Amount GrantRun::budget_left() {
    const int offset = terms_->utc_offset_minutes;
    const auto used_since = [&](Day day) {
        const auto used = db_.one(
            "SELECT CAST(COALESCE(SUM(points), 0) AS BIGINT) AS n FROM grant_batches"
            " WHERE issued_at >= $1 OR issued_at IS NULL",
            {start_of_day(day, offset)}
        );
        return used.value().integer("n");
    };
    const Day day = local_day(now(), offset);
    Date month = civil_from_day(day);
    month.day = 1;
    return std::min(
        terms_->day_budget - used_since(day),
        terms_->month_budget - used_since(day_from_civil(month))
    );
}

GrantRun::SignedBatch GrantRun::signed_batch(std::span<const Row> grants) const {
    const TimeS time = now();
    const ledger::WholeDays day = ledger::whole_days(time, time, terms_->pack.utc_offset_minutes);
    const std::vector<std::string>& reasons = terms_->pack.keys.at(0).values;
    std::vector<ledger::Record> records;
    for (const Row& grant : grants) {
        ledger::Record& record = records.emplace_back();
        record.account = UserId::from_hex(grant.text("account")).value();
        record.tag = Tag::from_hex(grant.text("tag")).value();
        record.start = std::max(time - 1, day.start);
        record.end = record.start + 1;
        record.region = terms_->header.region;
        record.inputs = {grant.integer("points")};
        const auto reason = std::ranges::find(reasons, grant.text("reason"));
        record.keys = {static_cast<std::uint16_t>(reason - reasons.begin())};
    }
    tools::draw_salts(records);
    ledger::BatchHeader header = terms_->header;
    header.period_start = day.start;
    header.period_end = day.end;
    header.count = static_cast<std::uint32_t>(records.size());
    header.records_root = ledger::records_root(records);
    header.evidence_root = ledger::tree_root(std::vector<Hash>());
    const std::string id =
        batch_id(fmt::format("{:0{}x}", clock_ms(), batch_time_digits), header.records_root.hex());
    std::string body = node_.command(id, client::submit_batch(header));
    for (const ledger::Record& record : records) {
        append_text(body += '\n', record);
    }
    return {id, std::move(body)};
}

// A dry run names only the first invalid record. Short runs keep the search linear.
void GrantRun::drop_invalid(std::vector<Row>& grants) {
    std::vector<Row> kept;
    for (std::span<const Row> rest = grants; !rest.empty() && !gateway_.is_stopping();) {
        const auto part = rest.first(std::min(rest.size(), probed_grants_max));
        const Answer dry_run = node_.dry_run("/v1/activities", signed_batch(part).body);
        const bool has_invalid = dry_run.code() == "record_invalid";
        const std::size_t valid =
            has_invalid ? static_cast<std::size_t>(required_number(dry_run.json, "index"))
                        : part.size();
        std::ranges::copy(part.first(valid), std::back_inserter(kept));
        rest = rest.subspan(valid);
        if (has_invalid) {
            const std::string reason = required_text(dry_run.json, "reason");
            if (reason == "in_future") {  // a fault of the clock, not of the grant
                throw dry_run.problem();
            }
            const GrantState state =
                reason == "account_unknown" ? GrantState::account_unknown : GrantState::invalid;
            refuse_waiting_grant(db_, rest.front().text("tag"), state);
            alarm_unpaid();
            rest = rest.subspan(1);
        }
    }
    grants = std::move(kept);
}

// Sends one batch: single grants first, then the oldest. Returns whether another may follow at
// once.
bool GrantRun::send(bool with_lists) try {
    const Amount left = budget_left();
    const std::vector<Row> page = db_.all(
        "SELECT tag, account, points, reason, is_listed FROM grants WHERE state = 'waiting'"
        " AND is_listed <= $1 AND points <= $2 ORDER BY is_listed, received LIMIT $3",
        {with_lists, left, ledger::batch_records_max}
    );
    std::vector<Row> grants;
    std::vector<std::string> tags;
    Amount points = 0;
    for (const Row& grant : page) {
        if (points + grant.integer("points") <= left) {
            points += grant.integer("points");
            grants.push_back(grant);
            tags.push_back(grant.text("tag"));
        }
    }
    if (grants.empty()) {
        return false;
    }
    SignedBatch batch = signed_batch(grants);
    const Answer dry_run = node_.dry_run("/v1/activities", batch.body);
    if (dry_run.code() == "record_invalid") {
        const std::size_t before = grants.size();
        drop_invalid(grants);
        return grants.size() < before;
    }
    if (dry_run.code() == "activity_conflict") {
        db_.transaction([&] {
            for (const std::string& tag : tags) {
                refuse_waiting_grant(db_, tag, GrantState::duplicate);
            }
        });
        return true;
    }
    if (!dry_run.ok()) {
        alarm_refusal(dry_run);
        return false;
    }
    const auto claim = [&] {
        if (!claim_grants_for_batch(db_, batch.id, tags, points)) {
            throw Revoked{};
        }
        if (grants.back().integer("is_listed") == 1) {
            gateway_.mark(grant_list_mark, std::to_string(now()));
        }
    };
    const Completion completion{"grants.submitted", json_object({{"id", batch.id}})};
    gateway_.outbox().queue(batch.id, {std::move(batch.body), completion, claim, "/v1/activities"});
    if (const Answer answer = gateway_.outbox().deliver(batch.id); !answer.ok()) {
        throw answer.problem();  // the handler has released the grants
    }
    return page.size() == ledger::batch_records_max;
} catch (const Revoked&) {
    return true;
}

void GrantRun::alarm_refusal(const Answer& answer) {
    const Problem problem = answer.problem();
    gateway_.alarm(
        "grants_refused",
        problem.code,
        tr("the ledger refuses a step for grants: {}: {}", problem.code, problem.detail)
    );
}

void GrantRun::alarm_unpaid() {
    gateway_.count("grants_unpaid");
    gateway_.alarm(
        "grants_unpaid",
        "",
        tr("some grants cannot be paid, usually because the account is unknown or closed; GET "
           "/v1/grants has each state")
    );
}

void GrantRun::run() {
    for (const Row& open : db_.all("SELECT id FROM grant_batches WHERE state = 'sending'")) {
        gateway_.outbox().deliver(open.text("id"));
    }
    if (!terms_->schemes.empty() &&
        (!setup_.has_compared ||
         has_elapsed(gateway_, grant_comparison_mark, runs_between_comparisons * setup_.single_s)
        )) {
        const std::scoped_lock lock(setup_.comparing);
        compare();
    }
    follow();
    for (const Row& batch :
         db_.all("SELECT DISTINCT batch FROM grants WHERE revokes = 1 AND state = 'issued'")) {
        revoke(batch.text("batch"));
    }
    hold_grants_of_removed_keys();
    const auto waits_above = [&](Amount points) {
        return db_.one(
            "SELECT tag FROM grants WHERE state = 'waiting' AND points > $1 LIMIT 1", {points}
        );
    };
    if (!waits_above(0)) {
        return;
    }
    if (!terms_->flaws.empty()) {
        gateway_.alarm("grants_refused", "", tr("grants wait: {}", terms_->all_flaws()));
        return;
    }
    const bool with_lists = has_elapsed(gateway_, grant_list_mark, setup_.list_s);
    while (!gateway_.is_stopping() && send(with_lists)) {
    }
    follow();
    if (waits_above(budget_left())) {
        const auto waiting = db_.one(
            "SELECT COUNT(*) AS n, CAST(SUM(points) AS BIGINT) AS points FROM grants"
            " WHERE state = 'waiting'"
        );
        gateway_.alarm(
            "grants_over_budget",
            "",
            tr("{} grants with {} points wait for the next day or month, because the budget is "
               "used up: {} points a day and {} a month",
               waiting.value().integer("n"),
               waiting.value().integer("points"),
               terms_->day_budget,
               terms_->month_budget)
        );
    }
}

void delete_old_grants(Gateway& gateway) {
    constexpr Day welcome_days = 366;
    Database& db = gateway.db();
    delete_welcomes_closed_before(db, now() - welcome_days * grant_day_s);
    // Rows stay a day longer than compare() looks back, or it would adopt deleted batches again.
    const Day days = gateway.state<GrantSetup>().terms(gateway)->kept_days + 1;
    const TimeS before = now() - days * grant_day_s;
    delete_grant_batches_before(db, before);
    while (!gateway.is_stopping() && delete_page_of_grants(db, before)) {
    }
}

}  // namespace

void restore_grants_once(Gateway& gateway) {
    GrantSetup& setup = gateway.state<GrantSetup>();
    if (setup.has_compared) {
        return;
    }
    GrantTermsPtr terms = setup.terms(gateway);
    const std::scoped_lock lock(setup.comparing);
    if (!setup.has_compared && !terms->schemes.empty()) {
        GrantRun(gateway, std::move(terms)).compare();
    }
}

void add_grant_jobs(Gateway& gateway) {
    gateway.outbox().on(
        "grants.submitted",
        [&gateway](const Answer& answer, const JsonValue& note) {
            const std::string id = text_of(note, "id");
            if (answer.ok()) {
                confirm_grant_batch(gateway.db(), id);
            } else {
                discard_grant_batch(gateway.db(), id);
            }
        }
    );
    gateway.every_round("grants", [&gateway] {
        GrantSetup& setup = gateway.state<GrantSetup>();
        if (has_elapsed(gateway, grant_run_mark, setup.single_s)) {
            GrantRun(gateway, setup.terms(gateway, 0)).run();
            gateway.mark(grant_run_mark, std::to_string(now()));
        }
    });
    gateway.daily("grants_retention", [&gateway] { delete_old_grants(gateway); });
}

}  // namespace tanji::gateway
