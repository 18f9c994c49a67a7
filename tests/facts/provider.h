#pragma once

#include "tools/lib/facts/derive.h"
#include "tools/lib/rides/plausibility.h"

#include <algorithm>
#include <cstdlib>
#include <deque>
#include <map>
#include <string>
#include <vector>

#include <fmt/format.h>

// Facts in few words, and a provider that keeps them in memory. Cards with the same first letter
// belong to one account. A station is a letter, and neighbours in the alphabet are 1 km apart.
namespace tanji::facts::tests {

inline constexpr TimeS hour = 3'600;
inline constexpr TimeS day = 24 * hour;

using Facts = std::vector<Fact>;
// By tag: "CARD START END INPUT".
using Rides = std::map<std::string, std::string>;

inline Fact fact_of(
    Fact::Kind kind, const std::string& tag, TimeS start, TimeS end, const std::string& card
) {
    Fact fact{.kind = kind, .tag = to_hex(tag), .start = start, .end = end, .link = to_hex(card)};
    fact.account.bytes[0] = static_cast<std::uint8_t>(card[0]);
    return fact;
}

inline Fact ride(
    const std::string& tag, TimeS start, TimeS end, Amount metres, const std::string& card = "a"
) {
    Fact fact = fact_of(Fact::Kind::ride, tag, start, end, card);
    fact.inputs = {metres};
    fact.is_timed_journey = true;
    return fact;
}

inline Fact enter(TimeS time, const std::string& station, const std::string& card = "a") {
    Fact fact = fact_of(Fact::Kind::entry, "", time, time, card);
    fact.places = {station, station};
    fact.longest_s = 6 * hour;
    return fact;
}

// Its tag is card and time, such as `a@900`.
inline Fact leave(TimeS time, const std::string& station, const std::string& card = "a") {
    Fact fact = fact_of(Fact::Kind::exit, fmt::format("{}@{}", card, time), time, time, card);
    fact.places = {station, station};
    fact.is_gated = fact.is_timed_journey = true;
    return fact;
}

inline Fact say(Fact::Kind kind, const Fact& about) {
    return fact_of(kind, from_hex(about.tag).value(), about.end, about.end, *from_hex(about.link));
}

inline Fact cancel(const Fact& about) {
    return say(Fact::Kind::cancellation, about);
}

class Provider : public Context {
public:
    Amount metres_a_station = 1'000;
    std::vector<Delivery> deliveries{{.is_live = true, .is_dated = true}};
    std::deque<Fact> facts;
    std::map<std::string, KnownRide> known_rides;

    // Stores the rows without deriving. They are dated if they have an export time.
    DeliveryId store(const Facts& rows, Stamp exported = 0) {
        const auto id = static_cast<DeliveryId>(deliveries.size());
        deliveries.push_back({true, exported != 0, exported != 0 ? exported : 1'000 + Stamp{id}});
        std::uint32_t line = 0;
        for (const Fact& row : rows) {
            Fact*& fact = by_value_[row.link + row.value()];
            fact = fact != nullptr ? fact : &facts.emplace_back(row);
            fact->statements.push_back({id, line++});
        }
        return id;
    }

    Rides deliver(const Facts& rows, Stamp exported = 0) {
        store(rows, exported);
        return derive_all();
    }

    Rides set_live(DeliveryId id, bool is_live) {
        deliveries.at(id).is_live = is_live;
        return derive_all();
    }

    std::vector<Fact*> all() {
        std::vector<Fact*> pointers;
        pointers.reserve(facts.size());
        for (Fact& fact : facts) {
            pointers.push_back(&fact);
        }
        return pointers;
    }

    Rides derive_all() { return derive_some(all()); }

    // As the gateway does, it remembers the rides.
    Rides derive_some(const std::vector<Fact*>& some, const std::vector<Fact*>& earlier = {}) {
        const RidesByTag derived = derive(some, earlier, *this);
        for (Fact* const fact : some) {
            known_rides.erase(fact->tag);
            for (Statement& statement : fact->statements) {
                statement.is_new = statement.is_new && !delivery(statement.delivery).is_live;
            }
        }
        for (const auto& [tag, each] : derived) {
            if (!each.valuation.values.empty()) {
                const TimeS start = (each.entry != nullptr ? each.entry : each.fact)->start;
                known_rides[tag] = {
                    each.valuation, each.basis, start, each.fact->end, each.fact->account
                };
            }
        }
        Rides rides;
        for (const auto& [tag, each] : known_rides) {
            rides[from_hex(tag).value()] = each.valuation.values;
        }
        return rides;
    }

    // Of the delivery's rows, in their order and separated by spaces.
    std::string outcomes(DeliveryId id) const {
        std::map<std::uint32_t, std::string_view> lines;
        for (const Fact& fact : facts) {
            for (const Statement& statement : fact.statements) {
                if (statement.delivery == id) {
                    lines[statement.line] = fact.outcome_of(statement);
                }
            }
        }
        std::string words;
        for (const auto& [line, word] : lines) {
            (words += words.empty() ? "" : " ") += word;
        }
        return words;
    }

    Delivery delivery(DeliveryId id) override { return deliveries.at(id); }

    Valuation value(const Trip& trip) override {
        const Fact& fact = *trip.fact;
        const Amount input =
            trip.entry != nullptr
                ? metres_a_station * std::abs(trip.entry->places[0][0] - fact.places[1][0])
                : trip.inputs.back();
        if (input <= 0) {
            return {.reason = "invalid"};
        }
        const TimeS seconds = fact.end - trip.start();
        return {
            .values =
                fmt::format("{} {} {} {}", *from_hex(fact.link), trip.start(), fact.end, input),
            .micrograms = input,
            .is_too_fast =
                fact.is_timed_journey && tools::is_too_fast("metro.exit", input, seconds),
        };
    }

    bool is_one_at_a_time(const Fact& fact) override { return fact.scene != "bills"; }

    const KnownRide* known(const std::string& tag) override {
        const auto found = known_rides.find(tag);
        return found != known_rides.end() ? &found->second : nullptr;
    }

private:
    std::map<Bytes, Fact*> by_value_;
};

}  // namespace tanji::facts::tests
