// Counts a bank payment once. The ledger does not compare references, so a confirmation's ID
// derives from the payment (docs/formats.md, "Payment ID"). Two people who confirm it at the same
// time then send one ID, whichever closings they name, and the ledger executes only the first.
// api/pages/src/shop/repeated_payments.ts computes the same IDs.

#pragma once

#include "tools/cmd/tanji/month/settled.h"

#include <cstdint>
#include <set>
#include <string>
#include <vector>

namespace tanji::tools {

struct ReceivedPayment {
    const SettledMonth& month;  // the first one that it pays
    Amount value = 0;
    std::string reference;
};

// Fails as refused if one of `months`, or several together, have got this payment from a payer of
// `paid` to its payee. References are equal if they differ only in blanks, letter case and width.
void check_new_payment(
    const ReceivedPayment& payment,
    const std::vector<SettledMonth>& paid,
    const std::vector<SettledMonth>& months
);

// Whether `month` has a share of a payment with this reference.
bool has_reference(const SettledMonth& month, const std::string& reference);

// `number` counts the earlier commands for an equal payment. REQUIRES: `months` are all of the
// payee's.
CommandId payment_id(
    const ReceivedPayment& payment, const std::vector<SettledMonth>& months, std::uint64_t number
);

// The first of these IDs that the ledger lacks. Fails as refused if the ledger has applied an
// earlier one, unless the payment is an instalment. `reserved` are IDs of commands not yet sent.
CommandId unused_payment_id(
    Remote& remote,
    const ReceivedPayment& payment,
    const std::vector<SettledMonth>& months,
    bool is_instalment,
    const std::set<CommandId>& reserved = {}
);

}  // namespace tanji::tools
