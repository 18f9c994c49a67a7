#include "api/views/alliance_json.h"

#include "api/views/json.h"
#include "ledger/base/crypto.h"
#include "ledger/carbon/credits/book.h"
#include "ledger/carbon/parties/member.h"
#include "ledger/handovers.h"

#include <algorithm>

namespace tanji::api {
namespace {

void write_key(JsonWriter& out, const ledger::KeyRow& key) {
    out.member("keyid", key_id(key.key).hex());
    out.name("purposes").open_array();
    for (const auto& [has, purpose] : {
             std::pair(key.command, "command"),
             std::pair(key.governor, "governor"),
             std::pair(key.till, "till"),
             std::pair(key.reader, "reader"),
             std::pair(key.is_service(), "service"),
         }) {
        if (has) {
            out.string(purpose);
        }
    }
    out.close_array().member("public", to_base64(key.key.view()));
    write_time_or_null(out, "from", key.from);
    write_time_or_null(out, "until", key.until);
    if (key.till) {
        out.amount_member("refund_limit", key.refund_limit);
    } else {
        out.name("refund_limit").null();
    }
    if (key.is_service()) {
        write_texts(out, "types", key.types);
    }
}

void write_role(JsonWriter& out, const ledger::RoleGrant& role) {
    out.member("role", name_of(role.role));
    write_texts(out, "scope", role.scope);
    write_text_or_null(out, "rank", role.rank == ledger::Rank::none ? "" : name_of(role.rank));
    write_time_or_null(out, "from", role.from);
    write_time_or_null(out, "until", role.until);
}

void write_index_or_null(JsonWriter& out, std::uint64_t number) {
    number == 0 ? out.null() : out.integer(number);
}

void write_nodes(
    JsonWriter& out, const ledger::MembershipHistory& membership_history, std::string_view member
) {
    out.name("nodes").open_array();
    for (const ledger::NodeRow& node : membership_history.nodes) {
        if (node.member == member) {
            out.open_object()
                .member("node", node.node)
                .member("log", node.log)
                .member("cosign", node.cosign)
                .member("voter", membership_history.newest().membership.has_voter(node.node));
            write_index_or_null(out.name("from"), membership_history.from(node.node));
            write_index_or_null(out.name("until"), membership_history.until(node.node));
            out.close_object();
        }
    }
    out.close_array();
}

void write_obligations(
    JsonWriter& out, const std::vector<ledger::MemberObligation>& debts, std::string_view member
) {
    out.name("obligations").open_array();
    for (const ledger::MemberObligation& debt : debts) {
        if (debt.member == member && debt.obligation.owed > 0) {
            out.open_object()
                .member("scheme", debt.scheme)
                .amount_member("owed", debt.obligation.owed);
            write_time(out, "since", debt.obligation.since);
            out.close_object();
        }
    }
    out.close_array();
}

std::string member_json(
    const ledger::View& view,
    const ledger::Member& member,
    const ledger::MembershipHistory& membership_history,
    const std::vector<ledger::MemberObligation>& debts
) {
    const auto former = find_former_member(view, member.member);
    const auto keys = view.keys_of(member.member);
    const bool governs =
        !member.suspended && std::ranges::any_of(keys, [&](const ledger::KeyRow& key) {
            return key.governor && key.valid_at(view.head().time);
        });
    JsonWriter out;
    out.open_object().member("member", member.member);
    write_bilingual(out, "name", member.name_zh, member.name_en);
    out.member("region", member.region)
        .member(
            "status",
            former             ? "removed"
            : member.suspended ? "suspended"
                               : "active"
        );
    write_objects(out, "roles", member.roles, [&](const ledger::RoleGrant& role) {
        write_role(out, role);
    });
    write_objects(out, "keys", keys, [&](const ledger::KeyRow& key) { write_key(out, key); });
    write_nodes(out, membership_history, member.member);
    write_obligations(out, debts, member.member);
    out.member("governs", governs);
    write_text_or_null(out, "acquirer", acquirer_of(view, member.member).value_or(""));
    write_text_or_null(out, "successor", former ? former->successor : "");
    write_time_or_null(out, "removed_at", former ? former->removed_at : 0);
    return out.close_object().take();
}

// Where the votes of an open proposal stand.
void write_tally(JsonWriter& out, const ledger::Tally& votes) {
    out.member("needed", votes.needed);
    write_texts(out, "missing", votes.missing);
    write_texts(out, "must_approve", votes.must_approve);
}

std::string proposal_json(
    const ledger::View& view,
    const std::vector<std::string>& governors,
    const CommandId& id,
    const ledger::Proposal& proposal
) {
    JsonWriter out;
    out.open_object()
        .member("id", id.hex())
        .member("state", name_of(proposal.state))
        .member("opener", proposal.opener)
        .member("digest", proposal.digest.hex())
        .name("action")
        .raw(proposal.action);
    write_time(out, "opened_at", proposal.opened_at);
    write_time(out, "expires_at", proposal.expires_at);
    write_objects(out, "votes", proposal.votes, [&](const ledger::Vote& vote) {
        out.member("member", vote.member)
            .member("approve", vote.approves)
            .member("governs", vote.governs);
    });
    if (proposal.state == ledger::ProposalState::open) {
        write_tally(out, count_votes(view, proposal, governors));
    } else {
        out.name("needed").null();
        write_texts(out, "missing", {});
        write_texts(out, "must_approve", {});
    }
    write_text_or_null(out, "code", proposal.code);
    return out.member("leaf_index", proposal.leaf).close_object().take();
}

}  // namespace

std::string membership_json(
    const ledger::View& view,
    const ledger::MembershipHistory& membership_history,
    const ledger::MembershipRow& row
) {
    const ledger::Membership& membership = row.membership;
    JsonWriter out;
    out.open_object()
        .member("number", membership.number)
        .member("leaf_index", row.leaf)
        .member("block", row.block)
        .member("time", static_cast<std::uint64_t>(row.time))
        .member("phase", membership.is_joint() ? "joint" : "final");
    const auto write_nodes = [&](std::string_view name, const std::vector<std::uint64_t>& list) {
        write_objects(out, name, list, [&](std::uint64_t number) {
            const ledger::NodeRow& node = *membership_history.node(number);
            out.member("node", number)
                .member("member", node.member)
                .member("address", node.address)
                .member("log", node.log)
                .member("cosign", node.cosign)
                .member("peer", to_base64(node.peer.view()));
        });
    };
    write_nodes("voters", membership.voters);
    write_nodes("old_voters", membership.old_voters);
    write_nodes("learners", membership.learners);
    out.name("decision");
    membership.decision.is_zero() ? out.null() : out.string(membership.decision.hex());
    if (const auto handover = ledger::handover_proof(view, membership_history, row)) {
        out.name("handover").raw(to_text(*handover));
    }
    return out.member("policy", membership_history.policy(row)).close_object().take();
}

std::vector<std::string> members_json(
    const ledger::View& view, std::span<const ledger::Member> members
) {
    const ledger::MembershipHistory membership_history = view.membership_history();
    auto debts = find_obligations(view);
    for (ledger::MemberObligation& debt : debts) {
        debt.obligation.owed = public_debt(debt.obligation, view.head().rules);
    }
    std::vector<std::string> texts;
    texts.reserve(members.size());
    for (const ledger::Member& member : members) {
        texts.push_back(member_json(view, member, membership_history, debts));
    }
    return texts;
}

std::string key_json(const ledger::KeyRow& key) {
    JsonWriter out;
    out.open_object();
    write_key(out, key);
    return out.member("owner", key.owner).close_object().take();
}

std::vector<std::string> proposals_json(
    const ledger::View& view, const ledger::Proposals& proposals
) {
    const std::vector<std::string> governors = view.governors();
    std::vector<std::string> texts;
    texts.reserve(proposals.size());
    for (const auto& [id, proposal] : proposals) {
        texts.push_back(proposal_json(view, governors, id, proposal));
    }
    return texts;
}

std::string event_key_json(const ledger::YearKey& key) {
    JsonWriter out;
    out.open_object().member("year", key.year);
    write_time_or_null(out, "from", key.from);
    return out.member("digest", key.digest.hex()).close_object().take();
}

}  // namespace tanji::api
