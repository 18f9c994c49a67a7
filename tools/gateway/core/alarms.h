// The owner of `alarm_causes`, which records whether what an alarm reports is still true. A cause
// is the subject of Gateway::alarm() up to its first colon. The office closes an alarm's case when
// all causes of its kind have ended (office/alarm_ends.h), and opens one when a cause returns.
// Nothing ends the cause of a past event, so its case waits for a person.
//
// An incident lasts from a kind's first alarm until the chat is told that all its causes have
// ended. Within it, the chat gets each subject once a day.

#pragma once

#include "tools/gateway/core/gateway.h"

namespace tanji::gateway {

// REQUIRES: the parts' tables exist.
void create_alarm_causes(Database& db);
void delete_alarm_causes_before(Database& db, TimeS time);

// The subject for a past event, in a kind that also reports conditions.
std::string past_event(std::string_view subject);

// The ID of the alarm's chat line, which differs by incident and day.
std::string alarm_line_id(Gateway& gateway, std::string_view kind, std::string_view subject);
// The chat line for the end of an incident.
Message alarm_end_text(std::string_view kind);
bool has_open_incident(Database& db, std::string_view kind);
// Ends the incidents whose causes have all ended, and were last found before `time`.
void end_incidents_before(Gateway& gateway, TimeS time);

// Records that the cause exists. Returns whether a case must report it: if `is_new_today`, or if
// it had ended.
bool note_alarm_cause(
    Gateway& gateway,
    Transaction& tx,
    std::string_view kind,
    std::string_view subject,
    bool is_new_today
);

// Writes only if the cause exists, so a job may call it in every round.
void end_alarm(Gateway& gateway, std::string_view kind, std::string_view cause = {});
// Ends the conditions of this kind that no instance has found since `time`.
void end_alarms_before(Database& db, std::string_view kind, TimeS time);
// Runs `check`, and ends the conditions of these kinds that it has not raised again. A check that
// throws or is interrupted ends none.
void recheck_alarms(
    Gateway& gateway, const std::vector<std::string>& kinds, const std::function<void()>& check
);

}  // namespace tanji::gateway
