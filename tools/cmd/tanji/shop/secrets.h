// Pickup codes and vouchers (docs/formats.md, "Pickup codes and vouchers"). The ledger stores hash
// commitments to them, and a voucher's code only in a sealed box for the holder. Most need no
// storage: a holder derives its secrets from the signing key, and a merchant's POS terminals derive
// voucher codes from one shared secret with HMAC-SHA256. Random or custom codes are kept in files.

#pragma once

#include "ledger/base/crypto.h"
#include "ledger/base/ids.h"
#include "ledger/carbon/points/pickup_code.h"
#include "tools/cmd/terminal/cli_context.h"

#include <optional>
#include <string>

namespace tanji::tools {

// 兑换券: the code that a merchant gives out for a redemption. Code and salt stay in a file that
// other users cannot read.

struct Voucher {
    std::string redemption;
    std::string code;
    Salt salt;

    // commit("voucher", salt, code)
    Hash commitment() const;
    std::string to_json() const;
};

// A new random code: five groups of five letters and digits, 125 random bits.
std::string new_voucher_code();

// Reads a voucher file. A merchant may write its own `code` there; then a salt is added. Refuses a
// voucher of another redemption, because a commitment can be used only once.
Voucher read_voucher(const std::string& file, const std::string& redemption);

// Reads the voucher file, or makes a new voucher if there is no such file.
Voucher find_voucher(const std::string& file, const std::string& redemption);

// --- of the holder: from the key that reserved ---
ledger::PickupCode pickup_code_of(const SigningKey& key, const CommandId& redemption);
// The secret that opens a voucher's code.
Hash box_secret(const SigningKey& key, const CommandId& redemption);

// --- of the shop: from one secret that all of its tills have ---
std::string voucher_secret_file();
// Takes the file's literal value, on which the vouchers of this till depend.
std::string load_voucher_secret();
// Warns if the file seems to have been saved again, because other tills then compute other codes.
void check_voucher_secret(const CliContext& tool);
// The voucher that this shop gives for a redemption.
Voucher shop_voucher(const std::string& secret, const std::string& redemption);
// The voucher with this code, as a person typed it.
Voucher typed_voucher(const std::string& secret, std::string_view code);

// Encrypts salt and code for the holder's box, as base64. Empty if the redemption has no box.
std::string sealed_for_holder(std::string_view holder_box, const Voucher& voucher);
// The code, if it was encrypted for this secret and belongs to the commitment.
std::optional<std::string> opened_code(
    const Hash& secret, std::string_view sealed, std::string_view commitment
);

}  // namespace tanji::tools
