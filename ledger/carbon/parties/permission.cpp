#include "ledger/carbon/parties/permission.h"

#include "ledger/base/rules.h"
#include "ledger/base/text.h"
#include "ledger/carbon/parties/member.h"
#include "ledger/state/store/schema.h"

#include <algorithm>
#include <utility>

namespace tanji::ledger {
namespace {

bool command_key_signed(const Execution& execution, std::string_view member) {
    return std::ranges::any_of(execution.signers, [&](const Signer& signer) {
        return signer.row.command && signer.row.owner == member;
    });
}

bool acquirer_signed(const Execution& execution, std::string_view shop) {
    const std::string acquirer = responsible_member(execution.state, shop);
    return acquirer != shop && command_key_signed(execution, acquirer) &&
           may_sign_for(execution.state, shop);
}

std::optional<std::string> any_with_role(
    const Execution& execution, Role role, std::string_view scope
) {
    std::optional<std::string> found;
    const Bytes end = schema::end_of(schema::all_members);
    execution.state.scan(schema::all_members, end, [&](ByteView, ByteView value) {
        const auto member = decoded<Member>(value);
        if (member.grant(role, scope, execution.now) != nullptr) {
            found = member.member;
        }
        return !found;
    });
    return found;
}

}  // namespace

Status check_signers(const Execution& execution) {
    for (const Signer& signer : execution.signers) {
        if (!signer.row.valid_at(execution.now)) {
            return refuse(
                ErrorCode::key_revoked,
                "key {} of {} is not valid now",
                signer.id.hex(),
                signer.row.owner
            );
        }
        if (signer.row.of_member() && is_suspended(execution.state, signer.row.owner)) {
            return refuse(ErrorCode::member_suspended, "member {} is suspended", signer.row.owner);
        }
        if (signer.row.is_service() && !signer.row.command) {
            return refuse(
                ErrorCode::signatures_insufficient,
                "key {} is a service key, and may not sign this command",
                signer.id.hex()
            );
        }
    }
    return {};
}

bool signed_by_member(const Execution& execution, std::string_view member) {
    if (execution.assume_signed || command_key_signed(execution, member) ||
        std::ranges::contains(execution.approved_by, member)) {
        return true;
    }
    return acquirer_signed(execution, member) &&
           (older_rules::lets_removed_shops_trade(execution.rules) ||
            !find_former_member(execution.state, member));
}

bool signed_for_settlement(const Execution& execution, std::string_view member) {
    return signed_by_member(execution, member) || acquirer_signed(execution, member);
}

const Signer* signing_till(const Execution& execution, std::string_view merchant) {
    const auto found = std::ranges::find_if(execution.signers, [&](const Signer& signer) {
        return signer.row.till && signer.row.owner == merchant;
    });
    return found != execution.signers.end() && !signed_by_member(execution, merchant) ? &*found
                                                                                      : nullptr;
}

bool signed_by_merchant(const Execution& execution, std::string_view merchant) {
    return signed_by_member(execution, merchant) || signing_till(execution, merchant) != nullptr;
}

Status require_role(
    const Execution& execution, std::string_view member, Role role, std::string_view scope
) {
    if (!signed_by_member(execution, member)) {
        return refuse(
            ErrorCode::signatures_insufficient, "{} did not sign with a command key", member
        );
    }
    const auto found = find_member(execution.state, member);
    if (!found || found->grant(role, scope, execution.now) == nullptr) {
        if (scope.empty()) {
            return refuse(
                ErrorCode::role_missing, "{} is not {} of anything", member, name_of(role)
            );
        }
        return refuse(ErrorCode::role_missing, "{} is not {} of {}", member, name_of(role), scope);
    }
    return {};
}

std::optional<std::string> signer_with_role(
    const Execution& execution, Role role, std::string_view scope
) {
    if (execution.assume_signed) {
        return any_with_role(execution, role, scope);
    }
    for (const Signer& signer : execution.signers) {
        if (!signer.row.command) {
            continue;
        }
        const auto member = find_member(execution.state, signer.row.owner);
        if (member && member->grant(role, scope, execution.now) != nullptr) {
            return signer.row.owner;
        }
    }
    return std::nullopt;
}

bool signed_by_governor(const Execution& execution, std::string_view member) {
    return execution.assume_signed ||
           std::ranges::any_of(execution.signers, [&](const Signer& signer) {
               return signer.row.governor && signer.row.owner == member;
           });
}

Status require_governors(const Execution& execution, std::string_view action) {
    return execution.assume_signed
               ? Status()
               : require_governors(execution, threshold_of(execution.state, action));
}

Status require_governors(const Execution& execution, Threshold threshold) {
    if (execution.assume_signed) {
        return {};
    }
    const std::vector<std::string> governors = governors_at(execution.state, execution.now);
    const auto agreed = std::ranges::count_if(governors, [&](const std::string& governor) {
        return signed_by_governor(execution, governor) ||
               std::ranges::contains(execution.approved_by, governor);
    });
    const std::size_t min = older_rules::can_lose_governors(execution.rules) ? 0 : 1;
    const std::size_t needed = std::max(min, signatures_needed(threshold, governors.size()));
    if (std::cmp_less(agreed, needed)) {
        return refuse(
            ErrorCode::signatures_insufficient,
            "{} of {} governors signed, {} are needed",
            agreed,
            governors.size(),
            needed
        );
    }
    return {};
}

Status require_account(const Execution& execution, const Account& account) {
    if (!account_exists(execution.state, account)) {
        return refuse(ErrorCode::account_unknown, "no account {}", account.text());
    }
    return {};
}

Status require_own_account(const Execution& execution, const Account& account, bool instructed) {
    TRY(require_account(execution, account));
    return require_holder(execution, account, instructed);
}

Status require_holder(const Execution& execution, const Account& account, bool instructed) {
    if (account.is_member()) {
        if (!signed_by_member(execution, account.text())) {
            return refuse(
                ErrorCode::signatures_insufficient,
                "{} did not sign with a command key",
                account.text()
            );
        }
        return {};
    }
    const auto row = find_account(execution.state, account.text());
    assert(row.has_value());
    if (execution.assume_signed) {
        return require_usable(execution, account);
    }
    if (row->keys.empty()) {
        if (!signed_by_member(execution, custodian_of(execution.state, *row)) || !instructed) {
            return refuse(
                ErrorCode::signatures_insufficient,
                "an account without keys needs its custodian's signature and the digest of the "
                "user's instruction"
            );
        }
        return require_usable(execution, account);
    }
    if (!signed_by_account(execution, *row)) {
        return refuse(ErrorCode::signatures_insufficient, "no key of the account signed");
    }
    return require_usable(execution, account);
}

bool signed_by_account(const Execution& execution, const AccountRow& row) {
    return std::ranges::any_of(execution.signers, [&](const Signer& signer) {
        return std::ranges::contains(row.keys, signer.id);
    });
}

Status require_usable(const Execution& execution, const Account& account) {
    const auto guard = find_guard(execution.state, account.text());
    if (guard && guard->is_closed(execution.now)) {
        return refuse(ErrorCode::account_closed, "the account is closed");
    }
    if (guard && guard->usable_from() == time_never) {
        return refuse(ErrorCode::account_frozen, "the account is frozen");
    }
    if (guard && execution.now < guard->usable_from()) {
        return refuse(
            ErrorCode::account_frozen, "the account is frozen until {}", guard->usable_from()
        );
    }
    return {};
}

bool names_user(const Reader& reader, const Account& account) {
    if (account.is_member()) {
        return false;
    }
    const auto row = find_account(reader, account.text());
    return !row || row->kind == AccountKind::user;
}

}  // namespace tanji::ledger
