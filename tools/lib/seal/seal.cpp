#include "tools/lib/seal/seal.h"

#include "ledger/base/text.h"

#include <algorithm>
#include <memory>

#include <fmt/format.h>
#include <openssl/err.h>
#include <openssl/pem.h>

namespace tanji::tools {
namespace {

constexpr std::size_t seal_bytes_max = 1024;

// Removes a line from `text`, and returns what follows its first space, or else the whole line.
std::string_view take_seal_value(std::string_view& text) {
    const std::string_view line = text.substr(0, text.find('\n'));
    text.remove_prefix(std::min(line.size() + 1, text.size()));
    return line.contains(' ') ? line.substr(line.find(' ') + 1) : line;
}

std::shared_ptr<EVP_PKEY> read_sm2_key(const std::string& pem) {
    const std::shared_ptr<BIO> input(BIO_new_mem_buf(pem.c_str(), -1), BIO_free);
    const std::shared_ptr<EVP_PKEY> key(
        PEM_read_bio_PUBKEY(input.get(), nullptr, nullptr, nullptr), EVP_PKEY_free
    );
    return key && EVP_PKEY_is_a(key.get(), "SM2") == 1 ? key : nullptr;
}

}  // namespace

std::string signed_text(const Seal& seal) {
    return fmt::format(
        "tanji/sm-seal@v1\norigin {}\nledger {}\nsigner {}\nsize {}\nsm3 {}\nsha256 {}\ntime {}\n",
        seal.checkpoint.origin,
        seal.ledger.hex(),
        seal.signer,
        seal.checkpoint.size,
        to_base64(seal.sm3_root.view()),
        to_base64(seal.checkpoint.root.view()),
        seal.time_s
    );
}

std::string to_note(const Seal& seal) {
    return signed_text(seal) + "\n" + to_base64(seal.signature) + "\n";
}

// A wrong label or value shows when the seal is written again.
std::optional<Seal> read_seal(std::string_view note) {
    std::string_view rest = note.substr(0, seal_bytes_max);
    Seal seal;
    take_seal_value(rest);
    seal.checkpoint.origin = take_seal_value(rest);
    seal.ledger = Hash::from_hex(take_seal_value(rest)).value_or(Hash{});
    seal.signer = take_seal_value(rest);
    seal.checkpoint.size = parse_int<TreeSize>(take_seal_value(rest)).value_or(0);
    seal.sm3_root = Hash::from_base64(take_seal_value(rest)).value_or(Hash{});
    seal.checkpoint.root = Hash::from_base64(take_seal_value(rest)).value_or(Hash{});
    seal.time_s = parse_int<std::uint64_t>(take_seal_value(rest)).value_or(0);
    take_seal_value(rest);
    seal.signature = from_base64(take_seal_value(rest)).value_or("");
    const bool is_valid = ledger::is_note_name(seal.checkpoint.origin) && is_slug(seal.signer) &&
                          seal.checkpoint.size > 0 && seal.checkpoint.size <= ledger::tree_size_max;
    return is_valid && to_note(seal) == note ? std::optional(seal) : std::nullopt;
}

bool is_sm2_key(const std::string& pem) {
    return pem.find("-----BEGIN") == pem.rfind("-----BEGIN PUBLIC") && read_sm2_key(pem) != nullptr;
}

bool sm2_verifies(const std::string& pem, ByteView message, ByteView signature) {
    const auto key = read_sm2_key(pem);
    const std::shared_ptr<EVP_MD_CTX> context(EVP_MD_CTX_new(), EVP_MD_CTX_free);
    const auto* der = reinterpret_cast<const unsigned char*>(signature.data());
    EVP_PKEY_CTX* signer = nullptr;  // owned by `context`
    const bool verifies =
        key && context &&
        EVP_DigestVerifyInit(context.get(), &signer, EVP_sm3(), nullptr, key.get()) == 1 &&
        EVP_PKEY_CTX_set1_id(signer, sm2_default_id.data(), int{sm2_default_id.size()}) == 1 &&
        EVP_DigestVerifyUpdate(context.get(), message.data(), message.size()) == 1 &&
        EVP_DigestVerifyFinal(context.get(), der, signature.size()) == 1;
    ERR_clear_error();  // a later TLS call on this thread would see it
    return verifies;
}

bool is_signed_by(const Seal& seal, std::span<const SealSigner> signers) {
    return std::ranges::any_of(signers, [&](const SealSigner& one) {
        return one.name == seal.signer && sm2_verifies(one.pem, signed_text(seal), seal.signature);
    });
}

}  // namespace tanji::tools
