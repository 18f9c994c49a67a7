#include "tests/model/city.h"

#include "tests/model/calendar.h"

#include <algorithm>

#include <fmt/format.h>

namespace tanji::model {
namespace {

// A role for rides also covers the methodologies of later rules.
std::vector<std::string> slugs_of(const std::vector<std::string>& words) {
    std::vector<std::string> slugs;
    for (const std::string& word : words) {
        slugs.push_back(city_method(word).slug);
    }
    if (reaches_rules_4() && std::ranges::count(words, "ride") > 0) {
        slugs.push_back(city_method("bike").slug);
        slugs.push_back(city_method("meter").slug);
    }
    if (reaches_rules_5() && std::ranges::count(words, "ride") > 0) {
        slugs.push_back(city_method("gift").slug);
    }
    std::ranges::sort(slugs);
    return slugs;
}

}  // namespace

const std::vector<CityMember>& city_members() {
    static const std::vector<CityMember> members = {
        {.name = "acme"},
        {.name = "evpower", .is_merchant = true},
        {.name = "fund", .verifies = {"ride", "coin", "swap"}},
        {.name = "mall", .programmes = {"city"}, .is_merchant = true, .is_acquirer = true},
        {.name = "registry", .is_registrar = true},
        {.name = "rideco",
         .provides = {"ride", "coin"},
         .programmes = {"city", "keep", "slow", "vast"},
         .is_operator = true,
         .is_merchant = true},
        {.name = "szmetro",
         .provides = {"ride", "swap", "coin"},
         .verifies = {"coin"},
         .is_operator = true,
         .is_merchant = true,
         .checks_inventories = true},
        {.name = "verico", .verifies = {"ride", "coin", "swap"}, .checks_inventories = true},
    };
    return members;
}

std::vector<std::string> provider_scope(const CityMember& member) {
    return slugs_of(member.provides);
}

std::vector<std::string> verifier_scope(const CityMember& member) {
    std::vector<std::string> scope = slugs_of(member.verifies);
    if (city_rules >= 3 && member.checks_inventories) {
        scope.emplace_back("inventory");
        std::ranges::sort(scope);
    }
    return scope;
}

std::uint64_t city_leaves() {
    const auto verifiers = std::ranges::count_if(city_members(), [](const CityMember& member) {
        return !member.verifies.empty();
    });
    return 2 + city_methods().size() + (city_rules < 3 ? 0 : static_cast<std::uint64_t>(verifiers));
}

bool looks_at_all(const Attest& act, std::size_t records) {
    const bool has_findings = version_of(act) >= 2 && act.verdict != "accept";
    return has_findings || act.sampled >= std::min<std::size_t>(records, 20);
}

const CityMember* find_city_member(std::string_view name) {
    const auto found = std::ranges::find(city_members(), name, &CityMember::name);
    return found == city_members().end() ? nullptr : &*found;
}

bool names_member(std::string_view name) {
    return find_city_member(name) != nullptr || name.starts_with("m-") || name.starts_with("s-");
}

const std::vector<CityScheme>& city_schemes() {
    static const std::vector<CityScheme> schemes = {
        {.name = "ant", .credits = false, .correction_days = 40, .obligation_days = 5},
        {.name = "sz-ph", .reserve_ppm = 55'555, .correction_days = 20, .obligation_days = 5},
    };
    return schemes;
}

const CityScheme& city_scheme(std::string_view name) {
    static const CityScheme gift = {.name = "gift", .credits = false, .grants = true};
    return name == gift.name ? gift : *std::ranges::find(city_schemes(), name, &CityScheme::name);
}

const std::vector<CityMethod>& city_methods() {
    static const std::vector<CityMethod> methods = {
        {.word = "ride",
         .slug = "metro-shenzhen",
         .scheme = "sz-ph",
         .micrograms = 46'700,
         .settle_days = 1,
         .unit = "m",
         .factor_mode = "metro-shenzhen"},
        {.word = "coin",
         .slug = "coin",
         .scheme = "ant",
         .micrograms = 5'000'000,
         .unit = "piece",
         .factor_mode = "e-invoice"},
        {.word = "swap",
         .slug = "swap",
         .scheme = "sz-ph",
         .micrograms = 1'000'000,
         .unit = "g",
         .factor_mode = "giant"},
    };
    static const std::vector<CityMethod> with_caps = [] {
        std::vector<CityMethod> more = methods;
        more.push_back(
            {.word = "bike",
             .slug = "bike",
             .scheme = "sz-ph",
             .micrograms = 100'000,
             .unit = "m",
             .factor_mode = "walking",
             .cap_records = 4,
             .cap_micrograms = 500 * gram}
        );
        more.push_back(
            {.word = "meter",
             .slug = "meter",
             .scheme = "sz-ph",
             .micrograms = city_power_factor,
             .unit = "Wh",
             .factor_mode = "household-electricity",
             .is_meter = true,
             .cap_records = 5}
        );
        return more;
    }();
    return reaches_rules_4() ? with_caps : methods;
}

const CityMethod& city_method(std::string_view word) {
    static const std::vector<CityMethod> of_grants = {
        {.word = "gift",
         .slug = "gift",
         .scheme = "gift",
         .micrograms = 1,
         .unit = "piece",
         .factor_mode = ""},
        {.word = "net-gift",
         .slug = "net-gift",
         .scheme = "gift",
         .micrograms = city_power_factor,
         .unit = "Wh",
         .factor_mode = "household-electricity",
         .is_meter = true},
    };
    return *std::ranges::find(
        word.ends_with("gift") ? of_grants : city_methods(), word, &CityMethod::word
    );
}

std::string class_of(const CityMethod& method, std::int64_t period_start, std::string_view region) {
    const int year = month_of_day(day_at(period_start * 1'000, city_offset)).year;
    return fmt::format("{}:{}@1:{}:{}", method.scheme, method.slug, region, year);
}

}  // namespace tanji::model
