// Key requests: files with new public keys for a member, similar to certificate signing requests.
// Each key signs that it belongs to this member of this ledger (proof of possession), so the
// private key never leaves the machine that uses it, and the proof is useless for another member or
// ledger.

#pragma once

#include "ledger/base/crypto.h"
#include "ledger/base/ids.h"
#include "ledger/carbon/parties/member.h"
#include "ledger/governance/new_key.h"
#include "tools/lib/base/failure.h"
#include "tools/lib/base/json_builder.h"

#include <string>
#include <string_view>
#include <vector>

namespace tanji::tools {

// A key as the commands member.admit, shop.enrol and key.add have it. `terms` says what the
// key may do.
Json new_key_json(
    const SigningKey& key, const Hash& ledger, std::string_view member, const ledger::KeyRow& terms
);

// `till.request.json` for `keys/till.key`, in the present folder, unless `out` names a file.
std::string request_file(const std::string& name, const std::string& out);

// The name of the file with a member's key for routine work.
inline std::string command_key_file(const std::string& member) {
    return member + "-command.key";
}

// Reads a request. Fails unless it is a JSON object of this ledger's member with valid proofs.
struct Request {
    std::string member;
    std::vector<ledger::NewKey> keys;
    JsonValue json;
};
Request read_request(const std::string& file, const Hash& ledger);

// The key that an option names: by its id, by a file with the private key, or by a request for it.
KeyId named_key(const std::string& id_or_file);

}  // namespace tanji::tools
