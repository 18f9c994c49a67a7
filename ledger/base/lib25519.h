// An optional fast path of Ed25519 verification, with lib25519. That library alone accepts keys and
// R of small order, so it gets only canonical signatures (signature_rule.h). It is linked rather
// than loaded at run time, so that packages and images show the dependency.

#pragma once

#include "ledger/base/signature_rule.h"

namespace tanji {

// Whether the program was built with lib25519. Without it the function below accepts nothing.
bool has_lib25519();

// Whether the check is canonical and lib25519 accepts it.
bool is_accepted_by_lib25519(const SignatureCheck& check);

}  // namespace tanji
