#include "tools/cmd/demo/data.h"

#include "ledger/base/crypto.h"
#include "ledger/base/ids.h"
#include "ledger/base/json.h"
#include "ledger/carbon/activities/batch_row.h"
#include "ledger/carbon/credits/book.h"
#include "ledger/carbon/points/lot.h"
#include "ledger/carbon/points/points_book.h"
#include "ledger/log/sample.h"
#include "tools/cmd/demo/assets.h"
#include "tools/cmd/demo/sender.h"
#include "tools/lib/base/json_builder.h"

#include <algorithm>
#include <array>
#include <cstdint>
#include <optional>
#include <span>
#include <string_view>

#include <fmt/format.h>

namespace tanji::node {
namespace {

// The offers and redemptions of the demo. All of them are SYNTHETIC.

struct DemoShops {
    std::uint64_t offers = 0;
    std::uint64_t redemptions = 0;
};

constexpr std::size_t redemption_count = 40;
constexpr std::size_t fate_sold = 2;
constexpr int hold_s = 900;
constexpr int short_hold_s = 60;  // expires while the banner is being read

struct DemoOffer {
    std::string_view id;
    std::string_view zh;
    std::string_view en;
    std::string_view programme;
    Amount price;
    Amount stock;  // 0: unlimited
    std::string_view icon;
};
constexpr std::array<DemoOffer, 12> offers = {{
    {"ev.charge-10kwh", "充电10度", "10 kWh of charging", "ride-points", 300, 500, "charge"},
    {"ev.charge-5kwh", "充电5度", "5 kWh of charging", "green-points", 250, 500, "charge"},
    {"ev.parking-hour", "停车一小时", "An hour of parking", "ride-points", 120, 0, "voucher"},
    {"metro.day-pass", "地铁日票", "A day on the metro", "green-points", 400, 200, "card"},
    {"metro.ride", "地铁单程票", "A metro ride", "ride-points", 100, 0, "ride"},
    {"metro.ride-green", "地铁单程票", "A metro ride", "green-points", 150, 0, "ride"},
    {"shop.bag", "环保袋", "A shopping bag", "green-points", 80, 300, "bag"},
    {"shop.coffee", "咖啡一杯", "A cup of coffee", "green-points", 200, 1'000, "drink"},
    {"shop.cup", "随行杯", "A cup to keep", "ride-points", 350, 40, "gift"},
    {"shop.metro-card", "地铁储值卡", "A metro card", "green-points", 300, 100, "card"},
    {"shop.tea", "茶一杯", "A cup of tea", "ride-points", 90, 1'000, "drink"},
    {"shop.voucher-10", "十元券", "A voucher of 10 yuan", "green-points", 500, 0, "voucher"},
}};

// 10,000 points are 1 yuan, and a ride of 12 km earns 560.
constexpr std::array<DemoOffer, 11> city_offers = {{
    {"ev.charge-1kwh", "充电1度", "1 kWh of charging", city_points, 12'000, 500, "charge"},
    {"ev.parking-hour", "停车一小时", "An hour of parking", city_points, 50'000, 0, "voucher"},
    {"metro.day-pass", "地铁日票", "A day on the metro", city_points, 250'000, 200, "card"},
    {"metro.ride", "地铁2元票", "A ¥2 metro ticket", city_points, 20'000, 0, "ride"},
    {"shop.bag", "环保袋", "A shopping bag", city_points, 5'000, 300, "bag"},
    {"shop.coffee", "咖啡立减2元", "¥2 off a coffee", city_points, 20'000, 5'000, "drink"},
    {"shop.cup", "随行杯", "A cup to keep", city_points, 150'000, 40, "gift"},
    {"shop.metro-card", "地铁卡充值1元", "¥1 on a metro card", city_points, 10'000, 100, "card"},
    {"shop.plant", "绿植一盆", "A potted plant", city_points, 60'000, 200, "gift"},
    {"shop.tea", "茶饮立减1元", "¥1 off a tea", city_points, 10'000, 1'000, "drink"},
    {"shop.voucher-10", "十元券", "A voucher of 10 yuan", city_points, 100'000, 0, "voucher"},
}};

struct DemoPlace {
    std::string_view merchant;
    std::string_view zh;
    std::string_view en;
    std::string_view hours;
};
constexpr std::array<DemoPlace, 3> shop_places = {{
    {"ev", "福田区示例大道 20 号（虚构）", "20 Example Avenue, Futian (invented)", "0:00–24:00"},
    {"metro", "各站客服中心（虚构）", "Any station's service desk (invented)", "6:30–23:00"},
    {"shop", "南山区示例路 8 号（虚构）", "8 Example Road, Nanshan (invented)", "8:00–20:00"},
}};
constexpr std::string_view terms_zh = "仅供演示。请在营业时间内到店领取，不兑现、不找零。";
constexpr std::string_view terms_en = "Demo only. Collect during opening hours. No cash value.";

std::string merchant_of(std::string_view offer) {
    return std::string(offer.substr(0, offer.find('.')));
}

class Shops {
public:
    // The accounts need no keys, because the wallet signs for them.
    Shops(DemoSender& sender, std::span<const UserId> accounts, bool is_city)
        : sender_(sender),
          accounts_(accounts),
          offers_(is_city ? std::span<const DemoOffer>(city_offers) : offers) {}

    // Publishes the offers, once.
    Status open();
    // One or two customers collect a cheap reward, if they have the points.
    Status sell_on(Day day);
    // About forty redemptions: reserved, confirmed, partly or fully refunded, released, and some
    // whose hold expires while the demo runs.
    Result<DemoShops> run();
    const DemoOffer& find(std::string_view id) const {
        return *std::ranges::find(offers_, id, &DemoOffer::id);
    }

private:
    Status publish(const DemoOffer& offer);
    Status redeem(std::size_t number, const DemoOffer& offer, std::size_t fate);
    Status order(const tools::Draft& draft, const DemoOffer& offer);

    DemoSender& sender_;
    std::span<const UserId> accounts_;
    std::span<const DemoOffer> offers_;
    DemoShops made_;
};

Status Shops::order(const tools::Draft& draft, const DemoOffer& offer) {
    auto sent = sender_.send(draft, {sender_.key_of(merchant_of(offer.id))});
    return sent ? Status() : refusal(sent);
}

Status Shops::publish(const DemoOffer& offer) {
    const TimeMs now = sender_.now();
    const client::OfferTerms terms{
        .title_zh = std::string(offer.zh),
        .title_en = std::string(offer.en),
        .price = offer.price,
        .opens_at = now,
        .closes_at = now + 180 * ms_per_day,
        .quantity_max = 5,
        .hold_s_max = 86'400,
        .refund_days = 14,
        .terms = sha256(fmt::format("{}\n\n{}", terms_zh, terms_en)),
    };
    const auto stock = offer.stock == 0 ? std::nullopt : std::optional(offer.stock);
    const client::OfferPublish publish{
        std::string(offer.id), terms, std::string(offer.programme), stock
    };
    ++made_.offers;
    return order(publish.draft(sender_.genesis().rules), offer);
}

Status Shops::redeem(std::size_t number, const DemoOffer& offer, std::size_t fate) {
    const Account account(accounts_[number % accounts_.size()]);
    const auto lots = find_lots(*sender_.view(), account.text());
    Amount usable = 0;
    for (const auto& [lot, left] : lots) {
        usable += lot.programme == offer.programme ? left.available : 0;
    }
    if (usable < offer.price) {
        return {};
    }
    const CommandId id = sender_.draw_id();
    const client::RedemptionReserve reserve{
        .account = account.text(),
        .offer = std::string(offer.id),
        .points = offer.price,
        .hold_s = static_cast<std::uint64_t>(fate == 9 ? short_hold_s : hold_s),
        .instruction = sender_.draw_hash(),
    };
    TRY(sender_.send(reserve.draft(sender_.genesis().rules), {sender_.key_of("wallet")}, id));
    ++made_.redemptions;
    if (fate == 8) {
        return order(client::RedemptionRelease{id.hex(), "SYNTHETIC"}.draft(), offer);
    }
    if (fate < 2 || fate == 9) {
        return {};
    }
    const client::RedemptionConfirm confirm{id.hex(), offer.price, sender_.draw_hash()};
    TRY(order(confirm.draft(sender_.genesis().rules), offer));
    if (fate == 6 || fate == 7) {
        const Amount points = fate == 6 ? offer.price / 2 : offer.price;
        const client::RedemptionRefund refund{
            .redemption = id.hex(), .points = points, .reason = "SYNTHETIC"
        };
        return order(refund.draft(), offer);
    }
    return {};
}

Status Shops::open() {
    for (const DemoOffer& offer : offers_.subspan(made_.offers)) {
        TRY(publish(offer));
    }
    return {};
}

Status Shops::sell_on(Day day) {
    constexpr std::array<std::string_view, 3> cheap = {"shop.tea", "shop.bag", "shop.coffee"};
    const auto number = static_cast<std::size_t>(day);
    TRY(open());
    TRY(redeem(number, find(cheap.at(number % cheap.size())), fate_sold));
    return number % 2 == 0 ? redeem(7 * number + 1, find("shop.bag"), fate_sold) : Status();
}

Result<DemoShops> Shops::run() {
    TRY(open());
    for (std::size_t i = 0; i < redemption_count; ++i) {
        // A city's shops are ordinary ones, with at most one refund a day.
        const bool is_ordinary = offers_.front().programme == city_points && (i == 6 || i >= 10);
        TRY(redeem(i, offers_[i % offers_.size()], is_ordinary ? fate_sold : i % 10));
    }
    return made_;
}

constexpr std::size_t account_count = 50;
constexpr std::size_t keyed_accounts = 5;
constexpr TimeMs today_takes_ms = 60'000;

constexpr std::string_view library_name = "演示图书馆 / Demo library";

using NamedHolding = std::pair<std::string, ledger::Holding>;
std::optional<NamedHolding> largest_holding(const ledger::View& view, const UserId& account) {
    const auto holdings = find_holdings(view, account.hex());
    if (holdings.empty()) {
        return std::nullopt;
    }
    return std::ranges::max(holdings, {}, [](const auto& holding) { return holding.second.held; });
}

Amount available_points(
    const ledger::View& view, const UserId& account, std::string_view programme
) {
    for (const auto& [name, purse] : find_purses(view, account.hex())) {
        if (name == programme) {
            return purse.available;
        }
    }
    return 0;
}

std::vector<UserId> draw_accounts(std::uint64_t seed) {
    SeededRandom dice(seed, "accounts");
    std::vector<UserId> accounts;
    for (std::size_t i = 0; i < account_count; ++i) {
        accounts.push_back(dice.fixed<UserId>());
    }
    return accounts;
}

class Seeder {
public:
    // The ids of commands are derived from `draws`.
    Seeder(
        DemoLedger& ledger,
        const DemoAlliance& alliance,
        std::uint64_t seed,
        std::uint64_t draws,
        TimeMs now,
        bool is_city = false
    )
        : sender_(ledger, alliance, draws),
          seed_(seed),
          now_(now),
          accounts_(draw_accounts(seed)),
          records_(seed, alliance.event_keys, now),
          last_day_{
              .region = "440305",
              .people = std::span(accounts_).subspan(is_city ? demo_rider + 1 : 0),
              .first = demo_yesterday(now) - (is_city ? 1 : 0),
              .last = demo_yesterday(now) - (is_city ? 1 : 0),
              .has_everybody = is_city,
          },
          is_city_(is_city),
          shops_(sender_, std::span(accounts_).subspan(keyed_accounts), is_city) {
        data_.programme = programme("green-points");
    }

    // What everything else needs: documents and accounts.
    Status found();
    Status play_months(DemoPast& past);
    // The last day's rides, and today's shops.
    Result<DemoData> run();
    Status report_again(std::uint64_t number, std::string_view programme);
    Status add_library();

private:
    std::string_view programme(std::string_view usual) const {
        return is_city_ ? city_points : usual;
    }
    Status publish_documents();
    Status publish_programmes();
    Status add_draw_keys();
    Status allow_programs();
    Status open_accounts();
    Result<std::string> report(const DemoReport& report);
    Status report_everything();
    Status report_for_staff();
    Status retire_some();
    Status open_shops();
    void list_holders();
    std::vector<ledger::Record> trips(
        std::string_view kind, std::string_view label, std::size_t count, std::uint64_t metres_max
    ) {
        return records_.trips(last_day_, kind, label, count, metres_max);
    }
    // In a city, they must not distort the month's trend.
    std::size_t trips_a_day() const { return is_city_ ? 48 : 260; }
    std::vector<ledger::Record> metro_trips() {
        return trips("metro.exit", "trips", trips_a_day(), 18'000);
    }

    DemoSender sender_;
    std::uint64_t seed_;
    TimeMs now_;
    std::vector<UserId> accounts_;
    DemoRecords records_;
    // Yesterday. In a city it is the day before, because the gateways report yesterday, and it
    // lacks the rider, whose days have to look real.
    DemoDays last_day_;
    std::vector<SigningKey> holder_keys_;
    std::vector<UserId> commuters_;
    bool is_city_;
    Shops shops_;
    DemoData data_;
};

// The rows for buses alone, so that each methodology still has one factor set that fits.
std::string factors_of_buses() {
    JsonValue pack = parse_json(assets::pack_factors_3).value();
    for (auto& [name, value] : std::get<JsonValue::Object>(pack.value)) {
        if (name == "set") {
            value.value = std::string(bus_factors);
        } else if (name == "rows") {
            std::erase_if(std::get<JsonValue::Array>(value.value), [](const JsonValue& row) {
                const JsonValue* mode = row.find("where")->find("mode");
                return mode == nullptr || *mode->string() != "electric-bus";
            });
        }
    }
    return to_canonical_text(pack);
}

Status Seeder::publish_documents() {
    const auto governors = sender_.governors();
    const std::string buses = factors_of_buses();
    for (const std::string_view document : {assets::pack_factors, std::string_view(buses)}) {
        TRY(sender_.send(client::publish_factors(document), governors));
    }
    for (const std::string_view document :
         {assets::pack_metro, assets::pack_bus, assets::pack_bike, assets::pack_household}) {
        TRY(sender_.send(client::publish_methodology("sz-ph", document), governors));
    }
    return {};
}

// The owners of the programmes are governors too, so their signatures are included.
Status Seeder::publish_programmes() {
    if (is_city_) {
        constexpr std::string_view role =
            R"({"member":"wallet","role":"programme","scope":["city-points"],"rank":null,"until":null})";
        const auto governors = sender_.governors();
        TRY(sender_.send({.type = "role.grant", .body = std::string(role)}, governors));
        const std::string body(assets::pack_city_points);
        TRY(sender_.send({.type = "programme.publish", .body = body}, governors));
        return {};
    }
    for (const std::string_view body : {assets::pack_green_points, assets::pack_ride_points}) {
        const tools::Draft draft{.type = "programme.publish", .body = std::string(body)};
        auto sent = sender_.send(draft, sender_.governors());
        TRY(sent);
    }
    return {};
}

Status Seeder::open_accounts() {
    for (std::size_t i = 0; i < account_count; ++i) {
        client::AccountOpen open{.account = accounts_[i].hex()};
        DemoSender::Keys keys = {sender_.key_of("wallet")};
        if (i < keyed_accounts) {
            holder_keys_.push_back(demo_key(seed_, fmt::format("wallet-{}", i + 1)));
            open.keys = {holder_keys_.back().public_key()};
            keys.push_back(&holder_keys_.back());
        }
        TRY(sender_.send(open.draft(), keys));
    }
    for (const auto& commuter : is_city_ ? demo_commuters(seed_) : std::vector<DemoCommuter>()) {
        client::AccountOpen open{.account = commuter.account.hex()};
        open.keys = {commuter.key.public_key()};
        TRY(sender_.send(open.draft(), {sender_.key_of("wallet"), &commuter.key}));
        commuters_.push_back(commuter.account);
    }
    return {};
}

Result<std::string> Seeder::report(const DemoReport& report) {
    auto batch = submit(sender_, report);
    data_.records += batch ? report.records.size() : 0;
    return batch;
}

Status Seeder::report_everything() {
    const std::string region(last_day_.region);
    const auto rides = trips("bike.order", "rides", trips_a_day(), 6'000);
    // The wallet's app reports twenty rides that the operator reports too, and twenty others.
    auto seen_by_app = trips("bike.order", "app-rides", 20, 6'000);
    seen_by_app.insert(seen_by_app.end(), rides.begin(), rides.begin() + 20);
    DemoDays at_home = last_day_;
    at_home.people = at_home.people.last(is_city_ ? 30 : account_count);  // a city's other meters
    const auto meters = records_.meter_days(at_home, is_city_ ? at_home.people.size() : 60);
    const std::string_view green = data_.programme;
    const std::string_view cycling = programme("ride-points");
    const std::array<DemoReport, 4> reports = {
        DemoReport{"metro", "operator", "metro-shenzhen@1", green, region, metro_trips()},
        DemoReport{"ev", "operator", "bike-demo@1", cycling, region, rides},
        DemoReport{"wallet", "app", "bike-demo@1", cycling, region, std::move(seen_by_app)},
        DemoReport{"ev", "operator", "household-electricity@1", green, region, meters},
    };
    for (const DemoReport& each : reports) {
        TRY_ASSIGN(auto batch, report(each));
        const auto row = find_batch(*sender_.view(), *CommandId::from_hex(batch));
        data_.conflicts += row->counts.back();
        const bool is_city_meters = is_city_ && &each == &reports.back();
        TRY(accept(sender_, batch, is_city_meters ? "verify-b" : "verico"));
        data_.batches.push_back(batch);
    }
    if (is_city_) {
        return report_for_staff();
    }
    // One more batch that stays unattested, as an example.
    auto open = report({
        .provider = "metro",
        .rank = "operator",
        .methodology = "metro-shenzhen@1",
        .programme = green,
        .region = region,
        .records = trips("metro.exit", "more-trips", 30, 18'000),
    });
    return open ? Status{} : refusal(open);
}

// The verifier's gateway signs for the metro and the charging company, so the rider's batch waits.
// The app's earlier batch spans days, or the city's report would expect one daily.
Status Seeder::report_for_staff() {
    const auto report_rides = [&](const DemoDays& days, std::string_view label, std::size_t count) {
        const auto rides = records_.trips(days, "bike.order", label, count, 6'000);
        return report({"wallet", "app", "bike-demo@1", city_points, std::string(days.region), rides}
        );
    };
    DemoDays earlier = last_day_;
    earlier.last -= civil_from_day(earlier.last - 4).day > 3 ? 4 : 7;  // all in one month
    earlier.first = earlier.last - 3;
    TRY_ASSIGN(const auto batch, report_rides(earlier, "earlier", 30));
    TRY(accept(sender_, batch, "verify-b"));
    DemoDays of_rider = last_day_;
    of_rider.people = std::span(accounts_).subspan(demo_rider, 1);
    of_rider.has_everybody = false;
    TRY(report_rides(of_rider, "rider", 3));
    return {};
}

// The wallet reports a metro trip that the metro has already reported.
Status Seeder::report_again(std::uint64_t number, std::string_view programme) {
    const auto trips = metro_trips();
    auto repeated = report({
        .provider = "wallet",
        .rank = "payer",
        .methodology = "metro-shenzhen@1",
        .programme = programme,
        .region = std::string(last_day_.region),
        .records = {trips.at(number % trips.size())},
    });
    return repeated ? Status{} : refusal(repeated);
}

Status Seeder::retire_some() {
    for (std::size_t i = 2; i < keyed_accounts; ++i) {
        const auto holding = largest_holding(*sender_.view(), accounts_[i]);
        if (!holding || holding->second.held <= 10) {
            continue;
        }
        const client::CreditRetire retire{
            .account = accounts_[i].hex(),
            .credit_class = holding->first,
            .amount = holding->second.held / 2,
            .purpose = "voluntary",
            .commitment = sha256("SYNTHETIC").hex(),  // nodes publish no citizen's text
            .statement = "SYNTHETIC",
        };
        TRY(sender_.send(retire.draft(), {&holder_keys_[i]}));
        ++data_.retirements;
    }
    return {};
}

Status Seeder::add_library() {
    constexpr Amount used_wh = 120'000;
    constexpr Amount ug_per_wh = 530'600;
    constexpr Amount uncovered = 10'000;
    constexpr Amount gift_max = 3'000;
    const DemoSender::Keys custodian = {sender_.key_of("wallet")};
    const std::string venue = sender_.draw_id().hex();
    TRY(sender_.send(client::AccountOpen{venue, "venue"}.draft(), custodian));
    const CommandId inventory = sender_.draw_id();
    const std::string filing = fmt::format(
        R"({{"account":"{}","title":"{}","kind":"place","region":"440305","from":"{}","to":"{}",)"
        R"("people":null,"boundary":"阅览室 / Reading room","left_out":null,"lines":[)"
        R"({{"source":"power","what":"照明 / Lighting","unit":"Wh","amount":"{}","factor":"{}",)"
        R"("from":"public-factors-core@1/grid-cn-2023"}}],"cuts":[],"verifier":null,)"
        R"("report":null,"replaces":null,"instruction":"{}"}})",
        venue,
        library_name,
        to_text(civil_from_day(last_day_.last - 6)),
        to_text(civil_from_day(last_day_.last)),
        used_wh,
        ug_per_wh,
        sender_.draw_hash().hex()
    );
    const tools::Draft file{.type = "inventory.file", .body = filing};
    TRY(sender_.send(file, custodian, inventory));
    Amount left = used_wh * ug_per_wh / micrograms_per_gram - uncovered;
    for (std::size_t i = keyed_accounts; i < account_count && left > 0; ++i) {
        const auto holding = largest_holding(*sender_.view(), accounts_[i]);
        const Amount grams = holding ? std::min({left, gift_max, holding->second.held}) : 0;
        if (grams == 0) {
            continue;
        }
        const client::CreditRetire retire{
            .account = accounts_[i].hex(),
            .credit_class = holding->first,
            .amount = grams,
            .purpose = "neutrality",
            .inventory = inventory.hex(),
            .instruction = sender_.draw_hash(),
        };
        TRY(sender_.send(retire.draft(), custodian));
        left -= grams;
    }
    return {};
}

Status Seeder::open_shops() {
    TRY_ASSIGN(auto shops, shops_.run());
    data_.coffee_points = shops_.find("shop.coffee").price;
    data_.offers = shops.offers;
    data_.redemptions = shops.redemptions;
    return {};
}

void Seeder::list_holders() {
    const auto view = sender_.view();
    for (std::size_t i = 0; i < keyed_accounts; ++i) {
        const auto holding = largest_holding(*view, accounts_[i]);
        if (!holding) {
            continue;
        }
        data_.holders.push_back({
            .account = accounts_[i].hex(),
            .key = fmt::format("wallet-{}", i + 1),
            .grams = holding->second.held,
            .credit_class = holding->first,
            .points = available_points(*view, accounts_[i], data_.programme),
        });
    }
}

// From rules 3 on, verifiers need them before the first batch.
Status Seeder::add_draw_keys() {
    const ledger::Genesis& genesis = sender_.genesis();
    for (const ledger::Member& member : genesis.members) {
        if (older_rules::has_unproven_samples(genesis.rules) ||
            member.grant(ledger::Role::verifier, {}, sender_.now()) == nullptr) {
            continue;
        }
        const SigningKey* key = sender_.key_of(member.member);
        const auto drawing = ledger::draw_key_of(*key).public_key();
        TRY(sender_.send(client::add_draw_key(member.member, drawing), {key}));
    }
    return {};
}

Status Seeder::allow_programs() {
    if (!older_rules::lacks_attestation_methods(sender_.genesis().rules)) {
        TRY(sender_.send(client::set_review("sz-ph", 0), sender_.governors()));
    }
    return {};
}

Status Seeder::found() {
    for (const auto step :
         {&Seeder::add_draw_keys,
          &Seeder::allow_programs,
          &Seeder::publish_documents,
          &Seeder::publish_programmes,
          &Seeder::open_accounts}) {
        TRY((this->*step)());
    }
    return {};
}

Status Seeder::play_months(DemoPast& past) {
    constexpr Day days_of_sales = 42;
    const auto sell = [this](Day day) {
        return day < last_day_.last - days_of_sales ? Status() : shops_.sell_on(day);
    };
    const DemoCityLife city{.commuters = commuters_, .evening = sell};
    if (is_city_) {  // for the rides in the metro's gate file
        records_.reserve_hour(accounts_[demo_rider], last_day_.last, 8);
        records_.reserve_hour(accounts_[demo_rider], last_day_.last, 18);
    }
    TRY_ASSIGN(
        auto played,
        node::play_months(
            past, sender_, records_, accounts_, holder_keys_, now_, is_city_ ? &city : nullptr
        )
    );
    data_.records += played.records;
    data_.retirements += played.retirements;
    return {};
}

Result<DemoData> Seeder::run() {
    for (const auto step :
         {&Seeder::report_everything, &Seeder::retire_some, &Seeder::open_shops}) {
        TRY((this->*step)());
    }
    list_holders();
    return std::move(data_);
}

}  // namespace

std::vector<DemoCommuter> demo_commuters(std::uint64_t seed) {
    constexpr int count = 24;
    SeededRandom dice(seed, "commuters");
    std::vector<DemoCommuter> commuters;
    commuters.reserve(count);
    for (int n = 0; n < count; ++n) {
        commuters.push_back({dice.fixed<UserId>(), demo_key(seed, fmt::format("commuter-{}", n))});
    }
    return commuters;
}

Result<DemoData> seed_demo(
    api::Service& service, const DemoAlliance& alliance, std::uint64_t seed, TimeMs now
) {
    RunningLedger ledger(service);
    Seeder seeder(ledger, alliance, seed, seed, now);
    auto founded = seeder.found();
    return founded ? seeder.run() : refusal(founded);
}

Result<DemoData> seed_past(
    DemoPast& past, const DemoAlliance& alliance, std::uint64_t seed, TimeMs now, bool is_city
) {
    Seeder seeder(past, alliance, seed, seed, now, is_city);
    auto done = seeder.found();
    if (done) {
        done = seeder.play_months(past);
    }
    TRY(done);
    past.set_clock(now - today_takes_ms);
    return seeder.run();
}

Status seed_library(DemoLedger& ledger, const DemoAlliance& alliance, std::uint64_t seed) {
    return Seeder(ledger, alliance, seed, read_u64(random_bytes(8)), ledger.now_ms()).add_library();
}

std::vector<std::string> demo_offer_details(const DemoAlliance& alliance, TimeMs now) {
    std::vector<std::string> bodies;
    for (const DemoOffer& offer : city_offers) {
        const std::string merchant = merchant_of(offer.id);
        const DemoPlace& place = *std::ranges::find(shop_places, merchant, &DemoPlace::merchant);
        JsonWriter out;
        const auto write = [&](std::string_view name, std::string_view zh, std::string_view en) {
            out.name(name).open_object().member("zh", zh).member("en", en).close_object();
        };
        out.open_object().member("ledger", alliance.genesis.ledger.hex()).member("offer", offer.id);
        out.member("time", static_cast<std::uint64_t>(now)).member("icon", offer.icon);
        write("address", place.zh, place.en);
        write("hours", fmt::format("每天 {}", place.hours), fmt::format("Daily {}", place.hours));
        write("terms", terms_zh, terms_en);
        tools::Json body = tools::json_object({});
        if (offer.id == "shop.cup" || offer.id == "shop.plant") {
            const auto image = offer.id == "shop.cup" ? assets::demo_cup : assets::demo_plant;
            out.member("photo", sha256(image).hex());
            body.add("image", to_base64(image));
        }
        ledger::Envelope envelope{
            .payload_type = "application/vnd.tanji.offer-details+json",
            .payload = out.close_object().take(),
        };
        const SigningKey& key = alliance.keys.at(merchant);
        envelope.signatures.push_back({.keyid = key.id(), .sig = key.sign(signed_bytes(envelope))});
        bodies.push_back(body.add("envelope", tools::Json::raw(to_text(envelope))).text());
    }
    return bodies;
}

Status report_again(
    api::Service& service,
    const DemoAlliance& alliance,
    std::uint64_t seed,
    TimeMs now,
    std::uint64_t number,
    const std::string& programme
) {
    const std::uint64_t draws = read_u64(random_bytes(8));
    RunningLedger ledger(service);
    return Seeder(ledger, alliance, seed, draws, now, programme == city_points)
        .report_again(number, programme);
}

}  // namespace tanji::node
