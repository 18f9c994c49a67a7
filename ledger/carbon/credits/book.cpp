#include "ledger/carbon/credits/book.h"

#include "ledger/base/outcome.h"
#include "ledger/base/rules.h"
#include "ledger/state/store/schema.h"

#include <algorithm>
#include <array>
#include <cassert>

namespace tanji::ledger {
namespace {

constexpr std::array<std::string_view, 9> bucket_names = {
    "issued",
    "held",
    "locked",
    "frozen",
    "reserved",
    "retired",
    "cancelled",
    "exported",
    "reversed",
};

Amount* holding_bucket(Holding& holding, CreditBucket bucket) {
    switch (bucket) {
        case CreditBucket::held:
            return &holding.held;
        case CreditBucket::locked:
            return &holding.locked;
        case CreditBucket::frozen:
            return &holding.frozen;
        case CreditBucket::issued:
        case CreditBucket::reserved:
        case CreditBucket::retired:
        case CreditBucket::cancelled:
        case CreditBucket::exported:
        case CreditBucket::reversed:
            break;
    }
    return nullptr;
}

Status change(Amount& total, Amount by) {
    const auto changed = checked_add(total, by);
    if (!changed || *changed > amount_max) {  // a leaf cannot contain a larger amount
        return refuse(ErrorCode::amount_overflow, "a counter would be out of range");
    }
    assert(*changed >= 0);
    total = *changed;
    return {};
}

Status change_holding(
    State& state, std::string_view credit_class, const CreditLocation& location, Amount by
) {
    assert(location.account.has_value());
    Holding holding = find_holding(state, *location.account, credit_class);
    Amount* grams = holding_bucket(holding, location.bucket);
    assert(grams != nullptr);
    TRY(change(*grams, by));
    const Bytes key = schema::holding(location.account->text(), credit_class);
    if (holding.held == 0 && holding.locked == 0 && holding.frozen == 0) {
        state.erase(key);
    } else {
        save(state, key, holding);
    }
    return {};
}

const CreditLocation reserve_location = {.bucket = CreditBucket::reserved};
const CreditLocation reversed_location = {.bucket = CreditBucket::reversed};
const CreditLocation set_aside_location = {.bucket = CreditBucket::held};  // of no account

Amount reserved_of(const Reader& reader, std::string_view credit_class) {
    return find_class(reader, credit_class).value_or(ClassSupply{}).reserved;
}

}  // namespace

std::string_view name_of(CreditBucket bucket) {
    return bucket_names.at(static_cast<std::size_t>(bucket));
}

std::optional<CreditBucket> credit_bucket_of(std::string_view name) {
    return named<CreditBucket>(bucket_names, name);
}

bool ClassSupply::conserved() const {
    const std::array all = {held, locked, frozen, reserved, retired, cancelled, exported, reversed};
    Int128 sum = 0;
    for (const Amount each : all) {
        if (each < 0) {
            return false;
        }
        sum += each;
    }
    return sum == issued;
}

Amount& ClassSupply::operator[](CreditBucket bucket) {
    const std::array<Amount*, 9> all = {
        &issued,
        &held,
        &locked,
        &frozen,
        &reserved,
        &retired,
        &cancelled,
        &exported,
        &reversed,
    };
    return *all.at(static_cast<std::size_t>(bucket));
}

Holding find_holding(const Reader& reader, const Account& account, std::string_view credit_class) {
    return load<Holding>(reader, schema::holding(account.text(), credit_class)).value_or(Holding{});
}

std::optional<ClassSupply> find_class(const Reader& reader, std::string_view credit_class) {
    return copy_object<ClassSupply>(reader, schema::credit_class(credit_class));
}

Status post_credits(
    Execution& execution,
    std::string_view credit_class,
    const CreditLocation& from,
    const CreditLocation& to,
    Amount amount
) {
    assert(amount > 0 && to.bucket != CreditBucket::issued);
    ClassSupply supply = find_class(execution.state, credit_class).value_or(ClassSupply{});
    // `issued` grows with what it gives. Every other bucket loses it.
    const Amount out = from.bucket == CreditBucket::issued ? amount : -amount;
    TRY(change(supply[from.bucket], out));
    TRY(change(supply[to.bucket], amount));
    save_object(execution.state, schema::credit_class(credit_class), supply);
    if (from.account) {
        TRY(change_holding(execution.state, credit_class, from, -amount));
    }
    if (to.account) {
        TRY(change_holding(execution.state, credit_class, to, amount));
    }
    execution.postings.push_back({
        .unit = std::string(credit_class),
        .from = std::string(name_of(from.bucket)),
        .from_account = from.account,
        .to = std::string(name_of(to.bucket)),
        .to_account = to.account,
        .amount = amount,
    });
    return {};
}

std::vector<std::pair<std::string, Holding>> find_holdings(
    const Reader& reader, std::string_view account
) {
    return named_rows<Holding>(reader, schema::holdings_of(account));
}

std::vector<std::pair<std::string, ClassSupply>> find_classes(const Reader& reader) {
    return named_rows<ClassSupply>(reader, schema::all_classes);
}

bool SchemeTotals::conserved() const {
    return revoked >= 0 && reversed >= 0 && owed >= 0 && revoked == reversed + owed;
}

SchemeTotals find_scheme_totals(const Reader& reader, std::string_view scheme) {
    return load<SchemeTotals>(reader, schema::scheme_totals(scheme)).value_or(SchemeTotals{});
}

Obligation find_obligation(const Reader& reader, std::string_view member, std::string_view scheme) {
    return load<Obligation>(reader, schema::obligation(member, scheme)).value_or(Obligation{});
}

Amount whole_tonnes(Amount grams) {
    return grams - grams % grams_per_tonne;
}

Amount public_debt(const Obligation& obligation, std::uint64_t rules) {
    return older_rules::has_exact_sums(rules) ? obligation.owed : whole_tonnes(obligation.owed);
}

void change_obligation(
    Execution& execution, const std::string& member, const std::string& scheme, Amount by
) {
    Obligation obligation = find_obligation(execution.state, member, scheme);
    const Amount before = public_debt(obligation, execution.rules);
    const bool is_new = obligation.owed == 0;
    obligation.owed += by;
    const Amount after = public_debt(obligation, execution.rules);
    if (is_new || (before == 0 && after > 0)) {
        obligation.since = execution.now;
    }
    if (obligation.owed == 0) {
        execution.state.erase(schema::obligation(member, scheme));
    } else {
        save(execution.state, schema::obligation(member, scheme), obligation);
    }
    if (after != before) {
        execution.effects.obligation = ObligationEffect{
            .member = member,
            .scheme = scheme,
            .owed = after,
            .is_rounded = !older_rules::has_exact_sums(execution.rules),
        };
    }
}

Amount segregate_credits(
    Execution& execution, std::string_view credit_class, const Account& account, Amount grams
) {
    const Amount taken = std::min(grams, find_holding(execution.state, account, credit_class).held);
    if (taken > 0) {
        const CreditLocation from = {.bucket = CreditBucket::held, .account = account};
        const auto posted = post_credits(execution, credit_class, from, set_aside_location, taken);
        assert(posted.has_value());  // no total grows
    }
    return taken;
}

Result<Corrected> correct(Execution& execution, const Correction& correction) {
    State& state = execution.state;
    const std::string& credit_class = correction.credit_class;
    Corrected corrected;
    Amount wanted = correction.reserved;
    Amount short_of = 0;

    // The batch's own reserve. Corrections of other batches may have used some of it.
    const Amount own = std::min(correction.reserved, reserved_of(state, credit_class));
    Amount from_reserve = own;
    short_of += correction.reserved - own;

    for (const TakeBack& take : correction.accounts) {
        const Amount held = find_holding(state, take.account, credit_class).held;
        const Amount taken = std::min(take.held, held);
        wanted += take.held;
        short_of += take.held - taken;
        if (taken == 0) {
            continue;
        }
        const CreditLocation from = {.bucket = CreditBucket::held, .account = take.account};
        TRY(post_credits(execution, credit_class, from, reversed_location, taken));
        corrected.reversed += taken;
    }

    wanted += correction.set_aside + correction.spent;
    short_of += correction.spent;
    if (correction.set_aside > 0) {
        auto posted = post_credits(
            execution, credit_class, set_aside_location, reversed_location, correction.set_aside
        );
        TRY(posted);
        corrected.reversed += correction.set_aside;
    }

    const Amount more = std::min(short_of, reserved_of(state, credit_class) - own);
    from_reserve += more;
    if (from_reserve > 0) {
        auto posted = post_credits(
            execution, credit_class, reserve_location, reversed_location, from_reserve
        );
        TRY(posted);
        corrected.reversed += from_reserve;
    }

    // Sums over one class cannot overflow, but a scheme has many classes.
    SchemeTotals totals = find_scheme_totals(state, correction.scheme);
    if (wanted > amount_max - totals.revoked) {
        return refuse(
            ErrorCode::amount_overflow,
            "the revoked grams of {} would be out of range",
            correction.scheme
        );
    }
    corrected.owed = short_of - more;
    if (corrected.owed > 0) {
        // No overflow: it is part of the revoked total.
        change_obligation(execution, correction.provider, correction.scheme, corrected.owed);
    }
    totals.revoked += wanted;
    totals.reversed += corrected.reversed;
    totals.owed += corrected.owed;
    save(state, schema::scheme_totals(correction.scheme), totals);
    return corrected;
}

std::vector<MemberObligation> find_obligations(const Reader& reader) {
    std::vector<MemberObligation> obligations;
    for (const auto& [name, row] : named_rows<Obligation>(reader, schema::all_obligations)) {
        const std::size_t zero = name.find('\0');
        obligations.push_back({
            .member = name.substr(0, zero),
            .scheme = name.substr(zero + 1),
            .obligation = row,
        });
    }
    return obligations;
}

}  // namespace tanji::ledger
