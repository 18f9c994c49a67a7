#include "node/setup/key_expiry.h"
#include "node/setup/setup.h"
#include "tools/cmd/demo/alliance.h"

#include <gmock/gmock.h>
#include <gtest/gtest.h>

namespace tanji::node {
namespace {

using testing::HasSubstr;
using testing::IsEmpty;

constexpr TimeMs end_of_year = 1'798'718'400'000;  // 2026-12-31
constexpr int zone_of_governors = 480;

TEST(GovernorsExpiry, AGenesisFileMayEndSomeKeysButNotAll) {
    ledger::Genesis genesis =
        build_demo({.seed = 7, .nodes = 1, .time = end_of_year, .addresses = {"127.0.0.1:1"}})
            .genesis;
    EXPECT_THAT(expiring_governors_text(genesis), IsEmpty());
    for (ledger::KeyRow& key : genesis.keys) {
        key.until = end_of_year + 366 * ms_per_day;
    }
    EXPECT_THAT(expiring_governors_text(genesis), HasSubstr("the last one on 2028-01-01"));
    genesis.keys.back().until = ledger::time_never;
    EXPECT_THAT(expiring_governors_text(genesis), IsEmpty());
    genesis.keys.clear();
    EXPECT_THAT(expiring_governors_text(genesis), HasSubstr("has no governor key"));
}

TEST(GovernorsExpiry, AnAllianceIsWarnedNinetyDaysBefore) {
    const auto warning = [](TimeMs end) {
        return governors_warning(end, end_of_year, zone_of_governors);
    };
    EXPECT_THAT(warning(ledger::time_never), IsEmpty());
    EXPECT_THAT(warning(end_of_year + 91 * ms_per_day), IsEmpty());
    EXPECT_THAT(
        warning(end_of_year + 30 * ms_per_day), HasSubstr("ends on 2027-01-30, in 30 days")
    );
    EXPECT_THAT(warning(end_of_year), HasSubstr("valid any more"));
}

TEST(GovernorsExpiry, IsADayOfTheLedger) {
    constexpr TimeMs eight_hours = 28'800'000;
    constexpr TimeMs begin_of_day = end_of_year - eight_hours;
    EXPECT_THAT(
        governors_warning(begin_of_day, end_of_year - ms_per_day, zone_of_governors),
        HasSubstr("ends on 2026-12-31")
    );
}

}  // namespace
}  // namespace tanji::node
