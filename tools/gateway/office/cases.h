// Cases and messages. A case is something that needs a person. It is open, waiting for its holder
// (another member) or for a grant, or closed. A message belongs to a case, to a citizen, or to
// both: without an account, only staff see it. Erasure deletes a person's cases with all their
// messages.

#pragma once

#include "tools/gateway/core/gateway.h"

#include <cstdint>
#include <optional>
#include <string>
#include <string_view>
#include <vector>

namespace tanji::gateway {

struct NewCase {
    std::string source;  // citizen, peer, alarm or request
    std::string kind;
    std::string topic;  // at most one open case has it
    std::string account = {};
    std::string link = {};
    std::string redemption = {};
    std::string day = {};
    std::string peer = {};  // that sent it
    std::optional<std::int64_t> author = {};
    std::string request = {};
    std::optional<TimeS> due = {};
};
struct OpenedCase {
    std::int64_t id = 0;
    bool is_new = false;
};
// If an open case has the topic, this counts another time there, and replaces its `request`.
OpenedCase open_case(Gateway& gateway, const NewCase& fields);
// Stores a citizen's case, and their text if it is new. REQUIRES: inside a transaction.
OpenedCase open_citizen_case(
    Gateway& gateway, const std::string& reference, NewCase fields, const std::string& text
);
inline constexpr std::int64_t peer_cases_a_day = 200;
// Opens the case that a peer has sent. Returns false if that peer's cases of today are used up.
// REQUIRES: the link or order is the peer's.
bool take_peer_case(
    Gateway& gateway, const std::string& peer, const std::string& reference, NewCase fields
);
// The requests for approval whose preview names this case of the account, oldest first.
std::vector<std::int64_t> open_requests_about(
    Gateway& gateway, const std::string& account, std::int64_t id
);
// Closes those too. Returns false if it was closed before. `closer` is a staff number, or 0.
bool close_case(Gateway& gateway, std::int64_t id, std::string_view outcome, std::int64_t closer);

struct NewMessage {
    std::string kind;
    std::string account = {};  // the citizen who sees it
    std::optional<std::int64_t> case_id = {};
    std::optional<std::int64_t> author = {};  // a staff number
    std::string peer = {};                    // that wrote it
    Message text = {};
    std::optional<Amount> points = {};
};
void add_message(Gateway& gateway, const NewMessage& message);

// Keeps one open case for each kind of alarm, with the latest texts.
void keep_alarm(Gateway& gateway, std::string_view kind, const Message& text);

// `open`, `waiting` or `closed`.
std::string_view state_of_case(const Row& row);
// The last word of the topic, by which a peer knows a forwarded case.
std::string reference_of_case(const Row& row);
// Has the peer delete its copy of a citizen's case.
void forget_case_at(Gateway& gateway, const std::string& peer, const Row& row);

// These also delete the messages, and the first reaches the peers. REQUIRES: inside a transaction.
void delete_cases_of_account(Gateway& gateway, std::string_view account, TimeS before = time_s_max);
void delete_cases_of_link(Gateway& gateway, std::string_view link, TimeS before = time_s_max);
void delete_peer_case(Gateway& gateway, const std::string& peer, const std::string& reference);
void delete_old_cases(Gateway& gateway);

// --- For routes of staff ---

// The case of the path. Throws 404 unless the caller's roles may see it. If it concerns a person,
// the read is logged. REQUIRES: outside a transaction.
Row case_in_path(Gateway& gateway, Call& call);
// Throws 409 `case_closed` unless the condition holds.
void need_open_case(bool is_open);
// Without account and texts, so a list reads no person.
Json case_json(Gateway& gateway, const Row& row);

// The state by which the part `citizen_cases` adds the card, order and goodwill to case_json().
struct CaseContext {
    std::function<Json(const Row& row)> json;
};

void add_case_routes(Gateway& gateway);

}  // namespace tanji::gateway
