// The files with which members and nodes enrol: the member file before genesis, and the entry of a
// node that joins later. Neither has secrets. Each key in them gives a proof of possession, so that
// no member can claim another's key. The data directory's list of members is here, too.

#pragma once

#include "ledger/base/bytes.h"
#include "ledger/base/crypto.h"
#include "ledger/base/result.h"
#include "ledger/carbon/parties/member.h"
#include "ledger/governance/membership_decide.h"
#include "node/setup/founding.h"
#include "node/setup/setup.h"

#include <optional>
#include <string>
#include <vector>

namespace tanji::node {

// `<member>.member.json`: how a member introduces itself before the consortium has a genesis file.
// Each key in it signs the whole file.

struct MemberFile {
    std::string member;
    std::string name_en;
    std::string name_zh;
    std::string region;
    PublicKey key;  // for commands and votes
    FoundingNode node;
    std::optional<PublicKey> draw_key = {};  // its sampling key; files of older releases have none
};

// REQUIRES: the keys are those named in `file`.
std::string member_file_text(const MemberFile& file, const SigningKey& key, const NodeKeys& node);

// Refuses a file with a missing field or an invalid signature.
Result<MemberFile> read_member_file(ByteView text);
// Reads it from a path, which an error names.
Result<MemberFile> read_member_file_at(const std::string& path);

// The file in the data directory with the entry of a node that genesis does not name.
std::string joining_file(const std::string& data_dir);

// The entry that governance has to sign: number, addresses, keys, and a proof by each key that it
// is used by this member of this ledger.
ledger::JoiningNode joining_node(
    const ledger::Genesis& genesis,
    std::uint64_t number,
    const std::string& member,
    const std::string& address,
    bool voter,
    const NodeKeys& keys
);
// Writes the entry as text and reads it again.
std::string to_text(const ledger::JoiningNode& node);
Result<ledger::JoiningNode> read_joining_node(ByteView text);

// The entry of the node with that log key, from genesis or from the file of a node that joined
// later.
Result<ledger::NodeRow> own_entry(
    const ledger::Genesis& genesis, const Config& config, const PublicKey& log
);

// The list of members: a file in the data directory, with one slug per line. The running node keeps
// it up to date, because commands cannot open the ledger while the node runs.
std::string members_file(const std::string& data_dir);

// Empty when there is no such file.
Result<std::optional<std::vector<std::string>>> read_known_members(const std::string& data_dir);
// Writes only if the list has changed. The file is synced when this returns.
Status write_known_members(const std::string& data_dir, const std::vector<ledger::Member>& members);

}  // namespace tanji::node
