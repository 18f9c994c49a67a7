#include "tools/lib/client/decisions.h"

#include <map>
#include <ranges>

namespace tanji::tools {

JsonValue::Array decided_bodies(Remote& remote, std::string_view type) {
    std::map<std::uint64_t, JsonValue> by_leaf;
    const auto take = [&](const JsonValue& listed, const JsonValue& command) {
        if (const JsonValue* body = command.find("body")) {
            by_leaf.emplace(number_of(listed, "leaf_index"), *body);
        }
    };
    for (const JsonValue& each : remote.get_list("/v1/decisions")) {
        if (text_of(each, "type") == type) {
            const JsonValue leaf =
                remote.get_json(fmt::format("/v1/leaves/{}", number_of(each, "leaf_index")));
            const JsonValue* value = leaf.find("value");
            const std::string payload = value != nullptr ? text_of(*value, "payload") : "";
            take(each, unwrap(Cause::unavailable, parse_json(payload)));
        }
    }
    for (const JsonValue& each : remote.get_list("/v1/proposals?state=executed")) {
        const JsonValue* action = each.find("action");
        if (action != nullptr && text_of(*action, "type") == type) {
            take(each, *action);
        }
    }
    const auto bodies = std::views::values(by_leaf);
    return {bodies.begin(), bodies.end()};
}

Message theft_warning(std::uint64_t rules) {
    return tr(
        "under rules {}, a freeze or dispute ends after 30 days, so a stolen phone can wait and "
        "then spend, and a thief's pickup codes outlive a recovery; rules 7 prevent both",
        rules
    );
}

}  // namespace tanji::tools
