#include "ledger/verify/audit/invariants.h"

#include "ledger/base/amount.h"
#include "ledger/base/bytes.h"
#include "ledger/base/crypto.h"
#include "ledger/base/json.h"
#include "ledger/base/json_fields.h"
#include "ledger/base/outcome.h"
#include "ledger/base/rules.h"
#include "ledger/carbon/activities/batch_row.h"
#include "ledger/carbon/activities/double_counting.h"
#include "ledger/carbon/activities/figures.h"
#include "ledger/carbon/credits/book.h"
#include "ledger/carbon/points/clearing.h"
#include "ledger/carbon/points/lot.h"
#include "ledger/carbon/points/offer.h"
#include "ledger/carbon/points/points_book.h"
#include "ledger/carbon/points/redemption.h"
#include "ledger/carbon/points/sponsor_book.h"
#include "ledger/history/horizon.h"
#include "ledger/history/sales_pruning.h"
#include "ledger/inventories/inventory.h"
#include "ledger/older_rules/queued_corrections.h"
#include "ledger/state/store/schema.h"
#include "ledger/state/store/store.h"

#include <algorithm>
#include <array>
#include <cassert>
#include <iterator>
#include <map>
#include <ranges>
#include <utility>

#include <fmt/format.h>

namespace tanji::ledger {
namespace {

struct RowSums {
    std::uint64_t rows = 0;
    Hash digest;
    Int128 points = 0;
    Int128 value = 0;

    bool operator==(const RowSums&) const = default;
};

RowSums add_up(const Reader& store, ByteView month) {
    RowSums sums;
    const Bytes prefix = schema::rows_of(month);
    store.scan(prefix, schema::end_of(prefix), [&](ByteView, ByteView text) {
        sums.digest = sha256(sums.digest.view(), text);
        ++sums.rows;
        if (const auto row = parse_json(text)) {
            sums.points += amount_of(*row, "points");
            sums.value += amount_of(*row, "value");
        }
        return true;
    });
    return sums;
}

// Adds up the rows of every clearing month again: their number, digest, points and value. Returns
// one sentence for each month that says something else.
std::vector<std::string> recount_clearing_months(const Reader& store) {
    std::vector<std::string> violations;
    const Bytes end = schema::end_of(schema::all_clearing_months);
    store.scan(schema::all_clearing_months, end, [&](ByteView key, ByteView value) {
        const auto month = decoded<ClearingMonth>(value);
        const RowSums stated = {
            .rows = month.rows,
            .digest = month.digest,
            .points = Int128{month.first_owes.points} + month.second_owes.points,
            .value = Int128{month.first_owes.value} + month.second_owes.value,
        };
        if (!are_rows_pruned(store, month) && add_up(store, key) != stated) {
            const ByteView name = key.substr(1, key.find('\0') - 1);
            violations.push_back(
                fmt::format("programme {}: the rows of a clearing month do not add up", name)
            );
        }
        return true;
    });
    return violations;
}

struct Cover {
    Int128 retired = 0;
    std::uint64_t certificates = 0;
};

// What names each inventory itself.
std::map<CommandId, Cover> add_up_cover(const Reader& store) {
    std::map<CommandId, Cover> covers;
    for_each_row<CommandId>(
        store,
        schema::all_covered_inventories(),
        [&](ByteView retirement, const CommandId& inventory) {
            const auto row = find_retirement(store, *CommandId::from(retirement));
            covers[inventory].retired += row ? row->amount : 0;
        }
    );
    for_each_row<CommandId>(
        store,
        schema::all_green_certificates(),
        [&](ByteView, const CommandId& inventory) { ++covers[inventory].certificates; }
    );
    return covers;
}

// With what covers the inventories that it replaces.
Cover cover_of(
    const Reader& store, const std::map<CommandId, Cover>& covers, const CommandId& inventory
) {
    Cover sum;
    for (CommandId id = inventory; !id.is_zero();) {
        if (const auto found = covers.find(id); found != covers.end()) {
            sum.retired += found->second.retired;
            sum.certificates += found->second.certificates;
        }
        const auto row = find_inventory(store, id);
        id = row ? row->replaces : CommandId{};
    }
    return sum;
}

bool has_right_state(const Inventory& inventory) {
    return inventory.uncovered() >= 0 &&
           (inventory.state == InventoryState::replaced ||
            (inventory.uncovered() == 0) == (inventory.state == InventoryState::neutral));
}

// Adds up again what covers each inventory. Returns one sentence for each that says something else.
std::vector<std::string> recount_inventories(const Reader& store) {
    std::vector<std::string> violations;
    const auto covers = add_up_cover(store);
    for_each_row<Inventory>(
        store,
        schema::all_inventories(),
        [&](ByteView key, const Inventory& inventory) {
            const auto id = *CommandId::from(key);
            const Cover cover = cover_of(store, covers, id);
            if (cover.retired != inventory.retired ||
                cover.certificates != inventory.certificates + inventory.credits ||
                !has_right_state(inventory)) {
                violations.push_back(
                    fmt::format("inventory {}: what covers it does not add up", id.hex())
                );
            }
        }
    );
    return violations;
}

// Checks invariants 5 to 8 of docs/rules.md: the sums over purses, lots, redemptions and positions
// must equal the totals of their programme. To check a whole store, add all rows. To check one
// block, add the changed rows and subtract the old ones.

class PointsSums {
public:
    // The prefixes of the keys that it checks.
    static std::array<Bytes, 8> prefixes() {
        return {"Q", "u", "q", "R", "W", "f", "^", schema::all_sponsor_months()};
    }

