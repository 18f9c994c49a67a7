#include "node/defaults/defaults.h"

#include <array>

#include <toml++/toml.h>

namespace tanji {
namespace {

// docs/upgrading.md says what each one does.
constexpr auto safer_settings = std::to_array<SaferSetting>({
    {SettingsFile::node, "clock", "confirm_after_days", "45"},
    {SettingsFile::node, "node", "confirm_signers", "true"},
    {SettingsFile::node, "api", "strict_text", "true"},
    {SettingsFile::node, "api", "withhold", "true"},
    {SettingsFile::gateway, "", "confirm_signers", "true"},
    {SettingsFile::gateway, "", "careful_recovery", "true"},
    {SettingsFile::gateway, "", "careful_copies", "true"},
    {SettingsFile::gateway, "rides", "strict", "true"},
    {SettingsFile::gateway, "rides", "moves_a_month", "1"},
    {SettingsFile::gateway, "verdicts", "strict", "true"},
    {SettingsFile::gateway, "shop", "careful_nulls", "true"},
    {SettingsFile::gateway, "office", "careful_staff", "true"},
});

// Replaces the comment that shows the key's built-in value, or else begins the section with it.
void add_setting(std::string& text, const SaferSetting& setting) {
    const std::string header =
        setting.section.empty() ? "" : "\n[" + std::string(setting.section) + "]";
    if (!text.contains(header)) {
        text += header + "\n";
    }
    const std::size_t begin = text.find('\n', text.find(header) + 1);
    const std::size_t comment = text.find("\n# " + std::string(setting.key) + " = ", begin);
    if (comment < text.find("\n[", begin)) {
        text.replace(comment, text.find('\n', comment + 1) - comment, "\n" + setting.line());
    } else {
        text.insert(begin, "\n" + setting.line());
    }
}

}  // namespace

std::string SaferSetting::line() const {
    return std::string(key) + " = " + std::string(value);
}

std::optional<std::vector<SaferSetting>> lacking_settings(
    SettingsFile file, std::string_view text
) {
    toml::table root;
    try {
        root = toml::parse(text);
    } catch (const toml::parse_error&) {
        return std::nullopt;
    }
    std::vector<SaferSetting> lacking;
    for (const SaferSetting& setting : safer_settings) {
        const toml::table* section =
            setting.section.empty() ? &root : root.at_path(setting.section).as_table();
        const bool is_lacking =
            section == nullptr ? file == SettingsFile::node : !section->contains(setting.key);
        if (setting.file == file && is_lacking) {
            lacking.push_back(setting);
        }
    }
    return lacking;
}

std::string with_defaults(Defaults defaults, SettingsFile file, std::string text) {
    if (const auto lacking = lacking_settings(file, text); lacking && defaults == Defaults::v0_7) {
        for (const SaferSetting& setting : *lacking) {
            add_setting(text, setting);
        }
    }
    return text;
}

}  // namespace tanji
