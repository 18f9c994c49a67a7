#include "ledger/anchor/chain_reference.h"
#include "ledger/anchor/evm_encoding.h"
#include "ledger/anchor/evm_proof.h"
#include "tests/fuzz/fuzz.h"
#include "tests/proof/sample_log.h"

using namespace tanji;
using namespace tanji::ledger;
using tanji::fuzz::require;

namespace {

// Reads all items, and writes them again to the same bytes.
void read_items(ByteView input, int depth) {
    const auto items = read_rlp_list(input, input.size());
    if (!items) {
        return;
    }
    Bytes again;
    for (const RlpItem& item : *items) {
        again += item.is_list ? to_rlp_list(item.payload) : to_rlp(item.payload);
        if (item.is_list && depth < 32) {
            read_items(item.whole, depth + 1);
        }
        if (const auto number = item.number()) {
            require(to_rlp(*number) == item.whole);
        }
    }
    require(to_rlp_list(again) == input);
}

void read_trie(ByteView input) {
    // Without a known root there is no value, so the input itself is the root.
    const std::vector<Bytes> nodes = {Bytes(input)};
    TrieNodes trie(nodes);
    static_cast<void>(trie.value(keccak256(input), "key"));
    require(trie.used() == nodes);
}

void read_proof(ByteView input) {
    static const std::string note = sample::Log().note();
    const Anchor anchor{
        .kind = AnchorKind::chain,
        .source = "eip155:20200:0x5fbdb2315678afecb367f032d93f642f64180aa3",
        .note = note,
        .time = sample::time_ms,
        .proof = Bytes(input),
    };
    // A changed header has another hash, which readers do not trust, but it still leads to the
    // state of the contract in the corpus.
    const auto proven = verify_chain_proof(anchor);
    require(!proven || (proven->chain == 31'337 && proven->count == 1));
    const auto claim = read_chain_reference(anchor);
    require(!claim || (!proven && is_chain_reference(anchor) && claim->place.chain == 20'200));
}

}  // namespace

// RLP, block headers, tries and proofs of EVM chains.
extern "C" int LLVMFuzzerTestOneInput(const std::uint8_t* data, std::size_t size) {
    const ByteView input = tanji::fuzz::bytes_of(data, size);
    read_items(input, 0);
    read_trie(input);
    read_proof(input);
    if (const auto header = read_chain_header(input)) {
        require(header->time >= 0 && header->time <= time_ms_max);
    }
    if (const auto answer = parse_tolerant_json(input)) {
        if (const auto header = write_chain_header(*answer)) {
            require(!header->empty());
        }
    }
    return 0;
}
