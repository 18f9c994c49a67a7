#pragma once

#include "ledger/execution/parsed_command.h"
#include "ledger/snapshot/kept_records.h"
#include "ledger/value/result.h"

#include <set>
#include <string>
#include <vector>

// Batches whose records are needed, but are neither in a row nor in a block. That happens when a
// decision brings batches back into use after their blocks were pruned. The provider and other
// nodes still have the records, and the ledger's own rows show whether they are the right ones.
namespace tanji::ledger {

struct MissingRecords {
    CommandId batch;
    std::string provider;
    CommandPosition place;

    bool operator==(const MissingRecords&) const = default;
};

// For example "the records of batch 01a2…, which metro has".
std::string to_sentence(const MissingRecords& missing);

// Names the batches at these places, the oldest first. REQUIRES: each place is that of a batch.
std::vector<MissingRecords> batches_at(
    const Reader& reader, const std::set<CommandPosition>& places
);

// Those of the places whose records are missing, the oldest first. REQUIRES: each place is that of
// a batch.
std::vector<MissingRecords> find_missing(
    const Reader& reader, const BlockReader& blocks, const std::set<CommandPosition>& places
);

// The missing records of batches that are in use after a change of the state and were not before.
std::vector<MissingRecords> missing_after(
    const Reader& before, const Reader& after, const BlockReader& blocks, TimeMs now
);

// The missing records without which a node should not take the command: those of a batch that it
// revokes, and of batches that it would bring back into use, if necessary with more votes.
std::vector<MissingRecords> missing_for(
    const Reader& reader, const BlockReader& blocks, const ParsedCommand& command, TimeMs clock
);

// Gives the records of a batch back to the store, in the form of an attachment. Refuses with
// `batch_unknown`, and with `digest_mismatch` unless they are those that the provider signed.
Status put_records(Store& store, const CommandId& batch, ByteView records);

}  // namespace tanji::ledger
