// Answers to citizens, and goodwill. One transaction stores the grant, keeps the answer as a
// `pending` message, and gives the open case the outcome `paying`, which refuses a second answer.
// A job then delivers the answer once the grant is paid, or reopens the case if it never will be.

#include "tools/gateway/grants/grant_terms.h"
#include "tools/gateway/grants/grants.h"
#include "tools/gateway/office/approvals.h"
#include "tools/gateway/office/office.h"
#include "tools/gateway/support/citizen_cases.h"
#include "tools/lib/base/format.h"

#include <algorithm>

namespace tanji::gateway {
namespace {

constexpr std::size_t case_answer_bytes_max = 3'000;

// How much goodwill needs no approval, in the programme's currency.
struct GoodwillLimits {
    std::int64_t account_month = 0;
    std::int64_t clerk_day = 0;
};

Amount points_for_yuan(const GrantTerms& terms, std::int64_t yuan) {
    return yuan * 1'000'000 / std::max<Amount>(terms.micro_per_point, 1);
}

GrantTermsPtr need_goodwill_terms(Gateway& gateway) {
    need(gateway.has("grants"), 409, "grants_unavailable", tr("the settings lack [grants]"));
    return need_grant_terms(gateway);
}

// The account's goodwill points of this calendar month, including those not yet paid.
Amount goodwill_of_month(Gateway& gateway, const std::string& account) {
    const Day first = today() - civil_from_day(today()).day + 1;
    const auto given = gateway.db().one(
        "SELECT CAST(COALESCE(SUM(points), 0) AS BIGINT) AS n FROM cases JOIN messages ON case_id "
        "= cases.id WHERE cases.account = $1 AND messages.kind IN ('answer', 'pending') AND at >= "
        "$2",
        {account, start_of_day(first, tools::ledger_zone())}
    );
    return given.value().integer("n");
}

// The ID of a case's goodwill grant changes only after a grant has failed, so the ledger pays a
// case once.
std::string grant_id_of_case(Gateway& gateway, const Row& row) {
    const auto failed = gateway.db().one(
        "SELECT COUNT(*) AS n FROM messages WHERE case_id = $1 AND kind = 'unpaid'",
        {row.integer("id")}
    );
    return fmt::format(
        "case {} {} {}", row.integer("id"), row.integer("opened"), failed.value().integer("n")
    );
}

// REQUIRES: inside a transaction.
void give_goodwill(
    Gateway& gateway,
    const Call& call,
    const GrantTerms& terms,
    const Row& row,
    const NewMessage& answer
) {
    const GoodwillLimits& limits = gateway.state<GoodwillLimits>();
    const std::string& account = row.text("account");
    const Amount points = answer.points.value();
    const Amount before = goodwill_of_month(gateway, account);
    const bool exceeds_account = before + points > points_for_yuan(terms, limits.account_month);
    const bool exceeds_clerk =
        gateway.count(fmt::format("goodwill:{}", answer.author.value()), points) >
        points_for_yuan(terms, limits.clerk_day);
    if (exceeds_account || exceeds_clerk || call.approval) {
        const Json preview = json_object({
            {"case", row.integer("id")},
            {"text", answer.text.english},
            {"points", points},
            {"points_this_month", before},
            {"micro_per_point", terms.micro_per_point},
            {"currency", terms.currency},
            {"limit", exceeds_account ? "account" : "clerk"},
        });
        need_approval(gateway, call, {.kind = "goodwill", .preview = preview, .account = account});
    }
    Grant grant;
    grant.id = grant_id_of_case(gateway, row);
    grant.account = account;
    grant.points = points;
    grant.reason = "goodwill";
    grant.time = now();
    Amount room = terms.month_budget;  // the goodwill limits already bound the waiting points
    const std::string_view result = give_grant(gateway, terms, grant, room);
    if (result != "accepted" && result != "known") {
        throw Problem(409, "grant_refused", tr("no goodwill is possible: {}", result));
    }
}

Json answer_case(Gateway& gateway, Call& call) {
    const Row row = workable_case(gateway, call, "citizen");
    const std::int64_t id = row.integer("id");
    const std::int64_t clerk = call.staff.value().number;
    FieldReader in = call.fields();
    const GrantTermsPtr terms = in.has("points") ? need_goodwill_terms(gateway) : nullptr;
    const NewMessage answer{
        .kind = terms ? "pending" : "answer",
        .account = terms ? "" : row.text("account"),
        .case_id = id,
        .author = clerk,
        .text = Message(in.document("text", case_answer_bytes_max)),
        .points = terms ? std::optional<Amount>(in.integer("points", 1, terms->points_max()))
                        : std::nullopt,
    };
    in.finish();
    Database& db = gateway.db();
    db.transaction([&] {
        db.lock("goodwill " + row.text("account"));
        need_open_case(claim_case_for_answer(db, id));
        if (terms) {
            give_goodwill(gateway, call, *terms, row, answer);
        } else {
            close_case(db, id, "answered", clerk);
        }
        add_message(gateway, answer);
    });
    return json_object({{"state", terms ? "waiting" : "closed"}});
}

// The oldest 1,000 cases are enough: single grants are paid oldest first, and more wait only while
// the budget is used up.
void follow_goodwill(Gateway& gateway) {
    for (const Row& row :
         gateway.db().all("SELECT * FROM cases WHERE outcome = 'paying' ORDER BY id LIMIT 1000")) {
        const auto grant =
            state_of_grant(gateway, row.text("account"), grant_id_of_case(gateway, row));
        // The status cannot be parsed, because `revoking` is no GrantState. It counts as unpaid.
        const auto is = [&](GrantState state) {
            return grant && grant->state == grant_states().name(state);
        };
        if (!is(GrantState::waiting) && !is(GrantState::sent) && !is(GrantState::held)) {
            const bool is_paid = is(GrantState::issued) || is(GrantState::duplicate);
            gateway.db().transaction([&] {
                settle_case_goodwill(gateway.db(), row.integer("id"), row.text("account"), is_paid);
            });
        }
    }
}

}  // namespace

Json goodwill_json(Gateway& gateway, const Row& row) {
    if (row.text("source") != "citizen" || state_of_case(row) == CaseState::closed) {
        return nullptr;
    }
    GrantTermsPtr terms;
    Message flaw;
    try {
        terms = need_goodwill_terms(gateway);
    } catch (const Problem& problem) {
        flaw = problem.detail;
    }
    const auto requests = open_requests_about(gateway.db(), row.text("account"), row.integer("id"));
    return json_object({
        {"flaw", or_null(flaw.english)},
        {"flaw_zh", or_null(flaw.chinese)},
        {"micro_per_point", terms ? terms->micro_per_point : 0},
        {"currency", terms ? terms->currency : ""},
        {"approval", requests.empty() ? Json(nullptr) : Json(requests.back())},
    });
}

void add_case_answers(Gateway& gateway) {
    FieldReader in = gateway.section("office");
    GoodwillLimits& limits = gateway.state<GoodwillLimits>();
    limits.account_month = in.integer("goodwill_account_yuan", 0, 1'000'000, 5);
    limits.clerk_day = in.integer("goodwill_clerk_yuan", 0, 1'000'000, 100);
    const auto answer = [&gateway](Call& call) { return answer_case(gateway, call); };
    const StaffRoles clerks = staff_role::clerk | staff_role::manager;
    gateway.office_route("POST /v1/cases/{case}/answer", clerks, answer);
    if (gateway.has("grants")) {
        gateway.every_round("goodwill", [&gateway] { follow_goodwill(gateway); });
    }
}

}  // namespace tanji::gateway
