// Which Ed25519 signatures are valid (docs/formats.md, "Ed25519"): libsodium as the reference, and
// the checks against malleability, non-canonical encodings and points of small order. verify() of
// crypto.h is implemented here. It asks lib25519 first, which can only accept; libsodium decides
// the rest, so an invalid signature may be checked twice (docs/rationale.md).

#pragma once

#include "ledger/base/bytes.h"
#include "ledger/base/ids.h"

namespace tanji {

struct SignatureCheck {
    PublicKey key;
    ByteView message;
    Signature signature;
};

// libsodium's verdict. No signature is refused without it.
bool is_accepted_by_libsodium(const SignatureCheck& check);

// Whether S < L, and A and R are canonical and not of small order. It does not test whether they
// are on the curve.
bool is_canonical_signature(const SignatureCheck& check);

}  // namespace tanji
