#include "tools/cmd/demo/work.h"

#include "ledger/base/json_fields.h"
#include "ledger/carbon/points/pickup_code.h"
#include "node/base/file.h"
#include "tools/cmd/demo/sender.h"
#include "tools/cmd/demo/waiting.h"

#include <future>

#include <fmt/format.h>

namespace tanji::node {
namespace {

using tools::Json;
using tools::json_object;

constexpr Day misnamed_days_ago = 2;
// Too few for a public figure, or on a month's 2nd the first page would show only their district.
constexpr int commuter_count = 6;

class WaitingWork {
public:
    WaitingWork(const DemoCity& city, const DemoNodes& nodes, std::uint64_t seed)
        : city_(city),
          nodes_(nodes),
          ledger_(nodes.any().service()),
          sender_(ledger_, nodes.alliance(), read_u64(random_bytes(8))),
          rider_(nodes.data().holders.at(demo_rider)),
          key_(demo_key(seed, rider_.key)),
          // As the wallet page names it.
          card_(demo_card(sha256("demo card\n" + demo_secret(seed, rider_.key).hex()).hex())) {}

    std::string seed();

private:
    std::string day(Day from_today) const {
        return to_text(civil_from_day(demo_yesterday(ledger_.now_ms()) + 1 + from_today));
    }
    Json statement(std::string_view kind, Json fields) const;
    JsonValue as_rider(const std::string& target, const Json& body) const;
    void log_in();
    std::string link_card() const;
    void enrol_commuters() const;
    void deliver_files() const;
    std::string order_coffee(const CommandId& id);
    void start_bonus() const;
    std::string propose_rate();
    std::string enter_office(std::string_view member, std::string_view role) const;
    void await_points(std::string_view provider) const;
    void refresh_today() const;

