#include "tools/lib/attest/proven_batch.h"

#include "ledger/base/outcome.h"
#include "ledger/log/command.h"
#include "ledger/log/entry.h"
#include "ledger/log/merkle.h"

#include <vector>

namespace tanji::tools {

ProvenBatch prove_batch(ReceiptVerifier& verifier, std::string_view id, const GetText& get) {
    const auto command = CommandId::from_hex(id);
    if (!command) {
        fail(Cause::unproven, tr("the ledger has no batch {}", id));
    }
    auto [index, leaf] = verifier.prove_leaf(*command, get);
    if (leaf.type != "activity.submit" || !leaf.applied) {
        fail(Cause::unproven, tr("the ledger has no batch {}", id));
    }
    ProvenBatch batch;
    batch.leaf_index = index;
    batch.header = unwrap(Cause::unavailable, ledger::header_in(leaf));
    batch.header_json = leaf.leaf_class == ledger::LeafClass::sealed
                            ? leaf.public_part
                            : unwrap(Cause::unavailable, ledger::read_command(leaf.payload)).body;
    batch.leaf = std::move(leaf);
    return batch;
}

void check_records(const ProvenBatch& batch, std::span<const ServedRecord> records) {
    const bool has_salts = batch.leaf.effects.accounts.has_value();  // both since rules 3
    const std::string id = batch.leaf.id.hex();
    const Message wrong_results = tr("the node's results are not those of batch {}", id);
    std::vector<Hash> record_hashes;
    std::vector<Hash> result_hashes;
    std::string buffer;
    for (const ServedRecord& served : records) {
        const auto outcome = tanji::outcome_of(served.outcome);
        if (!outcome) {
            fail(Cause::unproven, wrong_results);
        }
        const ledger::RecordResult result{
            .index = record_hashes.size(),
            .record = ledger::record_hash(served.record, buffer),
            .outcome = *outcome,
            .ug = served.micrograms,
            .salt =
                has_salts ? std::optional(ledger::result_salt(served.record.salt)) : std::nullopt,
        };
        record_hashes.push_back(result.record);
        result_hashes.push_back(ledger::leaf_hash(to_text(result)));
    }
    if (records.size() != batch.header.count ||
        ledger::tree_root(record_hashes) != batch.header.records_root) {
        fail(Cause::unproven, tr("the node's records are not those of batch {}", id));
    }
    if (ledger::tree_root(result_hashes) != batch.leaf.effects.results_root) {
        fail(Cause::unproven, wrong_results);
    }
}

}  // namespace tanji::tools
