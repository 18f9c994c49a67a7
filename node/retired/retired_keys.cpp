#include "node/retired/retired_keys.h"

#include <algorithm>
#include <array>
#include <sstream>

namespace tanji {
namespace {

struct RetiredKey {
    SettingsKind kind;
    std::string_view path;
    std::string_view in_force;  // the value that describes today's behaviour; empty: any
};

constexpr auto retired_keys = std::to_array<RetiredKey>({
    {SettingsKind::node, "node.confirm_signers", "true"},
    {SettingsKind::node, "api.public_text", "organisations"},
    {SettingsKind::node, "api.strict_text", "true"},
    {SettingsKind::node, "api.withhold", "true"},
    {SettingsKind::node, "access_log.compress", "true"},
    {SettingsKind::node, "storage.archive_batches", ""},
    {SettingsKind::node, "metrics.enabled", ""},
    {SettingsKind::node, "metrics", ""},  // the empty section that remains
    {SettingsKind::gateway, "confirm_signers", "true"},
    {SettingsKind::gateway, "careful_recovery", "true"},
    {SettingsKind::gateway, "careful_copies", "true"},
    {SettingsKind::gateway, "rides.strict", "true"},
    {SettingsKind::gateway, "rides.moves_a_month", "1"},
    {SettingsKind::gateway, "verdicts.strict", "true"},
    {SettingsKind::gateway, "shop.careful_nulls", "true"},
    {SettingsKind::gateway, "office.careful_staff", "true"},
    {SettingsKind::gateway, "grants.welcome_guests", "false"},
    {SettingsKind::plan, "defaults", ""},
    {SettingsKind::plan, "rules", ""},
});

std::string unquoted_value(const toml::node& value) {
    std::ostringstream text;
    text << toml::node_view(value);
    return value.is_string() ? value.as_string()->get() : text.str();
}

}  // namespace

bool is_retired_key(SettingsKind kind, std::string_view path) {
    return std::ranges::any_of(retired_keys, [&](const RetiredKey& key) {
        return key.kind == kind && key.path == path;
    });
}

std::vector<std::string> drop_retired_keys(SettingsKind kind, toml::table& root) {
    std::vector<std::string> overruled;
    for (const RetiredKey& key : retired_keys) {
        const toml::node* value = root.at_path(key.path).node();
        if (key.kind != kind || value == nullptr) {
            continue;
        }
        if (!key.in_force.empty() && unquoted_value(*value) != key.in_force) {
            overruled.emplace_back(key.path);
        }
        const std::size_t dot = key.path.find('.');
        if (dot == std::string_view::npos) {
            root.erase(key.path);
        } else {
            root[key.path.substr(0, dot)].as_table()->erase(key.path.substr(dot + 1));
        }
    }
    return overruled;
}

}  // namespace tanji
