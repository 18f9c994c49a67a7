#include "tools/lib/client/key_request.h"

#include "ledger/base/json.h"
#include "ledger/governance/membership_decide.h"
#include "tools/lib/base/edited_files.h"
#include "tools/lib/base/files.h"
#include "tools/lib/client/compose.h"

#include <algorithm>
#include <filesystem>

namespace tanji::tools {
namespace {

constexpr std::size_t request_bytes_max = 32 * 1024;

std::vector<std::string> purpose_words(const ledger::KeyRow& terms) {
    std::vector<std::string> words;
    for (const auto& [word, applies] :
         {std::pair{"governor", terms.governor},
          std::pair{"command", terms.command},
          std::pair{"till", terms.till},
          std::pair{"reader", terms.reader}}) {
        if (applies) {
            words.emplace_back(word);
        }
    }
    return words;
}

// Reads the key of a key.add command, or the keys of a new member.
std::vector<ledger::NewKey> read_keys(JsonReader& in, const JsonValue& json) {
    constexpr std::size_t keys_max = 8;
    if (json.find("key") == nullptr) {
        return ledger::read_new_keys(in, 1, keys_max);
    }
    JsonReader entry(*in.member("key"), "/key", in.errors());
    const bool is_service = json.find("key")->find("types") != nullptr;
    std::vector<ledger::NewKey> keys{
        is_service ? ledger::NewKey::read_service(entry) : ledger::NewKey::read(entry)
    };
    entry.finish();
    return keys;
}

}  // namespace

Json new_key_json(
    const SigningKey& key, const Hash& ledger, std::string_view member, const ledger::KeyRow& terms
) {
    const PublicKey shown = key.public_key();
    const auto claim = ledger::key_proof_bytes(ledger, member, ledger::member_key_purpose, shown);
    const Json until = terms.until == ledger::time_never ? nullptr : Json(terms.until);
    const std::string proof = to_base64(key.sign(claim).view());
    if (terms.is_service()) {
        return json_object(
            {{"public", shown}, {"types", terms.types}, {"until", until}, {"proof", proof}}
        );
    }
    return json_object({
        {"public", shown},
        {"purposes", purpose_words(terms)},
        {"until", until},
        {"refund_limit", terms.refund_limit == 0 ? nullptr : json_amount(terms.refund_limit)},
        {"proof", proof},
    });
}

std::string request_file(const std::string& name, const std::string& out) {
    return out.empty() ? std::filesystem::path(name).stem().string() + ".request.json" : out;
}

Request read_request(const std::string& file, const Hash& ledger) {
    auto text = read_text_file(file, request_bytes_max);
    auto json = parse_json(text);
    if (!json) {
        fail(
            "{} is not a request, which tanji key request or tanji member request writes: {}",
            file,
            json.error().detail
        );
    }
    JsonErrors errors;
    JsonReader in(*json, "", errors);
    Request request;
    request.member = in.slug("member");
    request.keys = read_keys(in, *json);
    if (errors.any()) {
        const auto error = errors.refusal().error();
        fail("{}: {} {}", file, error.pointer, error.detail);
    }
    for (const ledger::NewKey& key : request.keys) {
        const auto claim = ledger::key_proof_bytes(
            ledger, request.member, ledger::member_key_purpose, key.row.key
        );
        if (!verify(key.row.key, claim, key.proof)) {
            fail(
                Cause::unproven,
                "{}: key {} did not sign this: the file was changed, or made for another ledger",
                file,
                key_id(key.row.key).hex()
            );
        }
    }
    request.json = std::move(*json);
    return request;
}

KeyId named_key(const std::string& id_or_file) {
    if (const auto id = KeyId::from_hex(id_or_file)) {
        return *id;
    }
    std::error_code error;
    if (!std::filesystem::exists(id_or_file, error)) {
        fail(
            "{} is neither the id of a key, which has 32 hexadecimal digits, nor a file", id_or_file
        );
    }
    const auto text = try_read_file(id_or_file, 64 * 1024);
    const auto request = text ? parse_json(*text) : Result<JsonValue>();
    const JsonValue* entry = text && request ? request->find("key") : nullptr;
    if (entry != nullptr) {
        if (const auto key = PublicKey::from_base64(text_of(*entry, "public"))) {
            return key_id(*key);
        }
    }
    return load_key(id_or_file).id();
}

}  // namespace tanji::tools
