#pragma once

#include "tests/api/small_city.h"

#include <cstddef>
#include <string>
#include <string_view>

namespace tanji::api {

inline const std::string coffee = "mall.coffee";

// The programme sz-green: one point per gram.
std::string programme_body(int version, int delay_days);

// The small city with a points programme: one point per gram, which can be spent at once and
// expires after a year. A mall sells ten cups of coffee for 50 points each. Alice has 265 points,
// Bob 200.
class Mall : public City {
protected:
    Mall();
    // Without a batch, so nobody has points.
    explicit Mall(std::uint64_t rules, std::uint64_t crowd = 3);

    void award_first_points();
    Response publish_programme(int version, int delay_days);
    static std::string terms(std::string_view price);
    ledger::Envelope by_mall(std::string_view type, int n, const std::string& body);
    Response publish_offer(int n, const std::string& offer, const std::string& stock);

    // --- a redemption has the number of the command that reserves it ---
    ledger::Envelope reservation(int n, int cups = 1, const std::string& who = alice);
    Response reserve(int n, int cups = 1, const std::string& who = alice);
    static std::string commitment(int redemption);
    Response confirm(int n, int redemption, std::string_view points);
    Response release(int n, int redemption);
    Response refund(int n, int redemption, std::string_view points);
    // Executes a command, so that a block is made and its sweeps run.
    void tick(int n);
    std::string available(const std::string& account);
    std::size_t count(const Response& list, std::string_view member = "data");
};

// Rules 1 publish exact amounts, and who bought what.
class MallUnderRules1 : public Mall {
protected:
    MallUnderRules1() : Mall(1) { award_first_points(); }
};

}  // namespace tanji::api
