#include "tools/cmd/tanji/import/pipeline.h"

#include <atomic>
#include <stdexcept>
#include <vector>

#include <gtest/gtest.h>

namespace tanji::tools {
namespace {

TEST(Pipeline, TheNextItemIsProducedWhileOneIsConsumed) {
    std::atomic<int> produced = 0;
    std::vector<int> consumed;
    const auto produce = [&](const Emit<int>& emit) {
        for (int i = 1; i <= 4; ++i) {
            produced = i;
            produced.notify_one();
            emit(i);
        }
    };
    run_pipeline<int>(produce, [&](int item) {
        if (item < 4) {
            produced.wait(item);
            EXPECT_EQ(produced, item + 1);
        }
        consumed.push_back(item);
    });
    EXPECT_EQ(consumed, (std::vector{1, 2, 3, 4}));
}

TEST(Pipeline, AFailureOfTheProducerComesAfterItsItems) {
    std::vector<int> consumed;
    const auto produce = [](const Emit<int>& emit) {
        emit(1);
        emit(2);
        throw std::range_error("producer");
    };
    const auto consume = [&](int item) { consumed.push_back(item); };
    EXPECT_THROW(run_pipeline<int>(produce, consume), std::range_error);
    EXPECT_EQ(consumed, (std::vector{1, 2}));
}

TEST(Pipeline, AFailureOfTheConsumerEndsTheProducerAtItsNextItem) {
    int produced = 0;
    const auto produce = [&](const Emit<int>& emit) {
        while (produced < 100) {
            emit(++produced);
        }
    };
    const auto consume = [](int item) {
        if (item == 2) {
            throw std::range_error("consumer");
        }
    };
    EXPECT_THROW(run_pipeline<int>(produce, consume), std::range_error);
    EXPECT_EQ(produced, 3);
}

}  // namespace
}  // namespace tanji::tools
