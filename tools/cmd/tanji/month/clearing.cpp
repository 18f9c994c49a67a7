#include "tools/cmd/tanji/month/clearing.h"

#include "tools/cmd/tanji/command/kept_lists.h"
#include "tools/cmd/tanji/command/repeats.h"
#include "tools/cmd/tanji/month/repeated_payments.h"
#include "tools/cmd/tanji/month/settled.h"
#include "tools/cmd/tanji/remote/print.h"
#include "tools/cmd/terminal/subcommand.h"
#include "tools/lib/base/format.h"
#include "tools/lib/table/encoding.h"

#include <algorithm>
#include <set>

#include <fmt/ranges.h>

namespace tanji::tools {
namespace {

std::string value_text(const SettledMonth& month, Int128 micro) {
    return exact_money(micro) + " " + month.currency;
}

void print_sums(const CliContext& tool, const SettledMonth& month) {
    const auto line = [&](std::size_t debtor) {
        const ledger::Owes& owes = month.owes.at(debtor);
        return std::vector<std::string>{
            month.members.at(debtor) + " owes " + month.members.at(1 - debtor),
            value_text(month, owes.value),
            with_separators(owes.points) + " points",
        };
    };
    const std::string net =
        month.payer.empty() ? "nobody has to pay" : month.payer + " has to pay " + month.payee;
    tool.out << to_table(
        {{month.programme, month.month, ""},
         line(0),
         line(1),
         {net,
          value_text(month, whole_cents(month.value)),
          whole_cents(month.value) == month.value ? "" : "rounded down to the cent"},
         {"sales and refunds", std::to_string(month.rows), ""}}
    );
}

void check_closable(const SettledMonth& month) {
    check_over(month);
    if (month.state != "over") {
        fail(Exit::refused, "{} was closed by {}", month.month, month.closing);
    }
}

// The closings that a payment names. Empty closings of other members are left out.
std::vector<SettledMonth> find_closings(
    const AuthorisedReader& reader,
    const std::vector<SettledMonth>& months,
    const std::vector<std::string>& closings
) {
    std::vector<SettledMonth> found;
    for (const std::string& closing : closings) {
        const auto month = std::ranges::find(months, closing, &SettledMonth::closing);
        if (month == months.end()) {
            fail(Exit::not_found, "{} closed no month that {} may see", closing, reader.member());
        }
        found.push_back(*month);
    }
    return found;
}

struct PaymentPart {
    std::vector<std::string> closings;
    Amount value = 0;
};

// The ledger fills each closing to its last fraction before the next, which would leave the last
// one a cent short. So each gets its whole cents first, and a closing that keeps a fraction ends
// its command. A value that does not reach every closing stays whole, for the ledger to refuse.
std::vector<PaymentPart> split_payment(
    const std::vector<SettledMonth>& months, const PaymentPart& whole
) {
    Int128 surplus = whole.value;  // over the whole cents of all closings
    for (const SettledMonth& month : months) {
        surplus -= month.due();
    }
    std::vector<PaymentPart> parts;
    Amount left = whole.value;
    bool is_filled = false;
    for (const SettledMonth& month : months) {
        const Amount owed = month.value - month.paid;
        const auto fraction =
            static_cast<Amount>(std::clamp<Int128>(surplus, 0, owed - month.due()));
        const Amount share = std::min(left, month.due() + fraction);
        if (share == 0 && month.due() > 0) {
            return {whole};
        }
        if (month.state == "paid") {  // or a repeated command would pay the next closing twice
            fail(Exit::refused, "closing {} is paid", month.closing);
        }
        if (share == 0) {
            continue;
        }
        if (!is_filled) {
            parts.emplace_back();
        }
        parts.back().closings.push_back(month.closing);
        parts.back().value += share;
        is_filled = share == owed;
        left -= share;
        surplus -= fraction;
    }
    return parts;
}

Draft payment_draft(const PaymentPart& part, const CommandId& id, const std::string& reference) {
    return {
        .type = "clearing.paid",
        .id = id,
        .body = payment_body(part.closings, part.value, reference),
    };
}

// The source of the payment's kept list.
std::string command_line_of(PaymentPart whole, const std::string& reference) {
    std::ranges::sort(whole.closings);
    return fmt::format(
        "{}{} --value {} --reference {}",
        payment_source,
        fmt::join(whole.closings, " "),
        exact_money(whole.value),
        shell_quote(reference)
    );
}

void send_payment(
    const CliContext& tool,
    Remote& remote,
    const KeptList& payment,
    const std::optional<KeptList>& earlier,
    const SendOptions& send
) {
    keep_list(payment, earlier);
    std::vector<Delivered> answers;
    const auto finished = try_call([&] {
        finish_payment(tool, payment, [&](const OutboxEntry& part) {
            // A node may refuse a part and pass it on, so only a proven refusal drops the rest.
            return answers.emplace_back(redeliver(tool, remote, part, delivery_of(send)));
        });
    });
    if (!answers.empty()) {
        print_outcomes(tool, answers);
    }
    unwrap(finished);
    conclude(answers);
}

// An expired part is signed anew with its ID, so it counts once even if the node lies about it.
void continue_payment(
    const CliContext& tool,
    Remote& remote,
    const LedgerInfo& facts,
    const KeptList& earlier,
    const SendOptions& send
) {
    const Message note =
        tr("this continues the unfinished list from {}: what was done counts once", earlier.source);
    tool.err << tool.text(note) << '\n';
    KeptList payment = earlier;
    for (Unanswered& part : payment.commands) {
        const ledger::Command& old = part.command;
        if (old.not_after < ledger_now_ms() && ledger_status_of(remote, old) == "expired") {
            const Draft draft{.type = old.type, .id = old.id, .body = to_canonical_text(old.body)};
            const auto keys = load_keys(tool, send.other_keys);
            part = read_unanswered(to_text(sign(compose(draft, facts, ttl_of(send)), keys)));
        }
    }
    send_payment(tool, remote, payment, earlier, send);
}

void confirm_new_payment(
    const CliContext& tool,
    Remote& remote,
    const LedgerInfo& facts,
    const std::vector<SettledMonth>& months,
    const std::vector<SettledMonth>& all,
    Amount value,
    const PaymentOptions& options
) {
    Int128 owed = 0;
    for (const SettledMonth& month : months) {
        owed += month.value - month.paid;
    }
    if (value > owed) {
        fail(
            Exit::refused,
            "{} is more than these closings still owe: {}",
            exact_money(value),
            value_text(months.front(), owed)
        );
    }
    const PaymentPart whole{.closings = options.closings, .value = value};
    auto parts = split_payment(months, whole);
    if (parts.size() > 1 && !(options.send.envelope.empty() && options.send.save.empty())) {
        tool.log_info(
            tr("warning: as one command, this can leave the last closing a cent short; to avoid "
               "that, confirm each closing separately")
        );
        parts = {whole};
    }
    KeptList list{.source = command_line_of(whole, options.reference), .commands = {}};
    std::set<CommandId> ids;
    // The first command takes the ID of the whole payment, however a colleague would split it.
    for (const PaymentPart& part : parts) {
        const bool is_first = &part == &parts.front();
        const ReceivedPayment payment{
            .month = *std::ranges::find(months, part.closings.front(), &SettledMonth::closing),
            .value = is_first ? value : part.value,
            .reference = options.reference,
        };
        const bool may_repeat = options.is_instalment || !is_first;
        const CommandId id = unused_payment_id(remote, payment, all, may_repeat, ids);
        ids.insert(id);
        const Draft draft = payment_draft(part, id, options.reference);
        if (parts.size() == 1 || options.send.dry_run) {
            dispatch(tool, draft, options.send);
        } else if (const auto entry = sign_draft(tool, remote, facts, draft, options.send)) {
            list.commands.push_back(read_unanswered(entry->body));
        }
    }
    if (!list.commands.empty()) {
        send_payment(tool, remote, list, std::nullopt, options.send);
    }
}

// The programme whose payments are proposed: the one that was named, or the only one.
std::string programme_to_net(
    const std::vector<SettledMonth>& months, const ClearingOptions& options
) {
    std::set<std::string> programmes;
    for (const SettledMonth& month : months) {
        programmes.insert(month.programme);
    }
    if (programmes.size() == 1) {
        return *programmes.begin();
    }
    std::string names;
    for (const std::string& each : programmes) {
        names += (names.empty() ? "" : ", ") + each;
    }
    fail(
        "several programmes have debts in {}: choose one of {} with --programme",
        options.month,
        names
    );
}

// Only the owner sees the debts of all members.
void check_owner(AuthorisedReader& reader, const std::string& programme) {
    auto found = reader.get("/v1/programmes/" + programme);
    const std::string owner = text_of(found, "owner");
    if (!reader.member().empty() && owner != reader.member()) {
        fail(Exit::refused, "only {}, who owns {}, sees what all members owe", owner, programme);
    }
}

// What each creditor runs after the payments: all its closings, with one reference.
void print_confirmations(const CliContext& tool, const std::vector<SettledMonth>& months) {
    struct Received {
        std::string closings;
        Int128 value = 0;
    };
    std::map<std::string, Received> by_payee;
    for (const SettledMonth& month : months) {
        if (month.state == "closed" && !month.payee.empty()) {
            Received& received = by_payee[month.payee];
            received.closings += month.closing + " ";
            received.value += month.due();
        }
    }
    for (const auto& [payee, received] : by_payee) {
        tool.log_info(fmt::format(
            "then {} runs: tanji clearing paid {}--value {} --reference REFERENCE",
            payee,
            received.closings,
            exact_money(received.value)
        ));
    }
}

void print_payments(
    const CliContext& tool,
    const std::string& currency,
    const std::vector<ProposedPayment>& payments
) {
    if (tool.json) {
        tool.print(json_array(payments, [&](const ProposedPayment& payment) {
            Json one = json_object({{"payer", payment.payer}, {"payee", payment.payee}});
            return one.add("value", to_decimal(payment.value)).add("currency", currency);
        }));
        return;
    }
    std::vector<std::vector<std::string>> rows{{"PAYS", "TO", "AMOUNT"}};
    for (const ProposedPayment& payment : payments) {
        rows.push_back({payment.payer, payment.payee, exact_money(payment.value) + " " + currency});
    }
    tool.out << to_table(rows);
}

void add_month_options(Subcommand& command, ClearingOptions& options) {
    command.option("MONTH", &options.month, "such as 2026-12").required();
    command.option("--programme", &options.programme, "only needed if there are several");
}

void add_partner_options(Subcommand& command, ClearingOptions& options) {
    add_month_options(command, options);
    command.option("--with", &options.with, "the other member").required();
    command.option("--member", &options.member, "a removed member whose successor you are");
}

void add_whole_month_options(Subcommand& command, ClearingOptions& options) {
    command.option("--programme", &options.programme, "only this programme");
    command.option("--with", &options.with, "only with this member");
    command.option("--except", &options.except, "not with these members");
    command.option("--member", &options.member, "a removed member whose successor you are");
}

void add_payment_options(Subcommand& command, PaymentOptions& options) {
    command
        .option(
            "CLOSINGS",
            &options.closings,
            "a month, for all that you are owed in it; or ids of closings, as tanji clearing lists "
            "them"
        )
        .required();
    command.option("--value", &options.value, "what the bank received: 39.71");
    command.option(
        "--reference", &options.reference, "of the bank transfer; for a month, the payment table's"
    );
    command.option(
        "--instalment", &options.is_instalment, "a further payment with an earlier one's reference"
    );
    add_whole_month_options(command, options.statements);
    add_send_options(command, options.send);
}

void register_check_clearing(Group& clearing) {
    Subcommand command = clearing.add("check", "reconcile a month with your own list of sales");
    command.examples("tanji clearing check 2026-12 --with ev till.xlsx --key shop.pem");
    auto& options = command.run_with(check_clearing);
    add_partner_options(command, options);
    command.option(
        "FILE",
        &options.file,
        "CSV or XLSX with amounts and invoice numbers, redemptions or dates; without it, "
        "the rows are only added up"
    );
    command.option("--amount", &options.amount, "the file's column of amounts, if it has several");
}

void register_close_clearing(Group& clearing) {
    Subcommand command = clearing.add("close", "sign or countersign your statements of a month");
    command.examples(
        "tanji clearing close 2026-12 --key ev.pem",
        "tanji clearing close 2026-12 closings-2026-12-ev.json --key shop.pem",
        "tanji clearing close 2026-12 --with ev --key shop.pem"
    );
    auto& options = command.run_with(close_clearing);
    command.option("MONTH", &options.month, "such as 2026-12").required();
    command.option("FILES", &options.closing_files, "closing files of others, to countersign");
    add_whole_month_options(command, options);
    add_send_options(command, options.send);
}

void register_payment_table(Group& clearing) {
    Subcommand command = clearing.add("payments", "export a month's bank transfers as XLSX or CSV");
    command.examples("tanji clearing payments 2026-12 --accounts bank-details.xlsx --key ev.pem");
    auto& options = command.run_with(export_payments);
    command.option("MONTH", &options.month, "such as 2026-12").required();
    command.option(
        "--accounts",
        &options.accounts,
        "CSV or XLSX with member, account number and whatever else your bank needs"
    );
    command.option("--member", &options.member, "who pays; default: the member that owns --key");
    command.option("--out", &options.out, "name of the file");
    command.option("--csv", &options.csv, "write CSV");
}

void register_sent_payments(Group& clearing) {
    Subcommand command = clearing.add("sent", "take transfers that you have made out of the table");
    command.examples(
        "tanji clearing sent 2026-12 --key ev.pem",
        "tanji clearing sent 2026-12 TJ2026127F3A09C1 --undo --key ev.pem"
    );
    auto& options = command.run_with(mark_sent);
    command.option("MONTH", &options.month, "such as 2026-12").required();
    command.option("REFERENCES", &options.references, "default: the last table's complete rows");
    command.option("--member", &options.member, "who pays; default: the member that owns --key");
    command.option("--undo", &options.undo, "list them again, as after a failed transfer");
}

void register_clearing(Group& top) {
    Group clearing = top.group("clearing", "reconcile, close and settle a month between members");
    clearing.examples(
        "tanji clearing --key shop.pem",
        "tanji clearing check 2026-12 --with ev till.xlsx --key shop.pem",
        "tanji clearing close 2026-12 --with ev --key shop.pem"
    );
    clearing.run(list_clearing, [](Subcommand& command, ClearingOptions& options) {
        command.option("--month", &options.month, "only this month, such as 2026-12");
        command.option("--programme", &options.programme, "only this programme");
        command.option("--with", &options.with, "only with this member");
    });
    register_check_clearing(clearing);
    register_close_clearing(clearing);
    register_payment_table(clearing);
    register_sent_payments(clearing);
    clearing.add("paid", "confirm a payment that you have received")
        .examples(
            "tanji clearing paid 2026-12 --key shop.pem",
            "tanji clearing paid 01a1fb67180070008000000000000005 \\\n"
            "      --value 39.71 --reference 'ICBC 20270104-17' --key shop.pem"
        )
        .run(confirm_payment, add_payment_options);
    clearing
        .add("net", "propose the fewest payments for all members, as the owner of the programme")
        .examples("tanji clearing net 2026-12 --programme green-points --key wallet.pem")
        .run(net_clearing, add_month_options);
}

void register_statement(Group& top) {
    Subcommand command = top.add("statement", "export a monthly statement as XLSX or CSV");
    command.examples(
        "tanji statement 2026-12 --key shop.pem",
        "tanji statement 2026-12 --csv --lang zh --key shop.pem"
    );
    auto& options = command.run_with(statement);
    command.option("MONTH", &options.month, "such as 2026-12").required();
    command.option("--programme", &options.programme, "only this programme");
    command.option(
        "--member", &options.member, "whose statement; default: the member that owns --key"
    );
    command.option("--out", &options.out, "name of the file");
    command.option("--csv", &options.csv, "write CSV files");
}

}  // namespace

void list_clearing(CliContext& tool, const ClearingOptions& options) {
    if (!options.month.empty()) {
        check_month(options.month);
    }
    auto reader = AuthorisedReader::open(tool);
    const MonthFilter filter{
        .month = options.month, .programme = options.programme, .member = options.with
    };
    if (tool.json) {
        return reader.each(months_target(filter), [&](const JsonValue& month) {
            tool.print(to_canonical_text(month));
        });
    }
    auto months = read_months(reader, filter);
    if (months.empty()) {
        no_months(reader, filter);
    }
    print_months(tool, months);
}

void close_clearing(CliContext& tool, const ClearingOptions& options) {
    if (options.with.empty() || !options.closing_files.empty() || !options.except.empty()) {
        return close_month(tool, options);
    }
    auto reader = AuthorisedReader::open(tool);
    auto month = month_with(reader, options);
    check_closable(month);
    read_rows(reader, month, [](const SettledRow&) {});
    print_sums(tool, month);
    if (tool.is_interactive() && !tool.confirm("Sign this?")) {
        fail("not signed");
    }
    SendOptions sending = options.send;
    if (month.one_signature && sending.envelope.empty()) {
        tool.log_info("one signature is enough for this month");
    } else if (sending.envelope.empty() && !options.send.dry_run) {
        const std::string sides =
            options.with + (options.member.empty() ? "" : "-") + options.member;
        sending.envelope =
            fmt::format("clearing-{}-{}-{}.json", month.month, month.programme, sides);
    }
    if (options.send.valid.empty()) {
        sending.valid = "7d";  // the other side needs time to look at it
    }
    dispatch(tool, "clearing.close", closing_body(month), sending);
}

void confirm_payment(CliContext& tool, const PaymentOptions& given) {
    PaymentOptions options = given;
    options.reference = table::trimmed(given.reference);
    if (options.closings.size() == 1 && ledger::parse_month(options.closings.front())) {
        return confirm_month(tool, options);
    }
    if (options.value.empty() || options.reference.empty()) {
        fail("{} is required", options.value.empty() ? "--value" : "--reference");
    }
    if (const ClearingOptions& only = options.statements;
        !only.with.empty() || !only.except.empty() || !only.programme.empty()) {
        fail("--with, --except and --programme need a month in place of the closings");
    }
    const auto value = parse_money(options.value);
    if (!value || *value == 0) {
        fail("--value {}: expected an amount such as 39.71", options.value);
    }
    for (const std::string& closing : options.closings) {
        if (!CommandId::from_hex(closing)) {
            fail("{} is not the id of a closing: tanji clearing lists them", closing);
        }
    }
    auto reader = AuthorisedReader::open(tool);
    const Draft draft{
        .type = "clearing.paid", .body = payment_body(options.closings, *value, options.reference)
    };
    const auto all = read_months(reader, {});
    const auto months = find_closings(reader, all, options.closings);
    Remote& remote = reader.remote();
    const LedgerInfo facts = fetch_ledger_info(remote);
    const PaymentPart whole{.closings = options.closings, .value = *value};
    const auto unfinished = find_list(facts, command_line_of(whole, options.reference));
    if (options.send.is_final() && unfinished) {
        return continue_payment(tool, remote, facts, *unfinished, options.send);
    }
    if (options.send.is_final() && Repeats(tool, remote, facts).has(draft)) {
        // The earlier command is sent. If another process has done that by now, this ID is taken.
        const CommandId first = payment_id({months.front(), *value, options.reference}, all, 0);
        return dispatch(tool, payment_draft(whole, first, options.reference), options.send);
    }
    if (!options.is_instalment) {
        const ReceivedPayment payment{months.front(), *value, options.reference};
        check_new_payment(payment, months, all);
        // Fails if a colleague has begun, before what is still owed could suggest a wrong value.
        unused_payment_id(remote, payment, all, false);
    }
    confirm_new_payment(tool, remote, facts, months, all, *value, options);
}

void net_clearing(CliContext& tool, const ClearingOptions& options) {
    check_month(options.month);
    auto reader = AuthorisedReader::open(tool);
    const MonthFilter filter{.month = options.month, .programme = options.programme, .member = {}};
    auto months = read_months(reader, filter);
    if (months.empty()) {
        no_months(reader, filter);
    }
    check_owner(reader, programme_to_net(months, options));
    std::map<std::string, Int128> nets;
    std::size_t not_closed = 0;
    for (const SettledMonth& month : months) {
        nets[month.payer.empty() ? month.members[0] : month.payer] -= month.due();
        nets[month.payee.empty() ? month.members[0] : month.payee] += month.due();
        not_closed += month.closing.empty() ? 1U : 0U;
    }
    const auto payments = settle(std::move(nets));
    if (payments.empty() && !tool.json) {
        tool.log_info(tr("nothing is left to pay"));
    } else {
        print_payments(tool, months.front().currency, payments);
    }
    if (not_closed > 0) {
        tool.log_info(fmt::format(
            "{} of {} clearing months are not closed yet; close them before anybody pays",
            not_closed,
            months.size()
        ));
    } else {
        print_confirmations(tool, months);
    }
}

// The member that owes most pays the one that is owed most. Each payment settles at least one of
// them, and the last one settles both.
std::vector<ProposedPayment> settle(std::map<std::string, Int128> nets) {
    const auto by_value = [](const auto& a, const auto& b) { return a.second < b.second; };
    std::vector<ProposedPayment> payments;
    for (;;) {
        const auto [debtor, creditor] = std::ranges::minmax_element(nets, by_value);
        if (debtor == nets.end() || debtor->second >= 0 || creditor->second <= 0) {
            return payments;
        }
        const Int128 value = std::min(-debtor->second, creditor->second);
        payments.push_back({.payer = debtor->first, .payee = creditor->first, .value = value});
        debtor->second += value;
        creditor->second -= value;
    }
}

void register_month(Group& top) {
    register_statement(top);
    register_clearing(top);
}

}  // namespace tanji::tools
