// Provisions a node (`tanjid init`): its Ed25519 keys, genesis file, block 1 and node.toml.
// Existing keys are reused and never overwritten, and a failed init deletes the files that it
// wrote. Private keys are PEM files that only their owner may read, or systemd credentials.

#pragma once

#include "ledger/base/crypto.h"
#include "ledger/base/ids.h"
#include "ledger/base/result.h"
#include "ledger/base/time.h"
#include "ledger/governance/genesis.h"
#include "node/setup/config.h"
#include "node/setup/founding.h"
#include "node/storage/startup.h"

#include <cstdint>
#include <functional>
#include <string>
#include <vector>

namespace tanji::node {

// The three keys of a node. None of them signs commands.
struct NodeKeys {
    SigningKey log;
    SigningKey cosign;
    SigningKey peer;
};
NodeKeys generate_node_keys();
// Writes `log.key`, `cosign.key` and `peer.key` as PEM with mode 0600, synced. Refused if one
// exists.
Status write_node_keys(const std::string& folder, const NodeKeys& keys);
// Reads a PEM file. Refuses one that other users may read.
Result<SigningKey> read_key(const std::string& path);
// Writes a key with mode 0600, synced. Creates the folder if needed. Refused if the file exists.
Status write_key(const std::string& path, const SigningKey& key);

// The file of a key that no setting names: `name` in the folder `credentials` of the service if it
// is there, else in <data_dir>/keys. Commands that make keys write them there. `credentials` may be
// empty.
std::string default_key_file(
    const std::string& credentials, const std::string& data_dir, const char* name
);

// Returns the node's keys from `folder`. If none of the three exists, creates all of them and adds
// their file names to `written`.
Result<NodeKeys> provide_node_keys(const std::string& folder, std::vector<std::string>& written);
// The same for a member's own key.
Result<SigningKey> provide_key(const std::string& path, std::vector<std::string>& written);

// The node's entry for a genesis file.
FoundingNode public_part(
    const std::string& member, const std::string& address, const NodeKeys& keys
);
// Adds the next node to a consortium, as a voter.
void add_node(ledger::Genesis& genesis, const FoundingNode& node);

// The options of `tanjid init`.
struct InitRequest {
    std::string member;
    std::string name_en = {};  // default: the slug
    std::string name_zh = {};
    std::string region = "CN";                  // region of the member
    std::vector<ledger::RoleGrant> roles = {};  // default: operator
    std::vector<Founder> others = {};           // other members, which run no node
    std::vector<ledger::Scheme> schemes = {};
    std::string origin = {};   // default: `<member>.example/ledger`
    std::string data_dir;      // folder for keys and storage
    std::string out;           // folder for genesis.json, node.toml and <member>.key
    std::string genesis = {};  // text of an existing genesis file; empty: make one
    std::uint64_t join = 0;    // number of a node that the genesis file does not name; 0: it does
    bool learner = false;      // the new node never votes
    std::string listen = "127.0.0.1:8460";
    std::string address = "127.0.0.1:8461";  // the address at which other nodes reach this one
    TimeMs time = 0;                         // time of block 1 when a genesis file is made
    std::uint64_t rules = newest_rules;      // for a genesis file that is made
    Config settings = {};                    // all other settings for its node.toml
    // Fills the new data directory, which has block 1, for example from a backup. If it is refused,
    // nothing is created.
    std::function<Status(const DataDirectory&, const NodeIdentity&)> fill = {};
};

struct InitDone {
    Hash ledger;  // zero if there is no ledger yet
    std::uint64_t node = 0;
    std::vector<std::string> files;  // written files, to be shown to the user
};

// Makes block 1 from a genesis file. Refuses an invalid file.
using MakeFirstBlock = std::function<Result<FirstBlock>(ByteView genesis)>;
Result<FirstBlock> first_block_of(ByteView genesis);

// Creates keys, genesis file, block 1 and node.toml. Existing keys are used: the node's from
// <data_dir>/keys, which the genesis file must list, and the member's from <out>/<member>.key. An
// identical genesis file is also used. Any other existing file is an error. The member's key is
// created only with a new genesis file.
Result<InitDone> init_node(const InitRequest& request, const MakeFirstBlock& first_block);

// Creates only the keys and <out>/<member>.member.json (member_file.h), for a consortium that has
// no genesis file yet. Existing keys are used.
Result<InitDone> prepare_member(const InitRequest& request);

// The node.toml that `init_node` writes.
Config node_config(const InitRequest& request);

// The number of the node with that log key in a genesis file.
Result<std::uint64_t> node_with_log_key(ByteView genesis, const PublicKey& log_key);

}  // namespace tanji::node
