#include "api/reports/clearing_json.h"

#include "api/views/json.h"
#include "api/views/points_json.h"
#include "ledger/base/json_fields.h"
#include "ledger/carbon/parties/member.h"
#include "ledger/carbon/points/offer.h"
#include "ledger/carbon/points/pickup_code.h"
#include "ledger/carbon/points/programme.h"
#include "ledger/carbon/points/redemption.h"
#include "ledger/carbon/points/sale.h"
#include "ledger/state/store/horizon_row.h"

#include <algorithm>
#include <array>

#include <fmt/format.h>

namespace tanji::api {
namespace {

std::string currency_of(const ledger::View& view, const std::string& programme) {
    const auto found = find_programme(view, programme);
    return found ? found->currency : std::string();
}

// What a member is owed (positive) or owes (negative) in one programme, also for its shops. The sum
// over all members of a programme is zero.
struct Net {
    Int128 points = 0;
    Int128 value = 0;
};
using Nets = std::map<std::pair<std::string, std::string>, Net>;  // programme, member

Nets nets_of(const std::vector<ledger::Position>& positions, SettlementParties& settlers) {
    Nets nets;
    for (const ledger::Position& position : positions) {
        Net& creditor = nets[{position.programme, settlers.of(position.creditor)}];
        creditor.points += position.points;
        creditor.value += position.value;
        Net& debtor = nets[{position.programme, settlers.of(position.debtor)}];
        debtor.points -= position.points;
        debtor.value -= position.value;
    }
    return nets;
}

// The acquirer that settles the position for a shop. Empty if neither side is a shop.
std::string settled_by(const ledger::Position& position, SettlementParties& settlers) {
    for (const std::string& member : {position.creditor, position.debtor}) {
        if (const std::string& settler = settlers.of(member); settler != member) {
            return settler;
        }
    }
    return {};
}

// What each sponsor owes for a redemption. Points that the merchant itself sponsors are left out,
// because nobody owes for them.
std::vector<ClearingPart> parts_of(
    const ledger::View& view, const CommandId& id, const ledger::Redemption& redemption
) {
    const auto programme = find_programme(view, redemption.programme);
    std::map<std::string, ClearingPart> by_sponsor;
    for (const ledger::LotPart& part : redemption.parts) {
        if (part.sponsor != merchant_of(redemption)) {
            by_sponsor[part.sponsor].points += part.points;
        }
    }
    std::vector<ClearingPart> parts;
    for (auto& [sponsor, part] : by_sponsor) {
        part.redemption = id;
        part.programme = redemption.programme;
        part.debtor = sponsor;
        part.creditor = merchant_of(redemption);
        part.confirmed_at = redemption.confirmed_at;
        part.month = programme ? month_of(*programme, redemption.confirmed_at) : 0;
        part.micro_per_point = redemption.micro_per_point;
        parts.push_back(std::move(part));
    }
    return parts;
}

void read_parts(
    const ledger::View& view,
    const WantsPosition& wanted,
    const std::string& merchant,
    std::size_t parts_max,
    Clearing& clearing
) {
    constexpr std::size_t at_once = 500;
    const auto was_confirmed = [](const ledger::Redemption& redemption) {
        return redemption.confirmed > 0;
    };
    std::optional<CommandId> after;
    for (;;) {
        const auto found = redemptions_of_merchant(view, merchant, after, at_once, was_confirmed);
        for (const auto& [id, redemption] : found) {
            for (ClearingPart& part : parts_of(view, id, redemption)) {
                if (!wanted(part.programme, part.debtor, part.creditor)) {
                    continue;
                }
                if (clearing.parts.size() == parts_max) {
                    clearing.more = true;
                    return;
                }
                clearing.parts.push_back(std::move(part));
            }
        }
        if (found.size() < at_once) {
            return;
        }
        after = found.back().first;
    }
}

void write_part(JsonWriter& out, const ClearingPart& part) {
    out.member("redemption", part.redemption.hex())
        .member("programme", part.programme)
        .member("month", month_text(part.month))
        .member("debtor", part.debtor)
        .member("creditor", part.creditor);
    write_time(out, "confirmed_at", part.confirmed_at);
    out.amount_member("points", part.points).amount_member("value", part.value());
}

// Less than a cent is not paid.
constexpr Amount smallest_payment = 10'000;

void write_owes(JsonWriter& out, const ledger::ClearingMonth& month) {
    const std::array both = {month.first_owes, month.second_owes};
    write_objects(out, "owes", both, [&](const ledger::Owes& each) {
        out.amount_member("points", each.points).amount_member("value", each.value);
    });
}

// What is left after one debt was set off against the other.
void write_net(
    JsonWriter& out, const ledger::ClearingPair& pair, const ledger::ClearingMonth& month
) {
    const std::string payee = creditor_of(pair, month);
    const std::string payer = payee.empty()         ? std::string()
                              : payee == pair.first ? pair.second
                                                    : pair.first;
    const Int128 net = month.net_amount();
    write_text_or_null(out, "payer", payer);
    write_text_or_null(out, "payee", payee);
    out.amount_member("value", static_cast<Amount>(net < 0 ? -net : net));
    out.amount_member("paid", month.paid);
}

void write_payments(JsonWriter& out, const ledger::View& view, const ledger::ClearingMonth& month) {
    const auto payments = month.is_closed() ? find_payments(view, month.closing)
                                            : decltype(find_payments(view, {})){};
    const std::size_t left_out = payments.size() - std::min(payments.size(), payments_shown);
    out.name("payments").open_array();
    for (std::size_t i = left_out; i < payments.size(); ++i) {
        const auto& [leaf, payment] = payments[i];
        out.open_object().member("leaf_index", leaf);
        write_time(out, "time", payment.time);
        out.amount_member("value", payment.value)
            .member("reference", payment.reference)
            .close_object();
    }
    out.close_array().member("payments_more", left_out > 0);
}

// Which till signed, and the whole sale or refund: other members can owe parts of it, too.
void write_sale(
    JsonWriter& out, const ledger::View& view, std::string_view merchant, LeafIndex leaf
) {
    const auto sales = find_sales(view, merchant, leaf + 1, 1);
    if (sales.empty() || sales.front().first != leaf) {
        out.name("till").null().name("sale").null();
        return;
    }
    const ledger::Sale& sale = sales.front().second;
    write_text_or_null(out, "till", sale.key.is_zero() ? std::string() : sale.key.hex());
    out.name("sale")
        .open_object()
        .amount_member("points", sale.points)
        .amount_member("value", sale.value)
        .close_object();
}

}  // namespace

const std::string& SettlementParties::of(const std::string& member) {
    const auto found = known_.find(member);
    return found != known_.end()
               ? found->second
               : known_.emplace(member, acquirer_of(view_, member).value_or(member)).first->second;
}

Clearing read_clearing(
    const ledger::View& view, const WantsPosition& wanted, bool detailed, std::size_t parts_max
) {
    Clearing clearing;
    clearing.detailed = detailed;
    std::map<std::string, bool> merchants;
    for (ledger::Position& position : find_positions(view)) {
        if (wanted(position.programme, position.debtor, position.creditor)) {
            // A refund is booked in the opposite direction, so either side may be the merchant.
            merchants[position.creditor] = true;
            merchants[position.debtor] = true;
            clearing.positions.push_back(std::move(position));
        }
    }
    if (detailed) {
        for (const auto& [merchant, named] : merchants) {
            read_parts(view, wanted, merchant, parts_max, clearing);
        }
        // Redemptions of these months can be pruned.
        const TimeMs horizon = horizon_of(view).time;
        clearing.more =
            clearing.more || std::ranges::any_of(clearing.positions, [&](const auto& each) {
                return start_of_month(*find_programme(view, each.programme), each.month) <= horizon;
            });
    }
    return clearing;
}

std::string clearing_json(const ledger::View& view, const Clearing& clearing, bool local) {
    SettlementParties settlers(view);
    JsonWriter out;
    out.open_object();
    write_as_of(out, view, local);
    write_objects(out, "positions", clearing.positions, [&](const ledger::Position& position) {
        out.member("programme", position.programme)
            .member("month", month_text(position.month))
            .member("debtor", position.debtor)
            .member("creditor", position.creditor)
            .amount_member("points", position.points)
            .amount_member("value", position.value)
            .member("currency", currency_of(view, position.programme));
        write_text_or_null(out, "settled_by", settled_by(position, settlers));
    });
    write_objects(out, "nets", nets_of(clearing.positions, settlers), [&](const auto& each) {
        const auto& [of, net] = each;
        out.member("programme", of.first)
            .member("member", of.second)
            .amount_member("points", net.points)
            .amount_member("value", net.value)
            .member("currency", currency_of(view, of.first));
    });
    if (clearing.detailed) {
        write_objects(out, "redemptions", clearing.parts, [&](const ClearingPart& part) {
            write_part(out, part);
        });
        out.member("redemptions_more", clearing.more);
    }
    return out.close_object().take();
}

// Quotes are not needed: the values are slugs, ids, months and numbers.
std::string clearing_csv(const ledger::View& view, const Clearing& clearing) {
    if (!clearing.detailed) {
        std::string lines = "programme,month,debtor,creditor,points,value_micro,currency\r\n";
        for (const ledger::Position& position : clearing.positions) {
            lines += fmt::format(
                "{},{},{},{},{},{},{}\r\n",
                position.programme,
                month_text(position.month),
                position.debtor,
                position.creditor,
                position.points,
                position.value,
                currency_of(view, position.programme)
            );
        }
        return lines;
    }
    std::string lines =
        "redemption,programme,month,debtor,creditor,confirmed_at,points,value_micro,"
        "currency\r\n";
    for (const ClearingPart& part : clearing.parts) {
        lines += fmt::format(
            "{},{},{},{},{},{},{},{},{}\r\n",
            part.redemption.hex(),
            part.programme,
            month_text(part.month),
            part.debtor,
            part.creditor,
            part.confirmed_at,
            part.points,
            part.value(),
            currency_of(view, part.programme)
        );
    }
    return lines;
}

std::string_view clearing_state(const ledger::ClearingMonth& month, bool is_over) {
    if (!month.is_closed()) {
        return is_over ? "over" : "open";
    }
    return month.unpaid() < smallest_payment ? "paid" : "closed";
}

std::string clearing_month_json(
    const ledger::View& view,
    const ledger::ClearingPair& pair,
    const ledger::ClearingMonth& month,
    TimeMs now
) {
    const auto programme = find_programme(view, pair.programme);
    const TimeMs end = programme ? start_of_month(*programme, pair.month + 1) : 0;
    JsonWriter out;
    out.open_object()
        .member("programme", pair.programme)
        .member("month", month_text(pair.month))
        .name("members")
        .open_array()
        .string(pair.first)
        .string(pair.second)
        .close_array();
    write_owes(out, month);
    out.member("rows", month.rows).member("digest", month.digest.hex());
    out.member("currency", programme ? programme->currency : std::string());
    write_net(out, pair, month);
    out.member("state", clearing_state(month, now >= end));
    write_time(out, "ends_at", end);
    const bool is_one_enough =
        now >= end + ledger::one_sided_after_ms ||
        present_member(view, pair.first) == present_member(view, pair.second);
    out.member("signatures_needed", std::uint64_t{is_one_enough ? 1U : 2U});
    write_text_or_null(out, "closing", month.is_closed() ? month.closing.hex() : std::string());
    write_time_or_null(out, "closed_at", month.closed_at);
    out.member("one_sided", month.one_sided);
    write_payments(out, view, month);
    return out.close_object().take();
}

std::string clearing_row_json(
    const ledger::View& view,
    const ledger::ClearingPair& pair,
    const std::string& row,
    std::string_view reader
) {
    const auto parsed = parse_json(row);
    const JsonValue read = parsed ? *parsed : JsonValue{};
    const LeafIndex leaf = tanji::number_of(read, "leaf");
    const std::string offer = read.text_in("offer");
    const std::string merchant = ledger::merchant_of(offer);
    const auto id = CommandId::from_hex(read.text_in("redemption"));
    // A later redemption can have the id of a pruned one.
    const bool is_kept = id && view.get(ledger::schema::redemption_step(*id, leaf));
    const auto redemption = is_kept ? find_redemption(view, *id) : std::nullopt;
    const auto title =
        redemption ? find_offer_title(view, offer, redemption->revision) : std::nullopt;
    JsonWriter out;
    out.open_object().member("leaf_index", leaf).member("row", row);
    out.member("payer", payer_of(view, pair, read.text_in("debtor"), read.text_in("creditor")));
    if (title) {
        write_bilingual(out, "title", title->zh, title->en);
    } else {
        out.name("title").null();
    }
    write_text_or_null(out, "invoice", is_kept ? find_handover(view, *id).invoice : std::string());
    if (is_responsible_for(view, reader, merchant)) {
        write_sale(out, view, merchant, leaf);
    } else {
        out.name("till").null().name("sale").null();
    }
    return out.close_object().take();
}

std::string programme_month_json(ledger::Month month, const ledger::ProgrammeMonth& totals) {
    JsonWriter out;
    out.open_object().member("month", month_text(month)).member("sales", totals.sales);
    out.amount_member("sold", totals.sold).member("refunds", totals.refunds);
    return out.amount_member("refunded", totals.refunded).close_object().take();
}

}  // namespace tanji::api
