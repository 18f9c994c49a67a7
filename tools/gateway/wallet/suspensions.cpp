#include "tools/gateway/wallet/suspensions.h"

#include "tools/gateway/core/jobs.h"
#include "tools/gateway/links/links.h"
#include "tools/gateway/users/login_changes.h"
#include "tools/gateway/users/user_table.h"
#include "tools/gateway/wallet/wallet.h"

namespace tanji::gateway {
namespace {

constexpr TimeS suspension_check_s = 300;

void end_expired_suspensions(Gateway& gateway) {
    for (const Row& row : gateway.db().all(
             "SELECT account FROM users WHERE suspension IS NOT NULL AND suspended_until<=$1",
             {now()}
         )) {
        gateway.db().transaction([&] { reinstate_user(gateway, row.text("account")); });
    }
}

}  // namespace

void suspend_user(
    Gateway& gateway, const std::string& account, const std::string& reason, TimeS until
) {
    store_user_suspension(gateway.db(), account, reason, until);
    end_links_of(gateway, account);
    cancel_rebinding(gateway, account);
    hide_founded_groups(gateway.db(), account);
}

void reinstate_user(Gateway& gateway, const std::string& account) {
    clear_user_suspension(gateway.db(), account);
    show_founded_groups(gateway.db(), account);
}

// A lifting keeps the end in the row, so a view from before it does not bring the suspension back.
void adopt_suspension(Gateway& gateway, const client::AccountView& view) {
    const auto user = view.suspended_until ? user_of_account(gateway, view.account) : std::nullopt;
    if (const TimeS until = view.suspended_until.value_or(0) / ms_per_s;
        user && until != user->suspended_until) {
        suspend_user(
            gateway, view.account, user->is_suspended() ? user->suspension : "other", until
        );
    }
}

Json suspension_json(const User& user) {
    return user.is_suspended()
               ? json_object({{"reason", user.suspension}, {"until", user.suspended_until}})
               : Json(nullptr);
}

void add_suspension_job(Gateway& gateway) {
    every(gateway, suspension_check_s, "suspensions", end_expired_suspensions);
}

}  // namespace tanji::gateway
