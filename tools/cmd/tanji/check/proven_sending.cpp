#include "tools/cmd/tanji/check/proven_sending.h"

#include "ledger/log/command.h"
#include "tools/cmd/tanji/check/follow.h"
#include "tools/cmd/tanji/check/trust.h"
#include "tools/lib/base/files.h"

#include <algorithm>
#include <utility>

namespace tanji::tools {
namespace {

// Each run of `tanjid demo` founds another ledger with the same keys.
constexpr std::string_view demo_origin = "tanji.example/demo";

// Has the ID of the pinned ledger with which the key was last used.
std::filesystem::path ledger_file_of(const KeyId& key) {
    return state_folder() / "ledgers" / key.hex();
}

bool belongs_to_any(const KeyId& key, const std::vector<Trust>& pinned) {
    const auto used = Hash::from_hex(try_read_file(ledger_file_of(key)).value_or(""));
    return std::ranges::any_of(pinned, [&](const Trust& trust) {
        return trust.pinned.origin != demo_origin &&
               (trust.keys.contains(key) || used == trust.pinned.ledger);
    });
}

// Nothing if the node's ledger succeeds no pinned one.
std::optional<Trust> proven_successor(const CliContext& tool, Remote& remote, const Hash& ledger) {
    auto successor = try_call([&] { return find_successor_at(remote); });
    if (!successor && successor.error().cause == Exit::unavailable) {
        throw std::move(successor).error();
    }
    if (!successor || successor->pinned.ledger != ledger) {
        return std::nullopt;
    }
    check_only_successor(tool, *successor);
    const FollowResult changes = follow_successor(
        with_limits(getter_of(remote)), *successor->genesis, follow_options(tool, *successor)
    );
    successor->pinned = followed(successor->pinned, changes.membership_history);
    tool.log_info(tr("the pinned ledger has a successor: pin it with tanji trust update"));
    return std::move(*successor);
}

std::optional<Trust> trust_for_node(
    const CliContext& tool, Remote& remote, const std::optional<KeyId>& signer
) {
    const bool has_policy = !tool.policy_file.empty();
    const std::vector<Trust> pinned = pinned_ledgers();
    if (!has_policy && pinned.empty()) {
        return std::nullopt;
    }
    const Hash ledger = fetch_ledger_info(remote).ledger;
    if (known_successor(tool, ledger)) {
        fail(Exit::unproven, tr("{} serves a ledger that has ended", remote.url()));
    }
    // The node names its ledger, so it could choose a pinned demo, whose keys anyone can derive.
    const bool has_confirmed_pin = std::ranges::any_of(pinned, requires_confirmation);
    const auto check_is_confirmed = [&](const Trust& served) {
        if (has_confirmed_pin && !has_policy && !requires_confirmation(served)) {
            fail(
                Exit::unproven,
                tr("{} serves a ledger that is not pinned with --confirm-signers. Ask another "
                   "node, or name that ledger's genesis file with --policy",
                   remote.url())
            );
        }
    };
    auto trust = try_call([&] { return find_trust(tool, ledger, ""); });
    if (trust && trust->pinned.ledger == ledger) {
        check_is_confirmed(*trust);
        if (signer && !has_policy &&
            try_read_file(ledger_file_of(*signer)).value_or("") != ledger.hex()) {
            ignore_errors([&] { save_file(ledger_file_of(*signer), ledger.hex()); });
        }
        return std::move(*trust);
    }
    auto successor = proven_successor(tool, remote, ledger);
    if (successor) {
        check_is_confirmed(*successor);
    }
    const bool needs_pin = has_policy || has_confirmed_pin;
    if (!successor && (needs_pin || (signer && belongs_to_any(*signer, pinned)))) {
        fail(
            Exit::unproven,
            tr("{} serves ledger {}, not the pinned one. Ask another node, or pin that ledger with "
               "tanji trust add",
               remote.url(),
               ledger.hex())
        );
    }
    return successor;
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

void resume(CliContext& tool) {
    const auto parcels = load_outbox();
    Remote remote(tool);
    std::vector<Delivered> all;
    for (const OutboxEntry& outbox_entry : parcels) {
        auto delivered = try_call([&] {
            return hands_over(outbox_entry) ? deliver_proven(tool, remote, outbox_entry, "", {})
                                            : deliver(tool, remote, outbox_entry, {});
        });
        if (!delivered) {
            print_outcomes(tool, all);
            throw std::move(delivered).error();
        }
        all.push_back(std::move(*delivered));
    }
    if (all.empty()) {
        tool.log_info("the outbox is empty");
        return;
    }
    print_outcomes(tool, all);
    conclude(all);
}

}  // namespace

std::unique_ptr<ReceiptVerifier> pinned_verifier(
    const CliContext& tool, Remote& remote, const std::optional<KeyId>& signer
) {
    auto trust = trust_for_node(tool, remote, signer);
    if (!trust) {
        return nullptr;
    }
    FollowOptions options = follow_options(tool, *trust);
    return std::make_unique<ReceiptVerifier>(
        std::move(trust->pinned), std::move(trust->genesis), std::move(options)
    );
}

std::unique_ptr<ReceiptVerifier> pinned_verifier(const CliContext& tool, Remote& remote) {
    const auto key = try_call([&] { return load_keys(tool, {}).front().id(); });
    return pinned_verifier(tool, remote, key ? std::optional(*key) : std::nullopt);
}

void warn_of_missing_pin(const CliContext& tool) {
    tool.log_info(
        tr("warning: this ledger is not pinned, so the node's word is not verified: run tanji "
           "trust add genesis.json")
    );
}

void add_proven_options(Subcommand& command, SendOptions& send) {
    add_delivery_options(command, send);
    send.until.clear();
    command
        .option(
            "--until",
            &send.until,
            "committed: do not wait for the members' signatures; certified: exit status 7 if they "
            "did not sign in time; default on a pinned ledger: the same after 3 seconds"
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
    const auto verifier = pinned_verifier(tool, remote, signer);
    if (!verifier) {
        warn_of_missing_pin(tool);
        return deliver(tool, remote, outbox_entry, delivery);
    }
    if (until.empty()) {
        delivery.until_certified = true;
        delivery.certificate_s = pos_timeout_s;
    }
    delivery.stays_in_outbox = true;
    Delivered delivered = deliver(tool, remote, outbox_entry, delivery);
    delivered.is_pinned = true;
    const bool is_certified = flag_of(delivered.outcome, "certified");
    if (delivery.until_certified && delivered.applied() && !is_certified) {
        return delivered;
    }
    if (is_certified || (delivery.until_certified && claims_leaf(delivered.reply))) {
        const std::string node = remote.url();
        const auto verified = try_call([&] { verify_outcome(*verifier, remote, sent, delivered); });
        if (!verified) {
            throw unproven_outcome(node, outbox_entry.id, verified.error());
        }
    }
    forget(outbox_entry.id);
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
    const auto verifier = pinned_verifier(tool, remote);
    const auto verified = try_call([&] {
        if (verifier && !verifier->prove_leaf(command, getter_of(remote)).leaf.applied) {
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
