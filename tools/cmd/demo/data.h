// Seeds a demo ledger with documents, accounts, batches, retirements, offers and redemptions. It
// uses only ordinary signed commands, so the result can be audited like any other ledger. All data
// is SYNTHETIC and derived from the seed and the current time.

#pragma once

#include "api/service/service.h"
#include "ledger/base/result.h"
#include "tools/cmd/demo/alliance.h"
#include "tools/cmd/demo/history.h"

#include <functional>
#include <string>
#include <vector>

namespace tanji::node {

// The holder whom a city's visitors enter as the long-time rider.
inline constexpr std::size_t demo_rider = 1;

// The other users of a city's wallet gateway. They are enough for a k-anonymous figure or board.
struct DemoCommuter {
    UserId account;
    SigningKey key;
};
std::vector<DemoCommuter> demo_commuters(std::uint64_t seed);

// The content of a demo ledger, for the banner.
struct DemoData {
    struct Holder {
        std::string account;
        std::string key;  // name of its key file, `wallet-1`
        Amount grams = 0;
        std::string credit_class;
        Amount points = 0;  // to spend
    };
    std::vector<Holder> holders;             // accounts that have their own keys
    std::vector<std::string> batches;        // issued
    std::string programme = "green-points";  // of the holders' points
    Amount coffee_points = 0;
    std::uint64_t records = 0;
    std::uint64_t conflicts = 0;  // rides reported twice
    std::uint64_t retirements = 0;
    std::uint64_t offers = 0;
    std::uint64_t redemptions = 0;
};

// Fills the ledger of a running node: publishes the documents in packs/, opens 50 accounts, reports
// about 600 rides, trips and meter days of yesterday, 20 of them twice, attests all batches but
// one, retires credits of three holders, publishes offers and redeems some. `now` is the time of
// the first command.
Result<DemoData> seed_demo(
    api::Service& service, const DemoAlliance& alliance, std::uint64_t seed, TimeMs now
);

// The same with half a year before it (history.h), and without a node. All ends shortly before
// `now`. A city has the one programme city-points with its realistic prices, points for all months,
// weeks of sales, this month in all districts, and a batch that waits for a verifier's staff. It
// leaves yesterday's rides to its gateways.
// REQUIRES: `past` is new, and its ledger was founded at demo_begin(now).
Result<DemoData> seed_past(
    DemoPast& past,
    const DemoAlliance& alliance,
    std::uint64_t seed,
    TimeMs now,
    bool is_city = false
);

// Files a library's inventory of the last week. Accounts without keys cover all but 10 kg of it.
// REQUIRES: the ledger was seeded with `seed`, under rules 3 or later.
Status seed_library(DemoLedger& ledger, const DemoAlliance& alliance, std::uint64_t seed);

// Each offer's details, signed by its merchant, as the body of a request to a wallet's gateway.
std::vector<std::string> demo_offer_details(const DemoAlliance& alliance, TimeMs now);

// The wallet reports one of the metro's trips again. The ledger refuses this with
// activity_conflict, which the demo wants to show. Consecutive numbers are different trips. `now`
// must be the one given to seed_demo() or seed_past().
Status report_again(
    api::Service& service,
    const DemoAlliance& alliance,
    std::uint64_t seed,
    TimeMs now,
    std::uint64_t number,
    const std::string& programme = "green-points"
);

}  // namespace tanji::node
