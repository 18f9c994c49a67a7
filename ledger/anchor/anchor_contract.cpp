#include "ledger/anchor/anchor_contract.h"

#include "ledger/anchor/evm_client.h"
#include "ledger/anchor/evm_encoding.h"
#include "ledger/base/crypto.h"
#include "ledger/base/json_fields.h"
#include "ledger/log/checkpoint.h"

#include <algorithm>
#include <cassert>
#include <utility>

// The compiled contracts, as they are in packs/anchor-contract.
namespace tanji::assets {

extern const std::string_view anchor_contract_runtime;
extern const std::string_view anchor_contract_2_creation;
extern const std::string_view anchor_contract_2_runtime;

}  // namespace tanji::assets

namespace tanji::ledger {
namespace {

constexpr std::size_t word_bytes = 32;
constexpr std::size_t selector_bytes = 4;

// --- The ABI of Solidity: words of 32 bytes ------------------------------------------------------

Bytes to_word(ByteView bytes) {
    return Bytes(word_bytes - bytes.size(), '\0').append(bytes);
}

Bytes to_word(std::uint64_t number) {
    Bytes bytes;
    append_u64(bytes, number);
    return to_word(ByteView(bytes));
}

// The last eight bytes of a word.
std::uint64_t number_in(const Hash& word) {
    return read_u64(word.view().substr(word_bytes - sizeof(std::uint64_t)));
}

Bytes selector(std::string_view signature) {
    return Bytes(keccak256(signature).view().substr(0, selector_bytes));
}

Bytes addresses_in_words(const std::vector<ChainAddress>& addresses) {
    Bytes words;
    for (const ChainAddress& address : addresses) {
        words += to_word(address.view());
    }
    return words;
}

// An array of addresses or signatures: a word with its length, then its content in whole words.
Bytes to_array(std::size_t length, ByteView words) {
    return to_word(length).append(words);
}

Bytes joined(const ChainSignatures& signatures, std::uint16_t threshold) {
    assert(signatures.size() >= threshold);
    Bytes all;
    for (const auto& [signer, signature] : signatures) {
        if (all.size() == threshold * ChainSignature::length) {
            break;
        }
        all += signature.view();
    }
    return all;
}

// The files are hexadecimal digits and a newline.
Bytes code_in(std::string_view file) {
    const auto code = from_hex(file.substr(0, file.find('\n')));
    assert(code.has_value());
    return *code;
}

// --- Signed bytes --------------------------------------------------------------------------------

Bytes begin_digest(std::string_view tag, const ContractLocation& place) {
    Bytes text(tag);
    append_u64(text, place.chain);
    return text.append(place.contract.view());
}

void append_anchor(Bytes& out, const ContractAnchor& anchor) {
    append_u64(out, anchor.size);
    out.append(anchor.root.view()).append(anchor.note.view());
}

constexpr std::size_t event_word_bytes = 32;
constexpr std::size_t event_signers_at =
    3 * event_word_bytes;  // after threshold, offset and number

// The event's data: the words threshold, 64 and number of signers, then a word for each of them.
std::optional<ContractSigners> read_signers_data(ByteView data) {
    if (data.size() < event_signers_at || data.size() % event_word_bytes != 0) {
        return std::nullopt;
    }
    const auto number = [&](std::size_t word) {
        return read_u64(data.substr((word + 1) * event_word_bytes - sizeof(std::uint64_t)));
    };
    const std::uint64_t count = (data.size() - event_signers_at) / event_word_bytes;
    if (number(2) != count || number(0) == 0 || number(0) > count || count > UINT16_MAX) {
        return std::nullopt;
    }
    ContractSigners signers{.signers = {}, .threshold = static_cast<std::uint16_t>(number(0))};
    for (std::size_t at = event_signers_at; at < data.size(); at += event_word_bytes) {
        constexpr std::size_t padding = event_word_bytes - ChainAddress::length;
        signers.signers.push_back(
            *ChainAddress::from(data.substr(at + padding, ChainAddress::length))
        );
    }
    return signers;
}

}  // namespace

Result<ContractAnchor> contract_anchor_of(ByteView note) {
    TRY_ASSIGN(auto checkpoint, checkpoint_in(note));
    return ContractAnchor{.size = checkpoint.size, .root = checkpoint.root, .note = sha256(note)};
}

Hash anchor_digest(const ContractLocation& place, const ContractAnchor& anchor) {
    Bytes text = begin_digest("tanji/anchor@v1\n", place);
    append_anchor(text, anchor);
    return keccak256(text);
}

Hash signers_digest(
    const ContractLocation& place, std::uint32_t signer_set, const ContractSigners& next
) {
    Bytes text = begin_digest("tanji/signers@v1\n", place);
    append_u32(text, signer_set);
    append_u16(text, next.threshold);
    return keccak256(text += addresses_in_words(next.signers));
}

Bytes creation_data(
    const Hash& ledger, const ContractSigners& signers, const ChainAddress& former
) {
    constexpr std::uint64_t array_at = 4 * word_bytes;
    return code_in(assets::anchor_contract_2_creation)
        .append(ledger.view())
        .append(to_word(array_at))
        .append(to_word(signers.threshold))
        .append(to_word(former.view()))
        .append(to_array(signers.signers.size(), addresses_in_words(signers.signers)));
}

Bytes proven_anchor_data(
    const ContractAnchor& anchor,
    const ChainSignatures& signatures,
    std::uint16_t threshold,
    std::span<const Hash> proof
) {
    constexpr std::uint64_t signatures_at = 5 * word_bytes;
    const Bytes signed_by = joined(signatures, threshold);
    const Bytes signatures_array = to_array(signed_by.size(), signed_by);
    Bytes hashes;
    for (const Hash& hash : proof) {
        hashes.append(hash.view());
    }
    return selector("anchor(uint64,bytes32,bytes32,bytes,bytes32[])")
        .append(to_word(anchor.size))
        .append(anchor.root.view())
        .append(anchor.note.view())
        .append(to_word(signatures_at))
        .append(to_word(signatures_at + signatures_array.size()))
        .append(signatures_array)
        .append(to_array(proof.size(), hashes));
}

Bytes replace_signers_data(
    const ContractSigners& next, const ChainSignatures& signatures, std::uint16_t threshold
) {
    constexpr std::uint64_t signers_at = 3 * word_bytes;
    const Bytes signers = to_array(next.signers.size(), addresses_in_words(next.signers));
    const Bytes signed_by = joined(signatures, threshold);
    return selector("replaceSigners(address[],uint16,bytes)")
        .append(to_word(signers_at))
        .append(to_word(next.threshold))
        .append(to_word(signers_at + signers.size()))
        .append(signers)
        .append(to_array(signed_by.size(), signed_by));
}

Bytes take_over_data() {
    return selector("takeOver()");
}

std::string_view contract_refusal(ByteView revert_data) {
    constexpr std::pair<std::string_view, std::string_view> known[] = {
        {"SizeNotLarger(uint64)", "the contract already has an anchor of this size or a larger one"
        },
        {"SignaturesNeeded(uint16)", "the contract wants another number of signatures"},
        {"NotASigner(address)", "a signature is not by one of the contract's signers"},
        {"SignersNotAscending(address)",
         "the signers are not in ascending order, or one is there twice"},
        {"ThresholdInvalid()",
         "the contract must want at least one signature, and at most one of each signer"},
        {"NotContinued(uint64)",
         "the proof does not lead from the contract's newest anchor to this one. Another anchor "
         "came "
         "first, or the contract holds another history"},
        {"FormerNotLeft()", "the signers of the former contract have not left it to this one"},
        {"FormerOfOtherLedger()", "the former contract is that of another ledger"},
        {"NothingToTakeOver()", "the contract has taken over already, or continues no other one"},
        {"NoSha256()", "this chain has no SHA-256, and the contract needs it"},
    };
    for (const auto& [error, message] : known) {
        if (revert_data.starts_with(selector(error))) {
            return message;
        }
    }
    return {};
}

Hash slot_key(ContractSlot slot) {
    return *Hash::from(to_word(static_cast<std::uint64_t>(slot)));
}

Hash signer_slot_key(const ChainAddress& signer) {
    constexpr std::uint64_t signers_slot = 5;  // a mapping, whose values lie at hashed keys
    return keccak256(to_word(signer.view()) + to_word(signers_slot));
}

std::optional<Hash> read_storage_word(std::string_view text) {
    const auto bytes = from_chain_hex(text);
    return bytes && bytes->size() <= word_bytes ? Hash::from(to_word(*bytes)) : std::nullopt;
}

ContractHead read_contract_head(std::span<const Hash, 4> words) {
    // threshold[2] ‖ signer set[4] ‖ anchors[4] ‖ block[6] ‖ chain id[8] ‖ size[8]
    const ByteView packed = words[0].view();
    return {
        .anchor = {.size = read_u64(packed.substr(24)), .root = words[1], .note = words[3]},
        .running = words[2],
        .chain = read_u64(packed.substr(16)),
        .block = read_u64(packed.substr(8)) & 0xffff'ffff'ffff,
        .anchors = read_u32(packed.substr(6)),
        .signer_set = read_u32(packed.substr(2)),
        .threshold = static_cast<std::uint16_t>(read_u32(packed) >> 16),
    };
}

Hash next_running(const Hash& running, const ContractAnchor& anchor) {
    Bytes text(running.view());
    append_anchor(text, anchor);
    return keccak256(text);
}

Hash anchored_topic() {
    return keccak256("Anchored(uint64,bytes32,bytes32,uint64)");
}

Result<LocatedAnchor> read_anchored_event(
    std::span<const Hash> topics, ByteView data, std::uint64_t block
) {
    if (topics.size() != 2 || topics[0] != anchored_topic() || data.size() != 3 * word_bytes) {
        return refuse(ErrorCode::bad_request, "the log entry is not that of an anchor");
    }
    const auto word = [&](std::size_t index) {
        return *Hash::from(data.substr(index * word_bytes, word_bytes));
    };
    return LocatedAnchor{
        .anchor = {.size = number_in(topics[1]), .root = word(0), .note = word(1)},
        .block = block,
        .previous = number_in(word(2)),
    };
}

Result<std::vector<LocatedAnchor>> anchors_since(
    const ContractHead& settled,
    std::uint32_t known,
    const Hash& running,
    const std::function<Result<std::vector<LocatedAnchor>>(std::uint64_t block)>& anchors_in,
    std::uint32_t max
) {
    const std::uint32_t wanted = settled.anchors - std::min(settled.anchors, known);
    if (wanted > max) {
        return std::vector{LocatedAnchor{.anchor = settled.anchor, .block = settled.block}};
    }
    std::vector<LocatedAnchor> found;  // the newest first
    for (std::uint64_t block = settled.block; found.size() < wanted;
         block = found.back().previous) {
        TRY_ASSIGN(auto here, anchors_in(block));
        if (here.empty()) {
            return refuse(
                ErrorCode::not_found, "the chain's node does not show the anchor in block {}", block
            );
        }
        found.insert(found.end(), here.rbegin(), here.rend());
    }
    found.resize(wanted);
    std::ranges::reverse(found);
    Hash sum = running;
    for (const LocatedAnchor& one : found) {
        sum = next_running(sum, one.anchor);
    }
    if (wanted > 0 && sum != settled.running) {
        return refuse(
            ErrorCode::bad_request,
            "the anchors that the chain's node shows do not add up to the contract's running hash"
        );
    }
    return found;
}

Hash contract_code_hash(ContractKind kind) {
    static const Hash counting = keccak256(code_in(assets::anchor_contract_runtime));
    static const Hash proving = keccak256(code_in(assets::anchor_contract_2_runtime));
    return kind == ContractKind::counts_leaves ? counting : proving;
}

std::optional<ContractKind> contract_kind_of(const Hash& code_hash) {
    for (const auto kind : {ContractKind::counts_leaves, ContractKind::proves_growth}) {
        if (code_hash == contract_code_hash(kind)) {
            return kind;
        }
    }
    return std::nullopt;
}

Hash signers_topic() {
    return keccak256("Signers(uint32,uint16,address[])");
}

Result<std::optional<ContractSigners>> read_contract_signers(const JsonValue& result) {
    const JsonValue::Array* entries = result.array();
    if (entries == nullptr) {
        return refuse(ErrorCode::bad_request, "the result is not a list of log entries");
    }
    if (entries->empty()) {
        return std::nullopt;
    }
    const JsonValue& newest = entries->back();
    const JsonValue::Array& topics = list_of(newest, "topics");
    const auto data = from_chain_hex(chain_text(newest, "data"));
    auto signers = data ? read_signers_data(*data) : std::nullopt;
    if (!signers || topics.size() != 2 || read_chain_word(topics.front()) != signers_topic()) {
        return refuse(ErrorCode::bad_request, "the log entry is not that of new signers");
    }
    return signers;
}

ContractSigners left_to(const ChainAddress& successor) {
    return {.signers = {successor}, .threshold = 1};
}

std::optional<ChainAddress> successor_in(const ContractSigners& signers) {
    return signers.signers.size() == 1 ? std::optional(signers.signers.front()) : std::nullopt;
}

}  // namespace tanji::ledger
