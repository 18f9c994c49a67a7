#include "node/defaults/defaults.h"

#include <gmock/gmock.h>

namespace tanji {
namespace {

// The keys of a section that the file lacks.
std::vector<std::string_view> keys_lacking_in(
    std::string_view section, SettingsFile file, std::string_view text
) {
    const std::vector<SaferSetting> lacking = lacking_settings(file, text).value();
    std::vector<std::string_view> keys;
    for (const SaferSetting& setting : lacking) {
        if (setting.section == section) {
            keys.push_back(setting.key);
        }
    }
    return keys;
}

TEST(SaferDefaults, AnyStatedValueIsTheOperatorsDecision) {
    const auto lacks_strict = testing::Contains("strict");
    EXPECT_THAT(
        keys_lacking_in("rides", SettingsFile::gateway, "[rides]\n# strict = true\n"), lacks_strict
    );
    for (const char* text :
         {"[rides]\r\nstrict = false\r\n", "rides = { strict = true }", "rides.strict = true"}) {
        EXPECT_THAT(
            keys_lacking_in("rides", SettingsFile::gateway, text), testing::Not(lacks_strict)
        );
    }
    EXPECT_FALSE(lacking_settings(SettingsFile::gateway, "[rides"));
}

TEST(SaferDefaults, TheyTurnOnNoPartOfAGateway) {
    const std::string text = "# Settings\nlisten = 1\n\n[rides]  # a part\nmap = 2\n";
    EXPECT_EQ(with_defaults(Defaults::v0_6, SettingsFile::gateway, text), text);

    const std::string safer = with_defaults(Defaults::v0_7, SettingsFile::gateway, text);
    EXPECT_TRUE(lacking_settings(SettingsFile::gateway, safer).value().empty()) << safer;
    EXPECT_TRUE(safer.contains("\nstrict = true\n")) << safer;
    EXPECT_FALSE(safer.contains("verdicts")) << safer;
    EXPECT_EQ(with_defaults(Defaults::v0_7, SettingsFile::gateway, safer), safer);
}

TEST(SaferDefaults, ANodeGetsThemWithOrWithoutTheirSection) {
    for (const char* text : {"# Settings\n", "# Settings\n[clock]\n# confirm_after_days = 0\n"}) {
        EXPECT_FALSE(keys_lacking_in("clock", SettingsFile::node, text).empty());
        const std::string safer = with_defaults(Defaults::v0_7, SettingsFile::node, text);
        EXPECT_TRUE(lacking_settings(SettingsFile::node, safer).value().empty()) << safer;
        EXPECT_TRUE(safer.contains("[clock]\nconfirm_after_days = 45\n")) << safer;
        EXPECT_FALSE(safer.contains("# confirm_after_days")) << safer;
    }
}

}  // namespace
}  // namespace tanji
