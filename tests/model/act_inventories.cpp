#include "tests/model/act_inventories.h"

#include "tests/model/act.h"
#include "tests/model/calendar.h"
#include "tests/model/city.h"

#include <fmt/format.h>

namespace tanji::model {

std::string date_text(std::int64_t day) {
    return time_text(start_of(day, city_offset)).substr(0, 10);
}

std::string code_text(std::uint64_t code) {
    return fmt::format("{:032}", code);
}

std::string text_of(const FileInventory& act) {
    std::string text = fmt::format(
        "file inventory of {} [{}, {}]:",
        act.account,
        date_text(act.first_day),
        date_text(act.last_day)
    );
    for (const Emission& line : act.lines) {
        text += fmt::format(" {} {} × {} by {},", line.source, line.amount, line.factor, line.from);
    }
    return text + (act.verifier.empty() ? "" : " verified by " + act.verifier) +
           (act.replaces.empty() ? "" : " replaces " + act.replaces) +
           (act.instructed ? " instructed" : "");
}

std::string text_of(const ClaimGreen& act) {
    std::string text = fmt::format(
        "green {} version {} {}:",
        act.inventory,
        act.version,
        act.registry.empty() ? "made in " + month_text(act.month) : "credits of " + act.registry
    );
    for (const std::string& code : act.codes) {
        text += fmt::format(" {}", code);
    }
    return text + (act.instructed ? " instructed" : "");
}

}  // namespace tanji::model
