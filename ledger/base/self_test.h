// A known-answer test of Ed25519 verification at startup: eight signatures, most of them edge
// cases, for libsodium and lib25519. libsodium up to 1.0.22 verifies without the
// cofactor and its development branch with it, so nodes with different libraries could disagree
// about crafted signatures.

#pragma once

#include <string_view>

namespace tanji {

// Whether the installed libsodium and lib25519 give the results that verify() specifies.
// Every program that relies on verify() calls this once when it starts.
bool passes_self_test();

// What to say of a library that does not, as the beginning of a sentence.
inline constexpr std::string_view verifies_otherwise =
    "the installed libsodium, or a faster check before it, accepts or refuses other signatures "
    "than the nodes of a ledger have agreed on (docs/formats.md, Ed25519)";

}  // namespace tanji
