#include "node/peers/disconnection.h"

#include <algorithm>
#include <string_view>

#include <fmt/format.h>

namespace tanji::node {
namespace {

std::string_view port_of(std::string_view address) {
    const auto colon = address.rfind(':');
    return colon == std::string_view::npos ? std::string_view() : address.substr(colon + 1);
}

// Compares only the ports. Ports may be forwarded, so a difference matters only if peers cannot
// connect.
bool listens_elsewhere(const OwnAddress& own) {
    return port_of(own.address) != port_of(own.listen);
}

// Why the other node refused this one.
Disconnection refused_there(const OwnAddress& own, const Refusal& refusal) {
    if (refusal.code == "rolled_back") {
        return {Cause::older_copy, "refuses this node, because this node's data is an older copy"};
    }
    if (refusal.code == "wrong_ledger") {
        return {Cause::other_genesis, "has another genesis file"};
    }
    if (refusal.code == "removed") {
        return {Cause::removed, "this node was removed from the alliance"};
    }
    if (refusal.code == "old_incarnation") {
        return {Cause::something_else, "a newer process uses the keys of this node"};
    }
    // TLS does not say why a certificate was refused. The only possible reason is an unknown key.
    if (refusal.code == "tls") {
        return own.admitted ? Disconnection{Cause::other_genesis,
                                    "does not know this node's key, so it has another genesis file"}
                            : Disconnection{Cause::not_admitted, "this node has not been admitted yet"};
    }
    return {Cause::something_else, "refuses this node: " + refusal.message};
}

// Why this node refused the other one.
Disconnection refused_here(const std::string& address, const Refusal& refusal) {
    if (refusal.code == "rolled_back") {
        return {Cause::something_else, "is refused, because its data is an older copy"};
    }
    if (refusal.code == "wrong_ledger") {
        return {Cause::other_genesis, "has another genesis file"};
    }
    if (refusal.code == "unknown_key" || refusal.code == "wrong_node") {
        return {
            Cause::other_genesis,
            fmt::format("the node at {} has a key that the genesis file does not name", address),
        };
    }
    return {Cause::something_else, "is refused: " + refusal.message};
}

std::size_t majority_of(const std::vector<std::uint64_t>& voters) {
    return voters.size() / 2 + 1;
}

std::string missing_in(
    const std::vector<std::uint64_t>& voters, const std::function<bool(std::uint64_t)>& talks
) {
    if (voters.empty()) {
        return {};  // there is no old list outside a joint phase
    }
    const auto answer = static_cast<std::size_t>(std::ranges::count_if(voters, talks));
    const std::size_t needed = majority_of(voters);
    return answer >= needed
               ? std::string()
               : fmt::format(
                     "{} of {} voters answer, {} are needed", answer, voters.size(), needed
                 );
}

std::string last_in(
    const std::vector<std::uint64_t>& voters, const std::function<bool(std::uint64_t)>& talks
) {
    const auto answer = static_cast<std::size_t>(std::ranges::count_if(voters, talks));
    return answer == voters.size() || answer != majority_of(voters)
               ? std::string()
               : fmt::format(
                     "{} of {} voters answer, and all of them are needed: if one more fails, the "
                     "ledger stands still",
                     answer,
                     voters.size()
                 );
}

}  // namespace

Disconnection diagnose_disconnection(
    const OwnAddress& own,
    const std::string& address,
    const PeerStatus& peer,
    const std::optional<Refusal>& refusal
) {
    if (peer.connected()) {
        return {};
    }
    if (refusal) {
        return refusal->by_peer ? refused_there(own, *refusal) : refused_here(address, *refusal);
    }
    if (peer.hangs()) {
        return {
            Cause::hangs,
            "accepts connections, but its program hangs: ask its member to restart it. If other "
            "nodes reach it, check this node's network instead"
        };
    }
    if (peer.inbound_control && peer.control.connected) {
        return {Cause::silent, fmt::format("does not answer at {}", address)};
    }
    if (peer.inbound_control) {
        return {
            Cause::silent, fmt::format("connects to this node, but does not answer at {}", address)
        };
    }
    if (!peer.control.connected) {
        return {Cause::silent, fmt::format("does not answer at {}", address)};
    }
    if (!listens_elsewhere(own)) {
        return {Cause::silent, fmt::format("cannot reach this node at {}", own.address)};
    }
    return {
        Cause::moved,
        fmt::format("uses another address for this node, {}", own.address),
    };
}

std::string common_cause(const OwnAddress& own, const std::vector<Disconnection>& others) {
    Cause common = Cause::silent;
    for (const Disconnection& other : others) {
        if (other.cause == Cause::silent || other.cause == Cause::hangs) {
            continue;
        }
        if (common != Cause::silent && other.cause != common) {
            return {};
        }
        common = other.cause;
    }
    switch (common) {
        case Cause::moved:
            return fmt::format(
                "the others use the address {} for this node, but it listens on {}",
                own.address,
                own.listen
            );
        case Cause::older_copy:
            return "this node's data is an older copy, so the others refuse it";
        case Cause::other_genesis:
            return "the others have another genesis file";
        case Cause::not_admitted:
            return "this node has not been admitted yet";
        case Cause::removed:
            return "this node was removed from the alliance";
        case Cause::none:
        case Cause::silent:
        case Cause::hangs:
        case Cause::something_else:
            break;
    }
    return {};
}

std::string quorum_lost(
    const ledger::Membership& membership, const std::function<bool(std::uint64_t node)>& talks
) {
    const std::string missing = missing_in(membership.voters, talks);
    return missing.empty() ? missing_in(membership.old_voters, talks) : missing;
}

std::string quorum_at_risk(
    const ledger::Membership& membership, const std::function<bool(std::uint64_t node)>& talks
) {
    if (!quorum_lost(membership, talks).empty()) {
        return {};
    }
    const std::string last = last_in(membership.voters, talks);
    return last.empty() ? last_in(membership.old_voters, talks) : last;
}

}  // namespace tanji::node
