#include "ledger/base/multi_hash.h"

#include "ledger/base/crypto.h"

#include <algorithm>
#include <cstdint>
#include <cstring>
#include <tuple>
#include <utility>

#include <openssl/sha.h>

namespace tanji {
namespace {

void write_hash(const SHA256_CTX& state, Hash& hash) {
    std::uint8_t* next = hash.bytes.data();
    for (const std::uint32_t word : state.h) {
        std::memcpy(next, to_big_endian(word).data(), sizeof(word));
        next += sizeof(word);
    }
}

}  // namespace

// The padding is one bit, zeros, and the length in bits (FIPS 180-4, 5.1.1).
void MultiHasher::add(ByteView first, ByteView second) {
    const std::size_t length = first.size() + second.size();
    const auto bits = to_big_endian(std::uint64_t{8} * length);
    Padded& text = texts_[waiting_];
    text.blocks = (length + 1 + bits.size() + block_bytes - 1) / block_bytes;
    if (text.blocks * block_bytes > text.bytes.size()) {
        hash_waiting();
        hashes_.push_back(sha256(first, second));
        return;
    }
    char* const end = text.bytes.data() + text.blocks * block_bytes - bits.size();
    char* next = copy_bytes(second, copy_bytes(first, text.bytes.data()));
    *next++ = '\x80';
    std::fill(next, end, '\0');
    std::memcpy(end, bits.data(), bits.size());
    if (++waiting_ == texts_.size()) {
        hash_waiting();
    }
}

void MultiHasher::hash_waiting() {
    static const SHA256_CTX start = [] {
        SHA256_CTX state;
        SHA256_Init(&state);
        return state;
    }();
    std::array<SHA256_CTX, std::tuple_size_v<decltype(texts_)>> states;
    std::size_t blocks = 0;
    for (std::size_t i = 0; i < waiting_; ++i) {
        states[i] = start;
        blocks = std::max(blocks, texts_[i].blocks);
    }
    for (std::size_t block = 0; block < blocks; ++block) {
        for (std::size_t i = 0; i < waiting_; ++i) {
            if (block < texts_[i].blocks) {
                const char* bytes = texts_[i].bytes.data() + block * block_bytes;
                SHA256_Transform(&states[i], reinterpret_cast<const unsigned char*>(bytes));
            }
        }
    }
    for (std::size_t i = 0; i < waiting_; ++i) {
        write_hash(states[i], hashes_.emplace_back());
    }
    waiting_ = 0;
}

std::vector<Hash> MultiHasher::finish() {
    hash_waiting();
    return std::move(hashes_);
}

}  // namespace tanji
