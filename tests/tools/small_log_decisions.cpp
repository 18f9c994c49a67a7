// Decisions of the two members of a SmallLog.
#include "ledger/governance/membership_decide.h"
#include "ledger/governance/new_key.h"
#include "ledger/log/checkpoint.h"
#include "ledger/verify/audit/replay_governance.h"
#include "tests/tools/small_log.h"

#include <stdexcept>

namespace tanji::tools {

using ledger::Leaf;

ledger::MembershipHistory SmallLog::membership_history() const {
    ledger::GovernanceReplay replay(genesis_);
    for (std::size_t i = 0; i < leaves.size(); ++i) {
        if (ledger::GovernanceReplay::concerns(leaves[i])) {
            if (const auto fed = replay.feed(leaves[i], i); !fed) {
                throw std::logic_error(fed.error().detail);
            }
        }
    }
    return replay.membership_history();
}

void SmallLog::replace_node() {
    const ledger::MembershipHistory now = membership_history();
    const std::uint64_t number = now.nodes.size() + 1;
    const auto key = [&](std::string_view purpose) {
        return SigningKey::from_seed(sha256(fmt::format("node {} {}", number, purpose)).view());
    };
    const auto prove = [&](std::string_view purpose) {
        const SigningKey named = key(purpose);
        return named.sign(
            ledger::key_proof_bytes(genesis_.ledger, "bike", purpose, named.public_key())
        );
    };
    const std::string cosigner = ledger::cosigner_name(genesis_.origin, "bike");
    const ledger::JoiningNode node{
        .row =
            {.node = number,
             .member = "bike",
             .address = "127.0.0.1:9",
             .log = ledger::to_vkey(ledger::log_key(genesis_.origin, key("log").public_key())),
             .cosign = ledger::to_vkey(ledger::cosign_key(cosigner, key("cosign").public_key())),
             .peer = key("peer").public_key()},
        .voter = true,
        .log_proof = prove("log"),
        .cosign_proof = prove("cosign"),
        .peer_proof = prove("peer"),
    };
    JsonWriter body;
    body.open_object().member("base", now.newest().membership.number).name("nodes").open_array();
    ledger::write(body, node);
    body.close_array().name("promote").open_array().close_array();
    body.name("remove").open_array().integer(now.newest().membership.voters.front());
    body.close_array().close_object();
    append(open_leaf("membership.decide", body.text(), {"bike", "check"}));
    while (const auto next = membership_history().next()) {
        add_change(*next);
        if (ledger::needs_handover(*next)) {
            const ledger::Receipt signed_by_old = receipt(leaves.size() - 1);
            handovers.push_back({.leaf = signed_by_old.leaf, .proof = signed_by_old.proof});
        }
    }
    log_ = key("log");
    cosign_ = key("cosign");
}

void SmallLog::replace_key() {
    const SigningKey next = SigningKey::from_seed(std::string(32, '6'));
    const auto claim = ledger::key_proof_bytes(
        genesis_.ledger, "check", ledger::member_key_purpose, next.public_key()
    );
    append(open_leaf(
        "key.add",
        fmt::format(
            R"({{"member":"check","key":{{"public":"{}","purposes":["governor","command"],)"
            R"("until":null,"refund_limit":null,"proof":"{}"}}}})",
            to_base64(next.public_key().view()),
            to_base64(next.sign(claim).view())
        ),
        {"check"}
    ));
    append(open_leaf(
        "key.revoke", fmt::format(R"({{"key":"{}","reason":"old"}})", check_.id().hex()), {"check"}
    ));
    check_ = next;
}

void SmallLog::add_change(const ledger::Membership& next) {
    Leaf leaf;
    leaf.leaf_class = ledger::LeafClass::system;
    leaf.type = "membership.change";
    append(std::move(leaf));
    Leaf& change = leaves.back();
    const ledger::MembershipRow row{
        .membership = next, .block = change.block, .leaf = leaves.size() - 1, .time = change.time
    };
    change.applied = false;  // a placeholder
    ledger::MembershipHistory after = membership_history();
    change.applied = true;
    ledger::add_membership(after, row);
    change.public_part = ledger::public_change(after, row);
    change.effects.membership = next.number;
    change.effects.policy = ledger::PolicyEffect{next.number, sha256(after.policy(after.newest()))};
}

}  // namespace tanji::tools
