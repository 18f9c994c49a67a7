// Closes, or confirms the payment of, all of a member's statements of a month. Each statement is a
// command of its own with an outcome of its own, so a failure stops no other. What to do follows
// from the ledger's state, so a second run does only what is left.
//
// Closings that need the other member's signature go into one closing file for all counterparties
// (docs/formats.md, "Closing file"). It has signatures but no names or amounts: each recipient
// rebuilds its own command from the ledger.

#include "ledger/base/crypto.h"
#include "ledger/log/command.h"
#include "tools/cmd/tanji/month/clearing.h"
#include "tools/cmd/tanji/month/repeated_payments.h"
#include "tools/cmd/tanji/month/settled.h"
#include "tools/lib/base/files.h"

#include <algorithm>
#include <functional>
#include <map>
#include <optional>
#include <set>
#include <utility>

namespace tanji::tools {
namespace {

constexpr std::string_view closing_file_format = "closings/1";
constexpr TimeMs closing_file_life_max_ms = command_ttl_max_ms - 300'000;  // clocks differ

struct TaggedClosing {
    std::string tag;  // its name in the closing file
    std::string payload;
};

// The ID is not the tag, or any recipient of the file could use up the others' IDs.
TaggedClosing tagged_closing(
    const SettledMonth& month, const LedgerInfo& facts, TimeMs not_after, const Salt& salt
) {
    const Draft draft{.type = "clearing.close", .body = closing_body(month)};
    const std::string hash = sha256(salt.hex(), draft.body).hex();
    const CommandId id = *CommandId::from_hex(hash.substr(hash.size() / 2));
    return {hash.substr(0, hash.size() / 2), payload_of(draft, facts.ledger, id, not_after, salt)};
}

// The signed closing of this statement in a closing file or in a single envelope.
std::optional<ledger::Envelope> closing_in(
    const std::string& text, const SettledMonth& month, const LedgerInfo& facts
) {
    if (const auto envelope = ledger::read_envelope(text)) {
        const auto command = ledger::read_command(envelope->payload);
        const bool fits = command && command->type == "clearing.close" &&
                          to_canonical_text(command->body) ==
                              to_canonical_text(*parse_tolerant_json(closing_body(month)));
        return fits ? std::optional(*envelope) : std::nullopt;
    }
    const JsonValue file = parse_tolerant_json(text).value_or(JsonValue{});
    const auto salt = Salt::from_hex(text_of(file, "salt"));
    const JsonValue* closings = file.find("closings");
    if (text_of(file, "tanji") != closing_file_format || !salt || closings == nullptr) {
        fail("this is not a closing file");
    }
    const auto not_after = static_cast<TimeMs>(number_of(file, "not_after"));
    if (not_after < ledger_now_ms()) {
        fail(Exit::refused, "the file has expired: ask for a new one");
    }
    TaggedClosing closing = tagged_closing(month, facts, not_after, *salt);
    const JsonValue* signatures = closings->find(closing.tag);
    if (signatures == nullptr) {
        return std::nullopt;
    }
    return ledger::Envelope{
        .payload_type = std::string(ledger::command_payload_type),
        .payload = std::move(closing.payload),
        .signatures = unwrap(Exit::usage, ledger::read_signatures(*signatures)),
    };
}

// One run over the statements that the options select.
class MonthRun {
public:
    MonthRun(const CliContext& tool, const ClearingOptions& options)
        : reader(AuthorisedReader::open(tool)),
          member(settling_member(reader, options.member)),
          facts(fetch_ledger_info(reader.remote())),
          keys(load_keys(tool, options.send.other_keys)),
          tool_(tool),
          send_(options.send) {
        const MonthFilter filter{
            .month = options.month, .programme = options.programme, .member = member
        };
        months = read_months(reader, filter);
        if (months.empty()) {
            no_months(reader, filter);
        }
        // A misspelt exception must not let its statement through.
        for (const std::string& other : options.except) {
            require_statement_with(other);
        }
        if (!options.with.empty()) {
            require_statement_with(options.with);
        }
        std::erase_if(months, [&](const SettledMonth& month) {
            const std::string& other = month.partner_of(member);
            return (!options.with.empty() && other != options.with) ||
                   std::ranges::count(options.except, other) > 0;
        });
    }