    // Adds (sign 1) or subtracts (sign −1) a row.
    void add(ByteView key, ByteView value, int sign);
    // One sentence for each violation.
    std::vector<std::string> violations() const;

private:
    // The sum of each bucket, from each kind of row that has it.
    struct Programme {
        std::map<PointsBucket, Int128> supply;
        std::map<PointsBucket, Int128> purses;
        std::map<PointsBucket, Int128> lots;         // pending, available
        std::map<PointsBucket, Int128> redemptions;  // held, redeemed
        Int128 shortfall = 0;                        // as the supply states it
        Int128 shortfall_of_purses = 0;
        Int128 carried_by_sponsors = 0;
    };
    struct Owed {
        Int128 points = 0;
        Int128 value = 0;

        bool operator==(const Owed&) const = default;
    };
    // Debts by programme, sponsor and merchant.
    using Clearing = std::map<std::array<std::string, 3>, Owed>;
    struct Offer {
        Int128 reserved = 0;    // as the offer states it
        Int128 quantities = 0;  // sum over its redemptions
    };

    void add_supply(ByteView key, ByteView value, int sign);
    void add_purse(ByteView key, ByteView value, int sign);
    void add_lot(ByteView key, ByteView value, int sign);
    void add_sponsor_month(ByteView key, ByteView value, int sign);
    void add_redemption(ByteView value, int sign);
    void add_pruned(ByteView key, ByteView value, int sign);
    void add_position(ByteView value, int sign);
    void add_offer(ByteView key, ByteView value, int sign);

