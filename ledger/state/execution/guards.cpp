#include "ledger/state/execution/guards.h"

#include "ledger/base/rules.h"
#include "ledger/carbon/parties/permission.h"
#include "ledger/governance/proposals.h"
#include "ledger/older_rules/governor_guards.h"
#include "ledger/state/execution/block_run.h"
#include "ledger/state/execution/parsed_command.h"
#include "ledger/state/store/schema.h"

#include <algorithm>
#include <type_traits>

namespace tanji::ledger {
namespace {

// The leaf of an open command publishes its payload, even if the ledger refuses the command.
Status check_author(const Reader& reader, const ParsedCommand& command) {
    const auto may_publish = [&](const EnvelopeSignature& signature) {
        const auto key = find_key(reader, signature.keyid);
        const auto owner = key ? Account::parse(key->owner) : std::nullopt;
        return owner && !names_user(reader, *owner);
    };
    const auto& signatures = command.envelope.signatures;
    // Only a dry run has no signatures, and only nodes sign chain.observe. Rules 1 seal the least.
    if (signatures.empty() || std::holds_alternative<ChainObserve>(command.body) ||
        is_sealed(reader, command, 1) || std::ranges::any_of(signatures, may_publish)) {
        return {};
    }
    return refuse(
        ErrorCode::signatures_insufficient,
        "the payload of {} is public, so a member or a venue has to sign it",
        command.head.type
    );
}

// The payload of an attestation is public even if the ledger refuses it, so only a node can keep
// its list of drawn records out of the log.
Status check_attestation_version(const Reader& reader, const ParsedCommand& command) {
    const auto* attest = std::get_if<ActivityAttest>(&command.body);
    if (attest == nullptr || !attest->looked ||
        older_rules::lacks_attestation_methods(load<Head>(reader, schema::head())->rules)) {
        return {};
    }
    return refuse_at(
        ErrorCode::command_malformed,
        "/v",
        "version 2 of an attestation reveals the batch's total: under rules 4, send version 3, "
        "which has method in place of looked"
    );
}

}  // namespace

Status check_safety_guards(const Store& store, const ParsedCommand& command, TimeMs now) {
    TRY(check_author(store, command));
    TRY(check_attestation_version(store, command));
    return older_rules::check_governors_stay(store, command, now);
}

bool is_exclusive(const ParsedCommand& command) {
    return std::visit(
        []<typename Type>(const Type&) {
            return std::is_same_v<Type, MemberSuspend> || std::is_same_v<Type, MemberRemove> ||
                   std::is_same_v<Type, KeyRevoke> || std::is_same_v<Type, ProposalOpen> ||
                   std::is_same_v<Type, ProposalVote> || std::is_same_v<Type, RulesActivate>;
        },
        command.body
    );
}

}  // namespace tanji::ledger
