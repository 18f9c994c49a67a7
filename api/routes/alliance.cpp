// Public routes about the consortium's governance: members, Raft memberships, members' keys and
// what they signed, proposals, decisions and event keys. Keys of accounts are never shown: the
// times of their changes would link public leaves to persons.

#include "api/routes/handlers.h"
#include "api/views/alliance_json.h"
#include "api/views/json.h"
#include "ledger/carbon/parties/member.h"
#include "ledger/governance/proposals.h"
#include "ledger/governance/terms.h"

#include <algorithm>
#include <cassert>

namespace tanji::api {
namespace {

// All members without the shops, which can be thousands. With `acquirer`, the shops of one member.
Response list_members(const Request& request, const ledger::View& view) {
    Page page(request, view);
    const std::string* acquirer = request.parameter("acquirer");
    if (acquirer != nullptr && !find_member(view, *acquirer)) {
        throw Refused(refuse(ErrorCode::query_invalid, "there is no member {:?}", *acquirer));
    }
    const auto found = acquirer != nullptr ? find_shops(view, *acquirer, page.after(), page.limit())
                                           : find_members(view, page.after(), page.limit());
    const std::vector<std::string> texts = members_json(view, found);
    for (std::size_t i = 0; i < found.size(); ++i) {
        page.add(texts[i], found[i].member);
    }
    return page.reply();
}

Response show_member(const Request& request, const ledger::View& view) {
    const std::string& name = request.path_param("member");
    const auto member = or_404(find_member(view, name), "there is no member {}", name);
    return json_reply(view, members_json(view, {&member, 1}).front());
}

Response list_memberships(const Request& request, const ledger::View& view) {
    Page page(request, view);
    const ledger::MembershipHistory membership_history = view.membership_history();
    for (const ledger::MembershipRow& row : membership_history.memberships) {
        if (page.wants(fmt::format("{:020}", row.membership.number))) {
            page.add(membership_json(view, membership_history, row));
        }
    }
    return page.reply();
}

Response show_membership(const Request& request, const ledger::View& view) {
    const std::uint64_t number = path_number(request, "number");
    const ledger::MembershipHistory membership_history = view.membership_history();
    const ledger::MembershipRow* row = membership_history.membership(number);
    if (row == nullptr) {
        throw Refused(refuse(ErrorCode::not_found, "there is no membership {}", number));
    }
    return json_reply(view, membership_json(view, membership_history, *row));
}

// The key in the path, if it belongs to a member.
ledger::KeyRow path_key(const Request& request, const ledger::View& view) {
    const auto id = KeyId::from_hex(request.path_param("key"));
    const auto key = id ? find_key(view, *id) : std::nullopt;
    return or_404(
        key && key->of_member() ? key : std::nullopt,
        "no member has the key {}",
        request.path_param("key")
    );
}

Response show_key(const Request& request, const ledger::View& view) {
    return json_reply(view, key_json(path_key(request, view)));
}

std::string signed_json(LeafIndex index, const ledger::Leaf& leaf) {
    JsonWriter out;
    out.open_object()
        .member("leaf_index", index)
        .member("type", leaf.type)
        .member("command", leaf.id.hex());
    write_time(out, "time", leaf.time);
    out.member("outcome", leaf.applied ? "applied" : "refused");
    write_text_or_null(out, "code", leaf.code.value_or(""));
    return out.close_object().take();
}

// From the newest leaf backwards, or with `from` from that leaf on. A page reads a part of the log,
// so it may be empty although there are more.
Response list_signed(const Request& request, const ledger::View& view) {
    const KeyId id = key_id(path_key(request, view).key);
    Page page(request, view);
    const LeafIndex first = page.first("from", view.head().size);
    const auto found = request.parameter("from") != nullptr
                           ? view.signed_from(id, first, page.limit())
                           : view.signed_before(id, first, page.limit());
    for (const auto& [index, leaf] : found.leaves) {
        page.add(signed_json(index, leaf));
    }
    if (found.next) {
        page.set_next_index(*found.next);
    }
    return page.reply();
}

// Proposals, the leaves that changed the consortium, and event keys.

void check_state(const Request& request) {
    const std::string* text = request.parameter("state");
    constexpr auto last = static_cast<int>(ledger::ProposalState::expired);
    for (int state = 0; text != nullptr && state <= last; ++state) {
        if (*text == name_of(static_cast<ledger::ProposalState>(state))) {
            return;
        }
    }
    if (text != nullptr) {
        throw Refused(refuse(ErrorCode::query_invalid, "{:?} is not a state of a proposal", *text));
    }
}

// The sort key of a proposal in the list. Open ones come first, the one that ends first at the top.
// The others follow by id, the greatest at the top, which is the newest if ids contain the time.
Bytes place_of(const CommandId& id, const ledger::Proposal& proposal) {
    if (proposal.state != ledger::ProposalState::open) {
        return "2" + Bytes(id.view());
    }
    Bytes sort_key = "1";
    append_u64(sort_key, static_cast<std::uint64_t>(proposal.expires_at));
    return sort_key + Bytes(id.view());
}

// Up to `limit` proposals after that sort key.
ledger::Proposals proposals_after(
    const Request& request, const ledger::View& view, const Bytes& sort_key, std::size_t limit
) {
    const std::string* state = request.parameter("state");
    const auto wanted = [&](const ledger::Proposal& proposal) {
        return admits(request, "state", name_of(proposal.state));
    };
    ledger::Proposals found;
    if (!sort_key.starts_with('2')) {
        found = find_open_proposals(view);
        std::erase_if(found, [&](const auto& each) {
            return !wanted(each.second) || place_of(each.first, each.second) <= sort_key;
        });
        found.resize(std::min(found.size(), limit));
    }
    if (found.size() < limit && (state == nullptr || *state != "open")) {
        const auto before = sort_key.starts_with('2')
                                ? CommandId::from(ByteView(sort_key).substr(1))
                                : std::nullopt;
        const auto closed = find_closed_proposals(view, before, limit - found.size(), wanted);
        found.insert(found.end(), closed.begin(), closed.end());
    }
    return found;
}

Response list_proposals(const Request& request, const ledger::View& view) {
    Page page(request, view);
    check_state(request);
    const auto found = proposals_after(request, view, page.after(), page.limit());
    const std::vector<std::string> texts = proposals_json(view, found);
    for (std::size_t i = 0; i < found.size(); ++i) {
        page.add(texts[i], place_of(found[i].first, found[i].second));
    }
    return page.reply(Walk::changing);
}

Response show_proposal(const Request& request, const ledger::View& view) {
    const CommandId id = path_id(request, "id");
    const auto proposal = or_404(find_proposal(view, id), "there is no proposal {}", id.hex());
    return json_reply(view, proposals_json(view, {{id, proposal}}).front());
}

std::string decision_json(const ledger::View& view, LeafIndex index) {
    const auto leaf = ledger::read_leaf(view.leaf_text(index).value_or(""));
    assert(leaf.has_value());
    JsonWriter out;
    return out.open_object()
        .member("leaf_index", index)
        .member("type", leaf->type)
        .member("time", static_cast<std::uint64_t>(leaf->time))
        .member("shop", ledger::is_about_shop(view, *leaf))
        .close_object()
        .take();
}

Response list_decisions(const Request& request, const ledger::View& view) {
    Page page(request, view);
    for (const LeafIndex index : view.decisions(page.first("from", 0), page.limit())) {
        page.add(decision_json(view, index));
        if (page.is_full()) {
            page.set_next_index(index + 1);
        }
    }
    return page.reply();
}

Response list_event_keys(const Request& request, const ledger::View& view) {
    Page page(request, view);
    for (const ledger::YearKey& key : event_keys(view)) {
        Bytes sort_key;
        append_u64(sort_key, key.year);
        append_u64(sort_key, static_cast<std::uint64_t>(key.from));
        if (page.wants(sort_key)) {
            page.add(event_key_json(key));
        }
    }
    return page.reply();
}

}  // namespace

void add_member_routes(Router& router, Context& context) {
    Routes routes(router, context);
    routes.list("listMembers", "/v1/members", {"acquirer"}, list_members);
    routes.show("getMember", "/v1/members/{member}", {}, show_member);
    routes.list("listMemberships", "/v1/memberships", {}, list_memberships);
    routes.show("getMembership", "/v1/memberships/{number}", {}, show_membership);
}

void add_key_routes(Router& router, Context& context) {
    Routes routes(router, context);
    routes.show("getKey", "/v1/keys/{key}", {}, show_key);
    routes.list("listSigned", "/v1/keys/{key}/commands", {"from"}, list_signed);
}

void add_decision_routes(Router& router, Context& context) {
    Routes routes(router, context);
    routes.list("listProposals", "/v1/proposals", {"state"}, list_proposals);
    routes.show("getProposal", "/v1/proposals/{id}", {}, show_proposal);
    routes.list("listDecisions", "/v1/decisions", {"from"}, list_decisions);
    routes.list("listEventKeys", "/v1/event-keys", {}, list_event_keys);
}

}  // namespace tanji::api
