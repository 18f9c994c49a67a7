// The command history.set: the governors decide for how many days the state keeps history. A notice
// period gives every operator time to set up an archive. Implemented in terms.cpp.

#pragma once

#include "ledger/governance/terms.h"

#include <cstdint>

namespace tanji::ledger {

struct HistorySet : PublicCommand {
    std::int64_t days = 0;

    static HistorySet read(JsonReader& body);
    Status apply(Execution& execution) const;
};

}  // namespace tanji::ledger
