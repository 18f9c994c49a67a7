// Finds settings that tie a scene to a version of a methodology or factor set that is ending.

#pragma once

#include "tools/gateway/provider/facts/ride_rules.h"

namespace tanji::gateway {

// Each names the day, the setting and the remedy: from the vote on, or 30 days before a version
// expires by itself. Only ledgers with rules 5 or later list withdrawals.
std::vector<Message> ending_versions(NodeClient& node, const RideRules& rules);
void alarm_of_ending_versions(Gateway& gateway);

// Whether every version of the scene's methodology has ended by this day. False if no node answers.
bool has_scene_ended(NodeClient& node, const RideRules& rules, Day day);
bool have_all_scenes_ended(Gateway& gateway);

}  // namespace tanji::gateway
