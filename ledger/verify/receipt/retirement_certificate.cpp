#include "ledger/verify/receipt/retirement_certificate.h"

#include "ledger/base/crypto.h"
#include "ledger/log/command.h"

#include <algorithm>
#include <array>

#include <fmt/format.h>

namespace tanji::ledger {
namespace {

constexpr std::size_t certificate_bytes_max = 2 * receipt_bytes_max;
constexpr std::size_t person_name_bytes_max = 256;

// Members that are not compared with the leaf. `opening` is checked by itself.
constexpr std::array<std::string_view, 4> form = {"certificate", "opening", "receipt", "unproven"};
// Older certificates do not have this member.
constexpr std::string_view newer = "tonnes_exact";

std::unexpected<Error> wrong_certificate(std::string pointer, std::string_view why) {
    auto refused = refuse_because(ErrorCode::bad_request, "certificate", "{}", why);
    refused.error().pointer = std::move(pointer);
    return refused;
}

// What the command asked for: its body, or the public part of a sealed leaf.
Result<JsonValue> request_in(const Leaf& leaf) {
    if (leaf.type != "credit.retire" || !leaf.applied || !leaf.effects.retirement) {
        return wrong_certificate("/receipt", "its leaf is not a retirement");
    }
    if (leaf.leaf_class == LeafClass::sealed) {
        return leaf.public_part;
    }
    TRY_ASSIGN(auto command, read_command(leaf.payload));
    return std::move(command.body);
}

// A certificate shows an empty text or a zero commitment as null.
std::string printed_form(const JsonValue& value) {
    const std::string* text = value.string();
    const bool is_nothing = text != nullptr && (text->empty() || *text == Hash{}.hex());
    return is_nothing ? "null" : to_canonical_text(value);
}

// Everything that the leaf proves, with the names and in the form of a certificate.
Result<JsonValue> expected_of(const Verdict& verdict, LeafIndex index, const Pinned& pinned) {
    const Leaf& leaf = verdict.leaf;
    TRY_ASSIGN(auto request, request_in(leaf));
    JsonErrors errors(ErrorCode::bad_request);
    JsonReader in(request, "/receipt/leaf", errors);
    const std::string credit_class = in.credit_class("class");
    const Amount grams = in.amount("amount");
    JsonWriter out;
    out.open_object().member("ledger", pinned.ledger.hex()).member("origin", pinned.origin);
    out.member("id", leaf.id.hex());
    const bool sealed = leaf.leaf_class == LeafClass::sealed;
    out.member("account_is", sealed ? "commitment" : "account");
    for (const std::string_view name : {"account", "purpose", "beneficiary", "commitment"}) {
        const JsonValue* value = in.member(name);
        if (name == "beneficiary" && leaf.effects.inventory) {
            out.member(name, leaf.effects.inventory->title);
        } else if (value != nullptr) {
            out.name(name).raw(printed_form(*value));
        }
    }
    if (!sealed) {
        out.member("statement", in.text("statement", 512));
    }
    out.member("class", credit_class)
        .amount_member("grams", grams)
        .amount_member("first", leaf.effects.retirement->first)
        .amount_member("last", leaf.effects.retirement->last)
        .member("leaf_index", index)
        .member("time", static_cast<std::uint64_t>(leaf.time))
        .member("tonnes", static_cast<std::uint64_t>(grams / grams_per_tonne))
        .member(newer, tonnes_text(grams))
        .name("methodology")
        .open_object()
        .member("ref", part_of(credit_class, ClassPart::methodology))
        .close_object();
    if (errors.any()) {
        return errors.refusal();
    }
    return parse_json(out.close_object().take());
}

// Compares the members that both have. Adds all other printed members to `unproven`.
Status compare(
    const JsonValue& printed,
    const JsonValue& expected,
    const std::string& pointer,
    std::vector<std::string>& unproven
) {
    if (printed.object() == nullptr) {
        return wrong_certificate(pointer, "is not an object");
    }
    for (const JsonMember& member : *expected.object()) {
        if (printed.find(member.name) == nullptr && member.name != newer) {
            return wrong_certificate(fmt::format("{}/{}", pointer, member.name), "is missing");
        }
    }
    for (const JsonMember& member : *printed.object()) {
        const std::string json_path = fmt::format("{}/{}", pointer, member.name);
        const std::string said = to_canonical_text(member.value);
        if (!is_plain_text(json_path) || !is_plain_text(said)) {
            return wrong_certificate(
                pointer, "has control characters"
            );  // because both may be shown on a terminal
        }
        const JsonValue* proven = expected.find(member.name);
        if (proven == nullptr) {
            if (!member.value.is_null()) {
                unproven.push_back(json_path);
            }
        } else if (proven->object() != nullptr) {
            TRY(compare(member.value, *proven, json_path, unproven));
        } else if (said != to_canonical_text(*proven)) {
            return wrong_certificate(
                json_path,
                fmt::format(
                    "the certificate says {}, its receipt proves {}",
                    said,
                    to_canonical_text(*proven)
                )
            );
        }
    }
    return {};
}

// The name that the certificate shows for the commitment in the leaf. Empty if it shows none.
Result<std::string> opened_name(const JsonValue& printed, const JsonValue& expected) {
    const JsonValue* opening = printed.find("opening");
    if (opening == nullptr || opening->is_null()) {
        return std::string();
    }
    JsonErrors errors(ErrorCode::bad_request);
    JsonReader in(*opening, "/opening", errors);
    std::string name = in.text("name", person_name_bytes_max);
    const Salt salt = in.fixed<Salt>("salt");
    if (errors.any()) {
        return errors.refusal();
    }
    const JsonValue* committed = expected.find("commitment");
    const std::string* digest = committed != nullptr ? committed->string() : nullptr;
    if (digest == nullptr || name_commitment(salt, name).hex() != *digest) {
        return wrong_certificate("/opening", "is not the name that was committed to");
    }
    return name;
}

}  // namespace

Hash name_commitment(const Salt& salt, std::string_view name) {
    return commit("beneficiary", salt, name);
}

bool is_retirement_certificate(const JsonValue& file) {
    const JsonValue* receipt = file.find("receipt");
    return file.find("certificate") != nullptr && receipt != nullptr &&
           receipt->object() != nullptr && file.find("receipts") == nullptr;
}

Result<RetirementCertificate> read_retirement_certificate(ByteView json) {
    if (json.size() > certificate_bytes_max) {
        return wrong_certificate(
            "", fmt::format("it has more than {} bytes", certificate_bytes_max)
        );
    }
    TRY_ASSIGN(auto printed, parse_tolerant_json(json, ErrorCode::bad_request));
    if (!is_retirement_certificate(printed)) {
        return wrong_certificate("/receipt", "is missing");
    }
    const std::uint64_t* version = printed.find("certificate")->integer();
    if (version == nullptr || *version != 1) {
        return wrong_certificate("/certificate", "is an unknown version");
    }
    auto receipt = read_receipt(to_canonical_text(*printed.find("receipt")));
    if (!receipt) {
        receipt.error().pointer.insert(0, "/receipt");
        return refusal(receipt);
    }
    return RetirementCertificate{.printed = std::move(printed), .receipt = std::move(*receipt)};
}

Result<RetirementVerdict> verify_retirement_certificate(
    const RetirementCertificate& certificate, const Pinned& pinned, const KnownKeys& keys
) {
    TRY_ASSIGN(auto verdict, verify_receipt(certificate.receipt, pinned, keys));
    TRY_ASSIGN(auto expected, expected_of(verdict, certificate.receipt.leaf_index, pinned));
    RetirementVerdict found{.receipt = std::move(verdict), .unproven = {}};
    TRY(compare(certificate.printed, expected, "", found.unproven));
    TRY_ASSIGN(auto name, opened_name(certificate.printed, expected));
    found.opened_name = std::move(name);
    std::erase_if(found.unproven, [](const std::string& pointer) {
        return std::ranges::find(form, std::string_view(pointer).substr(1)) != form.end();
    });
    return found;
}

std::string tonnes_text(Amount grams) {
    std::string text = fmt::format("{}.{:06}", grams / grams_per_tonne, grams % grams_per_tonne);
    text.erase(text.find_last_not_of('0') + 1);
    if (text.ends_with('.')) {
        text.pop_back();
    }
    return text;
}

}  // namespace tanji::ledger
