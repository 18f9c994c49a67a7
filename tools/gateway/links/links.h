// Links a provider's card to an account at a wallet operator, with signed consent. The provider
// issues a single-use ticket, the holder signs it together with the consent text, and the operator
// countersigns. The operator never learns the card, and the provider stores only its keyed hash. An
// ended link never becomes live again. Comparing links with the peers (comparison.h) repairs a
// restored backup of any age: a link that one side has lost ends at both. With a new consent, the
// same account resumes it. A removed operator's links pass to its successor (succession.h).

#pragma once

#include "tools/gateway/core/gateway.h"

#include <string>
#include <string_view>

namespace tanji::gateway {

// The last four characters. Staff get no more of a provider's hint, which could be a whole number.
std::string hint_of_card(const std::string& card);

// --- At a provider ---

// A draft of the file that the setting `rides.terms` names.
std::string_view example_consent(bool is_of_meters);
std::string_view example_purchase_consent();
std::string_view example_charging_consent();

// The value of the column `card`. A meter and a card may have the same number. REQUIRES:
// table::NameColumn has normalised it.
inline std::string card_digest(
    const Gateway& gateway, std::string_view card, bool is_meter = false
) {
    return gateway.mac({is_meter ? "meter" : "card", card});
}

// Ends the links of an account that the ledger does not know, or that is closed.
void end_links_of_unknown_account(Gateway& gateway, std::string_view account);

// Applies the peers' recent endings and erasures. A peer that does not answer is an alarm. Throws
// if it has not answered since the last start, absence or loss, because the database may then be an
// outdated backup.
void learn_endings(Gateway& gateway);

// --- At an operator ---

struct User;

// The account's live links, and those that ended in the last 30 days.
Json links_of(Database& db, std::string_view account);
// `rides` of GET /v1/me/links/{id}, by id, for up to eight links that can have some. It waits for
// their providers.
Json rides_by_link(Gateway& gateway, const User& user);
// The user's link that the path names, as GET /v1/me/links/{id}?days=true has it. A slow provider
// counts as silent.
Json link_with_days(Gateway& gateway, const User& user, const Call& call);
// The holder has withdrawn this link's consent.
void withdraw_link(Gateway& gateway, Transaction& tx, const std::string& id);
// The account is being closed.
void end_links_of(Gateway& gateway, Transaction& tx, std::string_view account);
// Has all providers delete the account's rides up to `at`.
void forget_rides_of(Gateway& gateway, Transaction& tx, std::string_view account, TimeS at);

}  // namespace tanji::gateway
