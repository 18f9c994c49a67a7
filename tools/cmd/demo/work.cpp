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
constexpr std::size_t colleague_count = 5;

// A user of the wallet's gateway, who sends what the wallet page would send.
class WalletUser {
public:
    // Logs in with the account's key.
    WalletUser(const DemoCity& city, const Hash& ledger, std::string account, SigningKey key);

    // By GET if there is no body.
    JsonValue call(const std::string& target, std::string body = {}) const {
        return call_gateway(city_.url("wallet"), token_, target, std::move(body));
    }
    // Returns the link's ID.
    std::string link(const char* provider, const std::string& card, const std::string& from) const;
    // Waits until the gateway has added up the user's earlier months.
    void await_counted() const;

private:
    Json statement(std::string_view kind, Json fields) const;

    const DemoCity& city_;
    Hash ledger_;
    std::string account_;
    SigningKey key_;
    std::string token_;
};

WalletUser::WalletUser(
    const DemoCity& city, const Hash& ledger, std::string account, SigningKey key
)
    : city_(city),
      ledger_(ledger),
      account_(std::move(account)),
      key_(std::move(key)) {
    const JsonValue begun = call("/v1/logins/begin", R"({"login":"key"})");
    const Json proof = statement(
        "login", json_object({{"gateway", "wallet"}, {"challenge", begun.text_in("challenge")}})
    );
    const Json login = json_object({{"login", "key"}, {"envelope", proof}});
    token_ = call("/v1/logins", login.text()).text_in("token");
}

// What the phone would sign (docs/formats.md, "Gateways").
Json WalletUser::statement(std::string_view kind, Json fields) const {
    fields.add({{"ledger", ledger_.hex()}, {"account", account_}, {"key", key_.public_key()}});
    ledger::Envelope envelope{
        .payload_type = fmt::format("application/vnd.tanji.{}+json", kind),
        .payload = fields.text(),
    };
    envelope.signatures.push_back({.keyid = key_.id(), .sig = key_.sign(signed_bytes(envelope))});
    return Json::raw(to_text(envelope));
}

std::string WalletUser::link(const char* provider, const std::string& card, const std::string& from)
    const {
    const Json request = json_object({{"card", card}, {"first_day", from}});
    const auto ticket = city_.call(provider, "/v1/link-tickets", request.text()).text_in("ticket");
    const JsonValue terms = call("/v1/me/links/preview", json_object({{"ticket", ticket}}).text());
    const Json consent = json_object({
        {"do", "link"},
        {"to", provider},
        {"ticket", ticket},
        {"terms", sha256(terms.text_in("text")).hex()},
        {"first_day", from},
    });
    return call("/v1/me/links", statement("link", consent).text()).text_in("id");
}

void WalletUser::await_counted() const {
    await_demo("the wallet has not counted a user's months", [&] {
        return to_canonical_text(*call("/v1/me").find("counting")) == "false";
    });
}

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
          card_(demo_card(sha256("demo card\n" + demo_secret(seed, rider_.key).hex()).hex())),
          commuters_(demo_commuters(seed)) {}

    std::string seed();

private:
    std::string day(Day from_today) const {
        return to_text(civil_from_day(demo_yesterday(ledger_.now_ms()) + 1 + from_today));
    }
    void enrol_commuter(std::size_t number, const std::string& invitation) const;
    void enrol_commuters(const WalletUser& rider) const;
    void deliver_files() const;
    std::string order_coffee(const CommandId& id);
    void start_campaign(const char* name, const char* trigger, Amount points) const;
    std::string propose_rate();
    std::string enter_office(std::string_view member, std::string_view role) const;
    void await_points(std::string_view provider) const;
    void run_wallet_jobs() const;

    const DemoCity& city_;
    const DemoNodes& nodes_;
    RunningLedger ledger_;
    DemoSender sender_;
    const DemoData::Holder& rider_;
    SigningKey key_;
    std::string card_;
    std::vector<DemoCommuter> commuters_;
    std::string delivered_day_ = day(-1);
};

void WaitingWork::enrol_commuter(std::size_t number, const std::string& invitation) const {
    const auto& [account, key] = commuters_.at(number);
    const WalletUser user(city_, sender_.genesis().ledger, account.hex(), key);
    for (const char* provider : {"metro", "ev"}) {
        user.link(provider, commuter_card(number), delivered_day_);
    }
    if (number < colleague_count) {
        const Json joining = json_object({{"join_group", invitation}, {"share_grams", true}});
        user.call("/v1/me", joining.text());
    }
    user.await_counted();
}

