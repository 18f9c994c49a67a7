#include "tests/model/act_accounts.h"

#include <fmt/format.h>
#include <fmt/ranges.h>

namespace tanji::model {
namespace {

std::string_view by_order(bool instructed) {
    return instructed ? " instructed" : "";
}

}  // namespace

std::string text_of(const Rekey& act) {
    return fmt::format(
        "rekey {} add [{}] remove [{}]{}",
        act.account,
        fmt::join(act.add, " "),
        fmt::join(act.remove, " "),
        by_order(act.instructed)
    );
}

std::string text_of(const Recover& act) {
    return fmt::format("recover {} for [{}]", act.account, fmt::join(act.keys, " "));
}

std::string text_of(const Object& act) {
    return fmt::format("object {}", act.account);
}

std::string text_of(const Settle& act) {
    if (act.version == 2) {
        return fmt::format("settle {} for [{}]", act.account, fmt::join(act.staying, " "));
    }
    return fmt::format("settle {} {}", act.account, act.recover ? "new keys" : "old keys");
}

std::string text_of(const Freeze& act) {
    const std::string until = act.version == 1 ? "" : fmt::format(" until {}", act.until);
    return fmt::format("freeze {}{}{}", act.account, until, by_order(act.instructed));
}

std::string text_of(const Thaw& act) {
    return fmt::format("thaw {}", act.account);
}

std::string text_of(const CloseAccount& act) {
    return fmt::format(
        "close account {}{}{}", act.account, act.forfeit ? " forfeit" : "", by_order(act.instructed)
    );
}

std::string text_of(const EraseAccount& act) {
    return fmt::format("erase {}{}", act.account, by_order(act.instructed));
}

std::string text_of(const Vouch& act) {
    return fmt::format("vouch for {} of {}", act.key, act.account);
}

}  // namespace tanji::model
