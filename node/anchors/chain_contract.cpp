#include "node/anchors/chain_contract.h"

#include "api/client/outside.h"
#include "ledger/anchor/chain_reference.h"
#include "ledger/anchor/evm_encoding.h"
#include "ledger/anchor/evm_proof.h"
#include "node/anchors/anchor_source.h"

#include <algorithm>
#include <array>

namespace tanji::node {

using ledger::ContractKind;
using ledger::to_chain_quantity;

namespace {

constexpr std::size_t answer_bytes_max = 8 * 1024 * 1024;
constexpr TimeMs an_hour = 3'600'000;

}  // namespace

std::string first_contract_alarm(const ledger::ChainAddress& contract) {
    return fmt::format(
        "the contract {} is a TanjiAnchors, which would also accept another history, so nodes do "
        "not write to it. Move to a new one with `tanjid chain move --begin`",
        to_text(contract)
    );
}

ledger::EvmClient chain_node_at(const std::string& url) {
    const api::SplitUrl parts = api::split_url(url);
    const HttpTransport send = requests_to(parts.server, answer_bytes_max);
    return {
        api::without_logins(parts.server),
        [send, target = parts.target](std::string body) -> Result<ledger::EvmClient::Reply> {
            TRY_ASSIGN(auto reply, send(post_request(target, "application/json", std::move(body))));
            return ledger::EvmClient::Reply{.status = reply.status, .body = std::move(reply.body)};
        }
    };
}

// Asked again after each failure, because there may be several nodes behind one address.
Status RpcContract::check_deployment() {
    if (deployment_checked_) {
        return {};
    }
    TRY(parts_.chain.check_chain(parts_.place.chain));
    TRY_ASSIGN(
        auto ledger,
        parts_.chain.storage(
            parts_.place.contract, slot_key(ledger::ContractSlot::ledger), "latest"
        )
    );
    if (!ledger.is_zero() && ledger != parts_.ledger) {
        return refuse(
            ErrorCode::bad_request,
            "`chain.contract` is the contract of ledger {}, not of this one",
            ledger.hex()
        );
    }
    Status past = ledger.is_zero() ? Status() : read_past();
    deployment_checked_ = past && !ledger.is_zero();
    return past;
}

// What kind of contract this is, and which ones it continues. Only one kind says where its signers
// were set.
Status RpcContract::read_past() {
    constexpr std::size_t formers_max = 16;
    last_.kind = ContractKind::counts_leaves;
    formers_.clear();
    ledger::ChainAddress contract = parts_.place.contract;
    const auto read = [&](ledger::ContractSlot slot) {
        return parts_.chain.storage(contract, slot_key(slot), "latest");
    };
    while (formers_.size() < formers_max) {
        auto signers_block = read(ledger::ContractSlot::signers_block);
        if (!signers_block || signers_block->is_zero()) {
            return signers_block ? Status() : refusal(signers_block);
        }
        if (formers_.empty()) {
            last_.kind = ContractKind::proves_growth;
        }
        auto former = read(ledger::ContractSlot::former);
        if (!former || former->is_zero()) {
            return former ? Status() : refusal(former);
        }
        contract = *ledger::ChainAddress::from(former->view().substr(12));
        TRY_ASSIGN(auto head, parts_.chain.head(contract, "latest"));
        formers_.push_back({.contract = contract, .last_block = head.block});
    }
    return {};
}

// The contract that took the anchors of that block.
const ledger::ChainAddress& RpcContract::contract_at(std::uint64_t block) const {
    const ledger::ChainAddress* found = &parts_.place.contract;
    for (const Former& former : formers_) {
        if (block <= former.last_block) {
            found = &former.contract;
        }
    }
    return *found;
}

Result<ContractState> RpcContract::look(PollTarget purpose) {
    Status done = check_deployment();
    ContractState look = last_;
    ledger::ChainBlock newest;
    done = done ? fetch_blocks(look, newest) : done;
    done = done ? fetch_latest(look) : done;
    done = done ? fetch_finalized(look) : done;
    done = done && purpose == PollTarget::sending ? fetch_account(look, newest) : done;
    done = done ? check_contract_state(look) : done;
    if (!done) {
        // Nothing is taken for granted after a wrong answer, not even that the last poll was right.
        deployment_checked_ = false;
        first_word_ = {};
        proven_block_ = 0;
        last_.final_block = 0;
        return refusal(done);
    }
    last_ = look;
    return look;
}

Result<bool> RpcContract::has_changed() {
    auto word =
        parts_.chain.storage(parts_.place.contract, slot_key(ledger::ContractSlot::head), "latest");
    return word ? Result<bool>(*word != first_word_) : refusal(word);
}

Status RpcContract::fetch_blocks(ContractState& look, ledger::ChainBlock& newest) {
    TRY_ASSIGN(auto latest, parts_.chain.block("latest"));
    TRY_ASSIGN(auto last, parts_.chain.final_block(parts_.final_blocks, latest.number));
    newest = latest;
    look.block = newest.number;
    // Where blocks are final at once, a newer one can arrive between the two requests.
    look.final_block = std::min(last.number, newest.number);
    if (last.number > 0) {  // the first block of a chain may have any time
        // On Ethereum this grows and falls with each epoch, so a long time is forgotten slowly.
        const TimeMs behind = std::clamp<TimeMs>(newest.time - last.time, 0, an_hour);
        look.final_after = std::max(look.final_after - look.final_after / 16, behind);
    }
    return {};
}

// The first word changes with each anchor, so the others are read only then. Where nothing is
// proven, they are read once more when the anchor is final, because its block may have been
// replaced.
Status RpcContract::fetch_latest(ContractState& look) {
    const std::string here = to_chain_quantity(look.block);
    const auto read = [&](ledger::ContractSlot slot) {
        return parts_.chain.storage(parts_.place.contract, slot_key(slot), here);
    };
    std::array<Hash, ledger::head_slots.size()> words;
    TRY_ASSIGN(auto first, read(ledger::head_slots.front()));
    const bool proves = look.unproven.empty() && !confirmed_.is_zero();
    const bool is_settled =
        look.newest.running == confirmed_ || look.newest.block > look.final_block;
    const bool is_read = first == first_word_ && (proves || is_settled);
    if (is_read) {
        return {};
    }
    words.front() = first;
    for (std::size_t i = 1; i < words.size(); ++i) {
        TRY_ASSIGN(auto word, read(ledger::head_slots.at(i)));
        words.at(i) = word;
    }
    const bool is_new = first != first_word_;
    look.newest = ledger::read_contract_head(words);
    if (look.newest.anchors == 0) {
        look.time = 0;
    } else if (is_new) {
        TRY_ASSIGN(auto block, parts_.chain.block(to_chain_quantity(look.newest.block)));
        look.time = block.time;
    }
    first_word_ = first;
    return {};
}

// Where the newest anchor is final, the newest state is the final one. So nodes that have deleted
// the state of final blocks will do, too.
Status RpcContract::fetch_finalized(ContractState& look) {
    if (look.newest.anchors == 0 || look.newest.block <= look.final_block) {
        look.settled = look.newest;
        return confirm(look, look.newest.block);
    }
    if (look.settled.anchors + 1 == look.newest.anchors) {
        return {};  // nothing but the newest anchor is missing
    }
    auto head = parts_.chain.head(parts_.place.contract, to_chain_quantity(look.final_block));
    if (!head) {
        // An old state that is gone will not come back, but the anchors will be final soon.
        return head.error().code == ErrorCode::outcome_unknown ? refusal(head) : Status();
    }
    look.settled = *head;
    return confirm(look, look.final_block);
}

// What steers a transaction may be wrong, but what is compared with the ledger has to be proven.
// The proof is read only when there is a new anchor.
Status RpcContract::confirm(ContractState& look, std::uint64_t block) {
    const ledger::ContractHead& head = look.settled;
    if (head.anchors == 0 || head.running == confirmed_) {
        return {};
    }
    auto answers = state_in(block, head.block);
    if (answers && !(*answers)->refused.empty() && block != look.final_block) {
        // Many nodes delete the state of older blocks.
        answers = state_in(look.final_block, head.block);
    }
    TRY(answers);
    look.unproven = (*answers)->refused;
    if (look.unproven.empty()) {
        const auto proven = ledger::proven_contract_head((*answers)->block, (*answers)->proof);
        if (!proven || proven->running != head.running || proven->anchors != head.anchors ||
            proven->anchor != head.anchor) {
            return refuse(
                ErrorCode::outcome_unknown,
                "{} does not prove what it says of block {}{}{}",
                parts_.chain.host(),
                block,
                proven ? "" : ": ",
                proven ? "" : proven.error().detail
            );
        }
    }
    confirmed_ = head.running;
    return {};
}

// Remembers the last one, because an anchor is compared and then stored with the same proof.
Result<const ledger::StateProofResponse*> RpcContract::state_in(
    std::uint64_t block, std::uint64_t anchored_in
) {
    if (block != proven_block_) {
        TRY_ASSIGN(
            auto answers,
            parts_.chain.state_proof(contract_at(anchored_in), to_chain_quantity(block))
        );
        proof_ = std::move(answers);
        proven_block_ = block;
    }
    return &proof_;
}

Status RpcContract::fetch_account(ContractState& look, const ledger::ChainBlock& newest) {
    TRY_ASSIGN(auto nonce, parts_.chain.nonce(parts_.account, to_chain_quantity(look.block)));
    TRY_ASSIGN(auto price, parts_.chain.price(newest));
    if (nonce != look.nonce) {
        look.nonce = nonce;
        nonce_since_ = look.block;
    }
    if (nonce_since_ <= look.final_block) {
        look.settled_nonce = look.nonce;
    }
    look.price = price;
    return {};
}

Status RpcContract::check_contract_state(const ContractState& look) const {
    const std::string& host = parts_.chain.host();
    if (look.final_block < last_.final_block) {
        return refuse(
            ErrorCode::outcome_unknown,
            "{} calls block {} final, after block {}",
            host,
            look.final_block,
            last_.final_block
        );
    }
    if (look.newest.threshold == 0 || look.newest.chain != parts_.place.chain) {
        return refuse(
            ErrorCode::not_found,
            "there is no anchor contract at {} on chain {}. `tanjid chain deploy` makes one",
            to_text(parts_.place.contract),
            parts_.place.chain
        );
    }
    if (look.newest.running.is_zero()) {
        return refuse(
            ErrorCode::not_found,
            "the contract {0} has not taken over from the one before. `tanjid chain move {0}` goes "
            "on with that",
            to_text(parts_.place.contract)
        );
    }
    return {};
}

Result<std::optional<ledger::Anchor>> RpcContract::prove(
    std::uint64_t block, const std::string& source, const std::string& certificate
) {
    const std::uint64_t anchored_in = std::min(block, last_.settled.block);
    TRY_ASSIGN(auto answers, state_in(block, anchored_in));
    if (answers->refused.empty()) {
        return ledger::make_chain_anchor(source, certificate, answers->block, answers->proof);
    }
    if (last_.unproven.empty()) {
        return std::nullopt;  // a later anchor has a state proof, which covers these leaves too
    }
    const ledger::ContractLocation place{
        .chain = parts_.place.chain, .contract = contract_at(anchored_in)
    };
    auto reference = ledger::fetch_chain_reference(parts_.chain, place, anchored_in, certificate);
    if (reference && !*reference) {
        return refuse(
            ErrorCode::outcome_unknown,
            "{} does not show the anchor in block {}",
            parts_.chain.host(),
            anchored_in
        );
    }
    return reference;
}

Result<std::vector<LocatedAnchor>> RpcContract::anchors_in(std::uint64_t block) {
    return parts_.chain.anchors_in(contract_at(block), block);
}

Result<bool> RpcContract::is_signer(const ledger::ChainAddress& address, std::uint32_t signer_set) {
    TRY_ASSIGN(
        auto word, parts_.chain.storage(parts_.place.contract, signer_slot_key(address), "latest")
    );
    return read_u64(word.view().substr(24)) == signer_set;
}

std::optional<ledger::ChainAddress> RpcContract::successor() {
    return parts_.chain.successor(parts_.place.contract, last_.newest.block).value_or(std::nullopt);
}

Result<std::uint64_t> RpcContract::gas_for(ByteView data) {
    return parts_.chain.gas_for(parts_.account, parts_.place.contract, data);
}

Status RpcContract::send(ByteView transaction) {
    return parts_.chain.send(transaction);
}

}  // namespace tanji::node
