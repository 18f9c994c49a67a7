// Proves what a verifier examines before it signs. A verdict names only the ID of a batch, so a
// dishonest node could show another batch's header and records, or call a false ride `capped`.
// Here the header comes from the certified leaf, and records and results must hash to its roots.
// Failures have the two causes of receipt_verifier.h.

#pragma once

#include "ledger/base/json.h"
#include "ledger/log/batch.h"
#include "ledger/log/leaf.h"
#include "tools/lib/attest/recheck.h"
#include "tools/lib/client/receipt_verifier.h"

#include <span>
#include <string_view>

namespace tanji::tools {

// A batch as it was submitted. It proves nothing later, such as a verdict or a revocation.
struct ProvenBatch {
    LeafIndex leaf_index = 0;
    ledger::Leaf leaf;           // with the ID, block, time and counts
    ledger::BatchHeader header;  // with provider, documents, and the batch that it corrects
    JsonValue header_json;       // the same, for recheck()
};

ProvenBatch prove_batch(ReceiptVerifier& verifier, std::string_view id, const GetText& get);

// Fails as unproven unless these are all records of the batch, in their order, with the ledger's
// outcomes and micrograms. No record is erased while its batch waits for a verdict.
void check_records(const ProvenBatch& batch, std::span<const ServedRecord> records);

}  // namespace tanji::tools
