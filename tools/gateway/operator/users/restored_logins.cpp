#include "tools/gateway/operator/users/restored_logins.h"

#include "tools/gateway/core/ledger_reads.h"
#include "tools/gateway/core/marks.h"
#include "tools/gateway/core/recovery.h"
#include "tools/gateway/office/cases.h"
#include "tools/gateway/operator/users/login_changes.h"
#include "tools/gateway/operator/users/older_freezes.h"
#include "tools/gateway/operator/users/user_table.h"

#include <algorithm>
#include <set>

namespace tanji::gateway {
namespace {

// The start of the lost period, until its logins have been ended.
const Mark<TimeS> doubted_logins_mark{"logins doubted since"};

bool is_only_suspended(const std::optional<client::AccountView>& view) {
    return view && view->suspended_until && view->frozen_until == view->suspended_until;
}

std::set<std::string> accounts_with_doubted_logins(Gateway& gateway, TimeS since) {
    Database& db = gateway.db();
    std::set<std::string> accounts;
    const auto add = [&](const std::vector<Row>& rows) {
        for (const Row& row : rows) {
            accounts.insert(row.text("account"));
        }
    };
    add(db.all("SELECT account FROM recovered_keys WHERE until>$1", {since}));
    // A frozen account always has a review ahead.
    review_older_freezes(gateway);
    for (const Row& row : db.all("SELECT * FROM users WHERE review_at IS NOT NULL")) {
        const auto view = read_account(gateway, row.text("account"));
        if (!row.is_null("recovers_at") ||
            (view && view->state == "frozen" && !is_only_suspended(view))) {
            accounts.insert(row.text("account"));
        }
    }
    const TimeMs earliest = (since * ms_per_s) - clock_tolerance_ms;
    const auto take = [&](const reply::Notice& notice) {
        if (notice.time < earliest) {
            return;
        }
        const std::string& kind = notice.kind;
        const std::string& account = notice.account;
        if (kind == "objected" || kind == "recovery" || kind == "settled" || kind == "thawed" ||
            (kind == "frozen" && !is_only_suspended(read_account(gateway, account)))) {
            accounts.insert(account);
        }
    };
    // The job `notices` may have passed that time before the gateway noticed the loss.
    if (!each_notice_after(gateway, notices_since(gateway.node(), earliest), take)) {
        add(db.all("SELECT account FROM users WHERE login IS NOT NULL"));
    }
    return accounts;
}

void end_logins_of_lost_period(Gateway& gateway) {
    Database& db = gateway.db();
    const auto lost = last_restore(db);
    const auto since = doubted_logins_mark.read(db);
    if (!since) {
        return;
    }
    const std::set<std::string> accounts = accounts_with_doubted_logins(gateway, *since);
    db.transaction([&](Transaction& tx) {
        tx.lock("recovery");
        for (const std::string& account : accounts) {
            end_doubted_logins(gateway, tx, account);
        }
        if (last_restore(tx) == lost) {
            doubted_logins_mark.clear(tx);
        }
    });
}

}  // namespace

void end_doubted_logins(Gateway& gateway, Transaction& tx, const std::string& account) {
    const auto rebinding = lock_rebinding(tx, account);
    const auto user = user_of_account(tx, account);
    if (!user || logins_of(tx, *user).empty()) {
        return;
    }
    if (rebinding && rebinding->state == "waiting") {
        cancel_rebinding(gateway, tx, account);  // without its login, the holder could not stop it
    }
    drop_other_logins(tx, account);
    drop_first_login(tx, account);
    const Message text =
        tr("After a system fault, your account's logins have ended, in case one was stolen. Sign "
           "in again on your phone. If the account is frozen, contact customer service");
    add_message(tx, {.kind = "login_ended", .account = account, .text = text});
}

void add_restored_logins(Gateway& gateway) {
    const auto doubt = [](Transaction& tx, const LostPeriod& lost) {
        if (lost.from != 0) {  // otherwise no login has survived
            const TimeS earlier = doubted_logins_mark.read(tx).value_or(lost.from);
            doubted_logins_mark.write(tx, std::min(earlier, lost.from));
        }
    };
    add_recovery_steps(gateway, {.name = "logins", .on_restore = doubt});
}

void end_restored_logins(Gateway& gateway) {
    while (doubted_logins_mark.read(gateway.db())) {
        gateway.db().exclusively("restored logins", true, [&] {
            end_logins_of_lost_period(gateway);
        });
    }
}

}  // namespace tanji::gateway
