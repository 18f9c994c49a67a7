// Versioning of the state machine: one feature gate for each difference between rules versions. The
// rules decide what a command does and what the ledger stores about it. A block is always executed
// under its own version (ledger/governance/rules_version.h), even when it is replayed years later.
// So a change of a result needs a new version, and a function here that gives the old answer for
// old versions. docs/formats.md names the first release that knows each version.

#pragma once

#include "ledger/base/result.h"

#include <cstdint>

namespace tanji {

// The newest version that this program knows.
inline constexpr std::uint64_t newest_rules = 6;
// The newest version whose results never change any more. A later one is open: only ledgers for
// trials begin with it, and governors cannot activate it.
inline constexpr std::uint64_t closed_rules = 6;
// A ledger begins with this version unless its founders choose one. Scripts of released versions
// rely on it, because rules 3 refuse batches of few people and verdicts without a draw.
inline constexpr std::uint64_t default_rules = 2;
// The newest version that all programs since release 0.4.0 accept in a genesis file. A city begins
// with it, and activates later ones by a vote.
inline constexpr std::uint64_t city_genesis_rules = 5;

constexpr bool are_open(std::uint64_t rules) {
    return rules > closed_rules;
}
// The version that a node tells the others: the newest one that governors may activate, or in a
// trial that of its ledger.
constexpr std::uint64_t announced_rules(std::uint64_t genesis_rules) {
    return are_open(genesis_rules) ? genesis_rules : closed_rules;
}

// --- Differences between the versions ---

// Rules 1 store the message of a refusal. Rules 2 store its name and its values
// (ledger/state/store/rows.h).
constexpr bool stores_refusal_message(std::uint64_t rules) {
    return rules == 1;
}
// The newest version of a command's body (its member "v") that is accepted.
constexpr std::uint64_t newest_body(std::uint64_t rules) {
    return rules == 1 ? 1 : rules < 4 ? 2 : 3;
}

// Rules 2: members, shops and their keys come and go by commands.
constexpr bool let_members_change(std::uint64_t rules) {
    return rules >= 2;
}
// Rules 2: the ledger stores sales, how they were handed over, and the former titles of offers.
constexpr bool keep_sales(std::uint64_t rules) {
    return rules >= 2;
}
// Rules 2: public leaves do not say who did which business with whom.
constexpr bool hide_business(std::uint64_t rules) {
    return rules >= 2;
}

// Rules 3: a decision needs at least one governor, one governor key has no end, and only an active
// member can take over from another one.
constexpr bool keep_governors(std::uint64_t rules) {
    return rules >= 3;
}

// Rules 3: a batch can be revoked as long as its scheme allowed when it was issued.
constexpr bool keep_correction_days(std::uint64_t rules) {
    return rules >= 3;
}
// Rules 3: the command keys of a member manage its tills and readers, like those of a shop.
constexpr bool let_members_manage_tills(std::uint64_t rules) {
    return rules >= 3;
}

// Rules 3: a record may end in the year after the one in which it begins.
constexpr bool take_rides_over_new_year(std::uint64_t rules) {
    return rules >= 3;
}

// Rules 3: a verdict proves which records were drawn, and has a finding for each of them.
constexpr bool prove_samples(std::uint64_t rules) {
    return rules >= 3;
}

// Rules 3: a verifier or a registrar is not independent of its own shops, nor of its acquirer.
constexpr bool tie_shops_to_acquirers(std::uint64_t rules) {
    return rules >= 3;
}

// Rules 3: a figure about activities becomes public only with k-anonymity
// (ledger/carbon/parties/anonymity_set.h).
constexpr bool enforce_k_anonymity(std::uint64_t rules) {
    return rules >= 3;
}

// Rules 3: people can have their history erased (ledger/erasure).
constexpr bool erase_on_request(std::uint64_t rules) {
    return rules >= 3;
}

// Rules 3: inventories say what was emitted, and what covers it (ledger/inventories).
constexpr bool have_inventories(std::uint64_t rules) {
    return rules >= 3;
}

// Rules 3: a block ends batches with a limited number of records, and a sweep writes as many leaves
// as it needs.
constexpr bool limit_sweeps(std::uint64_t rules) {
    return rules >= 3;
}

// Rules 3: one signature may sign a group of commands (ledger/log/envelope.h).
inline constexpr std::uint64_t group_rules = 3;

// Only rules 3: batches, corrections and points wait until k people share a public sum.
constexpr bool wait_for_crowds(std::uint64_t rules) {
    return rules == 3;
}
// Rules 4: credits and points are booked at once, and only their public figures wait for k people
// (ledger/carbon/activities/figures.h).
constexpr bool publish_figures(std::uint64_t rules) {
    return rules >= 4;
}
// Rules 4: the attestation of a correction replaces each old record in one step.
constexpr bool correct_atomically(std::uint64_t rules) {
    return rules >= 4;
}
// Rules 4: an attestation names its method instead of the records that were checked.
constexpr bool name_attestation_method(std::uint64_t rules) {
    return rules >= 4;
}
// Rules 4: a member can have service keys, which sign only the command types that they name.
constexpr bool have_service_keys(std::uint64_t rules) {
    return rules >= 4;
}
// Rules 4: an account that gets its first key after its opening stays under its custodian's limit
// until a registrar vouches for the key.
constexpr bool vouch_for_keys(std::uint64_t rules) {
    return rules >= 4;
}
// Rules 4: an inventory can claim certificate codes with letters, and credits of other registries.
constexpr bool accept_outside_credits(std::uint64_t rules) {
    return rules >= 4;
}

// Rules 5: points that a revocation cannot take back become the account's shortfall, which later
// points settle (ledger/carbon/points/lot.h).
constexpr bool settle_shortfalls(std::uint64_t rules) {
    return rules >= 5;
}
// Rules 5: members grant points without grams, within budgets (ledger/carbon/activities/grants.h).
constexpr bool have_grants(std::uint64_t rules) {
    return rules >= 5;
}
// Rules 5: a batch earns at the rate of the day on which its records ended.
constexpr bool rate_by_activity_day(std::uint64_t rules) {
    return rules >= 5;
}
// Rules 5: a venue can assign its credits to a member, if a registrar cosigns.
constexpr bool let_venues_sell(std::uint64_t rules) {
    return rules >= 5;
}

// Rules 6: a revocation takes the points of the batch's own sponsor first
// (ledger/carbon/points/lot.h).
constexpr bool take_own_points_first(std::uint64_t rules) {
    return rules >= 6;
}
// Rules 6: a custodian can suspend an account, and no recovery ends that.
constexpr bool have_suspensions(std::uint64_t rules) {
    return rules >= 6;
}

// --- The version that a ledger needs ---

// The `reason` of the refusal below. Callers use it to tell an unknown version from a damaged
// ledger.
inline constexpr std::string_view rules_unknown = "rules_unknown";

// Refuses rules that this program does not know, because it must not execute anything under them.
inline Status check_known(std::uint64_t rules) {
    if (rules >= 1 && rules <= newest_rules) {
        return {};
    }
    return refuse_because(
        ErrorCode::internal,
        std::string(rules_unknown),
        "the ledger goes on under rules {}, and this program knows rules 1 to {}: install a "
        "release "
        "of Tanji that knows rules {}",
        rules,
        newest_rules,
        rules
    );
}

}  // namespace tanji
