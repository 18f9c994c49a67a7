#include "tools/lib/client/replies.h"

#include "ledger/base/rules.h"
#include "ledger/carbon/parties/member.h"
#include "tools/lib/base/failure.h"

#include <algorithm>
#include <functional>
#include <limits>

namespace tanji::client {
namespace {

constexpr std::size_t any_size = std::numeric_limits<std::size_t>::max();

// A JsonReader that has no limits of its own, and ignores unknown members.
class ReplyReader : public JsonReader {
public:
    ReplyReader(const JsonValue& value, std::string pointer, JsonErrors& errors)
        : JsonReader(value, std::move(pointer), errors),
          object_(value) {}

    // Whether to read a member: it is present, or else it must be and its absence is the error.
    bool expects(std::string_view name, bool is_required) const {
        return is_required || object_.find(name) != nullptr;
    }
    // Nothing if the member is null, or absent and not required.
    template <typename Read>
    auto nullable(std::string_view name, Read read, bool is_required = true) {
        const bool has_value = expects(name, is_required) && !is_null(name);
        return has_value ? std::optional(std::invoke(read, *this, name)) : std::nullopt;
    }

    std::string any_text(std::string_view name) { return text(name, any_size); }
    std::uint64_t number(std::string_view name) { return integer(name, 0, json_integer_max); }
    ReplyReader inner(std::string_view name) {
        static const JsonValue missing;
        const JsonValue* found = member(name);
        return {found != nullptr ? *found : missing, pointer(name), errors()};
    }
    std::vector<ReplyReader> objects(std::string_view name) {
        std::vector<ReplyReader> all;
        for (const JsonValue& element : elements(name, 0, any_size)) {
            all.emplace_back(element, fmt::format("{}/{}", pointer(name), all.size()), errors());
        }
        return all;
    }
    std::vector<std::int64_t> indexes(std::string_view name) {
        std::vector<std::int64_t> all;
        for (const JsonValue& element : elements(name, 0, any_size)) {
            if (element.integer() == nullptr) {
                error(name, "is not a list of indexes");
                break;
            }
            all.push_back(static_cast<std::int64_t>(*element.integer()));
        }
        return all;
    }

private:
    const JsonValue& object_;
};

// `object` is the name of its schema.
void throw_first(const JsonErrors& errors, std::string_view object) {
    if (errors.any()) {
        const Error first = errors.refusal().error();
        const std::string why = fmt::format("{} (at {})", first.detail, first.pointer);
        tools::fail(tools::Cause::unavailable, tr("the node sent a malformed {}: {}", object, why));
    }
}

}  // namespace

Batch read_batch(const JsonValue& reply, std::uint64_t rules) {
    JsonErrors errors;
    ReplyReader in(reply, "", errors);
    Batch batch;
    batch.id = in.any_text("id");
    batch.state = in.any_text("state");
    batch.methodology = in.any_text("methodology");
    batch.factors = in.any_text("factors");
    batch.count = in.number("count");
    batch.conflicts = in.inner("counts").number("conflict");
    batch.block = in.number("index");
    batch.leaves = in.indexes("leaves");
    if (const JsonValue* header = in.member("header")) {
        batch.header = *header;
    }
    batch.programme = in.nullable("programme", &ReplyReader::any_text);
    batch.verifier = in.nullable("verifier", &ReplyReader::any_text);
    batch.submitted_at = in.nullable("submitted_at", &ReplyReader::time);
    batch.issued_at = in.nullable("issued_at", &ReplyReader::time);
    if (in.expects("correctable_until", !older_rules::lacks_atomic_corrections(rules))) {
        batch.corrects = in.nullable("corrects", &ReplyReader::any_text);
        batch.correctable_until = batch.issued_at
                                      ? in.time("correctable_until")
                                      : in.nullable("correctable_until", &ReplyReader::time);
    }
    batch.method = in.nullable("method", &ReplyReader::any_text, false);
    batch.erased = in.nullable("erased", &ReplyReader::indexes, false);
    batch.released = in.nullable("released", &ReplyReader::indexes, false);
    throw_first(errors, "Activity");
    return batch;
}

Offer read_offer(const JsonValue& reply, std::uint64_t rules) {
    JsonErrors errors;
    ReplyReader in(reply, "", errors);
    Offer offer;
    OfferTerms& terms = offer.terms;
    offer.programme = in.any_text("programme");
    terms.title_zh = in.inner("title").any_text("zh");
    terms.title_en = in.inner("title").any_text("en");
    terms.price = in.amount("price");
    terms.opens_at = in.time("opens_at");
    terms.closes_at = in.time("closes_at");
    if (auto limit = in.nullable("limit", &ReplyReader::inner)) {
        terms.limit = OfferTerms::Limit{limit->number("units"), limit->any_text("window")};
    }
    terms.cooldown_s = in.number("cooldown_s");
    terms.quantity_max = in.number("quantity_max");
    terms.hold_s_max = in.number("hold_s_max");
    terms.refund_days = in.number("refund_days");
    terms.terms = in.digest("terms");
    offer.has_stock = in.nullable("stock", &ReplyReader::inner).has_value();
    if (in.expects("pickup", !older_rules::lacks_sales(rules))) {
        offer.pickup = in.boolean("pickup");
    }
    throw_first(errors, "Offer");
    return offer;
}

Redemption read_redemption(const JsonValue& reply, std::uint64_t rules) {
    JsonErrors errors;
    ReplyReader in(reply, "", errors);
    Redemption sale;
    sale.state = in.any_text("state");
    sale.offer = in.any_text("offer");
    sale.merchant = in.any_text("merchant");
    sale.quantity = in.number("quantity");
    sale.points = in.amount_or_zero("points");
    sale.confirmed = in.amount_or_zero("confirmed");
    sale.refunded = in.amount_or_zero("refunded");
    sale.reserved_at = in.time("reserved_at");
    sale.hold_until = in.time("hold_until");
    sale.confirmed_at = in.nullable("confirmed_at", &ReplyReader::time);
    sale.refund_until = in.nullable("refund_until", &ReplyReader::time);
    if (auto voucher = in.nullable("voucher", &ReplyReader::inner)) {
        sale.voucher = Redemption::Voucher{
            .commitment = voucher->any_text("commitment"),
            .release = voucher->any_text("release"),
            .sealed = voucher->nullable(
                "sealed", &ReplyReader::any_text, !older_rules::lacks_sales(rules)
            ),
            .used_at =
                voucher->nullable("used_at", &ReplyReader::time, !older_rules::lacks_sales(rules)),
        };
    }
    for (ReplyReader& step : in.objects("steps")) {
        if (const auto command = step.nullable("command", &ReplyReader::any_text)) {
            sale.commands.push_back(*command);
        }
    }
    if (in.expects("pickup", !older_rules::lacks_sales(rules))) {
        ReplyReader title = in.inner("title");
        sale.title = Message{title.any_text("en"), title.any_text("zh")};
        ReplyReader pickup = in.inner("pickup");
        sale.demands_pickup = pickup.boolean("demanded");
        sale.pickup_commitment = pickup.nullable("commitment", &ReplyReader::any_text);
        sale.box = in.nullable("box", &ReplyReader::any_text);
        sale.sold_at = in.nullable("sold_at", &ReplyReader::time);
        sale.till = in.nullable("till", &ReplyReader::number);
        sale.invoice = in.nullable("invoice", &ReplyReader::any_text);
    }
    if (in.expects("returned", !lacks_unit_refunds(rules))) {
        sale.returned = in.number("returned");
        sale.remaining = in.number("remaining");
    }
    throw_first(errors, "Redemption");
    return sale;
}

std::uint64_t Redemption::refunded_units(Amount refund) const {
    const Amount paid = std::max<Amount>(1, confirmed);
    const Int128 before = refunded;
    const Int128 units = (before + refund) * quantity / paid - before * quantity / paid;
    return static_cast<std::uint64_t>(std::min<Int128>(units, quantity - returned.value()));
}

AccountView read_account(const JsonValue& reply, std::uint64_t rules) {
    JsonErrors errors;
    ReplyReader in(reply, "", errors);
    AccountView view;
    view.account = in.any_text("account");
    view.kind = in.any_text("kind");
    view.state = in.any_text("state");
    view.as_of = in.inner("as_of").time("time");
    for (ReplyReader& purse : in.objects("points")) {
        view.available_points[purse.any_text("programme")] = purse.amount_or_zero("available");
    }
    for (ReplyReader& holding : in.objects("credits")) {
        view.held_credits[holding.any_text("class")] = holding.amount_or_zero("held");
    }
    if (auto erasure = in.nullable("erasure", &ReplyReader::inner, false)) {
        view.erasure_asked_at = erasure->time("asked_at");
    }
    if (in.expects("keys", !older_rules::has_fixed_members(rules))) {
        view.keys.emplace();
        for (ReplyReader& key : in.objects("keys")) {
            view.keys->push_back({
                .public_key = key.any_text("public"),
                .from = key.nullable("from", &ReplyReader::time),
                .until = key.nullable("until", &ReplyReader::time),
            });
        }
        if (auto change = in.nullable("change", &ReplyReader::inner)) {
            view.change = AccountView::Change{
                .kind = change->any_text("kind"),
                .at = change->nullable("at", &ReplyReader::time).value_or(ledger::time_never),
            };
        }
        view.closed_at = in.nullable("closed_at", &ReplyReader::time);
    }
    view.frozen_until = in.nullable("frozen_until", &ReplyReader::time, false);
    view.suspended_until = in.nullable("suspended_until", &ReplyReader::time, false);
    throw_first(errors, "AccountView");
    return view;
}

// A key that a recovery will add is listed already, with a start in the future or none.
bool AccountView::has_valid_key(std::string_view key) const {
    const auto is_it = [&](const Key& each) {
        return each.public_key == key && each.from && *each.from <= as_of &&
               (!each.until || *each.until > as_of);
    };
    return state != "closed" && keys && std::ranges::any_of(*keys, is_it);
}

}  // namespace tanji::client
