// The audit trail: who did what, to whose account, on which ground. A row is stored before its
// action or read, which therefore fails if it cannot be logged. Rows have no free text or search
// terms, so they can outlast an erasure. No route changes or deletes them.

#pragma once

#include "tools/gateway/core/gateway.h"

#include <cstdint>
#include <functional>
#include <string>
#include <string_view>

namespace tanji::gateway {

// Logs that this call of staff reads or changes a person's data. The person sees it. `ground` is a
// fixed word and at most a number, such as "case 17". REQUIRES: before any of the data is returned
// or changed.
void audit_person(Database& db, Call& call, std::string_view account, std::string_view ground);

// Logs this call, if it is of staff, and adds an ID to the row's object. With an empty ID, the
// object is the path's parameter. REQUIRES: the ID is no free text.
void audit_object(Database& db, Call& call, std::string_view id = {});

// Words such as `points=500 roles=clerk,data`. It takes only numbers and the names of roles, so the
// request need not be valid.
std::string details_of_request(const JsonValue& body);
// Adds such words to the row of a POST of staff, for what its request does not state. REQUIRES:
// they have no free text.
void audit_details(Database& db, const Call& call, std::string_view details);

// Logs each POST of staff with its amounts and roles, each call that is refused with 403, and the
// status of each call that has a row.
Json run_audited(Database& db, Call& call, const std::function<Json()>& handle);

// An action outside a session, such as a login attempt or a command at the terminal.
struct AuditEvent {
    std::int64_t staff = 0;
    std::string address = {};
    std::string action;
    std::string object = {};
    std::string details = {};
    int status = 200;
};
std::int64_t audit_event(Database& db, const AuditEvent& event);

void delete_old_audit_rows(Gateway& gateway);
void add_audit_route(Gateway& gateway);

}  // namespace tanji::gateway
