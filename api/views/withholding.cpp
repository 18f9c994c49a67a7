#include "api/views/withholding.h"

#include "ledger/carbon/credits/book.h"
#include "ledger/carbon/points/offer.h"
#include "ledger/declarations/declaration.h"
#include "ledger/inventories/inventory.h"
#include "ledger/state/execution/parsed_command.h"
#include "ledger/state/store/schema.h"

#include <algorithm>
#include <utility>
#include <variant>

namespace tanji::api {

namespace schema = ledger::schema;

// The current orders, by the keys that they affect. Immutable.
class Masks {
public:
    explicit Masks(const std::map<LeafIndex, CurrentOrder>& orders) {
        for (const auto& [index, order] : orders) {
            by_leaf_.emplace(schema::leaf(order.terms.about), order);
            if (!order.row.empty()) {
                Row& row = rows_[order.row];
                row.hidden.insert(order.hidden.begin(), order.hidden.end());
                row.ordered_at = order.time;
            }
        }
    }

    // The hashes are compared at each read, because the archive can bring a pruned entry back.
    struct Obeyed {
        const CurrentOrder* order = nullptr;
        std::string masked;
    };
    std::optional<Obeyed> obeyed(ByteView leaf_key, ByteView text) const;
    // The value to serve. Nothing if it is the stored one.
    std::optional<Bytes> mask(const ledger::View& original, ByteView key, ByteView value) const;

    bool concerns(ByteView leaf_key) const { return by_leaf_.contains(leaf_key); }
    std::optional<TimeMs> ordered_at(ByteView row_key) const {
        const auto row = rows_.find(row_key);
        return row != rows_.end() ? std::optional(row->second.ordered_at) : std::nullopt;
    }

private:
    struct Row {
        std::set<std::string> hidden;
        TimeMs ordered_at = 0;
    };
    std::optional<Bytes> mask_command(const ledger::View& original, ByteView value) const;

    std::multimap<Bytes, CurrentOrder, std::less<>> by_leaf_;
    std::map<Bytes, Row, std::less<>> rows_;
};

namespace {

// A cover repeats the title of an inventory, but the inventory is not its object.
Bytes row_of_object(const ledger::Leaf& leaf, LeafIndex index) {
    if (leaf.effects.offer) {
        return schema::offer(leaf.effects.offer->id);
    }
    if (leaf.effects.retirement) {
        return schema::retirement(leaf.id);
    }
    if (leaf.applied && leaf.type == "inventory.file") {
        return schema::inventory(leaf.id);
    }
    return leaf.applied && leaf.type == ledger::declaration_type ? schema::declaration(~index)
                                                                 : Bytes();
}

// The key of the offer, if this is the key of one of its former titles. Otherwise the key itself.
Bytes offer_of_title(ByteView key) {
    constexpr ByteView titles("7title\0", 7);
    const bool is_title = key.starts_with(titles);
    const ByteView rest = key.substr(is_title ? titles.size() : 0);
    return is_title ? schema::offer(rest.substr(0, rest.find('\0'))) : Bytes(key);
}

template <typename Row>
Bytes changed_row(ByteView value, const auto& change) {
    auto row = ledger::decoded<Row>(value);
    change(row);
    return encode(row);
}

// REQUIRES: the key is one of row_of_object(), or that of an offer's former title.
Bytes mask_object(ByteView key, ByteView value, const std::set<std::string>& hidden) {
    const auto hide = [&](auto&... texts) {
        ((texts = hidden.contains(texts) ? std::string(ledger::masked_text) : texts), ...);
    };
    if (key.starts_with(schema::all_offers)) {
        return changed_row<ledger::Offer>(value, [&](auto& row) {
            hide(row.terms.title_zh, row.terms.title_en);
        });
    }
    if (key.starts_with(schema::all_retirements)) {
        return changed_row<ledger::Retirement>(value, [&](auto& row) {
            hide(row.beneficiary, row.statement);
        });
    }
    if (key.starts_with(schema::all_inventories())) {
        return changed_row<ledger::Inventory>(value, [&](auto& row) { hide(row.title); });
    }
    if (key.starts_with(schema::all_declarations())) {
        return changed_row<ledger::Declaration>(value, [](auto& row) {
            row.search_text = row.owner;
        });
    }
    return changed_row<ledger::OfferTitle>(value, [&](auto& row) { hide(row.zh, row.en); });
}

class MaskingReader : public ledger::Reader {
public:
    MaskingReader(std::shared_ptr<const ledger::View> original, std::shared_ptr<const Masks> masks)
        : original_(std::move(original)),
          masks_(std::move(masks)) {}

