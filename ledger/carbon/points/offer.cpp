#include "ledger/carbon/points/offer.h"

#include "ledger/base/rules.h"
#include "ledger/carbon/parties/permission.h"
#include "ledger/state/store/schema.h"

#include <algorithm>
#include <array>
#include <cassert>

namespace tanji::ledger {
namespace {

constexpr std::array<std::string_view, 4> window_names = {"none", "offer", "day", "month"};

std::string read_offer_id(JsonReader& body) {
    std::string offer = body.text("offer", 65);
    body.describe("offer", FieldKind::offer);
    if (!is_offer_id(offer)) {
        body.error("offer", "is not merchant.slug");
    }
    return offer;
}

void read_limit(JsonReader& body, OfferTerms& terms) {
    static constexpr std::array<std::string_view, 3> windows = {"offer", "day", "month"};
    if (body.is_null("limit")) {
        return;
    }
    body.object("limit", [&](JsonReader& in) {
        terms.limit_units = static_cast<std::uint32_t>(in.integer("units", 1, 1'000'000));
        terms.limit_window = static_cast<LimitWindow>(1 + in.word("window", windows));
    });
}

OfferTerms read_terms(JsonReader& body) {
    OfferTerms terms;
    body.object("title", [&](JsonReader& in) {
        terms.title_zh = in.text("zh", 128);
        terms.title_en = in.text("en", 128);
    });
    terms.price = body.amount_or_zero("price");
    terms.opens_at = body.time("opens_at");
    terms.closes_at = body.time("closes_at");
    read_limit(body, terms);
    terms.cooldown_s = static_cast<std::int64_t>(body.integer("cooldown_s", 0, 31'536'000));
    terms.quantity_max = static_cast<std::uint32_t>(body.integer("quantity_max", 1, 100));
    terms.hold_s_max = static_cast<std::int64_t>(body.integer("hold_s_max", 60, 86'400));
    terms.refund_days = static_cast<std::int64_t>(body.integer("refund_days", 0, 3'650));
    terms.terms = body.digest("terms");
    return terms;
}

Status check_terms(const OfferTerms& terms, TimeMs now) {
    if (terms.price == 0) {
        return refuse_at(
            ErrorCode::offer_invalid, "/body/price", "an offer must have a price in points"
        );
    }
    if (terms.opens_at >= terms.closes_at || terms.closes_at <= now) {
        return refuse_at(
            ErrorCode::offer_invalid, "/body/closes_at", "the offer would never be open"
        );
    }
    return {};
}

// Finds an offer that its merchant may change now. Checks in this order: offer_unknown,
// signatures_insufficient, offer_closed.
Result<Offer> open_offer(const Execution& execution, const std::string& id) {
    auto offer = find_offer(execution.state, id);
    if (!offer) {
        return refuse(ErrorCode::offer_unknown, "no offer {}", id);
    }
    if (!signed_by_member(execution, offer->merchant)) {
        return refuse(ErrorCode::signatures_insufficient, "{} did not sign", offer->merchant);
    }
    if (offer->closed) {
        return refuse(ErrorCode::offer_closed, "{} is closed", id);
    }
    return *offer;
}

std::uint64_t count_open(const Reader& reader, std::string_view merchant) {
    return load<std::uint64_t>(reader, schema::open_offers(merchant)).value_or(0);
}

void save_pickup(State& state, std::string_view offer, bool demanded) {
    if (demanded) {
        state.put(schema::offer_pickup(offer), {});
    } else if (demands_pickup(state, offer)) {
        state.erase(schema::offer_pickup(offer));
    }
}

void save_changed(Execution& execution, const std::string& id, Offer& offer) {
    offer.leaf = execution.leaf;
    offer.time = execution.now;
    save(execution.state, schema::offer(id), offer);
    execution.effects.offer = OfferEffect{
        .id = id,
        .revision = offer.revision,
        .state = offer.closed ? "closed" : "open",
    };
}

void lower(std::uint64_t& units, std::uint64_t by) {
    units -= std::min(units, by);
}

}  // namespace

std::string_view name_of(LimitWindow window) {
    return window_names.at(static_cast<std::size_t>(window));
}

bool Offer::balanced() const {
    const bool counted =
        supplied >= 0 && reserved >= 0 && returned >= 0 && remaining >= 0 && returned <= reserved;
    return limited ? counted && Int128{supplied} + returned == Int128{remaining} + reserved
                   : counted && remaining == 0 && supplied == 0;
}

std::string merchant_of(std::string_view offer) {
    return std::string(offer.substr(0, offer.find('.')));
}

bool is_offer_id(std::string_view text) {
    const auto dot = text.find('.');
    return dot != std::string_view::npos && is_member_slug(text.substr(0, dot)) &&
           is_slug(text.substr(dot + 1));
}

std::optional<Offer> find_offer(const Reader& reader, std::string_view offer) {
    return copy_object<Offer>(reader, schema::offer(offer));
}

std::vector<std::pair<std::string, Offer>> find_offers(
    const Reader& reader,
    std::string_view after,
    std::size_t limit,
    const std::function<bool(const std::string&, const Offer&)>& wanted
) {
    std::vector<std::pair<std::string, Offer>> offers;
    const Bytes from = after.empty() ? Bytes(schema::all_offers) : above(schema::offer(after));
    const Bytes end = schema::end_of(schema::all_offers);
    reader.scan(from, end, [&](ByteView key, ByteView value) {
        std::string id = text_at_end(key.substr(schema::all_offers.size()));
        auto offer = decoded<Offer>(value);
        if (wanted(id, offer)) {
            offers.emplace_back(std::move(id), std::move(offer));
        }
        return offers.size() < limit;
    });
    return offers;
}

bool demands_pickup(const Reader& reader, std::string_view offer) {
    return reader.get(schema::offer_pickup(offer)).has_value();
}

std::optional<OfferTitle> find_offer_title(
    const Reader& reader, std::string_view offer, std::uint32_t revision
) {
    const auto found = find_offer(reader, offer);
    return found && found->revision == revision
               ? std::optional(OfferTitle{found->terms.title_zh, found->terms.title_en})
               : load<OfferTitle>(reader, schema::offer_title(offer, revision));
}

OfferPublish OfferPublish::read(JsonReader& body) {
    OfferPublish publish;
    publish.offer = read_offer_id(body);
    publish.programme = body.slug("programme");
    publish.terms = read_terms(body);
    if (!body.is_null("stock")) {
        publish.stock = body.amount_or_zero("stock");
    }
    return publish;
}

OfferPublish OfferPublish::read_2(JsonReader& body) {
    OfferPublish publish = read(body);
    publish.pickup = body.boolean("pickup");
    return publish;
}

Status OfferPublish::apply(Execution& execution) const {
    const std::string merchant = merchant_of(offer);
    TRY(require_role(execution, merchant, Role::merchant, {}));
    if (find_offer(execution.state, offer)) {
        return refuse(ErrorCode::offer_exists, "offer {} already exists", offer);
    }
    const auto of_programme = find_programme(execution.state, programme);
    if (!of_programme) {
        return refuse(ErrorCode::programme_unknown, "no programme {}", programme);
    }
    if (!accepts_merchant(*of_programme, merchant)) {
        return refuse(
            ErrorCode::merchant_not_accepted,
            "points of {} cannot be spent with {}",
            programme,
            merchant
        );
    }
    TRY(check_terms(terms, execution.now));
    const std::uint64_t open = count_open(execution.state, merchant);
    if (open >= open_offers_max) {
        return refuse(ErrorCode::offer_limit, "{} has {} open offers", merchant, open);
    }
    save(execution.state, schema::open_offers(merchant), open + 1);
    Offer made;
    made.merchant = merchant;
    made.programme = programme;
    made.terms = terms;
    made.limited = stock.has_value();
    made.supplied = stock.value_or(0);
    made.remaining = made.supplied;
    save_pickup(execution.state, offer, pickup);
    save_changed(execution, offer, made);
    return {};
}

OfferRevise OfferRevise::read(JsonReader& body) {
    return {.offer = read_offer_id(body), .terms = read_terms(body), .pickup = std::nullopt};
}

OfferRevise OfferRevise::read_2(JsonReader& body) {
    OfferRevise revise = read(body);
    revise.pickup = body.boolean("pickup");
    return revise;
}

Status OfferRevise::apply(Execution& execution) const {
    TRY_ASSIGN(auto found, open_offer(execution, offer));
    TRY(check_terms(terms, execution.now));
    if (!older_rules::lacks_sales(execution.rules)) {
        save(
            execution.state,
            schema::offer_title(offer, found.revision),
            OfferTitle{found.terms.title_zh, found.terms.title_en}
        );
    }
    found.terms = terms;
    ++found.revision;
    if (pickup) {
        save_pickup(execution.state, offer, *pickup);
    }
    save_changed(execution, offer, found);
    return {};
}

OfferRestock OfferRestock::read(JsonReader& body) {
    return {.offer = read_offer_id(body), .units = body.amount("units")};
}

Status OfferRestock::apply(Execution& execution) const {
    TRY_ASSIGN(auto found, open_offer(execution, offer));
    if (!found.limited) {
        return refuse_at(ErrorCode::offer_invalid, "/body/units", "its stock is not limited");
    }
    // Checking `supplied` is enough, because `remaining` is never greater.
    if (units > amount_max - found.supplied) {
        return refuse(ErrorCode::amount_overflow, "a counter would be out of range");
    }
    found.supplied += units;
    found.remaining += units;
    save_changed(execution, offer, found);
    return {};
}

OfferClose OfferClose::read(JsonReader& body) {
    return {.offer = read_offer_id(body)};
}

Status OfferClose::apply(Execution& execution) const {
    TRY_ASSIGN(auto found, open_offer(execution, offer));
    found.closed = true;
    const std::uint64_t open = count_open(execution.state, found.merchant);
    assert(open > 0);
    save(execution.state, schema::open_offers(found.merchant), open - 1);
    save_changed(execution, offer, found);
    return {};
}

OfferLimit::OfferLimit(
    Execution& execution, const Programme& programme, const Account& account, std::string_view offer
)
    : execution_(execution),
      key_(schema::offer_use(account.text(), offer)),
      use_(load<OfferUse>(execution.state, key_).value_or(OfferUse{})) {
    const Day today = day_of(programme, execution.now);
    if (use_.day != today) {
        use_.day = today;
        use_.units_day = 0;
    }
    const Month this_month = month_of(programme, execution.now);
    if (use_.month != this_month) {
        use_.month = this_month;
        use_.units_month = 0;
    }
}

std::uint64_t OfferLimit::used(LimitWindow window) const {
    switch (window) {
        case LimitWindow::none:
            break;
        case LimitWindow::offer:
            return use_.units;
        case LimitWindow::day:
            return use_.units_day;
        case LimitWindow::month:
            return use_.units_month;
    }
    return 0;
}

Status OfferLimit::check(const OfferTerms& terms, std::uint64_t quantity) const {
    const std::uint64_t before = used(terms.limit_window);
    if (terms.limit_window != LimitWindow::none && before + quantity > terms.limit_units) {
        return refuse(
            ErrorCode::offer_limit_reached,
            "an account can take {} units per {}, and has taken {}",
            terms.limit_units,
            name_of(terms.limit_window),
            before
        );
    }
    const TimeMs next = use_.last + terms.cooldown_s * ms_per_s;
    if (execution_.now < next) {
        return refuse(ErrorCode::offer_cooldown, "the next reservation is possible at {}", next);
    }
    return {};
}

void OfferLimit::use(std::uint64_t quantity) {
    use_.units += quantity;
    use_.units_day += quantity;
    use_.units_month += quantity;
    use_.last = execution_.now;
    save(execution_.state, key_, use_);
}

void restore_limit(State& state, const Redemption& redemption) {
    const Bytes key = schema::offer_use(redemption.account.text(), redemption.offer);
    auto use = load<OfferUse>(state, key);
    if (!use) {
        return;  // the offer was closed behind the history horizon
    }
    lower(use->units, redemption.quantity);
    if (use->day == redemption.day) {
        lower(use->units_day, redemption.quantity);
    }
    if (use->month == redemption.month) {
        lower(use->units_month, redemption.quantity);
    }
    save(state, key, *use);
}

}  // namespace tanji::ledger
