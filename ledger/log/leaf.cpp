#include "ledger/log/leaf.h"

#include "ledger/base/crypto.h"
#include "ledger/base/json_fields.h"
#include "ledger/log/batch.h"
#include "ledger/log/command.h"
#include "ledger/log/merkle.h"

#include <algorithm>
#include <array>

#include <fmt/format.h>

namespace tanji::ledger {
namespace {

// What the public part of sealed and system leaves may contain (docs/formats.md, "Grammar").

struct PublicShape {
    std::string_view type;
    std::vector<std::string_view> members;
    std::uint64_t version = 1;  // of the leaf
};

const std::vector<PublicShape>& sealed_shapes() {
    static const std::vector<PublicShape> shapes{
        {"account.open", {"account", "kind", "keys"}},
        {"activity.submit",
         {"provider",
          "scheme",
          "methodology",
          "methodology_digest",
          "factors",
          "factors_digest",
          "programme",
          "rank",
          "region",
          "period_start",
          "period_end",
          "count",
          "records_root",
          "evidence_count",
          "evidence_root",
          "corrects"},
         2},
        {"credit.assign", {"account", "to", "class", "amount", "purpose"}},
        {"credit.assign", {"to", "purpose"}, 2},
        {"credit.retire", {"account", "class", "amount", "purpose", "beneficiary", "commitment"}},
        {"credit.retire",
         {"account", "class", "amount", "purpose", "beneficiary", "commitment", "inventory"},
         2},
        {"redemption.reserve", {"account", "offer", "quantity", "points", "hold_s"}},
        {"redemption.confirm", {"redemption", "points", "voucher"}},
        {"redemption.release", {"redemption"}},
        {"redemption.refund", {"redemption", "points", "stock"}},
    };
    return shapes;
}

const std::vector<PublicShape>& system_shapes() {
    static const std::vector<PublicShape> shapes{
        {"ledger.genesis", {"ledger", "genesis"}},
        {"ledger.continues", {"ledger", "continues", "successor"}},
        {"redemption.expire", {"objects"}},
        {"activity.lapse", {"objects"}},
        {"points.mature", {"objects"}},
        {"points.expire", {"objects"}},
        {"membership.abandon", {"objects"}},
        {"proposal.expire", {"objects"}},
        {"backlog.book", {"objects"}, 3},
        {"membership.change", {"number", "phase", "voters", "old_voters", "learners", "decision"}},
    };
    return shapes;
}

bool is_name_in(std::string_view name, std::initializer_list<std::string_view> names) {
    return std::ranges::find(names, name) != names.end();
}

bool is_text_value(const JsonValue& value, const auto& fits) {
    return value.string() != nullptr && fits(*value.string());
}

bool is_hash_text(std::string_view text) {
    return Hash::from_hex(text).has_value();
}

bool is_account_text(std::string_view text) {
    return is_hash_text(text) || Account::parse(text).has_value();
}

bool is_id_text(std::string_view text) {
    const auto id = CommandId::from_hex(text);
    return id && !id->is_zero();
}

bool is_ids(const JsonValue& value) {
    return value.array() != nullptr && std::ranges::all_of(*value.array(), [](const auto& id) {
               return is_text_value(id, is_id_text);
           });
}

// Whether the value has the form that a member of `public` with this name must have.
bool fits_name(std::string_view name, const JsonValue& value) {
    if (is_name_in(name, {"account", "to"})) {
        return is_text_value(value, is_account_text);
    }
    if (is_name_in(name, {"keys", "quantity", "hold_s", "number"})) {
        return value.integer() != nullptr;
    }
    if (is_name_in(name, {"amount", "points"})) {
        return is_text_value(value, [](std::string_view text) { return parse_amount(text) > 0; });
    }
    if (is_name_in(name, {"kind", "purpose", "stock", "phase"})) {
        return is_text_value(value, is_word);
    }
    if (name == "class") {
        return is_text_value(value, is_class);
    }
    if (is_name_in(name, {"ledger", "continues", "voucher"})) {
        return is_text_value(value, is_hash_text);
    }
    if (name == "commitment") {
        return value.is_null() || is_text_value(value, is_hash_text);
    }
    if (name == "beneficiary") {
        return value.is_null() || is_text_value(value, is_plain_text);
    }
    if (name == "offer") {
        return is_text_value(value, is_plain_text);
    }
    if (is_name_in(name, {"redemption", "inventory"})) {
        return is_text_value(value, is_id_text);
    }
    if (name == "objects") {
        return is_ids(value);
    }
    if (is_name_in(name, {"genesis", "successor"})) {
        return value.string() != nullptr;  // the ledger id is the hash of these texts
    }
    if (is_name_in(name, {"voters", "old_voters", "learners"})) {
        return value.array() != nullptr;
    }
    return true;  // decision: written by ledger/governance
}

// The shape that the public part has, or null.
const PublicShape* shape_of(const Leaf& leaf) {
    const auto* members = leaf.public_part.object();
    const auto& shapes = leaf.leaf_class == LeafClass::system ? system_shapes() : sealed_shapes();
    const auto found = std::ranges::find_if(shapes, [&](const PublicShape& shape) {
        return shape.type == leaf.type && members != nullptr &&
               std::ranges::equal(*members, shape.members, {}, &JsonMember::name);
    });
    return found != shapes.end() ? &*found : nullptr;
}

// Whether the public part may be empty. From rules 2 on, that of redemptions is.
bool may_show_nothing(const Leaf& leaf) {
    return leaf.leaf_class == LeafClass::sealed &&
           (leaf.type.starts_with("redemption.") ||
            std::ranges::count(sealed_shapes(), leaf.type, &PublicShape::type) == 0);
}

// The first version of leaves that may show this. 1 for open leaves.
std::uint64_t public_version(const Leaf& leaf) {
    const PublicShape* shape = leaf.leaf_class == LeafClass::open ? nullptr : shape_of(leaf);
    return shape != nullptr ? shape->version : 1;
}

// Reports an error at /public if the leaf shows something else than leaves of its type.
void check_public(const Leaf& leaf, JsonErrors& errors) {
    if (leaf.leaf_class == LeafClass::system &&
        std::ranges::count(system_shapes(), leaf.type, &PublicShape::type) == 0) {
        errors.add("/type", "is not a known type of system leaf");
        return;
    }
    const auto* members = leaf.public_part.object();
    if (members != nullptr && members->empty() && may_show_nothing(leaf)) {
        return;
    }
    if (shape_of(leaf) == nullptr) {
        errors.add("/public", "has not the members of its type, in their order");
        return;
    }
    if (leaf.type == "activity.submit") {
        read_batch_header(leaf.public_part, "/public", errors, 2);
        return;
    }
    for (const JsonMember& member : *members) {
        if (!fits_name(member.name, member.value)) {
            errors.add("/public/" + member.name, "is not what this member holds");
        }
    }
}

constexpr std::array<std::string_view, 3> classes{"open", "sealed", "system"};
constexpr std::array<std::string_view, 2> outcomes{"applied", "refused"};
constexpr std::uint64_t leaf_version_newest = 3;

// --- Reading ---

std::optional<std::string> read_word_or_null(JsonReader& in, std::string_view name) {
    if (in.is_null(name)) {
        return std::nullopt;
    }
    std::string word = in.text(name, 64);
    if (!is_word(word)) {
        in.error(name, "is not a word");
    }
    return word;
}

// The text of an array element. Reports an error if it is not a string.
const std::string& text_of(const JsonValue& value, std::string_view name, JsonReader& in) {
    static const std::string none;
    if (value.string() == nullptr) {
        in.error(name, "has an element that is not a string");
        return none;
    }
    return *value.string();
}

void read_signers(JsonReader& in, Leaf& leaf, std::size_t min) {
    for (const JsonValue& element : in.elements("signers", min, signatures_max)) {
        const std::string& signer = text_of(element, "signers", in);
        const bool blinded = leaf.leaf_class == LeafClass::sealed && Hash::from_hex(signer);
        if (!blinded && !KeyId::from_hex(signer)) {
            in.error("signers", "has something that is not a key id");
        }
        leaf.signers.push_back(signer);
    }
}

void read_leaf_signatures(JsonReader& in, Leaf& leaf, std::size_t min) {
    for (const JsonValue& element : in.elements("signatures", min, signatures_max)) {
        const auto signature = Signature::from_base64(text_of(element, "signatures", in));
        if (!signature) {
            in.error("signatures", "has something that is not a signature");
        }
        leaf.signatures.push_back(signature.value_or(Signature{}));
    }
    if (leaf.signatures.size() != leaf.signers.size()) {
        in.error("signatures", "are not as many as the signers");
    }
}

void read_groups(JsonReader& in, Leaf& leaf) {
    const std::size_t count = leaf.signatures.size();
    bool has_place = false;
    for (const JsonValue& element : in.elements("groups", count, count)) {
        leaf.groups.push_back(read_group_path(element));
        if (!leaf.groups.back() && !element.is_null()) {
            in.error("groups", "has something that is not a place in a group");
        }
        has_place = has_place || !element.is_null();
    }
    if (!has_place) {
        in.error("groups", "has no place in a group");
    }
}

void read_public(JsonReader& in, Leaf& leaf) {
    const JsonValue* found = in.member("public");
    if (found != nullptr) {
        leaf.public_part = *found;
    }
}

void read_class(JsonReader& in, Leaf& leaf, std::size_t min_signers) {
    if (leaf.leaf_class == LeafClass::system) {
        read_public(in, leaf);
        check_public(leaf, in.errors());
        return;
    }
    leaf.id = in.id("id");
    leaf.digest = in.digest("digest");
    read_signers(in, leaf, min_signers);
    if (leaf.leaf_class == LeafClass::sealed) {
        read_public(in, leaf);
        check_public(leaf, in.errors());
        return;
    }
    leaf.payload = in.document("payload", leaf_bytes_max);
    read_leaf_signatures(in, leaf, min_signers);
}

void read_outcome(JsonReader& in, Leaf& leaf) {
    leaf.applied = in.word("outcome", outcomes) == 0;
    leaf.code = read_word_or_null(in, "code");
    leaf.reason = read_word_or_null(in, "reason");
    if (!in.is_null("index")) {
        leaf.index = in.integer("index", 0, json_integer_max);
    }
    if (const JsonValue* effects = in.member("effects"); effects != nullptr) {
        leaf.effects = read_effects(*effects, "/effects", in.errors());
    }
    if (leaf.applied ? leaf.code || leaf.reason || leaf.index : !leaf.code) {
        in.error("code", "stands in refusals, and nowhere else");
    }
    Effects allowed;
    allowed.conflicts = leaf.effects.conflicts;
    if (!leaf.applied && leaf.effects != allowed) {
        in.error("effects", "of a refusal can be conflicts only");
    }
}

// --- Writing ---

void write_or_null(JsonWriter& out, std::string_view name, const std::optional<std::string>& text) {
    out.name(name);
    text ? out.string(*text) : out.null();
}

void write_class(JsonWriter& out, const Leaf& leaf) {
    if (leaf.leaf_class != LeafClass::system) {
        out.member("id", leaf.id.hex()).member("digest", leaf.digest.hex());
        write_texts(out, "signers", leaf.signers);
    }
    if (leaf.leaf_class != LeafClass::open) {
        out.name("public").raw(to_canonical_text(leaf.public_part));
        return;
    }
    out.member("payload", leaf.payload);
    write_hashes(out, "signatures", leaf.signatures);
    if (!leaf.groups.empty()) {
        out.name("groups").open_array();
        for (const std::optional<GroupPath>& place : leaf.groups) {
            if (place) {
                write(out, *place);
            } else {
                out.null();
            }
        }
        out.close_array();
    }
}

std::unexpected<Error> bad_payload(std::string_view why) {
    return refuse_because(ErrorCode::bad_request, "payload", "{}", why);
}

Result<Leaf> read_leaf_with(ByteView text, std::size_t min_signers) {
    if (text.size() > long_leaf_bytes_max) {
        return refuse_because(ErrorCode::bad_request, "leaf", "a leaf over 1 MiB");
    }
    TRY_ASSIGN(auto value, parse_json(text, ErrorCode::bad_request));
    const JsonValue* version = value.find("leaf");
    if (version != nullptr && version->integer() != nullptr &&
        *version->integer() > leaf_version_newest) {
        return refuse_because(
            ErrorCode::bad_request,
            "leaf",
            "a leaf of version {}: install a release of Tanji that knows it",
            *version->integer()
        );
    }
    JsonErrors errors(ErrorCode::bad_request);
    JsonReader in(value, "", errors);
    Leaf leaf;
    in.integer("leaf", 1, leaf_version_newest);
    leaf.leaf_class = static_cast<LeafClass>(in.word("class", classes));
    leaf.block = in.integer("block", 0, json_integer_max);
    leaf.pos = in.integer("pos", 0, json_integer_max);
    leaf.time = in.time("time");
    leaf.type = in.text("type", 64);
    if (!is_command_type(leaf.type)) {
        in.error("type", "is not noun.verb");
    }
    read_class(in, leaf, min_signers);
    if (leaf.leaf_class == LeafClass::open && value.find("groups") != nullptr) {
        read_groups(in, leaf);
    }
    read_outcome(in, leaf);
    in.finish();
    if (errors.any()) {
        return errors.refusal();
    }
    if (to_text(leaf) != text) {
        return refuse_because(ErrorCode::bad_request, "leaf", "the leaf is not in canonical form");
    }
    return leaf;
}

}  // namespace

std::string_view name_of(LeafClass leaf_class) {
    return classes.at(static_cast<std::size_t>(leaf_class));
}

void put_envelope(Leaf& leaf, const Envelope& envelope) {
    leaf.payload = envelope.payload;
    const bool is_grouped = has_group(envelope.signatures);
    for (const EnvelopeSignature& signature : envelope.signatures) {
        leaf.signatures.push_back(signature.sig);
        if (is_grouped) {
            leaf.groups.push_back(signature.group);
        }
    }
}

std::uint64_t leaf_version(const Leaf& leaf) {
    if (!leaf.effects.figures.empty() || leaf.effects.replaced ||
        (leaf.effects.obligation && leaf.effects.obligation->is_rounded)) {
        return 3;
    }
    if (!leaf.groups.empty() || leaf.effects.accounts || leaf.effects.booked ||
        leaf.effects.inventory) {
        return 2;
    }
    return public_version(leaf);
}

std::string to_text(const Leaf& leaf) {
    JsonWriter out;
    out.open_object().member("leaf", leaf_version(leaf)).member("class", name_of(leaf.leaf_class));
    out.member("block", leaf.block).member("pos", leaf.pos);
    out.member("time", static_cast<std::uint64_t>(leaf.time)).member("type", leaf.type);
    write_class(out, leaf);
    out.member("outcome", outcomes.at(leaf.applied ? 0 : 1));
    write_or_null(out, "code", leaf.code);
    write_or_null(out, "reason", leaf.reason);
    write_number_or_null(out, "index", leaf.index);
    write(out.name("effects"), leaf.effects);
    out.close_object();
    return out.take();
}

Result<Leaf> read_leaf(ByteView text) {
    return read_leaf_with(text, 1);
}

Result<Leaf> read_simulated_leaf(ByteView text) {
    return read_leaf_with(text, 0);
}

Status check_payload(const Leaf& leaf, const Hash& ledger, const KnownKeys& keys) {
    if (leaf.leaf_class != LeafClass::open) {
        return {};
    }
    const Bytes message = dsse_message(command_payload_type, leaf.payload);
    if (!leaf.is_masked && sha256(message) != leaf.digest) {
        return bad_payload("the digest does not match the payload");
    }
    const auto command = read_command(leaf.payload);
    if (!command) {
        return bad_payload("the payload is not a command");
    }
    if (command->id != leaf.id || command->type != leaf.type) {
        return bad_payload("id or type does not match the payload");
    }
    if (command->ledger != ledger) {
        return bad_payload("the payload is for another ledger");
    }
    for (std::size_t i = 0; i < leaf.signers.size(); ++i) {
        const auto keyid = KeyId::from_hex(leaf.signers[i]);
        const auto key = keyid ? keys(*keyid) : std::nullopt;
        if (!key || leaf.is_masked) {
            continue;
        }
        const bool is_grouped = !leaf.groups.empty() && leaf.groups.at(i);
        const Bytes signed_message =
            is_grouped ? group_signed_bytes(leaf.payload, *leaf.groups[i]) : message;
        if (!verify(*key, signed_message, leaf.signatures.at(i))) {
            return bad_payload("the signature of " + leaf.signers[i] + " is not good");
        }
    }
    return {};
}

}  // namespace tanji::ledger
