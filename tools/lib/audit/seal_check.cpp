#include "tools/lib/audit/seal_check.h"

#include "tools/lib/audit/anchor_check.h"
#include "tools/lib/base/json_builder.h"

#include <algorithm>
#include <set>

namespace tanji::tools {
namespace {

constexpr std::size_t receipt_seals_max = 64;

Seal seal_in(std::string_view note) {
    auto seal = read_seal(note);
    if (!seal) {
        not_proven("a seal is damaged or has an unknown version: fetch it again");
    }
    return std::move(*seal);
}

// Checks the ledger, of which a bare policy knows only the origin, and the signature.
CheckedSeal check_seal(const Seal& seal, const ledger::Pinned& pinned, const AnchorTrust& trust) {
    const bool is_bare = pinned.ledger.is_zero();
    if (is_bare ? seal.checkpoint.origin != pinned.origin : seal.ledger != pinned.ledger) {
        not_proven("the seal of {} is for another ledger, {}", seal.signer, seal.ledger.hex());
    }
    const bool is_listed =
        std::ranges::count(trust.seal_signers, seal.signer, &SealSigner::name) > 0;
    if (is_listed && !is_signed_by(seal, trust.seal_signers)) {
        not_proven("the seal of {} is not signed by its key in {}", seal.signer, trust.file);
    }
    return {is_listed ? AnchorStatus::proven : AnchorStatus::untrusted, seal.checkpoint.size};
}

// An element of "seals".
Json sealed_path(AuditSource& mirror, const ledger::Receipt& receipt, const AnchorTrust& trust) {
    const auto note = try_call([&] { return mirror.get(newest_seal_file); });
    const LeafIndex index = receipt.leaf_index;
    const bool has_none = !note && note.error().cause == Cause::not_found;
    if (has_none || index >= seal_in(unwrap(note)).checkpoint.size) {
        fail(Cause::uncertified, "no seal covers leaf {} yet: try again later", index);
    }
    const Seal seal = seal_in(*note);
    check_seal(seal, {.origin = {}, .ledger = receipt.ledger, .policies = {}}, trust);
    const auto read = [&](const std::string& name) { return mirror.get(name); };
    const auto path = Sm3Tree::restore(seal.checkpoint.size, read).path(index, read);
    const Hash leaf = sm3(ledger::leaf_prefix, receipt.leaf);
    if (sm3_fold(index, seal.checkpoint.size, leaf, path) != seal.sm3_root) {
        not_proven("{} sealed another leaf, or must repair its tiles with --all", seal.signer);
    }
    const Json hashes = json_array(path, [](const Hash& hash) { return to_base64(hash.view()); });
    return json_object({{"leaf_index", index}, {"note", *note}, {"path", hashes}});
}

// The root to which the path in an element of "seals" leads.
std::optional<Hash> sealed_root(const JsonValue& element, ByteView leaf, TreeSize size) {
    std::vector<Hash> path;
    for (const JsonValue& each : list_of(element, "path")) {
        const std::string* text = each.string();
        path.push_back(Hash::from_base64(text != nullptr ? *text : "").value_or(Hash{}));
    }
    return sm3_fold(number_of(element, "leaf_index"), size, sm3(ledger::leaf_prefix, leaf), path);
}

}  // namespace

void write_seals(JsonWriter& out, const CheckedSeals& seals) {
    const Json list = json_array(seals, [](const auto& one) {
        const auto [standing, size] = one.second;
        return json_object({{"signer", one.first}, {"standing", name_of(standing)}, {"size", size}}
        );
    });
    if (!seals.empty()) {
        out.name("seals").raw(list);
    }
}

std::string with_seals(
    const CheckContext& tool, const AnchorTrust& trust, const std::string& text
) {
    const JsonValue whole = unwrap(Cause::unavailable, parse_tolerant_json(text));
    std::vector<Json> seals;
    for (const SealSigner& signer : trust.seal_signers) {
        for (const JsonValue* each : {&whole, whole.find("attestation")}) {
            if (each != nullptr && !signer.url.empty()) {
                auto mirror = AuditSource::of_node(tool, signer.url);
                const auto receipt = ledger::read_receipt(to_canonical_text(*each));
                seals.push_back(sealed_path(mirror, unwrap(Cause::unavailable, receipt), trust));
            }
        }
    }
    if (seals.empty()) {
        fail("--sealed needs a [[seal]] with a url in anchors.toml");
    }
    std::string sealed = Json(whole).add("seals", seals).text();
    if (sealed.size() > ledger::receipt_bytes_max || seals.size() > receipt_seals_max) {
        fail("the receipt has no room for its seals");
    }
    return sealed;
}

CheckedSeals check_seals(
    const std::string& text,
    const std::map<LeafIndex, ByteView>& leaves,
    const ledger::Pinned& pinned,
    const AnchorTrust& trust
) {
    const JsonValue file = parse_tolerant_json(text).value_or(JsonValue());
    const JsonValue* list = file.find("seals");
    if (list != nullptr &&
        (list->array() == nullptr || list->array()->size() > receipt_seals_max)) {
        not_proven("seals is not a list of at most {} seals", receipt_seals_max);
    }
    CheckedSeals seals;
    std::map<std::string, std::set<LeafIndex>> covered;  // by signer
    for (const JsonValue& element : list_of(file, "seals")) {
        const Seal seal = seal_in(element.text_in("note"));
        seals[seal.signer] = check_seal(seal, pinned, trust);
        const auto leaf = leaves.find(number_of(element, "leaf_index"));
        if (leaf == leaves.end() ||
            sealed_root(element, leaf->second, seal.checkpoint.size) != seal.sm3_root) {
            not_proven("the SM3 path does not lead from the leaf to the seal of {}", seal.signer);
        }
        covered[seal.signer].insert(leaf->first);
    }
    for (const auto& [name, pem, url, is_required] : trust.seal_signers) {
        if ((is_required || seals.contains(name)) && covered[name].size() < leaves.size()) {
            not_proven("a seal of {} is missing: tanji receipt ID --sealed adds it", name);
        }
    }
    return seals;
}

void SealAudit::read(AuditSource& source) {
    if (const auto note = try_call([&] { return source.get(newest_seal_file); })) {
        seal_ = seal_in(*note);
    }
}

void SealAudit::take(const Hash& leaf, const ledger::TreeBuilder& plain) {
    tree_.append(leaf);
    if (tree_.size() == size() &&
        (seal_->sm3_root != tree_.root() || seal_->checkpoint.root != plain.root())) {
        not_proven("the seal is of another history: its {} leaves have other roots", size());
    }
}

CheckedSeals SealAudit::finish(
    const ledger::Pinned& pinned, const AnchorTrust& trust, std::string_view source
) const {
    if (tree_.size() < size()) {
        not_proven("{} leaves were sealed, but the log was cut off at {}", size(), tree_.size());
    }
    CheckedSeals seals;
    if (seal_) {
        seals[seal_->signer] = check_seal(*seal_, pinned, trust);
    }
    const auto address = [](std::string_view url) {
        return url.substr(0, url.find_last_not_of('/') + 1);
    };
    for (const SealSigner& signer : trust.seal_signers) {
        if (!signer.is_required || (seal_ && seal_->signer == signer.name)) {
            continue;
        }
        if (address(signer.url) == address(source)) {
            not_proven("the mirror of {} lacks its required seal", signer.name);
        }
        seals[signer.name] = {.standing = AnchorStatus::open};
    }
    return seals;
}

}  // namespace tanji::tools
