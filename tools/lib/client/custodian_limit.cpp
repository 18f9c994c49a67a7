#include "tools/lib/client/custodian_limit.h"

#include "tools/lib/client/decisions.h"
#include "tools/lib/client/suggested_limits.h"

namespace tanji::tools {
namespace {

// Users save about 80 g a day (packs/README.md), and spend their points at that pace.
constexpr Amount spent_grams_a_user = 200;
// Pooling takes a month's credits on one day.
constexpr Amount pooled_grams_a_user = 3'000;

bool limits_points(const JsonValue& body) {
    return std::ranges::any_of(std::array{"per_account", "in_all"}, [&](const char* name) {
        const JsonValue* most = body.find(name);
        return most != nullptr && !most->text_in("points").empty();
    });
}

}  // namespace

Json CustodianLimit::body(const std::string& member) const {
    return json_object({
        {"member", member},
        {"per_account", json_object({{"points", nullptr}, {"grams", nullptr}})},
        {"in_all", json_object({{"points", json_amount(points)}, {"grams", json_amount(grams)}})},
    });
}

std::string CustodianLimit::command(const std::string& member) const {
    return fmt::format("role limit {} --all-points {} --all-grams {}", member, points, grams);
}

CustodianLimit suggested_custodian_limit(const Price& price, std::uint64_t users) {
    const auto people = static_cast<Amount>(std::max(users, custodian_users_min));
    const Int128 earned = Int128{people} * spent_grams_a_user * price.points / price.grams;
    const Amount of_one_counter = suggested_points_a_day(price.micro_per_point);
    return {
        .points = static_cast<Amount>(std::clamp<Int128>(earned, of_one_counter, amount_max)),
        .grams = people * pooled_grams_a_user,
    };
}

CustodianLimit suggested_custodian_limit(Remote& remote, std::uint64_t users) {
    std::vector<CustodianLimit> limits;
    for (const JsonValue& programme : remote.get_list("/v1/programmes")) {
        limits.push_back(suggested_custodian_limit(tonne_price_of(programme, programme), users));
    }
    return limits.empty() ? suggested_custodian_limit(Price(), users)
                          : std::ranges::max(limits, {}, &CustodianLimit::points);
}

std::vector<std::string> limited_custodians(Remote& remote) {
    std::vector<std::string> members;
    for (const JsonValue& body : decided_bodies(remote, "role.limit")) {
        std::erase(members, body.text_in("member"));
        if (limits_points(body)) {
            members.push_back(body.text_in("member"));
        }
    }
    return members;
}

Message unlimited_custodian_warning(const std::string& member) {
    return tr(
        "{} has no custodian limit, so a thief of its server's key could empty all its accounts "
        "without keys in one day",
        member
    );
}

}  // namespace tanji::tools
