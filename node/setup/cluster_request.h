#pragma once

#include "ledger/parties/member.h"
#include "ledger/value/result.h"
#include "ledger/value/rules.h"
#include "ledger/value/time.h"

#include <cstddef>
#include <cstdint>
#include <string>
#include <string_view>
#include <vector>

namespace tanji::node {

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
    std::uint64_t rules = ledger::default_rules;
    ledger::TimeMs time = 0;  // time of block 1
};

struct ClusterNode {
    std::string member;
    std::string folder;  // genesis.json, node.toml, tanjid.service, <member>.key, data/
    std::string api;     // host:port, like the next two
    std::string peers;
    std::string admin;
};

// Checks the members and finds the addresses of their nodes. Folders are set later.
ledger::Result<std::vector<ClusterNode>> place_nodes(const ClusterRequest& request);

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
ledger::Result<NamedGrant> read_role(const std::string& text);

}  // namespace tanji::node
