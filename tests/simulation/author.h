#pragma once

#include "tests/simulation/story.h"

#include <cstdint>

namespace tanji::simulation {

// Lives of seeds below this one are quiet: one thing happens at a time, and people try much that is
// refused. Those from it on are eventful: troubles follow each other, and most commands succeed.
inline constexpr std::uint64_t first_eventful_seed = 2'000'000;
// From this seed on, older ledgers also move to rules 3, and new ones may need crowds.
inline constexpr std::uint64_t first_upgrading_seed = 3'000'000;
// From this seed on, lives are short, and two nodes need the state at the same time.
inline constexpr std::uint64_t first_outage_seed = 4'000'000;
// From this seed on, ledgers begin with rules 4 or move to them. Lives are of all three kinds.
inline constexpr std::uint64_t first_rules_4_seed = 5'000'000;
// The same with rules 5.
inline constexpr std::uint64_t first_rules_5_seed = 6'000'000;
// A third of those lives have a history horizon, and all from this seed on. Here, too, the first
// 6,000,000 end with rules 4.
inline constexpr std::uint64_t first_horizon_seed = 10'000'000'000;

// From then on, this process plays the model's city under the rules of the story.
Story draw_story(std::uint64_t seed);

}  // namespace tanji::simulation
