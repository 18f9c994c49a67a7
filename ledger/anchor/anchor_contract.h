// Bindings for the smart contract TanjiAnchors2 (packs/anchor-contract): calldata in the Solidity
// ABI, storage layout, events and code hashes. It accepts a checkpoint's root with M-of-N
// signatures and a Merkle consistency proof. A hash chain over all anchors exposes an RPC node that
// omits one. The first contract, TanjiAnchors, wants no such proof, so it is only read and left.
// docs/formats.md, "Anchors on a chain", describes the bytes.

#pragma once

#include "ledger/anchor/evm_key.h"
#include "ledger/base/bytes.h"
#include "ledger/base/ids.h"
#include "ledger/base/json.h"
#include "ledger/base/result.h"

#include <array>
#include <cstdint>
#include <functional>
#include <map>
#include <optional>
#include <span>
#include <string_view>
#include <vector>

namespace tanji::ledger {

struct ContractLocation {
    std::uint64_t chain = 0;  // chain id
    ChainAddress contract;

    bool operator==(const ContractLocation&) const = default;
};

struct ContractAnchor {
    TreeSize size = 0;
    Hash root;
    Hash note;  // SHA-256 of the signed checkpoint

    bool operator==(const ContractAnchor&) const = default;
};

// Slots 0 to 5, events and signed bytes are the same in both.
enum class ContractKind : std::uint8_t {
    counts_leaves,  // TanjiAnchors: takes every root whose tree is larger than the last one
    proves_growth,  // TanjiAnchors2: also wants the proof that the tree continues the last one
};

// What the contract gets for a signed checkpoint. Refuses what is not one.
Result<ContractAnchor> contract_anchor_of(ByteView note);

// --- Signatures ----------------------------------------------------------------------------------

// Who may sign for the contract.
struct ContractSigners {
    std::vector<ChainAddress> signers;  // ascending, none twice, none zero
    std::uint16_t threshold = 0;        // 1 … the number of signers
};

// What the signers sign so that the contract accepts an anchor.
Hash anchor_digest(const ContractLocation& place, const ContractAnchor& anchor);
// What the present signers sign to be replaced. `signer_set` is the number of their set.
Hash signers_digest(
    const ContractLocation& place, std::uint32_t signer_set, const ContractSigners& next
);

// By the address of the signer.
using ChainSignatures = std::map<ChainAddress, ChainSignature>;

// --- Data of transactions ------------------------------------------------------------------------

// Makes a contract TanjiAnchors2 for a ledger. It continues `former`, if that is not zero. The
// transaction has no recipient.
Bytes creation_data(
    const Hash& ledger, const ContractSigners& signers, const ChainAddress& former = {}
);
// For TanjiAnchors2. `proof` is the consistency proof from the contract's newest anchor. The
// contract takes exactly as many signatures as its threshold says, so the others are left out.
// REQUIRES: at least `threshold` signatures. The same below.
Bytes proven_anchor_data(
    const ContractAnchor& anchor,
    const ChainSignatures& signatures,
    std::uint16_t threshold,
    std::span<const Hash> proof
);
Bytes replace_signers_data(
    const ContractSigners& next, const ChainSignatures& signatures, std::uint16_t threshold
);
// Makes a new contract continue where the former one stopped, after that one's signers have
// replaced themselves by it.
Bytes take_over_data();

// Why the contract refused, from the data that eth_call and eth_estimateGas give with the error.
// Empty if that is not an error of this contract.
std::string_view contract_refusal(ByteView revert_data);

// --- State ---------------------------------------------------------------------------------------

// Numbers of storage slots.
enum class ContractSlot : std::uint8_t {
    head = 0,
    root = 1,
    running = 2,
    note = 3,
    ledger = 4,
    former = 6,         // only of ContractKind::proves_growth: the contract before, or zero
    signers_block = 7,  // only there, too: the block with the newest event of its signers
};
Hash slot_key(ContractSlot slot);
inline constexpr std::array head_slots = {
    ContractSlot::head, ContractSlot::root, ContractSlot::running, ContractSlot::note
};
// Holds the number of the last set to which the signer belongs.
Hash signer_slot_key(const ChainAddress& signer);

// Reads an answer of eth_getStorageAt: "0x" and at most 32 bytes.
std::optional<Hash> read_storage_word(std::string_view text);

struct ContractHead {
    ContractAnchor anchor;      // the newest one; size 0 before the first
    Hash running;               // a hash over the ledger id and all anchors; zero before takeOver()
    std::uint64_t chain = 0;    // chain id
    std::uint64_t block = 0;    // where the newest anchor is
    std::uint32_t anchors = 0;  // how many were accepted
    std::uint32_t signer_set = 0;  // which set of signers is in force, from 1
    std::uint16_t threshold = 0;   // how many of them have to sign
};
// From the words of head_slots, all read at the same block.
ContractHead read_contract_head(std::span<const Hash, 4> words);

// The running hash after one more anchor. The first one follows the ledger id.
Hash next_running(const Hash& running, const ContractAnchor& anchor);

// --- Events --------------------------------------------------------------------------------------

// The first topic of the event of each accepted anchor. The second is the size, as 32 bytes.
Hash anchored_topic();

struct LocatedAnchor {
    ContractAnchor anchor;
    std::uint64_t block = 0;     // where it was accepted
    std::uint64_t previous = 0;  // block of the anchor before; 0: there is none
};
Result<LocatedAnchor> read_anchored_event(
    std::span<const Hash> topics, ByteView data, std::uint64_t block
);

// All anchors that the contract accepted after the first `known` ones, the oldest first. `running`
// is the contract's running hash after those, and `settled` its state in a final block. The result
// adds up to that state's running hash, so the chain's node cannot leave out or change an anchor.
// If there are more than `max`, only the newest one is returned.
inline constexpr std::uint32_t anchors_at_once = 256;
Result<std::vector<LocatedAnchor>> anchors_since(
    const ContractHead& settled,
    std::uint32_t known,
    const Hash& running,
    // the anchors that were accepted in a block, the oldest first
    const std::function<Result<std::vector<LocatedAnchor>>(std::uint64_t block)>& anchors_in,
    std::uint32_t max = anchors_at_once
);

// --- Code ----------------------------------------------------------------------------------------

// Keccak-256 of the code that runs. It is the same for every ledger and is part of every proof.
Hash contract_code_hash(ContractKind kind = ContractKind::counts_leaves);
// Nothing if the code is not one of ours.
std::optional<ContractKind> contract_kind_of(const Hash& code_hash);

// Who signs for a contract, as its events say. Its storage only answers whether one address signs.

// The first topic of the event of each new signer set. The second is the number of the set.
Hash signers_topic();

// The newest set in log entries of the contract, the oldest first. Nothing if there are none.
Result<std::optional<ContractSigners>> read_contract_signers(const JsonValue& result);

// The signers that leave a contract to its successor. A contract has no key, so that nothing can be
// added to the old one any more.
ContractSigners left_to(const ChainAddress& successor);
// The successor, if these signers have left the contract to one address.
std::optional<ChainAddress> successor_in(const ContractSigners& signers);

}  // namespace tanji::ledger
