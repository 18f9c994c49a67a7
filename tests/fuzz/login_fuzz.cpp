#include "ledger/base/json.h"
#include "tests/fuzz/fuzz.h"
#include "tools/gateway/operator/users/credentials.h"

#include <string>

using namespace tanji;
using namespace tanji::gateway;
using tanji::fuzz::require;

// What users and login providers present to a gateway. The input is also tried as the claims of an
// ID token, so that the fuzzer need not find base64.
extern "C" int LLVMFuzzerTestOneInput(const std::uint8_t* data, std::size_t size) {
    const ByteView input = tanji::fuzz::bytes_of(data, size);
    if (const auto credential = read_credential(input)) {
        require(to_text(*credential) == input);
    }
    const auto made = read_credential(to_text(Credential{.content = Bytes(input), .expires = 1}));
    require(made && made->content == input);

    const IdTokenTerms terms{
        .issuer = "https://id.example",
        .client = "wallet",
        .audiences = {"project"},
        .nonce = "n",
        .now = 2'000,
        .authenticated_since = 1'000,
    };
    for (const std::string& token : {std::string(input), "h." + to_base64url(input) + ".s"}) {
        if (const IdToken read = read_id_token(token, terms); read.failed_claim.empty()) {
            const std::string& subject = read.subject;
            require(!subject.empty() && subject.size() <= 255 && is_plain_text(subject));
        }
    }

    const std::string typed = normal_claim_code(input);
    require(normal_claim_code(typed) == typed);
    const std::string code = claim_code_of(input);
    require(normal_claim_code(code) == code && code.size() >= input.size());
    require(!is_user_name(input) || is_plain_text(input));
    return 0;
}
