#include "tests/anchor/rpc_chain.h"

#include "ledger/anchor/evm_encoding.h"
#include "ledger/base/json_fields.h"

#include <algorithm>
#include <utility>
#include <vector>

#include <fmt/format.h>
#include <fmt/ranges.h>

namespace tanji::node::test {
namespace {

using ledger::keccak256;
using ledger::to_chain_hex;
using ledger::to_chain_quantity;
using ledger::to_rlp;
using ledger::to_rlp_list;

std::string result_of(std::string_view json) {
    return fmt::format(R"({{"jsonrpc":"2.0","id":1,"result":{}}})", json);
}
std::string text_result(std::string_view text) {
    return result_of(fmt::format(R"("{}")", text));
}
std::string refused_with(std::string_view code, std::string_view message) {
    return fmt::format(
        R"({{"jsonrpc":"2.0","id":1,"error":{{"code":{},"message":"{}"}}}})", code, message
    );
}

// --- A trie of a chain's state -------------------------------------------------------------------

// The nodes of a Merkle-Patricia trie, the root last.
class SmallTrie {
public:
    explicit SmallTrie(const std::map<Bytes, Bytes>& values) {
        std::map<std::string, Bytes> by_path;
        for (const auto& [key, value] : values) {
            by_path[keccak256(key).hex()] = value;
        }
        const std::vector<Entry> entries(by_path.begin(), by_path.end());
        root_ = keccak256(keep(node(entries, 0)));
    }
    const Hash& root() const { return root_; }
    std::string nodes() const {
        std::vector<std::string> shown;
        for (const Bytes& node : nodes_) {
            shown.push_back(fmt::format(R"("{}")", to_chain_hex(node)));
        }
        return fmt::format("[{}]", fmt::join(shown, ","));
    }

private:
    using Entry = std::pair<std::string, Bytes>;  // hexadecimal digits of the path, value

    const Bytes& keep(Bytes node) { return nodes_.emplace_back(std::move(node)); }

    static Bytes path(std::string_view digits, bool is_leaf) {
        const bool is_odd = digits.size() % 2 == 1;
        const std::string first = is_leaf ? (is_odd ? "3" : "20") : (is_odd ? "1" : "00");
        return to_rlp(ByteView(*from_hex(first + std::string(digits))));
    }
    Bytes reference(const Bytes& node) {
        return node.size() < Hash::length ? node : to_rlp(keccak256(keep(node)).view());
    }
    Bytes node(const std::vector<Entry>& entries, std::size_t depth) {
        const std::string& first = entries.front().first;
        if (entries.size() == 1) {
            return to_rlp_list(
                path(std::string_view(first).substr(depth), true) +
                to_rlp(ByteView(entries.front().second))
            );
        }
        const std::string& last = entries.back().first;  // they are sorted
        const auto common =
            static_cast<std::size_t>(std::ranges::mismatch(first, last).in1 - first.begin());
        if (common > depth) {
            const std::string shared = first.substr(depth, common - depth);
            return to_rlp_list(path(shared, false) + reference(node(entries, common)));
        }
        Bytes children;
        for (const char digit : std::string_view("0123456789abcdef")) {
            std::vector<Entry> below;
            std::ranges::copy_if(entries, std::back_inserter(below), [&](const Entry& entry) {
                return entry.first[depth] == digit;
            });
            children += below.empty() ? to_rlp("") : reference(node(below, depth + 1));
        }
        return to_rlp_list(children + to_rlp(""));
    }

