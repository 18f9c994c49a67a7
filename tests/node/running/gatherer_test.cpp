#include "node/base/work_thread.h"

#include <future>

#include <gtest/gtest.h>

namespace tanji::node {
namespace {

using Gathered = std::vector<int>;
constexpr std::chrono::hours for_ever(1);

TEST(MicroBatcher, WaitsUntilEnoughAreThere) {
    std::promise<Gathered> got;
    MicroBatcher<int> batcher(3, for_ever, [&](Gathered all) { got.set_value(std::move(all)); });
    for (const int number : {1, 2, 3}) {
        batcher.add(number);
    }
    EXPECT_EQ(got.get_future().get(), (Gathered{1, 2, 3}));
}

TEST(MicroBatcher, DoesNotWaitForEverForMore) {
    std::promise<Gathered> got;
    MicroBatcher<int> batcher(3, std::chrono::milliseconds(1), [&](Gathered all) {
        got.set_value(std::move(all));
    });
    batcher.add(1);
    EXPECT_EQ(got.get_future().get(), Gathered{1});
}

TEST(MicroBatcher, LosesNothingWhenItStops) {
    std::vector<Gathered> got;
    MicroBatcher<int> batcher(3, for_ever, [&](Gathered all) { got.push_back(std::move(all)); });
    batcher.add(1);
    batcher.stop();
    batcher.add(2);
    EXPECT_EQ(got, (std::vector<Gathered>{{1}, {2}}));
}

}  // namespace
}  // namespace tanji::node
