#include "tools/gateway/core/ledger_pin.h"

#include "tools/lib/client/agreed_voters.h"
#include "tools/lib/client/receipt_verifier.h"

namespace tanji::gateway {
namespace {

struct LedgerPin {
    tools::FollowOptions options;
    std::shared_ptr<tools::ReceiptVerifier> verifier;  // that has the options
    std::string stored;                                // as this instance last read or wrote it
};

// A policy file for each ledger. An empty one pins the founders.
const Mark<std::string> pin_mark{"ledger.pin"};

// Compare-and-swap, because another instance may have a newer one.
void store_pin(Database& db, const Hash& id, const std::string& from, const std::string& to) try {
    db.unwatched_transaction([&](Transaction& tx) {
        tx.lock("recovery");
        if (pin_mark.of(id.hex()).read_or_default(tx) == from) {
            pin_mark.of(id.hex()).write(tx, to);
        }
    });
} catch (const DatabaseError&) {
    return;  // Health reports a full disk, and the next check tries again
}

// A disagreement pins the founders, or a dishonest node could wait until it answers alone.
void store_first_pin(Gateway& gateway, const Hash& id) try {
    const auto agreed =
        tools::try_call([&] { return tools::agreed_policies(gateway.nodes().urls(), id); });
    if (!agreed) {
        return;  // the next check tries again
    }
    if (!*agreed) {
        log("the nodes name different voters, so only the founders are pinned. If sales stop, ask "
            "two members for the digest of their policy, and set `confirmed_policy`");
    }
    gateway.db().unwatched_transaction([&](Transaction& tx) {
        tx.lock("recovery");
        pin_mark.of(id.hex()).write_if_absent(tx, agreed->value_or(""));
    });
} catch (const DatabaseError&) {
    return;  // Health reports a full disk, and the next check tries again
}

// Health reports the nodes that do not answer.
void refresh_pin(Gateway& gateway) {
    for (const std::string& url : gateway.nodes().urls()) {
        tools::Remote node({.nodes = url, .timeout_s = 0});  // the client adds five seconds
        const auto refreshed =
            tools::try_call([&] { gateway.node().verifier()->refresh(tools::getter_of(node)); });
        if (!refreshed && refreshed.error().cause == tools::Cause::unproven) {
            log("a node has not proven its voters: " + refreshed.error().message);
        }
    }
}

}  // namespace

void add_ledger_pin(Gateway& gateway, FieldReader& settings) {
    tools::FollowOptions& options = gateway.state<LedgerPin>().options;
    if (settings.has("confirmed_policy")) {
        options.confirmation.policy =
            Hash::from_hex(settings.hex("confirmed_policy", 2 * Hash::length));
    }
    gateway.daily("ledger_pin", [&gateway] { refresh_pin(gateway); });
}

void use_pinned_ledger(Gateway& gateway, const Hash& id) {
    auto& pin = gateway.state<LedgerPin>();
    gateway.node().use(id);
    if (!pin.options.confirmation.policy && !pin_mark.of(id.hex()).read(gateway.db())) {
        store_first_pin(gateway, id);
    }
    const auto verifier = gateway.node().verifier();
    const std::string proven = verifier->proven_policies();
    if (verifier == pin.verifier && proven != pin.stored) {
        store_pin(gateway.db(), id, pin.stored, proven);
    }
    const std::string stored = pin_mark.of(id.hex()).read_or_default(gateway.db());
    if (verifier != pin.verifier || (stored != pin.stored && stored != proven)) {
        verifier->restore(stored, pin.options);
    }
    pin.verifier = verifier;
    pin.stored = stored;
}

void rewind_pin(Database& db, const Hash& id, TreeSize size) {
    const std::string stored = pin_mark.of(id.hex()).read_or_default(db);
    std::string kept;
    for (const ledger::PolicySection& policy : ledger::policy_sections(stored)) {
        if (policy.from <= size) {
            kept += policy.text;
        }
    }
    pin_mark.of(id.hex()).write(db, kept);
}

}  // namespace tanji::gateway