    std::vector<Bytes> nodes_;
    Hash root_;
};

// --- The contract's storage ----------------------------------------------------------------------

using Storage = std::map<Bytes, Hash>;

Storage storage_of(
    const ledger::ContractHead& head,
    const Hash& ledger,
    const std::vector<ledger::ChainAddress>& signers
) {
    Bytes packed;
    append_u16(packed, head.threshold);
    append_u32(packed, head.signer_set);
    append_u32(packed, head.anchors);
    Bytes block;
    append_u64(block, head.block);
    packed += block.substr(2);
    append_u64(packed, head.chain);
    append_u64(packed, head.anchor.size);
    using ledger::ContractSlot;
    const auto key = [](ContractSlot slot) { return Bytes(slot_key(slot).view()); };
    Storage storage = {
        {key(ContractSlot::head), *Hash::from(packed)},
        {key(ContractSlot::root), head.anchor.root},
        {key(ContractSlot::running), head.running},
        {key(ContractSlot::note), head.anchor.note},
        {key(ContractSlot::ledger), ledger},
        {key(ContractSlot::signers_block), *Hash::from(Bytes(31, '\0') + '\1')},
    };
    for (const ledger::ChainAddress& signer : signers) {
        Bytes word(24, '\0');
        append_u64(word, head.signer_set);
        storage[Bytes(signer_slot_key(signer).view())] = *Hash::from(word);
    }
    return storage;
}

SmallTrie trie_of(const Storage& storage) {
    std::map<Bytes, Bytes> values;
    for (const auto& [key, word] : storage) {
        if (!word.is_zero()) {
            values[key] = ledger::number_to_rlp(word.view());
        }
    }
    return SmallTrie(values);
}

SmallTrie accounts_of(const ledger::ChainAddress& contract, const Hash& storage_root) {
    const Bytes account = to_rlp_list(
        to_rlp(std::uint64_t{1}) + to_rlp(std::uint64_t{0}) + to_rlp(storage_root.view()) +
        to_rlp(ledger::contract_code_hash(ledger::ContractKind::proves_growth).view())
    );
    return SmallTrie(std::map<Bytes, Bytes>{{Bytes(contract.view()), account}});
}

std::string address_in(const JsonValue& object, std::string_view member) {
    return ledger::chain_text(object, member);
}

}  // namespace

struct RpcChain::Request {
    std::string method;
    JsonValue::Array parameters;

