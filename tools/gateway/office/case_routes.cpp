// The routes with which staff list, read, note and close cases. A case's source decides which roles
// see it: alarms can name stations, so clerks do not.

#include "tools/gateway/office/approvals.h"
#include "tools/gateway/office/audit.h"
#include "tools/gateway/office/cases.h"
#include "tools/gateway/office/office.h"
#include "tools/gateway/office/staff.h"

namespace tanji::gateway {
namespace {

constexpr std::size_t note_bytes_max = 3'000;

// Whether the person sees all cases of this source. Otherwise they see only the requests that they
// made.
bool sees_all_of(const Staff& staff, std::string_view source) {
    return staff.has(
        source == "request" ? staff_role::manager
        : source == "alarm" ? staff_role::manager | staff_role::data
                            : staff_role::manager | staff_role::clerk
    );
}

// Open cases come oldest first, and closed ones newest first.
Json list_cases(Gateway& gateway, const Call& call) {
    const Staff& staff = call.staff.value();
    const std::string source =
        word_parameter(call, "source", {"citizen", "peer", "alarm", "request"});
    const bool is_open = word_parameter(call, "state", {"open", "closed"}) == "open";
    const bool sees_all = sees_all_of(staff, source);
    need(sees_all || source == "request", 403, "role_missing", tr("your roles do not allow this"));
    auto rows = gateway.db().all(
        fmt::format(
            "SELECT * FROM cases WHERE {} = $1 AND {} LIMIT $3",
            sees_all ? "source" : "author",
            is_open ? "closed IS NULL AND id > $2 ORDER BY id"
                    : "closed IS NOT NULL AND id < $2 ORDER BY id DESC"
        ),
        {sees_all ? SqlValue(source) : SqlValue(staff.number),
         number_parameter(call, "after", is_open ? 0 : FieldReader::integer_max),
         office_page_rows + 1}
    );
    return page_of(std::move(rows), std::bind_front(case_json, std::ref(gateway)));
}

Json case_message_json(Gateway& gateway, const Row& row) {
    return json_object({
        {"time", row.integer("at")},
        {"kind", row.text("kind")},
        {"author", staff_json(gateway.db(), row.integer("author"))},
        {"peer", or_null(row.text("peer"))},
        {"text", or_null(row.text("wording"))},
        {"text_zh", or_null(row.text("wording_zh"))},
        {"points", integer_or_null(row, "points")},
        {"citizen_sees", !row.is_null("account")},
    });
}

Json show_case(Gateway& gateway, Call& call) {
    const Row row = case_in_path(gateway.db(), call);
    auto messages = gateway.db().all(
        "SELECT * FROM messages WHERE case_id = $1 AND id > $2 ORDER BY id LIMIT $3",
        {row.integer("id"), number_parameter(call, "after"), office_page_rows + 1}
    );
    return gateway.state<CaseContext>().json(row).add({
        {"account", or_null(row.text("account"))},
        {"link", or_null(row.text("link"))},
        {"order", or_null(row.text("redemption"))},
        {"day", or_null(row.text("day"))},
        {"request", request_json(gateway, row, call)},
        {"messages",
         page_of(std::move(messages), std::bind_front(case_message_json, std::ref(gateway)))},
    });
}

// An erasure may have deleted the case since it was read.
void add_note(Transaction& tx, const Call& call, std::int64_t id, const std::string& text) {
    need_open_case(lock_case(tx, id));
    add_message(
        tx,
        {.kind = "note", .case_id = id, .author = call.staff.value().number, .text = Message(text)}
    );
}

Json note_case(Gateway& gateway, Call& call) {
    const Row row = case_in_path(gateway.db(), call);
    FieldReader in = call.fields();
    const std::string text = in.document("text", note_bytes_max);
    in.finish();
    gateway.db().transaction([&](Transaction& tx) { add_note(tx, call, row.integer("id"), text); });
    return json_object({});
}

// Closes an alarm, or rejects or withdraws a request. The other cases end with their answer.
Json dismiss_case(Gateway& gateway, Call& call) {
    const Row row = case_in_path(gateway.db(), call);
    FieldReader in = call.fields();
    const std::string text = in.has("text") ? in.document("text", note_bytes_max) : "";
    in.finish();
    const std::string& source = row.text("source");
    need(
        source == "alarm" || source == "request",
        409,
        "answer_required",
        tr("this case closes with its answer")
    );
    need(
        row.text("kind") != "recovery_disputed" && row.text("kind") != "long_freeze",
        409,
        "answer_required",
        tr("this case closes when the dispute or freeze ends")
    );
    const std::int64_t closer = call.staff.value().number;
    need(
        row.text("kind") != "staff_uploads" ||
            (call.staff.value().has(staff_role::manager) && closer != row.integer("author")),
        403,
        "own_request",
        tr("a manager other than their sender must review these uploads")
    );
    const char* const outcome = source == "alarm"                 ? "done"
                                : closer == row.integer("author") ? "withdrawn"
                                                                  : "rejected";
    gateway.db().transaction([&](Transaction& tx) {
        need_open_case(close_case(tx, row.integer("id"), outcome, closer));
        if (!text.empty()) {
            add_note(tx, call, row.integer("id"), text);
        }
    });
    return json_object({{"outcome", outcome}});
}

}  // namespace

Row case_in_path(Database& db, Call& call) {
    const Staff& staff = call.staff.value();
    const std::int64_t id = number_parameter(call, "case");
    auto row = db.one("SELECT * FROM cases WHERE id = $1", {id});
    need(
        row && (sees_all_of(staff, row->text("source")) || row->integer("author") == staff.number),
        404,
        "not_found",
        tr("there is no such case for your roles")
    );
    if (!row->is_null("account")) {
        audit_person(db, call, row->text("account"), fmt::format("case {}", id));
    }
    return *std::move(row);
}

void need_open_case(bool is_open) {
    need(is_open, 409, "case_closed", tr("this case is already closed"));
}

Json case_json(Gateway& gateway, const Row& row) {
    return json_object({
        {"case", row.integer("id")},
        {"source", row.text("source")},
        {"kind", row.text("kind")},
        {"state", public_state_of_case(row)},
        {"times", row.integer("times")},
        {"peer", or_null(row.text("peer"))},
        {"holder", or_null(row.text("holder"))},
        {"author", staff_json(gateway.db(), row.integer("author"))},
        {"opened", row.integer("opened")},
        {"due", integer_or_null(row, "due")},
        {"closed", integer_or_null(row, "closed")},
        {"closer", staff_json(gateway.db(), row.integer("closer"))},
        {"outcome", or_null(row.text("outcome"))},
    });
}

void add_case_routes(Gateway& gateway) {
    const auto route = [&gateway](std::string_view line, auto handler) {
        gateway.office_route(
            line,
            staff_role::any & ~staff_role::auditor,
            std::bind_front(handler, std::ref(gateway))
        );
    };
    route("GET /v1/cases?source&state&after", list_cases);
    route("GET /v1/cases/{case}?after", show_case);
    route("POST /v1/cases/{case}/notes", note_case);
    route("POST /v1/cases/{case}/close", dismiss_case);
}

}  // namespace tanji::gateway
