#include "ledger/older_rules/longer_corrections.h"

#include "ledger/carbon/parties/scheme.h"
#include "ledger/governance/proposals.h"
#include "ledger/state/store/overlay.h"
#include "ledger/state/store/schema.h"

#include <algorithm>
#include <optional>

namespace tanji::ledger::older_rules {
namespace {

// The scheme that the command publishes, or proposes or votes to publish.
std::optional<Scheme> scheme_of(
    const Reader& reader, const ParsedCommand& command, std::uint64_t rules
) {
    const auto of_action = [](const Action& action) {
        const SchemePublish* publish = action.scheme();
        return publish != nullptr ? std::optional(publish->scheme) : std::nullopt;
    };
    if (const auto* publish = std::get_if<SchemePublish>(&command.body)) {
        return publish->scheme;
    }
    if (const auto* open = std::get_if<ProposalOpen>(&command.body)) {
        const auto action = Action::read(*parse_json(open->action), rules);
        return action ? of_action(*action) : std::nullopt;
    }
    if (const auto* vote = std::get_if<ProposalVote>(&command.body); vote && vote->approves) {
        const auto proposal = find_proposal(reader, vote->proposal);
        const bool is_open = proposal && proposal->state == ProposalState::open;
        return is_open ? of_action(action_of(*proposal)) : std::nullopt;
    }
    return std::nullopt;
}

// Otherwise the ledger refuses the decision anyway. A dry run may have no signatures.
bool may_decide(const Reader& reader, const ParsedCommand& command) {
    const auto& signatures = command.envelope.signatures;
    return signatures.empty() || std::ranges::any_of(signatures, [&](const auto& signature) {
               const auto key = signing_key(reader, command, signature.keyid);
               return key && key->governor;
           });
}

}  // namespace

std::vector<MissingRecords> missing_for_decision(
    const Reader& reader,
    const BlockReader& blocks,
    const ParsedCommand& command,
    std::uint64_t rules,
    TimeMs now
) {
    const auto scheme = scheme_of(reader, command, rules);
    const auto before = scheme ? find_scheme(reader, scheme->scheme) : std::nullopt;
    const bool is_longer = before && scheme->correction_days > before->correction_days;
    if (!is_longer || !may_decide(reader, command)) {
        return {};
    }
    State after(reader);
    save(after, schema::scheme(scheme->scheme), *scheme);
    return missing_after(reader, after, blocks, now);
}

}  // namespace tanji::ledger::older_rules