    const std::string& text(std::size_t index) const {
        return ledger::chain_text(&parameters.at(index));
    }
};

ledger::EvmClient RpcChain::door() {
    return {
        "http://chain.example",
        [this](const std::string& body) -> Result<ledger::EvmClient::Reply> {
            if (is_silent) {
                return refuse(ErrorCode::outcome_unknown, "there was no answer in time");
            }
            return ledger::EvmClient::Reply{.status = 200, .body = answer(std::string_view(body))};
        }
    };
}

int RpcChain::calls() const {
    int all = 0;
    for (const auto& [method, count] : calls_) {
        all += count;
    }
    return all;
}

int RpcChain::calls(const std::string& method) const {
    const auto found = calls_.find(method);
    return found == calls_.end() ? 0 : found->second;
}

std::uint64_t RpcChain::number_of(std::string_view block) const {
    if (block == "latest") {
        return chain_.newest();
    }
    return block == "finalized" ? chain_.final_block() : *ledger::from_chain_quantity(block);
}

bool RpcChain::has_state(std::uint64_t block) const {
    return block + kept_states > chain_.newest();
}

std::string RpcChain::answer(std::string_view body) {
    const auto asked = parse_tolerant_json(body).value();
    const Request request{
        .method = ledger::chain_text(asked, "method"),
        .parameters = tanji::list_of(asked, "params"),
    };
    ++calls_[request.method];
    return answer(request);
}

std::string RpcChain::answer(const Request& request) {
    const std::string& method = request.method;
    if (method == "eth_chainId") {
        return text_result(to_chain_quantity(chain_.place_.chain));
    }
    if (method == "eth_getBlockByNumber") {
        const std::uint64_t number = number_of(request.text(0));
        return result_of(number > chain_.newest() ? "null" : block(number));
    }
    if (method == "eth_getStorageAt") {
        return storage(request);
    }
    if (method == "eth_getTransactionCount") {
        const std::uint64_t number = number_of(request.text(1));
        if (!has_state(number)) {
            return refused_with("-32000", "missing trie node");
        }
        const auto& nonces = chain_.blocks_.at(number).nonces;
        const auto found = nonces.find(*ledger::parse_chain_address(request.text(0)));
        return text_result(to_chain_quantity(found == nonces.end() ? 0 : found->second));
    }
    if (method == "eth_gasPrice") {
        return text_result(to_chain_quantity(chain_.base_fee + 1'000'000'000));
    }
    if (method == "eth_estimateGas") {
        return text_result("0xea60");
    }
    if (method == "eth_getLogs") {
        return logs(request);
    }
    if (method == "eth_getProof") {
        return proof(request);
    }
    if (method == "eth_sendRawTransaction") {
        const Bytes raw = *ledger::from_chain_hex(request.text(0));
        const auto taken = chain_.take(sender, raw);
        return taken ? text_result(to_chain_hex(keccak256(raw).view()))
                     : refused_with("-32000", taken.error().detail);
    }
    return refused_with("-32601", "the method does not exist");
}

std::string RpcChain::storage(const Request& request) {
    const std::uint64_t number = number_of(request.text(2));
    if (!has_state(number)) {
        return refused_with("-32000", "missing trie node");
    }
    ledger::ContractHead head = chain_.blocks_.at(number).head;
    if (lie) {
        lie(head);
    }
    const Storage storage = storage_of(head, ledger_, chain_.signers_);
    const auto found = storage.find(*ledger::from_chain_hex(request.text(1)));
    return text_result(to_chain_hex((found == storage.end() ? Hash{} : found->second).view()));
}

std::string RpcChain::proof(const Request& request) {
    const std::uint64_t number = number_of(request.text(2));
    if (!proof_refusal.empty()) {
        return refused_with(proof_refusal, "distance to target block exceeds maximum proof window");
    }
    if (!has_state(number)) {
        return refused_with("-32000", "missing trie node");
    }
    const SmallTrie trie =
        trie_of(storage_of(chain_.blocks_.at(number).head, ledger_, chain_.signers_));
    const SmallTrie accounts = accounts_of(chain_.place_.contract, trie.root());
    return result_of(fmt::format(
        R"({{"address":"{}","accountProof":{},"storageProof":[{{"proof":{}}}]}})",
        to_text(chain_.place_.contract),
        accounts.nodes(),
        trie.nodes()
    ));
}

std::string RpcChain::logs(const Request& request) const {
    const std::uint64_t number = number_of(address_in(request.parameters.at(0), "fromBlock"));
    std::vector<std::string> entries;
    if (number < first_events) {
        return result_of("[]");
    }
    for (const LocatedAnchor& placed : chain_.blocks_.at(number).anchors) {
        const auto word = [](std::uint64_t value) {
            Bytes bytes(24, '\0');
            append_u64(bytes, value);
            return bytes;
        };
        const Bytes data = Bytes(placed.anchor.root.view()) + Bytes(placed.anchor.note.view()) +
                           word(placed.previous);
        entries.push_back(fmt::format(
            R"({{"topics":["{}","{}"],"data":"{}","blockNumber":"{}"}})",
            to_chain_hex(ledger::anchored_topic().view()),
            to_chain_hex(word(placed.anchor.size)),
            to_chain_hex(data),
            to_chain_quantity(number)
        ));
    }
    return result_of(fmt::format("[{}]", fmt::join(entries, ",")));
}

std::string RpcChain::block(std::uint64_t number) const {
    const SimulatedChain::Block& shown = chain_.blocks_.at(number);
    const Hash storage_root = trie_of(storage_of(shown.head, ledger_, chain_.signers_)).root();
    const Hash state_root = accounts_of(chain_.place_.contract, storage_root).root();
    const Bytes zeros(32, '\0');
    const std::pair<std::string_view, Bytes> texts_before[] = {
        {"parentHash", zeros},
        {"sha3Uncles", zeros},
        {"miner", Bytes(20, '\0')},
        {"stateRoot", Bytes(state_root.view())},
        {"transactionsRoot", zeros},
        {"receiptsRoot", zeros},
        {"logsBloom", Bytes(256, '\0')},
    };
    const std::pair<std::string_view, std::uint64_t> numbers[] = {
        {"difficulty", 0},
        {"number", number},
        {"gasLimit", 30'000'000},
        {"gasUsed", 0},
        {"timestamp", static_cast<std::uint64_t>(shown.time / ms_per_s)},
    };
    const std::pair<std::string_view, Bytes> texts_after[] = {
        {"extraData", ""}, {"mixHash", zeros}, {"nonce", Bytes(8, '\0')}
    };
    Bytes header;
    std::string json;
    const auto add = [&](std::string_view name, const Bytes& encoded, const std::string& text) {
        header += encoded;
        json += fmt::format(R"("{}":"{}",)", name, text);
    };
    for (const auto& [name, value] : texts_before) {
        add(name, to_rlp(ByteView(value)), to_chain_hex(value));
    }
    for (const auto& [name, value] : numbers) {
        add(name, to_rlp(value), to_chain_quantity(value));
    }
    for (const auto& [name, value] : texts_after) {
        add(name, to_rlp(ByteView(value)), to_chain_hex(value));
    }
    add("baseFeePerGas", to_rlp(chain_.base_fee), to_chain_quantity(chain_.base_fee));
    if (has_future_field) {
        add("futureRoot", to_rlp(ByteView(zeros)), to_chain_hex(zeros));
    }
    return fmt::format(
        R"({{{}"hash":"{}"}})", json, to_chain_hex(keccak256(to_rlp_list(header)).view())
    );
}

}  // namespace tanji::node::test
