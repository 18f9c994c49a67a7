// `tanji confirm`: completes a sale at a point of sale (POS) from the customer's pickup code. The
// output says "sold" only once a cosigned checkpoint covers the sale. Scanning again is idempotent,
// because an unanswered or uncertified confirmation is resent from the outbox. It retries during a
// leader election, and can fall back to an offline sale (offline_sales.h).

#include "tools/cmd/tanji/command/sending.h"
#include "tools/cmd/tanji/shop/offline_sales.h"
#include "tools/cmd/tanji/shop/pos.h"
#include "tools/cmd/tanji/shop/secrets.h"
#include "tools/cmd/terminal/cli_context.h"
#include "tools/cmd/terminal/subcommand.h"
#include "tools/lib/base/files.h"

#include <algorithm>
#include <chrono>
#include <thread>

namespace tanji::tools {
namespace {

// `sold: 1 × Latte, 200 points`. If the sale is not certified, says that it is too early for that.
void print_sale(
    const CliContext& tool,
    const Delivered& sale,
    const SendOptions& send,
    const client::Redemption& redemption,
    Amount points
) {
    const std::string goods = tool.text(
        tr("{} × {}, {} points",
           redemption.quantity,
           tool.text(redemption.title.value()),
           with_separators(points))
    );
    if (send.dry_run) {
        tool.print(tr("would be sold: {}", goods));
        return;
    }
    if (flag_of(sale.outcome, "certified")) {
        tool.print(tr("sold: {}", goods));
        return;
    }
    tool.print(tr("NOT YET: {}", goods));
    tool.log_info(
        tr("the ledger has taken the points, but too few members have signed the sale so far")
    );
    if (send.until.empty()) {
        tool.log_info(
            tr("keep the goods, and scan the same code again in a moment: nothing is taken twice")
        );
    }
}

// What a till can do while no node answers.
void print_offline(const CliContext& tool) {
    tool.log_info(
        tr("no node answers: keep the goods. This till goes on trying for {} seconds. Scanning the "
           "code again never sells twice",
           tool.timeout_s)
    );
    tool.log_info(
        tr("a shop can also sell on trust while it has no line, up to a sum that it sets: tanji "
           "confirm CODE --points 200 --offline-points 2000")
    );
}

bool is_in_outbox(const CommandId& command) {
    return std::ranges::any_of(unanswered_commands(), [&](const Unanswered& each) {
        return each.command.id == command;
    });
}

struct SellOptions {
    std::string code;  // a pickup code, or the redemption's id
    std::string points;
    std::string voucher_file;
    std::string offline_points;  // limit of offline sales, used if no node answers
    std::string invoice;
    bool voucher = false;  // give a voucher, whose code all tills of the shop know
    SendOptions send;
};

// The parsed options of a sale, before any request.
struct Sale {
    PresentedCode shown;
    Amount points = 0;  // 0: what was reserved
    Amount limit = 0;   // of points in offline sales; 0: none
    CommandId command;  // the id of the confirmation
    const SellOptions& options;
};

Sale read_sale(const SellOptions& options) {
    InputErrors errors;
    const PresentedCode shown = errors.collect([&] { return parse_presented_code(options.code); });
    const auto read_points = [&](std::string_view option, const std::string& text) {
        return text.empty() ? 0 : read_count(errors, option, text);
    };
    Sale sale{
        .shown = shown,
        .points = read_points("--points", options.points),
        .limit = read_points("--offline-points", options.offline_points),
        .command = new_id(now_ms()),
        .options = options,
    };
    if (options.voucher && !options.voucher_file.empty()) {
        errors.add("--voucher and --voucher-file: choose one of them");
    }
    errors.verdict();
    return sale;
}

// Refuses a code that the ledger would refuse, because its refusal would stay public.
void check_code(const client::Redemption& redemption, const PresentedCode& shown) {
    const auto& commitment = redemption.pickup_commitment;
    if (redemption.state != "reserved") {
        throw why_not(redemption);
    }
    if (!shown.secret && redemption.demands_pickup.value()) {
        fail(
            Exit::refused,
            tr("the id alone proves nothing: scan the customer's pickup code"),
            "pickup_missing"
        );
    }
    if (shown.secret && commitment &&
        ledger::pickup_commitment(shown.redemption, *shown.secret).hex() != *commitment) {
        fail(
            Exit::refused, tr("this is not the code of the customer who reserved"), "pickup_wrong"
        );
    }
}

// The voucher that the sale gives, if any. A code of its own is saved before the ledger gets the
// commitment, because the shop could not hand over a lost code.
std::optional<Voucher> voucher_for(const Sale& sale) {
    const std::string id = sale.shown.redemption.hex();
    const std::string& file = sale.options.voucher_file;
    if (sale.options.voucher) {
        return shop_voucher(load_voucher_secret(), id);
    }
    if (file.empty()) {
        return std::nullopt;
    }
    auto voucher = find_voucher(file, id);
    if (!sale.options.send.dry_run) {
        write_file(file, voucher.to_json(), true);
    }
    return voucher;
}

// Without a pickup code, anybody can show the id of a redemption.
void print_proven(const CliContext& tool, const Sale& sale, const client::Redemption& redemption) {
    if (pickup_proof(redemption, sale.shown).empty()) {
        tool.log_info(
            tr("nothing proves who showed this: {0} does not demand a pickup code (tanji offer "
               "revise {0} --pickup)",
               redemption.offer)
        );
    }
}

// The code of a voucher is handed over like goods: not before the sale is certified.
void print_voucher(const CliContext& tool, const Voucher& voucher, bool sealed, bool is_certified) {
    if (sealed) {
        tool.log_info(tr("the customer's wallet has the voucher's code"));
        return;
    }
    tool.log_info(
        is_certified ? tr("the customer's wallet takes no codes: hand over {}", voucher.code)
                     : tr("the customer's wallet takes no codes. Hand over {} once this is sold",
                          voucher.code)
    );
}

// The same for a confirmation that was sent again.
void reprint_voucher(
    const CliContext& tool, const Sale& sale, const JsonValue& confirmation, bool is_certified
) {
    const std::string commitment = text_of(confirmation, "voucher");
    if (commitment.empty()) {
        return;
    }
    const auto voucher = try_call([&] { return voucher_for(sale); });
    if (voucher && *voucher && commitment == (*voucher)->commitment().hex()) {
        print_voucher(tool, **voucher, !text_of(confirmation, "sealed").empty(), is_certified);
    }
}

// Sends the same bytes again, so that it is no second sale. Returns nothing if the ledger refused
// them. Fails after a refund.
std::optional<Delivered> ask_again(
    const CliContext& tool, PosSession& counter, const Sale& sale, const Unanswered& lost
) {
    const SendOptions& send = sale.options.send;
    const auto redemption = fetch_agreed_redemption(tool, counter, sale.shown.redemption);
    auto delivered = deliver(tool, counter.remote, pack(lost.envelope), delivery_of(send));
    if (!delivered.applied()) {
        return std::nullopt;
    }
    check_not_refunded(redemption);
    if (tool.json) {
        print_outcomes(tool, {delivered});
    } else {
        const JsonValue& body = lost.command.body;
        print_sale(tool, delivered, send, redemption, amount_of(body, "points"));
        reprint_voucher(tool, sale, body, flag_of(delivered.outcome, "certified"));
    }
    return delivered;
}

// Sells at a node. Fails as unavailable if none answers.
void sell_here(const CliContext& tool, PosSession& counter, const Sale& sale) {
    if (const auto lost = unanswered_confirmation(sale.shown.redemption)) {
        if (const auto sold = ask_again(tool, counter, sale, *lost)) {
            return conclude({*sold});
        }
    }
    const auto redemption = fetch_agreed_redemption(tool, counter, sale.shown.redemption);
    check_code(redemption, sale.shown);
    check_voucher_secret(tool);
    auto voucher = voucher_for(sale);
    const client::RedemptionConfirm confirmation{
        .redemption = sale.shown.redemption.hex(),
        .points = sale.points > 0 ? sale.points : redemption.points,
        .voucher = voucher ? std::optional(voucher->commitment()) : std::nullopt,
        .pickup = pickup_proof(redemption, sale.shown),
        .sealed = voucher ? sealed_for_holder(redemption.box.value_or(""), *voucher) : "",
        .invoice = sale.options.invoice,
    };
    Draft draft = confirmation.draft(counter.facts.rules);
    draft.id = sale.command;
    const SendOptions& send = sale.options.send;
    const auto outbox_entry = sign_draft(tool, counter.remote, counter.facts, draft, send);
    if (!outbox_entry) {
        return;  // saved for others
    }
    const auto sent = deliver(tool, counter.remote, *outbox_entry, delivery_of(send));
    save_receipt(sent, send.save);
    if (tool.json) {
        print_outcomes(tool, {sent});
    }
    if (sent.code == "redemption_state") {
        // Another till was faster.
        const auto now = try_call([&] { return fetch_redemption(counter, sale.shown.redemption); });
        if (now) {
            throw why_not(*now);
        }
        return conclude({sent});
    }
    if (sent.applied() && !tool.json) {
        print_sale(tool, sent, send, redemption, confirmation.points);
        print_proven(tool, sale, redemption);
        if (voucher && !send.dry_run) {
            const bool is_certified = flag_of(sent.outcome, "certified");
            print_voucher(tool, *voucher, !confirmation.sealed.empty(), is_certified);
        }
    }
    conclude({sent});
}

// Says what went wrong, because the customer's sale does not depend on it.
void settle_or_warn(const CliContext& tool, PosSession& counter, const OfflineSaleStore& list) {
    const auto settled = try_call([&] { return settle_offline_sales(tool, counter, list); });
    if (!settled) {
        tool.log_info(to_text(settled.error(), tool.language));
    }
}

bool has_accepted(const OfflineSaleStore& list, const CommandId& redemption) {
    const auto waiting = try_call([&] { return list.all(); });
    return waiting && std::ranges::count(*waiting, redemption, &OfflineSale::redemption) > 0;
}

// Sells, and settles earlier offline sales: after the customer's sale, unless it is the same code.
void sell_and_settle(CliContext& tool, const Sale& sale) {
    Remote remote(tool);
    auto counter = open_pos(tool, remote);
    require_selling_rules(counter.facts);
    const auto list = try_call([&] { return open_offline_sales(tool); });
    if (list && has_accepted(*list, sale.shown.redemption)) {
        settle_or_warn(tool, counter, *list);
        check_not_accepted(*list, sale.shown.redemption);
        return sell_here(tool, counter, sale);
    }
    auto sold = try_call([&] { return sell_here(tool, counter, sale); });
    if (list && (sold || sold.error().cause != Exit::unavailable)) {
        settle_or_warn(tool, counter, *list);
    }
    unwrap(sold);
}

// During a leader election, nodes are unavailable. So this tries again, for at most --timeout
// seconds, unless the outcome of the sale itself is unknown.
void sell_with_retries(CliContext& tool, const Sale& sale) {
    using std::chrono::steady_clock;
    constexpr std::chrono::milliseconds pause(300);
    const auto give_up = steady_clock::now() + std::chrono::seconds(tool.timeout_s);
    for (;;) {
        auto sold = try_call([&] { return sell_and_settle(tool, sale); });
        const bool answered =
            sold || sold.error().cause != Exit::unavailable || sold.error().reason == proof_failed;
        if (answered || is_in_outbox(sale.command) || steady_clock::now() + pause > give_up) {
            return unwrap(sold);
        }
        std::this_thread::sleep_for(pause);
    }
}

bool is_outage(const CliError& failed) {
    return failed.cause == Exit::unavailable && failed.reason != proof_failed &&
           failed.reason != goods_unconfirmed;
}

void sell(CliContext& tool, const SellOptions& options) {
    const auto sale = read_sale(options);
    const bool has_line = Nodes(tool).answer_within(std::chrono::seconds(pos_timeout_s));
    if (sale.limit == 0) {
        if (!has_line) {
            print_offline(tool);
        }
        return sell_with_retries(tool, sale);
    }
    tool.timeout_s = std::min(tool.timeout_s, pos_timeout_s);
    const auto list = open_offline_sales(tool);
    auto sold = try_call([&] {
        has_line ? sell_with_retries(tool, sale) : fail(Exit::unavailable, "no node answers");
    });
    if (sold || !is_outage(sold.error())) {
        return unwrap(sold);
    }
    if (!sale.shown.secret || sale.points == 0) {
        fail(
            Exit::unavailable,
            "no node answers. To accept on trust, this needs the customer's pickup code and "
            "--points"
        );
    }
    const auto lost = unanswered_confirmation(sale.shown.redemption);
    const OfflineSale accepted{
        .redemption = sale.shown.redemption,
        .code = options.code,
        .points = sale.points,
        .at = now_ms(),
        .command = lost ? lost->command.id.hex() : std::string(),
    };
    accept_offline(tool, list, accepted, sale.limit);
}

}  // namespace

void register_sale(Group& top) {
    Subcommand command = top.add("confirm", "complete a sale from the customer's pickup code");
    command.examples(
        "tanji confirm TJAGQ7WZYYABYABAAAAAAAAAAAAVEKEUMHDZM7XNH4EU --key till.pem",
        "tanji confirm 01a1fb67180070008000000000000005 --points 50 --voucher-file v5.json \\\n"
        "      --key shop.pem --until certified"
    );
    auto& options = command.run_with(sell);
    command.option("CODE", &options.code, "the customer's pickup code, or the redemption's id")
        .required();
    command.option(
        "--points",
        &options.points,
        "points to take, default: all that are held; the rest returns to the account"
    );
    command.option("--voucher", &options.voucher, "give a voucher that all tills of the shop know");
    command.option(
        "--voucher-file",
        &options.voucher_file,
        "file with a voucher code of your own, which is never sent; made if missing"
    );
    command.option("--invoice", &options.invoice, "number of the invoice");
    command
        .option(
            "--offline-points",
            &options.offline_points,
            "if no node answers, accept codes on trust up to this sum; needs --points"
        )
        .or_env("TANJI_OFFLINE_POINTS");
    add_send_options(command, options.send);
}

}  // namespace tanji::tools
