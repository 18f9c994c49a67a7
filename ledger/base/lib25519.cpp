#include "ledger/base/lib25519.h"

#ifdef TANJI_HAS_LIB25519
#include <lib25519.h>
#endif

namespace tanji {

#ifdef TANJI_HAS_LIB25519

bool has_lib25519() {
    return true;
}

bool is_accepted_by_lib25519(const SignatureCheck& check) {
    if (!is_canonical_signature(check)) {
        return false;
    }
    // The library reads signature ‖ message, and needs as many bytes for its output.
    const std::size_t length = Signature::length + check.message.size();
    Bytes buffer;
    buffer.reserve(2 * length);
    buffer.append(check.signature.view()).append(check.message).resize(2 * length);
    auto* const input = reinterpret_cast<unsigned char*>(buffer.data());
    long long opened = 0;
    return lib25519_sign_ed25519_open(
               input + length,
               &opened,
               input,
               static_cast<long long>(length),
               check.key.bytes.data()
           ) == 0;
}

#else

bool has_lib25519() {
    return false;
}

bool is_accepted_by_lib25519(const SignatureCheck& /*check*/) {
    return false;
}

#endif

}  // namespace tanji
