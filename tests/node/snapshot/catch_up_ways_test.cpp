#include "node/snapshot/offer.h"

#include <gmock/gmock.h>

namespace tanji::node {
namespace {

using testing::HasSubstr;

TEST(CatchUpOptions, BlockOneOrASnapshotIsEnough) {
    const CatchUpOptions young = {.has_first_block = true};
    EXPECT_TRUE(young.is_possible());
    EXPECT_EQ(young.warning(), "");
    const CatchUpOptions by_snapshot = {.can_offer = true};
    EXPECT_TRUE(by_snapshot.is_possible());
    EXPECT_EQ(by_snapshot.warning(), "");
    const CatchUpOptions nothing;
    EXPECT_FALSE(nothing.is_possible());
    EXPECT_THAT(nothing.warning(), HasSubstr("no certificate covers a snapshot"));
}

TEST(CatchUpOptions, TheWarningComesWhileBlockOneIsStillThere) {
    CatchUpOptions ways = {.has_first_block = true, .can_offer = true, .chain_fault = "leaf 7"};
    EXPECT_TRUE(ways.is_possible());
    EXPECT_THAT(ways.warning(), HasSubstr("only while this node keeps block 1"));
    EXPECT_THAT(ways.warning(), HasSubstr("leaf 7"));
    ways.has_first_block = false;
    EXPECT_FALSE(ways.is_possible());
    EXPECT_THAT(ways.warning(), HasSubstr("no new node can join"));
}

TEST(CatchUpOptions, ASnapshotThatOthersDoNotHaveHelpsNobody) {
    const CatchUpOptions ways = {.can_offer = true, .are_shared = false};
    EXPECT_FALSE(ways.is_possible());
    EXPECT_THAT(ways.warning(), HasSubstr("too few voters"));
}

}  // namespace
}  // namespace tanji::node
