// The voters of a first pin. Changes of voters may lack hand-over certificates, so a program that
// has no pin yet cannot always follow them from genesis. It asks all its nodes instead, once, and
// stores the answer. From then on only the rule of ledger/verify/audit/signers.h moves the pin.

#pragma once

#include "ledger/base/crypto.h"

#include <optional>
#include <string>
#include <vector>

namespace tanji::tools {

// The policy file that leads to the voters whom all answering nodes of this ledger name. It is
// empty if they name the founders, and nothing if they disagree. Fails as unavailable if none
// answers or the change is not certified yet, and as unproven if no log leads to those voters.
std::optional<std::string> agreed_policies(
    const std::vector<std::string>& urls, const Hash& ledger
);

}  // namespace tanji::tools
