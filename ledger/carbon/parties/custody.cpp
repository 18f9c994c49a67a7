#include "ledger/carbon/parties/custody.h"

#include "ledger/base/text.h"
#include "ledger/carbon/parties/member.h"
#include "ledger/log/leaf.h"
#include "ledger/state/store/schema.h"

#include <algorithm>
#include <cassert>

#include <fmt/format.h>

namespace tanji::ledger {
namespace {

TimeMs opened_at(const Reader& reader, const AccountRow& row) {
    const auto leaf = read_leaf(reader.get(schema::leaf(row.leaf)).value_or(""));
    assert(leaf.has_value());
    return leaf->time;
}

// Whether only the custodian stands behind this command. A custodian can add a key of its own to an
// account without keys, or by a recovery, so there only a vouched key counts. A key that it has
// brought under older rules counts after the waiting time for changes of keys.
bool is_in_custody(const Execution& execution, const AccountRow& row) {
    const Reader& reader = execution.state;
    if (row.needs_vouching) {
        const auto is_vouched = [&](const Signer& each) {
            return std::ranges::contains(row.vouched, each.id);
        };
        return execution.assume_signed ? row.vouched.empty()
                                       : std::ranges::none_of(execution.signers, is_vouched);
    }
    if (row.keys.empty()) {
        return true;
    }
    const TimeMs old = execution.now - recovery_days(reader) * ms_per_day;
    const TimeMs opened = opened_at(reader, row);
    return std::ranges::none_of(row.keys, [&](const KeyId& id) {
        const auto key = find_key(reader, id);
        return key && key->valid_at(execution.now) && (key->from <= old || key->from == opened);
    });
}

Outflow outflow_of(const Execution& execution, const Account& account) {
    Outflow gone;
    for (const Line& line : execution.postings) {
        if (line.from_account == account) {
            (is_class_unit(line.unit) ? gone.grams : gone.points) += line.amount;
        }
    }
    return gone;
}

// The member itself, or the custodian of a venue's account.
std::string member_behind(const Reader& reader, const Account& account) {
    const auto row = account.is_member() ? std::nullopt : find_account(reader, account.text());
    return row ? custodian_of(reader, *row) : account.text();
}

// Whether a registrar signed that neither has the account in its custody nor receives anything.
bool registrar_signed(
    const Execution& execution, std::string_view custodian, std::string_view seller
) {
    const auto receives = [&](const std::string& member) {
        const auto is_to_it = [&](const Line& line) {
            return line.to_account &&
                   are_affiliated(
                       execution.state, member, member_behind(execution.state, *line.to_account)
                   );
        };
        return are_affiliated(execution.state, member, seller) ||
               std::ranges::any_of(execution.postings, is_to_it);
    };
    return std::ranges::any_of(execution.signers, [&](const Signer& signer) {
        const std::string& owner = signer.row.owner;
        const bool is_command_key = signer.row.command && !signer.row.is_service();
        const auto member = is_command_key && !are_affiliated(execution.state, owner, custodian)
                                ? find_member(execution.state, owner)
                                : std::nullopt;
        return member && member->grant(Role::registrar, {}, execution.now) != nullptr &&
               !receives(owner);
    });
}

// `of` is an account or a custodian.
CustodyDay read_day(const Reader& reader, std::string_view of, Day today) {
    const auto last = load<CustodyDay>(reader, schema::custody_day(of));
    return last && last->day == today ? *last : CustodyDay{.day = today, .gone = {}};
}

using LimitMessage =
    fmt::format_string<const Amount&, const std::string&, const Amount&, const TimeMs&>;

}  // namespace

Day CustodyLimits::day_of(TimeMs time) const {
    return local_day(time / ms_per_s, static_cast<int>(utc_offset_minutes));
}

std::optional<CustodyLimits> find_custody_limits(const Reader& reader, std::string_view member) {
    return load<CustodyLimits>(reader, schema::custody_limits(member));
}

CustodyCount::CustodyCount(
    State& state,
    const CustodyLimits& limits,
    std::string_view custodian,
    std::string_view account,
    TimeMs now
)
    : state_(state),
      limits_(limits),
      custodian_(custodian),
      account_(account),
      one_(read_day(state, account, limits.day_of(now))),
      all_(read_day(state, custodian, limits.day_of(now))) {}

Status CustodyCount::check(const Outflow& more) const {
    const int offset = static_cast<int>(limits_.utc_offset_minutes);
    const TimeMs tomorrow = start_of_day(one_.day + 1, offset) * ms_per_s;
    const auto refuse_above = [&](const Amount& max,
                                  const Amount& gone,
                                  Amount wanted,
                                  const char* whose,
                                  LimitMessage message) -> Status {
        if (wanted == 0 || wanted <= max - gone) {
            return {};
        }
        return refuse_because(
            ErrorCode::custodian_limit_reached, whose, message, max, custodian_, gone, tomorrow
        );
    };
    TRY(refuse_above(
        limits_.per_account.points,
        one_.gone.points,
        more.points,
        "account",
        "only {} points a day may leave the account while {} alone vouches for its holder, and "
        "{} are gone: it can go on at {}"
    ));
    TRY(refuse_above(
        limits_.per_account.grams,
        one_.gone.grams,
        more.grams,
        "account",
        "only {} grams a day may leave the account while {} alone vouches for its holder, and "
        "{} are gone: it can go on at {}"
    ));
    TRY(refuse_above(
        limits_.in_all.points,
        all_.gone.points,
        more.points,
        "all",
        "only {} points a day may leave all accounts for which {} alone vouches, and {} are "
        "gone: it can go on at {}"
    ));
    return refuse_above(
        limits_.in_all.grams,
        all_.gone.grams,
        more.grams,
        "all",
        "only {} grams a day may leave all accounts for which {} alone vouches, and {} are gone: "
        "it can go on at {}"
    );
}

Status CustodyCount::add(const Outflow& more) {
    TRY(check(more));
    for (Outflow* gone : {&one_.gone, &all_.gone}) {  // small enough to compare with any limit
        gone->points = std::min(amount_max, gone->points + more.points);
        gone->grams = std::min(amount_max, gone->grams + more.grams);
    }
    save();
    return {};
}

void CustodyCount::take_off(Amount points, TimeMs reserved_at) {
    if (limits_.day_of(reserved_at) != one_.day) {
        return;
    }
    for (Outflow* gone : {&one_.gone, &all_.gone}) {
        gone->points -= std::min(points, gone->points);
    }
    save();
}

void CustodyCount::save() {
    ledger::save(state_, schema::custody_day(account_), one_);
    ledger::save(state_, schema::custody_day(custodian_), all_);
}

Status limit_custodian(Execution& execution, const Account& account, std::string_view seller) {
    State& state = execution.state;
    const Outflow more = outflow_of(execution, account);
    const auto row = account.is_member() || more == Outflow{} ? std::nullopt
                                                              : find_account(state, account.text());
    if (!row) {
        return {};
    }
    const std::string custodian = custodian_of(state, *row);
    const auto limits = find_custody_limits(state, custodian);
    if (!limits || !is_in_custody(execution, *row) ||
        registrar_signed(execution, custodian, seller)) {
        return {};
    }
    CustodyCount count(state, *limits, custodian, account.text(), execution.now);
    TRY(count.add(more));
    if (const auto& reserved = execution.effects.redemption) {
        state.put(schema::hold(account.text(), *reserved->until, reserved->id), custodian);
    }
    return {};
}

void return_to_custody(
    Execution& execution,
    const Account& account,
    std::string_view custodian,
    Amount points,
    TimeMs reserved_at
) {
    if (const auto limits = find_custody_limits(execution.state, custodian)) {
        CustodyCount(execution.state, *limits, custodian, account.text(), execution.now)
            .take_off(points, reserved_at);
    }
}

}  // namespace tanji::ledger
