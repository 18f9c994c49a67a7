#include "ledger/verify/receipt/verification.h"

#include "ledger/base/crypto.h"
#include "ledger/log/batch.h"
#include "ledger/log/command.h"
#include "ledger/log/envelope.h"
#include "ledger/log/merkle.h"

#include <algorithm>
#include <optional>

#include <fmt/format.h>
#include <fmt/ranges.h>

namespace tanji::ledger {
namespace {

std::unexpected<Error> failed(std::string_view step, std::string_view why) {
    return refuse_because(ErrorCode::bad_request, std::string(step), "{}", why);
}

// Refuses with the name of the failed check as its reason.
template <typename Value>
std::unexpected<Error> failed_in(std::string_view step, Result<Value>& refused) {
    refused.error().reason = step;
    return refusal(refused);
}

// The root and size of a tree of entries, as the leaf states them.
struct Tree {
    Hash root;
    std::uint64_t count = 0;
};

std::optional<Tree> tree_of(const std::optional<CountRoot>& named) {
    return named ? std::optional(Tree{named->root, named->count}) : std::nullopt;
}

class Verifier {
public:
    Verifier(const Receipt& receipt, const Pinned& pinned, const KnownKeys& keys)
        : receipt_(receipt),
          pinned_(pinned),
          keys_(keys) {}

    Result<Verdict> run() {
        for (const auto step :
             {&Verifier::check_proof, &Verifier::check_leaf, &Verifier::check_parts}) {
            TRY((this->*step)());
        }
        return std::move(verdict_);
    }

private:
    void add_step(std::string_view name, std::string detail, std::optional<std::size_t> part = {}) {
        verdict_.steps.push_back(
            {.name = std::string(name), .detail = std::move(detail), .part = part}
        );
    }

    // Checks the signatures of the checkpoint, and the path from the leaf to its root.
    Status check_proof() {
        if (!receipt_.ledger.is_zero() && receipt_.ledger != pinned_.ledger) {
            return failed("ledger", "the receipt is for another ledger");
        }
        TRY_ASSIGN(auto proof, parse_log_proof(receipt_.proof));
        if (proof.index != receipt_.leaf_index) {
            return failed("proof", "the proof is for another index");
        }
        TRY_ASSIGN(auto note, check_note(proof.note, pinned_));
        const auto led = verify_inclusion(
            proof.index,
            note.checkpoint.size,
            leaf_hash(receipt_.leaf),
            proof.path,
            note.checkpoint.root
        );
        if (!led) {
            return failed("path", led.error().detail);
        }
        verdict_.finality = note.finality;
        verdict_.checkpoint = note.checkpoint;
        verdict_.cosigners = note.cosigners;
        verdict_.cosigned_at = note.cosigned_at;
        verdict_.uncounted = note.uncounted;
        add_step("path", fmt::format("leaf {} of {}", proof.index, note.checkpoint.size));
        add_step("log", "signed by the log");
        add_step(
            name_of(note.finality), fmt::format("cosigned by {}", fmt::join(note.cosigners, ", "))
        );
        return {};
    }

    Status check_leaf() {
        auto leaf = read_leaf(receipt_.leaf);
        if (!leaf) {
            return failed_in("leaf", leaf);
        }
        verdict_.leaf = std::move(*leaf);
        const Leaf& found = verdict_.leaf;
        add_step("leaf", fmt::format("{}, {}", found.type, found.applied ? "applied" : "refused"));
        if (found.type == "ledger.genesis" && !is_genesis_of_ledger()) {
            return failed("genesis", "the genesis file belongs to another ledger");
        }
        TRY(check_payload(found, pinned_.ledger_at(found.block), keys_));
        if (found.leaf_class == LeafClass::open) {
            add_step("payload", "the command is the one that was signed");
        }
        if (found.type == "activity.submit") {
            if (const auto header = header_in(found)) {
                records_ = Tree{header->records_root, header->count};
            }
        }
        return {};
    }

    bool is_genesis_of_ledger() const {
        const JsonValue* genesis = verdict_.leaf.public_part.find("genesis");
        return genesis != nullptr && genesis->string() != nullptr &&
               sha256(*genesis->string()) == pinned_.ledger_at(1);
    }

    Status check_parts() {
        for (std::size_t i = 0; i < receipt_.parts.size(); ++i) {
            auto checked = check_part(receipt_.parts[i]);
            if (!checked) {
                checked.error().reason = "part";
                checked.error().pointer = fmt::format("/parts/{}", i);
                return refusal(checked);
            }
            add_step(name_of(receipt_.parts[i].kind), fmt::format("part {}", i), i);
        }
        return {};
    }

