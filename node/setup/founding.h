// Bootstraps a new consortium: turns founding members, roles, schemes and node addresses into the
// genesis file, the verifiers' policy and the secret event keys. The genesis file's SHA-256 is the
// ledger ID. found_alliance() reads its own output back, so it never returns an invalid file.

#pragma once

#include "ledger/base/bytes.h"
#include "ledger/base/ids.h"
#include "ledger/base/result.h"
#include "ledger/base/rules.h"
#include "ledger/base/time.h"
#include "ledger/carbon/parties/member.h"
#include "ledger/governance/genesis.h"

#include <cstddef>
#include <cstdint>
#include <map>
#include <optional>
#include <string>
#include <string_view>
#include <vector>

namespace tanji::node {

// Writes a genesis file: strict JSON with every field, ending in LF. Its bytes decide the ledger
// id. The digest in `genesis` is ignored.
// REQUIRES: members and schemes in ascending order.
std::string genesis_text(const ledger::Genesis& genesis);

// The nine governed actions and the share of governors that must agree, as `init` writes them.
std::map<std::string, ledger::Threshold, std::less<>> default_thresholds();

// A member of a consortium that is being founded. It has one key, for commands and votes.
struct Founder {
    std::string member;
    std::string name_en;
    std::string name_zh;
    std::string region;
    PublicKey key;
    std::vector<ledger::RoleGrant> roles;  // valid from the founding on
    // Its sampling key. The genesis file lists it for a verifier, from rules 4 on.
    std::optional<PublicKey> draw_key = {};
};

// Makes a genesis with default settings. Founders and schemes may come in any order.
ledger::Genesis make_genesis(
    std::string name_en,
    std::string name_zh,
    std::string origin,
    TimeMs time,
    std::vector<Founder> founders,
    std::vector<ledger::Scheme> schemes
);

inline constexpr std::size_t voters_max = 15;

// The options of `tanjid cluster new`.
struct ClusterRequest {
    std::vector<std::string> members;      // each runs a node and votes
    std::vector<std::string> guests = {};  // these run no node until one joins
    std::string origin;
    std::string out;  // a new folder
    // All nodes run on this machine. Node k has port + 10 k for the API, + 1 for peers and + 2 for
    // admin.
    bool loopback = false;
    std::uint16_t port = 8460;
    // Otherwise: `member=host:port` for each member's peer address. The API listens on loopback
    // there.
    std::vector<std::string> addresses = {};
    // Member:role[:scope,…[:rank]]; every member is also an operator.
    std::vector<std::string> roles = {};
    // The member with the role registrar keeps their register.
    std::vector<std::string> schemes = {};
    std::uint64_t snapshot_every_blocks = 65'536;
    std::uint64_t rules = newest_rules;
    TimeMs time = 0;  // time of block 1
};

struct ClusterNode {
    std::string member;
    std::string folder;  // genesis.json, node.toml, tanjid.service, <member>.key, data/
    std::string api;     // host:port, like the next two
    std::string peers;
    std::string admin;
};

// Checks the members and finds the addresses of their nodes. Folders are set later.
Result<std::vector<ClusterNode>> assign_addresses(const ClusterRequest& request);

// host:port with a port above 0. An IPv6 address is in brackets.
bool is_peer_address(std::string_view address);

// The address on which a node listens if others reach it at `address`: all interfaces, same port.
std::string listen_for(const std::string& address);

// The rule for a member's slug, for error messages.
inline constexpr std::string_view member_slug_rule =
    "a member's name has 2 to 32 of a-z, 0-9 and -, and begins with a letter";

// Reads a value of `tanjid cluster new --role`. Does not check whether the member exists.
struct NamedGrant {
    std::string member;
    ledger::RoleGrant grant;
};
Result<NamedGrant> read_role(const std::string& text);

inline constexpr int china_offset_minutes = 480;  // from UTC

// A node of a new consortium, as listed in the genesis file.
struct FoundingNode {
    std::string member;
    std::string address;  // host:port, where the others reach it
    PublicKey log;
    PublicKey cosign;
    PublicKey peer;
};

// What all members of a new consortium share: the genesis file and the event keys.
struct Founding {
    ledger::Genesis genesis;
    std::string file;                           // the genesis file
    std::map<std::uint64_t, Bytes> event_keys;  // by year; secrets of the providers
};

// Makes a new consortium with the roles, schemes, origin and time of the request. Its members and
// addresses come from the other arguments. Refuses what cannot be written into a genesis file.
Result<Founding> found_alliance(
    const ClusterRequest& request,
    std::vector<Founder> founders,
    const std::vector<FoundingNode>& nodes
);

// Writes genesis.json, policy.txt and event-<year>.hex into `folder`.
Status write_founding(const Founding& founding, const std::string& folder);

// The absolute path of `out`. Refuses a folder that is not empty.
Result<std::string> new_folder(const std::string& out);

}  // namespace tanji::node
