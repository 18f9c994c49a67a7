#include "tools/cmd/tanji/check/proven_sending.h"

#include "ledger/log/command.h"
#include "tools/cmd/tanji/check/node_trust.h"
#include "tools/cmd/tanji/command/kept_lists.h"
#include "tools/cmd/tanji/command/repeats.h"

#include <algorithm>
#include <ostream>
#include <utility>

namespace tanji::tools {
namespace {

ReceiptVerifier verifier_of(Trust trust) {
    return {std::move(trust.pinned), std::move(trust.genesis)};
}

// Whether each member of `said` that `proven` has too is equal, and `said` names no goods of its
// own. So the reply can be printed as it is.
bool agrees_with(const JsonValue& said, const JsonValue& proven) {
    if (said.object() == nullptr || proven.object() == nullptr) {
        return to_canonical_text(said) == to_canonical_text(proven);
    }
    return std::ranges::all_of(*said.object(), [&](const JsonMember& member) {
        const JsonValue* value = proven.find(member.name);
        const bool names_goods =
            member.name == "offer" || member.name == "title" || member.name == "quantity";
        return value != nullptr ? agrees_with(member.value, *value) : !names_goods;
    });
}

void verify_outcome(
    ReceiptVerifier& verifier,
    Remote& remote,
    const ledger::Envelope& sent,
    const Delivered& delivered
) {
    const ProvenCommand proven = verifier.prove(delivered.reply, sent, getter_of(remote));
    const JsonValue& said = delivered.applied() ? delivered.reply : delivered.outcome;
    if (proven.leaf.applied != delivered.applied() || !agrees_with(said, proven.outcome)) {
        fail(Exit::unproven, tr("the node's reply contradicts its receipt"));
    }
}

CliError unproven_outcome(const std::string& node, const CommandId& id, const CliError& why) {
    CliError unknown = make_error(
        Exit::unavailable,
        tr("{} did not prove the outcome of {}: {}. Hand over nothing. To ask another node, run "
           "tanji resume --node URL",
           node,
           id.hex(),
           why.translatable()),
        "outcome_unknown"
    );
    unknown.reason = proof_failed;
    return unknown;
}

bool hands_over(const OutboxEntry& outbox_entry) {
    const auto envelope = ledger::read_envelope(outbox_entry.body);
    const auto command = ledger::read_command(envelope ? envelope->payload : Bytes());
    return command && (command->type == "redemption.confirm" ||
                       command->type == "redemption.refund" || command->type == "voucher.use");
}

// One run of `tanji resume`.
class Resumption {
public:
    explicit Resumption(const CliContext& tool) : tool_(tool), remote_(tool) {}

    void send_kept() {
        const auto lists = load_lists();
        for (const OutboxEntry& entry : load_outbox()) {
            const auto has_it = [&](const KeptList& list) { return list.has(entry.id); };
            if (std::ranges::none_of(lists, has_it)) {
                send_unless_stale(entry);
            }
        }
        for (const KeptList& list : lists) {
            finish(list);
        }
    }

    const std::vector<Delivered>& delivered() const { return delivered_; }
    // Why something was not sent.
    const std::vector<CliError>& skipped() const { return skipped_; }

private:
    void send(const OutboxEntry& entry) {
        delivered_.push_back(
            hands_over(entry) ? deliver_proven(tool_, remote_, entry, "", {})
                              : deliver(tool_, remote_, entry, {})
        );
    }

    void send_unless_stale(const OutboxEntry& entry) {
        const auto kept = try_call([&] { return read_unanswered(entry.body); });  // not a batch
        if (kept && would_undo_change(remote_, kept->command)) {
            forget(entry.id);
            skipped_.push_back(stale_revision(kept->command));
            return;
        }
        send(entry);
    }

    void finish(const KeptList& list) {
        if (list.is_partly_refused) {
            skipped_.push_back(make_error(Exit::refused, correction_advice(list)));
            return;
        }
        const auto is_outdated = [&](const Unanswered& each) {
            return needs_signing_anew(remote_, each.command);
        };
        if (std::ranges::any_of(list.commands, is_outdated)) {
            skipped_.push_back(make_error(
                Exit::refused,
                tr("the list from {} is not finished, and its remaining commands are out of date. "
                   "Submit it again: what was done counts once. To give it up, delete {}",
                   list.source,
                   list.file().string())
            ));
            return;
        }
        for (const Unanswered& each : list.commands) {
            send(pack(each.envelope));
        }
        end_list(tool_, list, applied_among(std::span(delivered_).last(list.commands.size())));
    }