    // Returns `outcome`, unless it is a dry run. A refusal would stay public, so the node tries the
    // command first.
    std::string submit(const ledger::Envelope& envelope, const std::string& outcome) {
        if (send_.dry_run || !send_.anyway) {
            conclude({simulate(reader.remote(), envelope)});
        }
        if (send_.dry_run) {
            return "simulated";
        }
        conclude({deliver(tool_, reader.remote(), pack(envelope), delivery_of(send_))});
        return outcome;
    }

    // Prints each statement's `amount`, and the outcome that `act` returns, or its failure.
    void for_each(
        Amount (SettledMonth::*amount)() const,
        const std::function<std::string(const SettledMonth&)>& act
    ) {
        std::vector<std::vector<std::string>> rows{{"PROGRAMME", "PAYS", "TO", "AMOUNT", "OUTCOME"}
        };
        for (const SettledMonth& month : months) {
            const auto outcome = try_call([&] { return act(month); });
            const bool is_lost_race =
                !outcome && outcome.error().code == name_of(ErrorCode::id_reused);
            if (is_lost_race) {
                lost_races_ += line_of(month.partner_of(member), outcome.error());
            } else if (!outcome) {
                add_failure(month.partner_of(member), outcome.error());
            }
            rows.push_back(
                {month.programme,
                 month.payer.empty() ? month.members[0] : month.payer,
                 month.payee.empty() ? month.members[1] : month.payee,
                 exact_money((month.*amount)()) + " " + month.currency,
                 outcome.value_or(is_lost_race ? "sent_by_other" : "failed")}
            );
            if (tool_.json) {
                tool_.print(json_object({
                    {"programme", month.programme},
                    {"with", month.partner_of(member)},
                    {"outcome", rows.back().back()},
                    {"detail", or_null(outcome ? "" : to_text(outcome.error()))},
                }));
            }
        }
        if (!tool_.json) {
            tool_.out << to_table(rows);
        }
    }

    void add_failure(const std::string& subject, const Failure& failure) {
        cause_ = failures_.empty() ? failure.cause : cause_;
        failures_ += line_of(subject, failure);
    }

    // Fails with all failures, and the exit status of the first. A lost race proves no success.
    void conclude_run() const {
        if (!lost_races_.empty()) {
            const Message note =
                tr("check these, because another command came first:{}", lost_races_);
            if (failures_.empty()) {
                fail(Exit::refused, note);
            }
            tool_.err << tool_.text(note) << '\n';
        }
        if (!failures_.empty()) {
            fail(
                cause_, "these failed, and running the command again repeats no other:{}", failures_
            );
        }
    }

    AuthorisedReader reader;
    std::string member;
    LedgerInfo facts;
    std::vector<SigningKey> keys;
    std::vector<SettledMonth> months;

private:
    static Message line_of(const std::string& subject, const Failure& failure) {
        const Message why(to_text(failure, "en"), to_text(failure, "zh"));
        return Message("\n  ") + with_subject(subject, why);
    }

    void require_statement_with(const std::string& other) const {
        if (std::ranges::none_of(months, [&](const SettledMonth& month) {
                return month.partner_of(member) == other;
            })) {
            fail(Exit::not_found, "{} has no statement with {} in this month", member, other);
        }
    }

