// The model's decisions: proposals with their votes, and the terms of the alliance.
#include "tests/ledger/world.h"
#include "tests/model/calendar.h"
#include "tests/model/model.h"

#include <algorithm>

namespace tanji::model {
namespace {

constexpr std::ptrdiff_t open_proposals_max = 20;  // of a member
constexpr TimeMs proposal_ms = 30 * day_ms;

// The threshold of an action: `member` for `member.admit`.
std::string threshold_of(const Action& action) {
    const std::string type = type_of(action);
    return type.substr(0, type.find('.'));
}

}  // namespace

std::string needed_voter(const Action& action) {
    if (const auto* publish = std::get_if<PublishProgramme>(&action)) {
        return publish->terms.owner;
    }
    const auto* removal = std::get_if<Remove>(&action);
    return removal != nullptr ? removal->successor : "";
}

std::string Model::run_action(const Signers& signers, const Action& action) {
    return std::visit(
        [&](const auto& each) -> std::string {
            using Kind = std::decay_t<decltype(each)>;
            if constexpr (std::is_same_v<Kind, Admit>) {
                return admit(signers, each);
            } else if constexpr (std::is_same_v<Kind, Suspend>) {
                return suspend(signers, each);
            } else if constexpr (std::is_same_v<Kind, Restore>) {
                return restore(signers, each);
            } else if constexpr (std::is_same_v<Kind, Remove>) {
                return remove(signers, each);
            } else if constexpr (std::is_same_v<Kind, GrantRole>) {
                return grant(signers, each);
            } else if constexpr (std::is_same_v<Kind, EndRole>) {
                return end_role(signers, each);
            } else if constexpr (std::is_same_v<Kind, LimitRole>) {
                return limit_role(signers, each);
            } else if constexpr (std::is_same_v<Kind, AddKey>) {
                return add_key(signers, each);
            } else if constexpr (std::is_same_v<Kind, RevokeKey>) {
                return revoke_key(signers, each);
            } else if constexpr (std::is_same_v<Kind, PublishScheme>) {
                return publish_scheme(signers, each);
            } else if constexpr (std::is_same_v<Kind, ReviewScheme>) {
                return review_scheme(signers, each);
            } else if constexpr (std::is_same_v<Kind, Rename>) {
                return rename(signers, each);
            } else if constexpr (std::is_same_v<Kind, SetThreshold>) {
                return set_threshold(signers, each);
            } else if constexpr (std::is_same_v<Kind, WithdrawMethod>) {
                return withdraw_method(signers, each);
            } else {
                return publish(signers, each);
            }
        },
        action
    );
}

// --- proposals ---

std::string Model::propose(const Act& act, const OpenProposal& body) {
    const std::set<std::string> voters = governors_of(act.signers);
    if (voters.empty()) {
        return "signatures_insufficient";
    }
    const bool is_version_2 = version_of(body.action) == 2;
    if (is_version_2 && books_.rules < 5) {
        return "action_invalid";
    }
    if (body.expires_at <= books_.now || body.expires_at > books_.now + proposal_ms) {
        return "time_invalid";
    }
    ProposalState proposal = {
        .action = body.action,
        .opened_by = books_.member_keys.at(act.signers.front()).owner,
        .opened_at = books_.now,
        .expires_at = body.expires_at,
    };
    const auto open = std::ranges::count_if(books_.proposals, [&](const auto& other) {
        return other.second.state == "open" && other.second.opened_by == proposal.opened_by;
    });
    if (open >= open_proposals_max) {
        return "proposal_limit";
    }
    if (std::string outcome = foresee(body.action); outcome != "ok") {
        return outcome;
    }
    reach("proposal_of_version_2", is_version_2);
    proposal.votes = ballots(act.signers, body.action, true);
    count_votes(proposal);
    books_.proposals[act.name] = std::move(proposal);
    return "ok";
}

std::string Model::run_with_all_votes(const Action& action) {
    Signers all;
    for (const std::string& governor : books_.governors()) {
        all.push_back("@" + governor);
    }
    if (const std::string voter = needed_voter(action); !voter.empty()) {
        if (!is_present(voter)) {
            return "member_unknown";
        }
        all.push_back("@" + voter);
    }
    return run_action(all, action);
}

std::string Model::foresee(const Action& action) const {
    const auto rehearsal = [&] {
        Model model(mistake_);
        model.books_.now = books_.now;
        model.books_.rules = books_.rules;
        model.books_.members = books_.members;
        model.books_.member_keys = books_.member_keys;
        model.books_.schemes = books_.schemes;
        model.books_.thresholds = books_.thresholds;
        model.books_.withdrawn = books_.withdrawn;
        model.books_.accounts = books_.accounts;
        model.books_.programmes = books_.programmes;
        model.books_.held = books_.held;
        model.books_.debts = books_.debts;
        return model;
    };
    std::string outcome = rehearsal().run_with_all_votes(action);
    if (outcome == "ok") {
        return outcome;
    }
    std::map<std::pair<TimeMs, std::string>, Action> open;  // in the order of their times
    for (const auto& [name, proposal] : books_.proposals) {
        if (proposal.state == "open") {
            const std::string id = ledger::test::id_named(name).hex();
            open[{proposal.opened_at, id}] = proposal.action;
        }
    }
    Model later = rehearsal();
    for (const auto& [order, each] : open) {
        later.run_with_all_votes(each);
    }
    return later.run_with_all_votes(action) == "ok" ? "ok" : outcome;
}

std::map<std::string, Ballot> Model::ballots(
    const Signers& signers, const Action& action, bool approve
) const {
    std::map<std::string, Ballot> votes;
    for (const std::string& governor : governors_of(signers)) {
        votes[governor] = {.approves = approve, .governs = true};
    }
    const std::string voter = needed_voter(action);
    if (!voter.empty() && !books_.governors().contains(voter) && signed_by(signers, voter)) {
        votes[voter] = {.approves = approve, .governs = false};
    }
    return votes;
}

std::string Model::vote(const Signers& signers, const Vote& act) {
    const auto found = books_.proposals.find(act.proposal);
    if (found == books_.proposals.end()) {
        return "proposal_unknown";
    }
    const std::map<std::string, Ballot> votes = ballots(signers, found->second.action, act.approve);
    if (votes.empty()) {
        return "signatures_insufficient";
    }
    if (act.other_digest) {
        return "digest_mismatch";
    }
    ProposalState& proposal = found->second;
    if (proposal.state != "open" || books_.now >= proposal.expires_at) {
        return "proposal_closed";
    }
    for (const auto& [voter, ballot] : votes) {
        proposal.votes[voter] = ballot;
    }
    count_votes(proposal);
    return "ok";
}

std::size_t Model::needed_for(const Action& action) const {
    if (const auto* set = std::get_if<SetThreshold>(&action)) {  // the stricter of both
        return std::max(
            books_.needed(books_.thresholds.at(set->action)), books_.needed(set->threshold)
        );
    }
    return books_.needed(books_.thresholds.at(threshold_of(action)));
}

void Model::count_votes(ProposalState& proposal) {
    const std::set<std::string> governors = books_.governors();
    const std::size_t needed = needed_for(proposal.action);
    Signers in_favour;
    std::size_t against = 0;
    for (const auto& [member, ballot] : proposal.votes) {
        if (ballot.governs && governors.contains(member)) {
            against += ballot.approves ? 0 : 1;
            if (ballot.approves) {
                in_favour.push_back("@" + member);
            }
        }
    }
    if (in_favour.size() >= needed) {
        const std::string voter = needed_voter(proposal.action);
        if (!voter.empty() && !governors.contains(voter)) {
            const auto vote = proposal.votes.find(voter);
            if (vote == proposal.votes.end() || !vote->second.approves || !is_present(voter) ||
                books_.is_suspended(voter)) {
                return;  // still open
            }
            in_favour.push_back("@" + voter);
        } else if (!voter.empty() && !std::ranges::count(in_favour, "@" + voter)) {
            return;
        }
        const std::string outcome = run_action(in_favour, proposal.action);
        proposal.state = outcome == "ok" ? "executed" : "failed";
        proposal.code = outcome == "ok" ? "" : outcome;
    } else if (governors.size() - against < needed) {
        proposal.state = "rejected";
    }
}

std::string Model::withdraw_proposal(const Signers& signers, const WithdrawProposal& act) {
    const auto found = books_.proposals.find(act.proposal);
    if (found == books_.proposals.end()) {
        return "proposal_unknown";
    }
    ProposalState& proposal = found->second;
    if (!governors_of(signers).contains(proposal.opened_by)) {
        return "signatures_insufficient";
    }
    if (proposal.state != "open" || books_.now >= proposal.expires_at) {
        return "proposal_closed";
    }
    proposal.state = "withdrawn";
    return "ok";
}

void Model::sweep_proposals(int& room) {
    std::map<std::pair<TimeMs, std::string>, std::string> due;
    for (const auto& [name, proposal] : books_.proposals) {
        if (proposal.state == "open" && proposal.expires_at <= books_.now) {
            due[{proposal.expires_at, ledger::test::id_named(name).hex()}] = name;
        }
    }
    bool any = false;
    for (const auto& [key, name] : due) {
        if (room == 0) {
            break;
        }
        --room;
        any = true;
        books_.proposals[name].state = "expired";
    }
    books_.leaves += any ? 1 : 0;
}

// --- terms ---

std::string Model::publish_scheme(const Signers& signers, const PublishScheme& act) {
    if (!decided(signers, "scheme")) {
        return "signatures_insufficient";
    }
    if (!is_present(act.registrar) || books_.is_suspended(act.registrar)) {
        return "member_unknown";
    }
    const CityScheme first = {.name = act.scheme, .credits = act.credits, .grants = act.grants};
    CityScheme& scheme = books_.schemes.try_emplace(act.scheme, first).first->second;
    if (scheme.credits != act.credits || scheme.grants != act.grants) {
        return "scheme_invalid";
    }
    scheme.reserve_ppm = act.reserve_ppm;
    scheme.correction_days = act.correction_days;
    scheme.obligation_days = act.obligation_days;
    scheme.registrar = act.registrar;
    scheme.recovery_days = act.recovery_days;
    return "ok";
}

std::string Model::review_scheme(const Signers& signers, const ReviewScheme& act) {
    if (!decided(signers, "scheme")) {
        return "signatures_insufficient";
    }
    if (!books_.schemes.contains(act.scheme)) {
        return "scheme_unknown";
    }
    books_.schemes[act.scheme].reviewers = act.people;
    return "ok";
}

std::string Model::set_threshold(const Signers& signers, const SetThreshold& act) {
    std::string& threshold = books_.thresholds.at(act.action);
    if (governors_of(signers).size() < needed_for(act)) {
        return "signatures_insufficient";
    }
    threshold = act.threshold;
    return "ok";
}

std::string Model::withdraw_method(const Signers& signers, const WithdrawMethod& act) {
    if (!decided(signers, "methodology")) {
        return "signatures_insufficient";
    }
    const auto before = books_.withdrawn.find(act.method);
    if (before != books_.withdrawn.end() && before->second <= act.from) {
        return "version_withdrawn";
    }
    if (act.from < books_.now / 1'000) {
        return "time_invalid";
    }
    books_.withdrawn[act.method] = act.from;
    return "ok";
}

}  // namespace tanji::model
