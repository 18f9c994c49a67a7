// JSON for the consortium: members with their roles, keys and nodes, Raft memberships, proposals
// with their votes, and the digests of event keys. Fields have a fixed order.

#pragma once

#include "ledger/governance/proposals.h"
#include "ledger/view.h"

#include <span>
#include <string>
#include <vector>

namespace tanji::api {

std::string membership_json(
    const ledger::View& view,
    const ledger::MembershipHistory& membership_history,
    const ledger::MembershipRow& row
);
std::vector<std::string> members_json(
    const ledger::View& view, std::span<const ledger::Member> members
);
// A key of a member, with its owner.
std::string key_json(const ledger::KeyRow& key);
std::vector<std::string> proposals_json(
    const ledger::View& view, const ledger::Proposals& proposals
);
std::string event_key_json(const ledger::YearKey& key);

}  // namespace tanji::api
