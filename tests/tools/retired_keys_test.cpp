#include "node/retired/retired_keys.h"

#include <gmock/gmock.h>

namespace tanji {
namespace {

TEST(RetiredKeys, AreDroppedAndNamedIfTheyAskedForLessProtection) {
    toml::table root = toml::parse(R"(
        careful_recovery = false
        careful_copies = true
        rides = { strict = true, moves_a_month = 0, map = "rides.toml" }
    )");
    EXPECT_THAT(
        drop_retired_keys(SettingsKind::gateway, root),
        testing::ElementsAre("careful_recovery", "rides.moves_a_month")
    );
    EXPECT_EQ(root, toml::parse(R"(rides = { map = "rides.toml" })"));
}

TEST(RetiredKeys, CountOnlyInTheirOwnFileAndSection) {
    const toml::table written = toml::parse("withhold = false\ncareful_copies = false\napi = 1");
    toml::table root = written;
    EXPECT_THAT(drop_retired_keys(SettingsKind::node, root), testing::IsEmpty());
    EXPECT_EQ(root, written);
}

}  // namespace
}  // namespace tanji
