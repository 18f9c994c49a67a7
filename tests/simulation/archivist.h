#pragma once

#include "ledger/ledger.h"

#include <cstdint>
#include <map>
#include <set>
#include <string>
#include <vector>

namespace tanji::simulation {

// Keeps the leaves that the history horizon deletes, and checks what the horizon must not cause: a
// command that runs twice, and a cursor that falls or passes recent leaves.
class Archivist {
public:
    // Takes the next block, and the state after it. Returns a fault, or an empty text.
    std::string take(
        const ledger::DecodedBlock& block,
        const ledger::Applied& applied,
        const ledger::Reader& state
    );

    const std::vector<std::string>& leaves() const { return leaves_; }
    bool has_swept() const { return cursor_ > 0; }
    // Adds what was swept until this state.
    void count(const ledger::Reader& state, std::map<std::string, std::uint64_t>& counts) const;

private:
    std::vector<std::string> leaves_;
    std::set<Hash> executed_;
    LeafIndex cursor_ = 0;
    std::uint64_t sweeps_ = 0;
};

}  // namespace tanji::simulation
