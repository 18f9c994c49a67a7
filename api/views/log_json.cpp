#include "api/views/log_json.h"

#include "api/views/json.h"
#include "api/views/withholding.h"
#include "ledger/base/crypto.h"
#include "ledger/base/json.h"
#include "ledger/carbon/parties/account.h"
#include "ledger/history/horizon.h"
#include "ledger/log/block.h"
#include "ledger/log/note.h"
#include "ledger/state/store/schema.h"

#include <array>
#include <memory>
#include <mutex>

namespace tanji::api {
namespace {

void write_title(JsonWriter& out, ledger::AnchorKind kind) {
    switch (kind) {
        case ledger::AnchorKind::chain:
            return write_bilingual(out, "title", "区块链存证", "Blockchain");
        case ledger::AnchorKind::timestamp:
            return write_bilingual(out, "title", "可信时间戳", "Time stamp");
        case ledger::AnchorKind::witness:
            return write_bilingual(out, "title", "外部见证", "Outside witness");
    }
}

// A direct-mapped cache of the parsed leaves of batches, because every rider of a batch reads them.
// A hit needs the same text, so no entry is stale. Leaves are public, so erasures need no purge.
class BatchLeafCache {
public:
    std::optional<ledger::Leaf> parse(LeafIndex index, const std::string& text) {
        std::shared_ptr<const Entry>& slot = slots_.at(index % slots_.size());
        std::unique_lock lock(mutex_);
        const auto cached = slot;
        lock.unlock();
        if (cached && cached->text == text) {
            return cached->leaf;
        }
        auto leaf = ledger::read_leaf(text);
        if (!leaf) {
            return std::nullopt;
        }
        if (leaf->type.starts_with("activity.") && text.size() <= text_bytes_max) {
            auto entry = std::make_shared<const Entry>(Entry{text, *leaf});
            lock.lock();
            slot = std::move(entry);
        }
        return std::move(*leaf);
    }

private:
    struct Entry {
        std::string text;
        ledger::Leaf leaf;
    };
    static constexpr std::size_t text_bytes_max = 4'096;

    std::mutex mutex_;
    std::array<std::shared_ptr<const Entry>, 2'048> slots_;
};

}  // namespace

std::string leaf_json(const ledger::View& view, LeafIndex leaf, const std::string& text) {
    JsonWriter out;
    const auto value = parse_json(text);
    const auto block = value ? value->find("block") : nullptr;
    const CurrentOrder* order = order_masking(view, leaf);
    out.open_object()
        .member("leaf_index", leaf)
        .member("hash", (order != nullptr ? order->terms.subject : ledger::leaf_hash(text)).hex())
        .member("text", text)
        .name("value")
        .raw(value ? to_canonical_text(*value) : "null");
    const auto row = block != nullptr && block->integer() != nullptr ? view.block(*block->integer())
                                                                     : std::nullopt;
    write_object_or_null(out, "block", row.has_value(), [&] {
        out.member("index", *block->integer()).member("hash", row->hash.hex());
        write_time(out, "time", row->time);
    });
    if (order != nullptr) {
        out.member("withheld_by", order->index);
    }
    return out.close_object().take();
}

std::string block_json(
    const ledger::View& view, BlockIndex block, const ledger::BlockRow& row, bool with_header
) {
    JsonWriter out;
    out.open_object()
        .member("index", block)
        .member("hash", row.hash.hex())
        .member("time", static_cast<std::uint64_t>(row.time))
        .member("first_leaf", row.first)
        .member("count", static_cast<std::uint64_t>(row.count))
        .member("size", row.size)
        .member("root", row.root.hex());
    const auto bytes = with_header ? view.block_bytes(block) : std::nullopt;
    const auto raw = bytes ? ByteView(*bytes).substr(0, ledger::header_bytes) : ByteView();
    const auto header = bytes ? ledger::decode_header(raw) : Result<ledger::BlockHeader>();
    write_object_or_null(out, "header", bytes && header, [&] {
        out.member("term", header->term)
            .member("leader", header->leader.hex())
            .member("membership", header->membership)
            .member("commands", static_cast<std::uint64_t>(header->command_count))
            .member("body_bytes", static_cast<std::uint64_t>(header->body_bytes))
            .member("previous", header->prev_hash.hex())
            .member("body_root", header->body_root.hex())
            .member("raw", to_base64(raw));
    });
    return out.close_object().take();
}

std::string anchor_json(const ledger::AnchorEntry& anchor) {
    JsonWriter out;
    out.open_object()
        .member("id", anchor.id)
        .member("kind", name_of(anchor.kind))
        .member("source", anchor.source)
        .member("size", anchor.size)
        .member("time", static_cast<std::uint64_t>(anchor.time));
    write_title(out, anchor.kind);
    return out.close_object().take();
}

std::string certificate_json(
    const ledger::CheckpointCertificate& certificate, std::span<const ledger::AnchorEntry> anchors
) {
    JsonWriter out;
    out.open_object().member("size", certificate.size).member("note", certificate.note);
    out.name("cosigners").open_array();
    const auto note = ledger::parse_note(certificate.note);
    if (note) {
        // the first line is the log signature
        for (std::size_t i = 1; i < note->lines.size(); ++i) {
            out.string(note->lines[i].name);
        }
    }
    out.close_array().name("anchors").open_array();
    for (const ledger::AnchorEntry& anchor : anchors) {
        out.raw(anchor_json(anchor));
    }
    return out.close_array().close_object().take();
}

std::optional<ledger::Leaf> leaf_at(const ledger::View& view, LeafIndex index) {
    static BatchLeafCache cache;
    const auto text = view.leaf_text(index);
    return text ? cache.parse(index, *text) : std::nullopt;
}

// A binary search works because ledger time never goes back. A pruned leaf takes the time of the
// next one that is left.
LeafIndex first_leaf_since(const ledger::View& view, TimeMs time) {
    const ledger::Horizon horizon = horizon_of(view);
    LeafIndex low = time > horizon.time ? horizon.cursor : 0;
    LeafIndex high = view.head().size;
    while (low < high) {
        const LeafIndex middle = low + (high - low) / 2;
        bool is_earlier = false;
        view.scan(
            ledger::schema::leaf(middle),
            ledger::schema::leaf(high),
            [&](ByteView, ByteView text) {
                is_earlier = ledger::read_leaf(text)->time < time;
                return false;
            }
        );
        if (is_earlier) {
            low = middle + 1;
        } else {
            high = middle;
        }
    }
    return low;
}

TimeMs pruned_until(const ledger::View& view, const std::string& account, LeafIndex first) {
    const ledger::Horizon horizon = horizon_of(view);
    const auto row = find_account(view, account);
    return std::max(first, row ? row->leaf : 0) < horizon.cursor ? horizon.time : 0;
}

}  // namespace tanji::api
