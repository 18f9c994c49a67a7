// The roots of trust for verification. A ledger is pinned by its genesis file,
// whose SHA-256 is the ledger ID and which determines the first quorum policy. Later policies are
// pinned only when the log proves them (memberships.h), and a log that proves other policies for
// the same sizes is rejected. Pins are files in the user's configuration; --policy overrides them.
// A user without a pin has that of the machine: the genesis file that founding has installed.

#pragma once

#include "ledger/carbon/parties/member.h"
#include "ledger/governance/genesis.h"
#include "ledger/governance/membership.h"
#include "ledger/log/leaf.h"
#include "ledger/log/policy.h"
#include "tools/lib/client/check_context.h"
#include "tools/lib/client/memberships.h"

#include <cstdint>
#include <map>
#include <optional>
#include <string>
#include <string_view>
#include <vector>

namespace tanji::tools {

// Who vouches for a ledger's ID.
enum class TrustRoot : std::uint8_t {
    user,      // by a pin or --policy
    machine,   // by its genesis file
    unpinned,  // only the log, node or dossier that is being read
};

// The keys and policies that a verification relies on, and their source.
struct Trust {
    ledger::Pinned pinned;
    // keys of members, from the genesis file or a dossier; may be empty
    std::map<KeyId, ledger::KeyRow> keys;
    std::string source;                      // `policy from FILE`, `pinned ledger …`
    std::optional<ledger::Genesis> genesis;  // empty if only policies are known
    // The size from which the first policy holds, as its file says. If it is the only one, it is
    // tried for earlier sizes too.
    TreeSize first_from = 0;
    TrustRoot root = TrustRoot::user;

    // Each run of `tanjid demo` founds another ledger, with keys that anyone can derive.
    bool is_demo() const;
    ledger::KnownKeys known_keys() const;
    // A possible innocent reason why a checkpoint of that size failed: the known policies may not
    // hold for that size. It is text to add to the error message, or empty if there is no such
    // reason.
    std::string doubt(TreeSize size) const;
};

// Trust from a genesis file. Its digest is the ledger id, and its nodes determine the first policy.
Trust trust_genesis(std::string_view file, std::string source);

// The successor that took over from this ledger, if the user knows its file: from --policy or a
// pin. Nothing if there is none.
std::optional<ledger::Genesis> known_successor(const CheckContext& tool, const Hash& ledger);

// All log and cosign keys of these policies.
std::vector<ledger::NoteKey> note_keys(const ledger::Pinned& pinned);

// Finds the trust for `verify` and `audit`: the file of --policy if it is set, otherwise the pinned
// genesis of that ledger, with all policies pinned since. If the ledger is not pinned but its
// origin is, uses that pin, so that the error can name both ledgers. It never relies on what a node
// says about itself. A policy file may name its ledger in a comment `# ledger <id>`; otherwise it
// is used for the given ledger. Several ledgers can have the same origin, such as one for tests and
// one for production. Then the one whose keys signed `note` is meant.
Trust find_trust(
    const CheckContext& tool,
    const Hash& ledger,
    const std::string& origin,
    std::string_view note = {}
);
// The same, but ignores --policy.
Trust find_pinned(const Hash& ledger, const std::string& origin, std::string_view note = {});
// The same for a checkpoint that names neither, but has a signature by this key of the log.
Trust find_trust_of_key(const CheckContext& tool, std::uint32_t log_key_id);

// Every pinned ledger, by id. Like all functions that look up trust, it fails as unproven if the
// installed libsodium verifies signatures otherwise than the nodes.
std::vector<Trust> pinned_ledgers();
// Pins a ledger: saves its genesis file, from which `trust` was made.
void pin_genesis(const Trust& trust, std::string_view file);
// The same with the text of a policy file, which may be empty. Returns false and changes nothing if
// the user has a pin other than a demo's, also one that another process is saving.
bool pin_first(const Trust& trust, std::string_view policies);
// Whether a ledger other than a demo is pinned. Then no other ledger counts without a pin.
bool has_real_pin();

// Fails as unproven if this ledger claims to succeed a pinned one. REQUIRES: it is not pinned.
void refuse_unconfirmed_successor(const Trust& trust);
// Fails as unproven if the node claims to serve a successor of a pinned ledger. REQUIRES: the
// node's ledger is not pinned.
void refuse_successor_at(Remote& remote);
// For a reader of a genesis file that only a log, node or dossier supplies. Fails as unproven if
// has_real_pin().
Trust without_pin(Trust trust);

// Pins the policies that the leaves of a log of `size` leaves prove, if its genesis is pinned.
// Returns how many are new. Fails as unproven if other policies are pinned for the same sizes,
// because the log then has another history.
std::size_t pin_policies(const ledger::MembershipHistory& membership_history, TreeSize size);

}  // namespace tanji::tools
