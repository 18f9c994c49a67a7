#include "tools/cmd/tanji/command/node_trust.h"

#include "tools/lib/base/files.h"
#include "tools/lib/client/agreed_voters.h"
#include "tools/lib/client/node_urls.h"

#include <algorithm>
#include <string>
#include <utility>
#include <vector>

namespace tanji::tools {
namespace {

[[noreturn]] void refuse_unpinned_ledger(const Remote& remote, const Hash& ledger) {
    fail(
        Exit::unproven,
        tr("{} serves ledger {}, not the pinned one. Ask another node, or pin that ledger with "
           "tanji trust add",
           remote.url(),
           ledger.hex())
    );
}

// Has the ID of the ledger to which the key is bound.
std::filesystem::path ledger_file_of(const KeyId& key) {
    return state_folder() / "ledgers" / key.hex();
}

std::optional<Hash> bound_ledger(const KeyId& key) {
    return Hash::from_hex(try_read_file(ledger_file_of(key)).value_or(""));
}

bool is_or_succeeds(const Trust& trust, const Hash& id) {
    const auto& earlier = trust.pinned.earlier;
    return trust.pinned.ledger == id ||
           std::ranges::count(earlier, id, &ledger::EarlierLedger::ledger) > 0;
}

// A key belongs to the ledger to which it is bound, or else to the pinned ones whose genesis files
// have it. No key belongs to a demo.
void check_ledger_of_key(const KeyId& key, const Trust& served, const Remote& remote) {
    std::optional<Hash> bound = bound_ledger(key);
    std::vector<Hash> founded;
    for (const Trust& each : pinned_ledgers()) {
        if (each.is_demo() && bound == each.pinned.ledger) {
            bound.reset();
        } else if (!each.is_demo() && each.keys.contains(key)) {
            founded.push_back(each.pinned.ledger);
        }
    }
    if (bound && !is_or_succeeds(served, *bound)) {
        not_proven(
            "{} serves ledger {}, but this key belongs to ledger {}. Ask another node. To move the "
            "key, delete {}",
            remote.url(),
            served.pinned.ledger.hex(),
            bound->hex(),
            ledger_file_of(key).string()
        );
    }
    const auto is_served = [&](const Hash& id) { return is_or_succeeds(served, id); };
    if (!bound && !founded.empty() && std::ranges::none_of(founded, is_served)) {
        not_proven(
            "{} serves ledger {}, but this key belongs to ledger {}. Ask another node, or name the "
            "ledger with --policy",
            remote.url(),
            served.pinned.ledger.hex(),
            founded.front().hex()
        );
    }
}

// The pin alone refuses unknown ledgers, so a binding that cannot be saved stops no sale.
void bind_key(const KeyId& key, const Trust& trust) {
    if (!trust.is_demo() && bound_ledger(key) != trust.pinned.ledger) {
        ignore_errors([&] { save_file(ledger_file_of(key), trust.pinned.ledger.hex()); });
    }
}

// The node's own word, for a ledger without a pin.
Trust claimed_ledger(Remote& remote, const Hash& ledger) {
    const std::string file = remote.get_text("/v1/genesis");
    if (sha256(file) != ledger) {
        not_proven("{} names ledger {}, but has another genesis file", remote.url(), ledger.hex());
    }
    return trust_genesis(file, "genesis from " + remote.url());
}

// The nodes of --node that answer. Fails as unproven if one of them serves another ledger.
std::vector<std::string> agreeing_nodes(
    const CliContext& tool, const Remote& remote, const Hash& ledger
) {
    std::vector<std::string> agreeing{remote.url()};
    for (const std::string& url : node_urls_in(tool.node)) {
        if (url == remote.url()) {
            continue;
        }
        Remote other({.nodes = url, .timeout_s = 0});  // the client adds five seconds
        const auto file = other.try_text("/v1/genesis");
        if (file && sha256(*file) != ledger) {
            not_proven(
                "{} and {} serve different ledgers, so none is pinned. Get the genesis file from a "
                "member, and pin it with tanji trust add",
                remote.url(),
                url
            );
        }
        if (file) {
            agreeing.push_back(url);
        }
    }
    return agreeing;
}

// A disagreement pins the founders, or a dishonest node could wait until it answers alone.
void pin_at_first_use(
    const CliContext& tool, const Trust& trust, const std::vector<std::string>& nodes
) {
    const std::string id = trust.pinned.ledger.hex();
    const auto policies = agreed_policies(nodes, trust.pinned.ledger);
    const auto is_new = try_call([&] { return pin_first(trust, policies.value_or("")); });
    // The next run would believe its nodes again, unless the machine names the ledger.
    if (!is_new && trust.root != TrustRoot::machine) {
        fail(
            "cannot pin ledger {}: {}. Set XDG_CONFIG_HOME to a writable folder, or give --policy "
            "genesis.json",
            id,
            is_new.error().translatable()
        );
    }
    if (is_new.value_or(false)) {
        tool.log_info(
            tr("pinned ledger {} ({}) at first use: compare this ID with a member",
               id,
               trust.pinned.origin)
        );
    }
    if (!policies) {
        tool.log_info(tr("warning: the nodes name different voters, so only the founders are pinned"
        ));
    }
}

std::optional<Trust> pin_of(const Hash& ledger) {
    std::vector<Trust> pinned = pinned_ledgers();
    const auto found =
        std::ranges::find(pinned, ledger, [](const Trust& each) { return each.pinned.ledger; });
    return found != pinned.end() ? std::optional(std::move(*found)) : std::nullopt;
}

Trust trust_by_pin(
    const CliContext& tool, Remote& remote, const Hash& ledger, const std::optional<KeyId>& signer
) {
    // In this order, a pin that another process makes meanwhile is not taken for another ledger's.
    const bool is_first_use = !has_real_pin();
    const std::optional<Trust> pin = pin_of(ledger);
    if (!pin) {
        refuse_successor_at(remote);
    }
    if (!pin && !is_first_use) {
        refuse_unpinned_ledger(remote, ledger);
    }
    Trust served = pin ? *pin : claimed_ledger(remote, ledger);
    if (signer) {
        check_ledger_of_key(*signer, served, remote);
    }
    if (pin && pin->root == TrustRoot::user) {
        return served;
    }
    const auto nodes = pin ? node_urls_in(tool.node) : agreeing_nodes(tool, remote, ledger);
    if (served.is_demo()) {
        if (!is_on_this_machine(remote)) {
            tool.log_info(tr("ledger {} is a demo: anyone can sign for it", ledger.hex()));
        }
        return served;
    }
    pin_at_first_use(tool, served, nodes);
    auto made = pin_of(ledger);
    if (!made) {  // another process has pinned another ledger
        refuse_unpinned_ledger(remote, ledger);
    }
    return std::move(*made);
}

}  // namespace

Trust trust_for_node(
    const CliContext& tool, Remote& remote, const std::optional<KeyId>& signer, const Hash& expected
) {
    const bool is_known = pin_of(expected) && !known_successor(tool, expected);
    const Hash ledger = is_known ? expected : fetch_ledger_info(remote).ledger;
    if (known_successor(tool, ledger)) {
        fail(Exit::unproven, tr("{} serves a ledger that has ended", remote.url()));
    }
    if (!tool.policy_file.empty()) {
        Trust named = find_trust(tool, ledger, "");
        if (named.pinned.ledger != ledger) {
            refuse_unpinned_ledger(remote, ledger);
        }
        return named;
    }
    Trust trust = trust_by_pin(tool, remote, ledger, signer);
    if (signer) {
        bind_key(*signer, trust);
    }
    return trust;
}

ReceiptVerifier pinned_verifier(const CliContext& tool, Remote& remote) {
    const auto key = try_call([&] { return load_keys(tool, {}).front().id(); });
    Trust trust = trust_for_node(tool, remote, key ? std::optional(*key) : std::nullopt);
    return {std::move(trust.pinned), std::move(trust.genesis)};
}

bool is_on_this_machine(const Remote& remote) {
    return remote.url().contains("://127.0.0.1:") || remote.url().contains("://localhost:");
}

}  // namespace tanji::tools
