#include "tests/api/busy_city.h"

#include <algorithm>

#include <fmt/format.h>

namespace tanji::api {

BusyCity::BusyCity(std::uint64_t rules, std::uint32_t riders, int batches) : Mall(rules) {
    for (std::uint32_t n = 0; n < riders; ++n) {
        riders_.push_back(sha256(std::to_string(n)).hex().substr(0, 32));
        apply(
            "account.open",
            fmt::format(
                R"({{"account":"{}","kind":"user","keys":[],"owner":null}})", riders_.back()
            )
        );
    }
    for (days_ago_ = batches - 1; days_ago_ > 0; --days_ago_) {
        issue(100 + days_ago_, {alice, bob});
    }
    std::vector<std::string> all = riders_;
    all.insert(all.begin() + riders / 3, bob);
    all.push_back(alice);
    issue(100, all);
    large_issue_ = node_.local()->head().size - 1;
    std::ranges::sort(riders_);
}

void BusyCity::apply(std::string_view type, const std::string& body) {
    const Response reply =
        desk_.post("/v1/commands", node_.command(type, id_of(++commands_), body));
    EXPECT_EQ(reply.status, 200) << reply.body;
}

std::string BusyCity::grant_of(const std::string& account) {
    return grant(
        account == alice ? alice_key_ : bob_key_, account, R"(account","history","records)"
    );
}

void BusyCity::issue(int n, const std::vector<std::string>& accounts) {
    std::vector<Ride> rides;
    rides.reserve(accounts.size());
    for (const std::string& account : accounts) {
        rides.push_back({.account = account, .metres = 2'000, .serial = ++rides_});
    }
    const Batch made = batch(n, rides);
    const Response submitted = upload_container(made);
    EXPECT_EQ(submitted.status, 201) << submitted.body;
    const Response attested = attest(made, n + 100);
    EXPECT_EQ(attested.status, 200) << attested.body;
}

}  // namespace tanji::api
