#include "tools/gateway/office/audit.h"

#include "ledger/base/text.h"
#include "tools/gateway/office/office.h"
#include "tools/gateway/office/staff.h"

#include <algorithm>

#include <fmt/ranges.h>

namespace tanji::gateway {
namespace {

// The status of a row whose call has not ended, or has crashed.
constexpr int unfinished = 0;

void begin_audit_row(Database& db, Call& call) {
    if (call.audit_row == 0) {
        call.audit_row = audit_event(
            db,
            {.staff = call.staff.value().number,
             .address = call.address,
             .action = call.route,
             .details = details_of_request(call.body),
             .status = unfinished}
        );
    }
}

// The path's parameter, unless it is an account. It is logged only after a success, because a
// refused call may have any text there, including personal data.
std::string object_of_call(const Call& call) {
    const std::size_t begin = call.route.find('{') + 1;
    const std::string name = call.route.substr(begin, call.route.find('}') - begin);
    return begin == 0 || name == "account" ? "" : call.parameter(name);
}

// An invalid amount is dropped, because it may be a phone number in the wrong field.
void end_audit_row(Database& db, const Call& call, int status, const std::string& code = {}) {
    if (call.audit_row != 0) {
        db.run(
            "UPDATE audit SET status = $2, object = COALESCE(object, NULLIF($3, '')), ground = "
            "COALESCE(NULLIF($4, ''), ground), refusal = NULLIF($5, ''), "
            "details = CASE WHEN $5 <> 'fields_invalid' THEN details END WHERE id = $1",
            {call.audit_row,
             status,
             status < 300 ? object_of_call(call) : "",
             call.approval ? fmt::format("approval {}", call.approval->case_id) : "",
             code}
        );
    }
}

// Each filter has an index, so only one can be given.
std::vector<Row> read_audit_page(Database& db, const Call& call) {
    SqlValues values{
        number_parameter(call, "after", FieldReader::integer_max), office_page_rows + 1
    };
    std::string filter;
    for (const std::string_view column : {"staff", "account", "action"}) {
        if (const std::string text = call.parameter(column); !text.empty()) {
            need(
                filter.empty() && is_plain_text(text),
                400,
                "query_invalid",
                tr("the parameter {} is not valid", column)
            );
            filter = fmt::format("AND {} = $3", column);
            values.push_back(column == "staff" ? SqlValue(number_parameter(call, column)) : text);
        }
    }
    return db.all(
        fmt::format("SELECT * FROM audit WHERE id < $1 {} ORDER BY id DESC LIMIT $2", filter),
        values
    );
}

Json audit_row_json(Gateway& gateway, const Row& row) {
    return json_object({
        {"id", row.integer("id")},
        {"time", row.integer("at")},
        {"staff", staff_json(gateway.db(), row.integer("staff"))},
        {"address", or_null(row.text("address"))},
        {"action", row.text("action")},
        {"object", or_null(row.text("object"))},
        {"details", or_null(row.text("details"))},
        {"account", or_null(row.text("account"))},
        {"ground", or_null(row.text("ground"))},
        {"status", integer_or_null(row, "status")},
        {"refusal", or_null(row.text("refusal"))},
    });
}

}  // namespace

std::string details_of_request(const JsonValue& body) {
    std::vector<std::string> details;
    for (const char* const name :
         {"points", "places", "units", "budget", "price", "stock", "restock", "replaces"}) {
        if (const std::uint64_t number = number_of(body, name); number > 0) {
            details.push_back(fmt::format("{}={}", name, number));
        }
    }
    std::vector<std::string> roles = staff_role_names();
    std::erase_if(roles, [&](const auto& role) {
        return !std::ranges::contains(words_of(body, "roles"), role);
    });
    if (!roles.empty()) {
        details.push_back(fmt::format("roles={}", fmt::join(roles, ",")));
    }
    return fmt::format("{}", fmt::join(details, " "));
}

std::int64_t audit_event(Database& db, const AuditEvent& event) {
    std::int64_t id = 0;
    db.transaction([&](Transaction& tx) {
        id = next_number(tx, "audit");
        tx.run(
            "INSERT INTO audit (id, at, staff, address, action, object, status, details) VALUES "
            "($1, $2, $3, $4, $5, NULLIF($6, ''), NULLIF(CAST($7 AS BIGINT), 0), NULLIF($8, ''))",
            {id,
             now(),
             event.staff,
             event.address,
             event.action,
             event.object,
             event.status,
             event.details}
        );
    });
    return id;
}

void audit_person(Database& db, Call& call, std::string_view account, std::string_view ground) {
    assert(!is_in_transaction());  // a refusal must not roll the row back
    begin_audit_row(db, call);
    db.run(
        "UPDATE audit SET account = $2, ground = $3 WHERE id = $1",
        {call.audit_row, account, ground}
    );
}

void audit_object(Database& db, Call& call, std::string_view id) {
    if (call.staff) {
        begin_audit_row(db, call);
        db.run(
            "UPDATE audit SET object = NULLIF(COALESCE(object || ' ', '') || $2, '') WHERE id = $1 "
            "AND COALESCE(object, '') <> $2",
            {call.audit_row, id}
        );
    }
}

void audit_details(Database& db, const Call& call, std::string_view details) {
    if (call.audit_row == 0) {
        return;
    }
    db.run(
        "UPDATE audit SET details = COALESCE(details || ' ', '') || $2 WHERE id = $1",
        {call.audit_row, details}
    );
}

Json run_audited(Database& db, Call& call, const std::function<Json()>& handle) {
    if (call.route.starts_with("POST") && call.parameter("dry_run") != "true") {
        begin_audit_row(db, call);
    }
    try {
        Json answer = handle();
        end_audit_row(db, call, call.status);
        return answer;
    } catch (const Problem& problem) {
        if (problem.status == 403) {
            begin_audit_row(db, call);
        }
        end_audit_row(db, call, problem.status, problem.code);
        throw;
    }
}

void delete_old_audit_rows(Gateway& gateway) {
    gateway.delete_in_pages(
        "DELETE FROM audit WHERE at < $1 AND id IN (SELECT id FROM audit ORDER BY id LIMIT 2000)",
        now() - office_kept_s
    );
}

void add_audit_route(Gateway& gateway) {
    gateway.office_route(
        "GET /v1/audit?after&staff&account&action",
        staff_role::auditor,
        [&gateway](const Call& call) {
            return page_of(
                read_audit_page(gateway.db(), call),
                std::bind_front(audit_row_json, std::ref(gateway))
            );
        }
    );
}

}  // namespace tanji::gateway
