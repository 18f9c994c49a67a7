#include "tools/gateway/operator/users/older_freezes.h"

#include "ledger/base/rules.h"
#include "tools/gateway/core/ledger_reads.h"
#include "tools/gateway/core/marks.h"
#include "tools/gateway/core/recovery.h"
#include "tools/gateway/operator/users/user_table.h"

#include <algorithm>

namespace tanji::gateway {
namespace {

const FlagMark older_freezes_mark{"older freezes reviewed"};

}  // namespace

void review_older_freezes(Gateway& gateway) {
    Database& db = gateway.db();
    if (older_freezes_mark.is_set(db)) {
        return;
    }
    const auto lost = open_restore(db);
    const TimeS data_ends = lost ? lost->from : now();
    const TimeMs earliest = (data_ends - (older_rules::freeze_days * 86'400)) * ms_per_s;
    const auto take = [&](const reply::Notice& notice) {
        if (notice.kind == "frozen") {
            request_user_review(db, notice.account);
        }
    };
    if (db.one("SELECT account FROM users LIMIT 1") &&
        !each_notice_after(gateway, notices_since(gateway.node(), earliest), take)) {
        request_review_of_all_users(db);
    }
    older_freezes_mark.set(db);
}

}  // namespace tanji::gateway
