#include "node/replica/log_tail.h"

#include <cassert>
#include <utility>

namespace tanji::node {
namespace {

constexpr std::size_t applied_max = 512;
constexpr std::uint64_t bytes_max = 32U << 20U;

}  // namespace

LogTail::LogTail(const Found& found)
    : last_header_(found.last_header),
      last_time_(found.last_time) {
    for (const BlockTime& each : found.times) {
        times_[each.index] = each;
    }
}

std::vector<SealedBlockPtr> LogTail::append(const std::vector<consensus::BlockRef>& taken) {
    std::vector<SealedBlockPtr> blocks;
    for (const consensus::BlockRef& ref : taken) {
        const SealedBlockPtr& block = offered_.at(ref.hash);
        blocks_.put(block);
        times_.erase(times_.lower_bound(ref.at.index), times_.end());
        times_[ref.at.index] = {
            .index = ref.at.index,
            .hash = ref.hash,
            .time = block->decoded.header.time_ms,
        };
        blocks.push_back(block);
    }
    if (!blocks.empty()) {
        header_before_ = std::move(last_header_);
        last_header_ = blocks.back()->bytes->substr(0, ledger::header_bytes);
        last_time_ = blocks.back()->decoded.header.time_ms;
    }
    return blocks;
}

void LogTail::applied(consensus::Index index) {
    times_.erase(times_.begin(), times_.lower_bound(index));
    blocks_.applied(index);
}

std::optional<ledger::BlockHeader> LogTail::header_of(const consensus::BlockId& block) const {
    if (const auto known = offered_.find(block.hash); known != offered_.end()) {
        return known->second->decoded.header;
    }
    const BlockBytes bytes = blocks_.bytes(block.at.index);
    if (!bytes) {
        return std::nullopt;
    }
    auto header = ledger::decode_header(bytes->substr(0, ledger::header_bytes));
    assert(header.has_value());
    return ledger::hash_of(*header).bytes == block.hash ? std::optional(*header) : std::nullopt;
}

// The log may have grown since the vote request was made, so it need not be the newest block.
Bytes LogTail::header_at(const consensus::Position& claimed) const {
    const auto shows = [&](ByteView bytes) {
        const auto header = ledger::decode_header(bytes.substr(0, ledger::header_bytes));
        return header && header->term == claimed.term && header->index == claimed.index;
    };
    if (shows(header_before_)) {
        return header_before_;
    }
    for (const auto& [hash, block] : offered_) {
        if (block->ref.at == claimed) {
            return block->bytes->substr(0, ledger::header_bytes);
        }
    }
    return last_header_;
}

std::optional<TimeMs> LogTail::time_of(consensus::Index index, const consensus::Hash& hash) const {
    if (const auto known = times_.find(index);
        known != times_.end() && known->second.hash == hash) {
        return known->second.time;
    }
    // It may have arrived in the same burst as its successor, so that it is not on disk yet.
    if (const auto known = offered_.find(hash);
        known != offered_.end() && known->second->ref.at.index == index) {
        return known->second->decoded.header.time_ms;
    }
    return std::nullopt;
}

std::optional<Hash> LogTail::hash_at(consensus::Index index) const {
    const auto known = times_.find(index);
    return known != times_.end() ? std::optional(Hash{.bytes = known->second.hash}) : std::nullopt;
}

const RecentBlocks::CachedBlock* RecentBlocks::find(consensus::Index index) const {
    if (index < first_ || index >= first_ + cache_.size()) {
        return nullptr;
    }
    return &cache_[index - first_];
}

void RecentBlocks::put(SealedBlockPtr block) {
    const consensus::Index index = block->ref.at.index;
    if (cache_.empty() || index < first_ || index > first_ + cache_.size()) {
        cache_.clear();
        cached_bytes_ = 0;
        first_ = index;
    }
    while (first_ + cache_.size() > index) {
        cached_bytes_ -= cache_.back().bytes->size();
        cache_.pop_back();
    }
    cached_bytes_ += block->bytes->size();
    BlockBytes bytes = block->bytes;
    cache_.push_back({.sealed = std::move(block), .bytes = std::move(bytes)});
}

SealedBlockPtr RecentBlocks::unapplied(consensus::Index index) const {
    const CachedBlock* cached = find(index);
    return cached == nullptr ? nullptr : cached->sealed;
}

BlockBytes RecentBlocks::bytes(consensus::Index index) const {
    const CachedBlock* cached = find(index);
    return cached == nullptr ? nullptr : cached->bytes;
}

void RecentBlocks::applied(consensus::Index index) {
    for (consensus::Index i = std::max(applied_ + 1, first_); i <= index; ++i) {
        if (i < first_ + cache_.size()) {
            cache_[i - first_].sealed = nullptr;
        }
    }
    applied_ = std::max(applied_, index);
    const auto is_spare = [&] {
        return !cache_.empty() && first_ <= applied_ &&
               (applied_ - first_ >= applied_max || cached_bytes_ > bytes_max);
    };
    while (is_spare()) {
        cached_bytes_ -= cache_.front().bytes->size();
        cache_.pop_front();
        ++first_;
    }
}

}  // namespace tanji::node