    const DemoCity& city_;
    const DemoNodes& nodes_;
    RunningLedger ledger_;
    DemoSender sender_;
    const DemoData::Holder& rider_;
    SigningKey key_;
    std::string card_;
    std::string token_;  // of the rider's login
    std::string delivered_day_ = day(-1);
};

// What the rider's phone would sign (docs/formats.md, "Gateways").
Json WaitingWork::statement(std::string_view kind, Json fields) const {
    fields.add({
        {"ledger", sender_.genesis().ledger.hex()},
        {"account", rider_.account},
        {"key", key_.public_key()},
    });
    ledger::Envelope envelope{
        .payload_type = fmt::format("application/vnd.tanji.{}+json", kind),
        .payload = fields.text(),
    };
    envelope.signatures.push_back({.keyid = key_.id(), .sig = key_.sign(signed_bytes(envelope))});
    return Json::raw(to_text(envelope));
}

JsonValue WaitingWork::as_rider(const std::string& target, const Json& body) const {
    return call_gateway(city_.url("wallet"), token_, target, body.text());
}

void WaitingWork::log_in() {
    const JsonValue begun = as_rider("/v1/logins/begin", json_object({{"login", "key"}}));
    const Json proof = statement(
        "login", json_object({{"gateway", "wallet"}, {"challenge", begun.text_in("challenge")}})
    );
    const Json login = json_object({{"login", "key"}, {"envelope", proof}});
    token_ = as_rider("/v1/logins", login).text_in("token");
}

// Returns the link's ID.
std::string WaitingWork::link_card() const {
    const std::string first_day = day(-misnamed_days_ago);
    const Json request = json_object({{"card", card_}, {"first_day", first_day}});
    const auto ticket = city_.call("metro", "/v1/link-tickets", request.text()).text_in("ticket");
    const JsonValue terms = as_rider("/v1/me/links/preview", json_object({{"ticket", ticket}}));
    const Json consent = json_object({
        {"do", "link"},
        {"to", "metro"},
        {"ticket", ticket},
        {"terms", sha256(terms.text_in("text")).hex()},
        {"first_day", first_day},
    });
    return as_rider("/v1/me/links", statement("link", consent)).text_in("id");
}

// In parallel, because each waits for the ledger.
void WaitingWork::enrol_commuters() const {
    const Day first_day = demo_yesterday(ledger_.now_ms());
    std::vector<std::future<void>> enrolled;
    enrolled.reserve(commuter_count);
    for (int n = 0; n < commuter_count; ++n) {
        const std::string user = fmt::format("commuter-{}", n);
        enrolled.push_back(std::async(std::launch::async, &DemoCity::enrol, &city_, user, first_day)
        );
    }
    std::ranges::for_each(enrolled, &std::future<void>::get);
}

// The table of distances knows 车公庙, but not 车公庙站.
void WaitingWork::deliver_files() const {
    constexpr std::string_view rows =
        "card,number,start,end,from,to\n"
        "{0},G1,{1} 08:02:11,{1} 08:27:40,深大,车公庙站\n"
        "{0},G2,{1} 18:10:05,{1} 18:36:52,车公庙站,深大\n"
        "{0},G3,{2} 08:04:30,{2} 08:39:12,深大,会展中心\n"
        "{0},G4,{2} 18:21:47,{2} 18:55:03,会展中心,深大\n";
    constexpr std::string_view metro_rows =
        "{0},M{2}A,{1} 08:{2}:05,{1} 08:51:30,世界之窗,会展中心\n"
        "{0},M{2}B,{1} 18:{2}:41,{1} 18:54:12,会展中心,世界之窗\n";
    constexpr std::string_view bicycle_rows =
        "{0},B{2}A,{1} 07:{2}:20,{1} 07:42:00,{2}40\n"
        "{0},B{2}B,{1} 19:{2}:09,{1} 19:44:00,{2}90\n";
    std::string gates = fmt::format(rows, card_, day(-misnamed_days_ago), day(-1));
    std::string bicycles = "card,number,start,end,distance_m\n";
    for (int n = 0; n < commuter_count; ++n) {
        const std::string card = demo_card(fmt::format("commuter-{}", n));
        const int minute = 20 + n;  // also varies the ride's number and distance
        gates += fmt::format(metro_rows, card, day(-1), minute);
        bicycles += fmt::format(bicycle_rows, card, day(-1), minute);
    }
    const auto deliver = [&](const char* provider, const char* name, const std::string& text) {
        const auto file = fmt::format("{}/inbox/{}-{}.csv", city_.folder(provider), name, day(-1));
        must(write_file(file, text, 0600, Existing::refuse));
    };
    deliver("metro", "gates", gates);
    deliver("ev", "bicycles", bicycles);
}

// Returns the pickup code, which the rider's key derives (docs/formats.md, "Pickup codes and
// vouchers").
std::string WaitingWork::order_coffee(const CommandId& id) {
    const Hash derived = key_.derive("tanji/pickup@v1\n" + Bytes(id.view()));
    const auto secret =
        *ledger::PickupSecret::from(derived.view().substr(0, ledger::PickupSecret::length));
    const client::RedemptionReserve reserve{
        .account = rider_.account,
        .offer = "shop.coffee",
        .points = nodes_.data().coffee_points,
        .hold_s = 86'400,
        .pickup = ledger::pickup_commitment(id, secret),
    };
    must(sender_.send(reserve.draft(sender_.genesis().rules), {&key_}, id));
    return to_text(ledger::PickupCode{id, secret});
}

// Returns the session's token.
std::string WaitingWork::enter_office(std::string_view member, std::string_view role) const {
    const Json body = json_object({{"role", role}});
    return call_gateway(city_.office_url(member), "", "/v1/session/demo", body.text())
        .text_in("token");
}

// Finance requests the campaign, and a manager approves it.
void WaitingWork::start_bonus() const {
    constexpr Amount bonuses = 2'000;
    const std::string office = city_.office_url("wallet");
    const Json campaign = json_object({
        {"name", "新人礼 / Welcome"},
        {"trigger", "sign-up"},
        {"points", nodes_.data().coffee_points},
        {"budget", bonuses * nodes_.data().coffee_points},
        {"first_day", day(0)},
        {"last_day", day(90)},
    });
    // Until the gateway has added up the rider's months, it takes their next ride for their first.
    await_demo("the wallet has not counted the rider's months", [&] {
        return to_canonical_text(
                   *call_gateway(city_.url("wallet"), token_, "/v1/me").find("counting")
               ) == "false";
    });
    // The commuters' first rides precede the campaign, so no bonus is under way after the start.
    for (int n = 0; n < commuter_count; ++n) {
        const std::string user = fmt::format("/v1/users/commuter-{}", n);
        await_demo("the wallet has not counted a commuter's rides", [&] {
            return number_of(city_.call("wallet", user), "lifetime_grams") > 0;
        });
    }
    const JsonValue asked =
        call_gateway(office, enter_office("wallet", "finance"), "/v1/campaigns", campaign.text());
    const std::string path = "/v1/cases/" + to_canonical_text(*asked.find("approval"));
    const std::string manager = enter_office("wallet", "manager");
    const auto digest = call_gateway(office, manager, path).find("request")->text_in("digest");
    call_gateway(office, manager, path + "/approve", json_object({{"digest", digest}}).text());
}

// Twice the points from next week on. It lacks one vote. Returns the proposal's ID.
std::string WaitingWork::propose_rate() {
    constexpr Day voting_days = 7;
    const Json terms = city_programme(3, 2, day(voting_days + 1));
    const Json body = json_object({
        {"action", json_object({{"type", "programme.publish"}, {"v", 2}, {"body", terms}})},
        {"expires_at", sender_.now() + voting_days * ms_per_day},
    });
    DemoSender::Keys in_favour;
    for (const std::string member : {"wallet", "metro", "ev"}) {
        in_favour.push_back(sender_.key_of(member));
    }
    const tools::Draft open{.type = "proposal.open", .body = body.text()};
    return must(sender_.send(open, in_favour)).command.hex();
}

// The gateways first summed up their day before the files came. At midnight, their rides stop
// being yesterday's.
void WaitingWork::await_points(std::string_view provider) const {
    const std::string office = city_.office_url(provider);
    const std::string token = enter_office(provider, "data");
    await_demo("the rides of a provider's file have earned nothing", [&] {
        call_gateway(office, token, "/v1/jobs", R"({"jobs":["rides_summary"]})");
        const JsonValue today = call_gateway(office, token, "/v1/today");
        const JsonValue* rides = list_of(today, "members").at(0).find("rides");
        const JsonValue* outcomes = rides != nullptr ? rides->find("outcomes") : nullptr;
        return day(-1) != delivered_day_ ||
               (outcomes != nullptr && number_of(*outcomes, "issued") > 0);
    });
}

void WaitingWork::refresh_today() const {
    constexpr const char* jobs = R"({"jobs":["today_peers","today_ledger","today_months"]})";
    call_gateway(city_.office_url("wallet"), enter_office("wallet", "manager"), "/v1/jobs", jobs);
}

std::string WaitingWork::seed() {
    constexpr std::size_t token_bytes_max = 1'024;
    const auto pem = [&](const std::string& member) { return sender_.key_of(member)->to_pem(); };
    log_in();
    const std::string link = link_card();
    enrol_commuters();
    deliver_files();
    const auto token = must(read_file(nodes_.file("keys/verico.token"), token_bytes_max));
    const CommandId order = sender_.draw_id();
    Json roles = json_object({
        {"citizen", json_object({})},
        {"rider", json_object({{"account", rider_.account}, {"key", key_.to_pem()}})},
        {"cashier",
         json_object({{"key", pem("shop")}, {"order", order.hex()}, {"code", order_coffee(order)}})
        },
        {"verifier",
         json_object({{"key", pem("verico")}, {"token", token}, {"apiKey", city_.api_key("verico")}}
         )},
        {"provider", json_object({{"office", city_.office_url("metro")}})},
    });
    await_points("metro");
    await_points("ev");
    if (city_.has_grants()) {
        start_bonus();
        const Json complaint = json_object({
            {"kind", "no_points"},
            {"link", link},
            {"day", day(-misnamed_days_ago)},
            {"text", "上下班坐了地铁，没有积分。 / I took the metro to work, and got no points."},
        });
        as_rider("/v1/me/cases", complaint);
        roles.add("clerk", json_object({{"office", city_.office_url("wallet")}}));
        roles.add(
            "official", json_object({{"key", pem("registry")}, {"proposal", propose_rate()}})
        );
    }
    refresh_today();
    return roles.text();
}

}  // namespace

std::string seed_work(const DemoCity& city, const DemoNodes& nodes, std::uint64_t seed) {
    return WaitingWork(city, nodes, seed).seed();
}

}  // namespace tanji::node
