#include "ledger/governance/proposals.h"

#include "ledger/base/result.h"
#include "ledger/base/text.h"
#include "ledger/carbon/parties/execution.h"
#include "ledger/carbon/parties/member.h"
#include "ledger/carbon/parties/permission.h"
#include "ledger/state/store/schema.h"

#include <algorithm>
#include <array>
#include <cassert>

namespace tanji::ledger {
namespace {

// The same command, but signed by votes and with another state.
Execution begin_action(
    const Execution& command, State& state, std::vector<std::string> approved_by
) {
    return {
        .state = state,
        .now = command.now,
        .block = command.block,
        .position = command.position,
        .leaf = command.leaf,
        .rules = command.rules,
        .id = command.id,
        .digest = command.digest,
        .salt = command.salt,
        .approved_by = std::move(approved_by),
    };
}

// Executes the action on this state as if all had approved it. A refusal changes nothing.
Status apply_with_all_votes(const Execution& command, State& state, const Action& action) {
    const Reader& before = state;
    std::vector<std::string> everybody = governors_at(before, command.now);
    for (const std::string& member : action.also_needed()) {
        if (!find_member(before, member) || find_former_member(before, member)) {
            return refuse(ErrorCode::member_unknown, "no member {}", member);
        }
        everybody.push_back(member);
    }
    State changes(before);
    Execution inner = begin_action(command, changes, std::move(everybody));
    Status done = action.apply(inner);
    if (done) {
        state.absorb(std::move(changes));
    }
    return done;
}

// The open proposals in the order in which they were opened, then by id.
std::vector<std::pair<TimeMs, CommandId>> open_in_order(const Reader& reader) {
    std::vector<std::pair<TimeMs, CommandId>> open;
    for (const CommandId& id : open_proposals(reader)) {
        open.emplace_back(find_proposal(reader, id)->opened_at, id);
    }
    std::ranges::sort(open);
    return open;
}

// Executes an action that these members have approved. A refusal leaves nothing behind.
Status carry_out(Execution& execution, const Action& action, std::vector<std::string> approved_by) {
    const Reader& before = execution.state;
    State changes(before);
    Execution inner = begin_action(execution, changes, std::move(approved_by));
    TRY(action.apply(inner));
    execution.state.absorb(std::move(changes));
    execution.effects = std::move(inner.effects);
    execution.postings = std::move(inner.postings);
    return {};
}

// Tries the action as if all whose votes it needs had approved it, and changes nothing. An action
// can build on proposals that are still open, so it may also succeed after all of these. Otherwise
// refuses with the code of the action.
Status simulate_action(const Execution& execution, const Action& action) {
    const Reader& before = execution.state;
    State alone(before);
    Status tried = apply_with_all_votes(execution, alone, action);
    if (tried) {
        return tried;
    }
    State after_others(before);
    for (const auto& [opened_at, id] : open_in_order(before)) {
        // One that is refused changes nothing, and the others still count.
        const Action other = action_of(*find_proposal(before, id));
        [[maybe_unused]] const Status done = apply_with_all_votes(execution, after_others, other);
    }
    return apply_with_all_votes(execution, after_others, action) ? Status() : tried;
}

constexpr TimeMs proposal_ms_max = 30 * ms_per_day;
constexpr std::size_t open_proposals_max = 20;  // of one member
constexpr std::array<std::string_view, 6> state_names = {
    "open", "executed", "failed", "rejected", "withdrawn", "expired"
};

// The governors that signed, in the order of their signatures.
std::vector<std::string> signing_governors(const Execution& execution) {
    std::vector<std::string> found;
    for (const Signer& signer : execution.signers) {
        if (signer.row.governor && !std::ranges::contains(found, signer.row.owner)) {
            found.push_back(signer.row.owner);
        }
    }
    return found;
}

std::size_t count_open_of(const Reader& reader, std::string_view member) {
    const auto open = open_proposals(reader);
    return static_cast<std::size_t>(std::ranges::count_if(open, [&](const CommandId& id) {
        return find_proposal(reader, id)->opener == member;
    }));
}

// The votes of this command. A governor votes with its governor key. A member that has to agree and
// does not govern votes with a command key.
std::vector<Vote> votes_of(const Execution& execution, const Action& action, bool approves) {
    std::vector<Vote> votes;
    for (const std::string& governor : signing_governors(execution)) {
        votes.push_back({.member = governor, .approves = approves, .governs = true});
    }
    const std::vector<std::string> governors = governors_at(execution.state, execution.now);
    for (const std::string& member : action.also_needed()) {
        if (!std::ranges::contains(governors, member) && !execution.assume_signed &&
            signed_by_member(execution, member)) {
            votes.push_back({.member = member, .approves = approves, .governs = false});
        }
    }
    return votes;
}

// Adds the votes. The latest vote of a member replaces the one before.
void add_votes(Proposal& proposal, const std::vector<Vote>& votes) {
    for (const Vote& vote : votes) {
        const auto voted = std::ranges::find(proposal.votes, vote.member, &Vote::member);
        if (voted != proposal.votes.end()) {
            *voted = vote;
        } else {
            proposal.votes.push_back(vote);
        }
    }
}

std::unexpected<Error> nobody_may_vote() {
    return refuse(ErrorCode::signatures_insufficient, "no governor signed");
}

void save_proposal(Execution& execution, const CommandId& id, const Proposal& proposal) {
    save(execution.state, schema::proposal(id), proposal);
    const Bytes due = schema::due(schema::Due::proposal, proposal.expires_at, id.view());
    if (proposal.state == ProposalState::open) {
        execution.state.put(due, {});
    } else {
        execution.state.erase(due);
    }
    execution.effects.proposal = ProposalEffect{
        .id = id,
        .state = std::string(name_of(proposal.state)),
        .code = proposal.code.empty() ? std::nullopt : std::optional(proposal.code),
    };
}

// Executes the action. Returns the code if it is refused, else an empty text.
std::string refused_with(
    Execution& execution, const Action& action, std::vector<std::string> approved_by
) {
    if (execution.told && (execution.told->code || action.is_about_balances())) {
        return execution.told->code.value_or("");
    }
    const Status done = carry_out(execution, action, std::move(approved_by));
    return done ? std::string() : std::string(name_of(done.error().code));
}

// Executes or rejects the proposal if the votes decide it.
void decide(Execution& execution, Proposal& proposal) {
    Tally votes =
        count_votes(execution.state, proposal, governors_at(execution.state, execution.now));
    if (votes.cannot_pass()) {
        proposal.state = ProposalState::rejected;
    } else if (votes.is_approved()) {
        proposal.code = refused_with(execution, action_of(proposal), std::move(votes.approving));
        proposal.state = proposal.code.empty() ? ProposalState::executed : ProposalState::failed;
    }
    proposal.leaf = execution.leaf;
}

Status require_open(const Proposal& proposal, TimeMs now) {
    if (proposal.state != ProposalState::open || now >= proposal.expires_at) {
        return refuse(
            ErrorCode::proposal_closed,
            "the proposal is {}",
            name_of(proposal.state == ProposalState::open ? ProposalState::expired : proposal.state)
        );
    }
    return {};
}

// Refuses an action that would fail although all approve it.
Status check_possible(const Execution& execution, const Action& action) {
    if (execution.told) {  // the leaf shows that it passed this check, perhaps with balances
        return {};
    }
    Status tried = simulate_action(execution, action);
    if (!tried && !tried.error().pointer.empty()) {
        tried.error().pointer.insert(0, "/body/action");
    }
    return tried;
}

std::unexpected<Error> no_proposal(const CommandId& id) {
    return refuse(ErrorCode::proposal_unknown, "no proposal {}", id.hex());
}

}  // namespace

std::string_view name_of(ProposalState state) {
    return state_names.at(static_cast<std::size_t>(state));
}

std::optional<Proposal> find_proposal(const Reader& reader, const CommandId& id) {
    return load<Proposal>(reader, schema::proposal(id));
}

std::vector<CommandId> open_proposals(const Reader& reader) {
    std::vector<CommandId> open;
    const Bytes due = schema::all_due(schema::Due::proposal);
    reader.scan(due, schema::end_of(due), [&](ByteView key, ByteView) {
        open.push_back(*CommandId::from(schema::due_object(key)));
        return true;
    });
    return open;
}

Proposals find_open_proposals(const Reader& reader) {
    Proposals open;
    for (const CommandId& id : open_proposals(reader)) {
        open.emplace_back(id, *find_proposal(reader, id));
    }
    return open;
}

Proposals find_closed_proposals(
    const Reader& reader,
    const std::optional<CommandId>& before,
    std::size_t limit,
    const std::function<bool(const Proposal&)>& wanted
) {
    Proposals closed;
    const Bytes until = before ? schema::proposal(*before) : schema::end_of(schema::all_proposals);
    reader.scan_reverse(schema::all_proposals, until, [&](ByteView key, ByteView value) {
        auto proposal = decoded<Proposal>(value);
        if (proposal.state != ProposalState::open && wanted(proposal)) {
            const auto id = *CommandId::from(key.substr(schema::all_proposals.size()));
            closed.emplace_back(id, std::move(proposal));
        }
        return closed.size() < limit;
    });
    return closed;
}

Action action_of(const Proposal& proposal) {
    const auto json = parse_json(proposal.action);
    assert(json.has_value());
    auto action = Action::read(*json, newest_rules);
    assert(action.has_value());
    return std::move(*action);
}

bool Tally::is_approved() const {
    return governors_for >= needed &&
           std::ranges::all_of(must_approve, [&](const std::string& member) {
               return std::ranges::contains(approving, member);
           });
}

Tally count_votes(
    const Reader& reader, const Proposal& proposal, const std::vector<std::string>& governors
) {
    const Action action = action_of(proposal);
    Tally tally;
    tally.needed = action.votes_needed(reader, governors.size());
    tally.must_approve = action.also_needed();
    tally.governors_left = governors.size();
    tally.missing = governors;
    std::ranges::copy_if(tally.must_approve, std::back_inserter(tally.missing), [&](const auto& m) {
        return !std::ranges::contains(governors, m);
    });
    for (const Vote& vote : proposal.votes) {
        const bool governs = std::ranges::contains(governors, vote.member);
        const bool counts = governs ? vote.governs : !is_suspended(reader, vote.member);
        if (!counts || std::erase(tally.missing, vote.member) == 0) {
            continue;
        }
        tally.governors_left -= governs ? 1 : 0;
        tally.governors_for += governs && vote.approves ? 1 : 0;
        (vote.approves ? tally.approving : tally.against).push_back(vote.member);
    }
    return tally;
}

ProposalOpen ProposalOpen::read(JsonReader& body) {
    ProposalOpen open;
    if (const JsonValue* action = body.member("action")) {
        open.action = to_canonical_text(*action);
        if (action->object() == nullptr) {
            body.error("action", "is not an object");
        } else if (!parse_json(open.action)) {  // canonical text does not escape them
            body.error("action", "has a control character");
        }
    }
    open.expires_at = body.time("expires_at");
    return open;
}

Status ProposalOpen::apply(Execution& execution) const {
    const auto governors = signing_governors(execution);
    if (governors.empty() && !execution.assume_signed) {
        return nobody_may_vote();
    }
    TRY_ASSIGN(const auto proposed, Action::read(*parse_json(action), execution.rules));
    if (expires_at <= execution.now || expires_at > execution.now + proposal_ms_max) {
        return refuse_at(
            ErrorCode::time_invalid, "/body/expires_at", "a proposal is open for 30 days at most"
        );
    }
    Proposal proposal = {
        .state = ProposalState::open,
        .opener = governors.empty() ? std::string() : governors.front(),
        .action = action,
        .digest = execution.digest,
        .opened_at = execution.now,
        .expires_at = expires_at,
        .leaf = execution.leaf,
    };
    if (count_open_of(execution.state, proposal.opener) >= open_proposals_max) {
        return refuse(
            ErrorCode::proposal_limit,
            "{} has {} open proposals",
            proposal.opener,
            open_proposals_max
        );
    }
    TRY(check_possible(execution, proposed));
    add_votes(proposal, votes_of(execution, proposed, true));
    decide(execution, proposal);
    save_proposal(execution, execution.id, proposal);
    return {};
}

ProposalVote ProposalVote::read(JsonReader& body) {
    ProposalVote vote;
    vote.proposal = body.id("proposal");
    vote.digest = body.digest("digest");
    vote.approves = body.boolean("approve");
    return vote;
}

Status check_room_for_votes(std::size_t votes) {
    return votes <= votes_max ? Status()
                              : refuse(
                                    ErrorCode::proposal_closed,
                                    "more than {} members cannot vote on one proposal",
                                    votes_max
                                );
}

Status ProposalVote::apply(Execution& execution) const {
    auto found = find_proposal(execution.state, proposal);
    if (!found) {
        return no_proposal(proposal);
    }
    const std::vector<Vote> votes = votes_of(execution, action_of(*found), approves);
    const bool is_governed = older_rules::can_lose_governors(execution.rules) ||
                             !governors_at(execution.state, execution.now).empty();
    if ((votes.empty() && !execution.assume_signed) || !is_governed) {
        return nobody_may_vote();
    }
    if (found->digest != digest) {
        return refuse(ErrorCode::digest_mismatch, "the digest does not match {}", proposal.hex());
    }
    TRY(require_open(*found, execution.now));
    add_votes(*found, votes);
    TRY(check_room_for_votes(found->votes.size()));
    decide(execution, *found);
    save_proposal(execution, proposal, *found);
    return {};
}

ProposalWithdraw ProposalWithdraw::read(JsonReader& body) {
    ProposalWithdraw withdraw;
    withdraw.proposal = body.id("proposal");
    return withdraw;
}

Status ProposalWithdraw::apply(Execution& execution) const {
    auto found = find_proposal(execution.state, proposal);
    if (!found) {
        return no_proposal(proposal);
    }
    if (!signed_by_governor(execution, found->opener)) {
        return refuse(
            ErrorCode::signatures_insufficient, "no governor of {} signed", found->opener
        );
    }
    TRY(require_open(*found, execution.now));
    found->state = ProposalState::withdrawn;
    found->leaf = execution.leaf;
    save_proposal(execution, proposal, *found);
    return {};
}

void expire_proposal(State& state, const CommandId& id, LeafIndex leaf) {
    auto found = find_proposal(state, id);
    assert(found && found->state == ProposalState::open);
    found->state = ProposalState::expired;
    found->leaf = leaf;
    save(state, schema::proposal(id), *found);
    state.erase(schema::due(schema::Due::proposal, found->expires_at, id.view()));
}

}  // namespace tanji::ledger
