// A seal (docs/formats.md, "Seals") is an SM2 signature (GB/T 32918) of the size and both roots of
// a log. This module writes and reads its text, and verifies it with OpenSSL. It never signs.

#pragma once

#include "ledger/log/checkpoint.h"

namespace tanji::tools {

inline constexpr std::string_view newest_seal_file = "sm3/seal";  // below /log
// The standard's default ID of a signer. OpenSSL 3.0 uses it only if it is told to.
inline constexpr std::string_view sm2_default_id = "1234567812345678";

struct Seal {
    ledger::Checkpoint checkpoint;  // with the SHA-256 root
    Hash ledger;
    std::string signer;
    Hash sm3_root;
    std::uint64_t time_s = 0;  // as the mirror claims
    Bytes signature = {};
};

std::string signed_text(const Seal& seal);
std::string to_note(const Seal& seal);
// Nothing unless `note` is exactly what to_note() writes. Does not verify the signature.
std::optional<Seal> read_seal(std::string_view note);

// Whether the text begins with its only public key in PEM form, and that is an SM2 key.
bool is_sm2_key(const std::string& pem);
// Whether `signature` is the key's DER-encoded signature of `message`, with SM3 and the default ID.
bool sm2_verifies(const std::string& pem, ByteView message, ByteView signature);

// A key that the user trusts. Several may have the same name.
struct SealSigner {
    std::string name;
    std::string pem;
    std::string url;           // of its mirror; may be empty
    bool is_required = false;  // no receipt is accepted without a seal of this name
};

// Whether a key with the name in the seal has signed it.
bool is_signed_by(const Seal& seal, std::span<const SealSigner> signers);

}  // namespace tanji::tools