    std::optional<Bytes> get(ByteView key) const override {
        auto value = original_->get(key);
        auto masked = value ? masks_->mask(*original_, key, *value) : std::nullopt;
        return masked ? std::move(masked) : std::move(value);
    }
    ledger::TagValues tags(std::span<const Tag> wanted) const override {
        return original_->tags(wanted);
    }
    void scan(ByteView from, ByteView until, const Visit& visit) const override {
        original_->scan(from, until, masking(visit));
    }
    void scan_reverse(ByteView from, ByteView until, const Visit& visit) const override {
        original_->scan_reverse(from, until, masking(visit));
    }

private:
    Visit masking(const Visit& visit) const {
        return [this, &visit](ByteView key, ByteView value) {
            const auto masked = masks_->mask(*original_, key, value);
            return visit(key, masked ? *masked : value);
        };
    }

    std::shared_ptr<const ledger::View> original_;
    std::shared_ptr<const Masks> masks_;
};

class MaskedView : public ledger::View {
public:
    MaskedView(std::shared_ptr<const ledger::View> view, std::shared_ptr<const Masks> its_masks)
        : View(
              std::make_shared<MaskingReader>(view, its_masks),
              std::shared_ptr<const ledger::Genesis>(view, &view->genesis()),
              [view](BlockIndex block) { return view->block_bytes(block); }
          ),
          original(std::move(view)),
          masks(std::move(its_masks)) {}

