// Authorisation: checks that the right parties signed a command. It covers role-based access
// control for members, M-of-N multi-signature thresholds for governors, and the holder or custodian
// of an account. The signatures themselves were verified earlier, and nothing here changes the
// state.

#pragma once

#include "ledger/base/result.h"
#include "ledger/carbon/parties/account.h"
#include "ledger/carbon/parties/execution.h"
#include "ledger/carbon/parties/scheme.h"

#include <optional>
#include <string_view>

namespace tanji::ledger {

// Checks that every signing key is valid now, that its member is not suspended, and that a service
// key may sign the command. Otherwise refuses with `key_revoked`, `member_suspended` or
// `signatures_insufficient`. One of the checks for every command (docs/rules.md).
Status check_signers(const Execution& execution);

// Whether a valid command key of the member signed, or for a shop one of its acquirer.
bool signed_by_member(const Execution& execution, std::string_view member);
// The same for refunds, vouchers and clearing, which an acquirer also signs for a removed shop.
bool signed_for_settlement(const Execution& execution, std::string_view member);

// The till key of the merchant that signed, if no command key did. Null if there is none.
const Signer* signing_till(const Execution& execution, std::string_view merchant);
// Whether the merchant signed with a command key or a till key.
bool signed_by_merchant(const Execution& execution, std::string_view merchant);

// Checks that the member signed (`signatures_insufficient`) and has the role with this scope
// (`role_missing`). With an empty scope, any scope will do.
Status require_role(
    const Execution& execution, std::string_view member, Role role, std::string_view scope
);

// The first member among the signers that has the role with this scope. Nothing if there is none.
std::optional<std::string> signer_with_role(
    const Execution& execution, Role role, std::string_view scope
);

// Checks that enough governors signed, by the threshold of this action. Otherwise refuses with
// `signatures_insufficient`.
Status require_governors(const Execution& execution, std::string_view action);
Status require_governors(const Execution& execution, Threshold threshold);
// Whether a valid governor key of the member signed.
bool signed_by_governor(const Execution& execution, std::string_view member);

// Checks that the account's holder signed: a member with its own key, and a user or venue with a
// key of the account. For an account without keys the custodian signs, and the command must have
// the digest of the user's instruction. Otherwise refuses with `signatures_insufficient`. Also
// refuses if the account is closed or frozen now. REQUIRES: the account exists.
Status require_holder(const Execution& execution, const Account& account, bool instructed);
// The same, but refuses with `account_unknown` if there is no such account.
Status require_own_account(const Execution& execution, const Account& account, bool instructed);
Status require_account(const Execution& execution, const Account& account);
// Whether a key of the account signed.
bool signed_by_account(const Execution& execution, const AccountRow& row);
// Refuses if the account is closed or frozen now.
Status require_usable(const Execution& execution, const Account& account);

// Whether a command that names this account must be sealed. True for users, and for accounts that
// do not exist.
bool names_user(const Reader& reader, const Account& account);

}  // namespace tanji::ledger