    std::map<std::string, Programme> programmes_;
    Clearing owed_;    // according to redemptions
    Clearing booked_;  // according to positions, less those in the opposite direction
    std::map<std::string, Offer> offers_;
    std::vector<std::string> broken_;  // faults of single rows
};

constexpr std::array all_buckets = {
    PointsBucket::awarded,
    PointsBucket::pending,
    PointsBucket::available,
    PointsBucket::held,
    PointsBucket::frozen,
    PointsBucket::redeemed,
    PointsBucket::expired,
    PointsBucket::revoked,
};

// The last text in a key of the form `letter … 0 text 0`.
std::string last_text(ByteView key) {
    const std::size_t from = key.rfind('\0', key.size() - 2) + 1;
    return std::string(key.substr(from, key.size() - from - 1));
}

Int128 at(const std::map<PointsBucket, Int128>& sums, PointsBucket bucket) {
    const auto found = sums.find(bucket);
    return found != sums.end() ? found->second : 0;
}

void PointsSums::add(ByteView key, ByteView value, int sign) {
    switch (key.front()) {
        case 'Q':
            return add_supply(key, value, sign);
        case 'u':
            return add_purse(key, value, sign);
        case 'q':
            return add_lot(key, value, sign);
        case 'R':
            return add_redemption(value, sign);
        case '^':
            return add_pruned(key, value, sign);
        case 'W':
            return add_position(value, sign);
        case 'f':
            return add_offer(key, value, sign);
        default:
            return add_sponsor_month(key, value, sign);
    }
}

void PointsSums::add_supply(ByteView key, ByteView value, int sign) {
    const std::string name(key.substr(1, key.size() - 2));
    auto supply = decoded<PointsSupply>(value);
    if (!supply.conserved()) {
        broken_.push_back(
            fmt::format("programme {}: awarded does not equal the sum of its buckets", name)
        );
    }
    for (const PointsBucket bucket : all_buckets) {
        programmes_[name].supply[bucket] += Int128{sign} * supply[bucket];
    }
    programmes_[name].shortfall += Int128{sign} * supply.shortfall;
}

void PointsSums::add_purse(ByteView key, ByteView value, int sign) {
    const auto purse = decoded<Purse>(value);
    Programme& programme = programmes_[last_text(key)];
    programme.shortfall_of_purses += Int128{sign} * purse.shortfall;
    if (purse.shortfall < 0 || purse.lapsed < 0) {
        broken_.emplace_back("a purse is negative");
    }
    if (purse.shortfall > 0 && purse.available > 0) {
        broken_.emplace_back("a purse has both a shortfall and available points");
    }
    auto& sums = programme.purses;
    const std::array<std::pair<PointsBucket, Amount>, 4> all = {{
        {PointsBucket::pending, purse.pending},
        {PointsBucket::available, purse.available},
        {PointsBucket::held, purse.held},
        {PointsBucket::frozen, purse.frozen},
    }};
    for (const auto& [bucket, points] : all) {
        sums[bucket] += Int128{sign} * points;
        if (points < 0) {
            broken_.emplace_back("a purse is negative");
        }
    }
}

void PointsSums::add_lot(ByteView key, ByteView value, int sign) {
    const auto lot = decoded<Lot>(value);
    auto& sums = programmes_[lot_of_key(key).programme].lots;
    sums[PointsBucket::pending] += Int128{sign} * lot.pending_points();
    sums[PointsBucket::available] += Int128{sign} * lot.available;
    const bool positive =
        std::ranges::all_of(lot.pending, [](const Maturing& each) { return each.points > 0; });
    if (lot.empty() || lot.available < 0 || !positive) {
        broken_.emplace_back("a lot is empty or negative");
    }
}

void PointsSums::add_sponsor_month(ByteView key, ByteView value, int sign) {
    const ByteView rest = key.substr(schema::all_sponsor_months().size());
    const std::string programme(rest.substr(0, rest.find('\0')));
    programmes_[programme].carried_by_sponsors +=
        Int128{sign} * decoded<SponsorPoints>(value).carried();
}

void PointsSums::add_redemption(ByteView value, int sign) {
    const auto row = decoded<Redemption>(value);
    offers_[row.offer].quantities += Int128{sign} * row.quantity;
    auto& sums = programmes_[row.programme].redemptions;
    const std::string merchant = merchant_of(row);
    Amount parts = 0;
    for (const LotPart& part : row.parts) {
        parts += part.points;
        if (row.is_redeemed() && part.sponsor != merchant) {
            Owed& owed = owed_[{row.programme, part.sponsor, merchant}];
            owed.points += Int128{sign} * part.points;
            owed.value += Int128{sign} * part.points * row.micro_per_point;
        }
    }
    const Amount open = row.is_held() ? row.points : row.confirmed - row.refunded;
    if (parts != open || row.refunded < 0) {
        broken_.emplace_back("the parts of a redemption do not add up to its points");
    }
    sums[row.is_held() ? PointsBucket::held : PointsBucket::redeemed] += Int128{sign} * open;
}

void PointsSums::add_pruned(ByteView key, ByteView value, int sign) {
    const auto row = decoded<PrunedSales>(value);
    const std::string offer(key.substr(1, key.find('\0') - 1));
    offers_[offer].quantities += Int128{sign} * row.quantity;
    programmes_[row.programme].redemptions[PointsBucket::redeemed] += Int128{sign} * row.points;
    // What a merchant owes itself cancels out in violations().
    Owed& owed = owed_[{row.programme, last_text(key), merchant_of(offer)}];
    owed.points += Int128{sign} * row.points;
    owed.value += sign * row.value;
}

void PointsSums::add_position(ByteView value, int sign) {
    const auto row = decoded<Position>(value);
    if (row.points < 0 || row.value < 0) {
        broken_.emplace_back("a position is negative");
    }
    const auto book = [&](const std::string& debtor, const std::string& creditor, int way) {
        Owed& booked = booked_[{row.programme, debtor, creditor}];
        booked.points += Int128{way} * row.points;
        booked.value += Int128{way} * row.value;
    };
    book(row.debtor, row.creditor, sign);
    book(row.creditor, row.debtor, -sign);
}

void PointsSums::add_offer(ByteView key, ByteView value, int sign) {
    const std::string id(key.substr(1, key.size() - 2));
    const auto offer = decoded<ledger::Offer>(value);
    if (!offer.balanced()) {
        broken_.push_back(fmt::format("offer {}: its stock does not add up", id));
    }
    offers_[id].reserved += Int128{sign} * offer.reserved;
}

std::vector<std::string> PointsSums::violations() const {
    std::vector<std::string> found = broken_;
    const auto require = [&](bool holds, std::string_view what, const std::string& name) {
        if (!holds) {
            found.push_back(fmt::format("{}: {}", name, what));
        }
    };
    for (const auto& [name, sums] : programmes_) {
        require(sums.shortfall == sums.shortfall_of_purses, "its shortfalls do not add up", name);
        require(
            sums.shortfall == sums.carried_by_sponsors,
            "its sponsors do not carry its shortfall",
            name
        );
        for (const PointsBucket bucket :
             {PointsBucket::pending,
              PointsBucket::available,
              PointsBucket::held,
              PointsBucket::frozen}) {
            require(
                at(sums.supply, bucket) == at(sums.purses, bucket), "its purses do not add up", name
            );
        }
        for (const PointsBucket bucket : {PointsBucket::pending, PointsBucket::available}) {
            require(
                at(sums.supply, bucket) == at(sums.lots, bucket), "its lots do not add up", name
            );
        }
        for (const PointsBucket bucket : {PointsBucket::held, PointsBucket::redeemed}) {
            require(
                at(sums.supply, bucket) == at(sums.redemptions, bucket),
                "its redemptions do not add up",
                name
            );
        }
    }
    // Redemptions say what a sponsor owes a merchant. Positions exist in both directions, because
    // each of two members can be sponsor for the other. So every debt is subtracted in one
    // direction and added in the other.
    Clearing rest = booked_;
    for (const auto& [key, owed] : owed_) {
        const auto& [programme, sponsor, merchant] = key;
        Owed& forth = rest[key];
        forth.points -= owed.points;
        forth.value -= owed.value;
        Owed& back = rest[{programme, merchant, sponsor}];
        back.points += owed.points;
        back.value += owed.value;
    }
    for (const auto& [key, left] : rest) {
        require(left == Owed{}, "positions do not match the debts of redemptions", key[0]);
    }
    for (const auto& [id, offer] : offers_) {
        require(
            offer.reserved == offer.quantities,
            "its redemptions do not add up to the reserved quantity",
            id
        );
    }
    return found;
}

// The class at the end of a holding's key: `account 0 class 0`.
std::string class_of_holding(ByteView key) {
    const std::size_t from = key.find('\0') + 1;
    return std::string(key.substr(from, key.size() - from - 1));
}

// Sums over holdings, wide enough for any number of accounts.
struct HeldSums {
    Int128 held = 0;
    Int128 locked = 0;
    Int128 frozen = 0;