    const std::shared_ptr<const ledger::View> original;
    const std::shared_ptr<const Masks> masks;
};

const MaskedView* as_masked(const ledger::View& view) {
    return dynamic_cast<const MaskedView*>(&view);
}

bool is_current_declaration(const ledger::View& view, LeafIndex index) {
    return ledger::load<ledger::Declaration>(view, schema::declaration(~index))->is_current();
}

std::optional<CurrentOrder> read_current_order(const ledger::View& view, LeafIndex index) {
    const auto leaf = ledger::read_leaf(view.leaf_text(index).value_or(""));
    const auto terms = leaf ? ledger::order_in(*leaf) : std::nullopt;
    if (!terms || !is_current_declaration(view, index)) {
        return std::nullopt;
    }
    CurrentOrder order{.terms = *terms, .index = index, .time = leaf->time};
    // An entry that has a row is never pruned.
    if (auto masked = masked_as_ordered(*terms, view.leaf_text(terms->about).value_or(""))) {
        order.row = row_of_object(masked->leaf, terms->about);
        order.hidden = std::move(masked->hidden);
    }
    return order;
}

}  // namespace

std::optional<Masks::Obeyed> Masks::obeyed(ByteView leaf_key, ByteView text) const {
    const auto [first, end] = by_leaf_.equal_range(leaf_key);
    for (auto each = first; each != end; ++each) {
        if (auto masked = masked_as_ordered(each->second.terms, text)) {
            return Obeyed{.order = &each->second, .masked = std::move(masked->text)};
        }
    }
    return std::nullopt;
}

// Most keys are ruled out by their first byte.
std::optional<Bytes> Masks::mask(const ledger::View& original, ByteView key, ByteView value) const {
    const char kind = key.front();
    if (kind == schema::leaf.first) {
        auto found = obeyed(key, value);
        return found ? std::optional(std::move(found->masked)) : std::nullopt;
    }
    if (kind == schema::command.first) {
        return mask_command(original, value);
    }
    if (kind != schema::offer.first && kind != schema::retirement.first &&
        kind != schema::inventory.first) {
        return std::nullopt;
    }
    const auto row = rows_.find(offer_of_title(key));
    return row != rows_.end() ? std::optional(mask_object(key, value, row->second.hidden))
                              : std::nullopt;
}

// With the digest of a sealed entry, its texts could be guessed from its hash.
std::optional<Bytes> Masks::mask_command(const ledger::View& original, ByteView value) const {
    auto row = ledger::decoded<ledger::CommandRow>(value);
    const Bytes key = schema::leaf(row.leaf);
    const auto found = concerns(key) ? obeyed(key, original.get(key).value_or("")) : std::nullopt;
    if (!found) {
        return std::nullopt;
    }
    row.digest = ledger::read_leaf(found->masked)->digest;
    return encode(row);
}

std::shared_ptr<const ledger::View> Withholder::mask(std::shared_ptr<const ledger::View> view) {
    if (view->head().size > followed_) {
        const bool has_dropped = drop_ended_orders(*view);
        if (add_new_orders(*view) || has_dropped) {
            masks_ = orders_.empty() ? nullptr : std::make_shared<const Masks>(orders_);
        }
        followed_ = view->head().size;
    }
    return masks_ ? std::make_shared<const MaskedView>(std::move(view), masks_) : view;
}

// No index lists withdrawals. So this reads the new leaves, or the orders' rows if they are fewer.
bool Withholder::drop_ended_orders(const ledger::View& view) {
    bool may_have_ended = view.head().size - followed_ > orders_.size();
    for (LeafIndex leaf = followed_; leaf < view.head().size && !may_have_ended; ++leaf) {
        may_have_ended = view.leaf_text(leaf).value_or("").contains(ledger::declaration_type);
    }
    const auto has_ended = [&](const auto& each) {
        return !is_current_declaration(view, each.first);
    };
    return may_have_ended && std::erase_if(orders_, has_ended) > 0;
}

// The index has the newest declaration first. Any shop can lengthen it, so no part is read twice.
bool Withholder::add_new_orders(const ledger::View& view) {
    const std::size_t before = orders_.size();
    const Bytes prefix = schema::declarations_by("kind", ledger::withheld_kind);
    const Bytes end =
        ledger::above(schema::declaration_by("kind", ledger::withheld_kind, ~followed_));
    view.scan(prefix, end, [&](ByteView key, ByteView) {
        const LeafIndex index = ~read_u64(key.substr(prefix.size()));
        if (auto order = read_current_order(view, index)) {
            orders_.emplace(index, std::move(*order));
        }
        return true;
    });
    return orders_.size() > before;
}

const ledger::View& unmasked(const ledger::View& view) {
    const MaskedView* masked = as_masked(view);
    // NOLINTNEXTLINE(bugprone-return-const-ref-from-parameter): callers keep the view
    return masked != nullptr ? *masked->original : view;
}

std::shared_ptr<const ledger::View> masked_like(
    const ledger::View& view, std::shared_ptr<const ledger::View> other
) {
    const MaskedView* masked = as_masked(view);
    return masked != nullptr ? std::make_shared<const MaskedView>(std::move(other), masked->masks)
                             : other;
}

const CurrentOrder* order_masking(const ledger::View& view, LeafIndex leaf) {
    const MaskedView* masked = as_masked(view);
    const Bytes key = schema::leaf(leaf);
    if (masked == nullptr || !masked->masks->concerns(key)) {
        return nullptr;
    }
    const auto found = masked->masks->obeyed(key, masked->original->get(key).value_or(""));
    return found ? found->order : nullptr;
}

Status check_not_withheld(const ledger::View& view, LeafIndex leaf) {
    if (const CurrentOrder* order = order_masking(view, leaf)) {
        return refuse(
            ErrorCode::withheld, "leaf {} is withheld by the order in leaf {}", leaf, order->index
        );
    }
    return {};
}

std::optional<TimeMs> offer_withheld_at(const ledger::View& view, std::string_view offer) {
    const MaskedView* masked = as_masked(view);
    return masked != nullptr ? masked->masks->ordered_at(schema::offer(offer)) : std::nullopt;
}

Status check_copies_no_title(const ledger::View& view, const ledger::ParsedCommand& command) {
    // A revision repeats all terms as the shop has read them, so the mask would become the title.
    if (const auto* revise = std::get_if<ledger::OfferRevise>(&command.body);
        revise != nullptr && (revise->terms.title_zh == ledger::masked_text ||
                              revise->terms.title_en == ledger::masked_text)) {
        return refuse(
            ErrorCode::withheld, "the title of {} is withheld: give it a new one", revise->offer
        );
    }
    std::optional<CommandId> id;
    if (const auto* retire = std::get_if<ledger::CreditRetire>(&command.body)) {
        id = retire->inventory;
    } else if (const auto* claim = std::get_if<ledger::InventoryGreen>(&command.body)) {
        id = claim->inventory;
    }
    const auto inventory = id ? find_inventory(view, *id) : std::nullopt;
    if (inventory && inventory->state == ledger::InventoryState::filed &&
        order_masking(view, inventory->leaf) != nullptr) {
        return refuse(
            ErrorCode::withheld,
            "the title of inventory {} is withheld: its owner must replace the inventory first",
            id->hex()
        );
    }
    return {};
}

}  // namespace tanji::api
