#include "ledger/older_rules/governor_guards.h"

#include "ledger/base/rules.h"
#include "ledger/carbon/parties/permission.h"
#include "ledger/governance/proposals.h"
#include "ledger/state/execution/block_run.h"
#include "ledger/state/store/schema.h"

#include <algorithm>
#include <cassert>
#include <set>

namespace tanji::ledger::older_rules {
namespace {

bool is_decided_by_governors(const ParsedCommand& command) {
    return Action::is_governed(command.head.type, newest_rules) ||
           std::holds_alternative<ProposalOpen>(command.body) ||
           std::holds_alternative<ProposalVote>(command.body);
}

// Newer rules would leave a consortium without governors if all their keys had an end.
Status check_step(const Reader& reader, std::uint64_t rules) {
    if (can_lose_governors(rules) || !governors_at(reader, time_ms_max).empty()) {
        return {};
    }
    return refuse(
        ErrorCode::last_governor,
        "every governor key has an end: add one without an end before rules {}",
        rules
    );
}

bool governor_signed(const Reader& reader, const ParsedCommand& command) {
    return std::ranges::any_of(command.envelope.signatures, [&](const auto& signature) {
        const auto key = find_key(reader, signature.keyid);
        return key && key->governor;
    });
}

// The members that governed at the end of the last governor key.
std::vector<std::string> last_governors(const Reader& reader) {
    const TimeMs end = governed_until(reader);
    return end > 0 ? governors_at(reader, end - 1) : std::vector<std::string>();
}

// How many of these members signed with a command key.
std::size_t count_signing(
    const Reader& reader,
    const ParsedCommand& command,
    const std::vector<std::string>& members,
    TimeMs now
) {
    std::set<std::string> signing;
    for (const EnvelopeSignature& signature : command.envelope.signatures) {
        const auto key = find_key(reader, signature.keyid);
        if (key && key->command && key->valid_at(now) &&
            std::ranges::find(members, key->owner) != members.end()) {
            signing.insert(key->owner);
        }
    }
    return signing.size();
}

// Whether the command gives a governor key to one of those who governed last, and enough of them
// agree. The rules in force accept any signer where "key" needs two thirds or all, because that is
// zero signatures.
bool lets_governors_return(const Reader& reader, const ParsedCommand& command, TimeMs now) {
    const auto* add = std::get_if<KeyAdd>(&command.body);
    if (add == nullptr || !add->key.front().row.governor || !governors_at(reader, now).empty()) {
        return false;
    }
    const std::vector<std::string> last = last_governors(reader);
    const std::size_t needed =
        std::max<std::size_t>(1, signatures_needed(threshold_of(reader, "key"), last.size()));
    return std::ranges::find(last, add->member) != last.end() &&
           count_signing(reader, command, last, now) >= needed;
}

// What the command would come to in the next block under these rules.
Result<CommandOutcome> foresee(
    const Reader& reader, Head head, const ParsedCommand& command, TimeMs time, std::uint64_t rules
) {
    head.rules = rules;
    State state(reader);
    MethodCache methods;
    AccountCache accounts;
    const ActivityTools tools = {
        .methods = methods,
        .accounts = accounts,
        .records = [](BlockIndex, std::uint32_t) { return nullptr; },  // decisions need none
    };
    BlockHeader header;
    header.kind = BlockKind::commands;
    header.ledger = head.ledger;
    header.index = head.block + 1;
    header.time_ms = std::max(time, head.time);
    BlockRun run(state, head, header, tools);
    if (command.envelope.signatures.empty()) {
        run.assume_signatures();
    }
    return run.execute(command, 0, command.verified_with);
}

// Whether the command carries out the action of a proposal.
bool carries_out(const CommandOutcome& outcome) {
    const auto& proposal = outcome.content->effects.proposal;
    return proposal && proposal->state == name_of(ProposalState::executed);
}

// Why safer rules refuse what the rules in force allow. Nothing if they allow it, too.
std::optional<Error> harm_of(const CommandOutcome& allowed, const CommandOutcome& safe) {
    if (!safe.applied() || !carries_out(allowed) || carries_out(safe)) {
        return safe.error;
    }
    const std::string code = safe.content->effects.proposal->code.value_or("");
    return refuse(
               error_code_of(code).value_or(ErrorCode::signatures_insufficient),
               "this vote would carry out an action that does harm ({}): vote against the proposal",
               code
    )
        .error();
}

// Refuses the command if it would do harm in a block of that time. Returns whether the ledger would
// apply it then.
Result<bool> check_harm_at(
    const Reader& reader, const Head& head, const ParsedCommand& command, TimeMs time
) {
    const auto allowed = foresee(reader, head, command, time, head.rules);
    if (!allowed || !allowed->applied() || allowed->replayed) {
        return allowed && allowed->replayed;  // gets its outcome from the ledger
    }
    // Later rules also refuse signatures that count under the rules in force.
    constexpr std::uint64_t safe_rules = 6;
    TRY_ASSIGN(const auto safe, foresee(reader, head, command, time, safe_rules));
    const auto harm = harm_of(*allowed, safe);
    // Where all governor keys end anyway, the governors go on deciding until they have new ones.
    const bool is_new = !harm || harm->code != ErrorCode::last_governor ||
                        !governors_at(reader, time_ms_max).empty();
    return harm && is_new ? Result<bool>(std::unexpected(*harm)) : Result<bool>(true);
}

}  // namespace

Status check_governors_stay(const Store& store, const ParsedCommand& command, TimeMs now) {
    const std::uint64_t step = rules_activated_by(command);
    if (step == 0 && !is_decided_by_governors(command)) {
        return {};
    }
    const auto reader = store.snapshot();
    if (step != 0) {
        return check_step(*reader, step);
    }
    const auto head = load<Head>(*reader, schema::head());
    assert(head.has_value());
    if (!can_lose_governors(head->rules)) {
        return {};  // these rules refuse it themselves
    }
    const bool is_governed = governor_signed(*reader, command);
    if (is_governed && has_fixed_members(head->rules)) {
        return {};  // there, members are neither suspended nor removed
    }
    if (lets_governors_return(*reader, command, now)) {
        return {};
    }
    TRY_ASSIGN(const auto applied, check_harm_at(*reader, *head, command, now));
    if (applied || is_governed) {
        return {};
    }
    // The last governor key can end while the command waits for its block. Under rules 1 it takes
    // long to find that time, so this is only for commands that the ledger would refuse now.
    const TimeMs end = governed_until(*reader);
    if (end <= now || end > command.head.not_after) {
        return {};
    }
    const auto later = check_harm_at(*reader, *head, command, end);
    return later ? Status() : Status(std::unexpected(later.error()));
}

}  // namespace tanji::ledger::older_rules