    const CliContext& tool_;
    Remote remote_;
    std::vector<Delivered> delivered_;
    std::vector<CliError> skipped_;
};

void resume(CliContext& tool) {
    Resumption run(tool);
    const auto sent = try_call([&] { run.send_kept(); });
    if (!run.delivered().empty()) {
        print_outcomes(tool, run.delivered());
    }
    for (const CliError& why : run.skipped()) {
        tool.err << to_text(why, tool.language) << '\n';
    }
    unwrap(sent);
    conclude(run.delivered());
    if (!run.skipped().empty()) {
        fail(Exit::refused, tr("not everything was sent"));
    }
    if (run.delivered().empty()) {
        tool.log_info("the outbox is empty");
    }
}

}  // namespace

ReceiptVerifier pinned_verifier(const CliContext& tool, Remote& remote) {
    const auto key = try_call([&] { return load_keys(tool, {}).front().id(); });
    return verifier_of(trust_for_node(tool, remote, key ? std::optional(*key) : std::nullopt));
}

void add_proven_options(Subcommand& command, SendOptions& send) {
    add_delivery_options(command, send);
    send.until.clear();
    command
        .option(
            "--until",
            &send.until,
            "committed: do not wait for the members' signatures; certified: exit status 7 if they "
            "did not sign in time; default: the same after 3 seconds"
        )
        .one_of({"committed", "certified"});
}

Delivered deliver_proven(
    const CliContext& tool,
    Remote& remote,
    const OutboxEntry& outbox_entry,
    std::string_view until,
    Delivery delivery
) {
    if (delivery.dry_run) {
        return deliver(tool, remote, outbox_entry, delivery);
    }
    const auto sent = unwrap(Exit::usage, ledger::read_envelope(outbox_entry.body));
    const auto signer =
        sent.signatures.empty() ? std::nullopt : std::optional(sent.signatures.front().keyid);
    ReceiptVerifier verifier = verifier_of(trust_for_node(tool, remote, signer));
    if (until.empty()) {
        delivery.until_certified = true;
        delivery.certificate_s = pos_timeout_s;
    }
    const bool stays_in_outbox = std::exchange(delivery.stays_in_outbox, true);
    Delivered delivered = deliver(tool, remote, outbox_entry, delivery);
    const bool is_certified = flag_of(delivered.outcome, "certified");
    if (delivery.until_certified && delivered.applied() && !is_certified) {
        return delivered;
    }
    if (is_certified || (delivery.until_certified && claims_leaf(delivered.reply))) {
        const std::string node = remote.url();
        const auto verified = try_call([&] { verify_outcome(verifier, remote, sent, delivered); });
        if (!verified) {
            throw unproven_outcome(node, outbox_entry.id, verified.error());
        }
    }
    if (!stays_in_outbox) {
        forget(outbox_entry.id);
    }
    return delivered;
}

std::optional<Delivered> send_proven(
    const CliContext& tool,
    Remote& remote,
    const LedgerInfo& facts,
    const Draft& draft,
    const SendOptions& send
) {
    const auto outbox_entry = sign_draft(tool, remote, facts, draft, send);
    if (!outbox_entry) {
        return std::nullopt;
    }
    auto delivered = deliver_proven(tool, remote, *outbox_entry, send.until, delivery_of(send));
    save_receipt(delivered, send.save);
    return delivered;
}

void check_applied(const CliContext& tool, Remote& remote, const CommandId& command) {
    ReceiptVerifier verifier = pinned_verifier(tool, remote);
    const auto verified = try_call([&] {
        if (!verifier.prove_leaf(command, getter_of(remote)).leaf.applied) {
            fail(Exit::unproven, tr("the node's reply contradicts its receipt"));
        }
    });
    if (!verified) {
        throw unproven_outcome(remote.url(), command, verified.error());
    }
}

void register_resume(Group& top) {
    top.add("resume", "retry commands whose outcome is unknown")
        .examples("tanji resume")
        .run(resume);
}

}  // namespace tanji::tools
