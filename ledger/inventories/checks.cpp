#include "ledger/inventories/checks.h"

#include "ledger/parties/account.h"
#include "ledger/parties/permission.h"
#include "ledger/parties/shop.h"

namespace tanji::ledger {
namespace {

constexpr int years_valid = 2;  // of a certificate, from the month of its power on

}  // namespace

Status require_inventory_signers(
    const Execution& execution, const Account& account, std::string_view verifier, bool instructed
) {
    if (auto own = require_own_account(execution, account, instructed); !own || verifier.empty()) {
        return own;
    }
    if (auto role = require_role(execution, verifier, Role::verifier, inventory_scope); !role) {
        return role;
    }
    const auto row = find_account(execution.state, account.text());
    const std::string owner = row ? custodian_of(execution.state, *row) : account.text();
    if (belong_together(execution.state, owner, verifier)) {
        return refuse(
            ErrorCode::verifier_not_independent,
            "{} owns the account, or has it in its custody",
            verifier
        );
    }
    return {};
}

Status check_power_months(const Inventory& inventory) {
    if (inventory.certificates == 0) {
        return {};
    }
    if (inventory.newest_power > inventory.last_day) {
        return refuse_because(
            ErrorCode::time_invalid, "later", "the power was made after the period"
        );
    }
    Date end = civil_from_day(inventory.oldest_power);
    end.year += years_valid;
    if (day_from_civil(end) <= inventory.first_day) {
        return refuse_because(
            ErrorCode::time_invalid, "expired", "the certificates ended before the period"
        );
    }
    return {};
}

Status check_certificates(const Inventory& inventory) {
    Int128 watt_hours = 0;
    for (const UsedPower& line : inventory.power) {
        watt_hours += line.watt_hours;
    }
    if (Int128{certificate_wh} * inventory.certificates > watt_hours) {
        return refuse(
            ErrorCode::inventory_exceeded,
            "{} certificates are for more than the {} Wh in the inventory",
            inventory.certificates,
            to_text(watt_hours)
        );
    }
    if (inventory.uncovered() < 0) {
        return refuse(
            ErrorCode::inventory_exceeded,
            "{} grams were emitted, and {} would be covered",
            inventory.emitted,
            inventory.green() + inventory.retired
        );
    }
    return {};
}

}  // namespace tanji::ledger
