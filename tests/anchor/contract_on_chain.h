#pragma once

#include "ledger/anchor/anchor_contract.h"
#include "ledger/anchor/evm_encoding.h"
#include "ledger/base/crypto.h"
#include "tests/anchor/large_tree.h"
#include "tests/anchor/local_chain.h"
#include "tests/proof/sample_log.h"
#include "tests/support/folders.h"

#include <algorithm>
#include <fstream>
#include <iostream>
#include <ranges>

#include <fmt/format.h>
#include <gtest/gtest.h>

// The contracts on a real chain, which tests/end_to_end/anchor_contract.sh starts.
namespace tanji::ledger::chain_test {

// What contract_refusal() says.
inline constexpr std::string_view size_not_larger = "already has an anchor of this size";
inline constexpr std::string_view signatures_needed = "wants another number of signatures";
inline constexpr std::string_view not_a_signer = "not by one of the contract's signers";
inline constexpr std::string_view signers_not_ascending = "not in ascending order";
inline constexpr std::string_view threshold_invalid = "must want at least one signature";
inline constexpr std::string_view not_continued = "does not lead from the contract's newest anchor";
inline constexpr std::string_view former_not_left = "have not left it to this one";

inline Bytes abi_word(std::uint64_t number) {
    Bytes bytes(24, '\0');
    append_u64(bytes, number);
    return bytes;
}

// Data that adds an anchor to a contract TanjiAnchors, which Tanji itself only reads.
inline Bytes old_anchor_data(
    const ContractAnchor& anchor, const ChainSignatures& signatures, std::uint16_t threshold
) {
    Bytes data(keccak256("anchor(uint64,bytes32,bytes32,bytes)").view().substr(0, 4));
    data.append(abi_word(anchor.size)).append(anchor.root.view()).append(anchor.note.view());
    data.append(abi_word(128)).append(abi_word(threshold * ChainSignature::length));
    for (const auto& [signer, signature] : signatures | std::views::take(threshold)) {
        data += signature.view();
    }
    return data;
}

// Data that makes a contract TanjiAnchors. Tanji itself makes only TanjiAnchors2.
inline Bytes old_creation_data(const Hash& ledger, const ContractSigners& signers) {
    std::ifstream file(std::string(tests::data_folder) + "/chain/TanjiAnchors.bin");
    std::string code;
    file >> code;
    Bytes data = from_hex(code).value();
    data.append(ledger.view()).append(abi_word(96)).append(abi_word(signers.threshold));
    data += abi_word(signers.signers.size());
    for (const ChainAddress& signer : signers.signers) {
        data.append(12, '\0').append(signer.view());
    }
    return data;
}

inline std::map<LeafIndex, Hash> leaves_of(const sample::Log& log) {
    std::map<LeafIndex, Hash> leaves;
    for (const Hash& leaf : log.leaf_hashes()) {
        leaves.emplace(leaves.size(), leaf);
    }
    return leaves;
}

// A ledger with five members, of whom three have to sign.
class ContractTest : public testing::Test {
protected:
    void SetUp() override {
        chain_ = LocalChain::open();
        if (!chain_) {
            GTEST_SKIP() << "tests/end_to_end/anchor_contract.sh runs this test";
        }
        for (int i = 0; i < 5; ++i) {
            members_.push_back(ChainKey::generate());
        }
        std::ranges::sort(members_, {}, &ChainKey::address);
        place_.chain = from_chain_quantity(chain_->text("eth_chainId", "[]")).value();
    }

    // The tests go on with this contract.
    void deploy(ContractKind kind, const ChainAddress& former = {}) {
        kind_ = kind;
        const ContractSigners signers{addresses(), 3};
        const JsonValue receipt = chain_->send(
            {},
            kind == ContractKind::counts_leaves ? old_creation_data(ledger_, signers)
                                                : creation_data(ledger_, signers, former)
        );
        EXPECT_EQ(text_in(receipt, "status"), "0x1");
        place_.contract = parse_chain_address(text_in(receipt, "contractAddress")).value();
    }

    std::vector<ChainAddress> addresses() const {
        std::vector<ChainAddress> all;
        for (const ChainKey& member : members_) {
            all.push_back(member.address());
        }
        return all;
    }

    ChainSignatures sign(const Hash& digest, std::initializer_list<std::size_t> who) const {
        ChainSignatures signatures;
        for (const std::size_t i : who) {
            signatures.emplace(members_.at(i).address(), members_.at(i).sign(digest));
        }
        return signatures;
    }

    static ContractAnchor anchor_in(const LargeTree& tree, TreeSize size) {
        return {.size = size, .root = tree.root(size), .note = sha256(std::to_string(size))};
    }
    ContractAnchor anchor_of_size(TreeSize size) const { return anchor_in(tree_, size); }

    // With the proof that the contract wants now, if it wants one.
    Bytes data_of(
        const ContractAnchor& anchor, const ChainSignatures& signatures, std::uint16_t threshold
    ) {
        if (kind_ == ContractKind::counts_leaves) {
            return old_anchor_data(anchor, signatures, threshold);
        }
        const TreeSize from = std::min(head().anchor.size, anchor.size);
        return proven_anchor_data(anchor, signatures, threshold, tree_.proof(from, anchor.size));
    }
    Bytes signed_data_of(const ContractAnchor& anchor) {
        return data_of(anchor, sign(anchor_digest(place_, anchor), {4, 0, 2}), 3);
    }
    JsonValue send_anchor(const ContractAnchor& anchor) {
        return chain_->send(place_.contract, signed_data_of(anchor));
    }

    // Why the contract would refuse this transaction.
    std::string refusal_of_call(const Bytes& data) {
        const std::string refusal = verdict_of(data);
        EXPECT_NE(refusal, accepted);
        return refusal;
    }
    static constexpr std::string_view accepted = "accepted";
    std::string verdict_of(const Bytes& data) {
        const JsonValue reply = chain_->ask(
            "eth_call",
            fmt::format(
                R"([{{"to":"{}","data":"{}"}},"latest"])",
                to_text(place_.contract),
                to_chain_hex(data)
            )
        );
        const JsonValue* error = reply.find("error");
        return std::string(
            error == nullptr ? accepted
                             : contract_refusal(from_chain_hex(text_in(*error, "data")).value())
        );
    }

    Hash stored(const Hash& key) {
        return read_storage_word(chain_->text(
                                     "eth_getStorageAt",
                                     fmt::format(
                                         R"(["{}","{}","latest"])",
                                         to_text(place_.contract),
                                         to_chain_hex(key.view())
                                     )
                                 ))
            .value();
    }

    ContractHead head() {
        const std::array words = {
            stored(slot_key(ContractSlot::head)),
            stored(slot_key(ContractSlot::root)),
            stored(slot_key(ContractSlot::running)),
            stored(slot_key(ContractSlot::note)),
        };
        return read_contract_head(words);
    }

    static std::uint64_t gas_of(const JsonValue& receipt) {
        EXPECT_EQ(text_in(receipt, "status"), "0x1");
        return from_chain_quantity(text_in(receipt, "gasUsed")).value();
    }

    const sample::Log log_;
    const LargeTree tree_{leaves_of(log_)};  // the log goes on after its leaves
    const Hash ledger_ = sha256("a genesis file");
    std::optional<LocalChain> chain_;
    std::vector<ChainKey> members_;  // ascending by address
    ContractLocation place_;
    ContractKind kind_ = ContractKind::counts_leaves;
};

}  // namespace tanji::ledger::chain_test
