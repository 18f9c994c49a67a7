#pragma once

#include "ledger/log/batch.h"
#include "ledger/log/entry.h"
#include "ledger/view.h"

#include <cstdint>
#include <string>
#include <vector>

namespace tanji::ledger {

// The entries of the tree of a batch's results. REQUIRES: the view has its records.
inline std::vector<std::string> result_texts(const View& view, const CommandId& batch) {
    const std::vector<Record> records = view.records(find_batch(view, batch).value()).value();
    const std::vector<StoredResult> stored = find_results(view, batch).records;
    const std::vector<Hash> hashes = record_hashes(records);
    const bool has_salts = find_batch_sample(view, batch).has_value();  // both since rules 3
    std::vector<std::string> texts;
    texts.reserve(records.size());
    for (std::uint32_t i = 0; i < records.size(); ++i) {
        texts.push_back(
            records[i].is_erased()
                ? erased_text(records[i].erased_result)
                : to_text(result_entry(i, records[i], hashes.at(i), stored.at(i), has_salts))
        );
    }
    return texts;
}

}  // namespace tanji::ledger