    Status check_part(const ReceiptPart& part) const {
        const Effects& effects = verdict_.leaf.effects;
        switch (part.kind) {
            case ReceiptPart::Kind::record:
                return check_entry(part, records_);
            case ReceiptPart::Kind::result:
                return check_result(part);
            case ReceiptPart::Kind::conflict:
                return check_entry(part, tree_of(effects.conflicts));
            case ReceiptPart::Kind::allocation:
                return check_entry(part, tree_of(effects.allocations));
            case ReceiptPart::Kind::line:
                return check_entry(part, tree_of(effects.lines));
            case ReceiptPart::Kind::reading:
                return check_reading(part);
            case ReceiptPart::Kind::command:
                return check_command(part);
            case ReceiptPart::Kind::opening:
                return check_opening(part);
        }
        return failed("part", "unknown kind of part");
    }

    Status check_entry(const ReceiptPart& part, const std::optional<Tree>& tree) const {
        if (!tree) {
            return failed("part", "the leaf has no root for entries of this kind");
        }
        if (!part.text && !part.hash) {
            return failed("part", "text and hash are both missing");
        }
        const Hash hash = part.text ? leaf_hash(*part.text) : *part.hash;
        if (part.hash && *part.hash != hash) {
            return failed("part", "text and hash do not match");
        }
        return verify_inclusion(part.n, tree->count, hash, part.siblings, tree->root);
    }

    // Checks the result's inclusion proof, and that it belongs to the record with the same number.
    Status check_result(const ReceiptPart& part) const {
        const auto& root = verdict_.leaf.effects.results_root;
        if (!root || !records_) {
            return failed("part", "the leaf has no root for results");
        }
        TRY(check_entry(part, Tree{*root, records_->count}));
        const auto result = part.text ? read_result(*part.text) : Result<RecordResult>{};
        if (!result) {
            return failed("part", "not a result");
        }
        for (const ReceiptPart& other : receipt_.parts) {
            if (part.text && other.kind == ReceiptPart::Kind::record && other.n == part.n &&
                result->record != (other.text ? leaf_hash(*other.text) : other.hash)) {
                return failed("part", "the result belongs to another record");
            }
        }
        return {};
    }

    Status check_reading(const ReceiptPart& part) const {
        const ReceiptPart* shown =
            part.of < receipt_.parts.size() ? &receipt_.parts[part.of] : nullptr;
        if (shown == nullptr || shown->kind != ReceiptPart::Kind::record || !shown->text) {
            return failed("part", "a reading needs the text of its record");
        }
        const auto record = read_record(*shown->text);
        if (!record || record->readings_count == 0) {
            return failed("part", "the record has no readings");
        }
        return verify_inclusion(
            part.n,
            record->readings_count,
            leaf_hash(part.entry),
            part.siblings,
            record->readings_root
        );
    }

    Status check_command(const ReceiptPart& part) const {
        const auto envelope = read_envelope(part.envelope);
        if (!envelope || verdict_.leaf.leaf_class == LeafClass::system) {
            return failed("part", "invalid envelope, or the leaf has no command");
        }
        if (digest(*envelope) != verdict_.leaf.digest) {
            return failed("part", "the command does not match the leaf");
        }
        for (const EnvelopeSignature& made : envelope->signatures) {
            const auto key = keys_(made.keyid);
            if (key && !verify(*key, signed_bytes(*envelope, made), made.sig)) {
                return failed("part", "a signature of the command is invalid");
            }
        }
        return {};
    }

    Status check_opening(const ReceiptPart& part) const {
        const JsonValue* named = verdict_.leaf.public_part.find("account");
        if (verdict_.leaf.leaf_class != LeafClass::sealed || named == nullptr ||
            named->string() == nullptr) {
            return failed("part", "the leaf has no commitment to an account");
        }
        if (commit("account", part.salt, part.account.view()).hex() != *named->string()) {
            return failed("part", "the account does not match the leaf");
        }
        return {};
    }

