#include "tools/gateway/office/approvals.h"

#include "ledger/base/text.h"
#include "tools/gateway/core/recovery.h"
#include "tools/gateway/office/cases.h"
#include "tools/gateway/office/office.h"
#include "tools/gateway/office/staff.h"

#include <map>

namespace tanji::gateway {
namespace {

struct ApprovalNeeded {
    NewCase fields;
};

struct CurrentPreviews {
    std::map<std::string, Gateway::Handler> by_kind;
};

const Mark<std::int64_t> restored_cases_mark{"office.restored_cases"};

// Requests up to this case wait, because a restore may have undone their approval or rejection.
std::int64_t last_held_case(Database& db) {
    return open_restore(db) ? restored_cases_mark.read_or_default(db) : 0;
}

void hold_requests(Transaction& tx, const LostPeriod& /*lost*/) {
    const auto last = tx.one("SELECT MAX(id) AS id FROM cases");
    restored_cases_mark.write(tx, last.value().integer("id"));
}

void report_held_requests(Gateway& gateway, RecoveryReport& report) {
    for (const Row& row : gateway.db().all(
             "SELECT id FROM cases WHERE source = 'request' AND closed IS NULL AND id <= $1",
             {last_held_case(gateway.db())}
         )) {
        report.waiting.push_back(tr(
            "the approval of case {}, because it may already have been decided", row.integer("id")
        ));
        const Message rejection = tr("Reject case {} if it was already decided", row.integer("id"));
        report.to_decide.push_back(with_screen(gateway, rejection, tr_in("office", "Cases"), ""));
    }
}

// The stored request as a call of its author. A retry after a crash has the same idempotency key.
Call call_of_request(Gateway& gateway, const Row& row, const Call& approval) {
    const JsonValue request = json_of(row.text("request"));
    const JsonValue& stored_call = member_of(request, "call");
    Call call;
    call.route = text_of(stored_call, "route");
    call.line = text_of(stored_call, "line");
    for (const JsonMember& parameter : *member_of(stored_call, "parameters").object()) {
        call.parameters[parameter.name] = *parameter.value.string();
    }
    call.body = member_of(stored_call, "body");
    call.address = approval.address;
    call.idempotency_key = fmt::format("approval {} {}", row.integer("id"), row.integer("opened"));
    call.approval = Approval{
        .case_id = row.integer("id"),
        .manager = approval.staff.value().number,
        .digest = sha256(row.text("request")).hex(),
        .body = approval.body,
    };
    call.staff = find_staff(gateway, row.integer("author"));
    need(
        call.staff.has_value(),
        409,
        "author_disabled",
        tr("the author's login is disabled: reject the request")
    );
    return call;
}

std::string stored_request(const Json& call, const Json& preview) {
    return json_object({{"call", call}, {"preview", preview}}).text();
}

// A request that would be refused keeps its last preview, and its approval gives the reason.
std::string current_request(Gateway& gateway, const Row& row, const Call& reader) try {
    const auto& previews = gateway.state<CurrentPreviews>().by_kind;
    const auto preview = previews.find(row.text("kind"));
    if (preview == previews.end() || !row.is_null("closed")) {
        return row.text("request");
    }
    Call call = call_of_request(gateway, row, reader);
    const JsonValue last = json_of(row.text("request"));
    std::string request = stored_request(member_of(last, "call"), preview->second(call));
    if (request != row.text("request")) {
        replace_case_request(gateway.db(), row.integer("id"), request);
    }
    return request;
} catch (const Problem&) {
    return row.text("request");
}

Problem preview_changed() {
    return {
        409, "preview_changed", tr("the result would differ from that preview: look at the new one")
    };
}

Json approve_request(Gateway& gateway, Call& call) {
    FieldReader in = call.fields();
    const std::string digest = in.hex("digest", 64);
    in.text_or("card", "", 200);
    in.text_or("wallet", "", 200);
    in.finish();
    const std::int64_t manager = call.staff.value().number;
    Json result = nullptr;
    gateway.db().exclusively(fmt::format("approval {}", number_parameter(call, "case")), true, [&] {
        const Row row = case_in_path(gateway.db(), call);
        need_open_case(state_of_case(row) != CaseState::closed);
        need(
            row.integer("id") > last_held_case(gateway.db()),
            409,
            "recovery_open",
            tr("this request comes from a restored backup, and may already have been decided. "
               "Reject it and have it made again, or wait until the recovery is finished")
        );
        need(
            row.integer("author") != manager,
            403,
            "own_request",
            tr("another manager must approve your request")
        );
        if (row.is_null("request") || sha256(row.text("request")).hex() != digest) {
            throw preview_changed();
        }
        Call approved = call_of_request(gateway, row, call);
        result = gateway.run_for_staff(approved);
        // need_approval() has closed the case, unless the request no longer needed approval.
        close_case(gateway.db(), row.integer("id"), "approved", manager);
    });
    return json_object({{"result", result}});
}

}  // namespace

void need_approval(Transaction& tx, const Call& call, const RiskyRequest& request) {
    if (!call.staff) {
        return;
    }
    Json parameters = json_object({});
    for (const auto& [name, value] : call.parameters) {
        parameters.add(name, value);
    }
    const JsonValue body = json_of(request.body.value_or(call.body));
    const Json stored_call = json_object({
        {"author", call.staff->number},
        {"route", call.route},
        {"line", call.line},
        {"parameters", parameters},
        {"body", body},
    });
    const std::string stored = stored_request(stored_call, request.preview);
    if (call.approval && call.approval->digest == sha256(stored).hex()) {
        need_open_case(close_case(tx, call.approval->case_id, "approved", call.approval->manager));
        return;
    }
    // Without the author, so that two colleagues cannot have the same request pending.
    const std::string action = call.line + parameters.text() + to_canonical_text(body);
    throw ApprovalNeeded{{
        .source = "request",
        .kind = request.kind,
        .topic = "request " + sha256(action).hex(),
        .account = request.account,
        .author = call.staff->number,
        .request = stored,
    }};
}

Json run_or_defer(Gateway& gateway, Call& call, const Gateway::Handler& handler) try {
    return handler(call);
} catch (const ApprovalNeeded& needed) {
    if (call.approval) {
        replace_case_request(gateway.db(), call.approval->case_id, needed.fields.request);
        throw preview_changed();
    }
    OpenedCase opened;
    gateway.db().transaction([&](Transaction& tx) {
        tx.lock("cases");
        if (const auto pending = tx.one(
                "SELECT id FROM cases WHERE topic = $1 AND closed IS NULL AND author <> $2",
                {needed.fields.topic, needed.fields.author}
            )) {
            throw request_pending(pending->integer("id"));
        }
        opened = open_case(tx, needed.fields);
        gateway.outbox().queue_chat(
            fmt::format("approval {}", opened.id),
            tr("case {} waits for a manager's approval", opened.id)
        );
    });
    call.status = 202;
    return json_object({{"approval", opened.id}});
}

Problem request_pending(std::int64_t case_id) {
    return {
        409,
        "request_pending",
        tr("This already waits for approval as case {}. Have that case decided first", case_id)
    };
}

void keep_preview_current(Gateway& gateway, const std::string& kind, Gateway::Handler preview) {
    gateway.state<CurrentPreviews>().by_kind[kind] = std::move(preview);
}

Json request_json(Gateway& gateway, const Row& row, const Call& reader) {
    if (row.is_null("request")) {
        return nullptr;
    }
    const std::string text = current_request(gateway, row, reader);
    const JsonValue request = json_of(text);
    return json_object({{"preview", member_of(request, "preview")}, {"digest", sha256(text).hex()}}
    );
}

void add_approval_route(Gateway& gateway) {
    gateway.state<CurrentPreviews>();
    add_recovery_steps(
        gateway,
        {
            .name = "approvals",
            .on_restore = hold_requests,
            .report = std::bind_front(report_held_requests, std::ref(gateway)),
        }
    );
    gateway.office_route(
        "POST /v1/cases/{case}/approve",
        staff_role::manager,
        std::bind_front(approve_request, std::ref(gateway))
    );
}

}  // namespace tanji::gateway
