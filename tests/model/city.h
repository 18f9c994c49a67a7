#pragma once

#include "ledger/base/rules.h"
#include "tests/model/act.h"

#include <string>
#include <string_view>
#include <utility>
#include <vector>

// What exists at the start, for model and ledger alike: members with their roles, schemes, and
// methodologies.
namespace tanji::model {

// The rules with which the city begins. A test can choose them before it plays.
inline std::uint64_t city_rules = newest_rules;
// How many people have to be behind a public sum, from rules 3 on.
inline std::size_t city_crowd = 1;
inline bool wants_crowds() {
    return city_rules >= 3 && city_crowd > 1;
}
// Whether the governors of a city that begins with older rules activate later ones, and the last
// that they activate.
inline bool city_upgrades = false;
inline std::uint64_t city_last_rules = 4;
// Such cities have more methodologies and commands. The others keep what each seed plays.
inline bool reaches_rules_4() {
    return city_rules >= 4 || city_upgrades;
}
inline bool reaches_rules_5() {
    return city_rules >= 5 || (city_upgrades && city_last_rules >= 5);
}
inline bool reaches_rules_6() {
    return city_rules >= 6 || (city_upgrades && city_last_rules >= 6);
}
inline bool reaches_rules_7() {
    return city_rules >= 7 || (city_upgrades && city_last_rules >= 7);
}

// The city begins with these rules and this crowd until the end of the test. It upgrades if
// `last_rules` are later ones.
class Under {
public:
    explicit Under(std::uint64_t rules, std::size_t crowd = 1, std::uint64_t last_rules = 0)
        : before_(std::exchange(city_rules, rules)) {
        city_crowd = crowd;
        city_upgrades = last_rules > rules;
        city_last_rules = last_rules;
    }
    ~Under() {
        city_rules = before_;
        city_crowd = 1;
        city_upgrades = false;
        city_last_rules = 4;
    }
    Under(const Under&) = delete;
    Under& operator=(const Under&) = delete;

private:
    std::uint64_t before_;
};

// Whether the verifier looks at enough records. In version 2, it looks at all or, if the act has
// too few for version 1, at none.
bool looks_at_all(const Attest& act, std::size_t records);

struct CityMember {
    std::string name;
    std::vector<std::string> provides = {};    // short names of methodologies
    std::vector<std::string> verifies = {};    // also short names of methodologies
    std::vector<std::string> programmes = {};  // programmes that it may own
    bool is_operator = false;
    bool is_merchant = false;
    bool is_registrar = false;
    bool is_acquirer = false;
    bool checks_inventories = false;  // from rules 3 on
};
// The scopes of its roles, ascending.
std::vector<std::string> provider_scope(const CityMember& member);
std::vector<std::string> verifier_scope(const CityMember& member);
const std::vector<CityMember>& city_members();  // ascending
const CityMember* find_city_member(std::string_view name);
// Whether the name is one of a member. Members that come later are called `m-1`, and shops `s-1`.
bool names_member(std::string_view name);
// The log key of the city's only node.
inline constexpr std::string_view city_node = "node/log";

struct CityScheme {
    std::string name;
    bool credits = true;
    std::int64_t reserve_ppm = 0;
    std::int64_t correction_days = 0;
    std::int64_t obligation_days = 0;
    std::string registrar = "registry";
    std::int64_t recovery_days = 7;
    std::int64_t reviewers = 1;
    bool grants = false;
};
const std::vector<CityScheme>& city_schemes();  // ascending
const CityScheme& city_scheme(std::string_view name);

struct CityMethod {
    std::string word;
    std::string slug;
    std::string scheme;
    Amount micrograms = 0;  // per unit
    std::int64_t settle_days = 0;
    std::string unit;
    std::string factor_mode;  // `mode` of its row in the factor set
    bool is_meter = false;    // counts intervals, and carries losses forward
    // The most that counts for an account in a day.
    Amount cap_records = none;
    Amount cap_micrograms = none;
};
const std::vector<CityMethod>& city_methods();
// Also the two of the scheme `gift`, which governors publish under rules 5: `gift` counts a
// microgram a piece, and `net-gift` carries losses.
const CityMethod& city_method(std::string_view word);

// The city's factors, and the only row of them that inventories name: for a Wh.
inline constexpr std::string_view city_factors = "test-factors@";
inline constexpr std::string_view city_power_row = "test-factors@1/household-electricity";
inline constexpr Amount city_power_factor = 530'600;

inline constexpr int city_offset = 480;  // minutes, for every methodology
inline constexpr std::int64_t report_within_days = 31;
inline constexpr std::int64_t attest_within_days = 60;
inline constexpr TimeMs city_founded = 1'795'226'400'000;  // 2026-11-21 10:00:00 +08:00

inline constexpr Amount gram = 1'000'000;   // in micrograms
inline constexpr Amount tonne = 1'000'000;  // in grams

// Genesis, a factor set, the methodologies, and from rules 3 on the draw keys of the verifiers.
std::uint64_t city_leaves();

std::string class_of(const CityMethod& method, std::int64_t period_start, std::string_view region);

}  // namespace tanji::model
