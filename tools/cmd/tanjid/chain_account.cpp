#include "tools/cmd/tanjid/chain_account.h"

#include "ledger/anchor/evm_encoding.h"
#include "ledger/governance/successor.h"
#include "ledger/log/checkpoint.h"
#include "node/anchors/chain_contract.h"
#include "node/anchors/chain_files.h"
#include "node/anchors/chain_submitter.h"
#include "node/base/file.h"

#include <algorithm>
#include <chrono>
#include <iostream>
#include <thread>
#include <utility>

#include <fmt/format.h>

namespace tanji::node {
namespace {

// Some nodes of a chain know a transaction's receipt later than the transaction.
constexpr int late_receipt_s = 60;

// The running node sends anchors from the same account. This comes after those that still wait for
// a block.
Result<std::uint64_t> next_nonce(ledger::EvmClient& chain, const ledger::ChainAddress& account) {
    const auto pending = chain.nonce(account, "pending");
    return pending ? pending : chain.nonce(account, "latest");
}

Result<SentTransaction> send_with_nonce(
    ledger::EvmClient& chain,
    const ChainSettings& settings,
    const ledger::ChainKey& key,
    const std::optional<ledger::ChainAddress>& to,
    const Bytes& data,
    std::uint64_t nonce
) {
    const auto newest = chain.block("latest");
    const auto price = newest ? chain.price(*newest) : std::unexpected(newest.error());
    TRY_ASSIGN(
        const auto gas,
        price ? chain.gas_for(key.address(), to, data) : std::unexpected(price.error())
    );
    const auto fee = fee_for(*price, {}, pace_of(settings).fee_max);
    if (!fee) {
        return refuse(
            ErrorCode::overloaded,
            "a transaction costs more than the {} gwei per gas that `chain.max_fee_gwei` allows",
            settings.max_fee_gwei
        );
    }
    const Bytes transaction = sign_transaction(
        {.chain = static_cast<std::uint64_t>(settings.id),
         .nonce = nonce,
         .gas_limit = gas + gas / 4,
         .max_fee = fee->max,
         .priority_fee = fee->tip,
         .to = to,
         .value = 0,
         .data = data},
        key
    );
    TRY(chain.send(transaction));
    return SentTransaction{.hash = ledger::keccak256(transaction), .nonce = nonce};
}

// Where the contract is. Nothing if no block has it yet.
Result<std::optional<ledger::ChainAddress>> find_contract(
    ledger::EvmClient& chain, const Hash& transaction, const ledger::ChainAddress& usual
) {
    const auto made = chain.contract_created_by(transaction);
    if (!made && made.error().code == ErrorCode::not_found) {
        return std::unexpected(made.error());
    }
    // A chain without receipts may still have it at the usual address.
    const ledger::ChainAddress address = made && *made ? **made : usual;
    const auto head = chain.head(address, "latest");
    return head && head->threshold != 0 ? std::optional(address) : std::nullopt;
}

}  // namespace

Result<ledger::ContractSigners> read_signers(
    const std::vector<std::string>& addresses, std::uint16_t threshold
) {
    ledger::ContractSigners signers;
    for (const std::string& text : addresses) {
        TRY_ASSIGN(const auto address, ledger::parse_chain_address(text));
        signers.signers.push_back(address);
    }
    std::ranges::sort(signers.signers);
    if (std::ranges::adjacent_find(signers.signers) != signers.signers.end()) {
        return refuse(ErrorCode::bad_request, "a signer is named twice");
    }
    const std::size_t count = signers.signers.size();
    signers.threshold =
        threshold != 0 ? threshold : static_cast<std::uint16_t>(ledger::cosign_quorum(count));
    if (signers.threshold > count) {
        return refuse(
            ErrorCode::bad_request, "{} signers cannot give {} signatures", count, signers.threshold
        );
    }
    return signers;
}

ChainAccount::ChainAccount(
    ChainSettings settings,
    std::string data_dir,
    const Hash& ledger,
    ledger::ChainKey key,
    ledger::EvmClient chain
)
    : settings_(std::move(settings)),
      data_dir_(std::move(data_dir)),
      ledger_(ledger),
      key_(std::move(key)),
      chain_(std::move(chain)) {}

std::expected<ChainAccount, int> ChainAccount::open(const ConfigSelection& choice) {
    TRY_ASSIGN(const auto loaded, configured(choice));
    const ChainSettings& settings = loaded.config.chain;
    const auto ledger = read_ledger_id(loaded.config.node.genesis);
    const auto key = read_chain_key(settings.key);
    if (!ledger || !key) {
        return std::unexpected(
            log_message(exit_configuration, (ledger ? key.error() : ledger.error()).detail)
        );
    }
    auto chain = open_chain(settings);
    if (!chain) {
        return std::unexpected(print_chain_error(chain.error()));
    }
    return ChainAccount(settings, loaded.config.node.data_dir, *ledger, *key, std::move(*chain));
}

Result<ledger::ContractLocation> ChainAccount::contract() const {
    if (settings_.contract.empty()) {
        return refuse(
            ErrorCode::bad_request,
            "`chain.contract` is not set. `tanjid chain deploy` makes the ledger's first contract"
        );
    }
    const auto address = ledger::parse_chain_address(settings_.contract);
    if (!address) {
        return refuse(ErrorCode::bad_request, "`chain.contract`: {}", address.error().detail);
    }
    return ledger::ContractLocation{
        .chain = static_cast<std::uint64_t>(settings_.id), .contract = *address
    };
}

std::string ChainAccount::contradiction(const ledger::ContractLocation& place) const {
    const auto memory = load_chain_journal(chain_journal_file(data_dir_, place));
    return memory ? memory->contradicts : "";
}

Result<ledger::ContractKind> ChainAccount::kind_of(const ledger::ChainAddress& contract) {
    TRY_ASSIGN(const auto code, chain_.code_hash(contract));
    const auto kind = ledger::contract_kind_of(code);
    return kind ? Result<ledger::ContractKind>(*kind)
                : refuse(
                      ErrorCode::not_found,
                      "there is no contract of Tanji at {} on chain {}",
                      to_text(contract),
                      settings_.id
                  );
}

Status ChainAccount::call(
    const ledger::ChainAddress& contract,
    const Bytes& data,
    std::int64_t wait_s,
    const std::function<bool(const ledger::ContractHead& head)>& done
) {
    auto sent = send_transaction(chain_, settings_, key_, contract, data);
    for (std::int64_t second = 0; second <= wait_s; ++second) {
        TRY(sent);
        const bool has_passed = has_nonce_passed(chain_, key_.address(), *sent);
        const auto head = chain_.head(contract, "latest");
        if (head && done(*head)) {
            return {};
        }
        if (head && has_passed) {  // an anchor of the running node took its place
            sent = send_transaction(chain_, settings_, key_, contract, data);
        }
        std::this_thread::sleep_for(std::chrono::seconds(1));
    }
    return refuse(
        ErrorCode::outcome_unknown,
        "the transaction was sent, but no block has it yet. Run the command again later"
    );
}

constexpr int exit_chain_silent = 5;

int print_chain_error(const Error& error) {
    return log_message(
        error.code == ErrorCode::outcome_unknown ? exit_chain_silent : exit_refused, error.detail
    );
}

Result<ledger::EvmClient> open_chain(const ChainSettings& settings) {
    if (settings.url.empty() || settings.id == 0) {
        return refuse(
            ErrorCode::bad_request,
            "set `chain.url` and `chain.id` in node.toml first: the JSON-RPC address of a node of "
            "the chain, and the chain's id"
        );
    }
    ledger::EvmClient chain = chain_node_at(settings.url);
    Status checked = chain.check_chain(static_cast<std::uint64_t>(settings.id));
    return checked ? Result<ledger::EvmClient>(std::move(chain)) : refusal(checked);
}

Result<Hash> read_ledger_id(const std::string& genesis_file) {
    const auto text = read_file(genesis_file, ledger::successor_bytes_max);
    if (!text || !*text) {
        return refuse(ErrorCode::not_found, "cannot read the genesis file {}", genesis_file);
    }
    const auto genesis = ledger::read_genesis(**text);
    if (!genesis) {
        return refuse(ErrorCode::bad_request, "{}: {}", genesis_file, genesis.error().detail);
    }
    return genesis->ledger;
}

Result<SentTransaction> send_transaction(
    ledger::EvmClient& chain,
    const ChainSettings& settings,
    const ledger::ChainKey& key,
    const std::optional<ledger::ChainAddress>& to,
    const Bytes& data
) {
    constexpr int max_attempts = 5;
    for (int tried = 1;; ++tried) {
        const auto nonce = next_nonce(chain, key.address());
        TRY(nonce);
        auto sent = send_with_nonce(chain, settings, key, to, data, *nonce);
        // The running node can send an anchor with this nonce at the same time.
        const auto now = sent ? nonce : next_nonce(chain, key.address());
        if (sent || !now || *now == *nonce || tried == max_attempts) {
            return sent;
        }
    }
}

bool has_nonce_passed(
    ledger::EvmClient& chain, const ledger::ChainAddress& account, const SentTransaction& sent
) {
    const auto nonce = chain.nonce(account, "latest");
    return nonce && *nonce > sent.nonce;
}

Result<ledger::ChainAddress> deploy_contract(
    ledger::EvmClient& chain,
    const ChainSettings& settings,
    const ledger::ChainKey& key,
    const Bytes& creation,
    std::int64_t wait_s
) {
    TRY_ASSIGN(const auto sent, send_transaction(chain, settings, key, {}, creation));
    const ledger::ChainAddress usual = new_contract_address(key.address(), sent.nonce);
    std::cerr << fmt::format("sent the contract {}, waiting for a block\n", to_text(usual));
    int passed_s = 0;
    for (std::int64_t second = 0; second <= wait_s; ++second) {
        passed_s += has_nonce_passed(chain, key.address(), sent) ? 1 : 0;
        TRY_ASSIGN(const auto found, find_contract(chain, sent.hash, usual));
        if (found) {
            return *found;
        }
        if (passed_s > late_receipt_s) {
            return refuse(
                ErrorCode::outcome_unknown,
                "another transaction of this account took the place of this one, so there is no "
                "new contract. Run the command again"
            );
        }
        std::this_thread::sleep_for(std::chrono::seconds(1));
    }
    return refuse(
        ErrorCode::outcome_unknown,
        "no block has the contract {} yet. Do not make another one: look again later, with "
        "`tanjid chain status --set chain.contract={}`",
        to_text(usual),
        to_text(usual)
    );
}

Status check_signer(
    ledger::EvmClient& chain,
    const ledger::ChainAddress& contract,
    const ledger::ChainAddress& signer
) {
    TRY_ASSIGN(const auto set, chain.storage(contract, signer_slot_key(signer), "latest"));
    if (set.is_zero()) {
        return refuse(
            ErrorCode::bad_request,
            "the contract {} does not find its own signers. This chain has other hashes than "
            "Ethereum, as chains with 国密 have, so Tanji cannot anchor there",
            to_text(contract)
        );
    }
    return {};
}

SignerChange::SignerChange(
    const ledger::ContractLocation& place,
    const ledger::ContractHead& head,
    ledger::ContractSigners next
)
    : place_(place),
      head_(head),
      next_(std::move(next)),
      digest_(signers_digest(place, head.signer_set, next_)) {}

Result<bool> SignerChange::is_signer(ledger::EvmClient& chain, const ledger::ChainAddress& address)
    const {
    return is_in_signer_set(chain, place_.contract, address, head_.signer_set);
}

Status SignerChange::add(ledger::EvmClient& chain, const std::vector<std::string>& signatures) {
    for (const std::string& text : signatures) {
        const auto bytes = ledger::from_chain_hex(text);
        const auto signature = ledger::ChainSignature::from(bytes.value_or(""));
        if (!signature) {
            return refuse(
                ErrorCode::bad_request,
                "{} is not a signature: it has 0x and 128 digits",
                text.substr(0, 20)
            );
        }
        const auto signer = signer_of(digest_, *signature);
        TRY_ASSIGN(const auto counts, signer ? is_signer(chain, *signer) : Result<bool>(false));
        if (!counts) {
            return refuse(
                ErrorCode::bad_request,
                "the signature {}… is for another change, or not by a signer of {}",
                text.substr(0, 10),
                to_text(place_.contract)
            );
        }
        signatures_[*signer] = *signature;
    }
    return {};
}

Result<bool> SignerChange::sign(ledger::EvmClient& chain, const ledger::ChainKey& key) {
    const auto counts = is_signer(chain, key.address());
    if (counts && *counts) {
        signatures_[key.address()] = key.sign(digest_);
    }
    return counts;
}

std::size_t SignerChange::missing() const {
    return head_.threshold - std::min<std::size_t>(head_.threshold, signatures_.size());
}

std::string SignerChange::signatures() const {
    std::string text;
    for (const auto& [signer, signature] : signatures_) {
        text += " " + ledger::to_chain_hex(signature.view());
    }
    return text;
}

Status SignerChange::send(ChainAccount& account, std::int64_t wait_s) const {
    return account.call(
        place_.contract,
        replace_signers_data(next_, signatures_, head_.threshold),
        wait_s,
        [&](const ledger::ContractHead& now) { return now.signer_set > head_.signer_set; }
    );
}

Result<bool> is_in_signer_set(
    ledger::EvmClient& chain,
    const ledger::ChainAddress& contract,
    const ledger::ChainAddress& address,
    std::uint32_t signer_set
) {
    TRY_ASSIGN(
        const auto word, chain.storage(contract, ledger::signer_slot_key(address), "latest")
    );
    return read_u64(word.view().substr(24)) == signer_set;
}

Result<ledger::ContractSigners> present_signers(
    ledger::EvmClient& chain, const ledger::ChainAddress& contract, ledger::ContractKind kind
) {
    std::uint64_t from = 0;
    std::optional<std::uint64_t> to;
    if (kind == ledger::ContractKind::proves_growth) {
        TRY_ASSIGN(
            const auto block,
            chain.storage(contract, slot_key(ledger::ContractSlot::signers_block), "latest")
        );
        from = read_u64(block.view().substr(24));
        to = from;
    }
    auto signers = chain.signers(contract, from, to);
    if (signers && !*signers) {
        return refuse(
            ErrorCode::not_found, "{} shows no signers of {}", chain.host(), to_text(contract)
        );
    }
    return signers ? Result<ledger::ContractSigners>(std::move(**signers))
                   : std::unexpected(signers.error());
}

}  // namespace tanji::node
