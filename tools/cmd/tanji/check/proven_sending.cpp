#include "tools/cmd/tanji/check/proven_sending.h"

#include "ledger/log/command.h"
#include "tools/cmd/tanji/trust/node_trust.h"

#include <algorithm>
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

}  // namespace tanji::tools
