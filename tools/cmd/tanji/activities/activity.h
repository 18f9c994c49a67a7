// What attestation and revocation share: the facts of a batch, its clawbacks, and the draw of its
// random sample with the verifier's key.

#pragma once

#include "ledger/base/amount.h"
#include "ledger/base/json.h"
#include "tools/cmd/terminal/cli_context.h"
#include "tools/lib/attest/proven_batch.h"
#include "tools/lib/attest/recheck.h"
#include "tools/lib/attest/sampling.h"
#include "tools/lib/client/remote.h"

#include <cstdint>
#include <optional>
#include <set>
#include <string>
#include <string_view>
#include <vector>

namespace tanji::tools {

// The schemes that issue grants.
std::set<std::string> schemes_of_grants(Remote& remote);

// Reads a batch and prints the facts that a member should see before it signs.
JsonValue read_batch_facts(const CliContext& tool, Remote& remote, const std::string& batch);
// Proves the batch, and fails as unproven if `facts` from read_batch_facts() describe another one.
ProvenBatch prove_facts(
    ReceiptVerifier& verifier, Remote& remote, const std::string& batch, const JsonValue& facts
);
// Whether a batch from read_batch_facts() is one of grants.
bool has_grants(const JsonValue& facts);

// The `result` of an outcome in words: `52 503 g and 52 503 points`.
std::string issued_text(const JsonValue& result, bool is_grant);

// The clawbacks from an issued batch: `records 0-2 on 2026-12-23, false_data`. Empty if nothing
// was. `facts` is the node's reply about the batch. Leaves out the amounts, which are not always
// public.
std::string clawback_text(Remote& remote, const JsonValue& facts);
// The numbers of these records, without those of a correction that took back all that was left.
std::set<std::uint32_t> clawback_records(Remote& remote, const JsonValue& facts);

// What the accounts have lost between two of the node's replies about a batch, as `560 g and 560
// points`. From rules 3 on the sums are private: they need a task in the batch, and include points
// that were spent. They are an upper bound then, unless the caller knows the `fall` of the
// balances.
Message lost_between(
    const JsonValue& before,
    const JsonValue& after,
    bool is_private,
    std::optional<Int128> fall = {}
);

// Selects the verifier's sampling key.
struct DrawKey {
    std::string file;      // of the signing key to which it belongs; empty: --key
    bool is_lost = false;  // the key that was in force when the batch came
};
// Nothing for a batch of earlier rules, from which the log draws. `facts` is the node's reply about
// the batch. Fails if the ledger has another draw key for the batch, unless that is lost.
std::optional<Draw> draw_from(
    const CliContext& tool, Remote& remote, const JsonValue& facts, const DrawKey& draw_key
);

// Prints the sampled records, all records that differ, and the sums.
void print_recheck(const CliContext& tool, const Recheck& checked, bool is_grant);

}  // namespace tanji::tools
