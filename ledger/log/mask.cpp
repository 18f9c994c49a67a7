#include "ledger/log/mask.h"

#include "ledger/base/crypto.h"
#include "ledger/base/json.h"
#include "ledger/log/merkle.h"

#include <algorithm>
#include <array>
#include <map>
#include <span>
#include <utility>

namespace tanji::ledger {
namespace {

// The names that lead from a command's body to a free text. An array passes them to each element.
using TextPath = std::vector<std::string_view>;

// The commands that can be masked although they were applied.
const std::map<std::string_view, std::vector<TextPath>>& free_texts() {
    static const std::map<std::string_view, std::vector<TextPath>> by_type = {
        {"credit.assign", {{"consideration"}}},
        {"credit.retire", {{"beneficiary"}, {"statement"}}},
        {"credit.transfer", {{"memo"}}},
        {"declaration.file", {{"subject"}, {"title"}, {"note"}, {"media_type"}, {"figures", "unit"}}
        },
        {"inventory.file",
         {{"title"},
          {"boundary"},
          {"left_out"},
          {"lines", "what"},
          {"lines", "unit"},
          {"lines", "from"},
          {"cuts", "what"}}},
        {"inventory.green", {}},
        {"offer.close", {}},
        {"offer.publish", {{"title", "zh"}, {"title", "en"}}},
        {"offer.restock", {}},
        {"offer.revise", {{"title", "zh"}, {"title", "en"}}},
    };
    return by_type;
}

// A line of power must keep its unit to be valid, and a declaration's tonnes to be counted.
void mask_free_text(std::string& text, std::set<std::string>& hidden) {
    constexpr auto kept =
        std::to_array<std::string_view>({"", masked_text, "Wh", "t", "tCO2", "tCO2e"});
    if (std::ranges::find(kept, text) == kept.end()) {
        hidden.insert(std::exchange(text, masked_text));
    }
}

// NOLINTNEXTLINE(misc-no-recursion): JSON has at most 16 levels
void mask_at_path(
    JsonValue& value, std::span<const std::string_view> path, std::set<std::string>& hidden
) {
    if (auto* elements = std::get_if<JsonValue::Array>(&value.value)) {
        for (JsonValue& element : *elements) {
            mask_at_path(element, path, hidden);
        }
    } else if (auto* members = std::get_if<JsonValue::Object>(&value.value)) {
        for (JsonMember& member : *members) {
            if (!path.empty() && member.name == path.front()) {
                mask_at_path(member.value, path.subspan(1), hidden);
            }
        }
    } else if (auto* text = std::get_if<std::string>(&value.value)) {
        mask_free_text(*text, hidden);
    }
}

bool defines_kind(const Leaf& leaf, const JsonValue& payload) {
    const JsonValue* body = payload.find("body");
    return leaf.type == "declaration.file" && body != nullptr &&
           !body->text_in("definition").empty();
}

// Without the salt, nobody can guess a text from the entry's hash.
Status mask_payload(MaskedEntry& masked) {
    Leaf& leaf = masked.leaf;
    TRY_ASSIGN(JsonValue payload, parse_json(leaf.payload, ErrorCode::bad_request));
    auto* members = std::get_if<JsonValue::Object>(&payload.value);
    if (members == nullptr || (leaf.applied && (defines_kind(leaf, payload) || order_in(leaf)))) {
        return refuse(ErrorCode::bad_request, "this entry cannot be withheld");
    }
    for (JsonMember& member : *members) {
        if (member.name == "salt") {
            member.value.value = Salt{}.hex();
        } else if (member.name == "body" && !leaf.applied) {
            member.value.value = JsonValue::Object();
        } else if (member.name == "body") {
            for (const TextPath& path : free_texts().at(leaf.type)) {
                mask_at_path(member.value, path, masked.hidden);
            }
        }
    }
    leaf.payload = to_canonical_text(payload);
    return {};
}

// Removes `length ‖ bytes` from the front. The length is a u32.
std::optional<ByteView> take_counted(ByteView& bundle) {
    constexpr std::size_t head = sizeof(std::uint32_t);
    if (bundle.size() < head || read_u32(bundle) > bundle.size() - head) {
        return std::nullopt;
    }
    const ByteView bytes = bundle.substr(head, read_u32(bundle));
    bundle.remove_prefix(head + bytes.size());
    return bytes;
}

Result<Hash> hash_of_masked(const BundledEntry& entry, LeafIndex index) {
    const auto leaf = read_leaf(entry.order);
    const auto order = leaf ? order_in(*leaf) : std::nullopt;
    if (!order || order->about != index) {
        return refuse(ErrorCode::bad_request, "leaf {} is masked without an order", index);
    }
    const auto again = mask_entry(entry.text);
    if (sha256(entry.text) != order->digest || !again || again->text != entry.text) {
        return refuse(
            ErrorCode::bad_request, "leaf {} is not the masked entry that its order names", index
        );
    }
    return order->subject;
}

}  // namespace

Result<MaskedEntry> mask_entry(ByteView text) {
    MaskedEntry masked;
    TRY_ASSIGN(masked.leaf, read_leaf(text));
    Leaf& leaf = masked.leaf;
    const bool is_open = leaf.leaf_class == LeafClass::open;
    if (!free_texts().contains(leaf.type) && (!is_open || leaf.applied)) {
        return refuse(ErrorCode::bad_request, "this entry cannot be withheld");
    }
    if (is_open) {
        TRY(mask_payload(masked));
    } else {
        leaf.digest = {};  // it serves as the salt of a sealed entry
        mask_at_path(leaf.public_part, TextPath{"beneficiary"}, masked.hidden);
    }
    if (leaf.effects.inventory) {
        mask_free_text(leaf.effects.inventory->title, masked.hidden);
    }
    masked.text = to_text(leaf);
    return masked;
}

std::optional<WithholdingOrder> order_in(const Leaf& leaf) {
    const bool may_be_one = leaf.applied && leaf.type == "declaration.file";
    const auto payload = parse_json(may_be_one ? leaf.payload : "null");
    const JsonValue* body = payload ? payload->find("body") : nullptr;
    if (body == nullptr || body->text_in("kind") != withheld_kind) {
        return std::nullopt;
    }
    const JsonValue* signers = body->find("signers");
    const JsonValue* about = body->find("about");
    const JsonValue* withdrawn = body->find("withdrawn");
    const auto subject = Hash::from_hex(body->text_in("subject"));
    const auto digest = Hash::from_hex(body->text_in("digest"));
    const auto is_owner_as_registrar = [&](const JsonValue& signer) {
        return signer.text_in("member") == body->text_in("owner") &&
               signer.text_in("role") == "registrar";
    };
    if (signers == nullptr || signers->array() == nullptr ||
        std::ranges::none_of(*signers->array(), is_owner_as_registrar) || withdrawn == nullptr ||
        to_canonical_text(*withdrawn) != "false" || about == nullptr ||
        about->integer() == nullptr || !subject || !digest) {
        return std::nullopt;
    }
    return WithholdingOrder{.about = *about->integer(), .subject = *subject, .digest = *digest};
}

std::optional<MaskedEntry> masked_as_ordered(const WithholdingOrder& order, ByteView text) {
    auto masked = mask_entry(text);
    const bool fits =
        masked && leaf_hash(text) == order.subject && sha256(masked->text) == order.digest;
    return fits ? std::optional(std::move(*masked)) : std::nullopt;
}

void append_bundled(Bytes& bundle, const BundledEntry& entry) {
    append_entry(bundle, entry.text, long_entries_level);
    append_u64(bundle, entry.order_index);
    if (entry.order_index != 0) {
        append_entry(bundle, entry.order, long_entries_level);
    }
}

Result<std::vector<BundledEntry>> read_masked_bundle(ByteView bundle, LeafIndex first) {
    std::vector<BundledEntry> entries;
    while (!bundle.empty()) {
        const auto text = take_counted(bundle);
        if (!text || bundle.size() < sizeof(LeafIndex) || entries.size() == tile_entries) {
            return refuse(ErrorCode::bad_request, "not an entry bundle");
        }
        BundledEntry entry{.text = *text, .order_index = read_u64(bundle)};
        bundle.remove_prefix(sizeof(LeafIndex));
        if (entry.order_index == 0) {
            entry.hash = leaf_hash(entry.text);
        } else {
            entry.order = take_counted(bundle).value_or(ByteView());
            TRY_ASSIGN(entry.hash, hash_of_masked(entry, first + entries.size()));
        }
        entries.push_back(entry);
    }
    if (entries.empty()) {
        return refuse(ErrorCode::bad_request, "the bundle is empty");
    }
    return entries;
}

}  // namespace tanji::ledger