    const Receipt& receipt_;
    const Pinned& pinned_;
    const KnownKeys& keys_;
    Verdict verdict_;
    std::optional<Tree> records_;
};

const ReceiptPart* part_with_text(const Receipt& receipt, ReceiptPart::Kind kind) {
    const auto found = std::ranges::find(receipt.parts, kind, &ReceiptPart::kind);
    return found != receipt.parts.end() && found->text ? &*found : nullptr;
}

// Checks that the second receipt is the attestation of the batch in the first one, for the same
// account.
Status check_pair(const Certificate& certificate, const std::vector<Verdict>& verdicts) {
    const Leaf& submit = verdicts[0].leaf;
    const Leaf& attest = verdicts[1].leaf;
    if (submit.type != "activity.submit" || attest.type != "activity.attest" ||
        !attest.effects.batch || attest.effects.batch->id != submit.id) {
        return failed("certificate", "the attestation is for another batch");
    }
    const auto* shown = part_with_text(certificate.receipts[0], ReceiptPart::Kind::record);
    const auto* given = part_with_text(certificate.receipts[1], ReceiptPart::Kind::allocation);
    if (shown == nullptr || given == nullptr) {
        return failed("certificate", "a record and an allocation are needed");
    }
    if (removes_record(attest, submit.id, shown->n)) {
        return failed("certificate", "the attestation excludes this record");
    }
    const auto record = read_record(*shown->text);
    const auto allocation = read_allocation(*given->text);
    if (!record || !allocation || allocation->account != Account(record->account)) {
        return failed("certificate", "record and allocation belong to different accounts");
    }
    return {};
}

constexpr std::size_t revocations_max = 16;

std::unexpected<Error> wrong_revocation(const std::string& json_path, std::string_view why) {
    auto refused = refuse_because(ErrorCode::bad_request, "revocation", "{}", why);
    refused.error().pointer = "/revocations" + json_path;
    return refused;
}

// Whether the ranges in the member `name` include the record.
bool lists(const JsonValue& body, std::string_view name, std::uint64_t record) {
    JsonErrors errors;
    const auto ranges = JsonReader(body, "/body", errors).ranges(name);
    return std::ranges::any_of(ranges, [&](const auto& range) {
        return range.first <= record && record <= range.second;
    });
}

// The body of the leaf's command, if it was applied to this batch.
std::optional<JsonValue> body_about(const Leaf& leaf, const CommandId& batch) {
    if (!leaf.applied || !leaf.effects.batch || leaf.effects.batch->id != batch) {
        return std::nullopt;
    }
    auto command = read_command(leaf.payload);
    return command ? std::optional(std::move(command->body)) : std::nullopt;
}

bool has_word(const JsonValue& body, std::string_view name, std::string_view word) {
    const JsonValue* value = body.find(name);
    return value != nullptr && value->string() != nullptr && *value->string() == word;
}

bool revokes_shown(const Leaf& leaf, const Receipt& shown, const CommandId& batch) {
    return leaf.type == "activity.revoke" &&
           std::ranges::any_of(shown.parts, [&](const ReceiptPart& part) {
               return part.kind == ReceiptPart::Kind::record && removes_record(leaf, batch, part.n);
           });
}

std::string reason_of(const Leaf& leaf) {
    const auto command = read_command(leaf.payload);
    return command ? command->body.text_in("reason") : std::string();
}

}  // namespace

Result<Verdict> verify_receipt(
    const Receipt& receipt, const Pinned& pinned, const KnownKeys& keys
) {
    return Verifier(receipt, pinned, keys).run();
}

Result<std::vector<Verdict>> verify_certificate(
    const Certificate& certificate, const Pinned& pinned, const KnownKeys& keys
) {
    if (certificate.receipts.size() != 2) {
        return failed("certificate", "a certificate must have two receipts");
    }
    std::vector<Verdict> verdicts;
    for (const Receipt& receipt : certificate.receipts) {
        TRY_ASSIGN(auto verdict, verify_receipt(receipt, pinned, keys));
        verdicts.push_back(std::move(verdict));
    }
    TRY(check_pair(certificate, verdicts));
    return verdicts;
}

Result<Verdict> verify_log_proof(
    ByteView proof, ByteView leaf, const Pinned& pinned, const KnownKeys& keys
) {
    TRY_ASSIGN(auto parsed, parse_log_proof(proof));
    Receipt receipt;
    receipt.leaf_index = parsed.index;
    receipt.leaf = leaf;
    receipt.proof = proof;
    return verify_receipt(receipt, pinned, keys);
}

bool removes_record(const Leaf& leaf, const CommandId& batch, std::uint64_t record) {
    const auto body = body_about(leaf, batch);
    if (!body) {
        return false;
    }
    if (leaf.type == "activity.attest") {
        return has_word(*body, "verdict", "reject") || lists(*body, "except", record);
    }
    const JsonValue* records = body->find("records");
    const bool all = records == nullptr || records->is_null();
    return leaf.type == "activity.revoke" && (all || lists(*body, "records", record));
}

Result<std::vector<Revocation>> verify_revocations(
    const JsonValue& file,
    const Receipt& shown,
    const Verdict& submitted,
    const Pinned& pinned,
    const KnownKeys& keys
) {
    std::vector<Revocation> found;
    const JsonValue* list = file.find("revocations");
    if (list == nullptr) {
        return found;
    }
    if (list->array() == nullptr || list->array()->size() > revocations_max) {
        return wrong_revocation("", "is not an array, or has too many elements");
    }
    for (const JsonValue& element : *list->array()) {
        const std::string json_path = fmt::format("/{}", found.size());
        const auto later = read_receipt(to_canonical_text(element));
        if (!later) {
            return wrong_revocation(json_path, later.error().detail);
        }
        auto verdict = verify_receipt(*later, pinned, keys);
        if (!verdict) {
            return wrong_revocation(json_path, verdict.error().detail);
        }
        if (!revokes_shown(verdict->leaf, shown, submitted.leaf.id)) {
            return wrong_revocation(json_path, "does not revoke this record");
        }
        std::string reason = reason_of(verdict->leaf);
        found.push_back({.receipt = std::move(*verdict), .reason = std::move(reason)});
    }
    return found;
}

}  // namespace tanji::ledger
