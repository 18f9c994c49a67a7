// The genesis file: the initial members, keys, nodes, schemes and thresholds, which all members
// have agreed to. It is the ledger's root of trust and can never be changed. Its SHA-256 digest is
// the ledger's id, its bytes are in block 1 and leaf 0, and the first trust policy follows from it.

#pragma once

#include "ledger/base/bytes.h"
#include "ledger/base/ids.h"
#include "ledger/base/result.h"
#include "ledger/base/rules.h"
#include "ledger/base/time.h"
#include "ledger/carbon/parties/member.h"
#include "ledger/carbon/parties/scheme.h"

#include <cstdint>
#include <map>
#include <memory>
#include <optional>
#include <string>
#include <vector>

namespace tanji::ledger {

inline constexpr std::size_t genesis_bytes_max = 48 * 1024;

// A node of a member, with its three keys.
struct GenesisNode {
    std::uint64_t node = 0;  // 1, 2, …
    std::string member;
    std::string address;  // host:port of the peer listener
    std::string log;      // vkey, with the origin as its name
    std::string cosign;   // vkey of the cosigner
    PublicKey peer;
    bool voter = true;
};

struct EventKey {
    std::uint64_t year = 0;
    Hash digest;  // digest of the consortium's event key for that year
};

struct Succession;  // successor.h

struct Genesis {
    Hash ledger;  // SHA-256 of the exact bytes
    Bytes file;   // these bytes
    std::string name_en;
    std::string name_zh;
    std::string origin;
    TimeMs time = 0;
    std::uint64_t rules = newest_rules;  // from block 2 on
    int utc_offset_minutes = 480;
    std::vector<Member> members;  // sorted
    std::vector<KeyRow> keys;
    std::map<std::string, PublicKey> draw_keys = {};  // of verifiers, by member; from rules 4 on
    std::vector<GenesisNode> nodes;
    std::vector<Scheme> schemes;                               // sorted
    std::map<std::string, Threshold, std::less<>> thresholds;  // per governed action
    std::vector<EventKey> event_keys;
    std::uint64_t snapshot_every_blocks = 65'536;
    std::optional<std::uint64_t> min_cosigners;
    std::uint64_t k_anonymity = 20;
    // Set if this ledger continues the state of another one. Then `file` is a successor file.
    // Origin, time and nodes are new, and the other fields are those of the ledger before.
    std::shared_ptr<const Succession> succession = nullptr;

    // Whether a governor key never expires. Otherwise governance ends with the last one.
    bool keeps_governors() const;
    // The tlog-policy that a verifier pins for sizes from 0 on (docs/formats.md, "Policy").
    std::string policy() const;
};

// Strict: every field present, ascending lists, no key twice, at most 48 KiB, ending in LF. A
// successor file is read too, if enough governors and nodes have signed it (successor.h).
Result<Genesis> read_genesis(ByteView file);

// Stores the file, and the members, keys, schemes and thresholds in it.
void store_genesis(State& state, const Genesis& genesis);

}  // namespace tanji::ledger
