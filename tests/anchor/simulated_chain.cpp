#include "tests/anchor/simulated_chain.h"

#include "ledger/anchor/evm_encoding.h"
#include "ledger/anchor/evm_key.h"
#include "ledger/log/merkle.h"

#include <algorithm>

#include <gtest/gtest.h>

namespace tanji::node::test {

using ledger::ContractAnchor;

SimulatedChain::SimulatedChain(
    ledger::ContractLocation place, const Hash& ledger, std::uint16_t threshold
)
    : place_(place) {
    Block first;
    first.head.running = ledger;
    first.head.chain = place.chain;
    first.head.signer_set = 1;
    first.head.threshold = threshold;
    blocks_.push_back(first);
}

void SimulatedChain::append(Block& block, const ContractAnchor& anchor) const {
    const std::uint64_t number = blocks_.size();
    block.anchors.push_back({.anchor = anchor, .block = number, .previous = block.head.block});
    block.head.anchor = anchor;
    block.head.running = next_running(block.head.running, anchor);
    block.head.block = number;
    ++block.head.anchors;
}

bool SimulatedChain::accepts(const ledger::ContractHead& head, const Transaction& transaction)
    const {
    constexpr std::size_t length = ledger::ChainSignature::length;
    const Hash digest = anchor_digest(place_, transaction.anchor);
    bool good = transaction.signatures.size() == length * head.threshold;
    ledger::ChainAddress last;
    for (std::size_t at = 0; good && at < transaction.signatures.size(); at += length) {
        const auto signature =
            ledger::ChainSignature::from(transaction.signatures.substr(at, length));
        const auto signer = signer_of(digest, *signature);
        good = signer && last < *signer && std::ranges::count(signers_, *signer) == 1;
        last = signer.value_or(last);
    }
    return good && transaction.anchor.size > head.anchor.size && is_grown(head, transaction);
}

bool SimulatedChain::is_grown(const ledger::ContractHead& head, const Transaction& transaction)
    const {
    const Hash& root = head.anchors == 0 ? ledger::empty_root() : head.anchor.root;
    return ledger::verify_consistency(
               head.anchor.size,
               transaction.anchor.size,
               root,
               transaction.anchor.root,
               transaction.proof
    )
        .has_value();
}

void SimulatedChain::execute(Block& block, const Account& account, const Transaction& transaction) {
    block.nonces[account.first] = account.second + 1;
    block.transactions.emplace(account, transaction);
    highest_fee_ = std::max(highest_fee_, transaction.max_fee);
    if (accepts(block.head, transaction)) {
        append(block, transaction.anchor);
    } else {
        ++reverted_;
    }
}

void SimulatedChain::mine() {
    Block block = blocks_.back();
    block.time = now;
    block.anchors.clear();
    block.transactions.clear();
    for (const auto& [account, transaction] : pool_) {
        const bool pays = has_free_gas || transaction.max_fee >= base_fee;
        if (pays && !is_congested && account.second == block.nonces[account.first]) {
            execute(block, account, transaction);
        }
    }
    blocks_.push_back(block);
    std::erase_if(pool_, [&](const auto& entry) {
        return entry.first.second < block.nonces[entry.first.first];
    });
}

void SimulatedChain::reorganise(std::size_t depth, bool loses_transactions) {
    depth = std::min(depth, blocks_.size() - 1);
    for (std::size_t i = 0; i < depth; ++i) {
        if (!loses_transactions) {
            pool_.insert(blocks_.back().transactions.begin(), blocks_.back().transactions.end());
        }
        blocks_.pop_back();
    }
    const auto waiting = std::exchange(pool_, {});
    for (std::size_t i = 0; i < depth; ++i) {
        mine();
    }
    pool_ = waiting;
}

void SimulatedChain::accept(const ContractAnchor& anchor) {
    mine();
    accept_in_same_block(anchor);
}

void SimulatedChain::accept_in_same_block(const ContractAnchor& anchor) {
    append(blocks_.back(), anchor);
    // append() counts the next block
    blocks_.back().head.block = newest();
    blocks_.back().anchors.back().block = newest();
}

std::vector<LocatedAnchor> SimulatedChain::anchors() const {
    std::vector<LocatedAnchor> all;
    for (const Block& block : blocks_) {
        all.insert(all.end(), block.anchors.begin(), block.anchors.end());
    }
    return all;
}

void SimulatedChain::leave_to(const ledger::ChainAddress& successor) {
    signers_.clear();
    successor_ = successor;
    ++blocks_.back().head.signer_set;
    blocks_.back().head.threshold = 1;
}

// Reads a transaction of type 2 that calls anchor(size, root, note, signatures, proof).
Status SimulatedChain::take(const ledger::ChainAddress& from, ByteView raw) {
    const auto fields = ledger::read_rlp_list(raw.substr(1), 12);
    if (raw.front() != 2 || !fields || fields->size() != 12) {
        return refuse(ErrorCode::bad_request, "the transaction is malformed");
    }
    const ByteView data = fields->at(7).payload;
    const auto word = [&](std::size_t index) { return data.substr(4 + 32 * index, 32); };
    // An array is a number and its content, and stands where its word says.
    const auto array = [&](std::size_t index, std::size_t width) {
        const std::uint64_t at = 4 + read_u64(word(index).substr(24));
        return data.substr(at + 32, width * read_u64(data.substr(at + 24)));
    };
    Transaction transaction{
        .max_fee = *fields->at(3).number(),
        .tip = *fields->at(2).number(),
        .anchor =
            {.size = read_u64(word(0).substr(24)),
             .root = *Hash::from(word(1)),
             .note = *Hash::from(word(2))},
        .signatures = Bytes(array(3, 1)),
        .proof = {},
    };
    for (ByteView rest = array(4, 32); !rest.empty(); rest.remove_prefix(32)) {
        transaction.proof.push_back(*Hash::from(rest.substr(0, 32)));
    }
    const Account account(from, *fields->at(1).number());
    if (account.second < blocks_.back().nonces[from]) {
        return refuse(ErrorCode::bad_request, "nonce too low");
    }
    if (has_free_gas && transaction.max_fee > 0) {
        return refuse(ErrorCode::bad_request, "insufficient funds");
    }
    const auto waiting = pool_.find(account);
    if (waiting != pool_.end() && (waiting->second.anchor != transaction.anchor ||
                                   waiting->second.proof != transaction.proof)) {
        const auto is_raised = [](std::uint64_t before, std::uint64_t after) {
            return after > before && after >= before + before / 10;
        };
        if (!is_raised(waiting->second.max_fee, transaction.max_fee) ||
            !is_raised(waiting->second.tip, transaction.tip)) {
            return refuse(ErrorCode::bad_request, "replacement transaction underpriced");
        }
    }
    pool_[account] = transaction;
    return {};
}

// The door of one account to the chain.
class SimulatedNode : public ChainContract {
public:
    SimulatedNode(SimulatedChain& chain, ledger::ChainAddress account, ChainFaults& faults)
        : chain_(chain),
          account_(account),
          faults_(faults) {}

