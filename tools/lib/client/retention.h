// How long a ledger has to keep its data for an annual audit, and the warning before a node deletes
// history that it has not archived. `tanji found`, `tanji doctor` and the office share both.

#pragma once

#include "ledger/base/json_fields.h"
#include "tools/lib/base/format.h"

#include <optional>

namespace tanji::tools {

// With this `correction_days`, January's records stay readable through June of the next year.
inline constexpr std::uint64_t audited_year_days = 550;

struct HistoryLoss {
    TimeMs from = 0;         // when the node next deletes history
    TimeMs vote_before = 0;  // a later decision takes effect too late
    Message warning;
};

// `about` is the answer to GET /v1/ledger. Nothing if that node archives or keeps its history.
inline std::optional<HistoryLoss> find_history_loss(const JsonValue& about, TimeMs now) {
    const JsonValue* history = about.find("history");
    if (history == nullptr || history->find("unarchived_from") == nullptr) {
        return std::nullopt;
    }
    const auto day = [](TimeMs time) {
        return day_text(civil_from_day(local_day(time / ms_per_s, ledger_zone())));
    };
    constexpr TimeMs notice_ms = 30 * ms_per_day;  // until history.set takes effect
    const auto from = static_cast<TimeMs>(number_of(*history, "unarchived_from"));
    const TimeMs vote_before = from - notice_ms;
    const std::string member = about.text_in("member");
    const Message loss =
        number_of(*history, "leaf") > 0
            ? tr("the node of {} has deleted history without an archive, and deletes more on {}. ",
                 member,
                 day(from))
            : tr("on {}, the node of {} starts to delete history without an archive, and then its "
                 "log cannot be audited. ",
                 day(from),
                 member);
    const Message remedy =
        now < vote_before
            ? tr("Set storage.archive, or pass this vote before {}", day(vote_before))
            : tr("Set storage.archive now, because this vote stops the deletion only after 30 days"
              );
    return HistoryLoss{.from = from, .vote_before = vote_before, .warning = loss + remedy};
}

// The arguments of `tanji` for the vote of which the warning speaks.
inline constexpr const char* keep_history_command = "rules history --keep-days 36500";

}  // namespace tanji::tools
