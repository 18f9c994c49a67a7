// `tanji redeem`, `release` and `refund`. A purchase has two phases, like a card's authorisation
// and capture: the holder puts a hold on points, and the merchant confirms the sale (sell.cpp) or
// either side releases it. A refund whose reply was lost is resent from the outbox, so repeating
// the subcommand does not refund twice.

#include "ledger/base/crypto.h"
#include "ledger/base/rules.h"
#include "ledger/base/text.h"
#include "ledger/carbon/points/offer.h"
#include "ledger/log/command.h"
#include "tools/cmd/tanji/command/repeats.h"
#include "tools/cmd/tanji/command/sending.h"
#include "tools/cmd/tanji/remote/credentials.h"
#include "tools/cmd/tanji/shop/pos.h"
#include "tools/cmd/tanji/shop/secrets.h"
#include "tools/cmd/terminal/subcommand.h"
#include "tools/lib/client/node_text.h"

#include <algorithm>

namespace tanji::tools {

namespace {

struct RedeemOptions {
    std::string offer;
    unsigned quantity = 1;
    std::string points;  // empty: the offer's current price
    std::string hold;
    std::string account;      // empty: the account remembered for --key
    std::string instruction;  // digest, or a file
    SendOptions send;
};

Amount read_points(const std::string& text) {
    const auto points = parse_amount(text);
    if (!points || *points == 0) {
        fail("--points {}: expected a whole number, at least 1", text);
    }
    return *points;
}

// Without --hold, the points are held for as long as the offer allows, as in the wallet.
std::uint64_t hold_seconds(Remote& remote, const RedeemOptions& options) {
    if (!options.hold.empty()) {
        return static_cast<std::uint64_t>(parse_duration(options.hold).value());
    }
    const auto offer = try_call([&] { return fetch_offer(remote, options.offer); });
    if (!offer && offer.error().cause != Cause::not_found) {
        throw Failure(offer.error());
    }
    // If there is no such offer, the ledger refuses the reservation and says so.
    return (offer ? offer->terms : client::OfferTerms()).hold_s_max;
}

// The points that the user agrees to pay: --points, or the offer's current price.
Amount price_of(Remote& remote, const RedeemOptions& options) {
    if (!options.points.empty()) {
        return read_points(options.points);
    }
    const Int128 points = Int128{fetch_offer(remote, options.offer).terms.price} * options.quantity;
    const auto whole = parse_amount(to_decimal(points));
    if (!whole || *whole == 0) {
        fail(Exit::unavailable, "{} does not say what {} costs", remote.url(), options.offer);
    }
    return *whole;
}

std::string account_to_charge(
    const CliContext& tool, const LedgerInfo& facts, const RedeemOptions& options
) {
    if (!options.account.empty()) {
        if (!UserId::from_hex(options.account)) {
            fail("the id of an account has 32 hexadecimal digits");
        }
        return options.account;
    }
    const auto keys = load_keys(tool, {});
    auto known = account_of_key(facts.ledger, keys.front().id());
    if (!known) {
        fail(
            "choose an account with --account, because none was opened on this machine with {}",
            tool.key_file
        );
    }
    return std::move(*known);
}

std::string points_text(const std::string& points) {
    const auto amount = parse_signed(points);
    return amount ? with_separators(*amount) : points;
}

// The state of the redemption after this step, in one line.
std::string state_line(const JsonValue& step) {
    std::string line = text_of(step, "id") + "  " + text_of(step, "state");
    if (const std::string offer = text_of(step, "offer"); !offer.empty()) {
        line += fmt::format("  {} × {}", number_of(step, "quantity"), offer);
    }
    const Amount expired = amount_of(step, "expired");
    if (const std::string points = text_of(step, expired > 0 ? "returned" : "points");
        !points.empty()) {
        line += fmt::format("  {} points of {}", points_text(points), text_of(step, "programme"));
    }
    line += expired > 0 ? fmt::format("  {} expired", with_separators(expired)) : "";
    if (text_of(step, "state") == "reserved") {
        const auto until = static_cast<TimeMs>(number_of(step, "hold_until"));
        line += "  held until " + local_time_text(until);
    }
    return without_controls(line);
}

// Prints the redemption's new state below the table of outcomes, with the pickup code if it has
// one.
void print_state(
    const CliContext& tool,
    const Delivered& delivered,
    const SendOptions& send,
    const std::string& pickup_code = {}
) {
    const JsonValue* result = delivered.outcome.find("result");
    if (tool.json || !delivered.applied()) {
        return;
    }
    if (result != nullptr && !text_of(*result, "state").empty()) {
        tool.print(
            state_line(*result) + (pickup_code.empty() ? "" : "  pickup code " + pickup_code)
        );
    }
    if (result != nullptr && amount_of(*result, "expired") > 0) {
        tool.log_info(
            tr("{} of these points had expired: the customer gets {}",
               with_separators(amount_of(*result, "expired")),
               with_separators(amount_of(*result, "returned")))
        );
    }
    if (!send.save.empty() && !send.dry_run) {
        tool.print("receipt  " + send.save);
    }
}

// The ledger's outcome, or nothing if the command was not sent.
using Sent = std::optional<Delivered>;

Sent send_alone(CliContext& tool, const Draft& draft, const SendOptions& send) {
    Remote remote(tool);
    const auto facts = fetch_ledger_info(remote);
    auto sent = send_command(tool, remote, facts, draft, send);
    if (sent) {
        print_state(tool, *sent, send);
    }
    return sent;
}

bool is_applied(const Sent& sent, const SendOptions& send) {
    return sent && sent->applied() && !send.dry_run;
}

// Prints the outcome. As JSON, the reply has the pickup code as one more field.
void print_reserved(
    const CliContext& tool,
    Delivered& reserved,
    const SendOptions& send,
    const std::string& pickup_code
) {
    const bool has_code = reserved.applied() && !send.dry_run;
    if (auto* reply = std::get_if<JsonValue::Object>(&reserved.reply.value);
        has_code && reply != nullptr) {
        reply->push_back({"pickup_code", {pickup_code}});
    }
    print_outcomes(tool, {reserved});
    print_state(tool, reserved, send, has_code ? pickup_code : std::string());
}

void redeem(CliContext& tool, const RedeemOptions& options) {
    if (!ledger::is_offer_id(options.offer)) {
        fail("{} is not an offer: expected merchant.name", options.offer);
    }
    if (!options.hold.empty() && !parse_duration(options.hold)) {
        fail("--hold {}: expected a time such as 15m", options.hold);
    }
    const auto instruction = digest_of(options.instruction);
    Remote remote(tool);
    const auto facts = fetch_ledger_info(remote);
    require_selling_rules(facts);
    const auto account = account_to_charge(tool, facts, options);
    const auto points = price_of(remote, options);
    const auto keys = load_keys(tool, {});
    const CommandId id = new_id(std::max(now_ms(), facts.time));
    const ledger::PickupCode pickup = pickup_code_of(keys.front(), id);
    const client::RedemptionReserve reserve{
        .account = account,
        .offer = options.offer,
        .quantity = options.quantity,
        .points = points,
        .hold_s = hold_seconds(remote, options),
        .instruction = instruction,
        .pickup = ledger::pickup_commitment(id, pickup.secret),
        .box = box_key(box_secret(keys.front(), id)),
    };
    Draft draft = reserve.draft(facts.rules);
    draft.id = id;
    auto reserved = send_draft(tool, remote, facts, draft, options.send);
    if (reserved) {
        const auto code = reserved->id == id ? pickup : pickup_code_of(keys.front(), reserved->id);
        print_reserved(tool, *reserved, options.send, to_text(code));
    }
    // Remember the holder's account, so that --account can be omitted next time. Not for
    // custodians, whose key signs for many accounts.
    if (is_applied(reserved, options.send) && options.instruction.empty()) {
        ignore_errors([&] { remember_account(facts.ledger, keys.front().id(), account); });
    }
    outcome_of(reserved);
}

void register_release_redemption(Group& top) {
    Subcommand command =
        top.add("release", "cancel a reservation and return its points, as holder or merchant");
    command.examples(
        "tanji release 01a1fb67180070008000000000000005 --reason 'changed my mind' --key holder.pem"
    );
    const auto& id = command.required("ID");
    const auto& reason = command.text("--reason", "why");
    const auto& given_instruction = command.include(add_instruction_options);
    const auto& send = command.include(add_send_options);
    command.run([&](CliContext& tool) {
        const auto shown = parse_presented_code(id);
        const auto instruction = digest_of(given_instruction);
        const client::RedemptionRelease release{shown.redemption.hex(), reason, instruction};
        outcome_of(send_alone(tool, release.draft(), send));
    });
}

// Prints the outcome of a step.
void conclude_step(const CliContext& tool, const Delivered& step, const SendOptions& send) {
    print_outcomes(tool, {step});
    print_state(tool, step, send);
    conclude({step});
}

// Says what the cashier may not expect of this refund. Returns whether it deserves a question.
// `returned` units go back to the stock.
bool warn_of_refund(
    const CliContext& tool,
    Remote& remote,
    const client::Redemption& sale,
    Amount points,
    std::uint64_t returned
) {
    const Amount refunded = sale.refunded;
    const Amount left = sale.confirmed - refunded;
    if (points > left) {
        return false;  // the ledger refuses it, and says why
    }
    const TimeMs used = sale.voucher ? sale.voucher->used_at.value_or(0) : 0;
    if (used != 0) {
        tool.log_info(tr("warning: this voucher was used at {}", clock_text(used)));
    }
    if (refunded > 0) {
        tool.log_info(tr(
            "warning: {} points of this purchase were already refunded", with_separators(refunded)
        ));
    }
    const auto offer = remote.try_json("/v1/offers/" + sale.offer);
    if (offer && client::read_offer(*offer, newest_rules).has_stock) {
        tool.log_info(
            tr("{} of {} units return to the stock; --units changes that", returned, sale.quantity)
        );
    }
    return used != 0 || refunded > 0;
}

void register_refund_redemption(Group& top) {
    Subcommand command = top.add("refund", "refund a sale");
    command.examples(
        "tanji refund 01a1fb67180070008000000000000005 --points 50 --stock return \\\n"
        "      --reason 'out of order' --key shop.pem"
    );
    const auto& id = command.required("ID");
    const auto& given_points =
        command.required("--points", "points to give back, at most those that were confirmed");
    const auto& stock =
        command.text("--stock", "whether the refunded goods can be sold again", "return");
    command.one_of({"return", "write_off"});
    const auto& given_units = command.text(
        "--units", "how many units return to the stock; default: those that --points pays for"
    );
    const auto& reason = command.text("--reason", "why");
    const auto& send = command.include(add_send_options);
    command.run([&](CliContext& tool) {
        const auto shown = parse_presented_code(id);
        const auto points = read_points(given_points);
        const auto wanted = parse_amount(given_units);
        if (!given_units.empty() && (!wanted || (*wanted > 0 && stock != "return"))) {
            fail(
                Exit::usage,
                tr("--units {}: expected a whole number, and 0 with --stock write_off", given_units)
            );
        }
        Remote remote(tool);
        const auto facts = fetch_ledger_info(remote);
        require_selling_rules(facts);
        // Nothing if this key may not read the purchase. The ledger then decides without a warning.
        const auto reply = remote.try_json(
            "/v1/redemptions/" + shown.redemption.hex(), member_credential(tool, remote)
        );
        const auto sale =
            reply ? std::optional(client::read_redemption(*reply, facts.rules)) : std::nullopt;
        std::optional<std::uint64_t> units;
        if (wanted) {
            units = static_cast<std::uint64_t>(*wanted);
        } else if (sale) {
            units = stock == "return" ? sale->refunded_units(points) : 0;
        }
        const bool is_doubtful = sale && warn_of_refund(tool, remote, *sale, points, units.value());
        const client::RedemptionRefund refund{shown.redemption.hex(), points, units, stock, reason};
        if (is_doubtful && send.is_final() && tool.is_interactive() &&
            !Repeats(tool, remote, facts).has(refund.draft()) &&
            !tool.confirm(tr("Refund it anyway?"))) {
            fail(Exit::usage, tr("nothing was refunded"));
        }
        const auto sent = send_draft(tool, remote, facts, refund.draft(), send);
        if (sent) {
            conclude_step(tool, *sent, send);
        }
    });
}

}  // namespace

void register_redeem(Group& top) {
    Subcommand command = top.add("redeem", "reserve an offer with points");
    command.examples(
        "tanji redeem shop.metro-card --key holder.pem    for the key's account",
        "tanji redeem shop.ev-10kwh --quantity 2 --hold 30m hold for half an hour",
        "tanji redeem shop.metro-card --dry-run --json    what would happen"
    );
    auto& options = command.run_with(redeem);
    command.option("OFFER", &options.offer).required();
    command.option("--quantity", &options.quantity, "how many").between(1, 100);
    command.option(
        "--points", &options.points, "agreed total price; default: the offer's current price"
    );
    command.option("--hold", &options.hold, "how long the points are held; default: the offer's");
    command.option(
        "--account", &options.account, "default: the account opened on this machine with --key"
    );
    add_instruction_options(command, options.instruction);
    add_send_options(command, options.send);
}

void register_refunds(Group& top) {
    register_release_redemption(top);
    register_refund_redemption(top);
}

}  // namespace tanji::tools