    Result<bool> has_changed() override {
        if (Status called = call(); !called) {
            return refusal(called);
        }
        return chain_.head().anchors != seen_.anchors || chain_.head().anchor != seen_.anchor;
    }
    Result<ContractState> look(PollTarget) override {
        if (Status called = call(); !called) {
            return refusal(called);
        }
        seen_ = chain_.head();
        SimulatedChain::Block& newest = chain_.blocks_.back();
        SimulatedChain::Block& last = chain_.blocks_.at(chain_.final_block());
        ContractState look{
            .kind = chain_.kind,
            .block = chain_.newest(),
            .newest = newest.head,
            .time = newest.head.anchors == 0 ? 0 : chain_.blocks_.at(newest.head.block).time,
            .final_after = last.time == 0 ? 0 : newest.time - last.time,
            .final_block = chain_.final_block(),
            .settled = last.head,
            .unproven = {},
            .nonce = newest.nonces[account_],
            .settled_nonce = last.nonces[account_],
            .price = {.base = chain_.base_fee, .tip = 1'000'000'000, .legacy = false},
        };
        if (chain_.has_free_gas) {
            look.price = {};
        }
        if (faults_.lies) {
            // What is proven stays as it is. Now and then, everything seems to be mined, or
            // nothing.
            const bool more = chain_.now / 1'000 % 2 == 0;
            look.nonce = more ? look.nonce + 1 : last.nonces[account_];
            look.settled_nonce = look.nonce;
            look.newest = more ? look.newest : last.head;
        }
        return look;
    }
    Result<std::vector<LocatedAnchor>> anchors_in(std::uint64_t block) override {
        if (Status called = call(); !called) {
            return refusal(called);
        }
        return faults_.lies ? std::vector<LocatedAnchor>() : chain_.blocks_.at(block).anchors;
    }
    Result<std::optional<ledger::Anchor>> prove(
        std::uint64_t block, const std::string& source, const std::string& certificate
    ) override {
        if (Status called = call(); !called) {
            return refusal(called);
        }
        if (chain_.blocks_.at(block).head.anchor != *ledger::contract_anchor_of(certificate)) {
            return refuse(ErrorCode::not_found, "that block has another anchor");
        }
        return ledger::Anchor{
            .kind = ledger::AnchorKind::chain,
            .source = source,
            .note = certificate,
            .time = chain_.blocks_.at(block).time,
            .proof = "proof",
        };
    }
    Result<bool> is_signer(const ledger::ChainAddress& address, std::uint32_t) override {
        return std::ranges::count(chain_.signers_, address) == 1;
    }
    std::optional<ledger::ChainAddress> successor() override {
        return faults_.searches ? chain_.successor_ : std::nullopt;
    }
    Result<std::uint64_t> gas_for(ByteView) override { return 60'000; }
    Status send(ByteView transaction) override {
        if (Status called = call(); !called) {
            return called;
        }
        const Status taken = chain_.take(account_, transaction);
        if (faults_.calls_left == 0) {
            throw Killed();  // sent, but the caller never learns of it
        }
        return taken;
    }

private:
    Status call() {
        if (faults_.calls_left > 0) {
            --faults_.calls_left;
        } else if (faults_.calls_left == 0) {
            throw Killed();
        }
        ++calls_;
        if (faults_.silent) {
            return refuse(ErrorCode::outcome_unknown, "there was no answer in time");
        }
        if (faults_.garbled && calls_ % 2 == 0) {
            return refuse(ErrorCode::outcome_unknown, "the answer is not JSON");
        }
        return {};
    }

    SimulatedChain& chain_;
    ledger::ChainAddress account_;
    ChainFaults& faults_;
    std::uint64_t calls_ = 0;
    ledger::ContractHead seen_;
};

std::unique_ptr<ChainContract> SimulatedChain::node(
    const ledger::ChainAddress& account, ChainFaults& faults
) {
    return std::make_unique<SimulatedNode>(*this, account, faults);
}

}  // namespace tanji::node::test