// In parallel, because each waits for the gateways' disks and rounds. Until the wallet has counted
// a user's months, it would pay the sign-up bonus for their next ride.
void WaitingWork::enrol_commuters(const WalletUser& rider) const {
    const Json group = json_object({{"name", "演示公司 / Demo Ltd"}, {"kind", "company"}});
    const JsonValue profile =
        rider.call("/v1/me", json_object({{"new_group", group}, {"share_grams", true}}).text());
    const std::string invitation = list_of(profile, "groups").at(0).text_in("invitation");
    std::vector<std::future<void>> enrolled;
    enrolled.reserve(commuters_.size());
    for (std::size_t n = 0; n < commuters_.size(); ++n) {
        enrolled.push_back(
            std::async(std::launch::async, &WaitingWork::enrol_commuter, this, n, invitation)
        );
    }
    std::ranges::for_each(enrolled, &std::future<void>::get);
    rider.await_counted();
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
        "{0},M{2}A,{1} 08:{2}:05,{1} 08:{3}:30,世界之窗,会展中心\n"
        "{0},M{2}B,{1} 18:{2}:41,{1} 18:{3}:12,会展中心,世界之窗\n";
    constexpr std::string_view bicycle_rows =
        "{0},B{2}A,{1} 07:{2}:20,{1} 07:{3}:00,{2}40\n"
        "{0},B{2}B,{1} 19:{2}:09,{1} 19:{3}:00,{2}90\n";
    std::string gates = fmt::format(rows, card_, day(-misnamed_days_ago), day(-1));
    std::string bicycles = "card,number,start,end,distance_m\n";
    // All commuters make a public figure, which would be the only one of a month that has just
    // begun. The first page would then show nothing but their district.
    const bool begins_month = delivered_day_.ends_with("-01");
    for (std::size_t n = 0; n < (begins_month ? colleague_count : commuters_.size()); ++n) {
        const std::string card = commuter_card(n);
        const std::size_t minute = 10 + n;  // also varies the ride's number and distance
        gates += fmt::format(metro_rows, card, day(-1), minute, minute + 22);
        bicycles += fmt::format(bicycle_rows, card, day(-1), minute, minute + 12);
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
void WaitingWork::start_campaign(const char* name, const char* trigger, Amount points) const {
    constexpr Amount grants = 2'000;
    const std::string office = city_.office_url("wallet");
    const Json campaign = json_object({
        {"name", name},
        {"trigger", trigger},
        {"points", points},
        {"budget", grants * points},
        {"first_day", day(0)},
        {"last_day", day(90)},
    });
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

// So that Today, the group's sum and the ranks include the rides and the waiting work.
void WaitingWork::run_wallet_jobs() const {
    call_gateway(city_.office_url("wallet"), enter_office("wallet", "manager"), "/v1/jobs", "{}");
}

std::string WaitingWork::seed() {
    constexpr std::size_t token_bytes_max = 1'024;
    const auto pem = [&](const std::string& member) { return sender_.key_of(member)->to_pem(); };
    constexpr Amount check_in_points = 100;
    const WalletUser rider(city_, sender_.genesis().ledger, rider_.account, key_);
    const std::string link = rider.link("metro", card_, day(-misnamed_days_ago));
    enrol_commuters(rider);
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
        {"finance", json_object({{"key", pem("metro")}, {"shopKey", pem("shop")}})},
        {"provider", json_object({{"office", city_.office_url("metro")}})},
    });
    await_points("metro");
    await_points("ev");
    start_campaign("新人礼 / Welcome", "sign-up", nodes_.data().coffee_points);
    start_campaign("每日签到 / Check-in", "check-in", check_in_points);
    const Json complaint = json_object({
        {"kind", "no_points"},
        {"link", link},
        {"day", day(-misnamed_days_ago)},
        {"text", "上下班坐了地铁，没有积分。 / I took the metro to work, and got no points."},
    });
    rider.call("/v1/me/cases", complaint.text());
    roles.add("clerk", json_object({{"office", city_.office_url("wallet")}}));
    roles.add("official", json_object({{"key", pem("registry")}, {"proposal", propose_rate()}}));
    run_wallet_jobs();
    return roles.text();
}

}  // namespace

std::string seed_work(const DemoCity& city, const DemoNodes& nodes, std::uint64_t seed) {
    return WaitingWork(city, nodes, seed).seed();
}

}  // namespace tanji::node
