// The current members, keys and thresholds, as a node reports them; the genesis file has only the
// initial ones, and serves as a fallback. Nothing here is verified. A node can lie about them, but
// the ledger still checks every signature. For a proof, see lib/audit/follow.h.

#pragma once

#include "ledger/carbon/parties/member.h"
#include "ledger/carbon/parties/scheme.h"
#include "ledger/governance/genesis.h"
#include "tools/lib/base/failure.h"
#include "tools/lib/client/remote.h"

#include <functional>
#include <map>
#include <optional>
#include <string>
#include <vector>

namespace tanji::tools {

struct ListedMember {
    ledger::Member member;
    std::vector<ledger::KeyRow> keys;
};
// Reads a member as the node writes it.
ListedMember read_member(const JsonValue& value);
// Reads a key of a member.
ledger::KeyRow read_key(const JsonValue& value, const std::string& owner);
// The member with its keys, also a shop. Fails if there is none.
JsonValue fetch_member(Remote& remote, const std::string& member);

// The member that owns the key, or empty.
std::string owner_of(Remote& remote, const ledger::Genesis& genesis, const KeyId& key);
// The member with its roles. Nothing if there is none.
std::optional<ledger::Member> present_member(
    Remote& remote, const ledger::Genesis& genesis, const std::string& member
);

// Who decides now.
struct Alliance {
    std::vector<ledger::KeyRow> keys;  // of members that are not suspended
    std::map<std::string, ledger::Threshold, std::less<>> thresholds;
};
// From the genesis file alone if the node does not answer, or serves another ledger.
Alliance fetch_alliance(Remote& remote, const ledger::Genesis& genesis);

}  // namespace tanji::tools
