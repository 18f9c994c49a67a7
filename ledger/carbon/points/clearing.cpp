#include "ledger/carbon/points/clearing.h"

#include "ledger/base/crypto.h"
#include "ledger/carbon/parties/member.h"
#include "ledger/carbon/parties/permission.h"
#include "ledger/state/store/schema.h"

#include <algorithm>

namespace tanji::ledger {
namespace {

void add_effect(Effects& effects, const ClearingEffect& owed) {
    const auto same = std::ranges::find_if(effects.clearing, [&](const ClearingEffect& each) {
        return each.debtor == owed.debtor && each.creditor == owed.creditor;
    });
    if (same != effects.clearing.end()) {
        same->points += owed.points;
        same->value += owed.value;
    } else {
        effects.clearing.push_back(owed);
    }
}

constexpr std::size_t closings_max = 100;  // in one payment

Bytes key_of(const ClearingPair& pair) {
    return schema::clearing_month(pair.programme, pair.month, pair.first, pair.second);
}

// Takes a text that ends with a zero byte from the beginning of a key.
std::string take_text(ByteView& key) {
    const std::size_t end = key.find('\0');
    std::string text(key.substr(0, end));
    key.remove_prefix(end + 1);
    return text;
}

ClearingPair pair_of_key(ByteView key) {
    ClearingPair pair;
    pair.programme = take_text(key);
    pair.month = static_cast<Month>(read_u64(key));
    key.remove_prefix(sizeof(std::uint64_t));
    pair.first = take_text(key);
    pair.second = take_text(key);
    return pair;
}

std::unexpected<Error> too_much_owed() {
    return refuse(ErrorCode::amount_overflow, "a clearing position would be out of range");
}

Status add_owed(Owes& owes, const ClearingEffect& debt) {
    if (debt.points > amount_max - owes.points || debt.value > amount_max - owes.value) {
        return too_much_owed();
    }
    owes.points += debt.points;
    owes.value += debt.value;
    return {};
}

// The canonical text of a row (docs/formats.md §4.5). The digest covers these bytes.
std::string row_text(
    const Execution& execution,
    std::uint64_t number,
    const CommandId& id,
    const Redemption& redemption,
    SaleKind kind,
    const ClearingEffect& debt
) {
    JsonWriter out;
    out.open_object().member("row", number).member("leaf", execution.leaf);
    out.member("time", static_cast<std::uint64_t>(execution.now)).member("kind", name_of(kind));
    out.member("redemption", id.hex()).member("offer", redemption.offer);
    out.member("quantity", std::uint64_t{redemption.quantity});
    out.member("debtor", debt.debtor).member("creditor", debt.creditor);
    out.amount_member("points", debt.points).amount_member("value", debt.value).close_object();
    return out.take();
}

Month read_month(JsonReader& body) {
    const auto month = parse_month(body.text("month", 7));
    body.describe("month", FieldKind::other);
    if (!month) {
        body.error("month", "is not a month such as 2026-12");
    }
    return month.value_or(0);
}

Owes read_owes(const JsonValue& value, const std::string& pointer, JsonErrors& errors) {
    JsonReader in(value, pointer, errors);
    const Owes owes = {.points = in.amount_or_zero("points"), .value = in.amount_or_zero("value")};
    in.finish();
    return owes;
}

std::string read_member(const JsonValue& value, JsonReader& body) {
    if (value.string() == nullptr || !is_member_slug(*value.string())) {
        body.error("members", "is not a list of two members");
        return {};
    }
    return *value.string();
}

// Names the first thing in which the command and the ledger differ.
Status check_sums(const ClearingClose& close, const ClearingMonth& month) {
    const auto differs = [](std::string what, const auto& said, const auto& counted) {
        return refuse_because(
            ErrorCode::clearing_differs,
            std::move(what),
            "the ledger has {}, and the command says {}",
            counted,
            said
        );
    };
    if (close.rows != month.rows) {
        return differs("rows", close.rows, month.rows);
    }
    for (const auto& [said, counted] : {
             std::pair(close.owes[0], month.first_owes),
             std::pair(close.owes[1], month.second_owes),
         }) {
        if (said.points != counted.points) {
            return differs("points", said.points, counted.points);
        }
        if (said.value != counted.value) {
            return differs("value", said.value, counted.value);
        }
    }
    return close.digest == month.digest ? Status()
                                        : differs("digest", close.digest.hex(), month.digest.hex());
}

// Whether the member signed, or after its removal the one that took over from it.
bool signed_by_side(const Execution& execution, const std::string& member) {
    return signed_for_settlement(execution, present_member(execution.state, member));
}

// Whether enough members signed: both, or one of them long after the month.
Status check_sides(const Execution& execution, const ClearingPair& pair, TimeMs over_since) {
    const bool first = signed_by_side(execution, pair.first);
    const bool second = signed_by_side(execution, pair.second);
    const bool alone = execution.now >= over_since + one_sided_after_ms;
    if ((first && second) || (alone && (first || second))) {
        return {};
    }
    return refuse(
        ErrorCode::signatures_insufficient, "{} did not sign", first ? pair.second : pair.first
    );
}

// Only the creditor knows what it has received. If both owe the same, either of them may ask.
Status check_creditor(
    const Execution& execution, const ClearingPair& pair, const ClearingMonth& month
) {
    const std::string creditor = creditor_of(pair, month);
    const std::string& first = creditor.empty() ? pair.first : creditor;
    const std::string& second = creditor.empty() ? pair.second : creditor;
    return signed_by_side(execution, first) || signed_by_side(execution, second)
               ? Status()
               : refuse(ErrorCode::signatures_insufficient, "{} did not sign", first);
}

}  // namespace

Status add_debt(
    Execution& execution,
    const Programme& programme,
    std::string_view debtor,
    std::string_view creditor,
    Amount points,
    Amount micro_per_point
) {
    if (debtor == creditor) {
        return {};
    }
    const Month month = month_of(programme, execution.now);
    const Bytes key = schema::position(programme.slug, month, debtor, creditor);
    Position position = copy_object<Position>(execution.state, key)
                            .value_or(Position{
                                .programme = programme.slug,
                                .month = month,
                                .debtor = std::string(debtor),
                                .creditor = std::string(creditor),
                            });
    const Int128 value = Int128{points} * micro_per_point;
    if (value > amount_max - position.value || points > amount_max - position.points) {
        return refuse(ErrorCode::amount_overflow, "a clearing position would be out of range");
    }
    position.points += points;
    position.value += static_cast<Amount>(value);
    save_object(execution.state, key, position);
    add_effect(
        execution.effects,
        {
            .unit = programme.slug,
            .debtor = position.debtor,
            .creditor = position.creditor,
            .points = points,
            .value = static_cast<Amount>(value),
        }
    );
    return {};
}

std::vector<Position> find_positions(const Reader& reader) {
    return all_rows<Position>(reader, schema::all_positions);
}

std::optional<Month> parse_month(std::string_view text) {
    const auto first = parse_date(std::string(text) + "-01");
    return first ? std::optional(Month{first->year} * 12 + first->month - 1) : std::nullopt;
}

const std::string& payer_of(
    const Reader& reader,
    const ClearingPair& pair,
    std::string_view debtor,
    std::string_view creditor
) {
    if (debtor == pair.first || creditor == pair.second) {
        return pair.first;
    }
    if (debtor == pair.second || creditor == pair.first) {
        return pair.second;
    }
    // Both are shops, and one of them may have left since.
    const bool first_pays = responsible_member(reader, debtor) == pair.first ||
                            responsible_member(reader, creditor) == pair.second;
    return first_pays ? pair.first : pair.second;
}

Amount ClearingMonth::unpaid() const {
    const Int128 net = net_amount();
    return static_cast<Amount>((net < 0 ? -net : net) - paid);
}

std::optional<ClearingMonth> find_clearing_month(const Reader& reader, const ClearingPair& pair) {
    return copy_object<ClearingMonth>(reader, key_of(pair));
}

std::optional<ClearingPair> find_closing(const Reader& reader, const CommandId& closing) {
    return load<ClearingPair>(reader, schema::closing(closing));
}

std::vector<std::pair<ClearingPair, ClearingMonth>> find_clearing_months(const Reader& reader) {
    std::vector<std::pair<ClearingPair, ClearingMonth>> months;
    const ByteView all = schema::all_clearing_months;
    for_each_row<ClearingMonth>(reader, all, [&](ByteView key, const ClearingMonth& month) {
        months.emplace_back(pair_of_key(key), month);
    });
    return months;
}

std::vector<std::string> find_clearing_rows(
    const Reader& reader, const ClearingPair& pair, std::uint64_t from, std::size_t limit
) {
    std::vector<std::string> rows;
    const Bytes month = key_of(pair);
    const Bytes end = schema::end_of(schema::rows_of(month));
    reader.scan(schema::clearing_row(month, from), end, [&](ByteView, ByteView row) {
        rows.emplace_back(row);
        return rows.size() < limit;
    });
    return rows;
}

std::vector<std::pair<LeafIndex, Payment>> find_payments(
    const Reader& reader, const CommandId& closing
) {
    return numbered_rows<Payment>(reader, schema::payments_of(closing));
}

std::string creditor_of(const ClearingPair& pair, const ClearingMonth& month) {
    const Int128 net = month.net_amount();
    return net == 0 ? std::string() : net > 0 ? pair.second : pair.first;
}

Status add_clearing_row(
    Execution& execution,
    const Programme& programme,
    const CommandId& id,
    const Redemption& redemption,
    SaleKind kind,
    const ClearingEffect& debt
) {
    const std::string debtor = responsible_member(execution.state, debt.debtor);
    const std::string creditor = responsible_member(execution.state, debt.creditor);
    if (debtor == creditor) {
        return {};
    }
    ClearingPair pair = {
        .programme = programme.slug,
        .month = month_of(programme, execution.now),
        .first = std::min(debtor, creditor),
        .second = std::max(debtor, creditor),
    };
    auto month = find_clearing_month(execution.state, pair).value_or(ClearingMonth{});
    // A new version of the programme can have another zone, in which it is still the month before.
    while (month.is_closed()) {
        ++pair.month;
        month = find_clearing_month(execution.state, pair).value_or(ClearingMonth{});
    }
    TRY(add_owed(debtor == pair.first ? month.first_owes : month.second_owes, debt));
    const std::string row = row_text(execution, ++month.rows, id, redemption, kind, debt);
    month.digest = sha256(month.digest.view(), row);
    const Bytes key = key_of(pair);
    execution.state.put(schema::clearing_row(key, month.rows), row);
    save_object(execution.state, key, month);
    return {};
}

ClearingClose ClearingClose::read(JsonReader& body) {
    ClearingClose close;
    close.pair.programme = body.slug("programme");
    close.pair.month = read_month(body);
    body.describe("members/0", FieldKind::slug);
    if (const auto& members = body.elements("members", 2, 2); members.size() == 2) {
        close.pair.first = read_member(members[0], body);
        close.pair.second = read_member(members[1], body);
        if (close.pair.first >= close.pair.second) {
            body.error("members", "is not sorted");
        }
    }
    if (const auto& owes = body.elements("owes", 2, 2); owes.size() == 2) {
        close.owes[0] = read_owes(owes[0], body.pointer("owes") + "/0", body.errors());
        close.owes[1] = read_owes(owes[1], body.pointer("owes") + "/1", body.errors());
    }
    close.rows = body.integer("rows", 0, json_integer_max);
    close.digest = body.digest("digest");
    return close;
}

Status ClearingClose::apply(Execution& execution) const {
    auto month = find_clearing_month(execution.state, pair);
    const auto programme = find_programme(execution.state, pair.programme);
    if (!month || !programme) {
        return refuse(
            ErrorCode::clearing_unknown,
            "{} and {} owe each other nothing in that month",
            pair.first,
            pair.second
        );
    }
    const TimeMs over_since = start_of_month(*programme, pair.month + 1);
    if (execution.now < over_since) {
        return refuse(ErrorCode::month_open, "the month ends at {}", over_since);
    }
    TRY(check_sides(execution, pair, over_since));
    if (month->is_closed()) {
        return refuse(
            ErrorCode::clearing_closed, "the month was closed by {}", month->closing.hex()
        );
    }
    TRY(check_sums(*this, *month));
    month->closing = execution.id;
    month->closed_at = execution.now;
    month->one_sided = !execution.assume_signed && !(signed_by_side(execution, pair.first) &&
                                                     signed_by_side(execution, pair.second));
    save(execution.state, key_of(pair), *month);
    save(execution.state, schema::closing(execution.id), pair);
    return {};
}

ClearingPaid ClearingPaid::read(JsonReader& body) {
    ClearingPaid paid;
    body.describe("closings/0", FieldKind::id);
    for (const JsonValue& each : body.elements("closings", 1, closings_max)) {
        const auto id =
            each.string() != nullptr ? CommandId::from_hex(*each.string()) : std::nullopt;
        if (!id) {
            body.error("closings", "is not a list of ids");
            break;
        }
        paid.closings.push_back(*id);
    }
    paid.value = body.amount("value");
    paid.reference = body.text("reference", 64);
    return paid;
}

Status ClearingPaid::apply(Execution& execution) const {
    Amount left = value;
    for (const CommandId& closing : closings) {
        const auto pair = find_closing(execution.state, closing);
        if (!pair) {
            return refuse(ErrorCode::clearing_unknown, "no closing {}", closing.hex());
        }
        auto month = find_clearing_month(execution.state, *pair);
        TRY(check_creditor(execution, *pair, *month));
        if (month->unpaid() == 0) {
            return refuse(ErrorCode::payment_exceeds, "closing {} is paid", closing.hex());
        }
        const Amount part = std::min(left, month->unpaid());
        if (part == 0) {
            return refuse_at(
                ErrorCode::amount_invalid,
                "/body/value",
                "nothing is left for closing {}",
                closing.hex()
            );
        }
        left -= part;
        month->paid += part;
        save(execution.state, key_of(*pair), *month);
        save(
            execution.state,
            schema::payment(closing, execution.leaf),
            Payment{.value = part, .reference = reference, .time = execution.now}
        );
    }
    if (left > 0) {
        return refuse_at(
            ErrorCode::payment_exceeds, "/body/value", "it is {} more than these closings owe", left
        );
    }
    return {};
}

}  // namespace tanji::ledger