    void add(const Holding& holding, int sign) {
        held += Int128{sign} * holding.held;
        locked += Int128{sign} * holding.locked;
        frozen += Int128{sign} * holding.frozen;
    }
    bool equals(const ClassSupply& after, const ClassSupply& before) const {
        return held == Int128{after.held} - before.held &&
               locked == Int128{after.locked} - before.locked &&
               frozen == Int128{after.frozen} - before.frozen;
    }
};

bool is_plausible(const Holding& holding) {
    return holding.held >= 0 && holding.locked >= 0 && holding.frozen >= 0;
}

bool is_plausible(const BatchRow& row) {
    std::uint64_t counted = 0;
    for (const std::uint32_t each : row.counts) {
        counted += each;
    }
    const bool numbered = row.first == 0 ? row.last == 0 : row.last - row.first + 1 == row.grams;
    return counted == row.count && numbered && row.reserved <= row.grams && row.live <= row.count;
}

template <typename Row>
std::optional<Row> old_row(const State& state, ByteView key) {
    const auto bytes = state.old_value(key);
    return bytes ? std::optional(decoded<Row>(*bytes)) : std::nullopt;
}

template <typename Row>
void check_each(const State& state, ByteView prefix, const auto& is_right) {
    for (const auto& [key, value] : state.changes(prefix)) {
        assert(!value || is_right(decoded<Row>(*value)));
    }
}

// Checks that the changes of a class's holdings add up to the change of the class.
void check_holdings(const Reader& store, const State& state) {
    std::map<std::string, HeldSums> moved;
    for (const auto& [key, value] : state.changes(schema::all_queued_corrections)) {
        using older_rules::QueuedCorrection;  // its grams belong to no account
        Int128& held = moved[older_rules::class_of_queued(key)].held;
        held += value ? decoded<QueuedCorrection>(*value).held : 0;
        held -= old_row<QueuedCorrection>(state, key).value_or(QueuedCorrection{}).held;
    }
    for (const auto& [key, value] : state.changes(schema::all_holdings)) {
        HeldSums& sums = moved[class_of_holding(key)];
        if (value) {
            const auto holding = decoded<Holding>(*value);
            assert(is_plausible(holding));
            sums.add(holding, 1);
        }
        if (const auto before = old_row<Holding>(state, key)) {
            sums.add(*before, -1);
        }
    }
    for (const auto& [credit_class, sums] : moved) {
        // A scheme without credits has no class, and its corrections have no grams.
        const auto after = find_class(state, credit_class).value_or(ClassSupply{});
        const auto before = find_class(store, credit_class).value_or(ClassSupply{});
        assert(sums.equals(after, before));
    }
}

// Checks that the changes of purses, lots, redemptions and positions add up to those of the
// totals.
void check_points(const State& state) {
    PointsSums sums;
    for (const Bytes& prefix : PointsSums::prefixes()) {
        for (const auto& [key, value] : state.changes(prefix)) {
            if (value) {
                sums.add(key, *value, 1);
            }
            if (const auto before = state.old_value(key)) {
                sums.add(key, *before, -1);
            }
        }
    }
    assert(sums.violations().empty());
}

bool is_below_a_tonne(Amount grams) {
    return whole_tonnes(grams) == 0;
}

// By how much a block changes the sum of `value` over one kind of rows.
template <typename Row>
Int128 change_of(const State& state, ByteView prefix, const auto& value) {
    Int128 change = 0;
    for (const auto& [key, after] : state.changes(prefix)) {
        const std::string name = text_at_end(key.substr(prefix.size()));
        const auto before = old_row<Row>(state, key);
        change += after ? value(name, decoded<Row>(*after)) : 0;
        change -= before ? value(name, *before) : 0;
    }
    return change;
}

// Checks that the figures and the unpublished grams change by what was issued and revoked. Classes
// of points-only schemes have no supply to compare with.
void check_figures(const State& state) {
    check_each<Amount>(state, schema::all_unpublished(), is_below_a_tonne);
    const auto if_credits = [&](const std::string& name, Amount grams) {
        return find_class(state, name) ? grams : 0;
    };
    const auto figures = [&](const std::string& name, const ClassFigures& row) {
        return if_credits(name, row.grams());
    };
    const auto issued = [](const std::string&, const ClassSupply& row) { return row.issued; };
    const auto revoked = [](const std::string&, const SchemeTotals& row) { return row.revoked; };
    assert(
        change_of<ClassFigures>(state, schema::all_class_figures(), figures) +
            change_of<Amount>(state, schema::all_unpublished(), if_credits) ==
        change_of<ClassSupply>(state, schema::all_classes, issued) -
            change_of<SchemeTotals>(state, "s", revoked)
    );
}

// Adds up the batches, figures and gaps of each cell and class again. Returns one sentence for each
// that says something else.
std::vector<std::string> recount_figures(const Reader& store) {
    std::map<FigureCell, Int128> cells;  // issued − revoked − figures − gap
    // What the cells have as figures and as gaps, less what the class says of them.
    std::map<std::string, std::pair<Int128, Int128>> classes;
    std::vector<std::string> violations;
    for_each_row<BatchFigure>(
        store,
        schema::all_batch_figures(),
        [&](ByteView id, const BatchFigure& batch) {
            const auto row = find_batch(store, *CommandId::from(id));
            cells[batch.cell] += (row && !batch.is_older ? row->grams : 0) - batch.revoked;
        }
    );
    for (const auto& [cell, grams] : find_cell_figures(store)) {
        cells[cell] -= grams;
        classes[cell.credit_class].first += grams;
    }
    for_each_row<CellGap>(store, schema::all_cell_gaps(), [&](ByteView key, const CellGap& gap) {
        const FigureCell cell = cell_of_key(key);
        cells[cell] -= gap.grams;
        classes[cell.credit_class].second += gap.grams;
    });
    for (const auto& [name, total] : find_class_figures(store)) {
        const Amount before = total.issued_before - total.revoked_before;
        classes[name].first -= total.grams() - before - total.tonnes;
        classes[name].second -= total.tonnes;
    }
    for (const auto& [name, grams] : named_rows<Amount>(store, schema::all_unpublished())) {
        classes[name].second -= grams;
        if (!is_below_a_tonne(grams)) {
            violations.push_back(fmt::format("class {}: a tonne or more is unpublished", name));
        }
    }
    for (const auto& [name, rest] : classes) {
        if (rest.first != 0 || rest.second != 0) {
            violations.push_back(fmt::format("class {}: its cells do not add up", name));
        }
    }
    for (const auto& [cell, rest] : cells) {
        if (rest != 0) {
            violations.push_back(fmt::format(
                "class {}: the batches of {} in {} do not add up to their figures and gap",
                cell.credit_class,
                cell.region,
                cell.month
            ));
        }
    }
    return violations;
}

class Recount {
public:
    explicit Recount(const Reader& store) : store_(store), cursor_(horizon_of(store).cursor) {}