    const CliContext& tool_;
    const SendOptions& send_;
    Message failures_;
    Message lost_races_;
    Exit cause_ = Exit::done;
};

void check_month_options(const ClearingOptions& options) {
    check_month(options.month);
    if (!options.send.save.empty() || !options.send.envelope.empty()) {
        fail("--save and --envelope hold one command, and a whole month has several");
    }
}

// A member is shown the balance, but signs the sums.
void check_balance(const SettledMonth& month) {
    const Amount net = month.owes[0].value - month.owes[1].value;
    const bool has_right_payer = net == 0 || month.payer == month.members.at(net > 0 ? 0 : 1);
    if (month.value != std::abs(net) || !has_right_payer) {
        not_proven("the node's balance of {} differs from its sums", month.month);
    }
}

// By the statements' digests. A file that is unreadable or fits no statement is a failure.
std::map<Hash, ledger::Envelope> received_closings(
    MonthRun& run, const std::vector<std::string>& files
) {
    std::map<Hash, ledger::Envelope> received;
    for (const std::string& file : files) {
        const auto read = try_call([&] {
            const std::string text = read_file(file);
            bool fits = false;
            for (const SettledMonth& month : run.months) {
                if (auto envelope = closing_in(text, month, run.facts)) {
                    received.insert_or_assign(month.digest, *std::move(envelope));
                    fits = true;
                }
            }
            if (!fits) {
                not_proven("the file matches none of your statements of this month");
            }
        });
        if (!read) {
            run.add_failure(file, read.error());
        }
    }
    return received;
}

// A month's transfer pays its statements in all programmes, whose amounts may be equal.
std::vector<SettledMonth> without_siblings(std::vector<SettledMonth> all, const SettledMonth& of) {
    std::erase_if(all, [&](const SettledMonth& other) {
        return other.month == of.month && other.programme != of.programme;
    });
    return all;
}

}  // namespace

void close_month(CliContext& tool, const ClearingOptions& options) {
    check_month_options(options);
    MonthRun run(tool, options);
    const auto received = received_closings(run, options.closing_files);
    if (tool.is_interactive()) {
        print_months(tool, run.months);
        if (!tool.confirm(tr("Sign this?"))) {
            fail("not signed");
        }
    }
    const TimeMs life = options.send.valid.empty() ? command_ttl_max_ms : ttl_of(options.send);
    const TimeMs not_after =
        std::max(ledger_now_ms(), run.facts.time) + std::min(life, closing_file_life_max_ms);
    const Salt salt = *Salt::from(random_bytes(Salt::length));
    Json closings = json_object({});
    std::size_t proposed = 0;
    run.for_each(&SettledMonth::payable, [&](const SettledMonth& month) -> std::string {
        check_over(month);
        if (!month.closing.empty()) {
            return "already_closed";
        }
        const auto theirs = received.find(month.digest);
        if (theirs == received.end() && !options.closing_files.empty()) {
            return "not_in_files";
        }
        check_balance(month);
        read_rows(run.reader, month, [](const SettledRow&) {});
        if (theirs != received.end()) {
            ledger::Envelope envelope = sign(theirs->second.payload, run.keys);
            const auto& others = theirs->second.signatures;
            envelope.signatures.insert(envelope.signatures.end(), others.begin(), others.end());
            return run.submit(envelope, "closed");
        }
        const TaggedClosing closing = tagged_closing(month, run.facts, not_after, salt);
        const ledger::Envelope envelope = sign(closing.payload, run.keys);
        if (month.one_signature) {
            return run.submit(envelope, "closed");
        }
        if (options.send.dry_run) {
            return "simulated";
        }
        closings.add(closing.tag, *parse_tolerant_json(to_text(envelope))->find("signatures"));
        ++proposed;
        return "signed";
    });
    if (proposed > 0) {
        const std::string only = options.programme.empty() ? "" : "-" + options.programme;
        const std::string file =
            fmt::format("closings-{}-{}{}.json", options.month, run.member, only);
        Json all = json_object({{"tanji", closing_file_format}, {"month", options.month}});
        all.add({{"not_after", not_after}, {"salt", salt.hex()}, {"closings", closings}});
        write_file(file, all.text() + "\n");
        tool.log_info(
            tr("send {0} to all of them: it has no names or amounts. By {1}, each countersigns it "
               "under Payouts, or runs: tanji clearing close {2} {0}",
               file,
               local_time_text(not_after),
               options.month)
        );
    }
    run.conclude_run();
}

void confirm_month(CliContext& tool, const PaymentOptions& payment) {
    ClearingOptions options = payment.statements;
    options.month = payment.closings.front();
    options.send = payment.send;
    check_month_options(options);
    MonthRun run(tool, options);
    std::erase_if(run.months, [&](const SettledMonth& month) { return month.payee != run.member; });
    if (run.months.empty()) {
        fail(
            Exit::not_found,
            "{} is owed nothing in {}, and only a payee confirms a payment",
            run.member,
            options.month
        );
    }
    const auto reference_of = [&](const SettledMonth& month) {
        return transfer_reference(
            TransferKind::statements, month.month, month.payer, month.payee, month.currency
        );
    };
    std::map<std::array<std::string, 3>, Int128> transfers;
    Int128 total = 0;
    for (const SettledMonth& month : run.months) {
        if (!payment.value.empty() && month.currency != run.months.front().currency) {
            fail("--value needs one currency: choose a --programme");
        }
        if (month.due() > 0) {
            transfers[{month.payer, month.currency, reference_of(month)}] += month.due();
            total += month.due();
        }
    }
    for (const auto& [key, value] : transfers) {
        const auto& [payer, currency, reference] = key;
        tool.log_info(
            tr("from {}: {} {}, reference {}", payer, exact_money(value), currency, reference)
        );
    }
    if (total == 0) {
        tool.log_info(tr("nothing is left to pay"));
    } else if (!payment.value.empty() && parse_money(payment.value) != total) {
        fail(
            Exit::refused,
            "{} is due, not {}: choose payers with --with or --except, or name the closings",
            exact_money(total),
            payment.value
        );
    } else if (payment.value.empty() && !options.send.dry_run &&
               !tool.confirm(tr("Has your bank received all of this?"))) {
        fail(
            "nothing was confirmed: add --value {} if your bank has received it", exact_money(total)
        );
    }
    const auto all = read_months(run.reader, {.month = {}, .programme = {}, .member = run.member});
    std::set<std::array<std::string, 3>> begun;
    run.for_each(&SettledMonth::due, [&](const SettledMonth& month) -> std::string {
        if (month.due() == 0) {
            return "nothing_due";
        }
        if (month.closing.empty()) {
            check_over(month);
            fail(Exit::refused, "close it first: tanji clearing close {}", month.month);
        }
        const auto reference = payment.reference.empty() ? reference_of(month) : payment.reference;
        if (!payment.is_instalment) {
            const ReceivedPayment rest{month, month.due(), reference};
            check_new_payment(rest, {month}, without_siblings(all, month));
        }
        Draft draft{
            .type = "clearing.paid", .body = payment_body({month.closing}, month.due(), reference)
        };
        // A transfer's first command takes its ID. For the others any ID will do, because each pays
        // a closing's whole rest, and the ledger refuses more.
        const std::array transfer{month.payer, month.currency, reference_of(month)};
        const auto has_begun = [&](const SettledMonth& other) {
            return other.month == month.month && other.members == month.members &&
                   other.programme != month.programme && has_reference(other, reference);
        };
        if (!begun.contains(transfer)) {
            const ReceivedPayment whole{
                month, static_cast<Amount>(transfers.at(transfer)), reference
            };
            const bool may_repeat = payment.is_instalment || std::ranges::any_of(all, has_begun);
            draft.id = unused_payment_id(run.reader.remote(), whole, all, may_repeat);
        }
        const std::string payload = compose(draft, run.facts, ttl_of(options.send));
        std::string outcome = run.submit(sign(payload, run.keys), "paid");
        begun.insert(transfer);
        return outcome;
    });
    run.conclude_run();
}

}  // namespace tanji::tools
