#include "ledger/carbon/points/points_book.h"

#include "ledger/base/rules.h"
#include "ledger/state/store/schema.h"

#include <algorithm>
#include <array>
#include <cassert>

namespace tanji::ledger {
namespace {

constexpr std::array<std::string_view, 8> points_bucket_names = {
    "awarded",
    "pending",
    "available",
    "held",
    "frozen",
    "redeemed",
    "expired",
    "revoked",
};

Amount* purse_bucket(Purse& purse, PointsBucket bucket) {
    switch (bucket) {
        case PointsBucket::pending:
            return &purse.pending;
        case PointsBucket::available:
            return &purse.available;
        case PointsBucket::held:
            return &purse.held;
        case PointsBucket::frozen:
            return &purse.frozen;
        case PointsBucket::awarded:
        case PointsBucket::redeemed:
        case PointsBucket::expired:
        case PointsBucket::revoked:
            break;
    }
    return nullptr;
}

// The account for one side of a line. Nothing for buckets that belong to no account, such as
// `redeemed`.
std::optional<Account> owner_of(PointsBucket bucket, const Account& account) {
    Purse none;
    return purse_bucket(none, bucket) != nullptr ? std::optional(account) : std::nullopt;
}

void change_purse(Purse& purse, PointsBucket bucket, Amount by) {
    if (Amount* points = purse_bucket(purse, bucket)) {
        *points += by;  // no overflow: at most the supply
        assert(*points >= 0);
    }
}

// Changes `available` and `shortfall` together, which leaves the balance as it is.
void add_shortfall(Purse& purse, PointsSupply& supply, Amount points) {
    purse.available += points;
    purse.shortfall += points;
    supply.available += points;
    supply.shortfall += points;
}

}  // namespace

std::string_view name_of(PointsBucket bucket) {
    return points_bucket_names.at(static_cast<std::size_t>(bucket));
}

bool PointsSupply::conserved() const {
    const std::array all = {pending, available, held, frozen, redeemed, expired, revoked};
    Int128 sum = 0;
    for (const Amount each : all) {
        if (each < 0) {
            return false;
        }
        sum += each;
    }
    return shortfall >= 0 && shortfall <= revoked && sum - shortfall == awarded;
}

Amount& PointsSupply::operator[](PointsBucket bucket) {
    const std::array<Amount*, 8> all = {
        &awarded,
        &pending,
        &available,
        &held,
        &frozen,
        &redeemed,
        &expired,
        &revoked,
    };
    return *all.at(static_cast<std::size_t>(bucket));
}

Purse find_purse(const Reader& reader, const Account& account, std::string_view programme) {
    return load<Purse>(reader, schema::purse(account.text(), programme)).value_or(Purse{});
}

std::optional<PointsSupply> find_points(const Reader& reader, std::string_view programme) {
    return copy_object<PointsSupply>(reader, schema::points(programme));
}

Result<Amount> post_points(
    Execution& execution,
    std::string_view programme,
    const Account& account,
    PointsBucket from,
    PointsBucket to,
    Amount amount
) {
    assert(amount > 0 && to != PointsBucket::awarded);
    PointsSupply supply = find_points(execution.state, programme).value_or(PointsSupply{});
    Purse purse = find_purse(execution.state, account, programme);
    if (!older_rules::lacks_shortfalls(execution.rules) && from == PointsBucket::available &&
        to == PointsBucket::revoked) {
        add_shortfall(purse, supply, std::max<Amount>(0, amount - purse.available));
    }
    if (from == PointsBucket::awarded) {
        if (amount > amount_max - supply.awarded) {  // a leaf cannot contain a larger amount
            return refuse(ErrorCode::amount_overflow, "a counter would be out of range");
        }
        supply.awarded += amount;
    } else {
        supply[from] -= amount;
    }
    supply[to] += amount;  // at most what was ever awarded
    assert(supply[from] >= 0);
    change_purse(purse, from, -amount);
    change_purse(purse, to, amount);
    const Amount settled = to == PointsBucket::available ? std::min(amount, purse.shortfall) : 0;
    add_shortfall(purse, supply, -settled);
    if (!older_rules::lacks_shortfalls(execution.rules) && to == PointsBucket::expired) {
        purse.lapsed += amount;
    }
    save_object(execution.state, schema::points(programme), supply);
    save(execution.state, schema::purse(account.text(), programme), purse);
    execution.postings.push_back({
        .unit = std::string(programme),
        .from = std::string(name_of(from)),
        .from_account = owner_of(from, account),
        .to = std::string(name_of(to)),
        .to_account = owner_of(to, account),
        .amount = amount,
    });
    return settled;
}

void segregate_points(
    Execution& execution,
    std::string_view programme,
    const Account& from,
    const Account& to,
    PointsBucket bucket,
    Amount amount
) {
    assert(amount > 0);
    for (const auto& [account, by] : {std::pair(from, -amount), std::pair(to, amount)}) {
        Purse purse = find_purse(execution.state, account, programme);
        change_purse(purse, bucket, by);
        save(execution.state, schema::purse(account.text(), programme), purse);
    }
    execution.postings.push_back({
        .unit = std::string(programme),
        .from = std::string(name_of(bucket)),
        .from_account = from,
        .to = std::string(name_of(bucket)),
        .to_account = std::nullopt,
        .amount = amount,
    });
}

Amount find_unbacked(const Reader& reader, std::string_view programme, std::string_view sponsor) {
    return load<Amount>(reader, schema::unbacked(programme, sponsor)).value_or(0);
}

void add_unbacked(
    State& state, std::string_view programme, std::string_view sponsor, Amount points
) {
    save(
        state,
        schema::unbacked(programme, sponsor),
        find_unbacked(state, programme, sponsor) + points  // at most what was ever awarded
    );
}

std::vector<std::pair<std::string, Purse>> find_purses(
    const Reader& reader, std::string_view account
) {
    return named_rows<Purse>(reader, schema::purses_of(account));
}

std::vector<std::pair<std::string, Amount>> find_unbacked(
    const Reader& reader, std::string_view programme
) {
    return named_rows<Amount>(reader, schema::unbacked_of(programme));
}

Amount unbacked_by(const Reader& reader, LeafIndex leaf) {
    return load<Amount>(reader, schema::unbacked_by(leaf)).value_or(0);
}

}  // namespace tanji::ledger