    std::vector<std::string> run() {
        check_classes();
        check_batches();
        check_schemes();
        check_intervals();
        check_points();
        std::ranges::move(recount_figures(store_), std::back_inserter(violations_));
        return std::move(violations_);
    }

private:
    template <typename... Args>
    void require(bool holds, fmt::format_string<Args...> message, Args&&... args) {
        if (!holds) {
            violations_.push_back(fmt::format(message, std::forward<Args>(args)...));
        }
    }

    void check_classes();
    void check_batches();
    void check_records(const CommandId& id, const BatchRow& row);
    void check_schemes();
    void check_intervals();
    void check_points();

    const Reader& store_;
    LeafIndex cursor_;  // claims behind the horizon are not counted
    std::vector<std::string> violations_;
    std::map<std::string, Amount> issued_;  // grams issued by the batches of each class
    std::uint64_t taken_ = 0;               // number of events and intervals taken by records
};

void Recount::check_classes() {
    std::map<std::string, HeldSums> held;
    for_each_row<Holding>(store_, schema::all_holdings, [&](ByteView key, const Holding& holding) {
        require(is_plausible(holding), "holding {} is negative", class_of_holding(key));
        held[class_of_holding(key)].add(holding, 1);
    });
    const ByteView waiting = schema::all_queued_corrections;
    store_.scan(waiting, schema::end_of(waiting), [&](ByteView key, ByteView value) {
        held[older_rules::class_of_queued(key)].held +=
            decoded<older_rules::QueuedCorrection>(value).held;
        return true;
    });
    std::map<std::string, Amount> retired;
    for_each_row<Retirement>(store_, schema::all_retirements, [&](ByteView, const Retirement& row) {
        require(
            row.last - row.first + 1 == row.amount,
            "the serial numbers of a retirement of {} do not match its amount",
            row.credit_class
        );
        retired[row.credit_class] += row.amount;
    });
    for_each_row<
        ClassSupply>(store_, schema::all_classes, [&](ByteView key, const ClassSupply& supply) {
        const std::string name = text_at_end(key);
        require(supply.conserved(), "class {}: issued does not equal the sum of its buckets", name);
        require(held[name].equals(supply, {}), "class {}: its accounts do not add up", name);
        require(retired[name] == supply.retired, "class {}: its retirements do not add up", name);
    });
}

// Counts the events and intervals that must be taken. Every record has one, unless it was in
// conflict, its event was freed or taken over, or it waits in a correction.
void Recount::check_records(const CommandId& id, const BatchRow& row) {
    const auto results = load<StoredResults>(store_, schema::results(id));
    require(
        results ? results->records.size() == row.count
                : row.leaves.front() < cursor_ && find_pruned_batch(store_, id),
        "batch {}: its results are missing or incomplete",
        id.hex()
    );
    if (!results) {
        return;
    }
    const bool waits = row.state == BatchState::submitted && find_correction(store_, id);
    std::uint32_t live = 0;
    for (const StoredResult& result : results->records) {
        const auto outcome = static_cast<Outcome>(result.outcome);
        const bool counts = outcome == Outcome::counted || outcome == Outcome::cut;
        live += counts && result.later == StoredResult::Later::nothing ? 1 : 0;
        const bool holds = outcome != Outcome::conflict && !waits &&
                           (result.later == StoredResult::Later::nothing ||
                            result.later == StoredResult::Later::revoked);
        taken_ += holds && row.leaves.front() >= cursor_ ? 1U : 0U;
    }
    require(live == row.live, "batch {}: {} live records, not {}", id.hex(), live, row.live);
}

void Recount::check_batches() {
    for_each_row<BatchRow>(store_, schema::all_batches, [&](ByteView key, const BatchRow& row) {
        const auto id = *CommandId::from(key);
        require(is_plausible(row), "batch {}: its counts do not add up", id.hex());
        check_records(id, row);
        // From rules 4 on, only a batch with a figure of its own has serial numbers.
        if (row.first != 0 || find_class(store_, row.credit_class)) {
            issued_[row.credit_class] += row.grams;
        }
    });
    for (const auto& [credit_class, grams] : issued_) {
        const auto supply = find_class(store_, credit_class).value_or(ClassSupply{});
        require(grams == supply.issued, "class {}: its batches do not add up", credit_class);
    }
}

void Recount::check_schemes() {
    for_each_row<SchemeTotals>(store_, "s", [&](ByteView key, const SchemeTotals& totals) {
        require(
            totals.conserved(),
            "scheme {}: revoked does not equal reversed plus owed",
            text_at_end(key)
        );
    });
}

void Recount::check_intervals() {
    std::uint64_t taken = 0;
    for_each_row<ClaimedBy>(store_, schema::all_events, [&](ByteView, const ClaimedBy& row) {
        taken += row.is_free() ? 0U : 1U;
    });
    Bytes subject;
    TimeS end = 0;
    for_each_row<ClaimedInterval>(
        store_,
        schema::all_intervals,
        [&](ByteView key, const ClaimedInterval& row) {
            taken += row.by.leaf >= cursor_ ? 1U : 0U;
            const ByteView of = key.substr(0, key.size() - sizeof(std::uint64_t));
            const auto start = static_cast<TimeS>(read_u64(key.substr(of.size())));
            require(of != subject || start >= end, "two taken intervals overlap");
            subject = of;
            end = row.end;
        }
    );
    require(taken == taken_, "{} events are taken, but records have {}", taken, taken_);
}

void Recount::check_points() {
    PointsSums sums;
    for (const Bytes& prefix : PointsSums::prefixes()) {
        store_.scan(prefix, schema::end_of(prefix), [&](ByteView key, ByteView value) {
            sums.add(key, value, 1);
            return true;
        });
    }
    for (std::string& each : sums.violations()) {
        violations_.push_back(std::move(each));
    }
    for (std::string& each : recount_clearing_months(store_)) {
        violations_.push_back(std::move(each));
    }
    for (std::string& each : recount_inventories(store_)) {
        violations_.push_back(std::move(each));
    }
}

}  // namespace

void check_invariants(
    const Reader& store, const State& state, const Head& before, const Head& after
) {
    assert(after.time >= before.time && after.size >= before.size);
    check_each<ClassSupply>(state, schema::all_classes, std::mem_fn(&ClassSupply::conserved));
    check_each<SchemeTotals>(state, "s", std::mem_fn(&SchemeTotals::conserved));
    check_each<BatchRow>(state, schema::all_batches, [](const BatchRow& row) {
        return is_plausible(row);
    });
    const auto leaves = std::ranges::count_if(state.changes("l"), [](const auto& change) {
        return change.value.has_value();
    });
    assert(std::cmp_equal(leaves, after.size - before.size));
    if (!state.changes(schema::horizon()).empty()) {
        const Horizon was = horizon_of(store);
        const Horizon is = horizon_of(state);
        assert(was.cursor <= is.cursor && is.cursor <= before.size && was.time <= is.time);
    }
    check_holdings(store, state);
    check_points(state);
    if (older_rules::has_exact_sums(before.rules)) {
        return;
    }
    check_figures(state);
}

std::vector<std::string> recount(const Reader& store) {
    return Recount(store).run();
}

}  // namespace tanji::ledger
