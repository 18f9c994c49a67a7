#include "ledger/base/self_test.h"

#include "ledger/base/lib25519.h"
#include "ledger/base/signature_rule.h"

#include <algorithm>
#include <array>

namespace tanji {
namespace {

// Signatures of `tanji` by the key of 32 zero bytes, made with the formulas of RFC 8032: R = r·B, S
// = r + H(R ‖ A ‖ M)·a. In the second one, a point of order 8 was added to R before hashing, so
// only verifiers that multiply by the cofactor accept it. In the third one, L was added to S. The
// last two satisfy the equation with the identity as R or as the public key: libraries that do not
// check for points of small order accept them.
constexpr std::string_view known_key =
    "3b6a27bcceb6a42d62a3a8d02a6f0d73653215771de243a63ac048a18b59da29";
constexpr std::string_view good_signature =
    "d9506e8d2087ef176eaf96e73240739ddcd348235c42163fbf4c7a9960e1d768"
    "83962fdf924f3893dd78c9ee63e019e10b392154076028fa3299ecd5c7e62f0b";
constexpr std::string_view needs_cofactor =
    "1ccfe82868e9919beb38cb20e8347ab3f4ced7d66e67626c9ce34906d6b2f2a1"
    "629b4c2605474f6e86a88615951d3ac323ecce3a80a1c62fcc49b9a5d5fca30d";
constexpr std::string_view too_great_s =
    "d9506e8d2087ef176eaf96e73240739ddcd348235c42163fbf4c7a9960e1d768"
    "706a253cadb24aebb315c19142daf8f50b392154076028fa3299ecd5c7e62f1b";
constexpr std::string_view neutral_r =
    "0100000000000000000000000000000000000000000000000000000000000000"
    "b4ffd557c563e76b70d09f6ee60c4648db9fd17a94900f5534c9a2414d72e108";
constexpr std::string_view neutral_key =
    "0100000000000000000000000000000000000000000000000000000000000000";
constexpr std::string_view by_neutral_key =
    "3e54c441927f9f0ee5e13e34f0b0404c5043651a8f4b7ef087a1c42262a85d0a"
    "2e77a7db3b2f65a47efd3cf9bbe5f05486e88756c8cc06c7691f6d5679727502";

// The known key plus a point of order 8. The first signature is valid. The second one satisfies the
// equation only if the hash is not reduced modulo L, or with the cofactor.
constexpr std::string_view mixed_key =
    "06903bfea2a1ddc586e78a189513f47ac6ae27e4e7803a1c2fb94c94b18f3958";
constexpr std::string_view by_mixed_key =
    "a9a4b61b52db164253147e0c5bd20852d7ab4763e996d0117febccbc7a1abb56"
    "61381517c1991b32671bc1330554f8d2e742d219871ce4dd5dce76799d74130a";
constexpr std::string_view needs_whole_hash =
    "a94719ee1e31e7b21e22fce446f96e8eec8e7738eb757001c3f2c1b68af9ba5f"
    "61c6def05b6dd804f0cdd6945fd22f0d9ccfb916c23c96fe8c7620a747dd250f";

struct KnownAnswer {
    SignatureCheck check;
    bool is_valid = false;
};

using KnownAnswers = std::array<KnownAnswer, 8>;

SignatureCheck known_check(
    std::string_view key, std::string_view signature, std::string_view message = "tanji"
) {
    return {*PublicKey::from_hex(key), message, *Signature::from_hex(signature)};
}

KnownAnswers known_answers() {
    return {{
        {known_check(known_key, good_signature), true},
        {known_check(known_key, good_signature, "tanjI"), false},
        {known_check(known_key, needs_cofactor), false},
        {known_check(known_key, too_great_s), false},
        {known_check(known_key, neutral_r), false},
        {known_check(neutral_key, by_neutral_key), false},
        {known_check(mixed_key, by_mixed_key), true},
        {known_check(mixed_key, needs_whole_hash), false},
    }};
}

bool gives(const KnownAnswers& answers, bool (*accepts)(const SignatureCheck&)) {
    return std::ranges::all_of(answers, [&](const KnownAnswer& answer) {
        return accepts(answer.check) == answer.is_valid;
    });
}

}  // namespace

// Each path is asked directly. Behind verify(), one path would hide the faults of another.
bool passes_self_test() {
    const KnownAnswers answers = known_answers();
    return gives(answers, is_accepted_by_libsodium) &&
           (!has_lib25519() || gives(answers, is_accepted_by_lib25519));
}

}  // namespace tanji
