// Prints what derive() takes for very many facts of one card and day. Four times the facts should
// take little more than four times as long.

#include "tests/facts/provider.h"

#include <ctime>
#include <functional>

#include <gtest/gtest.h>

namespace tanji::facts::tests {
namespace {

TEST(DeriveCost, DISABLED_OfOneCrowdedDay) {
    const auto name = [](TimeS i) { return std::to_string(i); };
    const std::map<std::string, std::function<Fact(TimeS, TimeS)>> shapes{
        {"pairs", [](TimeS i, TimeS) { return i % 2 == 0 ? enter(i, "A") : leave(i, "B"); }},
        {"entries, then exits",
         [](TimeS i, TimeS n) { return i < n / 2 ? enter(i, "A") : leave(i, "B"); }},
        {"overlapping", [&](TimeS i, TimeS n) { return ride(name(i), i, i + n, 1); }},
        {"twins", [&](TimeS i, TimeS) { return ride(name(i), 0, 900, 1); }},
        {"short and long",
         [&](TimeS i, TimeS n) { return ride(name(i), i, i + (i % 2 == 0 ? 1 : n), 1); }},
        {"versions", [](TimeS i, TimeS) { return ride("n", i, i + 900, 1); }},
    };
    for (const auto& [shape, fact_at] : shapes) {
        for (const TimeS count : {25'000, 100'000}) {
            std::array<Facts, 2> files;
            for (TimeS i = 0; i < count; ++i) {
                files.at(i % 2 == 0 ? 0 : 1).push_back(fact_at(i, count));
            }
            Provider provider;
            provider.store(files[0]);
            provider.derive_all();
            provider.store(files[1]);
            const std::clock_t start = std::clock();
            EXPECT_FALSE(derive(provider.all(), {}, provider).empty());
            const std::clock_t ms = (std::clock() - start) * 1'000 / CLOCKS_PER_SEC;
            fmt::print("{}: {} facts in {} ms\n", shape, count, ms);
        }
    }
}

}  // namespace
}  // namespace tanji::facts::tests
