// `tanji redeem`, `release` and `refund`. A purchase has two phases, like a card's authorisation
// and capture: the holder puts a hold on points, and the merchant confirms the sale (sell.cpp) or
// either side releases it. A refund whose reply was lost is resent from the outbox, so repeating
// the subcommand does not refund twice.

#pragma once

#include "tools/cmd/tanji/command/sending.h"

#include <cstdint>
#include <string>

namespace tanji::tools {

struct ConfirmOptions {
    std::string redemption;  // the id, or a pickup code
    std::string points;
    std::string voucher_file;
    SendOptions send;
};
// Sells as in the first release, where the shop gave each sale a voucher.
void confirm_redemption(CliContext& tool, const ConfirmOptions& options);

}  // namespace tanji::tools
