#pragma once

#include "ledger/view.h"

#include <string>
#include <vector>

namespace tanji::simulation {

// Reads what a node serves about everything that there is, and audits the public log like
// `tanji audit`. Returns the first thing that fails. A read that ends the process or never returns
// is a fault, too.
std::string read_everything(
    const ledger::View& view, const std::vector<std::string>& archived_leaves
);

}  // namespace tanji::simulation
